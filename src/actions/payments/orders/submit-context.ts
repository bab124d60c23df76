/**
 * Shared steps of a payment submit's phases. Each first locks these rows, in this sequence (ENG-17): the order's new
 * version, the order, the selection session, and the row with the phase's progress. Reserving, publishing,
 * cancelling and releasing all lock the version's row, so none of them can overtake another. (When the locks of a
 * revision are activated, `runPhase` locks the earlier version before all of these.)
 */
import {
  readSubmitData,
  type SubmitPhase,
  type SubmitTaskData,
  type VersionStatus,
} from '../../../domain/payments/orders/payment-submit.ts';
import { isInvalidRevise } from '../../../domain/payments/orders/revise.ts';
import { type CodedText, codedText, taskError } from '../../../domain/tasks/task-error.ts';
import type { ClaimedTask, TaskResult } from '../../../engine/stage-handler.ts';
import { unreadableTask } from '../../../engine/unreadable-task.ts';
import { TaskFailure } from '../../../errors/errors.ts';
import { type PaymentOrder, PaymentOrderVersion, type SubmitBatch } from '../../../store/entities/payment.ts';
import { SelectionSession } from '../../../store/entities/selection.ts';
import { lockOrder } from '../../../store/payments/orders/payment-orders.ts';
import { lockBatch } from '../../../store/payments/orders/submit-batches.ts';
import type { Transaction } from '../../../store/transaction.ts';

/** The locked rows of a submit. */
export interface Submit {
  readonly version: PaymentOrderVersion;
  readonly order: PaymentOrder;
  readonly session: SelectionSession;
  /** The progress of the task's phase. The database and the API call this row a submit batch. */
  readonly progress: SubmitBatch;
  readonly partnerOrgId: string;
}

/** The cursor (`lastItemId`) of a phase that has only one step, and so no position from which to continue. */
export const NO_LAST_ITEM = '0';

/** The status that a version has while a phase has work to do. */
export const STATUS_OF_PHASE: Readonly<Record<SubmitPhase, VersionStatus>> = {
  BUILD: 'BUILDING',
  PUBLISH: 'BUILT',
  LOCK_ACTIVATE: 'PUBLISHED',
  AUDIT_PLAN: 'PUBLISHED',
};

/** @throws Failure if the task's data cannot be understood */
export function submitDataOf(task: { readonly taskData: unknown }): SubmitTaskData {
  const data = readSubmitData(task.taskData);
  if (data === null) throw unreadableTask();
  return data;
}

/** @throws Failure `SUBMIT_CONTEXT_MISSING` */
export async function lockSubmit(tx: Transaction, task: ClaimedTask): Promise<Submit> {
  const { paymentOrderVersionId, phase } = submitDataOf(task);
  const version = requireRow(
    await tx.lock(PaymentOrderVersion, paymentOrderVersionId),
    codedText('version', { id: paymentOrderVersionId }),
  );
  const order = requireRow(
    await lockOrder(tx, version.paymentOrderId),
    codedText('order', { id: version.paymentOrderId }),
  );
  const session = requireRow(
    await tx.lock(SelectionSession, version.sessionId),
    codedText('session', { id: version.sessionId }),
  );
  const progress = requireRow(
    await lockBatch(tx, version.id, phase),
    codedText('phaseBatch', { phase, id: version.id }),
  );
  return { version, order, session, progress, partnerOrgId: order.partnerOrgId };
}

function requireRow<T>(found: T | null, row: CodedText): T {
  if (found !== null) return found;
  throw new TaskFailure('SUBMIT_CONTEXT_MISSING', { row }, { retryable: false });
}

/** Returns null if the phase has work to do. Otherwise the submit was given up, or a later attempt has replaced it. */
export function endIfGivenUp(task: ClaimedTask, { version }: Submit): TaskResult | null {
  const { phase, submitAttempt, submitToken } = submitDataOf(task);
  // The token is a random value that a submit stores in its version and in each of its tasks.
  const isSameAttempt = version.submitAttempt === submitAttempt && version.submitToken === submitToken;
  if (isSameAttempt && version.versionBuildStatus === STATUS_OF_PHASE[phase]) return null;
  const values = { versionId: version.id, status: version.versionBuildStatus, phase };
  return { kind: 'cancelled', ...taskError('SUBMIT_GIVEN_UP', values) };
}

/**
 * Whether the session may no longer change its order, for example because the order was handed over to another person.
 * This applies only to an unpublished version of an order that was published before (LCK-29, DEC-27). The rule
 * itself is `isInvalidRevise`, which the session has passed when the submit started.
 */
export function hasLostRightToRevise({ version, order, session }: Submit): boolean {
  if (version.versionBuildStatus === 'PUBLISHED' || order.currentPublishVersion === null) return false;
  return isInvalidRevise({
    session,
    paymentOrderId: version.paymentOrderId,
    orderCreateUserId: order.createUserId,
  });
}

/** @throws Failure `BATCH_CANCELLED` if the phase has ended and must not run again (LCK-28) */
export function beginPhase(task: ClaimedTask, { progress }: Submit): void {
  if (progress.isFinal())
    throw new TaskFailure('BATCH_CANCELLED', { phase: progress.batchPhase, status: progress.batchStatus });
  progress.begin(task);
}
