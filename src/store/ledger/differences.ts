/**
 * Statements on differences (`fi_monthly_income_difference`), and on their monthly summaries for each project company
 * (`fi_project_income_difference`). A difference compares the partner's bill with our own; its key is the partner, the
 * platform station (`stationId`) and the bill month (`shareMonth`).
 *
 * New differences are inserted at once, because their ids are needed. Updates may stay in the transaction's memory
 * (`CHANGED_DIFFERENCES`), so that the payable amounts can be added before the row is written. They are written before
 * the next statement on the table outside of `withDeferred`, at the latest before the commit.
 */

import type { DifferenceStatus, SideAmounts } from '../../domain/ledger/difference.ts';
import { differenceKey, faultOfReadBack } from '../../domain/ledger/read-back.ts';
import type { summaryMoves } from '../../domain/ledger/summary-moves.ts';
import { assert, TaskFailure } from '../../errors/errors.ts';
import type { Db, DeferredKind } from '../db.ts';
import { IncomeDifference, ProjectIncomeDifference } from '../entities/difference.ts';
import {
  alias,
  insertInto,
  joined,
  type Picked,
  pick,
  type RowOf,
  type SqlValue,
  type Statement,
  sql,
} from '../statement.ts';
import { noteChangedMonths } from '../tasks/guards.ts';

const difference = alias(IncomeDifference);
const summary = alias(ProjectIncomeDifference);

export interface DifferenceRow
  extends Picked<
    typeof difference,
    | 'partnerOrgId'
    | 'stationId'
    | 'shareMonth'
    | 'projectCompanyId'
    | 'partnerBillId'
    | 'platformBillId'
    | 'partnerAccountId'
    | 'platformAccountId'
    | 'acceptNo'
    | 'dataVersion'
  > {
  readonly partner: SideAmounts;
  readonly platform: SideAmounts;
  readonly difference: SideAmounts;
  readonly status: DifferenceStatus;
  readonly bothSidesReady: boolean;
  /** The verification status of the partner's bill; null without such a bill. */
  readonly partnerQueryStatus: string | null;
}

const amountColumnsOf = (side: 'partner' | 'platform' | 'diff') => [
  difference[`${side}Settlement`],
  difference[`${side}Rent`],
  difference[`${side}PreRent`],
  difference[`${side}Freeze`],
  difference[`${side}Deduction`],
];
const KEY = [difference.partnerOrgId, difference.stationId, difference.shareMonth];
const VALUE_COLUMNS = [
  difference.projectCompanyId,
  difference.partnerBillId,
  difference.platformBillId,
  difference.partnerAccountId,
  difference.platformAccountId,
  ...amountColumnsOf('partner'),
  ...amountColumnsOf('platform'),
  ...amountColumnsOf('diff'),
  difference.status,
  difference.bothSidesReady,
  difference.partnerQueryStatus,
  difference.acceptNo,
  difference.dataVersion,
];

/** In the order of `KEY` and `VALUE_COLUMNS`. */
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

/** All values that one statement writes to a difference. */
export interface DifferenceWrite {
  /** Null for a new difference. */
  readonly id: string | null;
  readonly row: DifferenceRow;
  readonly preRentCheck: { readonly result: string | null; readonly reason: string | null };
  /** Given if the account was refreshed before the difference is written. */
  readonly payment?: Picked<typeof difference, 'paymentStatus' | 'paidAmount' | 'currentPayable'>;
}

/** Existing differences, by id. If the same transaction refreshes their accounts, each is updated only once (ENG-20). */
export const CHANGED_DIFFERENCES: DeferredKind<DifferenceWrite> = {
  changes: [difference],
  async write(db, writes) {
    // Writes with and without `payment` have different columns, so each group gets its own statement.
    for (const group of Map.groupBy(writes, ({ payment }) => payment === undefined).values())
      await upsertAndReadBack(db, group);
  },
};

const NO_CHECK = { result: null, reason: null };

/**
 * Inserts or updates differences of one partner (DIF-7, DIF-8). The rows must be sorted by key, and the caller holds
 * their stations' guards. The result of a pre-rent check belongs to one push and is cleared by the next (ACC-16).
 * Updates may be deferred. Each row is read back and checked when it is written.
 * @returns the differences that existed before, and all differences with their new values
 */
