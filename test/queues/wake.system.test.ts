/**
 * Wakes on real BullMQ queues, with a toy stage. A wake is a job that tells a worker to take a turn with one slot. With
 * `sliceMs: 0`, a turn ends after one batch of up to 50 tasks. No scan runs unless a test calls `scanOnce`.
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `slotOf()` is slot 1 of partner 7, and a lease lasts 30 seconds. Jobs wait until
 * `bull.run` starts workers.
 *
 * There are three kinds of wakes. `wakeSlot` wakes one slot, and is merged with an existing job of this slot.
 * `wakeStage` does this for slot 1 without waiting, as a commit does. `wakeSlotAtFence` has the fence in the job's id,
 * so that an ordinary job of the slot cannot block it.
 */

import { expect } from 'chai';
import { Waker } from '../../queues/wake.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { acceptTasks } from '../../src/engine/accept-tasks.ts';
import { scanOnce } from '../../src/engine/scheduler/scan-due-work.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { TestStore } from '../support/database/database.ts';
import { type Bull, openBull } from '../support/engine/bull.ts';
import {
  clearTasks,
  eventually,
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
  signal,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import { getStack } from '../support/run/servers.ts';

describe('queues: waking workers', () => {
  let testStore: TestStore;
  let store: Store;
  let bull: Bull;
  let testEngine: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    bull = await openBull();
    testEngine = makeEngine(store, { wake: bull.waker });
  });
  afterEach(() => bull.close());

  const untilIdle = () =>
    eventually('the queue is empty', async () => {
      const { waiting, active } = await bull.counts();
      return waiting + active === 0;
    });
  const countSucceeded = () => countTasks(store, { status: TaskStatus.SUCCESS });
  /** Counts the turns that took a slot. */
  const countTurns = ({ toy }: TestEngine) => {
    const turns = { taken: 0 };
    toy.prepare = async () => {
      turns.taken += 1;
    };
    return turns;
  };

  it('ENG-6 a job contains only stage, partner and slot, and repeated wake-ups of a waiting slot are merged', async () => {
    for (let wake = 0; wake < 20; wake++) await bull.waker.wakeSlot(slotOf(2));
    bull.waker.wakeStage(STAGE, PARTNER);
    await eventually('the wake is sent', () => bull.woken.length === 1);
    const jobs = await bull.waker.queues.find(({ name }) => name === STAGE)!.getJobs('wait');
    expect(jobs.map((job) => job.data)).to.have.deep.members([slotOf(1), slotOf(2)]);
  });

  it('ENG-6 any number of wake-ups during a turn causes exactly one further turn', async () => {
    await makeSlots(store, 1);
    await makeTask(store, 'first');
    const turns = countTurns(testEngine);
    const workStarted = signal();
    const mayEnd = signal();
    testEngine.toy.script('first', async () => {
      workStarted.give();
      await mayEnd.given;
    });
    bull.run(testEngine, { concurrency: 4 });
    await bull.waker.wakeSlot(slotOf());
    await workStarted.given;
    for (let wake = 0; wake < 10; wake++) await bull.waker.wakeSlot(slotOf());
    expect(await bull.counts()).to.deep.equal({ waiting: 0, active: 1 });
    mayEnd.give();
    await untilIdle();
    expect(turns.taken).to.equal(2);
  });

  it('ENG-6 work that is committed while the slot makes its last claim is not lost', async () => {
    await makeSlots(store, 1);
    bull.run(testEngine);
    // Each task is woken right after its commit, so wakes arrive at every moment of a turn.
    for (let index = 0; index < 120; index++) {
      await makeTask(store, `t${index}`);
      bull.waker.wakeStage(STAGE, PARTNER);
    }
    await eventually('all have been worked on', async () => (await countSucceeded()) === 120);
    await untilIdle();
    expect(await effectKeys(store)).to.have.length(120);
  });

  it('ENG-6 a wake-up during a turn that fails is not lost either', async () => {
    await makeSlots(store, 1);
    await makeTask(store, 'a');
    const inTurn = signal();
    const mayFail = signal();
    let broken = true;
    const transaction = store.transaction.bind(store);
    // A store whose first transaction waits for the signal and then fails.
    const failing = Object.assign(await testStore.openAnother(), {});
    failing.transaction = async (options, work) => {
      if (broken) {
        inTurn.give();
        await mayFail.given;
        broken = false;
        throw new Error('the database was away');
      }
      return transaction(options, work);
    };
    const other = makeEngine(failing, { wake: bull.waker });
    bull.run(other);
    await bull.waker.wakeSlot(slotOf());
    await inTurn.given;
    await bull.waker.wakeSlot(slotOf());
    mayFail.give();
    await eventually('the task is done', async () => (await countSucceeded()) === 1);
    expect(other.observed.of('warn').map(([where]) => where)).to.deep.equal([`a turn at ${STAGE}`]);
  });

  it('ENG-6 partners take turns: a large push of one partner delays another by one turn, not by all its work', async () => {
    testEngine = makeEngine(store, { wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } });
    await makeSlots(store, 1, '1');
    await makeSlots(store, 1, '2');
    await makeSlots(store, 1, '3');
    const order: string[] = [];
    testEngine.toy.always(async (_tx, task) => {
      if (order.at(-1) !== task.partnerOrgId) order.push(task.partnerOrgId);
    });
    await makeTasks(
      store,
      Array.from({ length: 400 }, (_, index) => `1-${index}`),
      { partner_org_id: '1' },
    );
    await makeTasks(
      store,
      Array.from({ length: 120 }, (_, index) => `2-${index}`),
      { partner_org_id: '2' },
    );
    await makeTasks(
      store,
      Array.from({ length: 120 }, (_, index) => `3-${index}`),
      { partner_org_id: '3' },
    );
    for (const partner of ['1', '2', '3']) await bull.waker.wakeSlot(slotOf(1, partner));
    bull.run(testEngine, { concurrency: 1 });
    await eventually('all are done', async () => (await countSucceeded()) === 640);
    // Partners 2 and 3 need three turns each: 50 + 50 + 20 tasks.
    expect(order.slice(0, 9).join(''), 'the partners alternate').to.equal('123123123');
    expect(testEngine.toy.calls.every((call) => call.length <= 50)).to.equal(true);
  });

  it('ENG-6 each turn queues the next one, which is enough to finish the waiting work, even if other workers are idle', async () => {
    const engines = ['a', 'b', 'c'].map((worker) =>
      makeEngine(store, { worker, wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } }),
    );
    await makeSlots(store, 1);
    await makeTasks(
      store,
      Array.from({ length: 600 }, (_, index) => `t${index}`),
    );
    for (const engine of engines) bull.run(engine, { concurrency: 4 });
    await bull.waker.wakeSlot(slotOf());
    await eventually('all are done, without a scan', async () => (await countSucceeded()) === 600);
    await untilIdle();
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
  });

  it('ENG-6 a turn also queues the next one if it was woken with the fence in the job’s id', async () => {
    const engines = ['a', 'b', 'c'].map((worker) =>
      makeEngine(store, { worker, wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } }),
    );
    await makeSlots(store, 1);
    await makeTasks(
      store,
      Array.from({ length: 600 }, (_, index) => `t${index}`),
    );
    for (const engine of engines) bull.run(engine, { concurrency: 4 });
    await bull.waker.wakeSlotAtFence(slotOf(), '0');
    await eventually('all are done, without a scan', async () => (await countSucceeded()) === 600);
  });

  it('ENG-6 a full first claim wakes the next slot, and so on, so that one wake-up starts all slots', async () => {
    await makeSlots(store, 4);
    await makeTasks(
      store,
      Array.from({ length: 400 }, (_, index) => `t${index}`),
    );
    const slots = new Set<number>();
    const allAtWork = signal();
    testEngine.toy.always(async (_tx, _task, right) => {
      slots.add(right.slotNo);
      await allAtWork.given;
    });
    bull.run(testEngine, { concurrency: 8 });
    bull.waker.wakeStage(STAGE, PARTNER);
    await eventually('all slots are at work', () => slots.size === 4).finally(() => allAtWork.give());
    await eventually('all are done', async () => (await countSucceeded()) === 400);
    expect(slots.size).to.equal(4);
  });

  it('ENG-5 ENG-6 with more workers than slots, the limit is never exceeded, as measured in the database', async () => {
    await store.change(
      sql`CREATE TABLE IF NOT EXISTS toy_interval (slot int NOT NULL, fence bigint unsigned NOT NULL,
                 began datetime(6) NOT NULL,
         ended datetime(6) NULL, PRIMARY KEY (slot, fence)) ENGINE = InnoDB`,
    );
    await makeSlots(store, 3);
    await makeTasks(
      store,
      Array.from({ length: 300 }, (_, index) => `t${index}`),
    );
    const engines = ['a', 'b', 'c', 'd'].map((worker) =>
      makeEngine(store, { worker, wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } }),
    );
    for (const engine of engines) {
      // From when the slot is held to when its turn's work has been done, by the database's clock.
      engine.toy.prepare = async (right) => {
        await store.change(
          sql`INSERT INTO toy_interval (slot, fence, began) VALUES (${right.slotNo}, ${right.fence}, SYSDATE(6))`,
        );
      };
      const work = engine.toy.work.bind(engine.toy);
      engine.toy.work = async (tx, tasks, right) => {
        const results = await work(tx, tasks, right);
        await tx.change(
          sql`UPDATE toy_interval SET ended = SYSDATE(6) WHERE slot = ${right.slotNo} AND fence = ${right.fence}`,
        );
        return results;
      };
      bull.run(engine, { concurrency: 4 });
    }
    // Each wake has another fence, so none is merged, and 16 workers compete for the three slots.
    for (let wake = 0; wake < 30; wake++)
      await bull.waker.wakeSlotAtFence(slotOf(1 + (wake % 3)), String(wake));
    await eventually('all are done', async () => (await countSucceeded()) === 300);
    await untilIdle();
    const overlap = sql`a.began < b.ended AND b.began < a.ended AND (a.slot, a.fence) <> (b.slot, b.fence)`;
    const twice = await store.many(
      sql`SELECT a.slot FROM toy_interval a JOIN toy_interval b ON a.slot = b.slot AND ${overlap}`,
    );
    expect(twice, 'one slot, one holder at a time').to.deep.equal([]);
    // At the beginning of each turn, count the turns that are running.
    const { most } = await store.one(
      sql`SELECT MAX(at_once) ${AS.text('most')} FROM (
         SELECT COUNT(*) at_once FROM toy_interval a JOIN toy_interval b ON b.began <= a.began AND a.began < b.ended
          GROUP BY a.slot, a.fence) counted`,
    );
    expect(Number(most)).to.be.at.most(3);
    expect(await effectKeys(store)).to.have.length(300);
  });

  it('ENG-6 the job of a crashed worker blocks normal wake-ups, but one with the fence in its id works immediately', async () => {
    await makeSlots(store, 1);
    await makeTask(store, 'a');
    await bull.waker.wakeSlot(slotOf());
    // Takes the job with a lock of 60 s, and never finishes it.
    await bull.takeJobAndDie(60_000);
    bull.run(testEngine);
    await bull.waker.wakeSlot(slotOf());
    expect(await bull.counts()).to.deep.equal({ waiting: 0, active: 1 });
    expect((await readTask(store, 'a')).status).to.equal(TaskStatus.PENDING);
    await bull.waker.wakeSlotAtFence(slotOf(), (await readSlot(store, slotOf()))!.fence);
    await eventually(
      'the task is done',
      async () => (await readTask(store, 'a')).status === TaskStatus.SUCCESS,
      {
        deadlineMs: 10_000,
      },
    );
  });

  it('ENG-6 BullMQ detects the job of a crashed worker at its second check at the latest, and gives it to another one', async () => {
    await makeSlots(store, 1);
    await makeTask(store, 'a');
    await bull.waker.wakeSlot(slotOf());
    await bull.takeJobAndDie(200);
    bull.run(testEngine, { jobLockMs: 300 });
    await eventually(
      'the task is done',
      async () => (await readTask(store, 'a')).status === TaskStatus.SUCCESS,
      {
        deadlineMs: 15_000,
      },
    );
  });

  it('ENG-6 if Redis is emptied during a turn, no work is lost: the turn commits, and the scan wakes a worker for the rest', async () => {
    testEngine = makeEngine(store, { wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } });
    await makeSlots(store, 1);
    const codes = Array.from({ length: 120 }, (_, index) => `t${String(index).padStart(3, '0')}`);
    await makeTasks(store, codes);
    testEngine.toy.script('t010', () => bull.deleteKeys());
    bull.run(testEngine);
    await bull.waker.wakeSlot(slotOf());
    await eventually('the first slice is committed', async () => (await countSucceeded()) >= 50);
    await eventually('the rest is worked on', async () => {
      await scanOnce(testEngine.engine);
      return (await countSucceeded()) === 120;
    });
    expect((await effectKeys(store)).toSorted()).to.deep.equal(codes);
  });

  it('ENG-11 a process that stops finishes its transaction, returns the other tasks without a counted attempt, and releases its slot', async () => {
    await makeSlots(store, 1);
    const codes = Array.from({ length: 30 }, (_, index) => `t${String(index).padStart(2, '0')}`);
    await makeTasks(store, codes);
    const workStarted = signal();
    const mayEnd = signal();
    // Tasks with the same `serialKey` run in separate transactions. Ten keys split the batch into three rounds of ten
    // tasks.
    testEngine.toy.serialKey = (task) => String(Number(task.taskCode.slice(1)) % 10);
    testEngine.toy.script('t05', async () => {
      workStarted.give();
      await mayEnd.given;
    });
    const stopping = bull.run(testEngine);
    await bull.waker.wakeSlot(slotOf());
    await workStarted.given;
    testEngine.stopping.abort();
    const stopped = stopping.stop();
    mayEnd.give();
    await stopped;
    expect(
      testEngine.toy.calls.map((call) => call.length),
      'no further round is begun',
    ).to.deep.equal([10]);
    for (const code of codes.slice(10))
      expect(await readTask(store, code)).to.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
        crashCount: 0,
        runningAttempt: 1,
      });
    expect(await bull.counts()).to.deep.equal({ waiting: 1, active: 0 });
    bull.run(makeEngine(store, { worker: 'worker-b', wake: bull.waker }));
    await eventually('another worker has done the rest', async () => (await countSucceeded()) === 30);
    expect((await effectKeys(store)).toSorted()).to.deep.equal(codes);
  });

  describe('waking after a transaction', () => {
    const outcomes: string[] = [];
    const wakerWith = (wakeEnabled: boolean, wakeShare: number) =>
      new Waker({
        connection: { ...connectionOf() },
        prefix: bull.prefix,
        wakeEnabled,
        wakeShare,
        onWake: (_stage, outcome) => outcomes.push(outcome),
        onError: () => {},
      });
    /** Creates a task in a transaction, whose commit wakes the stage through this waker. */
    const createTask = (waker: Waker, beforeCommit: () => void = () => undefined) => {
      store.waker = waker;
      return store.transaction('test', async (tx) => {
        await acceptTasks(tx, [seedOf('a')]);
        beforeCommit();
      });
    };
    beforeEach(() => outcomes.splice(0));

    for (const [why, wakeEnabled, wakeShare] of [
      ['switched off', false, 1],
      ['not among the share that is sent', true, 0],
    ] as const)
      it(`ENG-7 LCK-26 if a wake-up is ${why}, the scan finds the task`, async () => {
        await makeSlots(store, 1);
        bull.run(testEngine);
        const waker = wakerWith(wakeEnabled, wakeShare);
        await createTask(waker);
        await waker.close();
        expect(outcomes).to.deep.equal(['off']);
        expect(await bull.counts()).to.deep.equal({ waiting: 0, active: 0 });
        expect((await readTask(store, 'a')).status).to.equal(TaskStatus.PENDING);
        await scanOnce(testEngine.engine);
        await eventually(
          'the task is done after the scan',
          async () => (await readTask(store, 'a')).status === TaskStatus.SUCCESS,
        );
      });

    it('ENG-7 LCK-26 a transaction that is rolled back wakes no worker, and one that commits wakes one', async () => {
      const waker = wakerWith(true, 1);
      const rolledBack = createTask(waker, () => {
        throw new Error('rolled back');
      });
      expect(await Promise.allSettled([rolledBack])).to.have.nested.property('[0].status', 'rejected');
      await createTask(waker);
      await eventually('the wake is sent', () => outcomes.length > 0);
      await waker.close();
      expect(outcomes).to.deep.equal(['sent']);
      expect(await bull.counts()).to.deep.equal({ waiting: 1, active: 0 });
    });

    it('ENG-7 LCK-26 if only a share of wake-ups is enabled, about this share is sent', async () => {
      const waker = wakerWith(true, 0.5);
      for (let wake = 0; wake < 400; wake++) waker.wakeStage(STAGE, PARTNER);
      await eventually('all wakes have an outcome', () => outcomes.length === 400);
      await waker.close();
      // Six standard deviations to either side.
      expect(outcomes.filter((outcome) => outcome === 'sent').length).to.be.within(140, 260);
    });
  });

  it('ENG-6 the queue shows whether other partners are waiting', async () => {
    expect(await bull.waker.isContended(STAGE)).to.equal(false);
    await bull.waker.wakeSlot(slotOf());
    expect(await bull.waker.isContended(STAGE)).to.equal(true);
  });
});

function connectionOf() {
  const { hostname, port, password } = new URL(getStack().redisUrl);
  return { host: hostname, port: Number(port), password };
}
