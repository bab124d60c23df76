import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/task-status.ts';
import { type ControlPlane, startControlPlane } from '../support/control-plane.ts';
import type { TestStore } from '../support/database.ts';
import { clearTasks, makeEngine, makeSlots, makeTask, makeTasks, openToyStore } from '../support/engine.ts';
import { makePartner } from '../support/factory.ts';
import { Slots } from '../support/tables.ts';

describe('control: current work', () => {
  let testStore: TestStore;
  let plane: ControlPlane;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
    await clearTasks(testStore.store, 'partner');
    await makePartner(testStore.store, { partner_org_id: '7', name: 'Green roofs' });
    await makePartner(testStore.store, { partner_org_id: '8', name: 'Blue roofs' });
    await makeSlots(testStore.store, 2);
    await makeSlots(testStore.store, 1, '8');
    await makeSlots(testStore.store, 1, '8', 'income-diff');
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  it('CON-62 running, waiting and failed work is shown for each stage, and the partners that have waited longest come first', async () => {
    await makeTasks(testStore.store, ['a', 'b'], { due_in_s: -60 });
    await makeTask(testStore.store, 'long', { partner_org_id: '8', due_in_s: -7_200 });
    await makeTask(testStore.store, 'next stage', { partner_org_id: '8', stage: 'income-diff' });
    await makeTask(testStore.store, 'later', { due_in_s: 600 });
    await makeTask(testStore.store, 'failed', { status: TaskStatus.FAILED, retry_count: 8 });
    const running = await makeTask(testStore.store, 'running', { status: TaskStatus.RUNNING });
    await testStore.store.change(
      `UPDATE ${Slots}
          SET ${Slots.holder} = 'w', ${Slots.leaseEnd} = NOW(3) + INTERVAL 1 MINUTE, ${Slots.taskIds} = ?
        WHERE ${Slots.partnerOrgId} = 7 AND ${Slots.slotNo} = 1`,
      [JSON.stringify([running])],
    );
    await plane.ask('POST', '/partners/8/pause', { reason: 'Wrong rents' });

    const { body } = await plane.ask('GET', '/workload');
    const [first, second] = body.stages;
    expect(first).to.include({
      stage: 'bill-station',
      due: 3,
      later: 1,
      failed: 1,
      running: 1,
      slots: 3,
      heldSlots: 1,
      inOutage: 0,
    });
    expect(first.waitingS).to.be.at.least(7_200);
    expect(second).to.include({ stage: 'income-diff', due: 1, running: 0, slots: 1 });
    expect(
      body.partners.map((one: { partnerName: string; due: number; running: number }) => [
        one.partnerName,
        one.due,
        one.running,
      ]),
    ).to.deep.equal([
      ['Blue roofs', 2, 0],
      ['Green roofs', 2, 1],
    ]);
    expect(body.pauses.map(({ reason }: { reason: string }) => reason)).to.deep.equal(['Wrong rents']);
  });
});
