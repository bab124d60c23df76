/** A month's differences are sent to the partner, and verified together at our amount. */
import { expect } from 'chai';
import { type Office, openOffice } from '../owed/decisions-set-up.ts';
import { ask } from '../support/worlds/payments.ts';
import { acceptPush } from '../support/worlds/stages.ts';

describe('ledger: the work list of differences', () => {
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());

  it('VER-30 VER-32 the sheet has both rents, the cause, and our calculation if it gives our rent', async () => {
    const home = await office.addHome({});
    const rows = [
      { firstDay: '2025-04-01', lastDay: '2025-10-31', unit: 'PANEL_YEAR', price: '50', panels: 26 },
    ];
    await ask(office.world, `/own-stations/${home.platformStationId}/rent-plan`, {
      rows,
      billFromMonth: '2025-04',
      reason: 'Contract',
    });
    await home.setOurRents({ 9: 50 });
    await home.push({
      5: [108.33, null],
      8: [101, null],
      9: [50, null, 5],
      11: [7, null],
    });
    const withPanels = { bill_year_month: '2025-07', rent: '116.67', sharing_block_count: 28 };
    await acceptPush(office.world.store, home.partnerOrgId, [{ mapping: home.mapping, bills: [withPanels] }]);
    await home.drain();
    await home.judge([7], 'VERIFIED', 'PLATFORM');
    await home.pay();
    const path = `/partner-differences?partnerOrgId=${home.partnerOrgId}` as const;
    const { text, headers } = await office.world.plane.ask('GET', `${path}&format=csv&lang=zh`);
    const { partnerName } = (await office.get(path)).items[0]!;
    expect(decodeURIComponent(headers.get('content-disposition')!)).to.contain(`差异清单-${partnerName}.csv`);
    expect(
      text
        .trim()
        .split(/\r?\n/)
        .map((line) => line.split(',').slice(4, 9).join('|')),
    ).to.deep.equal([
      '合作方租金|我方租金|租金差异|我方计算方式|差异说明',
      '7.00||7.00||我方没有该账期的账单。',
      '50.00|50.00|0.00||账单抵扣比我方多 ¥5.00。',
      '101.00|108.33|-7.33|26 块 × 50 元 ÷ 12 = 108.33|账单租金比我方少 ¥7.33。',
      '116.67|108.33|8.34|26 块 × 50 元 ÷ 12 = 108.33|账单租金比我方多 ¥8.34。账单按 28 块组件计算，我方租约为 26 块。',
    ]);
    const { items } = await office.get(`${path}&unpaid=true`);
    expect(items.map((one) => one.billYearMonth)).to.deep.equal(['2025-11', '2025-09', '2025-08']);
    expect(text).to.contain('合计：贵方租金 ¥274.67，我方 ¥266.66。,贵方多个月合并报送的金额');
    const totalOf = async (query: string) => (await office.get(`${path}&${query}`)).items[0]!.stationTotal;
    expect(await totalOf('unpaid=true&limit=1')).to.equal(
      'Total for 2025-08, 2025-09, 2025-11: your rent ¥158.00; ours ¥158.33.',
    );
    expect(await totalOf('billYearMonth=2025-08')).to.equal(null);
  });

  it('VER-31 rejected bills and higher amounts are included separately, and neither by default', async () => {
    const home = await office.addHome({});
    // In May, our bill states that nothing is deducted. In June, it leaves the deduction to the partner.
    await home.setOurRents({ 1: 100, 2: 100, 3: 100, 4: 100, 5: 100, 6: 100 }, { 5: 0 });
    await home.push({ 3: [110, null], 4: [90, null] });
    await home.judge([3, 4], 'UNQUALIFIED');
    await home.push({
      1: [110, null],
      2: [90, null],
      3: [110, null],
      4: [90, null],
      5: [110, null, 30],
      6: [110, null, 30],
    });
    const monthsWith = async (options: object) => {
      const choice = { partnerOrgId: home.partnerOrgId, side: 'PLATFORM', ...options };
      const { id } = await ask(office.world, '/bulk-verifications', choice);
      const { items } = await office.get(`/bulk-actions/${id}/items?state=PENDING`);
      expect(items.find((one) => one.billYearMonth === '2025-01')).to.include({
        partnerRent: '110.00',
        amount: '100.00',
      });
      return items.map(({ billYearMonth }) => Number(billYearMonth!.slice(5))).sort();
    };
    expect(await monthsWith({ rejectedBefore: 'SKIP', oursHigher: 'SKIP' })).to.deep.equal([1, 6]);
    expect(await monthsWith({ rejectedBefore: 'INCLUDE', oursHigher: 'SKIP' })).to.deep.equal([1, 3, 6]);
    expect(await monthsWith({ rejectedBefore: 'SKIP', oursHigher: 'INCLUDE' })).to.deep.equal([1, 2, 5, 6]);
    expect(await monthsWith({ rejectedBefore: 'INCLUDE', oursHigher: 'INCLUDE' })).to.deep.equal([
      1, 2, 3, 4, 5, 6,
    ]);
    expect(await monthsWith({})).to.deep.equal([1, 6]);
  });
});
