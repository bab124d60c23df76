/**
 * Statements on tasks from claim to result. After the claim, each write checks that its run still owns the task, and
 * throws if not (ENG-8, ENG-10).
 *
 * - `runningAttempt` grows with each claim, and so identifies a run. `retryCount` counts only failures.
 * - `claimable` is generated: 1 if the task waits, is not stopped and may have another attempt.
 * - `claimsWithoutProgress` lets the inspection find stuck tasks. A claim that met an outage or a busy lock is taken
 * off again.
 * - `busySince` and `outageSince` say since when the task has waited for a lock, or for the end of an outage.
 *   `LEAST(COALESCE(since, NOW(3)), NOW(3))` keeps the first such time, unless it lies in the future.
 * - `valueById` is an SQL expression that gives each task its own value, so that one UPDATE serves many tasks.
 */
import {
  LOCK_PAUSE_MAX_MS,
  LOCK_PAUSE_MIN_MS,
  OUTAGE_PAUSE_MAX_MS,
  OUTAGE_PAUSE_MIN_MS,
  OUTAGE_PAUSE_SPREAD,
} from '../../domain/tasks/back-off.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { storedError, type TaskError } from '../../domain/tasks/task-error.ts';
import { Activation, TaskStatus } from '../../domain/tasks/task-status.ts';
import { FencedOutError } from '../../errors/errors.ts';
import type { Db } from '../db.ts';
import { StageControlTable, Task } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { AS, alias, assign, is, type SqlValue, type Statement, sql, valueById } from '../statement.ts';
import { setError, TASK_COLUMNS, type TaskRow } from './tasks.ts';

const stageControl = alias(StageControlTable, 'c');
const partner = alias(PartnerTable, 'p');
const t = alias(Task);

/** A due task, and how long it has been due, in microseconds by the database's clock. */
export type DueTask = TaskRow & { readonly waitedUs: string };

const IS_DUE = sql`(${t.claimable} = 1 AND ${t.nextExecuteTime} <= NOW(3))`;
/**
 * MariaDB also locks the index entry after a range, which may be another partner's oldest task. That partner's claim
 * would skip it. So MariaDB, which alone executes this comment, gets no range of times. It locks the partner's first
 * tasks up to the limit, and `lockDueTasks` leaves out those that are not due yet.
 */
const MAY_BE_DUE = sql`(${t.claimable} = 1 AND (${t.nextExecuteTime} <= NOW(3) /*M! OR TRUE */))`;
/** The same as `isLargeTask`. */
const IS_LARGE = sql`COALESCE(JSON_CONTAINS(${t.taskData}, 'true', '$.isLarge'), 0)`;
const isRenewed = (ids: readonly string[]) => sql`
  (${t.id} IN (${ids}) AND ${t.activation} = ${Activation.ACTIVE}
                       AND ${t.delFlag} = 0)`;

export interface DueChoice {
  readonly stage: StageName;
  readonly partnerOrgId: string;
  readonly limit: number;
  readonly except?: readonly string[];
  /** Leaves out the tasks that were in a crash (ENG-11). */
  readonly withoutRescued?: true;
  /** Leaves out the tasks that are marked as large (ENG-29). */
  readonly withoutLarge?: true;
  /**
   * If given, only the tasks in `ids` are considered. `renewed` are those that this transaction has requested again
   * without writing it yet. They count as due, unless they are stopped.
   */
  readonly among?: { readonly ids: readonly string[]; readonly renewed: readonly string[] };
}

/**
 * Locks the due tasks of one partner at one stage, in the order of the claiming index (ENG-8). Skips rows that another
 * transaction has locked. Returns nothing while the stage or the partner is paused (ENG-14). Uses `NOW(3)`, because
 * with `SYSDATE` the index could not be used.
 */
