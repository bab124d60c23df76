/** How much work is running and how much waits in each lane. A lane is one partner at one stage. */
import type { StageName } from '../../domain/tasks/stage.ts';
import type { Db } from '../db.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { AS, alias, joined, pick, sql } from '../statement.ts';

const s = alias(StageSlot, 's');
const t = alias(Task, 't');

export interface LaneLoad {
  readonly stage: StageName;
  readonly partnerOrgId: string;
  readonly slots: number;
  readonly heldSlots: number;
  /** The number of tasks in the slots that workers hold. */
  readonly running: number;
  /** For how many seconds the oldest due task has been due. Null: no task is due. */
  readonly waitingS: number | null;
}

type StoredLane = Record<'slots' | 'heldSlots' | 'running', string> & {
  readonly stage: StageName;
  readonly partnerOrgId: string;
  readonly waitingS: string | null;
};

export async function listLaneLoads(db: Db): Promise<LaneLoad[]> {
  const rows = await db.many<StoredLane>(
    sql`SELECT ${pick(s, 'stage', 'partnerOrgId')}, COUNT(*) ${AS.text('slots')},
                 SUM(${s.holder} IS NOT NULL) ${AS.text('heldSlots')},
            SUM(IF(${s.holder} IS NULL, 0, COALESCE(JSON_LENGTH(${s.taskIds}), 0))) ${AS.text('running')},
            (SELECT TIMESTAMPDIFF(SECOND, ${t.nextExecuteTime}, NOW(3)) FROM ${t.by('idx_task_claim')}
              WHERE ${t.claimable} = 1 AND ${t.stage} = ${s.stage} AND ${t.partnerOrgId} = ${s.partnerOrgId}
              ORDER BY ${t.nextExecuteTime} LIMIT 1) ${AS.textOrNull('waitingS')}
       FROM ${s} GROUP BY ${s.stage}, ${s.partnerOrgId}`,
  );
  return rows.map((row) => ({
    stage: row.stage,
    partnerOrgId: row.partnerOrgId,
    slots: Number(row.slots),
    heldSlots: Number(row.heldSlots),
    running: Number(row.running),
    // The first task may be due in the future.
    waitingS: row.waitingS === null || Number(row.waitingS) < 0 ? null : Number(row.waitingS),
  }));
}

/** Counting stops at this number of tasks in a lane, so that a large backlog does not make it slow. */
export const LANE_COUNT_MAX = 10_000;

/** The number of due tasks, in the order of the lanes. `LANE_COUNT_MAX` means that many or more. */
export async function countDueTasks(
  db: Db,
  lanes: readonly Pick<LaneLoad, 'stage' | 'partnerOrgId'>[],
): Promise<number[]> {
  if (lanes.length === 0) return [];
  const countInLane = (
    lane: (typeof lanes)[number],
    laneNo: number,
  ) => sql`(SELECT COUNT(*) ${AS.text('due')}, ${laneNo} ${AS.numeric('laneNo')}
    FROM (SELECT 1 FROM ${t.by('idx_task_claim')}
    WHERE ${t.claimable} = 1 AND ${t.stage} = ${lane.stage} AND ${t.partnerOrgId} = ${lane.partnerOrgId}
      AND ${t.nextExecuteTime} <= NOW(3)
    LIMIT ${LANE_COUNT_MAX}) lane)`;
  const counts = await db.many(joined(lanes.map(countInLane), ' UNION ALL '));
  const byLane = new Map(counts.map(({ laneNo, due }) => [Number(laneNo), Number(due)]));
  return lanes.map((_, laneNo) => byLane.get(laneNo) ?? 0);
}
