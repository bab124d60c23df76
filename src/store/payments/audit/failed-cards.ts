/** Finds the bills that go to a card whose last transfer has failed or come back (AUD-12). */
import { BankAccount } from '../../entities/bank-account.ts';
import { OrderBill, PaymentOrderTable } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { PaymentFailure } from '../../entities/payment-result.ts';
import { alias, type Columns, sql } from '../../statement.ts';
import { isShortPaid, paidFor } from '../results/payment-facts.ts';
import { auditedBill as bill, type Finder } from './finder.ts';

const card = alias(BankAccount, 'card');
const failed = alias(OrderBill, 'failed_bill');
const failedOrder = alias(PaymentOrderTable, 'failed_order');
const failure = alias(PaymentFailure, 'failure');
const names = alias(OrderBillNames, 'names');
const sent = alias(OrderBill, 'sent_bill');
const sentCard = alias(BankAccount, 'sent_card');
const sentNames = alias(OrderBillNames, 'sent_names');

const failureOf = (of: Columns<'id' | 'partnerBillId'>) => sql`${failure.by('idx_payment_failure_bill')}
  ON ${failure.partnerBillId} = ${of.partnerBillId} AND ${failure.orderBillId} = ${of.id}`;

/** Older months are not read, so that the search does not grow with a station's history. */
const YEAR_BEFORE = sql`CONCAT(LEFT(${bill.billYearMonth}, 4) - 1, RIGHT(${bill.billYearMonth}, 3))`;

/** The station's newest order bill with a result for the same number, which may have been entered again since. */
const LAST_SENT = sql`(SELECT MAX(${sent.id}) FROM ${sent.by('idx_order_bill_station')}
  STRAIGHT_JOIN ${sentNames.by('PRIMARY')} ON ${sentNames.orderBillId} = ${sent.id}
  STRAIGHT_JOIN ${sentCard.by('PRIMARY')} ON ${sentCard.id} = ${sentNames.payeeId}
  LEFT JOIN ${failureOf(sent)}
 WHERE ${sent.platformStationId} = ${bill.platformStationId} AND ${sent.billYearMonth} >= ${YEAR_BEFORE}
   AND ${sent.paymentOrderVersionId} <> ${bill.paymentOrderVersionId} AND ${sentCard.fingerprint} = ${card.fingerprint}
   AND (${failure.eventId} IS NOT NULL OR ${paidFor(sent)} > 0))`;

export const FAILED_CARD: Finder = {
  reason: 'CARD_FAILED',
  cause: 'LAST_TRANSFER_FAILED',
  fact: failed.id,
  subject: failedOrder.orderNo,
  now: card.lastFour,
  note: failure.reason,
  rare: {
    key: 'platformStationId',
    column: failed.platformStationId,
    from: () =>
      sql`${failure} STRAIGHT_JOIN ${failed.by('PRIMARY')} ON ${failed.id} = ${failure.orderBillId}`,
  },
  // The last condition is evaluated only for a failure that was found.
  joins: sql`STRAIGHT_JOIN ${failed.by('idx_order_bill_station')}
      ON ${failed.platformStationId} = ${bill.platformStationId} AND ${failed.billYearMonth} >= ${YEAR_BEFORE}
    STRAIGHT_JOIN ${failureOf(failed)}
    STRAIGHT_JOIN ${failedOrder.by('PRIMARY')} ON ${failedOrder.id} = ${failure.paymentOrderId}
    STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${bill.id}
    STRAIGHT_JOIN ${card.by('PRIMARY')} ON ${card.id} = ${names.payeeId}
     AND ${isShortPaid(failed)} AND ${failed.id} + 0 = ${LAST_SENT}`,
};
