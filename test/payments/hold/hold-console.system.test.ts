/** The way out of a hold: in Chinese, in a real browser. */

import { expect } from 'chai';
import type { Page } from 'playwright-core';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { confirmingBills } from '../../support/api/confirming.ts';
import { addUser } from '../../support/api/users.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { settle, signIn } from '../../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../../support/browser/shared-browser.ts';
import { pretendFailover } from '../../support/faults/data-gaps.ts';
import { makeMapping } from '../../support/rows/factory.ts';
import { givePayees, TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import {
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
  untilDone,
} from '../../support/system/rooftally.ts';

const STEP_TIMEOUT_MS = 60_000;

describe('console: the hold of payments', function () {
  this.timeout(10 * 60_000);
  let system: TestSystem;
  let page: Page;
  let accountNo: string;
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);
  const untilBillIs = (status: string) =>
    until(
      `the bill to be ${status}`,
      STEP_TIMEOUT_MS,
      async () =>
        (await ask('GET', '/partner-bills')).items.find(({ paymentStatus }) => paymentStatus === status) ??
        null,
    );

  before(async () => {
    system = await startTestSystem({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    const { store, url } = system;
    const { partnerOrgId } = await ask('POST', '/partners', {
      orgCode: 'JIYANG',
      name: '季阳能源',
      paymentFlow: 'ENABLED',
    });
    const { key } = await ask('POST', `/partners/${partnerOrgId}/credentials`, {});
    const { platformStationId, partnerStationNo, partnerStationId } = await makeMapping(store, partnerOrgId);
    accountNo = (await givePayees(store, [platformStationId!], { holder: '农户甲' }))[0]!.accountNo;
    const { body } = await push(url, key, [
      { partnerStationNo, partnerStationId, bills: [{ billYearMonth: '2026-01', rent: '100.00' }] },
    ]);
    await untilDone(url, key, body.pushId, STEP_TIMEOUT_MS);
    const { id, acceptNo } = await untilBillIs('NOT_VERIFIED');
    await confirmingBills(
      {
        verifications: [{ partnerBillId: id, acceptNo, partnerQueryStatus: 'VERIFIED', reason: '按合同' }],
      },
      (sent) => ask('POST', '/verifications', sent),
    );
    await untilBillIs('PAYABLE');
    await addUser(store, '林会计', ['clerk', 'admin']);
    await addUser(store, '王主管', ['clerk', 'admin']);
    const context = await (await getBrowser()).newContext({
      locale: 'zh-CN',
      reducedMotion: 'reduce',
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

  async function act(name: string, since?: string): Promise<void> {
    await page.getByRole('button', { name, exact: true }).click();
    const dialog = page.getByRole('dialog');
    if (since !== undefined) await dialog.getByLabel('数据缺失起始时间').fill(since);
    await dialog.getByLabel('原因').fill('磁盘回滚到了快照');
    await dialog.getByRole('button', { name, exact: true }).click();
    await dialog.waitFor({ state: 'hidden' });
  }

  it('HLD-3 the page leads from the bank’s file to resumed payments', async () => {
    await page.goto('/console/payment-hold');
    await act('全部止付');
    await page.getByText('这次止付没有登记数据缺失').waitFor();
    await act('解除全部止付');
    await act('全部止付', '2026-02-01T08:00');
    await page.getByText(/^季阳能源 #/).waitFor();
    await page.getByRole('link', { name: '导入银行结果' }).click();
    const buffer = Buffer.from(`付款参考号,账号,户名,金额\nRT0000000000ZZ,${accountNo},农户甲,100.00`);
    await page.locator('input[type=file]').setInputFiles({ name: '回盘.csv', mimeType: 'text/csv', buffer });
    await page.getByRole('checkbox', { name: '文件中的付款全部成功' }).click();
    await page
      .getByText(/可能在恢复数据时丢失了/)
      .first()
      .waitFor();
    await page.getByRole('button', { name: '确认导入' }).click();
    await until(
      'the import to end',
      STEP_TIMEOUT_MS,
      async () => (await ask('GET', '/imports')).items[0]!.endTime,
    );
    await page.getByRole('link', { name: '查看处理步骤' }).click();
    await page.getByRole('cell', { name: '完全吻合' }).waitFor();
    await page.getByRole('button', { name: '解除全部止付', disabled: true }).waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await act('将吻合的付款入账');
    await act('说明核实情况');
    await page.getByText('林会计 已说明').waitFor();
    await page.getByText('现在可由 林会计 以外的管理员解除止付').waitFor();
    expect(await page.getByRole('button', { name: '解除全部止付' }).isDisabled()).to.equal(true);
    await page.context().clearCookies();
    await page.goto('/');
    await signIn(page, '王主管');
    await page.waitForURL(/\/console\/today/);
    await page.goto('/console/payment-hold');
    await act('解除全部止付');
    await page.getByText('当前未启用全部止付。').waitFor();
    expect((await untilBillIs('PAID')).paidAmount).to.equal('100.00');
  });

  it('HLD-10 the inbox leads to the question about a data gap, and each answer has its effect', async () => {
    async function answer(name: string): Promise<void> {
      await pretendFailover(system.store);
      await page.goto('/console/today');
      await page.getByRole('link', { name: /下次付款前请确认最后一次下载/ }).click();
      await page.getByText('系统中没有任何下载记录').waitFor();
      await settle(page);
      expect(await findAccessibilityProblems(page)).to.deep.equal([]);
      await page.getByRole('button', { name, exact: true }).click();
      await page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
      await page.getByText('系统中没有任何下载记录').waitFor({ state: 'hidden' });
    }
    await answer('没有人下载过');
    expect(await ask('GET', '/payment-hold')).to.deep.equal({ hold: null });
    await answer('有人下载过');
    await page.getByText('数据中缺少付款清单或银行文件的下载记录').waitFor();
    await page.getByText('说明核实情况').waitFor();
  });
});
