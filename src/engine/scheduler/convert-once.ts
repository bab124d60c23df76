/** A job that converts stored data after an upgrade. It runs until it has succeeded once, and records that (RUN-60). */
import type { ConversionName } from '../../store/entities/installation.ts';
import {
  hasPendingConversion,
  isConversionPending,
  recordConversion,
} from '../../store/installation/conversions.ts';
import type { Store } from '../../store/store.ts';
import { inBackground } from './in-background.ts';
import type { BackgroundJob } from './scheduler.ts';

const RETRY_EVERY_MS = 10_000;

/** @param convert must be safe to repeat, and must throw if it stops early */
export function convertOnce(
  name: ConversionName,
  convert: (store: Store, stopping: AbortSignal) => Promise<void>,
): BackgroundJob {
  const job = inBackground(name, RETRY_EVERY_MS, async ({ store, stopping }) => {
    if (!(await isConversionPending(store, name))) return;
    await convert(store, stopping);
    await recordConversion(store, name);
  });
  return { ...job, onlyIf: hasPendingConversion(name) };
}
