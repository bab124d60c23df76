/** The questions and notices on the page of an import, and the warning in the form of a new station. */
import { expect } from 'chai';
import { checkAtOnce, importAtOnce } from '../../src/actions/imports/import-at-once.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { receiveImport } from '../../src/actions/imports/receive-import.ts';
import { requestCheck } from '../../src/actions/imports/request-import.ts';
import type { ImportKindName } from '../../src/domain/imports/import.ts';
import { sql } from '../../src/store/statement.ts';
import { applyAnswers } from '../support/browser/apply-answers.ts';
import { type ConsoleWorld, startConsoleWorld } from '../support/browser/console-world.ts';
import { Imports } from '../support/database/tables.ts';
import { askControlOrThrow } from '../support/system/rooftally.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;

const uploadOf = (rows: string) => ({
  kind: KINDS.stations,
  partner: null,
  order: null,
  fileName: '电站.csv',
  content: [Buffer.from(`站号,户主姓名\n${rows}\n`)],
  importer: { name: '林会计' },
});

const PARTNER_ID = '7801';

const fileOf = (kind: ImportKindName, text: string) => ({
  ...uploadOf(''),
  kind: KINDS[kind],
  partner: PARTNER_ID,
  fileName: '白杨.csv',
  content: [Buffer.from(text)],
});

