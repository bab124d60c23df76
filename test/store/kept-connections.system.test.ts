/** A running process keeps some connections (ENG-25). The test has its own server, because it changes the settings. */

import { once } from 'node:events';
import { expect } from 'chai';
import type { Pool } from 'mysql2';
import { readConfig } from '../../config/config.ts';
import { startRooftally } from '../../src/main.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import type { Db } from '../../src/store/db.ts';
import { areReadsSentToReplicas } from '../../src/store/replica-reads.ts';
import { hasMissedDeadline } from '../../src/store/silent-connections.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { isWritable } from '../../src/store/writable.ts';
import type { TestStore } from '../support/database/database.ts';
import { openTestStore } from '../support/database/database.ts';
import { Leaders } from '../support/database/tables.ts';
import { eventually } from '../support/engine/engine.ts';
import { openProcessPool } from '../support/engine/presence.ts';
import { whileSet } from '../support/faults/server-faults.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { getStack } from '../support/run/servers.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { askControlOrThrow, push, startTestSystem, untilDone } from '../support/system/rooftally.ts';

const INSTANCE = 'kept';

describe('store: the connections of a running process', () => {
  let stack: Stack;
  let database: TestStore;

  before(async () => {
    stack = await startSmallStack(INSTANCE, { redisUrl: getStack().redisUrl });
    database = await openTestStore({}, { serverUrl: stack.databaseUrl });
  });
  after(async () => {
    await database.drop();
    await stack.stop();
    removeSmallStack(INSTANCE);
  });

  const sessionOf = async (db: Db) => (await db.one(sql`SELECT CONNECTION_ID() ${AS.text('id')}`)).id;

  it('ENG-25 while the server accepts no new connections, pushes are accepted, processed and completed', async () => {
    const system = await startTestSystem({ stack, database });
    try {
      const { partner, pushOf } = await makeRoofs(database.store, { stations: 20, months: ['2026-01'] });
      await whileSet(database.store, 'max_connections', '1', async (connection) => {
        const pushes = Array.from({ length: 20 }, (_, at) =>
          push(system.url, partner.key, pushOf(undefined, [at])),
        );
        const replies = await Promise.all(pushes);
        expect(replies.map(({ status }) => status)).to.deep.equal(Array(20).fill(202));
        for (const { body } of replies) await untilDone(system.url, partner.key, body.pushId);
        await eventually('the scheduler has announced all', async () => {
          const feed = await askControlOrThrow(
            system.url,
            'GET',
            `/events?partnerOrgId=${partner.partnerOrgId}`,
          );
          return feed.items.length === 20;
        });
        const [refused] = await connection.many<{ Value: string }>(
          sql`SHOW GLOBAL STATUS LIKE 'Connection_errors_max_connections'` as never,
        );
        expect(Number(refused!.Value), 'connections that the server refused').to.be.above(0);
      });
    } finally {
      await system.stop();
    }
  });

  it('ENG-25 ENG-12 a write that is refused as read-only retires every connection, and sessions keep their timeout', async () => {
    const { store, connections, close } = await openProcessPool(database.databaseUrl);
    try {
      const before = await Promise.all([sessionOf(store), sessionOf(store)]);
      const { retired, connection } = await connections.reserve();
      connection.destroy();
      await store.transaction('test', async (tx) => {
        await tx.change(sql`COMMIT`);
        await tx.change(sql`SET SESSION TRANSACTION READ ONLY`);
        expect(retired.aborted).to.equal(false);
        const refusal = await tx.change(sql`DELETE FROM ${Leaders}`).catch((error) => error);
        expect(refusal).to.have.property('errno', 1792);
      });
      expect(retired.aborted).to.equal(true);
      const after = await Promise.all([sessionOf(store), sessionOf(store), sessionOf(store)]);
      expect(after.filter((id) => before.includes(id))).to.deep.equal([]);
      const { seconds } = await store.one(sql`SELECT @@session.wait_timeout ${AS.numeric('seconds')}`);
      expect(Number(seconds)).to.equal(25);
    } finally {
      await close();
    }
  });

  it('ENG-25 ENG-12 a connection that the server ends with a last error and a reset does not end the process', async () => {
    const { store, close } = await openProcessPool(database.databaseUrl);
    const pool = (await store.orm.driver.getConnection().getNativeClient()) as unknown as Pool;
    const released = once(pool, 'release');
    await sessionOf(store);
    const [connection] = await released;
    try {
      // As after a freeze that has outlasted `wait_timeout`. An error without a listener would throw here.
      connection.protocolError('The client was disconnected by the server because of inactivity');
      connection.stream.emit('error', Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' }));
      expect(await sessionOf(store)).to.not.equal(String(connection.threadId));
    } finally {
      connection.stream.destroy();
      await close();
    }
  });

  it('ENG-25 a server that only stalls misses the deadline, but the work in progress goes on', async () => {
    const { store, connections, close } = await openProcessPool(database.databaseUrl);
    const { signal: retired } = connections.retirement;
    try {
      await store.transaction('test', async (tx) => {
        const session = await sessionOf(tx);
        stack.mysql.freeze();
        const stalled = sessionOf(tx);
        const missed = await isWritable(store)
          .catch(hasMissedDeadline)
          .finally(() => stack.mysql.thaw());
        expect([missed, retired.aborted]).to.deep.equal([true, true]);
        expect(await stalled).to.equal(session);
        await tx.many(sql`SELECT SLEEP(1) slept`);
      });
    } finally {
      await close();
    }
  });

  it('ENG-24 reads that reach another server than the writes are noticed', async () => {
    const { store } = database;
    const splitting = {
      one: async ({ text }: { text: string }) => ({
        id: text.endsWith('FOR UPDATE') ? 'primary' : 'replica',
      }),
    };
    expect(await areReadsSentToReplicas(store)).to.equal(false);
    expect(await areReadsSentToReplicas(splitting as never)).to.equal(true);
  });

  it('ENG-25 a connection to a read-only server is retired even if it never writes', async () => {
    const { connections, close } = await openProcessPool(database.databaseUrl);
    const { signal } = connections.retirement;
    await whileSet(database.store, 'read_only', 'ON', () =>
      eventually('the connections are retired', () => signal.aborted),
    ).finally(close);
  });

  for (const [environment, used, reason] of [
    [{ ROOFTALLY_DATABASE_POOL: '4' }, 1, undefined],
    [{ ROOFTALLY_DATABASE_POOL: '3' }, 0, 'ROOFTALLY_DATABASE_POOL is below 4'],
    [{ ROOFTALLY_PRESENCE_LOCK: 'false' }, 0, 'ROOFTALLY_PRESENCE_LOCK is off'],
  ] as const)
    it(`ENG-24 with ${JSON.stringify(environment)}, the lock takes ${used} of the pool’s connections`, async () => {
      const lines: { msg: string; reason?: string }[] = [];
      const addresses = {
        DATABASE_URL: database.databaseUrl,
        REDIS_URL: stack.redisUrl,
        ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
      };
      const running = await startRooftally({
        config: readConfig({
          ...addresses,
          ROOFTALLY_REDIS_PREFIX: INSTANCE,
          ROOFTALLY_PORT: '0',
          ...environment,
        }),
        roles: ['worker'],
        logTo: { write: (line) => lines.push(JSON.parse(line)) },
      });
      try {
        await eventually('no other connection is in use', async () => {
          const metrics = await (await fetch(`${running.address}/metrics`)).text();
          return metrics.includes(`rooftally_database_connections{state="used"} ${used}\n`);
        });
        const told = lines.filter(({ msg }) => msg === 'crashes are noticed by leases only');
        expect(told.map((line) => line.reason)).to.deep.equal(reason === undefined ? [] : [reason]);
      } finally {
        await running.stop();
      }
    });
});
