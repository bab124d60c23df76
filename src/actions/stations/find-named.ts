/**
 * Finds the partner, our station and the mapping that each row of a file names (STN-4). Each function takes a group of
 * rows, needs a fixed number of statements, and returns a result for each row in the same order.
 */
import { isPositiveId } from '../../domain/ids.ts';
import type { RowRefusal } from '../../domain/imports/import.ts';
import { isActive } from '../../domain/stations/mapping-period.ts';
import * as faults from '../../domain/stations/naming-faults.ts';
import { whyNumberIsOutdated } from '../../domain/stations/station-numbers.ts';
import type { TableRow } from '../../files/table.ts';
import type { Db } from '../../store/db.ts';
import {
  listMappingsNamed,
  listPartnersNamed,
  listStationsNamed,
  type NamedMapping,
  type NamedPartner,
  type StoredStation,
} from '../../store/stations/named.ts';
import { listRenumbered } from '../../store/stations/number-changes.ts';

/** `found` is null if there are faults, or if the row names nothing. */
export interface Named<Thing> {
  readonly found: Thing | null;
  readonly faults: readonly RowRefusal[];
}

/** The cells of `NAMING_COLUMNS`. A kind of import may lack some of them. */
export interface NamingCells {
  readonly partnerName?: string | null;
  readonly platformStationNo?: string | null;
  readonly platformStationId?: string | null;
  readonly partnerStationNo?: string | null;
  readonly billYearMonth?: string | null;
}

const NOTHING: Named<never> = { found: null, faults: [] };
const one = <Thing>(found: Thing): Named<Thing> => ({ found, faults: [] });
const refused = (...all: readonly RowRefusal[]): Named<never> => ({ found: null, faults: all });

/** @param partnerOrgId the partner that was given with the upload; a row that names another one has a fault */
export async function findPartners(
  db: Db,
  partnerOrgId: string | null,
  rows: readonly NamingCells[],
): Promise<Named<NamedPartner>[]> {
  const partners = await listPartnersNamed(
    db,
    distinct([partnerOrgId, ...rows.map((row) => row.partnerName)]),
  );
  const given = partners.find((partner) => partner.partnerOrgId === partnerOrgId);
  return rows.map(({ partnerName }) => {
    if (partnerName == null) return given === undefined ? NOTHING : one(given);
    const named = partners.filter((partner) => Object.values(partner).includes(partnerName));
    if (given !== undefined)
      return named.includes(given) ? one(given) : refused(faults.otherPartner(partnerName));
    if (named.length === 0) return refused(faults.unknownPartner(partnerName));
    return named.length === 1 ? one(named[0]!) : refused(faults.partnerNotUnique(partnerName, named));
  });
}

/** Finds our stations by number or id. If a row has both, they must agree. */
export async function findStations(db: Db, rows: readonly NamingCells[]): Promise<Named<StoredStation>[]> {
  const stations = await listStationsNamed(
    db,
    distinct(rows.map((row) => row.platformStationNo)),
    distinct(rows.map((row) => row.platformStationId)).filter(isPositiveId),
  );
  const byId = new Map(stations.map((station) => [station.id, station]));
  const byNo = Map.groupBy(stations, (station) => station.stationNo);
  return rows.map(({ platformStationNo: stationNo, platformStationId: id }) => {
    if (id != null) {
      const station = byId.get(id);
      if (station === undefined) return refused(faults.unknownStationId(id));
      const agrees = stationNo == null || stationNo === station.stationNo;
      return agrees ? one(station) : refused(faults.idOfAnotherStation(station, stationNo));
    }
    if (stationNo == null) return NOTHING;
    const named = byNo.get(stationNo) ?? [];
    if (named.length === 0) return refused(faults.unknownStation(stationNo));
    return named.length === 1 ? one(named[0]!) : refused(faults.stationNotUnique(stationNo, named));
  });
}

/**
 * Reads something about the stations of a ledger's rows. The id alone decides, because its row may change the number.
 * @returns for each row; undefined for a station that does not exist
 */
export async function readForRows<Reader extends Db, Value>(
  db: Reader,
  rows: readonly NamingCells[],
  listByStation: (db: Reader, ids: readonly string[]) => Promise<ReadonlyMap<string, Value>>,
): Promise<(Value | undefined)[]> {
  if (rows.length === 0) return [];
  const stations = await findStations(
    db,
    rows.map(({ platformStationId, platformStationNo = null }) =>
      platformStationId == null ? { platformStationNo } : { platformStationId },
    ),
  );
  const values = await listByStation(db, distinct(stations.map(({ found }) => found?.id)));
  return stations.map(({ found }) => values.get(found?.id ?? ''));
}

/** @returns for each row of a ledger, the stored station that it names by our id or number */
export async function findOwnStationIds(db: Db, rows: readonly NamingCells[]): Promise<(string | null)[]> {
  const ids = await readForRows(db, rows, async (_db, found) => new Map(found.map((id) => [id, id])));
  return ids.map((id) => id ?? null);
}

/** @returns for each row, the stored station that it names by our id or number, or else by the partner's number */
export async function findStationIds(
  db: Db,
  partnerOrgId: string | null,
  rows: readonly NamingCells[],
): Promise<(string | null)[]> {
  const ours = await findOwnStationIds(db, rows);
  const lacksOurs = (one: NamingCells) => (one.platformStationNo ?? one.platformStationId) == null;
  const mappings = rows.some(lacksOurs) ? await findMappings(db, partnerOrgId, rows) : [];
  return rows.map((one, at) => (lacksOurs(one) ? mappings[at]!.found?.platformStationId : ours[at]) ?? null);
}

