/**
 * Databases that must be refused, such as those that accept SKIP LOCKED but ignore it, and the lock of a migration.
 * The tests simulate other servers and settings by rewriting the text of queries (`store.rewrite`).
 */

import { mock } from 'node:test';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import type { Failure } from '../../src/errors/errors.ts';
import { closeStore, migrate, openStore } from '../../src/store/open-store.ts';
import { checkDatabase } from '../../src/store/schema-check.ts';
import type { Statement } from '../../src/store/statement.ts';
import { sql } from '../../src/store/statement.ts';
import { Store } from '../../src/store/store.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import { isWritable } from '../../src/store/writable.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { expectCases } from '../support/database/row-cases.ts';

class RewritingStore extends Store {
  rewrite: (statement: string) => string = (statement) => statement;

  protected override run(statement: Statement, answer: 'all' | 'run'): Promise<unknown> {
    return super.run(this.#rewritten(statement, answer), answer);
  }

  override transaction<T>(name: string, work: (tx: Transaction) => Promise<T>): Promise<T> {
    return super.transaction(name, (tx) => {
      // `run` is protected.
      const runner = tx as unknown as { run(statement: Statement, answer: 'all' | 'run'): Promise<unknown> };
      const run = runner.run.bind(tx);
      runner.run = (statement, answer) => run(this.#rewritten(statement, answer), answer);
      return work(tx);
    });
  }

  #rewritten(statement: Statement, answer: 'all' | 'run'): Statement {
    return answer === 'all' ? { ...statement, text: this.rewrite(statement.text) } : statement;
  }
}

describe('store: row locks', () => {
  let testStore: TestStore;
  let store: RewritingStore;
  before(async () => {
    testStore = await openTestStore();
    store = new RewritingStore(testStore.store.orm);
  });
  after(() => testStore.drop());
  afterEach(() => {
    store.rewrite = (statement) => statement;
  });
  const refusalOf = (work: Promise<unknown>): Promise<Failure> =>
    work.then(
      () => expect.fail('it was accepted'),
      (error: Failure) => error,
    );

  it('RUN-3 a database that can skip locked rows is accepted, with a pool of two connections, and no lock remains', async () => {
    const small = await openStore(mikroOrmOptions({ databaseUrl: testStore.databaseUrl, poolMax: 2 }));
    try {
      await Promise.all([checkDatabase(small), checkDatabase(store), checkDatabase(testStore.store)]);
      const locked = await testStore.store.many(
        sql`SELECT trx_id FROM information_schema.innodb_trx WHERE trx_rows_locked > 0`,
      );
      expect(locked).to.deep.equal([]);
    } finally {
      await closeStore(small);
    }
  });

  for (const [what, left] of [
    ['does not lock at all', / FOR UPDATE SKIP LOCKED/],
    ['waits for the lock instead of skipping', / SKIP LOCKED/],
  ] as const) {
    it(`RUN-3 a database that ${what} is refused, and the error names databases that work`, async () => {
      store.rewrite = (statement) => statement.replace(left, '');
      const refusal = await refusalOf(checkDatabase(store));
      expect(refusal).to.include({ code: 'DATABASE_NOT_READY', retryable: false });
      expect(refusal.message).to.match(/SKIP LOCKED does not skip.*MySQL 8\.4/);
    });
  }

  it('RUN-3 TiDB is refused before a schema is created', async () => {
    store.rewrite = (statement) => statement.replace('VERSION()', "'8.0.11-TiDB-v8.5.6'");
    const refusal = await refusalOf(migrate(store));
    expect(refusal).to.include({ code: 'DATABASE_NOT_READY', retryable: false });
    expect(refusal.message).to.match(/TiDB.*SKIP LOCKED.*MySQL 8\.4/);
  });

  it('RUN-3 a MySQL below 8.0.21 is refused before the first migration', async () => {
    const migrateOn = (version: string) => {
      store.rewrite = (statement) => statement.replace('VERSION()', `'${version}'`);
      return migrate(store);
    };
    for (const version of ['5.7.44-log', '8.0.3', '8.0.19', '8.0.20-0ubuntu0.20.04.1'])
      expect((await refusalOf(migrateOn(version))).message).to.match(/need 8\.0\.21.*MySQL 8\.4/);
    for (const version of ['8.0.21', '8.0.21-log', '10.0.1', '5.5.5-10.11.6-MariaDB'])
      expect(await migrateOn(version), version).to.deep.equal([]);
  });

  it('RUN-3 OceanBase is refused before a schema is created', async () => {
    store.rewrite = (statement) => statement.replace('VERSION()', "'5.7.25-OceanBase_CE-v4.3.5.0'");
    const refusal = await refusalOf(migrate(store));
    expect(refusal).to.include({ code: 'DATABASE_NOT_READY', retryable: false });
    expect(refusal.message).to.match(/^OceanBase.*MySQL 8\.4/);
  });

  it('a migration gives up after waiting five minutes for another one', async () => {
    // The wait ends at once, with the result for a timeout.
    store.rewrite = (statement) => statement.replace('GET_LOCK(?, ?)', '? IS NULL OR ? <> 300');
    expect((await refusalOf(migrate(store))).code).to.equal('MIGRATION_BUSY');
  });

  it('RUN-3 a database that refuses named locks is refused with advice', async () => {
    // Percona XtraDB Cluster fails the statement. NULL is the function's own result for an error.
    for (const [call, reason] of [
      ['NO_SUCH_LOCK(?, ?)', /NO_SUCH_LOCK|FUNCTION/],
      ['NULL + (? = ?)', /NULL/],
    ] as const) {
      store.rewrite = (statement) => statement.replace('GET_LOCK(?, ?)', call);
      const refusal = await refusalOf(migrate(store));
      expect(refusal, call).to.include({ code: 'DATABASE_NOT_READY', retryable: false });
      expect(refusal.message)
        .to.match(reason)
        .and.to.match(/named locks \(GET_LOCK\).*pxc_strict_mode/);
    }
  });

  it('an outage during the wait for the lock of a migration is not taken for a refusal of named locks', async () => {
    const outage = Object.assign(new Error('Server shutdown in progress'), {
      errno: 1053,
      sqlState: '08S01',
    });
    store.rewrite = (statement) => {
      if (statement.includes('GET_LOCK')) throw outage;
      return statement;
    };
    expect((await refusalOf(migrate(store))).message).not.to.include('named locks');
  });

  // With this rewrite, the migration gets its lock only if the idle timeout is long enough. Otherwise `migrate` throws.
  it('the session of a migration may be idle for an hour, and releases its lock at the end', async () => {
    store.rewrite = (statement) =>
      statement.replace('GET_LOCK(', '@@session.wait_timeout >= 3600 AND GET_LOCK(');
    await migrate(store);
    const holders = await store.many(
      sql`SELECT 1 FROM information_schema.processlist WHERE db = DATABASE() AND id = IS_USED_LOCK('rooftally-migration')`,
    );
    expect(holders).to.deep.equal([]);
  });

  it('the check for writes matches no row, so that it locks none', async () => {
    // `isWritable` sends an UPDATE to the table of pushes. With one push in this table, it must return true, and the
    // UPDATE must match 0 rows.
    await expectCases(
      store,
      { push: {} },
      async (tx) => {
        const change = mock.method(tx, 'change');
        return [await isWritable(tx), await change.mock.calls[0]!.result];
      },
      [[{}, [true, 0]]],
    );
  });

  for (const [variable, value, message] of [
    ['character_set_client', 'gbk', 'character set gbk instead of utf8mb4'],
    ['sql_mode', 'STRICT_TRANS_TABLES,HIGH_NOT_PRECEDENCE', 'with the SQL mode HIGH_NOT_PRECEDENCE'],
  ])
    it(`RUN-3 RUN-4 a database whose sessions keep ${value} is refused`, async () => {
      store.rewrite = (statement) => statement.replace(`@@session.${variable}`, `'${value}'`);
      expect((await refusalOf(checkDatabase(store))).message).to.include(message);
    });

  it('RUN-3 sessions in another time zone, or that wait more than five seconds for a lock, are refused', async () => {
    for (const seconds of [5, 6]) {
      store.rewrite = (statement) =>
        statement
          .replace('@@session.time_zone', "'+08:00'")
          .replace('@@session.innodb_lock_wait_timeout', String(seconds));
      const { message } = await refusalOf(checkDatabase(store));
      expect(message).to.include('time zone +08:00');
      expect(message.includes(`is ${seconds} s`)).to.equal(seconds === 6);
    }
  });
});
