/**
 * The scheduler's leader reads the figures of the whole installation at intervals, so that requests for metrics do not
 * read the database. The scheduler does not wait for this job. The longer a reading takes, and the more tasks it
 * counts, the less often it is repeated.
 */

import type { Engine } from '../../engine/engine.ts';
import type { BackgroundJob } from '../../engine/scheduler/scheduler.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import type { ClusterFigures } from '../../telemetry/metrics/cluster-figures.ts';
import type { FigureParts } from '../../telemetry/metrics/cluster-gauges.ts';

/** After a reading, the pause is this many times as long as the reading took. */
const PAUSE_FACTOR = 10;
/** A larger backlog lasts longer. Counted at a fixed interval, its cost would grow with the square of its size. */
const PAUSE_MS_PER_TASK = 0.25;
/** The pause is at most this many times `everyMs`, so that figures return soon after an outage of the database. */
const INTERVALS_MAX = 6;

export interface FigureReader {
  /** Appears in the warning if the reading fails. */
  readonly name: string;
  readonly everyMs: number;
  read(): Promise<Partial<FigureParts>>;
}

/** Reads the figures one after the other, so that a job needs only one connection. */
export function readRegularly(
  name: string,
  figures: ClusterFigures<FigureParts>,
  readers: readonly FigureReader[],
): BackgroundJob {
  const nextReadAtMs = new Map<string, number>();
  let running: Promise<void> | null = null;
  const readAllDue = async (engine: Engine) => {
    for (const reader of readers) {
      const startedMs = monotonicMs();
      if (startedMs < (nextReadAtMs.get(reader.name) ?? 0) || engine.stopping.aborted) continue;
      let waitingTasks = 0;
      try {
        const parts = await reader.read();
        figures.update(parts);
        for (const stage of parts.stages ?? []) waitingTasks += stage.waiting;
      } catch (error) {
        engine.observer.warn(`metrics: reading ${reader.name}`, error);
      }
      const tookMs = monotonicMs() - startedMs;
      const wantedMs = Math.max(PAUSE_FACTOR * tookMs, PAUSE_MS_PER_TASK * waitingTasks);
      const pauseMs = Math.min(wantedMs, INTERVALS_MAX * reader.everyMs);
      nextReadAtMs.set(reader.name, Math.max(startedMs + reader.everyMs, monotonicMs() + pauseMs));
    }
  };
  return {
    name,
    everyMs: Math.min(...readers.map((reader) => reader.everyMs)),
    // Only starts the reading, unless one is still running. `settled` waits for its end.
    runOnce: async (engine) => {
      running ??= readAllDue(engine).finally(() => {
        running = null;
      });
    },
    settled: async () => {
      await running;
    },
  };
}
