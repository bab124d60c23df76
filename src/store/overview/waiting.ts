/** Counts the rows that wait for a person, and reads who has asked for the approvals among them (INB-1). */

import type { Enterers } from '../../domain/payees/bank-account.ts';
import { Activation, TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { BankAccount } from '../entities/bank-account.ts';
import { Task } from '../entities/engine.ts';
import { OverpaymentSettlement } from '../entities/overpayment.ts';
import { OwnerDecision } from '../entities/owed.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { PaymentOrderTable } from '../entities/payment.ts';
import { PaymentStop } from '../entities/payment-stop.ts';
import { SelectionSessionTable } from '../entities/selection.ts';
import { instantOrNull } from '../instant.ts';
import { AS, alias, is, pick, type Statement, sql } from '../statement.ts';

const account = alias(BankAccount, 'a');
const decision = alias(OwnerDecision, 'd');
const mapping = alias(StationMappingTable, 'm');
const order = alias(PaymentOrderTable, 'o');
const replacement = alias(BankAccount, 'replacement');
const session = alias(SelectionSessionTable, 'session');
const settlement = alias(OverpaymentSettlement, 's');
const stop = alias(PaymentStop, 'its_stop');
const task = alias(Task, 'task');

/** `since` is the time of the first row in the given order, so that the count needs only the index. */
async function countRows(db: Db, rows: Statement, order: Statement, time: Statement) {
  const { count, since } = await db.one(
    sql`SELECT (SELECT COUNT(*) FROM ${rows}) ${AS.text('count')},
               (SELECT ${time} FROM ${rows} ORDER BY ${order} LIMIT 1) ${AS.textOrNull('since')}`,
  );
  return { count: Number(count), since: instantOrNull(since) };
}

/** The time at which an account was suspended is not stored. */
export function countAccounts(db: Db, status: 'WAITING' | 'HELD') {
  const rows = sql`${account.by('idx_bank_account_status')} WHERE ${is(account.status, status)}`;
  return countRows(db, rows, account.id, status === 'WAITING' ? account.createTime : sql`NULL`);
}

export async function countHeldWithWaitingReplacement(db: Db): Promise<number> {
  const { count } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('count')} FROM ${account.by('idx_bank_account_status')}
         WHERE ${is(account.status, 'HELD')} AND EXISTS (SELECT 1 FROM ${replacement.by('idx_bank_account_subject')}
           WHERE ${replacement.kind} = ${account.kind} AND ${replacement.subjectId} = ${account.subjectId}
             AND ${replacement.ownerId} = ${account.ownerId} AND ${is(replacement.status, 'WAITING')})`,
  );
  return Number(count);
}

export function countIncompleteMappings(db: Db) {
  const rows = sql`${mapping.by('idx_mapping_platform')} WHERE ${mapping.platformStationId} IS NULL`;
  return countRows(db, rows, mapping.id, mapping.updateTime);
}

/** Voiding the order settles its failed submit. */
export function countFailedSubmits(db: Db) {
  const rows = sql`${session.by('idx_session_invalidated')} WHERE ${is(session.status, 'SUBMIT_FAILED')}
    AND NOT EXISTS (SELECT 1 FROM ${order} WHERE ${order.id} = ${session.targetPaymentOrderId} AND ${is(order.orderStatus, 'VOID')})`;
  return countRows(db, rows, session.id, session.updateTime);
}

const NEWEST_TASKS = 50;

/** Whether one of the newest tasks waits or runs. A failed or stopped task waits for a person or for its retry. */
export async function hasWorkUnderWay(db: Db): Promise<boolean> {
  const newest = await db.many(
    sql`SELECT ${pick(task, 'status', 'activation')} FROM ${task.by('PRIMARY')} ORDER BY ${task.id} DESC LIMIT ${NEWEST_TASKS}`,
  );
  return newest.some(
    ({ status, activation }) =>
      status === TaskStatus.RUNNING || (status === TaskStatus.PENDING && activation !== Activation.STOPPED),
  );
}

export function countPaymentStops(db: Db) {
  return countRows(db, sql`${stop}`, stop.createTime, stop.createTime);
}

export async function countStopsAt(db: Db, stationIds: readonly string[]): Promise<number> {
  if (stationIds.length === 0) return 0;
  return (await db.many(sql`SELECT 1 FROM ${stop} WHERE ${stop.platformStationId} IN (${stationIds})`))
    .length;
}

/** An import may bring very many, all from the same person. */
const NEWEST_MAX = 200;

export function listEnterersOfWaitingAccounts(db: Db): Promise<Enterers[]> {
  return db.many(
    sql`SELECT ${pick(account, 'enteredBy', 'uploadedBy')} FROM ${account.by('idx_bank_account_status')}
         WHERE ${is(account.status, 'WAITING')} ORDER BY ${account.id} DESC LIMIT ${NEWEST_MAX}`,
  );
}

export async function listRequestersOfSettlements(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(settlement, 'requestedBy')} FROM ${settlement.by('idx_settlement_status')}
         WHERE ${is(settlement.status, 'PENDING')} ORDER BY ${settlement.id} DESC LIMIT ${NEWEST_MAX}`,
  );
  return rows.map(({ requestedBy }) => requestedBy);
}

const PENDING_DECISIONS = sql`${decision.by('idx_owner_decision_status')} WHERE ${is(decision.status, 'PENDING')}`;

export function countPendingDecisions(db: Db) {
  return countRows(db, PENDING_DECISIONS, decision.id, decision.createTime);
}

/** One request can make very many decisions, so the newest alone would not show who else has asked. */
export async function listRequestersOfDecisions(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(decision, 'requestedBy')} FROM ${PENDING_DECISIONS} LIMIT ${NEWEST_MAX}`,
  );
  return rows.map(({ requestedBy }) => requestedBy);
}
