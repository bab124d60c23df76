import type {
  BankResultSource,
  BankResultStatus,
  Mismatch,
  ResultOutcome,
} from '../../domain/payments/results/unmatched-result.ts';
import { createdAt, digest, flag, id, instant, money, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/**
 * A bank result, with its status (RES-1). While it is open, its station's month is not paid (RES-3). The table has
 * its name from the bank results that did not fit.
 */
export const UnmatchedResult = defineTable({
  name: 'UnmatchedResult',
  tableName: 'unmatched_result',
  indexes: [
    { name: 'idx_unmatched_month', properties: ['platformStationId', 'billYearMonth', 'status'] },
    { name: 'idx_unmatched_status', properties: ['status', 'id'] },
    { name: 'idx_unmatched_order', properties: ['paymentOrderId', 'id'] },
    { name: 'idx_unmatched_order_bill', properties: ['orderBillId'] },
    { name: 'idx_unmatched_event', properties: ['eventId'] },
    { name: 'idx_unmatched_reversed', properties: ['reversedEventId'] },
    { name: 'idx_unmatched_named', properties: ['namedAs'] },
    { name: 'idx_unmatched_row', properties: ['rowDigest'] },
    { name: 'idx_unmatched_serial', properties: ['serialNo'] },
    { name: 'idx_unmatched_voucher', properties: ['voucherNo'] },
    { name: 'idx_unmatched_waited', properties: ['hasWaited', 'id'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    /** Null for an earlier payment, and for an unknown one in a file without an order, whose partner is 0. */
    paymentOrderId: id().nullable(),
    /** These three are null if the bill is unknown. A reversal gets them when its payment arrives. */
    orderBillId: id().nullable(),
    platformStationId: id().nullable(),
    billYearMonth: month().nullable(),
    /** How a payment named its unknown bill, for example by a reference. Null for all other results. */
    namedAs: text(200).nullable(),
    outcome: text(16).$type<ResultOutcome>(),
    /** The money that left the bank or came back; above 0. Null if none did, or if the amount is not known. */
    amount: money().nullable(),
    /** Null if the result has no time. */
    resultTime: instant().nullable(),
    bankReason: text(255).nullable(),
    /** The reason of a return that the partner may read once the return is booked (EVT-9). */
    partnerReason: text(255).nullable(),
    /** The sender's event and the hash of its content. Null for a row of a file. */
    eventId: text(64).nullable(),
    contentDigest: digest().nullable(),
    reversedEventId: text(64).nullable(),
    mismatch: text(32).$type<Mismatch>().nullable(),
    receivedFrom: text(80),
    createTime: createdAt(),
    status: text(16).$type<BankResultStatus>().default('OPEN'),
    decidedBy: text(80).nullable(),
    decidedTime: instant().nullable(),
    decisionReason: text(500).nullable(),
    /** The event of the payment, reversal or failure that booked the result. */
    bookedEventId: text(64).nullable(),
    /** These are explained in `BankResult`. */
    source: text(8).$type<BankResultSource>().nullable(),
    serialNo: text(64).nullable(),
    voucherNo: text(64).nullable(),
    fileDigest: digest().nullable(),
    fileRow: text(80).nullable(),
    holder: text(120).nullable(),
    wholeAmount: money().nullable(),
    accountLastFour: text(4).nullable(),
    rowDigest: digest().nullable(),
    isByAccount: flag(),
    doubt: text(32).$type<Mismatch>().nullable(),
    /** The import of an earlier payment. */
    importId: id().nullable(),
    repeatOfId: id().nullable(),
    /** 1: it has a mismatch and an order. An earlier release stores only such bank results. */
    hasWaited: flag(1),
    isConfirmed: flag(),
  },
});

/** A station that may have got an unknown payment. While that bank result is open, none of its months is paid (RES-8). */
export const BankResultHold = defineTable({
  name: 'BankResultHold',
  tableName: 'report_hold',
  indexes: [{ name: 'idx_report_hold_report', properties: ['reportId'] }],
  properties: { platformStationId: id().primary(), reportId: id().primary() },
});

/** A failure reason that a clerk has taught as final (RES-15). */
export const FinalReason = defineTable({
  name: 'FinalReason',
  tableName: 'final_reason',
  uniques: [{ name: 'uk_final_reason', properties: ['reasonDigest'] }],
  properties: {
    id: id().primary(),
    /** Of the reason without its digits. */
    reasonDigest: digest(),
    bankReason: text(255),
    createdBy: text(80),
  },
});
