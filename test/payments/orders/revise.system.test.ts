/**
 * Revising an order: which bills are kept, added and removed, and what happens to a revision that is no longer allowed
 * because the order was handed over (PAY-1, PAY-3, PAY-5, LCK-29).
 *
 * Each test begins with three payable bills of 110.00, of which bills 0 and 1 are in a published order (`first`). So
 * `revise` with `ids([1, 2])` submits a revision that removes bill 0, keeps bill 1 and adds bill 2. `locks()` lists the
 * order's locks, the oldest first.
 *
 * No worker runs by itself: `world.step` runs one transaction of a stage, `world.turn` all its due work, and
 * `world.drain` all due work of submits, releases, accounts and snapshots. `stateOf` counts the locks of the whole
 * order by status, and gives the status of the version's release tasks by reason.
 */

import { expect } from 'chai';
import { submitTaskCode } from '../../../src/domain/payments/orders/payment-submit.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { listBatches } from '../../../src/store/payments/orders/submit-batches.ts';
import { sql } from '../../../src/store/statement.ts';
import { PartnerBills } from '../../support/database/tables.ts';
import { readTask } from '../../support/engine/engine.ts';
import { getTask, makeTasksDue } from '../../support/engine/tasks.ts';
import {
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
} from '../../support/worlds/payments.ts';
import { makeRelease } from '../../support/worlds/release-world.ts';

const CREATOR = 'lin';

