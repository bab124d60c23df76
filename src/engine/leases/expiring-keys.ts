/** Reads keys in Redis that exist only while their owner renews them: leases and heartbeats. */
import type { Redis } from 'ioredis';

const SCAN_COUNT = 1_000;

export interface ExpiringKey {
  /** The key without its prefix. */
  readonly name: string;
  readonly value: string;
  readonly remainingMs: number;
}

/** Sorted by name. Keys that expire while they are read are left out. */
export async function listExpiringKeys(
  redis: Redis,
  keyPrefix: string,
  limit: number,
): Promise<ExpiringKey[]> {
  const keys = new Set<string>();
  let cursor = '0';
  do {
    const [next, found] = await redis.scan(
      cursor,
      'MATCH',
      `${escapePattern(keyPrefix)}*`,
      'COUNT',
      SCAN_COUNT,
    );
    cursor = next;
    for (const key of found) keys.add(key);
  } while (cursor !== '0' && keys.size < limit);
  const sorted = [...keys].toSorted().slice(0, limit);
  if (sorted.length === 0) return [];
  const pipeline = redis.pipeline();
  for (const key of sorted) pipeline.get(key).pttl(key);
  // Two answers for each key: its value, and its remaining time.
  const answers = ((await pipeline.exec()) ?? []).map(([, answer]) => answer);
  return sorted.flatMap((key, index) => {
    const value = answers[2 * index];
    const remainingMs = Number(answers[2 * index + 1]);
    return typeof value === 'string' && remainingMs > 0
      ? [{ name: key.slice(keyPrefix.length), value, remainingMs }]
      : [];
  });
}

/** Escapes the characters of a prefix that have a special meaning in a pattern. */
function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]^]/g, '\\$&');
}
