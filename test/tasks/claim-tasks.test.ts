/**
 * Which tasks a slot claims, in which order and how many, and what a claim writes (ENG-8).
 *
 * Before each test, worker-a takes slot 1 of partner 7 at `bill-station`, with a lease of 30 seconds; `claim` claims
 * for this slot. Slot 2 is free for tests of whole turns, in which `toy.calls` has the task codes of each batch. By
 * default a task is PENDING, due, of partner 7, and has eight attempts. `makeTasks` makes tasks due in the given order.
 * `makeTaskVariants` creates one task for each key, with the common columns and its own; `EACH_STATUS` gives one for
 * each status, named after it.
 *
 * The limit of a claim counts usual stations of 12 bills, so a limit of 50 has room for 600 bills. Smaller tasks are
 * added while there is room. A task without row numbers counts as a usual one.
 */

import { expect } from 'chai';
import { routeOf } from '../../queues/route.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sameText } from '../../src/domain/text.ts';
import { type Claim, claimTasks } from '../../src/engine/claim-tasks.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { AS, type Statement, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { lockDueTasks, markRunning, postponeUnclaimed } from '../../src/store/tasks/running-tasks.ts';
import type { SlotRight } from '../../src/store/tasks/slots.ts';
import type { TestStore } from '../support/database/database.ts';
import { Partners, Slots, Tasks } from '../support/database/tables.ts';
import {
  clearTasks,
  dueInMs,
  holdRows,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  PARTNER,
  readSlot,
  readTask,
  STAGE,
  slotOf,
  type TaskColumns,
  type TestEngine,
} from '../support/engine/engine.ts';
import { setStagePaused } from '../support/engine/stage-pauses.ts';
import {
  codesOf,
  columnsWrittenBy,
  EACH_STATUS,
  makeTaskVariants,
  NOW,
} from '../support/engine/task-writes.ts';
import { changeTasks, countTasks, lockStatement } from '../support/engine/tasks.ts';
import { acceptWrites, refuseWrites, UNKNOWN_REFUSAL } from '../support/faults/refused-writes.ts';
import { ScriptedStore } from '../support/faults/scripted-store.ts';
import { type Columns, makePartner } from '../support/rows/factory.ts';

