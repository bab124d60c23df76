/**
 * The one way to wait for background work: ask after 100 ms, and then less and less often (CON-72). Each change by the
 * user begins again at 100 ms, because the user then waits for its effect.
 */
import { pollPauseMs } from '../../../src/domain/polling.ts';

/** The part of a query that the poll reads. */
export interface Polled<Data = unknown> {
  readonly state: {
    readonly data: Data | undefined;
    readonly dataUpdateCount: number;
    readonly errorUpdateCount: number;
  };
}

/** For so long after a change, its effects are expected. */
const AFTER_CHANGE_MS = 5_000;

/** How many responses each query had when its wait began. A clock would not do: a new value restarts the query's timer. */
let beginnings = new WeakMap<Polled, number>();
let changedAtMs = -Infinity;

export function restartPolls(): void {
  beginnings = new WeakMap();
  changedAtMs = performance.now();
}

/** The `refetchInterval` of a query that tells whether the work goes on. */
export function pollIf(query: Polled, isWaiting: boolean | undefined, longestMs: number): number | false {
  if (!isWaiting) {
    beginnings.delete(query);
    return false;
  }
  const responses = query.state.dataUpdateCount + query.state.errorUpdateCount;
  if (!beginnings.has(query)) beginnings.set(query, responses);
  return pollPauseMs(responses - beginnings.get(query)!, longestMs);
}

/** The `refetchInterval` of a query that cannot tell: it is repeated regularly, and sooner after a change. */
export function pollAlways(query: Polled, everyMs: number): number {
  return pollIf(query, performance.now() - changedAtMs < AFTER_CHANGE_MS, everyMs) || everyMs;
}

/** The pause of a loop. @param round the number of its earlier pauses */
export function pauseInPoll(round: number, longestMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, pollPauseMs(round, longestMs)));
}