export function saveDifferences(
  db: Db,
  rows: readonly DifferenceRow[],
): Promise<{ before: StoredDifference[]; after: StoredDifference[] }> {
  return db.withDeferred(CHANGED_DIFFERENCES, async (changed) => {
    await noteChangedMonths(db, rows);
    const before = await listStored(db, rows);
    const storedOf = new Map(before.map((row) => [differenceKey(row), row]));
    const newRows = rows.filter((row) => !storedOf.has(differenceKey(row)));
    const after = await upsertAndReadBack(
      db,
      newRows.map((row) => ({ id: null, row, preRentCheck: NO_CHECK })),
    );
    for (const row of rows) {
      const stored = storedOf.get(differenceKey(row));
      if (stored === undefined) continue;
      const { id, acceptNo, preRentCheckResult: result, preRentCheckReason: reason } = stored;
      assert(!changed.has(id), `a request names station-month ${differenceKey(row)} twice`);
      // An equal `acceptNo` means that the same push is compared again, so its check stays valid.
      changed.set(id, { id, row, preRentCheck: acceptNo === row.acceptNo ? { result, reason } : NO_CHECK });
      after.push({
        ...row,
        id,
        partnerRent: row.partner.rent,
        platformRent: row.platform.rent,
        diffRent: row.difference.rent,
      });
    }
    return { before, after };
  });
}

/** True if the upsert brings the values that are already stored. `<=>` also counts two NULLs as equal. */
const UNCHANGED = joined(
  VALUE_COLUMNS.map((column) => sql`${column} <=> VALUES(${column})`),
  ' AND ',
);

/**
 * Rows that exist are given with their ids. Otherwise the database would insert each row, find its key taken, and
 * remove it again before it updates the existing one.
 *
 * A snapshot is outdated if its `financial_version` is lower than that of its difference. The version grows only if a
 * compared value changes, because a repeated comparison is not followed by a new snapshot (DEC-15). MySQL assigns from
 * left to right, so this column comes first, while the others still have their old values.
 *
 * @param writes either all have `payment`, or none
 */
async function upsertAndReadBack(db: Db, writes: readonly DifferenceWrite[]): Promise<StoredDifference[]> {
  if (writes.length === 0) return [];
  const columns: Statement[] = [
    ...VALUE_COLUMNS,
    difference.preRentCheckResult,
    difference.preRentCheckReason,
  ];
  if (writes[0]!.payment !== undefined)
    columns.push(difference.paymentStatus, difference.paidAmount, difference.currentPayable);
  const tuples = writes.map(({ id, row, preRentCheck, payment }) => [
    id,
    ...valuesOf(row),
    preRentCheck.result,
    preRentCheck.reason,
    ...(payment === undefined ? [] : [payment.paymentStatus, payment.paidAmount, payment.currentPayable]),
  ]);
  const overwritten = columns.map((column) => sql`${column} = VALUES(${column})`);
  await db.change(
    sql`INSERT INTO ${difference} (${joined([difference.id, ...KEY, ...columns], ', ')}) VALUES ${tuples}
     ON DUPLICATE KEY UPDATE ${difference.financialVersion} = ${difference.financialVersion} + IF(${UNCHANGED}, 0, 1),
       ${joined(overwritten, ', ')}, ${difference.updateTime} = NOW(3)`,
  );
  const rows = writes.map(({ row }) => row);
  const found = await listStored(db, rows);
  checkReadBack(rows, found);
  return found;
}

/** If one difference is not as it was written, the whole request fails (DIF-8). */
function checkReadBack(rows: readonly DifferenceRow[], found: readonly StoredDifference[]): void {
  const fault = faultOfReadBack(rows, found);
  // These two faults cannot come from the data. They would be mistakes in the code or in the table's unique key.
  assert(fault?.code !== 'READ_TWICE', `difference ${fault?.key} was read back twice`);
  assert(fault?.code !== 'NAMED_TWICE', `a request names station-month ${fault?.key} twice`);
  if (fault !== null) throw new TaskFailure('DIFFERENCE_READ_BACK', { key: fault.key, code: fault.code });
}

