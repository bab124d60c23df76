/** Bull Board and BullMQ: its own queues beside the tasks, and the routes that Bull Board only has for them. */

import { expect } from 'chai';
import { STAGES } from '../../src/domain/tasks/stage.ts';
import { ADMIN_TOKEN, type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { type Bull, openBull } from '../support/engine/bull.ts';
import { makeEngine, makeTask, openToyStore } from '../support/engine/engine.ts';
import { startTcpProxy, type TcpProxy } from '../support/faults/tcp-proxy.ts';
import { getStack } from '../support/run/servers.ts';
import { until } from '../support/system/rooftally.ts';

interface ShownQueue {
  readonly name: string;
  readonly readOnlyMode: boolean;
  readonly counts: Readonly<Record<string, number>>;
  readonly jobs: readonly { readonly id: string; readonly data: object }[];
}

const MAIN_STAGES = ['bill-station', 'income-diff', 'account-shard', 'bill-snapshot', 'lock-release'];
const SHOWN_STAGES = [...MAIN_STAGES, ...STAGES.filter((stage) => !MAIN_STAGES.includes(stage))];
const WAKES = 'BullMQ.bill-station';
const WAKE = { stage: 'bill-station', partnerOrgId: '7', slotNo: 1 } as const;

describe('control: BullMQ in Bull Board', () => {
  let testStore: TestStore;
  let proxy: TcpProxy;
  let bull: Bull;
  let plane: ControlPlane;
  let taskId: string;

  before(async () => {
    testStore = await openToyStore();
    proxy = await startTcpProxy(getStack().redisUrl);
    bull = await openBull(proxy.url);
    const { engine } = makeEngine(testStore.store);
    plane = await startControlPlane({ engine, wakeQueues: bull.waker.queues });
    taskId = await makeTask(testStore.store, 'due');
    await bull.waker.wakeSlot(WAKE);
  });
  after(async () => {
    await plane.close();
    await bull.close();
    await proxy.close();
    await testStore.drop();
  });

  const ask = (path: string, method = 'GET') =>
    plane.askBare(`/admin/board/api${path}`, { method, headers: { authorization: `Bearer ${ADMIN_TOKEN}` } });
  const readQueues = async (): Promise<ShownQueue[]> =>
    (await ask(`/queues?activeQueue=${WAKES}&status=waiting`)).body.queues;
  const readWakes = async () => (await readQueues()).find(({ name }) => name === WAKES)!;

  it('CON-61 the five main actors come first; the queues of BullMQ come last, and show their wakes', async () => {
    expect((await readQueues()).map(({ name }) => name)).to.deep.equal([
      ...SHOWN_STAGES,
      ...STAGES.map((stage) => `BullMQ.${stage}`),
    ]);
    const { counts, jobs } = await readWakes();
    expect(counts).to.include({ waiting: 1, active: 0 });
    expect(jobs.map(({ data }) => data)).to.deep.equal([WAKE]);
  });

  it('CON-61 not even an operator can change a queue of BullMQ', async () => {
    const { readOnlyMode, jobs } = await readWakes();
    expect(readOnlyMode).to.equal(true);
    const ofJob = ['retry', 'promote', 'clean'].map((change) => `${jobs[0]!.id}/${change}`);
    for (const change of [...ofJob, 'retry/failed', 'pause', 'empty', 'obliterate'])
      expect((await ask(`/queues/${WAKES}/${change}`, 'PUT')).status, change).to.equal(405);
    expect(await readWakes()).to.deep.include({ isPaused: false, jobs });
  });

  it('CON-61 the page of a task or a wake can ask for its flow and its logs', async () => {
    for (const job of [`bill-station/${taskId}`, `${WAKES}/${(await readWakes()).jobs[0]!.id}`]) {
      for (const part of ['', '/logs', '/flow', '/flow?root=node'])
        expect((await ask(`/queues/${job}${part}`)).status, job + part).to.equal(200);
      expect((await ask(`/queues/${job}/flow`)).body.isFlowNode).to.equal(false);
    }
  });

  it('CON-61 without Redis the tasks are still shown, and the queues of BullMQ return with it', async () => {
    proxy.cut();
    const queues = await readQueues();
    expect(queues.map(({ name }) => name)).to.deep.equal(SHOWN_STAGES);
    expect(queues[0]!.counts).to.include({ waiting: 1 });
    proxy.restore();
    await until('the queues of BullMQ', 30_000, async () => (await readWakes()) ?? null);
  });
});
