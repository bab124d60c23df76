/**
 * A step of a bulk verification. It verifies the bills that meet the rules of a single verification.
 *
 * Each item is a bill as the preview showed it: `acceptNo` names its push, and `shown` is a hash of its figures. These
 * fields are null only in the items of a bulk retry.
 */

import type { ItemEnd, PendingItem, StoredAction } from '../../store/bulk/bulk-actions.ts';
import { listVerifiableBills } from '../../store/ledger/verifications.ts';
import type { Transaction } from '../../store/transaction.ts';
import { verifyPossibleBills } from '../ledger/verify-bills.ts';
import { type SideChoice, sideOfItem } from './side-of-item.ts';

/** @returns for each item the reason why it was left out (`obstacle`), or null if its bill was verified */
export async function verifyItems(
  tx: Transaction,
  { startedBy, reason, chosenBy }: StoredAction,
  items: readonly PendingItem[],
): Promise<readonly ItemEnd[]> {
  const choice = chosenBy as SideChoice;
  // No lock is needed yet: a bill whose figures differ from the preview is left out below.
  const ids = choice.largeExcess === 'OTHER_MONTHS' ? items.map((item) => item.partnerBillId!) : [];
  const bills = new Map((await listVerifiableBills(tx, ids)).map((bill) => [bill.partnerBillId, bill]));
  const requests = items.map((item) => ({
    partnerBillId: item.partnerBillId!,
    acceptNo: item.acceptNo!,
    shown: item.shown!,
    partnerQueryStatus: 'VERIFIED' as const,
    side: sideOfItem(choice, bills.get(item.partnerBillId!)),
    reason,
  }));
  const obstacles = await verifyPossibleBills(tx, requests, startedBy!);
  return items.map(({ itemNo, partnerBillId }) => ({
    itemNo,
    obstacle: obstacles.get(partnerBillId!) ?? null,
  }));
}
