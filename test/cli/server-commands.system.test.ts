/**
 * `runCommand` runs a command in this process, with only the given environment variables, and returns its printed
 * lines. `renumber` changes the number of the installation, with which its ids begin; each test starts with 0.
 */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { mock } from 'node:test';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { doctorCommand } from '../../src/cli/commands/doctor.ts';
import { migrateCommand } from '../../src/cli/commands/migrate.ts';
import { serveCommand } from '../../src/cli/commands/serve.ts';
import { usersCommand } from '../../src/cli/commands/users.ts';
import { findFreePort, isFree } from '../../src/stack/ports.ts';
import { SqlRunner } from '../../src/store/db.ts';
import { renumberInstallation } from '../../src/store/installation/claim-installation.ts';
import { findInstallation } from '../../src/store/installation/installations.ts';
import { sql } from '../../src/store/statement.ts';
import { RELEASE } from '../../src/telemetry/release.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { createDatabase, onServer } from '../support/database/kept-databases.ts';
import { eventually } from '../support/engine/engine.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { runCommand } from '../support/system/commands.ts';
import { BARE_ENVIRONMENT } from '../support/system/served.ts';

const PROGRAM = join(import.meta.dirname, '../../src/cli/main.ts');

describe('the commands renumber, migrate, doctor and serve', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());
  afterEach(async () => {
    mock.reset();
    await renumberInstallation(testStore.store, 0);
  });

  const renumber = (number: string) =>
    promisify(execFile)(process.execPath, [PROGRAM, 'renumber', number], {
      env: { ...BARE_ENVIRONMENT, DATABASE_URL: testStore.databaseUrl },
    });

  it('IDS-2 the database gets a number up to 999; anything else is refused', async () => {
    expect((await renumber('999')).stdout).to.include('installation 0 is now installation 999');
    for (const wrong of ['1000', '1.5']) {
      const { stderr } = await renumber(wrong).catch((error) => error);
      expect(stderr, wrong).to.include('It must be a number from 0 to 999.');
    }
    expect(await findInstallation(testStore.store)).to.include({ number: 999 });
  });

  const servers = () => ({
    DATABASE_URL: testStore.databaseUrl,
    REDIS_URL: getStack().redisUrl,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
  });

  it('a command that needs a table of a missing migration says to migrate', async () => {
    const name = await onServer(getStack().databaseUrl, createDatabase);
    const DATABASE_URL = Object.assign(new URL(getStack().databaseUrl), { pathname: `/${name}` }).href;
    const error = await runCommand(usersCommand(), 'list', { DATABASE_URL }).catch((thrown) => thrown);
    await onServer(getStack().databaseUrl, (server) => server.query(`DROP DATABASE ${name}`));
    expect(error).to.have.property('code', 'SCHEMA_BEHIND');
    expect(error.message).to.match(/^\S+ and \d+ more not applied yet\. Run: rooftally migrate$/);
  });

  it('doctor names a missing migration and continues; migrate runs it, and numbers an empty database', async () => {
    const { name } = (await testStore.store.orm.migrator.getExecuted()).at(-1)!;
    await testStore.store.change(sql`DELETE FROM schema_migration WHERE name = ${name}`);
    const { lines, exitCode } = await runCommand(doctorCommand(), '', servers());
    const migrated = await runCommand(migrateCommand(), '', { ...servers(), ROOFTALLY_INSTALLATION: '7' });
    expect(lines.map((line) => line.replace(/: \d+\.\d+\S*,/, ': VERSION,'))).to.deep.equal([
      `ok Node: ${process.version}`,
      'ok configuration: complete',
      'ok database: VERSION, READ-COMMITTED',
      `WRONG schema: ${name} not applied yet. Run: rooftally migrate`,
      `ok release: ${RELEASE}`,
      'ok keys: none is missing',
      'ok Redis: VERSION, noeviction',
    ]);
    expect(exitCode).to.equal(1);
    expect(migrated).to.deep.equal({ lines: [`migrated ${name}`], exitCode: 0 });
    expect(await findInstallation(testStore.store)).to.include({ number: 7 });
  });

  it('doctor accepts a database without the variable transaction_isolation, such as MariaDB 10.11', async () => {
    // A mock on `Store`, which only inherits the method, would leave a copy there that hides later mocks.
    const { many } = SqlRunner.prototype;
    mock.method(SqlRunner.prototype, 'many', function (this: SqlRunner, statement: unknown) {
      if (/@@\S*transaction_isolation/.test(JSON.stringify(statement)))
        throw new Error('Unknown system variable');
      return Reflect.apply(many, this, [statement]);
    });
    expect((await runCommand(doctorCommand(), '', servers())).exitCode).to.equal(0);
  });

  it('doctor requires Node 26, and checks no server without a configuration', async () => {
    const { node } = process.versions;
    try {
      for (const [value, result] of [
        ['25.99.0', 'WRONG'],
        ['26.0.0', 'ok'],
      ]) {
        Object.defineProperty(process.versions, 'node', { value });
        const { lines } = await runCommand(doctorCommand());
        expect(lines.map((line) => line.split(':')[0])).to.deep.equal([
          `${result} Node`,
          // One line each for DATABASE_URL and REDIS_URL.
          'WRONG configuration',
          'WRONG configuration',
        ]);
      }
    } finally {
      Object.defineProperty(process.versions, 'node', { value: node });
    }
  });

  it('serve starts only the given roles, and ends the process after it has stopped', async () => {
    expect(serveCommand().opts()).to.deep.equal({ role: ['all'] });
    expect(await runCommand(serveCommand(), '--role api boss').catch(String)).to.include(
      'choices are api, worker, scheduler, all',
    );
    // Collects the command's signal handlers, so that the test can call one without a real signal.
    const listeners = new Map<string, (signal: string) => void>();
    mock.method(process, 'on', listeners.set.bind(listeners));
    const exit = mock.method(process, 'exit', () => {});
    const port = await findFreePort();
    const served = runCommand(serveCommand(), '--role worker', {
      ...servers(),
      ROOFTALLY_PORT: String(port),
      ROOFTALLY_REDIS_PREFIX: `test-serve-${port}`,
      ROOFTALLY_LOG_LEVEL: 'silent',
    });
    try {
      const answer = await eventually('the server', () =>
        fetch(`http://127.0.0.1:${port}/api/v1/pushes`).catch(() => undefined),
      );
      // A worker does not have the routes of the API.
      expect([answer?.status, exit.mock.callCount()]).to.deep.equal([404, 0]);
    } finally {
      listeners.get('SIGTERM')!('SIGTERM');
      await served;
    }
    expect([await isFree(port), exit.mock.callCount()]).to.deep.equal([true, 1]);
  });
});
