/**
 * `POST /tasks/run`, which runs tasks and waits for their results. By default, a task is due, belongs to partner 7 at
 * `bill-station`, and has eight attempts. Its business key is "key of <code>". A toy handler stands in for the real
 * stage. Each wake starts it in this process, and `effectKeys` lists the tasks that it has done.
 */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { Failure, TaskFailure } from '../../src/errors/errors.ts';
import { sql } from '../../src/store/statement.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
  WorkingWake,
} from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, Tasks } from '../support/database/tables.ts';
import {
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  readTask,
  statusOf,
} from '../support/engine/engine.ts';
import { codesOf, makeTaskVariants } from '../support/engine/task-writes.ts';
import { effectKeys } from '../support/engine/toy-handler.ts';

describe('control: running tasks manually', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let wake: WorkingWake;

  before(async () => {
    testStore = await openToyStore();
    await makeSlots(testStore.store);
  });
  after(() => testStore.drop());

  beforeEach(async () => {
    const { store } = testStore;
    for (const table of [Tasks, sql`toy_effect`, Audits]) await store.change(sql`DELETE FROM ${table}`);
    wake = new WorkingWake();
    const { engine, toy } = makeEngine(store, { wake });
    wake.workWith(engine, toy);
    toy.script('breaks', async () => {
      throw new Failure('BROKEN', 'it breaks');
    });
    toy.script('locked', async () => {
      throw new TaskFailure('PAYMENT_LOCKED', { months: '2026-09' });
    });
    plane = await startControlPlane({ engine });
  });
  afterEach(async () => {
    await plane.close();
    await wake.settle();
  });

  const run = (body: unknown) => plane.ask('POST', '/tasks/run', body);
  const nothingRan = async () => {
    expect(await effectKeys(testStore.store)).to.deep.equal([]);
    expect(await listAudit(testStore.store)).to.deep.equal([]);
    expect(wake.woken).to.deep.equal([]);
  };

  it('ENG-22 an error is shown in the language of the request; one of an earlier release keeps its text', async () => {
    const { store } = testStore;
    await makeTask(store, 'locked');
    await makeTask(store, 'done', { status: TaskStatus.SUCCESS });
    await makeTask(store, 'earlier', {
      due_in_s: 3600,
      error_code: 'NO_SUCH_SESSION',
      error_message: 'There is no session 7',
    });
    const inChinese = {
      headers: {
        authorization: `Bearer ${ADMIN_TOKEN}`,
        'content-type': 'application/json',
        'accept-language': 'zh-CN',
      },
    };
    const ran = await plane.ask(
      'POST',
      '/tasks/run',
      { stage: 'bill-station', taskCodes: ['locked', 'done'] },
      inChinese,
    );
    const locked = '付款提交正占用 2026-09，整个电站等待其释放';
    expect(ran.body.items).to.deep.equal([
      { taskCode: 'locked', outcome: 'FAILED', reason: locked },
      { taskCode: 'done', outcome: 'SKIPPED', reason: '任务已成功' },
    ]);
    const shown = async (code: string, init = {}) =>
      (await plane.ask('GET', `/tasks/${code}`, undefined, init)).body.errorMessage;
    expect(await shown('locked', inChinese)).to.equal(locked);
    expect(await shown('locked')).to.match(/^A payment submit has locked 2026-09;/);
    expect(await shown('earlier', inChinese)).to.equal('There is no session 7');
  });

  it('ENG-4 LCK-25 CON-4 all tasks that match a code or a business key run, regardless of due time and retry limit, and each result is reported', async () => {
    const { store } = testStore;
    await makeTask(store, 'later', { due_in_s: 3600 });
    await makeTask(store, 'given-up', { status: TaskStatus.FAILED, retry_count: 8 });
    await makeTask(store, 'breaks', { due_in_s: 3600 });
    await makeTask(store, 'done', { status: TaskStatus.SUCCESS });
    await makeTask(store, 'not-named', { due_in_s: 3600 });

    const { status, body } = await run({
      stage: 'bill-station',
      taskCode: ' later ',
      taskCodes: ['later', 'done', 'breaks'],
      businessKey: 'key of given-up',
    });

    expect(status).to.equal(200);
    expect(body).to.deep.equal({
      selected: 4,
      succeeded: 2,
      failed: 1,
      skipped: 1,
      cancelled: 0,
      items: [
        { taskCode: 'later', outcome: 'SUCCEEDED', reason: null },
        { taskCode: 'given-up', outcome: 'SUCCEEDED', reason: null },
        { taskCode: 'breaks', outcome: 'FAILED', reason: 'it breaks' },
        { taskCode: 'done', outcome: 'SKIPPED', reason: 'The task has already succeeded' },
      ],
    });
    expect(await effectKeys(store)).to.have.members(['later', 'given-up']);
    expect((await readTask(store, 'given-up')).retryCount).to.equal(8);
  });

  it('ENG-4 without selectors the due tasks run, up to the requested number', async () => {
    const { store } = testStore;
    await makeTask(store, 'first', { due_in_s: -20 });
    await makeTask(store, 'second', { due_in_s: -10 });
    await makeTask(store, 'later', { due_in_s: 3600 });
    const { body } = await run({ stage: 'bill-station', maxTaskCount: 1 });
    expect(body.items).to.deep.equal([{ taskCode: 'first', outcome: 'SUCCEEDED', reason: null }]);
    expect(await statusOf(store, 'later')).to.equal('PENDING');
  });

  it('ENG-4 tasks that have not ended in time are reported as still waiting, not as failed', async () => {
    const { store } = testStore;
    // This engine has no `WorkingWake`, so nothing runs the task.
    const { engine } = makeEngine(store);
    const hasty = await startControlPlane({ engine, runWaitMaxMs: 0 });
    await makeTask(store, 'slow');
    const { body } = await hasty.ask('POST', '/tasks/run', { stage: 'bill-station', taskCode: 'slow' });
    await hasty.close();
    expect(body).to.deep.include({ selected: 1, failed: 0, succeeded: 0 });
    expect(body.items).to.deep.equal([{ taskCode: 'slow', outcome: 'STILL_WAITING', reason: null }]);
  });

  it('USR-8 the audit has the user who requested a run', async () => {
    await makeTask(testStore.store, 'one');
    await run({ stage: 'bill-station', taskCodes: ['one'] });
    expect(await listAudit(testStore.store)).to.deep.equal([
      {
        actor: 'admin-token',
        action: 'TASK_RUN',
        target: 'bill-station one',
        before: null,
        after: { stage: 'bill-station', taskCodes: ['one'], businessKeys: null },
        reason: null,
      },
    ]);
  });

  const unreadable: Record<string, unknown> = {
    'no stage': {},
    'an unknown stage': { stage: 'bill-statoin' },
    'a blank code': { stage: 'bill-station', taskCode: '  ' },
    'a blank code together with a valid one': { stage: 'bill-station', taskCode: '', taskCodes: ['due'] },
    'no codes in the list': { stage: 'bill-station', taskCodes: [] },
    'a blank code in the list': { stage: 'bill-station', taskCodes: ['due', ' '] },
    'a blank business key': { stage: 'bill-station', businessKey: '' },
    'no business keys in the list': { stage: 'bill-station', businessKeys: [] },
    'null for a code': { stage: 'bill-station', taskCode: null },
    'a number for a code': { stage: 'bill-station', taskCode: 7 },
    'one text for a list': { stage: 'bill-station', taskCodes: 'due' },
    'a misspelt selector': { stage: 'bill-station', taskcode: 'due' },
    'a limit that is not a whole number': { stage: 'bill-station', maxTaskCount: 1.5 },
    'a limit as text': { stage: 'bill-station', maxTaskCount: '5' },
    'an incomplete document': '{"stage": "bill-station", "taskCode": ',
    'no object': '["bill-station"]',
    'a text': '"bill-station"',
    'nothing JSON': 'stage=bill-station',
  };
  for (const [what, body] of Object.entries(unreadable)) {
    it(`ENG-4 LCK-7 a manual run is refused, and nothing runs: ${what}`, async () => {
      await makeTask(testStore.store, 'due');
      const answer = await run(body);
      expect(answer.status).to.equal(400);
      expect(answer.headers.get('content-type')).to.match(/^application\/problem\+json/);
      expect(answer.body.code).to.be.oneOf(['MALFORMED_BODY', 'MALFORMED_REQUEST']);
      await nothingRan();
    });
  }

  it('ENG-4 LCK-6 a single selector and a list of the same kind are combined, up to the longest code and key', async () => {
    const [taskCode, businessKey] = ['c'.repeat(160), 'k'.repeat(400)];
    await makeTaskVariants(
      testStore.store,
      { status: TaskStatus.SUCCESS },
      { [taskCode]: {}, a: {}, b: { business_key: businessKey }, c: {}, other: {} },
    );
    const { body } = await run({
      stage: 'bill-station',
      taskCode,
      taskCodes: ['a'],
      businessKey,
      businessKeys: ['key of c'],
    });
    expect(codesOf(body.items)).to.deep.equal([taskCode, 'a', 'b', 'c']);
  });
});