export async function lockDueTasks(db: Db, where: DueChoice): Promise<DueTask[]> {
  const except = where.except ?? [];
  const { among } = where;
  const isWanted =
    among === undefined
      ? MAY_BE_DUE
      : sql`${t.id} IN (${among.ids}) AND (${IS_DUE} OR ${isRenewed(among.renewed)})`;
  const tasks = await db.many<DueTask>(
    sql`SELECT ${TASK_COLUMNS},
                 TIMESTAMPDIFF(MICROSECOND, ${t.nextExecuteTime}, NOW(3)) ${AS.text('waitedUs')}
       FROM ${t.by(among === undefined ? 'idx_task_claim' : 'PRIMARY')}
      WHERE ${isWanted} AND ${t.stage} = ${where.stage} AND ${t.partnerOrgId} = ${where.partnerOrgId}
        AND (SELECT COUNT(*) FROM ${stageControl}
              WHERE ${stageControl.stage} = ${where.stage} AND ${stageControl.paused} = 1) = 0
        AND (SELECT COUNT(*) FROM ${partner}
              WHERE ${partner.partnerOrgId} = ${where.partnerOrgId} AND ${partner.paused} = 1) = 0
        ${except.length === 0 ? sql`` : sql`AND ${t.id} NOT IN (${except})`}
        ${where.withoutRescued ? sql`AND ${t.crashCount} = 0` : sql``}
        ${where.withoutLarge ? sql`AND NOT ${IS_LARGE}` : sql``}
      ORDER BY ${among === undefined ? sql`${t.nextExecuteTime}, ${t.retryCount}, ${t.id}` : t.id}
      LIMIT ${where.limit} FOR UPDATE SKIP LOCKED`,
  );
  return among === undefined ? tasks.filter((task) => Number(task.waitedUs) >= 0) : tasks;
}

interface Holder {
  readonly slotNo: number;
  readonly fence: string;
  readonly worker: string;
}

/** The assignments of an UPDATE that claims tasks. */
export function setRunning({ slotNo, fence, worker }: Holder): Statement {
  return sql`${assign(t, { status: TaskStatus.RUNNING })},
  ${t.runningAttempt} = ${t.runningAttempt} + 1,
  ${t.claimsWithoutProgress} = ${t.claimsWithoutProgress} + 1, ${t.slotNo} = ${slotNo},
  ${t.slotFence} = ${fence}, ${t.worker} = ${worker},
  ${t.errorCode} = NULL, ${t.errorMessage} = NULL, ${t.startedTime} = NOW(3), ${t.updateTime} = NOW(3)`;
}

/** Marks tasks that this transaction has locked as running (ENG-8). */
export async function markRunning(db: Db, ids: readonly string[], holder: Holder): Promise<void> {
  await db.changeExactly(
    ids.length,
    'claiming tasks',
    sql`UPDATE ${t.by('PRIMARY')} SET ${setRunning(holder)} WHERE ${t.id} IN (${ids})`,
  );
}

/** Postpones a task that this transaction has locked but could not claim (LCK-25). This counts as no failure. */
export async function postponeUnclaimed(
  db: Db,
  id: string,
  wait: { readonly dueInMs: number; readonly error: TaskError },
): Promise<void> {
  await db.changeExactly(
    1,
    'putting off a task that could not be claimed',
    sql`UPDATE ${t}
        SET ${setError(wait.error)},
            ${t.nextExecuteTime} = NOW(3) + INTERVAL ${wait.dueInMs * 1000} MICROSECOND, ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${id}`,
  );
}

/** A task and the number of its run. Only this run may write the task's result (ENG-10). */
export interface TaskRun {
  readonly id: string;
  readonly runningAttempt: number;
}

/** The condition of every write that ends a run: the task is still RUNNING, with the same run number. */
function runningAs(runs: readonly TaskRun[]): Statement {
  return sql`${t.id} IN (${runs.map((run) => run.id)}) AND ${is(t.status, TaskStatus.RUNNING)}
    AND ${t.runningAttempt} = ${valueById(t.id, runs, (run) => run.runningAttempt)}`;
}

