/**
 * Releases that fail, and what their task and phase show afterwards. A "batch" is the row with the progress of a phase.
 * A worker with `sliceMs: 0` stops after one group of locks.
 *
 * `makeSubmit` inserts an order of partner 7 with a session (SUBMIT_FAILED) and a version 1 (BUILD_FAILED).
 * `makeRevise` does the same for version 2 of a published order. `makeLocks` adds locks, RESERVED by default.
 * `makeRelease` inserts a due release task with three attempts, without the checks of a request, and
 * `makeWorker(store).work()` runs the due releases. The task's `result` has its progress: the id of the last lock
 * (`cursor`, the "position"), and the numbers of locks and groups.
 */
import { expect } from 'chai';
import { lockReleaseActor } from '../../../actors/lock-release.ts';
import { paymentSubmitActor } from '../../../actors/payment-submit.ts';
import { beginPhase, lockSubmit } from '../../../src/actions/payments/orders/submit-context.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { PaymentOrderTable, PaymentOrderVersionTable } from '../../../src/store/entities/payment.ts';
import { SelectionSessionTable } from '../../../src/store/entities/selection.ts';
import { listBatches, lockBatch } from '../../../src/store/payments/orders/submit-batches.ts';
import { alias, type Statement, sql } from '../../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { plain } from '../../support/database/plain-sql.ts';
import { Batches, Locks, Sessions, Tasks, Versions } from '../../support/database/tables.ts';
import { dueInMs, makeTask, readTask, statusOf, type TaskColumns } from '../../support/engine/engine.ts';
import { changeTasks, getTask, listTasks, makeTasksDue } from '../../support/engine/tasks.ts';
import { acceptWrites, refuseWrites, UNKNOWN_REFUSAL } from '../../support/faults/refused-writes.ts';
import { type Columns, insertNumberedRow } from '../../support/rows/factory.ts';
import {
  lockStatuses,
  type MadeSubmit,
  makeLocks,
  makeRevise,
  makeSubmit,
  readBatch,
  spreadIds,
  versionStatus,
} from '../../support/rows/payment-factory.ts';
import {
  forgetTasks,
  makeRelease,
  makeReleaseSlots,
  makeWorker,
  type ReleaseWorker,
} from '../../support/worlds/release-world.ts';

const orders = alias(PaymentOrderTable, 'o');
const sessions = alias(SelectionSessionTable, 's');
const versions = alias(PaymentOrderVersionTable, 'v');

const MINUTE_MS = 60_000;

