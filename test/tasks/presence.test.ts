/**
 * Dead processes are noticed by their named locks (ENG-24). The locks are real, and each lease outlasts the test. `holder`
 * takes a slot or the leadership; `judge` is the scheduler that looks for dead processes.
 */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { endLeasesOfDeadWorkers } from '../../src/engine/scheduler/notice-deaths.ts';
import { scanOnce } from '../../src/engine/scheduler/scan-due-work.ts';
import { LEADER_NAME, startScheduler } from '../../src/engine/scheduler/scheduler.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import type { Db } from '../../src/store/db.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { findLeader, readLeaderState, renewLeadership, tryLead } from '../../src/store/tasks/leaders.ts';
import type { Presence } from '../../src/store/tasks/presence.ts';
import { PresenceLock, type PresenceLockOptions } from '../../src/store/tasks/presence-lock.ts';
import type { SlotRight } from '../../src/store/tasks/slots.ts';
import type { TestStore } from '../support/database/database.ts';
import { Leaders, Slots } from '../support/database/tables.ts';
import { openBull } from '../support/engine/bull.ts';
import {
  clearTasks,
  eventually,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  readSlot,
  readTask,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import {
  killLockConnection,
  type LivingProcess,
  openProcessPool,
  sessionOfLock,
  startLiving,
} from '../support/engine/presence.ts';

const LEASE_MS = 60_000;

const presenceNamed = (lockName: string): Presence => ({
  lockName,
  mayJudge: () => true,
  beat: () => new DisposableStack(),
});

describe('tasks: noticing dead processes', () => {
  let testStore: TestStore;
  let store: Store;
  let holder: LivingProcess;
  let judge: TestEngine;
  const living: LivingProcess[] = [];

  const live = async (options?: PresenceLockOptions) => {
    living.push(await startLiving(store, testStore.databaseUrl, options));
    return living.at(-1)!;
  };
  const engineOf = (worker: string, presence?: Presence) =>
    makeEngine(store, { worker, limits: { slotLeaseMs: LEASE_MS }, ...(presence && { presence }) });
  const takeAsHolder = async () => (await takeSlot(engineOf('holder', holder.presence).engine, slotOf()))!;
  const keepsLease = async (by = judge) => {
    await endLeasesOfDeadWorkers(by.engine);
    return (await readSlot(store, slotOf()))!.leaseMs! > 0;
  };

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store, 'scheduler_leader');
    await makeSlots(store, 1);
    holder = await live();
    judge = engineOf('judge', (await live()).presence);
  });
  afterEach(() => Promise.all(living.splice(0).map((one) => one.die())));

  it('ENG-24 ENG-11 the scan wakes a dead worker’s slot, and its tasks run before the backlog, with one crash', async () => {
    const codes = Array.from({ length: 120 }, (_, index) => `t${index}`);
    await makeTasks(store, codes);
    const { right, claim } = await takeAsHolder();
    await scanOnce(judge.engine);
    expect(judge.wake.atFence, 'while the holder lives').to.deep.equal([]);

    await holder.die();
    const voided: SlotRight[] = [];
    Object.assign(judge.toy, { voidLeases: async (lost: SlotRight) => void voided.push(lost) });
    await scanOnce(judge.engine);
    expect(judge.wake.atFence).to.deep.equal([`bill-station/7/1@${right.fence}`]);
    expect(voided).to.have.length(1);
    expect(voided[0]).to.include(right);
    const rescued = (await takeSlot(judge.engine, slotOf()))!.claim.tasks;
    expect(rescued.map(({ id, crashCount }) => [id, crashCount])).to.deep.equal(
      claim.tasks.map(({ id }) => [id, 1]),
    );
  });

  it('ENG-7 a scan ends although Redis does not answer, so that the leader can renew its lease', async () => {
    await makeTask(store, 'task');
    const hanging = Promise.withResolvers<void>();
    judge.wake.wakeSlot = () => hanging.promise;
    await scanOnce(judge.engine);
    expect(judge.observed.of('scanned')).to.have.length(1);
    hanging.resolve();
  });

  it('ENG-24 ENG-11 a slot with a task that was in a crash waits for its lease', async () => {
    await makeTask(store, 'suspect', { crash_count: 1 });
    await takeAsHolder();
    await holder.die();
    expect(await keepsLease()).to.equal(true);
  });

  it('ENG-24 a slot that is taken without the lock is judged by its lease alone', async () => {
    await makeTask(store, 'task');
    await holder.die();
    await takeAsHolder();
    expect(await keepsLease()).to.equal(true);
  });

  it('ENG-24 a holder without a lock does not inherit the mark of the previous holder', async () => {
    await takeAsHolder();
    await holder.die();
    // A process of an earlier release takes the slot over like this.
    await store.change(
      sql`UPDATE ${Slots} SET ${Slots.holder} = 'older', ${Slots.fence} = ${Slots.fence} + 1`,
    );
    expect(await keepsLease()).to.equal(true);
  });

  it('ENG-24 a server that does not know the judge’s own lock proves nothing', async () => {
    await takeAsHolder();
    await holder.die();
    const elsewhere = engineOf('judge', presenceNamed('held-on-another-server'));
    expect(await keepsLease(elsewhere)).to.equal(true);
    expect(await keepsLease()).to.equal(false);
  });

  it('ENG-24 a process that has just got its lock back judges nobody, and later it does again', async () => {
    await takeAsHolder();
    await holder.die();
    const [doubting, recovered] = [await live({ doubtMs: 3_600_000 }), await live({ doubtMs: 1 })];
    for (const { presence } of [doubting, recovered]) await killLockConnection(store, presence.lockName);
    expect(await keepsLease(engineOf('judge', doubting.presence))).to.equal(true);
    await eventually('the doubt is over', () => recovered.presence.mayJudge());
    expect(await keepsLease(engineOf('judge', recovered.presence))).to.equal(false);
  });

  it('ENG-24 a holder keeps its slot if it has its lock again at the second look', async () => {
    const lockName = 'lost-for-a-moment';
    const hold = async (db: Db, work: () => Promise<unknown>) => {
      await db.many(sql`SELECT GET_LOCK(${lockName}, 5)`);
      await work().finally(() => db.many(sql`SELECT RELEASE_LOCK(${lockName})`));
    };
    await store.transaction('test', async (session) => {
      const { engine } = engineOf('holder', presenceNamed(lockName));
      await hold(session, () => takeSlot(engine, slotOf()));
      // The judge's second look is a transaction. The lock comes back just before it.
      const watched = await testStore.openAnother();
      let secondLooks = 0;
      const transaction = watched.transaction.bind(watched);
      watched.transaction = (async (name: string, work: never) => {
        secondLooks += 1;
        await hold(session, () => transaction(name, work));
      }) as never;
      await endLeasesOfDeadWorkers({ ...judge.engine, store: watched });
      expect(secondLooks).to.equal(1);
    });
    expect((await readSlot(store, slotOf()))!.leaseMs).to.be.above(0);
  });

  it('ENG-24 ENG-9 after a false alarm, the former holder writes nothing, and each task succeeds once', async () => {
    await makeTask(store, 'task');
    const slow = engineOf('holder', holder.presence);
    Object.assign(slow.toy, {
      prepare: async () => {
        await holder.die();
        expect(await keepsLease()).to.equal(false);
        await takeTurn(judge.engine, judge.toy, slotOf(), { contended: false });
      },
    });
    expect(await takeTurn(slow.engine, slow.toy, slotOf(), { contended: false })).to.equal('FENCED');
    expect(await readTask(store, 'task')).to.include({
      status: TaskStatus.SUCCESS,
      worker: 'judge',
      retryCount: 0,
    });
  });

  it('ENG-24 ENG-7 another scheduler takes over from a dead leader before its lease ends', async () => {
    await tryLead(store, LEADER_NAME, 'holder', LEASE_MS);
    await renewLeadership(store, LEADER_NAME, 'holder', LEASE_MS, holder.presence);
    expect(await readLeaderState(store, LEADER_NAME, 'judge', judge.engine.presence)).to.deep.equal({
      state: 'TAKEN',
      holder: 'holder',
      absentLock: null,
    });
    const jobs = [{ name: 'job', everyMs: 20, runOnce: async () => {} }];
    const scheduler = startScheduler(judge.engine, { leaseMs: LEASE_MS, jobs });
    try {
      await holder.die();
      await eventually('the judge leads', async () => (await findLeader(store, LEADER_NAME)) === 'judge');
      await eventually('its own lease is marked', async () => {
        const mark = await store.one(sql`SELECT ${Leaders.presenceLock.as('name')} FROM ${Leaders}`);
        return mark.name === judge.engine.presence!.lockName;
      });
    } finally {
      await scheduler.stop();
    }
  });

  it('ENG-24 ENG-6 the scan detaches a dead worker’s job, which would hold back the wakes of its slot', async () => {
    const bull = await openBull();
    try {
      await makeTask(store, 'task');
      const scan = () => scanOnce({ ...judge.engine, wake: bull.waker });
      await scan();
      await bull.takeJobAndDie(LEASE_MS, holder.presence.lockName);
      await scan();
      expect(await bull.counts(), 'while the worker lives').to.deep.equal({ waiting: 0, active: 1 });
      await holder.die();
      await scan();
      expect(await bull.counts()).to.deep.equal({ waiting: 1, active: 1 });
    } finally {
      await bull.close();
    }
  });

  it('ENG-24 ENG-25 when the connections are retired, the lock moves to a new one', async () => {
    const { store: own, connections, close } = await openProcessPool(testStore.databaseUrl);
    const presence = new PresenceLock(connections);
    try {
      await presence.start(own);
      const first = await sessionOfLock(store, presence.lockName);
      connections.retirement.retireAll();
      await eventually(
        'another session has the lock',
        async () => ![first, null].includes(await sessionOfLock(store, presence.lockName)),
      );
      expect(presence.mayJudge()).to.equal(false);
    } finally {
      await presence.stop();
      await close();
    }
  });

  it('ENG-24 a lock that other connections do not see is given up, with the reason', async () => {
    const { connections, close } = await openProcessPool(testStore.databaseUrl);
    const presence = new PresenceLock(connections);
    const otherServer = { one: async () => ({ isFree: 1 }) } as unknown as Db;
    const fault = await presence.start(otherServer).finally(close);
    expect(fault?.message).to.equal('Other connections do not see the lock');
    expect(presence.mayJudge()).to.equal(false);
  });
});
