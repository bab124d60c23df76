/** Lets background work wait until the workers are idle, because they will change their stations again soon. */
import type { StageName } from '../../domain/tasks/stage.ts';
import type { Db } from '../db.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { AS, alias, sql } from '../statement.ts';

const slot = alias(StageSlot);
const task = alias(Task);

/** Whether tasks wait or run. */
export const HAS_TASKS = sql`EXISTS (SELECT 1 FROM ${task.by('idx_task_claim')} WHERE ${task.claimable} = 1)
  OR EXISTS (SELECT 1 FROM ${slot.by('idx_slot_holder')} WHERE ${slot.holder} IS NOT NULL)`;

export async function areWorkersBusy(db: Db): Promise<boolean> {
  const { isBusy } = await db.one(sql`SELECT ${HAS_TASKS} ${AS.numeric('isBusy')}`);
  return Number(isBusy) === 1;
}

/** Whether a task of this stage waits, runs or has failed. */
export async function hasUnfinishedTasks(db: Db, stage: StageName): Promise<boolean> {
  const { found } = await db.one(
    sql`SELECT (EXISTS (SELECT 1 FROM ${task.by('idx_task_claim')} WHERE ${task.claimable} = 1 AND ${task.stage} = ${stage})
            OR EXISTS (SELECT 1 FROM ${task.by('idx_task_failed')} WHERE ${task.failed} = 1 AND ${task.stage} = ${stage})
            OR EXISTS (SELECT 1 FROM ${slot.by('idx_slot_holder')} WHERE ${slot.holder} IS NOT NULL AND ${slot.stage} = ${stage}))
           ${AS.numeric('found')}`,
  );
  return Number(found) === 1;
}

/** Whether a task of the partner waits or runs at one of these stages. */
export async function hasTasksOfPartner(
  db: Db,
  partnerOrgId: string,
  stages: readonly StageName[],
): Promise<boolean> {
  const { found } = await db.one(
    sql`SELECT (EXISTS (SELECT 1 FROM ${task.by('idx_task_claim')}
                         WHERE ${task.claimable} = 1 AND ${task.stage} IN (${stages}) AND ${task.partnerOrgId} = ${partnerOrgId})
            OR EXISTS (SELECT 1 FROM ${slot.by('PRIMARY')}
                        WHERE ${slot.stage} IN (${stages}) AND ${slot.partnerOrgId} = ${partnerOrgId} AND ${slot.holder} IS NOT NULL))
           ${AS.numeric('found')}`,
  );
  return Number(found) === 1;
}