describe('lock release: failures', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
    // Lets the ids of each table begin at another number, so that mixed-up ids are noticed.
    await spreadIds(testStore.store);
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(() => forgetTasks(testStore.store));

  const dueNow = (code: string) => makeTasksDue(testStore.store, { taskCode: code });
  const requestManualRun = (code: string) =>
    changeTasks(testStore.store, { taskCode: code }, { manuallyDue: 1, nextExecuteTime: sql`NOW(3)` });
  const cancelBatch = (versionId: string) =>
    testStore.store.change(
      sql`UPDATE ${Batches} SET ${Batches.batchStatus} = 'CANCELLED'
           WHERE ${Batches.paymentOrderVersionId} = ${versionId}`,
    );

  it('LCK-22 LCK-24 the retries wait 10, 15 and 20 minutes; after the third failure only a manual run is possible, and it is counted, too', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    await makeLocks(store, submit, 1);
    // With a cancelled phase, every attempt fails.
    await cancelBatch(submit.versionId);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    for (const [failures, minutes] of [
      [1, 10],
      [2, 15],
      [3, 20],
    ] as const) {
      await dueNow(code);
      await makeWorker(store).work();
      expect(await readTask(store, code)).to.deep.include({
        status: TaskStatus.FAILED,
        retryCount: failures,
      });
      expect(await dueInMs(store, code)).to.be.closeTo(minutes * MINUTE_MS, 5_000);
    }
    // No attempts are left, so the task does not run, although it is due.
    await dueNow(code);
    await makeWorker(store).work();
    expect((await readTask(store, code)).runningAttempt).to.equal(3);

    await requestManualRun(code);
    await makeWorker(store).work();
    expect(await readTask(store, code)).to.deep.include({
      status: TaskStatus.FAILED,
      retryCount: 4,
      runningAttempt: 4,
    });
    expect(await dueInMs(store, code)).to.be.closeTo(25 * MINUTE_MS, 5_000);

    await store.change(
      sql`UPDATE ${Batches} SET ${Batches.batchStatus} = 'INIT'
           WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId}`,
    );
    await requestManualRun(code);
    await makeWorker(store).work();
    expect(await readTask(store, code)).to.deep.include({ status: TaskStatus.SUCCESS, retryCount: 4 });
  });

  it('LCK-28 a cancelled phase never runs: this is an ordinary failure, and the phase stays CANCELLED', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const ids = await makeLocks(store, submit, 1);
    await cancelBatch(submit.versionId);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store).work();
    expect(await readTask(store, code)).to.deep.include({
      status: TaskStatus.FAILED,
      errorCode: 'RELEASE_BATCH_CANCELLED',
    });
    // Unless a phase is given, `readBatch` reads the phase LOCK_RELEASE.
    expect((await readBatch(store, submit.versionId)).status).to.equal('CANCELLED');
    expect(await lockStatuses(store, ids)).to.deep.equal(['RESERVED']);
  });

  for (const status of ['INIT', 'FAILED', 'RUNNING']) {
    it(`LCK-28 a phase that is ${status} and has no owner becomes RUNNING, then DONE`, async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { batch: { batch_status: status, lease_version: 3 } });
      await makeLocks(store, submit, 1);
      await makeRelease(store, submit, 'BUILD_FAILED');
      await makeWorker(store).work();
      // `leaseVersion` counts how often the phase was begun.
      expect(await readBatch(store, submit.versionId)).to.deep.include({ status: 'DONE', leaseVersion: 4 });
    });
  }

  it('LCK-28 the retry columns of a phase have no effect: they do not delay a release, and a failure does not set them', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, {
      batch: { batch_status: 'FAILED', retry_count: 99, next_retry_time: '2099-01-01' },
    });
    await makeLocks(store, submit, 1);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store).work();
    expect(await statusOf(store, code)).to.equal('SUCCESS');

    const failing = await makeSubmit(store);
    await makeRelease(store, failing, 'BUILD_FAILED');
    // Without its session, the release fails.
    await store.change(sql`DELETE FROM ${Sessions} WHERE ${Sessions.id} = ${failing.sessionId}`);
    await makeWorker(store).work();
    const retry = await store.one(
      sql`SELECT ${Batches.batchStatus} status, ${Batches.retryCount} retries, ${Batches.nextRetryTime} next
            FROM ${Batches}
           WHERE ${Batches.paymentOrderVersionId} = ${failing.versionId} AND ${Batches.batchPhase} = 'LOCK_RELEASE'`,
    );
    expect(retry).to.deep.equal({ status: 'FAILED', retries: 1, next: null });
  });

  const missing: Record<string, (versionId: string) => Statement> = {
    version: (versionId) => sql`DELETE FROM ${Versions} WHERE ${Versions.id} = ${versionId}`,
    order: (versionId) => sql`DELETE o FROM ${orders}
          JOIN ${versions} ON ${versions.paymentOrderId} = ${orders.id} WHERE ${versions.id} = ${versionId}`,
    session: (versionId) => sql`DELETE s FROM ${sessions}
          JOIN ${versions} ON ${versions.sessionId} = ${sessions.id} WHERE ${versions.id} = ${versionId}`,
    batch: (versionId) => sql`DELETE FROM ${Batches}
         WHERE ${Batches.paymentOrderVersionId} = ${versionId} AND ${Batches.batchPhase} = 'LOCK_RELEASE'`,
  };
  for (const [what, statement] of Object.entries(missing)) {
    it(`LCK-12 if the ${what} is missing, the release fails and creates nothing`, async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store);
      const ids = await makeLocks(store, submit, 1);
      const code = await makeRelease(store, submit, 'BUILD_FAILED');
      await store.change(statement(submit.versionId));
      await makeWorker(store).work();
      expect(await readTask(store, code)).to.deep.include({
        status: TaskStatus.FAILED,
        retryCount: 1,
        errorCode: 'RELEASE_CONTEXT_MISSING',
      });
      expect(await lockStatuses(store, ids)).to.deep.equal(['RESERVED']);
    });
  }

  it('LCK-12 if the phase has several rows, the one with the lowest number is used', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_no: 2 } });
    await insertNumberedRow(store, Batches, {
      payment_order_version_id: submit.versionId,
      session_id: submit.sessionId,
      batch_phase: 'LOCK_RELEASE',
      batch_no: 1,
    });
    await makeLocks(store, submit, 1);
    await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store).work();
    const batches = await store.many(
      sql`SELECT ${Batches.batchNo}, ${Batches.batchStatus}, ${Batches.processedCount} FROM ${Batches}
           WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId} AND ${Batches.batchPhase} = 'LOCK_RELEASE'
           ORDER BY ${Batches.batchNo}`,
    );
    expect(batches).to.deep.equal([
      { batch_no: 1, batch_status: 'DONE', processed_count: 1 },
      { batch_no: 2, batch_status: 'INIT', processed_count: 0 },
    ] satisfies Columns<typeof Batches>[]);
  });

  /** Each case below makes one part of a valid task wrong, and has the text that the error must contain. */
  const validData = { lockReleaseReason: 'BUILD_FAILED', taskScene: 'LOCK_RELEASE' };
  const invalidTasks: Record<string, [columns: (versionId: string) => TaskColumns, fault: string]> = {
    'data that is not an object': [() => ({ task_data: '"BUILD_FAILED"' }), 'the data cannot be read'],
    'no version': [
      () => ({ task_data: JSON.stringify(validData) }),
      'paymentOrderVersionId is not a valid id',
    ],
    'version 0': [
      () => ({
        task_data: JSON.stringify({ ...validData, paymentOrderVersionId: '0' }),
        business_key: 'LOCK_RELEASE:0:BUILD_FAILED',
      }),
      'paymentOrderVersionId is not a valid id',
    ],
    'an unknown reason': [
      (paymentOrderVersionId) => ({
        task_data: JSON.stringify({ ...validData, paymentOrderVersionId, lockReleaseReason: 'WHATEVER' }),
        business_key: `LOCK_RELEASE:${paymentOrderVersionId}:WHATEVER`,
      }),
      'the reason is not known',
    ],
    'another scene': [
      (paymentOrderVersionId) => ({
        task_data: JSON.stringify({ ...validData, paymentOrderVersionId, taskScene: 'lock_release' }),
      }),
      'taskScene is not LOCK_RELEASE',
    ],
    'a key of another version': [
      () => ({ business_key: 'LOCK_RELEASE:999999:BUILD_FAILED' }),
      'the business key is not',
    ],
    'a code of another key': [
      () => ({ task_code: 'RIPLR:00000000000000000000000000000000' }),
      'the task code does not match the business key',
    ],
  };
  for (const [what, [columnsOf, fault]] of Object.entries(invalidTasks)) {
    it(`LCK-9 ${what}: this is an ordinary failure; nothing is cancelled or released`, async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store);
      const columns = columnsOf(submit.versionId);
      const ids = await makeLocks(store, submit, 1);
      const made = await makeRelease(store, submit, 'BUILD_FAILED', columns);
      const code = String(columns.task_code ?? made);
      if (columns.task_code !== undefined) await changeTasks(store, { taskCode: made }, { taskCode: code });
      await makeWorker(store).work();
      const task = await readTask(store, code);
      expect(task).to.deep.include({
        status: TaskStatus.FAILED,
        retryCount: 1,
        errorCode: 'BAD_TASK_IDENTITY',
      });
      expect(task.errorMessage).to.contain(fault);
      expect(await lockStatuses(store, ids)).to.deep.equal(['RESERVED']);
    });
  }

  // A rejected audit releases no locks. Tasks with the reason REVIEW_REJECTED exist only in old data.
  it('LCK-11 LCK-23 an old REVIEW_REJECTED task is cancelled permanently, even if version, phase and locks are missing', async () => {
    const { store } = testStore;
    const due = '2026-01-01 00:00:00.000';
    const code = await makeRelease(store, { versionId: '123456789' }, 'REVIEW_REJECTED', {
      retry_count: 1,
      next_execute_time: due,
    });
    await makeWorker(store).work();
    expect(await statusOf(store, code)).to.equal('CANCELLED');
    const ended = await readTask(store, code);
    // Cancelling sets `retryCount` to the maximum.
    expect(ended).to.deep.include({ retryCount: 3, errorCode: 'REVIEW_REJECTED' });
    expect(ended.nextExecuteTime, 'the due time is kept').to.equal(due);
    await requestManualRun(code);
    await makeWorker(store).work();
    expect((await readTask(store, code)).runningAttempt, 'and it never comes back').to.equal(1);
  });

  it('LCK-18 if a lock was added before the current position, the final count fails, and the next attempt starts from the beginning', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: 2 } });
    const [behind, ...ids] = await makeLocks(store, submit, 3);
    // BUILD_FAILED skips an ACTIVE lock. It becomes RESERVED again after the position has passed it.
    await store.change(
      sql`UPDATE ${Locks} SET ${Locks.lockStatus} = 'ACTIVE' WHERE ${Locks.id} = ${behind!}`,
    );
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store, { limits: { sliceMs: 0 } }).work();
    await store.change(
      sql`UPDATE ${Locks} SET ${Locks.lockStatus} = 'RESERVED' WHERE ${Locks.id} = ${behind!}`,
    );
    await makeWorker(store).work();
    expect(await readTask(store, code)).to.deep.include({
      status: TaskStatus.FAILED,
      errorCode: 'LOCKS_LEFT',
      retryCount: 1,
    });
    expect(await readBatch(store, submit.versionId)).to.deep.include({
      status: 'FAILED',
      lastErrorCode: 'LOCKS_LEFT',
    });
    expect(await lockStatuses(store, [behind!, ...ids])).to.deep.equal(['RESERVED', 'RELEASED', 'RELEASED']);

    await dueNow(code);
    await makeWorker(store).work();
    expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect((await readTask(store, code)).result).to.deep.include({ releasedCount: 3 });
    expect(await lockStatuses(store, [behind!])).to.deep.equal(['RELEASED']);
  });

  it('LCK-22 LCK-28 committed groups stay released, and the failure is recorded for the phase and for its task', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
    const ids = await makeLocks(store, submit, 3);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    await store.change(
      sql`CREATE TRIGGER refuse_one BEFORE UPDATE ON ${Locks} FOR EACH ROW
         BEGIN IF NEW.${Locks.id} = ${plain(ids[1]!)} THEN SIGNAL SQLSTATE '45000'
          SET MESSAGE_TEXT = 'this one breaks'; END IF; END`,
    );
    try {
      await makeWorker(store).work();
    } finally {
      await store.change(sql`DROP TRIGGER refuse_one`);
    }
    const task = await readTask(store, code);
    expect(task).to.deep.include({ status: TaskStatus.FAILED, retryCount: 1 });
    expect(task.errorMessage).to.contain('this one breaks');
    expect(task.result).to.deep.include({ cursor: ids[0], releasedCount: 1 });
    expect(await lockStatuses(store, ids)).to.deep.equal(['RELEASED', 'RESERVED', 'RESERVED']);
    expect(await readBatch(store, submit.versionId)).to.deep.include({
      status: 'FAILED',
      ownerTaskId: task.id,
      ownerAttempt: 1,
      lastItemId: ids[0],
    });
    await dueNow(code);
    await makeWorker(store).work();
    expect((await readTask(store, code)).result).to.deep.include({ releasedCount: 3, batchCount: 3 });
  });

  it('LCK-22 ENG-13 while the locks cannot be written, a release waits without using up its attempts, and then continues', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store, { batch: { batch_size: 1 } });
    const ids = await makeLocks(store, submit, 2);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    // The default error ("table is full") counts as an outage, unlike `UNKNOWN_REFUSAL` below.
    await refuseWrites(store, Locks);
    try {
      for (let round = 0; round < 5; round++) {
        await makeWorker(store).work();
        expect(await readTask(store, code)).to.deep.include({ status: TaskStatus.PENDING, retryCount: 0 });
        await dueNow(code);
      }
    } finally {
      await acceptWrites(store);
    }
    await makeWorker(store).work();
    expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect(await lockStatuses(store, ids)).to.deep.equal(['RELEASED', 'RELEASED']);
  });

  describe('an error that affects one task', () => {
    /** During `work`, the database refuses updates of this task that meet the SQL condition. */
    const refusing = async (code: string, condition: Statement, work: () => Promise<unknown>) => {
      const { store } = testStore;
      await refuseWrites(store, Tasks, {
        ...UNKNOWN_REFUSAL,
        events: ['UPDATE'],
        when: sql`NEW.${Tasks.taskCode} = ${code} AND ${condition}`,
        message: 'this task breaks',
      });
      try {
        await work();
      } finally {
        await acceptWrites(store);
      }
    };
    /** Creates three releases, and returns their codes in the order in which they are claimed. */
    const makeThree = async () => {
      const { store } = testStore;
      const codes = [];
      for (const due_in_s of [-30, -20, -10]) {
        const submit = await makeSubmit(store);
        await makeLocks(store, submit, 1);
        codes.push(await makeRelease(store, submit, 'BUILD_FAILED', { due_in_s }));
      }
      return codes as [string, string, string];
    };
    const warningsOf = (worker: ReleaseWorker) => JSON.stringify(worker.observed.of('warn').map(String));

    it('LCK-25 an error while claiming a task is reported, and the run continues with the others', async () => {
      const { store } = testStore;
      const [first, broken, last] = await makeThree();
      const worker = makeWorker(store);
      await refusing(broken, sql`NEW.${Tasks.status} = ${TaskStatus.RUNNING}`, async () =>
        expect(await worker.work()).to.equal('IDLE'),
      );
      for (const code of [first, last]) expect(await statusOf(store, code)).to.equal('SUCCESS');
      expect(await readTask(store, broken)).to.deep.include({
        status: TaskStatus.PENDING,
        runningAttempt: 0,
        retryCount: 0,
        errorCode: 'NOT_CLAIMED',
      });
      expect(await dueInMs(store, broken)).to.be.greaterThan(MINUTE_MS);
      expect(warningsOf(worker)).to.contain('this task breaks').and.to.contain(broken);

      await dueNow(broken);
      await makeWorker(store).work();
      expect(await statusOf(store, broken), 'after the error has gone').to.equal('SUCCESS');
    });

    it('LCK-25 an error while recording a failure is reported, and the run continues with the others', async () => {
      const { store } = testStore;
      const [first, broken, last] = await makeThree();
      const { taskData } = await getTask<{ paymentOrderVersionId: string }>(store, { taskCode: broken });
      // Without its phase, the release fails. The database then refuses to record this failure.
      await store.change(
        sql`DELETE FROM ${Batches} WHERE ${Batches.paymentOrderVersionId} = ${taskData.paymentOrderVersionId}`,
      );
      const worker = makeWorker(store);
      await refusing(broken, sql`NEW.${Tasks.status} = ${TaskStatus.FAILED}`, async () =>
        expect(await worker.work()).to.equal('IDLE'),
      );
      for (const code of [first, last]) expect(await statusOf(store, code)).to.equal('SUCCESS');
      expect(await readTask(store, broken)).to.deep.include({
        status: TaskStatus.PENDING,
        retryCount: 0,
        errorCode: 'NOT_RECORDED',
      });
      expect(warningsOf(worker)).to.contain('this task breaks').and.to.contain(broken);

      await dueNow(broken);
      await makeWorker(store).work();
      expect(await readTask(store, broken)).to.deep.include({
        status: TaskStatus.FAILED,
        retryCount: 1,
        errorCode: 'RELEASE_CONTEXT_MISSING',
      });
    });
  });

  describe('a phase that is already DONE for an earlier reason', () => {
    /** BUILD_FAILED has released what was RESERVED; the ACTIVE locks are left to another reason. */
    const makeDone = async (active: number) => {
      const { store } = testStore;
      const submit = await makeRevise(store, { session: { status: 'SUBMITTING' } });
      const reserved = await makeLocks(store, submit, 2);
      const ids = active === 0 ? [] : await makeLocks(store, submit, active, { lock_status: 'ACTIVE' });
      await makeRelease(store, submit, 'BUILD_FAILED');
      await makeWorker(store).work();
      expect((await readBatch(store, submit.versionId)).status).to.equal('DONE');
      return { submit, ids, last: ids.at(-1) ?? reserved.at(-1)! };
    };
    const expectRetrySucceeds = async (code: string, submit: MadeSubmit) => {
      await dueNow(code);
      await makeWorker(testStore.store).work();
      expect(await statusOf(testStore.store, code)).to.equal('SUCCESS');
      expect(await readBatch(testStore.store, submit.versionId)).to.deep.include({
        status: 'DONE',
        lastErrorCode: null,
      });
    };

    it('LCK-22 LCK-18 a failure for a later reason is recorded in the phase if locks are left', async () => {
      const { store } = testStore;
      const { submit, ids } = await makeDone(2);
      const code = await makeRelease(store, submit, 'COMPENSATION_RELEASE');
      await store.change(
        sql`CREATE TRIGGER refuse_one BEFORE UPDATE ON ${Locks} FOR EACH ROW
           BEGIN IF NEW.${Locks.id} = ${plain(ids[1]!)} THEN SIGNAL SQLSTATE '45000'
            SET MESSAGE_TEXT = 'this one breaks'; END IF; END`,
      );
      try {
        await makeWorker(store).work();
      } finally {
        await store.change(sql`DROP TRIGGER refuse_one`);
      }
      const task = await readTask(store, code);
      expect(task).to.deep.include({ status: TaskStatus.FAILED, retryCount: 1 });
      expect(await readBatch(store, submit.versionId)).to.deep.include({
        status: 'FAILED',
        ownerTaskId: task.id,
        ownerAttempt: 1,
        lastErrorCode: task.errorCode,
      });
      await expectRetrySucceeds(code, submit);
    });

    it('LCK-22 LCK-18 if the final count finds remaining locks, this is recorded as a failure of the phase', async () => {
      const { store } = testStore;
      const { submit, last } = await makeDone(1);
      // The task begins behind the last lock, so it releases nothing.
      const result = JSON.stringify({ cursor: last, releasedCount: 0, batchCount: 0 });
      const code = await makeRelease(store, submit, 'COMPENSATION_RELEASE', { result });
      await makeWorker(store).work();
      expect(await readBatch(store, submit.versionId)).to.deep.include({
        status: 'FAILED',
        lastErrorCode: 'LOCKS_LEFT',
      });
      await expectRetrySucceeds(code, submit);
    });

    it('LCK-22 LCK-18 after another failure, the phase stays DONE if no lock is left', async () => {
      const { store } = testStore;
      const { submit } = await makeDone(0);
      const done = await readBatch(store, submit.versionId);
      // This release fails at its end, because the session is SUBMITTING instead of SUBMIT_FAILED.
      const code = await makeRelease(store, submit, 'INVALID_REVISE_SESSION');
      await makeWorker(store).work();
      expect(await readTask(store, code)).to.deep.include({
        status: TaskStatus.FAILED,
        errorCode: 'CLOSEOUT_REFUSED',
      });
      expect(await readBatch(store, submit.versionId)).to.deep.equal(done);
    });
  });

  // Each case: what happens to a task, the phase's status before, whether the task owns it, and its status after.
  for (const [change, before, isOwner, after] of [
    ['FAILED', 'RUNNING', true, 'FAILED'],
    ['CANCELLED', 'RUNNING', true, 'FAILED'],
    ['REOPENED', 'RUNNING', true, 'RUNNING'],
    ['FAILED', 'RUNNING', false, 'RUNNING'],
    ['FAILED', 'DONE', true, 'DONE'],
  ] as const)
    it(`LCK-22 LCK-28 a ${before} phase is ${after} after ${isOwner ? 'its own' : 'another'} task is ${change}`, async () => {
      const { store } = testStore;
      const id = '900000001';
      const submit = await makeSubmit(store, {
        batch: { batch_status: before, owner_task_id: isOwner ? id : '1' },
      });
      const task = { ...(await readTask(store, await makeRelease(store, submit, 'BUILD_FAILED'))), id };
      await store.transaction('test', (tx) => lockReleaseActor().onStatusChange!(tx, task, change, 'WHY'));
      expect(await readBatch(store, submit.versionId)).to.include({
        status: after,
        lastErrorCode: after === 'FAILED' ? 'WHY' : null,
      });
    });

  // The one lock belongs to neither release: BUILD_FAILED leaves ACTIVE locks, and PAYMENT_FAIL names another bill.
  for (const [reason, orderBillIds] of [
    ['BUILD_FAILED', null],
    ['PAYMENT_FAIL', ['1']],
  ] as const)
    it(`LCK-18 LCK-22 a failure of ${reason} keeps its position, and the phase stays DONE if only locks of other releases are left`, async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, { batch: { batch_status: 'DONE' } });
      await makeLocks(store, submit, 1, { lock_status: 'ACTIVE', order_bill_id: '2' });
      const progress = { cursor: '7', releasedCount: 2, batchCount: 1 };
      const code = await makeRelease(
        store,
        submit,
        reason,
        { result: JSON.stringify(progress) },
        orderBillIds,
      );
      const worker = makeWorker(store);
      worker.engine.handlers.get('lock-release')!.work = () => Promise.reject(new Error('breaks'));
      await worker.work();
      expect(await readTask(store, code)).to.deep.include({ status: TaskStatus.FAILED, result: progress });
      expect((await readBatch(store, submit.versionId)).status).to.equal('DONE');
    });

  for (const [locks, status] of [
    [1, 'RUNNING'],
    [0, 'DONE'],
  ] as const)
    it(`LCK-28 a failed phase that becomes ${status} shows no error and no old position, and keeps its count`, async () => {
      const { store } = testStore;
      const submit = await makeSubmit(store, {
        batch: {
          batch_status: 'FAILED',
          last_error_code: 'X',
          last_error_message: 'x',
          last_item_id: '999999',
          processed_count: 5,
        },
      });
      // Without locks, the position is '0', the beginning.
      const [lastItemId = '0'] = await makeLocks(store, submit, locks);
      await makeRelease(store, submit, 'BUILD_FAILED');
      await makeWorker(store, { limits: { sliceMs: 0 } }).work();
      expect((await listBatches(store, submit.versionId)).at(-1)).to.include({
        batchStatus: status,
        lastErrorCode: null,
        lastErrorMessage: null,
        lastItemId,
        processedCount: 5 + locks,
      });
    });

  it('LCK-16 LCK-28 a running phase belongs to one attempt of one task, and an ended one to none', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store);
    const run = { id: '5', runningAttempt: 2, worker: 'a' };
    await store.transaction('test', async (tx) => {
      for (const phase of ['BUILD', 'LOCK_RELEASE'] as const) {
        const batch = (await lockBatch(tx, versionId, phase))!;
        batch.begin(run);
        for (const other of [
          { ...run, id: '6' },
          { ...run, runningAttempt: 3 },
        ]) {
          expect(() => batch.advance(other, '1', 1)).to.throw('is not at attempt');
          expect(() => batch.finish(other)).to.throw('is not at attempt');
        }
        batch.finish(run);
        // LOCK_RELEASE can begin again after it is DONE, for another reason.
        expect([batch.isOwnedBy(run), batch.isFinal()]).to.deep.equal([false, phase === 'BUILD']);
      }
    });
  });

  it('LCK-11 an old REVIEW_REJECTED task leaves existing locks and their phase unchanged', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    const ids = await makeLocks(store, submit, 1);
    const phases = await listBatches(store, submit.versionId);
    const code = await makeRelease(store, submit, 'REVIEW_REJECTED');
    await makeWorker(store).work();
    expect(await statusOf(store, code)).to.equal('CANCELLED');
    expect(await lockStatuses(store, ids)).to.deep.equal(['RESERVED']);
    expect(await listBatches(store, submit.versionId)).to.deep.equal(phases);
  });

  it('LCK-28 a cancelled phase neither begins nor ends again, even with nothing to do', async () => {
    const { store } = testStore;
    const submit = await makeSubmit(store);
    await cancelBatch(submit.versionId);
    const code = await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store).work();
    const release = await readTask(store, code);
    expect(release.errorCode).to.equal('RELEASE_BATCH_CANCELLED');
    // The same for the phase BUILD, with the release's row in place of a build task.
    const build = { ...release, taskData: { paymentOrderVersionId: submit.versionId, phase: 'BUILD' } };
    const begun = store.transaction('test', async (tx) => beginPhase(build, await lockSubmit(tx, build)));
    expect(await begun.catch((error) => error)).to.include({ code: 'BATCH_CANCELLED' });
  });

  // Each case: a phase, what happens to its task, the statuses of version and session, and whether the submit fails.
  for (const [phase, change, version, session, fails] of [
    ['BUILD', 'FAILED', 'BUILDING', 'SUBMITTING', true],
    ['PUBLISH', 'CANCELLED', 'BUILT', 'PUBLISHING', true],
    ['BUILD', 'REOPENED', 'BUILDING', 'SUBMITTING', false],
    ['BUILD', 'FAILED', 'BUILT', 'PUBLISHING', false],
    ['LOCK_ACTIVATE', 'FAILED', 'PUBLISHED', 'PUBLISHED_LOCK_SYNCING', false],
    ['AUDIT_PLAN', 'FAILED', 'PUBLISHED', 'PUBLISHED', false],
  ] as const)
    it(`LCK-3 LCK-13 LCK-27 DEC-10 a revision that is ${version} ${fails ? 'is released as BUILD_FAILED' : 'keeps its locks'} if the task of ${phase} is ${change}`, async () => {
      const { store } = testStore;
      const { versionId } = await makeRevise(store, {
        session: { status: session },
        version: { version_build_status: version },
      });
      await makeTask(store, 'phase', {
        task_data: JSON.stringify({ paymentOrderVersionId: versionId, phase }),
      });
      const task = await readTask(store, 'phase');
      await store.transaction('test', (tx) => paymentSubmitActor().onStatusChange!(tx, task, change, 'WHY'));
      const releases = await listTasks(store, { stage: 'lock-release' });
      expect(releases.map(({ businessKey }) => businessKey)).to.deep.equal(
        fails ? [`LOCK_RELEASE:${versionId}:BUILD_FAILED`] : [],
      );
      expect(await versionStatus(store, versionId)).to.equal(fails ? 'BUILD_FAILED' : version);
    });
});
