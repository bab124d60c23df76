/** One bill with a row in every table that refers to it, for tests of lists. */

import { Place } from '../../../src/domain/pushes/place.ts';
import { snapshotTaskCode, stationTaskCode } from '../../../src/domain/tasks/task-codes.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import {
  type AnyTable,
  Audits,
  Differences,
  DoublePaymentApprovals,
  EarlierPayments,
  Handovers,
  HouseholdEvents,
  Mappings,
  OrderBills,
  Orders,
  OwnerDecisions,
  PartnerAccounts,
  PartnerBills,
  Places,
  PushedRows,
  Pushes,
  SessionBills,
  Sessions,
  Settlements,
  Slots,
  StationNotes,
  Tasks,
  UnmatchedResults,
  Versions,
} from '../database/tables.ts';
import {
  type AnyColumns,
  insertNumberedRow,
  insertRow,
  makeBillLock,
  makeMapping,
  makePartner,
  makePlatformAccount,
  makePlatformBill,
  makePropStation,
  makeSnapshot,
  type OnlyColumns,
} from './factory.ts';

/** All partners use the same number for their station. */
export const STATION_NO = 'ROOF-1';
const MONTH = '2026-10';

export type RelatedRows = Awaited<ReturnType<typeof makeRelatedRows>>;

