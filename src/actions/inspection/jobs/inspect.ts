/** Starts the inspection at regular intervals (INV-1). Only one inspection runs at a time. */
import { inBackground } from '../../../engine/scheduler/in-background.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';

export function inspectRegularly(
  everyMs: number,
  inspect: (signal: AbortSignal) => Promise<unknown>,
): BackgroundJob {
  return inBackground('inspect', everyMs, ({ stopping }) => inspect(stopping), 'inspection');
}
