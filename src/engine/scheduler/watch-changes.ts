/**
 * Lets a job rest while nothing changes (RUN-37). The job reads a mark, a cheap text that changes with its data, such
 * as the highest id. It works if the version that it gets for the mark is not the one of its last work.
 */
import { monotonicMs } from '../../telemetry/clock.ts';

/** Ids may be committed out of their order, and so leave the mark as it was. The work is repeated after these times. */
const REPEATED_AFTER_MS = [30_000, 5 * 60_000];

export const HOUR_MS = 60 * 60_000;
export const DAY_MS = 24 * HOUR_MS;

/** @param restMaxMs the version also changes this often, for changes that the mark does not show */
export function watchChanges(restMaxMs: number): (mark: string) => string {
  let last = { mark: '', sinceMs: monotonicMs() };
  return (mark) => {
    if (mark !== last.mark) last = { mark, sinceMs: monotonicMs() };
    const quietMs = monotonicMs() - last.sinceMs;
    const repeats = REPEATED_AFTER_MS.filter((ms) => ms <= quietMs).length + Math.floor(quietMs / restMaxMs);
    return `${mark} ${last.sinceMs} ${repeats}`;
  };
}
