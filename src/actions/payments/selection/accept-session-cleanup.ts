/**
 * Creates the task that cancels a selection session whose revision of an order became invalid (SES-1). A session has
 * only one such task. If it exists, it stays as it is.
 */
import { routeOf } from '../../../../queues/route.ts';
import { NO_PUSH } from '../../../domain/ids.ts';
import { sessionCleanupCode, sessionCleanupKey } from '../../../domain/tasks/task-codes.ts';
import { acceptTasks } from '../../../engine/accept-tasks.ts';
import type { TaskSeed } from '../../../store/tasks/tasks.ts';
import type { Transaction } from '../../../store/transaction.ts';

export interface SessionToCleanUp {
  readonly id: string;
  readonly partnerOrgId: string;
}

export interface SessionCleanupData {
  readonly sessionId: string;
}

export async function acceptSessionCleanup(tx: Transaction, session: SessionToCleanUp): Promise<void> {
  await acceptTasks(tx, [seedOf(session)]);
}

function seedOf({ id, partnerOrgId }: SessionToCleanUp): TaskSeed {
  const { stage, taskType, attemptsMax } = routeOf('session-cleanup');
  const data: SessionCleanupData = { sessionId: id };
  return {
    stage,
    taskType,
    taskCode: sessionCleanupCode(id),
    businessKey: sessionCleanupKey(id),
    data,
    partnerOrgId,
    pushId: NO_PUSH,
    maxRetryCount: attemptsMax,
  };
}
