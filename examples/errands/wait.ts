/** Functions that wait for a state. Their statements read a few rows, so that the measured system is hardly affected. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Db } from '../../src/store/db.ts';
import { Task } from '../../src/store/entities/engine.ts';
import { DiffHandover, OpenPush } from '../../src/store/entities/push.ts';
import { AS, alias, pick, sql } from '../../src/store/statement.ts';
import { HAS_TASKS } from '../../src/store/tasks/busy-workers.ts';

const task = alias(Task);
const handover = alias(DiffHandover);

/** Between two requests for progress. */
const POLL_MS = 250;
const IDLE_POLL_MS = 50;
const DEADLINE_MINUTES = 60;

let pollStretch = 1;
export const pollMs = (): number => POLL_MS * pollStretch;

/** Where all work takes a multiple of its time, requests for progress must be as much rarer. */
export function stretchPolling(factor: number): void {
  pollStretch = factor;
}

/** Waits until no task waits or runs. @throws Error if a task has failed, because then the figures are useless */
export async function untilIdle(db: Db): Promise<void> {
  await until('the workers', async () => {
    // One statement, because work moves from a hand-over to a task between two.
    const { isBusy } = await db.one(
      sql`SELECT ${HAS_TASKS}
              OR EXISTS (SELECT 1 FROM ${handover.by('idx_handover_open')} WHERE ${handover.messageTaskId} = 0)
                 ${AS.numeric('isBusy')}`,
    );
    return Number(isBusy) === 0;
  });
  const failed = await db.maybeOne(
    sql`SELECT ${pick(task, 'taskCode', 'errorCode')} FROM ${task.by('idx_task_failed')}
         WHERE ${task.failed} = 1 LIMIT 1`,
  );
  if (failed !== null) throw new Error(`The task ${failed.taskCode} has failed with ${failed.errorCode}`);
}

/** Waits until the scheduler has recorded the completion of every push. */
export async function untilPushesCompleted(db: Db): Promise<void> {
  await until(
    'the pushes',
    async () => (await db.maybeOne(sql`SELECT 1 FROM ${alias(OpenPush)} LIMIT 1`)) === null,
  );
}

export async function until(
  what: string,
  isReached: () => Promise<boolean>,
  everyMs = IDLE_POLL_MS,
): Promise<void> {
  const endMs = performance.now() + DEADLINE_MINUTES * 60_000;
  for (let polls = 1; !(await isReached()); polls++) {
    if (performance.now() > endMs) throw new Error(`Waited ${DEADLINE_MINUTES} minutes for ${what}`);
    // Short work ends soon, and is not rounded up to a whole pause.
    await pause(Math.min(everyMs, (polls * everyMs) / 10));
  }
}
