/** The input and the result of an inspection rule's SQL statement. */
import type { Sql } from '../sql.ts';

/** The data that may have changed since an earlier inspection (`changes.ts`). */
export interface Changes {
  /** Ids of station mappings. */
  readonly stationIds: readonly string[];
  /** The same stations, and those whose bill locks belong to a payment order on which something has happened. */
  readonly stationIdsOfLocks: readonly string[];
  /** Ascending. */
  readonly pushes: readonly PushSpan[];
}

/** A range of push ids, both ends included. */
export interface PushSpan {
  readonly from: bigint;
  readonly to: bigint;
}

/** The database for a rule. It has no methods that write, because the inspection only reads (INV-1). */
export interface Reader extends Pick<Sql, 'many' | 'maybeOne' | 'one'> {
  /** If set, only this part of the large tables is inspected. */
  readonly changes?: Changes;
}

/** At most this many findings of a rule are stored and shown. All are counted. */
export const FINDINGS_SHOWN_MAX = 200;

/** A row that breaks a rule. `total` is the number of all such rows. People see the other columns. */
export interface FoundRow {
  readonly targetId: string;
  readonly total: string | number;
  readonly [column: string]: unknown;
}

/** Stands in each rule's select list. It counts all findings, although the statement returns only some. */
export const TOTAL_COUNT = 'COUNT(*) OVER () total';
/** Ends each rule's statement. */
export const FINDINGS_LIMIT = `LIMIT ${FINDINGS_SHOWN_MAX}`;

/** The violations of one rule: how many there are, and the first of them. */
export interface Found {
  readonly count: number;
  /** At most `FINDINGS_SHOWN_MAX`. */
  readonly rows: readonly FoundRow[];
}

export function foundOf(rows: readonly FoundRow[]): Found {
  return { count: Number(rows[0]?.total ?? 0), rows: rows.slice(0, FINDINGS_SHOWN_MAX) };
}
