/**
 * The migrations, the rows that they fill in, and the check of the database at every start.
 *
 * `store` is a migrated database that stays intact. Tests that need a damaged schema use `sharedDatabase()`, and must
 * leave it repaired for the next test. Deleting a row of `schema_migration` makes this migration run again.
 */
import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { mock } from 'node:test';
import type { Options } from '@mikro-orm/mysql';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { Failure } from '../../src/errors/errors.ts';
import type { Db } from '../../src/store/db.ts';
import { migrations } from '../../src/store/migrations/all.ts';
import { closeStore, listPendingMigrations, migrate, openStore } from '../../src/store/open-store.ts';
import { checkDatabase } from '../../src/store/schema-check.ts';
import { AS, pick, type Statement, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { EARLIER, expectCases, LATER, type RowCase, type Variant } from '../support/database/row-cases.ts';
import {
  type Audits,
  OpenPushes,
  PartnerBills,
  PaymentFailures,
  PushedRows,
  PushMonths,
} from '../support/database/tables.ts';
import { eventually, holdRows } from '../support/engine/engine.ts';
import { type Columns, insertRow } from '../support/rows/factory.ts';

describe('store: schema', () => {
  let testStore: TestStore;
  let store: Store;
  const opened: Store[] = [];
  const made: string[] = [];
  let allMigrations: string[];
  /** Never migrated. */
  let emptyDatabase: string;

  before(async () => {
    testStore = await openTestStore({}, { isNew: true });
    store = testStore.store;
    emptyDatabase = await makeDatabase();
    allMigrations = await listPendingMigrations(await open(emptyDatabase));
  });
  after(async () => {
    for (const name of made) await store.change(plain(`DROP DATABASE ${name}`));
    await testStore.drop();
  });
  afterEach(async () => {
    await Promise.all(opened.splice(0).map(closeStore));
  });

  /** Creates an empty database. @returns its address */
  async function makeDatabase(collation = 'utf8mb4_bin'): Promise<string> {
    const name = `rooftally_test_${randomBytes(6).toString('hex')}`;
    await store.change(plain(`CREATE DATABASE ${name} DEFAULT CHARACTER SET utf8mb4 COLLATE ${collation}`));
    made.push(name);
    const url = new URL(testStore.databaseUrl);
    url.pathname = `/${name}`;
    return url.href;
  }

  /** Opens a store with the options of production, except for those in `change`. */
  async function open(databaseUrl: string, poolMax = 4, change: Partial<Options> = {}): Promise<Store> {
    const another = await openStore({ ...mikroOrmOptions({ databaseUrl, poolMax }), ...change });
    opened.push(another);
    return another;
  }

  async function tablesOf(of: Store): Promise<string[]> {
    const rows = await of.many(
      sql`SELECT table_name ${AS.text('name')} FROM information_schema.tables
           WHERE table_schema = DATABASE() ORDER BY name`,
    );
    return rows.map((row) => row.name);
  }

  let shared: Promise<string> | null = null;
  /** A migrated database that tests damage and repair. */
  function sharedDatabase(): Promise<string> {
    shared ??= makeDatabase().then(async (databaseUrl) => {
      await migrate(await open(databaseUrl));
      return databaseUrl;
    });
    return shared;
  }

  const refusalOf = (of: Store): Promise<Failure> =>
    checkDatabase(of).then(
      () => expect.fail('the database was accepted'),
      (error: Failure) => error,
    );

  describe('migrations', () => {
    it('the migrated schema matches the entities, table by table and column by column', async () => {
      expect((await store.orm.schema.getUpdateSchemaSQL({ wrap: false })).trim()).to.equal('');
    });

    it('tables made from the entities have exactly the migrated types, defaults, generated columns and keys', async () => {
      // The ORM's own comparison overlooks some differences, so the server describes both tables.
      const other = await open(emptyDatabase);
      const schema = await store.orm.schema.getCreateSchemaSQL({ wrap: false });
      const tables = (await tablesOf(store)).filter((table) => table !== 'schema_migration');
      const describeTables = async (db: Db) => {
        const lines: string[] = [];
        for (const table of tables) {
          const shown = await db.one<{ 'Create Table': string }>(plain(`SHOW CREATE TABLE ${table}`));
          const columnsAndKeys = shown['Create Table'].split(/,?\n/).slice(1, -1);
          lines.push(
            ...columnsAndKeys.map((line) => table + line.replace(/ (CHARACTER SET|COLLATE) \w+/g, '')),
          );
        }
        return lines.sort();
      };
      const ofEntities = await other.transaction('test', async (tx) => {
        for (const statement of schema.trim().split(/;\n+/))
          await tx.change(plain(statement.replace('create table', 'create temporary table')));
        return describeTables(tx);
      });
      expect(await describeTables(store)).to.deep.equal(ofEntities);
    });

    it('each migration has the name of its file, runs without a transaction, and rebuilds no index again', async () => {
      const all = migrations.map((Class) => new Class(store.orm.driver, store.orm.config));
      expect([...all.map(({ name }) => `${name}.ts`), 'all.ts']).to.have.members(
        readdirSync('src/store/migrations'),
      );
      for (const migration of all) {
        // `up` only collects the statements; it does not run them. This database is migrated already, so none of them
        // may change an index. Only an index that a later migration has removed is missing.
        await migration.up();
        expect(migration.isTransactional(), migration.name).to.equal(false);
        const queries = migration
          .getQueries()
          .filter((query) => !/add key idx_platform_bill_sums /.test(`${query}`));
        expect(queries.join(), migration.name).to.not.match(/(add|drop) key/);
      }
    });

    it('a migration is attempted twelve times while a table is in use, and once after any other error', async () => {
      const own = await open(testStore.databaseUrl, 2);
      // 1205 is MySQL's lock wait timeout, 1213 a deadlock.
      for (const [errno, attempts, expected] of [
        [1205, 12, { code: 'TABLE_IN_USE', retryable: true }],
        [1213, 1, { message: 'failed' }],
      ] as const) {
        const cause = Object.assign(new Error('cause'), { errno });
        const up = mock.method(own.orm.migrator, 'up', () => Promise.reject(new Error('failed', { cause })));
        const onTableInUse = mock.fn();
        expect(await migrate(own, { onTableInUse, pauseMs: 0 }).catch((error) => error)).to.include(expected);
        expect([up.mock.callCount(), onTableInUse.mock.callCount()]).to.deep.equal([attempts, attempts - 1]);
      }
    });

    it('an empty database is migrated once, and then nothing is left to do', async () => {
      const fresh = await open(await makeDatabase());
      expect(allMigrations).to.have.length(migrations.length);
      expect(await migrate(fresh)).to.deep.equal(allMigrations);
      expect(await migrate(fresh)).to.deep.equal([]);
      expect(await listPendingMigrations(fresh)).to.deep.equal([]);
      expect(await tablesOf(fresh)).to.deep.equal(await tablesOf(store));
      await checkDatabase(fresh);
    });

    it('ENG-17 text is compared by its bytes in every table, whatever the default of the database is', async () => {
      const fresh = await open(await makeDatabase('utf8mb4_general_ci'));
      await migrate(fresh);
      const others = await fresh.many(
        sql`SELECT table_name, column_name, collation_name FROM information_schema.columns
             WHERE table_schema = DATABASE() AND collation_name <> 'utf8mb4_bin' AND table_name <> 'schema_migration'`,
      );
      expect(others).to.deep.equal([]);
    });

    it('if three processes migrate an empty database at the same time, one does it, and all find it done', async () => {
      const databaseUrl = await makeDatabase();
      const three = await Promise.all([1, 2, 3].map(() => open(databaseUrl)));
      const ran = await Promise.all(three.map((one) => migrate(one)));
      expect(ran.filter((names) => names.length > 0)).to.deep.equal([allMigrations]);
      for (const one of three) await checkDatabase(one);
    });

    it('a process that starts during a migration waits for it and then continues', async () => {
      const other = await open(await sharedDatabase());
      await other.change(sql`DELETE FROM schema_migration`);
      const lock = await holdRows(store, sql`SELECT GET_LOCK('rooftally-migration', 0)`);
      const migrated = migrate(other);
      await eventually('the second to wait', async () => {
        const row = await store.one(
          sql`SELECT COUNT(*) ${AS.number('n')} FROM information_schema.processlist
               WHERE info LIKE '%GET_LOCK(%' AND state = 'User lock'`,
        );
        return Number(row.n) > 0;
      });
      expect(await listPendingMigrations(other)).to.deep.equal(allMigrations);
      // The lock belongs to the session, so it is released whenever the session ends.
      const { id } = await store.one(sql`SELECT IS_USED_LOCK('rooftally-migration') ${AS.text('id')}`);
      await store.change(sql`KILL ${Number(id)}`);
      expect(await migrated).to.deep.equal(allMigrations);
      await lock.release().catch(() => undefined);
    });

    it('if a table is in use, the migration gives way so that others are not blocked, and is done later', async () => {
      const databaseUrl = await sharedDatabase();
      const [reader, migrating, others] = [
        await open(databaseUrl),
        await open(databaseUrl),
        await open(databaseUrl),
      ];
      await migrating.change(sql`ALTER TABLE operation_audit DROP KEY idx_audit_time`);
      await migrating.change(sql`DELETE FROM schema_migration WHERE name = '20261217-audit-time'`);
      const long = await holdRows(reader, sql`SELECT id FROM operation_audit LIMIT 1`);
      const given = await migrate(migrating, { attemptsMax: 1 }).catch((error: Failure) => error);
      expect(given).to.be.instanceOf(Failure).with.property('code', 'TABLE_IN_USE');
      expect((given as Failure).text.en).to.include('SHOW PROCESSLIST');
      // Between two attempts, another reader must get through. Only then does the long transaction end.
      let freed = Promise.resolve();
      const onTableInUse = () => {
        freed = others.many(sql`SELECT id FROM operation_audit LIMIT 1`).then(() => long.release());
      };
      expect(await migrate(migrating, { onTableInUse, pauseMs: 500 })).to.deep.equal(['20261217-audit-time']);
      await freed;
    });

    it('a migration that was interrupted by a crash is completed at the next start', async () => {
      const broken = await open(await sharedDatabase());
      await broken.change(sql`DROP TABLE stage_slot`);
      await broken.change(sql`DELETE FROM schema_migration`);
      expect(await migrate(broken)).to.deep.equal(allMigrations);
      expect(await tablesOf(broken)).to.deep.equal(await tablesOf(store));
    });

    it('if a migration crashed before it had copied the months of earlier pushes, the next start copies them', async () => {
      const broken = await open(await sharedDatabase());
      await insertRow(broken, PushedRows, {
        push_id: '1',
        row_no: 1,
        receipt_index: 0,
        content_hash: 'hash',
        bill_year_month: '2026-05',
      });
      await broken.change(sql`DELETE FROM schema_migration WHERE name = '20261217-console'`);
      await migrate(broken);
      expect(await broken.many(sql`SELECT bill_year_month month FROM push_month`)).to.deep.equal([
        { month: '2026-05' },
      ]);
    });

    it('ENG-12 a migration leaves no session that would be idle for an hour', async () => {
      const migrated = await open(await sharedDatabase());
      await migrate(migrated);
      // A migration raises the timeout of its session from the usual 25 s. SLEEP makes the four queries use all four
      // connections of the pool.
      const timeouts = await Promise.all(
        Array.from({ length: 4 }, () =>
          migrated.one(sql`SELECT @@session.wait_timeout ${AS.text('s')}, SLEEP(0.02)`),
        ),
      );
      expect(timeouts.map(({ s }) => Number(s))).to.deep.equal([25, 25, 25, 25]);
    });

    it('RUN-3 a pool of one connection is refused with an explanation, because a migration would wait for itself forever', async () => {
      const lone = await open(emptyDatabase, 1);
      const outcome = await migrate(lone).catch((error: Failure) => error);
      expect(outcome).to.be.instanceOf(Failure).with.property('code', 'DATABASE_NOT_READY');
      expect((outcome as Failure).message)
        .to.include('ROOFTALLY_DATABASE_POOL')
        .and.to.include('2');
    });
  });

  // `expectCases` inserts the given rows, changed by the first part of each case, and expects the second part as the
  // result. In a change, `{}` keeps a given row as it is or adds one with default values, `[]` leaves the row out, and a
  // list gives several rows. By default, ids are 1, the month is 2026-10, a bill is not verified and has `acceptNo` 5,
  // and a failure has the time `EARLIER`.
  describe('rows that migrations fill in', () => {
    /** Returns a function that runs a migration's INSERTs and UPDATEs, and returns all values of the query. */
    async function readAfter(name: string, query: Statement) {
      const migration = migrations
        .map((Class) => new Class(store.orm.driver, store.orm.config))
        .find((one) => one.name === name)!;
      await migration.up();
      const writes = migration
        .getQueries()
        .map(String)
        .filter((text) => /^(insert|update)/.test(text));
      return async (db: Db) => {
        for (const write of writes) await db.change(plain(write));
        return (await db.many(query)).flatMap(Object.values);
      };
    }

    it('the reason for a lost verification follows from the last verification in the audit', async () => {
      const verdict = (partnerQueryStatus: string) =>
        ({
          after_state: JSON.stringify({ partnerQueryStatus, acceptNo: '5' }),
        }) satisfies Columns<typeof Audits>;
      await expectCases(
        store,
        { bill: {}, audit: { id: 7, action: 'BILL_VERIFICATION', ...verdict('VERIFIED') } },
        await readAfter(
          '20261217-bulk-actions',
          sql`SELECT ${PartnerBills.lostVerification} FROM ${PartnerBills}`,
        ),
        [
          [{}, ['PLATFORM_BILL_CHANGED']],
          [{ bill: { accept_no: 6 } }, ['PUSHED_AGAIN']],
          [{ bill: { lost_verification: 'PUSHED_AGAIN' } }, ['PUSHED_AGAIN']],
          [{ bill: { partner_query_status: 'VERIFIED' } }, [null]],
          [{ audit: { target: '2' } }, [null]],
          [{ audit: { action: 'PARTNER_CHANGE' } }, [null]],
          [{ audit: [{}, { id: 8, ...verdict('UNQUALIFIED') }] }, [null]],
        ],
      );
    });

    it('earlier failed payments are copied from their events, once', async () => {
      const answer = (outcome: string, orderBillId = '3') => ({
        answer: JSON.stringify({ outcome, orderBillId }),
      });
      const columns = pick(
        PaymentFailures,
        'paymentOrderId',
        'orderBillId',
        'partnerBillId',
        'billYearMonth',
        'failedTime',
        'createTime',
      );
      await expectCases(
        store,
        {
          event: { payment_order_id: 2, create_time: LATER, ...answer('FAILED') },
          orderBill: { id: 3, partner_bill_id: 4 },
        },
        await readAfter('20261217-payment-failures', sql`SELECT ${columns} FROM ${PaymentFailures}`),
        [
          [{}, ['2', '3', '4', '2026-10', LATER, LATER]],
          [{ failure: {} }, ['1', '1', '1', '2026-10', EARLIER, EARLIER]],
          [{ event: answer('PAID') }, []],
          [{ event: answer('FAILED', '4') }, []],
          [{ event: { kind: 'AUDIT_RESULT' } }, []],
        ],
      );
    });

    it('earlier pushes get their well-formed months, and are open unless they have a completion', async () => {
      const sent = (month: string) => ({ sent: { bill_year_month: month } }) satisfies Variant;
      await expectCases(
        store,
        {},
        await readAfter('20261217-console', sql`SELECT ${PushMonths.billYearMonth} FROM ${PushMonths}`),
        [
          ...['2026-01', '2026-09', '2026-10', '2026-12'].map((month): RowCase => [sent(month), [month]]),
          ...['2026-00', '2026-13', '2026-101', '12026-10'].map((month): RowCase => [sent(month), []]),
        ],
      );
      await expectCases(
        store,
        { push: {} },
        await readAfter(
          '20261207-completions-and-retention',
          sql`SELECT ${OpenPushes.pushId} FROM ${OpenPushes}`,
        ),
        [
          [{}, ['1']],
          [{ open: {} }, ['1']],
          [{ completion: {} }, []],
        ],
      );
    });
  });

  describe('the check at every start', () => {
    it('a migrated database is accepted, and the check leaves nothing in it', async () => {
      await checkDatabase(store);
      expect(await store.many(sql`SELECT stage FROM stage_control`)).to.deep.equal([]);
    });

    const keys: [rule: string, table: string, key: string][] = [
      ['ENG-3', 'fi_async_task', 'uk_task_code_business'],
      ['ING-3', 'pushed_row', 'uk_pushed_row_receipt'],
      ['DEC-3', 'station_mapping', 'uk_mapping_partner_platform'],
      ['STA-5', 'fi_customer_account_partner', 'uk_partner_account'],
      ['STA-8', 'fi_customer_bill_partner', 'uk_partner_bill'],
      ['DIF-7', 'fi_monthly_income_difference', 'uk_income_difference'],
      ['DEC-9', 'fi_resident_income_payment_bill_dimension_snapshot', 'uk_bill_snapshot'],
      ['LCK-17', 'fi_resident_income_payment_bill_lock', 'uk_bill_lock_key'],
    ];
    it(`${keys.map(([rule]) => rule).join(' ')} all missing unique keys are named together, with instructions`, async () => {
      const broken = await open(await sharedDatabase());
      for (const [, table, key] of keys) await broken.change(plain(`ALTER TABLE ${table} DROP INDEX ${key}`));
      const refusal = await refusalOf(broken);
      expect(refusal).to.include({ code: 'DATABASE_NOT_READY', retryable: false, affects: 'platform' });
      for (const [rule, table, key] of keys)
        expect(refusal.message, rule).to.include(`unique key ${key} of table ${table} is missing`);
      const statements = refusal.message.match(/ALTER TABLE [^;]*;/g) ?? [];
      expect(statements).to.have.length(keys.length);
      for (const statement of statements) await broken.change(plain(statement));
      await checkDatabase(broken);
    });

    const repairable: [what: string, table: string, change: string][] = [
      ['a key that is missing', 'fi_customer_bill_partner', 'DROP INDEX uk_partner_bill'],
      [
        'a key of that name that is not unique',
        'fi_customer_bill_partner',
        'DROP INDEX uk_partner_bill, ADD INDEX uk_partner_bill (customer_account_id, bill_year_month)',
      ],
      [
        'a key of that name on other columns',
        'fi_customer_bill_partner',
        'DROP INDEX uk_partner_bill, ADD UNIQUE INDEX uk_partner_bill (bill_year_month, id)',
      ],
      ['a primary key that is missing', 'income_diff_handover', 'DROP PRIMARY KEY'],
    ];
    for (const [what, table, change] of repairable) {
      it(`RUN-3 ${what} is refused, and the statement in the error message repairs it`, async () => {
        const broken = await open(await sharedDatabase());
        await broken.change(plain(`ALTER TABLE ${table} ${change}`));
        const statement = /ALTER TABLE [^;]*;/.exec((await refusalOf(broken)).message)?.[0];
        await broken.change(plain(statement!));
        await checkDatabase(broken);
        expect((await broken.orm.schema.getUpdateSchemaSQL({ wrap: false })).trim()).to.equal('');
      });
    }

    it('RUN-3 for a database without any of our tables, the error says to migrate it', async () => {
      const empty = await open(emptyDatabase);
      const refusal = await refusalOf(empty);
      expect(refusal.code).to.equal('DATABASE_NOT_READY');
      expect(refusal.message).to.match(/tables are missing .*fi_async_task.*run "rooftally migrate"/);
    });

    it('ENG-10 RUN-3 a driver that counts changed instead of matched rows is refused', async () => {
      const wrong = await open(testStore.databaseUrl, 2, {
        driverOptions: { bigNumberStrings: true, flags: ['-FOUND_ROWS'] },
      });
      expect((await refusalOf(wrong)).message).to.include('FOUND_ROWS');
    });

    it('RUN-3 STA-1 sessions with another isolation level, and ENG-12 with a long lock timeout, are refused', async () => {
      const wrong = await open(testStore.databaseUrl, 2, { onCreateConnection: async () => {} });
      const { message } = await refusalOf(wrong);
      expect(message).to.include('REPEATABLE-READ instead of READ-COMMITTED');
      expect(message).to.include('innodb_lock_wait_timeout is 50 s');
    });
  });
});
