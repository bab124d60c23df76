/** A company with `rooftally start` follows Today and the manual, loses its machine, and goes on with a file and a key. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { partnerClient } from '../../src/cli/client/choose-client.ts';
import { addFolderSecretKey, secretKeyFile, withFolderSecretKey } from '../../src/cli/data-folder.ts';
import { withStore } from '../../src/cli/database.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { findAccessibilityProblems } from '../support/browser/accessibility.ts';
import { settle, signIn } from '../support/browser/console-world.ts';
import { closeContexts, getBrowser } from '../support/browser/shared-browser.ts';
import { getBlock } from '../support/checks/pages.ts';
import { runShell, writeProgram } from '../support/servers/shell.ts';
import { ADMIN_TOKEN, askControl, askControlOrThrow, until } from '../support/system/rooftally.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
} from '../support/system/started-rooftally.ts';
import { fileIn, runExpecting } from './commands.ts';

const MANUAL = 'docs/operations/backup.md';

describe('backups: a bad day', function () {
  this.timeout(3 * START_DEADLINE_MS);
  let parent: string;
  let dataFolder: string;
  let started: StartedRooftally;
  const start = () => startAsCompany({ dataFolder, environment: { ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN } });
  const readStatus = () => askControlOrThrow(started.url, 'GET', '/backup-status');
  const shell = (script: string) =>
    runShell(script, {
      cwd: parent,
      programs: join(parent, 'bin'),
      environment: { DATABASE_URL: '', REDIS_URL: '' },
    });

  before(async () => {
    parent = mkdtempSync(join(tmpdir(), 'rooftally-bad-day-'));
    dataFolder = join(parent, '公司 data');
    writeProgram(
      join(parent, 'bin'),
      'npx',
      `shift\nexec node "${PROJECT_FOLDER}/bin/rooftally.mjs" "$@" --data "${dataFolder}"`,
    );
    started = await start();
  });
  after(async () => {
    await closeContexts();
    await started?.stop();
    rmSync(parent, { recursive: true });
  });

  it('BAK-6 BAK-7 Today shows an admin the backup, and asks to save each new key until that is confirmed', async () => {
    const clerkId = await withStore({ ...started, databaseTls: null }, async (store) => {
      await addUser(store, 'the admin', ['admin']);
      return addUser(store, 'the clerk', ['clerk']);
    });
    const asClerk = await fetch(`${started.url}/admin/api/v1/backup-status`, {
      headers: signedInAs(ADMIN_TOKEN, clerkId),
    });
    expect(await asClerk.json()).to.deep.equal({ backups: null, unsavedKey: null });
    const { backups, unsavedKey } = await until('the first backup', START_DEADLINE_MS, async () => {
      const status = await readStatus();
      return (status.backups!.latest ?? status.backups!.failure) === null ? null : status;
    });
    expect(backups).to.include({ folder: join(dataFolder, 'backups'), kept: 14, failure: null });

    const page = await (await (await getBrowser()).newContext({ locale: 'zh-CN' })).newPage();
    page.setDefaultTimeout(START_DEADLINE_MS);
    await page.goto(started.url);
    await signIn(page, 'the admin');
    await page.getByText(secretKeyFile(dataFolder)).waitFor({ state: 'attached' });
    expect(await page.getByText(secretKeyFile(dataFolder)).isVisible()).to.equal(false);
    for (const notice of ['不到 1 小时前', '请将加密密钥另存一份']) await page.getByText(notice).click();
    for (const text of ['同一块磁盘', secretKeyFile(dataFolder)]) await page.getByText(text).waitFor();
    await settle(page);
    expect(await findAccessibilityProblems(page)).to.deep.equal([]);
    await page.getByRole('button', { name: '我已另存密钥' }).click();
    await page.getByRole('dialog').getByRole('button', { name: '我已另存密钥' }).click();
    await page.getByText(secretKeyFile(dataFolder)).waitFor({ state: 'detached' });
    await page.close();

    const name = addFolderSecretKey(dataFolder);
    const late = await askControl(started.url, 'POST', '/backup-status/saved-key', { keyId: unsavedKey!.id });
    expect(late.status).to.equal(409);
    expect((await readStatus()).unsavedKey).to.include({ name });
  });

  it('BAK-1 BAK-3 HLD-2 the file and the key replace data that does not open, and payments are held', async () => {
    await askControlOrThrow(started.url, 'POST', '/partners', {
      partnerOrgId: '7',
      orgCode: 'SUN',
      name: 'Sun',
    });
    const credential = await askControlOrThrow(started.url, 'POST', '/partners/7/credentials', {
      signing: 'REQUIRED',
    });
    const sign = join(parent, 'credential.json');
    writeFileSync(sign, JSON.stringify(credential));
    const file = join(parent, 'rooftally-….sql.gz');
    cpSync(fileIn(await shell(getBlock(MANUAL, 'rooftally backup'))), file);
    cpSync(secretKeyFile(dataFolder), secretKeyFile(parent));
    const restore = ['restore', file, '--data', dataFolder];
    expect(await runExpecting(1, restore)).to.contain('Stop it before a restore');
    await started.stop();

    rmSync(dataFolder, { recursive: true });
    mkdirSync(join(dataFolder, 'mysql/data/rooftally'), { recursive: true });
    const otherKey = withFolderSecretKey(dataFolder, undefined);
    expect(await runExpecting(1, restore)).to.contain('needs the key "folder-');
    const output = await shell(getBlock(MANUAL, 'rooftally restore'));
    const aside = /kept in (.*)/.exec(output)![1]!;
    expect(readdirSync(join(aside, 'mysql/data'))).to.deep.equal(['rooftally']);
    expect(readFileSync(secretKeyFile(aside), 'utf8')).to.contain(otherKey);

    started = await start();
    expect(await partnerClient({ url: started.url, sign }).get('/api/v1/pushes')).to.deep.include({
      items: [],
    });
    expect((await askControlOrThrow(started.url, 'GET', '/payment-hold')).hold).to.include({
      cause: 'RESTORE',
    });
  });
});
