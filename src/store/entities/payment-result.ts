/** Payments, failures and earlier payments, with the files, events and approvals that belong to them (DEC-13). */

import { p } from '@mikro-orm/core';
import type { PaidTo } from '../../domain/owed/roof-books.ts';
import { createdAt, digest, flag, id, instant, json, money, month, sumOfMoney, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** A payment or its reversal. `paid-amounts.ts` adds up what was paid for a month (DEC-13). */
export const PaymentFact = defineTable({
  name: 'PaymentFact',
  tableName: 'fi_resident_income_payment_fact',
  uniques: [{ name: 'uk_payment_event', properties: ['eventId'] }],
  indexes: [
    { name: 'idx_payment_partner_bill', properties: ['partnerBillId'] },
    { name: 'idx_payment_journaled', properties: ['journaled'] },
    { name: 'idx_payment_order', properties: ['paymentOrderId', 'id'] },
  ],
  properties: {
    id: id().primary(),
    eventId: text(64),
    paymentOrderId: id(),
    paymentOrderVersionId: id(),
    orderBillId: id(),
    partnerBillId: id(),
    /** CNY; negative for a reversal. */
    amount: money(),
    reversedEventId: text(64).nullable(),
    paidTime: instant(),
    detail: json().nullable(),
    /** The person whom the bank's row names. A reversal has that of its payment (OWE-13). */
    paidTo: p.json<PaidTo>().nullable(),
    /** 1: the payment journal has it. */
    journaled: flag(),
    createTime: createdAt(),
  },
});

/** A payment that was made before Rooftally. It names a month and no bill, because the bill may come later (PAY-13). */
export const EarlierPayment = defineTable({
  name: 'EarlierPayment',
  tableName: 'earlier_payment',
  uniques: [{ name: 'uk_earlier_payment', properties: ['platformStationId', 'billYearMonth', 'live'] }],
  indexes: [
    { name: 'idx_earlier_payment_journaled', properties: ['journaled', 'live'] },
    { name: 'idx_earlier_payment_list', properties: ['id', 'partnerOrgId', 'billYearMonth', 'live'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    platformStationId: id(),
    billYearMonth: month(),
    amount: money(),
    paidTime: instant().nullable(),
    remark: text(255).nullable(),
    /** 1, or null after the reversal. So a month of a platform station has at most one valid earlier payment. */
    live: p.tinyint().nullable(),
    importId: id(),
    recordedBy: text(80),
    createTime: createdAt(),
    reversedBy: text(80).nullable(),
    reversedTime: instant().nullable(),
    reversalReason: text(500).nullable(),
    /** The month's owner, kept when a name of the station first changed. Null until then (HIS-3). */
    householdName: text(64).nullable(),
    /** The ids of the owners up to its month, with commas, kept at the first later change of an owner (OWE-13). */
    assumedOwners: text(1000).nullable(),
    /** The person whom its row names. */
    paidTo: p.json<PaidTo>().nullable(),
    /** 1: the payment journal has it. 2: also its reversal. */
    journaled: p.tinyint().default(0),
  },
});

/** A payment that the bank could not make, and why. The bill stays payable (PAY-6). */
export const PaymentFailure = defineTable({
  name: 'PaymentFailure',
  tableName: 'fi_resident_income_payment_failure',
  indexes: [
    { name: 'idx_payment_failure_bill', properties: ['partnerBillId'] },
    { name: 'idx_payment_failure_order', properties: ['paymentOrderId'] },
    { name: 'idx_payment_failure_month', properties: ['billYearMonth', 'partnerBillId'] },
  ],
  properties: {
    eventId: text(64).primary(),
    paymentOrderId: id(),
    orderBillId: id(),
    partnerBillId: id(),
    billYearMonth: month(),
    /** In the bank's words. */
    reason: text(255).nullable(),
    failedTime: instant(),
    /** 1: the bank has sent the money back. If its payment was booked, a reversal has the same event id (RES-6). */
    returned: flag(),
    createTime: createdAt(),
  },
});

/** A file from which payment results were recorded. It belongs to one order (PAY-16). */
export const PaymentResultFile = defineTable({
  name: 'PaymentResultFile',
  tableName: 'payment_result_file',
  properties: {
    /** The SHA-256 of the file. */
    fileDigest: digest().primary(),
    paymentOrderId: id(),
    createTime: createdAt(),
  },
});

/** A permission to pay a bill although another partner was paid for the same station and month (PAY-8). */
export const DoublePaymentApproval = defineTable({
  name: 'DoublePaymentApproval',
  tableName: 'double_payment_approval',
  uniques: [{ name: 'uk_double_payment_live_bill', properties: ['liveBillId'] }],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    platformStationId: id(),
    billYearMonth: month(),
    partnerBillId: id(),
    /** The bill's amount at the approval, in CNY. The approval does not hold if the bill has a higher amount now. */
    amount: money(),
    /** The amount paid to other partners for the month then. If it is more now, the approval does not hold. */
    paidToOthers: sumOfMoney(),
    reason: text(255),
    /** OPEN, USED (an order has reserved the bill) or WITHDRAWN. */
    status: text(16).default('OPEN'),
    /** The bill's id, or null after the approval was withdrawn. So each bill has at most one valid approval. */
    liveBillId: id().nullable(),
    createdBy: text(80),
    createTime: createdAt(),
    /** The last order that reserved the bill. */
    paymentOrderId: id().nullable(),
    usedTime: instant().nullable(),
    withdrawnBy: text(80).nullable(),
    withdrawnTime: instant().nullable(),
    withdrawalReason: text(255).nullable(),
  },
});

/** An audit or payment result that was received for an order. If it comes again, it gets the first answer (PAY-6). */
export const PaymentEvent = defineTable({
  name: 'PaymentEvent',
  tableName: 'fi_resident_income_payment_event',
  indexes: [{ name: 'idx_payment_event_order', properties: ['paymentOrderId', 'kind'] }],
  properties: {
    eventId: text(64).primary(),
    /** AUDIT_RESULT or PAYMENT_RESULT. */
    kind: text(16).$type<'AUDIT_RESULT' | 'PAYMENT_RESULT'>(),
    paymentOrderId: id(),
    contentDigest: digest(),
    answer: json(),
    createTime: createdAt(),
  },
});
