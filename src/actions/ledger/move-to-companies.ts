/**
 * Gives months the project company that they must have: their differences, the monthly sums, and their balances in the
 * statement (DIF-9, STM-4). A month that is in an order or paid has the company of that order. Any other month has that
 * of its period (HIS-3, HIS-4).
 *
 * The callers hold the guards of the platform stations. Summaries are locked last (ENG-17).
 */
import { setProjectCompany } from '../../store/ledger/differences.ts';
import type { PartnerMonth } from '../../store/payments/results/paid-amounts.ts';
import {
  filterMoved,
  listPlacedDifferences,
  type MappedStation,
  noteCompanies,
  type PlacedDifference,
} from '../../store/stations/company-moves.ts';
import { holdBackReleases, listCompaniesInOrder } from '../../store/stations/kept-months.ts';
import { guardFromMonth, lockGuards } from '../../store/tasks/guards.ts';
import type { Transaction } from '../../store/transaction.ts';
import { bookBillsAtEnd } from '../statements/book-bills.ts';
import { moveSummariesAtEnd } from './move-summaries.ts';

export interface CompanyMove extends MappedStation {
  /** The companies of the mapping's periods, before and after the change. */
  readonly companyIds: readonly string[];
}

/** Call this after the companies of mappings or of their periods were written. */
export async function moveToCompanies(tx: Transaction, moves: readonly CompanyMove[]): Promise<void> {
  if (moves.length === 0) return;
  await holdBackReleases(
    tx,
    moves.map((one) => one.platformStationId),
  );
  await noteCompanies(
    tx,
    moves.flatMap((one) => one.companyIds.map((projectCompanyId) => ({ ...one, projectCompanyId }))),
  );
  await move(tx, await listPlacedDifferences(tx, moves, null), new Map());
}

/** Moves the months that have left their order since the station's company changed. Most stations never had a change. */
export async function followReleases(tx: Transaction, stations: readonly MappedStation[]): Promise<void> {
  const moved = await filterMoved(tx, stations);
  if (moved.length === 0) return;
  const months = (await listPlacedDifferences(tx, moved, null))
    .filter((one) => one.projectCompanyId !== one.dueCompanyId)
    .map((one) => ({ ...one, platformStationId: one.stationId, billYearMonth: one.shareMonth }));
  await lockGuards(
    tx,
    months.map((one) => guardFromMonth(one.platformStationId, one.billYearMonth)),
  );
  await followPayments(tx, months);
}

/**
 * Call this after months were paid or revised, before their accounts are refreshed. The statement books the money under
 * the company whose order it belongs to, and only then moves what is left.
 */
export async function followPayments(
  tx: Transaction,
  allMonths: readonly (PartnerMonth & { readonly orderBillId?: string })[],
): Promise<void> {
  const months = await filterMoved(tx, allMonths);
  if (months.length === 0) return;
  const orderBillIds = new Map(
    months.map((one) => [
      `${one.partnerOrgId}:${one.platformStationId}:${one.billYearMonth}`,
      one.orderBillId,
    ]),
  );
  const inOrders = await listCompaniesInOrder(
    tx,
    months.flatMap((one) => one.orderBillId ?? []),
  );
  const differences = await listPlacedDifferences(tx, months, [
    ...new Set(months.map((one) => one.billYearMonth)),
  ]);
  const payers = new Map<string, string>();
  for (const { id, partnerOrgId, stationId, shareMonth, projectCompanyId, dueCompanyId } of differences) {
    const orderBillId = orderBillIds.get(`${partnerOrgId}:${stationId}:${shareMonth}`) ?? null;
    const payer = inOrders.get(orderBillId) ?? projectCompanyId;
    if (payer !== dueCompanyId) payers.set(id, payer);
  }
  await move(tx, differences, payers);
}

/** @param payers by difference: the company under which the changes of this transaction are booked first */
async function move(
  tx: Transaction,
  differences: readonly PlacedDifference[],
  payers: ReadonlyMap<string, string>,
): Promise<void> {
  const before = differences.filter((one) => one.projectCompanyId !== one.dueCompanyId);
  for (const [companyId, own] of Map.groupBy(before, (one) => one.dueCompanyId))
    await setProjectCompany(
      tx,
      own.map(({ id }) => id),
      companyId,
    );
  moveSummariesAtEnd(tx, {
    before,
    after: before.map((one) => ({ ...one, projectCompanyId: one.dueCompanyId })),
  });
  bookBillsAtEnd(tx, [...payers.keys()], payers);
  bookBillsAtEnd(tx, [...new Set([...before.map(({ id }) => id), ...payers.keys()])]);
}
