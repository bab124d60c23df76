/** Two clerks take a new company with our own ledger from an empty database to a signed month, and through the next one. */

import { expect } from 'chai';
import { addMonths } from '../../src/domain/month.ts';
import { today } from '../payments/lists/transfers-set-up.ts';
import { cardNo } from '../support/rows/payees.ts';
import { noteFigure } from '../support/run/figures.ts';
import { csv } from './chosen-files.ts';
import {
  button,
  link,
  openTwoClerks,
  START_TIMEOUT_MS,
  sees,
  stepOf,
  type TwoClerks,
  type,
  untilGuide,
} from './two-clerks.ts';

const TEST_TIMEOUT_MS = 400_000;
const FIRST_MONTH_CLICKS_MAX = 80;
const ROUTINE_CLICKS_MAX = 25;

const PARTNERS = ['晴耕新能源', '向阳能源'];
const ROOFS = Array.from({ length: 30 }, (_, at) => ({
  at,
  ours: `WF${101 + at}`,
  theirs: `HZ${101 + at}`,
  owner: `农户${101 + at}`,
  partner: PARTNERS[at < 15 ? 0 : 1]!,
  rent: 100 + at,
}));
/** The rents of all roofs. */
const MONTH_SUM = '¥3,435.00';

const billsOf = (month: string, partner?: string) =>
  [
    '合作方站号,账期,租金',
    ...ROOFS.filter((one) => one.partner === (partner ?? one.partner)).map(
      ({ theirs, rent }) => `${theirs},${month},${rent}`,
    ),
  ].join('\n');

for (const companyCount of [2, 20])
  describe(`console: two clerks and ${companyCount} companies`, function () {
    this.timeout(TEST_TIMEOUT_MS);
    const thisMonth = today().slice(0, 7);
    let office: TwoClerks;

    before(async function () {
      this.timeout(START_TIMEOUT_MS);
      office = await openTwoClerks(companyCount, companyCount === 2);
    });
    after(async function () {
      this.timeout(START_TIMEOUT_MS);
      await office?.close();
    });

    async function setUp(): Promise<void> {
      const { clerk, companies, inDialog, upload, expectAccessible, confirmImport } = office;
      await office.addSecondClerk();
      await inDialog(button(await untilGuide(clerk, '建立合作方'), '新建合作方'), '新建合作方', (dialog) =>
        type(dialog.getByLabel('名称'), PARTNERS[0]!),
      );
      await upload('导入电站', [
        '电站编号 户主姓名 项目公司 合作方 合作方站号 起租日期 租期 年租金 收款户名 银行卡号 开户行'.split(
          ' ',
        ),
        ...ROOFS.map(({ at, ours, owner, partner, theirs, rent }) => [
          ...[ours, owner, companies[at % companyCount]!.name, partner, theirs],
          ...['2025-01-01', '20年', 12 * rent],
          ...[at === 7 ? '王代收' : owner, cardNo(at + 1), '中国农业银行'],
        ]),
      ]);
      await clerk.getByRole('group', { name: PARTNERS[1]! }).waitFor();
      await expectAccessible(clerk);
      await button(clerk, '新建这些合作方').click();
      await sees(clerk, '确认后将导入 30 行，我方租金增减');
      await type(clerk.getByLabel('原因', { exact: true }), '首次建账');
      await confirmImport(30);
      await office.setUpAccounts(ROOFS.length, 1);
    }

    /** From the files of bills to the sign-off. Each step must show the month's sum before its button is pressed. */
    async function runMonth(month: string, withOurBills: boolean) {
      const { clerk, drop, expectAccessible } = office;
      const files = PARTNERS.map((name) => csv(`${name}.csv`, billsOf(month, name)));
      if (withOurBills) files.push(csv('我方.csv', billsOf(month)));
      const answer = async () => {
        // The button says what the partners' files are (IMP-20).
        if (!withOurBills) return;
        await clerk
          .getByRole('radiogroup', { name: '我方.csv' })
          .getByText('我方账单', { exact: true })
          .click();
        // Our file agrees with the rent plans, so their bills stay.
        await sees(clerk, '没有可以导入的新内容。');
      };
      await drop(button(stepOf(clerk, '账单'), '导入账单'), files, answer, PARTNERS.length);

      await sees(stepOf(clerk, '核对').locator('.head'), MONTH_SUM);
      await expectAccessible(clerk);
      await button(stepOf(clerk, '核对'), '核对一致的账单').click();
      await clerk.getByRole('heading', { name: `核对这 30 张账单？共 ${MONTH_SUM}` }).waitFor();
      await button(clerk, '全部核对').click();

      await link(clerk, '去付款').click();
      await sees(clerk, `2 张付款单，30 张账单，共 ${MONTH_SUM}`);
      await button(clerk, '全部提交').click();
      for (const name of PARTNERS) await sees(clerk.getByRole('region', { name }), '待另一位财务审核');
      const concerns = await office.audit(PARTNERS);
      await office.payAtBank(month, MONTH_SUM);
      await office.signOff();
      const bills = await office.get<{ items: { state: string }[] }>(`/partner-bills?billYearMonth=${month}`);
      expect(bills.items.map(({ state }) => state)).to.deep.equal(ROOFS.map(() => 'DONE'));
      return concerns;
    }

    it(`CON-63 CON-13 STN-7 PYE-10 PYE-11 TRF-13 from an empty database to a signed month in at most ${FIRST_MONTH_CLICKS_MAX} clicks`, async () => {
      const month = addMonths(thisMonth, -1);
      await setUp();
      const partners = (await office.get<{ items: object[] }>('/partners')).items;
      expect(partners).to.have.length(2);
      for (const one of partners) expect(one).to.include({ paymentFlow: 'ENABLED', paysToPayees: true });
      await runMonth(month, false);
      noteFigure(`clicks of the first month, ${companyCount} companies`, String(office.counted.clicks));
      expect(office.counted.clicks).to.be.within(1, FIRST_MONTH_CLICKS_MAX);
      await office.clerk.getByRole('region', { name: '开始使用' }).waitFor({ state: 'detached' });
    });

    it(`CON-63 REC-10 a routine month takes at most ${ROUTINE_CLICKS_MAX} clicks`, async () => {
      office.counted.clicks = 0;
      expect(await runMonth(thisMonth, true), 'concerns').to.equal(0);
      noteFigure(`clicks of a routine month, ${companyCount} companies`, String(office.counted.clicks));
      expect(office.counted.clicks).to.be.within(1, ROUTINE_CLICKS_MAX);
    });
  });
