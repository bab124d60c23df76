/**
 * The effect of a release on the version and the session of an invalid revision. A revision from `makeRevise` is invalid by
 * default: user-1 opened it, but its order belongs to user-2.
 *
 * Its version is BUILD_FAILED, its session SUBMIT_FAILED, and its partner is 7. `makeWorker(store).work()` runs the due
 * releases; with `sliceMs: 0` it stops after one group of `batch_size` locks. A "batch" is the progress row of a phase.
 * The session itself is cancelled later, by the clean-up task `RIPSC:<session id>` (SES-1).
 */

import { expect } from 'chai';
import { sessionCleanupCode } from '../../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { cancelOpenPhases, listBatches } from '../../../src/store/payments/orders/submit-batches.ts';
import { sql } from '../../../src/store/statement.ts';
import { openTestStore, type TestStore } from '../../support/database/database.ts';
import { Batches, Versions } from '../../support/database/tables.ts';
import { readTask, statusOf } from '../../support/engine/engine.ts';
import { changeRow } from '../../support/rows/factory.ts';
import {
  lockStatuses,
  type MadeSubmit,
  makeLocks,
  makeRevise,
  makeSubmit,
  readBatch,
  readSession,
  type SubmitParts,
  spreadIds,
  versionStatus,
} from '../../support/rows/payment-factory.ts';
import {
  forgetTasks,
  makeRelease,
  makeReleaseSlots,
  makeWorker,
} from '../../support/worlds/release-world.ts';

