/**
 * No id is assigned twice, even after tables were emptied or restored from a backup, which resets their counters.
 *
 * A transaction that finds that a table was replaced does not commit. The counters of all tables are raised to a
 * number that follows the clock (microseconds since 2026), and the transaction is repeated. An id divided by 10^15 is
 * the number of its installation. Each test has a new database; a first `create()` lets the store see it before the
 * damage.
 */
import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { recordOperation } from '../../src/store/audit/operation-audit.ts';
import type { Db } from '../../src/store/db.ts';
import { claimInstallation, renumberInstallation } from '../../src/store/installation/claim-installation.ts';
import { listIdTables } from '../../src/store/installation/id-tables.ts';
import { AS, pick, type Statement, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { Audits, Credentials, Installations } from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { eventually } from '../support/engine/engine.ts';
import { changeRow, insertNumberedRow } from '../support/rows/factory.ts';

const TABLE = Credentials;
/** A higher id shows that the counters were raised: raised counters follow the clock, and tests insert few rows. */
const RAISED = 1_000_000_000n;

describe('store: unique ids', () => {
  let testStore: TestStore;
  let store: Store;
  beforeEach(async () => {
    testStore = await openTestStore({}, { isNew: true });
    store = testStore.store;
  });
  afterEach(() => testStore.drop());

  const insert = async (db: Db): Promise<bigint> =>
    BigInt(
      await insertNumberedRow(db, TABLE, {
        partner_org_id: '1',
        key_hash: randomBytes(32).toString('hex'),
        label: 'test',
      }),
    );
  /** Inserts a row in a transaction of its own, and returns its id. */
  const create = (by = store) => by.transaction('test', insert);

  it('IDS-1 all tables that assign ids are known, with their columns that must contain JSON', async () => {
    const rows = await store.many(
      sql`SELECT c.table_name ${AS.text('name')}, c.data_type ${AS.text('type')},
                 (SELECT GROUP_CONCAT(j.column_name ORDER BY j.ordinal_position) FROM information_schema.columns j
                   WHERE j.table_schema = c.table_schema AND j.table_name = c.table_name AND j.is_nullable = 'NO'
                     AND (j.data_type = 'json' OR j.column_type = 'longtext')) ${AS.textOrNull('json')}
            FROM information_schema.columns c
           WHERE c.table_schema = DATABASE() AND c.extra LIKE '%auto_increment%'
             AND c.table_name NOT IN ('schema_migration', 'push_number')`,
    );
    // A counter is raised by inserting a row and rolling it back. This row needs valid JSON in these columns.
    const known = listIdTables(store.orm);
    expect(known.map(({ name, jsonColumns }) => [name, jsonColumns.join()])).to.have.deep.members(
      rows.map(({ name, json }) => [name, json ?? '']),
    );
    expect(new Set(rows.map(({ type }) => type)), 'wide enough').to.deep.equal(new Set(['bigint']));
  });

  it('IDS-1 ids of a new database begin at 1, for every process', async () => {
    expect(await create()).to.equal(1n);
    expect(await create(await testStore.openAnother())).to.equal(2n);
  });

  const replacements: [what: string, statements: Statement[]][] = [
    [
      'created again',
      [sql`CREATE TABLE old LIKE ${TABLE}`, sql`DROP TABLE ${TABLE}`, sql`RENAME TABLE old TO ${TABLE}`],
    ],
    ['emptied with TRUNCATE', [sql`TRUNCATE ${TABLE}`]],
  ];
  for (const [what, statements] of replacements) {
    it(`IDS-1 if one table was ${what}, no table continues with its old counter, and nothing is written twice`, async () => {
      await create();
      await untilLaterThanCreated();
      for (const statement of statements) await store.change(statement);
      const id = await create();
      expect(id > RAISED).to.equal(true);
      expect(await store.many(sql`SELECT ${TABLE.id} FROM ${TABLE}`)).to.deep.equal([{ id: String(id) }]);
      for (const { name, idColumn } of listIdTables(store.orm)) {
        expect(await nextId(name), name).to.satisfy((next: bigint) => next > RAISED);
        expect(
          await store.many(
            sql`SELECT ${plain(idColumn)} FROM ${plain(name)} WHERE ${plain(idColumn)} <> ${String(id)}`,
          ),
          name,
        ).to.be.empty;
      }
    });
  }

  /** Creation times of tables have whole seconds, so a replacement is noticed only from the next second on. */
  const untilLaterThanCreated = () =>
    eventually('the second after the table was created', async () => {
      const { later } = await store.one(
        sql`SELECT CREATE_TIME < NOW() ${AS.text('later')} FROM information_schema.tables
             WHERE table_schema = DATABASE() AND table_name = ${TABLE.text}`,
      );
      return Number(later) === 1;
    });

  async function nextId(table: string): Promise<bigint> {
    const { 'Create Table': text } = await store.one<{ 'Create Table': string }>(
      plain(`SHOW CREATE TABLE ${table}`),
    );
    return BigInt(/AUTO_INCREMENT=(\d+)/.exec(text)?.[1] ?? 0);
  }

  it('IDS-1 a TRUNCATE in another database moves no counter and repeats no transaction', async () => {
    const neighbour = `${new URL(testStore.databaseUrl).pathname.slice(1)}_neighbour`;
    const other = await testStore.openAnother();
    await store.change(plain(`CREATE DATABASE ${neighbour}`));
    try {
      await store.change(plain(`CREATE TABLE ${neighbour}.staging (id int PRIMARY KEY)`));
      const ids = [await create(other)];
      for (const by of [store, other, store])
        await by.transaction('test', async (tx) => {
          ids.push(await insert(tx));
          await store.change(plain(`TRUNCATE ${neighbour}.staging`));
          await store.many(plain(`SELECT id FROM ${neighbour}.staging`));
        });
      expect(ids).to.deep.equal([1n, 2n, 3n, 4n]);
    } finally {
      await store.change(plain(`DROP DATABASE ${neighbour}`));
    }
  });

  it('IDS-1 a table that was emptied and filled with older rows is noticed by a transaction on another table', async () => {
    for (let rows = 0; rows < 3; rows++) await create();
    await store.change(sql`TRUNCATE ${TABLE}`);
    await store.change(
      sql`INSERT IGNORE INTO ${TABLE} (${TABLE.id}, ${TABLE.keyHash}) VALUES (1, 'restored')`,
    );
    await store.insert(
      sql`INSERT INTO ${Audits} (${Audits.actor}, ${Audits.action}, ${Audits.target}) VALUES ('a', 'b', 'c')`,
    );
    expect((await nextId(TABLE.text)) > RAISED).to.equal(true);
  });

  it('IDS-1 a transaction that was running when a table was replaced commits no id of the old counter', async () => {
    await create();
    let attempts = 0;
    const id = await store.transaction('test', async (tx) => {
      attempts++;
      if (attempts === 1) await store.change(sql`TRUNCATE ${TABLE}`);
      return insert(tx);
    });
    expect(attempts).to.equal(2);
    expect(id > RAISED).to.equal(true);
  });

  it('IDS-1 a transaction with an id of the old counter does not commit it, even if another one has raised the counters since', async () => {
    const other = await testStore.openAnother();
    await create();
    await create(other);
    await store.change(sql`TRUNCATE ${TABLE}`);
    const ids: bigint[] = [];
    await store.transaction('test', async (tx) => {
      ids.push(await insert(tx));
      if (ids.length === 1) expect((await create(other)) > RAISED).to.equal(true);
    });
    expect(ids[0], 'of the old counter').to.equal(1n);
    expect(ids.slice(1).map((id) => id > RAISED)).to.deep.equal([true]);
  });

  it('IDS-1 an audit entry that is written outside a transaction gets no id of an old counter', async () => {
    await create();
    const record = () =>
      recordOperation(store, {
        actor: 'Li',
        action: 'SIGN_IN',
        target: 'console',
        before: null,
        after: null,
        reason: null,
      });
    await record();
    await store.change(sql`TRUNCATE ${Audits}`);
    await record();
    const { id } = await store.one(sql`SELECT ${pick(Audits, 'id')} FROM ${Audits}`);
    expect(BigInt(id) > RAISED).to.equal(true);
  });

  it('IDS-1 if one table refuses rows, the others still get new ids', async () => {
    await create();
    await store.change(
      sql`ALTER TABLE ${Audits} ADD CONSTRAINT refuses CHECK (LENGTH(${Audits.actor}) > 80)`,
    );
    await store.change(sql`TRUNCATE ${TABLE}`);
    const audit = () =>
      store.insert(
        sql`INSERT INTO ${Audits} (${Audits.actor}, ${Audits.action}, ${Audits.target}) VALUES ('a', 'b', 'c')`,
      );
    expect((await create()) > RAISED).to.equal(true);
    expect(await audit().catch((error: Error) => error.message)).to.include('refuses');
    expect((await create()) > RAISED).to.equal(true);
    await store.change(sql`ALTER TABLE ${Audits} DROP CONSTRAINT refuses`);
    expect(BigInt(await audit()) > RAISED).to.equal(true);
  });

  it('IDS-1 if several processes find old counters, one of them raises the counters', async () => {
    await create();
    const stores = await Promise.all([1, 2, 3].map(() => testStore.openAnother()));
    await store.change(sql`TRUNCATE ${TABLE}`);
    const ids = await Promise.all(stores.map(create));
    expect(ids.every((id) => id > RAISED)).to.equal(true);
    // The ids are close together. Each further raise would have made the counter jump again.
    const millions = new Set(ids.map((id) => id / 1_000_000n));
    expect(millions.size, 'counted on from one number').to.equal(1);
  });

  it('IDS-1 if all tables of a database were emptied, the ids do not begin again', async () => {
    await create();
    for (const { name } of listIdTables(store.orm)) await store.change(plain(`TRUNCATE ${name}`));
    await store.change(sql`TRUNCATE ${Installations}`);
    expect((await create()) > RAISED).to.equal(true);
  });

  it('IDS-1 ids that were assigned while a clock was ahead are not reached again, even if their rows are gone', async () => {
    const createAfterLoss = async () => {
      await store.change(sql`TRUNCATE ${TABLE}`);
      return create();
    };
    const ahead = await withProcessClock(3_600_000, createAfterLoss);
    expect((await createAfterLoss()) > ahead).to.equal(true);
  });

  it('IDS-2 an empty database stores the number of its installation, and its ids begin with this number', async () => {
    await claimInstallation(store, 12);
    expect(await create()).to.equal(12_000_000_000_000_001n);
    const refusal = await claimInstallation(store, 13).catch((error: Error) => error);
    expect(refusal).to.include({ code: 'OTHER_INSTALLATION' });
    expect((refusal as Error).message).to.include('ROOFTALLY_INSTALLATION is 13. Set it to 12');
  });

  it('IDS-2 a copy of a database with its own number creates no id that the original also creates', async () => {
    await create();
    // `renumberInstallation` returns the previous number.
    expect(await renumberInstallation(store, 5)).to.equal(0);
    expect((await create()) / 10n ** 15n).to.equal(5n);
    await claimInstallation(store, 5);
    expect(await claimInstallation(store, 0).catch((error) => error), 'the former number').to.include({
      code: 'OTHER_INSTALLATION',
    });
  });

  it('ENG-12 the session that has raised the counters keeps its short wait for locked tables', async () => {
    const own = await testStore.openAnother();
    await renumberInstallation(own, 5);
    const { waitS } = await own.one(sql`SELECT @@session.lock_wait_timeout ${AS.text('waitS')}`);
    // Raising the counters changes this setting for a moment. Two seconds is the default of our sessions.
    expect(Number(waitS)).to.equal(2);
  });

  it('IDS-1 IDS-2 raised counters stay in the range of the installation, and above the highest id of any table', async () => {
    await claimInstallation(store, 12);
    await store.change(sql`DELETE FROM ${Installations}`);
    const afterLoss = await withProcessClock(-3_600_000, create);
    expect(afterLoss / 10n ** 15n, 'after the row of the installation was lost').to.equal(12n);
    const minuteAgo = BigInt(Date.now() - 60_000 - Date.UTC(2026, 0, 1)) * 1_000n;
    expect(afterLoss % 10n ** 15n > minuteAgo, 'by the later clock').to.equal(true);
    const highest = 12_900_000_000_000_000n;
    await insertNumberedRow(store, Audits, { id: String(highest), actor: 'a', action: 'A', target: 't' });
    // The incarnation identifies the tables for which the counters are valid. A restored backup has another one.
    await changeRow(store, Installations, { id: 1 }, { incarnation: 'of a backup' });
    expect((await create(await testStore.openAnother())) > highest, 'in a new process').to.equal(true);
    expect(await renumberInstallation(await testStore.openAnother(), 13)).to.equal(12);
    expect((await create()) / 10n ** 15n, 'renumbered by another process').to.equal(13n);
  });
});
