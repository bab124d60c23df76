/** Lets a count that reads many rows answer the next requests too. Requests at the same time share one count. */
import { monotonicMs } from '../telemetry/clock.ts';
import type { Db } from './db.ts';

interface Kept<Count> {
  readonly count: Promise<Count>;
  /** Infinite while the counting runs. */
  expiresMs: number;
}

export class KeptCounts<Count> {
  readonly #byDatabase = new WeakMap<Db, Map<string, Kept<Count>>>();

  /** A count that fails is not kept. */
  read(db: Db, key: string, keptMs: number, count: () => Promise<Count>): Promise<Count> {
    const all = this.#byDatabase.get(db) ?? new Map<string, Kept<Count>>();
    this.#byDatabase.set(db, all);
    for (const [old, { expiresMs }] of all) if (monotonicMs() > expiresMs) all.delete(old);
    const kept = all.get(key);
    if (kept !== undefined) return kept.count;
    const fresh: Kept<Count> = { count: count(), expiresMs: Number.POSITIVE_INFINITY };
    all.set(key, fresh);
    fresh.count.then(
      () => {
        fresh.expiresMs = monotonicMs() + keptMs;
      },
      () => all.delete(key),
    );
    return fresh.count;
  }
}
