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
  verification: filter.oneOf(VERIFICATIONS, 'Only bills with this verification.'),
  paymentStatus: filter.oneOf(PAYMENT_STATUSES, 'Only bills in this payment status.'),
  // The start page divides a month's money into parts, such as paid, payable and not verified, and links to this
  // list.
  part: filter.oneOf(
    BILL_PARTS,
    'Only bills that this part of the month’s money counts; see GET /today. Held bills are in IN_PAYMENT, not in PAYABLE.',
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
    'True: only paid bills whose verdict is asked again, because the side that does not count, or a proposal’s deduction or frozen amount, has changed.',
  ),
  lacksAccount: filter.flag('True: only bills that have an `accountGap`.'),
  state: filter.oneOf(BILL_STATES, 'Only bills in this state. For NO_BILL, see GET /missing-stations.'),
  obstacle: filter.oneOf(
    OBSTACLE_CODES,
    'Only bills whose first obstacle is this one; with BEING_PAID, the first after the lock.',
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
