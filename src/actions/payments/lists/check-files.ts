/**
 * Runs the checks of a payment list again for the bills of files that are about to go to the bank (OBS-4).
 *
 * It writes nothing, and works in steps that take no lock. So a large order blocks nobody while it is checked.
 */

import { inSteps } from '../../../domain/in-steps.ts';
import { OBSTACLES, type ObstacleCode } from '../../../domain/obstacles/obstacles.ts';
import { isRise } from '../../../domain/payments/audit/rises.ts';
import type { LeftOutReason } from '../../../domain/payments/lists/left-out-words.ts';
import type { Db } from '../../../store/db.ts';
import type { BillOfFile } from '../../../store/payments/lists/batches.ts';
import { loadBillsToList } from '../../../store/payments/lists/payment-list-lines.ts';
import { findOrder, listVersions } from '../../../store/payments/orders/payment-orders.ts';
import type { Store } from '../../../store/store.ts';
import { BILLS_PER_STEP } from './make-payment-list.ts';
import { sortBills } from './sort-bills.ts';

export interface FileToCheck {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  listBills(db: Db): Promise<BillOfFile[]>;
}

export interface BlockedBill
  extends Pick<BillOfFile, 'orderBillId' | 'platformStationId' | 'platformStationNo' | 'amount'> {
  readonly reasons: readonly LeftOutReason[];
}

export interface Findings {
  readonly hasBankResult: boolean;
  /** The bills without a result that must not be paid now. */
  readonly blocked: readonly BlockedBill[];
}

/** The files of an order share their steps, so many small batches cost no more than a large one. @returns in the files' order */
export async function checkFiles(store: Store, files: readonly FileToCheck[]): Promise<Findings[]> {
  const findings = new Map<FileToCheck, Findings>();
  for (const own of Map.groupBy(files, (file) => file.paymentOrderVersionId).values()) {
    const billsOf = new Map<FileToCheck, BillOfFile[]>();
    for (const file of own) billsOf.set(file, await file.listBills(store));
    const open = [...billsOf.values()].flat().filter((bill) => !bill.isAnswered);
    const late = await findLateReasons(store, own[0]!, open);
    for (const [file, bills] of billsOf)
      findings.set(file, {
        hasBankResult: bills.some((bill) => bill.isAnswered || bill.obstacles.includes('UNMATCHED_RESULT')),
        blocked: bills.flatMap(({ isAnswered, obstacles, ...bill }) => {
          const reasons = [...new Set([...obstacles, ...(late.get(bill.orderBillId) ?? [])])].filter(
            keepsBack,
          );
          return isAnswered || reasons.length === 0 ? [] : { ...bill, reasons };
        }),
      });
  }
  return files.map((file) => findings.get(file)!);
}

function keepsBack(reason: LeftOutReason): boolean {
  return !(reason in OBSTACLES) || OBSTACLES[reason as ObstacleCode].warnsDownload === true;
}

/** @returns by order bill, why a list that was made now would leave it out */
async function findLateReasons(
  store: Store,
  { paymentOrderId, paymentOrderVersionId }: FileToCheck,
  bills: readonly BillOfFile[],
): Promise<Map<string, readonly LeftOutReason[]>> {
  const order = (await findOrder(store, paymentOrderId))!;
  const version = (await listVersions(store, paymentOrderId)).find(({ id }) => id === paymentOrderVersionId)!;
  const reasons = new Map<string, readonly LeftOutReason[]>();
  const ids = bills.map((bill) => bill.orderBillId);
  for (const step of inSteps(ids, BILLS_PER_STEP)) {
    const { leftOut } = await store.transaction('check bills of bank files', async (tx) =>
      sortBills(tx, order, version, await loadBillsToList(tx, step), isRise),
    );
    for (const bill of leftOut) reasons.set(bill.orderBillId, bill.reasons);
  }
  return reasons;
}
