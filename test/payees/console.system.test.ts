/** Two clerks import, approve, change and hold bank accounts in a real browser. */
import { expect } from 'chai';
import type { Locator, Page } from 'playwright-core';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import {
  type ConsoleWorld,
  settle,
  startConsoleWorld,
  type Visit,
} from '../support/browser/console-world.ts';
import { cardNo, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { askControlOrThrow } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const TEST_TIMEOUT_MS = 240_000;

describe('payees: console', function () {
  this.timeout(TEST_TIMEOUT_MS);
  let world: ConsoleWorld;
  let first: Visit;
  let second: Visit;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({
      withPushes: false,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
    first = await world.visit({ locale: 'zh-CN' });
    second = await world.visit({ locale: 'zh-CN', roles: ['clerk'] });
  });
  after(() => world?.stop());
  afterEach(() => expect([...first.browserErrors, ...second.browserErrors]).to.deep.equal([]));

  /** Opens a dialog with a button, fills it, and confirms it with its last button. */
  async function inDialog(
    within: Locator,
    name: string | RegExp,
    fill?: (dialog: Locator) => Promise<unknown>,
  ) {
    await within.getByRole('button', { name }).first().click();
    const dialog = within.page().getByRole('dialog');
    await fill?.(dialog);
    await dialog.getByRole('button').last().click();
    await dialog.waitFor({ state: 'hidden' });
  }
  const fillAccount = (accountNo: string) => async (dialog: Locator) => {
    await dialog.getByLabel('账号', { exact: true }).fill(accountNo);
    await dialog.getByLabel('开户行', { exact: true }).fill('中国农业银行');
  };
  const row = (page: Page, text: string) => page.getByRole('row').filter({ hasText: text });
  const expectAccessible = async (page: Page) => {
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
  };

  it('PYE-4 PYE-7 PYE-9 one clerk imports payees and replaces a card, and another approves them', async () => {
    const { items } = await askControlOrThrow(world.system.url, 'GET', '/own-stations?limit=200');
    const stations = items
      .filter(({ householdName, mappings }) => householdName !== null && mappings.length > 0)
      .slice(0, 3);
    const lines = stations.map(({ platformStationNo, householdName }, at) =>
      [platformStationNo, at === 2 ? '东庄村委会' : householdName, cardNo(at), '中国建设银行'].join(),
    );
    await first.open('/bank-accounts');
    await first.page.getByRole('link', { name: '导入收款账户' }).click();
    const buffer = Buffer.from(['电站编号,户名,账号,开户行', ...lines].join('\n'));
    await first.page
      .locator('input[type=file]')
      .setInputFiles({ name: 'payees.csv', mimeType: 'text/csv', buffer });
    await first.page.getByRole('button', { name: '确认导入' }).click();
    await first.page.getByText('须由其他财务人员处理').waitFor();

    await second.open(new URL(first.page.url()).pathname.replace('/console', ''));
    await expectAccessible(second.page);
    await inDialog(second.page.locator('main'), '批量批准', (dialog) =>
      dialog.getByText('将批准 2 个，1 个继续等待。').waitFor(),
    );
    await second.page.getByText('已批准 2 个').waitFor();
    await second.page.getByRole('link', { name: '户名不一致 1' }).click();
    await row(second.page, '待批准').getByText('东庄村委会').waitFor();
    await expectAccessible(second.page);

    const { householdName, mappings } = stations[0]!;
    await first.open(`/stations/${mappings[0]!.stationId}?view=payees`);
    await inDialog(
      first.page.getByRole('group', { name: householdName! }),
      '变更收款账户',
      fillAccount(cardNo(77)),
    );
    await first.page.getByText('有账户等待批准').waitFor();
    await expectAccessible(first.page);

    await second.open('/today');
    await second.page
      .locator('.entry', { hasText: '待您处理' })
      .getByRole('link', { name: /2 个银行账户待批准/ })
      .click();
    const change = row(second.page, '账户有变更');
    await inDialog(change, '显示完整账号');
    await change.getByText(cardNo(77)).waitFor();
    await inDialog(change, /^批\s?准$/, (dialog) => dialog.getByLabel('我已核实以上提醒').check());
    await change.waitFor({ state: 'hidden' });
  });

  it('PYE-5 PYE-8 a paying account is entered, approved, held and freed, each step by the other clerk', async () => {
    await first.open('/project-companies');
    await first.page.getByRole('link', { name: '付款账户' }).first().click();
    await first.page.getByRole('button', { name: '录入付款账户' }).click();
    const entry = first.page.getByRole('dialog');
    await fillAccount('37050186690800001234')(entry);
    await entry.getByRole('button').last().click();
    await first.page.getByText('上传银行的空白模板').waitFor();
    const path = first.page.url().split('/console')[1]!;
    const giveReason = (dialog: Locator) => dialog.getByLabel('原因').fill('银行通知');
    await second.open(path);
    await inDialog(row(second.page, '****1234'), /^批\s?准$/, (dialog) =>
      dialog.getByText('37050186690800001234').waitFor(),
    );
    await inDialog(row(second.page, '****1234'), /^止\s?付$/, giveReason);
    await row(second.page, '须由其他财务人员处理').waitFor();
    await first.open(path);
    await inDialog(row(first.page, '已止付'), /^解除止付$/, giveReason);
    await row(first.page, '已批准').waitFor();
  });

  it('PYE-11 a bulk approval lists and approves more accounts than one request takes, with the warnings first', async () => {
    const lines = Array.from({ length: 210 }, (_, at) =>
      [
        `BULK-${at}`,
        `户主${at}`,
        at < 3 ? `代收人${at}` : `户主${at}`,
        cardNo(1000 + at),
        '中国建设银行',
      ].join(),
    );
    const buffer = Buffer.from(['电站编号,户主姓名,收款户名,收款账号,开户行', ...lines].join('\n'));
    await first.open('/imports/new?kind=stations');
    await first.page
      .locator('input[type=file]')
      .setInputFiles({ name: 'ledger.csv', mimeType: 'text/csv', buffer });
    await first.page.getByLabel('原因').fill('新签约的农户');
    await first.page.getByRole('button', { name: '确认导入' }).click();
    await first.page.getByText('须由其他财务人员处理').waitFor();

    await second.open(`/bank-accounts?importId=${new URL(first.page.url()).pathname.split('/').at(-1)}`);
    await inDialog(second.page.locator('main'), '批量批准', async (dialog) => {
      await dialog.getByText('将批准 207 个，3 个继续等待。').waitFor();
      expect(await dialog.getByRole('row').filter({ hasText: '代收人' }).count()).to.equal(3);
      await dialog.getByLabel('已核实：户名不一致（3 个）').check();
      await dialog.getByTitle('2', { exact: true }).click();
      await dialog.getByText('BULK-3 户主3').waitFor();
    });
    await second.page.getByText('已批准 210 个，0 个未批准。').waitFor();
  });
});
