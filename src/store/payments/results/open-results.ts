/** The condition that keeps a month out of new orders and payment lists while a payment result waits (RES-3). */
import { UnmatchedResult } from '../../entities/unmatched-result.ts';
import { alias, type Statement, sql } from '../../statement.ts';
import type { BillColumns } from './paid-amounts.ts';

/** It has a long SQL name, because it occurs inside other statements. */
const openResult = alias(UnmatchedResult, 'open_result');

/**
 * Whether this month of the platform station has an open unmatched result, of any partner. Results are kept and decided
 * under the station's guard. A count cannot become a semi-join, so the plan is one look-up for each bill.
 */
export function hasOpenResult({ station, month }: Pick<BillColumns, 'station' | 'month'>): Statement {
  return sql`(SELECT COUNT(*) > 0 FROM ${openResult} FORCE INDEX (idx_unmatched_month)
    WHERE ${openResult.platformStationId} = ${station} AND ${openResult.billYearMonth} = ${month}
      AND ${openResult.status} = 'OPEN')`;
}
