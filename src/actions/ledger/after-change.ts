/**
 * One function for each kind of change: a bill, a payment, a decision, the history. Call it after the last write, in the
 * same transaction and under the stations' guards. It renews all that is stored about the changed months: payable amounts,
 * checks, companies and the statement. The owners' accounts follow every lock of a guard (OWE-8); a person who has changed
 * the history or decided sees them at once.
 *
 * Only this file and the stages may import the steps below it (`.dependency-cruiser.cjs`).
 */
import { assert } from '../../errors/errors.ts';
import { listMappedPartners, listStationsWithProposals } from '../../store/ledger/checked-stations.ts';
import { type DifferenceOfBill, listDifferencesOfBills } from '../../store/ledger/difference-of-bill.ts';
import { storeOwnerAccounts } from '../../store/owed/stored-accounts.ts';
import type { PartnerMonth } from '../../store/payments/results/paid-amounts.ts';
import { filterMoved } from '../../store/stations/company-moves.ts';
import { holdsGuards, platformStationGuard } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { type CompanyMove, followPayments, moveToCompanies } from './move-to-companies.ts';
import { findOutdatedChecks, requestChecks } from './recheck-pre-rent.ts';
import { recheck, recheckStations } from './recheck-stations.ts';
import { refreshAccounts, requestRefresh } from './refresh-accounts.ts';

interface Station {
  readonly platformStationId: string;
}

export interface BillChange {
  /** The reason in a word, such as `VERIFICATION`. It begins the request id of a task. */
  readonly origin: string;
  /** The bills whose verdict or approval has changed. Changed amounts go through the comparison instead. */
  readonly bills?: readonly (DifferenceOfBill & { readonly partnerOrgId: string })[];
  /** The stations whose counted advances or deductions have changed. This can hold or free their other bills (VER-15). */
  readonly totals?: readonly Station[];
}

/** @returns the codes of the tasks for accounts that could not be refreshed at once; normally none */
export async function afterBillChange(
  tx: Transaction,
  { origin, bills = [], totals = [] }: BillChange,
): Promise<string[]> {
  assertGuards(tx, [...totals, ...bills.map(({ stationId }) => ({ platformStationId: stationId }))]);
  const named = new Set(bills.map(({ diffId }) => diffId));
  const others = (await findOutdatedChecksAt(tx, totals)).filter(({ diffId }) => !named.has(diffId));
  // A comparison may still be due for these stations, so only a task can wait for it.
  if (bills.length === 0) return requestChecks(tx, others).then(() => []);
  const taskCodes: string[] = [];
  for (const [partnerOrgId, own] of Map.groupBy([...bills, ...others], (one) => one.partnerOrgId))
    taskCodes.push(...(await refreshAccounts(tx, origin, partnerOrgId, own)));
  return taskCodes;
}

export interface PaymentChange {
  /** The months whose paid amount has changed. A month that an order has paid names its bill in that order. */
  readonly booked?: readonly (PartnerMonth & { readonly orderBillId?: string })[];
  /** The months that have passed to their order's next version. They may change their company (HIS-4). */
  readonly freed?: readonly PartnerMonth[];
  /** The stations at which money that is not booked has come or gone: an order's bill, or a report that waits. */
  readonly pending?: readonly Station[];
  /** The partner whose order has just been checked with the pending money in place. */
  readonly checkedPartner?: string;
}

export async function afterPayment(tx: Transaction, change: PaymentChange): Promise<void> {
  const { booked = [], freed = [], pending = [], checkedPartner = null } = change;
  assertGuards(tx, [...booked, ...freed, ...pending]);
  await followPayments(tx, [...booked, ...freed]);
  for (const [partnerOrgId, months] of Map.groupBy(booked, (one) => one.partnerOrgId)) {
    const differences = await listDifferencesOfBills(tx, partnerOrgId, months);
    await refreshAccounts(tx, 'PAYMENT', partnerOrgId, differences);
    // A refresh checks its own partner's proposals. An earlier payment may have no difference to refresh.
    await recheckStations(tx, months, differences.length < months.length ? null : partnerOrgId);
  }
  await recheckStations(tx, pending, checkedPartner);
}

