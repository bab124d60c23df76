/**
 * The first step of each refresh: gives the bills of its stations their basis, and makes the check of proposals (AMT-2,
 * AMT-4). One changed month can hold or free the others, so these join the refresh. For a partner that has never had a
 * cycle or proposals, this reads only the stations with a decision (OWE-6).
 *
 * Protected by: the guards of the platform stations, which the caller holds.
 */

import { randomUUID } from 'node:crypto';
import { newTaskMainId } from '../../domain/ledger/difference-request.ts';
import { basisOfMonth } from '../../domain/ledger/payment-terms.ts';
import { endedApprovalOf } from '../../domain/ledger/proposal-check.ts';
import { worthOf } from '../../domain/ledger/worth.ts';
import { moneyText } from '../../domain/money.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { listDifferencesWithBills } from '../../store/ledger/account-scopes.ts';
import type { PartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { listDifferencesOfBills, listDifferingBills } from '../../store/ledger/difference-of-bill.ts';
import { carryStationBooks } from '../../store/ledger/open-months.ts';
import { resetVerification, setPaymentBasis } from '../../store/ledger/partner-bills.ts';
import { writeProposalApproval, writeProposalChecks } from '../../store/ledger/proposal-results.ts';
import { writeDecidedWorth } from '../../store/owed/decisions.ts';
import type { Transaction } from '../../store/transaction.ts';
import { acceptDifferenceRequest } from './accept-difference-request.ts';
import { checkStations, isOutdated, type JudgedBill } from './check-stations.ts';
import { stillKeptOf, takeBackLapsed } from './kept-excess.ts';
import type { AccountToRefresh } from './read-accounts.ts';

/** @returns the same accounts, with all differences whose bill has changed */
export async function applyTerms(
  tx: Transaction,
  terms: PartnerTerms,
  accounts: readonly AccountToRefresh[],
): Promise<AccountToRefresh[]> {
  const stationIds = accounts.map(({ platformStationId }) => platformStationId);
  const check = async () => [...(await checkStations(tx, terms, stationIds, 'open months')).values()];
  let bills = await check();
  const rebased = bills.filter(({ hasOldBasis }) => hasOldBasis);
  if (rebased.length > 0) {
    await changeBases(tx, terms, rebased);
    bills = await check();
  }
  const outdated = bills.filter(isOutdated);
  await carryForward(tx, terms, bills);
  await writeProposalChecks(
    tx,
    outdated.map(({ partnerBillId, judgement }) => ({ partnerBillId, result: judgement?.result ?? null })),
  );
  for (const bill of outdated) {
    if (bill.hasOldRaise) await shrinkRaise(tx, bill);
    await takeBackLapsed(tx, terms.partnerOrgId, bill);
    if (bill.hasApprovalEnded) await endApproval(tx, bill);
  }
  return withChangedBills(tx, terms.partnerOrgId, accounts, [...rebased, ...outdated]);
}

/**
 * The basis decides which amounts are compared, so the bills are compared again. A verification ends if the rule has
 * made it, or if the bill would now pay a difference that did not count at the verdict.
 */
async function changeBases(
  tx: Transaction,
  terms: PartnerTerms,
  bills: readonly JudgedBill[],
): Promise<void> {
  const idsOf = (some: readonly JudgedBill[]) => some.map(({ partnerBillId }) => partnerBillId);
  const byBasis = Map.groupBy(bills, ({ month }) => basisOfMonth(terms.basisChanges, month));
  for (const [basis, group] of byBasis)
    await setPaymentBasis(tx, idsOf(group), basis, terms.comparesDeductions);
  const differing = await listDifferingBills(tx, idsOf(byBasis.get('RENT') ?? []), terms.tolerance);
  const unverified = bills.filter(
    (bill) => bill.verdict === 'VERIFIED' && (bill.isVerifiedByRule || differing.has(bill.partnerBillId)),
  );
  await resetVerification(tx, idsOf(unverified), 'BASIS_CHANGED');

  const nowMs = await readMonthTimeMs(tx);
  const stations = [...Map.groupBy(bills, (bill) => bill.platformStationId)].map(
    ([platformStationId, group]) => ({
      platformStationId,
      bills: group.map(({ partnerBillId, billYearMonth }) => ({ billId: partnerBillId, billYearMonth })),
    }),
  );
  await acceptDifferenceRequest(tx, terms.partnerOrgId, {
    taskMainId: newTaskMainId(nowMs),
    parentTraceId: `BASIS_CHANGE-${randomUUID()}`,
    startTime: String(nowMs),
    recordTimestamp: String(nowMs),
    requestparams: { entry: 'PLATFORM_CHANGED', stations },
  });
}

/** A carried bill is not judged again, so a station waits while one of its old bills is outdated (ACC-19). */
async function carryForward(
  tx: Transaction,
  terms: PartnerTerms,
  bills: readonly JudgedBill[],
): Promise<void> {
  const stations = new Map(bills.map((bill) => [bill.platformStationId, bill.booksAsRead]));
  for (const { platformStationId, month, booksAsRead } of bills.filter(isOutdated))
    if (month <= (booksAsRead.carry?.lastMonth ?? '')) stations.delete(platformStationId);
  await carryStationBooks(tx, terms.partnerOrgId, stations);
}

async function shrinkRaise(tx: Transaction, bill: JudgedBill): Promise<void> {
  await writeDecidedWorth(tx, bill);
  const after = { amount: moneyText(worthOf(bill)) };
  await recordOperation(tx, {
    actor: 'system',
    action: 'RAISE_SHRINK',
    target: bill.partnerBillId,
    before: null,
    after,
    reason: null,
  });
}

async function endApproval(tx: Transaction, bill: JudgedBill): Promise<void> {
  const { partnerBillId, judgement } = bill;
  await writeProposalApproval(tx, partnerBillId, endedApprovalOf(bill.approval!, stillKeptOf(bill)));
  await recordOperation(tx, {
    actor: 'system',
    action: 'PROPOSAL_APPROVAL_END',
    target: partnerBillId,
    before: null,
    after: { amount: judgement?.rest ?? null, proposalExcess: judgement?.excess ?? null },
    reason: null,
  });
}

async function withChangedBills(
  tx: Transaction,
  partnerOrgId: string,
  accounts: readonly AccountToRefresh[],
  changed: readonly JudgedBill[],
): Promise<AccountToRefresh[]> {
  if (changed.length === 0) return [...accounts];
  const stationIds = new Set(changed.map(({ platformStationId }) => platformStationId));
  const named = accounts
    .filter((one) => stationIds.has(one.platformStationId))
    .flatMap((one) => one.differences);
  const namedBills = new Set(named.map(({ partnerBillId }) => partnerBillId));
  const others = changed.filter(({ partnerBillId }) => !namedBills.has(partnerBillId));
  const diffIds = [...named, ...(await listDifferencesOfBills(tx, partnerOrgId, others))].map(
    ({ diffId }) => diffId,
  );
  const differences = await listDifferencesWithBills(tx, partnerOrgId, [...stationIds], diffIds);
  const byStation = Map.groupBy(differences, ({ stationId }) => stationId);
  return accounts.map((account) => ({
    ...account,
    differences: byStation.get(account.platformStationId) ?? account.differences,
  }));
}
