/** What a dishonest or careless clerk tries: the auditor is shown the bill, or it stays off the list. */

import { expect } from 'chai';
import { renewAllStale } from '../../../src/actions/owed/jobs/renew-accounts.ts';
import { admitIdentity, bindIdentity } from '../../../src/actions/users/identities.ts';
import { recordOperation } from '../../../src/store/audit/operation-audit.ts';
import { OrderAudit } from '../../../src/store/entities/order-audit.ts';
import { sql, tableName } from '../../../src/store/statement.ts';
import { saveIdentity } from '../../../src/store/users/identities.ts';
import { ADMIN_TOKEN } from '../../support/api/control-plane.ts';
import { addUser, signedInAs } from '../../support/api/users.ts';
import { countRowsRead } from '../../support/database/rows-read.ts';
import { givePayees, givePayingAccounts } from '../../support/rows/payees.ts';
import { type Household, makeHousehold, monthOf, paid } from '../../support/worlds/household.ts';
import {
  ask,
  makePayableRoofs,
  openSession,
  payPublished,
  submitAll,
} from '../../support/worlds/payments.ts';
import { codeOf, type Office, type Order, openOffice } from './audit-set-up.ts';

const RENT = [132.2, null] as const;
const reason = 'As agreed';

describe('the concerns of an audit', () => {
  let office: Office;
  let home: Household;

  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    home = await makeHousehold(office.world, {});
  });

  const submit = (...months: number[]) => office.submit(home, months);
  const changeMapping = (terms: object) =>
    ask(office.world, '/station-mappings', {
      partnerOrgId: home.partnerOrgId,
      partnerStationNo: home.mapping.partnerStationNo,
      reason,
      ...terms,
    });
  const stop = (stopped: boolean) =>
    office.send('Lin', 'PUT', `/own-stations/${home.mapping.platformStationId}/payment-stop`, {
      stopped,
      reason,
    });

  async function changeOurs(month: number, rent: string) {
    const bills = [
      { platformStationId: home.mapping.platformStationId, billYearMonth: monthOf(month), rent },
    ];
    expect(
      codeOf(
        await office.send('Lin', 'POST', '/platform-bills', {
          partnerOrgId: home.partnerOrgId,
          bills,
          reason,
        }),
      ),
    ).to.equal(200);
    await home.drain();
  }

  async function failByHand(order: Order) {
    await order.audit();
    await order.makeList();
    const results = (await order.bills()).map(({ orderBillId }) => ({
      eventId: `failed-${orderBillId}`,
      orderBillId,
      outcome: 'FAILED',
    }));
    expect(codeOf(await order.post('Lin', 'payment-results', { results }))).to.equal(200);
  }

  async function decideBankResults(order: Order, decision: string) {
    const { items } = await office.get(`/unmatched-results?status=OPEN&paymentOrderId=${order.orderId}`);
    const ids = items.map(({ id }) => id);
    expect(
      codeOf(await office.send('Lin', 'POST', '/unmatched-results/decisions', { ids, decision, reason })),
    ).to.equal(200);
    await home.drain();
  }

  it('AUD-1 an ordinary month has none, also if our bill comes last, or was corrected before the partner’s came', async () => {
    await home.receive({ 4: RENT, 5: RENT, 6: RENT });
    await (await submit(6)).audit();
    await changeOurs(7, '1.00');
    await changeOurs(7, '396.60');
    await home.push({ 7: [396.6, null], 8: RENT });
    await changeOurs(8, '132.20');
    await home.judge([7, 8]);
    const order = await submit(7, 8);
    expect(await order.reasons()).to.deep.equal([]);
    await order.audit();
    await order.makeList();
    expect(await order.listed()).to.deep.equal([7, 8]);
  });

  it('AUD-1 AUD-2 our bill was raised to the partner’s, and an audit by an API client stores this', async () => {
    await home.setOurRents({ 8: 132.2 });
    await home.push({ 8: [5132.2, null] });
    await changeOurs(8, '5132.20');
    await home.judge([8]);
    const order = await submit(8);
    expect(await order.texts()).to.deep.equal([
      'Our bill of 2025-08: rent 132.20 → 5132.20 (Lin: As agreed)',
    ]);
    await order.audit('approver');
    expect((await order.show()).audits[0]!.reasons).to.deep.equal([
      { reason: 'OUR_BILL_CHANGED', bills: 1, amount: '5132.20' },
    ]);
  });

  it('AUD-1 a rent is ten times the usual one on both sides, and one such month does not hide the next', async () => {
    await home.receive({ 3: [10, null], 4: [10, null], 5: RENT, 6: [1322, null], 7: [1322, null] });
    const order = await submit(5, 7);
    expect(await order.texts()).to.deep.equal(['Rent of 2025-07: 1322.00; usually at most 132.20']);
    expect((await order.bills('concern=UNUSUAL_RENT')).map((one) => one.billYearMonth)).to.deep.equal([
      '2025-07',
    ]);
  });

  it('AUD-1 VER-20 a rent is unusual by the amount that is paid, whichever side has the extra digit', async () => {
    await home.receive({ 3: RENT, 4: RENT, 5: RENT });
    await home.setOurRents({ 6: 132.2, 7: 1322, 8: 132.2 });
    await home.push({ 6: [1322, null], 7: RENT, 8: [1322, null] });
    await home.judge([6, 7], 'VERIFIED', 'PLATFORM');
    await home.judge([8]);
    await home.overwrite(8, { cutTo: '132.20' });
    const bills = await (await submit(6, 7, 8)).bills('concern=UNUSUAL_RENT');
    expect(bills.map((one) => one.billYearMonth)).to.deep.equal(['2025-07']);
  });

  it('AUD-1 the partner’s high rent is not unusual if its proposal pays only our rent', async () => {
    home = await makeHousehold(office.world, { paymentBasis: 'PROPOSAL' });
    await home.receive({ 4: [100, 0], 5: [100, 0], 6: [100, 0] });
    await home.setOurRents({ 7: 100 });
    await home.push({ 7: [1000, 400] });
    await home.judge([7]);
    expect(await (await submit(7)).reasons()).to.deep.equal(['VERIFIED_DESPITE_DIFFERENCE']);
  });

  /** The partner bills the third quarter in one row for September, which is paid. */
  async function payQuarterAsSeptember() {
    await home.setOurRents({ 6: 100, 7: 100, 8: 100, 9: 100, 10: 100 });
    await home.push({ 9: [300, null] });
    await home.judge([9]);
    const order = await submit(9);
    await order.audit();
    const results = (await order.bills()).map(({ orderBillId }) => ({
      eventId: `paid-${orderBillId}`,
      orderBillId,
      ...paid('300.00'),
    }));
    expect(codeOf(await order.post('Lin', 'payment-results', { results }))).to.equal(200);
  }

  const mayBePaid = async (order: Order) =>
    (await order.bills('concern=MAY_BE_PAID')).map(({ billYearMonth }) => billYearMonth).sort();

  it('AUD-11 a quarter was paid as one month, and monthly bills replace it', async () => {
    await payQuarterAsSeptember();
    await home.push({ 6: [100, null], 7: [100, null], 8: [100, null], 9: [100, null] });
    await home.judge([6, 7, 8, 9]);
    const order = await submit(6, 7);
    expect(await mayBePaid(order)).to.deep.equal(['2025-06', '2025-07']);
    expect(await order.texts()).to.include(
      '300.00 was paid for 2025-09, which is 200.00 more than its rent. That payment may include this month',
    );
  });

  it('AUD-11 a quarter was paid as one month, whose bill stays when the other months are billed', async () => {
    await payQuarterAsSeptember();
    await home.push({ 6: [100, null], 7: [100, null], 8: [100, null] });
    await home.judge([6, 7, 8]);
    expect(await mayBePaid(await submit(6, 7, 8))).to.deep.equal(['2025-07', '2025-08']);
  });

  it('AUD-11 a small overpayment is no concern of the other months', async () => {
    await payQuarterAsSeptember();
    await home.receive({ 8: [100, null], 9: [290, null] });
    expect(await mayBePaid(await submit(8))).to.deep.equal([]);
  });

  it('AUD-1 a quarter’s proposal shows what was done to the months that it pays', async () => {
    home = await makeHousehold(office.world, { paymentBasis: 'PROPOSAL' });
    await home.receive({ 4: [100, 0], 5: [100, 0], 6: [100, 0], 7: [100, 0] });
    await home.push({ 7: [1000, 0] });
    await changeOurs(7, '1000.00');
    await home.receive({ 8: [100, 1400] });
    expect(await (await submit(8)).reasons()).to.deep.equal(['OUR_BILL_CHANGED', 'UNUSUAL_RENT']);
  });

  it('AUD-1 neither a false old bill nor a ladder of months raises the standard of the paid ones', async () => {
    await home.receive({ 3: RENT, 4: RENT, 5: RENT });
    await payPublished(office.world, await submit(3, 4, 5), '132.20');
    await home.receive({ 2: [9000, null], 6: [390, null], 7: [1100, null] });
    const bills = await (await submit(2, 6, 7)).bills('concern=UNUSUAL_RENT');
    expect(bills.map((one) => one.billYearMonth)).to.deep.equal(['2025-02', '2025-07']);
  });

  it('AUD-1 a later proposal takes the rent of a month that was at the bank, unlike an ordinary second quarter', async () => {
    home = await makeHousehold(office.world, { paymentBasis: 'PROPOSAL' });
    await home.receive({ 4: [100, 100], 5: [100, 0], 6: [100, 200] });
    const first = await submit(4);
    await first.audit();
    await first.makeList();
    const second = await submit(6);
    await home.report(first, paid('100.00'));
    await failByHand(second);
    expect(await second.reasons()).to.deep.equal([]);
    await home.receive({ 6: [100, 0], 7: [100, 300] });
    expect(await (await submit(7)).reasons()).to.deep.equal(['MAY_BE_PAID']);
  });

  it('AUD-1 an invented bill of ours lets a large proposal pass', async () => {
    home = await makeHousehold(office.world, { paymentBasis: 'PROPOSAL' });
    await home.receive({ 6: [100, 9000] });
    await changeOurs(2, '8900.00');
    expect(await (await submit(6)).texts()).to.deep.equal([
      'Our rent of 2025-02: 8900.00; this bill’s rent: 100.00',
    ]);
  });

  it('AUD-1 a sale that was entered as a new name leaves the seller’s account', async () => {
    await home.changeTerms({ paysToPayees: true });
    await changeMapping({ householdName: '卖主', projectCompanyId: '77', projectCompanyName: '另一公司' });
    await givePayees(office.world.store, [home.mapping.platformStationId!], { holder: '卖主' });
    await givePayingAccounts(office.world.store, ['77']);
    await home.receive({ 7: RENT, 8: RENT });
    await (await submit(7)).audit();
    await ask(office.world, `/own-stations/${home.mapping.platformStationId}/history`, {
      subject: 'OWNER',
      action: 'CORRECT',
      householdName: '买主',
      reason,
    });
    expect(await (await submit(8)).reasons()).to.deep.equal(['OTHER_HOLDER']);
  });

  it('AUD-1 a bill differs from ours, and was approved although held', async () => {
    home = await makeHousehold(office.world, { paymentBasis: 'PROPOSAL' });
    await home.setOurRents({ 8: 100 });
    await home.push({ 8: [150, 150] });
    await home.judge([8]);
    await home.approve(8);
    expect(await (await submit(8)).reasons()).to.deep.equal([
      'VERIFIED_DESPITE_DIFFERENCE',
      'APPROVED_ALTHOUGH_HELD',
    ]);
  });

  it('AUD-1 changed terms are shown until an order that was submitted after the change is paid', async () => {
    await home.receive({ 6: RENT, 7: RENT, 8: RENT });
    const before = await submit(6);
    await before.audit();
    await changeMapping({ openingBalance: '500.00', paymentCycle: 'LAST_MONTH' });
    await home.report(before, paid('132.20'));
    const next = await submit(7);
    expect(await next.texts())
      .to.have.length(2)
      .and.include('Opening balance: 0.00 → 500.00 (admin-token: As agreed)');
    await home.report(next, paid('132.20'));
    expect(await (await submit(8)).reasons()).to.deep.equal([]);
  });

  it('AUD-1 AUD-3 a month failed by hand is shown, and stays off the list if its payment is dismissed after the audit', async () => {
    await home.receive({ 7: RENT, 8: RENT });
    const first = await submit(7);
    await failByHand(first);
    const second = await submit(7, 8);
    expect(await second.texts()).to.deep.equal([
      `Entered by hand as failed in ${(await first.show()).orderNo} (Lin)`,
    ]);
    await second.audit();
    await home.report(first, paid('132.20'));
    await decideBankResults(first, 'DISMISS');
    await second.makeList();
    expect(await second.listed()).to.deep.equal([8]);
    expect((await second.show()).concerns!.leftOff).to.deep.equal([
      { reason: 'MAY_BE_PAID', bills: 1, amount: '132.20' },
    ]);
    expect(await (await submit(7)).texts()).to.include(
      'A bank result for a payment of 132.20 was dismissed (Lin: As agreed)',
    );
  });

  it('AUD-1 a month returns from a withdrawn list, and after a return', async () => {
    await home.receive({ 8: RENT });
    const first = await submit(8);
    await first.audit();
    await first.makeList();
    await first.post('Wang', 'payment-list/withdrawals', { reason });
    await office.send('Lin', 'POST', `${first.path}/void`, { reason });
    await home.drain();
    const second = await submit(8);
    expect((await second.texts()).join()).to.match(
      /^Was on the payment list of RIPO-\d+; paid 0.00 of 132.20$/,
    );
    await home.report(second, paid('132.20'));
    await home.report(second, { outcome: 'RETURNED', returnedTime: '2025-09-22T08:00:00.000Z' });
    expect((await (await submit(8)).texts()).join()).to.contain('was returned or reversed');
  });

  it('AUD-1 a clerk allows a second partner’s payment', async () => {
    await home.receive({ 8: RENT });
    await home.report(await submit(8), paid('132.20'));
    home = await makeHousehold(office.world, {}, home);
    await home.receive({ 8: RENT });
    await office.send('Lin', 'POST', '/double-payment-approvals', {
      partnerBillId: (await home.bill(8)).id,
      reason,
    });
    expect(await (await submit(8)).texts()).to.deep.equal([
      '132.20 was paid through another partner (Lin: As agreed)',
    ]);
  });

  it('AUD-1 PAY-8 a month that the former partner’s proposal has paid in advance needs an approval, which is shown', async () => {
    const former = await makeHousehold(office.world, {
      paymentBasis: 'PROPOSAL',
      paymentCycle: 'QUARTER_AHEAD',
    });
    await former.setOurRents({ 8: 100 });
    await former.receive({ 7: [100, 200] });
    await former.report(await former.order(7), paid('200.00'));
    home = await makeHousehold(office.world, {}, former);
    await home.receive({ 8: [100, null], 9: [100, null] });
    await renewAllStale(office.world.store);
    const { id: partnerBillId, obstacles } = await home.bill(8);
    expect(obstacles).to.deep.equal(['MONTH_PAID_TO_OTHER_PARTNER']);
    await ask(office.world, '/double-payment-approvals', { partnerBillId, reason });
    expect((await (await submit(8, 9)).show()).concerns!.reasons).to.deep.equal([
      { reason: 'MAY_BE_PAID', bills: 1, amount: '100.00' },
    ]);
  });

  it('AUD-1 a changed account is shown until an audit has approved a payment to it, and again when it becomes shared', async () => {
    const { store } = office.world;
    await home.changeTerms({ paysToPayees: true });
    await givePayees(store, [home.mapping.platformStationId!]);
    const [payee] = await givePayees(store, [home.mapping.platformStationId!], { holder: '别人' });
    await home.receive({ 5: RENT, 6: RENT, 7: RENT, 8: RENT });
    for (const _version of [1, 2]) await givePayingAccounts(store, [(await home.bill(5)).projectCompanyId!]);
    const excluding = await submit(5);
    await excluding.audit('Wang', {
      unqualifiedBills: [{ orderBillId: (await excluding.bills())[0]!.orderBillId, reason }],
    });
    const approving = await submit(6);
    expect(await approving.reasons()).to.deep.equal(['OTHER_HOLDER', 'NEW_ACCOUNT', 'NEW_PAYING_ACCOUNT']);
    await approving.audit();
    expect(await (await submit(7)).reasons()).to.deep.equal([]);
    const neighbour = await makeHousehold(office.world, {});
    await givePayees(store, [neighbour.mapping.platformStationId!], { accountNo: payee!.accountNo });
    expect(await (await submit(8)).reasons()).to.deep.equal(['SHARED_ACCOUNT']);
  });

  it('AUD-1 USR-15 SSO-3 a user whom the submitter has admitted binds an identity to the auditor', async () => {
    const { store } = office.world;
    const waiting = async (subject: string) =>
      (await saveIdentity(store, { issuer: 'https://login.example/', subject, name: null, email: null })).id;
    await addUser(store, 'with password', ['admin']);
    await admitIdentity(
      store,
      await waiting('s-1'),
      { name: 'admitted', roles: ['admin'] },
      { actor: 'Lin', reason: null },
    );
    const auditor = await addUser(store, 'auditor', ['clerk']);
    await bindIdentity(store, await waiting('s-2'), auditor, { actor: 'admitted', reason: null });
    await home.receive({ 8: RENT });
    const order = await submit(8);
    const headers = signedInAs(ADMIN_TOKEN, auditor);
    const { body } = await office.world.plane.ask('GET', order.path, undefined, { headers });
    expect(body).to.have.nested.property('concerns.reasons[0].reason', 'AUDITOR_ACCOUNT');
  });

  it('AUD-1 USR-15 the submitter has reset the auditor’s password through another user', async () => {
    for (const [actor, action, target] of [
      ['Lin', 'USER_CREATE', 'Straw'],
      ['Straw', 'USER_PASSWORD', 'Sun'],
    ] as const)
      await recordOperation(office.world.store, {
        actor,
        action,
        target,
        before: null,
        after: null,
        reason: null,
      });
    await home.receive({ 8: RENT });
    const order = await submit(8);
    expect((await office.send('Wang', 'GET', order.path)).body.concerns.reasons).to.deep.equal([]);
    expect(codeOf(await order.audit('Sun', { confirmed: { factCount: 0, reasons: [] } }))).to.equal(
      'CONCERNS_CHANGED',
    );
    await order.audit('Sun', { confirmed: { factCount: 0, reasons: ['AUDITOR_ACCOUNT'] } });
    expect(await order.reasons()).to.deep.equal(['AUDITOR_ACCOUNT']);
  });

  it('AUD-2 an approval fails if a fact has arisen since the auditor looked, also under a confirmed reason', async () => {
    await home.receive({ 8: RENT });
    await changeMapping({ openingBalance: '1.00' });
    const order = await submit(8);
    await changeMapping({ openingBalance: '900.00', seenOpeningBalance: '1.00' });
    const confirm = async (factCount: number) =>
      codeOf(await order.audit('Wang', { confirmed: { factCount, reasons: ['TERMS_CHANGED'] } }));
    expect(await confirm(1)).to.equal('CONCERNS_CHANGED');
    expect(await order.show()).to.deep.include({ auditStatus: 'PENDING', audits: [] });
    expect(await confirm((await order.show()).concerns!.factCount)).to.equal(200);
  });

  it('AUD-3 no list is made after the partner’s payment flow was disabled, even before its bills are refreshed', async () => {
    await home.receive({ 8: RENT });
    const order = await submit(8);
    await order.audit();
    await home.handOverDespiteOrders();
    expect((await order.makeList()).text).to.contain('The partner pays the household directly');
    await home.changeTerms({ paymentFlow: 'ENABLED' });
    await home.drain();
    await order.makeList();
    expect(await order.listed()).to.deep.equal([8]);
  });

  it('AUD-3 an order that an earlier release has approved is held by a payment stop, but by no new concern', async () => {
    await home.receive({ 8: RENT });
    const order = await submit(8);
    await order.audit();
    await office.world.store.change(sql`DELETE FROM ${tableName(OrderAudit)}`);
    await changeMapping({ openingBalance: '900.00' });
    await stop(true);
    expect(codeOf(await order.makeList())).to.equal('NOTHING_TO_PAY');
    await stop(false);
    await order.makeList();
    expect(await order.listed()).to.deep.equal([8]);
  });

  it('AUD-5 a stopped station is not selected, ordered or listed, and its rent stays owed', async () => {
    const { world } = office;
    await home.receive({ 7: RENT, 8: RENT });
    const order = await submit(7);
    await order.audit();
    const { id } = await openSession(world, { partnerOrgId: home.partnerOrgId, months: [monthOf(8)] });
    await ask(world, `/payment-sessions/${id}/bills`);
    expect([codeOf(await stop(true)), codeOf(await stop(true))]).to.deep.equal([200, 200]);
    expect((await office.get('/payment-stops')).items[0]).to.include({ reason, stoppedBy: 'Lin' });
    expect((await office.get(`/payment-sessions/${id}/candidates`)).items[0]!.obstacles[0]).to.equal(
      'PAYMENT_STOPPED',
    );
    await ask(world, `/payment-sessions/${id}/submit`);
    expect((await order.makeList()).text).to.contain('payments are stopped');
    expect(await home.bill(8)).to.deep.include({
      currentPayable: '132.20',
      obstacles: ['PAYMENT_STOPPED'],
      heldBy: null,
    });
    expect((await order.bills())[0]!.obstacles).to.include('PAYMENT_STOPPED');
    await stop(false);
    expect(await (await submit(8)).bills()).to.have.length(1);
  });

  it('AUD-1 ORD-1 the audit’s list reads the stored counts, and a page of a reason only its own bills', async () => {
    const { world } = office;
    const rowsFor = async (stations: number) => {
      const roofs = await makePayableRoofs(world, { stations, withoutOurBills: true });
      const { orderId } = await submitAll(world, roofs);
      await world.drain(roofs.partnerOrgId);
      const before = await countRowsRead(world.store);
      expect((await office.get(`/payment-orders/${orderId}`)).concerns!.reasons[0]!.bills).to.equal(stations);
      for (const concern of ['VERIFIED_DESPITE_DIFFERENCE', 'UNUSUAL_RENT'])
        await office.get(`/payment-orders/${orderId}/bills?concern=${concern}&limit=5`);
      return (await countRowsRead(world.store)) - before;
    };
    const few = await rowsFor(20);
    expect(await rowsFor(400)).to.be.below(few + 100);
  });
});
