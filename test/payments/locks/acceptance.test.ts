/**
 * Which requests to release bill locks are accepted, and which task and audit entry they create.
 *
 * `accept` requests a release with the production code and returns the code of its task; no release runs here.
 * `makeSubmit` inserts an order of partner 7 with a session (SUBMIT_FAILED) and a version 1 (BUILD_FAILED).
 * `makeRevise` inserts a failed version 2 of an order whose version 1 is published. This revision is invalid by
 * default: user-1 opened it, but the order belongs to user-2.
 */
import { expect } from 'chai';
import { acceptLockRelease } from '../../../src/actions/payments/locks/accept-lock-release.ts';
import {
  type LockReleaseReason,
  needsSelection,
  versionOfReleaseKey,
} from '../../../src/domain/payments/locks/lock-release.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { Failure } from '../../../src/errors/errors.ts';
import { countUnfinishedReleases } from '../../../src/store/payments/locks/order-releases.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { OperationLogs, Orders, Sessions, Versions } from '../../support/database/tables.ts';
import { RecordingWake, readTask } from '../../support/engine/engine.ts';
import { EACH_STATUS, makeTaskVariants } from '../../support/engine/task-writes.ts';
import { changeTasks, countTasks, getTask } from '../../support/engine/tasks.ts';
import type { Columns } from '../../support/rows/factory.ts';
import {
  makeBillWithLock,
  makeReplacedVersion,
  makeRevise,
  makeSubmit,
  type SubmitParts,
  spreadIds,
} from '../../support/rows/payment-factory.ts';
import { accept, forgetTasks } from '../../support/worlds/release-world.ts';

