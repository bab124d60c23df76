/** Texts that change when something happens, and cost a few rows. Jobs rest while they stay the same (RUN-37). */
import type { Db } from './db.ts';
import { OperationAudit, StageSlot, StationGuard, Task } from './entities/engine.ts';
import { Push } from './entities/push.ts';
import { UnmatchedResult } from './entities/unmatched-result.ts';
import { AS, alias, joined, type Statement, sql } from './statement.ts';

const audit = alias(OperationAudit);
const guard = alias(StationGuard);
const push = alias(Push);
const bankResult = alias(UnmatchedResult);
const slot = alias(StageSlot);
const task = alias(Task);

/**
 * Changes with each push, each change that a person makes, the bank's reports, and the month in Shanghai. It changes all
 * the time while tasks run or wait.
 */
export function readActivityMark(db: Db): Promise<string> {
  return readMark(db, [
    sql`(SELECT MAX(${audit.id}) FROM ${audit})`,
    sql`(SELECT MAX(${push.pushId}) FROM ${push})`,
    sql`(SELECT MAX(${bankResult.id}) FROM ${bankResult})`,
    sql`(SELECT MAX(${guard.lastPeriod}) FROM ${guard})`,
    sql`MONTH(UTC_TIMESTAMP() + INTERVAL 8 HOUR)`,
    sql`(SELECT NOW(6) FROM ${task.by('idx_task_claim')} WHERE ${task.claimable} = 1 LIMIT 1)`,
    sql`(SELECT NOW(6) FROM ${slot.by('idx_slot_holder')} WHERE ${slot.holder} IS NOT NULL LIMIT 1)`,
  ]);
}

export async function readMark(db: Db, parts: readonly Statement[]): Promise<string> {
  return (await db.one(sql`SELECT CONCAT_WS(' ', ${joined(parts, ', ')}) ${AS.text('mark')}`)).mark;
}
