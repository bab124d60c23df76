/**
 * Large tables are inspected in ranges of an index, with one statement for each range. A long statement would slow down
 * the claims of tasks, because MySQL keeps old versions of changed rows for it (RET-1). A rule checks each row, or each
 * complete group of rows, in a single statement. So it sees another transaction either completely or not at all.
 */

import { type Column, joined, type SqlValue, type Statement, sql } from '../statement.ts';
import type { FoundRow, Reader } from './found.ts';

/**
 * For fewer than 200 values, MySQL asks the index how many rows each has (`eq_range_index_dive_limit`). For more, it
 * trusts the table's statistics unless the key is unique, and may read a young table whole.
 */
export const KEYS_AT_ONCE = 190;

/** The index by which a table is divided into ranges. `scan-keys.ts` lists them. */
export interface ScanKey {
  readonly table: Statement;
  /** One or two columns, in the order in which `index` begins with them. */
  readonly columns: readonly Column<unknown>[];
  /** `table.by(…)` */
  readonly indexedTable: Statement;
  /** The number of keys in one range. */
  readonly step: number;
}

/** The keys after `after` up to and including `upTo` (null: no end), or single values of a key with one column. */
export type KeyRange = KeySpan | KeyList;

interface KeyList {
  readonly keys: readonly SqlValue[];
  /** For keys with several months, such as stations: earlier months have not changed. */
  readonly fromMonth?: string;
}

/** Each end has one value for each column of the key, for example `[pushId, rowNo]`. */
export interface KeySpan {
  readonly after: readonly SqlValue[];
  readonly upTo: readonly SqlValue[] | null;
}

/** Less than any key. Keys are unsigned and may be 0. */
export const BEFORE_ALL = -1;

/** Runs a rule's statement on one range. */
export type RangeStatement = (reader: Reader, range: KeyRange) => Promise<FoundRow[]>;

const WHOLE_TABLE: KeySpan = { after: [BEFORE_ALL, BEFORE_ALL], upTo: null };

/** One range after the other, until the whole span is covered. */
export async function* rangesOf(reader: Reader, key: ScanKey, span = WHOLE_TABLE): AsyncGenerator<KeySpan> {
  let after = span.after.slice(0, key.columns.length);
  for (;;) {
    const upTo = await findRangeEnd(reader, key, { ...span, after });
    yield { after, upTo: upTo ?? span.upTo };
    if (upTo === null) return;
    after = upTo;
  }
}

/** The last key of the next range. Null: what is left is less than a full range. */
export async function findRangeEnd(reader: Reader, key: ScanKey, span: KeySpan): Promise<SqlValue[] | null> {
  const columns = joined(key.columns, ', ');
  const row = await reader.maybeOne(
    sql`SELECT ${columns} FROM ${key.indexedTable} WHERE ${inRange(key.columns, span)}
      ORDER BY ${columns} LIMIT 1 OFFSET ${key.step - 1}`,
  );
  return row === null ? null : Object.values(row);
}

/** @param columns the key's columns as the statement names them */
export function inRange([first, second]: readonly Column<unknown>[], range: KeyRange): Statement {
  if ('keys' in range) return sql`${first!} IN (${range.keys})`;
  // Each column is compared by itself, because MySQL uses no index for `(a, b) > (1, 2)`.
  const isAfter = ([one = null, two = null]: readonly SqlValue[]) =>
    second === undefined
      ? sql`${first!} > ${one}`
      : sql`${first!} >= ${one} AND (${first!} > ${one} OR ${second} > ${two})`;
  const isUpTo = ([one = null, two = null]: readonly SqlValue[]) =>
    second === undefined
      ? sql`${first!} <= ${one}`
      : sql`${first!} <= ${one} AND (${first!} < ${one} OR ${second} <= ${two})`;
  return range.upTo === null ? isAfter(range.after) : sql`${isAfter(range.after)} AND ${isUpTo(range.upTo)}`;
}

/** The condition on the bill month that goes with `inRange`. */
export function inMonths(month: Statement, range: KeyRange): Statement {
  return 'keys' in range && range.fromMonth ? sql`${month} >= ${range.fromMonth}` : sql`TRUE`;
}

/** False in the round, for earlier findings, and if all months may have changed. Carried sums are then not trusted. */
export function hasUnchangedMonths(range: KeyRange): boolean {
  return 'keys' in range && Boolean(range.fromMonth);
}
