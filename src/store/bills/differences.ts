/** Statements on `fi_monthly_income_difference` and the monthly summary `fi_project_income_difference`. */
import type { DifferenceStatus, SideAmounts } from '../../domain/difference.ts';
import { IncomeDifference, ProjectIncomeDifference } from '../entities/difference.ts';
import type { Sql, SqlValue } from '../sql.ts';
import { alias, type Picked, pick, tableName, typed } from '../statement.ts';

const d = alias(IncomeDifference);
const summary = alias(ProjectIncomeDifference);

export interface DifferenceRow {
  readonly partnerOrgId: string;
  readonly stationId: string;
  readonly shareMonth: string;
  readonly projectCompanyId: string;
  readonly partnerBillId: string | null;
  readonly platformBillId: string | null;
  readonly partnerAccountId: string | null;
  readonly platformAccountId: string | null;
  readonly partner: SideAmounts;
  readonly platform: SideAmounts;
  readonly difference: SideAmounts;
  readonly status: DifferenceStatus;
  readonly bothSidesReady: boolean;
  readonly partnerQueryStatus: string | null;
  readonly acceptNo: string;
  readonly dataVersion: string;
}

const amountsOf = (side: 'partner' | 'platform' | 'diff') => [
  d[`${side}Settlement`],
  d[`${side}Rent`],
  d[`${side}PreRent`],
  d[`${side}Freeze`],
  d[`${side}Deduction`],
];
const KEY = [d.partnerOrgId, d.stationId, d.shareMonth];
const VALUE_COLUMNS = [
  d.projectCompanyId,
  d.partnerBillId,
  d.platformBillId,
  d.partnerAccountId,
  d.platformAccountId,
  ...amountsOf('partner'),
  ...amountsOf('platform'),
  ...amountsOf('diff'),
  d.status,
  d.bothSidesReady,
  d.partnerQueryStatus,
  d.acceptNo,
  d.dataVersion,
];

function valuesOf(row: DifferenceRow): SqlValue[] {
  const amounts = (side: SideAmounts) => [
    side.settlement,
    side.rent,
    side.preRent,
    side.freeze,
    side.deduction,
  ];
  return [
    row.partnerOrgId,
    row.stationId,
    row.shareMonth,
    row.projectCompanyId,
    row.partnerBillId,
    row.platformBillId,
    row.partnerAccountId,
    row.platformAccountId,
    ...amounts(row.partner),
    ...amounts(row.platform),
    ...amounts(row.difference),
    row.status,
    row.bothSidesReady ? 1 : 0,
    row.partnerQueryStatus,
    row.acceptNo,
    row.dataVersion,
  ];
}

const COLUMNS = [d.id, ...KEY, ...VALUE_COLUMNS];
const TUPLE = `(${COLUMNS.map(() => '?').join(', ')})`;
const UNCHANGED = VALUE_COLUMNS.map((column) => `${column} <=> VALUES(${column})`).join(' AND ');
const CLEAR_OLD_CHECK = [d.preRentCheckResult, d.preRentCheckReason].map(
  (column) => `${column} = IF(${d.acceptNo} = VALUES(${d.acceptNo}), ${column}, NULL)`,
);
const SET_VALUES = VALUE_COLUMNS.map((column) => `${column} = VALUES(${column})`);
const INSERT = `INSERT INTO ${tableName(IncomeDifference)} (${COLUMNS.join(', ')})`;
const OR_UPDATE = `ON DUPLICATE KEY UPDATE
  ${d.financialVersion} = ${d.financialVersion} + IF(${UNCHANGED}, 0, 1),
  ${CLEAR_OLD_CHECK.join(', ')}, ${SET_VALUES.join(', ')}, ${d.updateTime} = NOW(3)`;

/**
 * Inserts or updates differences by their key (DIF-7, DIF-8). The rows must be sorted by key.
 *
 * Rows that exist are given with their ids. Otherwise the database would insert each row, find its key taken, and
 * remove it again before it updates the existing one.
 *
 * `financial_version` grows only if a value changes. Otherwise the snapshots would stay behind it forever, because the
 * task that updates them has already run (DEC-15). MySQL assigns columns from left to right, so the comparisons come
 * first. The result of a pre-rent check belongs to one push and is cleared by the next (ACC-16).
 */
export async function upsertDifferences(
  sql: Sql,
  rows: readonly (DifferenceRow & { readonly id: string | null })[],
): Promise<void> {
  if (rows.length === 0) return;
  await sql.change(
    `${INSERT} VALUES ${rows.map(() => TUPLE).join(', ')} ${OR_UPDATE}`,
    rows.flatMap((row) => [row.id, ...valuesOf(row)]),
  );
}

