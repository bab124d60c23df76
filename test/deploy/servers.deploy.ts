/** Rooftally on the other servers that companies have, as a user with ordinary rights. */

import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import { OnlineMigration } from '../../src/store/online-migration.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { ADMIN_TOKEN, askControl } from '../support/system/rooftally.ts';
import { type Served, serve, spawnRooftally, untilStarted } from '../support/system/served.ts';
import { payFirstMonth, warningsIn } from './first-month.ts';
import { log } from './programs.ts';
import { mariadb, mysql, type Servers, startServers } from './servers.ts';

const BILLS = 'fi_customer_bill_partner';
const DATABASES = [
  { name: 'MySQL', series: '8.0.33', find: mysql },
  { name: 'MySQL', series: '8.4', find: mysql },
  { name: 'MariaDB', series: '10.11', find: mariadb },
];

describe('other servers', () => {
  let servers: Servers | undefined;
  let served: Served | undefined;

  afterEach(async () => {
    served?.child.kill();
    await served?.exited;
    await servers?.stop();
    [servers, served] = [undefined, undefined];
  });

  for (const { name, series, find } of DATABASES)
    it(`RUN-34 a first month is paid on ${name} ${series} and Valkey 9.1, without a warning`, async () => {
      const program = await find(series);
      log(`${name} ${program.version}`);
      expect(`${program.version}.`.startsWith(`${series}.`), program.version).to.equal(true);
      servers = await startServers(program);
      const settings = { ROOFTALLY_PORT: '0', ROOFTALLY_DRAIN_MS: '0', ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN };
      const required = { ...servers.addresses, ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING };
      served = serve({ ...required, ...settings });
      const url = await untilStarted(served);

      await payFirstMonth(url, required);

      expect(await findFailingReads(url)).to.deep.equal([]);
      for (const command of ['doctor', 'verify']) {
        const check = spawnRooftally([command], required);
        expect(await check.exited, check.output()).to.equal(0);
      }
      expect(warningsIn(served.output())).to.deep.equal([]);
    });

  it('RUN-55 on MariaDB, bills get a column without a lock, and keep their indexes wherever that is interrupted', async () => {
    servers = await startServers(await mariadb());
    const store = await openStore(
      mikroOrmOptions({ databaseUrl: servers.addresses.DATABASE_URL, poolMax: 2 }),
    );
    await using _closed = { [Symbol.asyncDispose]: () => closeStore(store) };
    const { driver, config, migrator } = store.orm;
    await migrator.up();
    const stepsToAdd = async (column: string) => {
      const migration = new (class extends OnlineMigration {
        override up = () => this.addColumns(BILLS, { [column]: 'int null' });
      })(driver, config);
      await migration.up();
      return migration.getQueries().map(String);
    };
    const listIndexed = () =>
      driver.execute(`select index_name, column_name, index_comment from information_schema.statistics
        where table_schema = database() and table_name = '${BILLS}' order by index_name, seq_in_index`);
    const before = await listIndexed();

    for (const done of [0, 1, 2, 3]) {
      const column = `added_${done}`;
      const steps = await stepsToAdd(column);
      expect(steps.filter((step) => /(lock = none|algorithm = instant)$/.test(step))).to.have.length(3);
      for (const step of steps.slice(0, done)) await driver.execute(step);
      for (const step of await stepsToAdd(column)) await driver.execute(step);
      expect(await listIndexed()).to.deep.equal(before);
      expect(await stepsToAdd(column)).to.deep.equal([]);
    }
  });
});

/** Asks for each list and overview that needs no id, because a statement may not work on every server. */
async function findFailingReads(url: string): Promise<string[]> {
  const { paths } = consoleOpenApiDocument() as { paths: Record<string, object> };
  const statuses = new Map<string, number>();
  for (const [path, methods] of Object.entries(paths))
    if ('get' in methods && !path.includes('{'))
      statuses.set(path, (await askControl(url, 'GET', path.replace('/admin/api/v1', ''))).status);
  expect([...statuses.values()].filter((status) => status === 200).length).to.be.above(20);
  return [...statuses].filter(([, status]) => status >= 500).map(([path]) => path);
}
