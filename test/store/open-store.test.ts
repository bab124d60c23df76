import { mock } from 'node:test';
import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { Failure } from '../../src/errors/errors.ts';
import { findFreePort } from '../../src/stack/ports.ts';
import { SqlRunner } from '../../src/store/db.ts';
import { closeStore, openOrm, openStore } from '../../src/store/open-store.ts';
import { readPoolFigures } from '../../src/store/pool-figures.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { eventually } from '../support/engine/engine.ts';
import { startTcpProxy, type TcpProxy } from '../support/faults/tcp-proxy.ts';
import { getStack } from '../support/run/servers.ts';

const given = () => new URL(getStack().databaseUrl);
const open = (url: URL, retryForMs = 0) =>
  openStore(mikroOrmOptions({ databaseUrl: url.href, poolMax: 2 }), {}, { retryForMs });
const refusalOf = (url: URL): Promise<Failure> =>
  open(url).then(
    () => expect.fail('it was opened'),
    (error) => error as Failure,
  );

describe('store: connecting', () => {
  let proxy: TcpProxy | null = null;
  after(() => proxy?.close());

  it('RUN-3 if the database does not answer, the error explains what to do, and no connection stays open', async () => {
    const url = given();
    url.port = String(await findFreePort());
    const refusal = await refusalOf(url);
    expect(refusal).to.be.instanceOf(Failure);
    expect(refusal.code).to.equal('DATABASE_NOT_READY');
    expect(refusal.message).to.match(/does not answer.*ECONNREFUSED.*start it, or correct DATABASE_URL/);
    expect(refusal.message).to.not.contain(url.password);
  });

  it('RUN-3 if the database refuses the user, the error says so', async () => {
    const stranger = given();
    stranger.password = 'not-the-password';
    const refusal = await refusalOf(stranger);
    expect(refusal).to.be.instanceOf(Failure);
    expect(refusal.code).to.equal('DATABASE_NOT_READY');
    expect(refusal.message).to.match(/rejected.*correct DATABASE_URL/);
  });

  it('a database that starts a moment later is waited for', async () => {
    proxy = await startTcpProxy(getStack().databaseUrl);
    proxy.cut();
    const opening = open(new URL(proxy.url), 10_000);
    setTimeout(() => proxy!.restore(), 700);
    const store = await opening;
    expect(await store.many(sql`SELECT 1 one`)).to.have.length(1);
    await closeStore(store);
  });

  it('RUN-3 a refusal is never retried, an outage only on request, and the store is closed after both', async () => {
    const options = mikroOrmOptions({ databaseUrl: given().href, poolMax: 2, entities: [] });
    const tooManyConnections = 1040;
    // The other MySQL errors are refusals: access denied, unknown database, or host not allowed. Only they get time for
    // retries here, so every case must end after one query.
    for (const errno of [tooManyConnections, 1044, 1045, 1049, 1130, 1698]) {
      const isOutage = errno === tooManyConnections;
      const close = mock.fn(async () => {});
      const query = mock.method(SqlRunner.prototype, 'many', async function (this: Store) {
        this.orm.close = close;
        throw Object.assign(new Error('refused'), { errno, sqlState: 'HY000' });
      });
      const refusal = await openStore(options, {}, isOutage ? {} : { retryForMs: 2_000 }).catch(
        (error) => error,
      );
      const found = [refusal.retryable, query.mock.callCount(), close.mock.callCount()];
      query.mock.restore();
      expect(found, String(errno)).to.deep.equal([isOutage, 1, 1]);
    }
  });

  it('several first statements share one pool, and a late one opens no other', async () => {
    const orm = await openOrm(mikroOrmOptions({ databaseUrl: given().href, poolMax: 1, entities: [] }));
    const connection = orm.em.getConnection();
    const pools = mock.method(connection, 'createKyselyDialect');
    await Promise.all([1, 2].map(() => connection.execute('SELECT 1')));
    await orm.close(true);
    expect(await connection.execute('SELECT 1').catch(String)).to.include('closed');
    expect(pools.mock.callCount()).to.equal(1);
  });

  it('statements that find the pool full count as waiting', async () => {
    const store = await openStore(mikroOrmOptions({ databaseUrl: given().href, poolMax: 1, entities: [] }));
    try {
      const statements = await store.transaction('test', async () => {
        // The transaction holds the only connection. These statements run outside it, so they wait until it ends.
        const waiting = [store.many(sql`SELECT 1`), store.many(sql`SELECT 2`)];
        await eventually('both to wait', async () => (await readPoolFigures(store)).waiting === 2);
        return waiting;
      });
      await Promise.all(statements);
    } finally {
      await closeStore(store);
    }
  });

  it('RUN-4 a session gets its character set even if the connection began with another one', async () => {
    const options = mikroOrmOptions({ databaseUrl: given().href, poolMax: 1, entities: [] });
    const store = await openStore({
      ...options,
      driverOptions: { ...options.driverOptions, charset: 'GBK_CHINESE_CI' },
    });
    const session = await store
      .one(
        sql`SELECT @@character_set_client sent, @@character_set_results received, @@collation_connection compared`,
      )
      .finally(() => closeStore(store));
    expect(session).to.deep.equal({ sent: 'utf8mb4', received: 'utf8mb4', compared: 'utf8mb4_unicode_ci' });
  });
});
