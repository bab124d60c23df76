/**
 * The one count of unfinished work, which console, commands, Bull Board, inbox and metrics read (MON-11). Each kind of
 * work has its own index, so finished tasks are never read.
 *
 * `claimable` is a generated column: 1 if a task waits, is not stopped and may have another attempt; otherwise NULL.
 */
import { STAGES, type StageName } from '../../domain/tasks/stage.ts';
import { Activation } from '../../domain/tasks/task-status.ts';
import { type CountedWork, WORK_KINDS, type WorkKind } from '../../domain/tasks/unfinished-work.ts';
import type { Db } from '../db.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { DiffHandover } from '../entities/push.ts';
import { isoInstant } from '../instant.ts';
import { NO_REQUEST } from '../ledger/diff-handovers.ts';
import { AS, alias, joined, type Statement, sql } from '../statement.ts';
import { isStopped } from './task-conditions.ts';

export const task = alias(Task, 't');
export const handover = alias(DiffHandover, 'h');
const firstHandover = alias(DiffHandover, 'first_h');
const slot = alias(StageSlot, 's');

/** The stage for which hand-overs wait. */
export const HANDOVER_STAGE: StageName = 'income-diff';

/** A table with its index and `WHERE`, for each kind of task that no worker runs. Lists of these tasks use them too. */
export const TASKS_THAT_ARE = {
  waiting: sql`${task.by('idx_task_claim')} WHERE ${task.claimable} = 1`,
  retrying: sql`${task.by('idx_task_failed')} WHERE ${task.failed} = 1 AND ${task.claimable} = 1`,
  failed: sql`${task.by('idx_task_failed')} WHERE ${task.failed} = 1 AND ${task.claimable} IS NULL
    AND ${task.activation} = ${Activation.ACTIVE}`,
  stopped: sql`${task.by('idx_task_stopped')} WHERE ${isStopped(task)}`,
};
export const OPEN_HANDOVERS = sql`${handover.by('idx_handover_open')} WHERE ${handover.messageTaskId} = ${NO_REQUEST}`;

/** A count for a page stops at these numbers for each stage, so that it stays fast with a million waiting tasks. */
export const WAITING_MAX = 100_000;
export const FAILED_MAX = 10_000;

export interface WorkScope {
  /** Default: all. */
  readonly stages?: readonly StageName[];
  readonly kinds?: readonly WorkKind[];
  /** True: counting stops at `WAITING_MAX` and `FAILED_MAX`. */
  readonly isLimited?: boolean;
}

/** A time in the future counts as 0, because the task is planned for later and is not late. */
export const secondsSince = (time: Statement) =>
  sql`GREATEST(0, TIMESTAMPDIFF(MICROSECOND, ${time}, NOW(3)) / 1000000)`;

/** One entry for each kind, stage and partner with work. One statement reads all, so that no moving task is missed. */
export async function countUnfinishedWork(db: Db, scope: WorkScope = {}): Promise<CountedWork[]> {
  const counts = (scope.kinds ?? WORK_KINDS).flatMap((kind) =>
    selectWork(kind, scope).map(
      (work) => sql`(SELECT ${kind} ${AS.unknown('kind')}, work_stage ${AS.unknown('stage')},
          work_partner ${AS.text('partnerOrgId')}, SUM(items) ${AS.text('count')},
          SUM(IF(work_time <= NOW(3), items, 0)) ${AS.text('due')}, MIN(work_time) ${AS.text('since')},
          ${secondsSince(sql`MIN(work_time)`)} ${AS.text('oldestS')}
        FROM (${work}) found GROUP BY work_stage, work_partner)`,
    ),
  );
  const rows = await db.many(joined(counts, ' UNION ALL '));
  return rows.map((row) => ({
    kind: row.kind as WorkKind,
    stage: row.stage as StageName,
    partnerOrgId: row.partnerOrgId,
    count: Number(row.count),
    due: Number(row.due),
    since: isoInstant(row.since),
    oldestS: Number(row.oldestS),
  }));
}

/** Statements whose rows have a stage, a partner, a number of items, and the time from which these wait. */
function selectWork(kind: WorkKind, { stages, isLimited = false }: WorkScope): Statement[] {
  const atStages = (stage: Statement, some = stages) => (some ? sql`AND ${stage} IN (${some})` : sql``);
  if (kind === 'running')
    return [
      // Each held slot lists the ids of its running tasks (ENG-5).
      sql`SELECT ${slot.stage} work_stage, ${slot.partnerOrgId} work_partner,
                 COALESCE(JSON_LENGTH(${slot.taskIds}), 0) items, NOW(3) work_time
            FROM ${slot.by('idx_slot_holder')} WHERE ${slot.holder} IS NOT NULL ${atStages(slot.stage)}`,
    ];
  if (kind === 'handover')
    return (stages ?? STAGES).includes(HANDOVER_STAGE) ? [selectHandovers(isLimited)] : [];
  const tasks = sql`SELECT ${task.stage} work_stage, ${task.partnerOrgId} work_partner, 1 items,
      ${kind === 'waiting' ? task.nextExecuteTime : task.updateTime} work_time FROM ${TASKS_THAT_ARE[kind]}`;
  // People stop tasks one by one, so these are few.
  if (!isLimited || kind === 'stopped') return [sql`${tasks} ${atStages(task.stage)}`];
  const limit = kind === 'waiting' ? WAITING_MAX : FAILED_MAX;
  return (stages ?? STAGES).map((stage) => sql`${tasks} ${atStages(task.stage, [stage])} LIMIT ${limit}`);
}

/** Counts in the index, and reads only the first hand-over of each push for its time. */
function selectHandovers(isLimited: boolean): Statement {
  return sql`SELECT ${HANDOVER_STAGE} work_stage, work_partner, items, ${firstHandover.createTime} work_time
    FROM (SELECT work_partner, COUNT(*) items, MIN(work_task_id) first_id
            FROM (SELECT ${handover.partnerOrgId} work_partner, ${handover.pushId} work_push,
                         ${handover.stationTaskId} work_task_id
                    FROM ${OPEN_HANDOVERS} ${isLimited ? sql`LIMIT ${WAITING_MAX}` : sql``}) handovers
           GROUP BY work_partner, work_push) pushes
    STRAIGHT_JOIN ${firstHandover.by('PRIMARY')} ON ${firstHandover.stationTaskId} = first_id`;
}
