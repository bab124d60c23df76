/** Answers about tasks, stages, slots, guards, leases and manual runs. */
import { z } from 'zod';
import { TaskStatus } from '../../domain/task-status.ts';
import {
  count,
  cursor,
  id,
  instant,
  listOf,
  month,
  namedSchema,
  partnerName,
  pause,
  stageName,
  text,
} from './fields.ts';

export const TASK_STATUSES = Object.keys(TaskStatus) as (keyof typeof TaskStatus)[];

const taskFields = {
  id,
  taskCode: text,
  taskType: text,
  businessKey: text,
  stage: text,
  partnerOrgId: id,
  pushId: id,
  status: z.enum(TASK_STATUSES),
  finalResult: text.nullable(),
  activation: z.enum(['ACTIVE', 'STOPPED']),
  retryCount: count,
  maxRetryCount: count,
  crashCount: count,
  runningAttempt: count,
  requestGeneration: count,
  manuallyDue: z.boolean(),
  slotNo: count.nullable(),
  slotFence: id.nullable(),
  worker: text.nullable(),
  errorCode: text.nullable(),
  errorMessage: text.nullable(),
  nextExecuteTime: instant,
  busySince: instant.nullable(),
  startedTime: instant.nullable(),
  finishedTime: instant.nullable(),
  createTime: instant,
  updateTime: instant,
  canResume: z
    .boolean()
    .meta({ description: 'Whether it is stopped, or cancelled while other work still needs it.' }),
  cannotCancel: text.nullable().meta({
    description: 'Why it cannot be cancelled, and what to do instead; null: nothing else depends on it.',
  }),
};

const task = namedSchema('Task', z.strictObject(taskFields));
export const tasks = listOf(
  'Tasks',
  namedSchema('ListedTask', z.strictObject({ ...taskFields, partnerName })),
);

export const taskDetail = namedSchema(
  'TaskDetail',
  z.strictObject({
    ...taskFields,
    parentTraceId: text.nullable(),
    taskData: z.unknown(),
    result: z.unknown(),
    stopRequested: z.boolean(),
    accountOutcomes: z
      .array(
        z.strictObject({
          platformStationId: id,
          runningAttempt: count,
          outcome: text,
          scopeCount: count,
          errorCode: text.nullable(),
          errorMessage: text.nullable(),
          createTime: instant,
        }),
      )
      .optional(),
  }),
);

export const steeredTask = namedSchema(
  'SteeredTask',
  z.strictObject({ outcome: z.enum(['STOPPED', 'RESUMED', 'CANCELLED', 'STOP_REQUESTED']), task }),
);

export const manualRun = namedSchema(
  'ManualRun',
  z.strictObject({
    selected: count,
    succeeded: count,
    failed: count,
    skipped: count,
    cancelled: count,
    items: z.array(z.strictObject({ taskCode: text, outcome: text, reason: text.nullable() })),
  }),
);

export const lockRelease = namedSchema('LockRelease', z.strictObject({ reused: z.boolean(), ...taskFields }));
export const fullRefresh = namedSchema(
  'FullRefresh',
  z.strictObject({ ...taskFields, cutOffMonth: month, replaced: z.array(text) }),
);

export const stages = listOf(
  'Stages',
  z.strictObject({
    stage: stageName,
    paused: z.boolean(),
    updatedBy: text.nullable(),
    updateTime: instant.nullable(),
    pause: pause.nullable(),
  }),
);
export const currentPause = namedSchema(
  'CurrentPause',
  z.strictObject({
    kind: z.enum(['STAGE', 'PARTNER']),
    stage: stageName.nullable().meta({ description: 'Null: the partner is paused at all stages.' }),
    partnerOrgId: id.nullable().meta({ description: 'Null: the stage is paused for all partners.' }),
    partnerName: partnerName,
    ...pause.shape,
  }),
);
export const pauses = listOf('Pauses', currentPause);
export const pausedStage = namedSchema(
  'PausedStage',
  z.looseObject({ stage: stageName, paused: z.boolean() }),
);

export const slots = listOf(
  'Slots',
  z.strictObject({
    stage: stageName,
    partnerOrgId: id,
    slotNo: count,
    state: z.enum(['FREE', 'HELD', 'EXPIRED']),
    retired: z.boolean(),
    holder: text.nullable(),
    fence: id,
    leaseEnd: instant.nullable(),
    takenAt: instant.nullable(),
    taskIds: z.array(id),
  }),
);

export const guards = listOf(
  'Guards',
  z.strictObject({
    name: text,
    kind: z.enum(['PARTNER_STATION', 'PLATFORM_STATION']),
    partnerOrgId: id.nullable(),
    platformStationId: id.nullable(),
    partnerStationNo: text.nullable(),
    fence: id,
  }),
);

export const leases = namedSchema(
  'Leases',
  z.strictObject({
    items: z.array(z.strictObject({ name: text, token: text, remainingMs: count })),
    nextCursor: cursor,
  }),
);
