/**
 * Counts what a push has created, from the stored facts. A number that is too high means that something was done twice.
 */
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import type { Db } from '../../../src/store/db.ts';
import { Task } from '../../../src/store/entities/engine.ts';
import { AccountOutcome } from '../../../src/store/entities/push.ts';
import { AS, alias, type Statement, sql } from '../../../src/store/statement.ts';
import { Differences, Handovers, PartnerAccountLogs, PartnerBills, Tasks } from '../database/tables.ts';

const o = alias(AccountOutcome, 'o');
const t = alias(Task, 't');

export interface PartnerPush {
  readonly partnerOrgId: string;
  readonly pushId: string;
}

export interface PushEffects {
  readonly bills: number;
  /** Log entries about the changes that this push made to the partner's accounts. */
  readonly accountLogs: number;
  /** Stations whose written bills were passed on to a task of `income-diff`. */
  readonly handedOver: number;
  /** Number of account refreshes. An account that was refreshed twice counts twice. */
  readonly refreshes: number;
  /** Failed attempts of all tasks of the partner. */
  readonly attemptsSpent: number;
  readonly crashes: number;
  /** Tasks that have not succeeded. */
  readonly open: number;
}

/** @param from a table, with an optional condition */
export async function countRows(db: Db, from: Statement): Promise<number> {
  return Number((await db.one(sql`SELECT COUNT(*) ${AS.text('n')} FROM ${from}`)).n);
}

export async function countEffects(db: Db, { partnerOrgId, pushId }: PartnerPush): Promise<PushEffects> {
  const count = (from: Statement) => countRows(db, from);
  const sumOverTasks = async (expression: Statement) => {
    const { n } = await db.one(
      sql`SELECT SUM(${expression}) ${AS.textOrNull('n')} FROM ${Tasks} WHERE ${Tasks.partnerOrgId} = ${partnerOrgId}`,
    );
    return Number(n ?? 0);
  };
  return {
    bills: await count(sql`${PartnerBills} WHERE ${PartnerBills.partnerOrgId} = ${partnerOrgId}`),
    accountLogs: await count(sql`${PartnerAccountLogs} WHERE ${PartnerAccountLogs.pushId} = ${pushId}`),
    handedOver: await count(
      sql`${Handovers} WHERE ${Handovers.pushId} = ${pushId} AND ${Handovers.messageTaskId} > 0`,
    ),
    refreshes: await count(
      sql`${o} JOIN ${t} ON ${t.id} = ${o.taskId}
        WHERE ${t.pushId} = ${pushId} AND ${o.outcome} = 'REFRESHED'`,
    ),
    attemptsSpent: await sumOverTasks(Tasks.retryCount),
    crashes: await sumOverTasks(Tasks.crashCount),
    open: await sumOverTasks(sql`${Tasks.status} <> ${TaskStatus.SUCCESS}`),
  };
}

/** Returns how often each difference of the partner was written, in the order of their ids. */
export async function listDifferenceVersions(db: Db, partnerOrgId: string): Promise<number[]> {
  const rows = await db.many(
    sql`SELECT ${Differences.financialVersion.as('version')} FROM ${Differences}
         WHERE ${Differences.partnerOrgId} = ${partnerOrgId} ORDER BY ${Differences.id}`,
  );
  return rows.map(({ version }) => Number(version));
}
