/** A value in which a file differs from the books, and the answers that it takes (IMP-29, IMP-30). */
import { z } from 'zod';
import type { Text } from '../text.ts';
import type { Question, QuestionOption } from './question.ts';

/** The effect and limits of one option for one difference. Months and dates have the form that the option takes. */
export interface OptionDetails {
  readonly effect?: string | null | undefined;
  readonly suggested?: string | undefined;
  readonly earliest?: string | undefined;
  readonly latest?: string | undefined;
  readonly isUnavailable?: boolean;
}

export interface Difference {
  /** Null for a roof that is not in the books. */
  readonly stationId: string | null;
  readonly stationNo: string;
  readonly householdName: string | null;
  /** The name of a column, or `MISSING_ROOF`. */
  readonly field: string;
  /** In the books and in the file. Anybody may see them, so private values must be masked. */
  readonly before: Text | string | null;
  readonly after: Text | string | null;
  /** The file's whole value, if `after` does not show all of it. Only a keyed digest of it is stored. */
  readonly exactValue?: string | undefined;
  /** The yuan that depend on the answer. */
  readonly effect?: string | null | undefined;
  /** The effect of the option that takes a month or date. */
  readonly effectOn?: (when: string) => string;
  /** By the value of the option. */
  readonly options?: Readonly<Record<string, OptionDetails>>;
}

/** The parts of a difference that are stored for people. */
export interface ShownDifference {
  readonly householdName: string | null;
  readonly before: Text | null;
  readonly after: Text | null;
  readonly finding: Text;
  readonly effect: string | null;
  readonly options: Readonly<Record<string, OptionDetails>>;
}

/** For a line that is about a whole row, and has no values. */
export function shownFinding(finding: Text): ShownDifference {
  return { householdName: null, before: null, after: null, finding, effect: null, options: {} };
}

export const MISSING_ROOF = 'roof';
/** The field of a line about a whole row: it is refused, waits for an answer, or would change a payment (IMP-65). */
export const WHOLE_ROW = 'row';
/** The field of a line that only keeps the answer about a text until the import ends. It never waits. */
export const ANSWERED_TEXT = 'text';
/** The answer of a line that asks nothing, and only waits for the end of its import. An undo does not open it again. */
export const NOTHING_ASKED = 'agrees';
/** The row number of a roof that has no row in the file. */
export const ABSENT_ROW_NO = 0;
/** In place of a month or date: each difference takes its own suggestion. */
export const SUGGESTED = 'suggested';

/** Remembered for the station, the field and the file's value (IMP-31). */
export const OUT_OF_DATE: QuestionOption = {
  value: 'outdated',
  label: { en: 'The file is out of date', zh: '文件已过时，以系统为准' },
};

export interface Choice {
  readonly answer: string;
  /** The month or date, if the option takes one. */
  readonly when?: string;
}

const DAY = z.iso.date().regex(/^20/);

/** @returns null unless the text is an option that is offered, with a month or date exactly if it takes one */
export function readChoice(
  { options }: Pick<Question, 'options'>,
  text: string | undefined,
  details: Difference['options'] = {},
): Choice | null {
  const chosen = options.find(({ value, takes }) => (takes ? text?.startsWith(`${value}:`) : text === value));
  if (chosen === undefined || details[chosen.value]?.isUnavailable) return null;
  if (chosen.takes === undefined) return { answer: chosen.value };
  const given = text!.slice(chosen.value.length + 1);
  const when = given === SUGGESTED ? (details[chosen.value]?.suggested ?? '') : given;
  const { earliest = when, latest = when } = details[chosen.value] ?? {};
  const isValid = DAY.safeParse(chosen.takes === 'month' ? `${when}-01` : when).success;
  return isValid && earliest <= when && when <= latest ? { answer: chosen.value, when } : null;
}

export function choiceText({ answer, when }: Choice): string {
  return when === undefined ? answer : `${answer}:${when}`;
}

/** The effect of the answer, or without one the yuan that depend on it. */
export function effectOfChoice(
  { effect, effectOn, options }: Difference,
  choice: Choice | null,
): string | null {
  if (effect == null || choice === null) return effect ?? null;
  if (choice.answer === OUT_OF_DATE.value) return '0.00';
  return choice.when !== undefined && effectOn
    ? effectOn(choice.when)
    : (options?.[choice.answer]?.effect ?? effect);
}
