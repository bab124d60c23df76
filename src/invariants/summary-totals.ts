import { IncomeDifference, ProjectIncomeDifference } from '../store/entities/difference.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../store/invariants/found.ts';
import { inRange, type KeyRange } from '../store/invariants/key-ranges.ts';
import { PROJECT_COMPANIES } from '../store/invariants/scan-keys.ts';
import { walk } from '../store/invariants/walk.ts';
import { alias, type Column, pick, picked } from '../store/statement.ts';
import type { InvariantRule } from './rule.ts';

const differences = alias(IncomeDifference);
const summaries = alias(ProjectIncomeDifference);
const t = picked(IncomeDifference, 't');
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
  find: (reader) => walk(reader, PROJECT_COMPANIES, listWrongSummaries),
};

const countWithStatus = (name: string) => `COALESCE(SUM(${differences.status} = '${name}'), 0)`;
/** The columns of a monthly summary, and how each is computed from the differences (DIF-9). */
const SUMS: readonly (readonly [column: Column<unknown>, sum: string])[] = [
  [summaries.differenceCount, 'COUNT(*)'],
  [summaries.matchedCount, countWithStatus('MATCHED')],
  [summaries.mismatchedCount, countWithStatus('MISMATCHED')],
  [summaries.partnerOnlyCount, countWithStatus('PARTNER_ONLY')],
  [summaries.platformOnlyCount, countWithStatus('PLATFORM_ONLY')],
  [summaries.partnerRent, `SUM(${differences.partnerRent})`],
  [summaries.platformRent, `SUM(${differences.platformRent})`],
  [summaries.diffRent, `SUM(${differences.diffRent})`],
];
const COLUMNS = SUMS.map(([column]) => column);

/**
 * Summaries that are not the sums of their differences, and differences without a summary. The statement subtracts each
 * summary from the sums of its differences; the result must be 0.
 */
function listWrongSummaries(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const where = inRange([differences.projectCompanyId], range);
  const ledger = SUMS.map(([column, sum]) => `${sum} ${column}`).join(', ');
  const negatedSummary = COLUMNS.map((column) => `-${column}`).join(', ');
  const deviations = COLUMNS.map((column) => `SUM(u.${column}) ${column}`).join(', ');
  return reader.many<FoundRow>(
    `SELECT CONCAT(${t.projectCompanyId}, '/', ${t.shareMonth}) targetId, ${TOTAL_COUNT}, ${t.projectCompanyId},
            ${t.shareMonth} billYearMonth, ${COLUMNS.map((column) => `t.${column} ${column}_missing`).join(', ')}
       FROM (SELECT ${u.projectCompanyId}, ${u.shareMonth}, ${deviations} FROM (
               SELECT ${pick(differences, 'projectCompanyId', 'shareMonth')}, ${ledger} FROM ${differences}
                WHERE ${where.sql} GROUP BY ${differences.projectCompanyId}, ${differences.shareMonth}
                UNION ALL
               SELECT ${summaries.projectCompanyId}, ${summaries.shareMonth},
                      ${negatedSummary} FROM ${summaries} WHERE ${where.sql}) u
              GROUP BY ${u.projectCompanyId}, ${u.shareMonth}) t
      WHERE ${COLUMNS.map((column) => `t.${column} <> 0`).join(' OR ')}
      ORDER BY ${t.projectCompanyId}, ${t.shareMonth} ${FINDINGS_LIMIT}`,
    [...where.values, ...where.values],
  );
}
