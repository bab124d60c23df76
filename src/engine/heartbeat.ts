/**
 * Each worker process renews a key in Redis, so that operators can list the live workers. No work depends on
 * these keys: slots decide who may work.
 */
import { randomUUID } from 'node:crypto';
import type { StageName } from '../domain/tasks/stage.ts';
import { listExpiringKeys } from './leases/expiring-keys.ts';
import type { LeaseOptions } from './leases/lease.ts';

const RENEW_EVERY_MS = 2_000;
const EXPIRES_AFTER_MS = 10_000;
const WORKERS_LISTED_MAX = 1_000;

type KeySpace = Pick<LeaseOptions, 'redis' | 'prefix'>;

export interface LiveWorker {
  readonly name: string;
  readonly release: string;
  readonly stages: readonly StageName[];
}

const keyPrefixOf = (prefix: string): string => `${prefix}:worker:`;

/** @returns a function that ends the heartbeat, and removes the worker from the list */
export function startHeartbeat({ redis, prefix }: KeySpace, worker: LiveWorker): () => void {
  // Two processes may have been given the same name.
  const key = `${keyPrefixOf(prefix)}${worker.name}:${randomUUID()}`;
  // Errors are ignored, because the connection and the health checks report an outage.
  const renew = () => void redis.set(key, JSON.stringify(worker), 'PX', EXPIRES_AFTER_MS).catch(() => {});
  renew();
  const timer = setInterval(renew, RENEW_EVERY_MS).unref();
  return () => {
    clearInterval(timer);
    // A stopping process does not wait for Redis. If the command is lost, the key expires.
    redis.del(key).catch(() => {});
  };
}

/** @throws the error of ioredis if Redis cannot be reached */
export async function listLiveWorkers({ redis, prefix }: KeySpace): Promise<LiveWorker[]> {
  const keys = await listExpiringKeys(redis, keyPrefixOf(prefix), WORKERS_LISTED_MAX);
  return keys.map(({ value }) => JSON.parse(value) as LiveWorker);
}
