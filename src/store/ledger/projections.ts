/**
 * Writes projections and the totals of accounts. A projection is the payment status, the paid and the payable amount of
 * a station's month. It is stored three times: in our bill, the partner's bill and their difference (ACC-7).
 *
 * To update many rows with one statement, their values are sent as a JSON array of arrays. `JSON_TABLE` turns it into
 * the table `v`; the first value of each row is its id.
 *
 * A transaction that runs several stages keeps two things in memory, so that it writes them only once: updates of
 * differences (`CHANGED_DIFFERENCES`), and the accounts whose totals are due (`OUTDATED_TOTALS`). `withDeferred` gives
 * access to them. They are written before another statement needs them, at the latest before the commit.
 */

import { compareIds } from '../../domain/ids.ts';
import { sumAccount } from '../../domain/ledger/account-sums.ts';
import type { PaymentStatus } from '../../domain/ledger/payment-status.ts';
import type { Db, DeferredKind } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { alias, type Columns, type Indexed, pick, type Statement, sql } from '../statement.ts';
import {
  type AccountSide,
  type AccountWithBills,
  carrySums,
  inGroups,
  listAccountsWithBills,
  SIDES,
} from './carried-sums.ts';
import { CHANGED_DIFFERENCES } from './differences.ts';

const platformAccount = alias(PlatformAccount, 'a');
const difference = alias(IncomeDifference, 't');

/** The payment status and amounts that a refresh has calculated for one station and month. */
export interface ProjectionToWrite {
  readonly diffId: string;
  readonly partnerBillId: string | null;
  readonly platformBillId: string | null;
  readonly paymentStatus: PaymentStatus;
  readonly paidAmount: string;
  readonly currentPayable: string;
  /**
   * The result of a check made in this refresh, for the push of the difference (ACC-8). If absent, the difference keeps
   * its earlier result.
   */
  readonly preRentCheck?: { readonly result: string; readonly reason: string | null } | undefined;
}

const JSON_COLUMNS = sql`id BIGINT UNSIGNED PATH '$[0]', paymentStatus VARCHAR(24) CHARACTER SET utf8mb4 PATH '$[1]',
  paidAmount DECIMAL(18, 2) PATH '$[2]', currentPayable DECIMAL(18, 2) PATH '$[3]'`;
const BILL_TABLES = { partnerBillId: alias(PartnerBill, 't'), platformBillId: alias(PlatformBill, 't') };

export interface WrittenProjections {
  /** False if all our own bills had their values already. */
  readonly changedOurBills: boolean;
}

/** Writes in the lock order: bills before differences, and each table by primary key (ENG-17). */
export async function writeProjections(
  db: Db,
  projections: readonly ProjectionToWrite[],
): Promise<WrittenProjections> {
  await updateBills(db, 'partnerBillId', projections);
  const changedOurBills = (await updateBills(db, 'platformBillId', projections)) > 0;
  // If the update of a difference is still in the transaction's memory, the projection is added there.
  await db.withDeferred(CHANGED_DIFFERENCES, async (deferred) => {
    await updateDifferences(
      db,
      projections.filter((projection) => !deferred.has(projection.diffId)),
    );
    for (const payment of projections) {
      const row = deferred.get(payment.diffId);
      if (row !== undefined)
        deferred.set(payment.diffId, {
          ...row,
          payment,
          preRentCheck: payment.preRentCheck ?? row.preRentCheck,
        });
    }
  });
  return { changedOurBills };
}

/** @returns the number of bills that were changed */
async function updateBills(
  db: Db,
  id: keyof typeof BILL_TABLES,
  projections: readonly ProjectionToWrite[],
): Promise<number> {
  const rows = sortById(projections.flatMap((projection) => valuesOf(projection[id], projection)));
  return rows.length === 0 ? 0 : db.change(billUpdateOf(BILL_TABLES[id], JSON.stringify(rows)));
}

async function updateDifferences(db: Db, projections: readonly ProjectionToWrite[]): Promise<void> {
  const differences = projections.flatMap((projection) =>
    valuesOf(projection.diffId, projection).map((values) => {
      const { preRentCheck: check } = projection;
      return [...values, check === undefined ? 0 : 1, check?.result ?? null, check?.reason ?? null];
    }),
  );
  if (differences.length === 0) return;
  const json = JSON.stringify(sortById(differences));
  // `checked` is 1 if the row brings a new pre-rent check, with its `result` and `reason`.
  await db.change(sql`UPDATE JSON_TABLE(${json}, '$[*]' COLUMNS (${JSON_COLUMNS}, checked INT PATH '$[4]',
                         result VARCHAR(8) PATH '$[5]', reason VARCHAR(255) PATH '$[6]')) v
       STRAIGHT_JOIN ${difference.by('PRIMARY')} ON ${difference.id} = v.id
        SET ${assignProjection(difference)},
            ${difference.preRentCheckResult} = IF(v.checked = 1, v.result, ${difference.preRentCheckResult}),
            ${difference.preRentCheckReason} = IF(v.checked = 1, v.reason, ${difference.preRentCheckReason})`);
}

