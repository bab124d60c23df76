/**
 * Cancelling a submit and voiding an order (PAY-7, DEC-13): the state changes first, then the locks are released.
 *
 * Each test has a new partner (`roofs`) with two stations and one payable bill each. `submitAll` opens a selection,
 * selects all payable bills (or those of `selection`) and submits it, without building anything. `stateOf` counts the
 * locks of the whole order by status, and gives the status of the version's release tasks by reason.
 *
 * No worker runs by itself: `world.step` runs one transaction of a stage, `world.turn` all its due work, and
 * `world.drain` all due work of submits, releases, accounts and snapshots. The steps of a submit are: reserve the
 * bills (one step, or one for each station with `batchSize: 1`), end the build, publish, activate the locks (also in
 * groups), end the activation, plan the audit.
 */
import { expect } from 'chai';
import { submitTaskCode } from '../../../src/domain/payments/orders/payment-submit.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { sameText } from '../../../src/domain/text.ts';
import { type Statement, sql } from '../../../src/store/statement.ts';
import { cancelIfWaiting } from '../../../src/store/tasks/waiting-tasks.ts';
import { listAudit } from '../../support/api/control-plane.ts';
import { Orders, PartnerBills, Versions } from '../../support/database/tables.ts';
import { eventually, holdRows, untilWaiting } from '../../support/engine/engine.ts';
import { getTask } from '../../support/engine/tasks.ts';
import {
  approvePublished,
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

describe('payment: cancelling and voiding', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world);
  });

  const step = async (times: number) => {
    for (let taken = 0; taken < times; taken++) await world.step('payment-submit', roofs.partnerOrgId);
  };
  const cancel = (submit: Pick<OpenSubmit, 'sessionId'>) =>
    world.plane.ask('POST', `/payment-sessions/${submit.sessionId}/cancel`, { reason: 'not this month' });
  const voidOrder = (submit: OpenSubmit) =>
    world.plane.ask('POST', `/payment-orders/${submit.orderId}/void`, { reason: 'wrong account' });
  const publishOrder = async () => {
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    return submit;
  };

  describe('cancelled', () => {
    it('PAY-7 DEC-10 CON-4 USR-8 a selection that was never submitted is just cancelled', async () => {
      const session = await openSession(world, roofs);
      const { status, body } = await cancel({ sessionId: session.id });
      expect([status, body.status]).to.deep.equal([200, 'CANCELLED']);
      const kept = (await listAudit(world.store)).filter((one) => one.action === 'PAYMENT_SESSION_CANCEL');
      expect(kept.at(-1), 'who and why is kept').to.deep.include({
        target: session.id,
        before: { status: 'SELECTING' },
        after: { status: 'CANCELLED' },
        reason: 'not this month',
      });
      expect((await cancel({ sessionId: session.id })).body.code).to.equal('SESSION_ENDED');
    });

    // Each case: title, the steps that run before the cancellation, and the bills that are reserved by then.
    for (const [title, steps, locked] of [
      ['before the first batch', 0, 0],
      ['between two batches', 1, 1],
      ['after the last batch', 2, 2],
      ['when it is built', 3, 2],
    ] as const)
      it(`PAY-7 DEC-10 LCK-3 LCK-27 LCK-28 ${title}: the version is CANCELLED, its locks are released, nothing is published`, async () => {
        const submit = await submitAll(world, roofs, { batchSize: 1 });
        await step(steps);
        expect((await cancel(submit)).status).to.equal(200);
        expect(await stateOf(world.store, submit)).to.deep.include({
          session: 'CANCELLED',
          version: 'CANCELLED',
          locks: locked === 0 ? {} : { RESERVED: locked },
          releases: { SUBMIT_CANCEL: TaskStatus.PENDING },
          phases: {
            BUILD: steps === 3 ? 'DONE' : 'CANCELLED',
            PUBLISH: 'CANCELLED',
            LOCK_ACTIVATE: 'CANCELLED',
            AUDIT_PLAN: 'CANCELLED',
            LOCK_RELEASE: 'INIT',
          },
        });
        await world.drain(roofs.partnerOrgId);
        const { version, locks, releases, phases, published: pointer } = await stateOf(world.store, submit);
        expect(phases.LOCK_RELEASE).to.equal('DONE');
        expect([version, pointer, releases]).to.deep.equal([
          'CANCELLED',
          null,
          { SUBMIT_CANCEL: TaskStatus.SUCCESS },
        ]);
        expect(locks).to.deep.equal(locked === 0 ? {} : { RELEASED: locked });
        expect(
          (await locksOf(world.store, submit.orderId)).every(
            (lock) => lock.releaseReason === 'SUBMIT_CANCEL',
          ),
        ).to.equal(true);
        // The bills can be submitted again.
        const next = await submitAll(world, roofs);
        await world.drain(roofs.partnerOrgId);
        expect((await stateOf(world.store, next)).version).to.equal('PUBLISHED');
      });

    it('PAY-4 PAY-7 DEC-10 a published submit cannot be cancelled any more', async () => {
      const submit = await submitAll(world, roofs);
      await step(3);
      expect((await stateOf(world.store, submit)).session).to.equal('PUBLISHED_LOCK_SYNCING');
      expect((await cancel(submit)).body.code).to.equal('ALREADY_PUBLISHED');
      await world.drain(roofs.partnerOrgId);
      expect((await cancel(submit)).body.code).to.equal('ALREADY_PUBLISHED');
      expect(await stateOf(world.store, submit)).to.deep.include({ locks: { ACTIVE: 2 }, releases: {} });
    });

    it('PAY-7 a failed submit can be cancelled while its release continues', async () => {
      const submit = await submitAll(world, roofs);
      // With no payable bill left, the build fails at its end.
      await world.store.change(
        sql`UPDATE ${PartnerBills} SET ${PartnerBills.partnerQueryStatus} = 'UNQUALIFIED'
             WHERE ${PartnerBills.partnerOrgId} = ${roofs.partnerOrgId}`,
      );
      await step(2);
      expect((await stateOf(world.store, submit)).session).to.equal('SUBMIT_FAILED');
      expect((await cancel(submit)).status).to.equal(200);
      await world.drain(roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        session: 'CANCELLED',
        version: 'BUILD_FAILED',
        releases: { BUILD_FAILED: TaskStatus.SUCCESS },
      });
    });

    it('PAY-7 cancelling a revision does not change the published version', async () => {
      const first = await submitAll(world, roofs, {
        session: { creatorUserId: 'lin' },
        selection: { partnerBillIds: [roofs.bills[0]!.partnerBillId] },
      });
      await world.drain(roofs.partnerOrgId);
      const submit = await submitAll(world, roofs, {
        session: { mode: 'REVISE', paymentOrderId: first.orderId, creatorUserId: 'lin' },
      });
      await step(1);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 1, RESERVED: 1 });
      await cancel(submit);
      await world.drain(roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'CANCELLED',
        published: '1',
        locks: { ACTIVE: 1, RELEASED: 1 },
      });
    });
  });

  describe('voided', () => {
    it('PAY-7 LCK-3 LCK-27 voiding an order releases all its locks with ORDER_VOID, and records the person and the reason', async () => {
      const submit = await publishOrder();
      const { status, body } = await voidOrder(submit);
      expect([status, body.orderStatus]).to.deep.equal([200, 'VOID']);
      await world.drain(roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        locks: { RELEASED: 2 },
        releases: { ORDER_VOID: TaskStatus.SUCCESS },
      });
      const audit = (await listAudit(world.store)).filter((one) => one.action === 'PAYMENT_ORDER_VOID');
      expect(audit.at(-1)).to.include({ target: submit.orderId, reason: 'wrong account' });
      expect((await voidOrder(submit)).body.code).to.equal('ORDER_NOT_OPEN');
    });

    it('PAY-7 USR-9 CON-4 a program can void an order without a reason', async () => {
      const submit = await publishOrder();
      expect((await ask(world, `/payment-orders/${submit.orderId}/void`)).orderStatus).to.equal('VOID');
    });

    describe('with locks that another version still holds', () => {
      const revise = (first: OpenSubmit, partnerBillId: string) =>
        submitAll(world, roofs, {
          session: { mode: 'REVISE', paymentOrderId: first.orderId },
          selection: { partnerBillIds: [partnerBillId] },
        });
      const cancelTask = (code: string) => ask(world, `/tasks/${code}/cancel`, { reason: 'by mistake' });
      /** Cancels a release, as operators could in an older version of the software. Its locks stay. */
      const cancelRelease = async (submit: OpenSubmit) => {
        const { id } = await getTask(world.store, {
          businessKey: sql`LIKE CONCAT('LOCK_RELEASE:', ${submit.versionId}, ':%')`,
        });
        expect(
          await cancelIfWaiting(world.store, id, { code: 'CANCELLED', text: sameText('by mistake') }),
        ).to.equal(true);
      };
      /** Creates an order whose version 1 still holds the lock of a bill that version 2 has removed. */
      const makeRevised = async () => {
        const first = await publishOrder();
        const second = await revise(first, roofs.bills[1]!.partnerBillId);
        await world.turn('payment-submit', roofs.partnerOrgId);
        await cancelRelease(first);
        expect((await stateOf(world.store, second)).session).to.equal('PUBLISHED');
        return { first, second };
      };

      it('PAY-7 voiding also releases locks of removed bills that an earlier release has left', async () => {
        const { first, second } = await makeRevised();
        expect((await locksOf(world.store, first.orderId)).map((lock) => lock.versionId)).to.deep.equal([
          first.versionId,
          second.versionId,
        ]);
        expect((await voidOrder(first)).status).to.equal(200);
        await world.drain(roofs.partnerOrgId);
        expect(await stateOf(world.store, first)).to.deep.include({
          locks: { RELEASED: 2 },
          releases: { REVISE_REMOVED: TaskStatus.CANCELLED, ORDER_VOID: TaskStatus.SUCCESS },
        });
        expect((await stateOf(world.store, second)).releases).to.deep.equal({
          ORDER_VOID: TaskStatus.SUCCESS,
        });
      });

      it('PAY-7 voiding also releases the locks of a failed submit, and requests nothing for versions without locks', async () => {
        const first = await submitAll(world, roofs, {
          selection: { partnerBillIds: [roofs.bills[0]!.partnerBillId] },
        });
        await world.drain(roofs.partnerOrgId);
        // Version 2 is cancelled before it has a lock. Version 3 reserves a bill, fails, and is left with its lock.
        const empty = await revise(first, roofs.bills[1]!.partnerBillId);
        await ask(world, `/payment-sessions/${empty.sessionId}/cancel`);
        await world.drain(roofs.partnerOrgId);
        const failed = await revise(first, roofs.bills[1]!.partnerBillId);
        await step(1);
        await cancelTask(submitTaskCode(failed.versionId, 'BUILD'));
        await cancelRelease(failed);
        expect(await stateOf(world.store, failed)).to.deep.include({
          version: 'BUILD_FAILED',
          locks: { ACTIVE: 1, RESERVED: 1 },
          releases: { BUILD_FAILED: TaskStatus.CANCELLED },
        });
        expect((await voidOrder(first)).status).to.equal(200);
        await world.drain(roofs.partnerOrgId);
        expect(await stateOf(world.store, failed)).to.deep.include({
          locks: { RELEASED: 2 },
          releases: { BUILD_FAILED: TaskStatus.CANCELLED, ORDER_VOID: TaskStatus.SUCCESS },
        });
        expect((await stateOf(world.store, empty)).releases).to.deep.equal({
          SUBMIT_CANCEL: TaskStatus.SUCCESS,
        });
      });

      it('PAY-7 an order that was never published can be voided, too', async () => {
        const submit = await submitAll(world, roofs);
        await step(1);
        await cancelTask(submitTaskCode(submit.versionId, 'BUILD'));
        await cancelRelease(submit);
        expect((await voidOrder(submit)).status).to.equal(200);
        await world.drain(roofs.partnerOrgId);
        expect(await stateOf(world.store, submit)).to.deep.include({
          published: null,
          locks: { RELEASED: 2 },
          releases: { BUILD_FAILED: TaskStatus.CANCELLED, ORDER_VOID: TaskStatus.SUCCESS },
        });
      });

      it('ENG-17 PAY-7 voiding locks the versions in ascending order, and then the order', async () => {
        const { first, second } = await makeRevised();
        const lockOfVersion = (id: string) =>
          sql`SELECT ${Versions.id} FROM ${Versions} WHERE ${Versions.id} = ${id} FOR UPDATE`;
        const lockOfOrder = (id: string) =>
          sql`SELECT ${Orders.id} FROM ${Orders} WHERE ${Orders.id} = ${id} FOR UPDATE`;
        const isFree = async (lock: Statement) =>
          world.store
            .transaction('test', (tx) => tx.many(sql`${lock} NOWAIT`))
            .then(
              () => true,
              () => false,
            );
        /** Whether the rows of the first version, the second version and the order are unlocked. */
        const free = async () => [
          await isFree(lockOfVersion(first.versionId)),
          await isFree(lockOfVersion(second.versionId)),
          await isFree(lockOfOrder(first.orderId)),
        ];
        // The test holds the row that voiding needs next, and checks that voiding has not locked any later row yet.
        const holdsFirst = await holdRows(world.store, lockOfVersion(first.versionId));
        const holdsSecond = await holdRows(world.store, lockOfVersion(second.versionId));
        const voided = voidOrder(first);
        await untilWaiting(world.store);
        await holdsSecond.release();
        expect(await free(), 'it waits for the first').to.deep.equal([false, true, true]);
        const holdsAgain = await holdRows(world.store, lockOfVersion(second.versionId));
        await holdsFirst.release();
        await eventually('it has the first', async () => !(await isFree(lockOfVersion(first.versionId))));
        await untilWaiting(world.store);
        expect(await free(), 'it waits for the second').to.deep.equal([false, false, true]);
        const holdsOrder = await holdRows(world.store, lockOfOrder(first.orderId));
        await holdsAgain.release();
        await eventually('it has the second', async () => !(await isFree(lockOfVersion(second.versionId))));
        await holdsOrder.release();
        expect((await voided).status).to.equal(200);
      });

      for (const [title, cancelled, refusal] of [
        ['begins', false, [409, 'SUBMIT_UNDER_WAY']],
        ['begins and ends', true, [503, 'BUSY']],
      ] as const)
        it(`PAY-7 voiding takes account of a submit that ${title} at the same time`, async () => {
          const submit = await publishOrder();
          const session = await openSession(world, roofs, { mode: 'REVISE', paymentOrderId: submit.orderId });
          await ask(world, `/payment-sessions/${session.id}/bills`, {
            partnerBillIds: [roofs.bills[1]!.partnerBillId],
          });
          // Voiding has listed the versions when it waits for this row. The submit then adds one that is not in the
          // list.
          const held = await holdRows(
            world.store,
            sql`SELECT ${Versions.id} FROM ${Versions} WHERE ${Versions.id} = ${submit.versionId} FOR UPDATE`,
          );
          const voided = voidOrder(submit);
          await untilWaiting(world.store);
          await ask(world, `/payment-sessions/${session.id}/submit`);
          // After a cancellation, no submit is running, but the list is out of date. Voiding must be repeated (BUSY).
          if (cancelled) await ask(world, `/payment-sessions/${session.id}/cancel`);
          await held.release();
          const { status, body } = await voided;
          expect([status, body.code]).to.deep.equal(refusal);
          if (cancelled) expect((await voidOrder(submit)).status).to.equal(200);
        });
    });

    it('DEC-13 PAY-7 an order with a payment cannot be voided, even if the payment was reversed', async () => {
      const submit = await publishOrder();
      const [lock] = await locksOf(world.store, submit.orderId);
      const results = `/payment-orders/${submit.orderId}/payment-results`;
      const common = { paymentOrderVersionId: submit.versionId };
      const paidTime = '2026-02-01T08:00:00Z';
      const paid = {
        eventId: `void-${submit.orderId}`,
        outcome: 'PAID',
        orderBillId: lock!.orderBillId,
        amount: '1.00',
        paidTime,
      };
      await approvePublished(world, submit);
      await ask(world, results, { ...common, results: [paid] });
      expect((await voidOrder(submit)).body.code).to.equal('ORDER_PAID');
      const back = {
        eventId: `back-${submit.orderId}`,
        outcome: 'REVERSED',
        reversedEventId: paid.eventId,
        paidTime,
      };
      await ask(world, results, { ...common, results: [back] });
      expect((await voidOrder(submit)).body.code).to.equal('ORDER_PAID');
    });

    it('DEC-26 PAY-7 an order with only a failed payment can be voided', async () => {
      const submit = await publishOrder();
      await approvePublished(world, submit);
      const [lock] = await locksOf(world.store, submit.orderId);
      await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
        paymentOrderVersionId: submit.versionId,
        results: [{ eventId: `fail-${submit.orderId}`, outcome: 'FAILED', orderBillId: lock!.orderBillId }],
      });
      expect((await voidOrder(submit)).status).to.equal(200);
    });

    it('PAY-7 an order cannot be voided while a submit is running or its locks are being activated', async () => {
      const submit = await submitAll(world, roofs);
      expect((await voidOrder(submit)).body.code).to.equal('SUBMIT_UNDER_WAY');
      await step(2);
      expect((await voidOrder(submit)).body.code, 'built').to.equal('SUBMIT_UNDER_WAY');
      await step(1);
      expect((await voidOrder(submit)).body.code).to.equal('SUBMIT_UNDER_WAY');
      await world.drain(roofs.partnerOrgId);
      expect((await voidOrder(submit)).status).to.equal(200);
    });

    it('PAY-7 DEC-26 PAY-1 a voided order accepts no results, no revision and no other creator', async () => {
      const submit = await publishOrder();
      const [lock] = await locksOf(world.store, submit.orderId);
      await voidOrder(submit);
      const common = { paymentOrderVersionId: submit.versionId };
      const asked: readonly [string, object][] = [
        [
          `/payment-orders/${submit.orderId}/audit-results`,
          { ...common, eventId: `a-${submit.orderId}`, result: 'APPROVED' },
        ],
        [
          `/payment-orders/${submit.orderId}/payment-results`,
          {
            ...common,
            results: [{ eventId: `p-${submit.orderId}`, outcome: 'FAILED', orderBillId: lock!.orderBillId }],
          },
        ],
        [`/payment-orders/${submit.orderId}/creator`, { creatorUserId: 'wang' }],
        [
          '/payment-sessions',
          {
            mode: 'REVISE',
            partnerOrgId: roofs.partnerOrgId,
            months: roofs.months,
            paymentOrderId: submit.orderId,
          },
        ],
      ];
      for (const [path, body] of asked)
        expect((await world.plane.ask('POST', path, body)).body.code, path).to.equal('ORDER_NOT_OPEN');
    });

    it('PAY-7 an unknown order is not found', async () => {
      for (const [path, body] of [
        ['void', { reason: 'x' }],
        ['creator', { creatorUserId: 'x' }],
      ] as const)
        expect((await world.plane.ask('POST', `/payment-orders/999999/${path}`, body)).status).to.equal(404);
    });
  });
});
