/** The lists of our stations and of project companies. */
import { isId } from '../../domain/ids.ts';
import type { HouseholdCase } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { PaymentStop } from '../entities/payment-stop.ts';
import { OwnerChange } from '../entities/station-history.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { payeeIdOf, payeeStatusOf } from '../payees/in-force.ts';
import { type PlanNotice, stationsWith } from '../rent-plans/rent-plans.ts';
import { AS, alias, is, joined, outerAlias, pick, type Statement, sql } from '../statement.ts';
import { beginningWith } from '../text-in-sql.ts';
import { listMappingsNamed, listStationsNamed } from './named.ts';

const station = alias(PropStation, 's');
const company = alias(ProjectCompanyTable, 'c');
const mapping = alias(StationMappingTable, 'm');
const selected = alias(StationSelectionItem, 'i');
const account = outerAlias(BankAccount, 'a');
const ownerChange = alias(OwnerChange, 'sale');
const stop = outerAlias(PaymentStop, 'stop');

/** The list shows the payee of a station's last owner. */
const LAST_MONTH = sql`'9999-12'`;
const PAYEE_STATUS = payeeStatusOf(station.id, LAST_MONTH);
const hasMapping = (condition: Statement) =>
  sql`${station.id} IN (SELECT ${mapping.platformStationId} FROM ${mapping} WHERE ${condition})`;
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
  STOPPED: sql`${station.id} IN (SELECT ${stop.platformStationId} FROM ${stop})`,
};

/** Properties that are null do not filter. */
export interface StationFilter {
  readonly search: string | null;
  /** Whether `search` also finds households, names and the partners' numbers. */
  readonly inNames: boolean;
  readonly projectCompanyId: string | null;
  readonly stationSelection: string | null;
  readonly partnerOrgId: string | null;
  readonly only: HouseholdCase | null;
  readonly rentPlan?: PlanNotice | null;
}

export async function listStations(db: Db, filter: StationFilter, page: IdPageRequest) {
  const { search, inNames, projectCompanyId, stationSelection, rentPlan, partnerOrgId, only } = filter;
  const found = matching(search, station.id, [
    station.stationNo,
    ...(inNames ? [station.householdName, station.name] : []),
  ]);
  const inMapping = matching(search, mapping.platformStationId, [
    mapping.partnerStationNo,
    mapping.householdName,
  ]);
  const filters = [
    inNames && inMapping ? sql`(${found!} OR ${hasMapping(inMapping)})` : found,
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
  const { ids, nextCursor } = await findIdPage(db, { from: station, id: station.id }, filters, page);
  return { items: await loadHouseholds(db, ids), nextCursor };
}

/** The stations with their mappings, their payee and their payment stop. */
export async function loadHouseholds(db: Db, ids: readonly string[]) {
  const rows = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(station, 'id')}, ${pick(account, 'holder', 'lastFour', 'status')}, ${pick(stop, 'reason', 'stoppedBy')}
          FROM ${station} LEFT JOIN ${stop} ON ${stop.platformStationId} = ${station.id}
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
  const conditions = columns.map((column) => sql`LOWER(${column}) LIKE ${pattern}`);
  return sql`(${joined(isId(text) ? [...conditions, sql`${id} = ${text}`] : conditions, ' OR ')})`;
}
