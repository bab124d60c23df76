/**
 * A manual run selects tasks, makes them due, wakes their stage and waits for their results (ENG-4). Its "selectors"
 * are task codes and business keys. The second argument of `run` is the longest wait in milliseconds.
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `toy.statusChanges` has "<code> <change> <reason>" for each task that has failed
 * permanently, was cancelled or was reopened.
 *
 * By default a task is PENDING, due, of partner 7, and has eight attempts. Its business key is "key of <code>". Its
 * `claimable` is 1 if a worker may claim it when it is due, and otherwise null. `makeTaskVariants` creates one task for
 * each key, with the common columns and its own; `EACH_STATUS` gives one for each status, named after it.
 */

import { mock } from 'node:test';
import { expect } from 'chai';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { clampLimit, type ManualRun, runTasks } from '../../src/engine/run-tasks.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { Failure, RefusedError } from '../../src/errors/errors.ts';
import type { Store } from '../../src/store/store.ts';
import { listLostTasks } from '../../src/store/tasks/held-tasks.ts';
import { lockTasksToRun, markManuallyDue } from '../../src/store/tasks/waiting-tasks.ts';
import type { TestStore } from '../support/database/database.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import {
  clearTasks,
  endLease,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  PARTNER,
  readTask,
  STAGE,
  slotOf,
  type TaskColumns,
  type TestEngine,
} from '../support/engine/engine.ts';
import {
  codesOf,
  columnsWrittenBy,
  EACH_STATUS,
  makeTaskVariants,
  NOW,
} from '../support/engine/task-writes.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';

