/**
 * Creates rows for tests. Each function creates a valid row; a test only gives the columns that matter to it. Ids are
 * unique within a run, so that tests do not share rows by accident.
 */
import { createHash } from 'node:crypto';
import { submitTaskCode } from '../../../src/domain/payments/orders/payment-submit.ts';
import { Activation } from '../../../src/domain/tasks/task-status.ts';
import type { Db } from '../../../src/store/db.ts';
import { recalculateAccounts } from '../../../src/store/ledger/projections.ts';
import type { SqlValue } from '../../../src/store/statement.ts';
import { joined, type Statement, sql } from '../../../src/store/statement.ts';
import { plain } from '../database/plain-sql.ts';
import {
  type AnyTable,
  Credentials,
  Differences,
  Locks,
  Mappings,
  Orders,
  Partners,
  PlatformAccounts,
  PlatformBills,
  PropStations,
  Sessions,
  Snapshots,
  Tasks,
  Versions,
} from '../database/tables.ts';

let lastNumber = 1000;
const nextNumber = (): string => String(++lastNumber);

type SnakeCase<Name> = Name extends `${infer First}${infer Rest}`
  ? `${First extends Lowercase<First> ? First : `_${Lowercase<First>}`}${SnakeCase<Rest>}`
  : '';

/** The names are derived from the entity's properties, so that the compiler finds a column that is renamed. */
export type ColumnName<Table> = SnakeCase<Exclude<keyof Table, keyof AnyTable>>;
/** Values by column name: `Columns<typeof Partners>` */
export type Columns<Table> = { readonly [Name in ColumnName<Table>]?: SqlValue };
/** Refuses unknown columns also where the compiler would allow them: in spread objects and results of callbacks. */
export type OnlyColumns<Table, Row> = Row & {
  readonly [Name in Exclude<keyof Row, ColumnName<Table>>]: never;
};
export type AnyColumns = Readonly<Record<string, SqlValue>>;

/** Inserts a row into any table. */
export async function insertRow<Table extends AnyTable, Row extends AnyColumns>(
  db: Db,
  table: Table,
  columns: OnlyColumns<Table, Row>,
): Promise<void> {
  await db.changeExactly(1, `making a row of ${table.text}`, insertStatement(table, [columns]));
}

/**
 * Inserts a row into a table that generates its own ids.
 * @returns the generated id
 */
export async function insertNumberedRow<Table extends AnyTable, Row extends AnyColumns>(
  db: Db,
  table: Table,
  columns: OnlyColumns<Table, Row>,
): Promise<string> {
  return db.insert(insertStatement(table, [columns]));
}

const ROWS_PER_STATEMENT = 1_000;

/** Inserts many rows with few statements. A column that a row does not have becomes null. */
export async function insertRows<Table extends AnyTable, Row extends AnyColumns>(
  db: Db,
  table: Table,
  rows: readonly OnlyColumns<Table, Row>[],
): Promise<void> {
  const names = columnsOf(rows);
  for (let from = 0; from < rows.length; from += ROWS_PER_STATEMENT) {
    const chunk = rows.slice(from, from + ROWS_PER_STATEMENT);
    await db.changeExactly(
      chunk.length,
      `making rows of ${table.text}`,
      insertStatement(table, chunk, names),
    );
  }
}

/** Changes the one row that has the values of `key`. */
export async function changeRow<Table extends AnyTable>(
  db: Db,
  table: Table,
  key: Columns<Table>,
  columns: Columns<Table>,
): Promise<void> {
  const equations = (values: object) =>
    Object.entries(values).map(([name, value]) => sql`${plain(name)} = ${value}`);
  await db.changeExactly(
    1,
    `changing a row of ${table.text}`,
    sql`UPDATE ${table} SET ${joined(equations(columns), ', ')} WHERE ${joined(equations(key), ' AND ')}`,
  );
}

function insertStatement(table: AnyTable, rows: readonly AnyColumns[], names = columnsOf(rows)): Statement {
  const valuesOf = (row: AnyColumns) => names.map((name) => row[name] ?? null);
  const tuples = rows.map((row) => sql`(${joined(valuesOf(row), ', ')})`);
  return sql`INSERT INTO ${table} (${plain(names.join(', '))}) VALUES ${joined(tuples, ', ')}`;
}

function columnsOf(rows: readonly AnyColumns[]): string[] {
  return [...new Set(rows.flatMap((row) => Object.keys(row)))];
}

