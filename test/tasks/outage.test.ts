/**
 * Outages during the work of a stage: a table that refuses writes, a full disk, a read-only database (ENG-13).
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `refuseWrites` on `toy_effect` makes this work fail: by default with an error
 * that is known as an outage, or with `UNKNOWN_REFUSAL`, whose cause could also be the task. `toy.statusChanges` has
 * "<code> <change> <reason>" for each task that has failed permanently, was cancelled or was reopened. `toy.changeWith`
 * runs when the toy is informed of such a change.
 *
 * By default a task is PENDING, due, of partner 7, and has eight attempts. Its `claimable` is 1 if a worker may claim
 * it when it is due, and otherwise null. In an outage it waits as long as the outage has lasted, but between 2 and 60
 * seconds, ± 50%.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { infrastructureFaultOf } from '../../src/engine/infrastructure-fault.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { TurnGate } from '../../src/engine/turn-gate.ts';
import { storageUnavailable } from '../../src/errors/errors.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { listOutageFigures } from '../../src/store/tasks/task-figures.ts';
import type { TestStore } from '../support/database/database.ts';
import { StageControls, Tasks } from '../support/database/tables.ts';
import {
  clearTasks,
  dueInMs,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  readSlot,
  readTask,
  STAGE,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { changeTasks, getTask, makeTasksDue } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import {
  acceptWrites,
  type Refusal,
  refuseWrites,
  UNKNOWN_REFUSAL,
} from '../support/faults/refused-writes.ts';

describe('tasks: outages', () => {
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
  });
  afterEach(() => acceptWrites(store));

  const turn = () => takeTurn(made.engine, made.toy, slotOf(), { contended: false });
  const makeAllDue = () => makeTasksDue(store, { claimable: 1 });
  /** Moves the beginning of the outage this far into the past. */
  const backdateOutage = (seconds: number) =>
    changeTasks(store, {}, { outageSince: sql`NOW(3) - INTERVAL ${seconds} SECOND` });

  it('ENG-13 a process whose temporary folder is full leaves the next attempt to another one', async () => {
    await makeTask(store, 'task');
    const broken = { ...made.engine, worker: 'broken', turns: new TurnGate() };
    const full = storageUnavailable(new Error('ENOSPC'));
    const handler = Object.assign(makeEngine(store).toy, { work: () => Promise.reject(full) });
    const turnOfBroken = () => takeTurn(broken, handler, slotOf(), { contended: false });
    await turnOfBroken();
    await makeAllDue();
    expect(await turnOfBroken()).to.equal('NOT_TAKEN');
    await turn();
    expect(await readTask(store, 'task')).to.include({ status: TaskStatus.SUCCESS, retryCount: 0 });
  });

  const outages: [string, Refusal][] = [
    ['a table that is full', { errno: 1114 }],
    ['a read-only server', { errno: 1290 }],
    ['a lock table that is full', { errno: 1206 }],
    ['a missing privilege', { errno: 1142, sqlState: '42000' }],
  ];
  for (const [title, refusal] of outages) {
    it(`ENG-13 ${title} counts no attempt: the whole batch waits with this reason, and the turn ends`, async () => {
      const codes = ['a', 'b', 'c', 'd'];
      await makeTasks(store, codes, { retry_count: 1 });
      await refuseWrites(store, 'toy_effect', refusal);
      expect(await turn()).to.equal('IDLE');
      expect(made.toy.calls, 'tried twice, and not halved').to.deep.equal([codes, codes]);
      expect(made.wake.slots, 'the scan wakes it').to.deep.equal([]);
      for (const code of codes) {
        const task = await readTask(store, code);
        expect(task).to.include({
          status: TaskStatus.PENDING,
          retryCount: 1,
          crashCount: 0,
          errorCode: 'INFRASTRUCTURE',
          claimable: 1,
        });
        expect(task.errorMessage).to.include('refused');
        expect(await dueInMs(store, code)).to.be.within(1_000, 3_000);
      }
      await acceptWrites(store);
      await makeAllDue();
      await turn();
      expect((await effectKeys(store)).toSorted()).to.deep.equal(codes);
      expect(await outageSince('a')).to.equal(null);
    });
  }

  const outageSince = async (code: string) => (await getTask(store, { taskCode: code })).outageSince;

  for (const [waitedS, earliestMs, latestMs] of [
    [20, 10_000, 30_000],
    [3_600, 30_000, 90_000],
  ] as const) {
    it(`ENG-13 after ${waitedS} s of an outage, a task waits for another ${earliestMs} to ${latestMs} ms`, async () => {
      await makeTask(store, 'waits');
      await refuseWrites(store, 'toy_effect');
      await turn();
      await backdateOutage(waitedS);
      const [figures] = await listOutageFigures(store);
      expect(figures).to.deep.include({ stage: STAGE, tasks: '1' });
      expect(Number(figures!.oldestS)).to.be.within(waitedS, waitedS + 60);
      const since = await outageSince('waits');
      await makeAllDue();
      await turn();
      expect(await dueInMs(store, 'waits')).to.be.within(earliestMs, latestMs);
      expect(await outageSince('waits'), 'the start of the outage is kept').to.equal(since);
    });
  }

  describe('an unknown refusal of the database', () => {
    const unknown: Refusal = UNKNOWN_REFUSAL;

    it('ENG-13 it counts as an attempt, but no task fails permanently during the first hour', async () => {
      await makeTask(store, 'refused', { max_retry_count: 2 });
      await refuseWrites(store, 'toy_effect', unknown);
      for (let round = 0; round < 5; round++) {
        await turn();
        expect(await readTask(store, 'refused')).to.include({
          status: TaskStatus.FAILED,
          // It stays 1 in every round: in the first hour, the last attempt is not counted.
          retryCount: 1,
          claimable: 1,
        });
        await makeAllDue();
      }
      expect(made.toy.statusChanges).to.deep.equal([]);
      await backdateOutage(3_540);
      await turn();
      expect(await readTask(store, 'refused'), 'after 59 minutes').to.include({ claimable: 1 });
      await makeAllDue();
      await backdateOutage(3_601);
      await turn();
      expect(await readTask(store, 'refused')).to.include({
        status: TaskStatus.FAILED,
        retryCount: 2,
        claimable: null,
      });
      expect(made.toy.statusChanges).to.deep.equal(['refused FAILED INFRASTRUCTURE']);
    });

    it('ENG-13 if it affects one task, the others are processed', async () => {
      await makeTasks(store, ['a', 'bad', 'c', 'd']);
      await refuseWrites(store, 'toy_effect', { ...unknown, when: sql`NEW.effect_key = 'bad'` });
      await turn();
      expect((await effectKeys(store)).toSorted()).to.deep.equal(['a', 'c', 'd']);
      expect(await readTask(store, 'bad')).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
    });

    it('ENG-13 if it affects one task after the other, the tasks are not the cause, and the others are returned without a counted attempt', async () => {
      const codes = Array.from({ length: 16 }, (_, index) => `t${String(index).padStart(2, '0')}`);
      await makeTasks(store, codes);
      await refuseWrites(store, 'toy_effect', unknown);
      expect(await turn()).to.equal('IDLE');
      const tried = await Promise.all(codes.map(async (code) => (await readTask(store, code)).retryCount));
      // The turn ends after two tasks in a row were refused.
      expect(tried).to.deep.equal([1, 1, ...Array(14).fill(0)]);
      expect(await readTask(store, 't15')).to.include({ status: TaskStatus.PENDING, errorCode: null });
      expect(await readSlot(store, slotOf())).to.include({ holder: null });
    });

    it('ENG-13 if it affects a task that a person runs again after its last attempt, the task fails again', async () => {
      await makeTask(store, 'again', { status: TaskStatus.FAILED, retry_count: 8, manually_due: 1 });
      await refuseWrites(store, 'toy_effect', unknown);
      await turn();
      expect(await readTask(store, 'again')).to.include({ status: TaskStatus.FAILED, claimable: null });
      expect(made.toy.statusChanges).to.deep.equal(['again FAILED INFRASTRUCTURE']);
    });
  });

  it('ENG-13 if an outage prevents recording a failure, the failure is recorded after the outage', async () => {
    await makeTask(store, 'bad', { max_retry_count: 1 });
    made.toy.script('bad', async () => {
      throw new Error('bad');
    });
    // Recording the failure now needs a write that is refused. Any table would do.
    made.toy.changeWith = async (tx) => {
      await tx.change(sql`INSERT INTO ${StageControls} (${StageControls.stage}) VALUES ('changed')`);
    };
    await refuseWrites(store, StageControls);
    await turn();
    expect(await readTask(store, 'bad')).to.include({
      status: TaskStatus.PENDING,
      retryCount: 0,
      errorCode: 'INFRASTRUCTURE',
    });
    await acceptWrites(store);
    await makeAllDue();
    await turn();
    expect(await readTask(store, 'bad')).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
    expect(
      await store.change(sql`DELETE FROM ${StageControls} WHERE ${StageControls.stage} = 'changed'`),
    ).to.equal(1);
  });

  it('ENG-11 ENG-13 while the task table itself refuses writes, nothing is lost, and nothing is counted afterwards', async () => {
    await makeTasks(store, ['a', 'b']);
    let begun = false;
    made.toy.script('a', async () => {
      if (!begun) await refuseWrites(testStore.store, Tasks);
      begun = true;
    });
    const running = turn().catch((error: Error) => error.message);
    // After the warning, the turn keeps trying to release its slot. This succeeds once writes are accepted again.
    while (!made.observed.events.some(([what]) => what === 'warn'))
      await new Promise((resolve) => setTimeout(resolve, 20));
    await acceptWrites(store);
    expect(await running).to.include('refused');
    for (const code of ['a', 'b'])
      expect(await readTask(store, code)).to.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
        crashCount: 0,
      });
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
    await turn();
    expect((await effectKeys(store)).toSorted()).to.deep.equal(['a', 'b']);
  });

  it('ENG-13 refusals with successful work between them do not end the turn', async () => {
    await makeTasks(store, ['bad 1', 'a', 'bad 2', 'b']);
    await refuseWrites(store, 'toy_effect', { ...UNKNOWN_REFUSAL, when: sql`NEW.effect_key LIKE 'bad%'` });
    await turn();
    expect(await effectKeys(store)).to.deep.equal(['a', 'b']);
  });

  it('ENG-13 only an error of the database that is not about the values counts as an unknown refusal', () => {
    // An error raised by a trigger, "Data too long", and an error that is not from the database.
    const faults = [{ errno: 1644, sqlState: '45000' }, { errno: 1406, sqlState: '22001' }, {}].map(
      (fields) => infrastructureFaultOf(Object.assign(new Error('refused'), fields)),
    );
    expect(faults).to.deep.equal(['unknown-error', null, null]);
  });
});
