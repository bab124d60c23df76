/**
 * Installs the package with npm, from a tarball and from a git URL, and uses it as a company would. Both are made from
 * the last commit. It needs the npm registry and takes minutes, so only the full run has it.
 */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import * as XLSX from '@e965/xlsx';
import { expect } from 'chai';
import { PROJECT_FOLDER, STACK_FOLDER } from '../../src/cli/folders.ts';
import { PASSWORD, sendFirstAccountForm } from '../support/api/users.ts';
import { getBlock } from '../support/checks/pages.ts';
import { openTestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { getStack } from '../support/run/servers.ts';
import { runShell } from '../support/servers/shell.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';
import { START_DEADLINE_MS } from '../support/system/started-rooftally.ts';

const run = promisify(execFile);
const { version } = JSON.parse(readFileSync(join(PROJECT_FOLDER, 'package.json'), 'utf8'));

/** For each way: what `npm install` is given, made in a folder. */
const WAYS: Readonly<Record<string, (folder: string) => Promise<string>>> = {
  // From a fresh clone, which has neither packages nor a built console.
  'a tarball': async (folder) => {
    await run('git', ['clone', '--quiet', PROJECT_FOLDER, 'clone'], { cwd: folder });
    await run('npm', ['pack', '--pack-destination', folder], { cwd: join(folder, 'clone') });
    rmSync(join(folder, 'clone'), { recursive: true });
    return join(folder, `rooftally-${version}.tgz`);
  },
  'a git URL': async () => {
    const { stdout } = await run('git', ['rev-parse', 'HEAD'], { cwd: PROJECT_FOLDER });
    return `git+${pathToFileURL(PROJECT_FOLDER)}#${stdout.trim()}`;
  },
};

for (const [way, makeSource] of FULL_RUN ? Object.entries(WAYS) : [])
  describe(`the package, installed from ${way}`, function () {
    this.timeout(20 * 60_000);
    let parent: string;
    let folder: string;
    let installedFiles: string[];
    const env = { ...BARE_ENVIRONMENT, ROOFTALLY_PORT: '0', ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN };
    const command = () => join(folder, 'node_modules/.bin/rooftally');
    const rooftally = async (...args: string[]) => (await run(command(), args, { cwd: folder, env })).stdout;
    const listInstalled = () => globSync('{*,.*}', { cwd: join(folder, 'node_modules/rooftally') }).sort();

    before(async () => {
      parent = mkdtempSync(join(tmpdir(), 'rooftally-install-'));
      // Version managers install below a hidden folder, such as `.nvm`.
      const hidden = join(parent, '.hidden', '公司 files');
      mkdirSync(hidden, { recursive: true });
      // The tests run the last line themselves, because it does not end.
      const lines = getBlock('docs/operations/install.md', 'npm install', {
        [`/path/to/rooftally-${version}.tgz`]: `--no-audit --allow-git=root --prefer-offline '${await makeSource(parent)}'`,
        'npx rooftally start\n': '',
      });
      await runShell(lines, { cwd: hidden, environment: process.env });
      folder = join(hidden, 'books');
      // Saves the download of the servers.
      mkdirSync(join(folder, '.stack'));
      mkdirSync(join(STACK_FOLDER, 'packages'), { recursive: true });
      symlinkSync(join(STACK_FOLDER, 'packages'), join(folder, '.stack/packages'));
      installedFiles = listInstalled();
    });
    afterEach(() => expect(listInstalled(), 'the files of the package').to.deep.equal(installedFiles));
    after(() => rmSync(parent, { recursive: true }));

    /** Runs a server for the time of `work`, which gets the link to the first account. It must then stop with 0. */
    async function withServer(name: string, settings: object, work: (link: string) => Promise<void>) {
      const child = spawn(command(), [name], { cwd: folder, env: { ...env, ...settings } });
      const closed = once(child, 'close');
      let output = '';
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (chunk) => {
          output += chunk;
        });
      try {
        const link = await until('the first link', START_DEADLINE_MS, async () => {
          if (child.exitCode !== null) throw new Error(`it ended: ${output}`);
          return /http\S+\/first-account\S+/.exec(output)?.[0] ?? null;
        });
        await work(link);
      } finally {
        child.kill('SIGTERM');
        await closed;
      }
      expect(child.exitCode, output).to.equal(0);
    }

    async function expectPages(link: string): Promise<void> {
      const created = await sendFirstAccountForm(link, { name: 'Li', password: PASSWORD });
      const headers = { cookie: created.headers.getSetCookie()[0]!.split(';')[0]! };
      const get = (path: string) => fetch(new URL(path, link), { headers });
      const script = /\/console\/assets\/[^"]+\.js/.exec(await (await get('/console/bills')).text())![0];
      for (const path of [script, '/docs', '/admin/board', '/readyz'])
        expect((await get(path)).status, path).to.equal(200);
    }

    it('RUN-12 it says its version, and has neither tests nor build tools', async () => {
      expect(await rooftally('--version')).to.equal(`${version}\n`);
      expect(installedFiles).to.not.include('test');
      expect(existsSync(join(folder, 'node_modules/vite'))).to.equal(false);
    });

    it('RUN-12 start serves the console and keeps its data in the current folder; import reads CSV and XLS', async () => {
      await withServer('start', {}, async (link) => {
        await expectPages(link);
        // CSV is read in a thread, and XLS in a process of its own.
        for (const [file, station] of [
          ['stations.csv', 'WY-1'],
          ['stations.xls', 'WY-2'],
        ] as const) {
          const sheet = XLSX.utils.aoa_to_sheet([
            ['电站编号', '户主姓名'],
            [station, '甲'],
          ]);
          const bookType = file.endsWith('csv') ? 'csv' : 'xls';
          writeFileSync(
            join(folder, file),
            XLSX.write(XLSX.utils.book_new(sheet), { type: 'buffer', bookType }),
          );
          expect(await rooftally('import', 'stations', file, '--yes')).to.match(/Imported .*: 1 new/);
        }
      });
      expect(globSync('data/*/data/rooftally', { cwd: folder })).to.have.length(1);
    });

    it('RUN-12 serve works with given servers', async () => {
      const testStore = await openTestStore();
      const settings = {
        DATABASE_URL: testStore.databaseUrl,
        REDIS_URL: getStack().redisUrl,
        ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
        ROOFTALLY_REDIS_PREFIX: `test-package-${Date.now()}`,
        ROOFTALLY_DRAIN_MS: '0',
      };
      await withServer('serve', settings, expectPages).finally(() => testStore.drop());
    });

    it('RUN-12 demo --once ends with all results as expected', async () => {
      expect(await rooftally('demo', '--once')).to.contain(
        'Payments and consistency check: all results are as expected',
      );
      expect(existsSync(join(folder, '.stack/demo'))).to.equal(true);
    });
  });