/** Locks the tasks of these runs. A missing row means that its run no longer owns the task (LCK-10, ACC-3). */
export async function lockRunningTasks(db: Db, runs: readonly TaskRun[]): Promise<TaskRow[]> {
  return db.many<TaskRow>(
    sql`SELECT ${TASK_COLUMNS} FROM ${t} WHERE ${runningAs(runs)} ORDER BY ${t.id} FOR UPDATE`,
  );
}

/**
 * Locks one task until the transaction ends. Unlike `lockRunningTasks`, it also compares worker and slot (ACC-2,
 * LCK-10).
 * @throws FencedOutError if a value from its claim has changed, because another worker has taken over the task
 */
export async function lockClaimedTask(db: Db, task: TaskRow): Promise<TaskRow> {
  const locked = await db.maybeOne<TaskRow>(
    sql`SELECT ${TASK_COLUMNS} FROM ${t}
      WHERE ${t.id} = ${task.id} AND ${t.delFlag} = 0 AND ${t.taskType} = ${task.taskType}
        AND ${t.taskCode} = ${task.taskCode} AND ${is(t.status, TaskStatus.RUNNING)} AND ${t.worker} = ${task.worker}
        AND ${t.runningAttempt} = ${task.runningAttempt} AND ${t.stage} = ${task.stage}
        AND ${t.partnerOrgId} = ${task.partnerOrgId} AND ${t.slotNo} = ${task.slotNo}
        AND ${t.slotFence} = ${task.slotFence} FOR UPDATE`,
  );
  if (locked === null) throw new FencedOutError(`task ${task.taskCode}, attempt ${task.runningAttempt}`);
  return locked;
}

/** A successful run resets these: the manual request, the times of waiting, and the counts of crashes. */
const RESET_RUN_STATE = sql`${t.busySince} = NULL, ${t.outageSince} = NULL,
  ${t.manuallyDue} = 0, ${t.crashCount} = 0, ${t.claimsWithoutProgress} = 0, ${t.errorCode} = NULL`;

export interface Success {
  readonly finalResult: string;
  readonly result: object | null;
  /** A text for people. It is stored in the column `errorMessage`, although it is no error. */
  readonly summary?: TaskError | null;
}

/** The assignments of an UPDATE that finishes these tasks. */
export function setSucceeded(tasks: readonly (Success & { readonly id: string })[]): Statement {
  const each = (pickValue: (end: Success) => SqlValue) => valueById(t.id, tasks, pickValue);
  return sql`${assign(t, { status: TaskStatus.SUCCESS })},
    ${t.finalResult} = ${each((end) => end.finalResult)},
    ${t.result} = ${each((end) => end.result && JSON.stringify(end.result))}, ${RESET_RUN_STATE},
    ${t.errorMessage} = ${each((end) => storedError(end.summary).errorMessage)},
    ${t.errorValues} = ${each((end) => (end.summary?.coded ? JSON.stringify(end.summary.coded) : null))},
    ${t.finishedTime} = NOW(3), ${t.updateTime} = NOW(3)`;
}

export async function finishIfRunning(db: Db, runs: readonly TaskRun[], end: Success): Promise<void> {
  const set = setSucceeded(runs.map(({ id }) => ({ id, ...end })));
  await db.changeExactly(
    runs.length,
    'finishing tasks',
    sql`UPDATE ${t.by('PRIMARY')} SET ${set} WHERE ${runningAs(runs)}`,
  );
}

/**
 * Finishes the runs whose request generation is still the claimed one. For the others a newer request arrived in the
 * meantime, so their tasks become PENDING again (SNP-2).
 * @returns how many became PENDING
 */