describe('payment: revising an order', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let first: OpenSubmit;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  /** Three bills, of which the first two are in a published order. */
  beforeEach(async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    first = await submitAll(world, roofs, {
      session: { creatorUserId: CREATOR },
      selection: { partnerBillIds: ids([0, 1]) },
    });
    await world.drain(roofs.partnerOrgId);
  });

  const ids = (indexes: readonly number[]) => indexes.map((index) => roofs.bills[index]!.partnerBillId);
  const revise = (selection: object, batchSize?: number) =>
    submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: first.orderId, creatorUserId: CREATOR },
      selection,
      ...(batchSize === undefined ? {} : { batchSize }),
    });
  const bills = async (versionId: string) =>
    (
      await world.plane.ask(
        'GET',
        `/payment-orders/${first.orderId}/bills?paymentOrderVersionId=${versionId}`,
      )
    ).body.items;
  const locks = () => locksOf(world.store, first.orderId);

  it('PAY-3 PAY-5 a revision keeps existing bills, reserves new ones and releases removed ones', async () => {
    const submit = await revise({ partnerBillIds: ids([1, 2]) });
    await world.turn('payment-submit', roofs.partnerOrgId);
    const [removed, kept, added] = await locks();
    expect(removed).to.include({ lockStatus: 'ACTIVE', versionId: first.versionId, dataVersion: '1' });
    expect(kept).to.include({ lockStatus: 'ACTIVE', versionId: submit.versionId, dataVersion: '2' });
    expect(added).to.include({ lockStatus: 'ACTIVE', versionId: submit.versionId, dataVersion: '2' });
    const items = await bills(submit.versionId);
    expect(items.map((item: { kept: boolean }) => item.kept).sort()).to.deep.equal([false, true]);
    expect(items.map((item: { orderBillId: string }) => item.orderBillId)).to.include(kept?.orderBillId);
    expect((await stateOf(world.store, first)).releases).to.deep.equal({
      REVISE_REMOVED: TaskStatus.PENDING,
    });
    await world.drain(roofs.partnerOrgId);
    expect((await locks())[0]).to.include({ lockStatus: 'RELEASED', releaseReason: 'REVISE_REMOVED' });
    expect(await stateOf(world.store, submit)).to.deep.include({
      session: 'PUBLISHED',
      version: 'PUBLISHED',
      published: '2',
      locks: { ACTIVE: 2, RELEASED: 1 },
    });
  });

  it('PAY-5 LCK-4 LCK-27 the release with REVISE_REMOVED names the order bills of the earlier version', async () => {
    await revise({ partnerBillIds: ids([1]) });
    await world.turn('payment-submit', roofs.partnerOrgId);
    const [removed] = await locks();
    const { taskData } = await getTask(world.store, {
      stage: 'lock-release',
      partnerOrgId: roofs.partnerOrgId,
    });
    expect(taskData).to.deep.equal({
      paymentOrderVersionId: first.versionId,
      lockReleaseReason: 'REVISE_REMOVED',
      taskScene: 'LOCK_RELEASE',
      orderBillIds: [removed?.orderBillId],
    });
  });

  it('PAY-5 if no bill was removed, nothing is released; the batch size does not change the result', async () => {
    const submit = await revise({ partnerBillIds: ids([0, 1, 2]) }, 1);
    await world.drain(roofs.partnerOrgId);
    expect(await stateOf(world.store, submit)).to.deep.include({
      session: 'PUBLISHED',
      locks: { ACTIVE: 3 },
    });
    expect((await stateOf(world.store, first)).releases).to.deep.equal({});
    expect(new Set((await locks()).map((lock) => lock.versionId))).to.deep.equal(new Set([submit.versionId]));
  });

  it('PAY-3 DEC-11 the amount of a kept bill does not change', async () => {
    await world.store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.freezeAmount} = 50 WHERE ${PartnerBills.id} = ${ids([0])[0]!}`,
    );
    const submit = await revise({ partnerBillIds: ids([0, 2]) });
    await world.drain(roofs.partnerOrgId);
    const items: { partnerBillId: string; amount: string }[] = await bills(submit.versionId);
    expect(items.find((item) => item.partnerBillId === ids([0])[0])?.amount).to.equal('110.00');
  });

  /** Runs the build (one batch and its end) and the publish, but not the activation. */
  const publishOnly = async () => {
    for (let step = 0; step < 3; step++) await world.step('payment-submit', roofs.partnerOrgId);
  };
  const requestRelease = (versionId: string, lockReleaseReason: string, more: object = {}) =>
    world.plane.ask('POST', '/lock-releases', {
      paymentOrderVersionId: versionId,
      lockReleaseReason,
      ...more,
    });

  it('PAY-5 the activation waits while a release of an earlier version is unfinished', async () => {
    // A cancelled revision provides an earlier version for which a release can be requested later.
    const cancelled = await revise({ partnerBillIds: ids([0]) });
    await ask(world, `/payment-sessions/${cancelled.sessionId}/cancel`);
    await world.drain(roofs.partnerOrgId);
    const submit = await revise({ partnerBillIds: ids([1, 2]) });
    await publishOnly();
    expect((await stateOf(world.store, submit)).version).to.equal('PUBLISHED');
    const asked = await requestRelease(cancelled.versionId, 'COMPENSATION_RELEASE', {
      note: 'once more, to be sure',
    });
    expect(asked.status).to.equal(202);
    await world.turn('payment-submit', roofs.partnerOrgId);
    const waiting = await readTask(world.store, submitTaskCode(submit.versionId, 'LOCK_ACTIVATE'));
    expect([waiting.status, waiting.retryCount, waiting.busySince !== null]).to.deep.equal([
      TaskStatus.PENDING,
      0,
      true,
    ]);
    expect((await locks())[1]?.versionId, 'kept locks still belong to the earlier version').to.equal(
      first.versionId,
    );
    await world.turn('lock-release', roofs.partnerOrgId);
    await makeTasksDue(world.store, { id: waiting.id });
    await world.turn('payment-submit', roofs.partnerOrgId);
    expect((await stateOf(world.store, submit)).session).to.equal('PUBLISHED');
  });

  it('LCK-3 PAY-5 until a revision has activated its locks, the release of bills of the earlier version cannot be requested', async () => {
    const submit = await revise({ partnerBillIds: ids([1, 2]) });
    await publishOnly();
    const [removed, kept] = await locks();
    const askAll = async () => [
      (await requestRelease(first.versionId, 'RESUBMIT_REFRESH')).status,
      (await requestRelease(first.versionId, 'REVISE_REMOVED', { selection: 'WHOLE_SUBMISSION' })).status,
      (
        await requestRelease(first.versionId, 'REVISE_REMOVED', {
          selection: { orderBillIds: [kept!.orderBillId] },
        })
      ).status,
    ];
    expect(await askAll()).to.deep.equal([409, 409, 409]);
    await world.drain(roofs.partnerOrgId);
    expect(await stateOf(world.store, submit)).to.deep.include({ session: 'PUBLISHED' });
    expect((await locks())[0]).to.include({ id: removed!.id, releaseReason: 'REVISE_REMOVED' });
    expect(await askAll()).to.deep.equal([202, 202, 202]);
    await world.drain(roofs.partnerOrgId);
    expect((await locks())[1], 'it is the revision’s by now').to.include({
      id: kept!.id,
      lockStatus: 'ACTIVE',
      versionId: submit.versionId,
    });
  });

  it('PAY-2 PAY-3 PAY-5 LCK-16 a revision keeps, adds and removes months of one station; all phases have its group size', async () => {
    roofs = await makePayableRoofs(world, {
      stations: 1,
      months: ['2026-01', '2026-02', '2026-03', '2026-04', '2026-05'],
    });
    first = await submitAll(world, roofs, {
      session: { creatorUserId: CREATOR },
      selection: { partnerBillIds: ids([0, 1, 2, 3]) },
    });
    await world.turn('payment-submit', roofs.partnerOrgId);
    const { versionId } = await revise({ partnerBillIds: ids([2, 3, 4]) }, 1);
    for (const stage of ['payment-submit', 'lock-release'] as const)
      await world.turn(stage, roofs.partnerOrgId);
    expect((await locks()).map((lock) => [lock.lockStatus, lock.versionId])).to.deep.equal([
      ...Array(2).fill(['RELEASED', first.versionId]),
      ...Array(3).fill(['ACTIVE', versionId]),
    ]);
    // There are five rows: the four phases of the submit, and LOCK_RELEASE.
    expect((await listBatches(world.store, versionId)).map(({ batchSize }) => batchSize)).to.deep.equal(
      Array(5).fill(1),
    );
  });

  it('a revision keeps no bill while a release of the published version is unfinished', async () => {
    const { versionId } = await revise({ partnerBillIds: ids([0]) });
    // Inserts a release task that never runs here, so the build waits.
    await makeRelease(world.store, first, 'COMPENSATION_RELEASE');
    await world.turn('payment-submit', roofs.partnerOrgId);
    expect(await bills(versionId)).to.deep.equal([]);
    expect(await readTask(world.store, submitTaskCode(versionId, 'BUILD'))).to.include({
      status: TaskStatus.PENDING,
      retryCount: 0,
    });
  });

  describe('an invalid revision', () => {
    const handOver = () => ask(world, `/payment-orders/${first.orderId}/creator`, { creatorUserId: 'wang' });

    it('PAY-1 LCK-29 a revision that is already invalid is refused at submit', async () => {
      const session = await openSession(world, roofs, {
        mode: 'REVISE',
        paymentOrderId: first.orderId,
        creatorUserId: CREATOR,
      });
      await ask(world, `/payment-sessions/${session.id}/bills`, { partnerBillIds: ids([0]) });
      await handOver();
      const { status, body } = await world.plane.ask('POST', `/payment-sessions/${session.id}/submit`);
      expect([status, body.code]).to.deep.equal([409, 'NOT_THE_CREATOR']);
    });

    it('LCK-29 a revision that is already published is completed, although its order is handed over', async () => {
      const submit = await revise({ partnerBillIds: ids([0, 2]) });
      await publishOnly();
      await handOver();
      await world.turn('payment-submit', roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.include({ session: 'PUBLISHED', published: '2' });
    });

    // The steps that run before the order is handed over. The build has three: one for each bill, and its end.
    for (const [title, steps] of [
      ['before its build', 0],
      ['between two batches of its build', 1],
      ['between build and publish', 3],
    ] as const)
      it(`LCK-3 LCK-29 PAY-1 LCK-27 SES-1 a revision that becomes invalid ${title} fails, its bills are released, and its selection is cancelled`, async () => {
        const submit = await revise({ partnerBillIds: ids([0, 2]) }, 1);
        for (let step = 0; step < steps; step++) await world.step('payment-submit', roofs.partnerOrgId);
        await handOver();
        await world.turn('payment-submit', roofs.partnerOrgId);
        expect(await stateOf(world.store, submit)).to.deep.include({
          session: 'SUBMIT_FAILED',
          version: 'BUILD_FAILED',
          failureCode: 'INVALID_REVISE_SESSION',
          releases: { INVALID_REVISE_SESSION: TaskStatus.PENDING },
          published: '1',
        });
        const phase = steps < 3 ? 'BUILD' : 'PUBLISH';
        const task = await readTask(world.store, submitTaskCode(submit.versionId, phase));
        expect([task.status, task.errorCode]).to.deep.equal([TaskStatus.CANCELLED, 'INVALID_REVISE_SESSION']);
        await world.drain(roofs.partnerOrgId);
        const state = await stateOf(world.store, submit);
        expect([state.version, state.session]).to.deep.equal(['CANCELLED', 'CANCELLED']);
        expect((await locks()).slice(0, 2).map((lock) => lock.lockStatus)).to.deep.equal([
          'ACTIVE',
          'ACTIVE',
        ]);
      });

    it('PAY-7 LCK-29 after an order was handed over, a failed revision cannot be cancelled manually, neither before nor after its clean-up', async () => {
      const submit = await revise({ partnerBillIds: ids([0]) });
      await handOver();
      const cancelled = async () => {
        const { status, body } = await world.plane.ask(
          'POST',
          `/payment-sessions/${submit.sessionId}/cancel`,
        );
        return [status, body.code];
      };
      await world.turn('payment-submit', roofs.partnerOrgId);
      expect(await cancelled()).to.deep.equal([409, 'SESSION_INVALIDATED']);
      await world.turn('lock-release', roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'CANCELLED',
        session: 'SUBMIT_FAILED',
      });
      expect(await cancelled()).to.deep.equal([409, 'SESSION_INVALIDATED']);
    });
  });
});
