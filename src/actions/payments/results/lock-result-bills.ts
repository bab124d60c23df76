/**
 * Locks the order bills for which results have come, and reads everything by which a result is judged (DEC-13, DEC-26).
 * These are database locks, not bill locks. The caller has locked the version and the order.
 */
import type { ResultHistory } from '../../../domain/payments/results/result-history.ts';
import {
  type BillOfOrder,
  listExcludedOrderBills,
  listLockedOrderBills,
} from '../../../store/payments/orders/order-bills.ts';
import { sumPaidByOrderBill } from '../../../store/payments/results/payment-facts.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { lockOrderBills } from '../orders/lock-order.ts';
import type { OrderContext } from './book-results.ts';

export interface ResultBill {
  readonly bill: BillOfOrder;
  readonly history: ResultHistory;
  /** The sum that is recorded for this order bill so far. */
  readonly paid: string;
  /** The version has a bill lock on it. */
  readonly isHeld: boolean;
  readonly isExcluded: boolean;
}

/** By order bill. */
export type ResultBills = ReadonlyMap<string, ResultBill>;

/** Ids that the order does not have get no entry. */
export async function lockResultBills(
  tx: Transaction,
  { version, order }: OrderContext,
  ids: readonly string[],
): Promise<ResultBills> {
  const bills = await lockOrderBills(tx, order.id, ids);
  const histories = await readHistories(tx, bills);
  const withPayments = [...histories].flatMap(([id, { payments }]) => (payments.length > 0 ? id : []));
  const paid = await sumPaidByOrderBill(tx, order.id, withPayments);
  const held = await listLockedOrderBills(tx, version, ids);
  const excluded = new Set(await listExcludedOrderBills(tx, order.id, ids));
  return new Map(
    bills.map((bill) => {
      const id = bill.orderBillId;
      const standing = { paid: paid.get(id) ?? '0.00', isHeld: held.has(id), isExcluded: excluded.has(id) };
      return [id, { bill, history: histories.get(id)!, ...standing }];
    }),
  );
}
