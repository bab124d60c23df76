/**
 * Decides whether new payment results fit their order and bills, and what each books (DEC-13, DEC-26, RES-6). It writes
 * nothing.
 *
 * Protected by: version and order, guards of the platform stations, rows of the order bills.
 */
import { amount as money } from '../../../domain/money.ts';
import {
  meaningOfPayment,
  type PaymentResult,
  reportOf,
} from '../../../domain/payments/results/payment-result.ts';
import { findReturnedPayment, isBooked } from '../../../domain/payments/results/result-history.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { BillOfOrder } from '../../../store/payments/orders/order-bills.ts';
import type { OrderRow } from '../../../store/payments/orders/payment-orders.ts';
import {
  listPaymentsAndReversals,
  type StoredPayment,
} from '../../../store/payments/results/payment-facts.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { billNotLocked, requirePublishedVersion } from '../orders/lock-order.ts';
import { requireApproved } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import {
  type Booking,
  bookFailure,
  bookPayment,
  bookReturn,
  bookReversal,
  type OrderContext,
} from './book-results.ts';
import { lockResultBills, type ResultBill } from './lock-result-bills.ts';

/** A new result, with its bill as it is under the locks. */
export interface ResultWithBill extends ResultBill {
  readonly result: PaymentResult;
}

/** Finds the order bill of each result, and locks it. A reversal names a payment, which names the bill. @throws RefusedError */
export async function lockBillsOfResults(
  tx: Transaction,
  context: OrderContext,
  results: readonly PaymentResult[],
): Promise<ResultWithBill[]> {
  const { order } = context;
  const reversible = await getPaymentsToReverse(tx, order, results);
  const ids = results.map((result) => orderBillOf(result, reversible));
  requireDistinctBills(ids);
  const bills = await lockResultBills(tx, context, ids);
  const missing = ids.find((id) => !bills.has(id));
  if (missing !== undefined)
    throw refuse('OTHER_ORDER_BILL', {
      en: `Payment order ${order.orderNo} has no order bill ${missing}.`,
      zh: `付款单 ${order.orderNo} 没有明细 ${missing}。`,
    });
  return results.map((result, at) => ({ ...bills.get(ids[at]!)!, result }));
}

