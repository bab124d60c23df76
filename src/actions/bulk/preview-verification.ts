/**
 * Finds the bills for the preview of a bulk verification (BLK-1). Each item stores which push wrote the bill
 * (`acceptNo`) and a hash of the figures that the user sees (`shown`). So a bill that changes after the preview is not
 * verified. An item's `obstacle` says why its bill cannot be verified; it is null if it can.
 */

import { EXCEPTIONS, type Inclusions } from '../../domain/bulk/bulk-action.ts';
import { amount } from '../../domain/money.ts';
import type { NewItem } from '../../store/bulk/bulk-actions.ts';
import type { Db } from '../../store/db.ts';
import type { BillCursor, BillPageRequest } from '../../store/ledger/bill-page.ts';
import { listPartnerBillIds, type PartnerBillFilter } from '../../store/ledger/bills.ts';
import { readOurBills } from '../../store/ledger/chosen-sides.ts';
import { listVerifiableBills, type VerifiableBill } from '../../store/ledger/verifications.ts';
import { findObstacles } from '../ledger/verify-bills.ts';
import { type SideChoice, sideOfItem } from './side-of-item.ts';

const BILLS_AT_ONCE = 1_000;

/** The bills, and whose amount their verdict chooses. */
type BillsToVerify = PartnerBillFilter & Inclusions & SideChoice;

/** Reads the bills that match the filter of the list of bills, page by page. */
export async function* findBillsToVerify(db: Db, filter: BillsToVerify): AsyncGenerator<NewItem[]> {
  let after = null;
  do {
    const page = await readPageToVerify(db, filter, { after, limit: BILLS_AT_ONCE });
    yield page.items;
    after = page.next;
  } while (after !== null);
}

/** A page may have fewer items than its limit, or none, although further pages follow. */
export async function readPageToVerify(
  db: Db,
  filter: BillsToVerify,
  page: BillPageRequest,
): Promise<{ readonly items: NewItem[]; readonly next: BillCursor | null }> {
  // Most bills match, and each is read with its difference anyway. So the search need not look the difference up.
  const isOfMatching = filter.comparison === 'MATCHED';
  const { ids, next } = await listPartnerBillIds(
    db,
    isOfMatching ? { ...filter, comparison: null } : filter,
    page,
  );
  const bills = await listVerifiableBills(db, ids);
  return { items: await itemsOf(db, isOfMatching ? bills.filter(isMatching) : bills, filter), next };
}

function isMatching({ diffStatus, diffAcceptNo, acceptNo }: VerifiableBill): boolean {
  return diffStatus === 'MATCHED' && diffAcceptNo === acceptNo;
}

/** Applies the rules of a single verification. The reason is a placeholder: the action has one for all bills. */
async function itemsOf(db: Db, bills: readonly VerifiableBill[], choice: BillsToVerify): Promise<NewItem[]> {
  const amountOf = (bill: VerifiableBill) => {
    const side = sideOfItem(choice, bill);
    return (side && { PARTNER: bill.rent, PLATFORM: bill.platformRent }[side]) ?? bill.billedAmount;
  };
  const requests = bills.map((bill) => ({
    partnerBillId: bill.partnerBillId,
    acceptNo: bill.acceptNo,
    shown: bill.shown,
    partnerQueryStatus: 'VERIFIED' as const,
    side: sideOfItem(choice, bill),
    reason: 'placeholder',
  }));
  const obstacles = await findObstacles(
    db,
    requests,
    new Map(bills.map((bill) => [bill.partnerBillId, bill])),
  );
  const exceptions = await findExceptions(
    db,
    bills.filter((bill) => !obstacles.has(bill.partnerBillId)),
    choice,
  );
  return bills.map((bill) => ({
    obstacle: obstacles.get(bill.partnerBillId) ?? exceptions.get(bill) ?? null,
    partnerOrgId: bill.partnerOrgId,
    partnerStationNo: bill.partnerStationNo,
    billYearMonth: bill.billYearMonth,
    amount: amountOf(bill),
    bill,
  }));
}

/**
 * Finds the bills that the clerk has not included in "our amount for all" (VER-31).
 * @param bills without an obstacle, so their stations are mapped
 */
async function findExceptions(
  db: Db,
  bills: readonly VerifiableBill[],
  choice: BillsToVerify,
): Promise<Map<VerifiableBill, string | undefined>> {
  const skipped = EXCEPTIONS.filter(({ name }) => choice.side === 'PLATFORM' && choice[name] !== 'INCLUDE');
  if (skipped.length === 0) return new Map();
  const monthOf = (bill: VerifiableBill) => ({ ...bill, platformStationId: bill.platformStationId! });
  const ourBillOf = await readOurBills(db, bills.map(monthOf));
  return new Map(
    bills.map((bill) => {
      const ours = ourBillOf(monthOf(bill));
      // A deduction or frozen amount that our bill does not state is taken from the partner's (VER-20).
      const saved = amount(bill.diffRent)
        .minus(amount(ours?.deduction == null ? null : bill.diffDeduction))
        .minus(amount(ours?.freeze == null ? null : bill.diffFreeze));
      const applies = {
        rejectedBefore: bill.rejectedBy !== null,
        oursHigher: amount(bill.diffRent).lessThan(0) || saved.lessThan(0),
      };
      return [bill, skipped.find(({ name }) => applies[name])?.obstacle];
    }),
  );
}
