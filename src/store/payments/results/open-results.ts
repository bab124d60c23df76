/**
 * The SQL condition that keeps a month out of new orders and payment lists while it has an open bank result (RES-3).
 */
import { BankResultHold, UnmatchedResult } from '../../entities/unmatched-result.ts';
import { alias, is, type Statement, sql } from '../../statement.ts';
import type { BillColumns } from './paid-amounts.ts';

/**
 * These aliases are long, so that they cannot clash with the aliases of the SQL statements in which they are embedded.
 */
const openResult = alias(UnmatchedResult, 'open_result');
const hold = alias(BankResultHold, 'open_hold');

/** Counts the open bank results of unknown payments that may belong to the station (RES-8). */
export function countHolds(station: Statement | string): Statement {
  // The first subquery runs only once. If there has never been such a result, it saves a look-up for each bill.
  return sql`IF((SELECT MAX(${hold.reportId}) FROM ${hold}) IS NULL, 0, (SELECT COUNT(*) FROM ${hold.by('PRIMARY')}
    STRAIGHT_JOIN ${openResult.by('PRIMARY')} ON ${openResult.id} = ${hold.reportId}
    WHERE ${hold.platformStationId} = ${station} AND ${is(openResult.status, 'OPEN')}))`;
}

/**
 * Whether this month of our station has an open bank result, through any partner. The answer cannot change while the
 * caller has locked the station's guard, the row that is locked so that one transaction at a time changes a station. It
 * uses COUNT because MySQL may turn EXISTS into a semi-join; a count is always one index look-up for each bill.
 */
export function hasOpenResult({ station, month }: Pick<BillColumns, 'station' | 'month'>): Statement {
  return sql`(${countHolds(station)} + (SELECT COUNT(*) FROM ${openResult.by('idx_unmatched_month')}
    WHERE ${openResult.platformStationId} = ${station} AND ${openResult.billYearMonth} = ${month}
      AND ${is(openResult.status, 'OPEN')}) > 0)`;
}
