/**
 * A completion records that no bill of a push is in progress any more, with the push's totals at that time (COV-4). Its
 * exceptions are the bills that were refused, have failed or were cancelled. A retry opens the push again, so a push
 * can have several completions, which are numbered.
 */
import type { Completion } from '../../domain/pushes/completion.ts';
import type { PlaceGroup } from '../../domain/pushes/funnel.ts';
import type { StationTaskCounts } from '../../domain/pushes/station-outcome.ts';
import type { Db } from '../db.ts';
import { OpenPush, Push, PushCompletion } from '../entities/push.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, insertInto, is, type Picked, pick, sql } from '../statement.ts';

const completions = alias(PushCompletion);
const done = alias(PushCompletion, 'done');
const later = alias(PushCompletion, 'later');
const openPushes = alias(OpenPush);
const push = alias(Push, 'push');

export interface NumberedCompletion extends Completion {
  /** Counts from 1. A push that is reopened and completed again gets a further completion. */
  readonly number: number;
  /** When it was found complete, ISO 8601 in UTC. */
  readonly at: string;
}

/** The places of a push's rows, and the states of its station tasks. */
export interface Coverage {
  readonly groups: readonly PlaceGroup[];
  readonly stations: StationTaskCounts;
}

/** The caller has locked the open push, so no other process can number it. @returns the completion's number */
export async function insertCompletion(
  db: Db,
  pushId: string,
  completion: Completion,
  coverage: Coverage,
): Promise<number> {
  const { number } = await db.one(
    sql`SELECT COALESCE(MAX(${completions.completionNo}), 0) + 1 ${AS.numeric('number')} FROM ${completions}
      WHERE ${completions.pushId} = ${pushId}`,
  );
  const { state, rows, amount, exceptions } = completion;
  await db.changeExactly(
    1,
    'numbering a completion',
    insertInto(PushCompletion, {
      pushId,
      completionNo: Number(number),
      state,
      rowCount: rows,
      amount,
      exceptionCount: exceptions.rows,
      exceptionAmount: exceptions.amount,
      completedAt: sql`NOW(3)`,
      coverage: JSON.stringify(coverage),
    }),
  );
  return Number(number);
}

/**
 * Returns the coverage that the push's last completion has stored, if it had no exceptions (state COMPLETE): then the
 * push's rows and stations never change again. Returns null otherwise, and once the removal of the old push has begun.
 */
export async function findFinalCoverage(
  db: Db,
  pushId: string,
): Promise<(Coverage & { readonly asOf: string }) | null> {
  const row = await db.maybeOne<{ asOf: string; coverage: Coverage }>(
    sql`SELECT NOW(3) ${AS.text('asOf')}, ${pick(done, 'coverage')} FROM ${done}
       JOIN ${push} ON ${push.pushId} = ${done.pushId} AND ${push.retiredAt} IS NULL
      WHERE ${done.pushId} = ${pushId} AND ${is(done.state, 'COMPLETE')} AND ${done.coverage} IS NOT NULL
        AND NOT EXISTS (SELECT 1 FROM ${openPushes} WHERE ${openPushes.pushId} = ${done.pushId})
        AND NOT EXISTS (SELECT 1 FROM ${later}
                         WHERE ${later.pushId} = ${done.pushId}
                           AND ${later.completionNo} > ${done.completionNo})`,
  );
  if (row === null) return null;
  const { groups, stations } = row.coverage;
  // The stored counts of station tasks are final only if all had succeeded. A task can still be open although all its
  // bills have ended, if a later push has replaced them.
  return stations.succeeded === stations.total ? { groups, stations, asOf: isoInstant(row.asOf) } : null;
}

/** Oldest first. */
export async function listCompletions(db: Db, pushId: string): Promise<NumberedCompletion[]> {
  const rows = await db.many<FlatCompletion>(
    sql`SELECT ${completions.completionNo.as('number')}, ${pick(completions, 'state', 'rowCount', 'amount')},
            ${pick(completions, 'exceptionCount', 'exceptionAmount', 'completedAt')}
       FROM ${completions} WHERE ${completions.pushId} = ${pushId} ORDER BY ${completions.completionNo}`,
  );
  return rows.map((row) => ({
    number: row.number,
    state: row.state,
    at: isoInstant(row.completedAt),
    rows: row.rowCount,
    amount: row.amount,
    exceptions: { rows: row.exceptionCount, amount: row.exceptionAmount },
  }));
}

interface FlatCompletion
  extends Picked<
    typeof completions,
    'rowCount' | 'amount' | 'exceptionCount' | 'exceptionAmount' | 'completedAt'
  > {
  readonly number: number;
  readonly state: Completion['state'];
}

/** The highest number of exceptions in an earlier completion of the push; 0 if there is none. */
export async function findMostExceptions(db: Db, pushId: string, beforeNumber: number): Promise<number> {
  const { most } = await db.one(
    sql`SELECT COALESCE(MAX(${completions.exceptionCount}), 0) ${AS.numeric('most')} FROM ${completions}
      WHERE ${completions.pushId} = ${pushId} AND ${completions.completionNo} < ${beforeNumber}`,
  );
  return Number(most);
}
