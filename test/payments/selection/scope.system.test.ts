/**
 * Which bills a selection is about: its project companies, its months, and the bills that have nothing due.
 *
 * `makePayableRoofs` creates a partner with verified bills, each with 110.00 to pay (rent 120.00 - deduction 10.00).
 * `roofs.bills` is ordered by station and month.
 */

import { expect } from 'chai';
import { ProjectCompanies } from '../../support/database/tables.ts';
import { insertRows } from '../../support/rows/factory.ts';
import {
  approvePublished,
  ask,
  FEBRUARY,
  JANUARY,
  listPushedBills,
  locksOf,
  makePayableRoofs,
  openPayments,
  openSession,
  type PayableRoofs,
  type Payments,
  payAll,
  submitAll,
  verify,
} from '../../support/worlds/payments.ts';
import { acceptPush, bill } from '../../support/worlds/stages.ts';

const MARCH = '2026-03';
const [EAST, WEST, NORTH] = ['71', '72', '73'];

describe('payment: the scope of a selection', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
    await insertRows(world.store, ProjectCompanies, [
      { id: EAST, name: 'East' },
      { id: WEST, name: 'West' },
      { id: NORTH, name: 'North' },
    ]);
  });
  after(() => world.close());

  const get = async (path: string) => {
    const { status, text, body } = await world.plane.ask('GET', path);
    expect(status, text).to.equal(200);
    return body;
  };
  const listBillIds = async (path: string): Promise<string[]> =>
    (await get(path)).items.map((item: { partnerBillId: string }) => item.partnerBillId);
  const moveStation = ({ mappings }: PayableRoofs, index: number, projectCompanyId: string) =>
    ask(world, `/own-stations/${mappings[index]!.platformStationId}/history`, {
      subject: 'COMPANY',
      action: 'CORRECT',
      projectCompanyId,
      reason: 'Wrong company',
    });

  describe('project companies', () => {
    let roofs: PayableRoofs;
    let billIds: string[];
    let path: string;
    beforeEach(async () => {
      roofs = await makePayableRoofs(world, { stations: 3 });
      billIds = roofs.bills.map(({ partnerBillId }) => partnerBillId);
      for (const [index, companyId] of [EAST, WEST, NORTH].entries())
        await moveStation(roofs, index, companyId);
      const { id } = await openSession(world, roofs, { projectCompanyIds: [EAST, `0${WEST}`, EAST] });
      path = `/payment-sessions/${id}`;
    });

    it('PAY-19 candidates, totals and the order have only the bills of the chosen companies', async () => {
      expect((await get(path)).projectCompanies).to.deep.equal([
        { projectCompanyId: EAST, projectCompanyName: 'East' },
        { projectCompanyId: WEST, projectCompanyName: 'West' },
      ]);
      expect(await listBillIds(`${path}/candidates`)).to.have.members(billIds.slice(0, 2));
      expect(await get(`${path}/candidate-totals`)).to.deep.include({
        selectable: { bills: 2, amount: '220.00' },
        unfinishedBills: 0,
      });
      const text = roofs.mappings
        .slice(1)
        .map((mapping) => mapping.partnerStationNo)
        .join('\n');
      const { stationSelection } = await ask(world, '/station-selections', { text });
      expect(await get(`${path}/candidate-totals?stationSelection=${stationSelection}`)).to.deep.include({
        selectable: { bills: 1, amount: '110.00' },
        unfinishedBills: 0,
      });
      const submit = await submitAll(world, roofs, { session: { projectCompanyIds: [NORTH] } });
      await world.drain(roofs.partnerOrgId);
      expect(await listBillIds(`/payment-orders/${submit.orderId}/bills`)).to.deep.equal([billIds[2]]);
    });

    it('PAY-19 a bill of another company is refused, and a selected bill stays listed when its station moves', async () => {
      const refused = await world.plane.ask('POST', `${path}/bills`, { partnerBillIds: billIds });
      expect([refused.status, refused.body.code]).to.deep.equal([422, 'OTHER_COMPANIES']);
      expect(refused.text).to.contain(roofs.mappings[2]!.partnerStationNo);
      await ask(world, `${path}/bills`, { partnerBillIds: billIds.slice(0, 2) });
      await moveStation(roofs, 1, NORTH);
      expect(await listBillIds(`${path}/candidates?chosen=true`)).to.have.members(billIds.slice(0, 2));
    });

    it('PAY-19 an unknown company, an empty list and a limited revision are refused', async () => {
      const { partnerOrgId, months } = roofs;
      const open = (body: object) =>
        world.plane.ask('POST', '/payment-sessions', { partnerOrgId, months, ...body });
      expect((await open({ projectCompanyIds: [EAST, '999'] })).body.code).to.equal('NO_SUCH_COMPANY');
      expect((await open({ projectCompanyIds: [] })).status).to.equal(400);
      const revision = { mode: 'REVISE', paymentOrderId: '1', projectCompanyIds: [EAST] };
      expect((await open(revision)).body.code).to.equal('REVISE_NAMES_COMPANIES');
    });
  });

  it('PAY-20 PAY-21 a month is payable again after a failed payment, and its paid bills have nothing due', async () => {
    const roofs = await makePayableRoofs(world, { months: [JANUARY, FEBRUARY, MARCH], verified: false });
    const { partnerOrgId } = roofs;
    const payableMonths = async () => (await get(`/partners/${partnerOrgId}/payable-months`)).months;
    expect(await payableMonths()).to.deep.equal([]);
    await verify(
      world,
      roofs.bills.filter(({ billYearMonth }) => billYearMonth !== MARCH),
    );
    expect(await payableMonths()).to.deep.equal([JANUARY, FEBRUARY]);

    const submit = await submitAll(world, { partnerOrgId, months: [JANUARY] });
    await world.drain(partnerOrgId);
    expect(await payableMonths(), 'January is in an order').to.deep.equal([FEBRUARY]);

    await approvePublished(world, submit);
    const [paid, failed] = (await locksOf(world.store, submit.orderId)).map((lock) => lock.orderBillId);
    await ask(world, `/payment-orders/${submit.orderId}/payment-results`, {
      paymentOrderVersionId: submit.versionId,
      results: [
        {
          eventId: `paid-${paid}`,
          outcome: 'PAID',
          orderBillId: paid,
          amount: '110.00',
          paidTime: '2026-02-01T08:00:00.000Z',
        },
        { eventId: `failed-${failed}`, outcome: 'FAILED', orderBillId: failed },
      ],
    });
    await world.drain(partnerOrgId);
    expect(await payableMonths()).to.deep.equal([JANUARY, FEBRUARY]);

    const path = `/payment-sessions/${(await openSession(world, roofs)).id}`;
    expect(await get(`${path}/candidate-totals`)).to.deep.include({
      selectable: { bills: 3, amount: '330.00' },
      notPayable: [{ reason: 'NOT_VERIFIED', bills: 2, amount: '220.00' }],
      nothingDue: [{ reason: 'PAID', bills: 1, amount: '0.00' }],
    });
    expect(await listBillIds(`${path}/candidates?selectable=false&nothingDue=false`)).to.have.length(2);
    const { items } = await get(`${path}/candidates?nothingDue=true`);
    expect(items).to.have.length(1);
    expect(items[0]).to.deep.include({ obstacles: ['PAID'], proposal: null });
  });

  it('PAY-20 the payable months are those of the chosen project companies', async () => {
    const roofs = await makePayableRoofs(world, { months: [JANUARY, FEBRUARY], verified: false });
    const stationOf = (index: number) => roofs.mappings[index]!.platformStationId;
    await moveStation(roofs, 0, EAST);
    await moveStation(roofs, 1, WEST);
    await verify(
      world,
      roofs.bills.filter((one) => one.platformStationId === stationOf(one.billYearMonth === JANUARY ? 0 : 1)),
    );
    const path = `/partners/${roofs.partnerOrgId}/payable-months?projectCompanyIds=`;
    expect((await get(`${path}${EAST}`)).months).to.deep.equal([JANUARY]);
    expect((await get(`${path}${WEST},${NORTH}`)).months).to.deep.equal([FEBRUARY]);
    expect((await get(`${path}${NORTH}`)).months).to.deep.equal([]);
    expect((await world.plane.ask('GET', `${path}${EAST},x`)).status).to.equal(400);
  });

  it('PAY-20 a partly paid month has something to pay, a paid one has not, and an unknown partner is refused', async () => {
    const { partnerOrgId } = await makePayableRoofs(world, { stations: 1, months: [JANUARY, FEBRUARY] });
    await payAll(world, { partnerOrgId, months: [JANUARY] }, '60.00');
    await payAll(world, { partnerOrgId, months: [FEBRUARY] });
    expect(await get(`/partners/${partnerOrgId}/payable-months`)).to.deep.equal({ months: [JANUARY] });
    expect((await world.plane.ask('GET', '/partners/999999/payable-months')).status).to.equal(404);
  });

  it('PAY-21 bills with proposals count with their proposals, and one of 0 or one that is not due has nothing due', async () => {
    const roofs = await makePayableRoofs(world, {
      months: [JANUARY, FEBRUARY],
      verified: false,
      partner: {
        basis_changes: JSON.stringify([{ fromMonth: '2010-01', basis: 'PROPOSAL' }]),
        has_proposals: 1,
        payment_cycle: 'LAST_MONTH',
        cycle_month: FEBRUARY,
      },
    });
    const { partnerOrgId, mappings } = roofs;
    // Each month earns 110.00, and only January is due.
    const proposing = (january: string, february: string) => [
      bill(JANUARY, { pre_rent: january }),
      bill(FEBRUARY, { pre_rent: february }),
    ];
    await acceptPush(world.store, partnerOrgId, [
      { mapping: mappings[0]!, bills: proposing('105.00', '90.00') },
      { mapping: mappings[1]!, bills: proposing('0.00', '500.00') },
    ]);
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await verify(world, await listPushedBills(world.store, partnerOrgId));
    const path = `/payment-sessions/${(await openSession(world, roofs)).id}`;
    const totals = await get(`${path}/candidate-totals`);
    expect(totals).to.deep.include({
      selectable: { bills: 1, amount: '105.00' },
      notPayable: [{ reason: 'PRE_RENT_FAILED', bills: 1, amount: '500.00' }],
    });
    expect(totals.nothingDue).to.have.deep.members([
      { reason: 'NOT_DUE', bills: 1, amount: '90.00' },
      { reason: 'SETTLED', bills: 1, amount: '0.00' },
    ]);
    const { items } = await get(`${path}/candidates?selectable=true`);
    expect(items).to.have.length(1);
    expect(items[0]).to.include({ rent: '120.00', proposal: '105.00', currentPayable: '105.00' });
    expect((await ask(world, `${path}/bills`, {})).toSubmit).to.deep.equal({
      billCount: 1,
      amount: '105.00',
    });
  });
});
