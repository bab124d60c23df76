/**
 * Finds months of a station that were paid to more than one partner, and stores approvals of a second payment (PAY-8).
 *
 * The column `liveBillId` of an approval is its bill's id until it is withdrawn, then null. It is unique, so a bill has
 * at most one valid approval.
 */

import type { ApprovalStatus } from '../../../domain/payments/selection/reservation.ts';
import type { Db } from '../../db.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { BillLock } from '../../entities/payment.ts';
import { DoublePaymentApproval, PaymentFact } from '../../entities/payment-result.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { findIdPage, type IdPageRequest } from '../../lists/id-page.ts';
import { loadRows } from '../../lists/load-rows.ts';
import { stationNamesIn } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  is,
  narrowed,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../../statement.ts';
import { isLive } from '../locks/bill-locks.ts';
import { type BillColumns, paidToOthers } from '../results/paid-amounts.ts';

const account = alias(PartnerAccount, 'a');
/** `approval` and `approvedBill` have long SQL names, because they occur inside other statements. */
const approval = alias(DoublePaymentApproval, 'approval');
const approvedBill = alias(PartnerBill, 'approved_bill');
const partnerBill = alias(PartnerBill, 'b');
const lock = alias(BillLock);
const mapping = alias(StationMappingTable, 'm');
const payment = alias(PaymentFact, 'payment');
const storedApproval = alias(DoublePaymentApproval, 'v');

/**
 * True if a bill must not be paid: another partner was paid for its month, and no approval covers the bill. An approval
 * covers the bill's amount and the other payments up to the values that the clerk saw. The right side of the
 * comparison is the approved amount of other payments, or 0 without such an approval. The first comparison saves
 * its look-up for nearly all bills.
 */
export function isPaidToOther(columns: BillColumns): Statement {
  return sql`(${paidToOthers(columns)} > 0 AND ${paidToOthers(columns)} > COALESCE((
    SELECT ${approval.paidToOthers} FROM ${approval}
      JOIN ${approvedBill} ON ${approvedBill.id} = ${approval.liveBillId}
     WHERE ${approval.liveBillId} = ${columns.bill} AND ${approval.amount} >= ${payableValueOf(approvedBill)}),
           0))`;
}

/** `platformStationId` is null if the partner's station has none, and `paidToOthers` if they were paid nothing. */
export type BillToApprove = RowOf<typeof BILL_TO_APPROVE>;

const PAID_TO_OTHERS = paidToOthers({
  partner: partnerBill.partnerOrgId,
  station: mapping.platformStationId,
  month: partnerBill.billYearMonth,
});
const BILL_TO_APPROVE = sql`${partnerBill.id.as('partnerBillId')}, ${pick(partnerBill, 'partnerOrgId')},
  ${pick(mapping, 'platformStationId')},
  ${pick(partnerBill, 'billYearMonth')}, ${payableValueOf(partnerBill)} ${AS.text('amount')},
  NULLIF(${PAID_TO_OTHERS}, 0) ${AS.textOrNull('paidToOthers')}`;

export function findBillToApprove(db: Db, partnerBillId: string): Promise<BillToApprove | null> {
  return db.maybeOne(
    sql`SELECT ${BILL_TO_APPROVE}
       FROM ${partnerBill}
       JOIN ${account} ON ${account.id} = ${partnerBill.customerAccountId}
       LEFT JOIN ${mapping} ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
        AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
      WHERE ${partnerBill.id} = ${partnerBillId} AND ${partnerBill.delFlag} = 0`,
  );
}

export type ApprovalRow = RowOf<typeof COLUMNS>;

const COLUMNS = sql`${pick(storedApproval, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth')},
  ${pick(storedApproval, 'partnerBillId', 'amount', 'paidToOthers', 'reason')},
  ${narrowed<{ status: ApprovalStatus }>(pick(storedApproval, 'status'))},
  ${pick(storedApproval, 'createdBy', 'createTime', 'paymentOrderId', 'usedTime')},
  ${pick(storedApproval, 'withdrawnBy', 'withdrawnTime', 'withdrawalReason')}`;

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

