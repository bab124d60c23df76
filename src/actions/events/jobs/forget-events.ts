/** Removes old events with their deliveries, a limited number in each run (EVT-8, RET-1). */
import { EVENTS_KEPT_DAYS } from '../../../domain/events/event.ts';
import { RETENTION_JOB } from '../../../domain/retention/retention.ts';
import type { Engine } from '../../../engine/engine.ts';
import { findRemovalTime } from '../../../engine/scheduler/removal-time.ts';
import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { removeDeliveriesOfEvents } from '../../../store/events/deliveries.ts';
import { listOldEvents, lockFeeds, removeEvents } from '../../../store/events/events.ts';
import { isJobPaused } from '../../../store/tasks/job-control.ts';

const JOB_NAME = 'forget-events';
const FORGET_EVERY_MS = 60_000;
const EVENTS_PER_RUN_MAX = 500;

export function forgetEvents(): SchedulerJob {
  return { name: JOB_NAME, everyMs: FORGET_EVERY_MS, runOnce: forgetOnce };
}

async function forgetOnce(engine: Engine): Promise<void> {
  const { store } = engine;
  const now = await findRemovalTime(engine, store, JOB_NAME);
  if (now === null || (await listOldEvents(store, now, EVENTS_KEPT_DAYS, 1)).length === 0) return;
  await store.transaction('remove old events', async (tx) => {
    if (await isJobPaused(tx, RETENTION_JOB)) return;
    await lockFeeds(tx);
    const events = await listOldEvents(tx, now, EVENTS_KEPT_DAYS, EVENTS_PER_RUN_MAX);
    if (events.length === 0) return;
    await removeDeliveriesOfEvents(
      tx,
      events.map(({ id }) => id),
    );
    await removeEvents(tx, events);
  });
}
