/**
 * Finds months of a station that were paid to more than one partner, and stores approvals of a second payment (PAY-8).
 * Payments are found by the order bills that were paid, so later changes of the station mapping do not matter.
 *
 * The column `liveBillId` of an approval is its bill's id until it is withdrawn, then null. It is unique, so a bill has
 * at most one valid approval.
 */

import type { ApprovalStatus } from '../../domain/reservation.ts';
import { payableValueOf } from '../bills/partner-bills.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock, DoublePaymentApproval, OrderBill, PaymentFact } from '../entities/payment.ts';
import { wanted } from '../lists/bill-page.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinByPlatformStation, stationNames } from '../lists/names.ts';
import { stationsOfSelection } from '../lists/of-stations.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, columnNames, narrowed, type Picked, pick, sql, tableName, typed } from '../statement.ts';
import { isLive } from './bill-locks.ts';

const a = alias(PartnerAccount, 'a');
/**
 * `approval`, `approvedBill`, `paidBill` and `payment` have long SQL names, because they occur inside other statements.
 */
const approval = alias(DoublePaymentApproval, 'approval');
const approvals = alias(DoublePaymentApproval);
const approvedBill = alias(PartnerBill, 'approved_bill');
const b = alias(PartnerBill, 'b');
const l = alias(BillLock);
const m = alias(StationMappingTable, 'm');
const paidBill = alias(OrderBill, 'paid_bill');
const payment = alias(PaymentFact, 'payment');

/** Columns of the surrounding statement, as SQL text: the ids of partner, platform station and bill, and the month. */
export interface BillColumns {
  readonly partner: string;
  readonly station: string;
  readonly month: string;
  readonly bill: string;
}

/** The amount that other partners were paid for the month, CNY, minus reversals; null if nothing was paid. */
export function paidToOthers(columns: Omit<BillColumns, 'bill'>): string {
  return `(SELECT SUM(${payment.amount})
     FROM ${paidBill} FORCE INDEX (idx_order_bill_station)
     JOIN ${payment} FORCE INDEX (idx_payment_partner_bill)
       ON ${payment.partnerBillId} = ${paidBill.partnerBillId} AND ${payment.orderBillId} = ${paidBill.id}
    WHERE ${paidBill.platformStationId} = ${columns.station} AND ${paidBill.billYearMonth} = ${columns.month}
      AND ${paidBill.partnerOrgId} <> ${columns.partner})`;
}

/**
 * True if a bill must not be paid: another partner was paid for its month, and no approval covers the bill. An approval
 * covers the bill's amount and the other payments up to the values that the clerk saw. The right side of the
 * comparison is the approved amount of other payments, or 0 without such an approval.
 */
export function isPaidToOther(columns: BillColumns): string {
  return `COALESCE(${paidToOthers(columns)}, 0) > COALESCE((
    SELECT ${approval.paidToOthers} FROM ${approval}
      JOIN ${approvedBill} ON ${approvedBill.id} = ${approval.liveBillId}
     WHERE ${approval.liveBillId} = ${columns.bill} AND ${approval.amount} >= ${payableValueOf(approvedBill)}),
           0)`;
}

export interface BillToApprove extends Picked<typeof b, 'partnerOrgId' | 'billYearMonth'> {
  readonly partnerBillId: string;
  /** Null if the partner's station is not mapped to a platform station. */
  readonly platformStationId: string | null;
  /** CNY. */
  readonly amount: string;
  readonly paidToOthers: string | null;
}

export function findBillToApprove(sql: Sql, partnerBillId: string): Promise<BillToApprove | null> {
  const columns = {
    partner: b.partnerOrgId.text,
    station: m.platformStationId.text,
    month: b.billYearMonth.text,
  };
  return sql.maybeOne(
    typed`SELECT ${b.id.as('partnerBillId')}, ${pick(b, 'partnerOrgId')}, ${pick(m, 'platformStationId')},
            ${pick(b, 'billYearMonth')}, ${payableValueOf(b)} ${AS.text('amount')},
            ${paidToOthers(columns)} ${AS.textOrNull('paidToOthers')}
       FROM ${b}
       JOIN ${a} ON ${a.id} = ${b.customerAccountId}
       LEFT JOIN ${m} ON ${m.partnerOrgId} = ${a.partnerOrgId}
        AND ${m.partnerStationNo} = ${a.partnerStationNo}
      WHERE ${b.id} = ? AND ${b.delFlag} = 0`,
    [partnerBillId],
  );
}

export interface ApprovalRow
  extends Picked<
    typeof approvals,
    | 'id'
    | 'partnerOrgId'
    | 'platformStationId'
    | 'billYearMonth'
    | 'partnerBillId'
    | 'amount'
    | 'paidToOthers'
    | 'reason'
    | 'createdBy'
    | 'createTime'
    | 'paymentOrderId'
    | 'usedTime'
    | 'withdrawnBy'
    | 'withdrawnTime'
    | 'withdrawalReason'
  > {
  readonly status: ApprovalStatus;
}

const COLUMNS = typed`${pick(approvals, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth')},
                 ${pick(approvals, 'partnerBillId', 'amount', 'paidToOthers', 'reason', 'status')},
                 ${pick(approvals, 'createdBy', 'createTime', 'paymentOrderId', 'usedTime')},
                 ${pick(approvals, 'withdrawnBy', 'withdrawnTime', 'withdrawalReason')}`;

