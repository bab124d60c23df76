/**
 * Two transactions run at the same time, in a forced order: the first stops just before its commit, and the second
 * waits for it (ENG-16, PAY-3, PAY-4, PAY-7, STA-9). In the end, there is never a published version without its locks,
 * and never a lock without a submit.
 *
 * Each test begins with a submit of two stations with one bill each (rent 120.00), of which no step has run. Step 1
 * reserves both bills, step 2 ends the build, and step 3 publishes. No worker runs by itself: `world.step` runs one
 * transaction of a stage, `world.turn` all its due work, and `world.drain` all due work of submits, releases, accounts
 * and snapshots. `stateOf` counts the locks of the whole order by status, and gives the status of the version's release
 * tasks by reason.
 *
 * `stopWork` (the next transaction of a stage) and `stopCommand` (a request) start the first transaction and hold it
 * before its commit. `inOrder` starts the second, waits until it is blocked, commits the first, and returns the result
 * of the second.
 */

import { expect } from 'chai';
import { handOverOrder } from '../../../src/actions/payments/orders/hand-over-order.ts';
import { submitSession } from '../../../src/actions/payments/orders/start-submit.ts';
import { voidOrder } from '../../../src/actions/payments/orders/void-order.ts';
import { cancelPaymentSession } from '../../../src/actions/payments/selection/cancel-session.ts';
import { submitTaskCode } from '../../../src/domain/payments/orders/payment-submit.ts';
import { Place } from '../../../src/domain/pushes/place.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { PartnerBills, Places, Sessions, Versions } from '../../support/database/tables.ts';
import { holdRows, readTask, untilWaiting } from '../../support/engine/engine.ts';
import { listTasks, makeTasksDue } from '../../support/engine/tasks.ts';
import {
  commitInOrder,
  type Stopped,
  stopCommand,
  stopStageWork,
} from '../../support/faults/stopped-transactions.ts';
import { withGuardsTakenLate } from '../../support/faults/while-waiting.ts';
import { versionStatus } from '../../support/rows/payment-factory.ts';
import {
  ask,
  JANUARY,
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
import { acceptPush, bill } from '../../support/worlds/stages.ts';

describe('payment: two operations at the same time', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  let submit: OpenSubmit;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world);
    submit = await submitAll(world, roofs);
  });

  const steps = async (times: number) => {
    for (let taken = 0; taken < times; taken++) await world.step('payment-submit', roofs.partnerOrgId);
  };
  const command = { actor: 'test', reason: null };
  const cancel = (store: Store = world.store) => cancelPaymentSession(store, submit.sessionId, command);
  /** Returns 'done', or the code of the error. */
  const codeOf = (done: Promise<unknown>) =>
    done.then(() => 'done').catch((error) => error.code ?? error.name);

  const stopWork = (stage: StageName) => stopStageWork(world, stage, roofs.partnerOrgId);
  const inOrder = <T>(first: Stopped, second: () => Promise<T>) => commitInOrder(world.store, first, second);

  // A build's task carries the token and attempt of its submit. The version must have the
  // same.
  for (const [what, column] of [
    ['token', sql`${Versions.submitToken} = 'another'`],
    ['attempt', sql`${Versions.submitAttempt} = ${Versions.submitAttempt} + 1`],
  ] as const)
    it(`PAY-3 PAY-4 a build whose version has another ${what} reserves nothing`, async () => {
      await world.store.changeExactly(
        1,
        'another submit of the version',
        sql`UPDATE ${Versions} SET ${column} WHERE ${Versions.id} = ${submit.versionId}`,
      );
      await world.drain(roofs.partnerOrgId);
      const { status, errorCode } = await readTask(world.store, submitTaskCode(submit.versionId, 'BUILD'));
      expect([status, errorCode]).to.deep.equal([TaskStatus.CANCELLED, 'SUBMIT_GIVEN_UP']);
      expect(await locksOf(world.store, submit.orderId)).to.deep.equal([]);
      // The build's task has ended, but the version is still in the state BUILDING. Cancel it, as an operator would.
      await cancel();
      await world.drain(roofs.partnerOrgId);
    });

  describe('a cancel and a build', () => {
    it('PAY-3 PAY-7 build before cancel: the reserved batch is released with the others', async () => {
      const first = await stopWork('payment-submit');
      await inOrder(first, cancel);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'CANCELLED',
        session: 'CANCELLED',
        locks: { RESERVED: 2 },
      });
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ RELEASED: 2 });
    });

    it('PAY-3 PAY-7 cancel before build: the build reserves nothing', async () => {
      const first = await stopCommand(world.store, cancel);
      await inOrder(first, () => world.turn('payment-submit', roofs.partnerOrgId));
      expect(await stateOf(world.store, submit)).to.deep.include({ version: 'CANCELLED', locks: {} });
      const task = await readTask(world.store, submitTaskCode(submit.versionId, 'BUILD'));
      expect([task.status, task.errorCode]).to.deep.equal([TaskStatus.CANCELLED, 'SUBMIT_GIVEN_UP']);
    });
  });

  describe('a submit and a cancel', () => {
    const openOtherSelection = async () => {
      const session = await openSession(world, roofs);
      await ask(world, `/payment-sessions/${session.id}/bills`);
      return session.id as string;
    };
    const versionsOf = (sessionId: string) =>
      world.store.many(
        sql`SELECT ${pick(Versions, 'id')} FROM ${Versions} WHERE ${Versions.sessionId} = ${sessionId}`,
      );
    const submitting = (sessionId: string) => (store: Store) =>
      submitSession(store, sessionId, 'test').then(() => undefined);

    it('PAY-2 PAY-7 submit before cancel: the cancel must wait, and then also cancels the version', async () => {
      const sessionId = await openOtherSelection();
      const first = await stopCommand(world.store, submitting(sessionId));
      const cancelIt = () => cancelPaymentSession(world.store, sessionId, command);
      // The new version appeared while the cancel waited, so the cancel has to be repeated.
      expect(await inOrder(first, () => codeOf(cancelIt()))).to.equal('BusyError');
      await cancelIt();
      const [version, ...others] = await versionsOf(sessionId);
      expect(others).to.deep.equal([]);
      expect(await versionStatus(world.store, version!.id)).to.equal('CANCELLED');
    });

    it('PAY-2 PAY-7 cancel before submit: there is nothing to submit any more', async () => {
      const sessionId = await openOtherSelection();
      const first = await stopCommand(world.store, (store) =>
        cancelPaymentSession(store, sessionId, command),
      );
      expect(await inOrder(first, () => codeOf(submitting(sessionId)(world.store)))).to.equal(
        'SESSION_NOT_OPEN',
      );
      expect(await versionsOf(sessionId)).to.deep.equal([]);
    });
  });

  it('ENG-17 PAY-7 a cancel locks the version before its selection, in the same order as a build', async () => {
    const held = await holdRows(
      await world.stages.testStore.openAnother(),
      sql`SELECT ${Versions.id} FROM ${Versions} WHERE ${Versions.id} = ${submit.versionId} FOR UPDATE`,
    );
    const cancelled = cancel();
    await untilWaiting(world.store);
    // NOWAIT would fail if the waiting cancel had already locked the selection.
    await world.store.transaction('test', (tx) =>
      tx.one(
        sql`SELECT ${Sessions.id} FROM ${Sessions} WHERE ${Sessions.id} = ${submit.sessionId} FOR UPDATE NOWAIT`,
      ),
    );
    await held.release();
    await cancelled;
    expect((await stateOf(world.store, submit)).session).to.equal('CANCELLED');
  });

  describe('a publish and a cancel', () => {
    beforeEach(() => steps(2));

    it('PAY-4 PAY-7 publish before cancel: the version stays published and keeps its locks', async () => {
      const first = await stopWork('payment-submit');
      expect(await inOrder(first, () => codeOf(cancel()))).to.equal('ALREADY_PUBLISHED');
      await world.drain(roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'PUBLISHED',
        session: 'PUBLISHED',
        locks: { ACTIVE: 2 },
        releases: {},
      });
    });

    it('PAY-4 PAY-7 cancel before publish: the version is never published', async () => {
      const first = await stopCommand(world.store, cancel);
      await inOrder(first, () => world.turn('payment-submit', roofs.partnerOrgId));
      await world.drain(roofs.partnerOrgId);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'CANCELLED',
        published: null,
        locks: { RELEASED: 2 },
      });
    });
  });

  describe('a publish and a release of the same version', () => {
    beforeEach(async () => {
      await steps(2);
      // Our code never creates such a release: a failed build's release for a version that is BUILT.
      await makeRelease(world.store, submit, 'BUILD_FAILED', { partner_org_id: roofs.partnerOrgId });
    });

    it('PAY-4 LCK-13 publish before release: no lock of the version is released', async () => {
      const first = await stopWork('payment-submit');
      await inOrder(first, () => world.turn('lock-release', roofs.partnerOrgId));
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'PUBLISHED',
        published: '1',
        locks: { RESERVED: 2 },
        releases: { BUILD_FAILED: TaskStatus.CANCELLED },
      });
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 2 });
    });

    it('PAY-4 LCK-16 release before publish: the publish counts the locks again and fails', async () => {
      const first = await stopWork('lock-release');
      await inOrder(first, () => world.turn('payment-submit', roofs.partnerOrgId));
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'BUILD_FAILED',
        failureCode: 'RESERVED_LOCK_INCOMPLETE',
        published: null,
        locks: { RELEASED: 2 },
      });
    });
  });

  describe('a reservation and a station that commits', () => {
    beforeEach(async () => {
      await acceptPush(world.store, roofs.partnerOrgId, [
        { mapping: roofs.mappings[0]!, bills: [bill(JANUARY, { rent: '90.00' })] },
      ]);
    });
    /** Hides the unfinished push from the submit, which would otherwise drop the bill before it reserves a lock. */
    const hidePush = () =>
      world.store.change(
        sql`UPDATE ${Places} SET ${Places.place} = ${Place.SUPERSEDED}
             WHERE ${Places.place} = ${Place.STATION_PENDING}`,
      );
    const showPush = () =>
      world.store.change(
        sql`UPDATE ${Places} SET ${Places.place} = ${Place.STATION_PENDING}
             WHERE ${Places.place} = ${Place.SUPERSEDED}`,
      );

    it('STA-9 PAY-3 station before reservation: no reservation is possible between the station’s second check and its commit', async () => {
      const first = await stopWork('bill-station');
      await inOrder(first, () => world.step('payment-submit', roofs.partnerOrgId));
      // The build has seen the new push of the first station, so it has reserved only the second one.
      const [lock, ...others] = await locksOf(world.store, submit.orderId);
      expect(others).to.deep.equal([]);
      expect(lock?.lockKey).to.equal(`${roofs.bills[1]!.platformStationId}:${JANUARY}`);
    });

    it('STA-9 PAY-3 DEC-4 reservation before station: the station finds the lock and writes nothing', async () => {
      await hidePush();
      const first = await stopWork('payment-submit');
      await showPush();
      await withGuardsTakenLate(() => inOrder(first, () => world.turn('bill-station', roofs.partnerOrgId)));
      const rents = await world.store.many(
        sql`SELECT ${pick(PartnerBills, 'rent')} FROM ${PartnerBills}
             WHERE ${PartnerBills.id} = ${roofs.bills[0]!.partnerBillId}`,
      );
      expect(rents).to.deep.equal([{ rent: '120.00' }]);
      const tasks = await listTasks(world.store, { stage: 'bill-station', partnerOrgId: roofs.partnerOrgId });
      expect(tasks.at(-1)?.errorCode).to.equal('PAYMENT_LOCKED');
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ RESERVED: 2 });
    });
  });

  describe('two submits for the same bills', () => {
    it('PAY-3 DEC-12 ENG-16 the second submit waits for the guards, and its reason names the first order', async () => {
      const other = await submitAll(world, roofs);
      const first = await stopWork('payment-submit');
      // The second submit runs in slot 2, because the first one holds slot 1.
      await inOrder(first, () => world.turn('payment-submit', roofs.partnerOrgId, 2));
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 2 });
      expect(await stateOf(world.store, other)).to.deep.include({
        version: 'BUILD_FAILED',
        failureCode: 'NOTHING_TO_PAY',
        locks: {},
      });
      const { body } = await world.plane.ask('GET', `/payment-sessions/${other.sessionId}`);
      expect(body.selection.dropped).to.deep.equal([
        { reason: `LOCKED_BY_ORDER:${submit.orderId}`, bills: 2 },
      ]);
    });
  });

  describe('a second attempt and the release of the first', () => {
    it('PAY-3 a build waits until its order has released the bills, and this does not count as a failure', async () => {
      // The first attempt reserves both bills and is cancelled. Its release has not run when the second one begins.
      await steps(1);
      const code = submitTaskCode(submit.versionId, 'BUILD');
      await ask(world, `/tasks/${code}/cancel`, { reason: 'start again' });
      const again = await ask(world, `/payment-sessions/${submit.sessionId}/submit`);
      await world.turn('payment-submit', roofs.partnerOrgId);
      const waiting = await readTask(world.store, again.taskCode);
      expect([waiting.status, waiting.retryCount, waiting.busySince !== null]).to.deep.equal([
        TaskStatus.PENDING,
        0,
        true,
      ]);
      await world.turn('lock-release', roofs.partnerOrgId);
      await makeTasksDue(world.store, { id: waiting.id });
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 2, RELEASED: 2 });
    });
  });

  describe('an order that is published', () => {
    it('PAY-7 PAY-2 if an order is voided while a revision is submitted, only one of the two succeeds', async () => {
      await world.drain(roofs.partnerOrgId);
      const session = await ask(world, '/payment-sessions', {
        mode: 'REVISE',
        partnerOrgId: roofs.partnerOrgId,
        months: roofs.months,
        paymentOrderId: submit.orderId,
      });
      await ask(world, `/payment-sessions/${session.id}/bills`);
      const first = await stopCommand(world.store, (store) =>
        voidOrder(store, submit.orderId, { actor: 'test', reason: 'x' }),
      );
      const { body } = await inOrder(first, () =>
        world.plane.ask('POST', `/payment-sessions/${session.id}/submit`),
      );
      expect(body.code).to.equal('ORDER_NOT_OPEN');
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ RELEASED: 2 });
    });

    it('LCK-29 PAY-4 if an order is handed over while its revision is published, the publish is refused if it comes second', async () => {
      await world.drain(roofs.partnerOrgId);
      const revise = await submitAll(world, roofs, {
        session: { mode: 'REVISE', paymentOrderId: submit.orderId },
      });
      await steps(2);
      const first = await stopCommand(world.store, (store) =>
        handOverOrder(store, submit.orderId, 'wang', { name: 'test', isAdminToken: true }),
      );
      await inOrder(first, () => world.turn('payment-submit', roofs.partnerOrgId));
      expect(await stateOf(world.store, revise)).to.deep.include({
        version: 'BUILD_FAILED',
        failureCode: 'INVALID_REVISE_SESSION',
        published: '1',
      });
    });

    it('DEC-13 PAY-4 DEC-26 a payment that arrives while a revision is published is refused if it names the replaced version', async () => {
      await world.drain(roofs.partnerOrgId);
      await submitAll(world, roofs, { session: { mode: 'REVISE', paymentOrderId: submit.orderId } });
      await steps(2);
      const [lock] = await locksOf(world.store, submit.orderId);
      const first = await stopWork('payment-submit');
      const { body } = await inOrder(first, () =>
        world.plane.ask('POST', `/payment-orders/${submit.orderId}/payment-results`, {
          paymentOrderVersionId: submit.versionId,
          results: [
            {
              eventId: `late-${submit.orderId}`,
              outcome: 'PAID',
              orderBillId: lock!.orderBillId,
              amount: '1.00',
              paidTime: '2026-02-01T08:00:00Z',
            },
          ],
        }),
      );
      expect(body.code).to.equal('OTHER_VERSION');
      await world.drain(roofs.partnerOrgId);
      expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 2 });
    });
  });
});
