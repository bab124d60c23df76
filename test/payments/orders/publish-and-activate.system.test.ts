/**
 * Publishing a version, and the steps after it: in which states a version can be published and its order's pointer
 * moves (PAY-4), how locks are activated and taken over, in which steps, and which audit is planned (PAY-5).
 *
 * The "pointer" is the number of the order's published version. `makePayableRoofs` creates a partner with one payable
 * bill of 110.00 for each station. `submitAll` opens a selection, selects all payable bills (or those of `selection`)
 * and submits it, without building anything. `makeSubmit` and `makeOrder` insert rows directly instead.
 *
 * `steps(n)` runs n transactions of the submit, and `turn()` all that are due. The steps of a submit are: reserve the
 * bills (one step, or one for each station with `batchSize: 1`), end the build, publish, activate the locks (also in
 * groups), end the activation, plan the audit. So by default a version is BUILT after two steps and PUBLISHED after
 * three.
 */

import { expect } from 'chai';
import { runPhase } from '../../../src/actions/payments/orders/run-phase.ts';
import { submitTaskCode } from '../../../src/domain/payments/orders/payment-submit.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { ClaimedTask } from '../../../src/engine/stage-handler.ts';
import { BillLock, OrderBill, PaymentOrderVersion } from '../../../src/store/entities/payment.ts';
import { relabelLocks } from '../../../src/store/payments/locks/lock-activation.ts';
import {
  findVersion,
  lockOrder,
  type VersionRow,
} from '../../../src/store/payments/orders/payment-orders.ts';
import { alias, pick, type Statement, sql } from '../../../src/store/statement.ts';
import { markManuallyDue } from '../../../src/store/tasks/waiting-tasks.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { AuditPlans, Locks, Orders, Sessions, Versions } from '../../support/database/tables.ts';
import { holdRows, readTask, untilWaiting } from '../../support/engine/engine.ts';
import { changeTasks, makeTasksDue, type TaskChanges } from '../../support/engine/tasks.ts';
import type { Columns } from '../../support/rows/factory.ts';
import {
  makeBillWithLock,
  makeOrder,
  makeSubmit,
  versionStatus,
} from '../../support/rows/payment-factory.ts';
import {
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  type PayableRoofs,
  type Payments,
  stateOf,
  submitAll,
} from '../../support/worlds/payments.ts';
import { makeRelease } from '../../support/worlds/release-world.ts';

const billLock = alias(BillLock, 'l');
const orderBill = alias(OrderBill, 'o');

