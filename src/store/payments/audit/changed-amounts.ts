/** Records and finds what people have done to the amount of an order's bill (AUD-1). */

import type { Db } from '../../db.ts';
import { ApprovedOrderBill } from '../../entities/approved-order-bill.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { DifferingOrderBill } from '../../entities/differing-bill.ts';
import { PartnerAccount, PartnerBill, PlatformAccount } from '../../entities/income.ts';
import { BookChange, OrderConcern } from '../../entities/order-audit.ts';
import { OrderBill } from '../../entities/payment.ts';
import { PaymentListLine } from '../../entities/payment-list.ts';
import { isEnteredByUs } from '../../ledger/chosen-sides.ts';
import { askedAmountOf, decidedChangeOf, payableValueOf, theirAmountOf } from '../../ledger/worth.ts';
import { alias, type Columns, insertInto, is, type Picked, type Statement, sql } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';
import { auditedBill as bill, type Finder, isUnpaidSince, type RareFacts } from './finder.ts';
import { isApproved } from './standings.ts';

const approved = alias(ApprovedOrderBill, 'approved');
const change = alias(BookChange, 'c');
const concern = alias(OrderConcern, 'confirmed');
const former = alias(OrderBill, 'former_bill');
const line = alias(PaymentListLine, 'line');
const differing = alias(DifferingOrderBill, 'differing');
const books = alias(IncomeDifference, 'd');
const ours = alias(PlatformAccount, 'our_account');
const theirs = alias(PartnerAccount, 'their_account');
const partnerBill = alias(PartnerBill, 'b');

export type NewBookChange = Picked<
  typeof change,
  'platformStationId' | 'partnerOrgId' | 'billYearMonth' | 'cause' | 'was' | 'now' | 'actor' | 'note'
>;

/** The caller holds the stations' guards. */
export async function insertBookChanges(db: Db, changes: readonly NewBookChange[]): Promise<void> {
  if (changes.length > 0)
    await db.changeExactly(changes.length, 'recording changes of our books', insertInto(BookChange, changes));
}

const ITS_PARTNER_BILL = sql`STRAIGHT_JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${bill.partnerBillId}`;
const ITS_CHANGES = sql`STRAIGHT_JOIN ${change.by('idx_book_change_station')}
  ON ${change.platformStationId} = ${bill.platformStationId} AND ${change.partnerOrgId} = ${bill.partnerOrgId}`;
const CHANGE = {
  cause: change.cause,
  fact: change.id,
  was: change.was,
  now: change.now,
  actor: change.actor,
  note: change.note,
  rare: { key: 'platformStationId', column: change.platformStationId, from: () => sql`${change}` },
} as const;

const keptIn = (table: typeof differing | typeof approved): RareFacts => ({
  key: 'orderBillId',
  column: table.orderBillId,
  from: (versionId) => sql`${table.by('PRIMARY')} WHERE ${table.paymentOrderVersionId} = ${versionId}`,
});

const isKeptFor = (row: Columns<'paymentOrderVersionId' | 'orderBillId'>): Statement =>
  sql`${row.paymentOrderVersionId} = ${bill.paymentOrderVersionId} AND ${row.orderBillId} = ${bill.id}`;

/** Only earlier releases have recorded these changes. Their bills may still wait for an order. */
const OUR_BILL: Finder = {
  ...CHANGE,
  reason: 'OUR_BILL_CHANGED',
  subject: change.billYearMonth,
  joins: sql`${ITS_CHANGES} AND ${is(change.cause, ['BILL_CHANGED', 'BILL_DELETED'])} ${ITS_PARTNER_BILL}
    AND ${change.billYearMonth} = ${bill.billYearMonth} AND ${change.createTime} >= ${partnerBill.createTime}`,
};

/** The check of proposals trusts the partner's deductions (AMT-4). Its months are read only if the totals differ. */
export const MISSING_DEDUCTIONS: Finder = {
  reason: 'DIFFERS_FROM_BOOKS',
  cause: 'OUR_DEDUCTION',
  fact: sql`CONCAT(${books.shareMonth}, ' ', ${books.diffDeduction})`,
  subject: books.shareMonth,
  was: books.platformDeduction,
  now: books.partnerDeduction,
  joins: sql`${ITS_PARTNER_BILL} STRAIGHT_JOIN ${theirs.by('PRIMARY')} ON ${theirs.id} = ${partnerBill.customerAccountId}
    STRAIGHT_JOIN ${ours.by('idx_platform_account')} ON ${ours.partnerOrgId} = ${bill.partnerOrgId}
     AND ${ours.smallStationId} = ${bill.platformStationId} AND ${ours.totalDeduction} <> ${theirs.totalDeduction}
    STRAIGHT_JOIN ${books.by('uk_income_difference')} ON ${books.partnerOrgId} = ${bill.partnerOrgId}
     AND ${books.stationId} = ${bill.platformStationId} AND ${books.shareMonth} < ${bill.billYearMonth}
     AND ${books.platformDeduction} > ${books.partnerDeduction}`,
};

