/**
 * Says what an order's payment list would pay if it were made now, and which bills it would leave out (LST-12).
 *
 * It stores nothing and takes no station's guard, so the list itself may still turn out differently.
 */

import type { ConcernReason } from '../../../domain/payments/audit/concern.ts';
import type { LeftOutReason } from '../../../domain/payments/lists/left-out-words.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../../store/db.ts';
import { beginSearch } from '../../../store/payments/audit/finder.ts';
import { findLayout, templateIdOf } from '../../../store/payments/lists/bank-templates.ts';
import { listBatches } from '../../../store/payments/lists/batches.ts';
import {
  type BillToList,
  listBillsToList,
  listCompaniesOfList,
  sumCompanies,
} from '../../../store/payments/lists/payment-list-lines.ts';
import {
  findPaymentListOfVersion,
  LIST_START,
  type ListCursor,
} from '../../../store/payments/lists/sent-orders.ts';
import { addUp } from '../../../store/payments/orders/order-companies.ts';
import { findOrder, listVersions, lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { findListedOrder } from '../../../store/payments/session-and-order-lists.ts';
import type { Store } from '../../../store/store.ts';
import { findUnlistedReasons } from '../audit/gather-concerns.ts';
import { noSuchOrder } from '../refusals.ts';
import { BILLS_PER_STEP } from './make-payment-list.ts';
import { sortBills } from './sort-bills.ts';

interface Sum {
  readonly bills: number;
  readonly amount: string;
}

export interface ListPreview extends Sum {
  /** The part of `amount` that goes to payees, from paying accounts with a bank template. */
  readonly bankFileAmount: string;
  readonly leftOut: readonly (Sum & { readonly reason: LeftOutReason; readonly orderBillIds: string[] })[];
  /** The reasons of the concerns that the approval will add to those that the order shows. */
  readonly newConcerns: readonly ConcernReason[];
}

/** The part of a list that is written already. */
interface Written extends Sum {
  readonly bankFileAmount: string;
  /** Null: no bill will be added. */
  readonly cursor: ListCursor | null;
}

const NOTHING = { bills: 0, amount: '0.00', bankFileAmount: '0.00' } as const;

const sumBills = (bills: readonly Pick<BillToList, 'amount'>[]): Sum =>
  addUp(bills.map(({ amount }) => ({ bills: 1, amount })));

/** @param report gets the share of the work that is done @throws RefusedError if the order does not exist */
export async function previewList(
  store: Store,
  orderId: string,
  report: (share: number) => void,
  billsPerStep = BILLS_PER_STEP,
): Promise<ListPreview> {
  const order = await findOrder(store, orderId);
  if (order === null) throw noSuchOrder(orderId);
  const version = (await listVersions(store, orderId)).find((one) => isCurrentVersion(order, one));
  const isPending = order.auditStatus === 'PENDING';
  if (
    version === undefined ||
    order.orderStatus !== 'OPEN' ||
    !(isPending || order.auditStatus === 'APPROVED')
  )
    return { ...NOTHING, leftOut: [], newConcerns: [] };

  const written = await readWritten(store, orderId, version.id);
  const billCount = (await findListedOrder(store, orderId))!.billCount!;
  const search = beginSearch(version.id, billCount);
  const [paid, inFiles]: [Sum[], Sum[]] = [[written], [{ bills: 0, amount: written.bankFileAmount }]];
  const leftOut: { orderBillId: string; amount: string; reason: LeftOutReason }[] = [];
  const newConcerns = new Set<ConcernReason>();
  for (let { cursor, bills: done } = written; cursor !== null;) {
    const from: ListCursor = cursor;
    const step = await store.transaction('preview payment list', async (tx) => {
      const bills = await listBillsToList(tx, version.id, from, billsPerStep);
      const unlisted = isPending ? await findUnlistedReasons(tx, order, search, bills) : [];
      return { bills, unlisted, ...(await sortBills(tx, order, version, bills)) };
    });
    paid.push(sumBills(step.toPay));
    inFiles.push(sumBills(await keepForBankFiles(store, step.toPay)));
    // The approved amount is without the excluded bills already.
    for (const { orderBillId, amount, reason } of step.leftOut)
      if (isPending || reason !== 'EXCLUDED') leftOut.push({ orderBillId, amount, reason });
    for (const reason of step.unlisted) newConcerns.add(reason);
    const last = step.bills.length < billsPerStep ? undefined : step.bills.at(-1);
    cursor = last ? { lastStationId: last.platformStationId, lastYearMonth: last.billYearMonth } : null;
    done += step.bills.length;
    report(done / billCount);
  }
  return {
    ...addUp(paid),
    bankFileAmount: addUp(inFiles).amount,
    leftOut: [...Map.groupBy(leftOut, ({ reason }) => reason)].map(([reason, own]) => ({
      reason,
      ...sumBills(own),
      orderBillIds: own.map((bill) => bill.orderBillId),
    })),
    newConcerns: [...newConcerns],
  };
}

async function readWritten(store: Store, orderId: string, versionId: string): Promise<Written> {
  if ((await findPaymentListOfVersion(store, versionId)) === null) return { ...NOTHING, cursor: LIST_START };
  return store.transaction('read written payment list', async (tx) => {
    // With the order's lock, the sums and the cursor are those of the same step.
    await lockOrder(tx, orderId);
    const list = (await findPaymentListOfVersion(tx, versionId))!;
    if (list.withdrawals.length > 0) return { ...NOTHING, cursor: null };
    const { billCount: bills, amount } = sumCompanies(await listCompaniesOfList(tx, versionId));
    const batches = (await listBatches(tx, orderId)).filter(
      (one) => one.paymentOrderVersionId === versionId && one.newestTemplateId !== null,
    );
    const cursor = list.finishTime === null ? list : null;
    return { bills, amount, bankFileAmount: sumBills(batches).amount, cursor };
  });
}

async function keepForBankFiles(db: Db, bills: readonly BillToList[]): Promise<BillToList[]> {
  const kept: BillToList[] = [];
  const toPayees = bills.filter(({ payeeId }) => payeeId !== null);
  for (const [accountId, own] of Map.groupBy(toPayees, (bill) => bill.payingAccountId!))
    if ((await findLayout(db, templateIdOf(accountId))) !== null) kept.push(...own);
  return kept;
}