/** A difference as it is stored. */
export interface StoredDifference
  extends Picked<
    typeof d,
    | 'id'
    | 'partnerOrgId'
    | 'stationId'
    | 'shareMonth'
    | 'projectCompanyId'
    | 'partnerBillId'
    | 'platformBillId'
    | 'partnerAccountId'
    | 'platformAccountId'
    | 'partnerRent'
    | 'platformRent'
    | 'diffRent'
  > {
  readonly status: DifferenceStatus;
}

const STORED = typed`SELECT ${pick(d, 'id', 'partnerOrgId', 'stationId', 'shareMonth', 'projectCompanyId')},
    ${pick(d, 'partnerBillId', 'platformBillId', 'partnerAccountId', 'platformAccountId')},
    ${pick(d, 'partnerRent', 'platformRent', 'diffRent', 'status')}
  FROM ${d}`;
const OF_MONTHS = typed`${STORED} WHERE ${d.partnerOrgId} = ? AND ${d.stationId} IN (?) AND ${d.shareMonth} IN (?)`;
const OF_STATION = typed`${STORED} WHERE ${d.partnerOrgId} = ? AND ${d.stationId} = ?`;

export async function listDifferences(
  sql: Sql,
  partnerOrgId: string,
  stationIds: readonly string[],
  months: readonly string[],
): Promise<StoredDifference[]> {
  if (stationIds.length === 0 || months.length === 0) return [];
  return sql.many<StoredDifference>(OF_MONTHS, [partnerOrgId, stationIds, months]);
}

export function listDifferencesOfStation(
  sql: Sql,
  partnerOrgId: string,
  stationId: string,
): Promise<StoredDifference[]> {
  return sql.many<StoredDifference>(OF_STATION, [partnerOrgId, stationId]);
}

const SET_PROJECT_COMPANY = `UPDATE ${d} SET ${d.projectCompanyId} = ?, ${d.updateTime} = NOW(3)
  WHERE ${d.partnerOrgId} = ? AND ${d.stationId} = ?`;

/** Snapshots do not show the company, so the financial version stays. The caller must move the summaries (DIF-9). */
export async function setProjectCompany(
  sql: Sql,
  partnerOrgId: string,
  stationId: string,
  projectCompanyId: string,
): Promise<void> {
  await sql.change(SET_PROJECT_COMPANY, [projectCompanyId, partnerOrgId, stationId]);
}

const CLEAR_CONCLUSIONS = `UPDATE ${d}
    SET ${d.partnerQueryStatus} = NULL, ${d.preRentCheckResult} = NULL, ${d.preRentCheckReason} = NULL
  WHERE ${d.id} IN (?)`;

/** Differences of a partner without payments must not show results of payment checks (DIF-6). */
export async function clearPaymentConclusions(sql: Sql, diffIds: readonly string[]): Promise<void> {
  if (diffIds.length === 0) return;
  await sql.change(CLEAR_CONCLUSIONS, [diffIds]);
}

/** How one comparison task changes a month's summary of a project company. Counts and amounts (CNY) may be negative. */
export interface SummaryMove {
  readonly projectCompanyId: string;
  readonly shareMonth: string;
  readonly differences: number;
  readonly matched: number;
  readonly mismatched: number;
  readonly partnerOnly: number;
  readonly platformOnly: number;
  readonly partnerRent: string;
  readonly platformRent: string;
  readonly diffRent: string;
}

const SUMMED = [
  summary.differenceCount,
  summary.matchedCount,
  summary.mismatchedCount,
  summary.partnerOnlyCount,
  summary.platformOnlyCount,
  summary.partnerRent,
  summary.platformRent,
  summary.diffRent,
];

const INSERT_SUMMARIES = `INSERT INTO ${tableName(ProjectIncomeDifference)}
  (${summary.projectCompanyId}, ${summary.shareMonth}, ${SUMMED.join(', ')})`;
const OR_ADD = `ON DUPLICATE KEY UPDATE
  ${SUMMED.map((column) => `${column} = ${column} + VALUES(${column})`).join(', ')},
  ${summary.updateTime} = NOW(3)`;

/**
 * Adds the changes to the summaries in one statement (DIF-9). The moves must be in ascending order, and these row locks
 * must be the last ones that the transaction takes.
 */
export async function moveSummaries(sql: Sql, moves: readonly SummaryMove[]): Promise<void> {
  if (moves.length === 0) return;
  await sql.change(
    `${INSERT_SUMMARIES} VALUES ${moves.map(() => '(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)').join(', ')} ${OR_ADD}`,
    moves.flatMap((move) => [
      move.projectCompanyId,
      move.shareMonth,
      move.differences,
      move.matched,
      move.mismatched,
      move.partnerOnly,
      move.platformOnly,
      move.partnerRent,
      move.platformRent,
      move.diffRent,
    ]),
  );
}