describe('payment: publishing and activating', () => {
  let world: Payments;
  let roofs: PayableRoofs;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  const steps = async (times: number) => {
    for (let taken = 0; taken < times; taken++) await world.step('payment-submit', roofs.partnerOrgId);
  };
  const turn = () => world.turn('payment-submit', roofs.partnerOrgId);
  const makeDue = (taskCode: string) => makeTasksDue(world.store, { taskCode });
  const activationOf = ({ versionId }: OpenSubmit) => submitTaskCode(versionId, 'LOCK_ACTIVATE');
  const auditStatus = async ({ orderId }: OpenSubmit) =>
    (await world.plane.ask('GET', `/payment-orders/${orderId}`)).body.auditStatus;
  /** With `NOWAIT` appended, this statement fails if another transaction has locked the row. */
  const lockOfVersion = (id: string) =>
    sql`SELECT ${Versions.id} FROM ${Versions} WHERE ${Versions.id} = ${id} FOR UPDATE`;
  const plans = ({ orderId }: OpenSubmit) =>
    world.store.many(
      sql`SELECT ${AuditPlans.paymentOrderVersionId} versionId, ${AuditPlans.billCount} bills,
                 ${AuditPlans.amount}, ${AuditPlans.status}
            FROM ${AuditPlans} WHERE ${AuditPlans.paymentOrderId} = ${orderId} ORDER BY ${AuditPlans.id}`,
    );

  describe('under the locks of version and order', () => {
    const others: Record<string, Partial<VersionRow>> = {
      'of another attempt': { submitAttempt: 2 },
      'of another token': { submitToken: 'another' },
    };
    for (const [what, change] of Object.entries({ ...others, 'of its own attempt and token': {} }))
      it(`PAY-4 a submit ${what} ${what in others ? 'does not publish' : 'publishes'} a version`, async () => {
        const built = {
          session: { status: 'PUBLISHING' },
          version: { version_build_status: 'BUILT' } satisfies Columns<typeof Versions>,
        };
        const submit = await makeSubmit(world.store, built);
        await makeBillWithLock(world.store, submit);
        const { id, sessionId, submitAttempt, submitToken } = (await findVersion(
          world.store,
          submit.versionId,
        ))!;
        const own = { phase: 'PUBLISH', paymentOrderVersionId: id, sessionId, submitAttempt, submitToken };
        const task = { id: '1', runningAttempt: 1, worker: null, taskData: { ...own, ...change } };
        await world.store.transaction('test', (tx) => runPhase(tx, task as ClaimedTask));
        expect(await versionStatus(world.store, submit.versionId)).to.equal(
          what in others ? 'BUILT' : 'PUBLISHED',
        );
      });

    for (const status of ['BUILDING', 'BUILD_FAILED', 'CANCELLED', 'PUBLISHED'])
      it(`PAY-4 DEC-10 a version that is ${status} is not published`, async () => {
        const { versionId } = await makeSubmit(world.store, { version: { version_build_status: status } });
        const published = await world.store
          .transaction('test', async (tx) =>
            (await tx.lock(PaymentOrderVersion, versionId))!.move('BUILT', 'PUBLISHED'),
          )
          .catch((error: Error) => error.message);
        expect(published).to.contain(`is ${status}, not BUILT`);
        expect(await versionStatus(world.store, versionId)).to.equal(status);
      });

    // Each case: title, the order's columns before version 3 is published, and whether the pointer moves to 3.
    const orders: readonly [string, Columns<typeof Orders>, boolean][] = [
      ['to a later version', { current_publish_version: '2' }, true],
      ['to the first', {}, true],
      ['not to the version where it is', { current_publish_version: '3' }, false],
      ['not back', { current_publish_version: '4' }, false],
      ['not of an order that is VOID', { order_status: 'VOID' }, false],
      ['not of an order that is deleted', { deleted: 1 }, false],
    ];
    for (const [title, columns, moves] of orders)
      it(`PAY-4 how publishing changes the order’s current version: ${title}`, async () => {
        const orderId = await makeOrder(world.store, columns);
        const moved = await world.store
          .transaction('test', async (tx) =>
            (await lockOrder(tx, orderId))!.publish({ id: '1', targetDataVersion: '3' }),
          )
          .then(
            () => true,
            () => false,
          );
        expect(moved).to.equal(moves);
        const { pointer } = await world.store.one(
          sql`SELECT ${Orders.currentPublishVersion.as('pointer')} FROM ${Orders} WHERE ${Orders.id} = ${orderId}`,
        );
        expect(pointer).to.equal(moves ? '3' : (columns.current_publish_version ?? null));
      });
  });

  it('PAY-4 DEC-10 a version is not published if its order is not open any more, and the reason is shown', async () => {
    roofs = await makePayableRoofs(world, { stations: 1 });
    const submit = await submitAll(world, roofs);
    await steps(2);
    expect((await stateOf(world.store, submit)).version).to.equal('BUILT');
    // Change the order directly in the database, because the API refuses this while a submit is under way.
    await world.store.change(
      sql`UPDATE ${Orders} SET ${Orders.orderStatus} = 'VOID' WHERE ${Orders.id} = ${submit.orderId}`,
    );
    await turn();
    expect(await stateOf(world.store, submit)).to.deep.include({
      version: 'BUILD_FAILED',
      failureCode: 'ORDER_NOT_OPEN',
      published: null,
    });
  });

  it('PAY-4 ENG-17 publishing locks the version before all other rows that may be in use', async () => {
    roofs = await makePayableRoofs(world, { stations: 1 });
    const submit = await submitAll(world, roofs);
    await steps(2);
    const held = await holdRows(await world.stages.testStore.openAnother(), lockOfVersion(submit.versionId));
    const publishing = turn();
    await untilWaiting(world.store);
    // NOWAIT would fail if the waiting transaction had already locked the order or the session.
    await world.store.transaction('test', async (tx) => {
      for (const [table, id] of [
        [Orders, submit.orderId],
        [Sessions, submit.sessionId],
      ] as const)
        await tx.one(sql`SELECT id FROM ${table} WHERE id = ${id} FOR UPDATE NOWAIT`);
    });
    expect((await stateOf(world.store, submit)).version).to.equal('BUILT');
    await held.release();
    await publishing;
    expect((await stateOf(world.store, submit)).version).to.equal('PUBLISHED');
  });

  it('PAY-5 a batch activates only as many locks as it has remaining bills', async () => {
    roofs = await makePayableRoofs(world, { stations: 3 });
    const submit = await submitAll(world, roofs, { batchSize: 1 });
    // Three groups, the end of the build, and the publish.
    await steps(5);
    expect(await stateOf(world.store, submit)).to.deep.include({
      version: 'PUBLISHED',
      locks: { RESERVED: 3 },
    });
    await steps(1);
    expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 1, RESERVED: 2 });
    await steps(1);
    expect((await stateOf(world.store, submit)).locks).to.deep.equal({ ACTIVE: 2, RESERVED: 1 });
    await turn();
    expect(await stateOf(world.store, submit)).to.deep.include({
      session: 'PUBLISHED',
      locks: { ACTIVE: 3 },
    });
  });

  it('PAY-5 LCK-14 only the locks of this submit are activated, even if other submits name the same version', async () => {
    roofs = await makePayableRoofs(world, { stations: 4 });
    const submit = await submitAll(world, roofs);
    await steps(3);
    const locks = await locksOf(world.store, submit.orderId);
    // Each of the first three locks gets another owner by one column. The fourth is unchanged.
    const LOCK = sql`UPDATE ${Locks} SET`;
    for (const [index, column] of [Locks.sessionId, Locks.submitAttempt, Locks.dataVersion].entries())
      await world.store.change(
        sql`${LOCK} ${column} = ${column} + 7 WHERE ${Locks.id} = ${locks[index]!.id}`,
      );
    await turn();
    expect((await locksOf(world.store, submit.orderId)).map((lock) => lock.lockStatus)).to.deep.equal([
      'RESERVED',
      'RESERVED',
      'RESERVED',
      'ACTIVE',
    ]);
  });

  describe('publishing a revision', () => {
    let first: OpenSubmit;
    /** Three bills, of which the first two are in a published order. */
    beforeEach(async () => {
      roofs = await makePayableRoofs(world, { stations: 3 });
      first = await submitAll(world, roofs, { selection: { partnerBillIds: ids([0, 1]) } });
      await world.drain(roofs.partnerOrgId);
    });

    const ids = (indexes: readonly number[]) => indexes.map((index) => roofs.bills[index]!.partnerBillId);
    const revise = (indexes: readonly number[], batchSize?: number) =>
      submitAll(world, roofs, {
        session: { mode: 'REVISE', paymentOrderId: first.orderId },
        selection: { partnerBillIds: ids(indexes) },
        ...(batchSize === undefined ? {} : { batchSize }),
      });
    /** Returns the columns that connect the live locks of these bills with a version, ordered by bill. */
    const labels = (indexes: readonly number[]) =>
      world.store.many(
        sql`SELECT ${pick(billLock, 'lockStatus')}, ${billLock.paymentOrderVersionId} versionId,
                   ${pick(billLock, 'sessionId')},
                   ${pick(billLock, 'submitAttempt', 'submitToken', 'dataVersion')},
                   ${orderBill.paymentOrderVersionId} billOf,
                   ${orderBill.partnerBillId} = ${billLock.partnerBillId} sameBill
              FROM ${billLock}
              JOIN ${orderBill} ON ${orderBill.id} = ${billLock.orderBillId}
             WHERE ${billLock.partnerBillId} IN (${ids(indexes)}) AND ${billLock.lockStatus} <> 'RELEASED'
             ORDER BY ${billLock.partnerBillId}`,
      );
    /** The result of `labels` for an active lock of this version. `sameBill: '1'` is MySQL's true. */
    const labelOf = async ({ versionId }: Pick<OpenSubmit, 'versionId'>) => {
      const version = (await findVersion(world.store, versionId))!;
      return {
        lockStatus: 'ACTIVE',
        versionId,
        sessionId: version.sessionId,
        submitAttempt: version.submitAttempt,
        submitToken: version.submitToken,
        dataVersion: version.targetDataVersion,
        billOf: versionId,
        sameBill: '1',
      };
    };

    it('PAY-4 the order refers to the number of the version, not to its id', async () => {
      const submit = await revise([0, 2]);
      await steps(2);
      expect(await stateOf(world.store, submit)).to.deep.include({ version: 'BUILT', published: '1' });
      await steps(1);
      expect(await stateOf(world.store, submit)).to.deep.include({
        version: 'PUBLISHED',
        session: 'PUBLISHED_LOCK_SYNCING',
        published: '2',
      });
      expect([first.versionId, submit.versionId]).not.to.include('2');
    });

    it('PAY-5 LCK-14 kept locks are taken over from the last published version, with new session, attempt, token and order bill', async () => {
      // Version 2 is published, version 3 fails, and version 4 is the second attempt of the same selection.
      await revise([0, 1]);
      await world.drain(roofs.partnerOrgId);
      const third = await revise([0, 1, 2]);
      await ask(world, `/tasks/${submitTaskCode(third.versionId, 'BUILD')}/cancel`, {
        reason: 'start again',
      });
      await world.drain(roofs.partnerOrgId);
      const again = await ask(world, `/payment-sessions/${third.sessionId}/submit`);
      await world.drain(roofs.partnerOrgId);
      const label = await labelOf({ versionId: again.paymentOrderVersionId });
      expect(label).to.include({ sessionId: third.sessionId, submitAttempt: 2, dataVersion: '4' });
      expect(await labels([0, 1, 2])).to.deep.equal([label, label, label]);
    });

    it('PAY-5 after eight failed activations the version stays published, and the task waits until a person runs it', async () => {
      const submit = await revise([0, 1]);
      await steps(3);
      const setVersion = (number: number) =>
        world.store.change(
          sql`UPDATE ${Locks} SET ${Locks.dataVersion} = ${number} WHERE ${Locks.paymentOrderId} = ${first.orderId}`,
        );
      // The locks now name an unknown version, so they cannot be taken over. The ninth round must find nothing to run.
      await setVersion(9);
      for (let round = 0; round < 9; round++) {
        await makeDue(activationOf(submit));
        await turn();
      }
      const task = await readTask(world.store, activationOf(submit));
      // `claimable: null`: no worker takes the task until a person requests another run.
      expect(task).to.include({ status: TaskStatus.FAILED, retryCount: 8, claimable: null });
      expect(await stateOf(world.store, submit)).to.deep.include({
        session: 'PUBLISHED_LOCK_SYNCING',
        version: 'PUBLISHED',
        releases: {},
      });
      await setVersion(1);
      await markManuallyDue(world.store, [task.id]);
      await turn();
      expect((await stateOf(world.store, submit)).session).to.equal('PUBLISHED');
    });

    it('PAY-4 publishing waits while a release of the earlier version is waiting, running or failed', async () => {
      const submit = await revise([0, 1]);
      await steps(2);
      const taskCode = await makeRelease(world.store, first, 'COMPENSATION_RELEASE');
      for (const status of ['PENDING', 'RUNNING', 'FAILED', 'SUCCESS'] as const) {
        await changeTasks(world.store, { taskCode }, { status: TaskStatus[status] });
        await makeDue(submitTaskCode(submit.versionId, 'PUBLISH'));
        await turn();
        expect((await stateOf(world.store, submit)).version, status).to.equal(
          status === 'SUCCESS' ? 'PUBLISHED' : 'BUILT',
        );
      }
      const { versions } = (await world.plane.ask('GET', `/payment-orders/${first.orderId}`)).body;
      expect(versions[0]!.publishedTime).to.be.a('string');
    });

    it('PAY-5 a batch takes over only as many locks as it has remaining bills', async () => {
      const submit = await revise([0, 1], 1);
      // Two groups, the end of the build, and the publish.
      await steps(4);
      const [before, after] = [await labelOf(first), await labelOf(submit)];
      expect((await stateOf(world.store, submit)).version).to.equal('PUBLISHED');
      expect(await labels([0, 1])).to.deep.equal([before, before]);
      await steps(1);
      expect(await labels([0, 1])).to.deep.equal([after, before]);
      await steps(1);
      expect(await labels([0, 1])).to.deep.equal([after, after]);
    });

    /** Changes after which a kept lock no longer belongs to the earlier version. */
    const losses: Record<string, Statement> = {
      'another version’s': sql`${Locks.dataVersion} = 9`,
      'another order’s': sql`${Locks.paymentOrderId} = ${Locks.paymentOrderId} + 1000000`,
      released: sql`${Locks.lockStatus} = 'RELEASED',
                 ${Locks.lockKey} = CONCAT(${Locks.lockKey}, ':RELEASED:', ${Locks.id})`,
    };
    for (const [what, change] of Object.entries(losses))
      it(`PAY-5 a kept lock that is ${what} is not taken over, and the activation reports it`, async () => {
        const submit = await revise([0, 1]);
        await steps(3);
        const [lost] = await locksOf(world.store, first.orderId);
        await world.store.change(sql`UPDATE ${Locks} SET ${change} WHERE ${Locks.id} = ${lost!.id}`);
        const read = () =>
          world.store.many(
            sql`SELECT * FROM ${Locks} WHERE ${Locks.partnerBillId} IN (${ids([0, 1])}) ORDER BY ${Locks.id}`,
          );
        const before = await read();
        await turn();
        const task = await readTask(world.store, activationOf(submit));
        expect([task.status, task.errorCode, task.retryCount]).to.deep.equal([
          TaskStatus.FAILED,
          'KEPT_LOCK_MISSING',
          1,
        ]);
        expect(task.errorMessage).to.contain(`platform station ${roofs.bills[0]!.platformStationId}`);
        expect(await read()).to.deep.equal(before);
      });

    it('PAY-5 LCK-14 the statement that takes over locks only changes reserved or active locks of the earlier version', async () => {
      const submit = await revise([0, 1]);
      await steps(3);
      const [lock] = await locksOf(world.store, first.orderId);
      const version = (await findVersion(world.store, submit.versionId))!;
      const earlier = (await findVersion(world.store, first.versionId))!;
      const takesOverFrom = (from: VersionRow) =>
        relabelLocks(world.store, version, from, [{ lockId: lock!.id, orderBillId: lock!.orderBillId }]).then(
          () => true,
          () => false,
        );
      const set = (status: string) =>
        world.store.change(
          sql`UPDATE ${Locks} SET ${Locks.lockStatus} = ${status} WHERE ${Locks.id} = ${lock!.id}`,
        );
      expect(await takesOverFrom({ ...earlier, targetDataVersion: '9' })).to.equal(false);
      expect(await takesOverFrom({ ...earlier, paymentOrderId: '1' })).to.equal(false);
      await set('RELEASED');
      expect(await takesOverFrom(earlier)).to.equal(false);
      await set('ACTIVE');
      expect(await labels([0])).to.deep.equal([await labelOf(first)]);
      expect(await takesOverFrom(earlier)).to.equal(true);
    });

    it('PAY-5 the activation waits while a release of the earlier version is waiting, running or failed', async () => {
      const submit = await revise([0, 1]);
      await steps(3);
      const released = await world.plane.ask('POST', '/lock-releases', {
        paymentOrderVersionId: first.versionId,
        lockReleaseReason: 'COMPENSATION_RELEASE',
        note: 'to be sure',
      });
      expect(released.status).to.equal(202);
      const set = async (changes: TaskChanges) =>
        expect(await changeTasks(world.store, { taskCode: released.body.taskCode }, changes)).to.equal(1);
      for (const columns of [
        { status: TaskStatus.PENDING },
        { status: TaskStatus.RUNNING },
        { status: TaskStatus.FAILED },
        { status: TaskStatus.FAILED, retryCount: 3 },
      ]) {
        const state = JSON.stringify(columns);
        await set(columns);
        await makeDue(activationOf(submit));
        await turn();
        // `busySince` is set while a task waits for other work. This does not count as a failure.
        const { status, retryCount, busySince } = await readTask(world.store, activationOf(submit));
        expect([status, retryCount, busySince !== null], state).to.deep.equal([TaskStatus.PENDING, 0, true]);
        expect(await labels([0, 1]), state).to.deep.equal(Array(2).fill(await labelOf(first)));
      }
      await set({ status: TaskStatus.CANCELLED });
      await makeDue(activationOf(submit));
      await turn();
      expect(await labels([0, 1])).to.deep.equal(Array(2).fill(await labelOf(submit)));
    });

    it('PAY-5 ENG-17 the activation locks the earlier published version before its own', async () => {
      const submit = await revise([0, 1]);
      await steps(3);
      const held = await holdRows(await world.stages.testStore.openAnother(), lockOfVersion(first.versionId));
      const activation = turn();
      await untilWaiting(world.store);
      await world.store.transaction('test', (tx) => tx.one(sql`${lockOfVersion(submit.versionId)} NOWAIT`));
      expect(await labels([0, 1])).to.deep.equal(Array(2).fill(await labelOf(first)));
      await held.release();
      await activation;
      expect(await labels([0, 1])).to.deep.equal(Array(2).fill(await labelOf(submit)));
    });

    it('PAY-5 an audit is planned for each published version, with its bills and their sum', async () => {
      expect(await plans(first)).to.deep.equal([
        { versionId: first.versionId, bills: 2, amount: '220.00', status: 'PENDING' },
      ]);
      const submit = await revise([0, 1, 2]);
      await world.drain(roofs.partnerOrgId);
      expect((await plans(first))[1]).to.deep.equal({
        versionId: submit.versionId,
        bills: 3,
        amount: '330.00',
        status: 'PENDING',
      });
    });

    it('PAY-5 the audit result of one version does not apply to the next one', async () => {
      await decideOrder(world, `/payment-orders/${first.orderId}`, {
        eventId: `rejected-${first.orderId}`,
        paymentOrderVersionId: first.versionId,
        result: 'REJECTED',
      });
      const submit = await revise([0, 1]);
      expect(await auditStatus(first)).to.equal('REJECTED');
      await steps(3);
      expect((await stateOf(world.store, submit)).published).to.equal('2');
      expect(await auditStatus(first)).to.equal(null);
      await turn();
      expect(await auditStatus(first)).to.equal('PENDING');
    });
  });

  it('PAY-5 if a version was replaced before its audit was planned, no audit of the order is opened', async () => {
    roofs = await makePayableRoofs(world, { stations: 1 });
    const first = await submitAll(world, roofs);
    // All steps except the last one, which plans the audit.
    await steps(5);
    const plan = submitTaskCode(first.versionId, 'AUDIT_PLAN');
    const inAnHour = { nextExecuteTime: sql`NOW(3) + INTERVAL 1 HOUR` };
    const postpone = async (taskCode: string) =>
      expect(await changeTasks(world.store, { taskCode }, inAnHour)).to.equal(1);
    await postpone(plan);
    const second = await submitAll(world, roofs, {
      session: { mode: 'REVISE', paymentOrderId: first.orderId },
    });
    await steps(3);
    expect((await stateOf(world.store, second)).published).to.equal('2');
    await postpone(activationOf(second));
    await makeDue(plan);
    await turn();
    expect(await plans(first)).to.have.length(1);
    expect(await auditStatus(first)).to.equal(null);
  });
});
