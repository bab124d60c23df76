/**
 * Requests to release bill locks, and manual runs of release tasks. Each wake starts the real stage in this process;
 * `wake.settle()` waits for it. `makeSubmit` creates a version of partner 7 whose build has failed, unless another
 * status is given.
 */
import { expect } from 'chai';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { sql } from '../../../src/store/statement.ts';
import {
  type ControlPlane,
  listAudit,
  startControlPlane,
  WorkingWake,
} from '../../support/api/control-plane.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { Audits } from '../../support/database/tables.ts';
import { readTask, statusOf } from '../../support/engine/engine.ts';
import { listTasks } from '../../support/engine/tasks.ts';
import { lockStatuses, makeLocks, makeSubmit } from '../../support/rows/payment-factory.ts';
import {
  forgetTasks,
  makeRelease,
  makeReleaseSlots,
  makeWorker,
} from '../../support/worlds/release-world.ts';

describe('control: releasing locks', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let wake: WorkingWake;

  before(async () => {
    testStore = await openTestStore();
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await forgetTasks(testStore.store);
    await testStore.store.change(sql`DELETE FROM ${Audits}`);
    wake = new WorkingWake();
    const { engine } = makeWorker(testStore.store, { wake });
    wake.workWith(engine, engine.handlers.get('lock-release')!);
    plane = await startControlPlane({ engine });
  });
  afterEach(async () => {
    await plane.close();
    await wake.settle();
  });

  const ask = (body: unknown) => plane.ask('POST', '/lock-releases', body);
  const run = (body: unknown) => plane.ask('POST', '/tasks/run', body);
  const expectNothingAccepted = async () => {
    expect(await listTasks(testStore.store)).to.deep.equal([]);
    expect(await listAudit(testStore.store)).to.deep.equal([]);
    expect(wake.woken).to.deep.equal([]);
  };

  it('LCK-2, LCK-26 CON-4 USR-8 a request returns the task, wakes its stage, and is audited with user and reason; a repeated request returns the task as it is', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const ids = await makeLocks(store, submit, 2, { lock_status: 'ACTIVE' });
    const body = {
      paymentOrderVersionId: submit.versionId,
      lockReleaseReason: 'COMPENSATION_RELEASE',
      note: 'agreed with finance',
    };
    const first = await ask(body);
    expect(first.status).to.equal(202);
    expect(first.body).to.deep.include({ stage: 'lock-release', partnerOrgId: '7', reused: false });
    await wake.settle();
    expect(await lockStatuses(store, ids)).to.deep.equal(['RELEASED', 'RELEASED']);
    const again = await ask(body);
    expect(again.status).to.equal(200);
    expect(again.body).to.deep.include({ taskCode: first.body.taskCode, status: 'SUCCESS', reused: true });
    const [audit] = await listAudit(store);
    expect(audit).to.deep.include({
      actor: 'admin-token',
      action: 'LOCK_RELEASE',
      target: `LOCK_RELEASE:${submit.versionId}:COMPENSATION_RELEASE`,
      reason: 'agreed with finance',
    });
  });

  // A selection names the order bills to release. PAYMENT_FAIL needs one; BUILD_FAILED always releases all bills.
  // All cases have the same code, so each names a part of its message.
  const invalidReleases: Record<string, [body: object, message: string]> = {
    'a rejected review': [{ lockReleaseReason: 'REVIEW_REJECTED' }, 'revise or void'],
    'an unknown reason': [{ lockReleaseReason: 'NONE' }, 'not a valid release reason'],
    'no note for a compensation': [{ lockReleaseReason: 'COMPENSATION_RELEASE' }, 'requires a note'],
    'a blank note for a compensation': [
      { lockReleaseReason: 'COMPENSATION_RELEASE', note: '  ' },
      'requires a note',
    ],
    'no selection where one is needed': [{ lockReleaseReason: 'PAYMENT_FAIL' }, 'requires a selection'],
    'a selection with a reason that allows none': [
      { lockReleaseReason: 'BUILD_FAILED', selection: { orderBillIds: ['1'] } },
      'takes no selection',
    ],
    'an id twice': [
      { lockReleaseReason: 'PAYMENT_FAIL', selection: { orderBillIds: ['1', '1'] } },
      'an id twice',
    ],
    'an order bill of another order': [
      { lockReleaseReason: 'PAYMENT_FAIL', selection: { orderBillIds: ['1'] } },
      'do not belong to version',
    ],
  };
  for (const [what, [body, message]] of Object.entries(invalidReleases)) {
    it(`DEC-27 ${what} is refused with 422`, async () => {
      const { versionId } = await makeSubmit(testStore.store);
      const answer = await ask({ paymentOrderVersionId: versionId, ...body });
      expect([answer.status, answer.body.code]).to.deep.equal([422, 'BAD_RELEASE_IDENTITY']);
      expect(answer.body.detail).to.include(message);
      await expectNothingAccepted();
    });
  }

  it('LCK-3, DEC-27 the locks of a build that is still running cannot be released: 409', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store, { version: { version_build_status: 'BUILDING' } });
    for (const lockReleaseReason of [
      'BUILD_FAILED',
      'SUBMIT_CANCEL',
      'REVISE_FAILED',
      'COMPENSATION_RELEASE',
    ]) {
      const answer = await ask({ paymentOrderVersionId: versionId, lockReleaseReason, note: 'why not' });
      expect([answer.status, answer.body.code]).to.deep.equal([409, 'RELEASE_NOT_IMPLIED']);
    }
    await expectNothingAccepted();
  });

  const malformed: Record<string, unknown> = {
    'no version': { lockReleaseReason: 'BUILD_FAILED' },
    'a number for a version': { paymentOrderVersionId: 7, lockReleaseReason: 'BUILD_FAILED' },
    'an unknown field': {
      paymentOrderVersionId: '7',
      lockReleaseReason: 'BUILD_FAILED',
      orderBillIds: ['1'],
    },
    'an invalid selection': {
      paymentOrderVersionId: '7',
      lockReleaseReason: 'PAYMENT_FAIL',
      selection: 'ALL',
    },
    'an incomplete document': '{"paymentOrderVersionId": ',
  };
  for (const [what, body] of Object.entries(malformed)) {
    it(`LCK-2 ${what} is invalid: 400`, async () => {
      expect((await ask(body)).status).to.equal(400);
      await expectNothingAccepted();
    });
  }

  describe('manual runs', () => {
    const forms: Record<string, (parameters: object) => object> = {
      plain: (parameters) => ({ stage: 'lock-release', ...parameters }),
      'in data': (parameters) => ({ data: { stage: 'lock-release', ...parameters } }),
      'as JSON text in data': (parameters) => ({
        data: JSON.stringify({ stage: 'lock-release', ...parameters }),
      }),
      'in data, with the stage at the top level': (parameters) => ({
        stage: 'lock-release',
        data: parameters,
      }),
    };
    for (const [form, wrap] of Object.entries(forms)) {
      it(`LCK-6, LCK-7, LCK-25 ENG-4 parameters ${form}: exactly the named tasks run, and the result of each is reported`, async () => {
        const { store } = testStore;
        const good = await makeSubmit(store);
        const published = await makeSubmit(store, { version: { version_build_status: 'PUBLISHED' } });
        const done = await makeSubmit(store);
        const notNamed = await makeSubmit(store);
        await makeLocks(store, good, 1);
        // In the order of the outcomes below: a valid release without attempts left, one of a published version, one
        // of an unknown version, and one that has succeeded already.
        const codes = [
          await makeRelease(store, good, 'BUILD_FAILED', {
            status: TaskStatus.FAILED,
            retry_count: 3,
            due_in_s: 3600,
          }),
          await makeRelease(store, published, 'BUILD_FAILED'),
          await makeRelease(store, { versionId: '77777777' }, 'BUILD_FAILED'),
          await makeRelease(store, done, 'BUILD_FAILED', { status: TaskStatus.SUCCESS }),
        ];
        const other = await makeRelease(store, notNamed, 'BUILD_FAILED', { due_in_s: 3600 });
        // The first task is selected by its business key, the others by their codes.
        const { status, body } = await run(
          wrap({ taskCodes: codes.slice(1), businessKey: `LOCK_RELEASE:${good.versionId}:BUILD_FAILED` }),
        );
        expect(status).to.equal(200);
        expect(body).to.deep.include({ selected: 4, succeeded: 1, cancelled: 1, failed: 1, skipped: 1 });
        expect(body.items.map((item: { outcome: string }) => item.outcome)).to.deep.equal([
          'SUCCEEDED',
          'CANCELLED',
          'FAILED',
          'SKIPPED',
        ]);
        expect(body.items[0]!.reason).to.contain('1 locks released');
        expect((await readTask(store, codes[0]!)).retryCount).to.equal(3);
        expect(await statusOf(store, other)).to.equal('PENDING');
      });
    }

    const runJob = (body: unknown) =>
      plane.ask('POST', '/jobs/residentIncomePaymentSelectionLockReleaseAsyncTask', body);
    const storedForms: Record<string, (parameters: object) => object> = {
      plain: (parameters) => parameters,
      'in data': (parameters) => ({ data: parameters }),
      'as JSON text in data': (parameters) => ({ data: JSON.stringify(parameters) }),
      'with unused ones': (parameters) => ({
        taskCode: ' ',
        taskCodes: [],
        businessKeys: [''],
        data: null,
        ...parameters,
      }),
    };
    for (const [form, wrap] of Object.entries(storedForms)) {
      it(`LCK-7 the stored parameters of XXL-Job, ${form}, run the named release or the due ones`, async () => {
        const { store } = testStore;
        const named = await makeSubmit(store);
        const later = await makeRelease(store, named, 'BUILD_FAILED', { due_in_s: 3600 });
        const due = await makeRelease(store, await makeSubmit(store), 'BUILD_FAILED');
        const ran = async (parameters: object) =>
          (await runJob(wrap(parameters))).body.items.map((one) => [one.taskCode, one.outcome]);

        expect(await ran({ maxTaskCount: 50 })).to.deep.equal([[due, 'SUCCEEDED']]);
        expect(await ran({ maxTaskCount: '50' })).to.deep.equal([]);
        expect(
          await ran({ businessKey: ` LOCK_RELEASE:${named.versionId}:BUILD_FAILED `, maxTaskCount: 1 }),
        ).to.deep.equal([[later, 'SUCCEEDED']]);
      });
    }

    it('LCK-7 stored parameters with broken JSON or a misspelt name are refused, and nothing runs', async () => {
      const { store } = testStore;
      const code = await makeRelease(store, await makeSubmit(store), 'BUILD_FAILED');
      for (const body of [
        '{"taskCode": ',
        { data: '{"taskCode": ' },
        { taskcode: 'x' },
        { maxTaskCount: 'all' },
      ])
        expect((await runJob(body)).status).to.equal(400);
      expect(await statusOf(store, code)).to.equal('PENDING');
      expect(wake.woken).to.deep.equal([]);
    });

    const unreadable: Record<string, unknown> = {
      'half a document in data': { stage: 'lock-release', data: '{"taskCode": ' },
      'an empty data': { stage: 'lock-release', data: '' },
      'no object in data': { stage: 'lock-release', data: null },
      'a blank selector in data': { stage: 'lock-release', data: { taskCode: ' ' } },
      'a misspelt selector in data': { stage: 'lock-release', data: '{"taskcode": "x"}' },
      'data in data': { stage: 'lock-release', data: { data: {} } },
      'no stage': { data: {} },
    };
    for (const [what, body] of Object.entries(unreadable)) {
      it(`LCK-7 ENG-4 ${what}: the request is refused, and nothing runs`, async () => {
        const { store } = testStore;
        const code = await makeRelease(store, await makeSubmit(store), 'BUILD_FAILED');
        expect((await run(body)).status).to.equal(400);
        expect(await statusOf(store, code)).to.equal('PENDING');
        expect((await readTask(store, code)).manuallyDue).to.equal(0);
        expect(wake.woken).to.deep.equal([]);
      });
    }
  });
});
