/**
 * Reads the coverage of a push, which shows what became of it: its rows by place, and its station tasks by progress.
 */
import type { PlaceGroup } from '../../domain/pushes/funnel.ts';
import {
  type StationOutcome,
  type StationTaskCounts,
  stationOutcome,
} from '../../domain/pushes/station-outcome.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { PushedRowPlace } from '../entities/push.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, is, pick, type Statement, sql } from '../statement.ts';
import { isInFirstAttempt, UNFINISHED_STATUSES } from '../tasks/task-conditions.ts';

const places = alias(PushedRowPlace);
const tasks = alias(Task);

export interface PlaceReading {
  readonly groups: readonly PlaceGroup[];
  /** The database's time at which all figures were read; ISO 8601 in UTC. */
  readonly asOf: string;
}

/**
 * Uses a single statement, so that all figures are from the same moment (COV-2). The left join with a constant row
 * returns the time even if the push has no rows.
 */
export async function readPlaces(db: Db, pushId: string): Promise<PlaceReading> {
  const rows = await db.many<FlatGroup>(
    sql`SELECT NOW(3) ${AS.text('asOf')}, grouped.* FROM (SELECT 1 one) always
       LEFT JOIN (SELECT ${pick(places, 'place', 'leftAt', 'reason')}, COUNT(*) ${AS.text('rowCount')},
                         SUM(${places.rent}) ${AS.text('amount')}
                    FROM ${places} WHERE ${places.pushId} = ${pushId}
                   GROUP BY ${places.place}, ${places.leftAt}, ${places.reason}) grouped ON TRUE`,
  );
  const groups = rows
    .filter((row) => row.place !== null)
    .map((row) => ({
      place: row.place!,
      leftAt: row.leftAt,
      reason: row.reason,
      rows: Number(row.rowCount),
      amount: row.amount!,
    }));
  return { groups, asOf: isoInstant(rows[0]!.asOf) };
}

/** The row of the left join. If the push has no rows, everything except `asOf` is null. */
interface FlatGroup {
  readonly asOf: string;
  readonly place: number | null;
  /** The number of the funnel step that the rows did not reach, if they ended early. */
  readonly leftAt: number | null;
  readonly reason: string | null;
  readonly rowCount: string | null;
  readonly amount: string | null;
}

/** Counts the push's station tasks by their progress (STA-18). */
export async function countStationTasks(db: Db, pushId: string): Promise<StationTaskCounts> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('total')},
            SUM(${isInFirstAttempt(tasks)}) ${AS.textOrNull('inFirstAttempt')},
            SUM(${is(tasks.status, TaskStatus.SUCCESS)}) ${AS.textOrNull('succeeded')}
       FROM ${tasks} WHERE ${tasks.pushId} = ${pushId} AND ${tasks.stage} = 'bill-station'`,
  );
  return {
    total: Number(row.total),
    inFirstAttempt: Number(row.inFirstAttempt ?? 0),
    succeeded: Number(row.succeeded ?? 0),
  };
}

/** For polls. The outcome depends only on which kinds of task exist, so one task of each kind is read. */
export async function readStationOutcome(db: Db, pushId: string): Promise<StationOutcome | null> {
  const has = (condition: Statement) => sql`EXISTS (SELECT 1 FROM ${tasks.by('idx_task_push')}
    WHERE ${tasks.pushId} = ${pushId} AND ${tasks.stage} = 'bill-station' AND ${condition})`;
  const row = await db.one(
    sql`SELECT ${has(isInFirstAttempt(tasks))} ${AS.numeric('inFirstAttempt')},
               ${has(is(tasks.status, TaskStatus.SUCCESS))} ${AS.numeric('succeeded')},
               ${has(sql`${tasks.status} IN (${[...UNFINISHED_STATUSES, TaskStatus.CANCELLED]})`)} ${AS.numeric('other')}`,
  );
  const succeeded = Number(row.succeeded);
  return stationOutcome({
    total: succeeded + Number(row.other),
    inFirstAttempt: Number(row.inFirstAttempt),
    succeeded,
  });
}
