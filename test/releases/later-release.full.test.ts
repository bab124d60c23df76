/** This release and an invented later one, which is a copy of the code with another number, on one database. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { listAllowedReleases } from '../../src/store/installation/releases.ts';
import { alias, sql } from '../../src/store/statement.ts';
import { compareReleases, RELEASE } from '../../src/telemetry/release.ts';
import { fileIn, runExpecting } from '../backups/commands.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { getStack } from '../support/run/servers.ts';
import { until } from '../support/system/rooftally.ts';
import {
  BARE_ENVIRONMENT,
  type Served,
  serve,
  untilStarted,
  watchProcess,
} from '../support/system/served.ts';
import { copyAsRelease } from './releases.ts';

const LATER = '99.0.0';
const allowed = alias(AllowedRelease);

describe('releases: a later one on the same database', function () {
  this.timeout(120_000);
  const processes: Served[] = [];
  let database: TestStore;
  let copy: string;
  before(async () => {
    database = await openTestStore();
    copy = copyAsRelease(LATER);
  });
  after(async () => {
    for (const { child } of processes) child.kill('SIGKILL');
    await Promise.all(processes.map(({ exited }) => exited));
    await database.drop();
    rmSync(copy, { recursive: true });
  });

  it('RUN-56 releases are compared by their numbers', () => {
    expect(['0.10.0', '1.0.0', '0.9.1', '0.9.0'].sort(compareReleases)).to.deep.equal([
      '0.9.0',
      '0.9.1',
      '0.10.0',
      '1.0.0',
    ]);
    expect(compareReleases('0.4.0-rc.1', '0.4.0')).to.equal(0);
  });

  it('RUN-56 both work side by side; ten minutes after the older was last seen, it stops and cannot start again', async () => {
    const environment = {
      DATABASE_URL: database.databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_BACKUP_DIR: copy,
    };
    async function startLater(): Promise<void> {
      const args = [join(copy, 'src/cli/main.ts'), 'serve', '--role', 'worker'];
      processes.push(
        watchProcess(spawn(process.execPath, args, { env: { ...BARE_ENVIRONMENT, ...environment } })),
      );
      await untilStarted(processes.at(-1)!);
    }
    const oldestAllowed = async () => (await listAllowedReleases(database.store))[0]!.name;
    const lastSeen = (minutes: number) =>
      database.store.change(
        sql`UPDATE ${allowed} SET ${allowed.seenTime} = NOW(3) - INTERVAL ${minutes} MINUTE WHERE ${allowed.name} = ${RELEASE}`,
      );
    const older = serve(environment, 'worker');
    processes.push(older);
    await untilStarted(older);

    // The older process stands still, as on a machine that was suspended.
    older.child.kill('SIGSTOP');
    await lastSeen(9);
    await startLater();
    expect(await oldestAllowed()).to.equal(RELEASE);
    await lastSeen(11);
    await until('the name to rise', 60_000, async () => (await oldestAllowed()) === LATER || null);

    older.child.kill('SIGCONT');
    const refusal = `needs Rooftally ${LATER} or later, and this is ${RELEASE}`;
    const refused = ['serve', 'migrate', 'doctor'].map((command) => runExpecting(1, [command], environment));
    for (const output of await Promise.all(refused)) expect(output).to.contain(refusal);
    const backup = fileIn(await runExpecting(0, ['backup'], environment));
    expect(await runExpecting(1, ['restore', backup], environment)).to.contain(
      `a later Rooftally (${LATER})`,
    );
    expect(await older.exited).to.equal(1);
    expect(older.output()).to.contain(refusal);
  });
});
