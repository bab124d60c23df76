/** Two clerks take a company from an empty database and the ledger that it has to a signed month. */

import { expect } from 'chai';
import { periodOf } from '../../src/domain/ledger/payment-terms.ts';
import { addMonths } from '../../src/domain/month.ts';
import { today } from '../payments/lists/transfers-set-up.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { cardNo } from '../support/rows/payees.ts';
import { noteFigure } from '../support/run/figures.ts';
import { csv, workbook } from './chosen-files.ts';
import {
  button,
  choose,
  link,
  openTwoClerks,
  START_TIMEOUT_MS,
  sees,
  stepOf,
  type TwoClerks,
  type,
  untilGuide,
} from './two-clerks.ts';

const CLICKS_MAX = 65;
const [MONTHLY, QUARTERLY] = ['晴耕新能源', '向阳能源'];

/** Every other roof is past its tenth year, and every fifth has a sun room. */
const ROOFS = Array.from({ length: 40 }, (_, at) => {
  const [isOld, panels, sunRoom] = [at % 2 === 0, 30 + at, at % 5 === 0 ? 12 : 0];
  return {
    at,
    no: `37160000${10_001 + at}`,
    owner: `农户${101 + at}`,
    partner: at < 28 ? MONTHLY : QUARTERLY,
    connected: `${Number(today().slice(0, 4)) - (isOld ? 12 : 3)}.5.${1 + (at % 28)}`,
    cells: [`${panels}块`, 48, 36, ...(sunRoom > 0 ? [`${sunRoom}块`, 24, 12] : ['/', '/', '/'])],
    rent: panels * (isOld ? 3 : 4) + sunRoom * (isOld ? 1 : 2),
  };
});
const [DIFFERING, MISSING, FAILED] = [ROOFS.slice(1, 3), ROOFS[3]!, ROOFS[4]!];

