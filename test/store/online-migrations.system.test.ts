/** Runs each new migration on the schema before it, and judges the statements that it really sends. */
import { mock } from 'node:test';
import type { Migration } from '@mikro-orm/migrations';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { migrations } from '../../src/store/migrations/all.ts';
import { OnlineMigration } from '../../src/store/online-migration.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { ResumableMigration } from '../../src/store/resumable-migration.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { createDatabase, onServer } from '../support/database/kept-databases.ts';
import { getStack } from '../support/run/servers.ts';

/** The last migration of 0.3.0. It and those before it are released, and cannot be changed. */
const LAST_EXEMPT = '20270116-inspected-months';
const EXEMPT_COUNT = 69;
/** Their rows grow with neither roofs nor months. Every other table counts as growing. */
const SMALL_TABLES = [
  'bank_rule',
  'bank_template',
  'console_secret',
  'console_user',
  'data_conversion',
  'event_callback',
  'final_reason',
  'installation',
  'job_control',
  'login_identity',
  // A row for each partner or company whose accounts are being calculated again.
  'owed_walk',
  'partner',
  'partner_credential',
  'program_token',
  'scheduler_leader',
  'schema_migration',
  'stage_control',
  'stage_slot',
];
const BILLS = 'fi_customer_bill_partner';

function isBlocking(statement: string, growingTables: readonly string[]): boolean {
  // A name in quotes is a value, as in a question to `information_schema`.
  const code = statement.replace(/'(?:[^'\\]|\\.)*'/g, "''").toLowerCase();
  return code.split(';').some((one) => {
    if (!one.match(/\w+/g)?.some((word) => growingTables.includes(word))) return false;
    const isChange = /^\s*(alter table|create (unique )?index|drop index)\s/.test(one);
    return !(isChange && /\b(algorithm\s*=?\s*instant|lock\s*=?\s*none)\b/.test(one));
  });
}

describe('RUN-55 a new migration never blocks a growing table', () => {
  for (const [statement, blocks] of [
    [`alter table ${BILLS} add column note text null`, true],
    [`alter table ${BILLS} add column note text null, ALGORITHM=INSTANT`, false],
    [`alter table ${BILLS} add column note text null comment 'algorithm=instant'`, true],
    [`alter table \`${BILLS}\` add index by_rent (rent), algorithm = inplace`, true],
    [`alter table ${BILLS} add index by_rent (rent), algorithm = inplace, lock = none`, false],
    [`alter table ${BILLS} drop index by_rent, lock = none; update ${BILLS} set rent = 0`, true],
    [`create index by_rent on ${BILLS} (rent)`, true],
    [`update ${BILLS} set note = ''`, true],
    [`insert into notes select id from ${BILLS}`, true],
    [`create table notes as select id from ${BILLS}`, true],
    [`select id from ${BILLS}`, true],
    [`select 1 from information_schema.columns where table_name = '${BILLS}'`, false],
    ['update partner set name = trim(name)', false],
  ] as const)
    it(`${blocks ? 'refused' : 'allowed'}: ${statement}`, () => {
      expect(isBlocking(statement, [BILLS])).to.equal(blocks);
    });

  describe('on the database', () => {
    let name: string;
    let store: Store;
    /** Of the migrations after `LAST_EXEMPT`. */
    const blocking: string[] = [];

    before(async () => {
      name = await onServer(getStack().databaseUrl, createDatabase);
      const databaseUrl = Object.assign(new URL(getStack().databaseUrl), { pathname: `/${name}` }).href;
      store = await openStore(mikroOrmOptions({ databaseUrl, poolMax: 2 }));
      await store.orm.migrator.up({ to: LAST_EXEMPT });
      for (const pending of await store.orm.migrator.getPending())
        blocking.push(...(await listBlocking(() => store.orm.migrator.up({ to: pending.name }))));
    });
    after(async () => {
      await closeStore(store);
      await onServer(getStack().databaseUrl, (server) => server.query(`DROP DATABASE ${name}`));
    });

    async function listTables(): Promise<string[]> {
      const rows = await store.many(
        sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables WHERE table_schema = DATABASE()`,
      );
      return rows.map((row) => row.name);
    }

    /** A table that the work itself creates is still empty, so it is not growing yet. */
    async function listBlocking(work: () => Promise<unknown>): Promise<string[]> {
      const growing = (await listTables()).filter((table) => !SMALL_TABLES.includes(table));
      const execute = mock.method(store.orm.driver.getConnection(), 'execute');
      await work().finally(() => execute.mock.restore());
      const sent = execute.mock.calls.map((call) => String(call.arguments[0]));
      expect(sent, 'statements seen').to.not.have.length(0);
      return sent.filter((statement) => isBlocking(statement, growing));
    }

    async function run(Class: new (...args: ConstructorParameters<typeof Migration>) => Migration) {
      const migration = new Class(store.orm.driver, store.orm.config);
      await migration.up();
      for (const query of migration.getQueries()) await store.orm.driver.execute(query);
    }

    it('no migration after 0.3.0 sends such a statement', async () => {
      expect(await store.orm.migrator.getExecuted()).to.have.length(migrations.length);
      expect(await listTables()).to.include.members(SMALL_TABLES);
      expect(blocking).to.deep.equal([]);
    });

    it('no new migration stands before the released ones, where it would not be judged', () => {
      const names = migrations.map((Class) => new Class(store.orm.driver, store.orm.config).name);
      expect(names.indexOf(LAST_EXEMPT) + 1).to.equal(EXEMPT_COUNT);
    });

    it('a migration that is written like those of 0.3.0 is found', async () => {
      class Blocking extends ResumableMigration {
        override async up() {
          await this.addColumns(BILLS, { blocking: 'int null' });
          await this.addIndex(BILLS, 'idx_blocking', 'blocking');
        }
      }
      expect(await listBlocking(() => run(Blocking))).to.have.length(2);
    });

    it('the steps of OnlineMigration pass, and can be run again', async () => {
      class Online extends OnlineMigration {
        override async up() {
          await this.addColumns(BILLS, { online: 'int null', online_count: 'int not null default 0' });
          await this.addIndex(BILLS, 'idx_online', 'online');
        }
      }
      expect(await listBlocking(() => run(Online).then(() => run(Online)))).to.deep.equal([]);
      const indexed = await store.many(
        sql`SELECT column_name ${AS.text('name')} FROM information_schema.statistics
             WHERE table_schema = DATABASE() AND index_name = 'idx_online'`,
      );
      expect(indexed).to.deep.equal([{ name: 'online' }]);
    });

    it('the database refuses a step of OnlineMigration that would copy the table', async () => {
      class Copying extends OnlineMigration {
        override async up() {
          await this.addColumns(BILLS, { twice: 'decimal(20,2) as (rent * 2) stored' });
        }
      }
      expect(String(await run(Copying).catch((error) => error))).to.match(/INSTANT is not supported/);
    });
  });
});
