/**
 * The money of household events, through the API. The rent is 100.00 in January, February and March, which are all due.
 * The house is sold from February.
 */
import { expect } from 'chai';
import { calculateAccounts } from '../../src/domain/owed/accounts.ts';
import { readRoofs } from '../../src/store/owed/roofs.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { ask, listPushedBills, payAll, payPublished, submitAll, verify } from '../support/worlds/payments.ts';
import { acceptPush, bill } from '../support/worlds/stages.ts';
import { cardOf, type EventsWorld, type House, openEventsWorld } from './events-set-up.ts';

const QUARTER = ['2026-01', '2026-02', '2026-03'];
const SOLD = { kind: 'SOLD', newOwner: '李四', fromMonth: '2026-02' };
const PLAIN = { rent: '100.00', pre_rent: '0.00', deduction_amount: '0.00' };
const PROPOSING = {
  basis_changes: JSON.stringify([{ fromMonth: '2010-01', basis: 'PROPOSAL' }]),
  has_proposals: 1,
  payment_cycle: 'LAST_QUARTER',
  cycle_month: '2026-04',
};

describe('household events: money', () => {
  let office: EventsWorld;
  let house: House;
  before(async () => {
    office = await openEventsWorld();
  });
  after(() => office.world.close());
  afterEach(() => assertNoFindings(office.world.store));

  const withRent = async (columns = {}) => {
    house = await office.makeHouse({ months: QUARTER, bill: { ...PLAIN, ...columns } });
  };
  const withProposals = async (...proposals: string[]) => {
    const { world } = office;
    house = await office.makeHouse({ months: QUARTER, bill: PLAIN, partner: PROPOSING, verified: false });
    const { partnerOrgId, mappings } = house.roofs;
    const bills = QUARTER.map((month, at) => bill(month, { ...PLAIN, pre_rent: proposals[at]! }));
    await acceptPush(world.store, partnerOrgId, [{ mapping: mappings[0]!, bills }]);
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await verify(world, await listPushedBills(world.store, partnerOrgId));
  };
  const moneyOf = async (happening: object) => (await house.previewNew(happening)).body.money;
  const report = async (happening: object) => {
    const { status, text } = await house.approve((await house.file(happening, cardOf('李四'))).body.id);
    expect(status, text).to.equal(200);
  };
  const payable = async () => (await house.bills()).map((one) => one.currentPayable);
  const balances = async () =>
    calculateAccounts((await readRoofs(office.world.store, [house.id])).get(house.id)!).accounts.map(
      ({ balance }) => balance,
    );

  for (const [paidToSeller, expectedBalances, expectedPayable] of [
    ['LATER', ['-200.00', '200.00'], ['0.00', '0.00', '0.00']],
    ['SETTLED', ['0.00', '0.00'], ['0.00', '0.00', '0.00']],
    ['PAY_RIGHT_OWNER', ['-200.00', '200.00'], ['0.00', '0.00', '200.00']],
  ] as const)
    it(`HAP-4 HAP-8 ROF-2 a quarter was paid to the seller, and the clerk chooses ${paidToSeller}`, async () => {
      await withProposals('0.00', '0.00', '300.00');
      await payAll(office.world, house.roofs, '300.00');
      expect(await moneyOf(SOLD)).to.include({ paidToSeller: '200.00', toPay: '0.00', toDivide: '0.00' });
      await report({ ...SOLD, paidToSeller });
      expect([await balances(), await payable()]).to.deep.equal([expectedBalances, expectedPayable]);
      expect((await office.get(`${house.path}/overview`)).transfers[0]!.coveredMonths).to.deep.equal(QUARTER);
    });

  it('HAP-8 the seller’s rent that is not proposed is paid', async () => {
    await withProposals('0.00', '0.00', '200.00');
    const money = await moneyOf(SOLD);
    expect(money).to.include({ toPay: '100.00', toDivide: '0.00' });
    expect(money.owners.map(Object.values)).to.deep.equal([
      ['SELLER', '张三', '100.00', '0.00', '0.00', '0.00'],
      ['BUYER', '李四', '200.00', '0.00', '0.00', '0.00'],
    ]);
    await report({ ...SOLD, unproposed: 'PAY' });
    expect(await payable()).to.deep.equal(['100.00', '0.00', '200.00']);
  });

  it('HIS-2 OWE-4 the preview of a correction has the rent that is then paid to another owner', async () => {
    await withProposals('100.00', '0.00', '200.00');
    await report(SOLD);
    await payAll(office.world, { ...house.roofs, months: ['2026-03'] }, '200.00');
    const later = { subject: 'OWNER', action: 'CORRECT', fromMonth: '2026-03' };
    const preview = await ask(office.world, `${house.path}/history-previews`, later);
    expect(preview.paidToOtherOwner).to.equal('100.00');
    await ask(office.world, `${house.path}/history`, { ...later, reason: 'Wrong month' });
    expect(await balances()).to.deep.equal(['200.00', '-100.00']);
  });

  it('HAP-8 a proposal for both owners is divided', async () => {
    await withProposals('0.00', '0.00', '300.00');
    expect(await moneyOf(SOLD)).to.include({ toPay: '0.00', toDivide: '100.00' });
    await report({ ...SOLD, unproposed: 'PAY' });
    expect(await payable()).to.deep.equal(['100.00', '0.00', '200.00']);
  });

  it('HAP-8 an approval decides only about amounts that its clerk has seen', async () => {
    await withRent();
    const submit = await submitAll(office.world, house.roofs);
    await office.world.drain(house.roofs.partnerOrgId);
    const { id } = (await house.file({ ...SOLD, paidToSeller: 'PAY_RIGHT_OWNER' })).body;
    const { money, shown } = (await house.preview(id)).body;
    expect(money).to.include({ orderedForSeller: '200.00', paidToSeller: '0.00' });
    await payPublished(office.world, submit, '100.00');
    await office.world.drain(house.roofs.partnerOrgId);
    expect((await house.approve(id, { shown })).body.code).to.equal('MONEY_CHANGED_SINCE_SHOWN');
    expect([await house.owners(), await house.isStopped()]).to.deep.equal([['张三'], true]);
    await house.approve(id);
    expect(await payable()).to.deep.equal(['0.00', '100.00', '100.00']);
  });

  it('HAP-4 HAP-6 an advance stays the seller’s but passes to an heir, and no payment has gone to another owner', async () => {
    await withRent({ pre_rent: '20.00' });
    await payAll(office.world, { ...house.roofs, months: ['2026-02'] }, '100.00');
    expect((await moneyOf(SOLD)).owners[0]).to.include({ role: 'SELLER', advanced: '20.00' });
    const died = { kind: 'DIED', newOwner: '李四' };
    expect((await moneyOf(died)).owners).to.deep.equal([
      {
        role: 'HEIR',
        householdName: '李四',
        unpaid: '200.00',
        inOrder: '0.00',
        advanced: '60.00',
        paidTooMuch: '0.00',
      },
    ]);
    await report(died);
    expect([await balances(), await payable()]).to.deep.equal([['200.00'], ['100.00', '0.00', '100.00']]);
  });

  it('HAP-9 the end of a mapping shows the rent that it leaves unpaid', async () => {
    await withProposals('60.00', '0.00', '0.00');
    const { partnerOrgId, mappings } = house.roofs;
    const end = { partnerOrgId, partnerStationNo: mappings[0]!.partnerStationNo, activeToMonth: '2026-02' };
    expect(await ask(office.world, '/station-mapping-end-previews', end)).to.deep.equal({
      unpaid: '200.00',
      months: ['2026-01', '2026-02'],
      unasked: '140.00',
      paidBeyondEnd: { amount: '0.00', months: [] },
    });
  });
});
