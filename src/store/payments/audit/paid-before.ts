/** Finds every way by which the month of an order's bill may have been paid already, through any partner (AUD-1). */

import { NO_RESULT_YET } from '../../../domain/payments/hold/payment-hold.ts';
import { BankLine } from '../../entities/bank.ts';
import { CarriedBooksTable } from '../../entities/income.ts';
import { BillLock, OrderBill, PaymentOrderTable } from '../../entities/payment.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import {
  DoublePaymentApproval,
  EarlierPayment,
  PaymentFact,
  PaymentFailure,
} from '../../entities/payment-result.ts';
import { BankResultHold, UnmatchedResult } from '../../entities/unmatched-result.ts';
import { AS, alias, type Columns, is, isNot, outerAlias, type Statement, sql } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';
import { referenceOf } from '../lists/payment-list-lines.ts';
import { isLive } from '../locks/bill-locks.ts';
import { isDismissedByPerson } from '../results/bank-results.ts';
import { isShortPaid, paidFor } from '../results/payment-facts.ts';
import { auditedBill as bill, type Finder, forLargerProposals, isUnpaidSince } from './finder.ts';

const answer = alias(UnmatchedResult, 'answer');
const approval = alias(DoublePaymentApproval, 'approval');
const bankLine = alias(BankLine, 'bank_line');
const carried = outerAlias(CarriedBooksTable, 'carried');
const earlier = alias(EarlierPayment, 'e');
const failure = outerAlias(PaymentFailure, 'failure');
const former = alias(OrderBill, 'former_bill');
const formerOrder = alias(PaymentOrderTable, 'former_order');
const hold = alias(BankResultHold, 'h');
const lock = alias(BillLock, 'l');
const line = outerAlias(PaymentListLine, 'line');
const bankResult = alias(UnmatchedResult, 'u');
const reversal = outerAlias(PaymentFact, 'reversal');

const reason = 'MAY_BE_PAID';

const isOfMonth = (row: Columns<'platformStationId' | 'billYearMonth'>): Statement =>
  sql`${row.platformStationId} = ${bill.platformStationId} AND ${row.billYearMonth} = ${bill.billYearMonth}`;

const ofFailure = (column: Statement): Statement => sql`(SELECT MAX(${column})
  FROM ${bankResult.by('idx_unmatched_order_bill')}
 WHERE ${bankResult.orderBillId} = ${former.id} AND ${bankResult.bookedEventId} = ${failure.eventId})`;

const ofReversal = (member: string): Statement => sql`NULLIF(${memberText(reversal.detail, member)}, 'null')`;

const SUM_KEY = sql`CONCAT_WS('-', ${line.paymentOrderVersionId}, ${line.projectCompanyId}, COALESCE(${line.batchNo}, 0))`;

/** 2: a line is not matched. 1: a matched line proves the failure. MySQL would read all lines for a list of two keys. */
const evidenceOf = (
  key: Statement,
): Statement => sql`(SELECT COALESCE(MAX(IF(${isNot(bankLine.state, 'MATCHED')}, 2,
    ${bankLine.decidedBy} IS NULL AND IF(${bankLine.subject} = ${referenceOf(line)}, ${bankLine.amount} >= ${former.amount},
      ${bankLine.subject} = ${SUM_KEY} AND ${failure.returned} = 0 AND ${ofFailure(bankResult.source)} <> 'HAND'))), 0)
  FROM ${bankLine.by('idx_bank_line_counts')} WHERE ${bankLine.countsFor} = ${key})`;

/**
 * The statement has no open line about the failed transfer or its batch, and has matched its credit (AUD-7). A matched
 * batch proves only a failure that the bank has reported: entered by hand, two equal amounts could have been swapped.
 */
const IS_MATCHED = sql`GREATEST(${evidenceOf(referenceOf(line))}, ${evidenceOf(SUM_KEY)}) = 1`;

const lastDayOf = (key: Statement): Statement =>
  sql`(SELECT MAX(${bankLine.day}) FROM ${bankLine.by('idx_bank_line_counts')} WHERE ${bankLine.countsFor} = ${key})`;
