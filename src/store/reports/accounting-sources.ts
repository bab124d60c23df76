/** Reads the payment journal's sums for the accounting summary, and finds the stations whose whole books it needs. */
import { addMonths } from '../../domain/month.ts';
import { isInMonth } from '../bank/lines.ts';
import type { Db } from '../db.ts';
import { JournalLine } from '../entities/bank.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount } from '../entities/income.ts';
import { SettlementEntry } from '../entities/overpayment.ts';
import { OwnerDecision } from '../entities/owed.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { OrderBill } from '../entities/payment.ts';
import { DoublePaymentApproval } from '../entities/payment-result.ts';
import { MappingCompany } from '../entities/station-history.ts';
import { AS, alias, is, pick, picked, type Statement, sql } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const decision = alias(OwnerDecision, 'decision');
const difference = alias(IncomeDifference, 'd');
const entry = alias(SettlementEntry, 'w');
const journal = alias(JournalLine, 'j');
const mapping = alias(StationMappingTable, 'm');
const moved = alias(MappingCompany, 'moved');
const ordered = alias(OrderBill, 'o');
const partner = alias(PartnerTable, 'p');
const second = alias(DoublePaymentApproval, 'second_payment');
const shared = picked(StationMappingTable, 'shared');

/** Later than every month. */
const LAST_MONTH = '9999-12';

/** Older bills are taken to pay no month of the range. Otherwise a moved station would be read whole for ever. */
const PREPAID_MONTHS_MAX = 12;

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

/** The stations whose months cannot be added up one by one. */
export async function listStationsToReadWhole(db: Db, months: MonthRange): Promise<string[]> {
  const rows = [
    ...(await listDoubleMonths(db, months)),
    ...(await listSharedByCompanies(db, months)),
    ...(await listPaidOfSelfPayingPartners(db)),
  ];
  return [...new Set(rows.map(({ stationId }) => stationId))];
}

/** One of the months has bills under two partners. */
function listDoubleMonths(db: Db, months: MonthRange) {
  return db.many(
    sql`SELECT DISTINCT ${pick(difference, 'stationId')}
          FROM (SELECT ${pick(mapping, 'platformStationId')} FROM ${mapping.by('idx_mapping_platform')}
                 GROUP BY ${mapping.platformStationId} HAVING COUNT(*) > 1) shared
          STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')} ON ${mapping.platformStationId} = ${shared.platformStationId}
          STRAIGHT_JOIN ${differencesOfMapping(months)}
         GROUP BY ${difference.stationId}, ${difference.shareMonth} HAVING COUNT(*) > 1`,
  );
}

/**
 * A proposal or an upward adjustment may pay a month of another project company, and that month then follows the money.
 * Only the allocation can tell, so these are all stations that may have such a bill and have had several companies.
 */
function listSharedByCompanies(db: Db, [from]: MonthRange) {
  const hasDecision = sql`EXISTS (SELECT 1 FROM ${decision.by('idx_owner_decision_station')}
    WHERE ${decision.platformStationId} = ${shared.platformStationId})`;
  return db.many(
    sql`SELECT ${pick(difference, 'stationId')}
          FROM (SELECT ${pick(moved, 'platformStationId')} FROM ${moved}
                UNION SELECT ${mapping.platformStationId} FROM ${mapping.by('idx_mapping_platform')}
                       GROUP BY ${mapping.platformStationId} HAVING COUNT(*) > 1) shared
          STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')} ON ${mapping.platformStationId} = ${shared.platformStationId}
          STRAIGHT_JOIN ${partner} ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
          STRAIGHT_JOIN ${differencesOfMapping([addMonths(from, -PREPAID_MONTHS_MAX), LAST_MONTH])}
         GROUP BY ${difference.stationId}
        HAVING MAX(${partner.hasProposals} = 1 OR ${hasDecision})
           AND (COUNT(DISTINCT ${difference.projectCompanyId}) > 1 OR MAX(${difference.projectCompanyId} <> ${mapping.projectCompanyId}))`,
  );
}

/** We have paid or ordered some rent, although the partner now pays its households itself. */
function listPaidOfSelfPayingPartners(db: Db) {
  return db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')} FROM ${partner}
          STRAIGHT_JOIN ${account.by('uk_partner_account')} ON ${account.partnerOrgId} = ${partner.partnerOrgId}
          STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
             ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
         WHERE ${is(partner.paymentFlow, 'DISABLED')} AND ${mapping.platformStationId} IS NOT NULL
           AND (${account.totalPaid} > 0 OR (SELECT 1 FROM ${ordered.by('idx_order_bill_station')}
                 WHERE ${ordered.platformStationId} = ${mapping.platformStationId} LIMIT 1) IS NOT NULL)`,
  );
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
