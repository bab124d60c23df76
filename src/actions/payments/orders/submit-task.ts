/**
 * Creates the task for one phase of a payment submit: BUILD, PUBLISH, LOCK_ACTIVATE or AUDIT_PLAN. This is done in the
 * transaction that starts the submit or ends the phase before (PAY-2).
 */
import { routeOf } from '../../../../queues/route.ts';
import { NO_PUSH } from '../../../domain/ids.ts';
import {
  PHASES_AFTER_PUBLISH,
  type SubmitPhase,
  type SubmitTaskData,
  submitTaskCode,
  submitTaskKey,
} from '../../../domain/payments/orders/payment-submit.ts';
import { acceptTasks } from '../../../engine/accept-tasks.ts';
import type { VersionRow } from '../../../store/payments/orders/payment-orders.ts';
import type { Transaction } from '../../../store/transaction.ts';

/**
 * Once a version is published, its locks must be activated and its audit planned. So these phases have more attempts.
 */
const ATTEMPTS_AFTER_PUBLISH_MAX = 8;

/** @returns the task's code */
export async function createPhaseTask(
  tx: Transaction,
  phase: SubmitPhase,
  submit: { readonly version: VersionRow; readonly partnerOrgId: string },
): Promise<string> {
  const { version, partnerOrgId } = submit;
  const { stage, taskType, attemptsMax } = routeOf('payment-submit');
  const data: SubmitTaskData = {
    phase,
    paymentOrderVersionId: version.id,
    sessionId: version.sessionId,
    submitAttempt: version.submitAttempt,
    submitToken: version.submitToken,
  };
  const taskCode = submitTaskCode(version.id, phase);
  const afterPublish = PHASES_AFTER_PUBLISH.some((later) => later === phase);
  await acceptTasks(tx, [
    {
      stage,
      taskType,
      taskCode,
      businessKey: submitTaskKey(version.id, phase),
      data,
      partnerOrgId,
      pushId: NO_PUSH,
      maxRetryCount: afterPublish ? ATTEMPTS_AFTER_PUBLISH_MAX : attemptsMax,
    },
  ]);
  return taskCode;
}
