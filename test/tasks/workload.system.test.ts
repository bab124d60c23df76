/**
 * The current work by stage and by partner (`/workload`), and the statements that count and list tasks by state.
 *
 * By default, a task is due, belongs to partner 7 at `bill-station`, and has eight attempts. `due_in_s` is negative
 * for a task that has waited; partner '0' stands for work without a partner. Work is found through slots, so tests
 * create them, and a task counts as running if a held slot names it. `stages[0]` is `bill-station`, `stages[1]` is
 * `income-diff`. The first test uses the slots of `before`, which later tests remove with `clearTasks`.
 */
import { expect } from 'chai';
import { showWorkload } from '../../src/api/tasks/workload.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sumOfStage } from '../../src/domain/tasks/unfinished-work.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { sql } from '../../src/store/statement.ts';
import { listTaskIdsInState, listTasksInState } from '../../src/store/tasks/task-states.ts';
import { countUnfinishedWork } from '../../src/store/tasks/unfinished-work.ts';
import { countDueTasks, listLaneLoads } from '../../src/store/tasks/workload.ts';
import { callRoute, routeOn } from '../support/api/call-route.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { expectCases, OTHER, type RowCase } from '../support/database/row-cases.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { Handovers, Slots, Tasks } from '../support/database/tables.ts';
import {
  clearTasks,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  slotOf,
  type TaskColumns,
} from '../support/engine/engine.ts';
import { type Columns, changeRow, insertRows, makePartner } from '../support/rows/factory.ts';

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

  const countStage = async () => sumOfStage(await countUnfinishedWork(testStore.store), 'bill-station');

  it('CON-62 CON-4 running, waiting and failed work is shown for each stage, and the partners that have waited longest come first', async () => {
    await makeTasks(testStore.store, ['a', 'b'], { due_in_s: -60 });
    await makeTask(testStore.store, 'long', { partner_org_id: '8', due_in_s: -7_200 });
    await makeTask(testStore.store, 'next stage', { partner_org_id: '8', stage: 'income-diff' });
    await makeTask(testStore.store, 'later', { due_in_s: 600 });
    await makeTask(testStore.store, 'failed', { status: TaskStatus.FAILED, retry_count: 8 });
    const running = await makeTask(testStore.store, 'running', { status: TaskStatus.RUNNING });
    await testStore.store.change(
      sql`UPDATE ${Slots}
             SET ${Slots.holder} = 'w', ${Slots.leaseEnd} = NOW(3) + INTERVAL 1 MINUTE,
                 ${Slots.taskIds} = ${JSON.stringify([running])}
           WHERE ${Slots.partnerOrgId} = 7 AND ${Slots.slotNo} = 1`,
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
    expect(first!.waitingS).to.be.at.least(7_200);
    expect(second).to.include({ stage: 'income-diff', due: 1, running: 0, slots: 1 });
    expect(body.partners.map((one) => [one.partnerName, one.due, one.running])).to.deep.equal([
      ['Blue roofs', 2, 0],
      ['Green roofs', 2, 1],
    ]);
    expect(body.pauses.map(({ reason }) => reason)).to.deep.equal(['Wrong rents']);
  });

  it('CON-62 CON-4 later work is not waiting, a retry is not a failure, and a partner whose work is all running comes last', async () => {
    const { store } = testStore;
    await clearTasks(store);
    for (const partner of ['0', '7', '8']) await makeSlots(store, 1, partner);
    await makeTasks(store, ['a', 'b', 'c']);
    // Claims a, b and c, so all work of partner 7 is running.
    await takeSlot(makeEngine(store).engine, slotOf());
    await makeTask(store, 'retry', {
      partner_org_id: '8',
      status: TaskStatus.FAILED,
      retry_count: 1,
      due_in_s: 600,
    });
    await makeTask(store, 'ended', { partner_org_id: '0', status: TaskStatus.SUCCESS, due_in_s: -9_000 });
    await makeTask(store, 'outage', { partner_org_id: '0', outage_since: '2026-01-01', due_in_s: -300 });
    const { stages, partners } = (await plane.ask('GET', '/workload')).body;
    expect(stages[0]).to.include({ due: 1, later: 1, failed: 0, running: 3, heldSlots: 1, inOutage: 1 });
    expect(stages[0]!.waitingS).to.be.within(300, 360);
    expect(stages[1]).to.include({ waitingS: null, inOutage: 0 });
    expect(partners).to.have.length(2);
    expect(partners[0]).to.include({ partnerOrgId: null, due: 1, dueIsMore: false });
    expect(partners[1]).to.include({ partnerOrgId: '7', running: 3, waitingS: null });
  });

  it('CON-62 the 20 partners that have waited longest are shown, each with its oldest and its due tasks', async () => {
    const { store } = testStore;
    await clearTasks(store);
    for (let partner = 1; partner <= 21; partner++) {
      await makeSlots(store, 1, String(partner));
      await makeTask(store, `of ${partner}`, { partner_org_id: partner, due_in_s: -100 * partner });
    }
    await makeSlots(store, 1, '21', 'income-diff');
    await makeTask(store, 'newer', { partner_org_id: '21' });
    const { stages, partners } = (await plane.ask('GET', '/workload')).body;
    expect(stages[1]).to.include({ slots: 1, waitingS: null });
    expect(partners).to.have.length(20);
    expect(partners[0]).to.include({ partnerOrgId: '21', due: 2 });
    expect(partners[0]!.waitingS).to.be.within(2_100, 2_160);
  });

  // For each case `[changes, expected]`, `expectCases` inserts the given rows with these changes, and compares the
  // function's result. Here the rows are a default slot and a due task, and the only case changes nothing.
  it('CON-62 counting a partner’s due tasks stops at 10,000, and the answer says so', () =>
    expectCases(
      testStore.store,
      { slot: {}, task: {} },
      async (db) => {
        const task = {
          partner_org_id: 1,
          stage: 'bill-station',
          task_type: 'TEST',
          task_data: '{}',
          max_retry_count: 1,
          next_execute_time: '2020-01-01',
        } as const;
        await insertRows(
          db,
          Tasks,
          Array.from({ length: 10_000 }, (_, at) => ({ ...task, task_code: `${at}`, business_key: `${at}` })),
        );
        const [{ due, dueIsMore }] = (await callRoute(routeOn(db, showWorkload))).partners;
        return [due, dueIsMore];
      },
      [[{}, [10_000, true]]],
    ));

  it('CON-61 CON-62 the count, the pages and the tasks of each state agree, and leave out other stages', async () => {
    const { store } = testStore;
    await clearTasks(store);
    const states = {
      running: { status: TaskStatus.RUNNING },
      due: { status: TaskStatus.FAILED, retry_count: 1 },
      later: { status: TaskStatus.FAILED, retry_count: 1, due_in_s: 600 },
      failed: { status: TaskStatus.FAILED, retry_count: 8 },
      succeeded: { status: TaskStatus.SUCCESS },
      cancelled: { status: TaskStatus.CANCELLED },
      stopped: { activation: Activation.STOPPED },
    } satisfies Record<string, TaskColumns>;
    const ids: Record<string, string[]> = {};
    // `bill-station` comes last, so its ids remain in `ids`.
    for (const stage of ['income-diff', 'bill-station'] as const) {
      for (const [state, columns] of Object.entries(states))
        ids[state] = await makeTasks(
          store,
          [1, 2, 3].map((at) => `${stage} ${state} ${at}`),
          { stage, ...columns },
        );
      await makeSlots(store, 1, '7', stage);
      await changeRow(
        store,
        Slots,
        { stage },
        { holder: 'w', taken_at: new Date(), task_ids: JSON.stringify(ids.running) },
      );
    }
    expect(await countStage()).to.include({
      retrying: 6,
      stopped: 3,
      running: 3,
      due: 3,
      later: 3,
      failed: 3,
    });
    for (const state of Object.keys(states))
      expect((await listTasksInState(store, ids[state]!))[0]).to.include({
        state,
        partnerName: 'Green roofs',
      });
    for (const state of ['running', 'due', 'later', 'failed', 'stopped', 'succeeded'] as const) {
      const page = (skip: number, limit: number) =>
        listTaskIdsInState(store, 'bill-station', state, { skip, limit });
      // Tasks that have ended or were stopped are listed newest first.
      const expected = ['failed', 'stopped', 'succeeded'].includes(state)
        ? ids[state]!.toReversed()
        : ids[state]!;
      expect(await page(0, 9), state).to.deep.equal(expected);
      expect(await page(1, 1), state).to.deep.equal([expected[1]]);
    }
  });

  it('MON-11 stopped tasks are counted and found whether or not they have failed, but not after their cancellation', async () => {
    const { store } = testStore;
    await clearTasks(store);
    const stopped = { activation: Activation.STOPPED };
    await makeTask(store, 'waits');
    await makeTask(store, 'stopped', stopped);
    await makeTask(store, 'failed and stopped', { ...stopped, status: TaskStatus.FAILED, retry_count: 1 });
    await makeTask(store, 'cancelled', { ...stopped, status: TaskStatus.CANCELLED });
    const { stages } = (await plane.ask('GET', '/workload')).body;
    expect(stages[0]).to.include({ due: 1, stopped: 2, failed: 0, retrying: 0 });
    const codesIf = async (flag: boolean) =>
      (await plane.ask('GET', `/tasks?stopped=${flag}`)).body.items.map(({ taskCode }) => taskCode);
    expect(await codesIf(true)).to.deep.equal(['failed and stopped', 'stopped']);
    expect(await codesIf(false)).to.deep.equal(['cancelled', 'waits']);
  });

  it('MON-11 INB-1 the inbox has a line for the stopped tasks once a stop has lasted an hour', async () => {
    const { store } = testStore;
    await clearTasks(store);
    const lines = async () =>
      (await plane.ask('GET', '/inbox')).body.lines.filter(({ code }) => code.startsWith('TASKS_'));
    await makeTask(store, 'new', { activation: Activation.STOPPED });
    await makeTask(store, 'retrying', { status: TaskStatus.FAILED, retry_count: 1 });
    expect(await lines()).to.deep.equal([]);
    await makeTask(store, 'old', { activation: Activation.STOPPED, update_time: '2026-01-01' });
    const [line] = await lines();
    expect(line).to.include({ code: 'TASKS_STOPPED', count: 2, page: '/tasks?stopped=true' });
  });

  it('MON-11 open hand-overs are due work of the comparison and of their partner', async () => {
    const { store } = testStore;
    await clearTasks(store);
    await makeSlots(store, 1, '7', 'income-diff');
    await makeTask(store, 'request', { stage: 'income-diff' });
    const rows = { first_row_no: 1, last_row_no: 1, bill_count: 1, create_time: '2026-01-01' };
    await insertRows(
      store,
      Handovers,
      [0, 0, 0, 9].map((message_task_id, at) => ({
        ...{ ...rows, message_task_id, partner_org_id: 7, push_id: 1 + (at % 2) },
        ...{ station_task_id: at + 1, partner_station_no: `S${at}` },
      })),
    );
    const { stages, partners } = (await plane.ask('GET', '/workload')).body;
    await store.change(sql`DELETE FROM ${Handovers}`);
    expect(stages[1]).to.include({ due: 4, slots: 1 });
    expect(stages[1]!.waitingS).to.be.above(86_400);
    expect(partners.map(({ partnerOrgId, due }) => [partnerOrgId, due])).to.deep.equal([['7', 4]]);
  });

  it('MON-11 the count reads no finished task', async () => {
    const { store } = testStore;
    await clearTasks(store);
    const codes = Array.from({ length: 2_000 }, (_, at) => `t${at}`);
    await makeTasks(store, codes, { status: TaskStatus.SUCCESS });
    await makeTask(store, 'stopped', { activation: Activation.STOPPED });
    for (const isLimited of [false, true]) {
      const before = await countRowsRead(store);
      await countUnfinishedWork(store, { isLimited });
      expect((await countRowsRead(store)) - before).to.be.below(1_500);
    }
  });

  it('CON-62 the work of a partner is added up over its stages, with the longest wait', async () => {
    const { store } = testStore;
    await clearTasks(store);
    for (const [stage, waitS, running] of [
      ['bill-station', 100, '["1"]'],
      ['income-diff', 900, '["2", "3"]'],
    ] as const) {
      await makeSlots(store, 1, '7', stage);
      await changeRow(store, Slots, { stage }, { holder: 'w', task_ids: running });
      await makeTasks(store, [`${stage} 1`, `${stage} 2`], { stage, due_in_s: -waitS });
    }
    const [partner] = (await plane.ask('GET', '/workload')).body.partners;
    expect(partner).to.include({ partnerOrgId: '7', due: 4, running: 3, dueIsMore: false });
    expect(partner!.waitingS).to.be.within(900, 960);
  });

  it('CON-62 the due tasks of a partner are counted up to 10,000, and the answer says that there are more', async () => {
    const { store } = testStore;
    await clearTasks(store);
    await makeSlots(store, 1);
    await makeTasks(
      store,
      Array.from({ length: 10_001 }, (_, at) => `t${at}`),
      { due_in_s: -60 },
    );
    const { stages, partners } = (await plane.ask('GET', '/workload')).body;
    expect(stages[0]!.due).to.equal(10_001);
    expect(partners[0]).to.include({ due: 10_000, dueIsMore: true });
  });

  it('CON-61 completed tasks are those of the ten partners that worked last, the latest first', async () => {
    const { store } = testStore;
    await clearTasks(store);
    const ids: string[] = [];
    for (let partner = 1; partner <= 11; partner++) {
      const own = { partner_org_id: partner } satisfies Columns<typeof Slots>;
      await makeSlots(store, 1, String(partner));
      await changeRow(store, Slots, own, { taken_at: `2026-01-${30 - partner}`, task_ids: '["1"]' });
      ids.push(
        await makeTask(store, `of ${partner}`, {
          ...own,
          status: TaskStatus.SUCCESS,
          due_in_s: -100 * partner,
        }),
      );
    }
    const page = { skip: 0, limit: 20 };
    expect(await listTaskIdsInState(store, 'bill-station', 'succeeded', page)).to.deep.equal(
      ids.slice(0, 10),
    );
    expect(await listTaskIdsInState(store, 'bill-station', 'running', page), 'in free slots').to.deep.equal(
      [],
    );
    expect(await countStage()).to.include({ running: 0 });
  });

  // A lane is the work of one partner at one stage. Each case changes a free slot and a due task, and expects the
  // number of running tasks, whether the lane waits, and the number of due tasks.
  describe('each condition of a lane', () => {
    it('CON-62 a lane waits for its own due tasks, and only held slots run tasks', async () => {
      const future = { next_execute_time: '2999-01-01' } satisfies Columns<typeof Tasks>;
      await expectCases(
        testStore.store,
        { slot: { task_ids: '["8", "9"]' }, task: {} },
        async (db) => {
          const lanes = await listLaneLoads(db);
          return [lanes[0]!.running, lanes[0]!.waitingS !== null, ...(await countDueTasks(db, lanes))];
        },
        [
          // The held slot names two running tasks. The list creates two other tasks, of which only T2 is due.
          [{ slot: { holder: 'worker' }, task: [future, { id: 2, task_code: 'T2' }] }, [2, true, 1]],
          ...[future, OTHER.partner, { stage: 'income-diff' }, { status: TaskStatus.SUCCESS }].map(
            (columns): RowCase => [{ task: columns }, [0, false, 0]],
          ),
        ],
      );
    });
  });
});
