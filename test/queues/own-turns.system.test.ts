/** Real BullMQ workers with a toy stage, which no wake reaches. No scan runs in these tests. */

import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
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
  signal,
  slotOf,
} from '../support/engine/engine.ts';
import { countTasks } from '../support/engine/tasks.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';
import { startTcpProxy } from '../support/faults/tcp-proxy.ts';
import { makePartner } from '../support/rows/factory.ts';
import { getStack } from '../support/run/servers.ts';

const quietMs = 50;

describe('queues: a worker that gets no wake', () => {
  let testStore: TestStore;
  let store: Store;
  let bull: Bull;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
    bull = await openBull();
  });
  afterEach(() => bull.close());

  const untilSucceeded = (count: number) =>
    eventually(
      'the tasks are done',
      async () => (await countTasks(store, { status: TaskStatus.SUCCESS })) === count,
    );

  /** Starts a worker, and waits until it is in the middle of an own turn. */
  async function beginOwnTurn() {
    const testEngine = makeEngine(store, { wake: bull.waker });
    const [workStarted, mayEnd] = [signal(), signal()];
    await makeTask(store, 'own');
    testEngine.toy.script('own', async () => {
      workStarted.give();
      await mayEnd.given;
    });
    const actors = bull.run(testEngine, { quietMs, concurrency: 1 });
    await workStarted.given;
    return { testEngine, actors, mayEnd };
  }

  it('ENG-7 without Redis it finds due work itself, and partners take turns', async () => {
    const proxy = await startTcpProxy(getStack().redisUrl);
    await bull.close();
    bull = await openBull(proxy.url);
    await proxy.close();
    await makeSlots(store, 1, '2');
    const codesOf = (partner: string) => Array.from({ length: 120 }, (_, index) => `${partner}-${index}`);
    await makeTasks(store, codesOf(PARTNER));
    await makeTasks(store, codesOf('2'), { partner_org_id: '2' });
    const testEngine = makeEngine(store, { wake: bull.waker, limits: { sliceMs: 0, sliceContendedMs: 0 } });
    const order: string[] = [];
    testEngine.toy.prepare = async ({ partnerOrgId }) => void order.push(partnerOrgId);
    bull.run(testEngine, { quietMs });
    await untilSucceeded(240);
    expect(order.slice(0, 6)).to.deep.equal(['2', PARTNER, '2', PARTNER, '2', PARTNER]);
    expect(await effectKeys(store)).to.have.length(240);
  });

  it('ENG-7 it leaves the work of a paused partner alone', async () => {
    const { partnerOrgId } = await makePartner(store, { paused: 1 });
    await makeSlots(store, 1, partnerOrgId);
    await makeTask(store, 'paused', { partner_org_id: partnerOrgId });
    bull.run(makeEngine(store, { wake: bull.waker }), { quietMs });
    for (const count of [1, 2]) {
      await makeTask(store, `other-${count}`);
      await untilSucceeded(count);
    }
    expect((await readTask(store, 'paused')).status).to.equal(TaskStatus.PENDING);
  });

  it('ENG-6 ENG-7 its own turn counts towards the limit of turns, so a wake waits for it', async () => {
    const { mayEnd } = await beginOwnTurn();
    await makeSlots(store, 1, '2');
    await makeTask(store, 'woken', { partner_org_id: '2' });
    await bull.waker.wakeSlot(slotOf(1, '2'));
    try {
      await eventually('the wake has arrived', async () => (await bull.counts()).active === 1);
      // A turn that did not wait would take its slot within a few statements.
      for (let read = 0; read < 50; read++)
        expect(await readSlot(store, slotOf(1, '2'))).to.include({ fence: '0' });
    } finally {
      mayEnd.give();
    }
    await untilSucceeded(2);
  });

  it('ENG-7 ENG-11 a stop waits for its own turn', async () => {
    const { testEngine, actors, mayEnd } = await beginOwnTurn();
    testEngine.stopping.abort();
    const slotAfterStop = actors.stop().then(() => readSlot(store, slotOf()));
    await eventually('BullMQ has closed its worker', () => actors.workers[0]!.closing !== undefined);
    await actors.workers[0]!.closing;
    mayEnd.give();
    expect(await slotAfterStop).to.include({ holder: null });
    expect((await readTask(store, 'own')).status).to.equal(TaskStatus.SUCCESS);
  });
});
