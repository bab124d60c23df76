import { EventEmitter } from 'node:events';
import { mock } from 'node:test';
import { expect } from 'chai';
import type { Redis } from 'ioredis';
import {
  checkRedis,
  openRedis,
  pingByWriting,
  type RedisAddress,
  readRedisMemory,
} from '../../src/engine/leases/redis.ts';
import { withStoppedClock } from '../support/engine/clock.ts';

describe('connections to Redis', () => {
  const withInfo = (...lines: string[]) =>
    ({ status: 'ready', info: async () => lines.join('\r\n') }) as unknown as Redis;
  function optionsOf(address: RedisAddress, kind?: 'blocking') {
    const redis = openRedis(address, () => {}, kind);
    redis.disconnect();
    return redis.options;
  }
  const address = { redisUrl: 'redis://127.0.0.1:1' };

  it('RUN-3 each part of an address with sentinels is used', () => {
    const redisUrl = 'redis+sentinel://a%40b:c%2Fd@127.0.0.1:1,127.0.0.2/main/3';
    expect(optionsOf({ redisUrl, redisSentinelPassword: 'other' })).to.deep.include({
      sentinels: [
        { host: '127.0.0.1', port: 1 },
        { host: '127.0.0.2', port: 26_379 },
      ],
      name: 'main',
      db: 3,
      username: 'a@b',
      password: 'c/d',
      sentinelPassword: 'other',
    });
  });

  it('only a blocking connection waits for Redis without a limit', () => {
    expect(optionsOf(address)).to.include({
      maxRetriesPerRequest: 1,
      enableOfflineQueue: false,
      commandTimeout: 5_000,
      socketTimeout: 5_000,
    });
    expect(optionsOf(address, 'blocking'))
      .to.include({ maxRetriesPerRequest: null, enableOfflineQueue: true })
      .and.not.have.property('commandTimeout');
  });

  it('a lost connection is opened again within two seconds, and one to a replica at most every 100 ms', () =>
    withStoppedClock((setMs) => {
      const { retryStrategy, reconnectOnError } = optionsOf(address);
      // The delay grows by 50 ms with each attempt.
      expect([1, 2, 99].map((times) => retryStrategy!(times))).to.deep.equal([50, 100, 2_000]);
      // Only READONLY causes a new connection: it shows that the server is a replica, for example after a failover.
      expect(reconnectOnError!(new Error('OOM'))).to.equal(false);
      for (const ms of [0, 99, 100]) {
        setMs(ms);
        expect(reconnectOnError!(new Error('ERR in script: READONLY'))).to.equal(ms !== 99);
      }
    }));

  it('the memory limit is maxmemory, or without one the memory of the machine', async () => {
    for (const [maxmemory, maxBytes] of [
      [5, 5],
      [0, 9],
    ])
      expect(
        await readRedisMemory(
          withInfo('used_memory_rss:3', 'used_memory:2', 'total_system_memory:9', `maxmemory:${maxmemory}`),
        ),
      ).to.deep.equal({ usedBytes: 2, maxBytes });
  });

  it('Valkey is shown with its own version', async () => {
    expect(
      await checkRedis(
        withInfo('redis_version:7.2.4', 'valkey_version:8.1.0', 'maxmemory_policy:noeviction'),
      ),
    ).to.equal('8.1.0, noeviction');
  });

  it('RUN-3 a cluster of Valkey is refused, although it names its mode differently', async () => {
    const node = withInfo('valkey_version:9.1.0', 'server_mode:cluster', 'maxmemory_policy:noeviction');
    expect(await checkRedis(node).catch(String)).to.include('Cluster');
  });

  it('RUN-3 wrong credentials end the start at once; after other errors it waits 15 seconds', async () => {
    for (const [message, tls, retryable, advice] of [
      ['WRONGPASS', false, false, 'user and password'],
      ['NOAUTH', false, false, 'user and password'],
      ['NOPERM', false, false, 'user and password'],
      ['ERR invalid password', false, false, 'user and password'],
      ['ECONNRESET', false, true, 'with rediss://'],
      ['ECONNRESET', true, true, 'with redis://'],
    ] as const) {
      const redis = Object.assign(new EventEmitter(), { options: { tls } });
      mock.timers.enable({ apis: ['setTimeout'] });
      const checked = checkRedis(redis as unknown as Redis).catch((error) => error);
      // The error comes 1 ms before the time limit. The failure contains its text only if the check was still waiting.
      mock.timers.tick(14_999);
      redis.emit('error', new Error(message));
      mock.timers.tick(1);
      const failure = await checked.finally(() => mock.timers.reset());
      expect(failure).to.include({ code: 'REDIS_NOT_READY', retryable, affects: 'platform' });
      expect(failure.message).to.include(message).and.include(advice);
      expect(redis.eventNames()).to.deep.equal([]);
    }
  });

  it('RUN-3 an unknown eviction policy is refused, and an address with sentinels uses database 0 by default', async () => {
    expect(await checkRedis(withInfo()).catch(String)).to.include('maxmemory-policy is unknown');
    expect(optionsOf({ redisUrl: 'redis+sentinel://127.0.0.1:1/main' }).db).to.equal(0);
  });

  it('RUN-7 the health check writes a key under the prefix, which expires after a second', async () => {
    const redis = { set: async (...command: unknown[]) => command } as unknown as Redis;
    expect(await pingByWriting(redis, 'p').ping()).to.deep.equal(['p:ping', '', 'PX', 1_000]);
  });
});
