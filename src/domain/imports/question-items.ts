/** The items of a question about several columns and values (IMP-34). */
import { maskLongNumbers } from '../masked.ts';
import { sha256Hex } from '../sha256.ts';
import { findAnswer } from './doubt.ts';
import type { Answers, Question, QuestionItem, QuestionOption } from './question.ts';

const SHOWN_LENGTH_MAX = 200;
const VALUES_SHOWN_MAX = 200;
const VALUE_LENGTH_MAX = 80;

export const itemCodeOf = (digest: string): string => `ITEM_${digest.slice(0, 20).toUpperCase()}`;

/** An item has the same code in every file. @param value null for the whole column */
export function itemOf(heading: string, value: string | null = null): QuestionItem {
  const texts = [heading, value].map((text) => text && maskLongNumbers(text));
  const key = JSON.stringify(
    texts.map((text) =>
      text
        ?.normalize('NFKC')
        .toLowerCase()
        .replace(/[\s\p{Cf}]/gu, ''),
    ),
  );
  return {
    code: itemCodeOf(sha256Hex(key)),
    heading: texts[0]!,
    value: texts[1]?.slice(0, SHOWN_LENGTH_MAX).toWellFormed() ?? null,
  };
}

/**
 * A column is asked about under one code, and its answer is remembered under another. So a later check can tell that
 * the answer was given for other texts.
 */
export function columnCodesOf(heading: string): { readonly asked: string; readonly known: string } {
  const known = itemOf(heading, '(whole column)').code;
  return { asked: known.replace('ITEM', 'COLUMN'), known };
}

/** The rarest values come first, because they are the likeliest to matter. */
export function valuesOf(
  cells: readonly string[],
  mask = (cell: string): string => cell,
): Pick<QuestionItem, 'values' | 'valueCount'> {
  const groups = Map.groupBy(cells, (cell) => cell);
  const values = [...groups]
    .sort(([, one], [, other]) => one.length - other.length)
    .slice(0, VALUES_SHOWN_MAX)
    .map(([cell]) => mask(cell).slice(0, VALUE_LENGTH_MAX).toWellFormed());
  return { values, valueCount: groups.size };
}

export function optionsOfItem({ options }: Question, { households = [] }: QuestionItem): QuestionOption[] {
  return options.filter(({ needsHouseholds }) => !needsHouseholds || households.length > 0);
}

/** The item's own answer, or else a remembered one, or else the answer to its question. */
export function findItemAnswer(question: Question, item: QuestionItem, answers: Answers = {}): string | null {
  const offered = optionsOfItem(question, item).map(({ value }) => value);
  const given = [answers[item.code] ?? item.remembered, findAnswer(question, answers)];
  return given.find((answer) => answer != null && offered.includes(answer)) ?? null;
}

export function answersAboutItems(all: Readonly<Record<string, string | null>> = {}): Answers {
  const own = Object.entries(all).filter(([code]) => /^ITEM_[0-9A-F]{20}$/.test(code));
  return Object.fromEntries(own.map(([code, answer]) => [code, answer ?? '']));
}
