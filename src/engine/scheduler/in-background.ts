/** A job that the scheduler does not wait for, so that its lease and its other jobs continue. One run at a time. */
import type { Engine } from '../engine.ts';
import type { BackgroundJob } from './scheduler.ts';

/** @param subject names the job in the warning about an error */
export function inBackground(
  name: string,
  everyMs: number,
  work: (engine: Engine) => Promise<unknown>,
  subject = name,
): BackgroundJob {
  let running: Promise<void> | null = null;
  const begin = async (engine: Engine): Promise<void> => {
    try {
      await work(engine);
    } catch (error) {
      if (!engine.stopping.aborted) engine.observer.warn(`scheduler: ${subject}`, error);
    } finally {
      running = null;
    }
  };
  return {
    name,
    everyMs,
    runOnce: async (engine) => {
      running ??= begin(engine);
    },
    settled: async () => {
      await running;
    },
  };
}
