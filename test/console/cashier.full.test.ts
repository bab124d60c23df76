/** A month with a cashier and two clerks: in Chinese, in a real browser. */

import { readFile } from 'node:fs/promises';
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { BANK_PRESETS } from '../../src/domain/payments/lists/bank-presets.ts';
import { debitOf } from '../bank/bank-set-up.ts';
import { statementFile, withBalances } from '../bank/statement-files.ts';
import { resultFile, type Transfer, today, transfersOf } from '../payments/lists/transfers-set-up.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { addUser } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { ProjectCompanies } from '../support/database/tables.ts';
import { insertRow, makeMapping } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import {
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../support/system/rooftally.ts';

const STEP_TIMEOUT_MS = 60_000;

describe('console: a month with a cashier', function () {
  this.timeout(10 * 60_000);
  let system: TestSystem;
  let [cashier, lin, wang]: Page[] = [];
  let accountNo: string;
  const transfers: Transfer[] = [];
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);
  const button = (within: Page | Locator, name: string | RegExp) =>
    within.getByRole('button', { name, exact: true });
  const drop = (page: Page, texts: readonly string[]) =>
    page
      .locator('input[type=file]')
      .setInputFiles(
        texts.map((text, at) => ({ name: `银行${at}.csv`, mimeType: 'text/csv', buffer: Buffer.from(text) })),
      );

  before(async () => {
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    const { store, url } = system;
    const terms = { orgCode: 'JIYANG', name: '季阳能源', paysToPayees: true, paymentFlow: 'ENABLED' };
    const { partnerOrgId } = await ask('POST', '/partners', terms);
    const { key } = await ask('POST', `/partners/${partnerOrgId}/credentials`, {});
    await insertRow(store, ProjectCompanies, { id: 1, name: '晴耕一号' });
    const [paying] = await givePayingAccounts(store, ['1']);
    accountNo = paying!.accountNo;
    await ask('PUT', `/bank-accounts/${paying!.id}/template`, {
      ...BANK_PRESETS.CCB,
      format: 'csv',
      transfersMax: 1,
    });
    for (const holder of ['农户甲', '农户乙']) {
      const names = { household_name: holder, project_company_name: '晴耕一号' };
      const { platformStationId, partnerStationNo, partnerStationId } = await makeMapping(
        store,
        partnerOrgId,
        names,
      );
      await givePayees(store, [platformStationId!], { holder });
      const bills = [{ billYearMonth: '2026-01', rent: '100.00' }];
      const { body } = await push(url, key, [{ partnerStationNo, partnerStationId, bills }]);
      await untilDone(url, key, body.pushId, STEP_TIMEOUT_MS);
    }
    const verdict = { partnerQueryStatus: 'VERIFIED', reason: '按合同' };
    const { items } = await ask('GET', '/partner-bills');
    await confirmingBills(
      {
        verifications: items.map(({ id, acceptNo }) => ({ partnerBillId: id, acceptNo, ...verdict })),
      },
      (sent) => ask('POST', '/verifications', sent),
    );
    const visit = async (name: string, roles: Parameters<typeof addUser>[2]) => {
      await addUser(store, name, roles);
      const context = await (await getBrowser()).newContext({
        locale: 'zh-CN',
        reducedMotion: 'reduce',
        baseURL: url,
      });
      context.setDefaultTimeout(STEP_TIMEOUT_MS);
      const page = await context.newPage();
      await page.goto('/');
      await signIn(page, name);
      await page.waitForURL(/\/console\/today/);
      return page;
    };
    [cashier, lin, wang] = [
      await visit('徐出纳', ['cashier']),
      await visit('林会计', ['clerk']),
      await visit('王会计', ['clerk', 'admin']),
    ];
  });
  after(async () => {
    await closeContexts();
    await system?.stop();
  });

  it('a proxy’s 504 after a submit is no answer, and the order exists', async () => {
    await lin!.route('**/due-payment', async (route) => {
      if (route.request().method() === 'GET') return route.continue();
      const { paymentOrderId } = await (
        await route.fetch({
          headers: { ...(await route.request().allHeaders()), 'sec-fetch-site': 'same-origin' },
        })
      ).json();
      await route.fulfill(
        paymentOrderId ? { status: 504, body: '<h1>Gateway Time-out</h1>' } : { json: { paymentOrderId } },
      );
    });
    await lin!.goto('/console/pay');
    await button(lin!, '全部提交').click();
    await lin!.getByText(/服务器没有响应/).waitFor();
    const { id } = await until(
      'the audit',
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
  });

  it('USR-21 the cashier downloads the files and uploads the results, and a clerk confirms all with one click', async () => {
    await cashier!.goto('/console/payment-orders');
    await cashier!
      .getByRole('link', { name: /^RIPO-/ })
      .first()
      .click();
    await button(cashier!, '生成银行文件').click();
    await button(cashier!.getByRole('dialog'), '生成银行文件').click();
    for (const at of [0, 1]) {
      const [download] = await Promise.all([
        cashier!.waitForEvent('download'),
        button(cashier!, '下载银行文件').nth(at).click(),
      ]);
      transfers.push(...transfersOf(await readFile(await download.path())));
    }
    await cashier!.goto('/console/imports/new');
    await drop(
      cashier!,
      transfers.map((one) => resultFile([one])),
    );
    await cashier!
      .getByText(/^已上传。/)
      .nth(1)
      .waitFor();
    await settle(cashier!);
    expect(await findAccessibilityProblems(cashier!)).to.deep.equal([]);
    expect(await button(cashier!, /^确认导入/).count()).to.equal(0);

    await lin!.goto('/console/today');
    await lin!.getByRole('link', { name: '确认银行结果' }).click();
    await button(lin!, '确认导入 2 个文件').waitFor();
    // The cashier withdraws a file while the clerk looks at it.
    await Promise.all([cashier!.waitForResponse('**/decline'), button(cashier!, '不导入').last().click()]);
    await button(lin!, '确认导入 2 个文件').click();
    await lin!.getByText(/^徐出纳 已决定不导入/).waitFor();
    await lin!.getByText(/^已导入 1 个文件/).waitFor();
    expect((await ask('GET', '/payment-orders')).items[0]!.paidAmount).to.equal('100.00');

    // A file without a result column has nothing to import only because its question is open.
    await cashier!.goto('/console/imports/new');
    const { accountNo: card, holder, amount, purpose } = transfers[1]!;
    await drop(cashier!, [`账号,户名,金额,摘要\n${[card, holder, amount, purpose].join()}`]);
    await cashier!.getByText(/^已上传。/).waitFor();
    await settle(cashier!);
    expect(await cashier!.getByText('没有可以导入的新内容。').count()).to.equal(0);
    await Promise.all([cashier!.waitForResponse('**/decline'), button(cashier!, '不导入').last().click()]);

    await drop(cashier!, [resultFile([transfers[1]!])]);
    await cashier!.getByText(/^已上传。/).waitFor();
    await drop(cashier!, [statementFile('CCB', withBalances([debitOf(transfers[0]!, today())]), accountNo)]);
    await cashier!.getByText(/请交给财务人员/).waitFor();
    await cashier!.goto('/console/today');
    await settle(cashier!);
    const steps = cashier!.getByRole('list', { name: '每月步骤' });
    expect(await steps.getByText(/^导入/).allTextContents()).to.deep.equal(['导入银行结果']);

    await lin!.goto('/console/today');
    await lin!.getByRole('link', { name: '确认银行结果' }).click();
    await button(lin!, /^确认导入/).click();
    await lin!.getByText('已导入 1 个文件。').waitFor();
    expect((await ask('GET', '/payment-orders')).items[0]!.paidAmount).to.equal('200.00');
  });

  it('REC-12 the clerk who confirmed the results is marked, and after an admin’s rule the other one signs off', async () => {
    await lin!.goto('/console/imports/new');
    await drop(lin!, [
      statementFile('CCB', withBalances(transfers.map((one) => debitOf(one, today()))), accountNo),
    ]);
    // The file names no period, so the days before its lines would be a gap (REC-3).
    if (!today().endsWith('-01')) {
      await button(lin!, '是整月的流水').click();
      await button(lin!, '是整月的流水').waitFor({ state: 'detached' });
    }
    await button(lin!, /^确认导入/).click();
    await lin!.getByText(/^已导入 /).waitFor();
    await lin!.goto('/console/bank/reconciliation');
    await lin!.getByText('您的确认将标注“经手：录入银行结果”。').waitFor();

    await wang!.goto('/console/users');
    await button(wang!, '要求由他人确认').click();
    await wang!.getByRole('dialog').getByLabel('原因').fill('内控要求');
    await button(wang!.getByRole('dialog'), '要求由他人确认').click();
    await lin!.getByText('您经手了本月的付款，须由 王会计 确认对账。').waitFor();
    expect(await button(lin!, '确认对账').isDisabled()).to.equal(true);

    await wang!.goto('/console/bank/reconciliation');
    await button(wang!, '确认对账').click();
    await button(wang!.getByRole('dialog'), '确认对账').click();
    await wang!.getByRole('dialog').waitFor({ state: 'hidden' });
    expect((await ask('GET', '/bank-months')).items[0]).to.include({
      signedBy: '王会计',
      signerPart: 'NONE',
    });
  });
});
