/**
 * Statements for cancelling a session whose revision of a payment order became invalid (SES-1). Such a session is first
 * closed out: its bill locks are released and its submit is detached. It is cancelled once no obstacle is left.
 */
import { wholeReleaseKey } from '../../domain/lock-release.ts';
import { CLOSED_OUT, GIVEN_UP_STATUSES, submitTaskKey } from '../../domain/payment-submit.ts';
import { sessionCleanupCode } from '../../domain/task-codes.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import {
  AsyncOperationLog,
  BillLock,
  PaymentOrderVersionTable,
  SelectionSessionTable,
  SubmitBatchTable,
} from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, matches, pick, type SqlText, sql, typed, verbatim } from '../statement.ts';
import { isOpen, isUnfinished } from '../tasks/task-conditions.ts';
import { beginningWith, codesInSql, textInSql } from '../text-in-sql.ts';
import { isLive } from './bill-locks.ts';

const l = alias(BillLock, 'l');
const o = alias(AsyncOperationLog, 'o');
const stageSlot = alias(StageSlot, 's');
const t = alias(Task, 't');
const s = alias(SelectionSessionTable, 's');
const v = alias(PaymentOrderVersionTable, 'v');
const b = alias(SubmitBatchTable, 'b');

/**
 * Sessions that were closed out (they have the values of `CLOSED_OUT`) and have no clean-up task yet. `textInSql`
 * builds the code of this task in SQL from the session's id. Uses the index on status and flag.
 */
export async function listClosedOutSessions(db: Sql, limit: number) {
  return db.many(
    sql`SELECT ${pick(s, 'id', 'partnerOrgId')} FROM ${s}
         WHERE ${matches(s, CLOSED_OUT)}
           AND NOT EXISTS (SELECT 1 FROM ${t}
                            WHERE ${t.taskCode} = ${verbatim(textInSql(sessionCleanupCode, s.id.text))})
         ORDER BY ${s.id} LIMIT ${verbatim(limit)}`,
  );
}

/** Something that still belongs to the session, so that it cannot end yet. Only one of each kind is reported. */
export interface SessionObstacle {
  readonly kind: 'task' | 'operation' | 'version' | 'batch' | 'lease' | 'lock';
  /** Identifies the obstacle for people, for example by a task's code. */
  readonly what: string;
}

/** Returns at most one obstacle of each kind; none if the session can be cancelled. */
export async function listSessionObstacles(
  sql: Sql,
  session: { readonly id: string; readonly partnerOrgId: string },
): Promise<SessionObstacle[]> {
  const versions = await sql.many(
    typed`SELECT ${pick(v, 'id')} FROM ${v} WHERE ${v.sessionId} = ? ORDER BY ${v.id}`,
    [session.id],
  );
  const versionIds = versions.map((version) => version.id);
  const found = [
    await findOpenTask(sql, versionIds),
    await findOpenOperation(sql, versionIds),
    await findLiveVersion(sql, session.id),
    await findRunningBatch(sql, versionIds),
    await findHeldSlot(sql, session.partnerOrgId, versionIds),
    await findLiveLock(sql, session.id),
  ];
  return found.filter((obstacle) => obstacle !== null);
}

type ObstacleLookup = Promise<SessionObstacle | null>;

async function findFirstObstacle(
  sql: Sql,
  kind: SessionObstacle['kind'],
  statement: SqlText<{ what: unknown }>,
  values: readonly (string | readonly string[])[],
): ObstacleLookup {
  const row = await sql.maybeOne(typed`${statement} LIMIT 1`, values);
  return row === null ? null : { kind, what: String(row.what) };
}

/**
 * LIKE patterns for the business keys of the versions' tasks. An empty phase or reason gives their common beginning.
 */
function keyPatterns(versionIds: readonly string[]): string[] {
  return versionIds.flatMap((id) => [submitTaskKey(id, ''), wholeReleaseKey(id, '')].map(beginningWith));
}

