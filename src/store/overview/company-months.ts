/** The monthly summaries of project companies (DIF-9), and what is payable and paid of their differences (CON-15). */
import type { CompanyPayments } from '../../domain/overview/month-counts.ts';
import type { Db } from '../db.ts';
import { IncomeDifference, ProjectIncomeDifference } from '../entities/difference.ts';
import { ProjectCompanyTable } from '../entities/partner.ts';
import { AS, alias, outerAlias, pick, sql, where } from '../statement.ts';

const company = outerAlias(ProjectCompanyTable, 'c');
const difference = alias(IncomeDifference, 'd');
const summary = alias(ProjectIncomeDifference, 's');

/** Properties that are null do not filter. */
export interface CompanyMonthFilter {
  readonly projectCompanyId: string | null;
  readonly monthFrom: string | null;
  readonly monthTo: string | null;
}

export interface CompanyMonthPage {
  /** The last row of the previous page. */
  readonly after: { readonly month: string; readonly projectCompanyId: string } | null;
  readonly limit: number;
}

/** Newest month first, then by company. A summary whose stations have all moved to other companies is left out. */
export function listSummaries(db: Db, filter: CompanyMonthFilter, { after, limit }: CompanyMonthPage) {
  const { projectCompanyId, monthFrom, monthTo } = filter;
  const conditions = [
    sql`${summary.differenceCount} > 0`,
    projectCompanyId === null ? null : sql`${summary.projectCompanyId} = ${projectCompanyId}`,
    monthFrom === null ? null : sql`${summary.shareMonth} >= ${monthFrom}`,
    monthTo === null ? null : sql`${summary.shareMonth} <= ${monthTo}`,
    after === null
      ? null
      : sql`(${summary.shareMonth} < ${after.month}
          OR (${summary.shareMonth} = ${after.month} AND ${summary.projectCompanyId} > ${after.projectCompanyId}))`,
  ];
  return db.many(
    sql`SELECT ${pick(summary, 'projectCompanyId', 'differenceCount', 'matchedCount', 'mismatchedCount')},
               ${pick(summary, 'partnerOnlyCount', 'platformOnlyCount', 'partnerRent', 'platformRent', 'diffRent')},
               ${summary.shareMonth.as('billYearMonth')}, ${company.name.as('projectCompanyName')}
          FROM ${summary} LEFT JOIN ${company} ON ${company.id} = ${summary.projectCompanyId}
        ${where(conditions)} ORDER BY ${summary.shareMonth} DESC, ${summary.projectCompanyId} LIMIT ${limit}`,
  );
}

/** Reads each difference of these companies in the month. @param companyIds null for all companies */
export function sumCompanyPayments(
  db: Db,
  month: string,
  companyIds: readonly string[] | null,
): Promise<CompanyPayments[]> {
  const rows =
    companyIds === null
      ? sql`${difference.by('idx_difference_list')} WHERE`
      : sql`${difference.by('idx_difference_project')} WHERE ${difference.projectCompanyId} IN (${companyIds}) AND`;
  return db.many(
    sql`SELECT ${pick(difference, 'projectCompanyId')}, SUM(${difference.currentPayable}) ${AS.text('payable')},
               SUM(${difference.paidAmount}) ${AS.text('paid')}
          FROM ${rows} ${difference.shareMonth} = ${month} GROUP BY ${difference.projectCompanyId}`,
  );
}
