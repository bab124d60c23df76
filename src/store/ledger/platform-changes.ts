/**
 * Finds our own (platform) bills that were changed but not compared again yet. Until the comparison task has finished,
 * the difference of such a bill is outdated.
 *
 * The bill itself has no mark for this. So the statements search the data of the comparison tasks that belong to no
 * push (`pushId` 0). It looks like this:
 * `{ requestparams: { stations: [{ platformStationId, bills: [{ billYearMonth }] }] } }`
 */

import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { alias, is, type Statement, sql } from '../statement.ts';
import { UNFINISHED_STATUSES } from '../tasks/task-conditions.ts';

const task = alias(Task, 'changed');

/** Columns of the surrounding statement that identify a bill: partner, platform station and month. */
interface KeyColumns {
  readonly partner: Statement;
  readonly station: Statement;
  readonly month: Statement;
}

/** The SQL condition that a change of this bill still waits for its comparison. */
export function isPlatformChangeDue(key: KeyColumns): Statement {
  return isPlatformChange(key, UNFINISHED_STATUSES);
}

/** True if a comparison task for our own bills, with one of these statuses, names the station and month. */
export function isPlatformChange(key: KeyColumns, statuses: readonly number[]): Statement {
  const stationMonth = sql`JSON_OBJECT('platformStationId', CAST(${key.station} AS CHAR),
      'bills', JSON_ARRAY(JSON_OBJECT('billYearMonth', ${key.month})))`;
  return hasComparisonOf(key.partner, stationMonth, statuses);
}

/** The SQL condition that a change of any of our bills of this station still waits for its comparison. */
export function isStationChangeDue(partner: Statement, station: Statement): Statement {
  return hasComparisonOf(
    partner,
    sql`JSON_OBJECT('platformStationId', CAST(${station} AS CHAR))`,
    UNFINISHED_STATUSES,
  );
}

function hasComparisonOf(partner: Statement, station: Statement, statuses: readonly number[]): Statement {
  return sql`EXISTS (SELECT 1 FROM ${task.by('idx_task_push')}
      WHERE ${task.pushId} = 0 AND ${task.stage} = 'income-diff'
        AND ${is(task.status, statuses)}
        AND ${task.partnerOrgId} = ${partner}
        AND JSON_CONTAINS(${task.taskData}, ${station}, '$.requestparams.stations'))`;
}

/** Usually no such task was ever cancelled, and then no bill needs to be read to find those that it names. */
export async function hasCancelledPlatformChange(db: Pick<Db, 'maybeOne'>): Promise<boolean> {
  const found = await db.maybeOne(sql`SELECT 1 FROM ${task.by('idx_task_push')}
      WHERE ${task.pushId} = 0 AND ${task.stage} = 'income-diff' AND ${is(task.status, TaskStatus.CANCELLED)} LIMIT 1`);
  return found !== null;
}
