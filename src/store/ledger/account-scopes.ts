/**
 * Statements for refreshing accounts, which works out what is payable: they read the differences with the partner's
 * bills, and store the outcome for each account (ACC-5, ACC-13).
 *
 * In a difference, `stationId` is the platform station and `shareMonth` the bill month. `partnerQueryStatus` is the
 * verification status of the partner's bill.
 */
import { compareIds } from '../../domain/ids.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount } from '../entities/income.ts';
import { AccountOutcome } from '../entities/push.ts';
import { alias, insertInto, outerAlias, type Picked, pick, type RowOf, sql } from '../statement.ts';
import { CHANGED_DIFFERENCES, type DifferenceWrite } from './differences.ts';

const partnerBill = outerAlias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const accountOutcomes = alias(AccountOutcome);
const partnerAccounts = alias(PartnerAccount);
const platformAccounts = alias(PlatformAccount);

/** A difference used in the refresh of an account, with `BILL_COLUMNS` of its partner bill (null without a bill). */
export type DifferenceWithBill = RowOf<typeof WITH_BILLS>;

const BILL_COLUMNS = sql`${pick(partnerBill, 'rent', 'partnerQueryStatus', 'preRentApprovedExcess')},
  ${pick(partnerBill, 'paymentBasis', 'preRent', 'proposalCheck', 'ourAmounts', 'raisedTo', 'cutTo')},
  ${partnerBill.deductionAmount.as('deduction')},
  ${partnerBill.freezeAmount.as('freeze')}, ${partnerBill.pushId.as('billPushId')}`;
const NO_BILL = {
  rent: null,
  paymentBasis: null,
  preRent: null,
  proposalCheck: null,
  ourAmounts: null,
  raisedTo: null,
  cutTo: null,
  partnerQueryStatus: null,
  preRentApprovedExcess: null,
  deduction: null,
  freeze: null,
  billPushId: null,
};
const WITH_BILLS = sql`SELECT ${difference.id.as('diffId')},
    ${pick(difference, 'partnerOrgId', 'stationId', 'shareMonth', 'acceptNo')},
    ${pick(difference, 'partnerBillId', 'platformBillId', 'partnerAccountId', 'platformAccountId')},
    ${BILL_COLUMNS}, ${pick(difference, 'preRentCheckResult')}`;
const JOIN_BILL = sql`LEFT JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${difference.partnerBillId}`;

/**
 * Lists those of these differences that belong to the accounts' partner and stations, by month and id (ACC-5). Without
 * ids it returns nothing, never all rows.
 */
export async function listDifferencesWithBills(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
  diffIds: readonly string[],
): Promise<DifferenceWithBill[]> {
  if (diffIds.length === 0 || stationIds.length === 0) return [];
  // The comparison in this transaction may have kept its changes of differences in memory (deferred writes). Normally,
  // a statement on the table of differences first makes the transaction write them. `withDeferred` prevents that and
  // passes them as `changed`. So these are taken from memory, and only the others are read from the table.
  const differences = await db.withDeferred(CHANGED_DIFFERENCES, async (changed) => {
    const storedIds = diffIds.filter((id) => !changed.has(id));
    const stored =
      storedIds.length === 0
        ? []
        : await db.many(sql`${WITH_BILLS} FROM ${difference.by('PRIMARY')} ${JOIN_BILL}
      WHERE ${difference.id} IN (${storedIds}) AND ${difference.stationId} IN (${stationIds})
        AND ${difference.partnerOrgId} = ${partnerOrgId}`);
    const deferred = [...new Set(diffIds)]
      .flatMap((id) => changed.get(id) ?? [])
      .filter(({ row }) => row.partnerOrgId === partnerOrgId && stationIds.includes(row.stationId));
    return [...stored, ...(await withBills(db, deferred))];
  });
  return differences.sort(
    (left, right) => left.shareMonth.localeCompare(right.shareMonth) || compareIds(left.diffId, right.diffId),
  );
}

/** Does for differences in memory what `JOIN_BILL` does for stored ones. */
async function withBills(db: Db, differences: readonly DifferenceWrite[]): Promise<DifferenceWithBill[]> {
  if (differences.length === 0) return [];
  const bills =
    await db.many(sql`SELECT ${pick(partnerBill, 'id')}, ${BILL_COLUMNS} FROM ${partnerBill.by('PRIMARY')}
      WHERE ${partnerBill.id} IN (${differences.flatMap(({ row }) => row.partnerBillId ?? [])})`);
  const billOf = new Map(bills.map((bill) => [bill.id, bill]));
  return differences.map(({ id, row, preRentCheck }) => ({
    // The columns of the difference, and then `BILL_COLUMNS` of its bill.
    ...row,
    ...(billOf.get(row.partnerBillId ?? '') ?? NO_BILL),
    // Only changes of existing differences are deferred, so each has an id.
    diffId: id!,
    preRentCheckResult: preRentCheck.result,
  }));
}

/** Lists all differences of these stations up to that month, by month and id (ACC-14). */
export async function listDifferencesUpTo(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
  cutOffMonth: string,
): Promise<DifferenceWithBill[]> {
  if (stationIds.length === 0) return [];
  return db.many(sql`${WITH_BILLS} FROM ${difference.by('uk_income_difference')} ${JOIN_BILL}
      WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} IN (${stationIds})
        AND ${difference.shareMonth} <= ${cutOffMonth}
      ORDER BY ${difference.shareMonth}, ${difference.id}`);
}

/** Returns those of these accounts that still exist. The refresh of an account that is gone fails (ACC-4). */
export async function listExistingAccounts(
  db: Db,
  side: 'PLATFORM' | 'PARTNER',
  ids: readonly string[],
): Promise<Set<string>> {
  if (ids.length === 0) return new Set();
  const accounts = side === 'PLATFORM' ? platformAccounts : partnerAccounts;
  const rows = await db.many(sql`SELECT ${pick(accounts, 'id')} FROM ${accounts.by('PRIMARY')}
    WHERE ${accounts.id} IN (${ids}) AND ${accounts.delFlag} = 0`);
  return new Set(rows.map((row) => row.id));
}

export interface AccountOutcomeRow
  extends Picked<
    typeof accountOutcomes,
    | 'taskId'
    | 'platformStationId'
    | 'runningAttempt'
    | 'scopeCount'
    | 'errorCode'
    | 'errorMessage'
    | 'errorValues'
  > {
  readonly outcome: 'REFRESHED' | 'FAILED' | 'SKIPPED';
}

/** The progress of a task proves nothing about single accounts, so the outcome of each is recorded (ACC-13). */
export async function insertAccountOutcomes(db: Db, outcomes: readonly AccountOutcomeRow[]): Promise<void> {
  if (outcomes.length === 0) return;
  await db.change(
    insertInto(
      AccountOutcome,
      outcomes.map((row) => ({ ...row, errorValues: row.errorValues && JSON.stringify(row.errorValues) })),
    ),
  );
}
