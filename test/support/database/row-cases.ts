/**
 * Tests each condition of a statement: a few rows are varied one by one, and the statement is run on each variant. By
 * default all rows belong together: every id is 1, the station number is S1, and the month is 2026-10.
 *
 * Example: with the rows `{ account: {}, bill: {} }`, the variant `{ bill: OTHER.month }` has the same account, and a
 * bill of another month. `KINDS` lists the names of all rows.
 */
import { expect } from 'chai';
import { Place } from '../../../src/domain/pushes/place.ts';
import type { Db } from '../../../src/store/db.ts';
import { StationSelectionItem } from '../../../src/store/entities/console.ts';
import { ReportedFinding } from '../../../src/store/entities/message.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { Transaction } from '../../../src/store/transaction.ts';
import { type AnyColumns, type Columns, insertRow, type OnlyColumns } from '../rows/factory.ts';
import { withRollback } from './database.ts';
import * as tables from './tables.ts';

export const EARLIER = '2020-01-01 00:00:00.000';
export const LATER = '2020-01-02 00:00:00.000';
export const FIRST_PAGE = { beforeId: null, after: null, limit: 10 };
/** Changes that separate a row from the others. */
export const OTHER = {
  partner: { partner_org_id: 2 },
  month: { bill_year_month: '2026-09' },
  stationNo: { partner_station_no: 'S2' },
  station: { platform_station_id: 2 },
  account: { customer_account_id: 2 },
  push: { push_id: 2 },
  order: { payment_order_id: 2 },
} satisfies Record<string, Row<Kind>>;

const kind = <Table, Defaults extends AnyColumns>(table: Table, defaults: OnlyColumns<Table, Defaults>) => ({
  table,
  defaults: defaults as Columns<Table>,
});
const ofPartner = { id: 1, partner_org_id: 1 };
const month = { bill_year_month: '2026-10' };
const stationNo = { partner_station_no: 'S1' };
const ofBill = { ...month, platform_station_id: 1, partner_bill_id: 1 };
const ofOrder = { payment_order_id: 1, payment_order_version_id: 1 };
const ofPush = { push_id: 1, accept_no: 5 };
const bankResult = {
  event_id: 'E1',
  payment_order_id: 1,
  order_bill_id: 1,
  partner_bill_id: 1,
  create_time: EARLIER,
};

