/**
 * The project company of a month stands in its difference. These statements find the mappings whose months may have
 * several companies, and tell which company each month must have (HIS-3, HIS-4).
 */
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { MappingCompany } from '../entities/station-history.ts';
import type { StoredDifference } from '../ledger/differences.ts';
import { ASKED, askedMonths, type PartnerMonth, paidForMonth } from '../payments/results/paid-amounts.ts';
import { AS, alias, type Columns, insertInto, type Picked, pick, type Statement, sql } from '../statement.ts';
import { keptByOrder, namesInOrder } from './kept-months.ts';
import { bookedCompanyIdOf, periodCompanyIdOf } from './periods.ts';

const mapping = alias(StationMappingTable, 'm');
const difference = alias(IncomeDifference, 'd');
const moved = alias(MappingCompany, 'moved');
const inserted = alias(MappingCompany);

export type MappedStation = Pick<PartnerMonth, 'partnerOrgId' | 'platformStationId'>;

const keyOf = ({ partnerOrgId, platformStationId }: MappedStation): string =>
  `${partnerOrgId}:${platformStationId}`;

/** Call this with the old and the new company, whenever a mapping or one of its periods gets another one. */
export async function noteCompanies(
  db: Db,
  companies: readonly Picked<typeof moved, 'platformStationId' | 'partnerOrgId' | 'projectCompanyId'>[],
): Promise<void> {
  if (companies.length === 0) return;
  const rows = companies.map(({ platformStationId, partnerOrgId, projectCompanyId }) => ({
    platformStationId,
    partnerOrgId,
    projectCompanyId,
  }));
  await db.change(
    sql`${insertInto(MappingCompany, rows)} ON DUPLICATE KEY UPDATE ${inserted.partnerOrgId} = ${inserted.partnerOrgId}`,
  );
}

/** Each company of the stations' mappings that have ever changed theirs. Normally there are none. */
export async function listMovedMappings(db: Db, stationIds: readonly string[]) {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(moved, 'partnerOrgId', 'platformStationId', 'projectCompanyId')} FROM ${moved.by('PRIMARY')}
         WHERE ${moved.platformStationId} IN (${stationIds})`,
  );
}

/** Those of the rows whose mapping has ever changed its company. Normally there are none. */
export async function filterMoved<Row extends MappedStation>(db: Db, rows: readonly Row[]): Promise<Row[]> {
  const found = await listMovedMappings(db, [...new Set(rows.map((row) => row.platformStationId))]);
  const keys = new Set(found.map(keyOf));
  return rows.filter((row) => keys.has(keyOf(row)));
}

/** Whether the mapping has ever changed its company. */
export function hasMoved(of: Columns<'partnerOrgId' | 'platformStationId'>): Statement {
  return sql`(SELECT COUNT(*) > 0 FROM ${moved.by('PRIMARY')}
    WHERE ${moved.platformStationId} = ${of.platformStationId} AND ${moved.partnerOrgId} = ${of.partnerOrgId})`;
}

/** The stations' months that stand under another company than that of their period. */
export async function listKeptCompanies(db: Pick<Db, 'many'>, stationIds: readonly string[]) {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(difference, 'stationId', 'partnerOrgId', 'projectCompanyId')}, ${difference.shareMonth.as('month')}
          FROM ${mapping.by('idx_mapping_platform')}
          STRAIGHT_JOIN ${difference.by('uk_income_difference')}
             ON ${difference.partnerOrgId} = ${mapping.partnerOrgId} AND ${difference.stationId} = ${mapping.platformStationId}
         WHERE ${mapping.platformStationId} IN (${stationIds})
           AND ${difference.projectCompanyId} <> ${periodCompanyIdOf(mapping, difference.shareMonth)}`,
  );
}

/** The mappings that have or had this company, with `hasMoved`: 1 if their months may have other companies. */
export function mappingsOfCompany(projectCompanyId: string): Statement {
  const columns = pick(mapping, 'partnerOrgId', 'partnerStationNo', 'platformStationId');
  const isOfMapping = sql`${moved.platformStationId} = ${mapping.platformStationId} AND ${moved.partnerOrgId} = ${mapping.partnerOrgId}`;
  return sql`SELECT ${columns}, ${hasMoved(mapping)} hasMoved
      FROM ${mapping.by('idx_mapping_company')} WHERE ${mapping.projectCompanyId} = ${projectCompanyId}
    UNION ALL SELECT ${columns}, 1 FROM ${moved.by('idx_mapping_company_company')}
      STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')} ON ${isOfMapping}
     WHERE ${moved.projectCompanyId} = ${projectCompanyId} AND ${mapping.projectCompanyId} <> ${projectCompanyId}`;
}

/** The company of each month, with the partner's station number. Months without a mapping are left out. */
export async function listCompaniesOfMonths(db: Db, months: readonly PartnerMonth[]) {
  if (months.length === 0) return [];
  return db.many(
    sql`SELECT ${ASKED.station} ${AS.text('stationId')}, ${ASKED.month} ${AS.text('shareMonth')},
               ${pick(mapping, 'partnerStationNo')}, ${bookedCompanyIdOf(mapping, ASKED.month)} ${AS.text('projectCompanyId')}
          FROM ${askedMonths(months)} STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')}
            ON ${mapping.partnerOrgId} = ${ASKED.partner} AND ${mapping.platformStationId} = ${ASKED.station}
         ORDER BY asked.position`,
  );
}

export interface PlacedDifference extends StoredDifference {
  /** The company that the month must have now. */
  readonly dueCompanyId: string;
}

const MONTH = {
  partner: difference.partnerOrgId,
  station: difference.stationId,
  month: difference.shareMonth,
  bill: difference.partnerBillId,
};

/** That of the order; or else, if the month was paid without an order, its present one; or else that of its period. */
const DUE_COMPANY = sql`COALESCE(
  ${keptByOrder(sql`COALESCE(${namesInOrder.projectCompanyId}, ${difference.projectCompanyId})`, MONTH)},
  IF(${paidForMonth(MONTH)} > 0, ${difference.projectCompanyId}, ${periodCompanyIdOf(mapping, difference.shareMonth)}))`;

/** @param months null: all */
export async function listPlacedDifferences(
  db: Db,
  stations: readonly MappedStation[],
  months: readonly string[] | null,
): Promise<PlacedDifference[]> {
  const placed: PlacedDifference[] = [];
  for (const [partnerOrgId, ofPartner] of Map.groupBy(stations, (one) => one.partnerOrgId)) {
    const rows = await db.many(
      sql`SELECT ${pick(difference, 'id', 'partnerOrgId', 'stationId', 'shareMonth', 'projectCompanyId', 'status')},
                 ${pick(difference, 'partnerBillId', 'platformBillId', 'partnerAccountId', 'platformAccountId')},
                 ${pick(difference, 'partnerRent', 'platformRent', 'diffRent')}, ${DUE_COMPANY} ${AS.text('dueCompanyId')}
            FROM ${mapping.by('uk_mapping_partner_platform')}
            STRAIGHT_JOIN ${difference.by('uk_income_difference')}
               ON ${difference.partnerOrgId} = ${mapping.partnerOrgId} AND ${difference.stationId} = ${mapping.platformStationId}
           WHERE ${mapping.partnerOrgId} = ${partnerOrgId}
             AND ${mapping.platformStationId} IN (${ofPartner.map((one) => one.platformStationId)})
             AND ${months === null ? sql`TRUE` : sql`${difference.shareMonth} IN (${months})`}`,
    );
    for (const row of rows) placed.push(row);
  }
  return placed;
}