export interface Release {
  /** Of one partner. */
  readonly months: readonly PartnerMonth[];
  readonly withProposals: readonly Station[];
  /** They were released because of their payments. */
  readonly isPaid: boolean;
}

/**
 * A release changes nothing in the ledger, so that no fault there can keep bills locked (LCK-21). It asks the account
 * stage for what follows. Until that has ended, the months cannot be reserved (DEC-24).
 */
export async function afterRelease(
  tx: Transaction,
  { months, withProposals, isPaid }: Release,
): Promise<void> {
  const stationIds = new Set(idsOf([...withProposals, ...(isPaid ? [] : await filterMoved(tx, months))]));
  const changed = months.filter(({ platformStationId }) => stationIds.has(platformStationId));
  if (changed.length === 0) return;
  assertGuards(tx, changed);
  const { partnerOrgId } = changed[0]!;
  // A bill that its order has paid in full claims nothing, with or without its lock.
  const differences = await listDifferencesOfBills(tx, partnerOrgId, changed, isPaid ? 'unpaid' : 'all');
  if (differences.length > 0) await requestRefresh(tx, 'RELEASE', partnerOrgId, differences);
}

/**
 * An order reads which months the proposals of other partners cover, so these must be up to date (PAY-8).
 * @returns the stations that have such a partner; they are rare
 */
export async function beforeOrder(
  tx: Transaction,
  partnerOrgId: string,
  stations: readonly Station[],
): Promise<Station[]> {
  assertGuards(tx, stations);
  const shared = await listStationsWithProposals(tx, stations, partnerOrgId);
  await storeOwnerAccounts(tx, idsOf(shared));
  return shared;
}

/**
 * A payment's first calculation fixes how far it belongs to other owners' months (OWE-4). That must happen before a
 * decision moves this money, or undoing the decision could not bring it back.
 */
export async function beforeDecision(tx: Transaction, station: Station): Promise<void> {
  assertGuards(tx, [station]);
  await storeOwnerAccounts(tx, idsOf([station]));
}

/** @param bills those whose worth or statement the decision has changed */
export async function afterDecision(
  tx: Transaction,
  stations: readonly Station[],
  bills: readonly PartnerMonth[] = [],
): Promise<void> {
  assertGuards(tx, stations);
  for (const [partnerOrgId, own] of Map.groupBy(bills, (one) => one.partnerOrgId))
    await refreshAccounts(tx, 'DECISION', partnerOrgId, await listDifferencesOfBills(tx, partnerOrgId, own));
  await recheck(tx, await listMappedPartners(tx, idsOf(stations)));
  await storeOwnerAccounts(tx, idsOf(stations));
}

/** After an upgrade has converted stored bills of these stations (RUN-60). */
export async function afterConversion(tx: Transaction, stations: readonly Station[]): Promise<void> {
  assertGuards(tx, stations);
  await recheckStations(tx, stations);
}

export interface HistoryChange {
  /** The stations with a change of owner, or with a mapping whose period, cycle or opening balance has changed. */
  readonly stations: readonly Station[];
  readonly moves: readonly CompanyMove[];
}

export async function afterHistoryChange(tx: Transaction, { stations, moves }: HistoryChange): Promise<void> {
  assertGuards(tx, [...stations, ...moves]);
  await moveToCompanies(tx, moves);
  await requestChecks(tx, await findOutdatedChecksAt(tx, stations));
  // This comes before the check, because it fixes how far payments belong to other owners' months (OWE-4).
  await storeOwnerAccounts(tx, idsOf(stations));
  await recheck(tx, await listMappedPartners(tx, idsOf(stations)));
}

function findOutdatedChecksAt(tx: Transaction, stations: readonly Station[]) {
  return findOutdatedChecks(
    tx,
    idsOf(stations).map((platformStationId) => ({ platformStationId, deduction: null })),
  );
}

function idsOf(stations: readonly Station[]): string[] {
  return [...new Set(stations.map(({ platformStationId }) => platformStationId))];
}

function assertGuards(tx: Transaction, stations: readonly Station[]): void {
  const guards = idsOf(stations).map((id) => ({ key: platformStationGuard(id) }));
  assert(holdsGuards(tx, guards), 'the caller holds the guards of the stations that it has changed');
}
