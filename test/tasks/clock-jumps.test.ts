/**
 * The database's clock was an hour ahead for a moment and is correct again. Times that were written in between are an
 * hour in the future. The work still continues, and a worker that relies on such a lease is refused (ENG-19).
 *
 * A time is recognised as wrong if it is later than any lease or pause could make it. `mendDueTimes` makes such tasks
 * due at once. By default, a task is due, belongs to partner 7 at `bill-station`, and has eight attempts. The longest
 * pause there is about 300 s. A toy handler stands in for the real stage. Its `script` runs in a task's transaction,
 * and a common `serialKey` gives each task a transaction of its own.
 *
 * A pending task without an error has no reason to wait, so for it any due time more than 5 s ahead is wrong.
 */
import { expect } from 'chai';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { mendDueTimes } from '../../src/engine/scheduler/mend-due-times.ts';
import { scanOnce } from '../../src/engine/scheduler/scan-due-work.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { bringForward, listLanesWithFutureTasks } from '../../src/store/tasks/due-times.ts';
import { listLostTasks } from '../../src/store/tasks/held-tasks.ts';
import { tryLead } from '../../src/store/tasks/leaders.ts';
import type { TestStore } from '../support/database/database.ts';
import { Leaders, Slots, type Tasks } from '../support/database/tables.ts';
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
  slotOf,
  type TaskColumns,
  type TestEngine,
} from '../support/engine/engine.ts';
import { makeTaskVariants } from '../support/engine/task-writes.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import type { Columns } from '../support/rows/factory.ts';

const JUMP_S = 3_600;

