/**
 * Statements that release bill locks (LCK-12 to LCK-20). The locks of a submit are found by order, session, attempt and
 * version number together (`ofSubmit`, LCK-14). A released lock is never deleted (LCK-17). It gets another `lockKey`,
 * so that the unique key of its station and month is free for the next lock.
 */
import type { LockReleaseReason } from '../../../domain/payments/locks/lock-release.ts';
import type { LiveLockStatus } from '../../../domain/payments/locks/lock-status.ts';
import { releasedLockKey } from '../../../domain/payments/orders/payment-submit.ts';
import { TaskStatus } from '../../../domain/tasks/task-status.ts';
import type { Db } from '../../db.ts';
import { Task } from '../../entities/engine.ts';
import { BillLock, PaymentOrderTable, PaymentOrderVersionTable } from '../../entities/payment.ts';
import { AS, alias, assign, is, isNot, pick, type Statement, sql } from '../../statement.ts';
import { textInSql } from '../../text-in-sql.ts';
import type { SubmitIdentity } from '../orders/payment-orders.ts';
import { ofSubmit } from '../orders/reservations.ts';

const lock = alias(BillLock, 'l');
const task = alias(Task);
const order = alias(PaymentOrderTable, 'o');
const orderVersion = alias(PaymentOrderVersionTable, 'v');

/** Whether the version is published: its order points at it, or its own status says so (LCK-13). */
export async function isPublished(db: Db, versionId: string): Promise<boolean> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('published')}
       FROM ${orderVersion}
       JOIN ${order} ON ${order.id} = ${orderVersion.paymentOrderId}
      WHERE ${orderVersion.id} = ${versionId} AND (${is(orderVersion.versionBuildStatus, 'PUBLISHED')}
                             OR ${order.currentPublishVersion} = ${orderVersion.targetDataVersion})`,
  );
  return Number(row.published) > 0;
}

/** Whether exactly this run of the task is still running. */
export async function isRunUnderWay(db: Db, taskId: string, attempt: number): Promise<boolean> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('running')} FROM ${task}
      WHERE ${task.id} = ${taskId} AND ${is(task.status, TaskStatus.RUNNING)} AND ${task.runningAttempt} = ${attempt}`,
  );
  return Number(row.running) > 0;
}

/** Which locks a release concerns (LCK-14, LCK-15, LCK-4). */
export interface ReleaseScope {
  readonly version: SubmitIdentity & { readonly id: string };
  readonly statuses: readonly LiveLockStatus[];
  /** Null: all bills of the submit. */
  readonly orderBillIds: readonly string[] | null;
}

/** By the submit's index, the release of a few bills would read the whole submit. */
function locksByIndex({ orderBillIds }: ReleaseScope): Statement {
  return orderBillIds === null ? lock.by('idx_bill_lock_submit') : lock.by('idx_bill_lock_order_bill');
}

function locksOf({ version, statuses, orderBillIds }: ReleaseScope): Statement {
  const selected = orderBillIds === null ? sql`` : sql` AND ${lock.orderBillId} IN (${orderBillIds})`;
  return sql`${ofSubmit(version)} AND ${is(lock.lockStatus, statuses)}${selected}`;
}

/** The first `limit` locks after the cursor (LCK-16). */
export function listNextLocks(db: Db, scope: ReleaseScope, cursor: string, limit: number) {
  return db.many(
    sql`SELECT ${pick(lock, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth')} FROM ${locksByIndex(scope)}
      WHERE ${locksOf(scope)} AND ${lock.id} > ${cursor} ORDER BY ${lock.id} LIMIT ${limit}`,
  );
}

const UNPUBLISHED = sql`AND ${isNot(orderVersion.versionBuildStatus, 'PUBLISHED')} AND ${order.deleted} = 0
         AND (${order.currentPublishVersion} IS NULL
                OR ${order.currentPublishVersion} <> ${orderVersion.targetDataVersion})`;

/**
 * Releases the scope's locks with ids in `(after, upTo]` (LCK-16, LCK-17). With `onlyIfUnpublished`, the statement
 * itself checks that the version is not published (LCK-13). It is a joined UPDATE, because that locks the rows of
 * version and order that it reads; a subquery would not.
 * @returns the number of released locks
 */
export async function releaseRange(
  db: Db,
  scope: ReleaseScope,
  range: { readonly after: string; readonly upTo: string },
  release: { readonly reason: LockReleaseReason; readonly onlyIfUnpublished: boolean },
): Promise<number> {
  const locks = locksByIndex(scope);
  // A joined UPDATE first collects its rows in a temporary table, so the join is left out where it checks nothing.
  const tables = release.onlyIfUnpublished
    ? sql`${orderVersion} STRAIGHT_JOIN ${order} ON ${order.id} = ${orderVersion.paymentOrderId}
          STRAIGHT_JOIN ${locks} ON ${lock.paymentOrderId} = ${orderVersion.paymentOrderId}`
    : locks;
  // `textInSql` builds each lock's new key in SQL, from its own columns.
  return db.change(
    sql`UPDATE ${tables}
        SET ${assign(lock, { lockStatus: 'RELEASED' })},
            ${lock.lockKey} =
              ${textInSql(releasedLockKey, lock.platformStationId, lock.billYearMonth, lock.id)},
            ${lock.releaseTime} = NOW(3), ${lock.releaseReason} = ${release.reason}, ${lock.updateTime} = NOW(3)
      WHERE ${locksOf(scope)} AND ${lock.id} > ${range.after} AND ${lock.id} <= ${range.upTo}
        ${release.onlyIfUnpublished ? sql`AND ${orderVersion.id} = ${scope.version.id} ${UNPUBLISHED}` : sql``}`,
  );
}

/** Counts the locks that are left, without a cursor (LCK-18). */
export async function countLocks(db: Db, scope: ReleaseScope): Promise<number> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('locks')} FROM ${locksByIndex(scope)}
      WHERE ${locksOf(scope)}`,
  );
  return Number(row.locks);
}
