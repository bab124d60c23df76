/** Stores the counted figures of months, and reads what decides whether they are counted again (CON-14). */
import {
  type CompanyPayments,
  type CountAge,
  type CountedMonth,
  type MonthFigures,
  monthsToCount,
} from '../../domain/overview/month-counts.ts';
import { readCurrentMonth } from '../clock.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { OperationAudit, StationGuard } from '../entities/engine.ts';
import { PartnerBill } from '../entities/income.ts';
import { MonthCount } from '../entities/month-count.ts';
import { StoredOpenItem } from '../entities/owed.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { Push } from '../entities/push.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, insertInto, is, pick, type Statement, sql } from '../statement.ts';
import { PERIOD_SECONDS } from '../tasks/guards.ts';

const audit = alias(OperationAudit);
const bill = alias(PartnerBill, 'b');
const counts = alias(MonthCount);
const difference = alias(IncomeDifference, 'd');
const guard = alias(StationGuard);
const mapping = alias(StationMappingTable);
const openItem = alias(StoredOpenItem, 'part');
const push = alias(Push);

const HAS_PRESENT_FORM = sql`JSON_CONTAINS_PATH(${counts.figures}, 'all', '$.reasons', '$.billed', '$.missingByCycle')`;

/** Newest first. */
export async function listMonthsToCount(db: Db, defaultMonth: string): Promise<string[]> {
  const withBills = await listMonths(db, bill.by('idx_partner_bill_list'), bill.billYearMonth);
  return monthsToCount(withBills, await listUnbilledMonths(db, withBills), defaultMonth);
}

/**
 * The past months that have owed rent, but no bill of any partner. No index of the open items has the month, so the
 * months with bills of ours are found first. Normally there is at most one, and the search ends at its first item.
 */
async function listUnbilledMonths(db: Db, withBills: readonly string[]): Promise<string[]> {
  const currentMonth = await readCurrentMonth(db);
  const candidates = (
    await listMonths(db, difference.by('idx_difference_list'), difference.shareMonth)
  ).filter((month) => month < currentMonth && !withBills.includes(month));
  if (candidates.length === 0) return [];
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(openItem, 'billYearMonth')} FROM ${openItem.by('idx_owed_part_sums')}
         WHERE ${is(openItem.reason, 'NO_BILL')} AND ${openItem.billYearMonth} IN (${candidates}) LIMIT ${candidates.length}`,
  );
  return rows.map(({ billYearMonth }) => billYearMonth);
}

/** Oldest first. Each month takes one look-up in the index; DISTINCT may read all its entries. */
async function listMonths(db: Db, index: Statement, month: Statement): Promise<string[]> {
  const months: string[] = [];
  for (;;) {
    const next = await db.maybeOne(
      sql`SELECT ${month} ${AS.text('month')} FROM ${index} WHERE ${month} > ${months.at(-1) ?? ''} ORDER BY ${month} LIMIT 1`,
    );
    if (next === null) return months;
    months.push(next.month);
  }
}

/** The number of station mappings, but at most `limit`. */
export async function countStationsUpTo(db: Db, limit: number): Promise<number> {
  // A count in SQL would copy the rows into a temporary table, and read them twice.
  return (await db.many(sql`SELECT 1 ${AS.numeric('one')} FROM ${mapping} LIMIT ${limit}`)).length;
}

export async function listCountedMonths(db: Db): Promise<CountedMonth[]> {
  const rows = await db.many<{ billYearMonth: string; countTime: string; figures: MonthFigures }>(
    sql`SELECT ${pick(counts, 'billYearMonth', 'countTime', 'figures')} FROM ${counts} WHERE ${HAS_PRESENT_FORM}`,
  );
  return rows.map(({ billYearMonth, countTime, figures }) => ({
    month: billYearMonth,
    asOf: isoInstant(countTime),
    figures,
  }));
}

export async function findCountedCompanies(db: Db, month: string) {
  const row = await db.maybeOne<{ countTime: string; companies: CompanyPayments[] }>(
    sql`SELECT ${pick(counts, 'countTime', 'companies')} FROM ${counts} WHERE ${counts.billYearMonth} = ${month}`,
  );
  return row && { asOf: isoInstant(row.countTime), companies: row.companies };
}

/** The key is the month. */
export async function readCountAges(db: Db): Promise<ReadonlyMap<string, CountAge>> {
  const rows = await db.many(
    sql`SELECT ${pick(counts, 'billYearMonth', 'durationMs')},
               TIMESTAMPDIFF(MICROSECOND, ${counts.countTime}, NOW(3)) DIV 1000 ${AS.text('ageMs')}
          FROM ${counts} WHERE ${HAS_PRESENT_FORM}`,
  );
  return new Map(rows.map((row) => [row.billYearMonth, { ...row, ageMs: Number(row.ageMs) }]));
}

/** The time since a station was last written, a push accepted, or a person has changed something. */
export async function readQuietMs(db: Db): Promise<number> {
  const seconds = (select: Statement) => sql`COALESCE((${select}), 0)`;
  const { quietSeconds } = await db.one(
    sql`SELECT UNIX_TIMESTAMP() - GREATEST(
          ${seconds(sql`SELECT MAX(${guard.lastPeriod}) * ${PERIOD_SECONDS} FROM ${guard}`)},
          ${seconds(sql`SELECT UNIX_TIMESTAMP(MAX(${audit.createTime})) FROM ${audit}`)},
          ${seconds(sql`SELECT UNIX_TIMESTAMP(${push.acceptedAt}) FROM ${push} ORDER BY ${push.pushId} DESC LIMIT 1`)}
        ) ${AS.text('quietSeconds')}`,
  );
  return Number(quietSeconds) * 1_000;
}

interface NewCount {
  readonly month: string;
  readonly figures: MonthFigures;
  readonly companies: readonly CompanyPayments[];
  readonly durationMs: number;
}

export async function saveCount(db: Db, { month, figures, companies, durationMs }: NewCount): Promise<void> {
  const row = {
    billYearMonth: month,
    figures: JSON.stringify(figures),
    companies: JSON.stringify(companies),
    countTime: sql`NOW(3) - INTERVAL ${durationMs * 1_000} MICROSECOND`,
    durationMs,
  };
  await db.change(
    sql`${insertInto(MonthCount, row)} ON DUPLICATE KEY UPDATE
          ${counts.figures} = VALUES(${counts.figures}), ${counts.companies} = VALUES(${counts.companies}),
          ${counts.countTime} = VALUES(${counts.countTime}), ${counts.durationMs} = VALUES(${counts.durationMs})`,
  );
}

/** Dates the stored figures of unchanged months forward. @param agoMs when they were found to be unchanged */
export async function confirmCounts(db: Db, months: readonly string[], agoMs: number): Promise<void> {
  if (months.length === 0) return;
  await db.change(
    sql`UPDATE ${counts} SET ${counts.countTime} = NOW(3) - INTERVAL ${Math.ceil(agoMs) * 1_000} MICROSECOND
         WHERE ${counts.billYearMonth} IN (${months})`,
  );
}

/** Records that the stored figures of these months are still right at this activity mark. */
export async function markCounts(db: Db, months: readonly string[], activityMark: string): Promise<void> {
  if (months.length === 0) return;
  await db.change(
    sql`UPDATE ${counts} SET ${counts.figures} = JSON_SET(${counts.figures}, '$.activityMark', ${activityMark})
         WHERE ${counts.billYearMonth} IN (${months})`,
  );
}
