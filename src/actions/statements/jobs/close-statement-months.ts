/** Closes a month soon after its end, so that the first reader of a statement need not wait for it (STM-5). */
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { closePastMonths } from '../close-months.ts';

const NAME = 'close-statement-months';
const RUN_EVERY_MS = 60_000;

export function closeStatementMonths(): BackgroundJob {
  let running: Promise<unknown> | null = null;
  return {
    name: NAME,
    everyMs: RUN_EVERY_MS,
    async runOnce({ store, observer }) {
      running ??= closePastMonths(store)
        .catch((error: unknown) => observer.warn(`scheduler: ${NAME}`, error))
        .finally(() => {
          running = null;
        });
    },
    async settled() {
      await running;
    },
  };
}