type ProjectionColumns = Columns<'paymentStatus' | 'paidAmount' | 'currentPayable'>;

/** Most pushes leave these values as they are. The WHERE clause skips such bills. */
function billUpdateOf(bill: Indexed<never> & ProjectionColumns & Columns<'id'>, json: string): Statement {
  return sql`UPDATE JSON_TABLE(${json}, '$[*]' COLUMNS (${JSON_COLUMNS})) v
   STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = v.id
    SET ${assignProjection(bill)}
  WHERE ${bill.paymentStatus} <> v.paymentStatus COLLATE utf8mb4_bin OR ${bill.paidAmount} <> v.paidAmount
     OR ${bill.currentPayable} <> v.currentPayable`;
}

function assignProjection(row: ProjectionColumns): Statement {
  return sql`${row.paymentStatus} = v.paymentStatus, ${row.paidAmount} = v.paidAmount,
        ${row.currentPayable} = v.currentPayable`;
}

/** One row for `JSON_COLUMNS`, or none if the bill does not exist. */
function valuesOf(id: string | null, projection: ProjectionToWrite): (string | null)[][] {
  return id === null
    ? []
    : [[id, projection.paymentStatus, projection.paidAmount, projection.currentPayable]];
}

function sortById<Row extends readonly unknown[]>(rows: readonly Row[]): Row[] {
  return rows.toSorted((left, right) => compareIds(left[0] as string, right[0] as string));
}

/** Sums of an account's bills, in the order in which they are written. */
const SUMS = [
  'billCount',
  'rent',
  'preRent',
  'freeze',
  'deduction',
  'payable',
  'paid',
  'firstMonth',
  'lastMonth',
] as const;

/** As `currentMonth`: the account's current month and the rent of this month stay as they are. */
export const KEEP_CURRENT_MONTH = null;

/**
 * Recalculates an account's totals from its carried sums and its other bills (DEC-5, ACC-3, ACC-18, STA-15).
 * The fields of the current month follow `currentMonth` and never go back to an earlier month.
 *
 * The caller must hold the guards of the accounts' stations, so that no bill changes between the statements (ENG-16).
 * A single statement would lock every bill that it reads. In a small table the database also reads the bills of other
 * accounts, and transactions deadlocked.
 */
export async function recalculateAccounts(
  db: Db,
  side: AccountSide,
  accountIds: readonly string[],
  currentMonth: string | null,
): Promise<void> {
  if (accountIds.length === 0) return;
  await db.withDeferred(OUTDATED_TOTALS, async (outdated) => {
    await writeTotals(db, side, accountIds, currentMonth);
    // These totals are current now, so a deferred recalculation is no longer needed.
    if (side === 'partner') for (const id of accountIds) outdated.delete(id);
  });
}

/**
 * Like `recalculateAccounts` without a current month, for partner accounts whose bills were written. If the same
 * transaction refreshes these accounts afterwards, their totals are calculated only then (ENG-20).
 */
export async function recalculatePushedAccounts(db: Db, accountIds: readonly string[]): Promise<void> {
  await db.withDeferred(OUTDATED_TOTALS, async (outdated) => {
    for (const id of accountIds) outdated.set(id, id);
  });
}

const billOfMonth = alias(PlatformBill, 'b');

/** Returns those of our own accounts that already show this month as their current one, with its present rent. */
export async function listOurAccountsAtMonth(
  db: Db,
  accountIds: readonly string[],
  month: string,
): Promise<Set<string>> {
  if (accountIds.length === 0) return new Set();
  const rows = await db.many(sql`SELECT ${pick(platformAccount, 'id')} FROM ${platformAccount.by('PRIMARY')}
      LEFT JOIN ${billOfMonth.by('uk_platform_bill')}
        ON ${billOfMonth.customerAccountId} = ${platformAccount.id} AND ${billOfMonth.billYearMonth} = ${month}
       AND ${billOfMonth.delFlag} = 0
     WHERE ${platformAccount.id} IN (${accountIds}) AND ${platformAccount.currentMonth} = ${month}
       AND ${platformAccount.currentMonthRent} = COALESCE(${billOfMonth.rent}, 0)`);
  return new Set(rows.map((row) => row.id));
}

