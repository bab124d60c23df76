/** Paid months whose amounts have changed, before and after their verdict. Months are those of 2025. */

import { expect } from 'chai';
import { followDuePlans } from '../../src/actions/rent-plans/jobs/write-planned-bills.ts';
import { confirmingPlan } from '../support/api/confirming.ts';
import { monthOf } from '../support/worlds/household.ts';
import { type Home, inMonths, type Office, openOffice } from './decisions-set-up.ts';

describe('owed: undecided differences', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());

  async function shown({ bill, partnerOrgId }: Home) {
    await office.drain();
    const { stationId } = await bill(7);
    const { months } = await office.get(`/stations/${stationId}/months?to=${monthOf(8)}`);
    const { owed, undecided } = await office.get(`/owner-balance-sums?partnerOrgId=${partnerOrgId}`);
    return { july: months[1]!.undecided, august: months[0]!.undecided, owed, ...undecided };
  }
  const NOTHING = { july: null, august: null, owed: '0.00', mayOwe: '0.00', mayBeOverpaid: '0.00' };

  it('VER-22 RPT-5 a price that rises while its month is in an order is undecided everywhere, and owed after the verdict', async () => {
    const summary = async () => {
      const { ourRent, differences, undecided, netRent } = (
        await office.get(`/reports/accounting-summary?month=${monthOf(7)}`)
      ).total.ofMonth;
      return [ourRent, differences, undecided, netRent].map(Number);
    };
    const before = await summary();
    const changes = async () => (await summary()).map((one, at) => (one - before[at]!).toFixed(2));
    const home = await office.addHome({});
    const setPrice = (price: string) =>
      confirmingPlan(
        {
          rows: [{ firstDay: '2025-07-01', lastDay: '2025-07-31', unit: 'MONTH', price }],
          billFromMonth: monthOf(7),
        },
        (sent) => office.post('Lin', `/own-stations/${home.platformStationId}/rent-plan`, sent),
      );
    await setPrice('100');
    await home.push({ 7: [100, null] });
    await home.judge([7]);
    const order = await home.order(7);
    await setPrice('110.42');
    await home.confirm(order);
    await followDuePlans(office.world.store, inMonths(0));
    expect(await shown(home)).to.deep.equal({ ...NOTHING, july: '10.42', mayOwe: '10.42' });
    expect(await changes()).to.deep.equal(['110.42', '0.00', '-10.42', '100.00']);
    expect(await home.states()).to.deep.equal(['PAID']);

    await home.judge([7], 'VERIFIED', 'PLATFORM');
    expect(await shown(home)).to.deep.equal({ ...NOTHING, owed: '10.42' });
    expect(await changes()).to.deep.equal(['110.42', '0.00', '0.00', '110.42']);
  });

  it('VER-22 differences in both directions do not cancel out, and an accepted one is not undecided', async () => {
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100 });
    await home.push({ 7: [110, null], 8: [100, null] });
    await home.judge([7], 'VERIFIED', 'PLATFORM');
    await home.judge([8]);
    await home.pay();
    await home.push({ 7: [120, null] });
    await home.setOurRents({ 8: 80 });
    const both = { july: '20.00', august: '-20.00', mayOwe: '20.00', mayBeOverpaid: '20.00' };
    expect(await shown(home)).to.deep.equal({ ...NOTHING, ...both });
    await home.judge([8], 'VERIFIED', 'PARTNER');
    await home.push({ 8: [100, null] });
    expect(await shown(home)).to.deep.equal({ ...NOTHING, july: '20.00', mayOwe: '20.00' });
  });
});
