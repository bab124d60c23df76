/** The input and the result of an inspection rule's SQL statement. */

import type { FindingKeys } from '../../domain/inspection/round.ts';
import type { Db } from '../db.ts';
import { AS, sql } from '../statement.ts';

/** The data that may have changed since an earlier inspection (`changes.ts`). */
export interface Changes {
  /** Ids of station mappings. */
  readonly stationIds: readonly string[];
  /** The same stations, and those whose bill locks belong to a payment order on which something has happened. */
  readonly stationIdsOfLocks: readonly string[];
  /** For the stations of each list, the oldest month that may have changed. Default: all months. */
  readonly fromMonths?: ReadonlyMap<string, string>;
  readonly fromMonthsOfLocks?: ReadonlyMap<string, string>;
  /** The versions of the payment orders on which something has happened. */
  readonly versionIds: readonly string[];
  /** The oldest month that may have changed at any station. */
  readonly fromMonth: string;
  /** Ascending. */
  readonly pushes: readonly PushSpan[];
}

/** A range of push ids, both ends included. */
export interface PushSpan {
  readonly from: bigint;
  readonly to: bigint;
}

/** The database for a rule. It has no methods that write, because the inspection only reads (INV-1). */
export interface Reader extends Pick<Db, 'many' | 'maybeOne' | 'one'> {
  /** If set, only this part of the large tables is inspected. */
  readonly changes?: Changes;
  /** The keys of the rule's earlier findings. They are inspected with the changes. */
  readonly earlierKeys?: FindingKeys | undefined;
  /** Called with keys that have findings, or may have some. */
  readonly onFound?: (table: string, keys: readonly string[]) => void;
}

/** At most this many findings of a rule are stored and shown. All are counted. */
export const FINDINGS_SHOWN_MAX = 200;

/**
 * A row that breaks a rule. All other columns that the rule selects are stored as the finding's `detail`, under their
 * names in the select list. These names must stay when a property of an entity is renamed.
 */
export interface FoundRow {
  /** The id of the bill, task or other thing that breaks the rule. */
  readonly targetId: string;
  /** The number of all rows that the statement has found, before its LIMIT. */
  readonly total: string | number;
  /** The row's value of the scan's key, unless `targetId` is this value or begins with it and a slash. */
  readonly scanKey?: string;
}

/** Stands in each rule's select list. It counts all findings, although the statement returns only some. */
export const TOTAL_COUNT = sql`COUNT(*) OVER () ${AS.numeric('total')}`;
/** Ends each rule's statement. */
export const FINDINGS_LIMIT = sql`LIMIT ${FINDINGS_SHOWN_MAX}`;

/** The violations of one rule: how many there are, and the first of them. */
export interface Found {
  readonly count: number;
  /** At most `FINDINGS_SHOWN_MAX`. */
  readonly rows: readonly FoundRow[];
}

/** The result of a rule whose two searches find different rows. */
export function bothFound(one: Found, other: Found): Found {
  return { count: one.count + other.count, rows: [...one.rows, ...other.rows].slice(0, FINDINGS_SHOWN_MAX) };
}

/** The result of a rule that needs only one statement. */
export function foundOf(rows: readonly FoundRow[]): Found {
  return { count: Number(rows[0]?.total ?? 0), rows: rows.slice(0, FINDINGS_SHOWN_MAX) };
}
