/** The condition that keeps a month out of new orders and payment lists while a payment result waits (RES-3). */
import { BankResultHold, UnmatchedResult } from '../../entities/unmatched-result.ts';
import { alias, is, type Statement, sql } from '../../statement.ts';
import type { BillColumns } from './paid-amounts.ts';

/** They have long SQL names, because they occur inside other statements. */
const openResult = alias(UnmatchedResult, 'open_result');
const hold = alias(BankResultHold, 'open_hold');

/** The open reports of unknown payments that fit the station (RES-8). */
export function countHolds(station: Statement | string): Statement {
  // The first subquery runs once, and saves a look-up for each bill in a company that has had no such report.
  return sql`IF((SELECT MAX(${hold.reportId}) FROM ${hold}) IS NULL, 0, (SELECT COUNT(*) FROM ${hold.by('PRIMARY')}
    STRAIGHT_JOIN ${openResult.by('PRIMARY')} ON ${openResult.id} = ${hold.reportId}
    WHERE ${hold.platformStationId} = ${station} AND ${is(openResult.status, 'OPEN')}))`;
}

/**
 * Whether this month of the platform station has an open unmatched result, of any partner. Results are kept and decided
 * under the station's guard. A count cannot become a semi-join, so the plan is one look-up for each bill.
 */
export function hasOpenResult({ station, month }: Pick<BillColumns, 'station' | 'month'>): Statement {
  return sql`(${countHolds(station)} + (SELECT COUNT(*) FROM ${openResult.by('idx_unmatched_month')}
    WHERE ${openResult.platformStationId} = ${station} AND ${openResult.billYearMonth} = ${month}
      AND ${is(openResult.status, 'OPEN')}) > 0)`;
}
