/** A household's passbook, and the months that its transfers name. Rent is 100 a month from April 2025, and all is due. */

import { expect } from 'chai';
import { approveDecisions, requestDecisions } from '../../src/actions/owed/decide.ts';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { moneyText, sumOf } from '../../src/domain/money.ts';
import type { DecisionKind } from '../../src/domain/owed/owed-words.ts';
import { newReference } from '../../src/domain/payments/lists/payment-reference.ts';
import { PaymentTransfer } from '../../src/store/entities/payment-batch.ts';
import { OwnerChange } from '../../src/store/entities/station-history.ts';
import { noticeRestoreAtStart } from '../../src/store/installation/payment-holds.ts';
import { alias, insertInto, pick, sql } from '../../src/store/statement.ts';
import { openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingWarnings } from '../support/api/confirming.ts';
import { Mappings, Partners, ProjectCompanies } from '../support/database/tables.ts';
import { changeRow, insertRow } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
import { payEarlier } from '../support/worlds/earlier-payments.ts';
import { makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { acceptPush } from '../support/worlds/stages.ts';

const transfer = alias(PaymentTransfer, 't');
const QUARTERLY = { paymentBasis: 'PROPOSAL', paymentCycle: 'LAST_QUARTER' };
const proposing = (april: number, may: number, june: number) =>
  ({ 4: [100, april], 5: [100, may], 6: [100, june] }) as const;

describe('a household’s passbook', () => {
  let office: Treasury;
  let lastNo = 1000;
  before(async () => {
    office = await openTreasury({ combineStages: true });
    await insertRow(office.world.store, ProjectCompanies, { id: '72', name: 'East' });
    await givePayingAccounts(office.world.store, ['72']);
  });
  after(() => office.world.close());

  async function openHouse(terms: object, opening = '0.00') {
    const { world } = office;
    const { store } = world;
    const house = await makeHousehold(world, terms);
    const { partnerOrgId } = house;
    const platformStationId = house.mapping.platformStationId!;
    const change = (columns: Parameters<typeof changeRow<typeof Mappings>>[3]) =>
      changeRow(store, Mappings, { partner_org_id: partnerOrgId }, columns);
    await change({
      household_name: '张三',
      project_company_id: '72',
      active_from_month: monthOf(4),
      opening_balance: opening,
    });
    const [payee] = await givePayees(store, [platformStationId], { accountNo: `6217990000${++lastNo}01234` });
    await house.changeTerms({ paysToPayees: true });
    const roof = () => office.get(`/own-stations/${platformStationId}/overview`);
    const { stationId } = (await roof()).periods[0]!;
    const show = () => office.get(`/stations/${stationId}/months?to=${monthOf(12)}`);
    const passbook = async (month: number) =>
      (await show()).months.find((one) => one.month === monthOf(month))!.passbook!;

    /** @returns the order, and the purpose without its reference */
    async function list(...months: number[]) {
      const order = await house.order(...months);
      const path = `/payment-orders/${order.orderId}` as const;
      const version = { paymentOrderVersionId: order.versionId };
      await decideOrder(world, path, { ...version, eventId: `a${++lastNo}`, result: 'APPROVED' });
      await office.post('Lin', `${path}/payment-list`, { ...version, language: 'zh', reason: undefined });
      const { purpose } = await store.one(
        sql`SELECT ${pick(transfer, 'purpose')} FROM ${transfer} WHERE ${transfer.paymentOrderId} = ${order.orderId}`,
      );
      return { ...order, purpose: purpose.split(' ')[1] };
    }
    return {
      ...house,
      platformStationId,
      payee: payee!,
      roof,
      show,
      passbook,
      list,
      async pay(month: number, amount: string) {
        const order = await list(month);
        await house.report(order, paid(amount));
        return order.purpose;
      },
      /** Oldest first. Each month's entries must add up to what it has earned. */
      async lines() {
        const months = (await show()).months.toReversed().flatMap(({ passbook }) => passbook ?? []);
        return months.map(({ entries, rent, opening, deduction }) => {
          const earned = Math.max(0, Number(rent) + Number(opening) - Number(deduction));
          expect(moneyText(sumOf(entries.map(({ amount }) => amount)))).to.equal(earned.toFixed(2));
          return entries.map(({ kind, amount }) => `${kind} ${Number(amount)}`).join(', ');
        });
      },
      async sell(month: number) {
        await change({ household_name: '李四' });
        const sale = { platformStationId, fromMonth: monthOf(month), formerName: '张三' };
        return store.insert(insertInto(OwnerChange, sale));
      },
      async decide(kind: DecisionKind, ownerId = '0', month: string | null = null) {
        await renewAllStale(store);
        const request = { kind, ownerId, month, amount: null, partReason: null, untilMonth: null };
        const [asked] = await requestDecisions(
          store,
          [{ ...request, platformStationId, reason: 'Agreed' }],
          'Lin',
        );
        if (!('decision' in asked!)) throw new Error(asked!.refusal.code);
        await approveDecisions(store, [asked.decision.id], null, { name: 'Wang' });
        await house.drain();
      },
    };
  }

  it('ROF-5 ROF-2 TRF-9 a quarter’s proposal pays each of its months, and its transfer names them', async () => {
    const house = await openHouse(QUARTERLY);
    await house.receive(proposing(0, 0, 300));
    expect(await house.lines()).to.deep.equal(Array(3).fill('TO_PAY 100'));
    const order = await house.list(6);
    expect(order.purpose).to.equal('4-6月租金');
    expect(await house.lines()).to.deep.equal(Array(3).fill('IN_ORDER 100'));
    await house.report(order, paid('300.00'));
    expect(await house.lines()).to.deep.equal(Array(3).fill('PAID 100'));
    expect((await house.passbook(4)).entries[0]).to.deep.include({
      billMonth: monthOf(6),
      sent: { time: paid('').paidTime, lastFour: '1234', amount: '300.00', transfers: 1 },
    });
    const { firstMonth, months } = await house.show();
    expect(firstMonth).to.equal(monthOf(4));
    const april = months.find(({ month }) => month === monthOf(4))!;
    expect([april.outcome.code, april.transferred]).to.deep.equal(['NOTHING_DUE', '0.00']);
    expect((await house.roof()).transfers[0]).to.deep.include({
      months: [monthOf(6)],
      coveredMonths: [4, 5, 6].map(monthOf),
    });
    await house.report(order, {
      outcome: 'RETURNED',
      amount: '300.00',
      returnedTime: '2025-09-22T00:00:00.000Z',
    });
    expect((await house.lines()).join()).to.not.contain('PAID');
  });

  it('ROF-5 unpaid rent has its reason, its due month, and the obstacle of the bill that asks for it', async () => {
    const house = await openHouse(QUARTERLY);
    await house.receive({ 4: [100, 0], 5: [100, 0] });
    await house.setOurRents({ 6: 100, 7: 100 });
    await house.push({ 6: [100, 150] });
    expect(await house.lines()).to.deep.equal([
      'TO_CHECK 100',
      'TO_CHECK 50, NOT_PROPOSED 50',
      'NOT_PROPOSED 100',
      'NO_BILL 100',
    ]);
    await house.judge([6]);
    const stop = { stopped: true, reason: 'Dispute' };
    await office.world.plane.ask('PUT', `/own-stations/${house.platformStationId}/payment-stop`, stop);
    const { dueMonth, entries } = await house.passbook(4);
    expect(dueMonth).to.equal(monthOf(7));
    expect(entries[0]).to.deep.include({
      kind: 'BLOCKED',
      billMonth: monthOf(6),
      obstacles: ['PAYMENT_STOPPED'],
    });
  });

  it('ROF-5 a month has its deduction and frozen amount, with the partner’s reason', async () => {
    const house = await openHouse(QUARTERLY, '-30.00');
    await house.receive({ 4: [100, 0], 5: [100, 0, 120] });
    await house.setOurRents({ 6: 100 });
    const amounts = { rent: '100.00', pre_rent: '100.00', deduction_amount: '10.00', freeze_amount: '40.00' };
    const bills = [{ bill_year_month: monthOf(6), ...amounts, reason: '屋顶维修' }];
    await acceptPush(office.world.store, house.partnerOrgId, [{ mapping: house.mapping, bills }]);
    await house.drain();
    await house.judge([6]);
    expect(await house.pay(6, '100.00')).to.equal('4、6月租金');
    expect(await house.lines()).to.deep.equal([
      'OPENING_DEBT 30, DEDUCTED 20, PAID 50',
      '',
      'PAID 50, FROZEN 40',
    ]);
    expect(await house.passbook(6)).to.include({
      rent: '100.00',
      deduction: '10.00',
      frozen: '40.00',
      partnerReason: '屋顶维修',
    });
  });

  it('ROF-5 months that were paid to the seller say so, until the owners have settled them', async () => {
    const house = await openHouse(QUARTERLY);
    await house.receive(proposing(0, 0, 300));
    await house.pay(6, '300.00');
    const buyer = await house.sell(5);
    expect(await house.lines()).to.deep.equal(['PAID 100', ...Array(2).fill('PAID_TO_OTHER_OWNER 100')]);
    const june = await house.passbook(6);
    expect([june.householdName, june.entries[0]!.payeeName]).to.deep.equal(['李四', '张三']);
    await house.decide('SETTLED', buyer);
    expect(await house.lines()).to.deep.equal(['PAID 100', 'SETTLED 100', 'SETTLED 100']);
  });

  it('ROF-5 TRF-9 rent that is given up says so, and a raised bill names the months of its raise', async () => {
    const house = await openHouse(QUARTERLY);
    await house.receive(proposing(0, 0, 0));
    await house.decide('GIVEN_UP', '0', monthOf(4));
    await house.decide('PAY');
    expect((await house.list(4, 5, 6)).purpose).to.equal('5-6月租金');
    expect(await house.lines()).to.deep.equal(['GIVEN_UP 100', 'IN_ORDER 100', 'IN_ORDER 100']);
  });

  it('ROF-5 TRF-9 a bill with the basis RENT pays its own month, and with a raise others too', async () => {
    const house = await openHouse({}, '50.00');
    await house.receive({ 4: [100, null], 5: [100, null] });
    expect(await house.pay(4, '100.00')).to.equal('4月租金');
    expect(await house.lines()).to.deep.equal(['NOT_PROPOSED 50', 'PAID 100', 'TO_PAY 100']);
    expect((await house.show()).firstMonth).to.equal(monthOf(3));
    await house.decide('PAY');
    expect((await house.list(4, 5)).purpose).to.equal('5月及以前租金');
  });

  it('ROF-5 ROF-4 an offset is no payment, and an earlier payment covers months without a card', async () => {
    const house = await openHouse({});
    await house.receive({ 4: [100, null], 5: [100, null] });
    const month = { ...house.mapping, platformStationId: house.platformStationId, billYearMonth: monthOf(4) };
    await payEarlier(office.world, house.partnerOrgId, [month], '100.00');
    await house.receive({ 4: [70, null] });
    const offset = {
      partnerBillId: (await house.bill(4)).id,
      kind: 'OFFSET',
      amount: '30.00',
      offsetMonth: monthOf(5),
    };
    const { id } = (await office.post('Lin', '/overpayment-settlements', offset)).body;
    await confirmingWarnings({}, (sent) =>
      office.post('Wang', `/overpayment-settlements/${id}/approve`, sent),
    );
    await house.drain();
    expect(await house.lines()).to.deep.equal(['PAID 70', 'OFFSET 30, TO_PAY 70']);
    expect((await house.passbook(4)).entries[0]!.sent).to.include({ lastFour: null, amount: '100.00' });
    expect((await house.passbook(5)).entries[0]).to.include({ billMonth: monthOf(4), sent: null });
  });

  it('TRF-9 a sum within the rounding allowance names no month', async () => {
    const house = await openHouse(QUARTERLY);
    await changeRow(
      office.world.store,
      Partners,
      { partner_org_id: house.partnerOrgId },
      { rounding_allowance: '1.00' },
    );
    await house.receive({ 4: [100, 99.5] });
    expect(await house.pay(4, '99.50')).to.equal('4月租金');
    expect(await house.lines()).to.deep.equal(['PAID 99.5, ROUNDING 0.5']);
    await house.receive({ 5: [100, 0], 6: [100, 200.5] });
    expect(await house.pay(6, '200.50')).to.equal('5-6月租金');
  });

  it('HLD-5 TRF-9 a lost payment of a proposal is found by the months that it covers, or by its bill’s', async () => {
    await noticeRestoreAtStart(office.world.store);
    const rows = [];
    for (const months of ['4-6月', '6月', '5-6月']) {
      const house = await openHouse(QUARTERLY);
      await house.receive(proposing(0, 0, 300));
      const reference = newReference();
      rows.push({ ...house.payee, amount: '300.00', reference, purpose: `${reference} ${months}租金` });
    }
    await office.world.plane.ask('POST', '/payment-hold', { reason: 'Snapshot' });
    try {
      await office.upload(rows);
      const { items } = await office.get('/unknown-payments');
      expect(items.map(({ verdict }) => verdict)).to.deep.equal(['FITS', 'FITS', 'NO_MONTHS']);
    } finally {
      await office.decide(await office.waiting(), 'DISMISS');
      await office.world.plane.ask('POST', '/payment-hold/end', { reason: 'Compared' });
    }
  });
});
