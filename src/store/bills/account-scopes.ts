/** Reads the differences that an account's refresh is based on, and stores its outcome (ACC-5, ACC-13). */
import { compareIds } from '../../domain/compare-ids.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount } from '../entities/income.ts';
import { AccountOutcome } from '../entities/push.ts';
import type { Sql } from '../sql.ts';
import { alias, columnNames, type Picked, pick, tableName, typed } from '../statement.ts';
import { CHANGED_DIFFERENCES, type DifferenceWrite } from './differences.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const partnerAccounts = alias(PartnerAccount);
const platformAccounts = alias(PlatformAccount);

/** A difference used in the refresh of an account, with the current amounts of its partner bill. */
export interface ScopeFact
  extends Picked<
    typeof d,
    | 'partnerOrgId'
    | 'stationId'
    | 'shareMonth'
    | 'acceptNo'
    | 'partnerBillId'
    | 'platformBillId'
    | 'partnerAccountId'
    | 'platformAccountId'
    | 'preRentCheckResult'
  > {
  readonly diffId: string;
  readonly rent: string | null;
  readonly deduction: string | null;
  readonly freeze: string | null;
  readonly partnerQueryStatus: string | null;
  readonly billPushId: string | null;
}

const BILL = typed`${pick(b, 'rent', 'partnerQueryStatus')}, ${b.deductionAmount.as('deduction')},
  ${b.freezeAmount.as('freeze')}, ${b.pushId.as('billPushId')}`;
const NO_BILL = { rent: null, partnerQueryStatus: null, deduction: null, freeze: null, billPushId: null };
const BILLS = typed`SELECT ${pick(b, 'id')}, ${BILL} FROM ${b} WHERE ${b.id} IN (?)`;
const SCOPE_FACTS = typed`SELECT ${d.id.as('diffId')},
    ${pick(d, 'partnerOrgId', 'stationId', 'shareMonth', 'acceptNo')},
    ${pick(d, 'partnerBillId', 'platformBillId', 'partnerAccountId', 'platformAccountId')},
    ${BILL}, ${pick(d, 'preRentCheckResult')}
  FROM ${d}
  LEFT JOIN ${b} ON ${b.id} = ${d.partnerBillId}`;
const FACTS_BY_ID = typed`${SCOPE_FACTS}
  WHERE ${d.id} IN (?) AND ${d.stationId} IN (?) AND ${d.partnerOrgId} = ?`;
const FACTS_UP_TO = typed`${SCOPE_FACTS}
  WHERE ${d.partnerOrgId} = ? AND ${d.stationId} IN (?) AND ${d.shareMonth} <= ?
  ORDER BY ${d.shareMonth}, ${d.id}`;

/**
 * Lists those of these differences that belong to the accounts' partner and stations, by month and id (ACC-5). Without
 * ids it returns nothing, never all rows.
 */
export async function listScopeFacts(
  sql: Sql,
  partnerOrgId: string,
  stationIds: readonly string[],
  factIds: readonly string[],
): Promise<ScopeFact[]> {
  if (factIds.length === 0 || stationIds.length === 0) return [];
  const facts = await sql.withDeferred(CHANGED_DIFFERENCES, async (changed) => {
    const storedIds = factIds.filter((id) => !changed.has(id));
    const stored =
      storedIds.length === 0
        ? []
        : await sql.many<ScopeFact>(FACTS_BY_ID, [storedIds, stationIds, partnerOrgId]);
    const deferred = [...new Set(factIds)]
      .flatMap((id) => changed.get(id) ?? [])
      .filter(({ row }) => row.partnerOrgId === partnerOrgId && stationIds.includes(row.stationId));
    return [...stored, ...(await withBills(sql, deferred))];
  });
  return facts.sort(
    (left, right) => left.shareMonth.localeCompare(right.shareMonth) || compareIds(left.diffId, right.diffId),
  );
}

async function withBills(sql: Sql, differences: readonly DifferenceWrite[]): Promise<ScopeFact[]> {
  if (differences.length === 0) return [];
  const bills = await sql.many(BILLS, [differences.flatMap(({ row }) => row.partnerBillId ?? [])]);
  const billOf = new Map(bills.map((bill) => [bill.id, bill]));
  return differences.map(({ id, row, preRentCheck }) => ({
    ...row,
    ...(billOf.get(row.partnerBillId ?? '') ?? NO_BILL),
    diffId: id!,
    preRentCheckResult: preRentCheck.result,
  }));
}

/** Lists all differences of these stations up to that month, by month and id (ACC-14). */
export async function listFactsUpTo(
  sql: Sql,
  partnerOrgId: string,
  stationIds: readonly string[],
  cutOffMonth: string,
): Promise<ScopeFact[]> {
  if (stationIds.length === 0) return [];
  return sql.many<ScopeFact>(FACTS_UP_TO, [partnerOrgId, stationIds, cutOffMonth]);
}

const EXISTING_ACCOUNTS = {
  PLATFORM: typed`SELECT ${pick(platformAccounts, 'id')} FROM ${platformAccounts}
    WHERE ${platformAccounts.id} IN (?) AND ${platformAccounts.delFlag} = 0`,
  PARTNER: typed`SELECT ${pick(partnerAccounts, 'id')} FROM ${partnerAccounts}
    WHERE ${partnerAccounts.id} IN (?) AND ${partnerAccounts.delFlag} = 0`,
};

/** Returns those of these accounts that still exist. The refresh of an account that is gone fails (ACC-4). */
export async function listExistingAccounts(
  sql: Sql,
  side: keyof typeof EXISTING_ACCOUNTS,
  ids: readonly string[],
): Promise<Set<string>> {
  if (ids.length === 0) return new Set();
  const rows = await sql.many(EXISTING_ACCOUNTS[side], [ids]);
  return new Set(rows.map((row) => row.id));
}

export interface AccountOutcomeRow {
  readonly taskId: string;
  readonly platformStationId: string;
  readonly runningAttempt: number;
  readonly outcome: 'REFRESHED' | 'FAILED' | 'SKIPPED';
  readonly scopeCount: number;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;
}

const INSERT_OUTCOMES = `INSERT INTO ${tableName(AccountOutcome)}
  (${columnNames(AccountOutcome, 'taskId', 'platformStationId', 'runningAttempt', 'outcome', 'scopeCount')},
   ${columnNames(AccountOutcome, 'errorCode', 'errorMessage')})`;

/** The progress of a task proves nothing about single accounts, so the outcome of each is recorded (ACC-13). */
export async function insertAccountOutcomes(sql: Sql, outcomes: readonly AccountOutcomeRow[]): Promise<void> {
  if (outcomes.length === 0) return;
  await sql.change(
    `${INSERT_OUTCOMES} VALUES ${outcomes.map(() => '(?, ?, ?, ?, ?, ?, ?)').join(', ')}`,
    outcomes.flatMap((row) => [
      row.taskId,
      row.platformStationId,
      row.runningAttempt,
      row.outcome,
      row.scopeCount,
      row.errorCode?.slice(0, 40) ?? null,
      row.errorMessage?.slice(0, 1000) ?? null,
    ]),
  );
}
