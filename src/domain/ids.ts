/** Ids are decimal strings, because a `BIGINT UNSIGNED` does not fit into a JavaScript number. No row has the id 0. */

/** The partner id of work that belongs to no partner. */
export const NO_PARTNER = '0';
/** The push id and the order number of work that was not caused by a push. */
export const NO_PUSH = '0';
/** The cursor for the first page, when rows are read in the order of their ids. */
export const BEFORE_FIRST_ID = '0';

export const ID_PATTERN = /^[0-9]{1,20}$/;
export const POSITIVE_ID_PATTERN = /^[1-9][0-9]{0,19}$/;
const ID_MAX = 2n ** 64n - 1n;

/** Whether the text fits into an id column. MySQL would convert any other text before it compares it with an id. */
export function isId(text: string): boolean {
  return ID_PATTERN.test(text) && BigInt(text) <= ID_MAX;
}

/** Whether the value is an id as we write it: not 0, and without leading zeros. */
export function isPositiveId(value: unknown): value is string {
  return typeof value === 'string' && POSITIVE_ID_PATTERN.test(value) && isId(value);
}

/** Orders ids by their value, as the database does. Rows are locked in this order (ENG-17). */
export function compareIds(left: string, right: string): number {
  const difference = BigInt(left) - BigInt(right);
  return difference === 0n ? 0 : difference < 0n ? -1 : 1;
}
