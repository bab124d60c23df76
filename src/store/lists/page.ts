/** One page of a list with cursor pagination. */
export interface Page<Row> {
  readonly items: readonly Row[];
  /** The key of the last row. Pass it to get the next page. Null: this is the last page. */
  readonly nextCursor: string | null;
}
