/** A quarter is paid with the bank's own template and result file, and reconciled: in Chinese, in a real browser, from an empty database. */

import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { listAccounts } from '../../../src/store/bank/accounts.ts';
import {
  insertBankLines,
  insertBankStatement,
  listBankStatements,
} from '../../../src/store/bank/statements.ts';
import { creditOf, FEE } from '../../bank/bank-set-up.ts';
import { statementFile, withBalances } from '../../bank/statement-files.ts';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { decideOrder } from '../../support/api/approval.ts';
import { confirmingBills } from '../../support/api/confirming.ts';
import { addUser } from '../../support/api/users.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { settle, signIn } from '../../support/browser/console-world.ts';
import { openAllSteps } from '../../support/browser/follow-figures.ts';
import { closeContexts, getBrowser } from '../../support/browser/shared-browser.ts';
import { ProjectCompanies } from '../../support/database/tables.ts';
import { insertRow, makeMapping } from '../../support/rows/factory.ts';
import { givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import {
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../../support/system/rooftally.ts';
import { masked, QUARTER, resultFile, type Transfer, today, transfersOf } from './transfers-set-up.ts';

const STEP_TIMEOUT_MS = 60_000;

describe('console: bank files', function () {
  // The first start on a machine may have to download a browser.
  this.timeout(10 * 60_000);
  let system: TestSystem;
  let page: Page;
  let partnerOrgId: string;
  let transfers: Transfer[];
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);

  before(async () => {
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    const { store, url } = system;
    ({ partnerOrgId } = await ask('POST', '/partners', {
      orgCode: 'JIYANG',
      name: '季阳能源',
      paysToPayees: true,
      paymentFlow: 'ENABLED',
    }));
    const { key } = await ask('POST', `/partners/${partnerOrgId}/credentials`, {});
    await insertRow(store, ProjectCompanies, { id: 1, name: '晴耕一号' });
    await givePayingAccounts(store, ['1']);
    for (const holder of ['农户甲', '农户乙']) {
      const { platformStationId, partnerStationNo, partnerStationId } = await makeMapping(
        store,
        partnerOrgId,
        { household_name: holder, project_company_name: '晴耕一号' },
      );
      await givePayees(store, [platformStationId!], { holder });
      const bills = QUARTER.map((billYearMonth) => ({ billYearMonth, rent: '100.00' }));
      const { body } = await push(url, key, [{ partnerStationNo, partnerStationId, bills }]);
      await untilDone(url, key, body.pushId, STEP_TIMEOUT_MS);
    }
    const { items } = await ask('GET', '/partner-bills');
    await confirmingBills(
      {
        verifications: items.map(({ id, acceptNo }) => ({
          partnerBillId: id,
          acceptNo,
          partnerQueryStatus: 'VERIFIED',
          reason: '按合同',
        })),
      },
      (sent) => ask('POST', '/verifications', sent),
    );
    await addUser(store, '林会计', ['clerk']);
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      viewport: { width: 1360, height: 900 },
      baseURL: url,
    });
    context.setDefaultTimeout(STEP_TIMEOUT_MS);
    page = await context.newPage();
    await page.goto('/');
    await signIn(page, '林会计');
    await page.waitForURL(/\/console\/today/);
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
  });

  const button = (name: string, within: Page | Locator = page) =>
    within.getByRole('button', { name, exact: true });
  const dialog = () => page.getByRole('dialog');
  const choose = (text: string) =>
    page
      .locator('input[type=file]')
      .setInputFiles({ name: '银行.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });

  async function confirm(label: string): Promise<void> {
    await button(label, dialog()).waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await button(label, dialog()).click();
    await dialog().waitFor({ state: 'hidden' });
  }

  async function downloadBy(click: () => Promise<void>): Promise<Buffer> {
    const [download] = await Promise.all([page.waitForEvent('download'), click()]);
    expect(download.suggestedFilename()).to.match(/^晴耕一号-RIPO-\d+-第1批-2笔-600\.00元\.xls$/);
    return readFile(await download.path());
  }

  it('TRF-1 TRF-3 TRF-4 TRF-21 RES-12 each household gets one transfer, with no step in Excel', async () => {
    await page.goto(`/console/pay?partnerOrgId=${partnerOrgId}`);
    await settle(page);
    for (const name of ['下一步：选择账单', '选择全部 6 张（¥600.00）']) await button(name).click();
    await page.getByText('已选 6 张账单').waitFor();
    await button('提交付款').click();
    const { id } = await until(
      'the audit to open',
      STEP_TIMEOUT_MS,
      async () =>
        (await ask('GET', '/payment-orders')).items.find(({ auditStatus }) => auditStatus === 'PENDING') ??
        null,
    );
    const { paymentOrderVersionId } = (await ask('GET', `/payment-orders/${id}`)).versions[0]!;
    await decideOrder(system, `/payment-orders/${id}`, {
      paymentOrderVersionId,
      eventId: 'audit',
      result: 'APPROVED',
    });
    await page.goto(`/console/payment-orders/${id}`);
    await button('生成银行文件').click();
    await confirm('生成银行文件');

    await button('银行模板').click();
    await choose('序号,卡号,姓名,金额（元）,是否本行,开户行,币种,附言,备注\n');
    await dialog().getByText('都将留空：币种。').waitFor();
    await dialog().getByLabel('币种 固定内容').fill('人民币');
    await dialog().getByText('都将留空').waitFor({ state: 'detached' });
    await dialog().getByLabel('文件格式').click();
    await page.getByTitle('XLS', { exact: true }).click();
    await confirm('保存模板');
    const bytes = await downloadBy(() => button('下载银行文件').click());
    transfers = transfersOf(bytes);
    expect(
      transfers.map(({ holder, amount, purpose }) => `${holder} ${amount} ${purpose.slice(15)}`),
    ).to.deep.equal(['农户甲 300.00 1-3月租金', '农户乙 300.00 1-3月租金']);
    await page.getByText(/^林会计 于 .* 下载$/).waitFor();
    await settle(page);
    await button('下载银行文件').click();
    expect(await downloadBy(() => confirm('仍要下载'))).to.deep.equal(bytes);

    await page.getByRole('link', { name: '导入银行结果' }).click();
    await choose(
      resultFile([
        masked({ ...transfers[0]!, purpose: '' }),
        { ...transfers[1]!, purpose: 'RT0000000000ZZ' },
      ]),
    );
    await button('确认导入').click();
    await page.getByText(/^已导入 /).waitFor();
    await page.goto('/console/unmatched-results');
    await button('指定账期入账').click();
    await dialog().getByLabel('电站').click();
    await page.getByTitle(/^农户乙 · /).click();
    for (const month of QUARTER) await dialog().getByRole('checkbox', { name: month }).check();
    const share = dialog().getByRole('textbox', { name: `${QUARTER[0]} 金额` });
    const proposed = await share.inputValue();
    for (const typed of ['1,000', '１０００']) {
      await share.fill(typed);
      expect(await share.inputValue()).to.equal('1000');
    }
    await share.fill(proposed);
    await dialog().getByLabel('原因').fill('出纳抄错了参考号');
    await confirm('指定账期入账');
    expect((await ask('GET', `/payment-orders/${id}`)).paidAmount).to.equal('600.00');
  });

  it('REC-1 REC-6 REC-7 REC-9 JRN-2 the bank’s statement shows a return, and the month is signed off', async () => {
    const day = today();
    const posted = withBalances([
      { day, fen: -60_000, name: '代发过渡户' },
      creditOf(transfers[0]!, day),
      { ...FEE, day },
    ]);
    const link = (name: string | RegExp) => page.getByRole('link', { name });
    await page.goto('/console/bank');
    await link('导入银行流水').click();
    await page.getByRole('combobox', { name: '付款账户' }).click();
    await page.getByTitle(/\*{4}/).click();
    await page.getByRole('main').getByTitle(/\*{4}/).waitFor();
    await choose(statementFile('ICBC', posted, ''));
    await page.getByText(/文件中没有余额/).waitFor();
    await page.getByLabel('起始日期').fill(`${day.slice(0, 7)}-01`);
    await page.getByLabel('截止日期').fill(day);
    await page.getByLabel('期末余额').fill('9,698.50');
    await button('保存并重新检查').click();
    await button('确认导入').click();
    await link('查看银行对账').waitFor();
    await page.goto('/console/today');
    await openAllSteps(page);
    await link(/待确认$/).click();
    await page.getByText('银行已退票，账上未登记').waitFor();
    // The list can be ahead of the figures. New figures reset the list, and close its dialog.
    await page.getByText('有 2 个未达账项。').waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await page.getByLabel(`选择 ${day} -1.50`).check();
    await button('标为其他业务').click();
    await dialog().getByLabel('原因').fill('手续费');
    await confirm('标为其他业务');
    await page.getByText('有 1 个未达账项。').waitFor();
    const { items } = await ask('GET', '/payment-reports?status=OPEN');
    await ask('POST', '/unmatched-results/decisions', {
      ids: items.map(({ id }) => id),
      decision: 'BOOK',
      reason: '见流水',
    });
    await page.getByText(/账上与银行一致/).waitFor();
    await button('确认对账').click();
    await confirm('确认对账');
    await page.getByText('本月 3 笔结果中，有 2 笔由林会计录入。').waitFor();
    await page.goto('/console/bank/journal');
    await page.getByRole('row', { name: /退票.*农户甲.*已勾对/ }).waitFor();
  });

  it('TRF-10 TRF-11 a new paying account asks for its template, and shows a sample before it is saved', async () => {
    await insertRow(system.store, ProjectCompanies, { id: 2, name: '晴耕二号' });
    await page.goto('/console/bank-accounts?projectCompanyId=2');
    await button('录入付款账户').click();
    const details = { 账号: '41050199000000003162', 开户行: '中国民生银行柳溪支行', 客户号: '2200001234' };
    for (const [label, text] of Object.entries(details))
      await dialog().getByLabel(label, { exact: true }).fill(text);
    await button('提交', dialog()).click();
    await page.getByText('上传银行的空白模板').waitFor();
    await choose(
      '审核方式,1\n总金额,100.00\n总笔数,1\n协议,4100000000000000001\n客户号,收款账号,户名,金额（分）,开户省份,用途\n',
    );
    await dialog()
      .getByText(/会原样写入每个文件/)
      .waitFor();
    await dialog().getByLabel('表格上方的行 4-2').click();
    await page.getByTitle('{{付款账号}}').click();
    for (const name of ['总金额 1426.30', '协议 ****3162', '2200001234 6200000000000001 张三 28630'])
      await dialog().getByRole('row', { name }).waitFor();
    await confirm('保存模板');
    expect((await ask('GET', '/bank-accounts?projectCompanyId=2')).items[0]).to.include({
      hasTemplate: true,
      customerNo: '2200001234',
    });
  });

  it('REC-2 REC-10 the preview is filled from the file, and removes a line that an earlier release has stored twice', async () => {
    const { store } = system;
    const [account] = await listAccounts(store);
    const [stored] = await listBankStatements(store, [account!.id]);
    const { firstDay, lastDay: day } = stored!;
    const second = { ...stored!, importId: '9000' };
    const details = {
      balance: null,
      serialNo: null,
      lastFour: null,
      payeeId: null,
      remark: null,
      reference: null,
    };
    await insertBankStatement(store, second);
    await insertBankLines(store, second, [
      { ...details, lineKey: '1', day, amount: '-1.50', counterparty: FEE.name! },
    ]);
    await page.goto('/console/bank/reconciliation');
    await page.getByText(/银行余额与已导入的记录相差/).waitFor();
    await page.goto('/console/bank');
    await page.getByRole('link', { name: '导入银行流水' }).first().click();
    const posted = withBalances(
      [{ day, fen: -60_000 }, creditOf(transfers[0]!, day), { ...FEE, day }],
      1_000_000,
    );
    await choose(
      `账号:****${account!.lastFour},起止日期:${firstDay}至${day}\n${statementFile('ABC', posted, '')}`,
    );
    await button('删除重复记录').waitFor();
    expect(await page.getByLabel('起始日期').inputValue()).to.equal(firstDay);
    await button('删除重复记录').click();
    await dialog().getByLabel('原因').fill('重复导入');
    await confirm('删除重复记录');
    await button('删除重复记录').waitFor({ state: 'detached' });
    expect((await ask('GET', `/reconciliation?accountId=${account!.id}`)).summary!.differences).to.deep.equal(
      [],
    );
  });
});
