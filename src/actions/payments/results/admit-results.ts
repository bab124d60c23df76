/**
 * The checks that an API request with payment results must pass before any of its results is booked (DEC-13, DEC-26,
 * RES-6). A failed check throws the refusal for the sender. Nothing is written here.
 */

import { amount as money } from '../../../domain/money.ts';
import { meaningOfPayment, type PaymentResult } from '../../../domain/payments/results/payment-result.ts';
import {
  isSameAmount,
  isSameTime,
  paidAmountOf,
  standingPayments,
} from '../../../domain/payments/results/result-history.ts';
import { otherAmount } from '../../../domain/payments/results/result-refusals.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { type BillOfOrder, listBillsOfOrder } from '../../../store/payments/orders/order-bills.ts';
import type { OrderRow, VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import {
  listPaymentsAndReversals,
  type StoredPayment,
} from '../../../store/payments/results/payment-facts.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { billNotLocked, requirePublishedVersion } from '../orders/lock-order.ts';
import { requireApproved } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import type { OrderPayment } from './read-payments.ts';

/**
 * Returns, for each result, the id of the order bill (the bill in this payment order) that it is about. A reversal
 * gives only the event id of the payment that it cancels, so its bill is that payment's bill.
 * @throws RefusedError
 */
export async function findBillsOfResults(
  tx: Transaction,
  order: OrderRow,
  results: readonly PaymentResult[],
): Promise<string[]> {
  const reversible = await getPaymentsToReverse(tx, order, results);
  const ids = results.map((result) => orderBillOf(result, reversible));
  requireDistinctBills(ids);
  const own = new Set((await listBillsOfOrder(tx, order.id, ids)).map(({ orderBillId }) => orderBillId));
  const missing = ids.find((id) => !own.has(id));
  if (missing !== undefined)
    throw refuse('OTHER_ORDER_BILL', {
      en: `Payment order ${order.orderNo} has no order bill ${missing}.`,
      zh: `付款单 ${order.orderNo} 没有明细 ${missing}。`,
    });
  return ids;
}

/**
 * Refuses the request unless every result fits its bill.
 * @param payments the payment of each result, in the same order
 * @throws RefusedError
 */
export function admitResults(
  { version, order }: { readonly version: VersionRow; readonly order: OrderRow },
  results: readonly PaymentResult[],
  payments: readonly OrderPayment[],
): void {
  // A payment or failure is accepted only while the bill is locked for the order's published version, which means that
  // this version is to pay it. A reversal or return may also arrive after that lock was released.
  const paidOrFailed = payments.filter((_, at) => ['PAID', 'FAILED'].includes(results[at]!.outcome));
  if (paidOrFailed.length > 0) {
    requirePublishedVersion(version, order);
    requireApproved(order);
  }
  const notLocked = paidOrFailed.find((one) => !one.isLocked || one.version.id !== version.id);
  if (notLocked !== undefined) throw billNotLocked(version, notLocked.bill.orderBillId);
  const excluded = paidOrFailed.find(({ isExcluded }) => isExcluded);
  if (excluded !== undefined) throw refuseExcluded(order, excluded.bill);
  for (const [at, result] of results.entries()) requireFitting(result, payments[at]!);
}

/** Returns the payments that are to be reversed, by event id. @throws RefusedError */
async function getPaymentsToReverse(
  tx: Transaction,
  order: OrderRow,
  results: readonly PaymentResult[],
): Promise<ReadonlyMap<string, StoredPayment>> {
  const eventIds = results.flatMap((result) =>
    result.outcome === 'REVERSED' ? [result.reversedEventId] : [],
  );
  const payments = await listPaymentsAndReversals(tx, order.id, eventIds);
  for (const eventId of eventIds) {
    const payment = payments.find((one) => one.eventId === eventId);
    if (payment === undefined || payment.reversedEventId !== null)
      throw refuse('NO_SUCH_PAYMENT', {
        en: `Payment order ${order.orderNo} has no payment ${eventId} that can be reversed.`,
        zh: `付款单 ${order.orderNo} 没有可冲销的付款 ${eventId}。`,
      });
    if (payments.some((one) => one.reversedEventId === eventId))
      throw refuse('ALREADY_REVERSED', {
        en: `Payment ${eventId} was already reversed.`,
        zh: `付款 ${eventId} 已冲销。`,
      });
  }
  return new Map(payments.map((payment) => [payment.eventId, payment]));
}

function orderBillOf(result: PaymentResult, reversible: ReadonlyMap<string, StoredPayment>): string {
  return result.outcome === 'REVERSED'
    ? reversible.get(result.reversedEventId)!.orderBillId
    : result.orderBillId;
}

function requireDistinctBills(ids: readonly string[]): void {
  if (new Set(ids).size === ids.length) return;
  throw new RefusedError('invalid', 'ORDER_BILL_TWICE', {
    en: 'A request may name each order bill only once. Send the second result in another request.',
    zh: '每次请求中同一付款单明细只能出现一次。请将另一结果单独发送。',
  });
}

/**
 * A bill that the approver has excluded stays locked until a task releases it. Its results are refused during that time
 * too. Otherwise a file with all bills of the order would record it as paid.
 */
function refuseExcluded(order: OrderRow, { orderBillId }: BillOfOrder): RefusedError {
  return refuse(
    'BILL_NOT_LOCKED',
    {
      en: `The approver has excluded this bill. Payment order ${order.orderNo} does not pay it.`,
      zh: `这张账单已在审核中排除，付款单 ${order.orderNo} 不支付该账单。`,
    },
    { orderBillId },
  );
}

function requireFitting(result: PaymentResult, { bill, history }: OrderPayment): void {
  if ('amount' in result && result.insteadOf !== undefined) {
    const { code, message } = otherAmount(result.wholeAmount ?? result.amount!, result.insteadOf);
    throw new RefusedError('invalid', code, message, { orderBillId: bill.orderBillId });
  }
  const standing = standingPayments(history);
  const paid = paidAmountOf(history);
  if (result.outcome === 'FAILED' && standing.length > 0) throw refuseFailure(bill, paid);
  if (result.outcome === 'RETURNED') {
    const isRepeat = history.failures.some(
      ({ isReturn, time }) => (isReturn || standing.length === 0) && isSameTime(time, result.returnedTime),
    );
    if (isRepeat || !standing.some((one) => isSameAmount(one.amount, result.amount ?? null)))
      throw refuseReturn(bill, isRepeat);
  }
  if (result.outcome !== 'PAID') return;
  const meaning = meaningOfPayment(result.amount, { amount: bill.amount, paid });
  if (meaning.kind === 'refused') throw refuseAmount(meaning.code, result.amount, bill, paid);
  if (!money(paid).isZero()) throw refuseSecondPayment(bill, paid);
  if (history.failures.some(({ isReturn }) => isReturn)) throw refusePaymentAfterReturn(bill);
}

function refuseReturn({ orderBillId }: BillOfOrder, isRepeat: boolean): RefusedError {
  const detail = isRepeat
    ? {
        en: 'The payment of this bill was already returned or reversed.',
        zh: '这张账单的付款已退票或已冲销。',
      }
    : {
        en: 'This bill has no payment that matches this return.',
        zh: '这张账单没有与这笔退票对应的付款。',
      };
  return refuse(isRepeat ? 'ALREADY_REVERSED' : 'NO_SUCH_PAYMENT', detail, { orderBillId });
}

/**
 * A returned bill stays locked until a task releases it. Without this refusal, the returned payment could be sent again
 * in that time, and would count as paid.
 */
function refusePaymentAfterReturn({ orderBillId }: BillOfOrder): RefusedError {
  const detail = {
    en: 'The payment of this bill was returned. Pay the bill with a new payment order.',
    zh: '这张账单已退票。请用新的付款单支付。',
  };
  return refuse('BILL_NOT_LOCKED', detail, { orderBillId });
}

function refuseAmount(code: string, amount: string, bill: BillOfOrder, paid: string): RefusedError {
  const detail = {
    en: `This bill of ${bill.billYearMonth} cannot take a payment of ${amount}: its amount is ${bill.amount}, of which ${paid} is paid.`,
    zh: `${bill.billYearMonth} 账期的这张账单不能付款 ${amount}：应付 ${bill.amount}，已付 ${paid}。`,
  };
  return new RefusedError('invalid', code, detail, { orderBillId: bill.orderBillId });
}

/**
 * Refuses a failure for a bill that has a payment. Otherwise the payment would still count, and the household would
 * never get the money.
 */
function refuseFailure(bill: BillOfOrder, paid: string): RefusedError {
  const detail = {
    en:
      `This bill of ${bill.billYearMonth} has a payment of ${paid}, so it cannot ` +
      'be recorded as failed. If the money came back, record a return.',
    zh: `${bill.billYearMonth} 账期的这张账单已录入付款 ${paid}，不能再录入付款失败。如款项已退回，请登记退票。`,
  };
  return refuse('ALREADY_PAID', detail, { orderBillId: bill.orderBillId });
}

/**
 * After a partial payment, the bill lock is released, and the outstanding amount is paid with another order. Until the
 * release is done, this order would still accept a second payment. That is most likely the first payment, recorded
 * again by somebody else.
 */
function refuseSecondPayment(bill: BillOfOrder, paid: string): RefusedError {
  const detail = {
    en: `This bill of ${bill.billYearMonth} already has a payment of ${paid}. Pay the remainder with a new payment order.`,
    zh: `${bill.billYearMonth} 账期的这张账单已录入付款 ${paid}。其余金额请用新的付款单支付。`,
  };
  return refuse('ALREADY_PAID_IN_PART', detail, { orderBillId: bill.orderBillId });
}
