/** Histories in which the pages disagreed. Our rent is 100 a month from July 2025. */
import { expect } from 'chai';
import { type Home, type Office, openOffice, proposing } from '../owed/decisions-set-up.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';
import { VILLAGE } from './random-history.ts';
import { playAndCompare } from './same-figures.ts';

describe('reports: the same figures on all pages', () => {
  let office: Office;
  beforeEach(async () => {
    office = await openOffice();
  });
  afterEach(async () => {
    await office.world.close();
  });

  async function addHome(terms?: object): Promise<Home> {
    const home = await office.addHome(terms);
    await home.changeMapping({ activeFromMonth: monthOf(7), householdName: '王桂英' });
    await ask(office.world, `/own-stations/${home.platformStationId}/register`, {
      village: VILLAGE,
      reason: 'Ledger',
    });
    return home;
  }

  const NEW = '900';

  async function move({ platformStationId }: Home, fromMonth: number): Promise<void> {
    await ask(office.world, '/project-companies', { projectCompanyId: NEW, projectCompanyName: '新公司' });
    await ask(office.world, `/own-stations/${platformStationId}/history`, {
      ...{ subject: 'COMPANY', action: 'NEW', fromMonth: monthOf(fromMonth) },
      ...{ projectCompanyId: NEW, reason: 'Contract' },
    });
    await office.drain();
  }

  const byCompany = (rows: readonly (readonly [companyId: string, amount: string])[]) =>
    Object.fromEntries(rows.map(([id, amount]) => [id === NEW ? 'new' : 'former', Number(amount)]));

  async function expectOwed(owed: object): Promise<void> {
    const { byPayingAccount } = await office.get('/owner-balance-sums');
    const companies = (await office.get('/reports/cash-forecast')).accounts.flatMap((one) => one.companies);
    expect(byCompany(byPayingAccount.map((one) => [one.projectCompanyId, one.owed]))).to.deep.equal(owed);
    expect(byCompany(companies.map((one) => [one.projectCompanyId, one.total]))).to.deep.equal(owed);
  }

  async function readEarned(): Promise<number[]> {
    await office.drain();
    return (await office.get('/today')).months.toReversed().map(({ earned }) => Number(earned));
  }

  it('BAL-7 RPT-1 after a late move, an order and a partly paid bill stay with the former company', async () => {
    const home = await addHome({});
    await home.receive({ 7: [100, null], 8: [100, null], 9: [100, null] });
    await home.payEarlier(7, '40.00');
    const order = await home.order(8);
    await move(home, 7);
    await expectOwed({ former: 160, new: 100 });
    const { items } = await office.get(`/owner-balances?projectCompanyId=${NEW}`);
    expect(items.map(({ amount }) => amount)).to.deep.equal(['100.00']);
    await home.report(order, { outcome: 'FAILED' });
    await office.drain();
    await expectOwed({ former: 60, new: 200 });
  });

  it('BAL-7 a proposal of two companies’ months stands under both until it is split', async () => {
    const home = await addHome();
    await home.receive(proposing(0, 0, 300));
    await move(home, 9);
    await expectOwed({ former: 200, new: 100 });
  });

  it('BAL-7 the new company pays the rest of a month that the former company’s proposal has left', async () => {
    const home = await addHome({ paymentBasis: 'PROPOSAL', paymentCycle: null });
    await home.receive(proposing(60));
    await home.pay();
    await move(home, 7);
    await expectOwed({ new: 40 });
    await home.receive({ 8: [100, 140] });
    await office.drain();
    await expectOwed({ new: 140 });
  });

  it('RPT-5 a month that a later bill has paid, or has in an order, stays with its company after a late move', async () => {
    const home = await addHome();
    await home.receive(proposing(0, 100, 100));
    await home.confirm(await home.order(8));
    await home.order(9);
    await move(home, 7);
    const { companies } = await office.get(`/reports/accounting-summary?month=${monthOf(7)}`);
    expect(byCompany(companies.map((one) => [one.projectCompanyId, one.ofMonth.netRent]))).to.deep.equal({
      former: 100,
    });
  });

  for (const [where, billed, unbilled] of [
    ['after the latest billed month', monthOf(7), monthOf(9)],
    ['more than a year before the latest billed month', '2026-10', monthOf(7)],
  ] as const)
    it(`INB-5 a month without any bill is late ${where}`, async () => {
      const home = await addHome({});
      await home.setOurRents({ [Number(unbilled.slice(5))]: 100 });
      await acceptPush(office.world.store, home.partnerOrgId, [
        { mapping: home.mapping, bills: [bill(billed)] },
      ]);
      await home.drain();
      await office.drain();
      const { inbox } = await office.get('/today');
      const late = inbox.find(({ code, month }) => code === 'BILLS_LATE' && month === unbilled);
      expect(late?.amount).to.equal('100.00');
    });

  it('INB-8 an excess that the household keeps is earned in its bill’s month, and is no opening balance', async () => {
    const home = await addHome();
    await home.changeMapping({ activeFromMonth: monthOf(8), openingBalance: '7.00' });
    await (await addHome({})).receive({ 7: [100, null] });
    await home.receive({ 8: [100, 0], 9: [100, 227] });
    await home.approve(9, { keepsExcess: true });
    expect(await readEarned()).to.deep.equal([107, 100, 120]);
  });

  it('INB-8 of two partners’ rents for a month, the chart has that of the owner’s account', async () => {
    const first = await addHome({});
    await first.setOurRents({ 7: 100 }, { 7: 30 });
    await (await office.addHome({}, first)).receive({ 7: [90, null] });
    expect(await readEarned()).to.deep.equal([70]);
  });

  it('OWE-8 PAY-8 rent is not shown as payable once another partner’s payment has blocked its bill', () =>
    playAndCompare({
      ...{ paymentBasis: 'PROPOSAL', paymentCycle: 'YEAR_AHEAD_07', opening: 0, bills: [26, 37, 40, 14] },
      steps: [
        { kind: 'push', month: 8, choice: 41 },
        { kind: 'move', month: 7, choice: 47 },
        { kind: 'push', month: 10, choice: 18 },
        { kind: 'sale', month: 9, choice: 6 },
        { kind: 'ourBill', month: 9, choice: 55 },
        { kind: 'secondPartner', month: 8, choice: 5 },
        { kind: 'pay', month: 7, choice: 54 },
      ],
    }));

  it('RPT-6 HIS-3 an earlier payment for a month without bills stays with the company of its import', () =>
    playAndCompare({
      ...{ paymentBasis: 'RENT', paymentCycle: null, opening: 0, bills: [0, 0, 0, 0] },
      steps: [
        { kind: 'secondPartner', month: 7, choice: 0 },
        { kind: 'earlierPayment', month: 8, choice: 4 },
        { kind: 'move', month: 7, choice: 0 },
        { kind: 'earlierPayment', month: 8, choice: 6 },
      ],
    }));

  it('RPT-11 INB-4 OWE-6 three batches of an order are withdrawn, released and answered, and a waiver is undone', async () => {
    const steps = [
      { kind: 'move', month: 8, choice: 0 },
      { kind: 'move', month: 9, choice: 0 },
      { kind: 'batches', month: 7, choice: 0b01_01_10 },
      { kind: 'withdrawal', month: 7, choice: 1 },
      { kind: 'withdrawal', month: 7, choice: 0 },
      { kind: 'fail', month: 7, choice: 0 },
      { kind: 'waiver', month: 7, choice: 0 },
      { kind: 'undo', month: 7, choice: 0 },
    ] as const;
    const history = { paymentBasis: 'RENT', paymentCycle: null, opening: 0 } as const;
    const taken = await playAndCompare({ ...history, bills: [2, 2, 2, 0], steps: [...steps] });
    expect(taken).to.deep.equal(steps.map(({ kind }) => kind));
  });

  it('RPT-7 an owner keeps the name if the next partner’s mapping has none', async () => {
    const first = await addHome({});
    await first.receive({ 7: [100, null] });
    await (await office.addHome({}, first)).changeMapping({ activeFromMonth: monthOf(8) });
    const { lines } = await office.get(`/reports/village-list?village=${VILLAGE}`);
    expect(lines.map(({ householdName }) => householdName)).to.deep.equal(['王桂英']);
  });
});
