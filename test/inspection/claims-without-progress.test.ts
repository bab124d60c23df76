/**
 * Claims without progress are counted (INV-1). The end of the task or a recorded step resets the count, and a busy
 * guard is not counted.
 */

import { expect } from 'chai';
import type { Store } from '../../src/store/store.ts';
import {
  finishIfRunning,
  handBackIfRunning,
  markRunning,
  recordProgressIfRunning,
} from '../../src/store/tasks/running-tasks.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Tasks } from '../support/database/tables.ts';
import { getTask } from '../support/engine/tasks.ts';
import { insertNumberedRow } from '../support/rows/factory.ts';

describe('inspection: tasks that are claimed without progress', () => {
  let testStore: TestStore;
  let store: Store;
  let id: string;

  before(async () => {
    testStore = await openTestStore();
    store = testStore.store;
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    id = await insertNumberedRow(store, Tasks, {
      task_type: 'TEST',
      task_code: `TEST:${process.hrtime.bigint()}`,
      business_key: 'key',
      task_data: '{}',
      max_retry_count: 8,
      next_execute_time: '2026-01-01 00:00:00.000',
      stage: 'bill-station',
    });
  });

  let attempt = 0;
  const claim = async () => {
    await markRunning(store, [id], { slotNo: 1, fence: '1', worker: 'me' });
    const row = await getTask(store, { id });
    attempt = row.runningAttempt;
  };
  /** Identifies the task's present attempt, which each write must name. */
  const currentRun = () => ({ id, runningAttempt: attempt });
  const counted = async () => (await getTask(store, { id })).claimsWithoutProgress;

  it('INV-1 each claim after which the task is returned is counted', async () => {
    for (let claims = 1; claims <= 3; claims++) {
      await claim();
      await handBackIfRunning(store, [currentRun()], { dueInMs: 0 });
      expect(await counted()).to.equal(claims);
    }
  });

  it('INV-1 ENG-13 a claim is not counted if the task only found a busy guard', async () => {
    await claim();
    await handBackIfRunning(store, [currentRun()], { dueInMs: 0 });
    for (let claims = 0; claims < 4; claims++) {
      await claim();
      await handBackIfRunning(store, [currentRun()], { dueInMs: 0, busy: true });
    }
    expect(await counted()).to.equal(1);
  });

  it('INV-1 the count is reset by a recorded step and by the end of the task', async () => {
    await claim();
    await claim();
    await recordProgressIfRunning(store, currentRun(), { cursor: '1' });
    expect(await counted()).to.equal(0);
    await claim();
    await finishIfRunning(store, [currentRun()], { finalResult: 'FULL_SUCCESS', result: null });
    expect(await counted()).to.equal(0);
  });
});
