/**
 * Which slots the scan wakes. A wake is recorded as `stage/partner/slot`. A wake "at fence" (`…@fence`) has the slot's
 * fence in its job id, so that an old job cannot block it. A slot is `dead` if its holder's lease has expired.
 *
 * By default, a task is due, belongs to partner 7 at `bill-station`, and has eight attempts. The event `scanned`
 * begins with the number of slots to wake and the number of dead ones.
 */

import { expect } from 'chai';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { forgetStopRequests } from '../../src/engine/scheduler/forget-stop-requests.ts';
import {
  chooseWakes,
  type ScanMemory,
  scanDueWork,
  scanOnce,
} from '../../src/engine/scheduler/scan-due-work.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { WakeCandidate } from '../../src/store/tasks/slots.ts';
import { listWakeCandidates, useLockedSlot } from '../../src/store/tasks/slots.ts';
import { requestStop } from '../../src/store/tasks/stage-control.ts';
import type { TestStore } from '../support/database/database.ts';
import {
  Handovers,
  Partners,
  Slots,
  StageControls,
  StopRequests,
  Tasks,
} from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import {
  clearTasks,
  endLease,
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  PARTNER,
  readSlot,
  STAGE,
  slotOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import { makeTaskVariants } from '../support/engine/task-writes.ts';
import { removeTasks } from '../support/engine/tasks.ts';
import { insertRow, makePartner } from '../support/rows/factory.ts';

describe('scheduler: the scan for due work', () => {
  let testStore: TestStore;
  let store: Store;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    for (const table of [Slots, Tasks, StageControls, Partners, Handovers, StopRequests])
      await store.change(sql`DELETE FROM ${table}`);
    made = makeEngine(store);
  });

  /** Scans once, and returns all wakes of this test so far. */
  const scanAndListWakes = async () => {
    await scanOnce(made.engine);
    return [...made.wake.slots, ...made.wake.atFence];
  };
  const fenceOf = async (slotNo = 1) => (await readSlot(store, slotOf(slotNo)))!.fence;

  it('ENG-7 due work wakes one free slot of its partner and stage, with an id that merges repeated wake-ups', async () => {
    await makeSlots(store, 4);
    await makeSlots(store, 4, '8');
    await makeTask(store, 'a');
    await makeTask(store, 'b');
    await makeTask(store, 'later', { due_in_s: 600 });
    await makeSlots(store, 1, PARTNER, 'bill-snapshot');
    expect(await scanAndListWakes()).to.deep.equal([`${STAGE}/${PARTNER}/1`]);
    expect(made.observed.of('scanned')[0]?.slice(0, 2)).to.deep.equal([1, 0]);
  });

  it('ENG-7 work that is later, stopped, without attempts, ended or running wakes no worker', async () => {
    await makeSlots(store, 4);
    await makeTask(store, 'later', { due_in_s: 60 });
    await makeTask(store, 'stopped', { activation: Activation.STOPPED });
    await makeTask(store, 'used up', { status: TaskStatus.FAILED, retry_count: 8 });
    await makeTask(store, 'ended', { status: TaskStatus.SUCCESS });
    await makeTask(store, 'running', { status: TaskStatus.RUNNING });
    expect(await scanAndListWakes()).to.deep.equal([]);
  });

  it('ENG-7 a failed task whose retry is due, and a task that a person started, are due work', async () => {
    await makeSlots(store, 1);
    await makeSlots(store, 1, '8');
    await makeTask(store, 'again', { status: TaskStatus.FAILED, retry_count: 2 });
    await makeTask(store, 'by hand', {
      status: TaskStatus.FAILED,
      retry_count: 8,
      manually_due: 1,
      partner_org_id: '8',
    });
    expect(await scanAndListWakes()).to.have.length(2);
  });

  it('ENG-7 the slot of a crashed worker is woken with an id that contains its fence, whether or not work is due', async () => {
    await makeSlots(store, 4);
    await takeSlot(made.engine, slotOf(2));
    await takeSlot(made.engine, slotOf(3));
    await endLease(store, slotOf(2), 'now');
    expect(await scanAndListWakes()).to.deep.equal([`${STAGE}/${PARTNER}/2@${await fenceOf(2)}`]);
    expect(made.observed.of('scanned')[0]?.slice(0, 2)).to.deep.equal([1, 1]);
  });

  it('ENG-7 a held slot is not woken, but a free one of the same partner is', async () => {
    await makeSlots(store, 2);
    await takeSlot(made.engine, slotOf(1));
    await makeTask(store, 'a');
    expect(await scanAndListWakes()).to.deep.equal([`${STAGE}/${PARTNER}/2`]);
  });

  it('ENG-7 STA-17 hand-overs that are in no message yet are due work of the comparison', async () => {
    await makeSlots(store, 2, PARTNER, 'income-diff');
    await makeSlots(store, 2);
    await insertRow(store, Handovers, {
      station_task_id: '1',
      partner_org_id: PARTNER,
      push_id: '1',
      partner_station_no: 'S1',
      first_row_no: 0,
      last_row_no: 0,
      bill_count: 1,
    });
    expect(await scanAndListWakes()).to.deep.equal([`income-diff/${PARTNER}/1`]);
    await store.change(sql`UPDATE ${Handovers} SET ${Handovers.messageTaskId} = 5`);
    made.wake.slots.length = 0;
    expect(await scanAndListWakes()).to.deep.equal([]);
  });

  it('ENG-14 ENG-7 paused work wakes no worker, but the slot of a crashed worker is still woken', async () => {
    await makePartner(store, { partner_org_id: '8', paused: 1 });
    await makeSlots(store, 2);
    await makeSlots(store, 2, '8', 'bill-snapshot');
    await makeTask(store, 'of a paused stage');
    await makeTask(store, 'of a paused partner', { stage: 'bill-snapshot', partner_org_id: '8' });
    await setStagePaused(store, STAGE, true, 'ops');
    expect(await scanAndListWakes()).to.deep.equal([]);
    await takeSlot(made.engine, slotOf(1));
    await endLease(store, slotOf(1));
    expect(await scanAndListWakes()).to.deep.equal([`${STAGE}/${PARTNER}/1@${await fenceOf()}`]);
    await store.change(sql`UPDATE ${Partners} SET ${Partners.paused} = 0`);
    expect(await scanAndListWakes()).to.include('bill-snapshot/8/1');
  });

  it('ENG-7 if a wake-up fails, the scan tries no further ones, and ends with a warning', async () => {
    await makeSlots(store, 1);
    await makeSlots(store, 1, '8');
    await makeTask(store, 'a');
    await makeTask(store, 'b', { partner_org_id: '8' });
    let tries = 0;
    made.wake.wakeSlot = async () => {
      tries += 1;
      throw new Error('redis is away');
    };
    await scanOnce(made.engine);
    expect(tries).to.equal(1);
    expect(made.observed.of('warn')).to.have.length(1);
    expect(made.observed.of('scanned')).to.have.length(1);
  });

  it('ENG-7 a repeated scan wakes the next free slot of the same partner and stage', async () => {
    await makeSlots(store, 3);
    await makeTask(store, 'a');
    const job = scanDueWork(1_000);
    for (let scan = 0; scan < 4; scan++) await job.runOnce(made.engine);
    expect(made.wake.slots.map((slot) => slot.slice(-1))).to.deep.equal(['1', '2', '3', '1']);
  });

  it('ENG-14 stop requests that came too late are removed, and others are kept', async () => {
    const ended = await makeTask(store, 'ended', { status: TaskStatus.SUCCESS });
    const running = await makeTask(store, 'running', { status: TaskStatus.RUNNING });
    for (const id of [ended, running]) await requestStop(store, id, 'ops');
    await forgetStopRequests(1_000).runOnce(made.engine);
    expect(await store.many(sql`SELECT ${StopRequests.taskId} id FROM ${StopRequests}`)).to.deep.equal([
      { id: running },
    ]);
  });

  describe('choosing the slots to wake', () => {
    const slot = (slotNo: number, more: Partial<WakeCandidate> = {}): WakeCandidate => ({
      ...slotOf(slotNo),
      fence: '5',
      dead: false,
      ...more,
    });
    const names = (candidates: readonly WakeCandidate[], memory: ScanMemory = new Map(), nowMs = 0) =>
      chooseWakes(candidates, memory, nowMs).map(
        ({ slot, atFence }) => `${slot.partnerOrgId}/${slot.slotNo}${atFence ? ' at fence' : ''}`,
      );

    it('ENG-7 all slots of crashed workers, and one free slot for each partner and stage, are chosen', () => {
      const candidates = [
        slot(1, { dead: true }),
        slot(2),
        slot(3),
        slot(4, { dead: true }),
        slot(1, { partnerOrgId: '8' }),
      ];
      expect(names(candidates)).to.deep.equal(['7/1 at fence', '7/4 at fence', '7/2', '8/1']);
    });

    it('ENG-6 if a free slot is not taken within ten seconds, it is woken with a new id, which no old job can block', () => {
      // Slot 1 with fence 5 was first woken at 1,000 ms.
      const memory: ScanMemory = new Map([[`${STAGE}/7/1/5`, { sinceMs: 1_000, times: 3 }]]);
      expect(names([slot(1)], memory, 10_999)).to.deep.equal(['7/1']);
      expect(names([slot(1)], memory, 11_000)).to.deep.equal(['7/1 at fence']);
      expect(names([slot(1, { fence: '6' })], memory, 11_000), 'it was taken meanwhile').to.deep.equal([
        '7/1',
      ]);
    });

    it('without due work no slot is chosen', () => {
      expect(names([])).to.deep.equal([]);
    });
  });

  it('ENG-7 a later task does not hide a due one, and slots of other partners and stages are not woken for it', async () => {
    await clearTasks(store);
    for (const { partnerOrgId, stage } of [slotOf(), slotOf(1, '8'), slotOf(1, PARTNER, 'lock-release')])
      await makeSlots(store, 1, partnerOrgId, stage);
    await makeTaskVariants(store, {}, { due: {}, later: { due_in_s: 600 } });
    expect(await listWakeCandidates(store)).to.deep.equal([{ ...slotOf(), fence: '0', dead: false }]);
  });

  it('ENG-6 ENG-7 the ten seconds of a free slot count from its first wake, and begin again after it was used or had no work', async () => {
    await clearTasks(store);
    await makeSlots(store, 1);
    await makeTask(store, 'a');
    const job = scanDueWork(1_000);
    await withStoppedClock(async (setMs) => {
      const wakesAtFence = async (nowMs: number) => {
        const { engine, wake } = makeEngine(store);
        setMs(nowMs);
        await job.runOnce(engine);
        return wake.atFence.length;
      };
      expect([await wakesAtFence(0), await wakesAtFence(9_999), await wakesAtFence(10_000)]).to.deep.equal([
        0, 0, 1,
      ]);
      // Takes and releases the slot in one step, which gives it a new fence.
      await useLockedSlot(store, { ...slotOf(), holder: 'a', fence: '1' });
      expect(await wakesAtFence(11_000)).to.equal(0);
      await removeTasks(store);
      await wakesAtFence(12_000);
      await makeTask(store, 'b');
      expect(await wakesAtFence(30_000)).to.equal(0);
    });
  });
});
