/** Passes the newest marks on to the other processes (HLD-9). They are lost with Redis, so they only add caution. */
import { KNOWN_MARKS_MAX, type SharedMarks } from '../../store/known-marks.ts';
import type { LeaseOptions } from './lease.ts';

export function marksInRedis(
  { redis, prefix }: Pick<LeaseOptions, 'redis' | 'prefix'>,
  onError: SharedMarks['onError'],
): SharedMarks {
  const key = `${prefix}:data-marks`;
  return {
    read: async () => (await redis.zrange(key, '0', '-1')).map((text) => JSON.parse(text)),
    async add(marks) {
      await redis.zadd(key, ...marks.flatMap((mark) => [Date.parse(mark.time), JSON.stringify(mark)]));
      await redis.zremrangebyrank(key, 0, -KNOWN_MARKS_MAX - 1);
    },
    onError,
  };
}
