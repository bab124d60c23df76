/** Finds the answer to each doubt of one check, and collects its questions and warnings (IMP-7, IMP-28). */
import { OUT_OF_DATE } from '../../domain/imports/difference.ts';
import {
  type AnsweredDoubt,
  type AskedQuestion,
  type Doubt,
  findAnswer,
  isReview,
} from '../../domain/imports/doubt.ts';
import type { Question, QuestionItem } from '../../domain/imports/question.ts';
import { findItemAnswer } from '../../domain/imports/question-items.ts';
import { maskCardNumbers } from '../../domain/masked.ts';
import type { Text } from '../../domain/text.ts';
import { joinSentences } from '../../domain/text.ts';
import { listedRows } from '../../files/table-refusals.ts';
import type { Store } from '../../store/store.ts';
import type { ImportContext, PlacedDoubt } from './import-kind.ts';
import { FileDifferences } from './review/file-differences.ts';

/** Of the items with their own answer, and of the others. Further ones are listed once these are answered. */
const ITEMS_MAX = 500;
const QUOTED_DIFFERENCES_MAX = 5;

interface Tally {
  readonly question: Question;
  rows: number;
  openRows: number;
  refusalCode?: string | undefined;
  readonly items: Map<string, QuestionItem & { readonly rows: number }>;
}

export class AskedQuestions {
  readonly differences: FileDifferences;
  readonly #context: ImportContext;
  readonly #isReview: boolean;
  /** These three are keyed by the code of the question. */
  readonly #tallies = new Map<string, Tally>();
  readonly #passedOver = new Map<string, { readonly finding: Text; readonly rowNos: number[] }>();
  readonly #unreviewed = new Map<string, Map<string, Text>>();
  readonly #listedItems = { answered: new Set<string>(), others: new Set<string>() };

  constructor(store: Store, context: ImportContext) {
    this.differences = new FileDifferences(store, context);
    this.#context = context;
    this.#isReview = isReview(context.statements.answers);
  }

  /** The questions of the rows so far. */
  get questions(): AskedQuestion[] {
    const asked = [...this.#tallies.values()].map(({ question, items, openRows, ...tally }) => ({
      ...question,
      ...tally,
      ...(items.size > 0 && { items: [...items.values()], openRows }),
    }));
    return [...asked, ...this.differences.questions];
  }

  /** One for each unanswered question whose rows so far are not refused. */
  get warnings(): Text[] {
    const ofRows = [...this.#passedOver.values()].map(({ finding, rowNos }) => {
      const rows = listedRows(rowNos);
      return {
        en: `Check ${rows.en}, accepted despite an unanswered question. Row ${rowNos[0]}: ${finding.en}`,
        zh: `请检查${rows.zh}：相关问题尚未回答，按照常导入处理。第 ${rowNos[0]} 行：${finding.zh}`,
      };
    });
    const ofDifferences = [...this.#unreviewed.values()].map((findings) => {
      const { en, zh } = joinSentences([...findings.values()].slice(0, QUOTED_DIFFERENCES_MAX));
      const { size } = findings;
      return {
        en: `Check ${size} ${size === 1 ? 'roof' : 'roofs'}: ${maskCardNumbers(en)}`,
        zh: `请检查 ${size} 个电站：${maskCardNumbers(zh)}`,
      };
    });
    return [...ofRows, ...ofDifferences];
  }

  /** @param rows the doubts of each row */
  async answer(rows: readonly (readonly Doubt[])[]): Promise<AnsweredDoubt[][]> {
    if (this.#isReview)
      await this.differences.recall(rows.flat().flatMap(({ difference }) => difference ?? []));
    return rows.map((doubts) => doubts.map((one) => this.#answerOne(one)));
  }

  /** Answers and counts the doubts that a kind finds during its check. */
  async ask(doubts: readonly PlacedDoubt[]): Promise<AnsweredDoubt[]> {
    const continued = this.#context.continues && new Set(this.#context.continues.stationIds);
    return (await this.answer([doubts])).flat().map((one, at) => {
      const { rowNo, difference } = doubts[at]!;
      // An earlier file says nothing about roofs that were added or decided since.
      if (continued && rowNo === null && !continued.has(difference?.stationId ?? ''))
        return { ...one, answer: OUT_OF_DATE.value };
      this.count([one], rowNo);
      this.notePassedOver([one], rowNo);
      return one;
    });
  }

  /** @param doubts those of one row */
  count(doubts: readonly AnsweredDoubt[], rowNo: number | null): void {
    for (const one of doubts)
      if (one.difference && this.#isReview) this.differences.add(one, one.difference, rowNo);
    const others = doubts.filter((one) => !one.difference && (this.#isReview || !one.isMildOutsideReview));
    for (const own of Map.groupBy(others, ({ question }) => question.code).values()) {
      const tally = this.countQuestion(own[0]!.question);
      tally.refusalCode ??= own[0]!.refusalCode;
      if (own.some(({ answer, isPassedOver }) => answer === null || isPassedOver)) tally.openRows++;
      for (const item of new Set(own.map((one) => one.item)))
        if (item && this.#admit(item))
          tally.items.set(item.code, { ...item, rows: (tally.items.get(item.code)?.rows ?? 0) + 1 });
    }
  }

  countQuestion(question: Question): Tally {
    const tally = this.#tallies.get(question.code) ?? { question, rows: 0, openRows: 0, items: new Map() };
    tally.rows++;
    this.#tallies.set(question.code, tally);
    return tally;
  }

  /** @param doubts those of one row that is not refused */
  notePassedOver(doubts: readonly AnsweredDoubt[], rowNo: number | null): void {
    for (const { question, finding, difference } of doubts.filter((one) => one.isPassedOver)) {
      const { code } = question;
      if (difference !== undefined || rowNo === null) {
        const findings = this.#unreviewed.get(code) ?? new Map<string, Text>();
        this.#unreviewed.set(code, findings.set(difference?.stationNo ?? finding.en, finding));
        continue;
      }
      const noted = this.#passedOver.get(code) ?? { finding, rowNos: [] };
      // The months of one row share its number.
      if (noted.rowNos.at(-1) !== rowNo) noted.rowNos.push(rowNo);
      this.#passedOver.set(code, noted);
    }
  }

  #answerOne(doubt: Doubt): AnsweredDoubt {
    const { question, formerQuestion = question, item, difference } = doubt;
    const { answers } = this.#context.statements;
    const passedOver = { ...doubt, answer: 'take', isPassedOver: true };
    if (difference) return this.#isReview ? this.differences.answer(doubt, difference) : passedOver;
    if (doubt.isMildOutsideReview && !this.#isReview) return passedOver;
    // The answer to a whole question does not cover values that nobody has seen.
    if (item && this.#isReview && !this.#admit(item) && !this.#hasOwnAnswer(item))
      return { ...doubt, answer: null };
    const own = item ? findItemAnswer(question, item, answers) : findAnswer(question, answers);
    const answer = own ?? findAnswer(formerQuestion, answers);
    if (answer === null && doubt.isMild && !doubt.isMildOutsideReview) return passedOver;
    return { ...doubt, answer: answer === 'same' && doubt.cellsOf === undefined ? null : answer };
  }

  /** @returns whether the item is listed */
  #admit(item: QuestionItem): boolean {
    const listed = this.#listedItems[this.#hasOwnAnswer(item) ? 'answered' : 'others'];
    if (listed.size < ITEMS_MAX) listed.add(item.code);
    return listed.has(item.code);
  }

  #hasOwnAnswer({ code, remembered }: QuestionItem): boolean {
    return Boolean(this.#context.statements.answers?.[code] ?? remembered);
  }
}