describe('tasks: a manual run', () => {
  let testStore: TestStore;
  let store: Store;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
    made = makeEngine(store);
    // A wake that really makes a worker take a turn, as BullMQ would.
    made.wake.wakeStage = (stage, partnerOrgId) => {
      made.wake.woken.push(`${stage}/${partnerOrgId}`);
      void takeTurn(made.engine, made.toy, slotOf(1, partnerOrgId), { contended: false });
    };
  });

  const run = (selectors: Partial<ManualRun>, waitMaxMs?: number) =>
    runTasks(made.engine, { stage: STAGE, taskCodes: null, businessKeys: null, ...selectors }, waitMaxMs);
  const ignoreWakes = () => {
    made.wake.wakeStage = () => {};
  };

  it('ENG-4 LCK-6 codes and business keys are combined, trimmed, without duplicates, and sorted by id', async () => {
    await makeTasks(store, ['c', 'a', 'b', 'other']);
    const result = await run({ taskCodes: [' b ', 'a', 'a', ''], businessKeys: ['key of c', ' key of a'] });
    expect(result.items.map((item) => [item.taskCode, item.outcome])).to.deep.equal([
      ['c', 'SUCCEEDED'],
      ['a', 'SUCCEEDED'],
      ['b', 'SUCCEEDED'],
    ]);
    expect(result).to.include({ selected: 3, succeeded: 3, failed: 0, skipped: 0, cancelled: 0 });
  });

  it('ENG-4 LCK-6 LCK-25 due time and retry limit are ignored, and the retry count is not reset', async () => {
    await makeTask(store, 'due tomorrow', { due_in_s: 86_400 });
    await makeTask(store, 'used up', { status: TaskStatus.FAILED, retry_count: 8 });
    await makeTask(store, 'fails again', { status: TaskStatus.FAILED, retry_count: 8 });
    made.toy.script('fails again', async () => {
      throw new Failure('AGAIN', 'still broken');
    });
    const result = await run({ taskCodes: ['due tomorrow', 'used up', 'fails again'] });
    expect(result.items).to.deep.equal([
      { taskCode: 'due tomorrow', outcome: 'SUCCEEDED', reason: null },
      { taskCode: 'used up', outcome: 'SUCCEEDED', reason: null },
      { taskCode: 'fails again', outcome: 'FAILED', reason: 'still broken' },
    ]);
    expect(await readTask(store, 'used up')).to.include({
      status: TaskStatus.SUCCESS,
      retryCount: 8,
      manuallyDue: 0,
    });
    expect(await readTask(store, 'fails again')).to.include({
      status: TaskStatus.FAILED,
      retryCount: 9,
      manuallyDue: 0,
      claimable: null,
    });
    expect(made.toy.statusChanges).to.deep.equal([
      'used up REOPENED MANUAL_RUN',
      'fails again REOPENED MANUAL_RUN',
      'fails again FAILED AGAIN',
    ]);
    expect(result).to.include({ selected: 3, succeeded: 2, failed: 1, skipped: 0, cancelled: 0 });
  });

  it('ENG-4 LCK-8 LCK-23 LCK-25 ended tasks, stopped tasks and tasks of an active worker are skipped, each with its reason', async () => {
    ignoreWakes();
    await makeTask(store, 'succeeded', { status: TaskStatus.SUCCESS });
    await makeTask(store, 'cancelled', { status: TaskStatus.CANCELLED });
    await makeTask(store, 'stopped', { activation: Activation.STOPPED });
    await makeTask(store, 'at work');
    // Taking a slot also claims the due tasks, so "at work" is RUNNING afterwards.
    await takeSlot(makeEngine(store, { worker: 'worker-z' }).engine, slotOf());
    const result = await run({ taskCodes: ['succeeded', 'cancelled', 'stopped', 'at work'] });
    expect(result.items.map((item) => [item.outcome, item.reason])).to.deep.equal([
      ['SKIPPED', 'The task has already succeeded'],
      ['SKIPPED', 'The task was cancelled'],
      ['SKIPPED', 'The task is stopped; resume it first'],
      ['SKIPPED', 'The task is being processed by worker-z'],
    ]);
    expect(result.skipped).to.equal(4);
    expect(await readTask(store, 'stopped')).to.include({ manuallyDue: 0, activation: Activation.STOPPED });
    expect(await readTask(store, 'at work')).to.include({ manuallyDue: 0, status: TaskStatus.RUNNING });
  });

  it('ENG-4 LCK-8 ENG-7 tasks of a crashed worker are not skipped: the slot is woken, and the task runs', async () => {
    await makeTask(store, 'orphan');
    await takeSlot(makeEngine(store, { worker: 'worker-dead' }).engine, slotOf());
    await endLease(store, slotOf());
    made.wake.wakeSlotAtFence = async (slot) => {
      void takeTurn(made.engine, made.toy, slot, { contended: false });
    };
    const result = await run({ taskCodes: ['orphan'] });
    expect(result.items).to.deep.equal([{ taskCode: 'orphan', outcome: 'SUCCEEDED', reason: null }]);
  });

  it('ENG-4 LCK-25 tasks that have not ended in time are reported as still waiting, not as failed', async () => {
    ignoreWakes();
    await makeTask(store, 'slow', { status: TaskStatus.FAILED, retry_count: 8 });
    const result = await run({ taskCodes: ['slow'] }, 50);
    expect(result.items).to.deep.equal([{ taskCode: 'slow', outcome: 'STILL_WAITING', reason: null }]);
    expect(result).to.include({ selected: 1, succeeded: 0, failed: 0, skipped: 0 });
    expect(await readTask(store, 'slow'), 'it is due and will run').to.include({
      manuallyDue: 1,
      claimable: 1,
    });
  });

  it('ENG-4 if a task was started manually and its guard is busy, it stays due, even without remaining attempts', async () => {
    await makeTask(store, 'waits', { status: TaskStatus.FAILED, retry_count: 8 });
    made.toy.script('waits', async () => ({ kind: 'postponed', dueInMs: 0, busy: true }));
    made.toy.effectKey = (task) => `${task.taskCode} ${task.runningAttempt}`;
    // The task is due again at once. With a slice of 0 ms, the turn ends instead of repeating it.
    const short = { ...made.engine, limits: { ...made.engine.limits, sliceMs: 0 } };
    made.wake.wakeStage = () => void takeTurn(short, made.toy, slotOf(), { contended: false });
    const result = await run({ taskCodes: ['waits'] }, 400);
    expect(result.items[0]?.outcome).to.equal('STILL_WAITING');
    expect(await readTask(store, 'waits')).to.include({
      status: TaskStatus.PENDING,
      retryCount: 8,
      manuallyDue: 1,
      claimable: 1,
    });
    made.toy.script('waits', async () => undefined);
    await takeTurn(made.engine, made.toy, slotOf(), { contended: false });
    expect(await readTask(store, 'waits')).to.include({ status: TaskStatus.SUCCESS, manuallyDue: 0 });
  });

  it('ENG-4 LCK-25 a task that is cancelled during the run is reported as cancelled', async () => {
    await makeTask(store, 'a');
    made.toy.script('a', async () => ({ kind: 'cancelled', code: 'X', text: sameText('superseded') }));
    const result = await run({ taskCodes: ['a'] });
    expect(result.items).to.deep.equal([{ taskCode: 'a', outcome: 'CANCELLED', reason: 'superseded' }]);
    expect(result).to.include({ failed: 0, cancelled: 1 });
  });

  it('ENG-4 without selectors, the due tasks of the stage run, up to the limit', async () => {
    await makeTasks(store, ['a', 'b', 'c']);
    await makeTask(store, 'later', { due_in_s: 60 });
    await makeTask(store, 'of another stage', { stage: 'bill-snapshot' });
    const result = await run({ maxTaskCount: 2 });
    expect(result.items.map((item) => item.taskCode)).to.deep.equal(['a', 'b']);
  });

  it('ENG-4 LCK-5 without selectors, no other task is selected, and the longest due comes first', async () => {
    ignoreWakes();
    await makeTask(store, 'due');
    await makeTask(store, 'due longer', { due_in_s: -600 });
    await makeTask(store, 'later', { due_in_s: 600 });
    await makeTask(store, 'used up', { status: TaskStatus.FAILED, retry_count: 8 });
    await makeTask(store, 'of another stage', { stage: 'bill-snapshot' });
    expect((await run({}, 0)).items.map((item) => item.taskCode)).to.deep.equal(['due longer', 'due']);
  });

  it('ENG-4 a business key alone selects only its task', async () => {
    ignoreWakes();
    await makeTasks(store, ['a', 'b']);
    const { items } = await run({ businessKeys: ['key of b'] }, 0);
    expect(items.map((item) => item.taskCode)).to.deep.equal(['b']);
  });

  it('ENG-4 the request waits for 30 seconds', async () => {
    await makeTask(store, 'slow');
    const timesMs = [29_999, 30_000, 3_600_000];
    await withStoppedClock(async (setMs) => {
      // After the wake-up, each statement is a look at the task.
      made.wake.wakeStage = () =>
        void mock.method(store, 'many', async () => {
          setMs(timesMs.shift()!);
          return [];
        });
      await run({ taskCodes: ['slow'] }).finally(() => mock.restoreAll());
    });
    // The run has looked again after 29,999 ms, but not after 30,000 ms, so the last time is unused.
    expect(timesMs).to.deep.equal([3_600_000]);
  });

  it('ENG-4 of the named tasks, only as many as the limit allows run, lowest ids first', async () => {
    for (const code of ['a', 'b', 'c']) await makeTask(store, code, { due_in_s: 60 });
    const result = await run({ taskCodes: ['c', 'b', 'a'], maxTaskCount: 2 });
    expect(result.items.map((item) => item.taskCode)).to.deep.equal(['a', 'b']);
    expect(await readTask(store, 'c')).to.include({ status: TaskStatus.PENDING, manuallyDue: 0 });
  });

  it('ENG-4 LCK-6 a stage only runs its own tasks, even if others are named', async () => {
    await makeTask(store, 'of another stage', { stage: 'bill-snapshot' });
    const taskCodes = ['of another stage'];
    const businessKeys = ['key of of another stage'];
    for (const selectors of [{ taskCodes }, { businessKeys }, { taskCodes, businessKeys }])
      expect(await run(selectors, 0), Object.keys(selectors).join()).to.include({ selected: 0 });
  });

  for (const [what, selectors] of [
    ['codes', { taskCodes: [] }],
    ['codes of blanks', { taskCodes: ['', '  '] }],
    ['keys', { businessKeys: [] }],
    ['blank keys together with codes', { taskCodes: ['a'], businessKeys: ['\t'] }],
  ] as const) {
    it(`ENG-4 LCK-7 empty selectors are refused, and nothing runs: ${what}`, async () => {
      await makeTask(store, 'a');
      const outcome = await run(selectors).catch((error) => error);
      expect(outcome).to.be.instanceOf(RefusedError).with.property('code', 'BLANK_SELECTOR');
      expect(await effectKeys(store)).to.deep.equal([]);
      expect(made.wake.woken).to.deep.equal([]);
    });
  }

  for (const [asked, limit] of [
    [undefined, 50],
    [0, 50],
    [-3, 50],
    [1, 1],
    [200, 200],
    [201, 200],
    [Number.MAX_SAFE_INTEGER, 200],
  ] as const) {
    it(`ENG-4 a limit of ${asked} is read as ${limit}`, () => {
      expect(clampLimit(asked)).to.equal(limit);
    });
  }

  for (const asked of [Number.NaN, 1.5, Number.POSITIVE_INFINITY]) {
    it(`ENG-4 LCK-7 an invalid limit (${asked}) is refused, and nothing runs`, async () => {
      await makeTask(store, 'a');
      const outcome = await run({ maxTaskCount: asked }).catch((error) => error);
      expect(outcome).to.be.instanceOf(RefusedError).with.property('code', 'BAD_LIMIT');
      expect(await effectKeys(store)).to.deep.equal([]);
    });
  }

  it('ENG-4 ENG-7 each partner with named tasks is woken once', async () => {
    await makeSlots(store, 1, '8');
    await makeTask(store, 'a');
    await makeTask(store, 'b', { partner_org_id: '8' });
    await makeTask(store, 'c', { partner_org_id: '8' });
    await run({ taskCodes: ['a', 'b', 'c'] });
    expect(made.wake.woken).to.deep.equal([`${STAGE}/${PARTNER}`, `${STAGE}/8`]);
  });

  it('ENG-4 a process that is stopping does not wait for the tasks', async () => {
    ignoreWakes();
    await makeTask(store, 'a');
    const waiting = run({ taskCodes: ['a'] });
    made.stopping.abort();
    expect((await waiting).items[0]?.outcome).to.equal('STILL_WAITING');
  });

  it('ENG-4 LCK-6 a manual request changes only the due time and its own mark', async () => {
    // `columnsWrittenBy` returns only the columns that the write has changed.
    expect(
      await columnsWrittenBy(store, ({ id }) => markManuallyDue(store, [id]), {
        status: TaskStatus.FAILED,
        manually_due: 0,
      }),
    ).to.deep.equal({ manuallyDue: 1, nextExecuteTime: NOW });
  });

  it('ENG-4 LCK-8 LCK-23 the check under the lock leaves out tasks that have begun, ended or were stopped meanwhile', async () => {
    const ids = await makeTaskVariants(
      store,
      {},
      { ...EACH_STATUS, stopped: { activation: Activation.STOPPED } },
    );
    await makeTask(store, 'not selected');
    expect(codesOf(await lockTasksToRun(store, ids))).to.deep.equal(['PENDING', 'FAILED']);
  });

  it('ENG-4 DEC-21 only a task that had failed permanently is reopened', async () => {
    ignoreWakes();
    const tasks = {
      'used up': {},
      'one attempt left': { retry_count: 7 },
      postponed: { status: TaskStatus.PENDING },
    } satisfies Record<string, TaskColumns>;
    await makeTaskVariants(store, { status: TaskStatus.FAILED, retry_count: 8 }, tasks);
    await run({ taskCodes: Object.keys(tasks) }, 0);
    expect(made.toy.statusChanges).to.deep.equal(['used up REOPENED MANUAL_RUN']);
  });

  it('ENG-4 ENG-11 LCK-8 a task counts as lost only if it runs in exactly the slot that has expired', async () => {
    await takeSlot(made.engine, slotOf());
    const ids = await makeTaskVariants(
      store,
      { status: TaskStatus.RUNNING, slot_no: 1, slot_fence: '1' },
      {
        lost: {},
        returned: { status: TaskStatus.PENDING },
        'other stage': { stage: 'bill-snapshot' },
        'other partner': { partner_org_id: '8' },
        'other slot': { slot_no: 2 },
        'other fence': { slot_fence: '2' },
      },
    );
    expect((await listLostTasks(store, ids)).size).to.equal(0);
    await endLease(store, slotOf());
    expect([...(await listLostTasks(store, ids)).keys()]).to.deep.equal([ids[0]]);
    expect((await listLostTasks(store, ids.slice(1))).size).to.equal(0);
  });

  it('ENG-4 LCK-25 if a worker that seemed dead ends its task, this is reported, even if the wake fails', async () => {
    const id = await makeTask(store, 'slow');
    await takeSlot(made.engine, slotOf());
    await endLease(store, slotOf());
    made.wake.wakeSlotAtFence = async () => {
      await changeTasks(store, { id }, { status: TaskStatus.SUCCESS });
      throw new Error('Redis is unavailable');
    };
    expect(await run({ taskCodes: ['slow'] }, 5_000)).to.include({ succeeded: 1 });
  });

  it('ENG-4 tasks with the same due time are selected by their failures, then by id', async () => {
    ignoreWakes();
    await makeTaskVariants(
      store,
      { next_execute_time: '2020-01-01' },
      { failed: { retry_count: 1 }, b: {}, a: {} },
    );
    expect(codesOf((await run({}, 0)).items)).to.deep.equal(['b', 'a', 'failed']);
  });
});
