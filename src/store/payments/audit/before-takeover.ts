/** Finds the later bills that may pay rent from before a takeover (FLW-3). */
import { IncomeDifference } from '../../entities/difference.ts';
import { alias, sql } from '../../statement.ts';
import { auditedBill as bill, type Finder, forLargerProposals, isUnpaidSince, proposal } from './finder.ts';

const books = alias(IncomeDifference, 'd');

/** The first payment after the takeover may claim the earlier rent, and so may any upward adjustment. */
export function largerAfterTakeover(month: string, time: string): Finder {
  const unpaid = sql`(SELECT SUM(${books.platformRent} - ${books.platformDeduction} - ${books.paidAmount})
    FROM ${books.by('uk_income_difference')} WHERE ${books.partnerOrgId} = ${bill.partnerOrgId}
     AND ${books.stationId} = ${bill.platformStationId} AND ${books.shareMonth} < ${month})`;
  return forLargerProposals({
    reason: 'BEFORE_TAKEOVER',
    cause: 'ABOVE_OWN_MONTH',
    fact: sql`${month}`,
    subject: sql`${month}`,
    now: unpaid,
    joins: sql`AND (${proposal.raisedTo} IS NOT NULL OR ${isUnpaidSince(sql`${time}`)}) AND ${unpaid} > 0`,
  });
}
