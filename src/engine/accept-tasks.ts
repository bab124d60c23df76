/**
 * Creates tasks in the transaction of the change that requires them (ENG-2). If a task with the same code exists, it is
 * returned unchanged (ENG-3). Workers are woken after the commit.
 *
 * A seed has the values of a new task. Its code is a unique name that is derived from the work, so the same work always
 * gets the same code.
 */

import { routeOf } from '../../queues/route.ts';
import { NO_PARTNER, NO_PUSH } from '../domain/ids.ts';
import { inSteps } from '../domain/in-steps.ts';
import type { StageName } from '../domain/tasks/stage.ts';
import { TaskFailure } from '../errors/errors.ts';
import { setSlotCount } from '../store/tasks/slots.ts';
import {
  insertTasksIfAbsent,
  listTaskIdentities,
  type TaskIdentity,
  type TaskSeed,
} from '../store/tasks/tasks.ts';
import type { Transaction } from '../store/transaction.ts';

const CHUNK_SIZE_MAX = 500;

/**
 * Inserts in the order of the codes, so that transactions which create the same tasks wait for each other and do not
 * deadlock (ENG-17).
 * @returns the tasks in the order of their seeds, new or existing.
 * @throws Failure `TASK_IDENTITY_CONFLICT` if a code exists with another type or business key.
 */
export async function acceptTasks(tx: Transaction, seeds: readonly TaskSeed[]): Promise<TaskIdentity[]> {
  const seedByCode = new Map(seeds.map((seed) => [seed.taskCode, seed]));
  const codes = [...seedByCode.keys()].sort();
  const found = new Map<string, TaskIdentity>();
  for (const chunk of inSteps(codes, CHUNK_SIZE_MAX)) {
    await insertTasksIfAbsent(
      tx,
      chunk.map((code) => seedByCode.get(code)!),
    );
    for (const task of await listTaskIdentities(tx, chunk)) found.set(task.taskCode, task);
  }
  const tasks = seeds.map((seed) => requireSameIdentity(seed, found.get(seed.taskCode)));
  const lanes = new Map(seeds.map((seed) => [`${seed.stage}/${seed.partnerOrgId}`, seed]));
  for (const { stage, partnerOrgId } of lanes.values()) tx.wake(stage, partnerOrgId);
  return tasks;
}

function requireSameIdentity(seed: TaskSeed, found: TaskIdentity | undefined): TaskIdentity {
  if (found !== undefined && found.taskType === seed.taskType && found.businessKey === seed.businessKey)
    return found;
  throw new TaskFailure(
    'TASK_IDENTITY_CONFLICT',
    { taskCode: seed.taskCode },
    {
      retryable: false,
      fields: { taskCode: seed.taskCode, wanted: seed.businessKey, found: found?.businessKey ?? null },
    },
  );
}

/** Creates a task that belongs to no partner. The scheduler would create its slots too, but only after some seconds. */
export async function acceptSharedTask(
  tx: Transaction,
  stage: StageName,
  {
    taskCode,
    businessKey = taskCode,
    data,
  }: Pick<TaskSeed, 'taskCode' | 'data'> & { readonly businessKey?: string },
): Promise<void> {
  const { taskType, attemptsMax, capDefault } = routeOf(stage);
  const task = { stage, taskType, taskCode, businessKey, data, maxRetryCount: attemptsMax };
  await acceptTasks(tx, [{ ...task, partnerOrgId: NO_PARTNER, pushId: NO_PUSH }]);
  await setSlotCount(tx, stage, NO_PARTNER, tx.sharedSlots[stage] ?? capDefault);
}