describe('after the database’s clock was ahead', () => {
  let testStore: TestStore;
  let store: Store;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store, 'scheduler_leader');
    await makeSlots(store, 1);
    made = makeEngine(store);
  });

  /** Simulates a time that was written while the clock was ahead. */
  const jump = (table: typeof Slots | typeof Leaders) =>
    store.change(sql`UPDATE ${table} SET ${table.leaseEnd} = ${table.leaseEnd} + INTERVAL ${JUMP_S} SECOND`);
  const turn = () => takeTurn(made.engine, made.toy, slotOf(), { contended: false });

  describe('a slot', () => {
    it('ENG-5 ENG-19 the slot of a crashed worker is found and taken immediately, and its tasks count no crash', async () => {
      await makeTask(store, 'a');
      const dead = makeEngine(store, { worker: 'dead' });
      await takeSlot(dead.engine, slotOf());
      await jump(Slots);
      await scanOnce(made.engine);
      // `atFence` records the kind of wake that the scan sends for a slot whose holder is lost.
      expect(made.wake.atFence).to.have.length(1);
      const { id } = await readTask(store, 'a');
      expect((await listLostTasks(store, [id])).size).to.equal(1);
      await turn();
      expect(await readTask(store, 'a')).to.include({
        status: TaskStatus.SUCCESS,
        // A lease that is too long proves only a wrong clock, not a crash.
        crashCount: 0,
        runningAttempt: 2,
      });
    });

    it('ENG-9 ENG-19 a worker cannot use its slot any more after another one has taken it', async () => {
      await makeTasks(store, ['a', 'b']);
      made.toy.serialKey = () => 'one after the other';
      const other = makeEngine(store, { worker: 'worker-b' });
      made.toy.script('a', async (tx) => {
        tx.afterCommit(async () => {
          await jump(Slots);
          await takeTurn(other.engine, other.toy, slotOf(), { contended: false });
        });
      });
      expect(await turn()).to.equal('FENCED');
      expect(await effectKeys(store)).to.deep.equal(['a', 'b']);
      expect(made.toy.calls).to.deep.equal([['a']]);
      expect(other.toy.calls).to.deep.equal([['b']]);
    });

    it('ENG-5 ENG-19 the next commit of an active worker gives its slot a lease of the usual length', async () => {
      await makeTasks(store, ['a', 'b']);
      made.toy.serialKey = () => 'one after the other';
      let leaseMs: number | null = null;
      made.toy.script('a', async (tx) => {
        tx.afterCommit(() => jump(Slots).then(() => undefined));
      });
      made.toy.script('b', async (tx) => {
        tx.afterCommit(async () => {
          leaseMs = (await readSlot(store, slotOf()))!.leaseMs;
        });
      });
      await turn();
      expect(leaseMs).to.be.within(0, 31_000);
      expect(await effectKeys(store)).to.deep.equal(['a', 'b']);
    });
  });

  it('ENG-7 ENG-19 another scheduler is elected, even if the lease of the last one ends in an hour', async () => {
    await tryLead(store, 'scan', 'a', 30_000);
    expect(await tryLead(store, 'scan', 'b', 30_000)).to.equal(false);
    await jump(Leaders);
    expect(await tryLead(store, 'scan', 'b', 30_000)).to.equal(true);
    expect(await tryLead(store, 'scan', 'a', 30_000)).to.equal(false);
  });

  describe('a task', () => {
    const waiting: [string, TaskColumns][] = [
      ['that is new', {}],
      ['that was busy', { busy_since: '2026-01-01' }],
      ['that had failed', { status: TaskStatus.FAILED, retry_count: 7, error_code: 'X' }],
      ['that waits for the end of an outage', { outage_since: '2026-01-01', error_code: 'INFRASTRUCTURE' }],
    ];
    for (const [title, columns] of waiting)
      it(`ENG-8 ENG-19 a task ${title} is due again within seconds`, async () => {
        await makeTask(store, 'late', { due_in_s: JUMP_S, ...columns });
        await mendDueTimes().runOnce(made.engine);
        expect(await dueInMs(store, 'late')).to.be.at.most(0);
        await turn();
        expect(await readTask(store, 'late')).to.include({ status: TaskStatus.SUCCESS });
      });

    it('ENG-8 ENG-19 a new task does not wait, even if the clock was only a few minutes ahead', async () => {
      await makeTask(store, 'late', { due_in_s: 60 });
      await mendDueTimes().runOnce(made.engine);
      expect(await dueInMs(store, 'late')).to.be.at.most(0);
    });

    it('ENG-19 the longest possible pause is that of the task’s own stage', async () => {
      const failed = { status: TaskStatus.FAILED, retry_count: 1, error_code: 'X' } satisfies Columns<
        typeof Tasks
      >;
      // The longest pause at `bill-station` is 256 s + 20 % = 307 s. Pauses at `lock-release` begin at 10 minutes.
      await makeTask(store, 'longest', { ...failed, due_in_s: 305 });
      await makeTask(store, 'too long', { ...failed, due_in_s: 360 });
      await makeTask(store, 'release', { ...failed, due_in_s: 900, stage: 'lock-release' });
      await mendDueTimes().runOnce(made.engine);
      const waitsMs = await Promise.all(
        ['longest', 'too long', 'release'].map((code) => dueInMs(store, code)),
      );
      // `dueInMs` counts from the last write of the row, not from now, so the values are exact.
      expect(waitsMs).to.deep.equal([305_000, 0, 900_000]);
    });

    it('ENG-13 ENG-19 tasks that wait for a regular retry, or that do not wait, are not changed', async () => {
      const left = {
        failed: { status: TaskStatus.FAILED, retry_count: 7, error_code: 'X', due_in_s: 250 },
        // A task whose failure could not be recorded stays pending, and waits for the longest pause.
        postponed: { error_code: 'NOT_RECORDED', due_in_s: 250 },
        stopped: { activation: Activation.STOPPED, due_in_s: JUMP_S },
        'used up': { status: TaskStatus.FAILED, retry_count: 8, error_code: 'X', due_in_s: JUMP_S },
      } satisfies Record<string, TaskColumns>;
      for (const [code, columns] of Object.entries(left)) await makeTask(store, code, columns);
      await mendDueTimes().runOnce(made.engine);
      for (const code of Object.keys(left)) expect(await dueInMs(store, code), code).to.be.above(200_000);
    });

    it('ENG-19 many tasks at the same time are all corrected', async () => {
      const codes = Array.from({ length: 2_500 }, (_, index) => `t${index}`);
      await makeTasks(store, codes, { next_execute_time: '2090-01-01' });
      await mendDueTimes().runOnce(made.engine);
      expect(await countTasks(store, { nextExecuteTime: sql`> NOW(3)` })).to.equal(0);
    });
  });

  it('ENG-19 a wrong due time is found among due tasks, and only claimable tasks of its partner and stage are corrected', async () => {
    await makeTaskVariants(
      store,
      { due_in_s: JUMP_S },
      {
        late: {},
        due: { due_in_s: -60 },
        soon: { due_in_s: 5 },
        failed: { status: TaskStatus.FAILED, due_in_s: 250 },
        stopped: { activation: Activation.STOPPED },
        'other partner': { partner_org_id: '8' },
        'other stage': { stage: 'lock-release' },
      },
    );
    // A lane is one partner at one stage: the default one, "other partner" and "other stage".
    expect(await listLanesWithFutureTasks(store)).to.have.length(3);
    expect(await bringForward(store, slotOf(), { longestWaitMs: 300_000, limit: 10 })).to.equal(1);
    expect(await dueInMs(store, 'late')).to.equal(0);
  });

  it('ENG-19 the latest due times are examined first, so that regular retries do not hide a wrong one', async () => {
    await makeTaskVariants(
      store,
      { error_code: 'X' },
      { regular: { due_in_s: 250 }, late: { due_in_s: JUMP_S } },
    );
    expect(await bringForward(store, slotOf(), { longestWaitMs: 300_000, limit: 1 })).to.equal(1);
  });

  it('ENG-13 ENG-19 the longest pause of an outage is kept at a stage whose own pauses are shorter', async () => {
    // An outage pauses a task for at most 60 s × 1.5 = 90 s.
    await makeTask(store, 'waits', { stage: 'payment-submit', error_code: 'INFRASTRUCTURE', due_in_s: 90 });
    await mendDueTimes().runOnce(made.engine);
    expect(await dueInMs(store, 'waits')).to.equal(90_000);
  });
});
