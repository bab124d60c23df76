/** A ledger with thirteen different edits, as a clerk sees its review. */
import { expect } from 'chai';
import type { Locator } from 'playwright-core';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { type ConsoleWorld, startConsoleWorld, type Visit } from '../support/browser/console-world.ts';
import { cardNo, TEST_KEYS_SETTING } from '../support/rows/payees.ts';

const START_TIMEOUT_MS = 10 * 60_000;
const SCREENSHOTS = process.env.ROOFTALLY_TEST_SCREENSHOTS;

const LAPTOP = { width: 1366, height: 768 };

type Cells = Record<string, string>;

const roof = (no: number): Cells => ({
  电站编号: `QH${no}`,
  户主姓名: `户主${no}`,
  项目公司: '青禾光伏有限公司',
  合作方: '青禾能源',
  联系电话: `19900000${no}`,
  起租日期: '2024-01-01',
  租期: '20',
  组件块数: '20',
  '单价(元/块/年)': '60',
  付款周期: '月付',
  银行卡号: '',
  开户行: '',
  解约日期: '',
  备注: '',
});
const NUMBERS = Array.from({ length: 30 }, (_, at) => 101 + at);
const EDITS: Record<number, Cells> = {
  101: { '单价(元/块/年)': '66' },
  102: { 组件块数: '22' },
  103: { 联系电话: '19900009999' },
  104: { 银行卡号: cardNo(4), 开户行: '示例农村商业银行' },
  105: { 解约日期: '2030-06-30' },
  106: { 起租日期: '2024-03-01' },
  ...Object.fromEntries([107, 108, 109, 110, 111].map((no) => [no, { 付款周期: '季付' }])),
  125: { 备注: '户主已去世' },
  126: { 户主姓名: '孟庆山' },
  127: { 户主姓名: '户主128' },
  128: { 户主姓名: '户主127' },
  129: { 备注: '门口有狗' },
};

