/** Reads and writes the periods of stations for a change (HIS-2). Writers hold the guards of the platform stations. */
import { changesOf, type MonthState, type Periods, periodsOf } from '../../domain/stations/edit-periods.ts';
import { FIRST_OWNER } from '../../domain/stations/periods.ts';
import type { ProjectCompany } from '../../domain/stations/station.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { CompanyChange, OwnerChange } from '../entities/station-history.ts';
import { payableValueOf } from '../ledger/worth.ts';
import { itsShownHouseholdIn } from '../lists/month-names.ts';
import { joinByPlatformStation } from '../lists/names.ts';
import { lockingOrderNo } from '../payments/locks/bill-locks.ts';
import { paidForMonth } from '../payments/results/paid-amounts.ts';
import { AS, alias, assign, insertInto, narrowed, outerAlias, pick, sql, valueById } from '../statement.ts';
import { keptByOrder } from './kept-months.ts';
import { listMappingsNamed, listStationsNamed, type NamedMapping, type StoredStation } from './named.ts';
import { listCompanyChanges, listOwnerChanges } from './periods.ts';

const owner = alias(OwnerChange);
const company = alias(CompanyChange);
const mapping = alias(StationMappingTable, 'm');
const difference = alias(IncomeDifference, 'd');
const bill = outerAlias(PartnerBill, 'b');

export interface MappingHistory extends NamedMapping {
  readonly platformStationId: string;
  readonly companies: Periods;
}

export interface StationHistory {
  readonly station: StoredStation;
  /** The last owner has the name that the newest mapping shows, or else the station's. */
  readonly owners: Periods;
  /** Oldest first. */
  readonly mappings: readonly MappingHistory[];
}

/** @returns by platform station; an unknown id has no entry */
export async function listHistories(
  db: Db,
  stationIds: readonly string[],
): Promise<Map<string, StationHistory>> {
  const stations = await listStationsNamed(db, [], stationIds);
  const ownerChanges = await listOwnerChanges(db, stationIds);
  const mappings: MappingHistory[] = [];
  const named = await listMappingsNamed(db, stationIds, []);
  for (const [partnerOrgId, ofPartner] of Map.groupBy(named, (one) => one.partnerOrgId)) {
    const ids = ofPartner.map((one) => one.platformStationId!);
    const stored = await listCompanyChanges(db, partnerOrgId, ids);
    for (const one of ofPartner) {
      const platformStationId = one.platformStationId!;
      const changes = (stored.get(platformStationId) ?? []).map(({ fromMonth, formerCompanyId }) => ({
        id: fromMonth,
        fromMonth,
        former: formerCompanyId,
      }));
      mappings.push({ ...one, platformStationId, companies: periodsOf(changes, one.projectCompanyId, '') });
    }
  }
  mappings.sort((one, other) => one.activeFromMonth.localeCompare(other.activeFromMonth));
  const mappingsOf = Map.groupBy(mappings, (one) => one.platformStationId);
  return new Map(
    stations.map((station) => {
      const own = mappingsOf.get(station.id) ?? [];
      const name = own.findLast((one) => one.householdName)?.householdName ?? station.householdName;
      const changes = (ownerChanges.get(station.id) ?? []).map((one) => ({ ...one, former: one.formerName }));
      return [station.id, { station, owners: periodsOf(changes, name, FIRST_OWNER), mappings: own }];
    }),
  );
}

const MONTH = {
  partner: difference.partnerOrgId,
  station: difference.stationId,
  month: difference.shareMonth,
  bill: difference.partnerBillId,
};
const PAID = paidForMonth(MONTH);
const STATE = sql`CASE WHEN ${PAID} > 0 AND ${PAID} >= COALESCE(${payableValueOf(bill)}, 0) THEN 'PAID'
  WHEN ${PAID} > 0 THEN IF(${lockingOrderNo(MONTH)} IS NULL, 'PARTLY_PAID', 'IN_ORDER')
  WHEN ${keptByOrder(sql`1`, MONTH)} IS NOT NULL THEN 'IN_ORDER' ELSE 'UNPAID' END`;

export type HistoryMonth = Awaited<ReturnType<typeof listMonthsOfStations>>[number];

