/**
 * Which release tasks a worker or a manual run takes, and in which order.
 *
 * `makeSubmit` inserts a failed submit of partner 7, and `makeRelease` a release task for it, with three attempts. The
 * reasons differ only because reason and version make up a task's code. `makeWorker(store).work()` runs the due
 * releases. `runTasks(engine, request, 0)` is a manual run that does not wait for the tasks; its "selectors" are
 * `taskCodes` and `businessKeys`.
 */
import { expect } from 'chai';
import type { LockReleaseReason } from '../../../src/domain/payments/locks/lock-release.ts';
import { Activation, TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { clampLimit, runTasks } from '../../../src/engine/run-tasks.ts';
import { scanOnce } from '../../../src/engine/scheduler/scan-due-work.ts';
import { markManuallyDue } from '../../../src/store/tasks/waiting-tasks.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import type { Tasks } from '../../support/database/tables.ts';
import { readTask, statusOf } from '../../support/engine/engine.ts';
import { getTask, listTasks } from '../../support/engine/tasks.ts';
import { DyingStore } from '../../support/faults/dying-store.ts';
import type { Columns } from '../../support/rows/factory.ts';
import { makeSubmit } from '../../support/rows/payment-factory.ts';
import {
  forgetTasks,
  makeRelease,
  makeReleaseSlots,
  makeWorker,
} from '../../support/worlds/release-world.ts';

const EARLY = '2026-01-01 00:00:00.000';
const LATER = '2026-01-02 00:00:00.000';
const NOT_YET = '2199-01-01 00:00:00.000';

describe('lock release: claiming tasks', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(() => forgetTasks(testStore.store));

  it('LCK-5 tasks are claimed automatically if they are PENDING or FAILED, due, and have attempts left', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const make = (
      reason: 'BUILD_FAILED' | 'SUBMIT_CANCEL' | 'ORDER_VOID' | 'RESUBMIT_REFRESH',
      columns: object,
    ) => makeRelease(store, submit, reason, { next_execute_time: EARLY, ...columns });
    const due = await make('BUILD_FAILED', {});
    const failedBefore = await make('SUBMIT_CANCEL', { status: TaskStatus.FAILED, retry_count: 2 });
    const usedUp = await make('ORDER_VOID', { status: TaskStatus.FAILED, retry_count: 3 });
    const notYet = await make('RESUBMIT_REFRESH', { next_execute_time: NOT_YET });
    const other = await makeSubmit(store);
    const deleted = await makeRelease(store, other, 'BUILD_FAILED', {
      next_execute_time: EARLY,
      del_flag: 1,
    });
    const stopped = await makeRelease(store, other, 'SUBMIT_CANCEL', {
      next_execute_time: EARLY,
      activation: Activation.STOPPED,
    });
    await makeWorker(store).work();
    for (const code of [due, failedBefore]) expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect(await statusOf(store, usedUp)).to.equal('FAILED');
    for (const code of [notYet, deleted, stopped]) expect(await statusOf(store, code)).to.equal('PENDING');
  });

  it('LCK-5 tasks are claimed by due time, then by number of failures, then by id', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const late = await makeRelease(store, submit, 'BUILD_FAILED', { next_execute_time: LATER });
    const failed = await makeRelease(store, submit, 'SUBMIT_CANCEL', {
      next_execute_time: EARLY,
      status: TaskStatus.FAILED,
      retry_count: 1,
    });
    const first = await makeRelease(store, submit, 'ORDER_VOID', { next_execute_time: EARLY });
    const second = await makeRelease(store, submit, 'RESUBMIT_REFRESH', { next_execute_time: EARLY });
    await makeWorker(store).work();
    const ended = (await listTasks(store, { status: TaskStatus.SUCCESS })).sort((one, other) =>
      one.startedTime! < other.startedTime! ? -1 : 1,
    );
    expect(ended.map((task) => task.taskCode)).to.deep.equal([first, second, failed, late]);
  });

  it('LCK-5 a manual run without selectors uses the same order, and running tasks do not count towards its limit', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const other = await makeSubmit(store);
    const make = (made: typeof submit, reason: LockReleaseReason, columns: object) =>
      makeRelease(store, made, reason, { next_execute_time: EARLY, ...columns });
    const late = await make(submit, 'BUILD_FAILED', { next_execute_time: LATER });
    const failed = await make(submit, 'SUBMIT_CANCEL', { status: TaskStatus.FAILED, retry_count: 1 });
    const first = await make(submit, 'ORDER_VOID', {});
    const second = await make(submit, 'RESUBMIT_REFRESH', {});
    // None of the following tasks may be selected, although most of them have an earlier due time.
    const earlier = { next_execute_time: '2025-01-01 00:00:00.000' } satisfies Columns<typeof Tasks>;
    await make(other, 'BUILD_FAILED', { ...earlier, status: TaskStatus.RUNNING, slot_no: 1 });
    await make(other, 'SUBMIT_CANCEL', { ...earlier, status: TaskStatus.FAILED, retry_count: 3 });
    await make(other, 'ORDER_VOID', { ...earlier, activation: Activation.STOPPED });
    await make(other, 'RESUBMIT_REFRESH', { ...earlier, del_flag: 1 });
    await make(other, 'COMPENSATION_RELEASE', { next_execute_time: NOT_YET });
    await make(other, 'REVISE_FAILED', { ...earlier, status: TaskStatus.SUCCESS });
    const { engine } = makeWorker(store);
    const run = { stage: 'lock-release', maxTaskCount: 50, taskCodes: null, businessKeys: null } as const;
    const { items } = await runTasks(engine, run, 0);
    expect(items.map((item) => item.taskCode)).to.deep.equal([first, second, failed, late]);
  });

  it('LCK-5 a manual run without selectors takes 50 tasks by default and 200 at most', async () => {
    expect([undefined, 0, -3, 7, 200, 5_000].map((asked) => clampLimit(asked))).to.deep.equal([
      50, 50, 50, 7, 200, 200,
    ]);
    const { store } = testStore;
    const submit = await makeSubmit(store);
    await makeRelease(store, submit, 'BUILD_FAILED');
    await makeRelease(store, submit, 'SUBMIT_CANCEL');
    const { engine } = makeWorker(store);
    const run = { stage: 'lock-release', maxTaskCount: 1, taskCodes: null, businessKeys: null } as const;
    expect((await runTasks(engine, run, 0)).selected).to.equal(1);
  });

  it('LCK-6 a manual run makes the named task due and keeps it; an unknown key creates no task', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const code = await makeRelease(store, submit, 'BUILD_FAILED', {
      status: TaskStatus.FAILED,
      retry_count: 3,
      running_attempt: 4,
    });
    const { id, taskData, businessKey } = await getTask(store, { taskCode: code });
    const businessKeys = [businessKey, `LOCK_RELEASE:${submit.versionId}:ORDER_VOID`];
    await runTasks(makeWorker(store).engine, { stage: 'lock-release', taskCodes: null, businessKeys }, 0);
    expect(await getTask(store, {})).to.deep.include({
      id,
      taskData,
      retryCount: 3,
      maxRetryCount: 3,
      runningAttempt: 4,
      manuallyDue: 1,
    });
  });

  it('LCK-8 LCK-23 a release that succeeded or was cancelled is not claimed, and a manual run skips it', async () => {
    const { store } = testStore;
    const taskCodes = [];
    for (const status of [TaskStatus.SUCCESS, TaskStatus.CANCELLED])
      taskCodes.push(
        await makeRelease(store, await makeSubmit(store), 'BUILD_FAILED', {
          status,
          next_execute_time: EARLY,
        }),
      );
    const before = await listTasks(store);
    const worker = makeWorker(store);
    expect(
      await runTasks(worker.engine, { stage: 'lock-release', taskCodes, businessKeys: null }, 0),
    ).to.include({ selected: 2, skipped: 2, succeeded: 0, cancelled: 0 });
    expect(await listTasks(store)).to.deep.equal(before);
    await markManuallyDue(
      store,
      before.map((task) => task.id),
    );
    await worker.work();
    expect(
      (await listTasks(store)).map((task) => task.runningAttempt),
      'even if they are marked as due',
    ).to.deep.equal([0, 0]);
  });

  it('LCK-8 a running release is not taken over while the lease of its slot lasts', async () => {
    const { store } = testStore;
    const code = await makeRelease(store, await makeSubmit(store), 'BUILD_FAILED');
    // The first worker dies after its first commit, which claims the task.
    await makeWorker(new DyingStore(store.orm).dieAfter(1), { worker: 'first' }).work();
    const second = makeWorker(store, { worker: 'second' });
    for (const slotNo of [1, 2]) await second.work(slotNo);
    expect(await readTask(store, code)).to.include({
      status: TaskStatus.RUNNING,
      worker: 'first',
      runningAttempt: 1,
    });
  });

  it('LCK-26 the scan wakes the stage for a release whose request woke no worker', async () => {
    const { store } = testStore;
    await makeRelease(store, await makeSubmit(store), 'BUILD_FAILED');
    const { engine, wake } = makeWorker(store);
    await scanOnce(engine);
    // The wakes of single slots, each of which begins with "<stage>/<partner>/".
    expect([...wake.slots, ...wake.atFence].join()).to.contain('lock-release/7/');
  });
});