export const STOP_LIFTED: Finder = {
  ...CHANGE,
  reason: 'STOP_LIFTED',
  joins: sql`STRAIGHT_JOIN ${change.by('idx_book_change_station')}
    ON ${change.platformStationId} = ${bill.platformStationId} AND ${change.partnerOrgId} = 0 AND ${isUnpaidSince(change.createTime)}`,
};

/**
 * An approver has confirmed this first cycle for an earlier bill, whether or not that bill was paid. A bill that went to
 * the bank counts even if its month was excluded from a later order.
 */
const IS_CONFIRMED_CYCLE = sql`(SELECT 1 FROM ${former.by('idx_order_bill_station')}
  STRAIGHT_JOIN ${concern.by('PRIMARY')}
     ON ${concern.orderBillId} = ${former.id} AND ${is(concern.reason, 'CYCLE_SET')} AND ${concern.isLate} = 0
  LEFT JOIN ${line.by('PRIMARY')} ON ${line.orderBillId} = ${former.id}
  WHERE ${former.platformStationId} = ${bill.platformStationId} AND ${former.partnerOrgId} = ${bill.partnerOrgId}
    AND ${former.createTime} > ${change.createTime} AND (${line.orderBillId} IS NOT NULL OR (${isApproved(former)}))
  LIMIT 1) IS NOT NULL`;

const TERMS: Finder = {
  ...CHANGE,
  reason: sql`IF(${is(change.cause, 'FIRST_CYCLE')}, 'CYCLE_SET', 'TERMS_CHANGED')`,
  joins: sql`${ITS_CHANGES} AND ${change.billYearMonth} IS NULL AND ${isUnpaidSince(change.createTime)}
    AND NOT (${is(change.cause, 'FIRST_CYCLE')} AND ${IS_CONFIRMED_CYCLE})`,
};

const EXCLUDED: Finder = {
  ...CHANGE,
  reason: 'EXCLUDED_BEFORE',
  joins: sql`${ITS_CHANGES} AND ${is(change.cause, 'EXCLUDED')} AND ${change.billYearMonth} = ${bill.billYearMonth}
    AND ${change.createTime} < ${bill.createTime}`,
};

const DIFFERENCE: Finder = {
  reason: 'VERIFIED_DESPITE_DIFFERENCE',
  cause: 'DIFFERENCE',
  fact: differing.status,
  was: differing.platformRent,
  now: differing.partnerRent,
  actor: differing.verifiedBy,
  note: differing.reason,
  rare: keptIn(differing),
  joins: sql`STRAIGHT_JOIN ${differing.by('PRIMARY')} ON ${isKeptFor(differing)}
    ${ITS_PARTNER_BILL} AND ${partnerBill.ourAmounts} IS NULL`,
};

const APPROVED_PROPOSAL: Finder = {
  reason: 'APPROVED_ALTHOUGH_HELD',
  cause: 'EXCESS',
  fact: memberText(approved.approval, 'at'),
  now: memberText(approved.approval, 'excess'),
  actor: memberText(approved.approval, 'by'),
  note: memberText(approved.approval, 'reason'),
  rare: keptIn(approved),
  joins: sql`STRAIGHT_JOIN ${approved.by('PRIMARY')} ON ${isKeptFor(approved)}`,
};

const APPROVED_DEDUCTION: Finder = {
  reason: 'APPROVED_ALTHOUGH_HELD',
  cause: 'EXCESS',
  fact: partnerBill.preRentApprovedExcess,
  now: partnerBill.preRentApprovedExcess,
  actor: partnerBill.preRentApprovedBy,
  note: partnerBill.preRentApprovedReason,
  joins: sql`${ITS_PARTNER_BILL} AND ${partnerBill.preRentApprovedExcess} IS NOT NULL`,
};

const RAISED_OR_CUT: Finder = {
  reason: 'RAISED_OR_CUT',
  cause: 'WORTH',
  fact: payableValueOf(partnerBill),
  was: askedAmountOf(partnerBill),
  now: payableValueOf(partnerBill),
  joins: sql`${ITS_PARTNER_BILL} AND ${decidedChangeOf(partnerBill)} <> 0`,
};

const OUR_AMOUNT: Finder = {
  reason: 'OUR_AMOUNT',
  cause: 'OUR_SIDE',
  fact: askedAmountOf(partnerBill),
  was: theirAmountOf(partnerBill),
  now: askedAmountOf(partnerBill),
  joins: sql`${ITS_PARTNER_BILL} AND ${partnerBill.ourAmounts} IS NOT NULL AND ${theirAmountOf(partnerBill)} <> ${askedAmountOf(partnerBill)}`,
};

const ENTERED_BILL: Finder = {
  reason: 'OUR_AMOUNT',
  cause: 'ENTERED_BILL',
  fact: askedAmountOf(partnerBill),
  now: askedAmountOf(partnerBill),
  joins: sql`${ITS_PARTNER_BILL} AND ${isEnteredByUs(partnerBill)}`,
};

/** The decisions that stand in the partner's bills themselves. */
export const DECISIONS: readonly Finder[] = [APPROVED_DEDUCTION, RAISED_OR_CUT, OUR_AMOUNT, ENTERED_BILL];

export const CHANGED_AMOUNTS: readonly Finder[] = [OUR_BILL, TERMS, EXCLUDED, DIFFERENCE, APPROVED_PROPOSAL];