/** A difference as it is stored. */
export interface StoredDifference extends RowOf<typeof STORED_COLUMNS> {
  readonly status: DifferenceStatus;
}

const STORED_COLUMNS = sql`${pick(difference, 'id', 'partnerOrgId', 'stationId', 'shareMonth', 'projectCompanyId')},
    ${pick(difference, 'partnerBillId', 'platformBillId', 'partnerAccountId', 'platformAccountId')},
    ${pick(difference, 'partnerRent', 'platformRent', 'diffRent', 'status')}`;
const STORED = sql`SELECT ${STORED_COLUMNS},
    ${pick(difference, 'acceptNo', 'preRentCheckResult', 'preRentCheckReason')}
  FROM ${difference.by('uk_income_difference')}`;

export function listDifferencesOfStations(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
): Promise<StoredDifference[]> {
  return db.many(
    sql`${STORED} WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} IN (${stationIds})`,
  );
}

/** The stored differences with the keys of these rows, which belong to one partner. */
async function listStored(db: Db, rows: readonly DifferenceRow[]) {
  if (rows.length === 0) return [];
  const stations = [...new Set(rows.map((row) => row.stationId))];
  const months = [...new Set(rows.map((row) => row.shareMonth))];
  const keys = new Set(rows.map(differenceKey));
  const found = await db.many<RowOf<typeof STORED> & StoredDifference>(sql`${STORED}
      WHERE ${difference.partnerOrgId} = ${rows[0]!.partnerOrgId} AND ${difference.stationId} IN (${stations})
        AND ${difference.shareMonth} IN (${months})`);
  // The statement finds every combination of these stations and months, which may be more than was asked for.
  return found.filter((row) => keys.has(differenceKey(row)));
}

/** Snapshots do not show the company, so the financial version stays. The caller must move the summaries (DIF-9). */
export async function setProjectCompany(
  db: Db,
  diffIds: readonly string[],
  projectCompanyId: string,
): Promise<void> {
  await db.changeExactly(
    diffIds.length,
    'moving differences to another project company',
    sql`UPDATE ${difference.by('PRIMARY')}
      SET ${difference.projectCompanyId} = ${projectCompanyId}, ${difference.updateTime} = NOW(3)
      WHERE ${difference.id} IN (${diffIds})`,
  );
}

/** Differences of a partner without payments must not show results of payment checks (DIF-6). */
export async function clearPaymentConclusions(db: Db, diffIds: readonly string[]): Promise<void> {
  if (diffIds.length === 0) return;
  await db.change(sql`UPDATE ${difference}
        SET ${difference.partnerQueryStatus} = NULL, ${difference.preRentCheckResult} = NULL,
            ${difference.preRentCheckReason} = NULL
      WHERE ${difference.id} IN (${diffIds})`);
}

/** How one comparison task changes a month's summary of a project company. Counts and amounts (CNY) may be negative. */
export type SummaryMove = ReturnType<typeof summaryMoves>[number];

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

const ADDED = SUMMED.map((column) => sql`${column} = ${column} + VALUES(${column})`);

/**
 * Adds the changes to the summaries in one statement (DIF-9). The moves must be in ascending order, and these row locks
 * must be the last ones that the transaction takes.
 */
export async function moveSummaries(db: Db, moves: readonly SummaryMove[]): Promise<void> {
  if (moves.length === 0) return;
  const rows = moves.map((move) => ({
    projectCompanyId: move.projectCompanyId,
    shareMonth: move.shareMonth,
    differenceCount: move.differences,
    matchedCount: move.matched,
    mismatchedCount: move.mismatched,
    partnerOnlyCount: move.partnerOnly,
    platformOnlyCount: move.platformOnly,
    partnerRent: move.partnerRent,
    platformRent: move.platformRent,
    diffRent: move.diffRent,
  }));
  await db.change(sql`${insertInto(ProjectIncomeDifference, rows)}
    ON DUPLICATE KEY UPDATE ${joined(ADDED, ', ')}, ${summary.updateTime} = NOW(3)`);
}
