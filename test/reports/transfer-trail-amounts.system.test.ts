/** The trail of an amount that its bills do not explain. Our rent is 100 a month from July 2025. */

import { expect } from 'chai';
import { PaymentListLine } from '../../src/store/entities/payment-list.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { type Home, type Office, openOffice, proposing, SELLER } from '../owed/decisions-set-up.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingWarnings } from '../support/api/confirming.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';

const line = alias(PaymentListLine);

describe('the trail of an amount that differs from its bills', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());

  async function list(home: Home, month: number) {
    const order = await home.order(month);
    const [path, paymentOrderVersionId] = [`/payment-orders/${order.orderId}` as const, order.versionId];
    await decideOrder(office.world, path, {
      paymentOrderVersionId,
      eventId: path,
      result: 'APPROVED',
    });
    await ask(office.world, `${path}/payment-list`, { paymentOrderVersionId, language: 'zh' });
    const listed = await office.world.store.one(
      sql`SELECT ${pick(line, 'reference', 'orderBillId')} FROM ${line} WHERE ${line.paymentOrderVersionId} = ${paymentOrderVersionId}`,
    );
    return { order, ...listed };
  }

  /** Lists and pays the month. @returns a function that gives the trail's facts with these names */
  async function pay(home: Home, month: number) {
    const { order, reference } = await list(home, month);
    await home.confirm(order);
    const { facts } = (await office.get(`/reports/transfer-trail?search=${reference}`)).trail!;
    return (...names: string[]) =>
      facts
        .filter(({ name }) => names.includes(name))
        .map(({ known, month, text, amount, actor }) =>
          [known, month, text, amount, actor].filter(Boolean).join(' | '),
        );
  }

  it('TRL-9 a bill that a supplementary payment has entered is marked, with both clerks', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100 });
    await home.decide('PAY', SELLER, { partReason: 'NO_BILL' });
    await home.judge([7]);
    const factsOf = await pay(home, 7);
    expect(factsOf('PARTNER_BILL')[0]).to.include('Not sent by the partner');
    const [request, approval] = factsOf('DECISION', 'DECISION_APPROVAL');
    expect(request).to.match(
      /^THEN \| 2025-07 \| Supplementary payment · .* · Agreed by phone \| 100.00 \| Lin$/,
    );
    expect(approval).to.equal('THEN | 2025-07 | Wang');
  });

  it('TRL-9 an offset and an earlier payment explain a smaller order', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [100, null], 8: [100, null] });
    await home.payEarlier(7, '130.00');
    await home.payEarlier(8, '5.00');
    const offset = {
      partnerBillId: (await home.bill(7)).id,
      kind: 'OFFSET',
      amount: '30.00',
      offsetMonth: monthOf(8),
    };
    const { body } = await office.post('Lin', '/overpayment-settlements', offset);
    await confirmingWarnings({}, (sent) =>
      office.post('Wang', `/overpayment-settlements/${body.id}/approve`, sent),
    );
    expect((await pay(home, 8))('ORDERED', 'OTHER_PAYMENT', 'DECISION')).to.deep.equal([
      'THEN | 2025-08 | 65.00',
      'TODAY | 2025-08 | Earlier payment · 2025-12-31 | 5.00',
      'THEN | 2025-08 | Offset of an overpayment for 2025-07 · Agreed by phone | 30.00 | Lin',
    ]);
  });

  it('TRL-9 a second attempt names the transfer that has failed', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [100, null] });
    const { order, orderBillId, reference } = await list(home, 7);
    const failure = { eventId: 'failed', outcome: 'FAILED', orderBillId, failedTime: '2026-01-05T02:00:00Z' };
    await ask(office.world, `/payment-orders/${order.orderId}/payment-results`, {
      paymentOrderVersionId: order.versionId,
      results: [failure],
    });
    await home.drain();
    expect((await pay(home, 7))('OTHER_PAYMENT')).to.deep.equal([
      `TODAY | 2025-07 | Failed transfer · 2026-01-05 · ${reference}`,
    ]);
  });

  it('TRL-9 a paid opening balance is named, and an undone decision is not', async () => {
    const home = await office.addHome();
    await home.changeMapping({ activeFromMonth: monthOf(7), openingBalance: '200.00' });
    await home.receive(proposing(0, 0, 300));
    await office.undo(await home.decide('PAY', SELLER, { amount: '50.00' }));
    await home.decide('PAY');
    const factsOf = await pay(home, 9);
    expect(factsOf('OPENING')[0]).to.match(/^TODAY \| 2025-06 \| .* \| 200.00$/);
    expect(factsOf('OUR_BILL')).to.have.length(3);
    expect(factsOf('DECISION')).to.deep.equal([
      'THEN | 2025-09 | Supplementary payment · Agreed by phone | 200.00 | Lin',
    ]);
  });
});
