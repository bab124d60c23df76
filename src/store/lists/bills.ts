/**
 * The lists that have a row for each partner's station and month: differences, both sides' bills, snapshots and locks.
 *
 * Each list describes its table for `readBillPage`, which finds the ids of a page in `listIndex` and then loads them
 * with `rowsOf`. If only some stations are shown, they form the subquery `wanted`, and `joinToWanted` finds their rows.
 * A filter that is null is not applied. The "holder" of a row is the payment order that has locked its month.
 *
 * The imported fragments come in pairs: `stationNames` needs one of the `joinBy…` joins, `holderColumns` needs
 * `joinHolder`, and `notesOf` gives both for the users' notes. In a difference, `stationId` is the platform station and
 * `shareMonth` the bill month. In our own accounts and bills, `smallStationId` is the platform station.
 */

import { BILL_AMOUNTS } from '../../domain/money.ts';
import { type BillPart, billsOfPart } from '../../domain/today.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { BillLock, PaymentOrderTable } from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { alias, outerAlias, pick, type Statement, sql } from '../statement.ts';
import { type BillFilter, type BillPageRequest, readBillIds, readBillPage, wanted } from './bill-page.ts';
import { hasFailedPayment, isHeld } from './held-or-failed.ts';
import { holderColumns, joinHolder } from './holders.ts';
import {
  itsPlatformStation,
  itsPlatformStationId,
  joinByPlatformStation,
  joinByStationNo,
  notesOf,
  stationNames,
} from './names.ts';

const PAYMENT = ['paymentStatus', 'paidAmount', 'currentPayable'] as const;
const TIMES = ['createTime', 'updateTime'] as const;

const d = alias(IncomeDifference, 'd');
const noteOfDifference = notesOf(d.shareMonth);
const DIFFERENCES = {
  table: d,
  month: d.shareMonth,
  partnerOrgId: d.partnerOrgId,
  id: d.id,
  listIndex: 'idx_difference_list',
  joinToWanted: sql`STRAIGHT_JOIN ${d} FORCE INDEX (uk_income_difference)
    ON ${d.partnerOrgId} = ${wanted.partnerOrgId} AND ${d.stationId} = ${wanted.platformStationId}`,
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(d, 'id', 'partnerOrgId', 'projectCompanyId', 'partnerBillId', 'platformBillId')},
           ${pick(d, 'partnerAccountId', 'platformAccountId', 'status', 'bothSidesReady')},
           ${pick(d, 'partnerSettlement', 'partnerRent', 'partnerPreRent', 'partnerFreeze', 'partnerDeduction')},
           ${pick(d, 'platformSettlement', 'platformRent', 'platformPreRent', 'platformFreeze', 'platformDeduction')},
           ${pick(d, 'diffSettlement', 'diffRent', 'diffPreRent', 'diffFreeze', 'diffDeduction')},
           ${pick(d, 'partnerQueryStatus', 'preRentCheckResult', 'preRentCheckReason', ...PAYMENT)},
           ${pick(d, 'acceptNo', 'dataVersion', 'financialVersion', ...TIMES)},
           ${d.stationId.as('platformStationId')}, ${d.shareMonth.as('billYearMonth')}, ${stationNames},
           ${noteOfDifference.columns},
           ${holderColumns}
      FROM ${d} ${joinByPlatformStation(d.partnerOrgId, d.stationId)} ${joinHolder(d.stationId, d.shareMonth)} ${noteOfDifference.join}
     WHERE ${d.id} IN (${ids})`,
};

export interface DifferenceFilter extends BillFilter {
  readonly status: string | null;
  /** The smallest difference in rent to show, whichever side is higher. */
  readonly rentDifferenceMin: string | null;
}

export function listDifferences(db: Sql, filter: DifferenceFilter, page: BillPageRequest) {
  const { status, rentDifferenceMin } = filter;
  const filters = [
    status === null ? null : sql`${d.status} = ${status}`,
    rentDifferenceMin === null ? null : sql`${d.rentDifference} >= ${rentDifferenceMin}`,
  ];
  return readBillPage(db, DIFFERENCES, filter, filters, page);
}

const b = alias(PartnerBill, 'b');
const a = alias(PartnerAccount, 'a');
const noteOfPartnerBill = notesOf(b.billYearMonth);
const PARTNER_BILLS = {
  table: b,
  month: b.billYearMonth,
  partnerOrgId: b.partnerOrgId,
  id: b.id,
  listIndex: 'idx_partner_bill_list',
  joinToWanted: sql`
    STRAIGHT_JOIN ${a} ON ${a.partnerOrgId} = ${wanted.partnerOrgId}
       AND ${a.partnerStationNo} = ${wanted.partnerStationNo}
    STRAIGHT_JOIN ${b} FORCE INDEX (uk_partner_bill) ON ${b.customerAccountId} = ${a.id}`,
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(b, 'id', 'partnerOrgId', 'billYearMonth', ...BILL_AMOUNTS, ...PAYMENT, 'partnerQueryStatus')},
           ${pick(b, 'unqualifiedReason', 'lostVerification', 'pushId', 'acceptNo', 'dataVersion', 'lastPushTime', ...TIMES)},
           ${itsPlatformStation}, ${stationNames}, ${noteOfPartnerBill.columns}, ${holderColumns}
      FROM ${b} JOIN ${a} ON ${a.id} = ${b.customerAccountId}
      ${joinByStationNo(a.partnerOrgId, a.partnerStationNo)} ${joinHolder(itsPlatformStationId, b.billYearMonth)}
      ${noteOfPartnerBill.join} WHERE ${b.id} IN (${ids})`,
};

