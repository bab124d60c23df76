/**
 * Continuing with the next stages in one transaction (ENG-20), with simple test stages: which worker does the work,
 * and what remains if this is not possible.
 *
 * Each test begins with a waiting task "first". Its work creates "second" at the next stage, whose work creates
 * "third". Their handlers are `made.toy`, `second` and `third`, and each stage has one free slot with the fence 0.
 * `turn()` takes a turn at the first stage only, so a later task that is done was run inline.
 *
 * A handler writes one row for each task (`effectKeys`) and then runs its `script`. A test that replaces the script of
 * "second" thereby leaves out the creation of "third". `always` is the script for tasks without their own.
 */

import { expect } from 'chai';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { acceptTasks } from '../../src/engine/accept-tasks.ts';
import type { Engine } from '../../src/engine/engine.ts';
import { lockNextSlots } from '../../src/engine/go-on.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { Failure } from '../../src/errors/errors.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { lockAnyFreeSlot } from '../../src/store/tasks/slots.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { TestStore } from '../support/database/database.ts';
import { Slots } from '../support/database/tables.ts';
import {
  clearTasks,
  endLease,
  holdRows,
  holdSlot,
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  PARTNER,
  readSlot,
  readTask,
  seedOf,
  slotOf,
  statusOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { makeTaskVariants } from '../support/engine/task-writes.ts';
import { changeTasks, listTaskIds, listTasks, lockStatement } from '../support/engine/tasks.ts';
import { effectKeys, type Script, ToyHandler } from '../support/engine/toy-handler.ts';

const [FIRST, SECOND, THIRD]: readonly [StageName, StageName, StageName] = [
  'income-diff',
  'account-shard',
  'bill-snapshot',
];

describe('tasks: continuing at the next stages', () => {
  let testStore: TestStore;
  let store: Store;
  let made: TestEngine;
  let engine: Engine;
  let second: ToyHandler;
  let third: ToyHandler;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store, 'task_stop_request', 'stage_control');
    for (const stage of [FIRST, SECOND, THIRD]) await makeSlots(store, 1, PARTNER, stage);
    made = makeEngine(store, { stage: FIRST, limits: { combineStages: true } });
    second = new ToyHandler(SECOND);
    third = new ToyHandler(THIRD);
    const handlers = new Map([made.toy, second, third].map((toy) => [toy.stage, toy]));
    engine = { ...made.engine, handlers };
    made.toy.script('first', creating('second', SECOND));
    second.script('second', creating('third', THIRD));
    await makeTask(store, 'first', { stage: FIRST });
  });

  const turn = (of: Engine = engine) =>
    takeTurn(of, made.toy, slotOf(1, PARTNER, FIRST), { contended: false });
  const states = async () => {
    const stateOf = (code: string) => statusOf(store, code).catch(() => 'NOT_THERE');
    return {
      first: await stateOf('first'),
      second: await stateOf('second'),
      third: await stateOf('third'),
    };
  };
  /** The wakes of the later stages, as "<stage>/<partner>". */
  const woken = () => made.wake.woken.filter((whom) => !whom.startsWith(FIRST));

  it('ENG-20 tasks that a transaction creates are processed in the same transaction, each with a slot of its stage', async () => {
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'SUCCESS', third: 'SUCCESS' });
    expect(await effectKeys(store)).to.deep.equal(['first', 'second', 'third']);
    for (const stage of [SECOND, THIRD]) {
      const slot = await readSlot(store, slotOf(1, PARTNER, stage));
      expect(slot).to.include({ holder: null, fence: '1' });
    }
    expect(woken(), 'no later stage is woken').to.deep.equal([]);
    expect(made.observed.of('ended').map(([stage, end]) => [stage, end])).to.deep.include.members([
      [SECOND, 'succeeded'],
      [THIRD, 'succeeded'],
    ]);
  });

  it('ENG-8 ENG-10 ENG-20 such a task shows its attempt, worker, slot and result like any other', async () => {
    second.script('second', async () => ({
      kind: 'succeeded',
      finalResult: 'PARTIAL_SUCCESS',
      result: { bills: 3 },
      summary: { code: 'DONE', text: sameText('three bills') },
    }));
    await turn();
    const task = await readTask(store, 'second');
    expect(task).to.deep.include({
      runningAttempt: 1,
      worker: engine.worker,
      slotNo: 1,
      slotFence: '1',
      finalResult: 'PARTIAL_SUCCESS',
      result: { bills: 3 },
      errorMessage: 'three bills',
    });
    expect([task.startedTime, task.finishedTime]).to.not.include(null);
  });

  for (const change of [{ runningAttempt: 4 }, { requestGeneration: 2 }, { status: TaskStatus.CANCELLED }])
    it(`ENG-10 ENG-20 ACC-2 its work is undone if its ${Object.keys(change)} changes before it is finished`, async () => {
      second.script('second', async (tx) => {
        await changeTasks(tx, { taskCode: 'second' }, change);
      });
      await turn();
      expect([await statusOf(store, 'second'), await effectKeys(store)]).to.deep.equal([
        'PENDING',
        ['first'],
      ]);
    });

  for (const [what, prepare] of [
    ['was in a crash', () => changeTasks(store, { taskCode: 'second' }, { crashCount: 1 })],
    ['was asked to stop', async () => requestStop(store, (await readTask(store, 'second')).id, 'operator')],
  ] as const)
    it(`ENG-11 ENG-14 ENG-20 an existing task that ${what} is left to its own stage`, async () => {
      await makeTask(store, 'second', { stage: SECOND });
      await prepare();
      await turn();
      expect([second.calls, woken()]).to.deep.equal([[], [`${SECOND}/${PARTNER}`]]);
    });

  it('ENG-20 if this is turned off, each stage processes its own tasks', async () => {
    await turn({ ...engine, limits: { ...engine.limits, combineStages: false } });
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
    expect(woken()).to.deep.equal([`${SECOND}/${PARTNER}`]);
  });

  it('ENG-20 DIF-15 ENG-7 if a later stage fails, the first one is committed; no failure is counted, and the task waits for its own stage', async () => {
    third.always(async () => {
      throw new Failure('BROKEN', 'it breaks');
    });
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'SUCCESS', third: 'PENDING' });
    expect(await effectKeys(store)).to.deep.equal(['first', 'second']);
    expect(await readTask(store, 'third')).to.include({ retryCount: 0, runningAttempt: 0, errorCode: null });
    expect(await readSlot(store, slotOf(1, PARTNER, THIRD))).to.include({ holder: null, fence: '0' });
    expect(woken()).to.deep.equal([`${THIRD}/${PARTNER}`]);
  });

  it('ENG-20 DIF-15 if the last write of a later stage fails just before the commit, the first stage is repeated alone and counts no failure', async () => {
    second.script('second', async (tx) => {
      tx.atEnd(async () => {
        throw new Failure('BROKEN', 'it breaks');
      });
    });
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
    expect(await effectKeys(store)).to.deep.equal(['first']);
    expect(await readTask(store, 'first')).to.include({ retryCount: 0, errorCode: null });
  });

  it('ENG-20 a task with more steps continues at its own stage', async () => {
    second.script('second', async () => ({ kind: 'continues' }));
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
    expect(woken()).to.deep.equal([`${SECOND}/${PARTNER}`]);
  });

  it('ENG-5 ENG-20 the transaction does not wait for a slot that another worker holds or uses', async () => {
    const held = await holdSlot(store, slotOf(1, PARTNER, SECOND));
    await turn();
    await held.release();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
  });

  it('ENG-14 ENG-20 nothing begins at a paused stage', async () => {
    await setStagePaused(store, THIRD, true, 'operator');
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'SUCCESS', third: 'PENDING' });
    expect(third.calls).to.deep.equal([]);
  });

  it('ENG-11 ENG-20 a task whose process crashed is processed only at its own stage', async () => {
    await changeTasks(store, { taskCode: 'first' }, { crashCount: 1 });
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
  });

  it('ENG-20 a task that has failed before is processed only at its own stage', async () => {
    await changeTasks(store, { taskCode: 'first' }, { status: TaskStatus.FAILED, retryCount: 1 });
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
  });

  it('ENG-5 ENG-20 neither a retired slot nor a slot of another partner is used', async () => {
    await store.change(sql`UPDATE ${Slots} SET ${Slots.retired} = 1 WHERE ${Slots.stage} = ${SECOND}`);
    await makeSlots(store, 1, '8', SECOND);
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
  });

  it('ENG-20 older tasks of a later stage are left to this stage', async () => {
    await makeTask(store, 'older', { stage: SECOND });
    await turn();
    expect(second.calls).to.deep.equal([['second']]);
  });

  it('ENG-20 DIF-15 if a later stage returns a failure, its work is rolled back and no attempt is counted', async () => {
    second.script('second', async () => ({ kind: 'failed', failure: new Failure('BROKEN', 'it breaks') }));
    await turn();
    expect(await effectKeys(store)).to.deep.equal(['first']);
    expect(await readTask(store, 'second')).to.include({ status: TaskStatus.PENDING, retryCount: 0 });
  });

  it('ENG-13 ENG-20 if another transaction locks a row for too long, the task is left to its own stage', async () => {
    await makeTask(store, 'other');
    const held = await holdRows(store, lockStatement({ taskCode: 'other' }));
    second.script('second', async (tx) => {
      await changeTasks(tx, { taskCode: 'other' }, { crashCount: 0 });
    });
    await turn();
    await held.release();
    expect(made.toy.calls, 'the first stage is not done again').to.deep.equal([['first']]);
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
  });

  it('ENG-13 ENG-20 after a deadlock the transaction is repeated, but only for its own stage', async () => {
    second.script('second', async (tx) => {
      await tx.change(sql`SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213, MESSAGE_TEXT = 'Deadlock found'`);
    });
    await turn();
    expect([made.toy.calls, second.calls]).to.deep.equal([[['first'], ['first']], [['second']]]);
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
  });

  it('ENG-2 ENG-20 if an error in a later stage ends the whole transaction, the first stage is not marked as done without its effect', async () => {
    second.script('second', async (tx) => {
      // This is what the server does when its lock table is full.
      await tx.change(sql`ROLLBACK`);
      await tx.change(sql`SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1206, MESSAGE_TEXT = 'Lock table full'`);
    });
    await turn();
    expect(await effectKeys(store)).to.deep.equal(['first']);
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'PENDING', third: 'NOT_THERE' });
    expect(await readTask(store, 'first')).to.include({ retryCount: 0, errorCode: null });
    expect(woken()).to.deep.equal([`${SECOND}/${PARTNER}`]);
  });

  it('ENG-9 ENG-20 the slot of a crashed worker is only recovered by its own stage', async () => {
    const lost = slotOf(1, PARTNER, SECOND);
    await store.change(
      sql`UPDATE ${Slots} SET ${Slots.holder} = 'gone', ${Slots.fence} = 7, ${Slots.leaseEnd} = SYSDATE(3)
           WHERE ${Slots.stage} = ${SECOND} AND ${Slots.partnerOrgId} = ${PARTNER}`,
    );
    await endLease(store, lost);
    await turn();
    expect(await readSlot(store, lost)).to.include({ holder: 'gone', fence: '7' });
    expect(await statusOf(store, 'second')).to.equal('PENDING');
  });

  it('ENG-20 one task that has failed or crashed keeps its whole batch at its own stage', async () => {
    // This batch runs at `bill-station`, the default of `slotOf`, which all three stages follow.
    await makeSlots(store, 1);
    const task = await readTask(store, 'first');
    const right = { ...slotOf(), holder: engine.worker, fence: '1' };
    const nextStages = async (change: object) =>
      (
        await store.transaction('test', (tx) =>
          lockNextSlots(engine, tx, right, [task, { ...task, ...change }]),
        )
      ).map((slot) => slot.stage);
    expect(await nextStages({})).to.deep.equal([FIRST, SECOND, THIRD]);
    expect(await nextStages({ retryCount: 1 })).to.deep.equal([]);
    expect(await nextStages({ crashCount: 1 })).to.deep.equal([]);
  });

  it('ENG-14 ENG-20 no slot of a paused stage or of the stages after it is locked, until it is resumed', async () => {
    const tasks = await listTasks(store);
    const right = { ...slotOf(1, PARTNER, FIRST), holder: engine.worker, fence: '1' };
    for (const paused of [true, false]) {
      await setStagePaused(store, SECOND, paused, 'operator');
      expect(await store.transaction('test', (tx) => lockNextSlots(engine, tx, right, tasks))).to.have.length(
        paused ? 0 : 2,
      );
    }
  });

  it('ENG-20 the last free slot is used, because woken workers try the first', async () => {
    await makeSlots(store, 3);
    expect(await lockAnyFreeSlot(store, slotOf())).to.include({ slotNo: 3 });
  });

  it('ENG-20 a process that is stopping begins no further stage', async () => {
    second.script('second', (...call) => {
      made.stopping.abort();
      return creating('third', THIRD)(...call);
    });
    await turn();
    expect(await states()).to.deep.equal({ first: 'SUCCESS', second: 'SUCCESS', third: 'PENDING' });
  });

  it('ENG-7 ENG-20 if only some of the next tasks are done, their stage is woken for the others', async () => {
    await makeTaskVariants(
      store,
      { stage: SECOND },
      { crashed: { crash_count: 1 }, failed: { status: TaskStatus.FAILED } },
    );
    made.toy.script('first', async (tx) => {
      const next = await acceptTasks(
        tx,
        ['crashed', 'failed'].map((code) => seedOf(code, { stage: SECOND })),
      );
      return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', next: next.map((task) => task.id) };
    });
    await turn();
    expect([await effectKeys(store), woken()]).to.deep.equal([['first', 'failed'], [`${SECOND}/${PARTNER}`]]);
  });

  it('ENG-7 ENG-20 if other transactions have left work for the next stage, it is still woken', async () => {
    Object.assign(made.toy, {
      createNextTasks: async (tx: Transaction) => ({
        next: await listTaskIds(tx, { stage: SECOND }),
        othersWait: true,
      }),
    });
    await turn();
    expect([await statusOf(store, 'second'), woken()]).to.deep.equal(['SUCCESS', [`${SECOND}/${PARTNER}`]]);
  });
});

/** Creates one task of the next stage, and returns its id in `next`, as a handler does. */
function creating(taskCode: string, stage: StageName): Script {
  return async (tx) => {
    const accepted = await acceptTasks(tx, [seedOf(taskCode, { stage })]);
    return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', next: accepted.map((task) => task.id) };
  };
}
