/**
 * Storing a difference request as a task of the stage `income-diff`. The task's code is made from the message's
 * `taskMainId`, which is partly random, so two messages may get the same one. The first test expects an empty table.
 */

import { expect } from 'chai';
import { acceptDifferenceRequest } from '../../src/actions/ledger/accept-difference-request.ts';
import {
  type DifferenceRequest,
  differenceTaskCode,
  newTaskMainId,
} from '../../src/domain/ledger/difference-request.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { listTasks } from '../support/engine/tasks.ts';

describe('actors: a new difference request', () => {
  let testStore: TestStore;
  let store: Store;
  before(async () => {
    testStore = await openTestStore();
    store = testStore.store;
  });
  after(() => testStore.drop());

  const messageFor = (taskMainId: string, stationTaskId: string): DifferenceRequest => ({
    taskMainId,
    parentTraceId: 'trace',
    startTime: '1772323200000',
    recordTimestamp: '1772323200000',
    requestparams: {
      entry: 'PARTNER_BILLS',
      pushId: '1',
      acceptNo: '1',
      stations: [{ stationTaskId, partnerStationNo: `S${stationTaskId}`, batchDeduction: null, bills: [] }],
    },
  });
  const accept = (message: DifferenceRequest) =>
    store.transaction('test', (tx) => acceptDifferenceRequest(tx, '7', message));

  it('DIF-1 ENG-3 if the id of a message is already in use, another one is drawn, and both messages keep their stations', async () => {
    const taskMainId = newTaskMainId(1_772_323_200_000);
    const first = await accept(messageFor(taskMainId, '11'));
    const second = await accept(messageFor(taskMainId, '12'));
    expect(first.taskCode).to.equal(differenceTaskCode(messageFor(taskMainId, '11')));
    expect(second.taskCode).to.not.equal(first.taskCode);
    const tasks = await listTasks<{ requestparams: { stations: { stationTaskId: string }[] } }>(store);
    const rows = tasks.map(({ id, taskCode, businessKey, taskData }) => ({
      id,
      code: taskCode,
      businessKey,
      station: taskData.requestparams.stations[0]?.stationTaskId,
    }));
    expect(rows).to.deep.equal([
      { id: first.id, code: first.taskCode, businessKey: first.taskCode, station: '11' },
      { id: second.id, code: second.taskCode, businessKey: second.taskCode, station: '12' },
    ]);
  });

  it('ENG-2 ENG-7 a new message wakes the difference stage, unless its caller turns this off', async () => {
    const woken: string[] = [];
    store.waker = { wakeStage: (stage, partnerOrgId) => woken.push(`${stage}/${partnerOrgId}`) };
    const message = messageFor(newTaskMainId(1_772_323_200_000), '13');
    await store.transaction('test', (tx) => acceptDifferenceRequest(tx, '7', message, { wake: false }));
    expect(woken).to.deep.equal([]);
    await accept(message);
    expect(woken).to.deep.equal(['income-diff/7']);
  });
});
