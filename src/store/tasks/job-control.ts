/** Pauses of the scheduler's jobs. They are rows in MySQL, like the pauses of stages (ENG-14, RET-1). */

import type { Db } from '../db.ts';
import { JobControl, JobControlTable } from '../entities/engine.ts';
import { alias, insertInto, is, type Picked, pick, sql } from '../statement.ts';
import type { Transaction } from '../transaction.ts';
import { changeControl, type Pause, type PauseChange, pauseColumns, toPause } from './pauses.ts';

const c = alias(JobControlTable);

/** Creates the job's row if it is missing. @returns whether the job was already paused */
export async function setJobPaused(tx: Transaction, name: string, change: PauseChange): Promise<boolean> {
  await tx.change(
    sql`${insertInto(JobControlTable, { name })}
     ON DUPLICATE KEY UPDATE ${c.name} = VALUES(${c.name})`,
  );
  return changeControl(await tx.lock(JobControl, name), change);
}

export async function isJobPaused(db: Db, name: string): Promise<boolean> {
  const row = await db.maybeOne(
    sql`SELECT ${c.name} name FROM ${c} WHERE ${is(c.name, name)} AND ${c.paused} = 1`,
  );
  return row !== null;
}

export interface JobState extends Picked<typeof c, 'updatedBy' | 'updateTime'> {
  /** Null if the job is not paused now. */
  readonly pause: Pause | null;
}

/** Null if the job was never paused. */
export async function findJobState(db: Db, name: string): Promise<JobState | null> {
  const row = await db.maybeOne(
    sql`SELECT ${pick(c, 'updatedBy', 'updateTime')}, ${pauseColumns(c)} FROM ${c} WHERE ${is(c.name, name)}`,
  );
  if (row === null) return null;
  const { updatedBy, updateTime, ...pause } = row;
  return { updatedBy, updateTime, pause: toPause(pause) };
}