const totals = alias(PartnerAccount);
const TOTALS = [
  totals.billCount,
  totals.totalRent,
  totals.totalPreRent,
  totals.totalFreeze,
  totals.totalDeduction,
  totals.totalPayable,
  totals.totalPaid,
  totals.cumulativeDeduction,
  totals.firstBillMonth,
  totals.lastBillMonth,
];

/**
 * Ids of partner accounts whose totals must still be recalculated. This is done before the commit, or before a
 * statement names one of the totals. Many statements join the accounts without needing them.
 */
const OUTDATED_TOTALS: DeferredKind<string> = {
  changes: TOTALS,
  write: (db, accountIds) => writeTotals(db, 'partner', accountIds, KEEP_CURRENT_MONTH),
};

async function writeTotals(
  db: Db,
  side: AccountSide,
  accountIds: readonly string[],
  currentMonth: string | null,
): Promise<void> {
  for (const ids of inGroups(accountIds)) {
    const accounts = await listAccountsWithBills(db, side, ids);
    const rents = currentMonth === null ? null : await readRentsOfMonth(db, side, accounts, currentMonth);
    const rows = accounts.map((account) => {
      const sums = sumAccount(account);
      return [account.id, ...SUMS.map((name) => sums[name]), rents?.get(account.id) ?? null];
    });
    await db.change(updateTotals(side, JSON.stringify(sortById(rows)), currentMonth));
    await carrySums(db, side, accounts);
  }
}

/** By account. The current month is carried forward only if it is paid and a later one is billed. */
async function readRentsOfMonth(
  db: Db,
  side: AccountSide,
  accounts: readonly AccountWithBills[],
  month: string,
) {
  const { bill, byMonth } = SIDES[side];
  const rents = new Map(
    accounts.map(({ id, bills }) => [
      id,
      bills.find((one) => one.month === month && one.delFlag === 0)?.rent,
    ]),
  );
  const unread = accounts.filter((one) => one.carried !== null && month <= one.carriedToMonth!);
  if (unread.length === 0) return rents;
  const rows = await db.many(sql`SELECT ${pick(bill, 'customerAccountId', 'rent')} FROM ${byMonth}
    WHERE ${bill.customerAccountId} IN (${unread.map(({ id }) => id)}) AND ${bill.billYearMonth} = ${month}
      AND ${bill.delFlag} = 0`);
  for (const { customerAccountId, rent } of rows) rents.set(customerAccountId, rent);
  return rents;
}

/** A comparison with a null month is never true, so the fields of the current month then keep their values. */
function updateTotals(side: AccountSide, json: string, month: string | null): Statement {
  const { account } = SIDES[side];
  const ownTotal =
    side === 'partner' ? sql`${SIDES.partner.account.cumulativeDeduction} = v.deduction,` : sql``;
  return sql`UPDATE JSON_TABLE(${json}, '$[*]' COLUMNS (id BIGINT UNSIGNED PATH '$[0]',
    billCount INT UNSIGNED PATH '$[1]',
         rent DECIMAL(30, 2) PATH '$[2]', preRent DECIMAL(30, 2) PATH '$[3]', freeze DECIMAL(30, 2) PATH '$[4]',
         deduction DECIMAL(30, 2) PATH '$[5]', payable DECIMAL(30, 2) PATH '$[6]', paid DECIMAL(30, 2) PATH '$[7]',
         firstMonth CHAR(7) PATH '$[8]', lastMonth CHAR(7) PATH '$[9]', monthRent DECIMAL(30, 2) PATH '$[10]')) v
  STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = v.id
    SET ${account.billCount} = v.billCount, ${account.totalRent} = v.rent,
        ${account.totalPreRent} = v.preRent, ${account.totalFreeze} = v.freeze,
        ${account.totalDeduction} = v.deduction, ${account.totalPayable} = v.payable,
        ${account.totalPaid} = v.paid, ${ownTotal}
        ${account.firstBillMonth} = v.firstMonth, ${account.lastBillMonth} = v.lastMonth,
        ${account.currentMonthRent} =
          IF(${month} >= COALESCE(${account.currentMonth}, ''), COALESCE(v.monthRent, 0), ${account.currentMonthRent}),
        ${account.currentMonth} = IF(${month} >= COALESCE(${account.currentMonth}, ''), ${month},
        ${account.currentMonth}),
        ${account.updateTime} = NOW(3)`;
}
