/** Finds the bills that may pay rent from before a takeover, although their months were not due then (FLW-3). */
import type { Db } from '../../db.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { PartnerBill } from '../../entities/income.ts';
import { alias, pick, sql } from '../../statement.ts';
import { auditedBill as bill, type Finder, forLargerProposals, isUnpaidSince, proposal } from './finder.ts';

const books = alias(IncomeDifference, 'd');
const partnerBill = alias(PartnerBill, 'b');

/** @returns those of the partner's bills that first came before this time */
export async function listBilledBefore(
  db: Db,
  billIds: readonly string[],
  time: string,
): Promise<Set<string>> {
  const rows = await db.many(
    sql`SELECT ${pick(partnerBill, 'id')} FROM ${partnerBill.by('PRIMARY')}
         WHERE ${partnerBill.id} IN (${billIds}) AND ${partnerBill.createTime} < ${time}`,
  );
  return new Set(rows.map(({ id }) => id));
}

/** The first payment after the takeover may claim the earlier rent, and so may any upward adjustment. */
export function largerAfterTakeover(month: string, time: string, lastMonthBefore: string): Finder {
  const unpaid = sql`(SELECT SUM(${books.platformRent} - ${books.platformDeduction} - ${books.paidAmount})
    FROM ${books.by('uk_income_difference')} WHERE ${books.partnerOrgId} = ${bill.partnerOrgId}
     AND ${books.stationId} = ${bill.platformStationId} AND ${books.shareMonth} <= ${lastMonthBefore})`;
  return forLargerProposals({
    reason: 'BEFORE_TAKEOVER',
    cause: 'ABOVE_OWN_MONTH',
    fact: sql`${month}`,
    subject: sql`${month}`,
    now: unpaid,
    joins: sql`AND (${proposal.raisedTo} IS NOT NULL OR ${isUnpaidSince(sql`${time}`)}) AND ${unpaid} > 0`,
  });
}