const MATCHED_DAY = sql`CONCAT(COALESCE(${lastDayOf(referenceOf(line))}, ${lastDayOf(SUM_KEY)}))`;

/** Not a payment that a clerk has reversed. */
const IS_FAILURE = sql`${failure.eventId} IS NOT NULL AND COALESCE(${reversal.eventId} = ${failure.eventId}, TRUE)`;

const inFormerOrder = (isOfMonths: Statement, counts: Statement): Finder => ({
  reason,
  cause: sql`CASE WHEN ${reversal.id} IS NOT NULL THEN 'TAKEN_BACK' WHEN ${failure.eventId} IS NULL THEN 'LISTED'
    WHEN ${ofFailure(bankResult.source)} = 'HAND' THEN 'FAILED_BY_HAND' ELSE 'FAILED' END`,
  fact: sql`COALESCE(${reversal.id}, ${former.id})`,
  subject: formerOrder.orderNo,
  was: sql`COALESCE(-${reversal.amount}, ${former.amount})`,
  now: paidFor(former),
  actor: sql`COALESCE(${ofReversal('actor')}, ${ofFailure(bankResult.receivedFrom)})`,
  note: sql`COALESCE(${ofReversal('reason')}, ${failure.reason})`,
  joins: sql`STRAIGHT_JOIN ${former.by('idx_order_bill_station')} ON ${isOfMonths} AND ${former.id} < ${bill.id}
    LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${former.id}
    LEFT JOIN ${failure.by('idx_payment_failure_bill')}
      ON ${failure.partnerBillId} = ${former.partnerBillId} AND ${failure.orderBillId} = ${former.id}
    LEFT JOIN ${reversal.by('idx_payment_partner_bill')}
      ON ${reversal.partnerBillId} = ${former.partnerBillId} AND ${reversal.orderBillId} = ${former.id} AND ${reversal.amount} < 0
    STRAIGHT_JOIN ${formerOrder.by('PRIMARY')} ON ${formerOrder.id} = ${former.paymentOrderId}
     AND COALESCE(${line.orderBillId}, ${failure.orderBillId}, ${reversal.id}) IS NOT NULL AND ${counts}`,
  evidence: sql`IF(${IS_FAILURE}, CONCAT(${former.id}), NULL) ${AS.textOrNull('failedBillId')},
    (${IS_FAILURE} AND ${IS_MATCHED}) ${AS.numeric('isMatched')},
    IF(${IS_FAILURE}, ${MATCHED_DAY}, NULL) ${AS.textOrNull('matchedDay')}`,
});

/** A bank result that was booked before its dismissal has a reversal. */
const IS_DISMISSED = sql`${isDismissedByPerson(bankResult)} AND ${is(bankResult.outcome, ['PAID', 'UNCLEAR'])}
  AND ${bankResult.bookedEventId} IS NULL`;

const DISMISSED: Finder = {
  reason,
  cause: 'DISMISSED',
  fact: bankResult.id,
  was: bankResult.amount,
  actor: bankResult.decidedBy,
  note: bankResult.decisionReason,
  rare: {
    key: 'platformStationId',
    column: bankResult.platformStationId,
    from: () => sql`${bankResult.by('idx_unmatched_status')} WHERE ${is(bankResult.status, 'DISMISSED')}`,
  },
  joins: sql`STRAIGHT_JOIN ${bankResult.by('idx_unmatched_month')} ON ${isOfMonth(bankResult)} AND ${IS_DISMISSED}`,
};

/** A pending row whose result has come (HLD-4). */
const IS_ANSWERED = sql`${bankResult.bankReason} <=> ${NO_RESULT_YET} AND (SELECT COUNT(*) FROM ${answer.by('idx_unmatched_named')}
  WHERE ${answer.namedAs} = ${bankResult.namedAs} AND ${isNot(answer.outcome, 'UNCLEAR')}) > 0`;