describe('tasks: claiming', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  let made: TestEngine;
  let right: SlotRight;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await clearTasks(store, 'stage_control', 'partner');
    await makeSlots(store, 2);
    made = makeEngine(store);
    right = (await takeSlot(made.engine, slotOf()))!.right;
  });

  const claim = (limit = 50): Promise<Claim> =>
    store.transaction('test', (tx) => claimTasks(made.engine, tx, right, limit));
  const codes = (claimed: Claim) => codesOf(claimed.tasks);

  it('ENG-8 tasks are claimed by due time, then by number of failures, then by id', async () => {
    const due = { next_execute_time: '2026-01-01 00:00:00.000' } satisfies Columns<typeof Tasks>;
    await makeTask(store, 'failed twice', { ...due, retry_count: 2, status: TaskStatus.FAILED });
    await makeTask(store, 'never failed, later id', due);
    await makeTask(store, 'later due', { next_execute_time: '2026-01-01 00:00:00.001' });
    await makeTask(store, 'never failed, latest id', due);
    await makeTask(store, 'due first', {
      next_execute_time: '2025-12-31 23:59:59.999',
      retry_count: 7,
      status: TaskStatus.FAILED,
    });
    expect(codes(await claim())).to.deep.equal([
      'due first',
      'never failed, later id',
      'never failed, latest id',
      'failed twice',
      'later due',
    ]);
  });

  it('ENG-8 ENG-1 a claim writes attempt, slot, fence and worker, clears the error, names the batch and extends the lease', async () => {
    const id = await makeTask(store, 'a', {
      status: TaskStatus.FAILED,
      retry_count: 1,
      running_attempt: 4,
      error_code: 'X',
      error_message: 'what went wrong',
      slot_no: 9,
      slot_fence: '1',
      worker: 'worker-before',
      busy_since: '2026-01-01',
    });
    // Only 10 seconds of the lease are left, so more than 15 afterwards prove the extension.
    await store.change(sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = ${Slots.leaseEnd} - INTERVAL 20 SECOND`);
    await changeTasks(store, {}, { updateTime: '2026-01-01' });
    const { tasks } = await claim();
    expect(await countTasks(store, { updateTime: sql`> NOW(3) - INTERVAL 1 MINUTE` }), 'touched').to.equal(1);
    expect(tasks[0]).to.include({
      id,
      status: TaskStatus.RUNNING,
      runningAttempt: 5,
      slotNo: 1,
      errorMessage: null,
    });
    expect(await readTask(store, 'a')).to.include({
      status: TaskStatus.RUNNING,
      runningAttempt: 5,
      retryCount: 1,
      slotNo: 1,
      slotFence: right.fence,
      worker: 'worker-a',
      errorCode: null,
      errorMessage: null,
      claimable: null,
    });
    const slot = await readSlot(store, slotOf());
    expect(slot?.taskIds).to.deep.equal([id]);
    expect(slot?.leaseMs).to.be.above(15_000);
  });

  it('ENG-8 a task is not claimed if it is not due, stopped, ended, without attempts, or of another partner or stage', async () => {
    await makeTask(store, 'due in a minute', { due_in_s: 60 });
    await makeTask(store, 'stopped', { activation: Activation.STOPPED });
    await makeTask(store, 'ended', { status: TaskStatus.SUCCESS });
    await makeTask(store, 'used up', { status: TaskStatus.FAILED, retry_count: 8 });
    await makeTask(store, 'of another partner', { partner_org_id: '8' });
    await makeTask(store, 'of another stage', { stage: 'bill-snapshot' });
    expect(await claim()).to.deep.equal({ tasks: [], moreMayBeDue: false });
    expect((await readSlot(store, slotOf()))?.taskIds).to.deep.equal([]);
  });

  describe('rows that the database refuses to update', () => {
    /** @param condition SQL on the new values of the row */
    const refuse = (condition: Statement) =>
      refuseWrites(store, Tasks, {
        ...UNKNOWN_REFUSAL,
        events: ['UPDATE'],
        when: condition,
        message: 'not this one',
      });
    afterEach(() => acceptWrites(store));
    const warnings = () => made.observed.of('warn').map(([where]) => where);

    it('LCK-25 ENG-8 such tasks are postponed and reported, and the rest of the batch is claimed without them', async () => {
      await makeTasks(store, ['a', 'b', 'c', 'd']);
      await refuse(sql`NEW.${Tasks.status} = ${TaskStatus.RUNNING} AND NEW.${Tasks.taskCode} IN ('a', 'c')`);
      expect(codes(await claim())).to.deep.equal(['b', 'd']);
      expect(warnings()).to.deep.equal(['claiming a', 'claiming c']);
      for (const code of ['a', 'c'])
        expect(await readTask(store, code)).to.include({
          status: TaskStatus.PENDING,
          retryCount: 0,
          runningAttempt: 0,
          errorCode: 'NOT_CLAIMED',
          errorMessage: 'It could not be claimed: not this one',
        });
      // The task waits for the stage's longest retry delay.
      expect(await dueInMs(store, 'a')).to.be.above(60_000);
      expect((await readSlot(store, slotOf()))?.taskIds).to.have.length(2);
    });

    it('LCK-25 ENG-8 if they cannot even be postponed, they are skipped, and the tasks after them are still claimed', async () => {
      await makeTasks(store, ['a', 'b', 'c']);
      await refuse(sql`NEW.${Tasks.taskCode} IN ('a', 'b')`);
      expect(codes(await claim(1))).to.deep.equal(['c']);
      expect(await readTask(store, 'a')).to.include({ status: TaskStatus.PENDING, errorCode: null });
    });

    // A claim gives up when more than 10 tasks cannot be claimed.
    it('LCK-25 ENG-8 if there are many, the cause is not the tasks: nothing is claimed, and the error is reported', async () => {
      await makeTasks(
        store,
        Array.from({ length: 20 }, (_, index) => `t${index}`),
      );
      await refuse(sql`NEW.${Tasks.status} = ${TaskStatus.RUNNING}`);
      const error = await claim().then(
        () => null,
        (thrown: Error) => thrown,
      );
      expect(error?.message).to.contain('not this one');
      expect(await readTask(store, 't0')).to.include({ status: TaskStatus.PENDING, errorCode: null });
    });
  });

  it('ENG-8 rows that another session has locked are skipped without waiting', async () => {
    await makeTasks(store, ['a', 'b', 'c']);
    const held = await holdRows(other, lockStatement({ taskCode: 'b' }));
    expect(codes(await claim())).to.deep.equal(['a', 'c']);
    await held.release();
  });

  for (const own of [[], ['own']])
    it(`ENG-8 an open claim of ${own.length} tasks hides no task of the next partner`, async () => {
      for (const code of own) await makeTask(store, code);
      await makeTask(store, 'next partner', { partner_org_id: '8' });
      await store.transaction('test', async (tx) => {
        expect(codes(await claimTasks(made.engine, tx, right, 50))).to.deep.equal(own);
        const due = await lockDueTasks(other, { stage: STAGE, partnerOrgId: '8', limit: 50 });
        expect(codesOf(due)).to.deep.equal(['next partner']);
      });
    });

  it('ENG-8 if two slots claim at the same time, each task is claimed exactly once', async () => {
    await makeTasks(
      store,
      Array.from({ length: 60 }, (_, index) => `t${index}`),
    );
    const second = makeEngine(other, { worker: 'worker-b' });
    const [taken, ...claims] = await Promise.all([
      takeSlot(second.engine, slotOf(2)),
      claim(),
      claim(),
      claim(),
    ]);
    // A claim skips rows that another one has locked. The last claim takes any that were left for this reason.
    const all = [...claims, taken!.claim, await claim()].flatMap(codes);
    expect(new Set(all).size).to.equal(all.length);
    expect(all).to.have.length(60);
  });

  it('ENG-8 a claim reports whether it was full, because there may be more due tasks', async () => {
    await makeTasks(store, ['a', 'b', 'c']);
    const first = await claim(2);
    const second = await claim(2);
    expect([codes(first), first.moreMayBeDue]).to.deep.equal([['a', 'b'], true]);
    expect([codes(second), second.moreMayBeDue]).to.deep.equal([['c'], false]);
  });

  it('ENG-8 stations with few bills are claimed in larger batches, up to the work of fifty usual ones and at most 200', async () => {
    const bills = (count: number) =>
      ({ task_data: JSON.stringify({ firstRowNo: 1, lastRowNo: count }) }) satisfies Columns<typeof Tasks>;
    const named = (what: string, count: number) => Array.from({ length: count }, (_, at) => `${what}-${at}`);
    await makeTasks(store, named('month-end', 400), bills(1));
    await makeTasks(store, named('year', 60), { ...bills(12), next_execute_time: '2026-01-01 00:00:00.000' });
    const claims = [await claim(), await claim(), await claim(), await claim()];
    const sizes = claims.map(({ tasks, moreMayBeDue }) => [
      tasks.filter((task) => task.taskCode.startsWith('year')).length,
      tasks.filter((task) => task.taskCode.startsWith('month-end')).length,
      moreMayBeDue,
    ]);
    // The "year" tasks are due first. The second claim begins with 10 × 12 + 40 × 1 = 160 bills in 50 tasks. At this
    // average, 137 more tasks fit into the remaining 440 bills: 40 + 137 = 177.
    expect(sizes).to.deep.equal([
      [50, 0, true],
      [10, 177, true],
      [0, 200, true],
      [0, 23, false],
    ]);
  });

  it('ENG-8 a larger batch has no more than 600 bills', async () => {
    const bills = (count: number) => JSON.stringify({ firstRowNo: 11, lastRowNo: 10 + count });
    await makeTasks(
      store,
      Array.from({ length: 50 }, (_, at) => `small ${at}`),
      { task_data: bills(1) },
    );
    await makeTask(store, 'fills the batch', { task_data: bills(550) });
    await makeTask(store, 'one too many', { task_data: bills(1) });
    const claimed = await claim();
    expect([codes(claimed).slice(50), claimed.moreMayBeDue]).to.deep.equal([['fills the batch'], true]);
  });

  it('ENG-8 one commit finishes a batch and claims the next one', async () => {
    await makeTasks(
      store,
      Array.from({ length: 120 }, (_, index) => `t${index}`),
    );
    const counting = new ScriptedStore(other.orm);
    const { engine, toy } = makeEngine(counting, { worker: 'worker-b' });
    expect(await takeTurn(engine, toy, slotOf(2), { contended: false })).to.equal('IDLE');
    expect(toy.calls.map((call) => call.length)).to.deep.equal([50, 50, 20]);
    expect(counting.transactions, 'taking with the first claim, three batches, giving back').to.equal(5);
    expect(await countTasks(store, { status: TaskStatus.SUCCESS })).to.equal(120);
  });

  it('ENG-8 a claim only locks the rows that it takes, however many are waiting', async () => {
    await makeTasks(
      store,
      Array.from({ length: 30 }, (_, index) => `mine ${index}`),
    );
    await makeTasks(
      store,
      Array.from({ length: 200 }, (_, index) => `later ${index}`),
      { due_in_s: 600 },
    );
    await store.transaction('test', async (tx) => {
      await claimTasks(made.engine, tx, right, 5);
      const row = await tx.one(
        sql`SELECT trx_rows_locked ${AS.text('locked')} FROM information_schema.innodb_trx
             WHERE trx_mysql_thread_id = CONNECTION_ID()`,
      );
      // InnoDB also counts index entries, so five tasks are more than five locked rows.
      expect(Number(row.locked)).to.be.below(30);
    });
  });

  it('ENG-14 ENG-8 no task of a paused stage is claimed; the pause is stored in the database', async () => {
    await makeTask(store, 'a');
    await setStagePaused(other, STAGE, true, 'ops');
    expect(codes(await claim())).to.deep.equal([]);
    await setStagePaused(other, STAGE, false, 'ops');
    expect(codes(await claim())).to.deep.equal(['a']);
  });

  it('ENG-14 ENG-8 a pause of another stage has no effect', async () => {
    await makeTask(store, 'a');
    await setStagePaused(other, 'income-diff', true, 'ops');
    expect(codes(await claim())).to.deep.equal(['a']);
  });

  it('ENG-14 ENG-8 no task of a paused partner is claimed, and the work of other partners continues', async () => {
    await makePartner(store, { partner_org_id: PARTNER, paused: 1 });
    await makePartner(store, { partner_org_id: '8' });
    await makeSlots(store, 1, '8');
    await makeTask(store, 'of the paused one');
    await makeTask(store, 'of the other', { partner_org_id: '8' });
    expect(codes(await claim())).to.deep.equal([]);
    expect(codes((await takeSlot(made.engine, slotOf(1, '8')))!.claim)).to.deep.equal(['of the other']);
    await store.change(
      sql`UPDATE ${Partners} SET ${Partners.paused} = 0 WHERE ${Partners.partnerOrgId} = ${PARTNER}`,
    );
    expect(codes(await claim())).to.deep.equal(['of the paused one']);
  });

  it('ENG-14 a pause takes effect within a turn: current work is finished, and nothing new begins', async () => {
    await makeTasks(
      store,
      Array.from({ length: 60 }, (_, index) => `t${String(index).padStart(2, '0')}`),
    );
    const { engine, toy } = makeEngine(other, { worker: 'worker-b' });
    toy.script('t10', async () => {
      await setStagePaused(store, STAGE, true, 'ops');
    });
    expect(await takeTurn(engine, toy, slotOf(2), { contended: false })).to.equal('IDLE');
    expect(toy.calls.map((call) => call.length)).to.deep.equal([50]);
  });

  it('ENG-14 a pause stops a task with many steps before its next step, and does not count as a failure', async () => {
    await makePartner(store, { partner_org_id: PARTNER });
    await makeTask(store, 'steps');
    await makeTask(store, 'behind it');
    const { engine, toy } = makeEngine(other, { worker: 'worker-b' });
    toy.script('steps', async () => {
      await store.change(
        sql`UPDATE ${Partners} SET ${Partners.paused} = 1 WHERE ${Partners.partnerOrgId} = ${PARTNER}`,
      );
      return { kind: 'continues' };
    });
    expect(await takeTurn(engine, toy, slotOf(2), { contended: false })).to.equal('IDLE');
    expect(toy.calls).to.have.length(1);
    expect(await readTask(store, 'steps')).to.include({
      status: TaskStatus.PENDING,
      retryCount: 0,
      crashCount: 0,
    });
    expect((await readSlot(store, slotOf(2)))!.holder).to.equal(null);
  });

  it('ENG-11 tasks that were in one crash are claimed together, without other tasks', async () => {
    await makeTasks(store, ['x', 'y'], { crash_count: 1, due_in_s: -9_000 });
    await makeTasks(store, ['a', 'b']);
    const first = await claim();
    expect([codes(first), first.moreMayBeDue]).to.deep.equal([['x', 'y'], true]);
    expect(codes(await claim())).to.deep.equal(['a', 'b']);
  });

  it('ENG-11 a task that was in two crashes is claimed alone', async () => {
    await makeTask(store, 'a', { due_in_s: -90 });
    await makeTask(store, 'suspect 1', { due_in_s: -80, crash_count: 2 });
    await makeTask(store, 'suspect 2', { due_in_s: -70, crash_count: 2 });
    await makeTask(store, 'b', { due_in_s: -60 });
    const batches: string[][] = [];
    for (let index = 0; index < 5; index++) batches.push(codes(await claim()));
    expect(batches).to.deep.equal([['a'], ['suspect 1'], ['suspect 2'], ['b'], []]);
  });

  // `columnsWrittenBy` runs a write on one task and returns only the columns that changed, with times as milliseconds
  // after the write (`NOW` is 0). Unless its last argument says otherwise, the task is RUNNING in attempt 4 (slot 1,
  // fence 5), with 2 failures, 1 crash, 3 claims without progress, a manual request, an error, and waits since 2020.
  it('ENG-1 ENG-8 a claim keeps the progress, waits, failures and crashes of a task', async () => {
    expect(
      await columnsWrittenBy(
        store,
        ({ id }) => markRunning(store, [id], { slotNo: 2, fence: '9', worker: 'next' }),
        { status: TaskStatus.FAILED },
      ),
    ).to.deep.equal({
      status: TaskStatus.RUNNING,
      runningAttempt: 5,
      claimsWithoutProgress: 4,
      slotNo: 2,
      slotFence: '9',
      worker: 'next',
      errorCode: null,
      errorMessage: null,
      startedTime: NOW,
    });
  });

  it('ENG-8 LCK-25 a task that cannot be claimed only gets a reason and a later due time', async () => {
    expect(
      await columnsWrittenBy(
        store,
        ({ id }) =>
          postponeUnclaimed(store, id, {
            dueInMs: 7_000,
            error: { code: 'NOT_CLAIMED', text: sameText('m'.repeat(1_001)) },
          }),
        { status: TaskStatus.FAILED },
      ),
    ).to.deep.equal({ errorCode: 'NOT_CLAIMED', errorMessage: 'm'.repeat(1_000), nextExecuteTime: 7_000 });
  });

  it('ENG-8 ENG-14 ENG-20 of the tasks that a transaction has requested, it claims the due and the renewed ones, unless they are stopped', async () => {
    // A renewed task counts as due although its row still says SUCCESS.
    const renewed = await makeTaskVariants(
      store,
      { status: TaskStatus.SUCCESS },
      {
        renewed: {},
        'renewed, stopped': { activation: Activation.STOPPED },
        'renewed, deleted': { del_flag: 1 },
        'renewed, other partner': { partner_org_id: '8' },
      },
    );
    const others = await makeTaskVariants(
      store,
      {},
      {
        ...EACH_STATUS,
        later: { due_in_s: 600 },
        stopped: { activation: Activation.STOPPED },
        'used up': { retry_count: 8 },
        'other partner': { partner_org_id: '8' },
        'other stage': { stage: 'bill-snapshot' },
      },
    );
    await makeTask(store, 'not requested');
    const among = { ids: [...renewed, ...others], renewed };
    expect(codesOf(await lockDueTasks(store, { ...slotOf(), limit: 50, among }))).to.deep.equal([
      'renewed',
      'PENDING',
      'FAILED',
    ]);
  });

  it('ENG-8 the size of a station task includes its first and last bill, and is 12 if its data is unreadable', () => {
    const data = [
      { firstRowNo: 5, lastRowNo: 5 },
      { firstRowNo: 5, lastRowNo: 7 },
      { firstRowNo: 5, lastRowNo: 4 },
      {},
      null,
    ];
    expect(data.map(routeOf(STAGE).smallTasks!.sizeOf)).to.deep.equal([1, 3, 12, 12, 12]);
  });

  for (const [bills, claimed, moreMayBeDue] of [
    [10, ['first', 'second'], false],
    [11, ['first'], true],
  ] as const)
    it(`ENG-8 after 2 bills, a task with ${bills} bills ${moreMayBeDue ? 'is left for the next batch' : 'still fits'} if there is room for 12`, async () => {
      const sized = (lastRowNo: number) =>
        ({ task_data: JSON.stringify({ firstRowNo: 1, lastRowNo }) }) satisfies TaskColumns;
      await makeTaskVariants(store, {}, { first: sized(2), second: sized(bills) });
      const batch = await claim(1);
      expect([codes(batch), batch.moreMayBeDue]).to.deep.equal([claimed, moreMayBeDue]);
    });
});
