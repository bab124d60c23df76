/** TLS to MySQL and Redis: certificates and host names are verified, and an error explains what to change. */

import { randomBytes } from 'node:crypto';
import { text } from 'node:stream/consumers';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import { readConfig } from '../../config/config.ts';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { getClients } from '../../src/cli/backups/make-backup.ts';
import type { Failure } from '../../src/errors/errors.ts';
import { startRooftally } from '../../src/main.ts';
import type { Role } from '../../src/process/options.ts';
import { readDump } from '../../src/stack/dumps.ts';
import type { Stack } from '../../src/stack/embedded-stack.ts';
import { findFreePort } from '../../src/stack/ports.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { row, sql } from '../../src/store/statement.ts';
import { eventually } from '../support/engine/engine.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { type Authority, makeAuthority } from '../support/servers/certificates.ts';
import { removeSmallStack, startSmallStack } from '../support/servers/small-stack.ts';
import { push, untilDone } from '../support/system/rooftally.ts';

const INSTANCE = 'tls';

describe('TLS to MySQL and Redis', function () {
  this.timeout(180_000);
  let authority: Authority;
  let otherAuthority: Authority;
  /** An authority with the same name as the right one, but another key. */
  let sameNameAuthority: Authority;
  let stack: Stack;
  /** The same Redis by its TLS port. */
  let redisUrl: string;
  let redis: Redis;

  before(async () => {
    authority = makeAuthority();
    otherAuthority = makeAuthority('Another Authority');
    sameNameAuthority = makeAuthority();
    const { certFile, keyFile } = authority.sign('server', { ip: ['127.0.0.1'] });
    stack = await startSmallStack(INSTANCE, {
      mysqlOptions: {
        'ssl-ca': authority.caFile,
        'ssl-cert': certFile,
        'ssl-key': keyFile,
        'require-secure-transport': 'ON',
        'loose-innodb-redo-log-capacity': '64M',
        'innodb-buffer-pool-size': '64M',
      },
    });
    redis = new Redis(stack.redisUrl);
    const port = await findFreePort();
    for (const [name, value] of [
      ['tls-cert-file', certFile],
      ['tls-key-file', keyFile],
      ['tls-ca-cert-file', authority.caFile],
      ['tls-auth-clients', 'no'],
      ['tls-port', String(port)],
    ])
      await redis.config('SET', name!, value!);
    const url = new URL(stack.redisUrl.replace('redis:', 'rediss:'));
    url.port = String(port);
    redisUrl = url.href;
  });
  after(async () => {
    redis?.disconnect();
    await stack?.stop();
    removeSmallStack(INSTANCE);
    authority.remove();
    otherAuthority.remove();
    sameNameAuthority.remove();
  });

  const environment = (overrides: Readonly<Record<string, string>> = {}) => ({
    DATABASE_URL: stack.databaseUrl,
    ROOFTALLY_DATABASE_CA_FILE: authority.caFile,
    REDIS_URL: redisUrl,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    ROOFTALLY_REDIS_CA_FILE: authority.caFile,
    ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
    ROOFTALLY_PORT: '0',
    ROOFTALLY_LOG_LEVEL: 'silent',
    ROOFTALLY_SCAN_INTERVAL_MS: '250',
    ...overrides,
  });
  const start = (
    overrides?: Readonly<Record<string, string>>,
    roles: Role[] = ['api', 'worker', 'scheduler'],
  ) => startRooftally({ config: readConfig(environment(overrides)), roles });
  /** Starts a worker, because an API process would serve without a Redis that does not answer (RUN-7). */
  const refusalOf = (overrides: Readonly<Record<string, string>>): Promise<Failure> =>
    start(overrides, ['worker']).then(
      async (running) => {
        await running.stop();
        return expect.fail('it started');
      },
      (error: Failure) => error,
    );
  /** @param silenceMaxMs how long a statement may wait for the next byte from the server */
  const openDatabase = (silenceMaxMs?: number) => {
    const { databaseUrl, databaseTls } = readConfig(environment());
    return openStore(
      mikroOrmOptions({ databaseUrl, databaseTls, poolMax: 2, ...(silenceMaxMs ? { silenceMaxMs } : {}) }),
    );
  };

  it('BAK-1 the dump program uses TLS, and checks the certificate', async () => {
    const { signal } = new AbortController();
    const clients = await getClients(stack.databaseVersion, { signal });
    const dumpTrusting = ({ caFile }: Authority) => {
      const config = readConfig(environment({ ROOFTALLY_DATABASE_CA_FILE: caFile }));
      return text(readDump({ ...config, clients }, signal)).catch(String);
    };
    expect(await dumpTrusting(authority)).to.contain('Dump completed');
    expect(await dumpTrusting(otherAuthority)).to.match(/ended with.*(SSL|TLS)/);
  }).timeout(600_000);

  it('RUN-3 a push is processed completely with servers that require TLS, and every session is encrypted', async () => {
    const running = await start();
    const store = await openDatabase();
    try {
      const roofs = await makeRoofs(store, { stations: 2, months: ['2026-01'] });
      const { body } = await push(running.address, roofs.partner.key, roofs.pushOf());
      expect((await untilDone(running.address, roofs.partner.key, body.pushId)).state).to.equal('COMPLETE');
      const cipher = await store.one(row<{ Value: string }>(sql`SHOW SESSION STATUS LIKE 'Ssl_cipher'`));
      expect(cipher.Value).to.not.equal('');
    } finally {
      await closeStore(store);
      await running.stop();
    }
  });

  it('RUN-3 a database that does not answer causes a timeout with TLS, too', async () => {
    const store = await openDatabase(1_000);
    try {
      // Two connections: one is used again, and the other one is idle and is not closed.
      await Promise.all([store.many(sql`SELECT SLEEP(0.1)`), store.many(sql`SELECT SLEEP(0.1)`)]);
      stack.mysql.freeze();
      for (let time = 0; time < 2; time++)
        expect(await store.many(sql`SELECT 1`).catch((error: Error) => error)).to.be.instanceOf(Error);
      stack.mysql.thaw();
      await eventually(
        'the next connection to work',
        async () => (await store.many(sql`SELECT 1`)).length === 1,
      );
    } finally {
      stack.mysql.thaw();
      await closeStore(store);
    }
  });

  it('RUN-3 a TLS connection that is reused many times is not mistaken for one that does not answer', async () => {
    const store = await openDatabase(1_000);
    try {
      await store.transaction('test', async (tx) => {
        // Together the statements take longer than the limit of one second, but each stays below it.
        for (let turn = 0; turn < 4; turn++) await tx.many(sql`SELECT SLEEP(0.4)`);
      });
    } finally {
      await closeStore(store);
    }
  });

  const refused: [what: string, more: () => Record<string, string>, says: RegExp][] = [
    [
      'MySQL with a certificate of another authority',
      () => ({ ROOFTALLY_DATABASE_CA_FILE: otherAuthority.caFile }),
      /DATABASE_URL rejected the connection.*ROOFTALLY_DATABASE_CA_FILE/,
    ],
    [
      'MySQL requires TLS, but it is turned off',
      () => ({ ROOFTALLY_DATABASE_CA_FILE: '' }),
      /DATABASE_URL rejected the connection.*ROOFTALLY_DATABASE_TLS=required/,
    ],
    [
      'MySQL under a name that its certificate does not have',
      () => ({ DATABASE_URL: stack.databaseUrl.replace('127.0.0.1', 'localhost') }),
      /DATABASE_URL rejected the connection.*certificate is for other names/,
    ],
    [
      'MySQL with a certificate of another authority that has the same name',
      () => ({ ROOFTALLY_DATABASE_CA_FILE: sameNameAuthority.caFile }),
      /DATABASE_URL rejected the connection.*ROOFTALLY_DATABASE_CA_FILE/,
    ],
    [
      'Redis with a certificate of another authority',
      () => ({ ROOFTALLY_REDIS_CA_FILE: otherAuthority.caFile }),
      /REDIS_URL rejected the connection.*ROOFTALLY_REDIS_CA_FILE/,
    ],
    [
      'Redis under a name that its certificate does not have',
      () => ({ REDIS_URL: redisUrl.replace('127.0.0.1', 'localhost') }),
      /REDIS_URL rejected the connection.*certificate is for other names/,
    ],
    [
      'Redis by TLS on a port without it',
      () => ({ REDIS_URL: stack.redisUrl.replace('redis:', 'rediss:') }),
      /REDIS_URL does not answer.*redis:\/\/ if it does not speak TLS/,
    ],
  ];
  for (const [what, overrides, expectedMessage] of refused) {
    it(`RUN-3 the start is refused: ${what}`, async () => {
      const refusal = await refusalOf(overrides());
      expect(refusal.message).to.match(expectedMessage);
      expect(refusal.message).to.not.include(new URL(redisUrl).password);
    });
  }

  it('RUN-3 the certificate must match the configured address: one for "localhost" is not valid for 127.0.0.1', async () => {
    const { certFile, keyFile } = authority.sign('localhost', { dns: ['localhost'] });
    const store = await openDatabase();
    try {
      await store.change(sql`SET GLOBAL ssl_cert = ${certFile}, GLOBAL ssl_key = ${keyFile}`);
      await store.change(sql`ALTER INSTANCE RELOAD TLS`);
    } finally {
      await closeStore(store);
    }
    expect((await refusalOf({})).message).to.match(/certificate is for other names/);
  });
});