/** For rows that must name a stored station. A station needs no mapping, unless the row names it by a partner's number. */
export async function findRequiredStationIds(
  db: Db,
  partnerOrgId: string | null,
  rows: readonly NamingCells[],
): Promise<Named<string>[]> {
  const stations = await findStations(db, rows);
  const byPartner = rows.filter(({ partnerStationNo }) => partnerStationNo != null);
  const mappings = await findMappings(db, partnerOrgId, byPartner);
  const mappingOf = new Map(byPartner.map((row, at) => [row, mappings[at]!]));
  return rows.map((row, at) => {
    const mapping = mappingOf.get(row);
    const { found: station, faults: ofStation } = stations[at]!;
    if (mapping !== undefined && mapping.faults.length > 0) return { found: null, faults: mapping.faults };
    const found = station?.id ?? mapping?.found?.platformStationId ?? null;
    if (found !== null || ofStation.length > 0) return { found, faults: ofStation };
    return { found, faults: [mapping === undefined ? faults.NO_STATION_NAMED : faults.OUR_STATION_UNCLEAR] };
  });
}

/**
 * Finds mappings by our station or by the partner's station number. If a row has both, they must agree.
 *
 * If neither the upload nor the row names a partner, the mapping that covers the row's month is taken. A named
 * partner's mapping is returned whatever its months are. Its platform station may be null.
 *
 * A row without a month finds nothing and has no fault if the month would have to decide.
 */
export async function findMappings(
  db: Db,
  partnerOrgId: string | null,
  rows: readonly NamingCells[],
): Promise<Named<NamedMapping>[]> {
  const partners = await findPartners(db, partnerOrgId, rows);
  const stations = await findStations(db, rows);
  const givenNos = distinct(rows.map((row) => row.partnerStationNo));
  const renumbered = Map.groupBy(await listRenumbered(db, givenNos), (station) => station.formerNo);
  const mappings = await listMappingsNamed(
    db,
    distinct(stations.map(({ found }) => found?.id)),
    distinct([...givenNos, ...[...renumbered.values()].flat().map((station) => station.partnerStationNo)]),
  );
  const byStation = Map.groupBy(mappings, (mapping) => mapping.platformStationId);
  const byPartnerNo = Map.groupBy(mappings, (mapping) => mapping.partnerStationNo);
  const byId = new Map(mappings.map((mapping) => [mapping.stationId, mapping]));
  return rows.map(({ partnerStationNo = null, billYearMonth = null }, at) => {
    const { found: partner, faults: partnerFaults } = partners[at]!;
    const { found: station, faults: stationFaults } = stations[at]!;
    if (station === null && stationFaults.length === 0 && partnerStationNo === null)
      return refused(...partnerFaults, faults.NO_STATION_NAMED);
    if (partnerFaults.length + stationFaults.length > 0) return refused(...partnerFaults, ...stationFaults);

    const all = partnerStationNo === null ? byStation.get(station!.id) : byPartnerNo.get(partnerStationNo);
    const isOfPartner = ({ partnerOrgId }: { readonly partnerOrgId: string }) =>
      partner === null || partnerOrgId === partner.partnerOrgId;
    // A former number names its station in its own months, unless another station has taken it (NUM-4).
    const former = (renumbered.get(partnerStationNo ?? '') ?? [])
      .filter((old) => isOfPartner(old) && !all?.some((mapping) => mapping.partnerOrgId === old.partnerOrgId))
      .map((old) => ({
        mapping: byId.get(old.stationId),
        outdated: billYearMonth === null ? null : whyNumberIsOutdated(old, old.formerNo, billYearMonth),
      }));
    const ofPartner = [
      ...(all ?? []).filter(isOfPartner),
      ...former.flatMap(({ mapping, outdated }) => (outdated === null ? (mapping ?? []) : [])),
    ];
    const outdated = former[0]?.outdated;
    if (ofPartner.length === 0 && outdated) return refused({ code: 'FORMER_STATION_NO', message: outdated });
    const stationNo = partnerStationNo ?? station!.stationNo;
    if (ofPartner.length === 0) return refused(faults.notMapped(stationNo, partner?.name ?? null));
    const agreeing = ofPartner.filter(
      (mapping) => station === null || mapping.platformStationId === station.id,
    );
    if (agreeing.length === 0) return refused(faults.stationsDisagree(stationNo, station!.stationNo));
    return partner === null ? chooseByMonth(agreeing, stationNo, billYearMonth) : one(agreeing[0]!);
  });
}

function chooseByMonth(
  mappings: readonly NamedMapping[],
  stationNo: string,
  month: string | null,
): Named<NamedMapping> {
  if (month === null) return mappings.length === 1 ? one(mappings[0]!) : NOTHING;
  const active = mappings.filter((mapping) => isActive(mapping, month));
  if (active.length === 0) return refused(faults.monthNotMapped(stationNo, month, mappings));
  return active.length === 1 ? one(active[0]!) : refused(faults.severalPartners(stationNo, month, active));
}

/** The faults that the reader has found in the cells of a row. */
export function cellFaultsOf(row: TableRow): RowRefusal[] {
  return row.faults.map(({ message }) => ({ code: 'INVALID_FIELD', message }));
}

/** One refusal that names all faults of a row. It has the code of the first. */
export function refusalOf(all: readonly RowRefusal[]): RowRefusal {
  const en = all.map(({ message }) => message.en).join(' ');
  return { code: all[0]!.code, message: { en, zh: all.map(({ message }) => message.zh).join('') } };
}

function distinct(texts: readonly (string | null | undefined)[]): string[] {
  return [...new Set(texts.filter((text) => text != null))];
}
