/** A cashier uploads the result files of four partners in their second month, and a clerk confirms them: in Chinese, in a real browser. */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import { openTreasury, type Row, resultFile, type Treasury } from '../payments/lists/transfers-set-up.ts';
import { sendToBank, unusualFile } from '../payments/results/two-months.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { startTestSystem, type TestSystem } from '../support/system/rooftally.ts';

describe('console: many result files', function () {
  this.timeout(10 * 60_000);
  let treasury: Treasury;
  let system: TestSystem;
  const sent: Awaited<ReturnType<typeof sendToBank>>[] = [];

  before(async () => {
    treasury = await openTreasury();
    while (sent.length < 4) {
      const company = await treasury.addCompany(2);
      const last = await sendToBank(treasury, company, '2026-01', 30);
      await treasury.upload(last.rows);
      sent.push(await sendToBank(treasury, company, '2026-02'));
    }
    system = await startTestSystem({
      database: treasury.world.stages.testStore,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
    await treasury?.world.close();
  });

  async function visit(name: string): Promise<Page> {
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
      baseURL: system.url,
    });
    context.setDefaultTimeout(60_000);
    const page = await context.newPage();
    await page.goto('/');
    await signIn(page, name);
    await page.waitForURL(/\/console\/today/);
    return page;
  }

  async function expectAccessible(page: Page): Promise<void> {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  }

  it('IMP-53 USR-21 each question is asked once, and the confirmation leaves out the files that need a statement', async () => {
    const failing = (rows: readonly Row[], result: string) => rows.with(1, { ...rows[1]!, result });
    const { amount, purpose } = sent[3]!.rows[0]!;
    const files = {
      '甲.csv': unusualFile(failing(sent[0]!.rows, '失败')),
      '乙.csv': unusualFile(failing(sent[1]!.rows, '失败')),
      '丙.csv': resultFile(failing(sent[2]!.plain, '失败：卡已挂失')),
      '迟到.csv': resultFile(failing(sent[3]!.plain, '失败').slice(1)),
      '无结果.csv': `金额,用途\n${amount},${purpose}`,
    };
    const cashier = await visit('Xu');
    await cashier.goto('/console/imports/new');
    await cashier.locator('input[type=file]').setInputFiles(
      Object.entries(files).map(([name, text]) => ({
        name,
        mimeType: 'text/csv',
        buffer: Buffer.from(text),
      })),
    );
    await cashier.getByText(/^4 个文件已上传，等待财务人员确认/).waitFor();
    const batches = cashier.getByRole('radiogroup', { name: '迟到.csv 批次' });
    expect(await batches.getByRole('radio', { checked: false }).count()).to.equal(2);
    await batches.getByText(/等待银行结果/).click();
    await cashier.getByText(/^有 1 行无法确定属于本付款单/).waitFor();
    await cashier.getByText(/^5 个文件已上传，等待财务人员确认/).waitFor();
    expect(await cashier.getByText(/个文件还不能导入/).count()).to.equal(0);
    await cashier
      .getByRole('region', { name: '银行结果统一处理' })
      .getByText('已转给财务人员')
      .first()
      .waitFor();
    expect(await cashier.getByRole('combobox', { name: /读作/ }).count()).to.equal(0);
    expect(await cashier.getByRole('region', { name: '请确认' }).count()).to.equal(0);
    await expectAccessible(cashier);
    await cashier.goto('/console/today');
    expect(await cashier.getByText(/个出纳上传的银行结果待财务确认/).textContent()).to.not.contain(
      '待您处理',
    );

    const clerk = await visit('Lin');
    await clerk.getByRole('link', { name: '确认银行结果' }).click();
    await clerk.getByRole('checkbox', { name: '文件中的付款全部成功', checked: false }).waitFor();
    for (const [heading, meaning] of Object.entries({ 执行状态: '付款结果', 银行反馈内容: '付款失败原因' })) {
      const field = clerk.getByRole('combobox', { name: `“${heading}”读作` });
      await field.fill(meaning);
      await Promise.all([clerk.waitForResponse('**/checks'), field.press('Enter')]);
    }
    await clerk.getByRole('radio', { name: '付款成功，农户已收到款' }).click();
    await clerk.getByRole('radio', { name: '付款成功，农户已收到款', checked: true }).waitFor();
    await clerk.getByRole('radio', { name: '止付这些账户' }).click();
    await applyAnswers(clerk);
    const confirm = clerk.getByRole('button', { name: '确认导入 3 个文件', disabled: false });
    await confirm.waitFor();
    await clerk.getByText(/已付合计 ¥330\.00 · 失败或退票 3 行.*¥330\.00/).waitFor();
    await expectAccessible(clerk);
    const accounts = clerk.getByRole('region', { name: '导致付款失败的账户' });
    expect(await accounts.getByText(/\.csv$/).allTextContents()).to.have.members([
      '甲.csv',
      '乙.csv',
      '丙.csv',
    ]);
    await confirm.click();
    await clerk.getByText('已导入 3 个文件。').waitFor();

    const orders = await Promise.all(sent.map(({ path }) => treasury.get(path)));
    expect(orders.map(({ paidAmount }) => paidAmount)).to.deep.equal(['110.00', '110.00', '110.00', '0.00']);
    expect((await treasury.get('/bank-accounts?status=HELD')).items).to.have.length(3);
    const waiting = (await treasury.get('/imports')).items.filter(({ startedBy }) => startedBy === null);
    expect(waiting.map(({ refusals }) => refusals[0]!.code)).to.have.members([
      'RESULT_MAY_BE_OLD',
      'ALL_PAID_NOT_STATED',
    ]);
  });
});
