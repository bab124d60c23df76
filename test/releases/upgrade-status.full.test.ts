/** `rooftally status` follows an upgrade from a real process of the previous release to today's code with a later number. */

import { rmSync } from 'node:fs';
import { expect } from 'chai';
import type { Upgrade } from '../../src/cli/client/read-status.ts';
import { shanghaiTime } from '../../src/domain/month.ts';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { findOlderReleaseRefusal } from '../../src/store/installation/releases.ts';
import { listWalks, lockStaleStations, markStations } from '../../src/store/owed/stale-stations.ts';
import { alias, is, sql } from '../../src/store/statement.ts';
import { ALL_MONTHS } from '../../src/store/tasks/guards.ts';
import { runExpecting } from '../backups/commands.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { ADMIN_TOKEN, until } from '../support/system/rooftally.ts';
import { checkOut, copyAsRelease, PREVIOUS } from './releases.ts';
import { openSharedDatabase, type SharedDatabase } from './shared-database.ts';

const OLD = PREVIOUS.release;
const NEW = '99.0.0';
const DEADLINE_MS = 60_000;
const allowed = alias(AllowedRelease);

describe(`releases: the status of an upgrade from ${OLD}`, function () {
  this.timeout(240_000);
  let database: SharedDatabase;
  let checkout: string;
  let copy: string;

  before(async () => {
    database = await openSharedDatabase();
    checkout = checkOut(PREVIOUS.commit);
    copy = copyAsRelease(NEW);
  });
  after(async () => {
    await database.close();
    for (const folder of [checkout, copy]) rmSync(folder, { recursive: true });
  });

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
    const { store, start } = database;
    // An API process sends no worker's heartbeat, so the list of workers does not show it.
    const old = await start(checkout, 'api');
    expect(await lastLine(old.url)).to.contain(`Only release ${OLD} is running`);
    const { url } = await start(copy, 'api');
    const { stations } = await makeRoofs(store, { stations: 2, months: ['2026-01'] });
    expect(await lastLine(url)).to.contain(`Upgrade to ${NEW}: a process of ${OLD} was running`);

    // The old process goes on reporting itself.
    await lastSeenAgo(60);
    await until('the old process to be seen again', DEADLINE_MS, async () =>
      (await read(url)).state === 'OLDER_RELEASE_RUNS' ? true : null,
    );

    await old.stop();
    await lastSeenAgo(60);
    const waiting: Upgrade = JSON.parse(await status(url, '--json')).upgrade;
    const { lastSeenAt } = waiting.olderReleases[0]!;
    const waitsUntil = new Date(Date.parse(lastSeenAt) + 600_000).toISOString();
    expect(waiting).to.deep.equal({
      state: 'WAITING',
      release: NEW,
      olderReleases: [{ release: OLD, lastSeenAt, isRunning: false }],
      waitsUntil,
    });
    expect(await lastLine(url))
      .to.contain(`the last process of ${OLD} is gone`)
      .and.contain(shanghaiTime(waitsUntil));
    expect(await findOlderReleaseRefusal(store, NEW)).to.not.equal(null);

    // Ten minutes pass. No scheduler runs yet.
    await lastSeenAgo(601);
    await until(
      'the old release to be shut out',
      DEADLINE_MS,
      async () => (await findOlderReleaseRefusal(store, NEW)) === null || null,
    );
    expect(await read(url)).to.deep.equal({
      state: 'RECALCULATING',
      release: NEW,
      olderReleases: [],
      waitsUntil: null,
    });
    expect(await lastLine(url)).to.contain('wait for the scheduler');

    // The scheduler passes over a locked station, which has no mapping and so delays no walk.
    const locked = [String(BigInt(stations.at(-1)!.platformStationId!) + 1n)];
    await markStations(store, locked, ALL_MONTHS);
    await store.transaction('test', async (tx) => {
      await lockStaleStations(tx, locked);
      await start(copy, 'scheduler');
      await until('the walks', DEADLINE_MS, async () => (await listWalks(store)).length === 0 || null);
      expect((await read(url)).state).to.equal('RECALCULATING');
    });
    await until('the last account', DEADLINE_MS, async () => (await read(url)).state === 'DONE' || null);
    expect(await lastLine(url)).to.equal(
      `Only release ${NEW} is running. The owners' accounts are up to date.`,
    );
  });
});
