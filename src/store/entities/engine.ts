/**
 * The tables of the task engine: tasks, slots, station guards, pauses and the scheduler's lease. Also the audit.
 *
 * A definition named `…Table` has a class for rows that are loaded with `Transaction.lock`. Its `lockedTime` is no
 * column: it is the database's time at that lock, and serves as "now".
 */

import { p } from '@mikro-orm/core';
import type { OperationAction } from '../../domain/audit/operation-words.ts';
import type { CodedText } from '../../domain/tasks/task-error.ts';
import { Activation, TaskStatus } from '../../domain/tasks/task-status.ts';
import { alias } from '../statement.ts';
import { mayBeAttempted } from '../tasks/task-conditions.ts';
import {
  code,
  counter,
  createdAt,
  flag,
  id,
  instant,
  json,
  pauseColumns,
  stateVersion,
  text,
} from './columns.ts';
import { defineTable } from './define-table.ts';

/** One piece of work and its state (ENG-1). `claimable` is stored, so that a claim reads one index (ENG-8). */
export const Task = defineTable({
  name: 'Task',
  tableName: 'fi_async_task',
  indexes: [
    {
      name: 'idx_task_claim',
      properties: ['claimable', 'stage', 'partnerOrgId', 'nextExecuteTime', 'retryCount', 'id'],
    },
    { name: 'idx_task_failed', properties: ['failed', 'stage', 'id'] },
    { name: 'idx_task_push', properties: ['pushId', 'stage', 'status'] },
    { name: 'idx_task_business_key', properties: ['businessKey'] },
    { name: 'idx_task_outage', properties: ['outageSince'] },
    { name: 'idx_task_stopped', properties: ['activation'] },
  ],
  uniques: [{ name: 'uk_task_code_business', properties: ['taskCode'] }],
  properties: {
    id: id().primary(),
    taskType: text(64),
    /** Built from the subject of the work, so that the same request cannot create a second task. */
    taskCode: text(160),
    /** Names what the task is about, so that operators can search for it. Several tasks may share it. */
    businessKey: text(400),
    taskData: json(),
    /** A `TaskStatus`; 0 is PENDING. */
    status: code().default(0),
    /** A `FinalResult`: a detail beside the status, such as `PARTIAL_SUCCESS` if accounts were skipped. */
    finalResult: text(16).nullable(),
    /** An `Activation`; 1 is ACTIVE. Other tasks, such as stopped ones, are not claimed. */
    activation: flag(1),
    retryCount: counter(),
    maxRetryCount: p.integer(),
    nextExecuteTime: instant(),
    /** Grows with each claim. A worker may write its result only while the task has its number. */
    runningAttempt: counter(),
    /** Grows with each renewal, that is, each new request for this task. */
    requestGeneration: p.integer().default(1),
    /** How often in a row a worker has died while it ran the task. */
    crashCount: counter(),
    /** Claims since the task last ended or recorded a step (INV-1). Claims that found a busy guard do not count. */
    claimsWithoutProgress: counter(),
    stage: text(32),
    /** 0: the task belongs to no single partner. */
    partnerOrgId: id().defaultRaw('0'),
    /** 0: the task belongs to no push. */
    pushId: id().defaultRaw('0'),
    slotNo: p.integer().unsigned().nullable(),
    slotFence: id().nullable(),
    worker: text(80).nullable(),
    /** 1: a person has requested another attempt. It runs even if no retries are left. */
    manuallyDue: flag(),
    /** Since when the task has been postponed because other work holds something that it needs. */
    busySince: instant().nullable(),
    /** Since when an outage has kept the task from its work (ENG-13). */
    outageSince: instant().nullable(),
    /** W3C `traceparent` of the span that created the task, if OpenTelemetry is switched on. */
    traceparent: text(55).nullable(),
    errorCode: text(40).nullable(),
    errorMessage: text(1000).nullable(),
    /** The key and the values of `errorMessage`. Read both with `errorTextIn`. */
    errorValues: json().$type<CodedText>().nullable(),
    result: json().nullable(),
    delFlag: flag(),
    startedTime: instant().nullable(),
    finishedTime: instant().nullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
    /** 1 if a worker may claim the task when it is due, otherwise null. */
    claimable: p
      .tinyint()
      .nullable()
      .generated((): string => {
        const t = alias(Task);
        const waits = `${t.status.text} in (${TaskStatus.PENDING}, ${TaskStatus.FAILED})`;
        const isActive = `${t.activation.text} = ${Activation.ACTIVE} and ${t.delFlag.text} = 0`;
        return `(if(${waits} and ${isActive} and ${mayBeAttempted(t).text}, 1, null)) stored`;
      }),
    failed: p
      .tinyint()
      .nullable()
      .generated((): string => `(if(${alias(Task).status.text} = ${TaskStatus.FAILED}, 1, null)) stored`),
  },
});

