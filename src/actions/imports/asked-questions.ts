/** Finds the answer to each doubt of one check, and collects its questions (IMP-7). */
import { OUT_OF_DATE } from '../../domain/imports/difference.ts';
import {
  type AnsweredDoubt,
  type AskedQuestion,
  type Doubt,
  findAnswer,
} from '../../domain/imports/doubt.ts';
import type { Question, QuestionItem } from '../../domain/imports/question.ts';
import { findItemAnswer } from '../../domain/imports/question-items.ts';
import type { Store } from '../../store/store.ts';
import type { ImportContext, PlacedDoubt } from './import-kind.ts';
import { FileDifferences } from './review/file-differences.ts';

/** Of the items with their own answer, and of the others. Further ones are listed once these are answered. */
const ITEMS_MAX = 500;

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
  /** By the code of the question. */
  readonly #tallies = new Map<string, Tally>();
  readonly #listedItems = { answered: new Set<string>(), others: new Set<string>() };

  constructor(store: Store, context: ImportContext) {
    this.differences = new FileDifferences(store, context);
    this.#context = context;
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

  /** @param rows the doubts of each row */
  async answer(rows: readonly (readonly Doubt[])[]): Promise<AnsweredDoubt[][]> {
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
      return one;
    });
  }

  /** @param doubts those of one row */
  count(doubts: readonly AnsweredDoubt[], rowNo: number | null): void {
    for (const one of doubts) if (one.difference) this.differences.add(one, one.difference, rowNo);
    const others = doubts.filter((one) => !one.difference);
    for (const own of Map.groupBy(others, ({ question }) => question.code).values()) {
      const tally = this.countQuestion(own[0]!.question);
      tally.refusalCode ??= own[0]!.refusalCode ?? own[0]!.question.refusalCode;
      if (own.some(({ answer }) => answer === null)) tally.openRows++;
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

  #answerOne(doubt: Doubt): AnsweredDoubt {
    const { question, item, difference } = doubt;
    const { answers } = this.#context.statements;
    if (difference) return this.differences.answer(doubt, difference);
    // The answer to a whole question does not cover values that nobody has seen.
    if (item && !this.#admit(item) && !this.#hasOwnAnswer(item)) return { ...doubt, answer: null };
    const answer = item ? findItemAnswer(question, item, answers) : findAnswer(question, answers);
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
