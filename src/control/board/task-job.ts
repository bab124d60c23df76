/**
 * Converts a task from MySQL to the shape of a BullMQ job, so that Bull Board, a third-party page for queues, can show
 * it. Fields that tasks do not have, such as `progress`, are empty.
 */
import type { JobState, QueueJob, QueueJobJson } from '@bull-board/api/typings/app';
import { NO_PARTNER, NO_PUSH } from '../../domain/ids.ts';
import { isoInstant } from '../../store/instant.ts';
import type { OneTaskState, OpenHandover, TaskInState } from '../../store/tasks/task-states.ts';

const JOB_STATES: Readonly<Record<OneTaskState, JobState>> = {
  running: 'active',
  due: 'waiting',
  later: 'delayed',
  failed: 'failed',
  succeeded: 'completed',
  stopped: 'paused',
  cancelled: 'unknown',
};

/** @param runNow runs the task at once, even if it is not due or has no attempts left */
export function toJob(task: TaskInState, runNow: (taskCode: string) => Promise<void>): QueueJob {
  const run = () => runNow(task.taskCode);
  return {
    opts: {},
    getState: async () => JOB_STATES[task.state],
    toJSON: () => describe(task),
    retry: run,
    promote: run,
    remove: async () => {
      throw new Error('Broken assumption: the board removes no tasks');
    },
  };
}

/** A station that waits for the comparison, and is in no task yet. Nothing can be done with it on the board. */
export function handoverToJob(handover: OpenHandover): QueueJob {
  const { stationTaskId, partnerStationNo, billCount, createTime } = handover;
  const refuse = async () => {
    throw new Error('Broken assumption: the board changes no hand-overs');
  };
  return {
    opts: {},
    getState: async () => 'waiting',
    toJSON: () => ({
      id: `hand-over-${stationTaskId}`,
      name: nameOf({ ...handover, taskType: 'Hand-over' }),
      timestamp: instantMs(createTime),
      progress: 0,
      attemptsMade: 0,
      failedReason: '',
      stacktrace: [],
      data: { partnerStationNo, billCount },
      returnvalue: null,
      opts: {},
    }),
    retry: refuse,
    promote: refuse,
    remove: refuse,
  };
}

function describe(task: TaskInState): QueueJobJson {
  const createdMs = instantMs(task.createTime);
  // A failed task can still be retried, so its last change counts as its end.
  const endTime = task.state === 'failed' ? task.updateTime : task.finishedTime;
  return {
    id: task.id,
    name: nameOf(task),
    timestamp: createdMs,
    // A time that does not exist is left out, because Bull Board shows null as 1970.
    ...(task.startedTime === null ? {} : { processedOn: instantMs(task.startedTime) }),
    ...(endTime === null ? {} : { finishedOn: instantMs(endTime) }),
    processedBy: task.worker,
    ...(task.state === 'later' ? { delay: instantMs(task.nextExecuteTime) - createdMs } : {}),
    progress: 0,
    attemptsMade: task.retryCount,
    // Without an error code, `errorMessage` is the summary of a success and must not be shown as a failure.
    failedReason: task.errorCode === null ? '' : `${task.errorCode}: ${task.errorMessage ?? ''}`,
    stacktrace: [],
    // `Object` lets the compiler spread JSON of an unknown type.
    data: { taskCode: task.taskCode, businessKey: task.businessKey, ...Object(task.taskData) },
    returnvalue: task.result ?? task.finalResult,
    opts: { attempts: task.maxRetryCount },
  };
}

/** `<task type> · <partner> · push <number>`, without the parts that the task does not have. */
function nameOf(
  work: Pick<TaskInState, 'partnerName' | 'partnerOrgId' | 'pushId' | 'pushNo' | 'taskType'>,
): string {
  const { partnerName, partnerOrgId, pushId, pushNo, taskType } = work;
  const partner = partnerName ?? (partnerOrgId === NO_PARTNER ? null : partnerOrgId);
  return [taskType, partner, pushId === NO_PUSH ? null : `push ${pushNo}`]
    .filter((part) => part !== null)
    .join(' · ');
}

/** Converts a time as MySQL writes it to milliseconds since 1970. */
function instantMs(text: string): number {
  return Date.parse(isoInstant(text));
}
