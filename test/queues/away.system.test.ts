/**
 * Real BullMQ workers with a toy stage, whose connections to Redis or MySQL pass through a proxy that the test cuts.
 *
 * `proxy.cut()` ends all connections and refuses new ones until `restore()`. `proxy.silence()` leaves the open ones
 * half-open: no data arrives, and neither side notices. `openBull` takes the Redis address for sending wakes, and
 * optionally another for the workers; `bull.run` starts the workers.
 *
 * The stage is a toy that runs as `bill-station` and claims up to 50 tasks at a time. For each task it writes one row
 * (the "effect"), whose key is unique and by default the task's code. Then it runs the task's `script`, if any; without
 * a result from it, the task succeeds. `wakeSlotAtFence` is the wake of the scheduler's scan, which a stuck job of the
 * same slot cannot block.
 */

import type { MikroORM } from '@mikro-orm/mysql';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { openOrm } from '../../src/store/open-store.ts';
import { sql } from '../../src/store/statement.ts';
import { Store } from '../../src/store/store.ts';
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
  signal,
  slotOf,
} from '../support/engine/engine.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import { startTcpProxy, type TcpProxy } from '../support/faults/tcp-proxy.ts';
import { getStack } from '../support/run/servers.ts';

describe('queues: while Redis or the database is unavailable', () => {
  let testStore: TestStore;
  let store: Store;
  let proxy: TcpProxy | null = null;
  let bull: Bull;
  let proxiedOrm: MikroORM | null = null;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
  });
  afterEach(async () => {
    proxy?.restore();
    await bull.close();
    // A worker that is still running would open new connections.
    await proxiedOrm?.close(true);
    await proxy?.close();
    proxiedOrm = null;
    proxy = null;
  });

  const untilStatus = (code: string, status: number) =>
    eventually(`${code} has status ${status}`, async () => (await readTask(store, code)).status === status);

  it('ENG-7 while Redis is unavailable, the current turn is finished, and wake-ups fail immediately; afterwards the workers continue', async () => {
    proxy = await startTcpProxy(getStack().redisUrl);
    bull = await openBull(proxy.url);
    const testEngine = makeEngine(store, { wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } });
    await makeTask(store, 'during');
    const workStarted = signal();
    const mayEnd = signal();
    testEngine.toy.script('during', async () => {
      workStarted.give();
      await mayEnd.given;
    });
    const actors = bull.run(testEngine, { jobLockMs: 1_000 });
    await bull.waker.wakeSlot(slotOf());
    await workStarted.given;
    proxy.cut();
    mayEnd.give();
    await untilStatus('during', TaskStatus.SUCCESS);
    await eventually(
      'the slot is given back',
      async () => (await readSlot(store, slotOf()))?.holder === null,
    );
    bull.waker.wakeStage(STAGE, PARTNER);
    await eventually('the wake has failed', () => bull.woken.includes(`${STAGE} failed`));
    const refusal = await bull.waker.wakeSlot(slotOf()).catch((error: Error) => error);
    expect(refusal, 'refused at once, not given up after a time limit')
      .to.be.instanceOf(Error)
      .and.to.have.property('message')
      .that.does.not.match(/timed out/);
    await makeTask(store, 'afterwards');
    proxy.restore();
    await eventually('a wake comes through, and a worker takes the slot', async () => {
      await bull.waker
        .wakeSlotAtFence(slotOf(), (await readSlot(store, slotOf()))!.fence)
        .catch(() => undefined);
      return (await readTask(store, 'afterwards')).status === TaskStatus.SUCCESS;
    });
    expect((await readTask(store, 'during')).crashCount).to.equal(0);
    expect(actors.workers.every((worker) => worker.isRunning())).to.equal(true);
  });

  it('ENG-11 a process can stop gracefully while Redis is unavailable', async () => {
    proxy = await startTcpProxy(getStack().redisUrl);
    bull = await openBull(proxy.url);
    const testEngine = makeEngine(store, { wake: bull.waker });
    await makeTask(store, 'during');
    const workStarted = signal();
    const mayEnd = signal();
    testEngine.toy.script('during', async () => {
      workStarted.give();
      await mayEnd.given;
    });
    const actors = bull.run(testEngine);
    await bull.waker.wakeSlot(slotOf());
    await workStarted.given;
    proxy.cut();
    testEngine.stopping.abort();
    mayEnd.give();
    let stopped = false;
    void actors.stop().then(() => {
      stopped = true;
    });
    await untilStatus('during', TaskStatus.SUCCESS);
    await eventually(
      'the slot is given back',
      async () => (await readSlot(store, slotOf()))?.holder === null,
    );
    await eventually('the workers have stopped', () => stopped, { deadlineMs: 15_000 });
  });

  it('ENG-11 ENG-13 if the database becomes unavailable during a turn, neither an attempt nor a crash is counted, and nothing is done twice', async () => {
    proxy = await startTcpProxy(testStore.databaseUrl);
    bull = await openBull();
    proxiedOrm = await openOrm({
      ...mikroOrmOptions({ databaseUrl: proxy.url, poolMax: 8 }),
    });
    const proxiedStore = new Store(proxiedOrm);
    const testEngine = makeEngine(proxiedStore, { wake: bull.waker });
    const codes = Array.from({ length: 120 }, (_, index) => `t${String(index).padStart(3, '0')}`);
    await makeTasks(store, codes);
    const workStarted = signal();
    const mayContinue = signal();
    let first = true;
    // The connection is cut in the middle of the second of three batches.
    testEngine.toy.script('t070', async () => {
      if (!first) return;
      first = false;
      workStarted.give();
      await mayContinue.given;
    });
    bull.run(testEngine);
    await bull.waker.wakeSlot(slotOf());
    await workStarted.given;
    proxy.cut();
    mayContinue.give();
    const databaseProxy = proxy;
    await eventually('the turn has noticed', () => databaseProxy.refused() >= 2);
    proxy.restore();
    await eventually(
      'the slot is given back',
      async () => (await readSlot(store, slotOf()))?.holder === null,
    );
    await bull.waker.wakeSlot(slotOf());
    await eventually('all are done', async () => (await effectKeys(store)).length === 120);
    expect((await effectKeys(store)).toSorted()).to.deep.equal(codes);
    await untilStatus('t119', TaskStatus.SUCCESS);
    for (const code of codes)
      expect(await readTask(store, code)).to.include({
        status: TaskStatus.SUCCESS,
        retryCount: 0,
        crashCount: 0,
      });
    // The pool has recovered: it serves as many transactions at once as it has connections.
    await Promise.all(
      Array.from({ length: 8 }, () => proxiedStore.transaction('test', (tx) => tx.one(sql`SELECT 1 one`))),
    );
  });

  it('ENG-6 workers notice a half-open connection and connect again', async () => {
    proxy = await startTcpProxy(getStack().redisUrl);
    bull = await openBull(getStack().redisUrl, proxy.url);
    const testEngine = makeEngine(store, { wake: bull.waker });
    bull.run(testEngine, { jobLockMs: 500 });
    await makeTask(store, 'before');
    await bull.waker.wakeSlot(slotOf());
    await untilStatus('before', TaskStatus.SUCCESS);
    proxy.silence();
    await makeTask(store, 'afterwards');
    await eventually('a wake comes through', async () => {
      await bull.waker.wakeSlotAtFence(slotOf(), (await readSlot(store, slotOf()))!.fence);
      return (await readTask(store, 'afterwards')).status === TaskStatus.SUCCESS;
    });
    expect(testEngine.observed.of('warn').map(([where]) => where)).to.include('the workers’ Redis');
  });

  it('ENG-11 ENG-13 if the database stops answering during a turn, neither an attempt nor a crash is counted', async () => {
    proxy = await startTcpProxy(testStore.databaseUrl);
    bull = await openBull();
    proxiedOrm = await openOrm({
      // The client gives up a statement after 500 ms of silence. The server ends a silent session after one second.
      ...mikroOrmOptions({ databaseUrl: proxy.url, poolMax: 4, silenceMaxMs: 500, waitTimeoutS: 1 }),
    });
    const silentProxy = proxy;
    const testEngine = makeEngine(new Store(proxiedOrm), { wake: bull.waker });
    await makeTasks(store, ['a', 'b']);
    testEngine.toy.script('a', async () => {
      if (testEngine.toy.calls.length === 1) silentProxy.silence();
    });
    bull.run(testEngine);
    // The session holds its rows until the server ends it; then the slot is given back, and woken as the scan would.
    await eventually(
      'both are done',
      async () => {
        await bull.waker.wakeSlot(slotOf());
        return (await effectKeys(store)).length === 2;
      },
      { deadlineMs: 20_000 },
    );
    await untilStatus('b', TaskStatus.SUCCESS);
    for (const code of ['a', 'b'])
      expect(await readTask(store, code)).to.include({ retryCount: 0, crashCount: 0 });
  });

  it('ENG-7 wake-ups work again automatically after their connection was half-open', async () => {
    proxy = await startTcpProxy(getStack().redisUrl);
    bull = await openBull(proxy.url, getStack().redisUrl);
    proxy.silence();
    await eventually(
      'a wake is sent',
      () => {
        bull.waker.wakeStage(STAGE, PARTNER);
        return bull.woken.includes(`${STAGE} sent`);
      },
      { everyMs: 100, deadlineMs: 20_000 },
    );
  });
});
