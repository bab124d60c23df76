/** A plan's bills beside other bills, in orders and audits, and in the owners' accounts. */
import { expect } from 'chai';
import { renewAllStale } from '../../src/actions/owed/jobs/renew-accounts.ts';
import { previewList } from '../../src/actions/payments/lists/preview-list.ts';
import { followDuePlans } from '../../src/actions/rent-plans/jobs/write-planned-bills.ts';
import { lastBillMonthOf } from '../../src/domain/ledger/payment-terms.ts';
import { addDays, addMonths, dayOf, daysOf } from '../../src/domain/month.ts';
import { BILLS } from '../imports/office.ts';
import { type Desk, openDesk, reason } from '../payments/audit/company-set-up.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { makePlatformAccount } from '../support/rows/factory.ts';
import { monthOf } from '../support/worlds/household.ts';
import { addPlanner, ago, monthly, NOW } from './plans-set-up.ts';

const [JULY, AUGUST, SEPTEMBER] = [monthOf(7), monthOf(8), monthOf(9)];
const summer = (price: number) => [monthly(price, '2025-07-01', '2025-09-30')];
const TODAY = dayOf(new Date().toISOString());

describe('rent plans: money', function () {
  this.timeout(60_000);
  let desk: Desk;
  // The job works on all plans, and some tests run it in a later month.
  beforeEach(async () => {
    desk = await openDesk();
  });
  afterEach(() => desk.world.close());

  const statesOf = ({ months }: { months: readonly { billYearMonth: string; state: string }[] }) =>
    months.map((one) => `${one.billYearMonth} ${one.state}`);

  it('PLN-2 the settlement amount is not compared, but an advance, a deduction and a frozen amount are', async () => {
    const { id, files, plan, change } = await addPlanner(desk, { autoVerifyUpTo: '500.00' });
    await plan([monthly(100, '2025-05-01', '2025-08-31')], monthOf(5));
    await files.run(
      'bills',
      `${BILLS},settlementAmount,preRent,deductionAmount,freezeAmount`,
      ...['05,100,640,0,0,0', '06,100,640,30,0,0', '07,100,640,0,0,20', '08,100,640,0,10,0'].map(
        (line) => `#1,2025-${line}`,
      ),
    );
    const verdicts = async () =>
      (await desk.get(`/partner-bills?partnerOrgId=${files.partnerOrgId}`)).items
        .map(
          ({ comparison, partnerQueryStatus }) =>
            `${comparison!.status} ${comparison!.diffSettlement} ${partnerQueryStatus}`,
        )
        .reverse();
    expect(await verdicts()).to.deep.equal([
      'MATCHED 0.00 VERIFIED',
      ...Array(3).fill('MISMATCHED 0.00 NOT_VERIFIED'),
    ]);
    await assertNoFindings(desk.world.store);
    await change('POST', '/platform-bills', {
      partnerOrgId: files.partnerOrgId,
      bills: [{ platformStationId: id, billYearMonth: monthOf(5), rent: '100.00' }],
    });
    expect((await verdicts())[0]).to.equal('MISMATCHED 640.00 NOT_VERIFIED');
  });

  it('PLN-3 PLN-6 a sent, imported or withdrawn bill wins, also with the plan’s rent, and shows its difference', async () => {
    const { id, files, change, ours, plan, runJob, rents, bills, mappingOf } = await addPlanner(desk);
    const { partnerOrgId } = files;
    await ours(7, { 1: [130] });
    const rows = (price: number) => [monthly(price, '2025-07-01', '2025-10-31')];
    expect(statesOf(await plan(rows(100), JULY))[0]).to.equal(`${JULY} KEPT`);
    await change('POST', '/platform-bills', {
      partnerOrgId,
      bills: [{ platformStationId: id, billYearMonth: AUGUST, rent: '100.00' }],
      deletions: [{ platformStationId: id, billYearMonth: SEPTEMBER }],
    });
    expect(await plan(rows(110))).to.include({ addedRent: '10.00' });
    await runJob();
    expect(await rents()).to.deep.equal([`${JULY} 130.00`, `${AUGUST} 100.00`, '2025-10 110.00']);
    expect((await bills()).map(({ plan }) => `${plan!.fromPlan} ${plan!.difference}`)).to.deep.equal([
      'false 20.00',
      'false -10.00',
      'true 0.00',
    ]);
    const { months } = await desk.get(`/stations/${(await mappingOf(1)).id}/months?to=${JULY}`);
    expect(months[0]!.platformBill!.plan).to.include({
      calculation: '110 CNY = 110.00',
      difference: '20.00',
    });
    await plan([]);
    expect(await rents()).to.deep.equal([`${JULY} 130.00`, `${AUGUST} 100.00`]);
  });

  it('PLN-3 an undone import gives its months back to the plan', async () => {
    const { files, ours, plan, runJob, rents } = await addPlanner(desk);
    const before = await ours(7, { 1: [130] });
    await plan(summer(100), JULY);
    const after = await ours(8, { 1: [140] });
    await plan(summer(110));
    for (const one of [after, before]) await files.undo(one);
    await runJob();
    expect(await rents()).to.deep.equal([JULY, AUGUST, SEPTEMBER].map((month) => `${month} 110.00`));
  });

  it('PLN-3 a cycle that pays ahead gets the whole quarter, also if it is set later', async () => {
    const first = addMonths(lastBillMonthOf('QUARTER_AHEAD', NOW), 1);
    const [ahead, later] = [
      await addPlanner(desk, { paymentCycle: 'QUARTER_AHEAD' }),
      await addPlanner(desk),
    ];
    for (const { plan } of [ahead, later]) await plan([monthly(100)], first);
    await followDuePlans(desk.world.store, first);
    const quarter = [0, 1, 2].map((at) => `${addMonths(first, at)} 100.00`);
    expect([await ahead.rents(), await later.rents()]).to.deep.equal([quarter, quarter.slice(0, 1)]);
    await later.changeTerms({ paymentCycle: 'QUARTER_AHEAD' });
    await later.runJob(first);
    expect(await later.rents()).to.deep.equal(quarter);
  });

  it('PLN-5 PLN-7 a change names paid months, and a month in an order follows when it is free, as the clerk’s raise', async () => {
    const company = await addPlanner(desk);
    const { plan, preview, runJob, rents, theirs } = company;
    await plan(summer(100), JULY);
    for (const month of [7, 8]) await theirs(month, { 1: [100] });
    const july = await company.submit(7);
    expect(await july.reasons()).to.deep.equal([]);
    await company.pay(july);
    const august = await company.submit(8);
    const expected = [`${JULY} PAID`, `${AUGUST} IN_ORDER`, `${SEPTEMBER} UNPAID`];
    expect(statesOf(await preview({ rows: summer(120) }))).to.deep.equal(expected);
    expect(statesOf(await plan(summer(120)))).to.deep.equal(expected);
    await runJob();
    expect(await rents()).to.deep.equal([`${JULY} 120.00`, `${AUGUST} 100.00`, `${SEPTEMBER} 120.00`]);

    await company.change('POST', `${august.path}/void`);
    await runJob();
    expect((await rents())[1]).to.equal(`${AUGUST} 120.00`);
    await theirs(8, { 1: [120] });
    expect(await (await company.submit(8)).texts()).to.deep.equal([
      `Our bill of ${AUGUST}: rent 100.00 → 120.00 (Lin: ${reason})`,
    ]);
    await assertNoFindings(desk.world.store);
  });

  it('PLN-5 PLN-6 a removed plan takes back each month when its own order has ended', async () => {
    const company = await addPlanner(desk);
    await company.plan(summer(100), JULY);
    for (const month of [7, 8]) await company.theirs(month, { 1: [100] });
    const [july, august] = [await company.submit(7), await company.submit(8)];
    await company.plan([]);
    expect((await company.bills())[0]!.plan).to.include({
      fromPlan: true,
      calculation: null,
      difference: '100.00',
    });
    for (const [order, left] of [
      [august, [`${JULY} 100.00`]],
      [july, []],
    ] as const) {
      await company.change('POST', `${order.path}/void`);
      await company.runJob();
      expect(await company.rents()).to.deep.equal(left);
    }
  });

  it('PLN-6 a bill above its plan is a concern, and a plan that is lowered after the audit keeps it off the list', async () => {
    const company = await addPlanner(desk);
    for (const no of [1, 2, 3]) await company.plan(summer(100), JULY, { stationId: await company.idOf(no) });
    await company.ours(7, { 2: [130], 3: [90] });
    await company.theirs(7, { 1: [100], 2: [130], 3: [90] });
    const order = await company.submit(7);
    expect([await order.reasons(), await order.texts()]).to.deep.equal([
      ['ABOVE_PLAN'],
      [`Our rent of ${JULY}: 130.00; planned: 100.00`],
    ]);
    await order.audit();
    await company.plan(summer(80));
    await order.makeList();
    expect(await order.listed()).to.have.length(2);
  });

  it('LST-12 PLN-6 after the end of a lease, a generated bill is left out for that end, and a sent bill as above its plan', async () => {
    const company = await addPlanner(desk);
    const stationIds = [await company.idOf(1), await company.idOf(2)];
    for (const stationId of stationIds) await company.plan(summer(100), JULY, { stationId });
    await company.ours(8, { 2: [90] });
    await company.theirs(8, { 1: [100], 2: [90] });
    const order = await company.submit(8);
    await order.audit();
    for (const stationId of stationIds)
      await company.plan([monthly(100, '2025-07-01', '2025-07-31')], JULY, { stationId });
    const { leftOut } = await previewList(desk.world.store, order.path.split('/')[2]!, () => {});
    expect(leftOut.map((one) => `${one.reason} ${one.amount}`)).to.have.members([
      'LEASE_ENDED 100.00',
      'ABOVE_PLAN 90.00',
    ]);
  });

  it('PLN-6 a plan that is removed after the audit keeps its bill off the list', async () => {
    const company = await addPlanner(desk);
    for (const no of [1, 2]) await company.plan(summer(100), JULY, { stationId: await company.idOf(no) });
    await company.theirs(7, { 1: [100], 2: [100] });
    const order = await company.submit(7);
    await order.audit();
    await company.plan([]);
    await order.makeList();
    expect(await order.listed()).to.have.length(1);
  });

  for (const [how, rows] of [
    ['raises', summer(130)],
    ['removes', []],
  ] as const)
    it(`PLN-7 a clerk who ${how} the plan below a program’s higher bill has raised that bill`, async () => {
      const company = await addPlanner(desk);
      const { partnerOrgId } = company.files;
      await company.plan(summer(100), JULY);
      const bills = [{ platformStationId: company.id, billYearMonth: JULY, rent: '130' }];
      const sent = await desk.send('token', 'POST', '/platform-bills', { partnerOrgId, bills });
      expect(sent.status, sent.text).to.equal(200);
      await company.theirs(7, { 1: [130] });
      await company.plan(rows);
      expect(await (await company.submit(7)).texts()).to.deep.equal([
        `Our bill of ${JULY}: rent 100.00 → 130.00 (Lin: ${reason})`,
      ]);
    });

  it('PLN-5 a later first month names the months that a proposal has paid', async () => {
    const company = await addPlanner(desk, { paymentBasis: 'PROPOSAL' });
    await company.plan(summer(100), JULY);
    await company.theirs(8, { 1: [100, 0, 200] });
    await company.pay(await company.submit(8));
    expect(statesOf(await company.preview({ rows: summer(100), billFromMonth: SEPTEMBER }))).to.deep.equal([
      `${JULY} PAID`,
      `${AUGUST} PAID`,
    ]);
  });

  it('PLN-7 a plan counts as entered when a person or a program saved it, not when the job wrote its bill', async () => {
    const company = await addPlanner(desk);
    const stationId = await company.idOf(2);
    await company.plan([monthly(100)], JULY, { stationId });
    await company.theirs(7, { 1: [100], 2: [100], 3: [100] });
    await company.plan(summer(100), JULY);
    await company.plan(summer(100), JULY, { stationId: await company.idOf(3), who: 'token' });
    const order = await company.submit(7);
    const late = await order.bills('concern=OUR_BILLS_LATE');
    expect(late.map((bill) => bill.platformStationId)).to.have.members([company.id, await company.idOf(3)]);
  });

  it('PLN-3 the owner’s account has a plan’s rent as it has imported rent', async () => {
    const company = await addPlanner(desk);
    await company.plan([monthly(100, '2025-07-01', '2025-08-31')], JULY);
    for (const month of [7, 8]) await company.ours(month, { 2: [100] });
    await company.theirs(7, { 1: [100], 2: [100] });
    await company.pay(await company.submit(7));
    await renewAllStale(desk.world.store);
    const balanceOf = async (no: number) =>
      JSON.stringify(
        (await desk.get(`/owner-balances?platformStationId=${await company.idOf(no)}`)).items,
      ).match(/"-?\d+\.\d\d"|"NO_BILL"/g);
    expect(await balanceOf(1))
      .to.include.members(['"100.00"', '"NO_BILL"'])
      .and.deep.equal(await balanceOf(2));
    await company.plan([monthly(100, '2025-07-01', '2025-07-31')]);
    await renewAllStale(desk.world.store);
    expect((await balanceOf(1)) ?? []).not.to.include('"NO_BILL"');
    await assertNoFindings(desk.world.store);
  });

  it('PLN-8 PLN-3 INB-1 the inbox names plans that end soon or lack a partner, and a mapping brings the bills', async () => {
    const company = await addPlanner(desk);
    const { partnerOrgId, code } = company.files;
    const ends = [addDays(TODAY, 88), addDays(TODAY, 94), addDays(TODAY, -1)];
    for (const [at, lastDay] of ends.entries())
      await company.plan([monthly(100, '2019-01-01', lastDay)], NOW, {
        stationId: await company.idOf(at + 1),
      });
    const { platformStationId: stationId } = (
      await desk.asLi.plane.ask('POST', '/own-stations', { platformStationNo: 'ALONE' })
    ).body;
    expect(statesOf(await company.plan([monthly(100)], undefined, { stationId }))).to.deep.equal([
      `${ago(1)} NO_PARTNER`,
      `${NOW} NO_PARTNER`,
    ]);
    const lines = async () => {
      const own = (await desk.get('/inbox')).lines.filter((line) => line.code.startsWith('RENT_PLANS'));
      const named = own.map(async ({ count, page }) => [
        count,
        ...(await desk.get(page.replace('/households', '/own-stations') as '/own-stations')).items.map(
          (one) => one.platformStationNo,
        ),
      ]);
      return Promise.all(named);
    };
    expect(await lines()).to.deep.equal([
      [1, `W${code}1`],
      [1, 'ALONE'],
    ]);

    const mapping = { partnerOrgId, partnerStationNo: 'NEW' };
    await company.change('POST', '/station-mappings', {
      ...mapping,
      platformStationId: stationId,
      projectCompanyName: 'Sun',
      activeFromMonth: ago(1),
    });
    await company.runJob();
    expect([await lines(), (await company.bills(stationId)).length]).to.deep.equal([[[1, `W${code}1`]], 2]);

    await company.change('POST', '/station-mappings', { ...mapping, activeToMonth: ago(1) });
    await company.runJob();
    expect([(await lines()).length, (await company.bills(stationId)).length]).to.deep.equal([2, 1]);
  });

  it('PLN-8 a past month without a partner stays in the inbox in later months, until a mapping has it', async () => {
    const company = await addPlanner(desk);
    const { partnerOrgId, partnerStationNo, platformStationNo } = await company.mappingOf(1);
    const startIn = (activeFromMonth: string) =>
      company.change('POST', '/station-mappings', { partnerOrgId, partnerStationNo, activeFromMonth });
    const named = async (month: string) => {
      await company.runJob(month);
      return (await desk.get('/own-stations?rentPlan=NO_PARTNER')).items.map((one) => one.platformStationNo);
    };
    await company.plan([monthly(100)], ago(2));
    await startIn(ago(1));
    for (const month of [NOW, ago(-1)]) expect(await named(month)).to.include(platformStationNo);
    await startIn(ago(2));
    expect(await named(ago(-1))).not.to.include(platformStationNo);
  });

  it('PLN-3 PLN-5 a month that was paid without a bill of ours is named, and keeps its bill outside the mapping', async () => {
    const company = await addPlanner(desk);
    await company.theirs(8, { 1: [100] });
    await company.pay(await company.submit(8));
    expect(statesOf(await company.plan(summer(100), JULY))).to.deep.equal([
      `${JULY} UNPAID`,
      `${AUGUST} PAID`,
      `${SEPTEMBER} UNPAID`,
    ]);
    const { partnerOrgId, partnerStationNo } = await company.mappingOf(1);
    await company.change('POST', '/station-mappings', {
      partnerOrgId,
      partnerStationNo,
      activeToMonth: JULY,
    });
    await company.runJob();
    expect(await company.rents()).to.deep.equal([`${JULY} 100.00`, `${AUGUST} 100.00`]);
  });

  it('PLN-3 a station whose bill cannot be written stops only itself', async () => {
    const company = await addPlanner(desk);
    const rows = [monthly(100, '2019-01-01', daysOf(ago(-1)).lastDay)];
    for (const no of [1, 2, 3]) await company.plan(rows, NOW, { stationId: await company.idOf(no) });
    await makePlatformAccount(desk.world.store, {
      partnerOrgId: company.files.partnerOrgId,
      platformStationId: company.id,
    });
    const warned: string[] = [];
    await followDuePlans(desk.world.store, ago(-1), { warn: (what) => warned.push(what) });
    expect(warned).to.deep.equal([`rent plan of station ${company.id}`]);
    expect(await company.files.list(`/platform-bills?billYearMonth=${ago(-1)}`)).to.have.length(2);
  });
});
