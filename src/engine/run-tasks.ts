/**
 * Runs tasks because an operator asked for it (ENG-4): the selected tasks, or those that are due if none are selected.
 * The tasks are made due, their slots are woken, and the request waits until they have ended. Tasks that have not ended
 * in time are reported as still waiting, not as failed.
 *
 * A task is called lost if it is marked as running, but the lease of its slot has expired: its worker probably died.
 */

import { setTimeout as pause } from 'node:timers/promises';
import type { StageName } from '../domain/tasks/stage.ts';
import { errorTextIn } from '../domain/tasks/task-error.ts';
import { Activation, hasAttemptsLeft, TaskStatus } from '../domain/tasks/task-status.ts';
import type { Language, Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import { type LostTask, listLostTasks } from '../store/tasks/held-tasks.ts';
import { listTasksById, type TaskRow } from '../store/tasks/tasks.ts';
import {
  listDueTasks,
  listTasksBySelectors,
  lockTasksToRun,
  markManuallyDue,
} from '../store/tasks/waiting-tasks.ts';
import type { Transaction } from '../store/transaction.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import type { Engine } from './engine.ts';
import type { HandlerRegistry } from './stage-handler.ts';

const LIMIT_DEFAULT = 50;
const LIMIT_MAX = 200;
const WAIT_MAX_MS = 30_000;
const POLL_EVERY_MS = 100;

export interface ManualRun {
  readonly stage: StageName;
  readonly maxTaskCount?: number;
  /** The two selectors: a task must match one entry of either list. Null if not given; a blank list is refused. */
  readonly taskCodes: readonly string[] | null;
  readonly businessKeys: readonly string[] | null;
  /** The language of the reasons in the result. Default: English. */
  readonly language?: Language;
}

export type ManualOutcome = 'SUCCEEDED' | 'FAILED' | 'SKIPPED' | 'CANCELLED' | 'STILL_WAITING';

export interface ManualRunItem {
  readonly taskCode: string;
  readonly outcome: ManualOutcome;
  readonly reason: string | null;
}

export interface ManualRunResult {
  readonly selected: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly skipped: number;
  readonly cancelled: number;
  readonly items: readonly ManualRunItem[];
}

/** @throws RefusedError `BLANK_SELECTOR` if a selector is given but empty; then no task runs */
export async function runTasks(
  engine: Engine,
  run: ManualRun,
  waitMaxMs = WAIT_MAX_MS,
): Promise<ManualRunResult> {
  const codes = cleanSelectors('taskCodes', run.taskCodes);
  const businessKeys = cleanSelectors('businessKeys', run.businessKeys);
  const limit = clampLimit(run.maxTaskCount);
  const bySelector = codes.length + businessKeys.length > 0;
  const selected = bySelector
    ? await listTasksBySelectors(engine.store, { codes, businessKeys, stage: run.stage, limit })
    : await listDueTasks(engine.store, run.stage, limit);
  const lost = await listLostTasks(
    engine.store,
    selected.filter((task) => task.status === TaskStatus.RUNNING).map((task) => task.id),
  );
  const skipReasons = new Map(selected.map((task) => [task.id, reasonToSkip(task, lost.has(task.id))]));
  const runnable = selected.filter((task) => skipReasons.get(task.id) === null);
  // Lost tasks are still marked as running. They become due when a worker takes over their slot.
  await lockAndMakeDue(
    engine,
    runnable.filter((task) => !lost.has(task.id)),
  );
  await wakeSlots(engine, runnable, lost);
  const ended = await waitUntilEnded(engine, runnable, lost, waitMaxMs);
  return summarise(
    selected.map((task) => itemOf(task, skipReasons.get(task.id) ?? null, ended.get(task.id), run.language)),
  );
}

/**
 * Wakes each partner once. A slot whose holder died is woken directly, because the worker that takes it rescues its
 * tasks (ENG-11).
 */
async function wakeSlots(
  engine: Engine,
  tasks: readonly TaskRow[],
  lost: ReadonlyMap<string, LostTask>,
): Promise<void> {
  const partners = new Set(tasks.filter((task) => !lost.has(task.id)).map((task) => task.partnerOrgId));
  for (const partnerOrgId of partners) engine.wake.wakeStage(tasks[0]!.stage, partnerOrgId);
  const slots = new Map([...lost.values()].map((task) => [`${task.partnerOrgId}/${task.slotNo}`, task]));
  for (const { stage, partnerOrgId, slotNo, fence } of slots.values()) {
    // A failed wake is no error for the operator: the scan also wakes slots whose holder died.
    await engine.wake.wakeSlotAtFence({ stage, partnerOrgId, slotNo }, fence).catch(() => undefined);
  }
}

function cleanSelectors(name: string, given: readonly string[] | null): string[] {
  if (given === null) return [];
  const cleaned = [...new Set(given.map((text) => text.trim()).filter((text) => text !== ''))];
  if (cleaned.length > 0) return cleaned;
  throw new RefusedError('conflict', 'BLANK_SELECTOR', {
    en: `${name} is empty. Name at least one, or leave it out.`,
    zh: `${name} 为空。请至少填写一个，或省略该字段。`,
  });
}

/**
 * The default is 50, also for 0 or less. The maximum is 200 (ENG-4).
 * @throws RefusedError `BAD_LIMIT` if it is not a whole number
 */
export function clampLimit(asked: number | undefined): number {
  if (asked !== undefined && !Number.isInteger(asked))
    throw new RefusedError('conflict', 'BAD_LIMIT', {
      en: `maxTaskCount must be a whole number; received ${asked}.`,
      zh: `maxTaskCount 必须是整数，收到的值：${asked}。`,
    });
  return asked === undefined || asked <= 0 ? LIMIT_DEFAULT : Math.min(LIMIT_MAX, asked);
}

/** @param lost whether the task runs in a slot whose holder died */
function reasonToSkip(task: TaskRow, lost: boolean): Text | null {
  if (task.status === TaskStatus.SUCCESS) return { en: 'The task has already succeeded', zh: '任务已成功' };
  if (task.status === TaskStatus.CANCELLED) return { en: 'The task was cancelled', zh: '任务已撤销' };
  if (task.status === TaskStatus.RUNNING && !lost)
    return {
      en: `The task is being processed by ${task.worker ?? 'a worker'}`,
      zh: `正由 ${task.worker ?? '处理进程'} 处理`,
    };
  if (task.activation === Activation.STOPPED)
    return { en: 'The task is stopped; resume it first', zh: '任务已停止，请先恢复' };
  return null;
}

/** Locks the tasks and checks them again: a task that was stopped after it was selected must stay stopped. */
async function lockAndMakeDue({ store, handlers }: Engine, chosen: readonly TaskRow[]): Promise<void> {
  if (chosen.length === 0) return;
  const ids = chosen.map((task) => task.id);
  await store.transaction('make tasks due', async (tx) =>
    makeTasksDue(tx, handlers, await lockTasksToRun(tx, ids)),
  );
}

/**
 * Makes tasks due now, whatever their due time and retry limit. If a task had failed permanently, its stage also
 * reopens the pushed bills that had failed with it (COV-4).
 * @param tasks that this transaction has locked, and that may be run by hand
 */
export async function makeTasksDue(
  tx: Transaction,
  handlers: HandlerRegistry,
  tasks: readonly TaskRow[],
): Promise<void> {
  await markManuallyDue(
    tx,
    tasks.map((task) => task.id),
  );
  for (const task of tasks) {
    if (task.status !== TaskStatus.FAILED || hasAttemptsLeft(task)) continue;
    await handlers.get(task.stage)?.onStatusChange?.(tx, task, 'REOPENED', 'MANUAL_RUN');
  }
}

/**
 * Waits until the tasks have ended, or the time is over. A task has ended when it has a higher attempt than before and
 * a final status. The task of a holder that seemed dead may also end in the same attempt, if that holder was only slow.
 */
async function waitUntilEnded(
  engine: Engine,
  tasks: readonly TaskRow[],
  lost: ReadonlyMap<string, LostTask>,
  waitMaxMs: number,
): Promise<ReadonlyMap<string, TaskRow>> {
  // One less for a lost task, so that the end of its current attempt counts too.
  const attemptsBefore = new Map(
    tasks.map((task) => [task.id, task.runningAttempt - (lost.has(task.id) ? 1 : 0)]),
  );
  const ended = new Map<string, TaskRow>();
  const deadlineMs = monotonicMs() + waitMaxMs;
  while (ended.size < tasks.length && monotonicMs() < deadlineMs && !engine.stopping.aborted) {
    const open = tasks.filter((task) => !ended.has(task.id)).map((task) => task.id);
    for (const current of await listTasksById(engine.store, open)) {
      if (current.runningAttempt > (attemptsBefore.get(current.id) ?? 0) && hasEnded(current))
        ended.set(current.id, current);
    }
    if (ended.size < tasks.length) await pause(POLL_EVERY_MS);
  }
  return ended;
}

/**
 * A task that waits again, for example for a busy guard or for its next step, has not ended. Neither has a task in
 * which only one account failed.
 */
function hasEnded(task: TaskRow): boolean {
  return (
    task.status === TaskStatus.SUCCESS ||
    task.status === TaskStatus.FAILED ||
    task.status === TaskStatus.CANCELLED
  );
}

function itemOf(
  selected: TaskRow,
  skipReason: Text | null,
  ended: TaskRow | undefined,
  language: Language = 'en',
): ManualRunItem {
  if (skipReason !== null)
    return { taskCode: selected.taskCode, outcome: 'SKIPPED', reason: skipReason[language] };
  if (ended === undefined) return { taskCode: selected.taskCode, outcome: 'STILL_WAITING', reason: null };
  const outcome =
    ended.status === TaskStatus.SUCCESS
      ? 'SUCCEEDED'
      : ended.status === TaskStatus.CANCELLED
        ? 'CANCELLED'
        : 'FAILED';
  return {
    taskCode: ended.taskCode,
    outcome,
    reason: errorTextIn(language, ended.errorMessage, ended.errorValues),
  };
}

function summarise(items: readonly ManualRunItem[]): ManualRunResult {
  const count = (outcome: ManualOutcome) => items.filter((item) => item.outcome === outcome).length;
  return {
    selected: items.length,
    succeeded: count('SUCCEEDED'),
    failed: count('FAILED'),
    skipped: count('SKIPPED'),
    cancelled: count('CANCELLED'),
    items,
  };
}
