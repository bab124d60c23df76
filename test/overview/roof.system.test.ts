/** One roof across partners and owners: its periods, and the money that has moved (ROF). Months are those of 2025. */
import { expect } from 'chai';
import { monthsUpTo } from '../../src/domain/month.ts';
import { NumberChangeTable } from '../../src/store/entities/number-change.ts';
import { CompanyChange, OwnerChange } from '../../src/store/entities/station-history.ts';
import { insertInto } from '../../src/store/statement.ts';
import { decideOrder } from '../support/api/approval.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { countRowsRead } from '../support/database/rows-read.ts';
import { Mappings, ProjectCompanies } from '../support/database/tables.ts';
import { changeRow, insertRows, makeMapping, makePartner } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
import { payEarlier, reverseEarlier } from '../support/worlds/earlier-payments.ts';
import { type Household, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask, makePayableRoofs, openPayments, type Payments, payAll } from '../support/worlds/payments.ts';

describe('a roof', () => {
  let world: Payments;
  let clerk: Record<string, string>;
  before(async () => {
    world = await openPayments({ combineStages: true });
    await insertRows(world.store, ProjectCompanies, [{ id: '71', name: 'East' }]);
    clerk = signedInAs(ADMIN_TOKEN, await addUser(world.store, 'Lin', ['clerk']));
  });
  after(() => world.close());

  const show = async (id: string | null) =>
    (await world.plane.ask('GET', `/own-stations/${id}/overview`)).body;
  const roofOf = ({ mapping }: Household) => show(mapping.platformStationId);
  const linesOf = async (house: Household) =>
    (await roofOf(house)).transfers.map((one) => `${one.kind} ${one.billYearMonth} ${one.amount}`);
  async function asClerk(path: string, body: object = {}): Promise<void> {
    const headers = { ...clerk, 'content-type': 'application/json' };
    const { status, text } = await world.plane.ask('POST', path, body, { headers });
    expect(status, text).to.be.below(300);
  }
  const changeMapping = (
    { partnerOrgId }: Household,
    columns: Parameters<typeof changeRow<typeof Mappings>>[3],
  ) => changeRow(world.store, Mappings, { partner_org_id: partnerOrgId }, columns);
  /** @returns the id of the buyer */
  async function sell(house: Household, month: number, formerName: string, buyer: string): Promise<string> {
    await changeMapping(house, { household_name: buyer });
    const { platformStationId } = house.mapping;
    return world.store.insert(
      insertInto(OwnerChange, {
        platformStationId: platformStationId!,
        fromMonth: monthOf(month),
        formerName,
      }),
    );
  }

  it('ROF-1 a period ends with each change of owner, company, number or partner', async () => {
    const house = await makeHousehold(world, {});
    const { partnerOrgId, mapping } = house;
    const platformStationId = mapping.platformStationId!;
    await sell(house, 3, '张三', '李四');
    const stationMappingId = (await roofOf(house)).periods[0]!.stationId;
    const away = { absent_months: `${monthOf(7)},${monthOf(8)}` };
    await changeMapping(house, { ...away, project_company_name: 'West', partner_station_no: 'NEW' });
    await world.store.change(
      insertInto(CompanyChange, {
        partnerOrgId,
        platformStationId,
        fromMonth: monthOf(5),
        formerCompanyId: '71',
      }),
    );
    await world.store.change(
      insertInto(NumberChangeTable, [
        { stationMappingId, formerNo: 'TYPO', fromMonth: null },
        { stationMappingId, formerNo: 'OLD', fromMonth: monthOf(5) },
      ]),
    );
    await makeMapping(world.store, (await makePartner(world.store)).partnerOrgId, {
      platform_station_id: platformStationId,
      partner_station_no: 'OTHER',
      project_company_name: 'North',
      active_from_month: monthOf(7),
      active_to_month: monthOf(8),
    });
    const { periods, transfers, years } = await roofOf(house);
    expect(
      periods.map((one) =>
        [one.fromMonth, one.toMonth, one.householdName, one.projectCompanyName, one.partnerStationNo].join(
          ' ',
        ),
      ),
    ).to.deep.equal([
      '2025-01 2025-02 张三 East OLD',
      '2025-03 2025-04 李四 East OLD',
      '2025-05 2025-06 李四 West NEW',
      '2025-07 2025-08 李四 North OTHER',
      '2025-09  李四 West NEW',
    ]);
    expect([transfers, years]).to.deep.equal([[], []]);
  });

  it('ROF-1 a station without a mapping has its owner and nothing else, and an unknown one is refused', async () => {
    const { platformStationId } = await ask(world, '/own-stations', {
      platformStationNo: 'ALONE',
      householdName: '王五',
    });
    expect(await show(platformStationId)).to.deep.include({
      owners: [{ ownerId: '0', householdName: '王五', fromMonth: null, toMonth: null }],
      periods: [],
      transfers: [],
    });
    for (const id of ['999999', 'x'])
      expect((await world.plane.ask('GET', `/own-stations/${id}/overview`)).status).to.equal(404);
  });

  const monthsOf = async (house: Household) =>
    (
      await world.plane.ask(
        'GET',
        `/stations/${(await roofOf(house)).periods[0]!.stationId}/months?to=${monthOf(4)}`,
      )
    ).body;

  it('ROF-7 after the lease’s end, a bill is awaited only for a month with our bill', async () => {
    const house = await makeHousehold(world, {});
    const plan = {
      rows: [{ firstDay: '2025-01-01', lastDay: '2025-02-15', unit: 'MONTH', price: '100' }],
      billFromMonth: monthOf(1),
      reason: 'Lease',
    };
    await ask(world, `/own-stations/${house.mapping.platformStationId}/rent-plan`, plan);
    await house.setOurRents({ 4: 100 });
    const { months } = await monthsOf(house);
    expect(
      months.slice(0, 3).map(({ state, outcome }) => [state, outcome.code, outcome.actor]),
    ).to.deep.equal([
      ['NO_BILL', 'NOT_SENT', 'PARTNER'],
      [null, 'NOT_EXPECTED', 'NOBODY'],
      ['NO_BILL', 'NOT_SENT', 'PARTNER'],
    ]);
    expect(months[1]!.outcome.parameters).to.deep.equal({ month: monthOf(2) });
  });

  it('ROF-8 after a change of our bill, the old amount is marked until the new one is there', async () => {
    const [house, other] = [await makeHousehold(world, {}), await makeHousehold(world, {})];
    await house.receive({ 4: [100, null] });
    const shown = async () => {
      const { isRecalculating, months } = await monthsOf(house);
      return [isRecalculating, months[0]!.difference!.status];
    };
    expect(await shown()).to.deep.equal([false, 'MATCHED']);
    const { partnerOrgId, mapping } = house;
    const bill = { platformStationId: mapping.platformStationId, billYearMonth: monthOf(4), rent: '80.00' };
    await ask(world, '/platform-bills', { partnerOrgId, bills: [bill] });
    expect(await shown()).to.deep.equal([true, 'MATCHED']);
    expect((await monthsOf(other)).isRecalculating).to.equal(false);
    await house.drain();
    expect(await shown()).to.deep.equal([false, 'MISMATCHED']);
  });

  it('ROF-2 returns are transfers, a partial one with its part; reversed and failed payments are none', async () => {
    const house = await makeHousehold(world, {});
    await house.receive({ 1: [100, null], 2: [100, null], 3: [100, null] });
    const mistaken = await house.order(1);
    await house.report(mistaken, { ...paid('100.00'), eventId: 'mistaken' });
    await house.report(mistaken, {
      outcome: 'REVERSED',
      orderBillId: undefined,
      reversedEventId: 'mistaken',
      paidTime: paid('').paidTime,
    });
    await house.report(await house.order(1), { outcome: 'FAILED', reason: '账户已销户' });
    for (const [month, amount] of [
      [2, '100.00'],
      [3, '30.00'],
    ] as const) {
      const order = await house.order(month);
      await house.report(order, paid('100.00'));
      await house.report(order, { outcome: 'RETURNED', amount, returnedTime: '2025-09-22T00:00:00.000Z' });
    }
    expect((await roofOf(house)).openResults).to.equal(1);
    const { items } = (await world.plane.ask('GET', '/unmatched-results?status=OPEN')).body;
    await ask(world, '/unmatched-results/decisions', {
      ids: [items[0]!.id],
      decision: 'BOOK',
      reason: 'Seen',
    });
    const month = {
      ...house.mapping,
      platformStationId: house.mapping.platformStationId!,
      billYearMonth: monthOf(1),
    };
    await payEarlier(world, house.partnerOrgId, [month], '9.00');
    await reverseEarlier(world, house.partnerOrgId);
    await payEarlier(world, house.partnerOrgId, [month], '40.00');
    expect(await linesOf(house)).to.deep.equal([
      'EARLIER_PAYMENT 2025-01 40.00',
      'PAYMENT 2025-02 100.00',
      'PAYMENT 2025-03 100.00',
      'RETURN 2025-02 -100.00',
      'RETURN 2025-03 -30.00',
    ]);
    expect(await roofOf(house)).to.deep.include({
      years: [{ ownerId: '0', year: '2025', sent: '240.00', cameBack: '130.00', amount: '110.00' }],
      openResults: 0,
    });
    const { failedTransfers } = await roofOf(house);
    expect(
      failedTransfers.map(({ months, amount, reason }) => `${months} ${amount} ${reason}`),
    ).to.deep.equal(['2025-01 100.00 账户已销户']);
  });

  it('ROF-2 ROF-3 a payment keeps name, company, reference and account, and the seller refunds after the sale', async () => {
    const house = await makeHousehold(world, {});
    await changeMapping(house, {
      household_name: '张三',
      project_company_id: '71',
      project_company_name: 'East',
    });
    await house.receive({ 1: [100, null], 2: [100, null] });
    const accountNo = '6217990000000001234';
    const [payee] = await givePayees(world.store, [house.mapping.platformStationId!], { accountNo });
    await givePayingAccounts(world.store, ['71']);
    await house.changeTerms({ paysToPayees: true });
    const order = await house.order(1);
    const ofVersion = { paymentOrderVersionId: order.versionId };
    await decideOrder(world, `/payment-orders/${order.orderId}`, {
      ...ofVersion,
      eventId: 'audit',
      result: 'APPROVED',
    });
    await asClerk(`/payment-orders/${order.orderId}/payment-list`, { ...ofVersion, language: 'zh' });
    // This is New Year's Day in Shanghai.
    await house.report(order, { ...paid('100.00'), paidTime: '2024-12-31T16:30:00.000Z' });
    await house.receive({ 1: [40, null] });
    const partnerBillId = (await house.bill(1)).id;
    const settle = async (kind: string, amount: string, more: object = {}) => {
      const { id } = await ask(world, '/overpayment-settlements', {
        partnerBillId,
        kind,
        amount,
        reason: 'Agreed',
        ...more,
      });
      await asClerk(`/overpayment-settlements/${id}/approve`);
      await house.drain();
    };
    await settle('OFFSET', '30.00', { offsetMonth: monthOf(2) });
    const buyer = await sell(house, 3, '张三', '李四');
    await changeMapping(house, { project_company_name: 'West' });
    await settle('REFUNDED', '20.00');
    await settle('WRITTEN_OFF', '10.00');
    const other = await makeHousehold(world, {}, house);
    await changeMapping(other, { household_name: '李四' });
    await other.receive({ 3: [70, null] });
    await other.report(await other.order(3), paid('70.00'));

    const roof = await roofOf(house);
    const { items } = (await world.plane.ask('GET', `/payment-orders/${order.orderId}/bills`)).body;
    expect(items[0]!.reference).to.be.a('string');
    expect(roof.transfers[0]).to.deep.include({
      householdName: '张三',
      projectCompanyName: 'East',
      reference: items[0]!.reference,
      payee: { holder: payee!.holder, bankName: payee!.bankName, lastFour: '1234' },
    });
    expect(roof.offsets.map((one) => [one.amount, one.offsetMonth, one.ownerId])).to.deep.equal([
      ['30.00', monthOf(2), '0'],
    ]);
    expect(roof.years.map((one) => [one.ownerId, one.year, one.amount])).to.deep.equal([
      ['0', '2025', '100.00'],
      [buyer, '2025', '70.00'],
      ['0', roof.offsets[0]!.year, '-20.00'],
    ]);
  });

  it('ROF-3 if a sale is recorded late, each payment stays with the person who got it', async () => {
    const house = await makeHousehold(world, {});
    await house.receive({ 1: [100, null], 2: [100, null] });
    for (const [month, name] of [
      [1, '张三'],
      [2, '李四'],
    ] as const) {
      await changeMapping(house, { household_name: name });
      await house.report(await house.order(month), paid('100.00'));
    }
    const buyer = await sell(house, 1, '张三', '李四');
    expect((await roofOf(house)).transfers.map(({ ownerId }) => ownerId)).to.deep.equal(['0', buyer]);
    const { stationId } = (await roofOf(house)).periods[0]!;
    const { months } = (await world.plane.ask('GET', `/stations/${stationId}/months?to=${monthOf(2)}`)).body;
    expect(months.slice(0, 2).map(({ householdName }) => householdName)).to.deep.equal(['李四', '张三']);
  });

  it('ROF-2 a long lease costs a few rows for each of its own payments', async function () {
    this.timeout(120_000);
    const roofs = await makePayableRoofs(world, { stations: 4, months: monthsUpTo('2025-12', 24) });
    await payAll(world, roofs);
    const first = await countRowsRead(world.store);
    const before = await countRowsRead(world.store);
    const ofCounting = before - first;
    const { transfers } = await show(roofs.mappings[0]!.platformStationId);
    expect(transfers).to.have.length(24);
    expect((await countRowsRead(world.store)) - before - ofCounting).to.be.below(24 * 12 + 100);
  });
});
