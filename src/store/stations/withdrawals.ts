/** Deletes stations, mappings and companies that an import has made, and finds what refers to them (UND-4). Writers hold the guards. */

import type { UndoObstacle } from '../../domain/imports/undo.ts';
import { assert } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { StationGuard, Task } from '../entities/engine.ts';
import { WithdrawnBill } from '../entities/import-change.ts';
import {
  CarriedBooksTable,
  PartnerAccount,
  PartnerBill,
  PlatformAccount,
  PlatformBill,
} from '../entities/income.ts';
import { StatementEntry, StatementPeriod } from '../entities/monthly-statement.ts';
import { NumberChangeTable } from '../entities/number-change.ts';
import { ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { OrderBill } from '../entities/payment.ts';
import { EarlierPayment } from '../entities/payment-result.ts';
import { PaymentStop } from '../entities/payment-stop.ts';
import { PrivateDetail, StationDetail } from '../entities/register.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import { CompanyChange, MappingCompany, OwnerChange } from '../entities/station-history.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { listPlatformAccounts } from '../ledger/difference-inputs.ts';
import { listDifferencesOfStations, type StoredDifference } from '../ledger/differences.ts';
import { hasAnyRow } from '../ledger/month-obstacles.ts';
import { deleteAccounts } from '../owed/stored-accounts.ts';
import {
  AS,
  alias,
  type Columns,
  columnNames,
  is,
  isNot,
  narrowed,
  pick,
  type RowOf,
  type SqlValue,
  type Statement,
  sql,
  type Table,
  tableName,
  where,
} from '../statement.ts';
import { partnerStationGuard, platformStationGuard } from '../tasks/guards.ts';
import { UNFINISHED_STATUSES } from '../tasks/task-conditions.ts';
import type { Transaction } from '../transaction.ts';
import { keptByOrder } from './kept-months.ts';
import { listNumberChanges } from './number-changes.ts';
import { lockCompany } from './project-companies.ts';
import { listMappingsOfStations, type MappingRow } from './station-mapping-changes.ts';

const account = alias(PartnerAccount, 'a');
const bankAccount = alias(BankAccount, 'ba');
const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const earlier = alias(EarlierPayment, 'e');
const entry = alias(StatementEntry, 'entry');
const mapping = alias(StationMappingTable, 'm');
const orderBill = alias(OrderBill, 'later_bill');
const ourAccount = alias(PlatformAccount, 'our_account');
const ours = alias(PlatformBill, 'ours');
const period = alias(StatementPeriod, 'period');
const bankResult = alias(UnmatchedResult, 'u');
const stop = alias(PaymentStop);
const task = alias(Task, 't');

const PAYEE = pick(bankAccount, 'id', 'subjectId', 'importId', 'status');

export async function listPayeesOfStations(
  db: Db,
  stationIds: readonly string[],
): Promise<RowOf<typeof PAYEE>[]> {
  if (stationIds.length === 0) return [];
  return db.many(sql`SELECT ${PAYEE} FROM ${bankAccount.by('idx_bank_account_subject')}
    WHERE ${is(bankAccount.kind, 'PAYEE')} AND ${bankAccount.subjectId} IN (${stationIds})`);
}

export async function listStoppedAmong(db: Db, stationIds: readonly string[]): Promise<Set<string>> {
  const rows = await db.many(
    sql`SELECT ${pick(stop, 'platformStationId')} FROM ${stop} WHERE ${stop.platformStationId} IN (${stationIds})`,
  );
  return new Set(rows.map((row) => row.platformStationId));
}

/** The stations with a month that was ordered after this time, and is still in an order or paid. */
export async function listOrderedSince(
  db: Db,
  stationIds: readonly string[],
  time: string,
): Promise<Set<string>> {
  const month = {
    partner: orderBill.partnerOrgId,
    station: orderBill.platformStationId,
    month: orderBill.billYearMonth,
  };
  const rows =
    await db.many(sql`SELECT ${pick(orderBill, 'platformStationId')} FROM ${orderBill.by('idx_order_bill_station')}
    WHERE ${month.station} IN (${stationIds}) AND ${orderBill.createTime} > ${time} AND ${keptByOrder(sql`1`, month)} IS NOT NULL`);
  return new Set(rows.map((row) => row.platformStationId));
}

const isOfMapping = (row: Columns<'partnerOrgId'>, stationId: Statement): Statement =>
  sql`${row.partnerOrgId} = ${mapping.partnerOrgId} AND ${stationId} = ${mapping.platformStationId}`;

const IS_USED = hasAnyRow(
  sql`${account.by('uk_partner_account')} STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id}
    WHERE ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}`,
  sql`${ourAccount.by('idx_platform_account')} STRAIGHT_JOIN ${ours.by('uk_platform_bill')} ON ${ours.customerAccountId} = ${ourAccount.id}
    WHERE ${isOfMapping(ourAccount, ourAccount.smallStationId)} AND ${ours.delFlag} = 0`,
  sql`${difference.by('uk_income_difference')} STRAIGHT_JOIN ${entry.by('idx_statement_entry_bill')} ON ${entry.diffId} = ${difference.id}
    WHERE ${isOfMapping(difference, difference.stationId)} AND ${entry.bookedMonth} < (SELECT ${period.openMonth} FROM ${period})`,
  sql`${orderBill.by('idx_order_bill_station')} WHERE ${isOfMapping(orderBill, orderBill.platformStationId)}`,
  sql`${earlier.by('uk_earlier_payment')} WHERE ${isOfMapping(earlier, earlier.platformStationId)}`,
  sql`${bankResult.by('idx_unmatched_month')} WHERE ${isOfMapping(bankResult, bankResult.platformStationId)}`,
);

/** Comparisons and refreshes name differences, and would fail without them. */
const IS_UNDER_WAY = sql`${hasAnyRow(sql`${task.by('idx_task_push')} WHERE ${task.pushId} = 0
  AND ${task.stage} IN ('income-diff', 'account-shard', 'bill-snapshot') AND ${is(task.status, UNFINISHED_STATUSES)}
  AND ${task.partnerOrgId} = ${mapping.partnerOrgId} AND LOCATE(CONCAT('"', ${mapping.platformStationId}, '"'), ${task.taskData}) > 0`)}`;

export async function listUsedMappings(db: Db, ids: readonly string[]): Promise<Map<string, UndoObstacle>> {
  const rows = await db.many(
    narrowed<{ id: string; obstacle: UndoObstacle }>(
      sql`SELECT ${pick(mapping, 'id')}, CASE WHEN ${IS_USED} THEN 'IN_USE' WHEN ${IS_UNDER_WAY} THEN 'UNDER_WAY' END ${AS.unknown('obstacle')}
          FROM ${mapping.by('PRIMARY')} WHERE ${mapping.id} IN (${ids}) HAVING obstacle IS NOT NULL`,
    ),
  );
  return new Map(rows.map(({ id, obstacle }) => [id, obstacle]));
}

/** A list stands for any of its values. */
function deleteRows<Entity>(
  db: Db,
  entity: Table<Entity>,
  values: { readonly [Name in keyof Entity]?: string | number | readonly string[] },
): Promise<number> {
  const conditions = Object.entries(values).map(
    ([name, value]) => sql`${columnNames(entity, name as keyof Entity & string)} IN (${value as SqlValue})`,
  );
  return db.change(sql`DELETE FROM ${tableName(entity)} ${where(conditions)}`);
}

type Named = Pick<MappingRow, 'id' | 'partnerOrgId' | 'partnerStationNo' | 'platformStationId'>;

/** Deletes what withdrawn bills have left under these unused mappings. @returns the differences, for their summaries */
export async function deleteEmptyBooks(db: Db, mappings: readonly Named[]): Promise<StoredDifference[]> {
  const deleted: StoredDifference[] = [];
  for (const [partnerOrgId, own] of Map.groupBy(mappings, (one) => one.partnerOrgId)) {
    const platformStationId = own.flatMap((one) => one.platformStationId ?? []);
    const differences = await listDifferencesOfStations(db, partnerOrgId, platformStationId);
    const accountIds = (await listPlatformAccounts(db, partnerOrgId, platformStationId)).map(
      (one) => one.accountId,
    );
    const diffId = differences.map(({ id }) => id);
    await deleteRows(db, PlatformBill, { customerAccountId: accountIds, delFlag: 1 });
    await deleteRows(db, PlatformAccount, { id: accountIds });
    await deleteRows(db, IncomeDifference, { id: diffId });
    await deleteRows(db, BillSnapshot, { partnerOrgId, platformStationId });
    await deleteRows(db, CarriedBooksTable, { partnerOrgId, platformStationId });
    await deleteRows(db, StatementEntry, { diffId });
    await deleteRows(db, CompanyChange, { partnerOrgId, platformStationId });
    await deleteRows(db, MappingCompany, { partnerOrgId, platformStationId });
    deleted.push(...differences);
  }
  return deleted;
}

export async function deleteMappings(db: Db, mappings: readonly Named[]): Promise<void> {
  for (const [partnerOrgId, own] of Map.groupBy(mappings, (one) => one.partnerOrgId)) {
    const ids = own.map(({ id }) => id);
    const partnerStationNo = own.map((one) => one.partnerStationNo);
    const formerNos = [...(await listNumberChanges(db, ids)).values()].flat().map((one) => one.formerNo);
    assert(
      (await deleteRows(db, StationMappingTable, { id: ids })) === ids.length,
      'each withdrawn mapping exists',
    );
    await deleteRows(db, NumberChangeTable, { stationMappingId: ids });
    const [gone, withdrawn] = [alias(PartnerAccount, 'gone'), alias(WithdrawnBill, 'withdrawn')];
    await db.change(sql`UPDATE ${gone} STRAIGHT_JOIN ${withdrawn} ON ${withdrawn.customerAccountId} = ${gone.id}
        SET ${withdrawn.partnerOrgId} = ${gone.partnerOrgId}, ${withdrawn.partnerStationNo} = ${gone.partnerStationNo}
      WHERE ${gone.partnerOrgId} = ${partnerOrgId} AND ${gone.partnerStationNo} IN (${partnerStationNo})`);
    await deleteRows(db, PartnerAccount, { partnerOrgId, partnerStationNo });
    const taken = (await listMappingsOfStations(db, partnerOrgId, formerNos)).map(
      (one) => one.partnerStationNo,
    );
    await deleteRows(db, StationGuard, {
      ...partnerStationGuard(partnerOrgId, ''),
      partnerStationNo: [...partnerStationNo, ...formerNos.filter((no) => !taken.includes(no))],
    });
  }
}

export async function deleteStations(db: Db, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  assert((await deleteRows(db, PropStation, { id: ids })) === ids.length, 'each withdrawn station exists');
  await deleteAccounts(db, ids);
  await deleteRows(db, RentPlanTable, { platformStationId: ids });
  await deleteRows(db, StationDetail, { platformStationId: ids });
  await deleteRows(db, PrivateDetail, { platformStationId: ids });
  await deleteRows(db, OwnerChange, { platformStationId: ids });
  await deleteRows(db, BankAccount, { kind: 'PAYEE', subjectId: ids, status: 'REJECTED' });
  await deleteRows(db, StationGuard, { ...platformStationGuard(ids[0]!), platformStationId: ids });
}

/** A company to which a station was moved stays, because a statement may name it. */
export async function deleteCompanyIfUnused(tx: Transaction, id: string): Promise<void> {
  await lockCompany(tx, id);
  const naming = [alias(PropStation), alias(StationMappingTable), alias(MappingCompany)].map(
    (table) => sql`${table} WHERE ${table.projectCompanyId} = ${id}`,
  );
  const accounts = sql`${bankAccount} WHERE ${isNot(bankAccount.kind, 'PAYEE')} AND ${bankAccount.subjectId} = ${id}`;
  const { isUsed } = await tx.one(sql`SELECT ${hasAnyRow(...naming, accounts)} ${AS.numeric('isUsed')}`);
  if (Number(isUsed) === 1) return;
  await deleteRows(tx, ProjectCompanyTable, { id });
}
