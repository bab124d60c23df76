/** Workers and tasks for tests of the stages `lock-release` and `session-cleanup`, in the test's own process. */

import { lockReleaseActor } from '../../../actors/lock-release.ts';
import { sessionCleanupActor } from '../../../actors/session-cleanup.ts';
import {
  acceptLockRelease,
  type LockReleaseRequest,
} from '../../../src/actions/payments/locks/accept-lock-release.ts';
import {
  type LockReleaseReason,
  lockReleaseCode,
  lockReleaseKey,
} from '../../../src/domain/payments/locks/lock-release.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type { Engine } from '../../../src/engine/engine.ts';
import { type TurnOutcome, takeTurn } from '../../../src/engine/take-turn.ts';
import type { Db } from '../../../src/store/db.ts';
import { sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { Slots } from '../database/tables.ts';
import type { TaskColumns } from '../engine/engine.ts';
import {
  type EngineParts,
  makeEngine,
  makeSlots,
  makeTask,
  slotOf,
  type TestEngine,
} from '../engine/engine.ts';
import { removeTasks } from '../engine/tasks.ts';
import { type MadeSubmit, PAYMENT_PARTNER } from '../rows/payment-factory.ts';

export interface ReleaseWorker extends TestEngine {
  /** Takes a turn at `lock-release` and does all due work, as far as the time slice allows. */
  work(slotNo?: number): Promise<TurnOutcome>;
  /** Takes a turn at `session-cleanup`. */
  cleanUp(): Promise<TurnOutcome>;
}

export function makeWorker(store: Store, parts: EngineParts = {}): ReleaseWorker {
  const made = makeEngine(store, parts);
  const handlers = new Map([lockReleaseActor(), sessionCleanupActor()].map((actor) => [actor.stage, actor]));
  const engine: Engine = { ...made.engine, handlers };
  const turn = (stage: StageName, slotNo: number) =>
    takeTurn(engine, handlers.get(stage)!, slotOf(slotNo, PAYMENT_PARTNER, stage), { contended: false });
  return {
    ...made,
    engine,
    work: (slotNo = 1) => turn('lock-release', slotNo),
    cleanUp: () => turn('session-cleanup', 1),
  };
}

export async function makeReleaseSlots(db: Db): Promise<void> {
  await makeSlots(db, 4, PAYMENT_PARTNER, 'lock-release');
  await makeSlots(db, 1, PAYMENT_PARTNER, 'session-cleanup');
}

/**
 * Accepts a release with the production code.
 * @returns the task's code
 */
export async function accept(
  store: Store,
  request: Omit<LockReleaseRequest, 'actor'> & { actor?: string },
): Promise<string> {
  const { taskCode } = await store.transaction('test', (tx) =>
    acceptLockRelease(tx, { actor: 'test', ...request }),
  );
  return taskCode;
}

/**
 * Creates a release task without checking the state of version and order.
 * @returns its code
 */
export async function makeRelease(
  db: Db,
  submit: Pick<MadeSubmit, 'versionId'>,
  reason: LockReleaseReason,
  columns: TaskColumns = {},
  orderBillIds: readonly string[] | null = null,
): Promise<string> {
  const key = lockReleaseKey({
    paymentOrderVersionId: submit.versionId,
    lockReleaseReason: reason,
    orderBillIds,
  });
  const code = lockReleaseCode(key);
  await makeTask(db, code, {
    task_type: 'RESIDENT_INCOME_PAYMENT_LOCK_RELEASE',
    business_key: key,
    task_data: JSON.stringify({
      paymentOrderVersionId: submit.versionId,
      lockReleaseReason: reason,
      taskScene: 'LOCK_RELEASE',
      ...(orderBillIds === null ? {} : { orderBillIds }),
    }),
    max_retry_count: 3,
    stage: 'lock-release',
    partner_org_id: PAYMENT_PARTNER,
    ...columns,
  });
  return code;
}

/** Removes all tasks and frees all slots. Call it between the tests of a file. */
export async function forgetTasks(db: Db): Promise<void> {
  await removeTasks(db);
  await db.change(
    sql`UPDATE ${Slots} SET ${Slots.holder} = NULL, ${Slots.leaseEnd} = NULL, ${Slots.taskIds} = NULL`,
  );
}
