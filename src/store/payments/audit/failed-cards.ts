/** Finds the bills that go to a card whose last transfer has failed or come back (AUD-12). */
import { addMonths } from '../../../domain/month.ts';
import { BankAccount } from '../../entities/bank-account.ts';
import { OrderBill, PaymentOrderTable } from '../../entities/payment.ts';
import { OrderBillNames } from '../../entities/payment-list.ts';
import { PaymentFailure } from '../../entities/payment-result.ts';
import { alias, type Columns, sql } from '../../statement.ts';
import { isShortPaid, paidFor } from '../results/payment-facts.ts';
import { auditedBill as bill, type Finder } from './finder.ts';

const anyCard = alias(BankAccount, 'any_card');
const card = alias(BankAccount, 'card');
const failed = alias(OrderBill, 'failed_bill');
const failedNames = alias(OrderBillNames, 'failed_names');
const failedOrder = alias(PaymentOrderTable, 'failed_order');
const failure = alias(PaymentFailure, 'failure');
const names = alias(OrderBillNames, 'names');
const sent = alias(OrderBill, 'sent_bill');
const sentNames = alias(OrderBillNames, 'sent_names');

const isFailureOf = (of: Columns<'id' | 'partnerBillId'>) =>
  sql`${failure.partnerBillId} = ${of.partnerBillId} AND ${failure.orderBillId} = ${of.id}`;

const fingerprintOf = (of: Columns<'payeeId'>) =>
  sql`(SELECT ${anyCard.fingerprint} FROM ${anyCard.by('PRIMARY')} WHERE ${anyCard.id} = ${of.payeeId})`;

/** The accounts are read only if the payee has been replaced. */
const hasSameNumber = (of: Columns<'payeeId'>) =>
  sql`(${of.payeeId} = ${names.payeeId} OR ${fingerprintOf(of)} = ${fingerprintOf(names)})`;

/** Older months are not read, so that the search does not grow with a station's history. */
const YEAR_BEFORE = sql`CONCAT(LEFT(${bill.billYearMonth}, 4) - 1, RIGHT(${bill.billYearMonth}, 3))`;

const isOfLastYear = (of: typeof sent) => sql`${of.platformStationId} = ${bill.platformStationId}
  AND ${of.billYearMonth} >= ${YEAR_BEFORE} AND ${of.paymentOrderVersionId} <> ${bill.paymentOrderVersionId}`;

/** A later order bill has a result for the same number, which may have been entered again since. The first one ends the search. */
const IS_FOLLOWED = sql`(SELECT 1 FROM ${sent.by('idx_order_bill_station')}
  STRAIGHT_JOIN ${sentNames.by('PRIMARY')} ON ${sentNames.orderBillId} = ${sent.id}
 WHERE ${isOfLastYear(sent)} AND ${sent.id} + 0 > ${failed.id} AND ${hasSameNumber(sentNames)}
   AND (${paidFor(sent)} > 0 OR (SELECT COUNT(*) FROM ${failure.by('idx_payment_failure_bill')} WHERE ${isFailureOf(sent)}) > 0)
 LIMIT 1) IS NOT NULL`;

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
    from: (_versionId, oldestMonth) => sql`${failure.by('idx_payment_failure_month')}
      STRAIGHT_JOIN ${failed.by('PRIMARY')} ON ${failed.id} = ${failure.orderBillId}
      WHERE ${failure.billYearMonth} >= ${addMonths(oldestMonth, -12)}`,
  },
  // The costly conditions stand in one expression, so that they are evaluated only for a failure that was found.
  joins: sql`STRAIGHT_JOIN ${names.by('PRIMARY')} ON ${names.orderBillId} = ${bill.id}
    STRAIGHT_JOIN ${failed.by('idx_order_bill_station')} ON ${isOfLastYear(failed)}
    STRAIGHT_JOIN ${failure.by('idx_payment_failure_bill')} ON ${isFailureOf(failed)}
    STRAIGHT_JOIN ${failedNames.by('PRIMARY')} ON ${failedNames.orderBillId} = ${failure.orderBillId}
     AND IF(${hasSameNumber(failedNames)}, NOT ${IS_FOLLOWED} AND ${isShortPaid(failed)}, FALSE)
    STRAIGHT_JOIN ${failedOrder.by('PRIMARY')} ON ${failedOrder.id} = ${failure.paymentOrderId}
    STRAIGHT_JOIN ${card.by('PRIMARY')} ON ${card.id} = ${names.payeeId}`,
};
