/**
 * The next holder of a slot recovers the tasks of a crashed worker, and counts the crash (ENG-11). A task with a crash
 * is a "suspect": it runs alone after its second crash, and fails permanently after its third.
 *
 * `dead` and `next` are two workers for one slot. `takeSlot` recovers and claims tasks; `turn()` also runs them. The
 * stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row (the
 * "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without a
 * result from it, the task succeeds. `toy.statusChanges` has "<code> <change> <reason>" for each task that has failed
 * permanently, was cancelled or was reopened. `toy.changeWith` runs when the toy is informed of such a change. By
 * default a task is PENDING, due, of partner 7, and has eight attempts. Its `claimable` is 1 if a worker may claim it
 * when it is due, and otherwise null.
 */

import { expect } from 'chai';
import { taskError } from '../../src/domain/tasks/task-error.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { Failure } from '../../src/errors/errors.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { handBackHeld, listHeldTasks, rescueTasks, reviveCrashed } from '../../src/store/tasks/held-tasks.ts';
import { recordProgressIfRunning } from '../../src/store/tasks/running-tasks.ts';
import type { TestStore } from '../support/database/database.ts';
import { Slots, Tasks } from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import {
  clearTasks,
  dueInMs,
  endLease,
  eventually,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  randomName,
  readSlot,
  readTask,
  STAGE,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import {
  codesOf,
  columnsWrittenBy,
  EACH_STATUS,
  makeTaskVariants,
  NOW,
} from '../support/engine/task-writes.ts';
import { changeTasks, removeTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';

describe('tasks: recovery after a crash', () => {
  let testStore: TestStore;
  let store: Store;
  let dead: TestEngine;
  let next: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
    dead = makeEngine(store, { worker: 'worker-dead' });
    next = makeEngine(store, { worker: 'worker-next' });
  });

  /** Creates the state after a crash: the slot has a holder, and its tasks are RUNNING, but there is no process. */
  const dieInTurn = async () => {
    const taken = await takeSlot(dead.engine, slotOf());
    await endLease(store, slotOf());
    return taken!;
  };
  /** Returns MORE if work is left, and IDLE if not. */
  const turn = () => takeTurn(next.engine, next.toy, slotOf(), { contended: false });

  it('ENG-11 STA-2 ACC-11 tasks of a lost slot are claimed again with one more crash; no failure is counted', async () => {
    await makeTask(store, 'a', {
      status: TaskStatus.FAILED,
      retry_count: 2,
      running_attempt: 5,
      busy_since: '2026-01-01',
    });
    await dieInTurn();
    const taken = await takeSlot(next.engine, slotOf());
    expect(await readTask(store, 'a')).to.include({
      status: TaskStatus.RUNNING,
      crashCount: 1,
      retryCount: 2,
      // 5, plus one claim by each of the two workers.
      runningAttempt: 7,
      worker: 'worker-next',
      slotFence: taken!.right.fence,
    });
    expect(next.observed.of('rescued')).to.deep.equal([[STAGE, 1]]);
  });

  it('ENG-11 recovery, new holder and first claim are one commit, so that the tasks always belong to somebody', async () => {
    await makeTasks(store, ['a', 'b']);
    const lost = await dieInTurn();
    const taken = await takeSlot(next.engine, slotOf());
    const tasks = taken!.claim.tasks;
    expect(tasks.map((task) => task.taskCode)).to.deep.equal(['a', 'b']);
    expect(BigInt(taken!.right.fence)).to.equal(BigInt(lost.right.fence) + 1n);
    expect(await readTask(store, 'b')).to.include({ status: TaskStatus.RUNNING, crashCount: 1 });
    expect((await readSlot(store, slotOf()))?.taskIds).to.deep.equal(tasks.map((task) => task.id));
  });

  it('ENG-11 after two crashes a task is not claimed while its process runs a task of another partner', async () => {
    await makeSlots(store, 1, '8');
    await makeTask(store, 'other', { partner_org_id: '8' });
    await makeTask(store, 'suspect', { crash_count: 2 });
    const mayEnd = Promise.withResolvers<undefined>();
    next.toy.script('other', () => mayEnd.promise);
    const turns = [takeTurn(next.engine, next.toy, slotOf(1, '8'), { contended: false }), turn()];
    await eventually('the slot to be taken and released', async () => {
      const slot = await readSlot(store, slotOf());
      return slot?.fence !== '0' && slot?.holder === null;
    });
    const meanwhile = await readTask(store, 'suspect');
    mayEnd.resolve(undefined);
    await Promise.all(turns);
    expect(meanwhile).to.include({ status: TaskStatus.PENDING, runningAttempt: 0 });
    expect(await readTask(store, 'suspect')).to.include({ status: TaskStatus.SUCCESS, runningAttempt: 1 });
  });

  describe('rescued tasks of several partners', () => {
    let runningCode: string;
    beforeEach(async () => {
      // An effect with a key that was deleted before would lock the gap beside it, and so block other effects.
      runningCode = randomName('running');
      await clearTasks(store);
      for (const partnerOrgId of ['0', '7', '8']) await makeSlots(store, 2, partnerOrgId);
    });

    const turnOf = (partnerOrgId: string, slotNo = 1, { engine, toy } = next) =>
      takeTurn(engine, toy, slotOf(slotNo, partnerOrgId), { contended: false });
    /** Begins a turn whose task runs until the returned function is called. */
    async function runRescued(partnerOrgId: string) {
      await makeTask(store, runningCode, { partner_org_id: partnerOrgId, crash_count: 1 });
      const [begun, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<undefined>()];
      next.toy.script(runningCode, () => {
        begun.resolve();
        return mayEnd.promise;
      });
      const running = turnOf(partnerOrgId);
      await begun.promise;
      return () => {
        mayEnd.resolve(undefined);
        return running;
      };
    }

    for (const [what, first, second] of [
      ['another partner', '8', '7'],
      ['another slot of no partner', '0', '0'],
    ] as const)
      it(`ENG-11 a rescued task waits while its process runs one of ${what}, and its slot is then woken`, () =>
        withStoppedClock(async () => {
          const end = await runRescued(first);
          await makeTask(store, 'waiting', { partner_org_id: second, crash_count: 1 });
          const { fence } = (await readSlot(store, slotOf(2, second)))!;
          const waiting = turnOf(second, 2);
          await eventually('the slot to be taken and released', async () => {
            const slot = await readSlot(store, slotOf(2, second));
            return slot?.fence !== fence && slot?.holder === null;
          });
          const meanwhile = await readTask(store, 'waiting');
          // Otherwise the first turn would take the waiting task of its own lane.
          await changeTasks(store, { taskCode: 'waiting' }, { activation: Activation.STOPPED });
          await end();
          expect(meanwhile).to.include({ status: TaskStatus.PENDING, runningAttempt: 0 });
          expect(await waiting).to.equal('MORE');
          await changeTasks(store, { taskCode: 'waiting' }, { activation: Activation.ACTIVE });
          expect(await turnOf(second, 2)).to.equal('IDLE');
          expect(await effectKeys(store)).to.have.members([runningCode, 'waiting']);
        }));

    it('ENG-11 the same partner’s rescued tasks, tasks without a crash and other processes do not wait', async () => {
      const end = await runRescued('8');
      await makeTask(store, 'same partner', { partner_org_id: '8', crash_count: 1 });
      await makeTask(store, 'no crash');
      const outcomes = [await turnOf('8', 2), await turnOf('7')];
      await makeTask(store, 'other process', { crash_count: 1 });
      outcomes.push(await turnOf('7', 1, makeEngine(store, { worker: 'worker-other' })));
      const done = await effectKeys(store);
      await end();
      expect(outcomes).to.deep.equal(['IDLE', 'IDLE', 'IDLE']);
      expect(done).to.have.members(['same partner', 'no crash', 'other process']);
    });

    it('ENG-11 ENG-21 beside another partner’s long rescued task, the tasks behind a rescued one go on', () =>
      withStoppedClock(async (setMs) => {
        const end = await runRescued('8');
        await makeTask(store, 'rescued', { crash_count: 1, due_in_s: -9_000 });
        await makeTask(store, 'behind');
        setMs(2_000);
        await turn();
        const done = await effectKeys(store);
        await end();
        expect(done).to.deep.equal(['behind']);
        await turn();
        expect(await effectKeys(store)).to.have.members([runningCode, 'behind', 'rescued']);
      }));
  });

  it('ENG-11 after the third crash a task is FAILED with CRASHED and is not claimed again, and the handler is informed', async () => {
    await makeTask(store, 'killer', { crash_count: 2, manually_due: 1 });
    await dieInTurn();
    expect(await turn()).to.equal('IDLE');
    expect(await readTask(store, 'killer')).to.include({
      status: TaskStatus.FAILED,
      crashCount: 3,
      // All attempts are marked as used, so that the task is not retried automatically.
      retryCount: 8,
      errorCode: 'CRASHED',
      errorMessage: 'The process crashed 3 times during this work',
      claimable: null,
      manuallyDue: 0,
    });
    expect(next.toy.statusChanges).to.deep.equal(['killer FAILED CRASHED']);
    expect(await effectKeys(store)).to.deep.equal([]);
  });

  it('ENG-11 LCK-8 tasks that were finished, returned or claimed again are not changed by the recovery', async () => {
    await makeTasks(store, ['finished', 'elsewhere', 'before', 'after', 'stuck']);
    await dieInTurn();
    await changeTasks(store, { taskCode: 'finished' }, { status: TaskStatus.SUCCESS });
    await changeTasks(store, { taskCode: 'elsewhere' }, { slotNo: 2 });
    for (const [code, step] of [
      ['before', -1],
      ['after', 1],
    ] as const)
      await changeTasks(store, { taskCode: code }, { slotFence: sql`${Tasks.slotFence} + ${step}` });
    await takeSlot(next.engine, slotOf());
    expect(await readTask(store, 'finished')).to.include({ status: TaskStatus.SUCCESS, crashCount: 0 });
    expect(await readTask(store, 'elsewhere')).to.include({
      status: TaskStatus.RUNNING,
      crashCount: 0,
      slotNo: 2,
    });
    for (const code of ['before', 'after'])
      expect(await readTask(store, code), `${code} this fence`).to.include({
        status: TaskStatus.RUNNING,
        crashCount: 0,
      });
    expect(await readTask(store, 'stuck')).to.include({ crashCount: 1 });
  });

  it('ENG-11 after recorded progress, earlier crashes do not count', async () => {
    await makeTask(store, 'steps', { crash_count: 2 });
    let step = 0;
    dead.toy.effectKey = () => `step ${++step}`;
    dead.toy.script('steps', async (tx, task) => {
      await recordProgressIfRunning(tx, task, { cursor: step });
      return { kind: 'continues' };
    });
    // `sliceMs` is the time for a turn. With 0, the turn ends after one transaction.
    const { engine } = makeEngine(store, { worker: 'worker-dead', limits: { sliceMs: 0 } });
    await takeTurn(engine, dead.toy, slotOf(), { contended: false });
    expect(await readTask(store, 'steps')).to.include({
      status: TaskStatus.PENDING,
      crashCount: 0,
      finalResult: 'RUNNING',
    });
    await dieInTurn();
    await takeSlot(next.engine, slotOf());
    expect((await readTask(store, 'steps')).crashCount).to.equal(1);
  });

  it('ENG-11 after a success, earlier crashes do not count if the task is requested again', async () => {
    await makeTask(store, 'again', { crash_count: 1 });
    await makeTask(store, 'renewed', { crash_count: 1 });
    // The task is requested again while it runs. So this result makes it PENDING once more, instead of SUCCESS.
    next.toy.script('renewed', async (tx) => {
      await changeTasks(tx, { taskCode: 'renewed' }, { requestGeneration: 2 });
      return { kind: 'succeeded-unless-renewed' };
    });
    next.toy.effectKey = (task) => `${task.taskCode} ${task.runningAttempt}`;
    const oneEach = { ...next.engine, limits: { ...next.engine.limits, sliceMs: 0 } };
    await takeTurn(oneEach, next.toy, slotOf(), { contended: false });
    expect(await readTask(store, 'again')).to.include({ status: TaskStatus.SUCCESS, crashCount: 0 });
    expect(await readTask(store, 'renewed')).to.include({ status: TaskStatus.PENDING, crashCount: 0 });
  });

  it('ENG-11 STA-2 returning tasks at the end of a turn or process is not a crash', async () => {
    await makeTasks(store, ['a', 'b', 'c']);
    // Tasks with the same `serialKey` run in separate transactions. The process begins to stop during the first.
    next.toy.serialKey = () => 'same';
    next.toy.script('a', async () => next.stopping.abort());
    expect(await turn()).to.equal('MORE');
    expect(await readTask(store, 'a')).to.include({ status: TaskStatus.SUCCESS });
    for (const code of ['b', 'c']) {
      expect(await readTask(store, code)).to.include({
        status: TaskStatus.PENDING,
        crashCount: 0,
        retryCount: 0,
        runningAttempt: 1,
        claimable: 1,
      });
      expect(await dueInMs(store, code)).to.be.at.most(0);
    }
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
    expect(next.wake.slots, 'another process goes on').to.deep.equal([`${STAGE}/7/1`]);
  });

  it('ENG-11 if the handler cannot be informed about a crash, the slot is not blocked: the task waits, and the handler is informed again', async () => {
    await makeTask(store, 'killer', { crash_count: 2, due_in_s: -600 });
    await makeTask(store, 'neighbour');
    await dieInTurn();
    next.toy.changeWith = async () => {
      throw new Failure('PLACES', 'places do not add up');
    };
    await turn();
    expect(await readTask(store, 'neighbour')).to.include({ status: TaskStatus.SUCCESS });
    expect(await readTask(store, 'killer')).to.include({
      status: TaskStatus.PENDING,
      crashCount: 2,
      errorCode: 'NOT_RECORDED',
    });
    // The task waits for the longest retry delay of its stage.
    expect(await dueInMs(store, 'killer')).to.be.above(100_000);
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
    expect(next.observed.of('warn')).to.have.length.above(0);
  });

  it('ENG-11 the slot of a crashed worker without tasks is simply taken', async () => {
    await dieInTurn();
    await store.change(sql`UPDATE ${Slots} SET ${Slots.taskIds} = NULL`);
    expect(await turn()).to.equal('IDLE');
    expect(next.observed.of('rescued')).to.deep.equal([]);
  });

  it('ENG-4 ENG-11 ENG-8 a manual run of a task without attempts is not lost after a crash: the task runs, or ends as failed', async () => {
    await makeTask(store, 'by hand', { status: TaskStatus.FAILED, retry_count: 8, manually_due: 1 });
    const lost = await dieInTurn();
    expect(lost.claim.tasks).to.have.length(1);
    expect(await turn()).to.equal('IDLE');
    expect(await readTask(store, 'by hand')).to.include({ status: TaskStatus.SUCCESS, manuallyDue: 0 });
  });

  /**
   * `columnsWrittenBy` runs a write on one task and returns only the columns that changed, with times as milliseconds
   * after the write (`NOW` is 0). Unless its last argument says otherwise, the task is RUNNING in attempt 4 (slot 1,
   * fence 5), with 2 failures, 1 crash, 3 claims without progress, a manual request, an error, and waits since 2020.
   * `makeTaskVariants` creates one task for each key, with the common columns and its own; `EACH_STATUS` gives one for
   * each status, named after it.
   */
  describe('the statements on the tasks of a slot', () => {
    const inSlot = (...ids: string[]) => ({ ids, slotNo: 1, fence: '5', crashesMax: 3 });

    it('ENG-11 LCK-22 a returned task is due now; a rescued one keeps its due time, and only it gets a crash', async () => {
      const returned = { status: TaskStatus.PENDING, nextExecuteTime: NOW };
      expect(await columnsWrittenBy(store, ({ id }) => handBackHeld(store, inSlot(id)))).to.deep.equal(
        returned,
      );
      expect(await columnsWrittenBy(store, ({ id }) => rescueTasks(store, inSlot(id)))).to.deep.equal({
        status: TaskStatus.PENDING,
        crashCount: 2,
      });
    });

    it('ENG-11 the third crash ends a manual request, and does not lower the count of failures', async () => {
      expect(
        await columnsWrittenBy(store, ({ id }) => rescueTasks(store, inSlot(id)), {
          crash_count: 2,
          retry_count: 9,
        }),
      ).to.deep.equal({
        status: TaskStatus.FAILED,
        crashCount: 3,
        manuallyDue: 0,
        errorCode: 'CRASHED',
        errorMessage: 'The process crashed 3 times during this work',
        errorValues: taskError('CRASHED', { crashCount: 3 }).coded,
      });
    });

    it('ENG-11 a task whose last crash cannot be recorded gets back its counts and its manual request', async () => {
      const earlier = { crashCount: 2, retryCount: 1, manuallyDue: 1 };
      expect(
        await columnsWrittenBy(
          store,
          ({ id }) =>
            reviveCrashed(
              store,
              { id, ...earlier },
              { dueInMs: 7_000, error: { code: 'NOT_RECORDED', text: sameText('why') } },
            ),
          { status: TaskStatus.FAILED, error_code: 'CRASHED', manually_due: 0 },
        ),
      ).to.deep.equal({
        ...earlier,
        status: TaskStatus.PENDING,
        errorCode: 'NOT_RECORDED',
        errorMessage: 'why',
        nextExecuteTime: 7_000,
      });
    });

    it('ENG-9 ENG-11 ENG-15 LCK-8 ENG-10 a slot has only the tasks that run with its number and fence, in the order of its list', async () => {
      for (const write of [handBackHeld, rescueTasks]) {
        await removeTasks(store);
        const ids = await makeTaskVariants(
          store,
          { status: TaskStatus.RUNNING, slot_no: 1, slot_fence: '5' },
          {
            ...EACH_STATUS,
            'other slot': { slot_no: 2 },
            'earlier fence': { slot_fence: '4' },
            'later fence': { slot_fence: '6' },
            last: {},
          },
        );
        expect(codesOf(await listHeldTasks(store, inSlot(...ids.toReversed())))).to.deep.equal([
          'last',
          'RUNNING',
        ]);
        expect(await write(store, inSlot(...ids))).to.equal(2);
      }
    });
  });
});
