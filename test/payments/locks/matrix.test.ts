/**
 * Each reason of a release with each status of a lock, and the progress that a release stores.
 *
 * `makeSubmit` inserts an order of partner 7 with a session (SUBMIT_FAILED) and a version 1 (BUILD_FAILED). `makeLocks`
 * adds locks, RESERVED by default. `makeRelease` inserts a due release task with three attempts, without the checks of
 * a request, and `makeWorker(store).work()` runs the due releases. `batch` and `readBatch` mean the progress row of the
 * phase LOCK_RELEASE. Locks are released in groups of its `batch_size`, one transaction each; the task's `result` has
 * the number of groups (`batchCount`) and the last lock id (`cursor`).
 */
import { expect } from 'chai';
import {
  LOCK_RELEASE_REASONS,
  type LockReleaseReason,
} from '../../../src/domain/payments/locks/lock-release.ts';
import { SubmitBatchTable } from '../../../src/store/entities/payment.ts';
import { AS, alias, sql } from '../../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { Batches, Locks } from '../../support/database/tables.ts';
import { readTask, statusOf } from '../../support/engine/engine.ts';
import { changeTasks, countTasks } from '../../support/engine/tasks.ts';
import { ScriptedStore } from '../../support/faults/scripted-store.ts';
import {
  lockStatuses,
  makeBillWithLock,
  makeLocks,
  makeSubmit,
  readBatch,
  readLocks,
  spreadIds,
} from '../../support/rows/payment-factory.ts';
import {
  forgetTasks,
  makeRelease,
  makeReleaseSlots,
  makeWorker,
} from '../../support/worlds/release-world.ts';

const phase = alias(SubmitBatchTable, 'b');

/** LCK-15 in full, written down once more: what each reason does to a lock of each status. */
const FREED_BY: Record<LockReleaseReason, readonly string[]> = {
  BUILD_FAILED: ['RESERVED'],
  INVALID_REVISE_SESSION: ['RESERVED'],
  SUBMIT_CANCEL: ['RESERVED'],
  REVISE_FAILED: ['RESERVED'],
  REVIEW_REJECTED: [],
  REVIEW_APPROVED_UNQUALIFIED: ['RESERVED', 'ACTIVE'],
  PAYMENT_SUCCESS: ['RESERVED', 'ACTIVE'],
  PARTIAL_PAYMENT: ['RESERVED', 'ACTIVE'],
  PAYMENT_FAIL: ['RESERVED', 'ACTIVE'],
  ORDER_VOID: ['RESERVED', 'ACTIVE'],
  RESUBMIT_REFRESH: ['RESERVED', 'ACTIVE'],
  REVISE_REMOVED: ['RESERVED', 'ACTIVE'],
  COMPENSATION_RELEASE: ['RESERVED', 'ACTIVE'],
  NOT_ON_PAYMENT_LIST: ['RESERVED', 'ACTIVE'],
};

