/**
 * Inspection rule. Each project company has a summary for each month, with the numbers and rents of its differences.
 */
import type { DifferenceStatus } from '../../../domain/ledger/difference.ts';
import { IncomeDifference, ProjectIncomeDifference } from '../../../store/entities/difference.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inMonths, inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { PROJECT_COMPANIES } from '../../../store/inspection/scan-keys.ts';
import {
  AS,
  alias,
  type Column,
  is,
  joined,
  pick,
  picked,
  type Statement,
  sql,
} from '../../../store/statement.ts';
import { ADVICE_TO_REPORT, type InvariantRule } from '../rule.ts';

const differences = alias(IncomeDifference);
const summaries = alias(ProjectIncomeDifference);
/** The outer subquery: the deviations of each company and month. `picked` only gives typed names to its columns. */
const t = picked(IncomeDifference, 't');
/** The inner subquery: the computed totals, and the stored ones with a minus sign. */
const u = picked(IncomeDifference, 'u');

export const summaryTotals: InvariantRule = {
  code: 'SUMMARY_TOTALS',
  targetType: 'PROJECT_MONTH',
  onlyAtNight: true,
  shortName: { en: 'Wrong monthly sums of differences', zh: '差异月度汇总有误' },
  title: { en: 'A monthly summary is the sum of its differences', zh: '月度汇总等于其差异之和' },
  looksFor: {
    en: 'Months of a project company whose numbers or rents do not match their differences',
    zh: '数量或租金与差异合计不符的项目公司账期',
  },
  why: {
    en: 'The summary is only updated step by step, so an error in it remains',
    zh: '汇总逐笔更新，不会重新计算，因此错误会一直存在',
  },
  whatToDo: {
    en: 'Report it as a software error, with the months; the finding shows the error of each column',
    zh: '连同账期作为程序错误上报；发现中列出了各列的差额',
  },
  inConsole: {
    problem: {
      en: 'Monthly totals of a project company differ from its differences',
      zh: '项目公司的月度汇总与差异不符',
    },
    advice: ADVICE_TO_REPORT,
  },
  find: (reader) => findInRanges(reader, PROJECT_COMPANIES, listWrongSummaries),
};

const countWithStatus = (name: DifferenceStatus) => sql`COALESCE(SUM(${is(differences.status, name)}), 0)`;
/**
 * Each total of a monthly summary, how it is computed from the differences (DIF-9), and the name under which a finding
 * stores how much the summary is too low.
 */
const TOTALS: readonly (readonly [stored: Column<unknown>, computed: Statement, name: Statement])[] = [
  [summaries.differenceCount, sql`COUNT(*)`, sql`difference_count_missing`],
  [summaries.matchedCount, countWithStatus('MATCHED'), sql`matched_count_missing`],
  [summaries.mismatchedCount, countWithStatus('MISMATCHED'), sql`mismatched_count_missing`],
  [summaries.partnerOnlyCount, countWithStatus('PARTNER_ONLY'), sql`partner_only_count_missing`],
  [summaries.platformOnlyCount, countWithStatus('PLATFORM_ONLY'), sql`platform_only_count_missing`],
  [summaries.partnerRent, sql`SUM(${differences.partnerRent})`, sql`partner_rent_missing`],
  [summaries.platformRent, sql`SUM(${differences.platformRent})`, sql`platform_rent_missing`],
  [summaries.diffRent, sql`SUM(${differences.diffRent})`, sql`diff_rent_missing`],
];
const NAMES = TOTALS.map(([, , name]) => name);

/**
 * Summaries that are not the sums of their differences, and differences without a summary. The statement subtracts each
 * summary from the sums of its differences; the result must be 0. It uses UNION ALL and SUM instead of a join, so
 * that a month is also found if one of the two sides is missing. `shareMonth` is the bill month.
 */
function listWrongSummaries(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const ofDifferences = sql`${inRange([differences.projectCompanyId], range)} AND ${inMonths(differences.shareMonth, range)}`;
  const ofSummaries = sql`${inRange([summaries.projectCompanyId], range)} AND ${inMonths(summaries.shareMonth, range)}`;
  const computedTotals = TOTALS.map(([, computed, name]) => sql`${computed} ${name}`);
  const negatedSummary = TOTALS.map(([stored]) => sql`-${stored}`);
  const deviations = NAMES.map((name) => sql`SUM(u.${name}) ${name}`);
  const deviates = NAMES.map((name) => sql`${name} <> 0`);
  return reader.many<FoundRow>(
    sql`SELECT CONCAT(${t.projectCompanyId}, '/', ${t.shareMonth}) ${AS.text('targetId')}, ${TOTAL_COUNT},
            ${t.projectCompanyId},
            ${t.shareMonth} billYearMonth, ${joined(NAMES, ', ')}
       FROM (SELECT ${u.projectCompanyId}, ${u.shareMonth}, ${joined(deviations, ', ')} FROM (
               SELECT ${pick(differences, 'projectCompanyId', 'shareMonth')}, ${joined(computedTotals, ', ')}
               FROM ${differences.by('idx_difference_project')} WHERE ${ofDifferences} GROUP BY ${differences.projectCompanyId}, ${differences.shareMonth}
                UNION ALL
               SELECT ${summaries.projectCompanyId}, ${summaries.shareMonth},
                      ${joined(negatedSummary, ', ')} FROM ${summaries} WHERE ${ofSummaries}) u
              GROUP BY ${u.projectCompanyId}, ${u.shareMonth}) t
      WHERE ${joined(deviates, ' OR ')}
      ORDER BY ${t.projectCompanyId}, ${t.shareMonth} ${FINDINGS_LIMIT}`,
  );
}
