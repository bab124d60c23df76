/** Removes stop requests whose task has already ended (ENG-14). */
import { HAS_STOP_REQUESTS, removeStaleStopRequests } from '../../store/tasks/stage-control.ts';
import type { SchedulerJob } from './scheduler.ts';

export function forgetStopRequests(everyMs: number): SchedulerJob {
  return {
    name: 'forget-stop-requests',
    everyMs,
    onlyIf: HAS_STOP_REQUESTS,
    runOnce: async ({ store }) => {
      await removeStaleStopRequests(store);
    },
  };
}
