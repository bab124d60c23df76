/**
 * The inspection scans large tables in ranges, with one short statement for each range (`find-in-ranges.ts`).
 *
 * Each constant here describes one such scan: the table, the index that gives the order, and `step`, the number of rows
 * in a range. The steps are chosen so that a range takes a few hundred milliseconds on a busy machine.
 *
 * Rows with the same key are always in the same range. So a range can be larger if its key is not unique.
 */

import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { SettlementEntry } from '../entities/overpayment.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock, OrderBill, PaymentOrderVersionTable } from '../entities/payment.ts';
import { EarlierPayment, PaymentFact } from '../entities/payment-result.ts';
import { PushedRow, PushedRowPlace } from '../entities/push.ts';
import { UnmatchedResult } from '../entities/unmatched-result.ts';
import { alias, type Column, type Indexed } from '../statement.ts';
import type { ScanKey } from './key-ranges.ts';

const differences = alias(IncomeDifference);
const earlierPayments = alias(EarlierPayment);
const orderBills = alias(OrderBill);
const payments = alias(PaymentFact);
const places = alias(PushedRowPlace);
const pushedRows = alias(PushedRow);
const settlementEntries = alias(SettlementEntry);
const tasks = alias(Task);

const byId = (table: Indexed<never> & { readonly id: Column<string> }, step: number): ScanKey => ({
  table,
  columns: [table.id],
  indexedTable: table.by('PRIMARY'),
  step,
});

export const BILL_LOCKS = byId(alias(BillLock), 20_000);
export const ORDER_VERSIONS = byId(alias(PaymentOrderVersionTable), 2_000);
export const PARTNER_BILLS = byId(alias(PartnerBill), 10_000);
export const PLATFORM_BILLS = byId(alias(PlatformBill), 10_000);
export const DIFFERENCES = byId(alias(IncomeDifference), 5_000);
export const SNAPSHOTS = byId(alias(BillSnapshot), 10_000);
export const PARTNER_ACCOUNTS = byId(alias(PartnerAccount), 2_000);
export const PLATFORM_ACCOUNTS = byId(alias(PlatformAccount), 2_000);
export const UNMATCHED_RESULTS = byId(alias(UnmatchedResult), 10_000);
export const STATION_MAPPINGS = byId(alias(StationMappingTable), 10_000);

/** A range contains whole platform stations, with about `step` order bills in all. */
export const ORDER_BILLS_BY_STATION: ScanKey = {
  table: orderBills,
  columns: [orderBills.platformStationId],
  indexedTable: orderBills.by('idx_order_bill_station'),
  step: 50_000,
};

export const SETTLEMENT_ENTRIES_BY_STATION: ScanKey = {
  table: settlementEntries,
  columns: [settlementEntries.platformStationId],
  indexedTable: settlementEntries.by('idx_settlement_entry_month'),
  step: 5_000,
};

/** A range contains whole platform stations, with about `step` earlier payments in all. */
export const EARLIER_PAYMENTS_BY_STATION: ScanKey = {
  table: earlierPayments,
  columns: [earlierPayments.platformStationId],
  indexedTable: earlierPayments.by('uk_earlier_payment'),
  step: 5_000,
};

/** Bills with payments of orders, found through the payments. */
export const PAID_BILLS: ScanKey = {
  table: payments,
  columns: [payments.partnerBillId],
  indexedTable: payments.by('idx_payment_partner_bill'),
  step: 10_000,
};

/** Tasks in the order of the index that has their status. All tasks that belong to no push are one range. */
export const TASKS_BY_PUSH: ScanKey = {
  table: tasks,
  columns: [tasks.pushId],
  indexedTable: tasks.by('idx_task_push'),
  step: 50_000,
};

export const PUSHED_ROWS: ScanKey = {
  table: pushedRows,
  columns: [pushedRows.pushId, pushedRows.rowNo],
  indexedTable: pushedRows.by('PRIMARY'),
  step: 20_000,
};
export const PLACES: ScanKey = {
  table: places,
  columns: [places.pushId, places.rowNo],
  indexedTable: places.by('PRIMARY'),
  step: 5_000,
};
/** A range contains whole pushes, with about `step` rows in all. */
export const PUSHES_BY_ROWS: ScanKey = {
  table: places,
  columns: [places.pushId],
  indexedTable: places.by('PRIMARY'),
  step: 50_000,
};

/** A range contains whole project companies, with about `step` differences in all. */
export const PROJECT_COMPANIES: ScanKey = {
  table: differences,
  columns: [differences.projectCompanyId],
  indexedTable: differences.by('idx_difference_project'),
  step: 20_000,
};
