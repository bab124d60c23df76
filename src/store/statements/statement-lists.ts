/** Reads monthly statements and their bills. Only the entries of the one month are read, however old the data is. */

import { FIGURES, type Figure, type Figures } from '../../domain/statements/figures.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { StatementEntry } from '../entities/monthly-statement.ts';
import { PartnerTable } from '../entities/partner.ts';
import { wanted } from '../ledger/bill-page.ts';
import { stationNamesIn } from '../lists/month-names.ts';
import { joinByPlatformStation } from '../lists/names.ts';
import { stationsOfSelection } from '../lists/of-stations.ts';
import { alias, joined, pick, picked, type Statement, sql, where } from '../statement.ts';
import { type EntryKey, isAfterKey, storedFigures } from './entries.ts';

const difference = alias(IncomeDifference, 'd');
const entry = alias(StatementEntry, 'e');
const partner = alias(PartnerTable, 'p');
const named = picked(StatementEntry);
const page = picked(StatementEntry, 'page');

export interface StatementScope {
  readonly month: string;
  /** Null: all. */
  readonly partnerOrgId: string | null;
  readonly projectCompanyId: string | null;
}

/** The key has the partner before the company, so a company's entries are looked up under each partner. */
async function conditionsOf(db: Db, { month, partnerOrgId, projectCompanyId }: StatementScope) {
  const partnerIds =
    partnerOrgId === null && projectCompanyId !== null
      ? (await db.many(sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner}`)).map(
          (row) => row.partnerOrgId,
        )
      : partnerOrgId;
  return [
    sql`${entry.bookedMonth} = ${month}`,
    partnerIds === null ? null : sql`${entry.partnerOrgId} IN (${partnerIds})`,
    projectCompanyId === null ? null : sql`${entry.projectCompanyId} = ${projectCompanyId}`,
  ];
}

const SUMS = joined(
  FIGURES.map((name) => sql`SUM(${entry[name]}) ${named[name]}`),
  ', ',
) as Statement<Record<Figure, string | null>>;

/** The sums of each partner under each project company. */
export async function sumEntries(db: Db, scope: StatementScope) {
  const rows = await db.many(
    sql`SELECT ${pick(entry, 'partnerOrgId', 'projectCompanyId')}, ${SUMS}
          FROM ${entry.by('PRIMARY')} ${where(await conditionsOf(db, scope))}
         GROUP BY ${entry.bookedMonth}, ${entry.partnerOrgId}, ${entry.projectCompanyId}`,
  );
  return rows.map((row) => ({
    partnerOrgId: row.partnerOrgId,
    projectCompanyId: row.projectCompanyId,
    figures: storedFigures(row),
  }));
}

export async function listPartnerNames(db: Db, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId', 'name')} FROM ${partner} WHERE ${partner.partnerOrgId} IN (${ids})`,
  );
  return new Map(rows.map(({ partnerOrgId, name }) => [partnerOrgId, name]));
}

export interface StatementBillFilter extends StatementScope {
  /** Only bills for which this figure is not 0. */
  readonly figure: Figure | null;
  readonly stationSelection: string | null;
}

function sourceOf(stationSelection: string | null): Statement {
  if (stationSelection === null) return entry.by('PRIMARY');
  return sql`${stationsOfSelection(stationSelection)}
    STRAIGHT_JOIN ${difference.by('uk_income_difference')}
       ON ${difference.partnerOrgId} = ${wanted.partnerOrgId} AND ${difference.stationId} = ${wanted.platformStationId}
    STRAIGHT_JOIN ${entry.by('idx_statement_entry_bill')} ON ${entry.diffId} = ${difference.id}`;
}

/** A bill that has moved to another company in this month has a row under each company. */
export async function listStatementBills(
  db: Db,
  filter: StatementBillFilter,
  { after, limit }: { readonly after: EntryKey | null; readonly limit: number },
) {
  const conditions = [
    ...(await conditionsOf(db, filter)),
    filter.figure && sql`${entry[filter.figure]} IS NOT NULL`,
    after && isAfterKey(entry, after),
  ];
  const rows = await db.many(
    sql`SELECT ${pick(page, 'partnerOrgId', 'projectCompanyId', 'diffId', ...FIGURES)}, ${stationNamesIn(difference.shareMonth)},
               ${pick(difference, 'partnerBillId')},
               ${difference.stationId.as('platformStationId')}, ${difference.shareMonth.as('billYearMonth')}
          FROM (SELECT ${pick(entry, 'partnerOrgId', 'projectCompanyId', 'diffId', ...FIGURES)}
                  FROM ${sourceOf(filter.stationSelection)} ${where(conditions)}
                 ORDER BY ${entry.partnerOrgId}, ${entry.projectCompanyId}, ${entry.diffId} LIMIT ${limit}) page
          STRAIGHT_JOIN ${difference.by('PRIMARY')} ON ${difference.id} = ${page.diffId}
          ${joinByPlatformStation(difference.partnerOrgId, difference.stationId)}
         ORDER BY ${page.partnerOrgId}, ${page.projectCompanyId}, ${page.diffId}`,
  );
  return rows.map((row): Omit<typeof row, Figure> & Figures => ({ ...row, ...storedFigures(row) }));
}
