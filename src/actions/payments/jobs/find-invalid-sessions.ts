/**
 * Creates clean-up tasks for selection sessions in which a clerk revised a payment order, and whose revision has become
 * invalid (SES-1). Usually the transaction that closes such a revision creates this task (ENG-2). This job is for
 * sessions that were invalidated in another way.
 */

import type { Engine } from '../../../engine/engine.ts';
import type { SchedulerJob } from '../../../engine/scheduler/scheduler.ts';
import { listClosedOutSessions } from '../../../store/payments/selection/session-cleanups.ts';
import { acceptSessionCleanup } from '../selection/accept-session-cleanup.ts';

const RUN_EVERY_MS = 10_000;
const SESSIONS_MAX = 100;

export function findInvalidSessions(everyMs = RUN_EVERY_MS): SchedulerJob {
  return { name: 'find-invalid-sessions', everyMs, runOnce: findOnce };
}

/** Each session has its own transaction, and a session whose task cannot be created does not stop the others. */
async function findOnce({ store, observer }: Engine): Promise<void> {
  // "Closed out": the locks of the invalid revision are released. Sessions with a clean-up task are not listed.
  for (const session of await listClosedOutSessions(store, SESSIONS_MAX))
    await store
      .transaction('request clean-up', (tx) => acceptSessionCleanup(tx, session))
      .catch((error: unknown) => observer.warn(`clean-up of selection session ${session.id}`, error));
}
