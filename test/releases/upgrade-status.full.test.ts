/** `rooftally status` follows an upgrade beside a real process of release 0.6.0, taken from the git history. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Upgrade } from '../../src/cli/client/read-status.ts';
import { PROJECT_FOLDER } from '../../src/cli/folders.ts';
import { shanghaiTime } from '../../src/domain/month.ts';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { findOlderReleaseRefusal, noteRelease } from '../../src/store/installation/releases.ts';
import { listWalks, lockStaleStations, markStations } from '../../src/store/owed/stale-stations.ts';
import { alias, is, sql } from '../../src/store/statement.ts';
import { ALL_MONTHS } from '../../src/store/tasks/guards.ts';
import { RELEASE } from '../../src/telemetry/release.ts';
import { runExpecting } from '../backups/commands.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import { BARE_ENVIRONMENT, type Served, untilStarted, watchProcess } from '../support/system/served.ts';
import { checkOut } from './releases.ts';

const OLD = '0.6.0';
const DEADLINE_MS = 60_000;
const allowed = alias(AllowedRelease);

describe('releases: the status of an upgrade from 0.6.0', function () {
  this.timeout(240_000);
  const processes: Served[] = [];
  const redisPrefix = `test-${randomBytes(6).toString('hex')}`;
  let database: TestStore;
  let checkout: string;

  before(async () => {
    database = await openTestStore();
    checkout = checkOut('412f6cd4');
  });
  after(async () => {
    for (const { child } of processes) child.kill('SIGKILL');
    await Promise.all(processes.map(({ exited }) => exited));
    await database.drop();
    rmSync(checkout, { recursive: true });
  });

  async function start(folder: string, role: string) {
    const env = {
      ...BARE_ENVIRONMENT,
      DATABASE_URL: database.databaseUrl,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      ROOFTALLY_REDIS_PREFIX: redisPrefix,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
    };
    const args = [join(folder, 'src/cli/main.ts'), 'serve', '--role', role];
    const served = watchProcess(spawn(process.execPath, args, { env }));
    processes.push(served);
    return { served, url: await untilStarted(served) };
  }

  const status = (url: string, ...flags: string[]) =>
    runExpecting(0, ['status', '--url', url, '--token', ADMIN_TOKEN, ...flags]);
  const lastLine = async (url: string) => (await status(url)).trimEnd().split('\n').at(-1);
  async function read(url: string): Promise<Upgrade> {
    const headers = { authorization: `Bearer ${ADMIN_TOKEN}` };
    return (await (await fetch(`${url}/admin/api/v1/upgrade`, { headers })).json()) as Upgrade;
  }
  const lastSeenAgo = (seconds: number) =>
    database.store.change(
      sql`UPDATE ${allowed} SET ${allowed.seenTime} = NOW(3) - INTERVAL ${seconds} SECOND WHERE ${is(allowed.name, OLD)}`,
    );

  it('RUN-58 status names the old process, then the end of the wait, and is done only after the last account', async () => {
    const { store } = database;
    const { stations } = await makeRoofs(store, { stations: 2, months: ['2026-01'] });
    // An API process sends no worker's heartbeat, so the list of workers does not show it.
    const old = await start(checkout, 'api');
    expect(await lastLine(old.url)).to.contain('This server is older than 0.7.0');
    const { url } = await start(PROJECT_FOLDER, 'api');
    expect(await lastLine(url)).to.contain(`Upgrade to ${RELEASE}: a process of ${OLD} was running`);

    // The old process goes on reporting itself.
    await lastSeenAgo(60);
    await until('the old process to be seen again', DEADLINE_MS, async () =>
      (await read(url)).state === 'OLDER_RELEASE_RUNS' ? true : null,
    );

    old.served.child.kill('SIGTERM');
    await old.served.exited;
    await lastSeenAgo(60);
    const waiting: Upgrade = JSON.parse(await status(url, '--json')).upgrade;
    const { lastSeenAt } = waiting.olderReleases[0]!;
    const waitsUntil = new Date(Date.parse(lastSeenAt) + 600_000).toISOString();
    expect(waiting).to.deep.equal({
      state: 'WAITING',
      release: RELEASE,
      olderReleases: [{ release: OLD, lastSeenAt, isRunning: false }],
      waitsUntil,
    });
    expect(await lastLine(url))
      .to.contain(`the last process of ${OLD} is gone`)
      .and.contain(shanghaiTime(waitsUntil));
    expect(await findOlderReleaseRefusal(store, RELEASE)).to.not.equal(null);

    // Ten minutes pass. No scheduler runs yet.
    await lastSeenAgo(601);
    await noteRelease(store);
    expect(await findOlderReleaseRefusal(store, RELEASE)).to.equal(null);
    expect(await read(url)).to.deep.equal({
      state: 'RECALCULATING',
      release: RELEASE,
      olderReleases: [],
      waitsUntil: null,
    });
    expect(await lastLine(url)).to.contain('wait for the scheduler');

    // The scheduler passes over a locked station, which has no mapping and so delays no walk.
    const locked = [String(BigInt(stations.at(-1)!.platformStationId!) + 1n)];
    await markStations(store, locked, ALL_MONTHS);
    await store.transaction('test', async (tx) => {
      await lockStaleStations(tx, locked);
      await start(PROJECT_FOLDER, 'scheduler');
      await until('the walks', DEADLINE_MS, async () => (await listWalks(store)).length === 0 || null);
      expect((await read(url)).state).to.equal('RECALCULATING');
    });
    await until('the last account', DEADLINE_MS, async () => (await read(url)).state === 'DONE' || null);
    expect(await lastLine(url)).to.equal(
      `Only release ${RELEASE} is running. The owners' accounts are up to date.`,
    );
  });
});