export async function finishOrRenew(
  db: Db,
  runs: readonly (TaskRun & { readonly requestGeneration: number })[],
  end: Success,
): Promise<number> {
  const set = setSucceeded(runs.map(({ id }) => ({ id, ...end })));
  const generation = valueById(t.id, runs, (run) => run.requestGeneration);
  const finished = await db.change(
    sql`UPDATE ${t.by('PRIMARY')} SET ${set}
      WHERE ${runningAs(runs)} AND ${t.requestGeneration} = ${generation}`,
  );
  const renewed = runs.length - finished;
  // The finished tasks are no longer RUNNING, so the same condition now matches only the others.
  if (renewed > 0) {
    await db.changeExactly(
      renewed,
      'renewing tasks that were asked for again',
      sql`UPDATE ${t}
          SET ${assign(t, { status: TaskStatus.PENDING })}, ${RESET_RUN_STATE}, ${t.errorMessage} = NULL, ${t.retryCount} = 0,
              ${t.nextExecuteTime} = NOW(3), ${t.updateTime} = NOW(3)
        WHERE ${runningAs(runs)}`,
    );
  }
  return renewed;
}

/**
 * Records a failed run (ENG-13). `retryable: false` uses up all attempts; `countsAsAttempt: false` uses up none. With
 * `inOutage`, an outage may be the cause, and the time when it began is kept.
 */
export async function failIfRunning(
  db: Db,
  run: TaskRun,
  failure: TaskError & {
    retryable: boolean;
    dueInMs: number;
    inOutage?: boolean;
    countsAsAttempt?: boolean;
  },
): Promise<void> {
  await db.changeExactly(
    1,
    'failing a task',
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.FAILED, finalResult: null })},
            ${t.retryCount} = IF(${failure.retryable ? 1 : 0} = 1,
            ${t.retryCount} + ${failure.countsAsAttempt === false ? 0 : 1},
                                 GREATEST(${t.retryCount} + 1, ${t.maxRetryCount})),
            ${setError(failure)}, ${t.busySince} = NULL, ${t.manuallyDue} = 0,
            ${t.outageSince} = ${
              failure.inOutage === true ? sql`LEAST(COALESCE(${t.outageSince}, NOW(3)), NOW(3))` : null
            },
            ${t.nextExecuteTime} = NOW(3) + INTERVAL ${failure.dueInMs * 1000} MICROSECOND, ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${run.id} AND ${is(t.status, TaskStatus.RUNNING)}
        AND ${t.runningAttempt} = ${run.runningAttempt}`,
  );
}

const BUSY_SINCE = sql`LEAST(COALESCE(${t.busySince}, NOW(3)), NOW(3))`;

/** The tasks stay RUNNING. The mark ends with their run, unless they then wait for the lock (ENG-27). */
export async function markBusyIfRunning(db: Db, runs: readonly TaskRun[]): Promise<void> {
  await db.changeExactly(
    runs.length,
    'marking tasks that wait for a lock',
    sql`UPDATE ${t.by('PRIMARY')} SET ${t.busySince} = ${BUSY_SINCE}, ${t.updateTime} = NOW(3) WHERE ${runningAs(runs)}`,
  );
}

export interface HandBack {
  /** Time until the task is due again; 0 means now. */
  readonly dueInMs: number;
  /** The task waits for a lease or guard that another process holds (ENG-13). */
  readonly busy?: boolean;
  /** Shown while the task waits, and stored as its last error (ACC-10). */
  readonly error?: TaskError;
  /** Shows that a task with several steps has begun and is not finished. */
  readonly finalResult?: 'RUNNING';
}

const [FACTOR_MIN, FACTOR_MAX] = OUTAGE_PAUSE_SPREAD;
/** As long as the outage has lasted so far, within limits, times a random factor. In microseconds. */
const pauseUs = (minMs: number, maxMs: number) => sql`(${FACTOR_MIN} + ${FACTOR_MAX - FACTOR_MIN} * RAND())
  * LEAST(${maxMs * 1_000}, GREATEST(${minMs * 1_000}, TIMESTAMPDIFF(MICROSECOND, ${t.outageSince}, NOW(3))))`;
const OUTAGE_PAUSE_US = pauseUs(OUTAGE_PAUSE_MIN_MS, OUTAGE_PAUSE_MAX_MS);
const LOCK_PAUSE_US = pauseUs(LOCK_PAUSE_MIN_MS, LOCK_PAUSE_MAX_MS);

/**
 * Postpones tasks during an outage; this counts as no failure (ENG-13). The pause is computed from `outage_since`, so
 * the UPDATE must set that column first. A lock of another session is an outage for the tasks that meet it, so the
 * same metrics and alert show it (ENG-27).
 */
export async function postponeForOutageIfRunning(
  db: Db,
  runs: readonly TaskRun[],
  error: TaskError & { readonly isLockWait?: true },
): Promise<void> {
  const busySince = error.isLockWait ? BUSY_SINCE : null;
  await db.changeExactly(
    runs.length,
    'letting tasks wait for the end of an outage',
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.PENDING })}, ${t.busySince} = ${busySince},
            ${t.outageSince} = LEAST(COALESCE(${t.outageSince}, ${t.busySince}, NOW(3)), NOW(3)),
            ${t.claimsWithoutProgress} = GREATEST(${t.claimsWithoutProgress} - 1, 0),
            ${setError(error)},
            ${t.nextExecuteTime} = NOW(3) + INTERVAL ${error.isLockWait ? LOCK_PAUSE_US : OUTAGE_PAUSE_US} MICROSECOND,
            ${t.updateTime} = NOW(3)
      WHERE ${runningAs(runs)}`,
  );
}

