/**
 * Measures how long stations wait from acceptance until their bills are written, and says how long they may wait while
 * another partner sends a very large push.
 */

import { AS, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { Tasks } from '../database/tables.ts';

/** Allowed is twice the waiting time without the large push, or half a second more, whichever is longer. */
const FACTOR_MAX = 2;
const ALLOWANCE_MS = 500;

/** In milliseconds. */
export interface Waits {
  readonly p50: number;
  readonly p95: number;
  readonly max: number;
}

export async function waitsOf(store: Store, pushIds: readonly string[]): Promise<Waits> {
  const rows = await store.many(
    sql`SELECT TIMESTAMPDIFF(MICROSECOND, ${Tasks.createTime}, ${Tasks.finishedTime}) ${AS.text('us')} FROM ${Tasks}
         WHERE ${Tasks.stage} = 'bill-station' AND ${Tasks.pushId} IN (${pushIds})`,
  );
  const sorted = rows.map((row) => Number(row.us) / 1_000).sort((a, b) => a - b);
  const percentile = (share: number) => sorted[Math.ceil(share * sorted.length) - 1]!;
  return { p50: percentile(0.5), p95: percentile(0.95), max: percentile(1) };
}

/** Returns the longest 95th percentile that is allowed during a large push. */
export function allowedP95Ms({ p95 }: Waits): number {
  return Math.max(FACTOR_MAX * p95, p95 + ALLOWANCE_MS);
}

export function formatWaits({ p50, p95, max }: Waits): string {
  return [p50, p95, max].map((ms) => ms.toFixed(0)).join(', ');
}
