/**
 * Outages while pushes are being processed: databases restart, connections are cut, Redis is unavailable, and workers
 * freeze or are asked to stop. Afterwards all work is done, and done once.
 *
 * The tests share their own MySQL and Redis, two worker processes, and one partner. Each pushes the same bills with a
 * new rent. The checks that all tests have in common are in `pushWithFault`.
 */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { row, sql } from '../../src/store/statement.ts';
import { lockGuards, platformStationGuard } from '../../src/store/tasks/guards.ts';
import { countEffects, listDifferenceVersions, type PartnerPush } from '../support/checks/effects.ts';
import { countDeadlocks } from '../support/database/deadlocks.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Mappings, PartnerBills } from '../support/database/tables.ts';
import { untilWaiting } from '../support/engine/engine.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { KILLABLE } from '../support/faults/killed-process.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { FULL_RUN, sizeOf } from '../support/run/full-run.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import {
  assertConsistent,
  placesOf,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';
import {
  spawnServe,
  startWorkerProcess,
  untilStopped,
  type WorkerProcess,
} from '../support/system/worker-process.ts';

const INSTANCE = 'outages';
/** So many that a worker cannot do them in one transaction. */
const STATIONS = 400;
const MONTHS = ['2026-01', '2026-02', '2026-03'].slice(0, sizeOf({ short: 1, full: 3 }));
const ROWS = STATIONS * MONTHS.length;
const DONE_DEADLINE_MS = 120_000;
const REDIS_DOWN_MS = 25_000;
/** The first push normally causes a deadlock. A busy machine may miss the moment, so more are tried. */
const DEADLOCK_PUSHES_MAX = 5;

describe('outages during a push', function () {
  this.timeout(240_000);
  let stack: Stack;
  let system: TestSystem;
  let roofs: Roofs;
  let workers: WorkerProcess[] = [];
  let rent = 100;

  before(async () => {
    stack = await startSmallStack(INSTANCE);
    system = await startTestSystem({ roles: ['api', 'scheduler'], stack });
    roofs = await makeRoofs(system.store, { stations: STATIONS, months: MONTHS });
    workers = await Promise.all([startWorker('worker-a'), startWorker('worker-b')]);
    // A first push without a fault creates the bills and the guards.
    await pushWithFault(async () => {});
  });
  after(async () => {
    for (const worker of workers) worker.kill('SIGTERM');
    await Promise.all(workers.map((worker) => worker.exited));
    await system.stop();
    await stack.stop();
    removeSmallStack(INSTANCE);
  });

  const startWorker = (name: string) =>
    startWorkerProcess(system, name, { ROOFTALLY_ACTOR_CONCURRENCY: '2' });

  /** Pushes everything again and runs `causeFault` during the processing. The result must be the same as without it. */
  async function pushWithFault(causeFault: (pushId: string) => Promise<unknown>): Promise<PartnerPush> {
    const versions = await listDifferenceVersions(system.store, roofs.partner.partnerOrgId);
    rent += 1;
    const reply = await push(
      system.url,
      roofs.partner.key,
      roofs.pushOf(() => ({ rent: `${rent}.00` })),
    );
    expect(reply.body.code).to.equal('ACCEPTED');
    const { pushId } = reply.body;
    await causeFault(pushId);
    const done = await untilDone(system.url, roofs.partner.key, pushId, DONE_DEADLINE_MS);
    expect(done.state).to.equal('COMPLETE');
    expect(await placesOf(system.store, pushId)).to.deep.equal({ CURRENT: ROWS });
    const pushed = { pushId, partnerOrgId: roofs.partner.partnerOrgId };
    expect(await countEffects(system.store, pushed)).to.include({
      handedOver: STATIONS,
      accountLogs: STATIONS,
    });
    expect(
      await listDifferenceVersions(system.store, pushed.partnerOrgId),
      'each written once',
    ).to.deep.equal(versions.length === 0 ? Array(ROWS).fill(1) : versions.map((version) => version + 1));
    await assertConsistent(system.store);
    return pushed;
  }

  /** Waits until a worker has claimed a task of the push. */
  const untilTaskRuns = (pushId: string) =>
    until('some stations to be worked on', 60_000, async () => {
      const running = await countTasks(system.store, { pushId, status: TaskStatus.RUNNING });
      return running > 0 ? true : null;
    });

  if (FULL_RUN)
    it('ENG-7 Redis is unavailable for 25 s: current work continues or waits, and all of it is found again', async () => {
      await pushWithFault(async (pushId) => {
        await untilTaskRuns(pushId);
        await stack.redis.kill();
        const restartAtMs = performance.now() + REDIS_DOWN_MS;
        // Accepting a push needs no Redis: an empty push is answered during the outage.
        const meanwhile = await push(system.url, roofs.partner.key, roofs.pushOf(undefined, []), 'meanwhile');
        expect(meanwhile.status).to.equal(202);
        await until('the end of the outage', REDIS_DOWN_MS + 5_000, async () =>
          performance.now() >= restartAtMs ? true : null,
        );
        await stack.redis.start();
      });
    });

  it('ENG-2 ENG-13 MySQL is killed and restarted: no attempt is counted, and nothing is lost or done twice', async () => {
    const pushed = await pushWithFault(async (pushId) => {
      await untilTaskRuns(pushId);
      await stack.mysql.kill();
      await stack.mysql.start();
    });
    expect(await countEffects(system.store, pushed)).to.include({ attemptsSpent: 0 });
  });

  if (FULL_RUN)
    it('ENG-2 ENG-13 connections are killed repeatedly: no attempt is counted, and nothing is lost or done twice', async () => {
      const pushed = await pushWithFault(async (pushId) => {
        for (let round = 0; round < 5; round++) {
          await untilTaskRuns(pushId);
          await killOtherConnections(system);
        }
      });
      expect(await countEffects(system.store, pushed)).to.include({ attemptsSpent: 0 });
    });

  it('ENG-13 ENG-17 workers meet deadlocks: they repeat the transaction immediately, and no attempt is counted', async () => {
    let lost = 0;
    for (let push = 0; push < DEADLOCK_PUSHES_MAX && lost === 0; push++) {
      await setStagePaused(system.store, 'bill-station', true, 'test');
      const pushed = await pushWithFault(async () => {
        lost = await makeWorkersLoseDeadlock(system, roofs.partner.partnerOrgId);
      });
      expect(await countEffects(system.store, pushed)).to.include({ attemptsSpent: 0 });
    }
    expect(lost, 'deadlocks that workers lost').to.be.greaterThan(0);
  });

  it('ENG-11 ENG-14 a worker is asked to stop during its work: neither an attempt nor a crash is counted', async () => {
    const pushed = await pushWithFault(async (pushId) => {
      await untilTaskRuns(pushId);
      const [first, ...others] = workers;
      first!.kill('SIGTERM');
      expect(await first!.exited).to.equal(0);
      workers = [...others, await startWorker('worker-c')];
    });
    expect(await countEffects(system.store, pushed)).to.include({ attemptsSpent: 0, crashes: 0 });
  });

  for (const stage of FULL_RUN ? (['bill-station', 'account-shard'] as const) : []) {
    it(`ENG-9 a worker freezes with ${stage} tasks until others have done them: it writes nothing when it continues`, async () => {
      const frozen = spawnServe(system, 'frozen', {
        environment: {
          // `KILLABLE` makes the process send itself this signal, right after it has taken a slot of the stage.
          TEST_KILL_POINT: `take slot ${stage} committed`,
          TEST_KILL_SIGNAL: 'SIGSTOP',
          ROOFTALLY_ACTOR_CONCURRENCY: '2',
          // With combined stages, the worker would never begin a turn at a later stage.
          ROOFTALLY_COMBINE_STAGES: 'false',
        },
        nodeOptions: KILLABLE,
      });
      try {
        // The other workers are stopped until this one has frozen, so that it is the one that claims tasks.
        for (const worker of workers) worker.kill('SIGSTOP');
        const pushed = await pushWithFault(async () => {
          await untilStopped(frozen.child.pid!);
          for (const worker of workers) worker.kill('SIGCONT');
        });
        const before = await countEffects(system.store, pushed);
        frozen.child.kill('SIGCONT');
        // The process runs again and has given up its work, so it stops cleanly at once.
        frozen.child.kill('SIGTERM');
        expect(await frozen.exited).to.equal(0);
        expect(await countEffects(system.store, pushed)).to.deep.equal(before);
        await assertConsistent(system.store);
      } finally {
        for (const worker of workers) worker.kill('SIGCONT');
        frozen.child.kill('SIGKILL');
        await frozen.exited;
      }
    });
  }
});

