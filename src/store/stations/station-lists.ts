/** The lists of our stations and of project companies. */
import { isId } from '../../domain/ids.ts';
import type { HouseholdCase } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { PaymentStop } from '../entities/payment-stop.ts';
import { StationDetail } from '../entities/register.ts';
import { OwnerChange } from '../entities/station-history.ts';
import { WAITING_STATION_IDS } from '../imports/open-questions.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { listFoundStationIds, prepareLookups } from '../overview/household-lookups.ts';
import { payeeIdOf, payeeStatusOf } from '../payees/in-force.ts';
import type { DbWithKeys } from '../register/registers.ts';
import { type PlanNotice, stationsWith } from '../rent-plans/rent-plans.ts';
import { AS, alias, is, joined, outerAlias, pick, picked, type Statement, sql, where } from '../statement.ts';
import { beginningWith } from '../text-in-sql.ts';
import { listMappingsNamed, listStationsNamed } from './named.ts';

const station = alias(PropStation, 's');
const company = alias(ProjectCompanyTable, 'c');
const mapping = alias(StationMappingTable, 'm');
const selected = alias(StationSelectionItem, 'i');
const account = outerAlias(BankAccount, 'a');
const ownerChange = alias(OwnerChange, 'sale');
const stop = outerAlias(PaymentStop, 'stop');
const place = outerAlias(StationDetail, 'place');

const FOUND_BY_LOOKUP_MAX = 1_000;

/** The list shows the payee of a station's last owner. */
const LAST_MONTH = sql`'9999-12'`;
const PAYEE_STATUS = payeeStatusOf(station.id, LAST_MONTH);
const hasMapping = (condition: Statement) =>
  sql`${station.id} IN (SELECT ${mapping.platformStationId} FROM ${mapping} WHERE ${condition})`;
/** Inside an OR, MySQL would look up each station's mappings, which costs several times as much as one scan of them all. */
const hasMatchingMapping = (condition: Statement) =>
  sql`${station.id} IN (SELECT /*+ SUBQUERY(MATERIALIZATION) */ ${mapping.platformStationId} FROM ${mapping} WHERE ${condition})`;
const stationsWithVersion = (status: 'WAITING' | 'HELD' | 'REJECTED') =>
  sql`SELECT ${account.subjectId} FROM ${account.by('idx_bank_account_status')}
       WHERE ${is(account.status, status)} AND ${is(account.kind, 'PAYEE')}`;
/** Only the few stations that have such a version are looked up. */
const hasPayee = (status: 'WAITING' | 'HELD') =>
  sql`${station.id} IN (${stationsWithVersion(status)}) AND ${PAYEE_STATUS} = ${status}`;
/** MySQL reads each list once, and the long one from an index alone. Only the few stations that they leave are looked up. */
const MAY_LACK_PAYEE = sql`(${station.id} IN (SELECT ${ownerChange.platformStationId} FROM ${ownerChange})
  OR ${station.id} IN (${stationsWithVersion('REJECTED')})
  OR ${station.id} NOT IN (SELECT ${account.subjectId} FROM ${account.by('idx_bank_account_subject')}
    WHERE ${is(account.kind, 'PAYEE')} AND ${account.ownerId} = 0))`;
const CASES: Readonly<Record<HouseholdCase, Statement>> = {
  NO_PARTNER: sql`NOT EXISTS (SELECT 1 FROM ${mapping} WHERE ${mapping.platformStationId} = ${station.id})`,
  NO_PAYEE: sql`IF(${MAY_LACK_PAYEE}, ${PAYEE_STATUS} IS NULL, FALSE)`,
  PAYEE_WAITING: hasPayee('WAITING'),
  PAYEE_HELD: hasPayee('HELD'),
  STOPPED: sql`${station.id} IN (SELECT ${picked(PaymentStop, 'stopped').platformStationId} FROM (
    SELECT ${pick(stop, 'platformStationId')} FROM ${stop} UNION ${WAITING_STATION_IDS}) AS stopped)`,
};

/** Properties that are null do not filter. */
export interface StationFilter {
  readonly search: string | null;
  /** Whether `search` also finds households, cardholders, private numbers, names and the partners' numbers. */
  readonly inNames: boolean;
  readonly projectCompanyId: string | null;
  readonly stationSelection: string | null;
  readonly partnerOrgId: string | null;
  readonly only: HouseholdCase | null;
  readonly rentPlan?: PlanNotice | null;
  readonly township?: string | null | undefined;
  readonly village?: string | null | undefined;
}

export async function listStations(db: DbWithKeys, filter: StationFilter, page: IdPageRequest) {
  const { ids, nextCursor } = await findIdPage(
    db,
    { from: station, id: station.id },
    await conditionsOf(db, filter),
    page,
  );
  return { items: await loadHouseholds(db, ids), nextCursor };
}

/** Oldest first, which is the order of the ledger that they came from. */
export async function listStationIdsAfter(
  db: DbWithKeys,
  filter: StationFilter,
  afterId: string | null,
  limit: number,
): Promise<string[]> {
  const conditions = [sql`${station.id} > ${afterId ?? '0'}`, ...(await conditionsOf(db, filter))];
  const rows = await db.many(
    sql`SELECT ${pick(station, 'id')} FROM ${station} ${where(conditions)} ORDER BY ${station.id} LIMIT ${limit}`,
  );
  return rows.map(({ id }) => id);
}

export async function listPlaceNames(
  db: Db,
  level: 'township' | 'village',
  township: string | null,
): Promise<string[]> {
  const conditions = [
    sql`${place[level]} IS NOT NULL`,
    township === null ? null : sql`${place.township} = ${township}`,
  ];
  const rows = await db.many(
    sql`SELECT DISTINCT ${place[level]} ${AS.text('name')} FROM ${place} ${where(conditions)}`,
  );
  return rows.map(({ name }) => name).sort(new Intl.Collator('zh').compare);
}