/** Null: any. */
export interface ApprovalFilter {
  readonly partnerOrgId: string | null;
  readonly platformStationId: string | null;
  readonly billYearMonth: string | null;
  readonly partnerBillId: string | null;
  readonly status: string | null;
  /** The id of a list of stations that the user has pasted. */
  readonly stationSelection: string | null;
}

const v = alias(DoublePaymentApproval, 'v');

/** Newest first. There are only few approvals. */
export async function listApprovals(db: Sql, filter: ApprovalFilter, page: IdPageRequest) {
  const { partnerOrgId, platformStationId, billYearMonth, partnerBillId, status, stationSelection } = filter;
  // `stationsOfSelection` is a subquery with the stations of the selection; `wanted` names its columns.
  const filters = [
    partnerOrgId === null ? null : sql`${v.partnerOrgId} = ${partnerOrgId}`,
    platformStationId === null ? null : sql`${v.platformStationId} = ${platformStationId}`,
    billYearMonth === null ? null : sql`${v.billYearMonth} = ${billYearMonth}`,
    partnerBillId === null ? null : sql`${v.partnerBillId} = ${partnerBillId}`,
    status === null ? null : sql`${v.status} = ${status}`,
    stationSelection === null
      ? null
      : sql`(${v.partnerOrgId}, ${v.platformStationId}) IN
            (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`,
  ];
  const { ids, nextCursor } = await findIdPage(db, { from: v, id: v.id }, filters, page);
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${pick(
      v,
      'id',
      'partnerOrgId',
      'platformStationId',
      'billYearMonth',
      'partnerBillId',
      'amount',
      'paidToOthers',
      'reason',
      'createdBy',
      'createTime',
      'paymentOrderId',
      'usedTime',
      'withdrawnBy',
      'withdrawnTime',
      'withdrawalReason',
    )}, ${narrowed<{ status: ApprovalStatus }>(v.status.as('status'))}, ${stationNames}
          FROM ${v} ${joinByPlatformStation(v.partnerOrgId, v.platformStationId)} WHERE ${v.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

export function findApproval(sql: Sql, id: string): Promise<ApprovalRow | null> {
  return sql.maybeOne<ApprovalRow>(typed`SELECT ${COLUMNS} FROM ${approvals} WHERE ${approvals.id} = ?`, [
    id,
  ]);
}

/** The approval that is currently valid for a bill. */
export function findLiveApproval(sql: Sql, partnerBillId: string): Promise<ApprovalRow | null> {
  return sql.maybeOne<ApprovalRow>(
    typed`SELECT ${COLUMNS} FROM ${approvals} WHERE ${approvals.liveBillId} = ?`,
    [partnerBillId],
  );
}

/** The caller must hold the guard of the platform station. This is true for all writes in this file. */
export function insertApproval(
  sql: Sql,
  bill: BillToApprove,
  { reason, actor }: { readonly reason: string; readonly actor: string },
): Promise<string> {
  return sql.insert(
    `INSERT INTO ${tableName(DoublePaymentApproval)}
       (${columnNames(DoublePaymentApproval, 'partnerOrgId', 'platformStationId', 'billYearMonth')},
        ${columnNames(DoublePaymentApproval, 'partnerBillId', 'liveBillId', 'amount', 'paidToOthers')},
        ${columnNames(DoublePaymentApproval, 'reason', 'createdBy')})
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    [
      bill.partnerOrgId,
      bill.platformStationId,
      bill.billYearMonth,
      bill.partnerBillId,
      bill.partnerBillId,
      bill.amount,
      bill.paidToOthers,
      reason,
      actor,
    ],
  );
}

export async function withdrawApproval(
  sql: Sql,
  id: string,
  { reason, actor }: { readonly reason: string | null; readonly actor: string },
): Promise<void> {
  await sql.changeExactly(
    1,
    'withdrawing an approval',
    `UPDATE ${v} SET ${v.status} = 'WITHDRAWN', ${v.liveBillId} = NULL, ${v.withdrawnBy} = ?,
            ${v.withdrawnTime} = NOW(3),
            ${v.withdrawalReason} = ?
      WHERE ${v.id} = ? AND ${v.liveBillId} IS NOT NULL`,
    [actor, reason, id],
  );
}

/** For bills that an order has just reserved. */
export async function markApprovalsUsed(
  sql: Sql,
  paymentOrderId: string,
  partnerBillIds: readonly string[],
): Promise<void> {
  if (partnerBillIds.length === 0) return;
  await sql.change(
    `UPDATE ${v} SET ${v.status} = 'USED', ${v.paymentOrderId} = ?, ${v.usedTime} = NOW(3)
      WHERE ${v.liveBillId} IN (?)`,
    [paymentOrderId, partnerBillIds],
  );
}

/** Whether an order holds a lock on the bill, or a part of the bill is paid. */
export async function isHeldOrPaid(
  sql: Sql,
  bill: Pick<ApprovalRow, 'partnerBillId' | 'platformStationId' | 'billYearMonth'>,
): Promise<boolean> {
  const { held } = await sql.one(
    typed`SELECT EXISTS (SELECT 1 FROM ${l}
                     WHERE ${l.platformStationId} = ? AND ${l.billYearMonth} = ?
                       AND ${isLive(l)}
                       AND ${l.partnerBillId} = ?)
         OR COALESCE((SELECT SUM(${payment.amount}) FROM ${payment} WHERE ${payment.partnerBillId} = ?),
                     0) > 0 ${AS.numeric('held')}`,
    [bill.platformStationId, bill.billYearMonth, bill.partnerBillId, bill.partnerBillId],
  );
  return Number(held) === 1;
}
