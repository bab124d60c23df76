/**
 * Real worker processes are killed or frozen in the middle of a transaction, and another worker takes over their slot
 * (ENG-9, ENG-11, ENG-12).
 *
 * `start` runs a child process that takes one turn with a toy stage, which writes one row (the "effect") for each task.
 * In a child, the task data `{"do": "kill"}` kills the process, and `{"do": "wait"}` reports "work" and waits for
 * `child.resume()`. Workers in the test's own process ignore this data. A turn that has lost its slot ends as FENCED.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeSlot } from '../../src/engine/take-slot.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { row, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Slots } from '../support/database/tables.ts';
import { type Child, type ChildOptions, startChild } from '../support/engine/child.ts';
import {
  clearTasks,
  endLease,
  eventually,
  makeEngine,
  makeSlots,
  makeTask,
  makeTasks,
  openToyStore,
  readSlot,
  readTask,
  slotOf,
} from '../support/engine/engine.ts';
import { lockStatement } from '../support/engine/tasks.ts';
import { effectKeys, listEffects } from '../support/engine/toy-handler.ts';

describe('tasks: killed and frozen processes', () => {
  let testStore: TestStore;
  let store: Store;
  const children: Child[] = [];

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
    for (const child of children.splice(0)) {
      child.process.kill('SIGKILL');
      await child.ended();
    }
  });

  const start = (order: Partial<ChildOptions> = {}) => {
    const child = startChild({
      databaseUrl: testStore.databaseUrl,
      worker: `child-${children.length + 1}`,
      slot: slotOf(),
      ...order,
    });
    children.push(child);
    return child;
  };

  it('ENG-11 a task that crashes its process three times ends as FAILED with CRASHED; the other tasks succeed, each once', async () => {
    const neighbours = Array.from({ length: 20 }, (_, index) => `n${String(index).padStart(2, '0')}`);
    // Ten tasks are due before the killer (by default, about an hour ago), and ten after it.
    await makeTasks(store, neighbours.slice(0, 10));
    await makeTask(store, 'killer', { task_data: '{"do": "kill"}', due_in_s: -600 });
    await makeTasks(store, neighbours.slice(10), { due_in_s: -300 });

    const deaths: unknown[] = [];
    for (let child = 1; child <= 3; child++) {
      deaths.push(await start().ended());
      expect(await readSlot(store, slotOf()), 'still held by the killed process').to.include({
        holder: `child-${child}`,
      });
      // SKIP LOCKED finds the row only when the transaction of the killed process no longer locks it.
      await eventually('the database has noticed the death', async () => {
        const lost = await store.maybeOne(
          sql`${lockStatement({ taskCode: 'killer', status: TaskStatus.RUNNING })} SKIP LOCKED`,
        );
        return lost !== null;
      });
      await endLease(store, slotOf());
    }
    const last = makeEngine(store, { worker: 'survivor' });
    expect(await takeTurn(last.engine, last.toy, slotOf(), { contended: false })).to.equal('IDLE');

    expect(deaths).to.deep.equal(['SIGKILL', 'SIGKILL', 'SIGKILL']);
    expect(await readTask(store, 'killer')).to.include({
      status: TaskStatus.FAILED,
      errorCode: 'CRASHED',
      crashCount: 3,
      runningAttempt: 3,
      claimable: null,
    });
    expect(last.toy.statusChanges).to.deep.equal(['killer FAILED CRASHED']);
    expect((await effectKeys(store)).toSorted()).to.deep.equal(neighbours);
    for (const code of neighbours)
      expect(await readTask(store, code)).to.include({ status: TaskStatus.SUCCESS, retryCount: 0 });
    // The other tasks shared a batch with the crashing one twice, and then ran alone.
    expect(
      Math.max(
        ...(await Promise.all(neighbours.map(async (code) => (await readTask(store, code)).runningAttempt))),
      ),
    ).to.equal(3);
  });

  it('ENG-11 the third crash fails no task in another slot of the same process', async () => {
    await clearTasks(store);
    await makeSlots(store, 4);
    const slots = [1, 2, 3, 4].map((slotNo) => slotOf(slotNo));
    const neighbours = Array.from({ length: 40 }, (_, index) => `n${index}`);
    await makeTasks(store, neighbours.slice(0, 20), { crash_count: 2 });
    await makeTask(store, 'killer', { crash_count: 2, task_data: '{"do": "kill"}', due_in_s: -600 });
    await makeTasks(store, neighbours.slice(20), { crash_count: 2, due_in_s: -300 });
    expect(await start({ otherSlots: slots.slice(1) }).ended()).to.equal('SIGKILL');

    const last = makeEngine(store, { worker: 'survivor' });
    for (const slot of slots) {
      if ((await readSlot(store, slot))?.holder !== null) await endLease(store, slot);
      await takeTurn(last.engine, last.toy, slot, { contended: false });
    }
    expect(last.toy.statusChanges).to.deep.equal(['killer FAILED CRASHED']);
    expect(await effectKeys(store)).to.have.members(neighbours);
  });

  it('ENG-12 the locks of a frozen process end when its session was silent for too long, and it writes nothing when it continues', async () => {
    await makeTask(store, 'frozen', { task_data: '{"do": "wait"}' });
    await makeTask(store, 'neighbour');
    const child = start({ waitTimeoutS: 2, slotLeaseMs: 3_000 });
    await child.reported('work');
    child.process.kill('SIGSTOP');
    const taker = makeEngine(store, { worker: 'taker' });
    expect(await takeSlot(taker.engine, slotOf()), 'the frozen process still locks the slot').to.equal(null);

    await eventually('the server has ended the silent session, and the slot can be taken', async () => {
      const outcome = await takeTurn(taker.engine, taker.toy, slotOf(), { contended: false });
      return outcome === 'NOT_TAKEN' ? null : outcome;
    });
    expect(await readTask(store, 'frozen')).to.include({
      status: TaskStatus.SUCCESS,
      worker: 'taker',
      runningAttempt: 2,
    });

    child.process.kill('SIGCONT');
    child.resume();
    const { outcome } = await child.reported('end');
    expect(outcome).to.equal('FENCED');
    expect(
      (await listEffects(store)).map(({ effectKey, worker }) => [effectKey, worker]),
    ).to.have.deep.members([
      ['frozen', 'taker'],
      ['neighbour', 'taker'],
    ]);
    expect(await readSlot(store, slotOf())).to.include({ holder: null });
  });

  it('ENG-9 if a frozen process has lost its session and was replaced, it writes nothing when it continues', async () => {
    await makeTask(store, 'first', { task_data: '{"do": "wait"}' });
    const child = start();
    await child.reported('work');
    // While the process is frozen, its session is ended, as by a network failure, and another worker takes its slot.
    child.process.kill('SIGSTOP');
    const sessions = await store.many(
      row<{ id: string }>(
        sql`SELECT p.id FROM information_schema.processlist p
              JOIN information_schema.innodb_trx t ON t.trx_mysql_thread_id = p.id
             WHERE p.db = DATABASE() AND p.id <> CONNECTION_ID()`,
      ),
    );
    for (const { id } of sessions) await store.change(plain(`KILL ${id}`));
    await eventually('its rows are free', async () => {
      return (
        (await store.maybeOne(sql`SELECT ${Slots.slotNo} FROM ${Slots} FOR UPDATE SKIP LOCKED`)) !== null
      );
    });
    await endLease(store, slotOf());
    const taker = makeEngine(store, { worker: 'taker' });
    expect(await takeTurn(taker.engine, taker.toy, slotOf(), { contended: false })).to.equal('IDLE');
    child.process.kill('SIGCONT');
    child.resume();
    expect((await child.reported('end')).outcome).to.equal('FENCED');
    expect((await listEffects(store)).map((effect) => effect.worker)).to.deep.equal(['taker']);
    expect(await readTask(store, 'first')).to.include({ status: TaskStatus.SUCCESS, retryCount: 0 });
  });
});