/** The compared months of all partners, oldest first, with the household and the company that lists show. */
export async function listMonthsOfStations(db: Db, stationIds: readonly string[], fromMonth: string) {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(difference, 'partnerOrgId', 'projectCompanyId')}, ${difference.stationId.as('platformStationId')},
               ${difference.shareMonth.as('billYearMonth')},
               IF(${bill.id} IS NULL, ${difference.platformRent}, ${difference.partnerRent}) ${AS.text('rent')},
               ${narrowed<{ state: MonthState }>(sql`${STATE} ${AS.unknown('state')}`)},
               ${itsShownHouseholdIn(difference.shareMonth)} ${AS.textOrNull('householdName')}
          FROM ${mapping.by('idx_mapping_platform')}
          STRAIGHT_JOIN ${difference.by('uk_income_difference')}
             ON ${difference.partnerOrgId} = ${mapping.partnerOrgId} AND ${difference.stationId} = ${mapping.platformStationId}
          LEFT JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
          ${joinByPlatformStation(difference.partnerOrgId, difference.stationId)}
         WHERE ${mapping.platformStationId} IN (${stationIds}) AND ${difference.shareMonth} >= ${fromMonth}
         ORDER BY ${difference.shareMonth}, ${difference.partnerOrgId}`,
  );
}

export interface EditedPeriods {
  readonly platformStationId: string;
  readonly before: Periods;
  readonly after: Periods;
}

/** A change keeps its id, because payees and orders name the owner by it. The last name is not written here. */
export async function saveOwnerChanges(db: Db, edits: readonly EditedPeriods[]): Promise<void> {
  const added: { platformStationId: string; fromMonth: string; formerName: string | null }[] = [];
  for (const { platformStationId, before, after } of edits) {
    const stored = new Map(changesOf(before).map((one) => [one.id, one]));
    for (const { id, fromMonth, former: formerName } of changesOf(after)) {
      const old = stored.get(id);
      stored.delete(id);
      if (old === undefined) added.push({ platformStationId, fromMonth, formerName });
      else if (old.fromMonth !== fromMonth || old.former !== formerName)
        await db.changeExactly(
          1,
          'correcting a change of owner',
          sql`UPDATE ${owner} SET ${assign(owner, { fromMonth, formerName })} WHERE ${owner.id} = ${id}`,
        );
    }
    for (const id of stored.keys())
      await db.changeExactly(
        1,
        'taking back a change of owner',
        sql`DELETE FROM ${owner} WHERE ${owner.id} = ${id}`,
      );
  }
  if (added.length > 0)
    await db.changeExactly(added.length, 'recording changes of owner', insertInto(OwnerChange, added));
}

/** The last company is not written here. */
export async function saveCompanyChanges(
  db: Db,
  edits: readonly (EditedPeriods & { readonly partnerOrgId: string })[],
): Promise<void> {
  for (const { partnerOrgId, platformStationId, before } of edits.filter((one) => one.before.length > 1))
    await db.changeExactly(
      before.length - 1,
      'replacing changes of company',
      sql`DELETE FROM ${company}
           WHERE ${company.partnerOrgId} = ${partnerOrgId} AND ${company.platformStationId} = ${platformStationId}`,
    );
  const rows = edits.flatMap(({ partnerOrgId, platformStationId, after }) =>
    changesOf(after).map(({ fromMonth, former }) => ({
      partnerOrgId,
      platformStationId,
      fromMonth,
      formerCompanyId: former!,
    })),
  );
  if (rows.length > 0)
    await db.changeExactly(rows.length, 'recording changes of company', insertInto(CompanyChange, rows));
}

const IS_CHANGED = sql`${mapping.updateTime} = NOW(3), ${mapping.stateVersion} = ${mapping.stateVersion} + 1`;

/** The mappings then show the name of their station. */
export async function clearMappingNames(db: Db, stationIds: readonly string[]): Promise<void> {
  if (stationIds.length === 0) return;
  await db.change(sql`UPDATE ${mapping.by('idx_mapping_platform')} SET ${mapping.householdName} = NULL, ${IS_CHANGED}
    WHERE ${mapping.platformStationId} IN (${stationIds}) AND ${mapping.householdName} IS NOT NULL`);
}

export async function setMappingCompanies(
  db: Db,
  mappings: readonly { readonly id: string; readonly company: ProjectCompany }[],
): Promise<void> {
  if (mappings.length === 0) return;
  await db.changeExactly(
    mappings.length,
    'changing the companies of mappings',
    sql`UPDATE ${mapping.by('PRIMARY')}
      SET ${mapping.projectCompanyId} = ${valueById(mapping.id, mappings, (one) => one.company.id)},
          ${mapping.projectCompanyName} = ${valueById(mapping.id, mappings, (one) => one.company.name)}, ${IS_CHANGED}
      WHERE ${mapping.id} IN (${mappings.map(({ id }) => id)})`,
  );
}