describe('console: questions of an import', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    await importAtOnce(world.system.store, uploadOf('000731,孟庆山'), null);
    const partner = {
      partnerOrgId: PARTNER_ID,
      orgCode: 'BAIYANG',
      name: '白杨能源',
      paymentFlow: 'ENABLED',
    };
    await askControlOrThrow(world.system.url, 'POST', '/partners', partner);
    const roofs =
      '站号,户主姓名,项目公司,合作方站号,生效月份\n000901,杨桂英,白杨光伏,BY-1,2025-01\n000902,程文斌,白杨光伏,BY-2,2025-01';
    await importAtOnce(world.system.store, fileOf('stations', roofs), '新合作方');
  });
  after(() => world.stop());

  for (const [locale, same, skip, leftOut, unanswered] of [
    ['zh-CN', '是同一电站', '不导入这些行', '此行不导入', '拒绝0待回答1'],
    [
      'en-GB',
      'The same station',
      'Leave these rows out',
      'The row is left out',
      'Refused by Rooftally0Not answered1',
    ],
  ] as const)
    it(`IMP-7 a person answers a question, and changes the answer (${locale})`, async () => {
      const importId = await checkAtOnce(world.system.store, uploadOf('731,孟庆山\n000732,韩玉兰'));
      const { page, open, browserErrors } = await world.visit({ locale });
      // Without a filter, the rows are folded once the file has a stored station.
      await open(`/imports/${importId}?outcome=ALL`);
      await page.getByText('“000731”').waitFor();
      await page.locator('dl.figures', { hasText: unanswered }).waitFor();
      await open('/imports');
      const cells = page
        .locator('tr', { has: page.locator(`a[href$="/imports/${importId}"]`) })
        .locator('td');
      await cells.getByText(/^1 (行待回答|row not answered)$/).waitFor();
      expect(await cells.nth(-2).textContent()).to.equal('0');
      await open(`/imports/${importId}?outcome=ALL`);
      await page.getByRole('radio', { name: skip }).click();
      await applyAnswers(page);
      await page.getByText(leftOut).waitFor();
      await page.getByRole('radio', { name: same }).click();
      await applyAnswers(page);
      await page.getByRole('cell', { name: '000731', exact: true }).waitFor();
      expect(await page.getByRole('radio', { name: same }).isChecked()).to.equal(true);
      expect(browserErrors).to.deep.equal([]);
    });

  it('CON-74 USR-8 a typed company is created without a click, and the audit log shows the year', async () => {
    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open('/households');
    await page.getByRole('button', { name: '新建电站' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox').first().fill('000990');
    const company = dialog.getByRole('combobox', { name: '项目公司' });
    await company.fill('白杨');
    await dialog.getByRole('textbox').first().click();
    await dialog.getByText('“白杨”尚未选定').waitFor();
    expect(await dialog.getByRole('button', { name: '新建电站' }).isDisabled()).to.equal(true);
    await company.fill('青禾光伏');
    await dialog.getByRole('textbox').first().click();
    await dialog.getByRole('button', { name: '新建电站' }).click();
    await dialog.waitFor({ state: 'hidden' });
    const { items } = await askControlOrThrow(world.system.url, 'GET', '/project-companies?search=青禾');
    expect(items.map((one) => one.projectCompanyName)).to.deep.equal(['青禾光伏']);

    await open('/audit');
    await page
      .getByRole('cell', { name: /^\d{4}-\d\d-\d\d \d\d:/ })
      .first()
      .waitFor();
    await page.getByLabel('付款单号或付款参考号').fill('RIPO-99');
    await page.keyboard.press('Enter');
    await page.getByText('没有符合条件的操作').waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-35 several answers cost one check, and the preview without them cannot be confirmed', async () => {
    const upload = uploadOf('731,孟庆山\n000741,韩玉兰\n请填写站号,示例');
    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(`/imports/${await checkAtOnce(world.system.store, upload)}`);
    const checks: unknown[] = [];
    page.on('request', (request) => request.url().endsWith('/checks') && checks.push(request.postDataJSON()));
    const confirm = page.getByRole('button', { name: '确认导入' });
    await confirm.and(page.locator(':enabled')).waitFor();
    await page.getByRole('radio', { name: '是同一电站' }).click();
    await page.getByRole('radio', { name: '是说明或标题' }).click();
    await page.reload();
    await page.getByText('有 2 个回答尚未计入预览').waitFor();
    expect(await page.getByRole('radio', { name: '是同一电站' }).isChecked()).to.equal(true);
    expect(await confirm.isDisabled()).to.equal(true);
    expect(checks).to.have.length(0);
    await applyAnswers(page);
    await confirm.and(page.locator(':enabled')).waitFor();
    expect(await page.getByText('待回答').count()).to.equal(0);
    expect(checks).to.have.length(1);
    expect(browserErrors).to.deep.equal([]);
  });

  it('FIL-14 IMP-15 a person assigns a file without headings, and says what the bank’s word means', async () => {
    const content = [
      Buffer.from('001|6217009900012300105|286.30|已办结\n002|6221889900012300201|73.55|已办结\n'),
    ];
    const importId = await receiveImport(world.system.store, {
      ...uploadOf(''),
      kind: KINDS.results,
      content,
    });
    await requestCheck(world.system.store, importId);
    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(`/imports/${importId}`);
    await page.getByText('请指定各列的含义').waitFor();
    await page.getByRole('combobox', { name: '(D)' }).fill('付款结果');
    await page.keyboard.press('Enter');
    await page.getByRole('radio', { name: '还没有最终结果' }).click();
    await applyAnswers(page);
    await page.getByText('不是最终结果').first().waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-25 a hint and a station with an odd number get their own answers', async () => {
    const upload = uploadOf('000801,韩玉兰\n000802,韩玉梅\n齐河编号001,孟庆林\n请填写站号,示例');
    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(`/imports/${await checkAtOnce(world.system.store, upload)}`);
    const choice = (group: string, name: string) =>
      page.getByRole('radiogroup', { name: `站号 ${group}` }).getByRole('radio', { name });
    await choice('齐河编号001', '照常导入').click();
    await choice('请填写站号', '是说明或标题').click();
    await page.getByRole('button', { name: '应用回答' }).click();
    await page.getByText('确认后将导入 3 行').waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-36 the preview of an earlier release is checked again before it can be confirmed', async () => {
    const { store } = world.system;
    const importId = await checkAtOnce(store, uploadOf('000811,韩玉兰'));
    await store.change(
      sql`UPDATE ${Imports} SET ${Imports.layout} = JSON_REMOVE(${Imports.layout}, '$.checkVersion')
           WHERE ${Imports.id} = ${importId}`,
    );
    const { page, open, browserErrors } = await world.visit({ locale: 'en-GB' });
    await open(`/imports/${importId}`);
    const notice = page.getByRole('alert').filter({ hasText: 'An earlier release' });
    const confirm = page.getByRole('button', { name: 'Confirm import' });
    await notice.waitFor();
    expect(await confirm.count()).to.equal(0);
    await notice.getByRole('button', { name: 'Check again' }).click();
    await page.getByRole('textbox', { name: 'Reason' }).fill('New roofs');
    await confirm.click();
    await page.getByText('Imported 1 row').waitFor();
    expect(await notice.count()).to.equal(0);
    expect(browserErrors).to.deep.equal([]);
  });

  it('AMT-9 a person confirms that the rent is paid instead of the proposal', async () => {
    const upload = fileOf('bills', '合作方站号,账期,租金,拟付租金\nBY-1,2025-09,100,80');
    const { page, open, browserErrors } = await world.visit({ locale: 'en-GB' });
    await open(`/imports/${await checkAtOnce(world.system.store, upload)}`);
    const answer = page.getByRole('radio', { name: 'pay their rent' });
    await page.getByRole('button', { name: 'Do not import' }).waitFor();
    expect(await page.getByRole('button', { name: 'Confirm import' }).count()).to.equal(0);
    await answer.click();
    await applyAnswers(page);
    await page.getByText('Confirm to import 1 row with ¥100.00').waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-33 an unanswered bill waits in the inbox, until it is imported or declined', async () => {
    const { page, open, browserErrors } = await world.visit({ locale: 'en-GB' });
    const button = (name: string) => page.getByRole('button', { name });
    const openWaiting = async (month: string) => {
      const file = `合作方站号,户主姓名,账期,租金\nBY-1,杨桂英,${month},100\nBY-2,钱伟,${month},100`;
      await importAtOnce(world.system.store, fileOf('bills', file), null);
      await open('/today');
      await page.getByRole('link', { name: '1 row of an imported file waiting for an answer' }).click();
      await page.getByText('Not imported yet: 1 row waiting for an answer.').waitFor();
    };
    await openWaiting('2025-10');
    await button('Decline the waiting rows').click();
    const dialog = page.getByRole('dialog');
    await dialog.getByText('are not imported, and leave the inbox').waitFor();
    await dialog.getByRole('textbox').fill('The bill is for another roof');
    await dialog.getByRole('button', { name: 'Decline the waiting rows' }).click();
    await button('Answer now').waitFor({ state: 'hidden' });

    await openWaiting('2025-11');
    await button('Answer now').click();
    await page.getByText('Only the rows that an earlier import left unanswered').waitFor();
    await page.getByRole('radio', { name: 'The stations are right' }).click();
    await applyAnswers(page);
    await button('Confirm import').click();
    await page.getByText('Imported 1 row').waitFor();
    await open('/today');
    expect(await page.getByText('waiting for an answer').count()).to.equal(0);
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-48 a file of mappings that differs from the books is reviewed like a ledger', async () => {
    const upload = fileOf(
      'mappings',
      '站号,项目公司,合作方站号,生效月份\n000901,白杨光伏,BY-1,2025-03\n000731,白杨光伏,BY-3,2025-01',
    );
    const { page, open, browserErrors } = await world.visit({ locale: 'en-GB' });
    await open(`/imports/${await checkAtOnce(world.system.store, upload)}`);
    await page.locator('dl.figures', { hasText: 'Refused by Rooftally0Not answered1' }).waitFor();
    await page.locator('.confirm-bar', { hasText: '1 row to save' }).waitFor();
    await page.getByRole('radiogroup', { name: '000901' }).getByRole('radio').first().click();
    await page.getByRole('button', { name: 'Apply answers' }).click();
    await page.locator('.confirm-bar', { hasText: '2 rows to save' }).waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-11 the form warns of a similar number before the station is created', async () => {
    const { page, open } = await world.visit({ locale: 'zh-CN' });
    await open('/households');
    await page.getByRole('button', { name: '新建电站' }).click();
    await page.getByRole('dialog').getByRole('textbox').first().fill('731');
    await page.getByText('已有电站 000731').waitFor();
  });
});
