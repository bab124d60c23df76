/** The conditions of the table of obstacles that other tables decide. Each stands with its own subject (OBS-1). */

import { isLookedUp, type LookUpName, OBSTACLE_CODES, OBSTACLES } from '../../domain/obstacles/obstacles.ts';
import { hasOpenQuestion } from '../imports/open-questions.ts';
import { isMonthInOrder } from '../ledger/in-order-or-failed.ts';
import { hasOpenResult } from '../payments/results/open-results.ts';
import type { BillColumns } from '../payments/results/paid-amounts.ts';
import { accountGapOf } from '../payments/selection/account-gaps.ts';
import { isPaidToOther } from '../payments/selection/double-payments.ts';
import { hasPaymentStop } from '../payments/stops/payment-stops.ts';
import { isBeingProcessed } from '../pushes/being-processed.ts';
import { isBilledAfterLease } from '../rent-plans/ended-leases.ts';
import { type Columns, joined, type Statement, sql } from '../statement.ts';
import { isOutsideMapping } from '../stations/mapped-months.ts';

/** A look-up is true or false. One that serves several obstacles gives the code instead, or NULL. */
const LOOK_UPS: Readonly<Record<LookUpName, (bill: BillColumns) => Statement>> = {
  inOrderOfOther: (bill) => isMonthInOrder(bill, 'OTHER'),
  stop: ({ station }) => hasPaymentStop(station),
  openQuestion: ({ station }) => hasOpenQuestion(station),
  afterLease: ({ station, month }) => isBilledAfterLease(station, month),
  outsideMapping: ({ partner, station, month }) => isOutsideMapping(partner, station, month),
  openBankResult: hasOpenResult,
  paidToOther: isPaidToOther,
  accounts: accountGapOf,
  underWay: isBeingProcessed,
};

const CODES_BY_LOOK_UP = Map.groupBy(
  OBSTACLE_CODES.filter(isLookedUp),
  (code) => OBSTACLES[code].when as LookUpName,
);

/** For a caller that itself refuses a month which any other order has. */
export const LOCKS_CHECKED = { inOrderOfOther: sql`FALSE` };

/** For a bill whose amount an order has fixed, and for stored results, which the work under way renews itself. */
export const WITHOUT_WORK = { underWay: sql`FALSE` };

/**
 * The codes that the look-ups find for a bill, in the table's order and with commas between them; '' for none.
 * @param known the answers that the statement has at hand
 */
export function lookUpObstacles(
  bill: BillColumns,
  known: Partial<Record<LookUpName, Statement>> = {},
): Statement {
  const found = [...CODES_BY_LOOK_UP].map(([name, codes]) => {
    const answer = known[name] ?? LOOK_UPS[name](bill);
    return codes.length === 1 ? sql`IF(${answer}, ${codes[0]!}, NULL)` : answer;
  });
  return sql`CONCAT_WS(',', ${joined(found, ', ')})`;
}

/** For a row that names its bill, such as a snapshot or the bill of an order. */
export function columnsOf(
  partner: Statement,
  row: Columns<'platformStationId' | 'billYearMonth' | 'partnerBillId'>,
): BillColumns {
  return { partner, station: row.platformStationId, month: row.billYearMonth, bill: row.partnerBillId };
}