export interface MadePartner {
  readonly partnerOrgId: string;
  readonly orgCode: string;
  /** The partner's API key, for `Authorization: Bearer …`. */
  readonly key: string;
}

/** Creates a partner with one valid key. Payment is enabled, and the partner's bills have no data versions. */
export async function makePartner(db: Db, columns: Columns<typeof Partners> = {}): Promise<MadePartner> {
  const partnerOrgId = String(columns.partner_org_id ?? nextNumber());
  const orgCode = String(columns.org_code ?? `ORG${partnerOrgId}`);
  await insertRow(db, Partners, {
    partner_org_id: partnerOrgId,
    org_code: orgCode,
    name: `Partner ${partnerOrgId}`,
    payment_flow: 'ENABLED',
    ...columns,
  });
  const key = await makeCredential(db, partnerOrgId);
  return { partnerOrgId, orgCode, key };
}

/** @returns the key. The table only contains its hash */
export async function makeCredential(
  db: Db,
  partnerOrgId: string,
  columns: Columns<typeof Credentials> = {},
): Promise<string> {
  const key = `rt_test_${partnerOrgId}_${nextNumber()}`;
  await insertRow(db, Credentials, {
    partner_org_id: partnerOrgId,
    key_hash: createHash('sha256').update(key).digest('hex'),
    label: 'test',
    ...columns,
  });
  return key;
}

/**
 * Creates a platform station, a row of `prop_station`.
 * @returns its id
 */
export async function makePropStation(db: Db, columns: Columns<typeof PropStations> = {}): Promise<string> {
  const id = String(columns.id ?? nextNumber());
  await insertRow(db, PropStations, { id, station_no: `P${id}`, name: `Roof ${id}`, ...columns });
  return id;
}

/** Creates many platform stations with few statements. */
export async function makePropStations(db: Db, count: number) {
  const stations = Array.from({ length: count }, nextNumber).map((id) => ({ id, stationNo: `P${id}` }));
  await insertRows(
    db,
    PropStations,
    stations.map(({ id, stationNo }) => ({ id, station_no: stationNo, name: `Roof ${id}` })),
  );
  return stations;
}

export interface MadeMapping {
  readonly partnerStationNo: string;
  readonly partnerStationId: string;
  readonly platformStationId: string | null;
}

/** Creates a partner's station, active since 2010, on a new platform station (`platform_station_id: null`: on none). */
export async function makeMapping(
  db: Db,
  partnerOrgId: string,
  columns: Columns<typeof Mappings> = {},
): Promise<MadeMapping> {
  const platformStationId =
    columns.platform_station_id === undefined ? await makePropStation(db) : columns.platform_station_id;
  const row = mappingRow(partnerOrgId, { ...columns, platform_station_id: platformStationId });
  await insertRow(db, Mappings, row);
  return madeMapping(row);
}

/** Creates many such stations with few statements. */
export async function makeMappings(db: Db, partnerOrgId: string, count: number): Promise<MadeMapping[]> {
  const stations = await makePropStations(db, count);
  const rows = stations.map(({ id }) => mappingRow(partnerOrgId, { platform_station_id: id }));
  await insertRows(db, Mappings, rows);
  return rows.map(madeMapping);
}

function mappingRow(partnerOrgId: string, columns: Columns<typeof Mappings>) {
  const number = nextNumber();
  return {
    partner_org_id: partnerOrgId,
    partner_station_no: `S${number}`,
    partner_station_id: `SID${number}`,
    project_company_id: '1',
    project_company_name: 'Project company 1',
    active_from_month: '2010-01',
    active_to_month: null,
    ...columns,
  };
}

function madeMapping(row: ReturnType<typeof mappingRow>): MadeMapping {
  const id = row.platform_station_id;
  return {
    partnerStationNo: String(row.partner_station_no),
    partnerStationId: String(row.partner_station_id),
    platformStationId: id === null ? null : String(id),
  };
}

/** @returns the platform account's id */
export async function makePlatformAccount(
  db: Db,
  where: { partnerOrgId: string; platformStationId: string },
  columns: Columns<typeof PlatformAccounts> = {},
): Promise<string> {
  return insertNumberedRow(db, PlatformAccounts, {
    partner_org_id: where.partnerOrgId,
    small_station_id: where.platformStationId,
    small_station_no: `P${where.platformStationId}`,
    ...columns,
  });
}

/**
 * Creates our own bill for a platform station and month in the given account, and updates the account's totals.
 * @returns the bill's id
 */
