/** Inspection rule. It checks the entries of each bill: against each other, and against the bill and its payments (STM-7). */

import { MOVEMENT_SIGNS, MOVEMENTS } from '../../../domain/statements/figures.ts';
import { IncomeDifference } from '../../../store/entities/difference.ts';
import { PartnerBill } from '../../../store/entities/income.ts';
import { StatementEntry, StatementPeriod } from '../../../store/entities/monthly-statement.ts';
import { PushedRowPlace } from '../../../store/entities/push.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { DIFFERENCES } from '../../../store/inspection/scan-keys.ts';
import { isRefreshDue, NOT_REFRESHED, placeOfBill } from '../../../store/inspection/work-under-way.ts';
import { askedAmountOf, billedAmountOf, countedOf, payableValueOf } from '../../../store/ledger/worth.ts';
import { IS_WALKING } from '../../../store/owed/stale-stations.ts';
import { settledInAccount } from '../../../store/payments/overpayments/overpaid-amount.ts';
import { paidForMonth, writtenOffForMonth } from '../../../store/payments/results/paid-amounts.ts';
import { alias, is, isNot, joined, type Statement, sql } from '../../../store/statement.ts';
import { hasBalance } from '../../../store/statements/entries.ts';
import { ADVICE_TO_REFRESH, type InvariantRule } from '../rule.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const entry = alias(StatementEntry, 'e');
const next = alias(StatementEntry, 'n');
const period = alias(StatementPeriod, 'p');
const rowPlace = alias(PushedRowPlace, 'w');

export const statementNotBills: InvariantRule = {
  code: 'STATEMENT_NOT_BILLS',
  targetType: 'DIFFERENCE',
  shortName: { en: 'Monthly statements that do not match the bills', zh: '应付月报与账单不符' },
  title: {
    en: 'The monthly statements add up to the amounts owed on the bills',
    zh: '应付月报的合计等于账单的应付',
  },
  looksFor: {
    en:
      'Bills whose closing balance in the monthly statement disagrees with the bill and its ' +
      'payments, or whose opening balance differs from the previous month’s closing balance',
    zh: '应付月报的期末数与账单及付款不符，或某月期初不等于上月期末的账单',
  },
  why: { en: 'Accounting would book wrong amounts', zh: '会计会按错误的金额记账' },
  whatToDo: {
    en: 'Request a full refresh of the partner, which books what is missing in the current month; if the finding remains, report it as a software error',
    zh: '请求全量刷新该合作方，缺少的金额会记入当月；如仍有此发现，请作为程序错误上报',
  },
  inConsole: {
    problem: { en: 'The monthly statement does not match a bill', zh: '应付月报与账单不符' },
    advice: ADVICE_TO_REFRESH,
    isCorrectedByRefresh: true,
  },
  find: (reader) => findInRanges(reader, DIFFERENCES, listWrongBills),
};

const orZero = (figure: Statement) => sql`COALESCE(${figure}, 0)`;
const MOVED_BY = joined(
  MOVEMENTS.map((name) => sql`+ ${MOVEMENT_SIGNS[name]} * ${orZero(entry[name])}`),
  ' ',
);
const NEXT_MONTH = sql`INSERT(PERIOD_ADD(REPLACE(${entry.bookedMonth}, '-', ''), 1), 5, 0, '-')`;
/** The entry does not add up, or the next month does not begin with its balance. */
const IS_BROKEN = sql`${orZero(entry.opening)} ${MOVED_BY} <> ${orZero(entry.closing)}
  OR IF(${next.diffId} IS NULL, ${hasBalance(entry)} AND ${entry.bookedMonth} < ${period.carriedToMonth},
        NOT ${next.opening} <=> ${entry.closing})`;
/** Only the last entry under a company says where the bill stands there. */
const sumOfLast = (figure: Statement) => sql`COALESCE(SUM(IF(${next.diffId} IS NULL, ${figure}, 0)), 0)`;
const PAID_NET = sql`${orZero(entry.paid)} + ${orZero(entry.earlierPayments)} + ${orZero(entry.offsets)}
  - ${orZero(entry.returned)} - ${orZero(entry.refunded)}`;

const MONTH = {
  partner: difference.partnerOrgId,
  station: difference.stationId,
  month: difference.shareMonth,
  bill: bill.id,
};
const WORTH = payableValueOf(bill);
const PAID = difference.paidAmount;
const IS_BY_US = isNot(difference.paymentStatus, 'NOT_APPLICABLE');
const IS_VERIFIED = sql`(${IS_BY_US} AND ${bill.partnerQueryStatus} <=> 'VERIFIED')`;
const FROZEN = sql`IF(${is(bill.paymentBasis, 'RENT')} AND (${IS_VERIFIED} OR ${PAID} > 0),
  GREATEST(0, ${countedOf(bill, 'rent')} - COALESCE(${countedOf(bill, 'deduction')}, 0)) - ${askedAmountOf(bill)}, 0)`;
