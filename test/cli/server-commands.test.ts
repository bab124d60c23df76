import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { findInstallation } from '../../src/store/installation/installations.ts';
import { openTestStore, type TestStore } from '../support/database.ts';
import { BARE_ENVIRONMENT } from '../support/served.ts';

const PROGRAM = join(import.meta.dirname, '../../src/cli/main.ts');

describe('the command rooftally renumber', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());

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
});
