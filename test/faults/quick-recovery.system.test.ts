/**
 * Real processes die or freeze, and their work goes on long before their leases end (ENG-24, ENG-28). Faults in which
 * nobody dies lose and repeat no effect. All leases have their longest duration, so only the named locks can explain a recovery.
 *
 * The test's own process is the API. Each of the other processes is a worker and a scheduler, so that each can judge.
 */

import { expect } from 'chai';
import { SERVER_SILENCE_TIMEOUT_MS } from '../../config/mikro-orm.config.ts';
import { AdminClient } from '../../examples/errands/client.ts';
import { checkFile, confirmImport } from '../../examples/errands/errands.ts';
import { LEASE_MAX_MS } from '../../src/domain/clocks.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { LEADER_NAME } from '../../src/engine/scheduler/scheduler.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { findLeader } from '../../src/store/tasks/leaders.ts';
import { fetchMetrics } from '../support/api/metrics.ts';
import { countEffects } from '../support/checks/effects.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Leaders, Slots } from '../support/database/tables.ts';
import { eventually } from '../support/engine/engine.ts';
import { killLockConnection, sessionOfLock } from '../support/engine/presence.ts';
import { countTasks, listTasks } from '../support/engine/tasks.ts';
import { KILLABLE, untilKilledAt } from '../support/faults/killed-process.ts';
import { switchPrimary } from '../support/faults/planned-switch.ts';
import { startTcpProxy, type TcpProxy } from '../support/faults/tcp-proxy.ts';
import { makeRoofs, type Roofs } from '../support/rows/roofs.ts';
import { sizeOf } from '../support/run/full-run.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import {
  ADMIN_TOKEN,
  assertConsistent,
  push,
  startTestSystem,
  type TestSystem,
  untilDone,
} from '../support/system/rooftally.ts';
import {
  type ServeOptions,
  spawnServe,
  untilStarted,
  untilStopped,
} from '../support/system/worker-process.ts';

const [INSTANCE, NEW_PRIMARY] = ['recovery', 'recovery-new'];
const STATIONS = sizeOf({ short: 300, full: 600 });
const DONE_DEADLINE_MS = 120_000;
const ROLES = ['worker', 'scheduler'] as const;
const LONG_LEASES = Object.fromEntries(
  ['SLOT_LEASE', 'STATION_LEASE', 'LEADER_LEASE', 'JOB_LOCK'].map((name) => [
    `ROOFTALLY_${name}_MS`,
    String(LEASE_MAX_MS),
  ]),
);