async function conditionsOf(db: DbWithKeys, filter: StationFilter): Promise<(Statement | null)[]> {
  const { search, inNames, projectCompanyId, stationSelection, rentPlan, partnerOrgId, only } = filter;
  const found = matching(search, station.id, [
    station.stationNo,
    ...(inNames ? [station.householdName, station.name] : []),
  ]);
  const inMapping = matching(search, mapping.platformStationId, [
    mapping.partnerStationNo,
    mapping.householdName,
  ]);
  const foundIds =
    inNames && search
      ? await listFoundStationIds(db, await prepareLookups(db, search), FOUND_BY_LOOKUP_MAX)
      : [];
  const inPlace = (['township', 'village'] as const).flatMap((level) =>
    filter[level] == null ? [] : sql`${place[level]} = ${filter[level]}`,
  );
  return [
    inPlace.length === 0
      ? null
      : sql`${station.id} IN (SELECT ${place.platformStationId} FROM ${place} ${where(inPlace)})`,
    inNames && inMapping
      ? sql`(${station.id} IN (${foundIds}) OR ${found!} OR ${hasMatchingMapping(inMapping)})`
      : found,
    partnerOrgId === null ? null : hasMapping(sql`${mapping.partnerOrgId} = ${partnerOrgId}`),
    only === null ? null : CASES[only],
    projectCompanyId === null ? null : sql`${station.projectCompanyId} = ${projectCompanyId}`,
    rentPlan ? sql`${station.id} IN (${stationsWith(rentPlan)})` : null,
    stationSelection === null
      ? null
      : sql`${station.id} IN (SELECT ${mapping.platformStationId} FROM ${selected}
              JOIN ${mapping} ON ${mapping.id} = ${selected.stationMappingId}
             WHERE ${selected.selectionId} = ${stationSelection})`,
  ];
}

/** The stations with their mappings, their payee, and whether their payments are stopped. */
export async function loadHouseholds(db: Db, ids: readonly string[]) {
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(station, 'id')}, ${pick(account, 'holder', 'lastFour', 'status')}, ${pick(stop, 'reason', 'stoppedBy')},
               ${pick(place, 'township', 'village')}, ${station.id} IN (${WAITING_STATION_IDS}) ${AS.numeric('waitsForUpload')}
          FROM ${station} LEFT JOIN ${stop} ON ${stop.platformStationId} = ${station.id}
          LEFT JOIN ${place} ON ${place.platformStationId} = ${station.id}
          LEFT JOIN ${account.by('PRIMARY')} ON ${account.id} = ${payeeIdOf(station.id, LAST_MONTH)}
         WHERE ${station.id} IN (${ids})`,
  );
  const byId = new Map(rows.map((row) => [row.id, row]));
  return (await loadStations(db, ids)).map((one) => ({ ...one, ...byId.get(one.id)! }));
}

/** The stations with their mappings, in the order of the ids. */
export async function loadStations(db: Db, ids: readonly string[]) {
  const stations = new Map((await listStationsNamed(db, [], ids)).map((one) => [one.id, one]));
  const mappings = Map.groupBy(await listMappingsNamed(db, ids, []), (one) => one.platformStationId);
  return ids
    .flatMap((id) => stations.get(id) ?? [])
    .map((one) => ({
      ...one,
      mappings: (mappings.get(one.id) ?? []).toSorted((left, right) =>
        left.activeFromMonth.localeCompare(right.activeFromMonth),
      ),
    }));
}

export async function listProjectCompanies(db: Db, search: string | null, page: IdPageRequest) {
  const filters = [matching(search, company.id, [company.name])];
  const { ids, nextCursor } = await findIdPage(db, { from: company, id: company.id }, filters, page);
  return { items: await loadProjectCompanies(db, ids), nextCursor };
}

export async function loadProjectCompanies(db: Db, ids: readonly string[]) {
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(company, 'id', 'name')},
               (SELECT COUNT(*) FROM ${station} WHERE ${station.projectCompanyId} = ${company.id})
                 ${AS.text('stationCount')},
               (SELECT COUNT(*) FROM ${mapping} WHERE ${mapping.projectCompanyId} = ${company.id})
                 ${AS.text('mappingCount')}
          FROM ${company} WHERE ${company.id} IN (${ids})`,
  );
  return rows.map((row) => ({
    ...row,
    stationCount: Number(row.stationCount),
    mappingCount: Number(row.mappingCount),
  }));
}

/** @returns by id */
export async function listCompanyNames(db: Db, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(company, 'id', 'name')} FROM ${company} WHERE ${company.id} IN (${ids})`,
  );
  return new Map(rows.map(({ id, name }) => [id, name]));
}

/** Finds a text anywhere in the columns, in capital or small letters, or the whole id. */
function matching(search: string | null, id: Statement, columns: readonly Statement[]): Statement | null {
  const text = search?.trim() ?? '';
  if (text === '') return null;
  const pattern = `%${beginningWith(text.toLowerCase())}`;
  // Every row is compared. Bytes are much cheaper than LOWER(), so the longest part without case is looked for first.
  const [caseless] = text.split(/[\p{Cased}\p{M}]/u).sort((one, other) => other.length - one.length);
  const conditions = columns.map(
    (column) =>
      sql`(INSTR(CAST(${column} AS BINARY), ${caseless!}) > 0 AND LOWER(${column}) LIKE ${pattern})`,
  );
  return sql`(${joined(isId(text) ? [...conditions, sql`${id} = ${text}`] : conditions, ' OR ')})`;
}