describe('lock release: requests', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
    // Lets the ids of each table begin at another number, so that mixed-up ids are noticed.
    await spreadIds(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(async () => {
    await forgetTasks(testStore.store);
    await testStore.store.change(sql`DELETE FROM ${OperationLogs}`);
  });

  const audits = () =>
    testStore.store.many<
      { detail: { reused: boolean; note: string | null } } & Record<string, unknown>
    >(sql`SELECT ${OperationLogs.operation}, ${OperationLogs.targetType} targetType,
               ${OperationLogs.targetId} targetId, ${OperationLogs.fromStatus} fromStatus,
               ${OperationLogs.toStatus} toStatus, ${pick(OperationLogs, 'detail')}
          FROM ${OperationLogs} ORDER BY ${OperationLogs.id}`);
  const taskCount = () => countTasks(testStore.store);

  it('LCK-1 LCK-22 ENG-1 a new task has key, code, type and data, is PENDING and due now with three attempts, and belongs to the order’s partner', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store, { order: { partner_org_id: '44' } });
    const code = await accept(store, { paymentOrderVersionId: versionId, lockReleaseReason: 'BUILD_FAILED' });
    expect(code).to.match(/^RIPLR:[0-9a-f]{32}$/);
    const { businessKey, taskType } = await getTask(store, { taskCode: code });
    expect([businessKey, taskType]).to.deep.equal([
      `LOCK_RELEASE:${versionId}:BUILD_FAILED`,
      'RESIDENT_INCOME_PAYMENT_LOCK_RELEASE',
    ]);
    expect(await readTask(store, code)).to.deep.include({
      status: TaskStatus.PENDING,
      retryCount: 0,
      maxRetryCount: 3,
      stage: 'lock-release',
      partnerOrgId: '44',
      claimable: 1,
      taskData: {
        paymentOrderVersionId: versionId,
        lockReleaseReason: 'BUILD_FAILED',
        taskScene: 'LOCK_RELEASE',
      },
    });
  });

  it('LCK-2 LCK-1 ENG-3 an existing task is not changed, but the request is audited and wakes a worker', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store);
    const request = { paymentOrderVersionId: versionId, lockReleaseReason: 'BUILD_FAILED' };
    const wake = new RecordingWake();
    store.waker = wake;
    const code = await accept(store, request);
    await changeTasks(
      store,
      { taskCode: code },
      { status: TaskStatus.FAILED, retryCount: 3, runningAttempt: 5 },
    );
    const before = await readTask(store, code);
    expect(await accept(store, request)).to.equal(code);
    expect(await readTask(store, code)).to.deep.equal(before);
    expect(wake.woken).to.deep.equal(['lock-release/7', 'lock-release/7']);
    const entries = await audits();
    expect(entries.map((row) => row.detail.reused)).to.deep.equal([false, true]);
    expect(entries[0]).to.deep.include({
      operation: 'COMPENSATE',
      targetType: 'PAYMENT_ORDER_VERSION',
      targetId: versionId,
      fromStatus: 'RELEASE_REQUIRED',
      toStatus: 'LOCK_RELEASE_PENDING',
    });
  });

  it('LCK-2, LCK-3 an existing task is found again, whatever the state of its version', async () => {
    const { store } = testStore;
    const { versionId, sessionId } = await makeRevise(store);
    const request = { paymentOrderVersionId: versionId, lockReleaseReason: 'INVALID_REVISE_SESSION' };
    const code = await accept(store, request);
    await store.change(
      sql`UPDATE ${Versions} SET ${Versions.versionBuildStatus} = 'CANCELLED' WHERE ${Versions.id} = ${versionId}`,
    );
    await store.change(
      sql`UPDATE ${Sessions} SET ${Sessions.activeSubmitId} = NULL WHERE ${Sessions.id} = ${sessionId}`,
    );
    expect(await accept(store, request)).to.equal(code);
  });

  it('LCK-2 the same event is audited only once', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store);
    const request = {
      paymentOrderVersionId: versionId,
      lockReleaseReason: 'BUILD_FAILED',
      eventId: 'event-1',
    };
    await accept(store, request);
    await accept(store, request);
    await accept(store, { ...request, eventId: 'event-2' });
    expect(await audits()).to.have.length(2);
  });

  it('LCK-26 LCK-2 ENG-2 if the requesting transaction is rolled back, there is no task and no audit, and no worker is woken', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store);
    const wake = new RecordingWake();
    store.waker = wake;
    const producer = store.transaction('test', async (tx) => {
      const request = { paymentOrderVersionId: versionId, lockReleaseReason: 'BUILD_FAILED', actor: 'test' };
      await acceptLockRelease(tx, request);
      expect(wake.woken).to.deep.equal([]);
      throw new Error('rolled back');
    });
    expect(await Promise.allSettled([producer])).to.have.nested.property('[0].status', 'rejected');
    expect([await taskCount(), (await audits()).length, wake.woken.length]).to.deep.equal([0, 0, 0]);
  });

  /** Expects that the request fails permanently and creates no task, and returns the code of the failure. */
  async function refusal(work: Promise<unknown>): Promise<string> {
    const error = await work.then(
      () => null,
      (thrown: unknown) => thrown,
    );
    expect(error).to.be.instanceOf(Failure);
    expect((error as Failure).retryable).to.equal(false);
    expect(await taskCount()).to.equal(0);
    return (error as Failure).code;
  }

  describe('identity', () => {
    const bad: Record<string, { lockReleaseReason: string; paymentOrderVersionId?: string }> = {
      // A rejected audit releases no locks, so this reason cannot be requested.
      REVIEW_REJECTED: { lockReleaseReason: 'REVIEW_REJECTED' },
      'an unknown reason': { lockReleaseReason: 'BUILD_FAILURE' },
      'an invalid version id': { lockReleaseReason: 'BUILD_FAILED', paymentOrderVersionId: '0' },
      'an unknown version': {
        lockReleaseReason: 'BUILD_FAILED',
        paymentOrderVersionId: '987654321',
      },
      'a compensation without a note': { lockReleaseReason: 'COMPENSATION_RELEASE' },
    };
    for (const [what, request] of Object.entries(bad)) {
      it(`LCK-2 DEC-27 LCK-27 the request is refused with ${what}`, async () => {
        const { versionId } = await makeSubmit(testStore.store);
        expect(
          await refusal(accept(testStore.store, { paymentOrderVersionId: versionId, ...request })),
        ).to.equal('BAD_RELEASE_IDENTITY');
      });
    }

    it('LCK-4 DEC-27 an order bill of another version is refused', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store);
      const other = await makeBillWithLock(store, await makeSubmit(store));
      const request = {
        paymentOrderVersionId: submit.versionId,
        lockReleaseReason: 'PAYMENT_SUCCESS',
        selection: { orderBillIds: [(await makeBillWithLock(store, submit)).orderBillId, other.orderBillId] },
      };
      expect(await refusal(accept(store, request))).to.equal('BAD_RELEASE_IDENTITY');
    });

    it('LCK-4 LCK-1 a selection is part of the identity, in any order of its ids, and the ids are stored in the data', async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { version: { version_build_status: 'PUBLISHED' } });
      const ids = [];
      for (let made = 0; made < 3; made++) ids.push((await makeBillWithLock(store, submit)).orderBillId);
      const request = { paymentOrderVersionId: submit.versionId, lockReleaseReason: 'PAYMENT_SUCCESS' };
      const pick = (...some: string[]) => accept(store, { ...request, selection: { orderBillIds: some } });
      const first = await pick(ids[0]!, ids[1]!);
      expect(await pick(ids[1]!, ids[0]!)).to.equal(first);
      expect(await pick(ids[1]!, ids[2]!)).to.not.equal(first);
      expect(await accept(store, { ...request, selection: 'WHOLE_SUBMISSION' })).to.not.equal(first);
      expect((await readTask(store, first)).taskData).to.deep.include({ orderBillIds: [ids[0], ids[1]] });
    });
  });

  // RELEASE_NOT_IMPLIED means that the stored state does not fit the reason of the release.
  describe('the condition of each reason', () => {
    const version = (version_build_status: string, more: Columns<typeof Versions> = {}): SubmitParts => ({
      version: { version_build_status, ...more },
    });
    // Each case: the reason, the states in which it is accepted, and those in which it is refused. A state is a title
    // with the columns that differ from the defaults of `makeSubmit`. "Closed out" is an invalid revision that its
    // release has cancelled. The accepted states of RESUBMIT_REFRESH and REVISE_REMOVED are tested further below.
    const states: [LockReleaseReason, Record<string, SubmitParts>, Record<string, SubmitParts>][] = [
      [
        'BUILD_FAILED',
        { BUILD_FAILED: version('BUILD_FAILED') },
        { BUILDING: version('BUILDING'), BUILT: version('BUILT'), CANCELLED: version('CANCELLED') },
      ],
      [
        'REVISE_FAILED',
        { BUILD_FAILED: version('BUILD_FAILED') },
        { BUILDING: version('BUILDING'), BUILT: version('BUILT'), PUBLISHED: version('PUBLISHED') },
      ],
      [
        'SUBMIT_CANCEL',
        { 'CANCELLED by a cancel': version('CANCELLED') },
        {
          BUILDING: version('BUILDING'),
          BUILD_FAILED: version('BUILD_FAILED'),
          'closed out': version('CANCELLED', { failure_code: 'INVALID_REVISE_SESSION' }),
        },
      ],
      ['ORDER_VOID', { 'order VOID': { order: { order_status: 'VOID' } } }, { 'order OPEN': {} }],
      [
        'RESUBMIT_REFRESH',
        {},
        { 'none published': {}, 'itself published': { order: { current_publish_version: '1' } } },
      ],
      [
        'REVISE_REMOVED',
        {},
        { 'none published': {}, 'itself published': { order: { current_publish_version: '1' } } },
      ],
      [
        'COMPENSATION_RELEASE',
        { PUBLISHED: version('PUBLISHED'), CANCELLED: version('CANCELLED') },
        { BUILDING: version('BUILDING'), BUILT: version('BUILT') },
      ],
    ];
    const requestOf = (reason: LockReleaseReason, versionId: string) => ({
      paymentOrderVersionId: versionId,
      lockReleaseReason: reason,
      note: 'as agreed with finance',
      ...(needsSelection(reason) ? { selection: 'WHOLE_SUBMISSION' as const } : {}),
    });
    for (const [reason, fitting, others] of states) {
      for (const [state, parts] of Object.entries(fitting)) {
        it(`LCK-3 LCK-27 ${reason} is accepted in this state: ${state}`, async () => {
          const { versionId } = await makeSubmit(testStore.store, parts);
          await accept(testStore.store, requestOf(reason, versionId));
          expect(await taskCount()).to.equal(1);
        });
      }
      for (const [state, parts] of Object.entries(others)) {
        it(`LCK-3 LCK-27 DEC-27 ${reason} is refused in this state: ${state}`, async () => {
          const { versionId } = await makeSubmit(testStore.store, parts);
          expect(await refusal(accept(testStore.store, requestOf(reason, versionId)))).to.equal(
            'RELEASE_NOT_IMPLIED',
          );
        });
      }
    }

    for (const reason of ['RESUBMIT_REFRESH', 'REVISE_REMOVED'] as const) {
      it(`LCK-3 LCK-27 ${reason} is accepted if a later version is published and its locks are active`, async () => {
        const { versionId } = await makeReplacedVersion(testStore.store, 'DONE');
        await accept(testStore.store, requestOf(reason, versionId));
        expect(await taskCount()).to.equal(1);
      });
      // Until the activation is done, the locks of kept bills belong to the earlier version and would be released too.
      for (const activation of ['INIT', 'RUNNING', 'FAILED'])
        it(`LCK-3 LCK-27 DEC-27 ${reason} is refused while the activation of the later version is ${activation}`, async () => {
          const { versionId } = await makeReplacedVersion(testStore.store, activation);
          expect(await refusal(accept(testStore.store, requestOf(reason, versionId)))).to.equal(
            'RELEASE_NOT_IMPLIED',
          );
        });
      it(`LCK-3 LCK-27 DEC-27 ${reason} is refused for the later version, because its locks are in use`, async () => {
        const { orderId } = await makeReplacedVersion(testStore.store, 'DONE');
        const { versionId } = await testStore.store.one(
          sql`SELECT ${Versions.id.as('versionId')} FROM ${Versions}
               WHERE ${Versions.paymentOrderId} = ${orderId} AND ${Versions.targetDataVersion} = 2`,
        );
        expect(await refusal(accept(testStore.store, requestOf(reason, versionId)))).to.equal(
          'RELEASE_NOT_IMPLIED',
        );
      });
    }

    const invalidRevise = (versionId: string) => ({
      paymentOrderVersionId: versionId,
      lockReleaseReason: 'INVALID_REVISE_SESSION',
    });
    const invalid: Record<string, SubmitParts> = {
      'was opened by another than the order’s creator': {},
      'is of another mode': { session: { mode: 'NEW' }, order: { create_user_id: 'user-1' } },
      'is for another order': {
        session: { target_payment_order_id: '999' },
        order: { create_user_id: 'user-1' },
      },
    };
    for (const [what, parts] of Object.entries(invalid))
      it(`LCK-3 LCK-29 DEC-27 LCK-27 INVALID_REVISE_SESSION is accepted if the failed selection of a published order ${what}`, async () => {
        const { versionId } = await makeRevise(testStore.store, parts);
        await accept(testStore.store, invalidRevise(versionId));
        expect(await taskCount()).to.equal(1);
      });
    const notInvalid: Record<string, SubmitParts> = {
      'a valid REVISE': { order: { create_user_id: 'user-1' } },
      'a version that is still building': version('BUILDING'),
      'a version that was closed out': version('CANCELLED'),
      'an order without a published version': { order: { current_publish_version: null } },
      'a version that is itself the published one': { order: { current_publish_version: '2' } },
      'an order whose published version came later': { order: { current_publish_version: '3' } },
      'a session that has ended': { session: { status: 'CANCELLED' } },
      'a session whose submit is running': { session: { status: 'SUBMITTING' } },
      'a session with another submit': { session: { active_submit_id: '424242' } },
      'a session without a submit': { session: { active_submit_id: null } },
    };
    for (const [what, parts] of Object.entries(notInvalid)) {
      it(`LCK-3 LCK-19 DEC-27 LCK-27 LCK-29 INVALID_REVISE_SESSION is refused for ${what}`, async () => {
        const { versionId } = await makeRevise(testStore.store, parts);
        expect(await refusal(accept(testStore.store, invalidRevise(versionId)))).to.equal(
          'RELEASE_NOT_IMPLIED',
        );
      });
    }

    it('DEC-27 INVALID_REVISE_SESSION is refused for the first submit of a new order, even after its second version is published', async () => {
      const { store } = testStore;
      const first = await makeSubmit(store);
      expect(await refusal(accept(store, invalidRevise(first.versionId)))).to.equal('RELEASE_NOT_IMPLIED');
      await store.change(
        sql`UPDATE ${Orders} SET ${Orders.currentPublishVersion} = 2 WHERE ${Orders.id} = ${first.orderId}`,
      );
      expect(await refusal(accept(store, invalidRevise(first.versionId)))).to.equal('RELEASE_NOT_IMPLIED');
    });
  });

  it('LCK-2 one event is audited for each of its releases, and long event ids are told apart', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store);
    for (const lockReleaseReason of ['BUILD_FAILED', 'REVISE_FAILED'])
      for (const end of ['a', 'b', 'b'])
        await accept(store, {
          paymentOrderVersionId: versionId,
          lockReleaseReason,
          eventId: end.padStart(200, 'e'),
        });
    // 2 reasons × 2 event ids, which differ only in their last character.
    expect(await audits()).to.have.length(4);
  });

  it('LCK-2 USR-8 the audit has the task, reason, selection, user and note of the first request', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const selection = { orderBillIds: [(await makeBillWithLock(store, submit)).orderBillId] };
    const given = { lockReleaseReason: 'PAYMENT_FAIL', actor: 'wang', note: 'returned by the bank' };
    const request = { ...given, paymentOrderVersionId: submit.versionId, selection, eventId: 'event' };
    const { id, taskCode, businessKey } = await readTask(store, await accept(store, request));
    await accept(store, { ...request, actor: 'lin' });
    expect((await audits()).map((row) => row.detail)).to.deep.equal([
      { ...given, taskId: id, taskCode, businessKey, selection: { orderBillCount: 1 }, reused: false },
    ]);
  });

  it('LCK-1 PAY-4 the unfinished releases of versions are found by the whole id in their key', async () => {
    const { store } = testStore;
    // One task for each named variant of the common columns.
    await makeTaskVariants(
      store,
      { stage: 'lock-release', business_key: 'LOCK_RELEASE:1:ORDER_VOID', retry_count: 8 },
      {
        ...EACH_STATUS,
        second: { business_key: 'LOCK_RELEASE:2:ORDER_VOID' },
        'longer id': { business_key: 'LOCK_RELEASE:12:ORDER_VOID' },
        'other stage': { stage: 'payment-submit' },
      },
    );
    // The PENDING, RUNNING and FAILED tasks of version 1, and `second`.
    expect(await countUnfinishedReleases(store, ['1', '2'])).to.equal(4);
    expect(await countUnfinishedReleases(store, [])).to.equal(0);
    expect(['LOCK_RELEASE:12:ORDER_VOID', 'PAYMENT_SUBMIT:12:BUILD'].map(versionOfReleaseKey)).to.deep.equal([
      '12',
      undefined,
    ]);
  });
});
