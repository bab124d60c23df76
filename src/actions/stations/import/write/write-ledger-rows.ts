/**
 * Writes some rows of a file of stations. A row is written whole or not at all, and each step judges it again, because
 * the books may have changed since the check (STN-5).
 *
 * Protected by: the guards of the rows' stations and mappings.
 */

import { companyNotUnique } from '../../../../domain/stations/naming-faults.ts';
import { EVENT_WAITS } from '../../../../domain/stations/review/owner-checks.ts';
import type { StationRequest } from '../../../../domain/stations/station.ts';
import { hitsUniqueKey } from '../../../../store/duplicate-key.ts';
import { ignoreRollback, Rollback } from '../../../../store/rollback.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../../../store/tasks/guards.ts';
import type { Transaction } from '../../../../store/transaction.ts';
import type { ImportContext, RowEnd } from '../../../imports/import-kind.ts';
import { writePayees } from '../../../payees/payee-rows.ts';
import { outcomeOf, writePlans } from '../../../rent-plans/import/rent-plan-rows.ts';
import type { WantedCompany } from '../../change-companies.ts';
import { ensureCompanies } from '../../change-companies.ts';
import { changeMappings } from '../../change-mappings.ts';
import { changeStations } from '../../change-stations.ts';
import { findStations } from '../../find-named.ts';
import { writeRowChanges } from '../changes/history-rows.ts';
import { authorOf, endOfMapping } from '../mapping-rows.ts';
import type { StationRowRequest } from '../station-rows.ts';
import { inRounds } from '../station-rows.ts';
import { RowEnds } from './row-ends.ts';
import { fileRowEvents, listRowsOfChangedOwners, OWNER_CHANGED } from './row-events.ts';
import { keepForUndo, lockBeforeImport } from './station-states.ts';
import { listComparedOwners, writeRowDetails } from './write-details.ts';

const CONFLICTS_MAX = 3;

/** @returns an end for each row, in their order */
export async function writeLedgerRows(
  tx: Transaction,
  context: ImportContext,
  rows: readonly StationRowRequest[],
): Promise<RowEnd[]> {
  const names = {
    stationIds: rows.flatMap(({ named }) => named.platformStationId ?? []),
    stationNos: rows.map(({ named }) => named.platformStationNo),
    mappings: rows.flatMap(({ mapping }) => mapping ?? []),
    companies: rows.flatMap(({ company }) => company?.name ?? []),
  };
  const before = await lockBeforeImport(tx, names);
  const owners = await listComparedOwners(tx, rows);
  const written = await writeUnrefused(tx, context, rows);
  const ends = await writeRowDetails(tx, context, rows, written, owners);
  await keepForUndo(tx, context.importId, before);
  return ends;
}

/** A refused row may have created its company or station already. So all is rolled back, and done again without that row. */
async function writeUnrefused(
  tx: Transaction,
  context: ImportContext,
  all: readonly StationRowRequest[],
): Promise<RowEnd[]> {
  const ends = new Map<StationRowRequest, RowEnd>();
  for (let open = all, conflicts = 0; open.length > 0; open = all.filter((row) => !ends.has(row))) {
    const attempt = new RowEnds(open);
    const write = async (savepoint: Transaction) => {
      await writeSteps(savepoint, context, attempt);
      if (attempt.refused.length > 0) throw new Rollback();
    };
    const isConflict = await hitsUniqueKey(() => tx.nested(write).catch(ignoreRollback));
    // Another transaction has just created one of the stations. The next attempt sees it.
    if (isConflict && ++conflicts > CONFLICTS_MAX) throw new Error('stations are being created elsewhere');
    if (isConflict) continue;
    for (const row of attempt.refused.length > 0 ? attempt.refused : open) ends.set(row, attempt.endOf(row));
  }
  return all.map((row) => ends.get(row)!);
}

async function writeSteps(tx: Transaction, context: ImportContext, rows: RowEnds): Promise<void> {
  const author = authorOf(context);
  await lockRows(tx, rows.all);
  for (const row of await listRowsOfChangedOwners(tx, rows.all)) rows.refuse(row, OWNER_CHANGED);
  const idOf = await writeCompanies(tx, author, rows);
  await writeStations(tx, author, rows, idOf);
  await writeMappings(tx, author, rows, idOf);
  await writeSalesAndMoves(tx, author, rows, idOf);
  await writeCards(tx, context, rows);
  await writeRentPlans(tx, context, rows);
  await fileEvents(tx, context, rows);
}

type Author = ReturnType<typeof authorOf>;

/** Null if several companies have the name. */
type CompanyIds = (company: WantedCompany) => string | null;

