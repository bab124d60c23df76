import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { EarlierPayment } from '../entities/payment-result.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { payableValueOf } from '../ledger/worth.ts';
import { joinByPlatformStation, stationNames } from '../lists/names.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { AS, alias, type Columns, is, joined, outerAlias, pick, type Statement, sql } from '../statement.ts';

const bill = outerAlias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const earlier = alias(EarlierPayment, 'e');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');
const unmatched = alias(UnmatchedResult, 'u');

export async function listPartnersInOtherMonth(db: Db, month: string): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner} WHERE ${partner.cycleMonth} <> ${month}`,
  );
  return rows.map(({ partnerOrgId }) => partnerOrgId);
}

/** From now on the partner's stations are checked. Call it when one of its mappings gets a cycle. */
export async function beginCycles(db: Db, partnerOrgId: string, currentMonth: string): Promise<void> {
  await db.change(
    sql`UPDATE ${partner} SET ${partner.cycleMonth} = ${currentMonth}, ${partner.stateVersion} = ${partner.stateVersion} + 1
         WHERE ${partner.partnerOrgId} = ${partnerOrgId} AND ${partner.cycleMonth} IS NULL`,
  );
}

/** The partner's last month that is paid, is in an order, or has a payment that waits for a person. */
export async function findLastCommittedMonth(db: Db, partnerOrgId: string): Promise<string | null> {
  const lastOf = (table: Statement & Columns<'partnerOrgId'>, month: Statement, condition: Statement) =>
    sql`SELECT MAX(${month}) lastMonth FROM ${table} WHERE ${table.partnerOrgId} = ${partnerOrgId} AND ${condition}`;
  const months = [
    sql`(SELECT ${difference.shareMonth} lastMonth FROM ${difference.by('idx_difference_list')}
          WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.paidAmount} <> 0
          ORDER BY ${difference.shareMonth} DESC LIMIT 1)`,
    lastOf(lock, lock.billYearMonth, isLive(lock)),
    lastOf(earlier, earlier.billYearMonth, sql`${earlier.live} = 1`),
    lastOf(unmatched, unmatched.billYearMonth, is(unmatched.status, 'OPEN')),
  ];
  const { month } = await db.one(
    sql`SELECT MAX(lastMonth) ${AS.textOrNull('month')} FROM (${joined(months, ' UNION ALL ')}) months`,
  );
  return month;
}

/**
 * The stations with proposals before this month whose rent up to then is neither paid nor proposed, the largest amounts
 * first. Each row also has the number and the sum of all.
 */
export function listUnproposedRents(db: Db, partnerOrgId: string, beforeMonth: string, limit: number) {
  const asked = sql`IF(${bill.id} IS NULL OR ${bill.partnerQueryStatus} <=> 'UNQUALIFIED', 0, ${payableValueOf(bill)})`;
  return db.many(
    sql`SELECT withheld.partnerId ${AS.text('partnerOrgId')}, withheld.ourStationId ${AS.text('platformStationId')},
               ${stationNames}, withheld.amount ${AS.text('amount')},
               COUNT(*) OVER () ${AS.text('allStations')}, SUM(withheld.amount) OVER () ${AS.text('allAmount')}
          FROM (SELECT ${difference.partnerOrgId} partnerId, ${difference.stationId} ourStationId,
                       MAX(${mapping.openingBalance}) + SUM(${difference.platformRent} - ${difference.partnerDeduction}
                         - IF(${bill.paymentBasis} <=> 'RENT', ${difference.partnerFreeze}, 0)
                         - GREATEST(${asked}, ${difference.paidAmount})) amount
                  FROM ${difference.by('uk_income_difference')}
                  STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')}
                     ON ${mapping.partnerOrgId} = ${difference.partnerOrgId}
                    AND ${mapping.platformStationId} = ${difference.stationId}
                  LEFT JOIN ${bill.by('PRIMARY')} ON ${bill.id} = ${difference.partnerBillId}
                 WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.shareMonth} < ${beforeMonth}
                   AND (SELECT ${partner.hasProposals} FROM ${partner} WHERE ${partner.partnerOrgId} = ${partnerOrgId}) = 1
                 GROUP BY ${difference.partnerOrgId}, ${difference.stationId}
                HAVING amount > 0 AND MAX(${bill.paymentBasis} <=> 'PROPOSAL') = 1) withheld
               ${joinByPlatformStation(sql`withheld.partnerId`, sql`withheld.ourStationId`)}
         ORDER BY withheld.amount DESC, withheld.ourStationId LIMIT ${limit}`,
  );
}

/** The cycle that applies to each of these platform stations. One without a mapping of the partner has no entry. */
export async function listCycles(db: Db, partnerOrgId: string, platformStationIds: readonly string[]) {
  const rows =
    platformStationIds.length === 0
      ? []
      : await db.many(
          sql`SELECT ${pick(mapping, 'platformStationId', 'paymentCycle')}, ${partner.paymentCycle.as('partnerCycle')}
          FROM ${mapping.by('uk_mapping_partner_platform')}
          JOIN ${partner} ON ${partner.partnerOrgId} = ${mapping.partnerOrgId}
         WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} IN (${platformStationIds})`,
        );
  return new Map(rows.map((row) => [row.platformStationId, row.paymentCycle ?? row.partnerCycle]));
}
