/**
 * Lets a small batch that is late pass the full batches of other partners (ENG-6). It has as many statements as they
 * have, and on a busy machine each of them waits for a processor. Full batches keep their locks while they give way, so
 * they do it only briefly.
 */
import { monotonicMs } from '../telemetry/clock.ts';

/** Without other work, a small batch has ended by then. */
const LATE_AFTER_MS = 150;
/** A batch that takes longer probably waits for a lock, and giving way does not help it. */
const STUCK_AFTER_MS = 600;
/** For a whole batch. Far below the two seconds for which others wait for its locks (ENG-12). */
const GIVEN_MS_MAX = 600;

interface SmallBatch {
  readonly partnerOrgId: string;
  readonly startedMs: number;
  readonly ended: Promise<void>;
}

/** Of the whole process, because all its batches share one thread. */
const smallBatches = new Set<SmallBatch>();

/** The batch counts as running until the result is disposed of. */
export function beginSmallBatch(partnerOrgId: string): Disposable {
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  const batch = { partnerOrgId, startedMs: monotonicMs(), ended };
  smallBatches.add(batch);
  return {
    [Symbol.dispose]: () => {
      smallBatches.delete(batch);
      resolve();
    },
  };
}

/** @returns a function for one full batch to call between its statements; it answers null if there is no need to wait */
export function givingWay(partnerOrgId: string): () => Promise<void> | null {
  let leftMs = GIVEN_MS_MAX;
  return () => {
    const nowMs = monotonicMs();
    for (const small of smallBatches) {
      const ageMs = nowMs - small.startedMs;
      const waitMs = Math.min(leftMs, STUCK_AFTER_MS - ageMs);
      if (small.partnerOrgId === partnerOrgId || ageMs < LATE_AFTER_MS || waitMs <= 0) continue;
      const { promise: timeIsUp, resolve } = Promise.withResolvers<void>();
      const timer = setTimeout(resolve, waitMs);
      return Promise.race([small.ended, timeIsUp]).then(() => {
        clearTimeout(timer);
        leftMs -= monotonicMs() - nowMs;
      });
    }
    return null;
  };
}
