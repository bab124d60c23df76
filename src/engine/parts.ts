/**
 * Lets several workers do one large import or bulk action (ENG-23). Its task, the *whole*, creates a task for each part,
 * and waits. People see and steer only the whole. It remains responsible for every row: it does what the parts have
 * left, and only it ends the work.
 *
 *   whole ──divide──▶ waits ───────────────────▶ does the rows that are left ──▶ ends
 *             └─▶ part, part, … ──the last one makes the whole due─┘
 *
 * A part runs in the slots of the partner whose rows it has. Small work has no parts, and the whole does it all.
 */

import { routeOf } from '../../queues/route.ts';
import { NO_PUSH } from '../domain/ids.ts';
import {
  groupTiedRows,
  PART_MARK,
  type Part,
  packParts,
  partIn,
  type RowChoice,
  type TiedRow,
  UNDIVIDED_MAX,
} from '../domain/tasks/parts.ts';
import { taskError } from '../domain/tasks/task-error.ts';
import { TaskStatus } from '../domain/tasks/task-status.ts';
import {
  countSlots,
  findWhole,
  isOtherPartUnderWay,
  listParts,
  lockWhole,
  makeDueIfPending,
} from '../store/tasks/parts.ts';
import { recordProgressIfRunning } from '../store/tasks/running-tasks.ts';
import { type Lane, setSlotCount } from '../store/tasks/slots.ts';
import type { TaskRow, TaskSeed } from '../store/tasks/tasks.ts';
import { cancelIfWaiting } from '../store/tasks/waiting-tasks.ts';
import type { Transaction } from '../store/transaction.ts';
import { acceptTasks } from './accept-tasks.ts';
import { BUSY_DUE_IN_MS } from './failed-run.ts';
import type { TaskResult } from './stage-handler.ts';

/** The whole also looks by itself, because a part that fails or is stopped does not make it due. */
const LOOK_AGAIN_MS = 10_000;
const ROWS_AT_ONCE = 2_000;

export interface DivisibleWork {
  /** At least the number of pending rows; 0 if the work cannot be divided. */
  count(): Promise<number> | number;
  /** The next pending rows, in their order. */
  listTied(choice: RowChoice): Promise<TiedRow[]>;
  /** Writes the next pending rows among these, in their order. @returns whether some may be left */
  stepOfPart(among: readonly number[]): Promise<boolean>;
  /** Writes the next pending rows, or ends the work. No part runs meanwhile. */
  step(): Promise<TaskResult>;
}

/**
 * @param task a whole or a part, locked by this transaction
 * @param open gets the data of the whole
 */
export async function stepInParts(
  tx: Transaction,
  task: TaskRow,
  open: (taskData: unknown) => Promise<DivisibleWork>,
): Promise<TaskResult> {
  const part = partIn(task.taskData);
  if (part !== null) return stepOfPart(tx, task, part, open);
  const parts = await listParts(tx, task.taskCode);
  if (parts.some(({ isUnderWay }) => Number(isUnderWay) === 1)) return waitForParts(tx, task);
  for (const { id, isUnfinished } of parts)
    if (Number(isUnfinished) === 1 && !(await cancelIfWaiting(tx, id, taskError('PART_TAKEN_BACK', {}))))
      return waitForParts(tx, task);
  const work = await open(task.taskData);
  // After a part was taken back, its cause would meet new parts too. If it lasts, the whole fails, and people see that.
  const isDivided =
    parts.length === 0 && (await work.count()) > UNDIVIDED_MAX && (await divide(tx, task, work));
  return isDivided ? waitForParts(tx, task) : work.step();
}

/** The progress is recorded again, so that the task does not count as stuck (INV-1). */
async function waitForParts(tx: Transaction, whole: TaskRow): Promise<TaskResult> {
  await recordProgressIfRunning(tx, whole, whole.result as object);
  return { kind: 'postponed', dueInMs: LOOK_AGAIN_MS, finalResult: 'RUNNING' };
}

