/**
 * Corrects due times that are further in the future than any retry pause (ENG-19). They were written while the
 * database's clock was ahead. The correction is made here, because the statement that claims tasks must stay a simple
 * index lookup.
 */

import { compareIds } from '../../domain/compare-ids.ts';
import type { StageName } from '../../domain/stage.ts';
import { TaskStatus } from '../../domain/task-status.ts';
import { Task } from '../entities/engine.ts';
import type { Sql } from '../sql.ts';
import { alias, pick, picked, typed } from '../statement.ts';

const t = alias(Task);
const selected = picked(Task);

/** A task without a reason to wait is due within half a second (ENG-13). The rest allows for clocks set back. */
const WITHOUT_REASON_MAX_S = 5;

export interface LateLane {
  readonly stage: StageName;
  readonly partnerOrgId: string;
}

/** Partners and stages with a task that is due later than this limit. Needs one index lookup for each of them. */
export async function listLateLanes(sql: Sql): Promise<LateLane[]> {
  return sql.many<LateLane>(
    typed`SELECT ${pick(selected, 'stage', 'partnerOrgId')}
       FROM (SELECT ${pick(t, 'stage', 'partnerOrgId')}, MAX(${t.nextExecuteTime}) latest
               FROM ${t} FORCE INDEX (idx_task_claim) WHERE ${t.claimable} = 1
              GROUP BY ${t.claimable}, ${t.stage}, ${t.partnerOrgId}) lanes
      WHERE latest > NOW(3) + INTERVAL ${WITHOUT_REASON_MAX_S} SECOND`,
  );
}

/**
 * Examines the latest tasks of a partner at a stage, and makes those due now that cannot have been meant to wait so
 * long.
 * @returns how many; if it equals `limit`, there may be more
 */
export async function bringForward(
  sql: Sql,
  lane: LateLane,
  { longestWaitMs, limit }: { readonly longestWaitMs: number; readonly limit: number },
): Promise<number> {
  const late = await sql.many(
    typed`SELECT ${pick(selected, 'id')} FROM (
       SELECT ${pick(t, 'id', 'status', 'errorCode', 'nextExecuteTime')}
         FROM ${t} FORCE INDEX (idx_task_claim)
        WHERE ${t.claimable} = 1 AND ${t.stage} = ? AND ${t.partnerOrgId} = ?
          AND ${t.nextExecuteTime} > NOW(3) + INTERVAL ${WITHOUT_REASON_MAX_S} SECOND
        ORDER BY ${t.nextExecuteTime} DESC LIMIT ${limit}) latest
      WHERE ${selected.nextExecuteTime} > NOW(3) + INTERVAL ? MICROSECOND
         OR (${selected.status} = ${TaskStatus.PENDING} AND ${selected.errorCode} IS NULL)`,
    [lane.stage, lane.partnerOrgId, longestWaitMs * 1000],
  );
  if (late.length === 0) return 0;
  return sql.change(
    `UPDATE ${t} SET ${t.nextExecuteTime} = NOW(3), ${t.updateTime} = NOW(3)
      WHERE ${t.id} IN (?) AND ${t.status} IN (${TaskStatus.PENDING}, ${TaskStatus.FAILED})
        AND ${t.nextExecuteTime} > NOW(3)`,
    [late.map(({ id }) => id).sort(compareIds)],
  );
}
