/** A task as the API shows it: names instead of status numbers, ISO 8601 for times, strings for ids. */

import { z } from 'zod';
import { isReopenable, obstacleToCancel } from '../../domain/tasks/cancelling.ts';
import { errorTextIn } from '../../domain/tasks/task-error.ts';
import { Activation, TaskStatus, taskStatusName } from '../../domain/tasks/task-status.ts';
import type { Language } from '../../domain/text.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import type { ListedTask } from '../../store/tasks/task-lists.ts';
import { count, id, instant, text } from '../fields.ts';
import { column } from '../headings.ts';

export const STAGE_COLUMN = column('stage', 'Stage', '处理阶段');

export const TASK_STATUSES = Object.keys(TaskStatus) as (keyof typeof TaskStatus)[];

export const taskFields = {
  id,
  /** The unique name of the task. A second request for the same work has the same code. */
  taskCode: text,
  taskType: text,
  /** Names the subject of the work, so that operators can find and run its tasks. */
  businessKey: text,
  stage: text,
  /** `'0'`: the task belongs to no partner. */
  partnerOrgId: id,
  /** `'0'`: the task belongs to no push. */
  pushId: id,
  status: z.enum(TASK_STATUSES),
  /** More exact than `status`, such as `PARTIAL_SUCCESS` or `SPLIT`. Not every task has one. */
  finalResult: text.nullable(),
  /** A stopped task keeps its status, but does not run until it is resumed. */
  activation: z.enum(['ACTIVE', 'STOPPED']),
  /** Failed attempts. At `maxRetryCount`, automatic retries end. */
  retryCount: count,
  maxRetryCount: count,
  /** How often a worker died while it had the task. */
  crashCount: count,
  /** Grows by one each time a worker claims the task. */
  runningAttempt: count,
  /** Grows by one each time the task is requested again with new data. */
  requestGeneration: count,
  /** An operator asked for a run, so the task runs even if it has no attempts left. */
  manuallyDue: z.boolean(),
  /** The slot in which the task was claimed, and the fence that the slot had then. */
  slotNo: count.nullable(),
  slotFence: id.nullable(),
  worker: text.nullable(),
  errorCode: text.nullable(),
  errorMessage: text.nullable(),
  nextExecuteTime: instant,
  /** Since when the task is postponed because other work uses its station. Null: it is not. */
  busySince: instant.nullable(),
  startedTime: instant.nullable(),
  finishedTime: instant.nullable(),
  createTime: instant,
  updateTime: instant,
  canResume: z
    .boolean()
    .meta({ description: 'Whether the task is stopped, or cancelled while other work still needs it.' }),
  cannotCancel: text.nullable().meta({
    description:
      'Why the task cannot be cancelled, and what to do instead; null: nothing else depends on it.',
  }),
};

/** @param language the language of the last error's message */
export function taskView(task: ListedTask, language: Language): z.output<z.ZodObject<typeof taskFields>> {
  return {
    id: task.id,
    taskCode: task.taskCode,
    taskType: task.taskType,
    businessKey: task.businessKey,
    stage: task.stage,
    partnerOrgId: task.partnerOrgId,
    pushId: task.pushId,
    status: taskStatusName(task.status),
    finalResult: task.finalResult,
    // A stopped task keeps its status, but no worker takes it.
    activation: task.activation === Activation.ACTIVE ? 'ACTIVE' : 'STOPPED',
    retryCount: task.retryCount,
    maxRetryCount: task.maxRetryCount,
    crashCount: task.crashCount,
    runningAttempt: task.runningAttempt,
    // Grows each time the same task is requested again with new data.
    requestGeneration: task.requestGeneration,
    // True if a person has asked to run the task now.
    manuallyDue: task.manuallyDue === 1,
    slotNo: task.slotNo,
    slotFence: task.slotFence,
    worker: task.worker,
    errorCode: task.errorCode,
    errorMessage: errorTextIn(language, task.errorMessage, task.errorValues),
    nextExecuteTime: isoInstant(task.nextExecuteTime),
    busySince: instantOrNull(task.busySince),
    startedTime: instantOrNull(task.startedTime),
    finishedTime: instantOrNull(task.finishedTime),
    createTime: isoInstant(task.createTime),
    updateTime: isoInstant(task.updateTime),
    // A waiting task can be resumed if it was stopped. Some cancelled tasks can be resumed, too.
    canResume: isWaiting(task) ? task.activation === Activation.STOPPED : isReopenable(task),
    // Why the task cannot be cancelled; null if it can.
    cannotCancel: obstacleToCancel(task)?.[language] ?? null,
  };
}

function isWaiting({ status }: ListedTask): boolean {
  return status === TaskStatus.PENDING || status === TaskStatus.FAILED;
}
