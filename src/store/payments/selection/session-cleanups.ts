/**
 * Statements for cancelling a session whose revision of a payment order became invalid (SES-1). Such a session is first
 * closed out: its bill locks are released and its submit is detached. It is cancelled once no obstacle is left.
 */
import { wholeReleaseKey } from '../../../domain/payments/locks/lock-release.ts';
import {
  CLOSED_OUT,
  GIVEN_UP_STATUSES,
  submitTaskKey,
} from '../../../domain/payments/orders/payment-submit.ts';
import { sessionCleanupCode } from '../../../domain/tasks/task-codes.ts';
import type { Db } from '../../db.ts';
import { StageSlot, Task } from '../../entities/engine.ts';
import {
  AsyncOperationLog,
  BillLock,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../../entities/payment.ts';
import { SelectionSessionTable } from '../../entities/selection.ts';
import { AS, alias, is, isNot, joined, matches, pick, type Statement, sql } from '../../statement.ts';
import { isOpen, isUnfinished } from '../../tasks/task-conditions.ts';
import { beginningWith, textInSql } from '../../text-in-sql.ts';
import { isLive } from '../locks/bill-locks.ts';

const lock = alias(BillLock, 'l');
const operation = alias(AsyncOperationLog, 'o');
const stageSlot = alias(StageSlot, 's');
const task = alias(Task, 't');
const selectionSession = alias(SelectionSessionTable, 's');
const orderVersion = alias(PaymentOrderVersionTable, 'v');
const batch = alias(SubmitBatchTable, 'b');

/**
 * Sessions that were closed out (they have the values of `CLOSED_OUT`) and have no clean-up task yet. `textInSql`
 * builds the code of this task in SQL from the session's id. Uses the index on status and flag.
 */
export async function listClosedOutSessions(db: Db, limit: number) {
  return db.many(
    sql`SELECT ${pick(selectionSession, 'id', 'partnerOrgId')} FROM ${selectionSession}
         WHERE ${matches(selectionSession, CLOSED_OUT)}
           AND NOT EXISTS (SELECT 1 FROM ${task}
                            WHERE ${task.taskCode} =
                                  ${textInSql(sessionCleanupCode, selectionSession.id)})
         ORDER BY ${selectionSession.id} LIMIT ${limit}`,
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
  db: Db,
  session: { readonly id: string; readonly partnerOrgId: string },
): Promise<SessionObstacle[]> {
  const versions = await db.many(
    sql`SELECT ${pick(orderVersion, 'id')} FROM ${orderVersion} WHERE ${orderVersion.sessionId} = ${session.id}
           ORDER BY ${orderVersion.id}`,
  );
  const versionIds = versions.map((version) => version.id);
  const found = [
    await findOpenTask(db, versionIds),
    await findOpenOperation(db, versionIds),
    await findLiveVersion(db, session.id),
    await findRunningBatch(db, versionIds),
    await findHeldSlot(db, session.partnerOrgId, versionIds),
    await findLiveLock(db, session.id),
  ];
  return found.filter((obstacle) => obstacle !== null);
}

type ObstacleLookup = Promise<SessionObstacle | null>;

async function findFirstObstacle(
  db: Db,
  kind: SessionObstacle['kind'],
  statement: Statement<{ what: unknown }>,
): ObstacleLookup {
  const row = await db.maybeOne(sql`${statement} LIMIT 1`);
  return row === null ? null : { kind, what: String(row.what) };
}

/** The condition that a task belongs to one of these versions. An empty phase or reason gives the keys' beginning. */
function ofVersions(versionIds: readonly string[]): Statement {
  const keys = versionIds.flatMap((id) => [submitTaskKey(id, ''), wholeReleaseKey(id, '')]);
  const conditions = keys.map((key) => sql`${task.businessKey} LIKE ${beginningWith(key)}`);
  return sql`(${joined(conditions, ' OR ')})`;
}

/** A task that will still run automatically, or that is stopped and may be resumed. */
async function findOpenTask(db: Db, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    db,
    'task',
    sql`SELECT ${task.taskCode.as('what')} FROM ${task}
      WHERE ${ofVersions(versionIds)}
        AND ${isOpen(task)}
      ORDER BY ${task.id}`,
  );
}

/**
 * An accepted release that has neither succeeded nor been cancelled. A release without a retry left counts too, because
 * it waits for a person.
 */
async function findOpenOperation(db: Db, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    db,
    'operation',
    sql`SELECT ${operation.eventId.as('what')} FROM ${operation}
       LEFT JOIN ${task} ON ${task.taskCode} = JSON_UNQUOTE(JSON_EXTRACT(${operation.detail}, '$.taskCode'))
      WHERE ${is(operation.targetType, 'PAYMENT_ORDER_VERSION')} AND ${operation.targetId} IN (${versionIds})
        AND (${task.id} IS NULL OR ${isUnfinished(task)})
      ORDER BY ${operation.id}`,
  );
}

/** A version that was published or may still be published. */
async function findLiveVersion(db: Db, sessionId: string): ObstacleLookup {
  return findFirstObstacle(
    db,
    'version',
    sql`SELECT CONCAT(${orderVersion.id}, ' ', ${orderVersion.versionBuildStatus}) ${AS.text('what')}
            FROM ${orderVersion}
      WHERE ${orderVersion.sessionId} = ${sessionId}
        AND ${isNot(orderVersion.versionBuildStatus, GIVEN_UP_STATUSES)}
      ORDER BY ${orderVersion.id}`,
  );
}

/** A phase of a submit that is still running. Its batch is the row that shows its progress. */
async function findRunningBatch(db: Db, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    db,
    'batch',
    sql`SELECT CONCAT(${batch.id}, ' ', ${batch.batchPhase}) ${AS.text('what')} FROM ${batch}
      WHERE ${batch.paymentOrderVersionId} IN (${versionIds}) AND ${is(batch.batchStatus, 'RUNNING')}
        ORDER BY ${batch.id}`,
  );
}

/** A slot that names a task of the session, whatever the task's status is. */
async function findHeldSlot(db: Db, partnerOrgId: string, versionIds: readonly string[]): ObstacleLookup {
  if (versionIds.length === 0) return null;
  return findFirstObstacle(
    db,
    'lease',
    sql`SELECT CONCAT(${stageSlot.stage}, ' ', ${stageSlot.slotNo}, ' ', ${stageSlot.holder}) ${AS.text('what')}
       FROM ${stageSlot}
       JOIN ${task} ON ${ofVersions(versionIds)}
      WHERE ${stageSlot.partnerOrgId} = ${partnerOrgId} AND ${stageSlot.stage} IN ('payment-submit', 'lock-release')
        AND ${stageSlot.holder} IS NOT NULL
        AND JSON_CONTAINS(${stageSlot.taskIds}, JSON_QUOTE(CAST(${task.id} AS CHAR)))
      ORDER BY ${stageSlot.stage}, ${stageSlot.slotNo}`,
  );
}

/** Only for REVISE sessions: all their submits belong to one order, so the index that begins with the order is used. */
async function findLiveLock(db: Db, sessionId: string): ObstacleLookup {
  return findFirstObstacle(
    db,
    'lock',
    sql`SELECT CONCAT(${lock.id}, ' ', ${lock.lockStatus}) ${AS.text('what')} FROM ${selectionSession}
       JOIN ${lock}
         ON ${lock.paymentOrderId} = ${selectionSession.targetPaymentOrderId}
        AND ${lock.sessionId} = ${selectionSession.id}
      WHERE ${selectionSession.id} = ${sessionId} AND ${isLive(lock)} ORDER BY ${lock.id}`,
  );
}