/** All at once, because the order of the locks holds across partners (ENG-17). */
async function lockRows(tx: Transaction, rows: readonly StationRowRequest[]): Promise<void> {
  await lockGuards(
    tx,
    rows.flatMap(({ named: { platformStationId: id }, mapping }) => [
      ...(id === null ? [] : [{ key: platformStationGuard(id) }]),
      ...(mapping === null
        ? []
        : [{ key: partnerStationGuard(mapping.partnerOrgId, mapping.partnerStationNo) }]),
    ]),
  );
}

async function writeCompanies(tx: Transaction, author: Author, rows: RowEnds): Promise<CompanyIds> {
  const companiesOf = ({ company, change }: StationRowRequest) => company ?? change?.company ?? [];
  const idOf = await ensureCompanies(tx, rows.all.flatMap(companiesOf), author);
  for (const row of rows.all)
    for (const company of [row.company, row.change?.company])
      if (company && idOf(company) === null) rows.refuse(row, companyNotUnique(company.name));
  return idOf;
}

async function writeStations(
  tx: Transaction,
  author: Author,
  rows: RowEnds,
  idOf: CompanyIds,
): Promise<void> {
  const own = rows.open.filter(({ station }) => station !== null);
  const requests = own.map(({ station, company }) => ({
    ...station,
    fields: { ...station!.fields, projectCompanyId: company === null ? undefined : idOf(company)! },
  }));
  rows.endAll(own, await changeStations(tx, requests as StationRequest[], author));
}

async function writeMappings(
  tx: Transaction,
  author: Author,
  rows: RowEnds,
  idOf: CompanyIds,
): Promise<void> {
  const mapped = await withStations(tx, rows, ({ mapping }) => mapping !== null);
  for (const round of inRounds(mapped, ({ station }) => station.id))
    for (const [partnerOrgId, own] of Map.groupBy(round, ({ row }) => row.mapping!.partnerOrgId)) {
      const requests = own.map(({ row: { mapping, company }, station }) => ({
        ...mapping!,
        platformStationId: station.id,
        platformStationNo: station.stationNo,
        projectCompanyId: company === null ? undefined : idOf(company)!,
        reason: author.reason,
      }));
      const outcomes = await changeMappings(tx, partnerOrgId, requests, author.actor);
      rows.endAll(
        own.map(({ row }) => row),
        outcomes.map(endOfMapping),
      );
    }
}

async function writeSalesAndMoves(
  tx: Transaction,
  author: Author,
  rows: RowEnds,
  idOf: CompanyIds,
): Promise<void> {
  const own = rows.open.filter(({ change }) => change !== undefined);
  for (const round of inRounds(own, ({ change }) => change!.platformStationId)) {
    const changes = round
      .map(({ change }) => change!)
      .map(({ company, ...change }) => ({
        ...change,
        company: company && { ...company, id: idOf(company) },
      }));
    rows.endAll(round, await writeRowChanges(tx, changes, author));
  }
}

/** After the sales, because a card belongs to the owner of its month. */
async function writeCards(tx: Transaction, context: ImportContext, rows: RowEnds): Promise<void> {
  const own = await withStations(tx, rows, ({ payee }) => payee !== undefined);
  const requests = own.map(({ row, station }) => ({ ...row.payee!, subjectId: station.id }));
  rows.endAll(
    own.map(({ row }) => row),
    await writePayees(tx, context, requests),
  );
}

async function writeRentPlans(tx: Transaction, context: ImportContext, rows: RowEnds): Promise<void> {
  const own = await withStations(tx, rows, ({ plan }) => plan !== undefined);
  await writePlans(
    tx,
    context,
    own.map(({ row, station }) => ({ ...row.plan!, platformStationId: station.id })),
  );
  for (const { row } of own) rows.end(row, { outcome: outcomeOf(row.plan!) });
}

async function fileEvents(tx: Transaction, context: ImportContext, rows: RowEnds): Promise<void> {
  const own = rows.open.filter(({ event }) => event !== undefined);
  await fileRowEvents(tx, context, own);
  for (const row of own) rows.end(row, { outcome: 'CHANGED', note: EVENT_WAITS });
}

/** The open rows that a step concerns, with their stations, which an earlier step may have created. Refuses a row without one. */
async function withStations(tx: Transaction, rows: RowEnds, isMeant: (row: StationRowRequest) => boolean) {
  const own = rows.open.filter(isMeant);
  const stations = await findStations(
    tx,
    own.map(({ named }) => named),
  );
  return own.flatMap((row, at) => {
    const { found: station, faults } = stations[at]!;
    if (station === null) rows.refuse(row, faults[0]!);
    return station === null ? [] : { row, station };
  });
}
