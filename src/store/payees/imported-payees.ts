/** The versions that one import has entered, and the task that decides on them (PYE-7). */
import { type CHECKED_STATES, stateOfImport } from '../../domain/imports/import-state.ts';
import {
  type DecisionProgress,
  type DecisionTask,
  decisionTaskPrefix,
  progressOfDecision,
} from '../../domain/payees/import-decision.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { Task } from '../entities/engine.ts';
import { AS, alias, is, pick, sql } from '../statement.ts';
import { mayBeAttempted } from '../tasks/task-conditions.ts';

const v = alias(BankAccount, 'v');
const task = alias(Task, 'task');

/** The versions of an import, in groups with equal status and warnings. */
export function groupImportedPayees(db: Db, importId: string) {
  return db.many(
    sql`SELECT ${pick(v, 'status', 'warnings')}, COUNT(*) ${AS.text('versions')}, MAX(${v.id}) ${AS.text('lastId')}
          FROM ${v.by('idx_bank_account_import')} WHERE ${v.importId} = ${importId}
         GROUP BY ${v.status}, ${v.warnings} ORDER BY ${v.status}, ${v.warnings}`,
  );
}

/** The next waiting versions of an import, oldest first. */
export async function listWaitingOfImport(
  db: Db,
  importId: string,
  { afterId, lastId }: { readonly afterId: string; readonly lastId: string },
  limit: number,
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(v, 'id')} FROM ${v.by('idx_bank_account_import')}
         WHERE ${v.importId} = ${importId} AND ${v.id} > ${afterId} AND ${v.id} <= ${lastId} AND ${is(v.status, 'WAITING')}
         ORDER BY ${v.id} LIMIT ${limit}`,
  );
  return rows.map(({ id }) => id);
}

export interface LastDecision {
  readonly taskId: string;
  readonly taskCode: string;
  readonly state: (typeof CHECKED_STATES)[number];
  readonly task: DecisionTask;
  readonly progress: DecisionProgress;
}

export async function findLastDecision(db: Db, importId: string): Promise<LastDecision | null> {
  const found = await db.maybeOne(
    sql`SELECT ${pick(task, 'id', 'taskCode', 'status', 'activation', 'taskData', 'result')},
               NOT ${mayBeAttempted(task)} ${AS.numeric('hasGivenUp')}
          FROM ${task.by('uk_task_code_business')}
         WHERE ${task.taskCode} LIKE ${`${decisionTaskPrefix(importId)}%`} ORDER BY ${task.id} DESC LIMIT 1`,
  );
  if (found === null) return null;
  const started = { isChecked: true, isStarted: true, isEnded: false, isRefused: false };
  const state = stateOfImport(started, { ...found, hasGivenUp: Number(found.hasGivenUp) === 1 });
  return {
    taskId: found.id,
    taskCode: found.taskCode,
    state: state as LastDecision['state'],
    task: found.taskData as DecisionTask,
    progress: progressOfDecision(found.result),
  };
}
