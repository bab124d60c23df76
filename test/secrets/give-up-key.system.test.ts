/** The confirmation of `give-up-key` in a script. `lost-key.full.test.ts` has the terminal, and what follows. */
import { createSecretKey, randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { sealTarget } from '../../src/actions/events/callback-target.ts';
import { isGivenUp } from '../../src/store/secret-box.ts';
import { CALLBACK_TARGETS } from '../../src/store/secrets/stored-texts.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Callbacks } from '../support/database/tables.ts';
import { insertRow } from '../support/rows/factory.ts';
import { TEST_KEYS, TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { spawnRooftally } from '../support/system/served.ts';
import { firstTexts } from './find-numbers.ts';

const LOST = [{ name: 'test', key: createSecretKey(randomBytes(32)) }];

describe('secrets: giving up a key without a terminal', () => {
  let database: TestStore;
  beforeEach(async () => {
    database = await openTestStore();
  });
  afterEach(() => database.drop());

  async function giveUp(...flags: string[]) {
    const settings = { DATABASE_URL: database.databaseUrl, ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING };
    const command = spawnRooftally(['give-up-key', 'test', ...flags], settings, 'yes\n');
    const exitCode = await command.exited;
    const marked = (await firstTexts(database.store, CALLBACK_TARGETS)).filter(({ text }) =>
      isGivenUp(text!),
    );
    return { exitCode, marked: marked.length, output: command.output() };
  }

  for (const [what, keysOfRows] of Object.entries({
    'a lost key': [LOST],
    'a lost key that the oldest and the newest value do not show': [TEST_KEYS, LOST, TEST_KEYS],
  }))
    it(`SEC-9 ${what} is given up only with --yes; afterwards there is nothing to confirm`, async () => {
      for (const [at, keys] of keysOfRows.entries()) {
        const feedId = String(at + 1);
        const target = sealTarget(keys, feedId, { url: 'http://127.0.0.1/hook', secret: 'whsec_a' });
        await insertRow(database.store, Callbacks, { feed_id: feedId, origin: 'a', created_by: 'a', target });
      }
      const refused = await giveUp();
      expect(refused).to.include({ exitCode: 1, marked: 0 });
      expect(refused.output).to.contain('Nothing was changed').and.contain('--yes');
      expect(await giveUp('--yes')).to.include({ exitCode: 0, marked: 1 });
      expect(await giveUp()).to.include({ exitCode: 0, marked: 1 });
    });
});
