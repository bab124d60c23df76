/** One page of a list with cursor pagination. */
export interface Page<Row> {
  readonly items: readonly Row[];
  /** The next page has the rows before this key; null at the end. */
  readonly nextCursor: string | null;
}
