/** Makes sure that a clerk sees a proposal whose deduction or frozen amount would change a paid month (OWE-16). */
import { listUnaccepted } from '../../src/domain/ledger/earnings.ts';
import { isRentCommitted } from '../../src/domain/owed/covered-months.ts';
import { askVerdictsAgain, stopAsking } from '../../src/store/ledger/chosen-sides.ts';
import type { PartnerBillSide } from '../../src/store/ledger/difference-inputs.ts';
import { readRoofs } from '../../src/store/owed/roofs.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { StationSides } from './read-sides.ts';

/** Unpaid bills are marked too, because an earlier payment may be imported later. The inbox shows only paid ones. */
export async function askAboutDeductions(tx: Transaction, sides: readonly StationSides[]): Promise<void> {
  const { begun = [], ended = [] } = Object.groupBy(
    listProposals(sides).filter(({ isUndecided, wasAsked }) => isUndecided !== (Number(wasAsked) === 1)),
    ({ isUndecided }) => (isUndecided ? 'begun' : 'ended'),
  );
  await askVerdictsAgain(
    tx,
    begun.map(({ billId }) => billId),
  );
  await stopAsking(
    tx,
    ended.map(({ billId }) => billId),
  );
}

/**
 * Finds the proposals that match ours only because deductions are not compared, although their month has been paid,
 * perhaps through another bill. They must not be verified automatically (VER-14).
 * @returns their ids
 */
export async function listChangesOfPaidRent(
  tx: Transaction,
  sides: readonly StationSides[],
): Promise<string[]> {
  const bills = listProposals(sides).filter((bill) => bill.isUndecided && bill.comparesDeductions === 0);
  const roofs = await readRoofs(
    tx,
    bills.map((bill) => bill.platformStationId),
    { openMonths: true },
  );
  return bills
    .filter((bill) => isRentCommitted(roofs.get(bill.platformStationId)!, bill.billYearMonth))
    .map(({ billId }) => billId);
}

interface Proposal extends PartnerBillSide {
  readonly platformStationId: string;
  /** It waits for a verdict, and its verification would change the deduction or the frozen amount. */
  readonly isUndecided: boolean;
}

function listProposals(sides: readonly StationSides[]): Proposal[] {
  return sides.flatMap(({ platformStationId, months, platformBills }) =>
    months.flatMap(({ billYearMonth, bill }) => {
      if (bill?.paymentBasis !== 'PROPOSAL') return [];
      const verdict = bill.partnerQueryStatus;
      const isUndecided =
        verdict === 'NOT_VERIFIED' &&
        listUnaccepted({ ...bill, verdict }, platformBills.get(billYearMonth)).length > 0;
      return { ...bill, platformStationId, isUndecided };
    }),
  );
}