/** Creates a partner with one roof and one bill, and one row in every table that depends on a bill. */
export async function makeRelatedRows(store: Store) {
  const { partnerOrgId } = await makePartner(store);
  const platformStationId = await makePropStation(store);
  await makeMapping(store, partnerOrgId, {
    partner_station_no: STATION_NO,
    platform_station_id: platformStationId,
  });
  const insertForPartner = <Table extends AnyTable, Row extends AnyColumns>(
    table: Table,
    columns: OnlyColumns<Table, Row>,
  ) => insertNumberedRow<Table, Row>(store, table, { partner_org_id: partnerOrgId, ...columns });
  const pushId = await insertForPartner(Pushes, {
    idempotency_key: 'one',
    trace_id: '0'.repeat(32),
    code: 'ACCEPTED',
    expires_at: '2030-01-01',
  });
  const makeTask = async (code: string) => {
    const task = {
      task_type: 'TEST',
      task_code: code,
      business_key: code,
      task_data: '{}',
      max_retry_count: 1,
    };
    return insertForPartner(Tasks, { ...task, stage: 'bill-station', next_execute_time: '2030-01-01' });
  };
  const stationCode = stationTaskCode(pushId, STATION_NO);
  const stationTaskId = await makeTask(stationCode);
  const messageId = await makeTask(`message ${pushId}`);
  const accountTaskId = await makeTask(`account ${pushId}`);
  const snapshotCode = snapshotTaskCode(partnerOrgId, platformStationId);
  await makeTask(snapshotCode);
  await insertRow(store, Handovers, {
    station_task_id: stationTaskId,
    partner_org_id: partnerOrgId,
    push_id: pushId,
    first_row_no: 1,
    partner_station_no: STATION_NO,
    last_row_no: 1,
    bill_count: 1,
    message_task_id: messageId,
  });
  await insertRow(store, PushedRows, {
    push_id: pushId,
    row_no: 1,
    receipt_index: 0,
    accepted: 1,
    content_hash: '0'.repeat(64),
    partner_station_no: STATION_NO,
    bill_year_month: MONTH,
  });
  await insertRow(store, Places, {
    push_id: pushId,
    row_no: 1,
    place: Place.CURRENT,
    account_task_id: accountTaskId,
  });
  const accountId = await insertForPartner(PartnerAccounts, {
    partner_station_no: STATION_NO,
    push_id: pushId,
    accept_no: 1,
  });
  const billId = await insertForPartner(PartnerBills, {
    customer_account_id: accountId,
    bill_year_month: MONTH,
    rent: '1.00',
    paid_amount: '2.00',
    push_id: pushId,
    push_row_no: 1,
    accept_no: 1,
    content_hash: '0'.repeat(64),
    last_push_time: '2026-11-01',
  });
  const orderId = await insertForPartner(Orders, {
    order_no: `RIPO-${partnerOrgId}`,
    create_user_id: 'Lin',
    current_publish_version: 1,
  });
  const sessionId = await insertForPartner(Sessions, {
    mode: 'NEW',
    status: 'PUBLISHED',
    creator_user_id: 'Lin',
    months: '[]',
  });
  const versionId = await insertNumberedRow(store, Versions, {
    payment_order_id: orderId,
    session_id: sessionId,
    target_data_version: 1,
    submit_attempt: 1,
    submit_token: 'one',
    version_build_status: 'PUBLISHED',
  });
  const bill = { platform_station_id: platformStationId, bill_year_month: MONTH, partner_bill_id: billId };
  await insertRow(store, SessionBills, { session_id: sessionId, ...bill });
  await insertForPartner(OrderBills, {
    ...bill,
    payment_order_id: orderId,
    payment_order_version_id: versionId,
    data_version: 1,
    amount: '1.00',
  });
  await insertForPartner(DoublePaymentApprovals, {
    ...bill,
    amount: '1.00',
    paid_to_others: '1.00',
    reason: 'agreed',
    created_by: 'Lin',
  });
  await insertForPartner(EarlierPayments, {
    platform_station_id: platformStationId,
    bill_year_month: MONTH,
    amount: '2.00',
    live: 1,
    import_id: 1,
    recorded_by: `clerk of ${partnerOrgId}`,
  });
  await insertForPartner(UnmatchedResults, {
    payment_order_id: orderId,
    platform_station_id: platformStationId,
    bill_year_month: MONTH,
    outcome: 'FAILED',
    mismatch: 'BILL_NOT_HELD',
    received_from: `bank of ${partnerOrgId}`,
    status: 'DISMISSED',
  });
  await insertForPartner(Settlements, {
    ...bill,
    kind: 'REFUNDED',
    amount: '1.00',
    warnings: '[]',
    reason: 'agreed',
    status: 'PENDING',
    requested_by: 'Lin',
  });
  await insertRow(store, HouseholdEvents, {
    platform_station_id: platformStationId,
    owner_id: 0,
    happening: JSON.stringify({ kind: 'CARD_CLOSED', ownerId: null }),
    reason: 'closed',
    status: 'REJECTED',
    requested_by: 'Lin',
  });
  await insertRow(store, OwnerDecisions, {
    platform_station_id: platformStationId,
    owner_id: 0,
    kind: 'GIVEN_UP',
    amount: '1.00',
    parts: '[]',
    bills: '[]',
    reason: 'agreed',
    status: 'REJECTED',
    requested_by: 'Lin',
  });
  const where = { partnerOrgId, platformStationId, month: MONTH };
  const platformAccountId = await makePlatformAccount(store, where);
  await makePlatformBill(store, { ...where, accountId: platformAccountId });
  await makeSnapshot(store, where);
  await makeBillLock(store, where);
  const differenceId = await insertForPartner(Differences, {
    station_id: platformStationId,
    share_month: MONTH,
    project_company_id: 1,
    status: 'MATCHED',
  });
  await insertRow(store, Slots, { stage: 'bill-station', partner_org_id: partnerOrgId, slot_no: 1 });
  const mapping = await store.one(
    sql`SELECT ${pick(Mappings, 'id')} FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
  );
  await insertRow(store, StationNotes, {
    station_mapping_id: mapping.id,
    bill_year_month: MONTH,
    author: 'Lin',
    note_text: `note of ${partnerOrgId}`,
  });
  // How audit entries name the station and the bill.
  const targets = [`${partnerOrgId}:${STATION_NO}`, billId];
  await insertRow(store, Audits, {
    actor: 'Lin',
    action: 'STATION_MAPPING_CREATE',
    target: targets[0]!,
  });
  await insertRow(store, Audits, { actor: 'Lin', action: 'BILL_VERIFICATION', target: billId });
  // This operation concerns something else that has the same id.
  await insertRow(store, Audits, { actor: 'Lin', action: 'PARTNER_CHANGE', target: billId });
  const taskCodes = [stationCode, `message ${pushId}`, `account ${pushId}`, snapshotCode];
  const platformStationNo = `P${platformStationId}`;
  return {
    partnerOrgId,
    platformStationId,
    platformStationNo,
    pushId,
    orderId,
    sessionId,
    billId,
    differenceId,
    targets,
    taskCodes,
  };
}