describe('lock release: which reason releases which locks', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
    // Gives each table its own range of ids, so that a mix-up of two ids fails a test.
    await spreadIds(testStore.store);
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(() => forgetTasks(testStore.store));

  it('LCK-27 there are no other reasons', () => {
    expect(Object.keys(FREED_BY)).to.have.members([...LOCK_RELEASE_REASONS]);
  });

  for (const reason of LOCK_RELEASE_REASONS) {
    for (const status of ['RESERVED', 'ACTIVE', 'RELEASED']) {
      const freed = FREED_BY[reason].includes(status);
      it(`LCK-15 LCK-27 ${reason} ${freed ? 'releases' : 'does not release'} a lock that is ${status}`, async () => {
        const { store } = testStore;
        const submit = await makeSubmit(store);
        const ids = await makeLocks(store, submit, 2, { lock_status: status });
        const code = await makeRelease(store, submit, reason);
        await makeWorker(store).work();
        expect(await lockStatuses(store, ids)).to.deep.equal([
          freed ? 'RELEASED' : status,
          freed ? 'RELEASED' : status,
        ]);
        const [lock] = await readLocks(store, ids);
        expect(lock!.releaseReason).to.equal(freed ? reason : null);
        // A rejected audit releases nothing, so a task with this reason is cancelled.
        if (reason === 'REVIEW_REJECTED') expect(await statusOf(store, code)).to.equal('CANCELLED');
      });
    }
  }

  it('LCK-17 a released lock frees its key, but keeps its owner, and has the time and reason of the release', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const { lockId: id } = await makeBillWithLock(store, submit, { lock: { partner_bill_id: '5' } });
    const owners = sql`SELECT ${Locks.paymentOrderId}, ${Locks.paymentOrderVersionId}, ${Locks.sessionId},
               ${Locks.submitAttempt}, ${Locks.dataVersion}, ${Locks.partnerOrgId},
               ${Locks.partnerBillId}, ${Locks.orderBillId}, ${Locks.createTime} FROM ${Locks}
         WHERE ${Locks.id} = ${id}`;
    const before = await store.one(owners);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store).work();
    const [lock] = await readLocks(store, [id]);
    expect(lock!.lockKey).to.equal(`${lock!.platformStationId}:2026-05:RELEASED:${id}`);
    expect(lock).to.include({ lockStatus: 'RELEASED', releaseReason: 'BUILD_FAILED' });
    expect(
      lock!.releaseTime! >= (await readTask(store, code)).nextExecuteTime!,
      'released after the request',
    ).to.equal(true);
    expect(await store.one(owners)).to.deep.equal(before);
  });

  it('LCK-18, LCK-24, LCK-28 at the end the phase is DONE and the task SUCCESS with its summary; due time and retries do not change', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: 2 } });
    const ids = await makeLocks(store, submit, 5);
    const code = await makeRelease(store, submit, 'BUILD_FAILED', {
      retry_count: 1,
      error_code: 'LOCKS_LEFT',
      error_message: 'of the first attempt',
    });
    const before = await readTask(store, code);
    await makeWorker(store).work();
    const task = await readTask(store, code);
    expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect(task).to.deep.include({
      retryCount: 1,
      nextExecuteTime: before.nextExecuteTime,
      errorCode: null,
      // A successful task keeps its summary in this column.
      errorMessage: `BUILD_FAILED of version ${submit.versionId}: 5 locks released in 3 batches, none left`,
      result: { cursor: ids.at(-1), releasedCount: 5, batchCount: 3 },
    });
    expect(await readBatch(store, submit.versionId)).to.deep.include({
      status: 'DONE',
      lastItemId: ids.at(-1),
      processedCount: 5,
      payableCount: 0,
      unqualifiedCount: 0,
      // How often the phase was begun or continued.
      leaseVersion: 1,
      workerId: 'worker-a',
      ownerTaskId: task.id,
      ownerAttempt: 1,
    });
  });

  it('LCK-18 a release without any locks succeeds', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const code = await makeRelease(store, submit, 'ORDER_VOID');
    await makeWorker(store).work();
    expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect((await readBatch(store, submit.versionId)).status).to.equal('DONE');
  });

  it('LCK-16 LCK-28 each group commits the new position, the owner and counts of the phase, and the heartbeats', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: 2 } });
    const ids = await makeLocks(store, submit, 5);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    const { id } = await readTask(store, code);
    const longAgo = '2026-01-01 00:00:00.000';
    // Before each transaction the times are set to `longAgo`. So `fresh` shows that the last group wrote them again.
    const seen: object[] = [];
    const recordProgress = async () => {
      const { result } = await readTask(store, code);
      const { status, lastItemId, processedCount, ownerTaskId, ownerAttempt, workerId, leaseVersion } =
        await readBatch(store, submit.versionId);
      const { batchBeats } = await store.one(
        sql`SELECT ${phase.heartbeatTime} > ${longAgo} ${AS.numeric('batchBeats')} FROM ${phase}
             WHERE ${phase.paymentOrderVersionId} = ${submit.versionId} AND ${phase.batchPhase} = 'LOCK_RELEASE'`,
      );
      const fresh = {
        taskTouched: await countTasks(store, { id, updateTime: sql`> ${longAgo}` }),
        batchBeats: Number(batchBeats),
      };
      const batch = { status, lastItemId, processedCount, ownerTaskId, ownerAttempt, workerId, leaseVersion };
      seen.push({ result, batch, fresh });
    };
    const backdateTimes = async () => {
      await changeTasks(store, {}, { updateTime: longAgo });
      await store.change(sql`UPDATE ${Batches} SET ${Batches.heartbeatTime} = ${longAgo}`);
    };
    const scripted = new ScriptedStore(store.orm);
    scripted.beforeBegin = async (transaction) => {
      // Transaction 1 claims the task. So before transactions 3 and 4, one and two groups are committed.
      if (transaction === 3 || transaction === 4) await recordProgress();
      await backdateTimes();
    };
    await makeWorker(scripted).work();
    const stateAfter = (batches: number) => ({
      result: { cursor: ids[2 * batches - 1], releasedCount: 2 * batches, batchCount: batches },
      batch: {
        status: 'RUNNING',
        lastItemId: ids[2 * batches - 1],
        processedCount: 2 * batches,
        ownerTaskId: id,
        ownerAttempt: 1,
        workerId: 'worker-a',
        leaseVersion: 1,
      },
      fresh: { taskTouched: 1, batchBeats: 1 },
    });
    expect(seen).to.deep.equal([stateAfter(1), stateAfter(2)]);
  });

  for (const size of [null, 0, -1]) {
    it(`LCK-16 a group size of ${size} means 1,000`, async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { batch: { batch_size: size } });
      await makeLocks(store, submit, 1_001);
      const code = await makeRelease(store, submit, 'BUILD_FAILED');
      await makeWorker(store).work();
      expect((await readTask(store, code)).result).to.deep.include({ releasedCount: 1_001, batchCount: 2 });
    });
  }
});
