/** Refusals that several payment operations share. An id from a request may have any length, so it is shortened. */
import type { Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { OrderRow } from '../../store/payments/orders/payment-orders.ts';

/** Refuses a request that conflicts with the present state. @param members further fields of the answer */
export function refuse(code: string, detail: Text, members: Record<string, unknown> = {}): RefusedError {
  return new RefusedError('conflict', code, detail, members);
}

export function noSuchSession(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_SESSION', {
    en: `There is no selection session ${id.slice(0, 40)}.`,
    zh: `选单 ${id.slice(0, 40)} 不存在。`,
  });
}

export function noSuchOrder(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_ORDER', {
    en: `There is no payment order ${id.slice(0, 40)}.`,
    zh: `付款单 ${id.slice(0, 40)} 不存在。`,
  });
}

/** Only an open order can be changed, or take results. */
export function requireOpenOrder(order: OrderRow): void {
  if (order.orderStatus !== 'OPEN') throw orderNotOpen(order);
}

export function orderNotOpen(order: OrderRow): RefusedError {
  return refuse('ORDER_NOT_OPEN', {
    en: `Payment order ${order.orderNo} is not open: its status is ${order.orderStatus}.`,
    zh: `付款单 ${order.orderNo} 的状态为 ${order.orderStatus}，不能操作。`,
  });
}

export function noSuchBatch(batchNo: string | number = ''): RefusedError {
  const shown = String(batchNo).slice(0, 40);
  return new RefusedError('not-found', 'NO_SUCH_BATCH', {
    en: `The payment order has no such batch${shown && ` (${shown})`}.`,
    zh: `付款单中没有该批次${shown && `（${shown}）`}。`,
  });
}
