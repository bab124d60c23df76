/** A lease of 100 a month, whose year begins in the current month and is paid in advance. */
import { expect } from 'chai';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { withFirstMonth } from '../../src/domain/ledger/payment-terms.ts';
import { addMonths, daysOf } from '../../src/domain/month.ts';
import { BILLS } from '../imports/office.ts';
import { type Desk, openDesk, reason } from '../payments/audit/company-set-up.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { approvePublished, submitAll } from '../support/worlds/payments.ts';
import { addPlanner, monthly, NOW } from './plans-set-up.ts';

const YEAR = Array.from({ length: 12 }, (_, at) => addMonths(NOW, at));
const yearFrom = (month: string) => withFirstMonth('YEAR_AHEAD', Number(month.slice(5)));

describe('rent plans: a year in advance', function () {
  this.timeout(60_000);
  let desk: Desk;
  beforeEach(async () => {
    desk = await openDesk();
  });
  afterEach(() => desk.world.close());

  async function billYear(terms: object) {
    const company = await addPlanner(desk, {
      paymentCycle: yearFrom(NOW),
      autoVerifyUpTo: '2000.00',
      ...terms,
    });
    const { imports, code, start } = company.files;
    await company.plan([monthly(100)], NOW);
    const file = `${BILLS}\n${code}1,${NOW}~${YEAR.at(-1)},1200`;
    const { id } = await imports.check(`kind=bills&partner=${code}&answers=review`, file);
    await start(await imports.checkAgain(id, { answers: { SPLIT_PERIOD: 'split' } }));
    return company;
  }

  async function payYear(company: Awaited<ReturnType<typeof addPlanner>>) {
    const { partnerOrgId } = company.files;
    const { orderId, versionId } = await submitAll(desk.world, { partnerOrgId, months: YEAR });
    await company.files.drain();
    await approvePublished(desk.world, { orderId, versionId });
    const results = (await desk.get(`/payment-orders/${orderId}/bills`)).items.map(
      ({ orderBillId, amount }) => ({
        ...{ eventId: `paid-${orderBillId}`, orderBillId, amount },
        ...{ outcome: 'PAID', paidTime: new Date().toISOString() },
      }),
    );
    const body = { paymentOrderVersionId: versionId, results };
    expect(
      (await desk.send('token', 'POST', `/payment-orders/${orderId}/payment-results`, body)).status,
    ).to.equal(200);
    await company.files.drain();
  }

  async function countInInbox(code: string): Promise<number> {
    await renewAllStale(desk.world.store);
    const { inbox } = await desk.get('/today');
    return inbox.find((one) => one.code === code)?.count ?? 0;
  }

  it('AMT-3 PLN-3 IMP-61 one row for the year makes twelve months payable, and no later bill is accepted', async () => {
    const { files, rents } = await billYear({});
    expect(await rents()).to.deep.equal(YEAR.map((month) => `${month} 100.00`));
    const bills = await files.list('/partner-bills');
    expect(bills.map((one) => one.currentPayable)).to.deep.equal(Array(12).fill('100.00'));
    for (const kind of ['bills', 'own-bills'])
      expect(await files.codesOf(await files.check(kind, BILLS, `#1,${addMonths(NOW, 12)},100`))).to.match(
        /^(INVALID_FIELD|MONTH_IN_FUTURE)$/,
      );
    await assertNoFindings(desk.world.store);
  });

  it('VER-33 a year in one month’s row is advised to name its period, and is split after an undo', async () => {
    const { files, plan } = await addPlanner(desk, {
      paymentCycle: yearFrom(NOW),
      autoVerifyUpTo: '2000.00',
    });
    const { imports, code, start } = files;
    await plan([monthly(100)], NOW);
    const check = (period: string) =>
      imports.check(`kind=bills&partner=${code}&answers=review`, `${BILLS}\n${code}1,${period},1200`);
    const first = await imports.check(`kind=bills&partner=${code}`, `${BILLS}\n${code}1,${NOW},1200`);
    await start(first);
    const [bill] = await files.list('/partner-bills');
    const { largeExcesses } = await desk.get(`/verification-warnings?partnerBillIds=${bill!.id}`);
    expect(largeExcesses.bills.map(({ advice }) => advice)).to.deep.equal(['NAME_PERIOD']);
    await files.undo(first);
    const { id } = await check(`${NOW}~${YEAR.at(-1)}`);
    await start(await imports.checkAgain(id, { answers: { SPLIT_PERIOD: 'split' } }));
    const bills = await files.list('/partner-bills');
    expect(bills.map((one) => one.currentPayable)).to.deep.equal(Array(12).fill('100.00'));
  });

  it('AMT-3 RPT-3 a station’s own year ends its bills, and the forecast has the next year in its first month', async () => {
    const company = await addPlanner(desk);
    const { partnerOrgId, partnerStationNo } = await company.mappingOf(1);
    await company.plan([monthly(100)], NOW);
    const paymentCycle = yearFrom(addMonths(NOW, 5));
    await company.change('POST', '/station-mappings', { partnerOrgId, partnerStationNo, paymentCycle });
    await company.runJob();
    expect(await company.rents()).to.have.length(5);
    await renewAllStale(desk.world.store);
    const { total } = await desk.get('/reports/cash-forecast');
    expect([total.neededNow, ...total.byMonth].map(Number).join(' ')).to.equal(
      '500 0 0 0 0 1200 0 0 0 0 0 0 0',
    );
  });

  it('HAP-11 the previews of both ends name the paid months, and an ended mapping keeps them in view', async () => {
    const company = await billYear({});
    const { partnerOrgId } = company.files;
    const { partnerStationNo } = await company.mappingOf(1);
    await payYear(company);

    const beyond = { amount: '1100.00', months: YEAR.slice(1) };
    const rows = [monthly(100, '2019-01-01', daysOf(NOW).lastDay)];
    const end = { partnerOrgId, partnerStationNo, activeToMonth: NOW };
    const preview = await desk.asLi.plane.ask('POST', '/station-mapping-end-previews', end);
    expect([(await company.preview({ rows })).paidBeyondEnd, preview.body.paidBeyondEnd]).to.deep.equal([
      beyond,
      beyond,
    ]);
    const { imports, code } = company.files;
    const ledger = `电站编号,解约日期\nW${code}1,${daysOf(NOW).lastDay}`;
    const review = await imports.check(`kind=stations&partner=${code}&answers=review`, ledger);
    expect(JSON.stringify(await desk.get(`/imports/${review.id}/differences`))).to.contain(
      '1100.00 yuan are already paid',
    );
    const undecided = async () => {
      const { amount, items } = await desk.get(`/own-stations/${company.id}/paid-beyond-end`);
      return [amount, items.filter((one) => one.hasOurBill).length];
    };
    expect(await undecided()).to.deep.equal(['0.00', 0]);
    await company.change('POST', '/station-mappings', end);
    await company.runJob();
    expect(await undecided()).to.deep.equal(['1100.00', 11]);
    expect(await countInInbox('RENT_PLANS_NO_PARTNER')).to.equal(1);
    await company.change('PUT', `/partners/${partnerOrgId}`, { paymentCycle: 'LAST_MONTH', reason });
    await company.plan([monthly(100, '2019-01-01', '2058-12-31')]);
    expect(await countInInbox('RENT_PLANS_NO_PARTNER'), 'with another cycle').to.equal(1);
    await company.plan(rows);
    expect(await countInInbox('RENT_PLANS_NO_PARTNER')).to.equal(0);
    expect(await undecided()).to.deep.equal(['1100.00', 0]);
    await assertNoFindings(desk.world.store);
  });

  it('HAP-11 OWE-5 the debt of an ended lease with proposals is in the inbox at once', async () => {
    const company = await addPlanner(desk, {
      ...{ paymentCycle: yearFrom(NOW), paymentBasis: 'PROPOSAL', autoVerifyUpTo: '2000.00' },
    });
    const { imports, code, start } = company.files;
    await company.plan([monthly(100)], NOW);
    await start(
      await imports.check(`kind=bills&partner=${code}`, `${BILLS},拟付租金\n${code}1,${NOW},100,1200`),
    );
    await payYear(company);
    await company.plan([monthly(90)]);
    expect(await countInInbox('OWNERS_PAID_TOO_MUCH'), 'while later proposals recover it').to.equal(0);
    await company.plan([monthly(90, '2019-01-01', daysOf(YEAR.at(-1)!).lastDay)]);
    expect(await countInInbox('OWNERS_PAID_TOO_MUCH'), 'although no bill has changed').to.equal(1);
    await company.plan([monthly(100, '2019-01-01', `${YEAR[2]}-15`)]);
    expect(await countInInbox('OWNERS_PAID_TOO_MUCH')).to.equal(1);
    await assertNoFindings(desk.world.store);
  });

  it('PLN-5 the bills that a former cycle has generated ahead follow the plan and the mapping', async () => {
    const company = await addPlanner(desk, { paymentCycle: yearFrom(NOW) });
    const { partnerOrgId, partnerStationNo } = await company.mappingOf(1);
    await company.plan([monthly(100)], NOW);
    await company.change('PUT', `/partners/${partnerOrgId}`, { paymentCycle: 'LAST_MONTH', reason });
    expect((await company.plan([monthly(120)])).addedRent).to.equal('240.00');
    expect(await company.rents()).to.deep.equal(YEAR.map((month) => `${month} 120.00`));
    await company.change('POST', '/station-mappings', {
      partnerOrgId,
      partnerStationNo,
      activeToMonth: YEAR[1],
    });
    await company.runJob();
    expect(await company.rents()).to.deep.equal(YEAR.slice(0, 2).map((month) => `${month} 120.00`));
    await company.plan([monthly(130)]);
    expect(await company.rents()).to.deep.equal(YEAR.slice(0, 2).map((month) => `${month} 130.00`));
    await assertNoFindings(desk.world.store);
  });
});
