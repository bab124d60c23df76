/**
 * How a turn runs its batches: one transaction for many tasks, halving after an error, the end of the time slice, and
 * tasks that need leases (ENG-6, ENG-15, ENG-18).
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `toy.calls` has the task codes of each call, even if it was rolled back.
 * `toy.statusChanges` has "<code> <change> <reason>" for each task that has failed permanently, was cancelled or was
 * reopened.
 *
 * By default a task is PENDING, due, of partner 7, and has eight attempts. `slotOf()` is slot 1 of partner 7, and a
 * lease lasts 30 seconds. With `sliceMs: 0`, a turn ends after one batch. It returns IDLE if no due task is left, and
 * MORE if it has queued another turn. `made.wake` and `made.observed` record wakes and events.
 *
 * A FAILED task is retried while it has attempts left. A task that must not run again, because it is cancelled or its
 * failure is not retryable, gets `retryCount` 8 at once.
 */

import { expect } from 'chai';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { acceptTasks } from '../../src/engine/accept-tasks.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { BusyError, Failure } from '../../src/errors/errors.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import type { TestStore } from '../support/database/database.ts';
import { StopRequests } from '../support/database/tables.ts';
import {
  clearTasks,
  dueInMs,
  endLease,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  PARTNER,
  readSlot,
  readTask,
  STAGE,
  seedOf,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';

const fifty = Array.from({ length: 50 }, (_, index) => `t${String(index).padStart(2, '0')}`);

describe('tasks: batches', () => {
  let testStore: TestStore;
  let store: Store;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store, 'task_stop_request');
    await makeSlots(store, 1);
    made = makeEngine(store);
  });

  const turn = () => takeTurn(made.engine, made.toy, slotOf(), { contended: false });
  const breaks = (code: string) =>
    made.toy.script(code, async () => {
      throw new Error(`${code} breaks`);
    });

  it('ENG-15 without errors, fifty tasks are one transaction', async () => {
    await makeTasks(store, fifty);
    await turn();
    expect(made.toy.calls).to.deep.equal([fifty]);
    expect(await effectKeys(store)).to.deep.equal(fifty);
  });

  it('ENG-15 STA-1 STA-2 one failing task is found by halving the batch: only it fails, and the other 49 succeed once', async () => {
    await makeTasks(store, fifty);
    breaks('t37');
    await turn();
    expect((await effectKeys(store)).toSorted()).to.deep.equal(fifty.filter((code) => code !== 't37'));
    for (const code of fifty)
      expect((await readTask(store, code)).status).to.equal(
        code === 't37' ? TaskStatus.FAILED : TaskStatus.SUCCESS,
      );
    expect(await readTask(store, 't37')).to.include({ retryCount: 1, errorMessage: 't37 breaks' });
    expect(made.toy.calls.filter((call) => call.length === 1 && call[0] === 't37')).to.have.length(1);
    // Fifty tasks are halved five or six times until one is alone.
    expect(made.observed.of('batchHalved')).to.have.length.within(5, 6);
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
  });

  it('ENG-15 STA-2 two failing tasks, the first and the last, are both found', async () => {
    await makeTasks(store, fifty);
    breaks('t00');
    breaks('t49');
    await turn();
    expect(await effectKeys(store)).to.have.length(48);
    expect([(await readTask(store, 't00')).status, (await readTask(store, 't49')).status]).to.deep.equal([
      TaskStatus.FAILED,
      TaskStatus.FAILED,
    ]);
  });

  it('ENG-15 if all tasks fail, each of them fails separately', async () => {
    const eight = fifty.slice(0, 8);
    await makeTasks(store, eight);
    for (const code of eight) breaks(code);
    expect(await turn()).to.equal('IDLE');
    for (const code of eight)
      expect(await readTask(store, code)).to.include({
        status: TaskStatus.FAILED,
        retryCount: 1,
        errorMessage: `${code} breaks`,
      });
  });

  it('ENG-15 tasks whose failure the stage returns instead of throwing it get their own result, and the batch is not halved', async () => {
    await makeTasks(store, fifty);
    const blocked = new Failure('PAYMENT_LOCKED', 'a month is locked', { retryable: false });
    for (const code of ['t10', 't20'])
      made.toy.script(code, async () => ({ kind: 'failed', failure: blocked }));
    await turn();
    expect(made.toy.calls).to.have.length(1);
    expect(await readTask(store, 't10')).to.include({
      status: TaskStatus.FAILED,
      retryCount: 8,
      errorCode: 'PAYMENT_LOCKED',
    });
    expect(made.toy.statusChanges).to.deep.equal(['t10 FAILED PAYMENT_LOCKED', 't20 FAILED PAYMENT_LOCKED']);
    expect((await readTask(store, 't11')).status).to.equal(TaskStatus.SUCCESS);
    expect(made.observed.of('ended').map(([, label, tasks]) => [label, tasks])).to.have.deep.members([
      ['failed-for-good', 2],
      ['succeeded', 48],
    ]);
  });

  it('ENG-15 tasks with the same serial key run in order, each in its own transaction that sees the result of the one before', async () => {
    await makeTasks(store, ['a1', 'b1', 'a2', 'c1', 'a3', 'b2']);
    made.toy.serialKey = (task) => task.taskCode.slice(0, 1);
    const seen: string[][] = [];
    made.toy.always(async () => {
      const committed = await store.many(
        sql`SELECT effect_key ${AS.text('effectKey')} FROM toy_effect ORDER BY id`,
      );
      seen.push(committed.map((row) => row.effectKey));
    });
    await turn();
    expect(made.toy.calls).to.deep.equal([['a1', 'b1', 'c1'], ['a2', 'b2'], ['a3']]);
    expect(seen.at(-1)).to.have.members(['a1', 'b1', 'c1', 'a2', 'b2']);
  });

  it('ENG-15 if one of them fails, the tasks with the same key before and after it are not affected', async () => {
    await makeTasks(store, ['a1', 'a2', 'a3', 'b1']);
    made.toy.serialKey = (task) => task.taskCode.slice(0, 1);
    breaks('a2');
    await turn();
    expect(await effectKeys(store)).to.deep.equal(['a1', 'b1', 'a3']);
  });

  it('ENG-15 ENG-1 ENG-2 the tasks of one batch can have different results', async () => {
    const codes = ['succeeds', 'fails', 'waits', 'is busy', 'is cancelled', 'goes on'];
    await makeTasks(store, codes);
    // "goes on" runs three times, so each call needs its own effect key.
    made.toy.effectKey = (task) => `${task.taskCode} ${made.toy.calls.length}`;
    made.toy.script('succeeds', async () => ({
      kind: 'succeeded',
      finalResult: 'PARTIAL_SUCCESS',
      result: { skipped: 2 },
    }));
    made.toy.script('fails', async () => ({ kind: 'failed', failure: new Failure('F', 'f') }));
    made.toy.script('waits', async () => ({
      kind: 'postponed',
      dueInMs: 60_000,
      error: { code: 'W', text: sameText('w') },
    }));
    made.toy.script('is busy', async () => ({ kind: 'postponed', dueInMs: 60_000, busy: true }));
    made.toy.script('is cancelled', async () => ({
      kind: 'cancelled',
      code: 'GONE',
      text: sameText('superseded'),
    }));
    made.toy.script('goes on', async () => (made.toy.calls.length < 3 ? { kind: 'continues' } : undefined));
    await turn();
    expect(await readTask(store, 'succeeds')).to.deep.include({
      status: TaskStatus.SUCCESS,
      finalResult: 'PARTIAL_SUCCESS',
      result: { skipped: 2 },
    });
    expect(await readTask(store, 'fails')).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
    expect(await readTask(store, 'waits')).to.include({
      status: TaskStatus.PENDING,
      errorCode: 'W',
      busySince: null,
    });
    expect((await readTask(store, 'is busy')).busySince).to.be.a('string');
    expect(await readTask(store, 'is cancelled')).to.include({
      status: TaskStatus.CANCELLED,
      retryCount: 8,
      errorMessage: 'superseded',
    });
    expect(made.toy.statusChanges).to.deep.equal(['is cancelled CANCELLED GONE']);
    expect(await readTask(store, 'goes on')).to.include({ status: TaskStatus.SUCCESS, runningAttempt: 1 });
    expect(made.toy.calls).to.deep.equal([codes, ['goes on'], ['goes on']]);
  });

  it('ENG-6 a task with more steps than fit into a turn is returned, due immediately and without counting an attempt; another worker is woken', async () => {
    made = makeEngine(store, { limits: { sliceMs: 0 } });
    await makeTask(store, 'steps', { busy_since: '2026-01-01' });
    made.toy.script('steps', async () => ({ kind: 'continues' }));
    expect(await turn()).to.equal('MORE');
    expect(await readTask(store, 'steps')).to.include({
      status: TaskStatus.PENDING,
      finalResult: 'RUNNING',
      retryCount: 0,
      crashCount: 0,
    });
    expect(await dueInMs(store, 'steps')).to.be.at.most(0);
    expect(made.wake.slots).to.deep.equal([`${STAGE}/${PARTNER}/1`]);
  });

  it('ENG-6 when its time is over, a turn ends after the current batch, and the next worker is woken before the slot is released', async () => {
    made = makeEngine(store, { limits: { sliceMs: 0 } });
    await makeTasks(store, [...fifty, 'one more']);
    const heldWhenQueued: (string | null | undefined)[] = [];
    made.wake.wakeSlot = async (slot) => {
      made.wake.slots.push(`${slot.slotNo}`);
      heldWhenQueued.push((await readSlot(store, slot))?.holder);
    };
    expect(await turn()).to.equal('MORE');
    expect(made.toy.calls).to.deep.equal([fifty]);
    expect(made.wake.slots, 'a full claim wakes the next slot, the end of the slice its own').to.deep.equal([
      '2',
      '1',
    ]);
    expect(heldWhenQueued.at(-1)).to.equal('worker-a');
    expect((await readTask(store, 'one more')).status).to.equal(TaskStatus.PENDING);
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
  });

  it('ENG-6 if other partners are waiting, the turn is shorter', async () => {
    made = makeEngine(store, { limits: { sliceContendedMs: 0 } });
    await makeTasks(store, [...fifty, 'one more']);
    expect(await takeTurn(made.engine, made.toy, slotOf(), { contended: true })).to.equal('MORE');
    expect(made.toy.calls).to.have.length(1);
  });

  it('ENG-6 if no other partner is waiting, the turn has its full length', async () => {
    made = makeEngine(store, { limits: { sliceContendedMs: 0 } });
    await makeTasks(store, [...fifty, 'one more']);
    expect(await turn()).to.equal('IDLE');
    expect(made.toy.calls).to.have.length(2);
  });

  it('ENG-5 each transaction extends the lease, whether or not it claims further tasks', async () => {
    await makeTasks(store, ['first', 'last']);
    made.toy.serialKey = () => 'same';
    const leasesMs: unknown[] = [];
    // Each task ends the lease inside its transaction. So any time that is left after the commit was added by it.
    made.toy.always(async (tx) => {
      await endLease(tx, slotOf());
      tx.afterCommit(async () => void leasesMs.push((await readSlot(store, slotOf()))?.leaseMs));
    });
    await turn();
    expect(leasesMs).to.have.length(2);
    for (const leaseMs of leasesMs) expect(leaseMs).to.be.within(20_000, 30_000);
  });

  it('ENG-6 if the first claim was not full, no other slot is woken', async () => {
    await makeTasks(store, ['a', 'b']);
    await turn();
    expect(made.wake.slots).to.deep.equal([]);
  });

  it('ENG-6 ENG-7 a failed wake-up has no effect: the slot is released, and the scan finds the remaining work', async () => {
    made = makeEngine(store, { limits: { sliceMs: 0 } });
    await makeTasks(store, [...fifty, 'one more']);
    made.wake.wakeSlot = async () => {
      throw new Error('redis is away');
    };
    expect(await turn()).to.equal('MORE');
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
    // One for the wake of the next slot, and one for that of its own.
    expect(made.observed.of('warn')).to.have.length(2);
  });

  it('ENG-2 DIF-15 ENG-7 tasks that the work creates are committed or rolled back with it', async () => {
    await makeTasks(store, ['good', 'bad']);
    for (const code of ['good', 'bad'])
      made.toy.script(code, async (tx) => {
        await acceptTasks(tx, [seedOf(`made by ${code}`, { partnerOrgId: code === 'good' ? '98' : '99' })]);
        if (code === 'bad') throw new Error('bad');
      });
    await turn();
    expect((await readTask(store, 'made by good')).status).to.equal(TaskStatus.PENDING);
    expect(await countTasks(store, { taskCode: 'made by bad' })).to.equal(0);
    expect(made.wake.woken).to.deep.equal([`${STAGE}/98`]);
  });

  it('COV-4 a batch is reported once, after its commit', async () => {
    await makeTasks(store, ['a', 'b']);
    let tries = 0;
    made.toy.script('b', async (tx) => {
      tries += 1;
      expect(made.observed.of('ended')).to.deep.equal([]);
      // After a deadlock, the whole transaction is repeated automatically.
      if (tries === 1)
        await tx.change(sql`SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213, MESSAGE_TEXT = 'Deadlock found'`);
    });
    await turn();
    expect(tries).to.equal(2);
    expect(made.observed.of('ended').map(([stage, label, tasks]) => [stage, label, tasks])).to.deep.equal([
      [STAGE, 'succeeded', 2],
    ]);
    expect(made.observed.of('claimed')).to.have.length(1);
  });

  describe('tasks that need leases', () => {
    /** The codes of the tasks whose leases another worker holds. These leases belong to the work, not to the slot. */
    const busy = new Set<string>();
    let log: string[];

    beforeEach(() => {
      busy.clear();
      log = [];
      made.toy.takeLeases = async (tasks) => {
        log.push(`asked ${tasks.map((task) => task.taskCode).join(' ')}`);
        return {
          busy: tasks.filter((task) => busy.has(task.taskCode)),
          release: async () => void log.push('released'),
        };
      };
    });

    it('ENG-18 STA-3 ENG-13 tasks whose leases are held by others are returned in the same commit; the others are processed', async () => {
      await makeTasks(store, ['a', 'b', 'c']);
      busy.add('b');
      expect(await turn()).to.equal('IDLE');
      expect(made.toy.calls).to.deep.equal([['a', 'c']]);
      expect(await readTask(store, 'b')).to.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
        crashCount: 0,
      });
      expect((await readTask(store, 'b')).busySince).to.be.a('string');
      // A busy task is due again 500 ms after it was returned (`BUSY_DUE_IN_MS`).
      expect(await dueInMs(store, 'b')).to.equal(500);
      expect(log).to.deep.equal(['asked a b c', 'released']);
      expect(made.observed.of('ended').map(([, label, tasks]) => [label, tasks])).to.deep.equal([
        ['postponed', 1],
        ['succeeded', 2],
      ]);
    });

    it('ENG-18 STA-3 if all are busy, nothing is processed, and the slot is released', async () => {
      await makeTasks(store, ['a', 'b']);
      for (const code of ['a', 'b']) busy.add(code);
      expect(await turn()).to.equal('IDLE');
      expect(made.toy.calls).to.deep.equal([]);
      for (const code of ['a', 'b'])
        expect(await readTask(store, code)).to.include({ status: TaskStatus.PENDING, retryCount: 0 });
      expect(await readSlot(store, slotOf())).to.include({ holder: null });
    });

    it('ENG-18 STA-4 leases are released after commit and rollback, and each half of a batch acquires its own', async () => {
      await makeTasks(store, ['a', 'b']);
      breaks('b');
      await turn();
      expect(log).to.deep.equal(['asked a b', 'released', 'asked a', 'released', 'asked b', 'released']);
      expect([(await readTask(store, 'a')).status, (await readTask(store, 'b')).status]).to.deep.equal([
        TaskStatus.SUCCESS,
        TaskStatus.FAILED,
      ]);
    });

    it('ENG-18 if leases cannot be released after the commit, the work is not undone', async () => {
      await makeTasks(store, ['a', 'b']);
      made.toy.takeLeases = async () => ({
        busy: [],
        release: () => Promise.reject(new Error('redis is away')),
      });
      expect(await turn()).to.equal('IDLE');
      expect(made.toy.calls).to.deep.equal([['a', 'b']]);
      expect(await effectKeys(store)).to.deep.equal(['a', 'b']);
      expect((await readTask(store, 'a')).retryCount).to.equal(0);
      expect(made.observed.of('warn')).to.have.length(1);
    });

    it('ENG-15 if the leases of one task fail, only this task fails', async () => {
      await makeTasks(store, ['a', 'b', 'c']);
      made.toy.takeLeases = async (tasks) => {
        if (tasks.some((task) => task.taskCode === 'b')) throw new Error('no lease can be named after it');
        return { busy: [], release: async () => {} };
      };
      await turn();
      expect(await effectKeys(store)).to.deep.equal(['a', 'c']);
      expect(await readTask(store, 'b')).to.include({ status: TaskStatus.FAILED, retryCount: 1 });
    });

    it('ENG-18 if leases cannot be released after a rollback, the error of the work is recorded, and no task stays RUNNING', async () => {
      await makeTasks(store, ['a', 'b']);
      made.toy.script('b', () => Promise.reject(new Failure('FACTS_MISSING', 'b breaks')));
      made.toy.takeLeases = async () => ({
        busy: [],
        release: () => Promise.reject(new Error('redis is away')),
      });
      await turn();
      expect(await readTask(store, 'a')).to.include({ status: TaskStatus.SUCCESS, crashCount: 0 });
      expect(await readTask(store, 'b')).to.include({
        status: TaskStatus.FAILED,
        crashCount: 0,
        errorCode: 'FACTS_MISSING',
      });
      expect(await effectKeys(store)).to.deep.equal(['a']);
    });

    it('ENG-14 a busy task stops when it is asked to', async () => {
      const [id] = await makeTasks(store, ['b']);
      busy.add('b');
      await requestStop(store, id!, 'ops');
      await turn();
      expect(await readTask(store, 'b')).to.include({
        status: TaskStatus.PENDING,
        activation: Activation.STOPPED,
      });
      expect(await store.many(sql`SELECT * FROM ${StopRequests}`)).to.deep.equal([]);
    });

    it('ENG-13 a guard that is busy while the leases are held also counts as busy', async () => {
      await makeTasks(store, ['a', 'b']);
      made.toy.script('b', async () => {
        throw new BusyError('a guard');
      });
      await turn();
      expect([(await readTask(store, 'a')).status, (await readTask(store, 'b')).status]).to.deep.equal([
        TaskStatus.SUCCESS,
        TaskStatus.PENDING,
      ]);
    });
  });

  it('ENG-2 ENG-3 accepting a finished task again changes nothing', async () => {
    await makeTask(store, 'done', { status: TaskStatus.SUCCESS, final_result: 'FULL_SUCCESS' });
    const before = await readTask(store, 'done');
    await store.transaction('test', (tx) => acceptTasks(tx, [seedOf('done')]));
    expect(await readTask(store, 'done')).to.deep.equal(before);
    await turn();
    expect(made.toy.calls).to.deep.equal([]);
  });
});