export interface PartnerBillFilter extends BillFilter {
  /** Stored in `partnerQueryStatus`. */
  readonly verification: string | null;
  readonly paymentStatus: string | null;
  /** Only bills that have lost their verification for this reason, and have had no new one since. */
  readonly lostVerification: string | null;
  /** Only the bills behind one figure of the page "Today", such as PAID or IN_PAYMENT. */
  readonly part: BillPart | null;
}

export function listPartnerBills(db: Sql, filter: PartnerBillFilter, page: BillPageRequest) {
  return readBillPage(db, PARTNER_BILLS, filter, partnerBillFilters(filter), page);
}

/** The ids of the bills that `listPartnerBills` would return, in the same order. */
export function listPartnerBillIds(db: Sql, filter: PartnerBillFilter, page: BillPageRequest) {
  return readBillIds(db, PARTNER_BILLS, filter, partnerBillFilters(filter), page);
}

function partnerBillFilters(filter: PartnerBillFilter) {
  const { verification, paymentStatus, lostVerification, part } = filter;
  return [
    ...(part === null ? [] : filtersOfPart(part)),
    verification === null ? null : sql`${b.partnerQueryStatus} = ${verification}`,
    paymentStatus === null ? null : sql`${b.paymentStatus} = ${paymentStatus}`,
    lostVerification === null
      ? null
      : sql`${b.partnerQueryStatus} = 'NOT_VERIFIED' AND ${b.lostVerification} = ${lostVerification}`,
  ];
}

/** `held`: an order has locked the bill. `failed`: its last payment failed. Null means that it does not matter. */
function filtersOfPart(part: BillPart) {
  const { statuses, held, failed } = billsOfPart(part);
  const mustBe = (isTrue: boolean, condition: Statement) => (isTrue ? condition : sql`NOT ${condition}`);
  return [
    sql`${b.paymentStatus} IN (${statuses})`,
    // Few payments fail, so this condition comes first.
    failed === null ? null : mustBe(failed, hasFailedPayment(b.id)),
    held === null ? null : mustBe(held, isHeld(b.id)),
  ];
}

