/**
 * Keeps what an import of stations or mappings changes (UND-4). A row can do many things, so its subjects are read before
 * and after the write, and compared.
 */
import { isDeepStrictEqual } from 'node:util';
import type { KeptChange } from '../../../../domain/imports/undo.ts';
import type { StationFields } from '../../../../domain/stations/station.ts';
import type { Db } from '../../../../store/db.ts';
import { COMPANY_SUBJECT, keepChanges, listChangesOf } from '../../../../store/imports/import-changes.ts';
import { listStationsNamed } from '../../../../store/stations/named.ts';
import { listCompanyChanges, listOwnerChanges } from '../../../../store/stations/periods.ts';
import { listCompaniesNamed } from '../../../../store/stations/project-companies.ts';
import {
  listMappingsOfPlatformStations,
  listMappingsOfStations,
  type MappingRow,
} from '../../../../store/stations/station-mapping-changes.ts';
import { listPayeesOfStations } from '../../../../store/stations/withdrawals.ts';
import { lockGuards, partnerStationGuard, platformStationGuard } from '../../../../store/tasks/guards.ts';
import type { Transaction } from '../../../../store/transaction.ts';

export interface StationState extends StationFields {
  readonly id: string;
  /** The first months of later owners. */
  readonly sales: readonly string[];
}

export interface MappingState extends Omit<MappingRow, 'updateTime'> {
  /** The first months of later companies. */
  readonly moves: readonly string[];
}

/** A station with the mappings that the import has changed, or a mapping alone. */
export interface RoofState {
  readonly station: StationState | null;
  readonly mappings: readonly MappingState[];
}
export type KeptRoof = KeptChange<RoofState, RoofState>;

export interface RoofNames {
  readonly stationIds: readonly string[];
  readonly stationNos: readonly string[];
  readonly mappings: readonly Pick<MappingRow, 'partnerOrgId' | 'partnerStationNo'>[];
}

export interface RoofStates {
  readonly stations: ReadonlyMap<string, StationState>;
  /** The named mappings, and all those of the named stations. */
  readonly mappings: ReadonlyMap<string, MappingState>;
}

export async function readRoofStates(db: Db, names: RoofNames): Promise<RoofStates> {
  const stations = await listStationsNamed(db, names.stationNos, names.stationIds);
  const ids = stations.map(({ id }) => id);
  const sales = await listOwnerChanges(db, ids);
  const monthsOf = (changes: readonly { readonly fromMonth: string }[] = []) =>
    changes.map((one) => one.fromMonth);
  const mappings = new Map<string, MappingState>();
  const named = [...names.mappings, ...(await listMappingsOfPlatformStations(db, ids))];
  for (const [partnerOrgId, own] of Map.groupBy(named, (one) => one.partnerOrgId)) {
    const rows = await listMappingsOfStations(
      db,
      partnerOrgId,
      own.map((one) => one.partnerStationNo),
    );
    const moves = await listCompanyChanges(
      db,
      partnerOrgId,
      rows.flatMap((one) => one.platformStationId ?? []),
    );
    for (const { updateTime: _, ...row } of rows)
      mappings.set(row.id, { ...row, moves: monthsOf(moves.get(row.platformStationId ?? '')) });
  }
  const states = stations.map(({ id, stationNo, name, householdName, projectCompanyId }) => ({
    id,
    stationNo,
    name,
    householdName,
    projectCompanyId,
    sales: monthsOf(sales.get(id)),
  }));
  return { stations: new Map(states.map((one) => [one.id, one])), mappings };
}

/** Locks only what exists, because the guard of an unknown station is a finding of the inspection. */
export async function lockRoofStates(tx: Transaction, names: RoofNames): Promise<RoofStates> {
  const seen = await readRoofStates(tx, names);
  const mappings = [...seen.mappings.values()];
  const stationIds = [...seen.stations.keys(), ...mappings.flatMap((one) => one.platformStationId ?? [])];
  if (stationIds.length + mappings.length === 0) return seen;
  await lockGuards(tx, [
    ...mappings.map((one) => ({ key: partnerStationGuard(one.partnerOrgId, one.partnerStationNo) })),
    ...stationIds.map((id) => ({ key: platformStationGuard(id) })),
  ]);
  return readRoofStates(tx, names);
}

interface BeforeImport {
  readonly names: RoofNames;
  readonly before: RoofStates;
  /** The names of the companies that the rows may create, and the ids of those that exist. */
  readonly companies: readonly string[];
  readonly known: ReadonlySet<string>;
}

export async function lockBeforeImport(
  tx: Transaction,
  { companies, ...names }: RoofNames & Pick<BeforeImport, 'companies'>,
): Promise<BeforeImport> {
  const before = await lockRoofStates(tx, names);
  const known = new Set((await listCompaniesNamed(tx, companies)).map(({ id }) => id));
  return { names, before, companies, known };
}

/** Call it after the rows are written. */
export async function keepForUndo(
  tx: Transaction,
  importId: string,
  { names, before, companies, known }: BeforeImport,
): Promise<void> {
  const after = await readRoofStates(tx, names);
  const changed = Map.groupBy(
    [...after.mappings.values()].filter((one) => !isDeepStrictEqual(one, before.mappings.get(one.id))),
    ({ id, platformStationId: stationId }) =>
      after.stations.has(stationId ?? '') ? stationId! : `mapping/${id}`,
  );
  const withPayees = new Set(
    (await listPayeesOfStations(tx, [...after.stations.keys()])).flatMap((one) =>
      one.importId === importId ? one.subjectId : [],
    ),
  );
  for (const [id, station] of after.stations)
    if (!changed.has(id) && (withPayees.has(id) || !isDeepStrictEqual(station, before.stations.get(id))))
      changed.set(id, []);
  const kept = new Map(
    (await listChangesOf(tx, importId, [...changed.keys()])).map((one) => [one.subject, one as KeptRoof]),
  );
  const created = (await listCompaniesNamed(tx, companies)).filter(({ id }) => !known.has(id));
  await keepChanges(tx, importId, [
    ...[...changed].map(([subject, mappings]) =>
      changeOf(
        subject,
        { station: after.stations.get(subject) ?? null, mappings },
        before,
        kept.get(subject),
      ),
    ),
    ...created.map(({ id }) => ({ subject: COMPANY_SUBJECT + id, cells: {}, former: null, written: id })),
  ]);
}

/** @param earlier of a row that the same import has written in an earlier step */
function changeOf(
  subject: string,
  { station, mappings }: RoofState,
  before: RoofStates,
  earlier?: KeptRoof,
): KeptRoof {
  const written = new Map(earlier?.written.mappings.map((one) => [one.id, one]));
  const former = {
    station: (earlier === undefined ? before.stations.get(subject) : earlier.former?.station) ?? null,
    mappings: [
      ...(earlier?.former?.mappings ?? []),
      ...mappings.flatMap(({ id }) => (!written.has(id) && before.mappings.get(id)) || []),
    ],
  };
  for (const one of mappings) written.set(one.id, one);
  const { partnerStationNo = null, platformStationId = station?.id ?? null } = mappings[0] ?? {};
  return {
    subject,
    cells: { platformStationId, partnerStationNo },
    former: former.station === null && former.mappings.length === 0 ? null : former,
    written: { station, mappings: [...written.values()] },
  };
}
