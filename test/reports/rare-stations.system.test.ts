/** The accounting summary and the cash forecast for the rare stations. Our rent is 100 a month, and months are those of 2025. */

import { expect } from 'chai';
import { ACCOUNTING_FIGURES } from '../../src/domain/reports/accounting-figures.ts';
import { type Office, openOffice, proposing } from '../owed/decisions-set-up.ts';
import { confirmingWarnings } from '../support/api/confirming.ts';
import { monthOf } from '../support/worlds/household.ts';
import { ask } from '../support/worlds/payments.ts';

describe('reports: rare stations', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());

  /** @returns a function that gives the figures which have changed since this call, for July to September */
  async function watchFigures() {
    const read = async () => {
      const months = [];
      for (const month of [7, 8, 9])
        months.push((await office.get(`/reports/accounting-summary?month=${monthOf(month)}`)).total.ofMonth);
      return months;
    };
    const before = await read();
    return async () =>
      (await read()).map((figures, at) =>
        Object.fromEntries(
          ACCOUNTING_FIGURES.map((name) => [name, Number(figures[name]) - Number(before[at]![name])]).filter(
            ([name, change]) => change !== 0 && name !== 'netRent',
          ),
        ),
      );
  }

  it('RPT-5 a difference and a deduction count once they are accepted, and our amount is no difference', async () => {
    const changes = await watchFigures();
    const home = await office.addHome({});
    await home.setOurRents({ 7: 100, 8: 100, 9: 100 });
    await home.push({ 7: [110, null], 8: [90, 20, 20], 9: [130, null] });
    expect(await changes()).to.deep.equal([{ ourRent: 100 }, { ourRent: 100 }, { ourRent: 100 }]);
    await home.judge([7, 8], 'VERIFIED', 'PARTNER');
    await home.judge([9], 'VERIFIED', 'PLATFORM');
    expect(await changes()).to.deep.equal([
      { ourRent: 100, differences: 10 },
      { ourRent: 100, differences: -10, deductions: 20 },
      { ourRent: 100 },
    ]);
  });

  it('RPT-5 a proposal is no difference, but an excess that the household keeps is one', async () => {
    const changes = await watchFigures();
    const home = await office.addHome();
    await home.receive(proposing(0, 0, 320));
    expect((await changes())[2]).to.deep.equal({ ourRent: 100 });
    await home.approve(9, { keepsExcess: true });
    expect((await changes())[2]).to.deep.equal({ ourRent: 100, differences: 20 });
  });

  it('RPT-5 a waiver stands in the month of its rent until it is undone', async () => {
    const changes = await watchFigures();
    const home = await office.addHome();
    await home.receive(proposing(0, 0, 260));
    const id = await home.decide('GIVEN_UP');
    expect(await changes()).to.deep.equal([
      { ourRent: 100 },
      { ourRent: 100 },
      { ourRent: 100, waivers: 40 },
    ]);
    await office.undo(id);
    expect((await changes())[2]).to.deep.equal({ ourRent: 100 });
  });

  it('RPT-5 a written-off overpayment stands in the month of its bill', async () => {
    const changes = await watchFigures();
    const home = await office.addHome({});
    await home.receive({ 7: [100, null] });
    await home.pay();
    await home.receive({ 7: [70, null] });
    const request = { partnerBillId: (await home.bill(7)).id, kind: 'WRITTEN_OFF', amount: '30.00' };
    const { body } = await office.post('Lin', '/overpayment-settlements', request);
    expect((await changes())[0]).to.deep.equal({ ourRent: 70 });
    await confirmingWarnings({}, (sent) =>
      office.post('Wang', `/overpayment-settlements/${body.id}/approve`, sent),
    );
    expect((await changes())[0]).to.deep.equal({ ourRent: 70, writeOffs: 30 });
  });

  it('RPT-5 a paid bill whose rent we have changed keeps its paid rent, with a warning', async () => {
    const changes = await watchFigures();
    const warned = async () =>
      (await office.get('/reports/accounting-summary?month=2025-09')).unverifiedDifferences;
    const home = await office.addHome({});
    await home.receive({ 7: [100, null] });
    await home.pay();
    await home.setOurRents({ 7: 80 });
    expect([(await changes())[0], await warned()]).to.deep.equal([{ ourRent: 80, undecided: 20 }, 1]);
    await home.judge([7], 'VERIFIED', 'PLATFORM');
    expect([(await changes())[0], await warned()]).to.deep.equal([{ ourRent: 80 }, 0]);
  });

  it('RPT-5 the months that we have paid stay when their partner begins to pay by itself', async () => {
    const changes = await watchFigures();
    const home = await office.addHome();
    await home.receive(proposing(0, 200, 0));
    await home.pay();
    await home.changeTerms({ paymentFlow: 'DISABLED' });
    await office.drain();
    expect(await changes()).to.deep.equal([{ ourRent: 100 }, { ourRent: 100 }, {}]);
  });

  for (const [paymentCycle, proposals] of [
    ['LAST_QUARTER', [0, 0, 300]],
    ['QUARTER_AHEAD', [300, 0, 0]],
  ] as const)
    it(`RPT-5 with ${paymentCycle}, a paid quarter stays with its company after a late move`, async () => {
      const home = await office.addHome({ paymentBasis: 'PROPOSAL', paymentCycle });
      await home.receive(proposing(...proposals));
      await home.pay();
      const companies = async () =>
        (await office.get('/reports/accounting-summary?month=2025-09')).companies.map((one) => [
          one.projectCompanyId,
          one.yearToDate,
        ]);
      const before = await companies();
      const projectCompanyId = `9${home.partnerOrgId}`;
      await ask(office.world, '/project-companies', {
        projectCompanyId,
        projectCompanyName: projectCompanyId,
      });
      const move = { subject: 'COMPANY', action: 'NEW', fromMonth: monthOf(8), projectCompanyId };
      await ask(office.world, `/own-stations/${home.platformStationId}/history`, {
        ...move,
        reason: 'Contract',
      });
      await office.drain();
      expect(await companies()).to.deep.equal(before);
    });

  it('RPT-1 HIS-3 after a late move, the forecast has a partly paid month under the company that must pay its remainder', async () => {
    const home = await office.addHome({});
    await home.receive({ 7: [100, null] });
    await home.pay();
    const projectCompanyId = `9${home.partnerOrgId}`;
    await ask(office.world, '/project-companies', { projectCompanyId, projectCompanyName: projectCompanyId });
    const move = { subject: 'COMPANY', action: 'NEW', fromMonth: monthOf(7), projectCompanyId };
    await ask(office.world, `/own-stations/${home.platformStationId}/history`, {
      ...move,
      reason: 'Contract',
    });
    await home.receive({ 7: [120, null], 8: [100, null] });
    await office.drain();
    const { accounts } = await office.get('/reports/cash-forecast');
    const companies = accounts.flatMap((account) => account.companies);
    // The new company pays only August. July's remainder of 20 stays with the former company.
    expect(companies.find((one) => one.projectCompanyId === projectCompanyId)?.toPay).to.equal('100.00');
  });

  it('RPT-5 a month that two partners have billed counts once', async () => {
    const changes = await watchFigures();
    const first = await office.addHome({});
    const second = await office.addHome({}, first);
    await first.receive({ 7: [100, null], 8: [100, null] });
    await second.receive({ 8: [100, null], 9: [100, null] });
    expect(await changes()).to.deep.equal([{ ourRent: 100 }, { ourRent: 100 }, { ourRent: 100 }]);
  });
});
