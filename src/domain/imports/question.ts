/** A doubt that a file cannot settle. Its answer covers all rows with that doubt that have no answer of their own. */

import type { Text } from '../text.ts';

export const OPTION_INPUTS = ['month', 'date'] as const;

export interface QuestionOption {
  readonly value: string;
  readonly label: Text;
  /** The answer needs a month or a date, and is written as `sale:2026-11` (IMP-30). */
  readonly takes?: (typeof OPTION_INPUTS)[number];
  /** Only an item that names households takes it. */
  readonly needsHouseholds?: true;
}

export interface Question {
  /** Stable, so that a program can answer in advance. */
  readonly code: string;
  readonly text: Text;
  readonly options: readonly QuestionOption[];
  /** The answer says how a column is read. It is remembered for all files with that heading. */
  readonly isAboutHeading?: boolean;
  /** The option that counts without an answer, if the upload has asked for the likely answers (IMP-27). */
  readonly likely?: string | undefined;
  /** Only in the questions that earlier releases have stored: `likely` does not count. */
  readonly hasNoPresetInReview?: boolean;
  /** Each difference needs its own answer. */
  readonly isRowByRow?: boolean;
  /**
   * Any answer holds for later files: that of a difference for the same station number and value,
   * and that of a whole table for the same headings (IMP-34).
   */
  readonly isRemembered?: boolean;
  /** The code with which its rows are refused while it has no answer, if that is not its own. */
  readonly refusalCode?: string | undefined;
  /** The columns that it asks about, as the file names them. */
  readonly headings?: readonly string[];
}

/** A column, or one value in it, that is answered and remembered on its own (IMP-34). */
export interface QuestionItem {
  readonly code: string;
  readonly heading: string;
  /** Only a clerk sees it. Null: the whole column. */
  readonly value: string | null;
  /** For a whole column: some of its different values, and how many it has. Only a clerk sees them. */
  readonly values?: readonly string[];
  readonly valueCount?: number;
  /** For a remark: the first of the roofs beside which it stands. */
  readonly households?: readonly { readonly stationNo: string; readonly householdName: string | null }[];
  /** It speaks of a sale, a death, an end, a stop or a dispute. */
  readonly isGrave?: boolean;
  /** The code under which the answer is remembered, if not its own. Null: it is remembered for each roof (IMP-66). */
  readonly rememberedAs?: string | null;
  /** The earlier answer about the same texts and roofs. */
  readonly remembered?: string | undefined;
}

/** The chosen values, by the codes of their questions, items or differences. */
export type Answers = Readonly<Record<string, string>>;

/** Whether the question with this code asks for the meaning of a word (IMP-15). */
export const isAboutWord = (code: string): boolean => /^WORD_[0-9A-F]{12}$/.test(code);