/** Newest first. There are only few approvals. */
export async function listApprovals(db: Db, filter: ApprovalFilter, page: IdPageRequest) {
  const { partnerOrgId, platformStationId, billYearMonth, partnerBillId, status, stationSelection } = filter;
  // `stationsOfSelection` is a subquery with the stations of the selection; `wanted` names its columns.
  const filters = [
    partnerOrgId === null ? null : sql`${storedApproval.partnerOrgId} = ${partnerOrgId}`,
    platformStationId === null ? null : sql`${storedApproval.platformStationId} = ${platformStationId}`,
    billYearMonth === null ? null : sql`${storedApproval.billYearMonth} = ${billYearMonth}`,
    partnerBillId === null ? null : sql`${storedApproval.partnerBillId} = ${partnerBillId}`,
    status === null ? null : is(storedApproval.status, status),
    stationSelection === null
      ? null
      : sql`(${storedApproval.partnerOrgId}, ${storedApproval.platformStationId}) IN
            (SELECT ${wanted.partnerOrgId}, ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`,
  ];
  const { ids, nextCursor } = await findIdPage(
    db,
    { from: storedApproval, id: storedApproval.id },
    filters,
    page,
  );
  const items = await loadRows(
    db,
    ids,
    sql`SELECT ${COLUMNS}, ${stationNamesIn(storedApproval.billYearMonth)}
          FROM ${storedApproval}
               ${joinByPlatformStation(storedApproval.partnerOrgId, storedApproval.platformStationId)}
                 WHERE ${storedApproval.id} IN (${ids})`,
  );
  return { items, nextCursor };
}

export function findApproval(db: Db, id: string): Promise<ApprovalRow | null> {
  return db.maybeOne(sql`SELECT ${COLUMNS} FROM ${storedApproval} WHERE ${storedApproval.id} = ${id}`);
}

/** The approval that is currently valid for a bill. */
export function findLiveApproval(db: Db, partnerBillId: string): Promise<ApprovalRow | null> {
  return db.maybeOne(
    sql`SELECT ${COLUMNS} FROM ${storedApproval} WHERE ${storedApproval.liveBillId} = ${partnerBillId}`,
  );
}

/** The caller must hold the guard of the platform station. This is true for all writes in this file. */
export function insertApproval(
  db: Db,
  bill: BillToApprove,
  { reason, actor }: { readonly reason: string; readonly actor: string },
): Promise<string> {
  return db.insert(
    insertInto(DoublePaymentApproval, {
      partnerOrgId: bill.partnerOrgId,
      platformStationId: bill.platformStationId!,
      billYearMonth: bill.billYearMonth,
      partnerBillId: bill.partnerBillId,
      liveBillId: bill.partnerBillId,
      amount: bill.amount,
      paidToOthers: bill.paidToOthers!,
      reason,
      createdBy: actor,
    }),
  );
}

export async function withdrawApproval(
  db: Db,
  id: string,
  { reason, actor }: { readonly reason: string | null; readonly actor: string },
): Promise<void> {
  await db.changeExactly(
    1,
    'withdrawing an approval',
    sql`UPDATE ${storedApproval}
        SET ${assign(storedApproval, { status: 'WITHDRAWN', liveBillId: null })},
            ${storedApproval.withdrawnBy} = ${actor},
            ${storedApproval.withdrawnTime} = NOW(3),
            ${storedApproval.withdrawalReason} = ${reason}
      WHERE ${storedApproval.id} = ${id} AND ${storedApproval.liveBillId} IS NOT NULL`,
  );
}

/** For bills that an order has just reserved. */
export async function markApprovalsUsed(
  db: Db,
  paymentOrderId: string,
  partnerBillIds: readonly string[],
): Promise<void> {
  if (partnerBillIds.length === 0) return;
  await db.change(
    sql`UPDATE ${storedApproval.by('uk_double_payment_live_bill')}
        SET ${assign(storedApproval, { status: 'USED', paymentOrderId: paymentOrderId })},
            ${storedApproval.usedTime} = NOW(3)
      WHERE ${storedApproval.liveBillId} IN (${partnerBillIds})`,
  );
}

/** Whether an order holds a lock on the bill, or has paid a part of it. */
export async function isInOrderOrPaid(
  db: Db,
  bill: Pick<ApprovalRow, 'partnerBillId' | 'platformStationId' | 'billYearMonth'>,
): Promise<boolean> {
  const { taken } = await db.one(
    sql`SELECT EXISTS (SELECT 1 FROM ${lock}
                     WHERE ${lock.platformStationId} = ${bill.platformStationId}
                       AND ${lock.billYearMonth} = ${bill.billYearMonth}
                       AND ${isLive(lock)}
                       AND ${lock.partnerBillId} = ${bill.partnerBillId})
         OR COALESCE((SELECT SUM(${payment.amount}) FROM ${payment}
         WHERE ${payment.partnerBillId} = ${bill.partnerBillId}),
                     0) > 0 ${AS.numeric('taken')}`,
  );
  return Number(taken) === 1;
}
