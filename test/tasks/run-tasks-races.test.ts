/**
 * A manual run decides on the state that a task has under its row lock, not on the state in which it was selected
 * (ENG-4). A task has eight attempts. No worker runs here; `toy.statusChanges` shows whether the stage was told to
 * reopen the work of a task.
 */

import { expect } from 'chai';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { runTasks } from '../../src/engine/run-tasks.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import type { TestStore } from '../support/database/database.ts';
import { Slots, Tasks } from '../support/database/tables.ts';
import {
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  readTask,
  STAGE,
  type TestEngine,
  untilWaiting,
} from '../support/engine/engine.ts';
import { changeTasks, lockStatement, type TaskChanges } from '../support/engine/tasks.ts';

describe('tasks: a manual run while another person changes the task', () => {
  let testStore: TestStore;
  let store: Store;
  let other: Store;
  let made: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    store = testStore.store;
    other = await testStore.openAnother();
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    for (const table of [Slots, Tasks]) await store.change(sql`DELETE FROM ${table}`);
    await makeSlots(store, 1);
    made = makeEngine(store);
  });

  /** Applies the change after a manual run has selected the task, while the run waits for its row lock. */
  async function runWhile(taskCode: string, change: TaskChanges) {
    let running: ReturnType<typeof runTasks> | null = null;
    await other.transaction('test', async (tx) => {
      await tx.many(lockStatement({ taskCode }));
      // The run waits 300 ms for the task to end, and then reports it as STILL_WAITING.
      running = runTasks(made.engine, { stage: STAGE, taskCodes: [taskCode], businessKeys: null }, 300);
      await untilWaiting(store);
      expect(await changeTasks(tx, { taskCode }, change)).to.equal(1);
    });
    return running!;
  }

  it('ENG-4 ENG-14 a stopped task keeps its result, because its reopened work would never run', async () => {
    await makeTask(store, 'stopped', { status: TaskStatus.FAILED, retry_count: 8 });
    const result = await runWhile('stopped', { activation: Activation.STOPPED });
    expect(made.toy.statusChanges).to.deep.equal([]);
    expect(await readTask(store, 'stopped')).to.include({ activation: Activation.STOPPED, manuallyDue: 0 });
    expect(result.items[0]).to.include({ outcome: 'STILL_WAITING' });
  });

  it('ENG-4 COV-4 for a permanently failed task, the work that ended with it is reopened', async () => {
    await makeTask(store, 'used up', { status: TaskStatus.FAILED, retry_count: 7 });
    await runWhile('used up', { retryCount: 8 });
    expect(made.toy.statusChanges).to.deep.equal(['used up REOPENED MANUAL_RUN']);
    expect(await readTask(store, 'used up')).to.include({ manuallyDue: 1, claimable: 1 });
  });
});
