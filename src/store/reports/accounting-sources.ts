/** Reads the payment journal's sums for the accounting summary, and finds the stations whose whole books it needs. */
import { isInMonth } from '../bank/lines.ts';
import type { Db } from '../db.ts';
import { JournalLine } from '../entities/bank.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { SettlementEntry } from '../entities/overpayment.ts';
import { OwnerDecision } from '../entities/owed.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { DoublePaymentApproval } from '../entities/payment-result.ts';
import { AS, alias, is, pick, picked, type Statement, sql } from '../statement.ts';

const decision = alias(OwnerDecision, 'decision');
const difference = alias(IncomeDifference, 'd');
const entry = alias(SettlementEntry, 'w');
const journal = alias(JournalLine, 'j');
const mapping = alias(StationMappingTable, 'm');
const second = alias(DoublePaymentApproval, 'second_payment');
const shared = picked(StationMappingTable, 'shared');

/** The first and the last month. */
export type MonthRange = readonly [from: string, to: string];

const isIn = (month: Statement, [from, to]: MonthRange) => sql`${month} BETWEEN ${from} AND ${to}`;
const differencesOfMapping = (months: MonthRange) => sql`${difference.by('uk_income_difference')}
  ON ${difference.partnerOrgId} = ${mapping.partnerOrgId} AND ${difference.stationId} = ${mapping.platformStationId}
  AND ${isIn(difference.shareMonth, months)}`;

export function sumJournalOfMonth(db: Db, month: string) {
  return db.many(
    sql`SELECT ${pick(journal, 'projectCompanyId', 'kind')}, SUM(${journal.amount}) ${AS.text('amount')}
          FROM ${journal.by('idx_journal_day')} WHERE ${isInMonth(journal.day, month)} GROUP BY 1, 2`,
  );
}

/** The stations at which one of the months has bills under two partners. */
export async function listStationsWithDoubleMonths(db: Db, months: MonthRange): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(difference, 'stationId')}
          FROM (SELECT ${pick(mapping, 'platformStationId')} FROM ${mapping.by('idx_mapping_platform')}
                 GROUP BY ${mapping.platformStationId} HAVING COUNT(*) > 1) shared
          STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')} ON ${mapping.platformStationId} = ${shared.platformStationId}
          STRAIGHT_JOIN ${differencesOfMapping(months)}
         GROUP BY ${difference.stationId}, ${difference.shareMonth} HAVING COUNT(*) > 1`,
  );
  return rows.map(({ stationId }) => stationId);
}

/** The stations that may have a waiver, a write-off or an approved second payment in these months. */
export async function listStationsWithDecisions(db: Db, months: MonthRange): Promise<string[]> {
  const decisions = await db.many(
    sql`SELECT ${pick(decision, 'platformStationId', 'parts')} FROM ${decision.by('idx_owner_decision_journaled')}
         WHERE ${is(decision.kind, ['GIVEN_UP', 'WRITTEN_OFF'])} AND ${is(decision.status, 'APPROVED')}`,
  );
  const ofBills = await db.many(
    sql`SELECT ${pick(entry, 'platformStationId')} FROM ${entry}
         WHERE ${entry.writtenOffChange} <> 0 AND ${isIn(entry.billYearMonth, months)}
        UNION SELECT ${second.platformStationId} FROM ${second} WHERE ${isIn(second.billYearMonth, months)}`,
  );
  const [from, to] = months;
  const inMonths = decisions.filter(({ parts }) => parts.some(({ month }) => from <= month && month <= to));
  return [...inMonths, ...ofBills].map(({ platformStationId }) => platformStationId);
}

/** The company under which each month of these stations is booked (HIS-3). */
export function listBookedCompanies(db: Db, stationIds: readonly string[], months: MonthRange) {
  return db.many(
    sql`SELECT ${pick(difference, 'stationId', 'partnerOrgId', 'projectCompanyId')}, ${difference.shareMonth.as('month')}
          FROM ${mapping.by('idx_mapping_platform')} STRAIGHT_JOIN ${differencesOfMapping(months)}
         WHERE ${mapping.platformStationId} IN (${stationIds})`,
  );
}