const KINDS = {
  partner: kind(tables.Partners, { partner_org_id: 1, org_code: 'ORG', name: 'Sun' }),
  key: kind(tables.Credentials, { ...ofPartner, key_hash: 'a', label: 'test' }),
  station: kind(tables.PropStations, { id: 1, station_no: 'P1', name: 'Roof' }),
  mapping: kind(tables.Mappings, {
    ...ofPartner,
    ...stationNo,
    partner_station_id: 'ID1',
    platform_station_id: 1,
    project_company_id: 1,
    project_company_name: 'Company',
    active_from_month: '2010-01',
  }),
  selected: kind(alias(StationSelectionItem), { selection_id: 1, station_mapping_id: 1 }),
  note: kind(tables.StationNotes, {
    id: 1,
    ...month,
    station_mapping_id: 1,
    note_text: 'note',
    author: 'Lin',
  }),
  account: kind(tables.PartnerAccounts, { ...ofPartner, ...stationNo, ...ofPush, household_name: 'Wang' }),
  bill: kind(tables.PartnerBills, {
    ...ofPartner,
    ...month,
    ...ofPush,
    customer_account_id: 1,
    rent: 10,
    push_row_no: 1,
    content_hash: 'a',
    last_push_time: EARLIER,
  }),
  ownAccount: kind(tables.PlatformAccounts, { ...ofPartner, small_station_id: 1 }),
  ownBill: kind(tables.PlatformBills, {
    ...ofPartner,
    ...month,
    customer_account_id: 1,
    small_station_id: 1,
    rent: 20,
  }),
  difference: kind(tables.Differences, {
    ...ofPartner,
    station_id: 1,
    share_month: '2026-10',
    project_company_id: 1,
    partner_bill_id: 1,
    status: 'MATCHED',
  }),
  snapshot: kind(tables.Snapshots, { ...ofPartner, ...ofBill }),
  push: kind(tables.Pushes, {
    ...ofPush,
    partner_org_id: 1,
    idempotency_key: 'a',
    trace_id: 'trace',
    code: 'ACCEPTED',
    accepted_at: EARLIER,
    expires_at: LATER,
  }),
  pushMonth: kind(tables.PushMonths, { push_id: 1, ...month }),
  open: kind(tables.OpenPushes, { push_id: 1 }),
  completion: kind(tables.PushCompletions, {
    push_id: 1,
    completion_no: 1,
    state: 'COMPLETE',
    row_count: 1,
    amount: 10,
    exception_count: 0,
    exception_amount: 0,
    completed_at: EARLIER,
  }),
  sent: kind(tables.PushedRows, {
    ...month,
    ...stationNo,
    push_id: 1,
    row_no: 1,
    receipt_index: 0,
    accepted: 1,
    content_hash: 'a',
  }),
  place: kind(tables.Places, { push_id: 1, row_no: 1, rent: 10, place: Place.CURRENT }),
  handover: kind(tables.Handovers, {
    ...stationNo,
    station_task_id: 1,
    partner_org_id: 1,
    push_id: 1,
    first_row_no: 1,
    last_row_no: 1,
    bill_count: 1,
  }),
  task: kind(tables.Tasks, {
    ...ofPartner,
    task_type: 'TEST',
    task_code: 'T1',
    business_key: 'T1',
    task_data: '{}',
    max_retry_count: 3,
    next_execute_time: EARLIER,
    stage: 'bill-station',
  }),
  stop: kind(tables.StopRequests, { task_id: 1, requested_by: 'Lin' }),
  slot: kind(tables.Slots, { stage: 'bill-station', partner_org_id: 1, slot_no: 1 }),
  guard: kind(tables.Guards, { ...stationNo, kind: 1, partner_org_id: 1, platform_station_id: 1 }),
  session: kind(tables.Sessions, {
    ...ofPartner,
    mode: 'NEW',
    status: 'SUBMITTING',
    creator_user_id: 'Lin',
    months: '[]',
    target_payment_order_id: 1,
  }),
  chosen: kind(tables.SessionBills, { ...ofBill, session_id: 1 }),
  order: kind(tables.Orders, {
    ...ofPartner,
    order_no: 'PO1',
    create_user_id: 'Lin',
    current_publish_version: 1,
  }),
  version: kind(tables.Versions, {
    id: 1,
    payment_order_id: 1,
    session_id: 1,
    target_data_version: 1,
    submit_attempt: 1,
    submit_token: 'a',
    version_build_status: 'PUBLISHED',
  }),
  plan: kind(tables.AuditPlans, { ...ofOrder, bill_count: 1, amount: 10, status: 'CREATED' }),
  orderBill: kind(tables.OrderBills, { ...ofPartner, ...ofBill, ...ofOrder, data_version: 1, amount: 10 }),
  lock: kind(tables.Locks, {
    ...ofPartner,
    ...ofBill,
    ...ofOrder,
    lock_key: 'L1',
    lock_status: 'RESERVED',
    order_bill_id: 1,
    session_id: 1,
    submit_attempt: 1,
    data_version: 1,
  }),
  payment: kind(tables.PaymentFacts, { ...bankResult, ...ofOrder, amount: 3, paid_time: EARLIER }),
  event: kind(tables.PaymentEvents, {
    event_id: 'E1',
    kind: 'PAYMENT_RESULT',
    payment_order_id: 1,
    content_digest: 'a',
    answer: '{}',
  }),
  failure: kind(tables.PaymentFailures, { ...bankResult, ...month, reason: 'closed', failed_time: EARLIER }),
  action: kind(tables.BulkActions, {
    id: 1,
    kind: 'VERIFY',
    chosen_by: '{}',
    is_complete: 1,
    created_by: 'Lin',
    started_by: 'Lin',
    start_time: EARLIER,
  }),
  item: kind(tables.BulkActionItems, {
    ...stationNo,
    action_id: 1,
    item_no: 1,
    partner_org_id: 1,
    amount: 10,
    push_id: 1,
    push_row_no: 1,
  }),
  upload: kind(tables.Imports, {
    ...ofPartner,
    is_complete: 1,
    ignored_headings: '[]',
    created_by: 'Lin',
  }),
  uploadRow: kind(tables.ImportRows, { ...stationNo, import_id: 1, row_no: 1, outcome: 'CREATED' }),
  audit: kind(tables.Audits, {
    id: 1,
    actor: 'Lin',
    action: 'PAYMENT_ORDER_VOID',
    target: '1',
    create_time: EARLIER,
  }),
  user: kind(tables.Users, { id: 1, name: 'Lin', name_key: 'lin', password_hash: 'a', roles: '["admin"]' }),
  attempt: kind(tables.WrongPasswords, { attempt_key: 'a' }),
  reported: kind(alias(ReportedFinding), { rule_code: 'RULE', target_id: '1' }),
};
type Kind = keyof typeof KINDS;
/** As the return type of a callback, it makes the compiler check the names of the columns. */
export type Row<Name extends Kind> = (typeof KINDS)[Name]['defaults'];

