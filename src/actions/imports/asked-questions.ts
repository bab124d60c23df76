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
import type { CheckContext, ImportContext, PlacedDoubt } from './import-kind.ts';
import { FileDifferences } from './review/file-differences.ts';

/** Of the items with their own answer, and of the others. Further ones are listed once these are answered. */
const ITEMS_MAX = 500;

interface Tally {
  readonly question: Question;
  rows: number;
  openRows: number;
  readonly refusalCode: string | undefined;
  readonly items: Map<string, QuestionItem & { readonly rows: number }>;
}

export type AskedDoubt = PlacedDoubt & AnsweredDoubt;

/** For a caller that needs the answers, but has no preview: nothing is listed or stored. */
export function withoutPreview(store: Store, context: ImportContext): CheckContext {
  const asked = new AskedQuestions(store, context);
  const findAnswers = (doubts: readonly Doubt[]) => asked.findAnswers(doubts);
  return { ...context, ask: findAnswers, findAnswers, show: () => {} };
}

export class AskedQuestions {
  readonly differences: FileDifferences;
  readonly #context: ImportContext;
  /** Both by the code of the question. */
  readonly #tallies = new Map<string, Tally>();
  readonly #ofFile = new Map<string, Question>();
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
    return [...asked, ...this.differences.questions, ...this.#ofFile.values()];
  }

  async findAnswers(doubts: readonly Doubt[]): Promise<AnsweredDoubt[]> {
    await this.differences.recall(doubts.flatMap(({ difference }) => difference ?? []));
    return doubts.map((one) => this.#answerOne(one));
  }

  /** Answers and counts the doubts. @returns in the same order */
  async ask(doubts: readonly PlacedDoubt[]): Promise<AskedDoubt[]> {
    const answered = (await this.findAnswers(doubts)) as AskedDoubt[];
    const continued = this.#context.continues && new Set(this.#context.continues.stationIds);
    // An earlier file says nothing about roofs that were added or decided since.
    const isOutdated = ({ about, difference }: PlacedDoubt) =>
      about === 'absent roof' && continued?.has(difference?.stationId ?? '') === false;
    const open = answered.filter((one) => !isOutdated(one));
    for (const [about, own] of Map.groupBy(open, (one) => one.about))
      if (about === 'file') for (const { question } of own) this.#ofFile.set(question.code, question);
      else this.#count(own, about === 'absent roof' ? null : about.rowNo);
    return answered.map((one) => (isOutdated(one) ? { ...one, answer: OUT_OF_DATE.value } : one));
  }

  /** @param doubts those of one row */
  #count(doubts: readonly AnsweredDoubt[], rowNo: number | null): void {
    for (const one of doubts) if (one.difference) this.differences.add(one, one.difference, rowNo);
    const others = doubts.filter((one) => !one.difference);
    for (const [code, own] of Map.groupBy(others, ({ question }) => question.code)) {
      const { question, refusalCode = question.refusalCode } = own[0]!;
      const tally = this.#tallies.get(code) ?? {
        question,
        refusalCode,
        rows: 0,
        openRows: 0,
        items: new Map(),
      };
      this.#tallies.set(code, tally);
      tally.rows++;
      if (own.some(({ answer }) => answer === null)) tally.openRows++;
      for (const item of new Set(own.map((one) => one.item)))
        if (item && this.#admit(item))
          tally.items.set(item.code, { ...item, rows: (tally.items.get(item.code)?.rows ?? 0) + 1 });
    }
  }

  #answerOne(doubt: Doubt): AnsweredDoubt {
    const { question, item, difference } = doubt;
    const { answers } = this.#context.statements;
    if (difference) return this.differences.answer(doubt, difference);
    // The answer to a whole question does not cover values that nobody has seen.
    if (item && !this.#admit(item) && !this.#hasOwnAnswer(item)) return { ...doubt, answer: null };
    const answer = item ? findItemAnswer(question, item, answers) : findAnswer(question, answers);
    return { ...doubt, answer: doubt.unavailable?.includes(answer!) ? null : answer };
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
