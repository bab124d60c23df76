/** The month that the console shows if nobody has chosen one. */
import { addMonths, shanghaiMonth } from '../../domain/month.ts';
import { readMonthTimeMs } from '../clock.ts';
import type { Db } from '../db.ts';
import { PartnerBill } from '../entities/income.ts';
import { AS, alias, sql } from '../statement.ts';

const b = alias(PartnerBill, 'b');

/** The latest past month for which any partner has sent bills. Without such bills, the month before the current one. */
export async function findDefaultMonth(db: Db): Promise<string> {
  const lastEnded = addMonths(shanghaiMonth(await readMonthTimeMs(db)), -1);
  return (await findLatestBillMonth(db, lastEnded)) ?? lastEnded;
}

/** The latest month, not after `upTo`, for which any partner has sent bills. */
export async function findLatestBillMonth(db: Db, upTo: string): Promise<string | null> {
  const { month } = await db.one(
    sql`SELECT MAX(${b.billYearMonth}) ${AS.textOrNull('month')} FROM ${b.by('idx_partner_bill_list')}
           WHERE ${b.billYearMonth} <= ${upTo}`,
  );
  return month;
}