/** Kills all other connections to the system's database, as an administrator or a load balancer might. */
async function killOtherConnections(system: TestSystem): Promise<void> {
  const sessions = await system.store.many(
    row<{ id: string }>(
      sql`SELECT id FROM information_schema.processlist
           WHERE db = DATABASE() AND id <> CONNECTION_ID() AND command <> 'Killed'`,
    ),
  );
  // The connection may have ended in the meantime.
  for (const { id } of sessions) await system.store.change(sql`KILL ${Number(id)}`).catch(() => {});
}

/**
 * Causes a deadlock by locking in the opposite order to the workers (ENG-17). `bill-station` must be paused.
 * 1. Writes many rows to the table `weight`, because MySQL rolls back the transaction that has changed fewer rows.
 * 2. Locks all bills, resumes the stage, and waits until a worker has its guards and waits for a bill.
 * 3. Locks the guards.
 * @returns how many transactions of workers were rolled back; 0 if the worker's wait (2 s) ended before step 3
 */
async function makeWorkersLoseDeadlock(system: TestSystem, partnerOrgId: string): Promise<number> {
  let lostByUs = 0;
  const otherStore = await system.database.openAnother({
    onConflict: () => {
      lostByUs += 1;
    },
  });
  await otherStore.change(sql`CREATE TABLE IF NOT EXISTS weight (id INT PRIMARY KEY)`);
  const values = Array.from({ length: 5_000 }, (_, id) => `(${id})`).join(', ');
  const before = await countDeadlocks(system.store);
  await otherStore.transaction('test', async (tx) => {
    await tx.change(sql`DELETE FROM weight`);
    await tx.change(plain(`INSERT INTO weight VALUES ${values}`));
    await tx.many(
      sql`SELECT ${PartnerBills.id} FROM ${PartnerBills}
           WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId} FOR UPDATE`,
    );
    const stations = await tx.many<{
      id: string;
    }>(sql`SELECT ${Mappings.platformStationId.as('id')} FROM ${Mappings}
         WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`);
    await setStagePaused(system.store, 'bill-station', false, 'test');
    await untilWaiting(system.store);
    await lockGuards(
      tx,
      stations.map(({ id }) => ({ key: platformStationGuard(id) })),
    );
  });
  return (await countDeadlocks(system.store)) - before - lostByUs;
}