export async function makePlatformBill(
  db: Db,
  where: { partnerOrgId: string; platformStationId: string; accountId: string; month: string },
  columns: Columns<typeof PlatformBills> = {},
): Promise<string> {
  const billId = await insertNumberedRow(db, PlatformBills, {
    customer_account_id: where.accountId,
    partner_org_id: where.partnerOrgId,
    small_station_id: where.platformStationId,
    bill_year_month: where.month,
    rent: '120.00',
    ...columns,
  });
  await recalculateAccounts(db, 'platform', [where.accountId], null);
  return billId;
}

/**
 * Creates a difference without bills, and without changing the monthly summary.
 * @returns its id
 */
export async function makeDifference(
  db: Db,
  where: { partnerOrgId: string; platformStationId: string; month: string },
  columns: Columns<typeof Differences> = {},
): Promise<string> {
  return insertNumberedRow(db, Differences, {
    partner_org_id: where.partnerOrgId,
    station_id: where.platformStationId,
    share_month: where.month,
    project_company_id: '1',
    status: 'MATCHED',
    ...columns,
  });
}

/**
 * Creates a snapshot for a station and month. It is older than any that the snapshot stage would write.
 * @returns its id
 */
export async function makeSnapshot(
  db: Db,
  where: { partnerOrgId: string; platformStationId: string; month: string },
  columns: Columns<typeof Snapshots> = {},
): Promise<string> {
  return insertNumberedRow(db, Snapshots, {
    partner_org_id: where.partnerOrgId,
    platform_station_id: where.platformStationId,
    bill_year_month: where.month,
    ...columns,
  });
}

/**
 * Creates a lock (RESERVED by default) on a station's month, for a submit that is being built.
 * @returns its id
 */
export async function makeBillLock(
  db: Db,
  where: { platformStationId: string; month: string; partnerOrgId?: string },
  columns: Columns<typeof Locks> = {},
): Promise<string> {
  const partnerOrgId = where.partnerOrgId ?? '0';
  const submit = columns.payment_order_id === undefined ? await makeSubmit(db, partnerOrgId) : {};
  return insertNumberedRow(db, Locks, {
    lock_key: `${where.platformStationId}:${where.month}`,
    lock_status: 'RESERVED',
    platform_station_id: where.platformStationId,
    bill_year_month: where.month,
    partner_org_id: partnerOrgId,
    session_id: '1',
    submit_attempt: 1,
    data_version: '1',
    ...submit,
    ...columns,
  });
}

/**
 * Creates an order whose first version is BUILDING, as at the start of a submit.
 * @returns the columns with which locks refer to it
 */
async function makeSubmit(db: Db, partnerOrgId: string): Promise<Columns<typeof Locks>> {
  const orderId = await insertNumberedRow(db, Orders, {
    order_no: `PO${nextNumber()}`,
    partner_org_id: partnerOrgId,
    create_user_id: 'test',
  });
  const sessionId = await insertNumberedRow(db, Sessions, {
    partner_org_id: partnerOrgId,
    mode: 'NEW',
    status: 'SUBMITTING',
    creator_user_id: 'test',
    months: '[]',
  });
  const versionId = await insertNumberedRow(db, Versions, {
    payment_order_id: orderId,
    session_id: sessionId,
    target_data_version: '1',
    submit_attempt: 1,
    submit_token: `token-${orderId}`,
    version_build_status: 'BUILDING',
  });
  // The task is stopped, so that no worker continues with it and the locks remain.
  await insertNumberedRow(db, Tasks, {
    stage: 'payment-submit',
    task_type: 'TEST',
    task_code: submitTaskCode(versionId, 'BUILD'),
    business_key: `PAYMENT_SUBMIT:${versionId}:BUILD`,
    task_data: '{}',
    max_retry_count: 3,
    next_execute_time: '2030-01-01 00:00:00.000',
    partner_org_id: partnerOrgId,
    activation: Activation.STOPPED,
  });
  return { payment_order_id: orderId, payment_order_version_id: versionId, session_id: sessionId };
}

/** Releases a lock. Its key changes, so that the next lock can use the key (LCK-17). */
export async function releaseBillLock(db: Db, lockId: string): Promise<void> {
  await db.changeExactly(
    1,
    'releasing a test lock',
    sql`UPDATE ${Locks}
           SET ${Locks.lockStatus} = 'RELEASED', ${Locks.lockKey} = CONCAT(${Locks.lockKey}, ':', ${Locks.id}),
               ${Locks.releaseTime} = NOW(3) WHERE ${Locks.id} = ${lockId}`,
  );
}
