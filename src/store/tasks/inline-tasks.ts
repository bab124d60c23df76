/**
 * An inline task is requested, claimed and finished by the same transaction (ENG-20). No other transaction can see it
 * waiting or running, so a single UPDATE makes all these changes. It consists of the assignments of the separate
 * statements, which MySQL applies from left to right.
 *
 * A task may be an existing one that had succeeded and was requested again. This renewal is still only in memory
 * (`RENEWALS`), so its row says SUCCESS. `withDeferred` gives access to these renewals without writing them.
 */
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { alias, is, joined, sql, valueById } from '../statement.ts';
import { RENEWALS, type Renewal, setRenewed } from './renewals.ts';
import { type DueTask, lockDueTasks, type Success, setRunning, setSucceeded } from './running-tasks.ts';
import type { SlotRight } from './slots.ts';
import type { TaskRow } from './tasks.ts';

const t = alias(Task);

/** Locks those of these tasks that can be claimed now, and returns them with their deferred renewals applied. */
export function lockInlineTasks(db: Db, slot: SlotRight, ids: readonly string[]): Promise<DueTask[]> {
  return db.withDeferred(RENEWALS, async (renewals) => {
    const among = { ids, renewed: ids.filter((id) => renewals.has(id)) };
    const tasks = await lockDueTasks(db, { ...slot, limit: ids.length, among });
    return tasks.map((task) => {
      const renewal = renewals.get(task.id);
      if (renewal === undefined) return task;
      return { ...task, ...renewal, requestGeneration: task.requestGeneration + 1, waitedUs: '0' };
    });
  });
}

/** The values after the renewal and the claim. The stored row still has the earlier ones. */
type InlineRun = Pick<TaskRow, 'id' | 'runningAttempt' | 'requestGeneration'> & Success;

/** @throws RowCountError if a task was claimed or requested again after it was locked (ENG-10) */
export async function finishInlineTasks(db: Db, slot: SlotRight, runs: readonly InlineRun[]): Promise<void> {
  await db.withDeferred(RENEWALS, async (renewals) => {
    // One UPDATE for the renewed tasks, and one for the others.
    for (const group of Map.groupBy(runs, ({ id }) => renewals.has(id)).values())
      await finishGroup(
        db,
        slot,
        group,
        group.flatMap(({ id }) => renewals.get(id) ?? []),
      );
    // These renewals are written now. Left in the map, they would be written again before the commit.
    for (const { id } of runs) renewals.delete(id);
  });
}

/** @param renewals of all these tasks, or of none */
async function finishGroup(
  db: Db,
  slot: SlotRight,
  runs: readonly InlineRun[],
  renewals: readonly Renewal[],
): Promise<void> {
  const isRenewed = renewals.length > 0;
  const steps = [
    ...(isRenewed ? [setRenewed(renewals)] : []),
    setRunning({ ...slot, worker: slot.holder }),
    setSucceeded(runs),
  ];
  const storedStatuses = isRenewed ? [TaskStatus.SUCCESS] : [TaskStatus.PENDING, TaskStatus.FAILED];
  // Each row must still have its values from before the claim and the renewal, which add 1 to the attempt and to the
  // generation. `valueById` gives each row its own value.
  await db.changeExactly(
    runs.length,
    'finishing inline tasks',
    sql`UPDATE ${t.by('PRIMARY')} SET ${joined(steps, ', ')}
    WHERE ${t.id} IN (${runs.map(({ id }) => id)}) AND ${is(t.status, storedStatuses)}
      AND ${t.runningAttempt} = ${valueById(t.id, runs, (run) => run.runningAttempt - 1)}
      AND ${t.requestGeneration} = ${valueById(t.id, runs, (run) => run.requestGeneration - (isRenewed ? 1 : 0))}`,
  );
}
