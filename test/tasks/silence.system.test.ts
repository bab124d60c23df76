/**
 * A process that goes silent loses its lock and its sessions (ENG-28). `holder` reaches the database through a proxy, and
 * all processes have only the privileges that the manual grants. Each lease outlasts the test.
 */
import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import {
  endLeasesOfDeadWorkers,
  endSessionsOfDeadProcesses,
} from '../../src/engine/scheduler/notice-deaths.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { killSessionsIfAbsent, listSessions } from '../../src/store/tasks/process-sessions.ts';
import { lockHeldSlot } from '../../src/store/tasks/slots.ts';
import type { TestStore } from '../support/database/database.ts';
import { onServer } from '../support/database/kept-databases.ts';
import {
  clearTasks,
  eventually,
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  readSlot,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { type LivingProcess, sessionOfLock, startLiving } from '../support/engine/presence.ts';
import { startTcpProxy, type TcpProxy } from '../support/faults/tcp-proxy.ts';

const LEASE_MS = 60_000;
const SILENCE = { deadlineMs: 20_000, everyMs: 100 };

describe('tasks: noticing silent processes', function () {
  this.timeout(60_000);
  const user = `silence_${randomBytes(6).toString('hex')}`;
  let testStore: TestStore;
  let store: Store;
  let url: string;
  let proxy: TcpProxy;
  let holder: LivingProcess;
  let judging: LivingProcess;
  let judge: TestEngine;
  let endWork: () => Promise<unknown>;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    const password = randomBytes(12).toString('hex');
    url = Object.assign(new URL(testStore.databaseUrl), { username: user, password }).href;
    await onServer(testStore.databaseUrl, async (server) => {
      await server.query('CREATE USER ? IDENTIFIED BY ?', [user, password]);
      await server.query('GRANT SELECT, INSERT, UPDATE, DELETE ON ??.* TO ?', [
        new URL(url).pathname.slice(1),
        user,
      ]);
    });
  });
  after(async () => {
    await onServer(testStore.databaseUrl, (server) => server.query('DROP USER ?', [user]));
    await testStore.drop();
  });
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
    proxy = await startTcpProxy(url);
    [holder, judging] = [await startLiving(store, proxy.url), await startLiving(store, url)];
    judge = makeEngine(judging.store, { worker: 'judge', presence: judging.presence });
    endWork = async () => {};
  });
  afterEach(async () => {
    await proxy.close();
    await endWork();
    await Promise.all([holder.die(), judging.die()]);
  });

  /** The holder takes the slot, and locks it in a transaction that stays open. */
  async function beginWork(): Promise<void> {
    const { presence } = holder;
    const beats = presence.beat();
    const { engine } = makeEngine(store, { worker: 'holder', limits: { slotLeaseMs: LEASE_MS }, presence });
    const { right } = (await takeSlot(engine, slotOf()))!;
    const [locked, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const work = holder.store.transaction('test', async (tx) => {
      await lockHeldSlot(tx, right);
      locked.resolve();
      await ended.promise;
    });
    const settled = work.catch(locked.reject);
    endWork = () => {
      beats[Symbol.dispose]();
      ended.resolve();
      return settled;
    };
    await locked.promise;
  }

  async function loseHost(): Promise<void> {
    proxy.loseHost();
    const isFree = async () => (await sessionOfLock(store, holder.presence.lockName)) === null;
    await eventually('the server has freed the lock', isFree, SILENCE);
  }

  const sessionsOf = ({ presence }: LivingProcess) => listSessions(store, presence.lockName);
  const keepsLease = async () => (await readSlot(store, slotOf()))!.leaseMs! > 0;

  it('ENG-28 a lost host loses its sessions and its slot, and no other session is killed', async () => {
    expect(await holder.presence.findSilenceFault(holder.store)).to.equal(null);
    await makeTask(store, 'task');
    await beginWork();
    await loseHost();
    await judging.store.transaction('bystander', async (tx) => {
      const before = await sessionsOf(holder);
      const elsewhere = {
        ...judge.engine.presence!,
        lockName: 'held-on-another-server',
        mayJudge: () => true,
      };
      expect(await killSessionsIfAbsent(judging.store, holder.presence.lockName, elsewhere)).to.equal(0);
      expect(await sessionsOf(holder)).to.have.members(before).and.not.be.empty;

      expect(await endLeasesOfDeadWorkers(judge.engine)).to.have.length(1);
      await tx.many(sql`SELECT 1 alive`);
    });
    expect(await sessionsOf(holder)).to.deep.equal([]);
    expect((await takeSlot(judge.engine, slotOf()))!.claim.tasks.map((one) => one.crashCount)).to.deep.equal([
      1,
    ]);
  });

  it('ENG-28 ENG-11 a process with a task that was in a crash keeps its sessions and its lease', async () => {
    await makeTask(store, 'suspect', { crash_count: 1 });
    await beginWork();
    await loseHost();
    const before = await sessionsOf(holder);
    await endLeasesOfDeadWorkers(judge.engine);
    await endSessionsOfDeadProcesses(judge.engine, [holder.presence.lockName]);
    expect(await sessionsOf(holder)).to.have.members(before).and.not.be.empty;
    expect(await keepsLease()).to.equal(true);
  });

  it('ENG-28 a process that has its lock keeps its sessions', async () => {
    await makeTask(store, 'task');
    await beginWork();
    expect(await killSessionsIfAbsent(judging.store, holder.presence.lockName, judging.presence)).to.equal(0);
    expect(await sessionsOf(holder)).not.to.deep.equal([]);
  });
});