/** Returns tasks to the queue in an orderly way. This counts neither as a failure nor as a crash (ENG-11, ENG-13). */
export async function handBackIfRunning(db: Db, runs: readonly TaskRun[], back: HandBack): Promise<void> {
  await db.changeExactly(
    runs.length,
    'handing tasks back',
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.PENDING, finalResult: back.finalResult ?? null })}, ${t.busySince} = ${
          back.busy === true ? BUSY_SINCE : null
        },
            ${t.claimsWithoutProgress} =
              ${t.claimsWithoutProgress} - ${
                back.busy === true ? sql`IF(${t.claimsWithoutProgress} > 0, 1, 0)` : 0
              },
            ${setError(back.error)},
            ${t.nextExecuteTime} = NOW(3) + INTERVAL ${back.dueInMs * 1000} MICROSECOND, ${t.updateTime} = NOW(3)
      WHERE ${runningAs(runs)}`,
  );
}

/** Stops tasks: they are PENDING, but cannot be claimed until they are resumed (ENG-14). This counts as no failure. */
export async function stopIfRunning(db: Db, runs: readonly TaskRun[]): Promise<void> {
  await db.changeExactly(
    runs.length,
    'stopping tasks',
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.PENDING, activation: Activation.STOPPED })},
            ${t.busySince} = NULL, ${t.updateTime} = NOW(3)
      WHERE ${runningAs(runs)}`,
  );
}

/** Cancels the task and uses up all its attempts (LCK-23). */
export async function cancelIfRunning(db: Db, run: TaskRun, reason: TaskError): Promise<void> {
  await db.changeExactly(
    1,
    'cancelling a running task',
    sql`UPDATE ${t}
        SET ${assign(t, { status: TaskStatus.CANCELLED, retryCount: t.maxRetryCount })},
            ${setError(reason)},
            ${t.busySince} = NULL, ${t.manuallyDue} = 0, ${t.finishedTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${run.id} AND ${is(t.status, TaskStatus.RUNNING)}
        AND ${t.runningAttempt} = ${run.runningAttempt}`,
  );
}

/** Stores the progress of a task with several transactions. Progress resets the count of crashes (ENG-11). */
export async function recordProgressIfRunning(db: Db, run: TaskRun, progress: object): Promise<void> {
  await db.changeExactly(
    1,
    'recording progress',
    sql`UPDATE ${t}
        SET ${t.result} = ${JSON.stringify(progress)}, ${t.crashCount} = 0, ${t.claimsWithoutProgress} = 0,
            ${t.updateTime} = NOW(3)
      WHERE ${t.id} = ${run.id} AND ${is(t.status, TaskStatus.RUNNING)}
        AND ${t.runningAttempt} = ${run.runningAttempt}`,
  );
}
