/**
 * Finds invalidated REVISE sessions and accepts tasks for their clean-up (SES-1). When an invalid revision is closed,
 * the same transaction accepts this task (ENG-2). This job is for sessions that were invalidated in another way.
 */
import { acceptSessionCleanup } from '../payment/accept-session-cleanup.ts';
import { listClosedOutSessions } from '../store/payments/session-cleanups.ts';
import type { Engine } from '../tasks/engine.ts';
import type { SchedulerJob } from './scheduler.ts';

const RUN_EVERY_MS = 10_000;
const SESSIONS_MAX = 100;

export function findInvalidSessions(everyMs = RUN_EVERY_MS): SchedulerJob {
  return { name: 'find-invalid-sessions', everyMs, runOnce: findOnce };
}

/** Each session has its own transaction, and a session whose clean-up cannot be accepted does not stop the others. */
async function findOnce({ store, observer }: Engine): Promise<void> {
  for (const session of await listClosedOutSessions(store, SESSIONS_MAX))
    await store
      .transaction('request clean-up', (tx) => acceptSessionCleanup(tx, session))
      .catch((error: unknown) => observer.warn(`clean-up of selection session ${session.id}`, error));
}
