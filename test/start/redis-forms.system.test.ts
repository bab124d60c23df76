/** Types of Redis on which accepted pushes would never be processed are refused at start. Sentinel is supported. */

import { randomBytes } from 'node:crypto';
import { expect } from 'chai';
import { Redis } from 'ioredis';
import type { DestinationStream } from 'pino';
import { readConfig } from '../../config/config.ts';
import type { Failure } from '../../src/errors/errors.ts';
import { startRooftally } from '../../src/main.ts';
import { findFreePort } from '../../src/stack/ports.ts';
import { getBlock } from '../support/checks/pages.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { startTcpProxy } from '../support/faults/tcp-proxy.ts';
import { TEST_KEYS_SETTING } from '../support/rows/payees.ts';
import { makeRoofs } from '../support/rows/roofs.ts';
import { FULL_RUN } from '../support/run/full-run.ts';
import { makeAuthority } from '../support/servers/certificates.ts';
import { type RedisProcess, startRedisProcess } from '../support/servers/redis-process.ts';
import { ADMIN_TOKEN, askControlOrThrow, push, until, untilDone } from '../support/system/rooftally.ts';

const DEADLINE_MS = 60_000;

describe('types of Redis servers', function () {
  this.timeout(180_000);
  let testStore: TestStore;
  const started: RedisProcess[] = [];
  before(async () => {
    testStore = await openTestStore();
  });
  after(async () => {
    await Promise.all(started.map((one) => one.stop()));
    await testStore.drop();
  });

  async function startRedis(settings: readonly string[], flags?: readonly string[]): Promise<RedisProcess> {
    const one = await startRedisProcess(settings, flags);
    started.push(one);
    return one;
  }
  const start = (
    redisUrl: string,
    settings: Readonly<Record<string, string>> = {},
    logTo?: DestinationStream,
  ) =>
    startRooftally({
      config: readConfig({
        DATABASE_URL: testStore.databaseUrl,
        REDIS_URL: redisUrl,
        ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
        ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
        ROOFTALLY_PORT: '0',
        ROOFTALLY_DRAIN_MS: '0',
        ROOFTALLY_LOG_LEVEL: 'silent',
        ROOFTALLY_SCAN_INTERVAL_MS: '250',
        ...settings,
      }),
      ...(logTo === undefined ? {} : { logTo }),
      roles: ['api', 'worker', 'scheduler'],
    });
  async function expectRefusal(redisUrl: string, expectedMessage: RegExp): Promise<void> {
    const refusal = await start(redisUrl).then(
      async (running) => {
        await running.stop();
        return expect.fail('it started');
      },
      (error: Failure) => error,
    );
    expect(refusal).to.include({ code: 'REDIS_NOT_READY', retryable: false });
    expect(refusal.message).to.match(expectedMessage);
  }

  it('RUN-3 a node of a cluster is refused, and the error shows the supported forms', async () => {
    // By default the bus takes the port plus 10,000, which an outgoing connection may have.
    const node = await startRedis(['cluster-enabled yes', `cluster-port ${await findFreePort()}`]);
    const client = new Redis(node.url);
    await client.cluster('ADDSLOTSRANGE', 0, 16_383);
    client.disconnect();
    await expectRefusal(node.url, /Redis Cluster.*redis:\/\/host:6379\/0.*redis\+sentinel:\/\//);
  });

  it('RUN-3 a database number that Redis does not have is refused', async () => {
    const { port } = await startRedis(['databases 2']);
    await expectRefusal(`redis://127.0.0.1:${port}/2`, /out of range.*number of a database/);
  });

  it('RUN-3 a push is processed with a sentinel and a primary that are reached by TLS', async () => {
    const authority = makeAuthority();
    const { certFile, keyFile } = authority.sign('server', { ip: ['127.0.0.1'] });
    const tlsOn = (port: number) => [
      `tls-port ${port}`,
      `tls-cert-file ${certFile}`,
      `tls-key-file ${keyFile}`,
      `tls-ca-cert-file ${authority.caFile}`,
      'tls-auth-clients no',
      'tls-replication yes',
    ];
    try {
      const primaryPort = await findFreePort();
      await startRedis(tlsOn(primaryPort));
      const port = await findFreePort();
      await startRedis([...tlsOn(port), `sentinel monitor ours 127.0.0.1 ${primaryPort} 1`], ['--sentinel']);
      const url = `rediss+sentinel://127.0.0.1:${port}/ours`;
      const running = await start(url, { ROOFTALLY_REDIS_CA_FILE: authority.caFile });
      try {
        const roofs = await makeRoofs(testStore.store, { stations: 1, months: ['2026-01'] });
        const { body } = await push(running.address, roofs.partner.key, roofs.pushOf());
        expect((await untilDone(running.address, roofs.partner.key, body.pushId)).state).to.equal('COMPLETE');
      } finally {
        await running.stop();
      }
      // Without the authority, the sentinel's certificate is not trusted.
      const lines: string[] = [];
      const untrusting = await start(
        url,
        { ROOFTALLY_LOG_LEVEL: 'warn' },
        { write: (line) => lines.push(line) },
      );
      await untrusting.stop();
      expect(lines.join()).to.include('ROOFTALLY_REDIS_CA_FILE');
    } finally {
      authority.remove();
    }
  });

  describe('access rules', () => {
    let admin: Redis;
    let url: string;
    const lines: string[] = [];
    const startLogged = () =>
      start(
        url,
        { ROOFTALLY_REDIS_PREFIX: '', ROOFTALLY_LOG_LEVEL: 'warn', ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN },
        { write: (line) => void lines.push(line) },
      );

    before(async () => {
      const server = await startRedis([]);
      admin = new Redis(server.url);
      // Any other database than 0 needs `SELECT`.
      url = `redis://rooftally:a-password@127.0.0.1:${server.port}/1`;
    });
    after(() => admin.disconnect());
    beforeEach(async () => {
      lines.length = 0;
      await admin.acl('DELUSER', 'rooftally');
      await admin.acl('LOG', 'RESET');
      const [command, ...words] = getBlock('docs/operations/install.md', 'ACL SETUSER').trim().split(' ');
      await admin.call(command!, ...words);
    });

    it("RUN-3 with the manual's user, a push is processed and shown, and Redis refuses nothing", async () => {
      const running = await startLogged();
      try {
        const roofs = await makeRoofs(testStore.store, { stations: 2, months: ['2026-01'] });
        const { body } = await push(running.address, roofs.partner.key, roofs.pushOf());
        expect((await untilDone(running.address, roofs.partner.key, body.pushId)).state).to.equal('COMPLETE');
        await askControlOrThrow(running.address, 'GET', '/workers');
        const headers = { authorization: `Bearer ${ADMIN_TOKEN}` };
        for (const path of ['/readyz', '/metrics', '/admin/board/api/queues'])
          expect((await fetch(`${running.address}${path}`, { headers })).status, path).to.equal(200);
      } finally {
        await running.stop();
      }
      expect(await admin.acl('LOG')).to.deep.equal([]);
    });

    for (const command of ['info', 'select'])
      it(`RUN-3 a user without the right to ${command} is refused, and the error names this right`, async () => {
        await admin.acl('SETUSER', 'rooftally', `-${command}`);
        await expectRefusal(url, new RegExp(`'${command}' command.*add the right \\+${command} `));
      });

    it('RUN-3 the log names a forbidden command that does not stop the start', async () => {
      await admin.acl('SETUSER', 'rooftally', '-subscribe');
      const running = await startLogged();
      try {
        await until(
          'the warning',
          DEADLINE_MS,
          async () => lines.join().includes("'subscribe' command") || null,
        );
      } finally {
        await running.stop();
      }
    });
  });

  describe('Redis is away when an API process starts', () => {
    const statusOf = async (address: string) =>
      ((await (await fetch(`${address}/readyz`)).json()) as { status: string }).status;

    it('RUN-7 the process is degraded and accepts a push, which is processed when Redis is back', async () => {
      const port = await findFreePort();
      const running = await start(`redis://127.0.0.1:${port}/0`);
      try {
        expect(await statusOf(running.address)).to.equal('degraded');
        const roofs = await makeRoofs(testStore.store, { stations: 2, months: ['2026-01'] });
        const { status, body } = await push(running.address, roofs.partner.key, roofs.pushOf());
        expect(status).to.equal(202);
        started.push(await startRedisProcess([], [], port));
        const done = await untilDone(running.address, roofs.partner.key, body.pushId, DEADLINE_MS);
        expect(done.state).to.equal('COMPLETE');
        await until(
          'readiness',
          DEADLINE_MS,
          async () => (await statusOf(running.address)) === 'ready' || null,
        );
      } finally {
        await running.stop();
      }
    });

    it('RUN-3 RUN-7 if the Redis that comes is not suitable, the process stays degraded and logs the advice', async () => {
      const port = await findFreePort();
      const lines: string[] = [];
      const log = { write: (line: string) => void lines.push(line) };
      const running = await start(`redis://127.0.0.1:${port}/0`, { ROOFTALLY_LOG_LEVEL: 'error' }, log);
      try {
        started.push(await startRedisProcess(['maxmemory-policy allkeys-lru'], [], port));
        await until('the advice', DEADLINE_MS, async () => lines.join().includes('noeviction') || null);
        expect(await statusOf(running.address)).to.equal('degraded');
      } finally {
        await running.stop();
      }
    });
  });

  it('RUN-3 with one address for all servers, work continues after a failover to another server', async () => {
    const [former, next] = [await startRedis([]), await startRedis([])];
    const proxy = await startTcpProxy(former.url);
    const running = await start(proxy.url);
    const client = new Redis(former.url);
    try {
      const roofs = await makeRoofs(testStore.store, { stations: 5, months: ['2026-01'] });
      const first = await push(running.address, roofs.partner.key, roofs.pushOf());
      await untilDone(running.address, roofs.partner.key, first.body.pushId);
      // The failover: the former primary becomes a read-only replica, and the address leads to the other server.
      await client.replicaof('127.0.0.1', next.port);
      proxy.redirectTo(next.url);
      const changed = roofs.pushOf(() => ({ rent: '121.00' }));
      const second = await push(running.address, roofs.partner.key, changed);
      const done = await untilDone(running.address, roofs.partner.key, second.body.pushId, DEADLINE_MS);
      expect(done.state).to.equal('COMPLETE');
    } finally {
      client.disconnect();
      await running.stop();
      await proxy.close();
    }
  });

  describe('a primary, its replica and a sentinel', () => {
    let primary: RedisProcess;
    let replica: RedisProcess;
    let sentinel: RedisProcess;
    before(async () => {
      primary = await startRedis([]);
      replica = await startRedis([`replicaof 127.0.0.1 ${primary.port}`]);
      sentinel = await startRedis(
        [
          `sentinel monitor ours 127.0.0.1 ${primary.port} 1`,
          'sentinel down-after-milliseconds ours 500',
          'sentinel failover-timeout ours 2000',
        ],
        ['--sentinel'],
      );
    });

    it('RUN-3 a replica is refused, and the error contains the address of its primary', () =>
      expectRefusal(replica.url, new RegExp(`replica.*127\\.0\\.0\\.1:${primary.port}`)));

    it('RUN-3 the address of a sentinel is refused as that of Redis, and the error shows the form for sentinels', () =>
      expectRefusal(sentinel.url, /sentinel.*redis\+sentinel:\/\/.*name/));

    if (FULL_RUN)
      it('RUN-3 with Sentinel, work continues after the primary has failed and the replica has taken over', async () => {
        const client = new Redis(sentinel.url, { enableReadyCheck: false });
        await until('the sentinel to know the replica', DEADLINE_MS, async () =>
          ((await client.call('SENTINEL', 'REPLICAS', 'ours')) as unknown[]).length === 1 ? true : null,
        );
        const running = await start(`redis+sentinel://127.0.0.1:${sentinel.port}/ours`);
        try {
          const roofs = await makeRoofs(testStore.store, { stations: 5, months: ['2026-01'] });
          const first = await push(running.address, roofs.partner.key, roofs.pushOf());
          await untilDone(running.address, roofs.partner.key, first.body.pushId);
          await primary.server.kill();
          const second = await push(
            running.address,
            roofs.partner.key,
            roofs.pushOf(() => ({ rent: '121.00' })),
          );
          expect(second.status).to.equal(202);
          const done = await untilDone(running.address, roofs.partner.key, second.body.pushId, DEADLINE_MS);
          expect(done.state).to.equal('COMPLETE');
          const primaryAddress = (await client.call(
            'SENTINEL',
            'GET-MASTER-ADDR-BY-NAME',
            'ours',
          )) as string[];
          expect(Number(primaryAddress[1])).to.equal(replica.port);
        } finally {
          client.disconnect();
          await running.stop();
        }
      });
  });
});
