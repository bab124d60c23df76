/**
 * Reads all data that is needed to judge the bank results of some order bills, whichever orders they belong to (RES-1).
 *
 * `readPayments` takes no locks. A caller that will write uses `lockPayments`, which first locks the payment orders,
 * their versions and the stations, so that no other transaction changes the bills' results meanwhile.
 */
import { compareIds } from '../../../domain/ids.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import type { Payment } from '../../../domain/payments/results/place.ts';
import { reconstructBankResults } from '../../../domain/payments/results/reconstruct-bank-results.ts';
import type { Db } from '../../../store/db.ts';
import { PaymentOrder, PaymentOrderVersion } from '../../../store/entities/payment.ts';
import {
  type BillOfOrder,
  listExcludedOrderBills,
  listLockedOrderBills,
} from '../../../store/payments/orders/order-bills.ts';
import {
  findOrder,
  listVersions,
  lockOrder,
  type OrderRow,
  type VersionRow,
} from '../../../store/payments/orders/payment-orders.ts';
import { listBankResultsBy } from '../../../store/payments/results/bank-results.ts';
import { type BillWithOrder, listOrdersOfBills } from '../../../store/payments/results/named-order-bills.ts';
import { readHistories } from '../../../store/payments/results/result-history.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { lockGuardsOfBills } from '../orders/lock-order.ts';

export interface OrderPayment extends Payment {
  readonly bill: BillOfOrder;
  readonly order: OrderRow;
  readonly version: VersionRow;
  /** The bill is still locked for this version of the payment order, so no other order can include it. */
  readonly isLocked: boolean;
  readonly isExcluded: boolean;
  /** Other transactions may be booking results of the order too. */
  readonly isOrderShared: boolean;
}

/** The payments by order bill id. An unknown id has no entry. */
export type OrderPayments = ReadonlyMap<string, OrderPayment>;

export async function readPayments(db: Db, orderBillIds: readonly string[]): Promise<OrderPayments> {
  return readPaymentsOf(db, await listOrdersOfBills(db, orderBillIds));
}

/**
 * Takes the locks that are needed to book results for these order bills, and then reads the bills' data. It locks the
 * rows of the payment orders' versions, then those of the orders, then the stations' guards (the rows that are locked
 * so that one transaction at a time changes a station). Each kind is locked in ascending order, to avoid deadlocks
 * (ENG-17).
 * @param orderIds further orders to lock
 * @param stations further stations whose guards are locked
 * @param isShared takes shared locks on the versions and orders, so that other transactions can book results for other
 *   stations meanwhile. All other changes of the orders still wait.
 */
export async function lockPayments(
  tx: Transaction,
  orderBillIds: readonly string[],
  orderIds: readonly string[] = [],
  stations: readonly { readonly platformStationId: string }[] = [],
  isShared = false,
): Promise<OrderPayments> {
  const bills = await listOrdersOfBills(tx, orderBillIds);
  for (const id of ascending(bills.map((bill) => bill.paymentOrderVersionId)))
    await (isShared ? tx.share(PaymentOrderVersion, id) : tx.lock(PaymentOrderVersion, id));
  for (const id of ascending([...orderIds, ...bills.map((bill) => bill.paymentOrderId)]))
    await (isShared ? tx.share(PaymentOrder, id) : lockOrder(tx, id));
  await lockGuardsOfBills(tx, [...bills, ...stations]);
  return readPaymentsOf(tx, bills, isShared);
}

function ascending(ids: readonly string[]): string[] {
  return [...new Set(ids)].sort(compareIds);
}

async function readPaymentsOf(
  db: Db,
  bills: readonly BillWithOrder[],
  isOrderShared = false,
): Promise<OrderPayments> {
  const histories = await readHistories(db, bills);
  const allIds = bills.map((bill) => bill.orderBillId);
  const bankResultsOf = Map.groupBy(
    await listBankResultsBy(db, 'orderBillId', allIds),
    (one) => one.orderBillId,
  );
  const payments = new Map<string, OrderPayment>();
  for (const [versionId, ofVersion] of Map.groupBy(bills, (bill) => bill.paymentOrderVersionId)) {
    const order = (await findOrder(db, ofVersion[0]!.paymentOrderId))!;
    const version = (await listVersions(db, order.id)).find(({ id }) => id === versionId)!;
    const ids = ofVersion.map((bill) => bill.orderBillId);
    const locked = await listLockedOrderBills(db, version, ids);
    const excluded = new Set(await listExcludedOrderBills(db, order.id, ids));
    for (const bill of ofVersion) {
      const id = bill.orderBillId;
      const history = histories.get(id)!;
      const stored = bankResultsOf.get(id) ?? [];
      const standing = { order, version, isLocked: locked.has(id), isExcluded: excluded.has(id) };
      const bankResults = [...reconstructBankResults(history, stored), ...stored];
      payments.set(id, {
        ...standing,
        isOrderShared,
        bill,
        amount: bill.amount,
        history,
        bankResults,
        closedBecause: whyClosed(standing),
      });
    }
  }
  return payments;
}

function whyClosed({
  order,
  version,
  isLocked,
  isExcluded,
}: Pick<OrderPayment, 'order' | 'version' | 'isLocked' | 'isExcluded'>): Payment['closedBecause'] {
  if (order.orderStatus === 'VOID') return 'ORDER_VOID';
  if (version.versionBuildStatus !== 'PUBLISHED' || !isCurrentVersion(order, version)) return 'OTHER_VERSION';
  return isLocked && !isExcluded ? null : 'BILL_NOT_HELD';
}
