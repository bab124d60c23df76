/**
 * Starts the submit of a selection session (PAY-2). One transaction creates the payment order if it is new, its next
 * version, a progress row (batch) for each phase, and the task of the first phase. The session becomes SUBMITTING. The
 * stage `payment-submit` does the rest.
 *
 * Next: `runPhase` in `run-phase.ts`, which calls `buildOrder` in `build-order.ts`.
 */

import { randomUUID } from 'node:crypto';
import { amount } from '../../../domain/money.ts';
import { takesSelection } from '../../../domain/payments/orders/payment-submit.ts';
import { isInvalidRevise } from '../../../domain/payments/orders/revise.ts';
import { SESSION_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import type { PaymentOrder } from '../../../store/entities/payment.ts';
import { SelectionSession } from '../../../store/entities/selection.ts';
import { takeOrderNo } from '../../../store/installation/short-numbers.ts';
import { addNextVersion, addOrder, lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { insertSubmitBatches } from '../../../store/payments/orders/submit-batches.ts';
import { type SelectionTotal, totalOfChosen } from '../../../store/payments/selection/session-bill-lists.ts';
import { forgetDrops } from '../../../store/payments/selection/session-bills.ts';
import { findSession, type SessionRow } from '../../../store/payments/selection/sessions.ts';
import type { Store } from '../../../store/store.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { requireNoApprover } from '../audit/named-approvers.ts';
import { requireNoHold } from '../hold/require-no-hold.ts';
import { requireNotAtBank } from '../lists/sent-to-bank.ts';
import { noSuchOrder, noSuchSession, refuse, requireOpenOrder } from '../refusals.ts';
import { storeSelectionFigures } from '../selection/session-figures.ts';
import { createPhaseTask } from './submit-task.ts';

export interface StartedSubmit {
  readonly paymentOrderId: string;
  readonly paymentOrderVersionId: string;
  readonly taskCode: string;
}

interface SubmitOptions {
  readonly batchSize?: number | undefined;
  readonly expected?: SelectionTotal | undefined;
  /** May refuse the submit. For a new order, it runs under the lock of the order numbers. */
  readonly checkOrder?: (tx: Transaction, paymentOrderId: string) => Promise<void>;
}

/** @throws RefusedError `SESSION_NOT_OPEN`, `SESSION_INVALIDATED`, `NOTHING_CHOSEN`, `ORDER_NOT_OPEN`, `NOT_THE_CREATOR` */
export async function submitSession(
  store: Store,
  sessionId: string,
  actor: string,
  options: SubmitOptions = {},
): Promise<StartedSubmit> {
  const outcome = await store.transaction('start submit', async (tx) => {
    await requireNoHold(tx);
    // 1. Lock and check the session. `order` is null at the first submit of a new order.
    const { session, order } = await lockForSubmit(tx, sessionId);
    requireSubmittable(session, order);
    await requireNoApprover(tx, session.partnerOrgId, [actor, session.creatorUserId]);
    const figures = await storeSelectionFigures(tx, session);
    const found = totalOfChosen(figures);
    if (found.billCount === 0) throw nothingChosen();
    if (order !== null) await requireNotAtBank(tx, order, actor);
    // This refusal is committed, so that the clerk's page shows the figures that were just stored.
    const { expected = found } = options;
    if (found.billCount !== expected.billCount || !amount(found.amount).equals(expected.amount))
      return selectionChanged(found, expected);

    // 2. Create the order, its next version (BUILDING), and the progress rows.
    const { id: paymentOrderId } = order ?? (await createOrder(tx, session));
    await options.checkOrder?.(tx, paymentOrderId);
    const version = await addNextVersion(tx, { paymentOrderId, sessionId, submitToken: randomUUID() });
    const { id: versionId } = version;
    const before = { status: session.status };
    session.startSubmit(version);
    await insertSubmitBatches(tx, { versionId, sessionId, batchSize: options.batchSize ?? null });
    // If an earlier submit of this session has left out (dropped) bills, they are tried again.
    if (figures.some(({ reason }) => reason !== null)) {
      await forgetDrops(tx, sessionId);
      await storeSelectionFigures(tx, session);
    }

    // 3. Create the task of the first phase, and record who has submitted.
    const { partnerOrgId } = session;
    const taskCode = await createPhaseTask(tx, 'BUILD', { version, partnerOrgId });
    const started = { paymentOrderId, paymentOrderVersionId: versionId, taskCode };
    await recordOperation(tx, {
      actor,
      action: 'PAYMENT_SESSION_SUBMIT',
      target: sessionId,
      before,
      after: started,
      reason: null,
    });
    return started;
  });
  if (outcome instanceof RefusedError) throw outcome;
  return outcome;
}

/**
 * Locks the order before its session (ENG-17). The session names the order, so this is checked again once both are
 * locked.
 */
async function lockForSubmit(
  tx: Transaction,
  sessionId: string,
): Promise<{ session: SelectionSession; order: PaymentOrder | null }> {
  const beforeLock = await findSession(tx, sessionId);
  if (beforeLock === null) throw noSuchSession(sessionId);
  const { targetPaymentOrderId } = beforeLock;
  const order = targetPaymentOrderId === null ? null : await lockOrder(tx, targetPaymentOrderId);
  if (targetPaymentOrderId !== null && order === null) throw noSuchOrder(targetPaymentOrderId);
  const session = await tx.lock(SelectionSession, sessionId);
  if (session === null) throw noSuchSession(sessionId);
  if (session.targetPaymentOrderId !== targetPaymentOrderId) throw notOpen(session);
  return { session, order };
}

function requireSubmittable(session: SelectionSession, order: PaymentOrder | null): void {
  if (session.invalidatedFlag === 1)
    throw refuse('SESSION_INVALIDATED', {
      en: `These bills can no longer be submitted here: ${session.invalidatedReason}. Select them again.`,
      zh: `此页面已失效（${session.invalidatedReason}）。请重新选择账单。`,
    });
  // Only a session that is SELECTING or SUBMIT_FAILED can be submitted.
  if (!takesSelection(session.status)) throw notOpen(session);
  if (order !== null) requireOpenOrder(order);
  if (session.mode === 'REVISE' && order !== null) {
    const revise = { session, paymentOrderId: order.id, orderCreateUserId: order.createUserId };
    // Only the order's current creator may revise it. Handing the order over changes its creator.
    if (isInvalidRevise(revise))
      throw refuse('NOT_THE_CREATOR', {
        en: `Payment order ${order.orderNo} was handed over to ${order.createUserId}, who must submit it.`,
        zh: `付款单 ${order.orderNo} 已移交给 ${order.createUserId}，请由其提交。`,
      });
  }
}

function nothingChosen(): RefusedError {
  return refuse('NOTHING_CHOSEN', {
    en: 'No bills are selected. Select bills first.',
    zh: '还没有选择账单。请先选择账单。',
  });
}

/** The selection is not the one that the clerk has seen (LST-9). */
function selectionChanged(found: SelectionTotal, expected: SelectionTotal): RefusedError {
  const detail = {
    en: `The selection has changed. Its number of bills is now ${found.billCount} and its amount ${found.amount}, not ${expected.billCount} and ${expected.amount}. Check it, then submit again.`,
    zh: `所选账单已变化：现为 ${found.billCount} 张、${found.amount} 元，而不是 ${expected.billCount} 张、${expected.amount} 元。请检查后重新提交。`,
  };
  return refuse('SELECTION_CHANGED', detail, { ...found });
}

async function createOrder(
  tx: Transaction,
  { partnerOrgId, creatorUserId }: SessionRow,
): Promise<PaymentOrder> {
  return addOrder(tx, { orderNo: await takeOrderNo(tx), partnerOrgId, createUserId: creatorUserId });
}

function notOpen(session: SessionRow) {
  return refuse('SESSION_NOT_OPEN', {
    en: `These bills cannot be submitted: the status is ${session.status}.`,
    zh: `当前状态为“${SESSION_STATUS_WORDS[session.status].zh}”，不能提交。`,
  });
}
