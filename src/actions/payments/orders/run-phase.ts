/**
 * Runs one step of a submit's task. It locks the rows of the submit, ends the task if the submit was given up or became
 * invalid, and otherwise runs the task's phase (PAY-3 to PAY-5, LCK-3).
 */
import type { SubmitPhase } from '../../../domain/payments/orders/payment-submit.ts';
import type { ClaimedTask, TaskResult } from '../../../engine/stage-handler.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { activateLocks, lockEarlierVersion } from '../locks/activate-locks.ts';
import { buildOrder } from './build-order.ts';
import { endInvalidRevise } from './fail-submit.ts';
import { planAudit } from './plan-audit.ts';
import { publishOrder } from './publish-order.ts';
import {
  endIfGivenUp,
  hasLostRightToRevise,
  lockSubmit,
  type Submit,
  submitDataOf,
} from './submit-context.ts';

type Phase = (tx: Transaction, task: ClaimedTask, submit: Submit) => Promise<TaskResult>;

/** In their order. When a phase ends, it creates the task of the next one. */
const PHASES: Readonly<Record<SubmitPhase, Phase>> = {
  BUILD: buildOrder,
  PUBLISH: publishOrder,
  LOCK_ACTIVATE: activateLocks,
  AUDIT_PLAN: planAudit,
};

export async function runPhase(tx: Transaction, task: ClaimedTask): Promise<TaskResult> {
  const data = submitDataOf(task);

  // Only in a revision: LOCK_ACTIVATE takes over bill locks of the previous version, whose row must be locked first to
  // avoid deadlocks.
  if (data.phase === 'LOCK_ACTIVATE') await lockEarlierVersion(tx, data);

  // 1. Lock version, order, session and progress row.
  const submit = await lockSubmit(tx, task);

  // Rare: the submit was given up (it failed, was cancelled, or a later attempt has replaced it), or its session may no
  // longer revise the order.
  const givenUp = endIfGivenUp(task, submit);
  if (givenUp !== null) return givenUp;
  if (hasLostRightToRevise(submit)) return endInvalidRevise(tx, data.phase, submit, task.taskCode);

  // 2. Do one step of the phase.
  return PHASES[data.phase](tx, task, submit);
}
