/**
 * Values are quoted by the client, with backslashes. If the server's SQL mode treated a backslash as a normal
 * character, text from a partner could end its quotes and continue as SQL.
 */

import type { Options } from '@mikro-orm/mysql';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { closeStore, migrate, openStore } from '../../src/store/open-store.ts';
import { checkDatabase } from '../../src/store/schema-check.ts';
import { AS, pick, sql } from '../../src/store/statement.ts';
import { PushedRows } from '../support/database/tables.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { push, startTestSystem, type TestSystem, untilDone } from '../support/system/rooftally.ts';

const INSTANCE = 'sql-mode';
/** Server-wide settings that some administrators use. */
const SERVER_OPTIONS = {
  'sql-mode': 'NO_BACKSLASH_ESCAPES,ANSI_QUOTES,PIPES_AS_CONCAT,IGNORE_SPACE',
  autocommit: '0',
  'log-bin': 'binlog',
  'character-set-server': 'gbk',
  'collation-server': 'gbk_chinese_ci',
  'loose-character-set-client-handshake': 'OFF',
  'loose-innodb-redo-log-capacity': '64M',
  'innodb-buffer-pool-size': '64M',
};

describe('store: a server with another SQL mode and character set', function () {
  this.timeout(180_000);
  let own: Stack;
  let system: TestSystem;
  before(async () => {
    own = await startSmallStack(INSTANCE, { mysqlOptions: SERVER_OPTIONS });
    system = await startTestSystem({ stack: own });
  });
  after(async () => {
    await system?.stop();
    await own.stop();
    removeSmallStack(INSTANCE);
  });

  it('RUN-4 every session sets its own mode, whatever program started it', async () => {
    const migrating = await openStore(
      mikroOrmOptions({ databaseUrl: system.database.databaseUrl, poolMax: 2 }),
    );
    try {
      await migrate(migrating);
      for (const store of [system.store, migrating]) {
        const session = await store.one(
          sql`SELECT @@session.sql_mode ${AS.text('mode')}, @@session.character_set_client ${AS.text('charset')},
                     @@global.sql_mode ${AS.text('server')}`,
        );
        expect(session.server).to.include('NO_BACKSLASH_ESCAPES');
        expect(session.mode)
          .to.include('STRICT_TRANS_TABLES')
          .and.to.not.match(/BACKSLASH|QUOTES|PIPES/);
        expect(session.charset).to.equal('utf8mb4');
        expect(session.mode.split(',')).to.include.members([
          'ERROR_FOR_DIVISION_BY_ZERO',
          'NO_ZERO_IN_DATE',
          'NO_ZERO_DATE',
          'NO_ENGINE_SUBSTITUTION',
        ]);
      }
    } finally {
      await closeStore(migrating);
    }
  });

  it('RUN-4 a single write is committed and a list is whole, whatever the server’s defaults for sessions are', async () => {
    const defaults = sql`GLOBAL sql_safe_updates = 1, GLOBAL sql_select_limit = 1, GLOBAL max_join_size = 1,
      GLOBAL completion_type = 'CHAIN'`;
    await system.store.change(sql`SET ${defaults}`);
    const store = await system.database.openAnother();
    try {
      await store.change(sql`CREATE TABLE written (id int PRIMARY KEY, value int)`);
      await store.transaction('test', (tx) => tx.change(sql`INSERT INTO written VALUES (1, 0), (2, 0)`));
      await store.change(sql`UPDATE written SET value = 7`);
      await closeStore(store);
      expect(await system.store.many(sql`SELECT value FROM written`)).to.deep.equal([
        { value: 7 },
        { value: 7 },
      ]);
    } finally {
      await system.store.change(sql`SET GLOBAL sql_safe_updates = DEFAULT, GLOBAL sql_select_limit = DEFAULT,
        GLOBAL max_join_size = DEFAULT, GLOBAL completion_type = DEFAULT`);
    }
  });

  it('RUN-3 a binary log of statements is refused before the first write, with advice', () =>
    // Rooftally is stopped meanwhile, because its new sessions would keep the format.
    system.restart(async () => {
      await system.store.change(sql`SET GLOBAL binlog_format = 'STATEMENT'`);
      const store = await system.database.openAnother();
      try {
        for (const start of [migrate, checkDatabase]) {
          const refusal = await start(store).catch((error: Error) => error);
          expect(refusal).to.include({ code: 'DATABASE_NOT_READY', retryable: false });
          expect(String(refusal)).to.include('binlog_format=ROW');
        }
      } finally {
        // A session that `system.store` opened now would keep the format, too.
        await store.change(sql`SET GLOBAL binlog_format = 'ROW'`);
      }
    }));

  it('RUN-4 RUN-3 if sessions have such a mode, the start is refused, and the error names it', async () => {
    // This hook normally sets the session's mode. Without it, sessions keep the mode of the server.
    const change: Partial<Options> = { onCreateConnection: async () => {} };
    const options = {
      ...mikroOrmOptions({ databaseUrl: system.database.databaseUrl, poolMax: 2 }),
      ...change,
    };
    const wrong = await openStore(options);
    try {
      const refusal = await checkDatabase(wrong).catch((error: Error) => error.message);
      expect(refusal).to.include('the SQL mode NO_BACKSLASH_ESCAPES, ANSI_QUOTES, PIPES_AS_CONCAT');
      expect(refusal).to.include('without the SQL mode STRICT_TRANS_TABLES');
    } finally {
      await closeStore(wrong);
    }
  });

  /**
   * Both texts end an SQL string if backslashes do not escape. The second also does so in GBK, where a backslash can
   * be the second byte of a character.
   */
  const ATTACKS = [`x', (SELECT 1)) -- `, `뽜' || "y" -- 縗'`];
  const STATION_FIELDS = ['householdName', 'rentPayMethod'];
  const BILL_FIELDS = ['remark', 'reason', 'settlementBatchNo', 'rowId'];

  it('RUN-4 text from partners is stored without changes, through all stages', async () => {
    const roofs = await makeRoofs(system.store, { stations: 1, months: ['2026-01'] });
    const [station] = roofs.pushOf();
    for (const text of ATTACKS) {
      const texts = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, text]));
      const bills = station!.bills.map((bill) => ({ ...bill, ...texts(BILL_FIELDS) }));
      const pushed = { ...station!, ...texts(STATION_FIELDS), bills };
      const { status, body } = await push(system.url, roofs.partner.key, [pushed]);
      expect(status, text).to.equal(202);
      const row = await system.store.one(
        sql`SELECT ${pick(PushedRows, 'householdName', 'rentPayMethod')}, ${PushedRows.remark},
                   ${PushedRows.reason}, ${pick(PushedRows, 'settlementBatchNo', 'rowId')} FROM ${PushedRows}
             WHERE ${PushedRows.pushId} = ${body.pushId}`,
      );
      expect(row).to.deep.equal(texts([...STATION_FIELDS, ...BILL_FIELDS]));
      await untilDone(system.url, roofs.partner.key, body.pushId);
    }
  });

  it('RUN-4 the same applies to unknown station numbers and idempotency keys', async () => {
    const roofs = await makeRoofs(system.store, { stations: 1, months: ['2026-01'] });
    const [station] = roofs.pushOf();
    for (const text of ATTACKS) {
      const unknown = { ...station!, partnerStationNo: text.trim(), partnerStationId: text };
      const { status, body } = await push(system.url, roofs.partner.key, [station!, unknown]);
      expect([status, body.counts.refused]).to.deep.equal([202, 1]);
      const row = await system.store.one(
        sql`SELECT ${PushedRows.partnerStationNo} number, ${PushedRows.partnerStationId} id FROM ${PushedRows}
             WHERE ${PushedRows.pushId} = ${body.pushId} AND ${PushedRows.accepted} = 0`,
      );
      expect(row).to.deep.equal({ number: text.trim(), id: text });
      const identity = `it's'||"${text.length}"||\\`;
      const first = await push(system.url, roofs.partner.key, roofs.pushOf(), identity);
      const again = await push(system.url, roofs.partner.key, roofs.pushOf(), identity);
      expect([again.body.code, again.body.pushId]).to.deep.equal(['IDEMPOTENCY', first.body.pushId]);
    }
  });
});
