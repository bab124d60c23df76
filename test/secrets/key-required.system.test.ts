/** A process without a key, and the command that makes one. */

import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { readConfig, readKeyTexts } from '../../config/config.ts';
import { loadExampleCommand } from '../../examples/demo/load-example-command.ts';
import { listKeySamples, listMissingKeys } from '../../src/actions/secrets/key-samples.ts';
import { doctorCommand } from '../../src/cli/commands/doctor.ts';
import { makeKeyCommand } from '../../src/cli/commands/make-key.ts';
import { rotateKeyCommand } from '../../src/cli/commands/rotate-key.ts';
import { withStore } from '../../src/cli/database.ts';
import { startRooftally } from '../../src/main.ts';
import { listTables } from '../../src/store/backups/whole-database.ts';
import { hasBusinessData } from '../../src/store/installation/business-data.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { createDatabase, onServer } from '../support/database/kept-databases.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { runCommand } from '../support/system/commands.ts';
import { ADMIN_TOKEN, askControlOrThrow } from '../support/system/rooftally.ts';
import { serve, spawnRooftally, untilStarted } from '../support/system/served.ts';

describe('secrets: a key is required', () => {
  let database: TestStore;
  let folder: string;
  const keyless = () => ({
    DATABASE_URL: database.databaseUrl,
    REDIS_URL: getStack().redisUrl,
    ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
    ROOFTALLY_PORT: '0',
    ROOFTALLY_DRAIN_MS: '0',
    ROOFTALLY_LOG_LEVEL: 'silent',
  });

  before(async () => {
    database = await openTestStore();
    folder = mkdtempSync(join(tmpdir(), 'rooftally-keys-'));
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await database.drop();
  });

  it('SEC-12 serve, and start with a given database, refuse before they migrate, and name the command that makes a key', async () => {
    const name = await onServer(getStack().databaseUrl, createDatabase);
    const databaseUrl = Object.assign(new URL(database.databaseUrl), { pathname: `/${name}` }).href;
    const settings = { ...keyless(), DATABASE_URL: databaseUrl };
    try {
      for (const served of [serve(settings), spawnRooftally(['start', '--data', folder], settings)]) {
        expect(await served.exited, served.output()).to.equal(1);
        expect(served.output()).to.contain('ROOFTALLY_SECRET_KEYS').and.contain('rooftally make-key');
      }
      expect(await withStore({ databaseUrl, databaseTls: null }, listTables)).to.deep.equal([]);
    } finally {
      await onServer(getStack().databaseUrl, (server) => server.query(`DROP DATABASE ${name}`));
    }
  });

  it('SEC-12 doctor and rotate-key give the same advice', async () => {
    const { lines, exitCode } = await runCommand(doctorCommand(), '', keyless());
    expect(exitCode).to.equal(1);
    expect(lines.join('\n')).to.match(/^WRONG keys: .*rooftally make-key/m);
    const refusal = await runCommand(rotateKeyCommand(), '', keyless()).catch((error) => error);
    expect(refusal).to.have.property('code', 'NO_SECRET_KEY');
  });

  it('SEC-12 load-example needs a key too, and encrypts its files with it', async () => {
    const own = await openTestStore();
    try {
      const settings = { ...keyless(), DATABASE_URL: own.databaseUrl };
      const refusal = await runCommand(loadExampleCommand(), '', settings).catch((error) => error);
      expect(refusal).to.have.property('code', 'NO_SECRET_KEY');
      expect(await hasBusinessData(own.store)).to.equal(false);
      await runCommand(loadExampleCommand(), '', { ...settings, ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING });
      expect(listMissingKeys(await listKeySamples(own.store), [])).to.deep.equal(['test']);
    } finally {
      await own.drop();
    }
  });

  it('SEC-12 make-key prints only a key, with a new name each time, and a process starts with it', async () => {
    const [key, ...rest] = (await runCommand(makeKeyCommand())).lines;
    const [other] = (await runCommand(makeKeyCommand())).lines;
    expect(rest).to.deep.equal([]);
    expect(key!.split(':')[0]).not.to.equal(other!.split(':')[0]);
    const config = readConfig({ ...keyless(), ROOFTALLY_SECRET_KEYS: key });
    const running = await startRooftally({ config, roles: ['api'] });
    expect((await fetch(`${running.address}/readyz`).finally(running.stop)).status).to.equal(200);
  });

  it('SEC-12 make-key writes a file once, for its owner only; its key follows those of the variable', async () => {
    const file = join(folder, 'secret-key');
    const { lines } = await runCommand(makeKeyCommand(), `--file ${file}`);
    const key = readFileSync(file, 'utf8').trim();
    expect(lines.join()).to.contain(file).and.not.contain(key);
    expect(statSync(file).mode & 0o777).to.equal(0o600);
    await runCommand(makeKeyCommand(), `--file ${file}`);
    expect(readKeyTexts({ ROOFTALLY_SECRET_KEYS_FILE: file })).to.deep.equal([key]);
    const both = { ...keyless(), ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING, ROOFTALLY_SECRET_KEYS_FILE: file };
    expect(readConfig(both).signing.secretKeys.map(({ name }) => name)).to.deep.equal([
      'test',
      key.split(':')[0],
    ]);
    expect((await runCommand(rotateKeyCommand(), '', both)).lines.at(-1)).to.contain(file);
  });

  it('SEC-12 BAK-7 serve starts with the key of a file, as in Compose, and Today asks until it is saved', async () => {
    const file = join(folder, 'of-compose');
    await runCommand(makeKeyCommand(), `--file ${file}`);
    const settings = {
      ROOFTALLY_SECRET_KEYS_FILE: file,
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_LOG_LEVEL: 'info',
    };
    const served = serve({ ...keyless(), ...settings }, 'api');
    try {
      const url = await untilStarted(served);
      const { backups, unsavedKey } = await askControlOrThrow(url, 'GET', '/backup-status');
      expect([backups, unsavedKey?.file]).to.deep.equal([null, file]);
      const saved = await askControlOrThrow(url, 'POST', '/backup-status/saved-key', {
        keyId: unsavedKey!.id,
      });
      expect(saved.unsavedKey).to.equal(null);
    } finally {
      served.child.kill();
      await served.exited;
    }
  });

  it('SEC-12 a file of keys that is missing or has another text is refused, and its text is not shown', () => {
    const file = join(folder, 'wrong');
    const read = () => readConfig({ ...keyless(), ROOFTALLY_SECRET_KEYS_FILE: file });
    expect(read).to.throw(/ROOFTALLY_SECRET_KEYS_FILE: .*cannot be read \(ENOENT\)/);
    writeFileSync(file, 'a:half-a-secret\n');
    expect(read)
      .to.throw(/has a line that is no key/)
      .with.property('message')
      .not.contain('half-a-secret');
  });
});
