/**
 * The normal course of a payment submit, through HTTP and the real stages: bills are selected, a version is built and
 * published, its locks are activated, and its audit is planned.
 *
 * The partner has 3 stations × 2 months = 6 verified bills. Each bill has 110.00 to pay (rent 120.00 - deduction
 * 10.00). `submitAll` selects and submits them, and `world.drain` runs the tasks that follow.
 */
import { expect } from 'chai';
import {
  FEBRUARY,
  JANUARY,
  locksOf,
  makePayableRoofs,
  openPayments,
  type Payments,
  stateOf,
  submitAll,
} from '../../support/worlds/payments.ts';

describe('payment: a submit without errors', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  it('PAY-2 PAY-3 PAY-4 PAY-5 DEC-10 a submit reserves its bills, publishes the version, activates the locks and plans the audit', async () => {
    const roofs = await makePayableRoofs(world, { stations: 3, months: [JANUARY, FEBRUARY] });
    const submit = await submitAll(world, roofs);
    expect(await stateOf(world.store, submit)).to.deep.equal({
      session: 'SUBMITTING',
      version: 'BUILDING',
      failureCode: null,
      published: null,
      phases: {
        BUILD: 'INIT',
        PUBLISH: 'INIT',
        LOCK_ACTIVATE: 'INIT',
        AUDIT_PLAN: 'INIT',
        LOCK_RELEASE: 'INIT',
      },
      locks: {},
      releases: {},
    });
    await world.drain(roofs.partnerOrgId);
    expect(await stateOf(world.store, submit)).to.deep.equal({
      session: 'PUBLISHED',
      version: 'PUBLISHED',
      failureCode: null,
      // The number of the order's published version.
      published: '1',
      phases: {
        BUILD: 'DONE',
        PUBLISH: 'DONE',
        LOCK_ACTIVATE: 'DONE',
        AUDIT_PLAN: 'DONE',
        LOCK_RELEASE: 'INIT',
      },
      locks: { ACTIVE: 6 },
      releases: {},
    });
    const [first] = await locksOf(world.store, submit.orderId);
    expect(first?.lockKey).to.equal(`${roofs.bills[0]?.platformStationId}:${JANUARY}`);
    const { body: order } = await world.plane.ask('GET', `/payment-orders/${submit.orderId}`);
    expect(order).to.include({ auditStatus: 'PENDING', currentPublishVersion: '1', orderStatus: 'OPEN' });
    const { body: bills } = await world.plane.ask('GET', `/payment-orders/${submit.orderId}/bills`);
    expect(bills.items).to.have.length(6);
    for (const bill of bills.items)
      expect(bill).to.include({ amount: '110.00', kept: false, lockStatus: 'ACTIVE', paidAmount: '0.00' });
  });
});
