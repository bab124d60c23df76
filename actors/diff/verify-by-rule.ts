/**
 * Verifies bills that equal ours, if the partner's terms say so (VER-13). This is part of the comparison, which follows
 * a change on either side. So it does not matter which bill arrives last, and the refresh that follows makes the bill
 * payable.
 */
import { findOutdatedChecks, requestChecks } from '../../src/actions/ledger/recheck-pre-rent.ts';
import { findWaitingFields } from '../../src/actions/ledger/waiting-fields.ts';
import { isWithinRule } from '../../src/domain/ledger/verification.ts';
import { amount } from '../../src/domain/money.ts';
import type { PartnerTerms } from '../../src/store/ledger/difference-inputs.ts';
import { verifyUntouchedBills } from '../../src/store/ledger/rule-verifications.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { listChangesOfPaidRent } from './follow-deductions.ts';
import type { StationSides } from './read-sides.ts';

/** @returns the sides with the bills' new verification, which the differences then take over */
export async function verifyByRule(
  tx: Transaction,
  { partnerOrgId, paymentFlow, autoVerifyUpTo }: PartnerTerms,
  sides: readonly StationSides[],
): Promise<readonly StationSides[]> {
  if (paymentFlow !== 'ENABLED' || autoVerifyUpTo === null) return sides;
  const candidates = sides.flatMap(({ platformStationId, months, platformBills }) =>
    months.flatMap(({ billYearMonth, bill, rounding }) =>
      bill?.partnerQueryStatus === 'NOT_VERIFIED' &&
      isWithinRule(bill, platformBills.get(billYearMonth) ?? null, autoVerifyUpTo, rounding === 'MATCHES')
        ? [
            {
              partnerOrgId,
              platformStationId,
              billYearMonth,
              partnerBillId: bill.billId,
              pushId: bill.pushId,
              ignoredMarks: bill.ignoredMarks,
            },
          ]
        : [],
    ),
  );
  const stationIds = new Set(candidates.map(({ platformStationId }) => platformStationId));
  const withCandidates = sides.filter(({ platformStationId }) => stationIds.has(platformStationId));
  const forClerks = new Set(await listChangesOfPaidRent(tx, withCandidates));
  // The lock makes an answer wait for this commit, so that the answer finds the bills that are left out here (VER-34).
  const waiting = await findWaitingFields(tx, candidates, 'shared');
  const verified = await verifyUntouchedBills(
    tx,
    candidates.filter(({ partnerBillId }) => !forClerks.has(partnerBillId) && !waiting.has(partnerBillId)),
  );
  return sides.map((side) => ({
    ...side,
    months: side.months.map((month) =>
      month.bill !== null && verified.has(month.bill.billId)
        ? { ...month, bill: { ...month.bill, partnerQueryStatus: 'VERIFIED' as const } }
        : month,
    ),
  }));
}

/**
 * A corrected pre-rent counts from its verification, and may then free the station's other bills (VER-19). This is for a
 * change of our own bills; the refresh after a push repeats these checks by itself.
 * @param after the result of `verifyByRule` for `before`
 */
export async function recheckVerifiedStations(
  tx: Transaction,
  before: readonly StationSides[],
  after: readonly StationSides[],
): Promise<void> {
  const stations = after
    .filter(({ months }, side) =>
      months.some(
        ({ bill }, at) =>
          bill?.partnerQueryStatus !== before[side]!.months[at]!.bill?.partnerQueryStatus &&
          amount(bill!.preRent).greaterThan(0),
      ),
    )
    .map(({ platformStationId }) => ({ platformStationId, deduction: null }));
  await requestChecks(tx, await findOutdatedChecks(tx, stations));
}