/** @returns false if too few rows are pending */
async function divide(tx: Transaction, whole: TaskRow, work: DivisibleWork): Promise<boolean> {
  const rows: TiedRow[] = [];
  for (let count = ROWS_AT_ONCE; count === ROWS_AT_ONCE;) {
    const page = await work.listTied({ after: rows.at(-1)?.no ?? 0, limit: ROWS_AT_ONCE });
    rows.push(...page);
    count = page.length;
  }
  if (rows.length <= UNDIVIDED_MAX) return false;
  const { stage, taskType, maxRetryCount, taskCode, runningAttempt } = whole;
  const common = { stage, taskType, maxRetryCount, businessKey: taskCode, pushId: NO_PUSH };
  const seeds: TaskSeed[] = [];
  const byPartner = groupTiedRows(rows);
  for (const [partnerOrgId, groups] of byPartner) {
    // Several partners keep the workers busy together, and each further part costs a turn.
    const slots = Math.ceil(
      ((await requireSlots(tx, { stage, partnerOrgId })) * groups.flat().length) / rows.length,
    );
    for (const rowNos of packParts(groups, slots)) {
      const data: Part = { whole: taskCode, rowNos };
      // Parts are claimed in the order of their codes. After a stop, a later attempt divides the rest anew.
      const code = `${taskCode}${PART_MARK}${runningAttempt}:${String(seeds.length + 1).padStart(4, '0')}`;
      seeds.push({ ...common, taskCode: code, partnerOrgId, data });
    }
  }
  await acceptTasks(tx, seeds);
  return true;
}

/** A partner that was loaded by SQL has no slots until the scheduler has seen it. @returns their number */
async function requireSlots(tx: Transaction, lane: Lane): Promise<number> {
  const count = await countSlots(tx, lane);
  if (count > 0) return count;
  const { capDefault } = routeOf(lane.stage);
  await setSlotCount(tx, lane.stage, lane.partnerOrgId, capDefault);
  return capDefault;
}

async function stepOfPart(
  tx: Transaction,
  task: TaskRow,
  part: Part,
  open: (taskData: unknown) => Promise<DivisibleWork>,
): Promise<TaskResult> {
  const whole = await findWhole(tx, part.whole);
  // A running whole may write any pending rows, so its parts wait.
  if (whole?.status === TaskStatus.RUNNING) return { kind: 'postponed', dueInMs: BUSY_DUE_IN_MS, busy: true };
  const isWanted = whole?.status === TaskStatus.PENDING && Number(whole.isStopped) === 0;
  if (isWanted && (await (await open(whole.taskData)).stepOfPart(part.rowNos))) return { kind: 'continues' };
  tx.atEnd(async () => {
    // The lock lets parts end one after another, so that the last one knows that it is the last.
    const locked = await lockWhole(tx, part.whole);
    if (locked !== null && !(await isOtherPartUnderWay(tx, part.whole, task.id)))
      await makeWholeDue(tx, { ...locked, stage: task.stage });
  });
  return { kind: 'succeeded', finalResult: isWanted ? 'FULL_SUCCESS' : 'PARTIAL_SUCCESS' };
}

export async function makeWholeDue(
  tx: Transaction,
  whole: Pick<TaskRow, 'id' | 'stage' | 'partnerOrgId'>,
): Promise<void> {
  await makeDueIfPending(tx, whole.id);
  tx.wake(whole.stage, whole.partnerOrgId);
}

/** The unfinished parts of a task. While it has some, it is steered like a running task (ENG-14). */
export async function listOpenParts(tx: Transaction, { stage, taskCode }: TaskRow) {
  const parts = routeOf(stage).hasParts ? await listParts(tx, taskCode) : [];
  return parts.filter(({ isUnfinished }) => Number(isUnfinished) === 1);
}
