/**
 * Stopping, resuming and cancelling a task through the operators' API. By default, a task is due, belongs to partner 7
 * at `bill-station`, and has eight attempts. A toy handler stands in for the real stage. `turn` runs the due tasks.
 */
import { expect } from 'chai';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { sql } from '../../src/store/statement.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import type { TestStore } from '../support/database/database.ts';
import { Audits, StopRequests, Tasks } from '../support/database/tables.ts';
import {
  makeEngine,
  makeSlots,
  makeTask,
  openToyStore,
  readTask,
  slotOf,
  statusOf,
  type TestEngine,
} from '../support/engine/engine.ts';
import { lockStatement } from '../support/engine/tasks.ts';

describe('control: stopping, resuming and cancelling tasks', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let worker: TestEngine;

  before(async () => {
    testStore = await openToyStore();
    worker = makeEngine(testStore.store);
    plane = await startControlPlane({ engine: worker.engine });
    await makeSlots(testStore.store);
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });
  beforeEach(async () => {
    for (const table of [Tasks, sql`toy_effect`, Audits, StopRequests])
      await testStore.store.change(sql`DELETE FROM ${table}`);
    worker.wake.woken.length = 0;
    worker.toy.statusChanges.length = 0;
  });

  const steer = (verb: string, code: string, body?: unknown) =>
    plane.ask('POST', `/tasks/${encodeURIComponent(code)}/${verb}`, body);
  const turn = () => takeTurn(worker.engine, worker.toy, slotOf(), { contended: false });
  const audited = async () =>
    (await listAudit(testStore.store)).map(({ actor, action, target, before, after, reason }) => ({
      who: actor,
      what: `${action} ${target}`,
      before,
      after,
      reason,
    }));

  it('ENG-14 CON-4 a stopped task does not run until it is resumed, which wakes its partner', async () => {
    await makeTask(testStore.store, 'one/α', { retry_count: 2 });
    const stopped = await steer('stop', 'one/α', {});
    expect(stopped.status).to.equal(200);
    expect(stopped.body).to.include({ outcome: 'STOPPED' });
    expect(stopped.body.task).to.include({ taskCode: 'one/α', status: 'PENDING', activation: 'STOPPED' });
    await turn();
    expect(await statusOf(testStore.store, 'one/α')).to.equal('PENDING');
    expect((await readTask(testStore.store, 'one/α')).retryCount).to.equal(2);

    const resumed = await steer('resume', 'one/α');
    expect(resumed.body).to.include({ outcome: 'RESUMED' });
    expect(worker.wake.woken).to.deep.equal(['bill-station/7']);
    await turn();
    expect(await statusOf(testStore.store, 'one/α')).to.equal('SUCCESS');
    expect(await audited()).to.deep.equal([
      {
        who: 'admin-token',
        what: 'TASK_STOP one/α',
        before: { status: 'PENDING', activation: 'ACTIVE' },
        after: { activation: 'STOPPED' },
        reason: null,
      },
      {
        who: 'admin-token',
        what: 'TASK_RESUME one/α',
        before: { status: 'PENDING', activation: 'STOPPED' },
        after: { activation: 'ACTIVE' },
        reason: null,
      },
    ]);
  });

  it('ENG-14 stopping a running task leaves a request for its worker, which holds the row', async () => {
    const { store } = testStore;
    const another = await testStore.openAnother();
    await makeTask(store, 'runs', { status: TaskStatus.RUNNING, running_attempt: 1 });
    await another.transaction('test', async (tx) => {
      await tx.many(lockStatement({ taskCode: 'runs' }));
      const { status, body } = await steer('stop', 'runs');
      expect(status).to.equal(202);
      expect(body.outcome).to.equal('STOP_REQUESTED');
    });
    const shown = await plane.ask('GET', '/tasks/runs');
    expect(shown.body).to.include({ status: 'RUNNING', stopRequested: true });
    expect((await audited())[0]).to.deep.include({ what: 'TASK_STOP runs', after: { stopRequested: true } });
  });

  it('ENG-14 CON-4 a task that is not running can be cancelled permanently, with a reason', async () => {
    await makeTask(testStore.store, 'wrong');
    const { status, body } = await steer('cancel', 'wrong', { reason: ' pushed by mistake ' });
    expect(status).to.equal(200);
    expect(body).to.include({ outcome: 'CANCELLED' });
    expect(body.task).to.include({ status: 'CANCELLED', errorMessage: 'pushed by mistake' });
    // The stage's handler was informed. It records "<task code> <change> <reason code>".
    expect(worker.toy.statusChanges).to.deep.equal(['wrong CANCELLED CANCELLED']);
    expect(await audited()).to.deep.equal([
      {
        who: 'admin-token',
        what: 'TASK_CANCEL wrong',
        before: { status: 'PENDING', activation: 'ACTIVE' },
        after: { status: 'CANCELLED' },
        reason: 'pushed by mistake',
      },
    ]);
    await turn();
    expect(await statusOf(testStore.store, 'wrong')).to.equal('CANCELLED');
  });

  const refusals: [what: string, verb: string, taskColumns: object, body?: object][] = [
    [
      'cancelling a running task, which must be stopped first (ENG-14)',
      'cancel',
      { status: TaskStatus.RUNNING },
      { reason: 'why' },
    ],
    ['cancelling a successful task', 'cancel', { status: TaskStatus.SUCCESS }, { reason: 'why' }],
    ['cancelling twice', 'cancel', { status: TaskStatus.CANCELLED }, { reason: 'why' }],
    ['stopping a successful task', 'stop', { status: TaskStatus.SUCCESS }],
    ['stopping a cancelled task', 'stop', { status: TaskStatus.CANCELLED }],
    ['resuming a task that is not stopped', 'resume', {}],
  ];
  for (const [what, verb, columns, body] of refusals) {
    it(`ENG-14 the API refuses ${what}`, async () => {
      await makeTask(testStore.store, 'one', { ...columns });
      const before = await readTask(testStore.store, 'one');
      const answer = await steer(verb, 'one', body);
      expect(answer.status).to.equal(409);
      expect(answer.body.code).to.equal('TASK_STATE');
      expect(await readTask(testStore.store, 'one')).to.deep.equal(before);
      expect(await audited()).to.deep.equal([]);
    });
  }

  const unreadable: [string, string, unknown][] = [
    ['cancelling without a body', 'cancel', undefined],
    ['cancelling without a reason', 'cancel', {}],
    ['cancelling with a blank reason', 'cancel', { reason: '  ' }],
    ['cancelling with a reason too long to keep', 'cancel', { reason: 'x'.repeat(501) }],
    ['cancelling with more than a reason', 'cancel', { reason: 'why', taskCode: 'other' }],
    ['a reason for stopping, which is not stored', 'stop', { reason: 'why' }],
    ['an incomplete body', 'resume', '{"a'],
  ];
  for (const [what, verb, body] of unreadable) {
    it(`ENG-14 USR-9 the API refuses ${what}, and nothing changes`, async () => {
      await makeTask(testStore.store, 'one');
      const answer = await steer(verb, 'one', body);
      expect(answer.status).to.equal(400);
      expect(await statusOf(testStore.store, 'one')).to.equal('PENDING');
      expect(await audited()).to.deep.equal([]);
    });
  }

  it('ENG-4 a body with another content type is read and not treated as empty', async () => {
    await makeTask(testStore.store, 'one');
    const answer = await plane.ask('POST', '/tasks/one/stop', undefined, {
      headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'content-type': 'text/plain' },
      body: 'reason=later',
    });
    expect(answer.status).to.equal(400);
    expect(await audited()).to.deep.equal([]);
  });

  it('an unknown task is answered with 404', async () => {
    for (const [verb, body] of [
      ['stop', {}],
      ['resume', {}],
      ['cancel', { reason: 'why' }],
    ] as const) {
      const { status, body: problem } = await steer(verb, 'none', body);
      expect(status).to.equal(404);
      expect(problem.code).to.equal('NO_SUCH_TASK');
    }
    expect(await audited()).to.deep.equal([]);
  });
});
