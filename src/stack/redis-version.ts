// Asks a Redis server for its version, which also shows that it serves.

import { once } from 'node:events';
import { Redis } from 'ioredis';
import { nameWithVersion } from './programs.ts';

interface RedisTarget {
  url: string;
  timeoutMs: number;
  signal?: AbortSignal;
}

/** Resolves to text such as "Redis 8.0.6". Rejects while the server is still loading its data. */
export async function readRedisVersion({ url, timeoutMs, signal }: RedisTarget): Promise<string> {
  const redis = new Redis(url, {
    retryStrategy: null,
    enableReadyCheck: false,
    commandTimeout: timeoutMs,
    disconnectTimeout: 0,
  });
  redis.on('error', () => {});
  // Only the event `error` says why a connection has failed; `once` rejects with it. A loading server refuses PING.
  const ready = once(redis, 'ready', { signal });
  const [, , info] = await Promise.all([ready, redis.ping(), redis.info('server')]).finally(() =>
    redis.disconnect(),
  );
  const valkey = /^valkey_version:(\S+)/m.exec(info)?.[1];
  if (valkey) return nameWithVersion({ flavour: 'valkey', version: valkey });
  return nameWithVersion({ flavour: 'redis', version: /^redis_version:(\S+)/m.exec(info)?.[1] ?? 'unknown' });
}
