/** A doubt that a file cannot settle. One answer covers all rows with that doubt. */

import type { Text } from '../text.ts';

export interface Question {
  /** Stable, so that a program can answer in advance. */
  readonly code: string;
  readonly text: Text;
  readonly options: readonly { readonly value: string; readonly label: Text }[];
  /** The option that counts without an answer, if the upload has asked for the likely answers (IMP-27). */
  readonly likely?: string | undefined;
}

/** The chosen values, by the codes of their questions. */
export type Answers = Readonly<Record<string, string>>;
