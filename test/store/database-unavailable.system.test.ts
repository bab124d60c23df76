/**
 * Distinguishes outages of a real MySQL server from errors in a statement. The errors pass through the ORM, as in
 * production. The test has its own server, because it changes the settings.
 */

import { ConnectionException } from '@mikro-orm/mysql';
import { expect } from 'chai';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { isDatabaseUnavailable } from '../../src/store/database-unavailable.ts';
import { AS, sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';
import { eventually } from '../support/engine/engine.ts';
import { acceptWrites, refuseWrites } from '../support/faults/refused-writes.ts';
import {
  fillTableSpace,
  SMALL_TABLE_SPACE,
  whileFullOfConnections,
  whileSet,
} from '../support/faults/server-faults.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';

const INSTANCE = 'away';

describe('store: errors that mean an outage of the database', () => {
  let stack: Stack;
  let testStore: TestStore;
  let store: Store;

  before(async () => {
    stack = await startSmallStack(INSTANCE, {
      redisUrl: getStack().redisUrl,
      mysqlOptions: { ...SMALL_TABLE_SPACE },
    });
    testStore = await openTestStore({}, { serverUrl: stack.databaseUrl });
    store = testStore.store;
    await store.change(
      sql`CREATE TABLE thing (id INT PRIMARY KEY, text VARCHAR(2000) NOT NULL, CHECK (id > 0))`,
    );
    await store.change(sql`INSERT INTO thing VALUES (1, 'one')`);
  });
  after(async () => {
    await testStore.drop();
    await stack.stop();
    removeSmallStack(INSTANCE);
  });

  const thrownBy = (work: () => Promise<unknown>): Promise<Error & { errno?: number }> =>
    work().then(
      () => expect.fail('nothing was thrown'),
      (error) => error as Error,
    );
  const insert = (id: number) => () => store.change(sql`INSERT INTO thing VALUES (${id}, 'x')`);
  /** Expects this MySQL error number, and that the error counts as an outage, also as the cause of another. */
  const expectOutage = (error: Error & { errno?: number }, errno: number) => {
    expect(error.errno, error.message).to.equal(errno);
    expect(isDatabaseUnavailable(error), error.message).to.equal(true);
    expect(isDatabaseUnavailable(new Error('x', { cause: error })), 'wrapped').to.equal(true);
  };

  it('RUN-5 ENG-13 a read-only server, outside and inside a transaction', async () => {
    await whileSet(store, 'super_read_only', 'ON', async () => {
      expectOutage(await thrownBy(insert(2)), 1290);
      expectOutage(
        await thrownBy(() =>
          store.transaction('test', (tx) => tx.change(sql`INSERT INTO thing VALUES (2, 'x')`)),
        ),
        1290,
      );
    });
    // Switching `super_read_only` on has also switched this on.
    await store.change(sql`SET GLOBAL read_only = OFF`);
  });

  it('RUN-5 ENG-13 a server whose new sessions are read-only', async () => {
    const other = await testStore.openAnother();
    await whileSet(store, 'transaction_read_only', 'ON', async () => {
      expectOutage(await thrownBy(() => other.change(sql`INSERT INTO thing VALUES (2, 'x')`)), 1792);
    });
  });

  it('RUN-5 ENG-13 a read-only database on a server that accepts writes', async () => {
    const { name } = await store.one(sql`SELECT DATABASE() ${AS.text('name')}`);
    await store.change(plain(`ALTER DATABASE ${name} READ ONLY = 1`));
    try {
      expectOutage(await thrownBy(insert(2)), 3989);
    } finally {
      await store.change(plain(`ALTER DATABASE ${name} READ ONLY = 0`));
    }
  });

  it('RUN-5 ENG-13 a server that only administrators can use for a while', async () => {
    await store.change(sql`CREATE USER ordinary@'%' IDENTIFIED BY 'ordinary'`);
    await store.change(sql`GRANT SELECT ON *.* TO ordinary@'%'`);
    const url = new URL(testStore.databaseUrl);
    url.username = url.password = 'ordinary';
    const ordinary = await testStore.openAnother({}, url.href);
    await whileSet(store, 'offline_mode', 'ON', async () => {
      expectOutage(await thrownBy(() => ordinary.many(sql`SELECT 1 one`)), 3032);
    });
    expect(await ordinary.many(sql`SELECT 1 one`)).to.have.length(1);
  });

  for (const [what, errno] of [
    ['a group of servers without a majority', 3100],
    ['a proxy that does not reach its server', 2003],
    ['a proxy that has lost its server', 2013],
    ['ProxySQL without a server', 9001],
  ] as const) {
    it(`RUN-5 ENG-13 an error from ${what}`, async () => {
      await refuseWrites(store, 'thing', { errno });
      try {
        expectOutage(await thrownBy(insert(2)), errno);
      } finally {
        await acceptWrites(store);
      }
    });
  }

  it('RUN-61 a transaction that does not fit into the cache of the binary log is too large, and leaves nothing', async () => {
    await whileSet(store, 'max_binlog_cache_size', '65536', async () => {
      // Only new sessions have the limit.
      const other = await testStore.openAnother();
      const error = await thrownBy(() =>
        other.transaction('test', async (tx) => {
          for (let id = 100; id < 200; id++)
            await tx.change(sql`INSERT INTO thing VALUES (${id}, REPEAT('x', 2000))`);
        }),
      );
      expect(error).to.include({ kind: 'too-large', code: 'TRANSACTION_TOO_LARGE' });
    });
    expect(await store.many(sql`SELECT id FROM thing WHERE id = 100`)).to.deep.equal([]);
  });

  it('RUN-5 ENG-13 a server with too many connections, and a user with too many', async () => {
    const [another, refused] = [await testStore.openAnother(), await testStore.openAnother()];
    await whileFullOfConnections(store, another, async () => {
      expectOutage(await thrownBy(() => refused.many(sql`SELECT 1 one`)), 1040);
    });
    await store.change(sql`CREATE USER limited@'%' IDENTIFIED BY 'limited' WITH MAX_USER_CONNECTIONS 1`);
    await store.change(sql`GRANT SELECT ON *.* TO limited@'%'`);
    const url = new URL(testStore.databaseUrl);
    url.username = url.password = 'limited';
    const [first, second] = [
      await testStore.openAnother({}, url.href),
      await testStore.openAnother({}, url.href),
    ];
    await first.transaction('test', async (tx) => {
      await tx.many(sql`SELECT 1 one`);
      expectOutage(await thrownBy(() => second.many(sql`SELECT 1 one`)), 1226);
    });
  });

  it('RUN-5 ENG-13 a full table', async () => {
    const free = await fillTableSpace(store);
    try {
      expectOutage(
        await thrownBy(async () => {
          for (let id = 10; ; id++)
            await store.change(sql`INSERT INTO thing VALUES (${id}, ${'x'.repeat(2_000)})`);
        }),
        1114,
      );
    } finally {
      await free();
    }
  });

  it('RUN-5 ENG-13 a statement or a session that another person ended, and a statement that ran out of time', async () => {
    const ended = async (by: 'QUERY' | 'CONNECTION') => {
      const other = await testStore.openAnother();
      const error = thrownBy(() =>
        other.many(plain(`SELECT SLEEP(30) until_kill_${by} FROM thing FOR UPDATE`)),
      );
      const session = await eventually('the statement to run', () =>
        store.maybeOne<{ id: string }>(
          plain(`SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT SLEEP%${by}%'`),
        ),
      );
      await store.change(plain(`KILL ${by} ${Number(session.id)}`));
      return error;
    };
    expectOutage(await ended('QUERY'), 1317);
    expect(isDatabaseUnavailable(await ended('CONNECTION'))).to.equal(true);
    const { id } = await store.one(sql`SELECT CONNECTION_ID() ${AS.text('id')}`);
    expect(Number(id)).to.be.greaterThan(0);
    const late = await thrownBy(() =>
      store.many(
        sql`SELECT /*+ MAX_EXECUTION_TIME(10) */ COUNT(*) n FROM thing a, thing b WHERE SLEEP(1) = 0`,
      ),
    );
    expectOutage(late, 3024);
  });

  for (const [what, statement] of [
    ['a row that exists', "INSERT INTO thing VALUES (1, 'x')"],
    ['a value that is too long', "INSERT INTO thing VALUES (5, REPEAT('x', 2001))"],
    ['a missing value', 'INSERT INTO thing VALUES (5, NULL)'],
    ['a value that a check refuses', "INSERT INTO thing VALUES (-1, 'x')"],
    ['a missing table', 'INSERT INTO nothing VALUES (1)'],
    ['a missing column', 'UPDATE thing SET colour = 1'],
    ['invalid SQL', 'INSERT thing INTO'],
  ] as const) {
    it(`RUN-5 ENG-13 not an outage: ${what}`, async () => {
      const error = await thrownBy(() => store.change(plain(statement)));
      expect(error.errno).to.be.a('number');
      expect(isDatabaseUnavailable(error), error.message).to.equal(false);
    });
  }

  it('RUN-5 ENG-13 not an outage: a missing file of our own, or any other error', async () => {
    const missing = Object.assign(new Error('x'), { code: 'ENOENT', errno: -2, syscall: 'open' });
    for (const thrown of [missing, new TypeError('x'), 'x', null, undefined])
      expect(isDatabaseUnavailable(thrown)).to.equal(false);
  });

  describe('errors that this server cannot cause', () => {
    const failing = (members: object) => Object.assign(new Error('x'), members);

    it('RUN-5 ENG-13 outages of disks, replicas, proxies and MariaDB are known by their numbers', async () => {
      const isOutage = (errno: number) => isDatabaseUnavailable(failing({ errno, sqlState: 'HY000' }));
      const outages = {
        disk: [1, 3, 999, 1021, 1026, 1030, 1180],
        files: [1004, 1014, 1015, 1016, 1023, 1024, 1028, 1598, 1878, 3019, 3675],
        memory: [1037, 1038, 1041, 1135, 1206, 1637, 3015, 3170],
        network: [1042, 1043, 1158, 1159, 1160, 1161],
        readOnly: [1036, 1836, 1874, 3989],
        replication: [1047, 3100, 3781, 3782],
        proxy: [2002, 2003, 2005, 2006, 2013, 9001],
        connections: [1129, 1203, 1226, 4031],
        ended: [1053, 1077, 1079, 1152, 1184, 1317, 1927, 1969, 3168, 3169],
        access: [1044, 1045, 1130, 1142, 1143, 1227, 1698, 1820, 1862, 3118, 3159],
      };
      for (const errno of Object.values(outages).flat())
        expect(isOutage(errno), String(errno)).to.equal(true);
      // Numbers from 1 to 999 are the server's problems with files and memory. 1205 and 1213 are lock conflicts.
      expect([-2, 0, 1000, 1205, 1213].filter(isOutage)).to.deep.equal([]);
      expect(isDatabaseUnavailable(failing({ errno: 1021 })), 'without a SQL state').to.equal(false);
    });

    it('RUN-5 ENG-13 a lost connection is known by its code or its text, also as the fifth error of a chain', async () => {
      for (const code of [
        'ECONNRESET',
        'EPIPE',
        'ETIMEDOUT',
        'EHOSTUNREACH',
        'ENETUNREACH',
        'ENOTFOUND',
        'EAI_AGAIN',
        'EMFILE',
        'ENFILE',
        'ENOENT',
        'ECONNREFUSED',
        'EADDRNOTAVAIL',
        'PROTOCOL_SEQUENCE_TIMEOUT',
        'PROTOCOL_CONNECTION_LOST',
      ])
        expect(isDatabaseUnavailable(failing({ code, fatal: true })), code).to.equal(true);
      expect(isDatabaseUnavailable(failing({ code: 'OTHER', fatal: true }))).to.equal(false);
      expect(isDatabaseUnavailable(new ConnectionException(new Error('x')))).to.equal(true);
      for (const said of ['connection is in closed state', 'Connection lost', 'Pool is closed.']) {
        const wrapped = [2, 3, 4, 5].reduce((cause) => failing({ cause }), new Error(said));
        expect(isDatabaseUnavailable(wrapped), said).to.equal(true);
      }
    });
  });
});