/** Lets other processes see at once that the holder of a lease has died (ENG-24). */
function presenceMark() {
  return {
    /** The named lock that the holder has while it lives. Null: only the lease decides. */
    presenceLock: text(64).nullable(),
    /** The fence at which the mark was written. At any other fence, the mark belongs to an earlier holder. */
    presenceFence: id().nullable(),
  };
}

/** The right to work for a partner at a stage. The number of its rows limits how much runs at once (ENG-5). */
export const StageSlot = defineTable({
  name: 'StageSlot',
  tableName: 'stage_slot',
  indexes: [{ name: 'idx_slot_holder', properties: ['holder'] }],
  properties: {
    stage: text(32).primary(),
    partnerOrgId: id().primary(),
    slotNo: p.integer().unsigned().primary(),
    /** The worker that holds the slot. Null: the slot is free. */
    holder: text(80).nullable(),
    fence: id().defaultRaw('0'),
    leaseEnd: instant().nullable(),
    /** The tasks of the current batch. If the worker dies, they are found here and given back. */
    taskIds: json().nullable(),
    takenAt: instant().nullable(),
    /** 1: the partner's number of slots was lowered. The slot is removed when it is next returned or taken. */
    retired: flag(),
    ...presenceMark(),
  },
});

/**
 * Guards (ENG-16). Kind 1 stands for a partner's station number, kind 2 for a platform station. The key columns of the
 * other kind are 0 or empty.
 */
export const StationGuard = defineTable({
  name: 'StationGuard',
  tableName: 'station_guard',
  indexes: [
    { name: 'idx_guard_period', properties: ['lastPeriod'] },
    { name: 'idx_guard_owed', properties: ['owedFromMonth'] },
  ],
  properties: {
    kind: code().primary(),
    partnerOrgId: id().primary(),
    platformStationId: id().primary(),
    partnerStationNo: text(64).primary(),
    fence: id().defaultRaw('0'),
    /** When the guard was last locked, in periods of five minutes since 1970. The inspection finds changes by it. */
    lastPeriod: p.integer().unsigned().default(0),
    /** The oldest bill month that was changed after `earlierPeriod`. Empty: any month. */
    fromMonth: text(7).default(''),
    /** The period of the last lock whose months the guard no longer has. */
    earlierPeriod: p.integer().unsigned().default(0),
    /** Like `fromMonth`, but since the owners' accounts were last calculated. Null: they are up to date (OWE-8). */
    owedFromMonth: text(7).nullable(),
  },
});

/** Whether a stage is paused. */
export const StageControlTable = defineTable({
  name: 'StageControl',
  tableName: 'stage_control',
  properties: {
    stage: text(32).primary(),
    paused: flag(),
    updatedBy: text(80).strictNullable(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
    ...pauseColumns(),
  },
});

export class StageControl extends StageControlTable.class {
  declare lockedTime: Date;
}
StageControlTable.setClass(StageControl);

/** A job of the scheduler that people can pause, as they pause stages (RET-1). */
export const JobControlTable = defineTable({
  name: 'JobControl',
  tableName: 'job_control',
  properties: {
    name: text(32).primary(),
    paused: flag(),
    updatedBy: text(80).strictNullable(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
    ...pauseColumns(),
  },
});

export class JobControl extends JobControlTable.class {
  declare lockedTime: Date;
}
JobControlTable.setClass(JobControl);

/** A request to stop a task (ENG-14). It has a row of its own, because the worker keeps the task's row locked. */
export const TaskStopRequest = defineTable({
  name: 'TaskStopRequest',
  tableName: 'task_stop_request',
  properties: {
    taskId: id().primary().autoincrement(false),
    requestedBy: text(80),
    requestedAt: createdAt(),
  },
});

/** Which process is the scheduler (ENG-7). Its lease follows the database's clock. */
export const SchedulerLeader = defineTable({
  name: 'SchedulerLeader',
  tableName: 'scheduler_leader',
  properties: {
    name: text(32).primary(),
    holder: text(80).nullable(),
    fence: id().defaultRaw('0'),
    leaseEnd: instant().nullable(),
    ...presenceMark(),
  },
});

/** A change that a person requested: who (`actor`) did what (`action`) to which id or key (`target`). */
export const OperationAudit = defineTable({
  name: 'OperationAudit',
  tableName: 'operation_audit',
  indexes: [
    { name: 'idx_audit_target', properties: ['target'] },
    { name: 'idx_audit_action', properties: ['action'] },
    { name: 'idx_audit_actor', properties: ['actor'] },
    { name: 'idx_audit_time', properties: ['createTime'] },
  ],
  properties: {
    id: id().primary(),
    actor: text(80),
    action: text(64).$type<OperationAction>(),
    target: text(200),
    beforeState: json().nullable(),
    afterState: json().nullable(),
    reason: text(500).nullable(),
    createTime: createdAt(),
  },
});
