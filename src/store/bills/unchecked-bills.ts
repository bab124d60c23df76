/** Finds bills with a deduction but without a pre-rent check, although the work of their own push is over (ACC-16). */
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PartnerTable } from '../entities/partner.ts';
import { PushedRowPlace } from '../entities/push.ts';
import { inRange, type KeyRange } from '../invariants/key-ranges.ts';
import { NOT_REFRESHED, placeOfBill } from '../invariants/work-under-way.ts';
import { placesNamed } from '../pushes/place-lists.ts';
import type { Sql } from '../sql.ts';
import { alias, pick, typed } from '../statement.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const p = alias(PartnerTable, 'p');
const w = alias(PushedRowPlace, 'w');

/**
 * True if the push that wrote bill `b` will not refresh it any more; `w` is the place of its row. If that refresh
 * failed or was cancelled, a later verification has refreshed the bill.
 */
export const OWN_REFRESH_OVER = `(${w.place} IS NULL OR ${w.place} NOT IN (${NOT_REFRESHED})
  OR (${b.partnerQueryStatus} = 'VERIFIED'
      AND ${w.place} NOT IN (${placesNamed(['DIFF_PENDING', 'ACCOUNT_PENDING'])})))`;

/** The partners with payments enabled that have such bills among these differences. */
export async function listPartnersWithUncheckedBills(sql: Sql, range: KeyRange): Promise<string[]> {
  const where = inRange([d.id], range);
  const rows = await sql.many(
    typed`SELECT DISTINCT ${pick(d, 'partnerOrgId')}
       FROM ${d} FORCE INDEX (PRIMARY)
       STRAIGHT_JOIN ${p} ON ${p.partnerOrgId} = ${d.partnerOrgId} AND ${p.paymentFlow} = 'ENABLED'
       JOIN ${b} ON ${b.id} = ${d.partnerBillId}
       LEFT JOIN ${placeOfBill(b, w)}
      WHERE ${where.sql} AND ${d.preRentCheckResult} IS NULL AND ${d.partnerDeduction} > 0
        AND ${OWN_REFRESH_OVER}
      ORDER BY ${d.partnerOrgId}`,
    where.values,
  );
  return rows.map((row) => row.partnerOrgId);
}
