/** Tells from one index entry whether a partner has sent any bill for a month. */
import type { Db } from '../db.ts';
import { PartnerBill } from '../entities/income.ts';
import { alias, sql } from '../statement.ts';

const bill = alias(PartnerBill);

/**
 * A station's bills are found through its account. A new month has no bills yet, so asking this first saves reading
 * the account of every station. Deleted bills count.
 */
export async function hasBillsOfMonths(
  db: Db,
  partnerOrgId: string,
  months: readonly string[],
): Promise<boolean> {
  if (months.length === 0) return false;
  const found = await db.maybeOne(sql`SELECT 1 FROM ${bill.by('idx_partner_bill_list')}
      WHERE ${bill.billYearMonth} IN (${[...new Set(months)]}) AND ${bill.partnerOrgId} = ${partnerOrgId} LIMIT 1`);
  return found !== null;
}
