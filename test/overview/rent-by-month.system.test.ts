/** Late bills and the chart's figures, for households that earn 100 a month from July 2025. */
import { mock } from 'node:test';
import { expect } from 'chai';
import { type Office, openOffice, proposing } from '../owed/decisions-set-up.ts';
import { monthOf } from '../support/worlds/household.ts';

describe('Today: rent by month', function () {
  this.timeout(120_000);
  let office: Office;
  beforeEach(async () => {
    office = await openOffice();
  });
  afterEach(async () => {
    mock.restoreAll();
    await office.world.close();
  });

  /** If the clocks of the process and the database disagree, the earlier one gives the current month. */
  function moveTo(month: number): void {
    mock.restoreAll();
    mock.method(Date, 'now', () => Date.parse(`${monthOf(month)}-15T00:00Z`));
  }

  async function earnedAndOpen(): Promise<number[][]> {
    await office.drain();
    const { months } = await office.get('/today');
    const { byMonth } = await office.get('/owner-balance-sums?withMonths=true');
    const openIn = (month: string) => Number(byMonth!.find((one) => one.month === month)?.amount ?? 0);
    return months.toReversed().map(({ month, earned }) => [Number(earned), openIn(month)]);
  }

  it('INB-5 a quarterly bill is late after its quarter, and unfiltered lists show it from the start', async () => {
    const [quarterly, monthly] = [await office.addHome(), await office.addHome()];
    await monthly.changeMapping({ paymentCycle: 'LAST_MONTH' });
    for (const home of [quarterly, monthly]) await home.setOurRents({ 8: 100, 9: 100 });
    const august = `month=${monthOf(8)}`;
    const count = async (isOn: boolean) => {
      const { inbox } = await office.get(`/today?${august}`);
      return [
        inbox
          .filter(({ month }) => month === monthOf(8))
          .map((one) => `${one.code} ${one.amount}`)
          .join(),
        (await office.get(`/missing-stations?${august}&hideNotDue=${isOn}`)).items.length,
        (await office.get(`/differences?hideNotDue=${isOn}`)).items.length,
      ];
    };
    moveTo(9);
    expect(await count(true)).to.deep.equal(['BILLS_LATE 100.00', 1, 1]);
    expect(await count(false)).to.deep.equal(['BILLS_LATE 100.00', 2, 4]);
    const { partners } = await office.get(`/today?${august}`);
    expect(partners.filter(({ late }) => late.bills > 0).map((one) => one.partnerOrgId)).to.deep.equal([
      monthly.partnerOrgId,
    ]);
    moveTo(10);
    expect(await count(true)).to.deep.equal(['BILLS_LATE 200.00', 2, 4]);
  });

  it('INB-5 every month of an owed quarter is late, although no partner has ever sent a bill', async () => {
    await (await office.addHome()).setOurRents({ 7: 100, 8: 100, 9: 100 });
    await office.drain();
    moveTo(10);
    const { steps, inbox } = await office.get('/today');
    expect(steps[0]!.amount).to.equal('300.00');
    expect(inbox.filter(({ code }) => code === 'BILLS_LATE').map(({ month }) => month)).to.deep.equal(
      [7, 8, 9].map((month) => monthOf(month)),
    );
  });

  it('INB-5 a company with only quarterly partners awaits no bills during a quarter', async () => {
    await office.addHome();
    const awaited = async () => (await office.get('/today')).steps[0]!.awaitedMonths;
    moveTo(9);
    expect(await awaited()).to.deep.equal([]);
    moveTo(10);
    expect(await awaited()).to.deep.equal([monthOf(9)]);
  });

  it('INB-8 a quarter that is paid through its last bill settles the oldest months', async () => {
    const home = await office.addHome();
    await home.receive(proposing(0, 0, 250));
    expect(await earnedAndOpen()).to.deep.equal(Array(3).fill([100, 100]));
    await home.pay();
    expect(await earnedAndOpen()).to.deep.equal([
      [100, 0],
      [100, 0],
      [100, 50],
    ]);
    const owedFor = async (month: number) =>
      (await office.get(`/owner-balances?earnedIn=${monthOf(month)}`)).items.map(({ amount }) => amount);
    expect([await owedFor(8), await owedFor(9)]).to.deep.equal([[], ['50.00']]);
  });

  it('INB-8 without a payment, all earned rent is open, whichever figures count', async () => {
    const expectOpen = async (...rents: number[]) =>
      expect(await earnedAndOpen()).to.deep.equal(rents.map((rent) => [rent, rent]));
    const byRent = await office.addHome({});
    await byRent.setOurRents({ 7: 100, 8: 100, 9: 100 });
    await byRent.push({ 7: [120, null], 8: [120, null], 9: [120, null] });
    await byRent.judge([7], 'VERIFIED', 'PARTNER');
    await byRent.judge([8], 'VERIFIED', 'PLATFORM');
    await expectOpen(120, 100, 100);

    const byProposal = await office.addHome();
    await byProposal.changeMapping({ activeFromMonth: monthOf(8), openingBalance: '7.00' });
    await byProposal.receive({ 8: [50, 0, 10], 9: [50, 0, 10] });
    // The accepted deduction counts until the new one is verified.
    await byProposal.push({ 9: [50, 0, 30] });
    await expectOpen(127, 140, 140);

    const secondPartner = await office.addHome({}, byRent);
    await secondPartner.setOurRents({ 9: 100 });
    await expectOpen(127, 140, 140);
  });
});
