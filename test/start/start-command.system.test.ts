/** `rooftally start` as a company uses it: a first start without any setting, then a second one on the same data. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  cpSync,
  globSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { partnerClient } from '../../src/cli/client/choose-client.ts';
import { statusCommand } from '../../src/cli/commands/status.ts';
import { verifyCommand } from '../../src/cli/commands/verify.ts';
import { findStartState } from '../../src/cli/data-folder.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { isAlive } from '../../src/stack/process-table.ts';
import { PASSWORD, sendFirstAccountForm } from '../support/api/users.ts';
import { openTestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN, askControlOrThrow } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, spawnRooftally, watchProcess } from '../support/system/served.ts';
import {
  START_DEADLINE_MS,
  type StartedRooftally,
  startAsCompany,
  untilWelcome,
} from '../support/system/started-rooftally.ts';

describe('rooftally start', function () {
  this.timeout(START_DEADLINE_MS);
  let parent: string;
  let started: StartedRooftally | undefined;
  before(() => {
    parent = mkdtempSync(join(tmpdir(), 'rooftally-start-'));
  });
  afterEach(() => started?.stop());
  after(() => rmSync(parent, { recursive: true, force: true }));

  /** Runs a command to its end. */
  async function run(
    args: readonly string[],
    environment: Readonly<Record<string, string>> = {},
    input = '',
  ) {
    const served = spawnRooftally(args, environment, input);
    return { code: await served.exited, text: served.output() };
  }

  function serverPids(folder: string): number[] {
    const files = globSync('*/{mysql,redis}.pid', { cwd: folder }).toSorted();
    return files.map((file) => Number(readFileSync(join(folder, file), 'utf8')));
  }

  it('RUN-11 runs without any setting, stops cleanly, and has its data at the next start', async () => {
    const dataFolder = join(parent, '公司 data');
    started = await startAsCompany({ dataFolder });
    const { url } = started;
    expect(started.output()).to.contain(`running at ${url}`).and.contain(`data: ${dataFolder}`);
    expect(statSync(dataFolder).mode & 0o077, 'rights of others').to.equal(0);

    const created = await sendFirstAccountForm(started.firstAccountLink!, { name: 'Li', password: PASSWORD });
    const cookie = created.headers.getSetCookie()[0]!.split(';')[0]!;
    const headers = { cookie, origin: url, 'content-type': 'application/json' };
    expect(await (await fetch(`${url}/console/`, { headers })).text()).to.contain('/console/assets/');
    const post = (path: string, body: object) =>
      fetch(`${url}/admin/api/v1${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
    await post('/partners', { partnerOrgId: '7', orgCode: 'SUN', name: 'Sun' });
    const credential = await post('/partners/7/credentials', { signing: 'REQUIRED' });
    expect(credential.status, 'a key with a signing secret').to.equal(201);
    const credentialFile = join(parent, 'credential.json');
    writeFileSync(credentialFile, await credential.text());

    const second = await run(['start', '--data', dataFolder]);
    expect(second.code).to.equal(1);
    expect(second.text).to.match(
      /^rooftally: Rooftally is already running at http\S+ with the data in .*\.\n$/,
    );
    const reset = await run(['users', 'password', 'Li', '--data', dataFolder], {}, 'a new password\n');
    expect(reset).to.deep.equal({ code: 0, text: 'Li has a new password\n' });
    expect((await run(['status', '--data', dataFolder])).text).to.contain('Set ROOFTALLY_ADMIN_TOKEN');

    const pids = serverPids(dataFolder);
    expect(pids).to.have.length(2);
    expect(await started.stop()).to.equal(0);
    expect(pids.filter(isAlive)).to.deep.equal([]);
    expect(started.output()).to.contain('has stopped').and.not.to.contain('{"');

    const environment = {
      LANG: 'zh_CN.UTF-8',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_SECRET_KEYS: `own:${randomBytes(32).toString('base64')}`,
    };
    started = await startAsCompany({ dataFolder, environment });
    expect(started.firstAccountLink).to.equal(null);
    expect((await askControlOrThrow(started.url, 'GET', '/payment-hold')).hold, 'a restart').to.equal(null);
    expect(started.output()).to.contain('请在浏览器中打开该地址并登录');
    expect(started.output()).to.match(/正在启动 (MySQL|MariaDB) \d/);
    const body = new URLSearchParams({ name: 'Li', password: 'a new password' });
    const signedIn = await fetch(`${started.url}/admin/login`, { method: 'POST', redirect: 'manual', body });
    expect(signedIn.status).to.equal(303);
    // The signing secret was encrypted with the folder's key, before ROOFTALLY_SECRET_KEYS was set.
    const partner = partnerClient({ url: started.url, sign: credentialFile });
    expect(await partner.get('/api/v1/pushes')).to.deep.include({ items: [] });

    process.kill(serverPids(dataFolder).at(-1)!, 'SIGKILL');
    expect(await started.exited).to.equal(1);
    expect(started.output()).to.contain('Redis 意外退出');
  });

  it('RUN-11 a new installation of a clone is outside the clone, and every command finds it', async () => {
    const [clone, home] = [join(parent, 'clone'), join(parent, 'home')];
    for (const part of ['actors', 'config', 'queues', 'src', 'package.json'])
      cpSync(join(PROJECT_FOLDER, part), join(clone, part), { recursive: true });
    for (const part of ['node_modules', '.stack']) symlinkSync(join(PROJECT_FOLDER, part), join(clone, part));
    const entries = readdirSync(clone);
    const env = {
      ...BARE_ENVIRONMENT,
      XDG_DATA_HOME: home,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
    };
    const inClone = (...args: string[]) =>
      watchProcess(spawn(process.execPath, [join(clone, 'src/cli/main.ts'), ...args], { cwd: parent, env }));
    const outputOf = async (...args: string[]) => {
      const command = inClone(...args);
      expect(await command.exited, command.output()).to.equal(0);
      return command.output();
    };
    const served = inClone('start');
    let folder: string;
    try {
      await untilWelcome(served);
      folder = /data: (.+)/.exec(served.output())![1]!;
      expect(dirname(folder)).to.equal(join(home, 'rooftally'));
      expect(readdirSync(folder)).to.include('secret-key');
      expect(await outputOf('status')).to.contain(findStartState(folder)!.url);
      await outputOf('users', 'list');
      expect(await outputOf('rotate-key', '--new-key')).to.contain(folder);
    } finally {
      served.child.kill('SIGINT');
      await served.exited;
    }
    const backup = /The backup is in (.+)/.exec(await outputOf('backup'))![1]!;
    expect(dirname(backup)).to.equal(join(folder, 'backups'));
    expect(readdirSync(clone), 'what "git clean" could delete').to.deep.equal(entries);
  });

  it('RUN-11 uses DATABASE_URL and REDIS_URL, and other commands find it', async () => {
    const testStore = await openTestStore();
    try {
      started = await startAsCompany({
        environment: {
          DATABASE_URL: testStore.databaseUrl,
          REDIS_URL: getStack().redisUrl,
          ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
          ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
          ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
        },
      });
      expect(started.databaseUrl).to.equal(testStore.databaseUrl);
      expect(serverPids(started.dataFolder)).to.deep.equal([]);
      const data = `--data ${started.dataFolder}`;
      expect((await runCommand(statusCommand(), data)).lines[0]).to.equal(`${started.url} is ready`);
      expect((await runCommand(verifyCommand(), data)).lines.at(-1)).to.match(/^VERIFIED/);
    } finally {
      await started?.stop();
      await testStore.drop();
    }
  });

  it('RUN-11 a port in use is refused in one sentence, before a server is started', async () => {
    const other = createServer().listen(0, '127.0.0.1');
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    const refused = await run(['start', '--data', join(parent, 'unused')], { ROOFTALLY_PORT: String(port) });
    other.close();
    expect(refused).to.deep.equal({
      code: 1,
      text: `rooftally: Port ${port} is in use; stop the program that uses it, or choose another port with ROOFTALLY_PORT.\n`,
    });
  });
});
