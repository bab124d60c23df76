/**
 * Corrects due times that are further in the future than any retry pause (ENG-19). They were written while the
 * database's clock was ahead. The correction is made here, because the statement that claims tasks must stay a simple
 * index lookup.
 */

import { compareIds } from '../../domain/ids.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { alias, is, pick, picked, sql } from '../statement.ts';
import type { Lane } from './slots.ts';
import { isPendingOrFailed } from './task-conditions.ts';

const t = alias(Task);
const selected = picked(Task);

/** A pending task without an error is due within half a second (ENG-13). The rest allows for small clock changes. */
const WAIT_WITHOUT_ERROR_MAX_S = 5;

/** Lanes (one partner at one stage) with a task that is due later than this limit. One index lookup for each lane. */
export async function listLanesWithFutureTasks(db: Db): Promise<Lane[]> {
  return db.many<Lane>(
    sql`SELECT ${pick(selected, 'stage', 'partnerOrgId')}
       FROM (SELECT ${pick(t, 'stage', 'partnerOrgId')}, MAX(${t.nextExecuteTime}) latest
               FROM ${t.by('idx_task_claim')} WHERE ${t.claimable} = 1
              GROUP BY ${t.claimable}, ${t.stage}, ${t.partnerOrgId}) lanes
      WHERE latest > NOW(3) + INTERVAL ${WAIT_WITHOUT_ERROR_MAX_S} SECOND`,
  );
}

/**
 * Examines the tasks of a lane that are due last. A task is made due now if it would wait longer than `longestWaitMs`,
 * or if it is pending without an error that explains its wait.
 * @returns how many; if it equals `limit`, there may be more
 */
export async function bringForward(
  db: Db,
  lane: Lane,
  { longestWaitMs, limit }: { readonly longestWaitMs: number; readonly limit: number },
): Promise<number> {
  const wronglyDelayed = await db.many(
    sql`SELECT ${pick(selected, 'id')} FROM (
       SELECT ${pick(t, 'id', 'status', 'errorCode', 'nextExecuteTime')}
         FROM ${t.by('idx_task_claim')}
        WHERE ${t.claimable} = 1 AND ${t.stage} = ${lane.stage} AND ${t.partnerOrgId} = ${lane.partnerOrgId}
          AND ${t.nextExecuteTime} > NOW(3) + INTERVAL ${WAIT_WITHOUT_ERROR_MAX_S} SECOND
        ORDER BY ${t.nextExecuteTime} DESC LIMIT ${limit}) latest
      WHERE ${selected.nextExecuteTime} > NOW(3) + INTERVAL ${longestWaitMs * 1000} MICROSECOND
         OR (${is(selected.status, TaskStatus.PENDING)} AND ${selected.errorCode} IS NULL)`,
  );
  if (wronglyDelayed.length === 0) return 0;
  return db.change(
    sql`UPDATE ${t} SET ${t.nextExecuteTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} IN (${wronglyDelayed.map(({ id }) => id).sort(compareIds)}) AND ${isPendingOrFailed(t)}
        AND ${t.nextExecuteTime} > NOW(3)`,
  );
}
