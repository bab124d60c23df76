/** An operator follows the manual with the company's own MySQL: creates the database, serves, backs up and restores. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { getClients } from '../../src/cli/backups/make-backup.ts';
import { withStore } from '../../src/cli/database.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { getBlock } from '../support/checks/pages.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { runShell, writeProgram } from '../support/servers/shell.ts';
import { push, untilDone } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, type Served, untilStarted, watchProcess } from '../support/system/served.ts';

const BACKUP = 'docs/operations/backup.md';

/** Puts the server's clients into this folder, under the names that the manual uses. */
async function provideClients(folder: string): Promise<void> {
  const { dump, load } = await getClients(getStack().databaseVersion, {
    signal: new AbortController().signal,
  });
  for (const [client, { executable, leadingArgs }] of Object.entries({ mysqldump: dump, mysql: load }))
    writeProgram(folder, client, `exec "${[executable, ...leadingArgs].join('" "')}" "$@"`);
}

describe("the manual's commands for a company's own MySQL", function () {
  this.timeout(300_000);
  /** Replaces `rooftally` as the name of the database and of its user. */
  const name = `manual${randomBytes(6).toString('hex')}`;
  let home: string;
  let databaseUrl: string;
  let served: Served | undefined;

  const shell = (script: string) =>
    runShell(script, {
      cwd: home,
      programs: join(home, 'bin'),
      environment: { HOME: home, DATABASE_URL: databaseUrl },
    });
  const withOwnName = (block: string) => block.replace(/(?<!npx )\brooftally\b/g, name);

  before(async () => {
    home = mkdtempSync(join(tmpdir(), 'rooftally-own-servers-'));
    const server = new URL(getStack().databaseUrl);
    const [user, password] = [server.username, server.password].map(decodeURIComponent);
    const options = `[client]\nprotocol=tcp\nhost=${server.hostname}\nport=${server.port || 3306}\nuser=${user}\npassword="${password}"\n`;
    writeFileSync(join(home, '.my.cnf'), options, { mode: 0o600 });
    databaseUrl = Object.assign(server, {
      username: name,
      password: 'a-password',
      pathname: `/${name}`,
    }).href;
    writeProgram(join(home, 'bin'), 'npx', `shift\nexec node "${PROJECT_FOLDER}/bin/rooftally.mjs" "$@"`);
    await provideClients(join(home, 'bin'));
  });
  after(async () => {
    await stop();
    await shell(`mysql -e 'DROP DATABASE IF EXISTS ${name}; DROP USER IF EXISTS ${name}'`);
    rmSync(home, { recursive: true });
  });

  function serve(): Promise<string> {
    const addresses = { 'mysql://…': `'${databaseUrl}'`, 'redis://…': `'${getStack().redisUrl}'` };
    const line = getBlock('docs/operations/install.md', 'serve --role', {
      ...addresses,
      'KEYS=…': `KEYS=${TEST_KEYS_SETTING}`,
    });
    const env = {
      ...BARE_ENVIRONMENT,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_REDIS_PREFIX: name,
    };
    served = watchProcess(spawn('sh', ['-c', `exec env ${line}`], { cwd: PROJECT_FOLDER, env }));
    return untilStarted(served);
  }

  async function stop(): Promise<void> {
    served?.child.kill();
    await served?.exited;
  }

  it('IDS-1 IDS-2 a dump of a running installation is restored, and the restored database can be renumbered', async () => {
    await shell(`mysql <<'SQL'\n${withOwnName(getBlock('docs/operations/kubernetes.md', 'CREATE USER'))}SQL`);
    let url = await serve();
    const roofs = await withStore({ databaseUrl, databaseTls: null }, (store) =>
      makeRoofs(store, { stations: 2, months: ['2026-09'] }),
    );
    const { key } = roofs.partner;
    const read = (path: string) =>
      fetch(`${url}/api/v1${path}`, { headers: { authorization: `Bearer ${key}` } });
    const readBills = async () => (await read('/bills?month=2026-09')).json();
    const pushMonth = async () => {
      const { pushId } = (await push(url, key, roofs.pushOf())).body;
      expect((await untilDone(url, key, pushId)).state).to.equal('COMPLETE');
      return pushId;
    };
    await pushMonth();
    const bills = await readBills();
    expect(bills).to.have.property('items').with.length(2);

    await shell(withOwnName(getBlock(BACKUP, 'mysqldump')));
    const lostId = await pushMonth();
    await stop();
    await shell(withOwnName(getBlock(BACKUP, 'DROP DATABASE')));
    url = await serve();

    await shell('npx rooftally verify');
    expect(await readBills()).to.deep.equal(bills);
    expect((await read(`/pushes/${lostId}`)).status).to.equal(404);
    expect(BigInt(await pushMonth()) > BigInt(lostId), 'the next id is new').to.equal(true);

    await stop();
    const renumbered = await shell(getBlock(BACKUP, 'renumber', { 'mysql://…': `'${databaseUrl}'` }));
    expect(renumbered).to.contain('is now installation 4');
  });
});