const UNPAID = sql`GREATEST(0, ${WORTH} - ${PAID})`;
const SETTLED = settledInAccount(MONTH, ['REFUNDED', 'WRITTEN_OFF']);
const OVERPAID = sql`IF(${PAID} > ${WORTH}, GREATEST(0, ${PAID} - ${WORTH} - ${writtenOffForMonth(MONTH)} - ${SETTLED}), 0)`;
/** Independent of the booking: a bill owes what is payable or frozen, less an open overpayment. */
const OWED = sql`IF(${IS_VERIFIED}, ${UNPAID}, GREATEST(0, -${PAID})) + ${FROZEN} - ${OVERPAID}`;
const WAITING = sql`IF(${IS_VERIFIED} OR NOT ${IS_BY_US}, 0, IF(${PAID} > 0, ${UNPAID}, ${billedAmountOf(bill)}))`;
const REJECTED = sql`IF(${bill.partnerQueryStatus} <=> 'UNQUALIFIED', ${WAITING}, 0)`;

/**
 * A bill that waits for its refresh is left out. So is a bill whose difference does not have its amounts or payments,
 * because other rules report that. After an upgrade, a walk books the refunds and write-offs of accounts (STM-9).
 */
const IS_AT_REST = sql`(${rowPlace.place} IS NULL OR ${rowPlace.place} NOT IN (${NOT_REFRESHED}))
  AND ${difference.partnerRent} = ${bill.rent} AND ${PAID} = ${paidForMonth(MONTH)} AND NOT ${isRefreshDue(difference)}
  AND NOT (${SETTLED} > 0 AND ${IS_WALKING})`;

function listWrongBills(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const booked = sql`SELECT ${difference.id} diffId, COALESCE(SUM(${IS_BROKEN}), 0) broken,
         ${sumOfLast(entry.closing)} owed, ${sumOfLast(entry.frozen)} frozen, ${sumOfLast(entry.overpaid)} overpaid,
         ${sumOfLast(entry.unverified)} + ${sumOfLast(entry.rejected)} waiting,
         ${sumOfLast(entry.rejected)} rejectedRent, SUM(${PAID_NET}) paidNet,
         ${sumOfLast(sql`${hasBalance(entry)} AND ${entry.projectCompanyId} <> ${difference.projectCompanyId}`)} elsewhere
    FROM ${difference.by('PRIMARY')}
    LEFT JOIN ${entry.by('idx_statement_entry_bill')} ON ${entry.diffId} = ${difference.id}
    LEFT JOIN ${next.by('PRIMARY')}
      ON ${next.bookedMonth} = ${NEXT_MONTH} AND ${next.partnerOrgId} = ${entry.partnerOrgId}
     AND ${next.projectCompanyId} = ${entry.projectCompanyId} AND ${next.diffId} = ${entry.diffId}
    LEFT JOIN ${period} ON ${period.id} = 1
   WHERE ${inRange([difference.id], range)} GROUP BY ${difference.id}`;
  return reader.many<FoundRow>(
    sql`SELECT ${difference.id.as('targetId')}, ${TOTAL_COUNT}, ${difference.partnerOrgId} partnerOrgId,
            ${difference.stationId} platformStationId, ${difference.shareMonth} billYearMonth,
            ${bill.id} partnerBillId, booked.owed owedByStatement, ${OWED} owedByBill, booked.broken brokenMonths
       FROM (${booked}) booked
       STRAIGHT_JOIN ${difference.by('PRIMARY')} ON ${difference.id} = booked.diffId
       STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
       LEFT JOIN ${placeOfBill(bill, rowPlace)}
      WHERE booked.broken > 0
         OR ((booked.owed <> ${OWED} OR booked.waiting <> ${WAITING} OR booked.frozen <> ${FROZEN}
              OR booked.rejectedRent <> ${REJECTED} OR booked.paidNet <> ${PAID} - ${settledInAccount(MONTH, ['REFUNDED'])}
              OR booked.overpaid <> ${OVERPAID} OR booked.elsewhere > 0) AND ${IS_AT_REST})
      ORDER BY ${difference.id} ${FINDINGS_LIMIT}`,
  );
}