/** @returns a booking for each result. @throws RefusedError */
export function planResults(
  { version, order, requester }: OrderContext,
  results: readonly ResultWithBill[],
): Booking[] {
  requireDistinctBills(results.map(({ bill }) => bill.orderBillId));
  // A payment or failure needs a bill lock of the published version. A reversal or return does not, because it may come
  // after the release.
  const paidOrFailed = results.filter(
    ({ result }) => result.outcome === 'PAID' || result.outcome === 'FAILED',
  );
  if (paidOrFailed.length > 0) {
    requirePublishedVersion(version, order);
    // A person may record results only after the order has passed its audit. A program need not wait for the audit.
    requireApproved(order, requester);
  }
  const notHeld = paidOrFailed.find(({ isHeld }) => !isHeld);
  if (notHeld !== undefined) throw billNotLocked(version, notHeld.bill.orderBillId);
  const excluded = paidOrFailed.find(({ isExcluded }) => isExcluded);
  if (excluded !== undefined) throw refuseExcluded(order, excluded.bill);
  return results.map((result) => planBooking(result, requester.name));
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
 * A bill that the audit has excluded stays locked until its release is done. It takes no result in this time either, or
 * a file with all bills of the order would record it as paid.
 */
function refuseExcluded(order: OrderRow, { orderBillId }: BillOfOrder): RefusedError {
  return refuse('BILL_NOT_LOCKED', {
    en: `The audit has excluded order bill ${orderBillId}. Payment order ${order.orderNo} does not pay it.`,
    zh: `明细 ${orderBillId} 已在审核中排除，付款单 ${order.orderNo} 不支付该账单。`,
  });
}

/** A failure releases the bill. So does a payment, even if it covers only a part of the amount. */
function planBooking({ result, bill, history, paid }: ResultWithBill, actor: string): Booking {
  const entry = { eventId: result.eventId, bill };
  switch (result.outcome) {
    case 'FAILED': {
      if (!money(paid).isZero()) throw refuseFailure(bill, paid);
      const { reason = null, failedTime: time = null, isReturn = false } = result;
      return bookFailure(entry, { reason, time, isReturn }, 'PAYMENT_FAIL');
    }
    case 'REVERSED': {
      const payment = history.payments.find(({ eventId }) => eventId === result.reversedEventId)!;
      return bookReversal(entry, payment, { time: result.paidTime, actor, reason: result.reason ?? null });
    }
    case 'RETURNED': {
      const payment = findReturnedPayment(reportOf(result), history);
      if (payment === null) throw refuseReturn(bill, isBooked(reportOf(result), history));
      return bookReturn(entry, payment, { time: result.returnedTime, actor, reason: result.reason ?? null });
    }
    case 'PAID': {
      const meaning = meaningOfPayment(result.amount, { amount: bill.amount, paid });
      if (meaning.kind === 'refused') throw refuseAmount(meaning.code, result.amount, bill, paid);
      if (!money(paid).isZero()) throw refuseSecondPayment(bill, paid);
      if (history.failures.some(({ isReturn }) => isReturn)) throw refusePaymentAfterReturn(bill);
      const release = meaning.kind === 'in-full' ? 'PAYMENT_SUCCESS' : 'PARTIAL_PAYMENT';
      return bookPayment(
        entry,
        { amount: result.amount, time: result.paidTime, paid: meaning.paid },
        release,
      );
    }
  }
}

function refuseReturn({ orderBillId }: BillOfOrder, isRepeat: boolean): RefusedError {
  const detail = isRepeat
    ? {
        en: `The payment of order bill ${orderBillId} was already taken back.`,
        zh: `明细 ${orderBillId} 的付款已退票或已冲销。`,
      }
    : {
        en: `Order bill ${orderBillId} has no payment that matches this return.`,
        zh: `明细 ${orderBillId} 没有与这笔退票对应的付款。`,
      };
  return refuse(isRepeat ? 'ALREADY_REVERSED' : 'NO_SUCH_PAYMENT', detail, { orderBillId });
}

/** Until the bill's release is done, a repeat of the payment that came back would count as paid. */
function refusePaymentAfterReturn({ orderBillId }: BillOfOrder): RefusedError {
  const detail = {
    en: `The payment of order bill ${orderBillId} was returned. Pay the bill with a new payment order.`,
    zh: `明细 ${orderBillId} 已退票。请用新的付款单支付。`,
  };
  return refuse('BILL_NOT_LOCKED', detail, { orderBillId });
}

function refuseAmount(code: string, amount: string, bill: BillOfOrder, paid: string): RefusedError {
  const detail = {
    en: `Order bill ${bill.orderBillId} cannot take a payment of ${amount}: its amount is ${bill.amount}, of which ${paid} is paid.`,
    zh: `明细 ${bill.orderBillId} 不能付款 ${amount}：应付 ${bill.amount}，已付 ${paid}。`,
  };
  return new RefusedError('invalid', code, detail, { orderBillId: bill.orderBillId });
}

/** If this were accepted, the payment would still count, and the household would never get the money. */
function refuseFailure(bill: BillOfOrder, paid: string): RefusedError {
  const detail = {
    en: `Order bill ${bill.orderBillId} has a payment of ${paid}, so it cannot fail. If the money came back, record a return.`,
    zh: `明细 ${bill.orderBillId} 已录入付款 ${paid}，不能再录入付款失败。如款项已退回，请登记退票。`,
  };
  return refuse('ALREADY_PAID', detail, { orderBillId: bill.orderBillId });
}

/**
 * After a payment in part, the bill is released, and its remainder is paid with another order. Until the release is
 * done, this order would still accept a second payment. Most likely it is the first one, recorded again by somebody
 * else.
 */
function refuseSecondPayment(bill: BillOfOrder, paid: string): RefusedError {
  const detail = {
    en: `Order bill ${bill.orderBillId} already has a payment of ${paid}. Pay the remainder with a new payment order.`,
    zh: `明细 ${bill.orderBillId} 已录入付款 ${paid}。其余金额请用新的付款单支付。`,
  };
  return refuse('ALREADY_PAID_IN_PART', detail, { orderBillId: bill.orderBillId });
}
