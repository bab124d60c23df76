/**
 * The filters and the cursor that all lists of bills share. A filter that is null was not given. The cursor names the
 * last bill of a page as `<month>.<partner id>.<row id>`, for example `2026-10.7.4711`.
 */

import { isId } from '../../domain/ids.ts';
import { PAYMENT_STATUSES } from '../../domain/ledger/payment-status.ts';
import { COMPARISON_FILTERS, LOST_VERIFICATIONS, VERIFICATIONS } from '../../domain/ledger/verification.ts';
import { isMonth } from '../../domain/month.ts';
import { BILL_STATES } from '../../domain/obstacles/bill-state.ts';
import { OBSTACLE_CODES } from '../../domain/obstacles/obstacles.ts';
import { BILL_PARTS } from '../../domain/overview/today.ts';
import { AS_RETURNED, malformed } from '../../http/query.ts';
import type { BillCursor, BillPageRequest } from '../../store/ledger/bill-page.ts';
import { type FilterValues, filter } from '../filters.ts';
import type { PageQuery } from '../serve-list.ts';

export const billFilters = {
  partnerOrgId: filter.partnerOrgId,
  platformStationId: filter.id('Only this station of ours.'),
  billYearMonth: filter.billYearMonth,
  monthFrom: filter.monthFrom,
  monthTo: filter.monthTo,
  stationSelection: filter.stationSelection,
};

export const partnerBillFilters = {
  ...billFilters,
  projectCompanyId: filter.projectCompanyId,
  verification: filter.oneOf(VERIFICATIONS, 'Only bills with this verification status.'),
  paymentStatus: filter.oneOf(PAYMENT_STATUSES, 'Only bills in this payment status.'),
  part: filter.oneOf(
    BILL_PARTS,
    'Only bills in this part of the received rent. A payable bill is in IN_PAYMENT if an order has locked it, else in PAYMENT_FAILED if its last payment failed, else in PAYABLE.',
  ),
  lostVerification: filter.oneOf(
    LOST_VERIFICATIONS,
    'Only bills that had been verified and are not any more, for this reason.',
  ),
  comparison: filter.oneOf(
    COMPARISON_FILTERS,
    'Only bills that compare with our own in this way. DIFFERING: MISMATCHED or PARTNER_ONLY.',
  ),
  askedAgain: filter.flag(
    'True: only paid bills that need a new verdict, because the figures of the side that was not chosen for payment, or a proposal’s deduction or frozen amount, have changed.',
  ),
  state: filter.oneOf(BILL_STATES, 'Only bills in this state.'),
  obstacle: filter.oneOf(
    OBSTACLE_CODES,
    'Only bills with this first obstacle. In the state BEING_PAID, the order’s own lock is skipped.',
  ),
};

type GivenMonths = Readonly<Record<'billYearMonth' | 'monthFrom' | 'monthTo', string | null>>;

/** Turns `billYearMonth` into a range of one month. If a range is given too, only their common months count. */
export function commonMonths({ billYearMonth, monthFrom, monthTo }: GivenMonths) {
  const starts = [billYearMonth, monthFrom].filter((month) => month !== null).sort();
  const ends = [billYearMonth, monthTo].filter((month) => month !== null).sort();
  return { monthFrom: starts.at(-1) ?? null, monthTo: ends[0] ?? null };
}

export function billFilter<Given extends FilterValues<typeof billFilters>>({
  billYearMonth,
  monthFrom,
  monthTo,
  ...others
}: Given) {
  return { ...others, ...commonMonths({ billYearMonth, monthFrom, monthTo }) };
}

/** @throws RefusedError 400 if the cursor does not have the form that answers give */
export function billPage({ cursor, limit }: PageQuery): BillPageRequest {
  if (cursor === null) return { after: null, limit };
  const [month = '', partnerOrgId = '', id = '', ...rest] = cursor.split('.');
  if (!isMonth(month) || !isId(partnerOrgId) || !isId(id) || rest.length > 0)
    throw malformed('cursor', AS_RETURNED);
  return { after: { month, partnerOrgId, id }, limit };
}

export function billCursor(next: BillCursor | null): string | null {
  return next === null ? null : `${next.month}.${next.partnerOrgId}.${next.id}`;
}