/** Such a payment names no month. It had blocked all months of the stations that it fits (RES-8). */
const UNKNOWN_DISMISSED: Finder = {
  ...DISMISSED,
  rare: { key: 'platformStationId', column: hold.platformStationId, from: () => sql`${hold}` },
  joins: sql`STRAIGHT_JOIN ${hold.by('PRIMARY')} ON ${hold.platformStationId} = ${bill.platformStationId}
    STRAIGHT_JOIN ${bankResult.by('PRIMARY')} ON ${bankResult.id} = ${hold.reportId} AND ${IS_DISMISSED} AND NOT (${IS_ANSWERED})
     AND ${isUnpaidSince(bankResult.decidedTime)}`,
};

const EARLIER_REVERSED: Finder = {
  reason,
  cause: 'EARLIER_REVERSED',
  fact: earlier.id,
  was: earlier.amount,
  actor: earlier.reversedBy,
  note: earlier.reversalReason,
  rare: { key: 'platformStationId', column: earlier.platformStationId, from: () => sql`${earlier}` },
  joins: sql`STRAIGHT_JOIN ${earlier.by('uk_earlier_payment')} ON ${isOfMonth(earlier)} AND ${earlier.live} IS NULL`,
};

const SECOND_PARTNER: Finder = {
  reason,
  cause: 'SECOND_PARTNER',
  fact: approval.id,
  was: approval.paidToOthers,
  actor: approval.createdBy,
  note: approval.reason,
  rare: { key: 'partnerBillId', column: approval.liveBillId, from: () => sql`${approval}` },
  joins: sql`STRAIGHT_JOIN ${approval.by('uk_double_payment_live_bill')} ON ${approval.liveBillId} = ${bill.partnerBillId}`,
};

export const PAID_BEFORE: readonly Finder[] = [
  inFormerOrder(isOfMonth(former), sql`TRUE`),
  DISMISSED,
  UNKNOWN_DISMISSED,
  EARLIER_REVERSED,
  SECOND_PARTNER,
];

const isOfOtherMonth = (row: Columns<'platformStationId' | 'billYearMonth'>): Statement =>
  sql`${row.platformStationId} = ${bill.platformStationId} AND ${row.billYearMonth} <> ${bill.billYearMonth}`;

/** Another month that has come back unpaid. A month that is in an order again has its own concern there. */
const IS_FREE_AGAIN = sql`${isShortPaid(former)}
  AND (SELECT COUNT(*) FROM ${lock.by('idx_bill_lock_bill')}
        WHERE ${lock.partnerBillId} = ${former.partnerBillId} AND ${isLive(lock)}) = 0
  AND ${isUnpaidSince(sql`COALESCE(${reversal.createTime}, ${failure.createTime}, ${former.createTime})`)}`;

/** Skips the carried months that all their orders have paid in full (ACC-19). */
const CAME_BACK = inFormerOrder(
  sql`${isOfOtherMonth(former)} AND (${former.billYearMonth} > COALESCE(${carried.toMonth}, '')
    OR FIND_IN_SET(${former.billYearMonth}, ${carried.shortMonths}) > 0)`,
  IS_FREE_AGAIN,
);

/** The same facts about the station's other months, whose rent a proposal can take. */
export const OTHER_MONTHS_PAID_BEFORE: readonly Finder[] = [
  {
    ...CAME_BACK,
    joins: sql`LEFT JOIN ${carried.by('PRIMARY')}
        ON ${carried.platformStationId} = ${bill.platformStationId} AND ${carried.partnerOrgId} = ${bill.partnerOrgId}
      ${CAME_BACK.joins}`,
  },
  {
    ...DISMISSED,
    joins: sql`STRAIGHT_JOIN ${bankResult.by('idx_unmatched_month')}
      ON ${isOfOtherMonth(bankResult)} AND ${IS_DISMISSED} AND ${isUnpaidSince(bankResult.decidedTime)}`,
  },
  {
    ...EARLIER_REVERSED,
    joins: sql`STRAIGHT_JOIN ${earlier.by('uk_earlier_payment')}
      ON ${isOfOtherMonth(earlier)} AND ${earlier.live} IS NULL AND ${isUnpaidSince(earlier.reversedTime)}`,
  },
].map(forLargerProposals);
