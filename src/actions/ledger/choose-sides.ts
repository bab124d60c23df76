/** The part of a verdict that chooses whose amount is paid (VER-20). The caller holds the stations' guards. */
import { NOTHING_OF_OURS } from '../../domain/ledger/chosen-side.ts';
import type { VerdictRequest } from '../../domain/ledger/verification.ts';
import { amount } from '../../domain/money.ts';
import type { Db } from '../../store/db.ts';
import { readOurBills, stopAsking, writeOurAmounts } from '../../store/ledger/chosen-sides.ts';
import { listBillsInOrders, type VerifiableBill } from '../../store/ledger/verifications.ts';

type Bills = ReadonlyMap<string, VerifiableBill>;

/** A bill that we have entered has no other side (OWE-15). */
export function changesSide({ side }: VerdictRequest, bill: VerifiableBill): boolean {
  if (bill.paymentBasis === 'RENT' && Number(bill.isEnteredByUs) === 1) return false;
  return side !== undefined && (side === 'PLATFORM') !== (bill.ourAmounts !== null);
}

/** @returns the bills whose side cannot be changed */
export async function listFaultsOfSides(db: Db, requests: readonly VerdictRequest[], bills: Bills) {
  const changing = listChanging(requests, bills);
  const toOurs = changing.filter(({ ourAmounts }) => ourAmounts === null);
  const ourBillOf = await readOurBills(db, toOurs);
  const inOrders = await listBillsInOrders(
    db,
    changing.map(({ partnerBillId }) => partnerBillId),
  );
  const codeOf = (bill: (typeof changing)[number]) => {
    if (inOrders.includes(bill.partnerBillId)) return 'PAYMENT_LOCKED';
    if (bill.ourAmounts !== null) return null;
    if (bill.paymentBasis !== 'RENT') return 'OUR_RENT_COUNTS_ANYWAY';
    const ours = ourBillOf(bill);
    // A paid month that has lost our bill is worth nothing by our books.
    return ours === undefined || (ours.delFlag === 1 && amount(bill.paidAmount).isZero())
      ? 'NO_BILL_OF_OURS'
      : null;
  };
  return changing.flatMap((bill) => {
    const code = codeOf(bill);
    return code === null ? [] : { kind: 'conflict' as const, code, partnerBillId: bill.partnerBillId };
  });
}

/** Writes the chosen sides. Any verdict answers a question that was asked again (VER-21). */
export async function writeSides(db: Db, requests: readonly VerdictRequest[], bills: Bills): Promise<void> {
  const changing = listChanging(requests, bills);
  const ourBillOf = await readOurBills(
    db,
    changing.filter(({ ourAmounts }) => ourAmounts === null),
  );
  await writeOurAmounts(
    db,
    changing.map((bill) => {
      if (bill.ourAmounts !== null) return { ...bill, ourAmounts: null };
      const { rent, deduction, freeze, delFlag } = ourBillOf(bill)!;
      return { ...bill, ourAmounts: delFlag === 1 ? NOTHING_OF_OURS : { rent, deduction, freeze } };
    }),
  );
  await stopAsking(
    db,
    requests.flatMap(({ partnerBillId }) =>
      Number(bills.get(partnerBillId)!.wasAsked) === 1 ? partnerBillId : [],
    ),
  );
}

/** A bill without a platform station has another fault. */
function listChanging(requests: readonly VerdictRequest[], bills: Bills) {
  return requests.flatMap((requested) => {
    const bill = bills.get(requested.partnerBillId);
    if (bill?.platformStationId == null || !changesSide(requested, bill)) return [];
    return { ...bill, platformStationId: bill.platformStationId };
  });
}
