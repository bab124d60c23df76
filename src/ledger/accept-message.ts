/**
 * Creates the task of a new difference message. The message's id is random. If a task with this id exists, another id
 * is drawn: `acceptTasks` (ENG-3) would return the existing task, and the stations of the new message would never be
 * compared.
 */
import { routeOf } from '../../queues/route.ts';
import {
  type AnyDifferenceMessage,
  messageTaskCode,
  orderOf,
  requestIdOf,
  withNewId,
} from '../domain/difference-message.ts';
import { insertTaskIfNew, type TaskSeed } from '../store/tasks/tasks.ts';
import type { Transaction } from '../store/transaction.ts';

export interface AcceptedMessage {
  readonly id: string;
  readonly taskCode: string;
}

export interface AcceptOptions {
  /** Set it to false only if the caller claims the task itself or fails it at once. */
  readonly wake?: boolean;
}

/** The difference stage is woken after the commit. */
export async function acceptMessage(
  tx: Transaction,
  partnerOrgId: string,
  message: AnyDifferenceMessage,
  { wake = true }: AcceptOptions = {},
): Promise<AcceptedMessage> {
  for (let drawn = message; ; drawn = withNewId(drawn)) {
    const seed = seedOf(partnerOrgId, drawn);
    const id = await insertTaskIfNew(tx, seed);
    if (id === null) continue;
    if (wake) tx.wake(seed.stage, partnerOrgId);
    return { id, taskCode: seed.taskCode };
  }
}

function seedOf(partnerOrgId: string, message: AnyDifferenceMessage): TaskSeed {
  const { stage, taskType, attemptsMax } = routeOf('income-diff');
  return {
    stage,
    taskType,
    taskCode: messageTaskCode(message),
    businessKey: requestIdOf(message),
    data: message,
    partnerOrgId,
    pushId: orderOf(message).pushId,
    maxRetryCount: attemptsMax,
  };
}