const c = alias(PlatformBill, 'c');
const ca = alias(PlatformAccount, 'ca');
const noteOfPlatformBill = notesOf(c.billYearMonth);
const PLATFORM_BILLS = {
  table: c,
  month: c.billYearMonth,
  partnerOrgId: c.partnerOrgId,
  id: c.id,
  listIndex: 'idx_platform_bill_list',
  joinToWanted: sql`
    STRAIGHT_JOIN ${ca} ON ${ca.partnerOrgId} = ${wanted.partnerOrgId}
       AND ${ca.smallStationId} = ${wanted.platformStationId}
    STRAIGHT_JOIN ${c} FORCE INDEX (uk_platform_bill) ON ${c.customerAccountId} = ${ca.id}`,
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(c, 'id', 'partnerOrgId', 'billYearMonth', ...BILL_AMOUNTS, ...PAYMENT, ...TIMES)},
           ${c.customerAccountId.as('platformAccountId')}, ${c.smallStationId.as('platformStationId')},
           ${c.delFlag.as('deleted')}, ${stationNames}, ${noteOfPlatformBill.columns}, ${holderColumns}
      FROM ${c} ${joinByPlatformStation(c.partnerOrgId, c.smallStationId)} ${joinHolder(c.smallStationId, c.billYearMonth)}
      ${noteOfPlatformBill.join} WHERE ${c.id} IN (${ids})`,
};

export function listPlatformBills(
  db: Sql,
  filter: BillFilter & { readonly deletedToo: boolean },
  page: BillPageRequest,
) {
  const filters = [filter.deletedToo ? null : sql`${c.delFlag} = 0`];
  return readBillPage(db, PLATFORM_BILLS, filter, filters, page);
}

const s = alias(BillSnapshot, 's');
/** How a page of snapshots is found. Lists with different columns share it. */
export const SNAPSHOT_KEYS = {
  table: s,
  month: s.billYearMonth,
  partnerOrgId: s.partnerOrgId,
  id: s.id,
  listIndex: 'idx_snapshot_list',
  joinToWanted: sql`STRAIGHT_JOIN ${s} FORCE INDEX (uk_bill_snapshot)
    ON ${s.partnerOrgId} = ${wanted.partnerOrgId} AND ${s.platformStationId} = ${wanted.platformStationId}`,
};
const SNAPSHOTS = {
  ...SNAPSHOT_KEYS,
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(s, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth', 'partnerBillId', 'platformBillId')},
           ${pick(s, 'diffId', 'canonicalAccountId', 'partnerRent', 'platformRent', 'deductionAmount', 'freezeAmount')},
           ${pick(s, ...PAYMENT, 'partnerQueryStatus', 'preRentCheckResult', 'acceptNo', 'dataVersion')},
           ${pick(s, 'financialVersion', 'taskId', 'requestGeneration', 'snapshotTime', ...TIMES)},
           ${stationNames},
           ${holderColumns}
      FROM ${s} ${joinByPlatformStation(s.partnerOrgId, s.platformStationId)} ${joinHolder(s.platformStationId, s.billYearMonth)}
     WHERE ${s.id} IN (${ids})`,
};

export function listSnapshots(
  db: Sql,
  filter: BillFilter & { readonly paymentStatus: string | null },
  page: BillPageRequest,
) {
  const { paymentStatus } = filter;
  const filters = [paymentStatus === null ? null : sql`${s.paymentStatus} = ${paymentStatus}`];
  return readBillPage(db, SNAPSHOTS, filter, filters, page);
}

const l = alias(BillLock, 'l');
const o = outerAlias(PaymentOrderTable, 'o');
const LOCKS = {
  table: l,
  month: l.billYearMonth,
  partnerOrgId: l.partnerOrgId,
  id: l.id,
  listIndex: 'idx_bill_lock_list',
  joinToWanted: sql`STRAIGHT_JOIN ${l} FORCE INDEX (idx_bill_lock_station)
    ON ${l.platformStationId} = ${wanted.platformStationId} AND ${l.partnerOrgId} = ${wanted.partnerOrgId}`,
  ofPlatformStation: { index: 'idx_bill_lock_station', column: l.platformStationId },
  rowsOf: (ids: readonly string[]) => sql`
    SELECT ${pick(l, 'id', 'lockKey', 'lockStatus', 'platformStationId', 'billYearMonth', 'partnerOrgId')},
           ${pick(l, 'paymentOrderId', 'sessionId', 'submitAttempt', 'dataVersion', 'releaseTime')},
           ${pick(l, 'releaseReason', 'createTime')}, ${pick(o, 'orderNo')},
           ${o.createUserId.as('orderCreatorUserId')},
           ${stationNames}
      FROM ${l} ${joinByPlatformStation(l.partnerOrgId, l.platformStationId)}
      LEFT JOIN ${o} ON ${o.id} = ${l.paymentOrderId} WHERE ${l.id} IN (${ids})`,
};

export function listBillLocks(
  db: Sql,
  filter: BillFilter & { readonly lockStatus: string | null },
  page: BillPageRequest,
) {
  const { lockStatus } = filter;
  const filters = [lockStatus === null ? null : sql`${l.lockStatus} = ${lockStatus}`];
  return readBillPage(db, LOCKS, filter, filters, page);
}
