/** A question in the preview of an import, and the warning in the form of a new station. */
import { expect } from 'chai';
import { checkAtOnce, importAtOnce } from '../../src/actions/imports/import-at-once.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { receiveImport } from '../../src/actions/imports/receive-import.ts';
import { requestCheck, startImport } from '../../src/actions/imports/request-import.ts';
import { type ConsoleWorld, startConsoleWorld } from '../support/browser/console-world.ts';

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

describe('console: questions of an import', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
    await importAtOnce(world.system.store, uploadOf('000731,孟庆山'), null);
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
      await open(`/imports/${importId}`);
      await page.getByText('“000731”').waitFor();
      await page.locator('dl.figures', { hasText: unanswered }).waitFor();
      await page.getByRole('radio', { name: skip }).click();
      await page.getByText(leftOut).waitFor();
      await page.getByRole('radio', { name: same }).click();
      await page.getByRole('cell', { name: '000731', exact: true }).waitFor();
      expect(await page.getByRole('radio', { name: same }).isChecked()).to.equal(true);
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
    await page.getByText('不是最终结果').first().waitFor();
    expect(browserErrors).to.deep.equal([]);
  });

  it('IMP-28 the page of a started import warns of a row that was taken despite a doubt', async () => {
    const { store } = world.system;
    const upload = uploadOf('000801,韩玉兰\n齐河编号001,孟庆林');
    const importId = await checkAtOnce(store, upload);
    await startImport(store, { importId, importer: upload.importer, reason: null });
    const { page, open } = await world.visit({ locale: 'zh-CN' });
    await open(`/imports/${importId}`);
    await page.getByRole('alert').getByText('请检查第 3 行').waitFor();
  });

  it('IMP-11 the form warns of a similar number before the station is created', async () => {
    const { page, open } = await world.visit({ locale: 'zh-CN' });
    await open('/households');
    await page.getByRole('button', { name: '新建电站' }).click();
    await page.getByRole('dialog').getByRole('textbox').first().fill('731');
    await page.getByText('已有电站 000731').waitFor();
  });
});
