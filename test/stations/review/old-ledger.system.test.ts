import { expect } from 'chai';
import type { ImportView } from '../../../src/api/imports/import-view.ts';
import { daysOf } from '../../../src/domain/month.ts';
import { listWaitingOf } from '../../../src/store/imports/waiting-differences.ts';
import { confirmingPlan } from '../../support/api/confirming.ts';
import {
  CORRECTED,
  FIRST_MONTH,
  LAST_MONTH,
  type LedgerOffice,
  openLedgerOffice,
  price,
  roofOf,
  THIS_MONTH,
} from './ledger-office.ts';

const END = daysOf(LAST_MONTH).lastDay;

describe('stations: a ledger that is outdated, incomplete or mistyped', () => {
  let office: LedgerOffice;
  before(async () => {
    office = await openLedgerOffice();
  });
  after(() => office.world.close());

  const waitingIn = async ({ id }: ImportView) =>
    new Set((await listWaitingOf(office.world.store, id)).map((one) => one.platformStationId)).size;

  it('CHG-13 asks about rent that only the ledger calls paid, until that payment is recorded', async () => {
    const row = roofOf('A1', '安一');
    const books = await office.begin([row]);
    const paid = [{ ...row, 租金已付至: END }];
    const checked = await books.check(paid);
    expect((await office.differencesOf(checked))[0]).to.include({
      question: 'PAID_IN_LEDGER',
      effect: '240.00',
    });
    const payments = [FIRST_MONTH, LAST_MONTH].map((账期) => ({
      我方站号: 'A1',
      账期,
      已付金额: '120',
      付款时间: END,
    }));
    await books.run(payments, {}, 'kind=earlier-payments');
    await books.expectSettled(paid);
    expect(await waitingIn(checked)).to.equal(0);
  });

  it('IMP-39 warns if a corrected paid-until date leaves months without bills', async () => {
    const row = roofOf('A2', '安二', { 租金已付至: END });
    const books = await office.begin([row]);
    expect((await books.check([row])).warnings).to.deep.equal([]);
    const inArrears = await books.check([{ ...row, 租金已付至: FIRST_MONTH }]);
    expect(inArrears.warnings.join()).to.include('unpaid before the first month to bill');
  });

  it('CHG-14 brings a removed plan back only after an answer', async () => {
    const rows = [roofOf('B1', '白一'), roofOf('B2', '白二')];
    const books = await office.begin(rows);
    for (const stationNo of ['B1', 'B2'])
      await confirmingPlan(
        {
          rows: [],
          reason: 'Never built',
        },
        async (sent) => office.post('li', `${await office.pathOf(stationNo)}/rent-plan`, sent),
      );
    expect(await office.endsOf(await books.check(rows))).to.deep.equal([
      'PLAN_WAS_REMOVED',
      'PLAN_WAS_REMOVED',
    ]);
    const done = await books.run(rows, { 'B1 PLAN_WAS_REMOVED': 'take', 'B2 PLAN_WAS_REMOVED': 'outdated' });
    expect(await office.endsOf(done)).to.deep.equal(['CREATED', 'UNCHANGED']);
    await books.expectSettled(rows);
  });

  it('IMP-33 keeps an end date, a cycle and a missing roof waiting while later files lack their columns', async () => {
    const rows = [1, 2, 3].map((no) => roofOf(`C${no}`, `陈${no}`));
    const books = await office.begin(rows);
    const checked = await books.check([
      { ...rows[0], 解约日期: END },
      { ...rows[1], 付款周期: 'LAST_YEAR' },
    ]);
    await books.check(rows.slice(0, 1));
    await books.check(rows.slice(1, 2));
    await books.check([{ 电站编号: 'C3', 联系电话: '13800000003' }]);
    expect(await waitingIn(checked)).to.equal(3);
    await books.check(
      rows.map((row) => ({ ...row, 解约日期: '', 付款周期: 'PARTNER' })),
      CORRECTED,
    );
    expect(await waitingIn(checked)).to.equal(0);
  });

  it('IMP-33 lets a buyer wait in the inbox although the lease in that row is refused', async () => {
    const row = roofOf('D1', '丁卖');
    const books = await office.begin([row]);
    const checked = await books.check([{ ...row, 户主姓名: '杜买', 起租日期: '去年春天' }]);
    expect(await office.endsOf(checked)).to.deep.equal(['INVALID_FIELD']);
    expect(await waitingIn(checked)).to.equal(1);
  });

  it('CHG-9 asks about a new number whose start and panel count were corrected slightly', async () => {
    const row = roofOf('E1', '鄂一');
    const books = await office.begin([row]);
    const moved = { ...row, 电站编号: 'E9', 起租日期: '2022-05-05', 组件块数: '41' };
    expect(await office.endsOf(await books.check([moved]))).to.deep.equal(['NEW_NUMBER']);
    const second = { ...moved, 起租日期: '2024-05-01', 组件块数: '20' };
    expect(await office.endsOf(await books.check([second]))).to.deep.equal(['CREATED']);
  });

  it('IMP-37 IMP-38 writes no row with a remark beside its number, name or heading without a question', async () => {
    const row = roofOf('F1', '冯一');
    const books = await office.begin([row]);
    for (const cells of [
      { 电站编号: 'F1（调价）', ...price(39) },
      { 户主姓名: '冯二（转李四）' },
      { 地址: '槐花巷1号（房子卖了）' },
      { 村: '东村（暂不付）' },
      { '付款周期【预付】': '季付' },
      { '租金已付至【不含】': LAST_MONTH },
    ] as Record<string, string>[]) {
      const checked = await books.check([row, roofOf('F2', '冯二', cells)]);
      const open = checked.questions.filter(
        ({ answer, code }) => answer === null && code !== 'PERIOD_IS_CUT',
      );
      expect([checked.rows.REFUSED, open.length > 0], JSON.stringify(cells)).to.deep.equal([1, true]);
    }
    expect(await office.endsOf(await books.check([roofOf('F3', '冯三（大）')]))).to.deep.equal(['CREATED']);
  });

  it('CHG-15 refuses a phone number in place of a name, and shows it to nobody', async () => {
    const [row, phone] = [roofOf('G1', '高一', { 联系电话: '13800000001' }), '13966660000'];
    const books = await office.begin([row]);
    const misplaced = ['户主姓名', '项目公司', '开户行', '单价(元/块/年)'].map((heading, at) =>
      roofOf(`G${at + 2}`, `高${at}`, { [heading]: phone }),
    );
    const checked = await books.check([{ ...row, 户主姓名: `高一${phone}` }, ...misplaced]);
    expect(checked.rows.REFUSED).to.equal(5);
    const shown = [await office.imports.rowsOf(checked.id), await office.differencesOf(checked)];
    expect(JSON.stringify(shown)).not.to.include(phone);
    const swapped = await books.check([{ ...row, 联系电话: 'HT-1', 合同编号: phone }]);
    expect(await office.endsOf(swapped)).to.deep.equal(['UNCHANGED']);
  });

  it('IMP-29 COV-5 shows the effect of each given answer, and awaits no bill for an ended lease', async () => {
    const rows = [1, 2, 3, 4].map((no) => roofOf(`H${no}`, `韩${no}`));
    const books = await office.begin(rows);
    const done = await books.run(
      [
        { ...rows[0], 电站编号: 'H9' },
        { ...rows[1], ...price(39) },
        { ...rows[2], ...price(39) },
      ],
      {
        'H1 NEW_NUMBER': 'renumber',
        'H2 OTHER_TERMS': `from:${LAST_MONTH}-01`,
        'H3 OTHER_TERMS': 'outdated',
        'H4 ROOF_MISSING': `end:${daysOf(FIRST_MONTH).lastDay}`,
      },
    );
    expect((await office.differencesOf(done)).map(({ effect }) => effect)).to.deep.equal([
      '0.00',
      '20.00',
      '0.00',
      '-240.00',
    ]);
    const missingIn = async (month: string) =>
      (await office.get(`/missing-stations?partnerOrgId=${books.partnerOrgId}&month=${month}`)).items.length;
    const { platformStationId } = (await office.differencesOf(done)).at(-1)!;
    await office.post('li', '/platform-bills', {
      partnerOrgId: books.partnerOrgId,
      reason: 'Agreed',
      bills: [{ platformStationId, billYearMonth: THIS_MONTH, rent: '50.00' }],
    });
    expect(await Promise.all([FIRST_MONTH, LAST_MONTH, THIS_MONTH].map(missingIn))).to.deep.equal([4, 3, 4]);
  });
});
