/** A household's account. `makePayableRoofs` gives each month our rent of 120.00 and a deduction of 10.00. */

import { expect } from 'chai';
import { moveCutOffsTo } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import { shanghaiMonth } from '../../src/domain/month.ts';
import { readMonthTimeMs } from '../../src/store/clock.ts';
import { Mappings } from '../support/database/tables.ts';
import { changeRow, makeMapping } from '../support/rows/factory.ts';
import {
  FEBRUARY,
  JANUARY,
  makePayableRoofs,
  openPayments,
  type PayableRoofs,
  type Payments,
  payAll,
} from '../support/worlds/payments.ts';

describe('ledger: household accounts', () => {
  let world: Payments;
  before(async () => {
    world = await openPayments();
  });
  after(() => world.close());

  const get = async (path: string) => {
    const { status, text, body } = await world.plane.ask('GET', path);
    expect(status, text).to.equal(200);
    return body;
  };
  const accountsOf = async ({ partnerOrgId }: PayableRoofs) =>
    (await get(`/household-accounts?partnerOrgId=${partnerOrgId}`)).items;

  it('AMT-7 without a cycle, the account reaches to the current month, and is exported', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, months: [JANUARY, FEBRUARY] });
    const { partnerOrgId } = roofs;
    await changeRow(world.store, Mappings, { partner_org_id: partnerOrgId }, { opening_balance: '-20.50' });
    await payAll(world, { partnerOrgId, months: [JANUARY] });
    const cutOffMonth = shanghaiMonth(await readMonthTimeMs(world.store));
    const [account] = await accountsOf(roofs);
    expect(account).to.include({
      paymentCycle: null,
      cutOffMonth,
      openingBalance: '-20.50',
      ourRent: '240.00',
      deductions: '20.00',
      paid: '110.00',
      withheld: '89.50',
    });
    const ofStation = `/household-accounts?stationId=${account.stationId}`;
    expect((await get(ofStation)).items).to.deep.equal([account]);
    const { text } = await world.plane.ask('GET', `${ofStation}&format=csv&lang=zh`);
    expect(text).to.contain('截止账期,期初余额,我方累计租金,累计抵扣,累计已付,累计未付租金');
    expect(text).to.contain(`${cutOffMonth},-20.50,240.00,20.00,110.00,89.50`);
  });

  it('AMT-7 the account follows the cycle of the mapping or partner, and has the sum of the check', async () => {
    const roofs = await makePayableRoofs(world, {
      months: [JANUARY, FEBRUARY],
      partner: {
        basis_changes: JSON.stringify([{ fromMonth: '2010-01', basis: 'PROPOSAL' }]),
        has_proposals: 1,
        payment_cycle: 'LAST_MONTH',
        cycle_month: FEBRUARY,
      },
    });
    const { partnerOrgId, mappings } = roofs;
    const second = { partner_org_id: partnerOrgId, partner_station_no: mappings[1]!.partnerStationNo };
    await changeRow(world.store, Mappings, second, { payment_cycle: 'LAST_YEAR' });
    const [yearly, monthly] = await accountsOf(roofs);
    expect(yearly).to.include({ paymentCycle: 'LAST_YEAR', cutOffMonth: '2025-12', withheld: '0.00' });
    expect(monthly).to.include({
      cutOffMonth: JANUARY,
      ourRent: '120.00',
      deductions: '10.00',
      withheld: '110.00',
    });

    const ofStation = `partnerOrgId=${partnerOrgId}&platformStationId=${monthly.platformStationId}`;
    const [bill] = (await get(`/partner-bills?${ofStation}&billYearMonth=${FEBRUARY}`)).items;
    expect(bill.proposalCheck).to.include({
      result: 'NOT_DUE',
      upToMonth: JANUARY,
      ourRent: monthly.ourRent,
      deductions: monthly.deductions,
      paid: monthly.paid,
    });

    await moveCutOffsTo(world.store, partnerOrgId, '2026-03');
    expect((await accountsOf(roofs))[1]).to.include({ cutOffMonth: FEBRUARY, withheld: '220.00' });
  });

  it('AMT-7 there is no account without a platform station, or if the partner pays itself', async () => {
    const roofs = await makePayableRoofs(world, { stations: 1, verified: false });
    await makeMapping(world.store, roofs.partnerOrgId, { platform_station_id: null });
    expect(await accountsOf(roofs)).to.have.length(1);
    const partner = { payment_flow: 'DISABLED' };
    expect(await accountsOf(await makePayableRoofs(world, { partner, verified: false }))).to.deep.equal([]);
  });
});
