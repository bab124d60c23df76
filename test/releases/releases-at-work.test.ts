/** Which releases `GET /upgrade` names as older ones. `upgrade-status.full.test.ts` follows a real upgrade. */
import { expect } from 'chai';
import { AllowedRelease } from '../../src/store/entities/installation.ts';
import { readReleasesAtWork } from '../../src/store/installation/releases.ts';
import { alias, insertInto, sql } from '../../src/store/statement.ts';
import { RELEASE } from '../../src/telemetry/release.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';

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
});
