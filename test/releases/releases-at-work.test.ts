/** Which releases may work on a database. The full tests of this folder use their real processes. */
import { expect } from 'chai';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import {
  findOlderReleaseRefusal,
  listAllowedReleases,
  readReleasesAtWork,
} from '../../src/store/installation/releases.ts';
import { migrate } from '../../src/store/open-store.ts';
import { listWalks } from '../../src/store/owed/stale-stations.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { RELEASE } from '../../src/telemetry/release.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makePartner } from '../support/rows/factory.ts';
import { until } from '../support/system/rooftally.ts';

describe('releases: the releases at work', () => {
  let database: TestStore;
  before(async () => {
    database = await openTestStore();
  });
  after(() => database.drop());

  async function readAfter(secondsAgo: Readonly<Record<string, number>>) {
    const rows = Object.entries(secondsAgo).map(([name, seconds]) => ({
      name,
      seenTime: sql`NOW(3) - INTERVAL ${seconds} SECOND`,
    }));
    await database.store.change(sql`DELETE FROM ${alias(AllowedRelease)}`);
    await database.store.change(insertInto(AllowedRelease, rows));
    return readReleasesAtWork(database.store);
  }

  it('RUN-58 a release runs until it has missed three notes, and the wait counts from the one seen last', async () => {
    const { newest, older, shutOutAt } = await readAfter({ '0.5.0': 0, '0.6.0': 31, [RELEASE]: 0 });
    expect(newest).to.equal(RELEASE);
    expect(older.map(({ release, isRunning }) => [release, isRunning])).to.deep.equal([
      ['0.5.0', true],
      ['0.6.0', false],
    ]);
    expect(Date.parse(shutOutAt!) - Date.parse(older[0]!.lastSeenAt)).to.equal(600_000);
  });

  it('RUN-58 a process names its own release as older beside a later one', async () => {
    const { newest, older } = await readAfter({ [RELEASE]: 0, '99.0.0': 0 });
    expect([newest, older.map(({ release }) => release)]).to.deep.equal(['99.0.0', [RELEASE]]);
  });

  it('RUN-58 a candidate of the same release is not an older release', async () => {
    const candidate = `${RELEASE.split('-')[0]}-rc.0`;
    expect(await readAfter({ [candidate]: 0, [RELEASE]: 0 })).to.deep.equal({
      newest: RELEASE,
      older: [],
      shutOutAt: null,
    });
  });

  it('RUN-56 a feature is refused until the releases before its own are shut out', async () => {
    await readAfter({ [RELEASE]: 0, '99.0.0': 0 });
    expect((await findOlderReleaseRefusal(database.store, '99.0.0'))?.code).to.equal('OLDER_RELEASE_RUNS');
    expect(await findOlderReleaseRefusal(database.store, RELEASE)).to.equal(null);
  });

  const listNames = async () => (await listAllowedReleases(database.store)).map(({ name }) => name);

  it('RUN-59 a migration is refused while a release before 0.7.0 renews its note, and shuts nothing out', async () => {
    const { store } = database;
    const allowed = alias(AllowedRelease);
    await readAfter({ '0.6.0': 0 });
    let outcome: unknown = null;
    migrate(store).then(
      (names) => (outcome = names),
      (error: unknown) => (outcome = error),
    );
    await until('the migration to end', 10_000, async () => {
      await store.change(sql`UPDATE ${allowed} SET ${allowed.seenTime} = NOW(3)`);
      return outcome;
    });
    expect(outcome).to.include({ code: 'OLDER_RELEASE_RUNS' });
    expect(await listNames()).to.deep.equal(['0.6.0']);
  });

  it('RUN-59 a migration waits for a release that has just stopped, shuts it out, and has the accounts recalculated', async () => {
    const { store } = database;
    const { partnerOrgId } = await makePartner(store);
    await readAfter({ '0.4.0': 300, '0.6.0': 29 });
    await migrate(store);
    expect(await listNames()).to.deep.equal([RELEASE]);
    expect((await listWalks(store)).map(({ subjectId }) => subjectId)).to.deep.equal([partnerOrgId]);
  });

  it('RUN-59 a running release 0.7.0 stays allowed', async () => {
    await readAfter({ '0.6.0': 60, '0.7.0': 0 });
    await migrate(database.store);
    expect(await listNames()).to.deep.equal(['0.7.0']);
  });

  it('RUN-59 a database on which no process has worked gets a minimum too', async () => {
    await database.store.change(sql`DELETE FROM ${alias(AllowedRelease)}`);
    await migrate(database.store);
    expect(await listNames()).to.deep.equal([RELEASE]);
  });
});
