/**
 * A clerk approves that a bill is paid although another partner was paid for the same station and month (PAY-8). An
 * approval covers the amounts at that time: the bill's own amount, and what the others were paid. If either grows, the
 * bill needs a new approval. Approving and reserving a bill lock the same guard, that of the platform station.
 *
 * An approval can also be withdrawn, unless an order has used it and still locks the bill or has paid it.
 */

import { amount } from '../../../domain/money.ts';
import { assert, RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { readOrderNo } from '../../../store/installation/short-numbers.ts';
import {
  type ApprovalRow,
  type BillToApprove,
  findApproval,
  findBillToApprove,
  findLiveApproval,
  insertApproval,
  isInOrderOrPaid,
  withdrawApproval,
} from '../../../store/payments/selection/double-payments.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { afterDecision } from '../../ledger/after-change.ts';
import { noSuchBill } from '../../ledger/refusals.ts';
import { refuse } from '../refusals.ts';

const REPLACED = 'Replaced by a new approval, because the amounts have changed';

export interface Approved {
  /** False if the bill already had an approval that covers it. */
  readonly made: boolean;
  readonly approval: ApprovalRow;
}

/** @throws RefusedError `NO_SUCH_BILL`, `NOTHING_TO_APPROVE` */
export async function approveDoublePayment(
  store: Store,
  requested: { readonly partnerBillId: string; readonly reason: string },
  actor: string,
): Promise<Approved> {
  return store.transaction('approve second payment', async (tx) => {
    const bill = await lockBillToApprove(tx, requested.partnerBillId);
    const before = await findLiveApproval(tx, bill.partnerBillId);
    if (before !== null && covers(before, bill)) return { made: false, approval: before };
    if (before !== null) await withdrawApproval(tx, before.id, { actor, reason: REPLACED });
    const id = await insertApproval(tx, bill, { reason: requested.reason, actor });
    await recordOperation(tx, {
      actor,
      action: 'DOUBLE_PAYMENT_APPROVE',
      target: bill.partnerBillId,
      before: before === null ? null : { approvalId: before.id },
      after: { approvalId: id, ...bill },
      reason: requested.reason,
    });
    await afterDecision(tx, [{ platformStationId: bill.platformStationId! }]);
    return { made: true, approval: await getApproval(tx, id) };
  });
}

/** Reads the bill to find its station, locks the station's guard, and reads the bill again. */
async function lockBillToApprove(tx: Transaction, partnerBillId: string): Promise<BillToApprove> {
  const beforeLock = await findBillToApprove(tx, partnerBillId);
  if (beforeLock?.platformStationId != null)
    await lockGuards(tx, [{ key: platformStationGuard(beforeLock.platformStationId) }]);
  const bill = await findBillToApprove(tx, partnerBillId);
  if (bill === null) throw noSuchBill(partnerBillId);
  if (amount(bill.paidToOthers).greaterThan(0)) return bill;
  const detail = {
    en: `This bill needs no approval: no other partner was paid for this station in ${bill.billYearMonth}.`,
    zh: `这张账单无需批准：该电站 ${bill.billYearMonth} 账期未向其他合作方付款。`,
  };
  throw refuse('NOTHING_TO_APPROVE', detail);
}

function covers(approval: ApprovalRow, bill: BillToApprove): boolean {
  return (
    amount(approval.amount).greaterThanOrEqualTo(amount(bill.amount)) &&
    amount(approval.paidToOthers).greaterThanOrEqualTo(amount(bill.paidToOthers))
  );
}

/** An approval that was withdrawn before stays as it is. @throws RefusedError `APPROVAL_IN_USE` */
export async function withdrawDoublePaymentApproval(
  store: Store,
  id: string,
  command: { readonly actor: string; readonly reason: string | null },
): Promise<ApprovalRow> {
  return store.transaction('withdraw approval', async (tx) => {
    const beforeLock = await findApproval(tx, id);
    if (beforeLock === null) throw noSuchApproval(id);
    await lockGuards(tx, [{ key: platformStationGuard(beforeLock.platformStationId) }]);
    const before = await getApproval(tx, id);
    if (before.status === 'WITHDRAWN') return before;
    if (before.status === 'USED' && (await isInOrderOrPaid(tx, before)))
      throw inUse(before, await readOrderNo(tx, before.paymentOrderId!));
    await withdrawApproval(tx, id, command);
    await afterDecision(tx, [before]);
    await recordOperation(tx, {
      actor: command.actor,
      action: 'DOUBLE_PAYMENT_WITHDRAW',
      target: before.partnerBillId,
      before: { approvalId: id, status: before.status },
      after: { approvalId: id, status: 'WITHDRAWN' },
      reason: command.reason,
    });
    return getApproval(tx, id);
  });
}

async function getApproval(tx: Transaction, id: string): Promise<ApprovalRow> {
  const approval = await findApproval(tx, id);
  assert(approval !== null, `approval ${id} is there, and approvals are never deleted`);
  return approval;
}

function inUse({ paymentOrderId }: ApprovalRow, orderNo: string): RefusedError {
  const detail = {
    en: `Payment order ${orderNo} uses this approval. Revise or void the order, or reverse the payment, then withdraw the approval.`,
    zh: `付款单 ${orderNo} 正在使用这项批准。请先修改或作废付款单，或冲销付款，再撤销批准。`,
  };
  return refuse('APPROVAL_IN_USE', detail, { paymentOrderId });
}

export function noSuchApproval(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_APPROVAL', {
    en: `There is no approval ${id.slice(0, 40)}.`,
    zh: `批准 ${id.slice(0, 40)} 不存在。`,
  });
}
