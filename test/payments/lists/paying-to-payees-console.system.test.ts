/** A card is replaced after the audit, and another one fails at the bank: in the console and in Chinese (PYT rules). */
import { expect } from 'chai';
import type { Page } from 'playwright-core';
import type { AskOrThrow } from '../../support/api/answer-types.ts';
import { findAccessibilityProblems } from '../../support/browser/accessibility.ts';
import { approveOrder } from '../../support/browser/approve-order.ts';
import {
  type ConsoleWorld,
  DEFAULT_USER,
  settle,
  startConsoleWorld,
} from '../../support/browser/console-world.ts';
import { givePayees, givePayingAccounts, TEST_KEYS_SETTING } from '../../support/rows/payees.ts';
import { askControlOrThrow, until } from '../../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const STEP_TIMEOUT_MS = 60_000;
const PARTNER = '860101';
const MONTH = '2026-10';
const OF_MONTH = `billYearMonth=${MONTH}&partnerOrgId=${PARTNER}&limit=200`;

describe('console: paying to payees', function () {
  this.timeout(5 * 60_000);
  let world: ConsoleWorld;
  const ask: AskOrThrow = (method, path, body) => askControlOrThrow(world.system.url, method, path, body);

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING } });
    const { items } = await ask('GET', `/differences?${OF_MONTH}&status=MATCHED`);
    const verifications = items
      .slice(0, 10)
      .map(({ partnerBillId, acceptNo }) => ({ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED' }));
    await ask('POST', '/verifications', { verifications });
    await until('verified bills to be payable', STEP_TIMEOUT_MS, async () => {
      const snapshots = await ask('GET', `/snapshots?${OF_MONTH}&paymentStatus=PAYABLE`);
      return snapshots.items.length >= 3 ? true : null;
    });
  });
  after(() => world?.stop());

  const confirm = async (page: Page, label: string, reason?: string) => {
    await page.getByRole('button', { name: label, exact: true }).click();
    const dialog = page.getByRole('dialog');
    if (reason !== undefined) await dialog.getByRole('textbox').fill(reason);
    // A dialog that is still opening moves away from the mouse.
    await dialog.getByRole('button', { name: label, exact: true, disabled: false }).press('Enter');
    await dialog.waitFor({ state: 'hidden' });
  };
  const masked = ({ accountNo }: { accountNo: string }) => `****${accountNo.slice(-4)}`;

  it('PYT-2 PYT-4 PYT-7 a card that is replaced after the audit gets no money, and the clerk reads why', async () => {
    const { store } = world.system;
    const clerk = await world.visit({ locale: 'zh-CN' });
    const colleague = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
    const { page } = clerk;
    await clerk.open(`/partners/${PARTNER}`);
    await confirm(page, '启用按收款账户付款', '出纳按清单付款');
    await page.getByText('是：付款清单带收款账户和付款账户').waitFor();
    await clerk.open(`/today?month=${MONTH}`);
    await page
      .getByRole('link', { name: /张账单：没有收款账户/ })
      .first()
      .click();
    await page.getByRole('row').getByRole('link', { name: '录入收款账户' }).first().click();
    await page.getByRole('button', { name: '录入收款账户' }).waitFor();

    const bills = (await ask('GET', `/partner-bills?${OF_MONTH}&obstacle=NO_PAYEE`)).items.slice(0, 2);
    const stations = bills.map((bill) => bill.platformStationId!);
    const [oldCard, otherCard] = await givePayees(store, stations);
    await givePayingAccounts(
      store,
      bills.map((bill) => bill.projectCompanyId!),
    );
    const session = await ask('POST', '/payment-sessions', {
      partnerOrgId: PARTNER,
      months: [MONTH],
      creatorUserId: DEFAULT_USER,
    });
    await clerk.open(`/payment-sessions/${session.id}?view=others`);
    await page.getByText(/^没有收款账户：\d+ 张/).waitFor();
    await ask('POST', `/payment-sessions/${session.id}/bills`, { partnerBillIds: bills.map(({ id }) => id) });
    const { paymentOrderId } = await ask('POST', `/payment-sessions/${session.id}/submit`, {});
    await until('the audit to open', STEP_TIMEOUT_MS, async () =>
      (await ask('GET', `/payment-orders/${paymentOrderId}`)).auditStatus === 'PENDING' ? true : null,
    );

    await colleague.open(`/payment-orders/${paymentOrderId}`);
    await colleague.page.getByText(masked(oldCard!)).waitFor();
    await approveOrder(colleague.page);
    await colleague.page.getByRole('button', { name: '生成银行文件' }).waitFor();

    const [newCard] = await givePayees(store, [stations[0]!]);
    await clerk.open(`/payment-orders/${paymentOrderId}`);
    await page
      .getByRole('region', { name: '账单' })
      .getByText('提交后收款账户已更换', { exact: true })
      .waitFor();
    await page.getByText(/^1 张账单（.*）不会支付$/).waitFor();
    await confirm(page, '生成银行文件');
    await page.getByText('1 张账单因账户问题未列入付款清单').waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    expect(await page.getByText('下载 CSV').count(), 'the bank files do the job of the list').to.equal(0);
    const list = await (
      await page.request.get(`/admin/api/v1/payment-orders/${paymentOrderId}/payment-list?format=csv`)
    ).text();
    expect(list).to.include('收款户名,收款账号,收款开户行,联行号').and.include(otherCard!.accountNo);
    expect(list).not.to.include(oldCard!.accountNo).and.not.include(newCard!.accountNo);

    const row = page.getByRole('row').filter({ hasText: masked(otherCard!) });
    await row.getByRole('checkbox').check();
    await page.getByRole('button', { name: '录入所选 1 张的银行结果' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('radio', { name: /失败/ }).check();
    await dialog.getByRole('checkbox', { name: /账户有问题/ }).check();
    await dialog.getByRole('button', { name: '录入所选 1 张的银行结果' }).press('Enter');
    await row.getByText('收款账户已止付').waitFor();
    await until('both bills to be released', STEP_TIMEOUT_MS, async () =>
      (await ask('GET', `/payment-orders/${paymentOrderId}`)).locks.held === 0 ? true : null,
    );
    await clerk.open(`/stations/${bills[1]!.stationId}`);
    await page.getByText(/暂不能付：收款账户已止付/).waitFor();
    await clerk.open(`/stations/${bills[0]!.stationId}`);
    await page
      .getByText(/将在下次付款中支付/)
      .first()
      .waitFor();
  });
});