/** The condition that a task belongs to one of these versions. `keyPatterns` gives its parameters. */
function ofVersions(versionIds: readonly string[]): string {
  return `(${keyPatterns(versionIds)
    .map(() => `${t.businessKey} LIKE ?`)
    .join(' OR ')})`;
}

/** A task that will still run automatically, or that is stopped and may be resumed. */
async function findOpenTask(sql: Sql, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    sql,
    'task',
    typed`SELECT ${t.taskCode.as('what')} FROM ${t}
      WHERE ${ofVersions(versionIds)}
        AND ${isOpen(t)}
      ORDER BY ${t.id}`,
    keyPatterns(versionIds),
  );
}

/**
 * An accepted release that has neither succeeded nor been cancelled. A release without a retry left counts too, because
 * it waits for a person.
 */
async function findOpenOperation(sql: Sql, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    sql,
    'operation',
    typed`SELECT ${o.eventId.as('what')} FROM ${o}
       LEFT JOIN ${t} ON ${t.taskCode} = JSON_UNQUOTE(JSON_EXTRACT(${o.detail}, '$.taskCode'))
      WHERE ${o.targetType} = 'PAYMENT_ORDER_VERSION' AND ${o.targetId} IN (?)
        AND (${t.id} IS NULL OR ${isUnfinished(t)})
      ORDER BY ${o.id}`,
    [versionIds],
  );
}

/** A version that was published or may still be published. */
async function findLiveVersion(sql: Sql, sessionId: string): ObstacleLookup {
  return findFirstObstacle(
    sql,
    'version',
    typed`SELECT CONCAT(${v.id}, ' ', ${v.versionBuildStatus}) ${AS.text('what')} FROM ${v}
      WHERE ${v.sessionId} = ? AND ${v.versionBuildStatus} NOT IN (${codesInSql(GIVEN_UP_STATUSES)})
      ORDER BY ${v.id}`,
    [sessionId],
  );
}

/** A phase of a submit that is still running. Its batch is the row that shows its progress. */
async function findRunningBatch(sql: Sql, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    sql,
    'batch',
    typed`SELECT CONCAT(${b.id}, ' ', ${b.batchPhase}) ${AS.text('what')} FROM ${b}
      WHERE ${b.paymentOrderVersionId} IN (?) AND ${b.batchStatus} = 'RUNNING' ORDER BY ${b.id}`,
    [versionIds],
  );
}

/** A slot that names a task of the session, whatever the task's status is. */
async function findHeldSlot(sql: Sql, partnerOrgId: string, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    sql,
    'lease',
    typed`SELECT CONCAT(${stageSlot.stage}, ' ', ${stageSlot.slotNo}, ' ', ${stageSlot.holder}) ${AS.text('what')}
       FROM ${stageSlot}
       JOIN ${t} ON ${ofVersions(versionIds)}
      WHERE ${stageSlot.partnerOrgId} = ? AND ${stageSlot.stage} IN ('payment-submit', 'lock-release')
        AND ${stageSlot.holder} IS NOT NULL
        AND JSON_CONTAINS(${stageSlot.taskIds}, JSON_QUOTE(CAST(${t.id} AS CHAR)))
      ORDER BY ${stageSlot.stage}, ${stageSlot.slotNo}`,
    [...keyPatterns(versionIds), partnerOrgId],
  );
}

/** Only for REVISE sessions: all their submits belong to one order, so the index that begins with the order is used. */
async function findLiveLock(sql: Sql, sessionId: string): ObstacleLookup {
  return findFirstObstacle(
    sql,
    'lock',
    typed`SELECT CONCAT(${l.id}, ' ', ${l.lockStatus}) ${AS.text('what')} FROM ${s}
       JOIN ${l}
         ON ${l.paymentOrderId} = ${s.targetPaymentOrderId} AND ${l.sessionId} = ${s.id}
      WHERE ${s.id} = ? AND ${isLive(l)} ORDER BY ${l.id}`,
    [sessionId],
  );
}