describe('console: the order of a review', () => {
  let world: ConsoleWorld;
  let visit: Visit;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({
      withPushes: false,
      environment: { ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING },
    });
    visit = await world.visit({ locale: 'zh-CN' });
    await visit.page.setViewportSize(LAPTOP);
  });
  after(() => world.stop());

  const button = (name: string) => visit.page.getByRole('button', { name });
  const region = (name: string) => visit.page.getByRole('region', { name, exact: true });
  const choose = (group: string, name: string, within: Locator) =>
    within.getByRole('radiogroup', { name: group }).getByRole('radio', { name }).click();

  async function chooseFile(rows: readonly Cells[]): Promise<void> {
    const buffer = Buffer.from([Object.keys(rows[0]!), ...rows.map(Object.values)].join('\n'));
    await visit.page
      .locator('input[type=file]')
      .setInputFiles({ name: '台账.csv', mimeType: 'text/csv', buffer });
  }

  async function upload(rows: readonly Cells[]): Promise<void> {
    await visit.open('/imports/new?kind=stations');
    await chooseFile(rows);
    await visit.page.waitForURL(/imports\/\d+/);
  }

  async function saveScreenshots(name: string): Promise<void> {
    if (SCREENSHOTS === undefined) return;
    const english = await world.visit({ locale: 'en-GB' });
    await english.page.setViewportSize(LAPTOP);
    await english.page.goto(visit.page.url(), { waitUntil: 'networkidle' });
    for (const [language, { page }] of Object.entries({ zh: visit, en: english }))
      await page.screenshot({ path: `${SCREENSHOTS}/${name}-${language}.png`, fullPage: true });
  }

  it('IMP-48 owners and remarks come first, settled parts are folded, all changes are listed, and Confirm is in reach', async function () {
    this.timeout(START_TIMEOUT_MS);
    const { page, browserErrors } = visit;
    await upload(NUMBERS.map(roof));
    await button('新建这些合作方').click();
    await page.getByRole('textbox', { name: '原因' }).fill('本月台账');
    await button('确认导入').click();
    await page.getByText(/已导入 /).waitFor();

    await upload([...NUMBERS.slice(0, -1), 131].map((no) => ({ ...roof(no), ...EDITS[no] })));
    const [owners, rents, rest] = [region('户主和备注'), region('租金'), region('其他问题')];
    const saved = region('将要保存的变动');
    await owners
      .getByRole('row', { name: /^QH127/ })
      .getByText('与 QH128 的户主互换')
      .waitFor();
    await saved.getByRole('row', { name: 'QH131' }).waitFor();
    await saveScreenshots('review-asked');
    const titles = await page.getByRole('heading', { level: 2 }).allTextContents();
    expect(titles.slice(0, 4)).to.deep.equal(['户主和备注', '租金', '其他问题', '将要保存的变动']);
    await page.evaluate('scrollTo(0, 0)');
    const { y, height } = (await button('确认导入').boundingBox())!;
    expect(y + height).to.be.within(0, LAPTOP.height);
    for (const name of ['各列的含义', '逐行结果']) {
      await page.getByRole('heading', { name }).waitFor();
      expect(await region(name).count(), name).to.equal(0);
    }
    expect(await owners.getByText('户主互换').count()).to.equal(2);
    expect(await rest.getByText('QH107').count()).to.equal(0);
    expect(await page.getByRole('radio', { name: '读作租金计划' }).count()).to.equal(0);

    await saved.getByRole('row', { name: 'QH104' }).getByText(cardNo(4).slice(-4)).waitFor();
    await choose('付款周期', '以文件中的付款周期为准', rest);
    await choose('单价或组件块数', '更正', rents);
    await owners
      .getByRole('radiogroup', { name: /门口有狗/ })
      .locator('[value=take]')
      .click();
    await owners
      .getByRole('radiogroup', { name: /户主已去世/ })
      .locator('[value=skip]')
      .click();
    await button('应用回答').click();
    await saved.getByRole('row', { name: 'QH111' }).waitFor();
    await saved.getByRole('row', { name: 'QH131' }).waitFor();
    await saveScreenshots('review-answered');
    expect((await saved.textContent())!.match(/QH\d+(?= 户主)/g)!.join(' ')).to.equal(
      'QH101 QH102 QH103 QH107 QH108 QH109 QH110 QH111 QH129 QH104 QH131',
    );
    expect(await rents.getByText('QH101').count()).to.equal(0);
    await rents.getByRole('button', { name: '查看 2 行' }).click();
    await rents.getByRole('link', { name: 'QH101' }).waitFor();
    await button('查看已确定的问题').click();
    await page.getByRole('radio', { name: '读作租金计划', checked: true }).waitFor();
    await page.getByRole('heading', { name: '各列的含义' }).click();
    await page.getByRole('combobox', { name: '“租期”读作' }).waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-33 a replaced preview and declined questions no longer ask, and a private change shows no stars', async function () {
    this.timeout(START_TIMEOUT_MS);
    const { page } = visit;
    const ledger = (cells: Cells, 备注: string) =>
      NUMBERS.map(roof)
        .with(0, { ...roof(101), ...cells })
        .with(1, { ...roof(102), 备注 });
    async function confirm(): Promise<void> {
      await page.getByRole('textbox', { name: '原因' }).fill('本月台账');
      await button('确认导入').click();
      await page.getByText(/已导入 /).waitFor();
    }
    async function expectClosed(): Promise<void> {
      await page.getByText('未回答，已关闭').waitFor();
      expect(await page.getByText(/待回答|尚未导入/).count()).to.equal(0);
    }
    const takeRemark = () => page.getByRole('radiogroup', { name: /QH102/ }).locator('[value=take]').click();

    await visit.open('/imports/new');
    await chooseFile(ledger({ 户主姓名: '孟庆山' }, ''));
    await page.getByText('1 项待回答').waitFor();
    const replaced = (await page.getByRole('link', { name: '台账.csv' }).getAttribute('href'))!;
    await upload(ledger({}, '院门朝东'));
    await takeRemark();
    await page.getByRole('radio', { name: /关闭先前的问题/ }).click();
    await applyAnswers(page);
    await confirm();
    await page.goto(replaced);
    await page.getByText('此预览已被后来的导入取代').waitFor();
    await page.getByRole('link', { name: /尚未导入/ }).waitFor({ state: 'detached' });
    await expectClosed();

    await upload(ledger({ 户主姓名: '韩玉兰' }, '院门朝西'));
    await takeRemark();
    await applyAnswers(page);
    await region('将要保存的变动').getByText('有更改（涉及隐私，不显示）').waitFor();
    await confirm();
    await page.getByText('1 项待回答').waitFor();
    await button('放弃待确认的行').click();
    await page.getByRole('dialog').getByLabel('原因').fill('文件有误');
    await page.getByRole('dialog').getByRole('button', { name: '放弃待确认的行' }).click();
    await expectClosed();
  });
});
