/** A doubt that a file cannot settle. One answer covers all rows with that doubt. */

import type { Text } from '../text.ts';

export interface Question {
  /** Stable, so that a program can answer in advance. */
  readonly code: string;
  readonly text: Text;
  readonly options: readonly { readonly value: string; readonly label: Text }[];
}

/** The chosen values, by the codes of their questions. */
export type Answers = Readonly<Record<string, string>>;
