/** Paying everything that is due. Each bill of `makePayableRoofs` has 110.00 to pay. */

import { expect } from 'chai';
import { previewDue } from '../../../src/actions/payments/selection/pay-due.ts';
import { ADMIN_TOKEN, startControlPlane } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { eventually } from '../../support/engine/engine.ts';
import {
  ask,
  FEBRUARY,
  holdOrderNumbers,
  JANUARY,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  verify,
} from '../../support/worlds/payments.ts';

describe('payment: everything that is due', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  const get = async (path: string) => (await world.plane.ask('GET', path)).body;
  const pathOf = ({ partnerOrgId }: PayableRoofs) => `/partners/${partnerOrgId}/due-payment`;
  const preview = (roofs: PayableRoofs) => get(pathOf(roofs));
  const pay = (roofs: PayableRoofs, { fingerprint }: { fingerprint: string }) =>
    world.plane.ask('POST', pathOf(roofs), { fingerprint });
  const ordersOf = async ({ partnerOrgId }: PayableRoofs): Promise<string[]> =>
    (await get(`/payment-orders?partnerOrgId=${partnerOrgId}`)).items.map(
      (order: Record<string, string>) => `${order.step} ${order.amount}`,
    );

  it('PAY-22 the order has all due months, whatever an unfinished selection has, and the preview names the rest', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2, months: [JANUARY, FEBRUARY] });
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    const shown = await preview(roofs);
    expect(shown).to.deep.include({
      bills: 3,
      amount: '330.00',
      months: [JANUARY, FEBRUARY],
      leftOut: [{ obstacle: 'UNQUALIFIED', bills: 1, amount: '110.00' }],
    });
    // The snapshots are created first.
    expect((await pay(roofs, shown)).body).to.deep.equal({ paymentOrderId: null });
    const { id } = await openSession(world, roofs, { creatorUserId: 'colleague' });
    await world.drain(roofs.partnerOrgId);
    await ask(world, `/payment-sessions/${id}/bills`, {});
    expect((await pay(roofs, shown)).status).to.equal(202);
    await world.drain(roofs.partnerOrgId);
    expect(await ordersOf(roofs)).to.deep.equal(['AUDIT 330.00']);
    expect(await preview(roofs)).to.deep.include({ bills: 0, leftOut: shown.leftOut });
    expect((await pay(roofs, shown)).body.code).to.equal('DUE_CHANGED');
  });

  it('PAY-22 a month that takes several statements has the same preview and fingerprint', async () => {
    const roofs = await makePayableRoofs(world, { stations: 5, months: [JANUARY, FEBRUARY] });
    await verify(world, roofs.bills.slice(0, 3), 'UNQUALIFIED');
    const previewBy = (billsPerStatement = 5_000) =>
      previewDue(world.store, roofs.partnerOrgId, () => {}, { withTransfers: true, billsPerStatement });
    const whole = await previewBy();
    expect(whole).to.deep.include({ bills: 7, amount: '770.00' });
    for (const bills of [1, 2, 5]) expect(await previewBy(bills)).to.deep.equal(whole);
  });

  it('CON-67 of two slow submits that may be answered late, one gets the order and one the refusal, from any process', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2 });
    const { fingerprint } = await preview(roofs);
    await pay(roofs, { fingerprint });
    await world.drain(roofs.partnerOrgId);
    await using cleanups = new AsyncDisposableStack();
    const start = async () =>
      cleanups.adopt(await startControlPlane({ engine: world.engine, leases: world.stages.leases }), (one) =>
        one.close(),
      );
    const [first, second] = [await start(), await start()];
    const headers = {
      authorization: `Bearer ${ADMIN_TOKEN}`,
      'content-type': 'application/json',
      prefer: 'respond-async',
    };
    const send = () =>
      first.askBare(`/admin/api/v1${pathOf(roofs)}`, {
        method: 'POST',
        headers,
        body: JSON.stringify({ fingerprint }),
      });
    const show = (id: string) => second.ask('GET', `/late-answers/${id}`);

    const held = await holdOrderNumbers(world.store);
    const announced = await Promise.all([send(), send()]);
    expect(announced.map((one) => one.headers.get('preference-applied'))).to.deep.equal([
      'respond-async',
      'respond-async',
    ]);
    const ids: string[] = announced.map(({ body }) => body.id);
    expect((await show(ids[0]!)).body.ended).to.equal(null);
    const colleague = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'colleague', ['clerk']));
    const foreign = await second.askBare(`/admin/api/v1/late-answers/${ids[0]}`, { headers: colleague });
    expect(foreign.body.code).to.equal('NO_SUCH_ANSWER');
    await held.release();

    const ends = [];
    for (const id of ids) ends.push(await eventually('the answer', async () => (await show(id)).body.ended));
    expect(ends.map(({ status }) => status)).to.have.members([202, 409]);
    expect(JSON.stringify(ends))
      .to.match(/"paymentOrderId":"\d+"/)
      .and.to.contain('DUE_CHANGED');
    await world.drain(roofs.partnerOrgId);
    expect(await ordersOf(roofs)).to.deep.equal(['AUDIT 220.00']);
  });

  it('PAY-23 other bills with the same sum are refused', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2 });
    await openSession(world, roofs);
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    const shown = await preview(roofs);
    await verify(world, roofs.bills.slice(0, 1));
    await verify(world, roofs.bills.slice(1), 'UNQUALIFIED');
    expect((await preview(roofs)).amount).to.equal(shown.amount);
    expect((await pay(roofs, shown)).body.code).to.equal('DUE_CHANGED');
    expect(await ordersOf(roofs)).to.deep.equal([]);
  });

  it('PAY-23 of requests at the same time one makes an order, and none does while its submit runs', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2 });
    await openSession(world, roofs);
    const shown = await preview(roofs);
    const answers = await Promise.all([1, 2, 3].map(() => pay(roofs, shown)));
    expect(answers.map(({ status }) => status)).to.have.members([202, 409, 409]);
    const running = await preview(roofs);
    expect(running.submittingOrderIds).to.have.length(1);
    expect((await pay(roofs, running)).body.code).to.equal('DUE_CHANGED');
    await world.drain(roofs.partnerOrgId);
    expect(await ordersOf(roofs)).to.deep.equal(['AUDIT 220.00']);
  });

  it('PAY-22 AUD-8 the new order voids one whose first submit failed, and the inbox leads to the audit', async () => {
    const roofs = await makePayableRoofs(world, { stations: 2 });
    const partnerBillIds = roofs.bills.map(({ partnerBillId }) => partnerBillId);
    const { id } = await openSession(world, roofs);
    await ask(world, `/payment-sessions/${id}/bills`, { partnerBillIds });
    await verify(world, roofs.bills.slice(0, 1), 'UNQUALIFIED');
    await ask(world, `/payment-sessions/${id}/submit`);
    await world.drain(roofs.partnerOrgId);
    const pages = async (): Promise<string[]> =>
      (await get('/inbox')).lines.map(({ page }: { page: string }) => page);
    const failed = '/payment-orders?step=SUBMIT';
    expect(await pages()).to.include(failed);
    const { paymentOrderId } = (await pay(roofs, await preview(roofs))).body;
    await world.drain(roofs.partnerOrgId);
    expect(await ordersOf(roofs)).to.deep.equal(['AUDIT 110.00', 'VOID null']);
    expect(await pages())
      .to.include(`/payment-audit?order=${paymentOrderId}`)
      .and.not.include(failed);
  });
});
