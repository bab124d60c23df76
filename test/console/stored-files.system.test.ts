/** An uploaded file with ID numbers in the console: what a viewer sees, and how an admin removes it. */
import { expect } from 'chai';
import { importAtOnce } from '../../src/actions/imports/import-at-once.ts';
import { KINDS } from '../../src/actions/imports/kinds.ts';
import { type ConsoleWorld, startConsoleWorld } from '../support/browser/console-world.ts';
import { unfold } from '../support/browser/unfold.ts';

/** The first start on a machine may have to download a browser. */
const START_TIMEOUT_MS = 10 * 60_000;
const ID = '371425196503125678';

describe('console: stored files', () => {
  let world: ConsoleWorld;

  before(async function () {
    this.timeout(START_TIMEOUT_MS);
    world = await startConsoleWorld({ withPushes: false });
  });
  after(() => world.stop());

  it('SEC-3 SEC-4 a viewer is offered a masked copy, and an admin removes the file', async () => {
    const content = [Buffer.from(`站号,身份证号,生效月份\nID-1,${ID},\nID-2,${ID},去年\n`)];
    const importer = { name: '林会计' };
    const upload = {
      kind: KINDS.stations,
      partner: null,
      order: null,
      fileName: '电站.csv',
      content,
      importer,
    };
    const path = `/imports/${await importAtOnce(world.system.store, upload, null)}`;

    const viewer = await world.visit({ locale: 'zh-CN', roles: [] });
    await viewer.open(path);
    await viewer.page.getByRole('link', { name: '下载脱敏副本' }).waitFor();
    await unfold(viewer.page, '各列的含义');
    expect(await viewer.page.locator('main').textContent())
      .to.contain('****5678')
      .and.not.to.contain(ID);
    expect(await viewer.page.getByRole('button', { name: '删除文件' }).count()).to.equal(0);

    const { page, open, browserErrors } = await world.visit({ locale: 'zh-CN' });
    await open(path);
    await page.getByRole('button', { name: '删除文件' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('textbox').fill('含身份证号');
    await dialog.getByRole('button', { name: '删除文件' }).click();
    await page.getByText('删除此文件。').waitFor();
    expect(await page.getByRole('link', { name: /下载原文件|被拒绝的行/ }).count()).to.equal(0);
    expect(browserErrors).to.deep.equal([]);
  });
});
