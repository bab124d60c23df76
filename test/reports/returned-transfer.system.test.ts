/** The months of a transfer whose money has come back, on a village's list. */
import { expect } from 'chai';
import { openTreasury, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { monthOf } from '../support/worlds/household.ts';
import { openRoof } from './transfer-trail-set-up.ts';

describe('reports: a returned transfer', function () {
  this.timeout(60_000);
  let office: Treasury;
  before(async () => {
    office = await openTreasury({ combineStages: true });
  });
  after(() => office.world.close());

  it('RPT-7 a proposal’s transfer keeps the months of its quarter when the bank returns it', async () => {
    const roof = await openRoof(office);
    await office.upload([{ ...roof.transfer, result: '退票', serialNo: 'Q2A0002' }]);
    await roof.drain();
    await office.post('Lin', `/own-stations/${roof.stationId}/register`, {
      village: 'Willow',
      reason: undefined,
    });
    const { lines } = await office.get(
      '/reports/village-list?village=Willow&by=RENT_MONTH&monthFrom=2025-04&monthTo=2025-04',
    );
    const quarter = [4, 5, 6].map((month) => monthOf(month));
    expect(lines.map(({ kind, months }) => [kind, months])).to.have.deep.members([
      ['PAYMENT', quarter],
      ['RETURN', quarter],
      ['UNPAID', [monthOf(4)]],
    ]);
  });
});