/** One row of each named kind, with the columns that differ from its defaults. */
export type Rows = { readonly [Name in Kind]?: Row<Name> };
/** Changes or adds rows. A list gives several rows of the kind, or none. */
export type Variant = { readonly [Name in Kind]?: Row<Name> | readonly Row<Name>[] };
export type RowCase = readonly [variant: Variant, expected: unknown];

/** Each case sees only its own rows. The database is left unchanged. */
export async function expectCases(
  store: Store,
  rows: Rows,
  read: (tx: Transaction) => Promise<unknown>,
  cases: readonly RowCase[],
): Promise<void> {
  const found: RowCase[] = [];
  await withRollback(store, async (tx) => {
    for (const { table } of Object.values(KINDS)) await tx.change(sql`DELETE FROM ${table}`);
    await tx.change(sql`SAVEPOINT emptied`);
    for (const [variant] of cases) {
      await insertVariant(tx, rows, variant);
      found.push([variant, await read(tx)]);
      await tx.change(sql`ROLLBACK TO SAVEPOINT emptied`);
    }
  });
  expect(found).to.deep.equal(cases);
}

/** Runs assertions that see only these rows. The database is left unchanged. */
export function withRows(
  store: Store,
  rows: Variant,
  check: (tx: Transaction) => Promise<void>,
): Promise<void> {
  return expectCases(store, {}, check, [[rows, undefined]]);
}

/** Expects one result for `rows` and for each variant in `found`, and none for each in `notFound`. */
export function expectFound(
  store: Store,
  rows: Rows,
  list: (db: Db) => Promise<readonly unknown[]>,
  { found = [], notFound }: { readonly found?: readonly Variant[]; readonly notFound: readonly Variant[] },
): Promise<void> {
  return expectCases(store, rows, async (db) => (await list(db)).length, [
    ...[{}, ...found].map((variant): RowCase => [variant, 1]),
    ...notFound.map((variant): RowCase => [variant, 0]),
  ]);
}

async function insertVariant(db: Db, rows: Rows, variant: Variant): Promise<void> {
  for (const name of Object.keys({ ...rows, ...variant }) as Kind[]) {
    const { table, defaults } = KINDS[name];
    for (const changes of [variant[name] ?? {}].flat()) {
      // With spread syntax, the compiler would work out every combination of three tables, which takes half a minute.
      const layers: unknown[] = [defaults, rows[name], changes];
      await insertRow(db, table, Object.assign({}, ...layers));
    }
  }
}