describe('recovery without waiting for leases', function () {
  this.timeout(240_000);
  const stacks: Stack[] = [];
  let database: TestStore;
  let store: Store;
  let proxy: TcpProxy;
  let system: TestSystem;
  let api: AdminClient;
  let roofs: Roofs;
  const processes: { pid: number; address: string; log: string; kill(): Promise<unknown> }[] = [];
  let rent = 100;

  before(async () => {
    stacks.push(await startSmallStack(INSTANCE));
    database = await openTestStore({}, { serverUrl: stacks[0]!.databaseUrl });
    store = database.store;
    proxy = await startTcpProxy(database.databaseUrl);
    const environment = { ...LONG_LEASES, DATABASE_URL: proxy.url };
    system = await startTestSystem({ roles: ['api'], stack: stacks[0]!, database, environment });
    api = new AdminClient(system.url, { authorization: `Bearer ${ADMIN_TOKEN}` });
    roofs = await makeRoofs(store, { stations: STATIONS, months: ['2026-01'] });
  });
  after(async () => {
    await killAll();
    await system?.stop();
    await proxy?.close();
    // The former primary is read-only, and is removed with its folder.
    await database?.drop().catch(() => null);
    for (const stack of stacks) await stack.stop();
    for (const instance of [INSTANCE, NEW_PRIMARY]) removeSmallStack(instance);
  });

  async function start(name: string, options: ServeOptions = {}): Promise<void> {
    const { child, exited } = spawnServe(system, name, { role: ROLES, ...options });
    const process = {
      pid: child.pid!,
      address: '',
      log: '',
      kill: () => (child.kill('SIGKILL') ? exited : Promise.resolve()),
    };
    processes.push(process);
    child.stdout!.on('data', (chunk) => {
      process.log += chunk;
    });
    process.address = await untilStarted(child, name);
  }

  const killAll = () => Promise.all(processes.splice(0).map((process) => process.kill()));

  /** The sum over all living processes. */
  async function countRescued(): Promise<number> {
    let rescued = 0;
    for (const { address } of processes) {
      const metrics = await fetchMetrics(address);
      for (const [, count] of metrics.matchAll(/^rooftally_task_rescues_total\S* (\d+)/gm))
        rescued += Number(count);
    }
    return rescued;
  }

  const pushAll = () => pushStations([...roofs.stations.keys()]);

  async function pushStations(indexes: readonly number[]): Promise<string> {
    rent += 1;
    const stations = roofs.pushOf(() => ({ rent: `${rent}.00` }), indexes);
    const { status, body } = await push(system.url, roofs.partner.key, stations);
    expect(status).to.equal(202);
    return body.pushId;
  }

  async function expectDoneOnce(pushId: string): Promise<void> {
    const { key, partnerOrgId } = roofs.partner;
    expect((await untilDone(system.url, key, pushId, DONE_DEADLINE_MS)).state).to.equal('COMPLETE');
    expect(await countEffects(store, { partnerOrgId, pushId })).to.include({
      handedOver: STATIONS,
      accountLogs: STATIONS,
      attemptsSpent: 0,
    });
  }

  const uploadOwnBills = (month: string) => {
    const rows = roofs.stations.map(({ partnerStationNo }) => `${partnerStationNo},${month},120`);
    const query = `kind=own-bills&partner=${roofs.partner.partnerOrgId}`;
    return checkFile(api, query, ['合作方站号,账期,租金', ...rows].join('\n'));
  };

  const untilRunning = (stage: 'bill-station' | 'import') =>
    eventually(`a task runs at ${stage}`, () => countTasks(store, { stage, status: TaskStatus.RUNNING }));

  /** The leader dies at the point of the work. Its successor finishes the work before any of its leases has ended. */
  async function expectRecovery(point: string, work: () => Promise<unknown>): Promise<void> {
    const death = untilKilledAt(system, point, { role: ROLES });
    const leads = async () => (await findLeader(store, LEADER_NAME)) === `killed at ${point}`;
    await eventually('the doomed process leads', leads, { deadlineMs: DONE_DEADLINE_MS, everyMs: 100 });
    const finished = work();
    await Promise.race([death, finished]);
    const { end } = await store.one(
      sql`SELECT LEAST(MIN(${Slots.leaseEnd}), (SELECT ${Leaders.leaseEnd} FROM ${Leaders} WHERE ${Leaders.name} = ${LEADER_NAME})) ${AS.text('end')}
            FROM ${Slots}`,
    );
    await start('successor');
    await finished;
    const { isEarly } = await store.one(sql`SELECT SYSDATE(3) < ${end} ${AS.numeric('isEarly')}`);
    expect(Number(isEarly), 'finished before the leases ended').to.equal(1);
    expect(await findLeader(store, LEADER_NAME)).to.equal('successor');
    const lines = processes[0]!.log
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const told = lines.filter(({ formerWorker }) => formerWorker === `killed at ${point}`);
    expect([...new Set(told.map(({ msg }) => msg))], 'RUN-57').to.have.members([
      'scheduler elected',
      'worker found dead',
      'tasks rescued',
    ]);
    const rescued = told.reduce((sum, { tasks = 0 }) => sum + tasks, 0);
    expect(await countRescued()).to.equal(rescued);
  }

  describe('when a process dies', () => {
    afterEach(killAll);

    it('ENG-24 a push goes on although the dead process held its slots, station leases, wakes and the leadership', async () => {
      await expectRecovery('run tasks bill-station before commit', async () =>
        expectDoneOnce(await pushAll()),
      );
    });

    it('ENG-24 ENG-21 an import goes on', async () => {
      await expectRecovery('run tasks import before commit', async () => {
        expect((await confirmImport(api, await uploadOwnBills('2026-02'))).rows).to.include({
          CREATED: STATIONS,
        });
      });
    });
  });

  describe('when the leader freezes', () => {
    afterEach(killAll);

    // At the first point, the slot is locked but still looks free.
    for (const point of ['take slot bill-station before commit', 'run tasks bill-station before commit'])
      it(`ENG-28 at "${point}", a push goes on before its sessions time out, and the woken process works again`, async () => {
        const environment = { TEST_KILL_POINT: point, TEST_KILL_SIGNAL: 'SIGSTOP' };
        await start('frozen', { environment, nodeOptions: KILLABLE });
        const leads = async () => (await findLeader(store, LEADER_NAME)) === 'frozen';
        await eventually('the doomed process leads', leads, { deadlineMs: DONE_DEADLINE_MS, everyMs: 100 });
        // The successor judges, but leaves the first tasks to the doomed process.
        await start('successor', { role: 'scheduler' });
        const pushId = await pushAll();
        const [frozen, successor] = processes as [(typeof processes)[0], (typeof processes)[0]];
        await untilStopped(frozen.pid);
        await start('worker', { role: 'worker' });
        await expectDoneOnce(pushId);
        expect(successor.log).to.contain('"msg":"silent process disconnected"');

        await processes.pop()!.kill();
        process.kill(frozen.pid, 'SIGCONT');
        await expectDoneOnce(await pushAll());
        await eventually('it has logged its lost lock', () => frozen.log.includes('presence lock regained'));
      });
  });

  describe('when nobody dies', () => {
    before(async () => {
      await Promise.all([start('first'), start('second')]);
      await eventually('the earlier work has ended', async () => {
        return (await countTasks(store, { status: [TaskStatus.PENDING, TaskStatus.RUNNING] })) === 0;
      });
    });
    // ENG-24 allows a false alarm. It may cost a task one crash, but never an attempt.
    afterEach(async () => {
      const harmed = (await listTasks(store)).filter((task) => task.crashCount > 1 || task.retryCount > 0);
      expect(harmed).to.deep.equal([]);
    });

    const restartMysql = async () => {
      await stacks[0]!.mysql.kill();
      await stacks[0]!.mysql.start();
    };
    const readLeadersLock = async () =>
      (
        await store.one(
          sql`SELECT ${pick(Leaders, 'presenceLock')} FROM ${Leaders} WHERE ${Leaders.name} = ${LEADER_NAME}`,
        )
      ).presenceLock;

    it('ENG-24 only the connection of a worker’s lock is killed, again and again', async () => {
      const leadersLock = await eventually('the leader has marked its lease', readLeadersLock);
      let kills = 0;
      // The leader keeps its own lock, so that it goes on judging.
      while (kills < 10) {
        let isDone = false;
        const done = expectDoneOnce(await pushAll()).finally(() => {
          isDone = true;
        });
        while (!isDone) {
          const [held] = await store.many(
            sql`SELECT ${pick(Slots, 'presenceLock')} FROM ${Slots}
                 WHERE ${Slots.holder} IS NOT NULL AND ${Slots.presenceLock} <> ${leadersLock}`,
          );
          if (held === undefined) continue;
          await killLockConnection(store, held.presenceLock!);
          kills += 1;
        }
        await done;
      }
    });

    it('ENG-24 MySQL is restarted during a push', async () => {
      const pushId = await pushAll();
      await untilRunning('bill-station');
      await restartMysql();
      await expectDoneOnce(pushId);
    });

    it('ENG-24 ENG-21 MySQL is restarted during an import', async () => {
      const id = await uploadOwnBills('2026-03');
      await api.post(`/imports/${id}/start`, { reason: 'Test' });
      await untilRunning('import');
      await restartMysql();
      const shown = await api.poll<{ state: string; rows: object }>(
        `/imports/${id}`,
        (one) => one.state === 'RUNNING',
      );
      expect(shown.rows).to.include({ CREATED: STATIONS });
    });

    it('ENG-25 the open connections go silent: every process is ready again, and a scheduler leads', async () => {
      const lockName = await eventually('the leader has marked its lease', readLeadersLock);
      const before = await eventually('the leader has its lock', () => sessionOfLock(store, lockName));
      proxy.silence();
      // Without a deadline, a silent connection is closed after a minute.
      const soon = { deadlineMs: SERVER_SILENCE_TIMEOUT_MS / 2, everyMs: 200 };
      const hasMoved = async () => ![null, before].includes(await sessionOfLock(store, lockName));
      await eventually('the lock is on a new connection', hasMoved, soon);
      for (const address of [system.url, ...processes.map((one) => one.address)])
        await eventually(`${address} is ready`, async () => (await fetch(`${address}/readyz`)).ok, soon);
      // A request that still meets a silent connection gets 503, and is sent again. The push is small, because the
      // deadline is for the recovery: on a busy machine, the work on all stations alone takes longer.
      const pushFew = () => pushStations([0, 1, 2]).catch(() => null);
      const pushId = await eventually('a push is accepted', pushFew, soon);
      const ask = () => untilDone(system.url, roofs.partner.key, pushId, soon.deadlineMs).catch(() => null);
      expect((await eventually('a scheduler has completed it', ask, soon)).state).to.equal('COMPLETE');
    });

    it('ENG-24 ENG-25 the primary is switched during a push: work, reads and locks follow it', async () => {
      stacks.push(await startSmallStack(NEW_PRIMARY, { redisUrl: stacks[0]!.redisUrl }));
      const lockName = await eventually('the leader has marked its lease', readLeadersLock);
      const pushId = await pushAll();
      await untilRunning('bill-station');
      store = await database.openAnother(
        {},
        await switchPrimary(proxy, database.databaseUrl, stacks[1]!.databaseUrl),
      );
      await expectDoneOnce(pushId);
      await eventually('the lock is on the new primary', () => sessionOfLock(store, lockName));
      await expectDoneOnce(await pushAll());
      await assertConsistent(store);
    });
  });
});
