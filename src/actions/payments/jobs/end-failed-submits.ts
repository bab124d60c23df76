/** Releases up to 0.7.0 left the task of a submit that was given up as FAILED. This job ends these tasks (LCK-3). */
import { TaskStatus } from '../../../domain/tasks/task-status.ts';
import { convertOnce } from '../../../engine/scheduler/convert-once.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import { listPermanentlyFailedTasks } from '../../../store/tasks/failed-work.ts';
import { lockTaskByCode } from '../../../store/tasks/tasks.ts';
import { failSubmitOf } from '../orders/fail-submit.ts';

const FAILED_SUBMITS = {
  stages: ['payment-submit'],
  partnerOrgId: null,
  pushId: null,
  errorCode: null,
} as const;
const TASKS_AT_ONCE = 100;

export function endFailedSubmits(): BackgroundJob {
  return convertOnce('end-failed-submits', async (store, stopping) => {
    for (let afterId = '0'; ;) {
      const tasks = await listPermanentlyFailedTasks(store, FAILED_SUBMITS, {
        afterId,
        limit: TASKS_AT_ONCE,
      });
      if (tasks.length === 0) return;
      for (const { taskCode } of tasks) {
        stopping.throwIfAborted();
        await store.transaction('end the task of a failed submit', async (tx) => {
          const task = await lockTaskByCode(tx, taskCode);
          // A person may have retried or cancelled the task meanwhile.
          if (task?.status === TaskStatus.FAILED && task.manuallyDue === 0)
            await failSubmitOf(tx, task, task.errorCode ?? 'FAILED');
        });
      }
      afterId = tasks.at(-1)!.id;
    }
  });
}
