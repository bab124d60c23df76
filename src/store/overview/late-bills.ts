/** The rule of `domain/overview/late-bills.ts`, as SQL conditions (INB-5). */
import { PAYMENT_CYCLES } from '../../domain/ledger/payment-terms.ts';
import { lastExpectedMonthOf } from '../../domain/overview/late-bills.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { AS, alias, type Columns, isNot, joined, type Statement, sql } from '../statement.ts';
import { isActiveIn } from '../stations/mapped-months.ts';

const mapping = alias(StationMappingTable, 'cycle_mapping');
const partner = alias(PartnerTable, 'cycle_partner');
const sameDifference = alias(IncomeDifference, 'cycle_difference');

/** The mapping's own payment cycle, or else its partner's. */
export function cycleOfMapping(of: Columns<'partnerOrgId' | 'paymentCycle'>): Statement {
  return sql`COALESCE(${of.paymentCycle},
    (SELECT ${partner.paymentCycle} FROM ${partner} WHERE ${partner.partnerOrgId} = ${of.partnerOrgId}))`;
}

export function isBillExpected(cycle: Statement, month: Statement | string, currentMonth: string): Statement {
  const cases = PAYMENT_CYCLES.map((one) => sql`WHEN ${one} THEN ${lastExpectedMonthOf(one, currentMonth)}`);
  return sql`${month} <= CASE ${cycle} ${joined(cases, ' ')} ELSE ${lastExpectedMonthOf(null, currentMonth)} END`;
}

/** The subquery reads the difference again, so that a list passes over the running month in its index alone. */
export function isBilledOrLate(difference: typeof sameDifference, currentMonth: string): Statement {
  const cycle = sql`(SELECT ${cycleOfMapping(mapping)} FROM ${sameDifference.by('PRIMARY')}
    STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_platform')} ON ${mapping.partnerOrgId} = ${sameDifference.partnerOrgId}
      AND ${mapping.platformStationId} = ${sameDifference.stationId}
    WHERE ${sameDifference.id} = ${difference.id})`;
  return sql`(${isNot(difference.status, 'PLATFORM_ONLY')}
    OR (${difference.shareMonth} < ${currentMonth} AND ${isBillExpected(cycle, difference.shareMonth, currentMonth)}))`;
}

/** Whether the month has stations, and the bills of all of them fall due later. */
export async function areAllBilledLater(db: Db, month: string, currentMonth: string): Promise<boolean> {
  const active = sql`SELECT 1 FROM ${mapping} WHERE ${isActiveIn(mapping, sql`${month}`)}`;
  const isExpected = isBillExpected(cycleOfMapping(mapping), month, currentMonth);
  const { areLater } = await db.one(
    sql`SELECT (EXISTS (${active}) AND NOT EXISTS (${active} AND ${isExpected})) ${AS.numeric('areLater')}`,
  );
  return Number(areLater) === 1;
}
