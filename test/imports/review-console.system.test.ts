/** A clerk uploads the ledger again, and reviews its changes in the browser. */

import { expect } from 'chai';
import { readCurrentMonth } from '../../src/store/clock.ts';
import { findImport } from '../../src/store/imports/imports.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { type ConsoleWorld, startConsoleWorld, type Visit } from '../support/browser/console-world.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const HEADINGS = '电站编号,户主姓名,项目公司,合作方,起租日期,租期,年租金,合作状态';

const roof = (no: number, { name = `户主${no}`, rent = 1200, partner = '青禾能源', status = '' } = {}) =>
  `QH${no},${name},青禾光伏有限公司,${partner},2024-01-01,20,${rent},${status}`;

describe('console: the review of a ledger', () => {
  let world: ConsoleWorld;
  let visit: Visit;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  beforeEach(async () => {
    visit = await world.visit({ locale: 'zh-CN' });
  });
  after(() => world.stop());

  const button = (name: string) => visit.page.getByRole('button', { name });
  const choice = (group: string, name: string) =>
    visit.page.getByRole('radiogroup', { name: group }).getByRole('radio', { name });
  const shownImport = async () =>
    (await findImport(world.system.store, visit.page.url().split('/').at(-1)!))!;

  async function upload(rows: readonly string[]): Promise<void> {
    await visit.open('/imports/new?kind=stations');
    const buffer = Buffer.from([HEADINGS, ...rows].join('\n'));
    await visit.page
      .locator('input[type=file]')
      .setInputFiles({ name: '台账.csv', mimeType: 'text/csv', buffer });
    await visit.page.waitForURL(/imports\/\d+/);
  }

  async function confirm(): Promise<void> {
    await visit.page.getByRole('textbox', { name: '原因' }).fill('本月台账');
    await button('确认导入').click();
    await visit.page.getByText(/已导入 |回答已保存/).waitFor();
  }

  it('IMP-35 the terms of a new partner survive a new check and a reload', async () => {
    await upload([roof(900, { partner: '白杨能源' })]);
    const quarterly = choice('多久付一次', '季初支付上季度');
    await quarterly.click();
    await choice('合同租金', '只导入电站').click();
    await applyAnswers(visit.page);
    await visit.page.getByRole('radio', { name: '只导入电站', checked: true, disabled: false }).waitFor();
    expect(await quarterly.isChecked()).to.equal(true);
    await visit.page.reload();
    expect(await quarterly.isChecked()).to.equal(true);
  });

  it('IMP-33 IMP-35 rows and groups are answered with one check, and the rest later from the inbox', async function () {
    this.timeout(START_TIMEOUT_MS);
    const { page, browserErrors } = visit;
    const ledger = Array.from({ length: 20 }, (_, at) => roof(101 + at));
    await upload(ledger);
    await button('新建这些合作方').click();
    await confirm();

    const owners = [roof(101, { name: '孟庆山' }), roof(102, { name: '韩玉兰' })];
    const prices = [103, 104, 105].map((no) => roof(no, { rent: 1440 }));
    await upload([...owners, ...prices, ...ledger.slice(6)]);
    await choice('QH101', '房屋已出售').click();
    await choice('单价或组件块数', '更正').click();
    await choice('QH105', '文件已过时').click();
    await page.reload();
    expect(await choice('QH104', '更正').isChecked()).to.equal(true);
    await button('应用回答').click();
    await page.getByText(/QH101.*须填写月份/).waitFor();
    const expectedErrors = [...browserErrors];
    await page.getByLabel('QH101 月份').fill(await readCurrentMonth(world.system.store));
    await page.keyboard.press('Enter');
    await button('应用回答').click();
    await confirm();
    const { checkNo, totals } = await shownImport();
    const changed = totals!
      .filter(({ outcome }) => outcome === 'CHANGED')
      .reduce((sum, { rows }) => sum + rows, 0);
    expect([checkNo, changed]).to.deep.equal([2, 3]);

    await visit.open('/today');
    await page.getByRole('link', { name: '2 个电站的台账变动待确认' }).click();
    await button('继续回答').click();
    await page.getByText('本次只检查').waitFor();
    for (const stationNo of ['QH102', 'QH106']) await choice(stationNo, '文件已过时').click();
    await button('应用回答').click();
    await confirm();
    await visit.open('/today');
    await page.getByText('农户变动待批准').waitFor();
    expect(await page.getByText('台账变动待确认').count()).to.equal(0);
    expect(browserErrors).to.deep.equal(expectedErrors);
  });

  it('IMP-34 IMP-49 the values of an unread column are answered one by one', async () => {
    await upload([
      roof(701, { partner: '', status: '邻居代管钥匙' }),
      roof(702, { partner: '', status: '另有说法' }),
    ]);
    const options = (value: string) => visit.page.getByRole('radiogroup', { name: `合作状态 ${value}` });
    await options('邻居代管钥匙').locator('[value=take]').click();
    await options('另有说法').locator('[value=skip]').click();
    await button('应用回答').click();
    await visit.page.getByRole('row', { name: 'QH702' }).getByText('此行不导入').waitFor();
    await visit.page.getByRole('row', { name: 'QH701' }).getByText('新建').waitFor();
    const figures = await visit.page.locator('.figures > div').allTextContents();
    expect(figures).to.include.members(['不变0', '不导入1']);
  });
});
