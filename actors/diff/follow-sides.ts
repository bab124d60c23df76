/**
 * Brings a change of either bill to the side that a verdict has chosen. Our amount follows our bill, and a paid month is
 * asked again if the side that does not count has changed (VER-20, VER-21). Most bills are unpaid, and take no part.
 */
import { isSameAmounts, NOTHING_OF_OURS, paysDifferently } from '../../src/domain/ledger/chosen-side.ts';
import type { OurAmounts } from '../../src/domain/ledger/worth.ts';
import { amount } from '../../src/domain/money.ts';
import {
  askVerdictsAgain,
  listComparedAmounts,
  stopAsking,
  writeOurAmounts,
} from '../../src/store/ledger/chosen-sides.ts';
import type { PartnerTerms } from '../../src/store/ledger/difference-inputs.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { StationSides } from './read-sides.ts';

/** Call it before the differences are written, because these have the former amounts. */
export async function followSides(
  tx: Transaction,
  { partnerOrgId, tolerance }: PartnerTerms,
  sides: readonly StationSides[],
): Promise<void> {
  const bills = sides.flatMap(({ platformStationId, months, platformBills }) =>
    months.flatMap(({ billYearMonth, bill, rounding }) => {
      if (bill?.paymentBasis !== 'RENT') return [];
      // A bill that we have entered has no other side (OWE-15).
      const isOurs = Number(bill.isEnteredByUs) === 1 || bill.ourAmounts !== null;
      if (!isOurs && amount(bill.paidAmount).isZero()) return [];
      const own = platformBills.get(billYearMonth);
      const ours = own
        ? { rent: own.rent, deduction: own.statedDeduction, freeze: own.statedFreeze }
        : NOTHING_OF_OURS;
      return { ...bill, ours, isOurs, rounding, platformStationId };
    }),
  );
  if (bills.length === 0) return;
  await writeOurAmounts(
    tx,
    bills
      .filter(({ ourAmounts, ours, isOurs }) => isOurs && !isSameAmounts(ourAmounts, ours))
      .map(({ billId, ours }) => ({ partnerBillId: billId, ourAmounts: ours })),
  );

  const { differing = [], equal = [] } = Object.groupBy(bills, (bill) => {
    const ours = bill.rounding === 'MATCHES' ? { ...bill.ours, rent: bill.rent } : bill.ours;
    return paysDifferently(bill, ours, tolerance) ? 'differing' : 'equal';
  });
  // Once the partner pays by itself, a paid bill's status no longer says that it is paid (FLW-2).
  const paid = differing.filter(
    ({ paymentStatus, paidAmount, partnerQueryStatus }) =>
      partnerQueryStatus === 'NOT_VERIFIED' &&
      (paymentStatus === 'PAID' || (paymentStatus === 'NOT_APPLICABLE' && amount(paidAmount).greaterThan(0))),
  );
  const former = new Map(
    (await listComparedAmounts(tx, partnerOrgId, paid)).map((one) => [one.partnerBillId, one]),
  );
  const asked = paid.filter((bill) => {
    const was = former.get(bill.billId);
    if (was === undefined) return false;
    if (bill.rounding === 'ENDED') return true;
    return bill.isOurs
      ? hasChanged(bill, [was.partnerRent, was.partnerDeduction, was.partnerFreeze])
      : hasChanged(bill.ours, [was.platformRent, was.platformDeduction, was.platformFreeze]);
  });
  await askVerdictsAgain(
    tx,
    asked.map(({ billId }) => billId),
  );
  await stopAsking(
    tx,
    equal.map(({ billId }) => billId),
  );
}

function hasChanged({ rent, deduction, freeze }: OurAmounts, former: readonly string[]): boolean {
  return [rent, deduction, freeze].some((now, at) => !amount(now).equals(former[at]!));
}
