/**
 * Fills the database with a year of a company: many bills on each side, with their differences, snapshots, pushes,
 * tasks and payments. The server itself creates the rows, so that half a million of each take only minutes. Only the
 * columns that lists read have realistic values. The first partner's few rows are years older than all others.
 */

import { ItemState } from '../../../src/domain/bulk/bulk-action.ts';
import { Place } from '../../../src/domain/pushes/place.ts';
import { stationTaskCode } from '../../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { StoredOpenItem } from '../../../src/store/entities/owed.ts';
import { alias, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { plain } from '../database/plain-sql.ts';
import {
  type AnyTable,
  Audits,
  BulkActionItems,
  BulkActions,
  Differences,
  Locks,
  Mappings,
  OrderBills,
  Orders,
  PartnerAccounts,
  PartnerBills,
  Partners,
  Places,
  PlatformAccounts,
  PlatformBills,
  PropStations,
  PushCompletions,
  PushedRows,
  Pushes,
  PushMonths,
  SessionBills,
  Sessions,
  Snapshots,
  StationNotes,
  Tasks,
  Versions,
} from '../database/tables.ts';
import type { OnlyColumns } from './factory.ts';

const MONTHS = 12;
const STATIONS_OF_PUSH = 500;
const PARTNERS = 20;
const ROWS_AT_ONCE = 50_000;

export interface LargeWorld {
  /** This partner has few bills, which are older than all others. */
  readonly oldest: string;
  /** This partner has about half of all bills. */
  readonly largest: string;
  readonly stations: number;
}

/** @param bills number of bills on each side */
export async function makeLargeWorld(store: Store, bills: number): Promise<LargeWorld> {
  const stations = Math.ceil(bills / MONTHS);
  await createNumberTable(store, Math.max(bills, 1_000));
  for (const { table, count, columns } of tablesOf(bills, stations)) {
    const names = Object.keys(columns).join(', ');
    const values = Object.values(columns).join(', ');
    for (let from = 0; from < count; from += ROWS_AT_ONCE)
      await store.change(
        sql`INSERT INTO ${table} (${plain(names)}) SELECT ${plain(values)} FROM a_number
          WHERE n >= ${from} AND n < ${Math.min(count, from + ROWS_AT_ONCE)} ORDER BY n`,
      );
    await store.many(sql`ANALYZE TABLE ${table}`);
  }
  return { oldest: '1', largest: '2', stations };
}

/** Creates the table `a_number` with the numbers 0, 1, 2, … */
async function createNumberTable(store: Store, count: number): Promise<void> {
  await store.change(sql`CREATE TABLE a_number (n int unsigned not null primary key)`);
  await store.change(sql`INSERT INTO a_number VALUES (0)`);
  for (let existing = 1; existing < count; existing *= 2)
    await store.change(
      sql`INSERT INTO a_number SELECT n + ${existing} FROM a_number WHERE n + ${existing} < ${count}`,
    );
}

/** @param columns SQL expressions on `n`, by column name */
function tablePlan<Table extends AnyTable, Row extends Record<string, string>>(
  table: Table,
  count: number,
  columns: OnlyColumns<Table, Row>,
) {
  return { table, count, columns };
}

/** Bill `n` belongs to station `n DIV 12`, for its month `n MOD 12`. */
const STATION = `(n DIV ${MONTHS})`;
const OLD_STATIONS = 100;

/** Partner 1 has the old stations, partner 2 every second of the others, and further partners share the rest. */
const partnerOf = (station: string) =>
  `IF(${station} < ${OLD_STATIONS}, 1, IF(${station} % 2 = 0, 2, 3 + ${station} % ${PARTNERS - 2}))`;
const monthOf = (station: string, month: string) =>
  `CONCAT(IF(${station} < ${OLD_STATIONS}, '2020-', '2026-'), LPAD(${month} + 1, 2, '0'))`;
const MONTH = monthOf(STATION, `n MOD ${MONTHS}`);
/**
 * An SQL expression that gives almost all rows the value `common`. Each rare value occurs in one of 997 rows, but the
 * last one only in the 20 oldest rows.
 */
const mostly = (common: string, ...rare: readonly string[]) =>
  `CASE WHEN n % 997 = 0 THEN '${rare[0]}' ${rare
    .slice(1, -1)
    .map((value, at) => `WHEN n % 997 = ${at + 1} THEN '${value}'`)
    .join(' ')} WHEN n < 20 THEN '${rare.at(-1)}' ELSE '${common}' END`;

const PAYMENT = {
  payment_status: mostly('PAID', 'PAYABLE', 'NOT_VERIFIED', 'PARTIALLY_PAID', 'SETTLED', 'UNQUALIFIED'),
  partner_query_status: mostly('VERIFIED', 'NOT_VERIFIED', 'UNQUALIFIED'),
};

/** Conditions such as `n = 7` give a few rows a rare value, which the filter of a list must find among the others. */
function tablesOf(bills: number, stations: number) {
  const pushes = Math.ceil(bills / STATIONS_OF_PUSH);
  const orders = Math.max(20, Math.ceil(bills / 1_000));
  return [
    tablePlan(Partners, PARTNERS, {
      partner_org_id: 'n + 1',
      org_code: "CONCAT('P', n)",
      name: "CONCAT('Partner ', n)",
      payment_flow: "'ENABLED'",
    }),
    tablePlan(PropStations, stations, {
      id: 'n + 1',
      station_no: "CONCAT('PS', n)",
      name: "CONCAT('Roof ', n)",
    }),
    tablePlan(Mappings, stations, {
      id: 'n + 1',
      partner_org_id: partnerOf('n'),
      partner_station_no: "CONCAT('S', n)",
      partner_station_id: "CONCAT('SID', n)",
      platform_station_id: 'IF(n = 5, NULL, n + 1)',
      household_name: "CONCAT('Household ', n)",
      project_company_id: '1',
      project_company_name: "'Company'",
      active_from_month: "'2020-01'",
    }),
    tablePlan(alias(StoredOpenItem), stations * 3, {
      platform_station_id: 'n DIV 3 + 1',
      part_no: 'n % 3',
      owner_id: '0',
      partner_org_id: partnerOf('(n DIV 3)'),
      project_company_id: '1',
      bill_year_month: monthOf('(n DIV 3)', 'n % 3'),
      due_month: monthOf('(n DIV 3)', '3'),
      work_month: "IF(n < 20, '2020-04', NULL)",
      reason: mostly('TO_PAY', 'FROZEN', 'NO_BILL', 'NOT_PROPOSED'),
      amount: '100.00',
    }),
    tablePlan(PartnerAccounts, stations, {
      id: 'n + 1',
      partner_org_id: partnerOf('n'),
      partner_station_no: "CONCAT('S', n)",
      last_bill_month: monthOf('n', '11'),
      push_id: '1',
      accept_no: '1',
    }),
    tablePlan(PlatformAccounts, stations, {
      id: 'n + 1',
      partner_org_id: partnerOf('n'),
      small_station_id: 'n + 1',
    }),
    tablePlan(PartnerBills, bills, {
      id: 'n + 1',
      customer_account_id: `${STATION} + 1`,
      partner_org_id: partnerOf(STATION),
      bill_year_month: MONTH,
      rent: '100.00',
      push_id: `n DIV ${STATIONS_OF_PUSH} + 1`,
      push_row_no: `n % ${STATIONS_OF_PUSH}`,
      accept_no: '1',
      content_hash: "REPEAT('0', 64)",
      last_push_time: "'2026-11-01'",
      ...PAYMENT,
    }),
    tablePlan(PlatformBills, bills, {
      customer_account_id: `${STATION} + 1`,
      partner_org_id: partnerOf(STATION),
      small_station_id: `${STATION} + 1`,
      bill_year_month: MONTH,
      rent: '100.00',
      del_flag: 'n % 997 = 0',
    }),
    tablePlan(Differences, bills, {
      id: 'n + 1',
      partner_org_id: partnerOf(STATION),
      station_id: `${STATION} + 1`,
      share_month: MONTH,
      project_company_id: '1',
      partner_bill_id: 'n + 1',
      accept_no: '1',
      status: mostly('MATCHED', 'MISMATCHED', 'PARTNER_ONLY', 'PLATFORM_ONLY'),
      diff_rent: 'IF(n % 997 = 0, 150, 0)',
      ...PAYMENT,
    }),
    tablePlan(Snapshots, bills, {
      partner_org_id: partnerOf(STATION),
      platform_station_id: `${STATION} + 1`,
      bill_year_month: MONTH,
      ...PAYMENT,
    }),
    tablePlan(Locks, bills, {
      lock_key: "CONCAT('k', n)",
      lock_status: mostly('RELEASED', 'ACTIVE', 'RESERVED'),
      release_reason: "'PAYMENT_SUCCESS'",
      platform_station_id: `${STATION} + 1`,
      bill_year_month: MONTH,
      partner_org_id: partnerOf(STATION),
      payment_order_id: `n % ${orders} + 1`,
      payment_order_version_id: `n % ${orders} + 1`,
      order_bill_id: 'n + 1',
      session_id: `n % ${orders} + 1`,
      submit_attempt: '1',
      data_version: '1',
    }),
    tablePlan(Orders, orders, {
      id: 'n + 1',
      order_no: "CONCAT('RIPO-', n)",
      partner_org_id: `IF(n < 10, 1, n % ${PARTNERS} + 1)`,
      create_user_id: "'Lin'",
      current_publish_version: '1',
      order_status: "IF(n = 3, 'VOID', 'OPEN')",
    }),
    tablePlan(Versions, orders, {
      id: 'n + 1',
      payment_order_id: 'n + 1',
      session_id: 'n + 1',
      target_data_version: '1',
      submit_attempt: '1',
      submit_token: "CONCAT('t', n)",
      version_build_status: "'PUBLISHED'",
    }),
    tablePlan(OrderBills, bills, {
      id: 'n + 1',
      payment_order_id: `n % ${orders} + 1`,
      payment_order_version_id: `n % ${orders} + 1`,
      data_version: '1',
      partner_org_id: partnerOf(STATION),
      partner_bill_id: 'n + 1',
      platform_station_id: `${STATION} + 1`,
      bill_year_month: MONTH,
      amount: '100.00',
    }),
    tablePlan(Sessions, orders, {
      id: 'n + 1',
      partner_org_id: `IF(n < 10, 1, n % ${PARTNERS} + 1)`,
      mode: "'NEW'",
      status: "IF(n = 3, 'SUBMIT_FAILED', 'PUBLISHED')",
      target_payment_order_id: 'n + 1',
      creator_user_id: "'Lin'",
      months: "'[]'",
    }),
    tablePlan(SessionBills, bills, {
      session_id: `n % ${orders} + 1`,
      platform_station_id: `${STATION} + 1`,
      bill_year_month: MONTH,
      partner_bill_id: 'n + 1',
    }),
    tablePlan(Pushes, pushes, {
      push_id: 'n + 1',
      partner_org_id: `IF(n < 20, 1, n % ${PARTNERS - 1} + 2)`,
      idempotency_key: "CONCAT('key-', n)",
      trace_id: "LPAD(HEX(n), 32, '0')",
      accept_no: 'n + 1',
      code: "IF(n = 7, 'PARTIALLY_ACCEPTED', 'ACCEPTED')",
      requested_count: String(STATIONS_OF_PUSH),
      accepted_count: String(STATIONS_OF_PUSH),
      refused_count: 'n = 7',
      expires_at: "'2030-01-01'",
    }),
    tablePlan(PushMonths, pushes, { push_id: 'n + 1', bill_year_month: "IF(n < 20, '2020-01', '2026-10')" }),
    tablePlan(PushCompletions, pushes, {
      push_id: 'n + 1',
      completion_no: '1',
      state: "IF(n = 7, 'COMPLETE_WITH_EXCEPTIONS', 'COMPLETE')",
      row_count: String(STATIONS_OF_PUSH),
      amount: '1',
      exception_count: 'n = 7',
      exception_amount: '0',
      completed_at: "'2026-11-01'",
    }),
    tablePlan(PushedRows, bills, {
      push_id: `n DIV ${STATIONS_OF_PUSH} + 1`,
      row_no: `n % ${STATIONS_OF_PUSH} + 1`,
      receipt_index: `n % ${STATIONS_OF_PUSH}`,
      accepted: '1',
      content_hash: "REPEAT('0', 64)",
      partner_station_no: `CONCAT('S', ${STATION})`,
      bill_year_month: MONTH,
      rent: '100.00',
    }),
    tablePlan(Places, bills, {
      push_id: `n DIV ${STATIONS_OF_PUSH} + 1`,
      row_no: `n % ${STATIONS_OF_PUSH} + 1`,
      rent: '100.00',
      place: `IF(n % 997 = 0, ${Place.DIFF_FAILED}, ${Place.CURRENT})`,
      reason: "IF(n % 997 = 0, 'NO_PLATFORM_STATION', NULL)",
    }),
    tablePlan(Tasks, bills, {
      id: 'n + 1',
      task_type: "'PARTNER_STATION_BILL'",
      // The quotes end and begin the fixed texts of the code.
      task_code: `CONCAT('${stationTaskCode(
        `', n DIV ${STATIONS_OF_PUSH} + 1, '`,
        `S', ${STATION}, IF(n % 12 = 0, '', CONCAT('/', n)), '`,
      )}')`,
      business_key: "CONCAT('key-', n)",
      task_data: "'{}'",
      status: `IF(n = 11, ${TaskStatus.FAILED}, IF(n = 12, ${TaskStatus.CANCELLED}, ${TaskStatus.SUCCESS}))`,
      max_retry_count: '8',
      retry_count: '8',
      next_execute_time: "'2026-11-01'",
      stage: "ELT(n % 4 + 1, 'bill-station', 'income-diff', 'account-shard', 'bill-snapshot')",
      partner_org_id: partnerOf(STATION),
      push_id: `n DIV ${STATIONS_OF_PUSH} + 1`,
    }),
    tablePlan(StationNotes, stations, {
      station_mapping_id: 'n + 1',
      bill_year_month: "IF(n < 60, '2020-01', '2026-10')",
      note_text: "'called'",
      author: "'Lin'",
    }),
    tablePlan(BulkActions, 20, {
      id: 'n + 1',
      kind: "IF(n = 7, 'RETRY', 'VERIFY')",
      chosen_by: "'{}'",
      is_complete: '1',
      created_by: "'Lin'",
      started_by: "'Lin'",
      start_time: "'2026-11-01'",
      reason: "'checked'",
    }),
    tablePlan(BulkActionItems, Math.min(bills / 2, 20_000), {
      action_id: '1',
      item_no: 'n + 1',
      state: `IF(n = 7, ${ItemState.LEFT_OUT}, ${ItemState.DONE})`,
      reason: "IF(n = 7, 'PUSHED_AGAIN', NULL)",
      partner_org_id: partnerOf(STATION),
      partner_station_no: `CONCAT('S', ${STATION})`,
      bill_year_month: MONTH,
      amount: '100.00',
      partner_bill_id: 'n + 1',
    }),
    tablePlan(Audits, bills, {
      actor: "IF(n < 60, 'Chen', 'Lin')",
      action: "IF(n < 60, 'PARTNER_CREATE', 'BILL_VERIFICATION')",
      target: 'n',
    }),
  ];
}
