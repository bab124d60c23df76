/** A small value that the processes pass on through Redis. It is lost with Redis, so it may only add caution. */
import type { LeaseOptions } from './lease.ts';

export interface SharedNote<Value> {
  read(): Promise<Value | null>;
  write(value: Value): Promise<void>;
}

export function sharedNote<Value>(
  { redis, prefix }: Pick<LeaseOptions, 'redis' | 'prefix'>,
  name: string,
): SharedNote<Value> {
  const key = `${prefix}:note:${name}`;
  return {
    read: async () => JSON.parse((await redis.get(key)) ?? 'null'),
    write: async (value) => void (await redis.set(key, JSON.stringify(value))),
  };
}