describe('lock release: cancelling an invalid revision', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
    // Lets the ids of each table begin at another number, so that mixed-up ids are noticed.
    await spreadIds(testStore.store);
    await makeReleaseSlots(testStore.store);
  });
  after(() => testStore.drop());
  beforeEach(() => forgetTasks(testStore.store));

  /** Creates a revision with three RESERVED locks and a waiting release for the reason INVALID_REVISE_SESSION. */
  async function arrangeRelease(
    parts: SubmitParts = {},
  ): Promise<{ submit: MadeSubmit; ids: string[]; code: string }> {
    const { store } = testStore;
    const submit = await makeRevise(store, parts);
    const ids = await makeLocks(store, submit, 3);
    const code = await makeRelease(store, submit, 'INVALID_REVISE_SESSION');
    return { submit, ids, code };
  }

  async function expectRefused({ submit, code }: { submit: MadeSubmit; code: string }, errorCode: string) {
    const { store } = testStore;
    expect(await readTask(store, code)).to.deep.include({
      status: TaskStatus.FAILED,
      retryCount: 1,
      errorCode,
    });
    expect((await readSession(store, submit.sessionId)).activeSubmitId).to.not.equal(null);
    expect((await readBatch(store, submit.versionId, 'BUILD')).status).to.equal('INIT');
  }

  it('LCK-19 the release cancels phases and version and removes the submit from the selection; status and keys are left to SES-1', async () => {
    const { store } = testStore;
    const { submit, ids, code } = await arrangeRelease({ session: { state_version: 4 } });
    await store.change(
      sql`UPDATE ${Batches} SET ${Batches.batchStatus} = 'DONE'
           WHERE ${Batches.paymentOrderVersionId} = ${submit.versionId} AND ${Batches.batchPhase} = 'BUILD'`,
    );
    const other = await makeSubmit(store);
    const worker = makeWorker(store);
    await worker.work();
    expect(await statusOf(store, code)).to.equal('SUCCESS');
    expect(new Set(await lockStatuses(store, ids))).to.deep.equal(new Set(['RELEASED']));
    const phases = ['BUILD', 'PUBLISH', 'LOCK_ACTIVATE', 'AUDIT_PLAN', 'LOCK_RELEASE'];
    const batches = [];
    for (const phase of phases) batches.push((await readBatch(store, submit.versionId, phase)).status);
    expect(batches).to.deep.equal(['DONE', 'CANCELLED', 'CANCELLED', 'CANCELLED', 'DONE']);
    const version = await store.one(
      sql`SELECT ${Versions.versionBuildStatus} status, ${Versions.failureCode} code,
                 ${Versions.failurePhase} phase
            FROM ${Versions} WHERE ${Versions.id} = ${submit.versionId}`,
    );
    expect(version).to.deep.equal({
      status: 'CANCELLED',
      code: 'INVALID_REVISE_SESSION',
      // A fixed code (`CLOSEOUT_PHASE`): the submit ended when the locks of its invalid revision were released.
      phase: 'AUTH_REVISE_INVARIANT_RESERVED_RELEASED',
    });
    expect(await readSession(store, submit.sessionId)).to.deep.equal({
      status: 'SUBMIT_FAILED',
      activeSubmitId: null,
      activeReviseKey: `REVISE:${submit.orderId}`,
      activeScopeKey: `7:REVISE:${submit.orderId}`,
      invalidatedFlag: 1,
      invalidatedReason: 'INVALID_REVISE_SESSION',
      failurePhase: 'AUTH_REVISE_INVARIANT_RESERVED_RELEASED',
      stateVersion: 5,
    });
    expect((await readBatch(store, other.versionId, 'PUBLISH')).status, 'another version').to.equal('INIT');
    expect(worker.wake.woken).to.include('session-cleanup/7');
    expect(await statusOf(store, sessionCleanupCode(submit.sessionId))).to.equal('PENDING');
  });

  it('LCK-19 if the submit has an active lock, the release fails before the first group, and nothing is released', async () => {
    const { store } = testStore;
    const made = await arrangeRelease();
    const [active] = await makeLocks(store, made.submit, 1, { lock_status: 'ACTIVE' });
    await makeWorker(store).work();
    await expectRefused(made, 'ACTIVE_LOCKS_LEFT');
    expect(await lockStatuses(store, [...made.ids, active!])).to.deep.equal([
      'RESERVED',
      'RESERVED',
      'RESERVED',
      'ACTIVE',
    ]);
  });

  it('LCK-19 if an active lock appears during the release, the task fails at the end; groups that were committed stay released', async () => {
    const { store } = testStore;
    const made = await arrangeRelease({ batch: { batch_size: 2 } });
    await makeWorker(store, { limits: { sliceMs: 0 } }).work();
    const [active] = await makeLocks(store, made.submit, 1, { lock_status: 'ACTIVE' });
    await makeWorker(store).work();
    await expectRefused(made, 'ACTIVE_LOCKS_LEFT');
    expect(await lockStatuses(store, [...made.ids, active!])).to.deep.equal([
      'RELEASED',
      'RELEASED',
      'RELEASED',
      'ACTIVE',
    ]);
    expect(await versionStatus(store, made.submit.versionId)).to.equal('BUILD_FAILED');
  });

  const others: Record<string, SubmitParts> = {
    'a REVISE that is valid': { order: { create_user_id: 'user-1' } },
    'a version that is not BUILD_FAILED': { version: { version_build_status: 'CANCELLED' } },
    'a session that is not in SUBMIT_FAILED': { session: { status: 'SUBMITTING' } },
    'a session with another submit': { session: { active_submit_id: '424242' } },
  };
  for (const [what, parts] of Object.entries(others)) {
    it(`LCK-19 ${what} is not cancelled`, async () => {
      const made = await arrangeRelease(parts);
      await makeWorker(testStore.store).work();
      await expectRefused(made, 'CLOSEOUT_REFUSED');
      expect(await readTask(testStore.store, made.code)).to.deep.include({ status: TaskStatus.FAILED });
    });
  }

  const invalid: Record<string, SubmitParts> = {
    'another mode': { session: { mode: 'NEW' }, order: { create_user_id: 'user-1' } },
    'another target': { session: { target_payment_order_id: '999' }, order: { create_user_id: 'user-1' } },
    'another creator': { order: { create_user_id: 'user-2' } },
  };
  for (const [what, parts] of Object.entries(invalid)) {
    it(`LCK-29 LCK-19 ${what} makes a revision invalid`, async () => {
      const { code } = await arrangeRelease(parts);
      await makeWorker(testStore.store).work();
      expect(await statusOf(testStore.store, code)).to.equal('SUCCESS');
    });
  }

  it('LCK-19 only this reason cancels a version and its selection', async () => {
    const { store } = testStore;
    const submit = await makeRevise(store);
    await makeLocks(store, submit, 1);
    await makeRelease(store, submit, 'BUILD_FAILED');
    await makeWorker(store).work();
    expect(await versionStatus(store, submit.versionId)).to.equal('BUILD_FAILED');
    expect(await readSession(store, submit.sessionId)).to.deep.include({
      activeSubmitId: submit.versionId,
      invalidatedFlag: 0,
    });
  });

  it('LCK-19 running and failed phases are cancelled too, but never the phase of the release', async () => {
    const { store } = testStore;
    const { versionId } = await makeSubmit(store);
    for (const [batch_phase, batch_status] of [
      ['BUILD', 'FAILED'],
      ['PUBLISH', 'RUNNING'],
    ] as const)
      await changeRow(store, Batches, { payment_order_version_id: versionId, batch_phase }, { batch_status });
    await cancelOpenPhases(store, versionId);
    expect((await listBatches(store, versionId)).map((batch) => batch.batchStatus)).to.deep.equal([
      'CANCELLED',
      'CANCELLED',
      'CANCELLED',
      'CANCELLED',
      'INIT',
    ]);
  });
});
