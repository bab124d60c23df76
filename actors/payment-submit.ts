/**
 * Payment-submit stage: submits a payment order in phases: build the order, publish it, activate its bill locks, plan
 * its audit. Each phase is a task, and has a file in `src/actions/payments/orders/`. There, `start-submit.ts` creates the first task,
 * and `run-phase.ts` calls the function of a task's phase.
 *
 * Reads: selected bills, partner bills, differences, payments.
 * Writes: bills of the order, bill locks, version, order, session, batches.
 * Next: the next phase; lock releases if a submit fails or removes bills.
 * Protected by: slot, version row, guards of the platform stations.
 */

import { failSubmitOf } from '../src/actions/payments/orders/fail-submit.ts';
import { runPhase } from '../src/actions/payments/orders/run-phase.ts';
import { submitDataOf } from '../src/actions/payments/orders/submit-context.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import type { Failure } from '../src/errors/errors.ts';
import { PaymentOrderVersion } from '../src/store/entities/payment.ts';
import { lockBatch } from '../src/store/payments/orders/submit-batches.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';

export function paymentSubmitActor(): StageHandler {
  return {
    stage: 'payment-submit' satisfies StageName,
    work,
    onFailure,
    onStatusChange,
  };
}

async function work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  for (const task of tasks) results.set(task.id, await runPhase(tx, task));
  return results;
}

/** Writes the error to the row with the phase's progress (its batch), whether or not the phase is retried. */
async function onFailure(tx: Transaction, task: ClaimedTask, failure: Failure): Promise<TaskResult> {
  const { phase, paymentOrderVersionId } = submitDataOf(task);
  // A version is always locked before its batch, to avoid deadlocks.
  await tx.lock(PaymentOrderVersion, paymentOrderVersionId);
  const batch = await lockBatch(tx, paymentOrderVersionId, phase);
  batch?.fail(task, failure);
  return { kind: 'failed', failure };
}

/**
 * Called when the task does not go on by itself: its attempts are used up, its error is permanent, it crashed too
 * often, or a person cancelled it. If the version is not published yet, the submit has then failed permanently: its
 * locks are released, and its task ends (LCK-3).
 * A published version keeps its locks, and the phase waits for a person.
 */
async function onStatusChange(
  tx: Transaction,
  task: TaskRow,
  change: StatusChange,
  reason: string,
): Promise<void> {
  if (change !== 'REOPENED') await failSubmitOf(tx, task, reason);
}