describe('console: the first day with a company’s own ledger', function () {
  this.timeout(START_TIMEOUT_MS);
  // The last month of a quarter that is over is due for both partners.
  const month = addMonths(periodOf('LAST_QUARTER', today().slice(0, 7)).firstMonth, -1);
  let office: TwoClerks;

  before(async () => {
    office = await openTwoClerks(3, true);
  });
  after(() => office?.close());

  async function importLedger(): Promise<void> {
    const { clerk, companies } = office;
    await (await untilGuide(clerk, '建立合作方')).getByRole('link', { name: /直接导入台账/ }).click();
    const headings =
      '发电户号 客户姓名 所属项目 合作方 并网日期 南坡块数 南坡前10年 南坡后15年 阳光房块数 阳光房前10年 阳光房后15年 银行卡号 开户行';
    const ledger = await workbook('屋顶租赁台账.xlsx', [
      ['屋顶租赁台账'],
      headings.split(' '),
      ...ROOFS.map(({ at, no, owner, partner, connected, cells }) => [
        ...[no, owner, companies[at % 3]!.name, partner, connected],
        ...[...cells, cardNo(at + 1), '中国农业银行'],
      ]),
    ]);
    await choose(button(clerk, '选择文件'), [ledger]);
    await sees(clerk, '回答上方的问题后');
    expect(await clerk.locator('.ant-alert-warning').count(), 'orange boxes').to.equal(0);
    await office.expectAccessible(clerk);
    const terms = clerk.getByRole('group', { name: QUARTERLY });
    await terms.getByRole('radio', { name: '写，按拟付租金付' }).click();
    await terms.getByRole('radio', { name: '季初支付上季度' }).click();
    await button(clerk, '新建这些合作方').click();
    await sees(clerk, '确认后将导入');
    await type(clerk.getByLabel('首个出账账期'), month);
    await clerk.keyboard.press('Enter');
    await sees(clerk, `${month} 在一个付款期的中间`);
    await clerk.getByRole('radio', { name: '整期都未付' }).click();
    await applyAnswers(clerk);
    await sees(clerk, '确认后将导入 40 行');
    await sees(clerk.getByRole('row').filter({ hasText: ROOFS[0]!.owner }), `¥${ROOFS[0]!.rent}.00`);
    await office.expectAccessible(clerk);
    await type(clerk.getByLabel('原因', { exact: true }), '首次建账');
    await office.confirmImport(40);
  }

  const monthlyBills = (isWhole: boolean) => {
    const roofs = ROOFS.filter((one) => one.partner === MONTHLY && (isWhole || one !== MISSING));
    const rows = roofs.map(
      (one) => `${one.no},${one.owner},${month},${one.rent + (DIFFERING.includes(one) ? 8 : 0)}`,
    );
    return csv('晴耕.csv', ['发电户号,客户姓名,账期,租金', ...rows].join('\n'));
  };

  async function verifyMatching(count: number): Promise<void> {
    const { clerk } = office;
    await sees(stepOf(clerk, '核对'), `${count} 张账单待核对`);
    await button(stepOf(clerk, '核对'), '核对一致的账单').click();
    await button(clerk, '全部核对').click();
    await sees(clerk, '已完成');
  }

  async function verifyBills(): Promise<void> {
    const { clerk, drop, inDialog } = office;
    const quarterly = ROOFS.filter((one) => one.partner === QUARTERLY).flatMap(({ no, rent }) =>
      [-2, -1, 0].map((at) => `${no},${addMonths(month, at)},${rent},${at === 0 ? 3 * rent : 0}`),
    );
    const files = [
      monthlyBills(false),
      csv('向阳.csv', ['发电户号,账期,租金,拟付租金', ...quarterly].join('\n')),
    ];
    await drop(button(stepOf(clerk, '账单'), '导入账单'), files, async () => {});
    await verifyMatching(63);
    await clerk.locator('a.brand').click();
    await link(clerk, '处理差异').click();
    await sees(clerk, '2 条合计');
    await clerk.locator('thead').getByRole('checkbox').click();
    await inDialog(clerk.getByRole('button', { name: /所选.*2/ }), '保存结论', async (dialog) => {
      await dialog.getByRole('radio', { name: /我方金额/ }).click();
      await type(dialog.getByLabel('原因', { exact: true }), '多算了两块组件');
    });
    // The partner sends the whole month again, now with the missing roof.
    await clerk.locator('a.brand').click();
    await sees(stepOf(clerk, '账单'), '1 张账单缺报');
    await drop(button(stepOf(clerk, '账单'), '导入账单'), [monthlyBills(true)], () =>
      sees(clerk, '有 27 行金额与现有账单相同，核对结果不变'),
    );
    await verifyMatching(1);
  }

  it(`CON-63 CON-13 STN-7 PYE-10 PYE-11 TRF-13 IMP-27 REC-7 a signed month takes at most ${CLICKS_MAX} clicks`, async () => {
    const { clerk, counted, companies, get } = office;
    await office.addSecondClerk();
    await importLedger();
    await office.setUpAccounts(ROOFS.length, 0);
    await verifyBills();

    const earned = ({ rent, partner }: (typeof ROOFS)[number]) => rent * (partner === QUARTERLY ? 3 : 1);
    const sum = `¥${ROOFS.reduce((all, one) => all + earned(one), 0).toLocaleString('en')}.00`;
    await link(clerk, '去付款').click();
    await sees(clerk, `2 张付款单，40 张账单，共 ${sum}`);
    await button(clerk, '全部提交').click();
    for (const name of [MONTHLY, QUARTERLY])
      await sees(clerk.getByRole('region', { name }), '待另一位财务审核');
    await office.audit([MONTHLY, QUARTERLY]);
    companies[0]!.debits.push({ day: today(), fen: 812_345, name: '白杨坡供电公司', text: '上网电费' });
    await office.payAtBank(month, sum, FAILED.owner);

    await button(stepOf(clerk, '银行对账'), '全部确认对账').click();
    await sees(clerk.getByRole('dialog'), '有 1 个未达账项');
    await clerk.getByRole('dialog').getByRole('link', { name: companies[0]!.name }).click();
    await office.inDialog(button(clerk, '这类流水不是租金'), '这类流水不是租金');
    await sees(clerk, '“供电公司” · 林会计 · 适用于所有账户');
    await button(clerk, '这类流水不是租金').waitFor({ state: 'detached' });
    await clerk.locator('a.brand').click();
    await office.signOff();

    noteFigure('clicks of the first day with a company’s own ledger', String(counted.clicks));
    expect(counted.clicks).to.be.within(1, CLICKS_MAX);
    const { items } = await get<{ items: { householdName: string; paidAmount: string }[] }>(
      `/partner-bills?billYearMonth=${month}`,
    );
    expect(items.map((one) => `${one.householdName} ${one.paidAmount}`)).to.have.members(
      ROOFS.map((one) => `${one.owner} ${one === FAILED ? 0 : earned(one)}.00`),
    );
    const partners = (await get<{ items: object[] }>('/partners')).items;
    for (const one of partners) expect(one).to.include({ paymentFlow: 'ENABLED', paysToPayees: true });
    await clerk.getByRole('region', { name: '开始使用' }).waitFor({ state: 'detached' });
  });
});
