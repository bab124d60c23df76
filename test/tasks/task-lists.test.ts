/**
 * The list of tasks, newest first, and the answer for one task. No worker runs. The second argument of `makeTask` is
 * the task's code. By default, a task is due, belongs to partner 7 at `bill-station`, and has eight attempts.
 */
import { expect } from 'chai';
import { routeOf } from '../../queues/route.ts';
import { Activation, TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { sql } from '../../src/store/statement.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { Outcomes, Slots, StopRequests, Tasks } from '../support/database/tables.ts';
import { makeEngine, makeTask, makeTasks, openToyStore } from '../support/engine/engine.ts';
import { changeTasks } from '../support/engine/tasks.ts';
import { insertRow } from '../support/rows/factory.ts';

describe('control: finding tasks', () => {
  let testStore: TestStore;
  let plane: ControlPlane;

  before(async () => {
    testStore = await openToyStore();
    plane = await startControlPlane({ engine: makeEngine(testStore.store).engine });
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    for (const table of [Tasks, Slots, Outcomes, StopRequests])
      await testStore.store.change(sql`DELETE FROM ${table}`);
  });

  const codesOf = async (query: string) => {
    const { status, body } = await plane.ask('GET', `/tasks?${query}`);
    expect(status, JSON.stringify(body)).to.equal(200);
    return body.items.map((task: { taskCode: string }) => task.taskCode);
  };

  it('CON-4 ENG-1 ids are strings, states are names, and times are in ISO 8601', async () => {
    const id = await makeTask(testStore.store, 'one', {
      status: TaskStatus.FAILED,
      push_id: '18446744073709551615',
    });
    const { body } = await plane.ask('GET', '/tasks');
    expect(body.nextCursor).to.equal(null);
    expect(body.items).to.have.length(1);
    expect(body.items[0]).to.include({
      id,
      taskCode: 'one',
      taskType: 'TOY',
      stage: 'bill-station',
      status: 'FAILED',
      activation: 'ACTIVE',
      partnerOrgId: '7',
      pushId: '18446744073709551615',
      startedTime: null,
      slotFence: null,
    });
    expect(body.items[0]!.createTime).to.match(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
    expect(body.items[0]).not.to.have.any.keys('taskData', 'result');
  });

  it('ENG-1 each column of a task is shown as its own field, in the list and alone', async () => {
    const values = {
      retryCount: 1,
      maxRetryCount: 2,
      crashCount: 3,
      runningAttempt: 4,
      requestGeneration: 5,
      slotNo: 6,
      slotFence: '9',
      worker: 'w',
      errorCode: 'X',
      errorMessage: 'y',
      finalResult: 'RUNNING',
      businessKey: 'key',
    };
    const names = ['nextExecuteTime', 'busySince', 'startedTime', 'finishedTime', 'createTime', 'updateTime'];
    const days = (time: string) =>
      Object.fromEntries(names.map((name, at) => [name, `2026-01-0${at + 1}${time}`]));
    const id = await makeTask(testStore.store, 'one', { activation: Activation.STOPPED, manually_due: 1 });
    await changeTasks(testStore.store, { id }, { ...values, ...days('') });
    const expected = {
      ...values,
      ...days('T00:00:00.000Z'),
      activation: 'STOPPED',
      manuallyDue: true,
      canResume: true,
      cannotCancel: null,
    };
    expect((await plane.ask('GET', '/tasks')).body.items[0]).to.include(expected);
    expect((await plane.ask('GET', '/tasks/one')).body).to.include({ ...expected, stopRequested: false });
  });

  it('CON-2 a page has 50 rows, and at most 200 on request', async () => {
    await makeTasks(
      testStore.store,
      Array.from({ length: 201 }, (_, at) => `t${at}`),
    );
    expect(await codesOf('')).to.have.length(50);
    expect(await codesOf('limit=201')).to.have.length(200);
  });

  it('CON-2 tasks are found by each filter, and by several filters together', async () => {
    const { store } = testStore;
    await makeTask(store, 'plain');
    await makeTask(store, 'typed', { task_type: 'OTHER' });
    await makeTask(store, 'of-partner', { partner_org_id: '8' });
    await makeTask(store, 'keyed', { business_key: 'wanted' });
    await makeTask(store, 'staged', { stage: 'bill-snapshot' });
    await makeTask(store, 'pushed', { push_id: '12' });
    await makeTask(store, 'failed-here', { status: TaskStatus.FAILED, partner_org_id: '8' });
    await makeTask(store, 'failed-there', { status: TaskStatus.FAILED, stage: 'bill-snapshot' });
    expect(await codesOf('type=OTHER')).to.deep.equal(['typed']);
    expect(await codesOf('partnerOrgId=8')).to.deep.equal(['failed-here', 'of-partner']);
    expect(await codesOf('code=plain')).to.deep.equal(['plain']);
    expect(await codesOf('businessKey=wanted')).to.deep.equal(['keyed']);
    expect(await codesOf('stage=bill-snapshot')).to.deep.equal(['failed-there', 'staged']);
    expect(await codesOf('pushId=12')).to.deep.equal(['pushed']);
    expect(await codesOf('status=FAILED')).to.deep.equal(['failed-there', 'failed-here']);
    expect(await codesOf('status=FAILED&stage=bill-snapshot')).to.deep.equal(['failed-there']);
    expect(await codesOf('status=FAILED&partnerOrgId=8')).to.deep.equal(['failed-here']);
    expect(await codesOf('code=plain&partnerOrgId=8')).to.deep.equal([]);
    expect(await codesOf('status=SUCCESS')).to.deep.equal([]);
  });

  it('ENG-5 running tasks are found by the slots that hold them', async () => {
    const { store } = testStore;
    const id = await makeTask(store, 'running', { status: TaskStatus.RUNNING });
    const other = await makeTask(store, 'of-another', { status: TaskStatus.RUNNING, partner_org_id: '8' });
    await makeTask(store, 'waiting');
    const slot = { stage: 'bill-station', holder: 'worker-a', slot_no: 1 };
    await insertRow(store, Slots, { ...slot, partner_org_id: '7', task_ids: JSON.stringify([id]) });
    await insertRow(store, Slots, { ...slot, partner_org_id: '8', task_ids: JSON.stringify([other]) });
    expect(await codesOf('status=RUNNING')).to.deep.equal(['of-another', 'running']);
    expect(await codesOf('status=RUNNING&partnerOrgId=7')).to.deep.equal(['running']);
    expect(await codesOf('status=RUNNING&stage=bill-snapshot')).to.deep.equal([]);
  });

  const pagings = ['', 'partnerOrgId=7', 'status=FAILED', 'status=FAILED&stage=bill-station', 'pushId=5'];
  for (const query of pagings) {
    it(`CON-2 pages have no gaps or repetitions, ${query === '' ? 'unfiltered' : `with ${query}`}`, async () => {
      const { store } = testStore;
      const codes = Array.from({ length: 7 }, (_, index) => `task-${index}`);
      for (const [index, code] of codes.entries())
        await makeTask(store, code, {
          status: TaskStatus.FAILED,
          push_id: '5',
          // The tasks are spread over two stages, unless the query asks for one.
          stage: index % 3 === 1 ? 'bill-station' : query.includes('stage=') ? 'bill-station' : 'income-diff',
        });
      const seen: string[] = [];
      let cursor: string | null = null;
      let pages = 0;
      do {
        const at: string = cursor === null ? '' : `&cursor=${cursor}`;
        const { body } = await plane.ask('GET', `/tasks?${query}&limit=3${at}`);
        seen.push(...body.items.map((task: { taskCode: string }) => task.taskCode));
        cursor = body.nextCursor;
        pages += 1;
      } while (cursor !== null && pages < 10);
      expect(seen).to.deep.equal([...codes].reverse());
      expect(pages).to.equal(3);
    });
  }

  it('CON-2 a page of a type has the newest tasks of its stages, failed or not, and reads no old ones', async () => {
    const { store } = testStore;
    const { taskType } = routeOf('account-shard');
    const done = { task_type: taskType, stage: 'account-shard', status: TaskStatus.SUCCESS } as const;
    const old = Array.from({ length: 1_000 }, (_, at) => `old-${at}`);
    await makeTasks(store, old, done);
    await makeTask(store, 'failed', { ...done, status: TaskStatus.FAILED });
    const cursor = await makeTask(store, 'full', { ...done, stage: 'account-full' });
    await makeTask(store, 'of-other-type');
    await makeTask(store, 'waiting', { ...done, status: TaskStatus.PENDING });
    const page = `type=${taskType}&limit=3`;

    const before = await countRowsRead(store);
    expect(await codesOf(page)).to.deep.equal(['waiting', 'full', 'failed']);
    expect(await codesOf(`${page}&cursor=${cursor}`)).to.deep.equal(['failed', 'old-999', 'old-998']);
    expect(await codesOf(`${page}&status=SUCCESS`)).to.deep.equal(['full', 'old-999', 'old-998']);
    expect((await countRowsRead(store)) - before).to.be.below(old.length);
  });

  it('paging continues correctly although new tasks were created in the meantime', async () => {
    await makeTasks(testStore.store, ['a', 'b', 'c']);
    const { body } = await plane.ask('GET', '/tasks?limit=2');
    await makeTasks(testStore.store, ['d', 'e']);
    expect(await codesOf(`limit=2&cursor=${body.nextCursor}`)).to.deep.equal(['a']);
  });

  for (const query of [
    'status=DONE',
    'stage=nowhere',
    'partnerOrgId=x',
    'pushId=99999999999999999999',
    'cursor=abc',
    'limit=0',
    'limit=some',
    'staus=FAILED',
    'code=a&code=b',
  ]) {
    it(`an invalid query is refused: ${query}`, async () => {
      const { status, body } = await plane.ask('GET', `/tasks?${query}`);
      expect(status).to.equal(400);
      expect(body).to.include({ code: 'MALFORMED_QUERY', status: 400 });
    });
  }

  it('ACC-13 CON-4 ENG-1 a task is shown with its data, its result and the results of its accounts', async () => {
    const { store } = testStore;
    const id = await makeTask(store, 'ARF/1 α', {
      stage: 'account-shard',
      task_data: '{"accounts":["1"]}',
      result: '{"cursor":"1"}',
    });
    await insertRow(store, Outcomes, {
      task_id: id,
      platform_station_id: '77',
      running_attempt: 2,
      outcome: 'FAILED',
      scope_count: 3,
      error_code: 'SNAPSHOT_TASK_CANCELLED',
      error_message: 'a person must decide',
    });
    await insertRow(store, StopRequests, { task_id: id, requested_by: 'someone' });
    const { status, body } = await plane.ask('GET', `/tasks/${encodeURIComponent('ARF/1 α')}`);
    expect(status).to.equal(200);
    expect(body).to.deep.include({
      id,
      taskCode: 'ARF/1 α',
      taskData: { accounts: ['1'] },
      result: { cursor: '1' },
      stopRequested: true,
    });
    const outcome = body.accountOutcomes![0]!;
    expect(outcome).to.include({
      platformStationId: '77',
      outcome: 'FAILED',
      errorMessage: 'a person must decide',
    });
    expect(outcome.createTime).to.match(/Z$/);
  });

  it('an unknown task is answered with 404', async () => {
    const { status, body } = await plane.ask('GET', '/tasks/none');
    expect(status).to.equal(404);
    expect(body.code).to.equal('NO_SUCH_TASK');
  });
});
