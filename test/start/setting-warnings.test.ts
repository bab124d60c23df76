/** Values of settings that only give a warning. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { readConfig, readDatabaseConfig } from '../../config/config.ts';
import { startRooftally } from '../../src/main.ts';
import { openTestStore } from '../support/database/database.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { ADMIN_TOKEN, push, untilDone } from '../support/system/rooftally.ts';

const DATABASE_URL = 'mysql://user:secret@db.example/rooftally';
const read = (settings: Readonly<Record<string, string>>) =>
  readConfig({ DATABASE_URL, REDIS_URL: 'redis://redis.example', ...settings });

describe('warnings about settings', () => {
  it('RUN-14 a lease above 60 seconds counts as 60 seconds, with a warning', () => {
    for (const [name, path] of [
      ['ROOFTALLY_SLOT_LEASE_MS', 'tasks.slotLeaseMs'],
      ['ROOFTALLY_STATION_LEASE_MS', 'leases.stationLeaseMs'],
      ['ROOFTALLY_LEADER_LEASE_MS', 'scheduler.leaderLeaseMs'],
    ] as const) {
      const longer = read({ [name]: '60001' });
      expect(longer).to.nested.include({ [path]: 60_000 });
      expect(longer.warnings.join()).to.contain(`${name} counts as 60000`);
      expect(read({ [name]: '60000' }).warnings).to.deep.equal([]);
    }
  });

  it('RUN-14 DATABASE_URL may ask for utf8mb4, but for no other character set', () => {
    const address = { DATABASE_URL: `${DATABASE_URL}?charset=utf8mb4` };
    expect(read(address).warnings.join()).to.contain('"charset"').and.not.to.contain('secret');
    expect(() => readDatabaseConfig(address)).to.not.throw();
    expect(() => read({ DATABASE_URL: `${DATABASE_URL}?charset=utf8` })).to.throw('"charset"');
  });

  it('RUN-14 a process with these settings logs the warnings, and processes a push', async () => {
    const testStore = await openTestStore();
    const logged: string[] = [];
    const config = read({
      DATABASE_URL: `${testStore.databaseUrl}?charset=utf8mb4`,
      REDIS_URL: getStack().redisUrl,
      ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
      ROOFTALLY_PORT: '0',
      ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
      ROOFTALLY_DRAIN_MS: '0',
      ROOFTALLY_SLOT_LEASE_MS: '120000',
    });
    const logTo = { write: (line: string) => void logged.push(line) };
    const running = await startRooftally({ config, roles: ['api', 'worker', 'scheduler'], logTo });
    try {
      const roofs = await makeRoofs(testStore.store, { stations: 1, months: ['2026-01'] });
      const { pushId } = (await push(running.address, roofs.partner.key, roofs.pushOf())).body;
      await untilDone(running.address, roofs.partner.key, pushId);
    } finally {
      await running.stop();
      await testStore.drop();
    }
    expect(config.warnings).to.have.length(2);
    expect(logged.map((line) => JSON.parse(line).msg)).to.include.members([...config.warnings]);
  });
});
