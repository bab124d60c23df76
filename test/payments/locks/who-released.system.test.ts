/**
 * Who released a bill lock, and why: the answer for each kind of release (USR-8).
 *
 * Each test has a new partner with two payable bills. `asClerk` sends a request as a signed-in person; all other
 * requests use the admin token. No worker runs by itself: `world.step` runs one transaction of a stage, `world.turn`
 * all its due work, and `world.drain` all due work of submits, releases, accounts and snapshots.
 */

import { expect } from 'chai';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { pick, sql } from '../../../src/store/statement.ts';
import { ADMIN_TOKEN, listAudit } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { Locks } from '../../support/database/tables.ts';
import { changeTasks } from '../../support/engine/tasks.ts';
import {
  ask,
  locksOf,
  makePayableRoofs,
  type OpenSubmit,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  submitAll,
} from '../../support/worlds/payments.ts';
import { accept } from '../../support/worlds/release-world.ts';

const CLERK = '林会计';

describe('payment: who released a bill lock', () => {
  let world: Payments;
  let browser: Record<string, string>;
  let roofs: PayableRoofs;

  before(async () => {
    world = await openPayments();
    const userId = await addUser(world.store, CLERK, ['clerk', 'operator']);
    browser = { ...signedInAs(ADMIN_TOKEN, userId), 'content-type': 'application/json' };
  });
  after(() => world.close());
  beforeEach(async () => {
    roofs = await makePayableRoofs(world);
  });

  const asClerk = async (path: string, body: object = {}) => {
    const { status, text } = await world.plane.ask('POST', path, body, { headers: browser });
    expect(status, text).to.be.lessThan(300);
  };
  /** Returns what the API shows for the first released lock of the order. */
  const releasesOf = async ({ orderId }: Pick<OpenSubmit, 'orderId'>) => {
    const [lock] = await world.store.many<{
      orderBillId: string;
    }>(sql`SELECT ${pick(Locks, 'orderBillId')} FROM ${Locks}
         WHERE ${Locks.paymentOrderId} = ${orderId} AND ${Locks.lockStatus} = 'RELEASED'
         ORDER BY ${Locks.id} LIMIT 1`);
    const { body } = await world.plane.ask('GET', `/lock-releases?orderBillId=${lock!.orderBillId}`);
    return body.items;
  };

  it('USR-8 LCK-2 CON-4 the lock shows the person who voided the order, and the reason', async () => {
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    await asClerk(`/payment-orders/${submit.orderId}/void`, { reason: 'wrong account' });
    expect((await listAudit(world.store)).at(-1)).to.include({
      actor: CLERK,
      action: 'PAYMENT_ORDER_VOID',
      target: submit.orderId,
      reason: 'wrong account',
    });
    await world.drain(roofs.partnerOrgId);
    const [release, ...others] = await releasesOf(submit);
    expect(others).to.deep.equal([]);
    expect(release).to.include({
      releasedBy: CLERK,
      automatic: false,
      note: 'wrong account',
      releaseReason: 'ORDER_VOID',
      paymentOrderId: submit.orderId,
    });
    const { platformStationId, billYearMonth } = roofs.bills[0]!;
    const month = `platformStationId=${platformStationId}&billYearMonth=${billYearMonth}`;
    const { body } = await world.plane.ask('GET', `/lock-releases?${month}`);
    expect(body.items[0]).to.include({ releasedBy: CLERK, note: 'wrong account' });
  });

  it('USR-8 LCK-2 the lock shows the person who cancelled the submit, and the reason', async () => {
    const submit = await submitAll(world, roofs);
    await world.step('payment-submit', roofs.partnerOrgId);
    await asClerk(`/payment-sessions/${submit.sessionId}/cancel`, { reason: 'not this month' });
    expect((await listAudit(world.store)).at(-1)).to.include({
      actor: CLERK,
      action: 'PAYMENT_SESSION_CANCEL',
      target: submit.sessionId,
      reason: 'not this month',
    });
    await world.drain(roofs.partnerOrgId);
    const [release] = await releasesOf(submit);
    expect(release).to.include({ releasedBy: CLERK, note: 'not this month', releaseReason: 'SUBMIT_CANCEL' });
  });

  it('USR-8 LCK-2 the lock shows who recorded the payment that released the bill', async () => {
    const { submit } = await payAll(world, roofs);
    const [release] = await releasesOf(submit);
    expect(release).to.include({
      releasedBy: 'admin-token',
      automatic: false,
      note: null,
      releaseReason: 'PAYMENT_SUCCESS',
    });
  });

  it('USR-8 LCK-2 of several requests, a lock shows the first one that has its reason and includes its bill', async () => {
    const submit = await submitAll(world, roofs);
    await world.drain(roofs.partnerOrgId);
    const bills = (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);
    const request = (actor: string, lockReleaseReason: string, orderBillId: string) =>
      accept(world.store, {
        paymentOrderVersionId: submit.versionId,
        lockReleaseReason,
        selection: { orderBillIds: [orderBillId] },
        actor,
      });
    const shown = async (orderBillId: string) =>
      (await world.plane.ask('GET', `/lock-releases?orderBillId=${orderBillId}`)).body.items.map(
        (item) => item.releasedBy,
      );
    // Zhao's request has another reason and never runs. Qian only repeats the request of Wu.
    const taskCode = await request('Zhao', 'PARTIAL_PAYMENT', bills[0]!);
    await changeTasks(world.store, { taskCode }, { status: TaskStatus.CANCELLED });
    await request('Li', 'PAYMENT_FAIL', bills[0]!);
    await request('Wu', 'PAYMENT_FAIL', bills[1]!);
    await request('Qian', 'PAYMENT_FAIL', bills[1]!);
    expect(await shown(bills[0]!), 'still held').to.deep.equal([]);
    await world.turn('lock-release', roofs.partnerOrgId);
    expect(await Promise.all(bills.map(shown))).to.deep.equal([['Li'], ['Wu']]);
  });

  it('USR-8 LCK-2 CON-4 after a failed submit, the lock shows the person who submitted', async () => {
    const [first, second] = roofs.bills.map(({ partnerBillId }) => partnerBillId);
    const session = await openSession(world, roofs, { creatorUserId: CLERK });
    await ask(world, `/payment-sessions/${session.id}/bills`, { partnerBillIds: [first, second] });
    // Another order takes the second bill. So the clerk's submit reserves the first bill, and then fails.
    await submitAll(world, roofs, { selection: { partnerBillIds: [second] } });
    await world.drain(roofs.partnerOrgId);
    await asClerk(`/payment-sessions/${session.id}/submit`, { batchSize: 1 });
    await world.drain(roofs.partnerOrgId);
    const { body } = await world.plane.ask('GET', `/payment-sessions/${session.id}`);
    expect(body.status).to.equal('SUBMIT_FAILED');
    await ask(world, `/payment-sessions/${session.id}/cancel`);
    const [release] = await releasesOf({ orderId: body.paymentOrderId! });
    expect(release).to.include({ releasedBy: CLERK, automatic: true, releaseReason: 'BUILD_FAILED' });
  });
});
