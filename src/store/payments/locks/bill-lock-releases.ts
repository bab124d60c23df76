/**
 * Who released a bill lock, and why (LCK-2). Either a person requested the release, or a task of the submit did.
 *
 * A lock stores only the reason and time of its release. The request is looked up in the log of asynchronous
 * operations, where a release is called COMPENSATE.
 */

import type { Db } from '../../db.ts';
import { OperationAudit, Task } from '../../entities/engine.ts';
import {
  AsyncOperationLog,
  BillLock,
  PaymentOrderTable,
  PaymentOrderVersionTable,
} from '../../entities/payment.ts';
import { AS, alias, is, matches, outerAlias, pick, type RowOf, sql, where } from '../../statement.ts';
import { memberText } from '../../text-in-sql.ts';

const operation = alias(AsyncOperationLog, 'a');
const billLock = alias(BillLock, 'l');
const audit = alias(OperationAudit);
const releaseTask = alias(Task, 't');
const tasks = alias(Task);
const version = outerAlias(PaymentOrderVersionTable, 'v');
const order = outerAlias(PaymentOrderTable, 'o');

/** Properties that are null do not filter. */
export interface LockReleaseFilter {
  readonly orderBillId: string | null;
  readonly platformStationId: string | null;
  readonly billYearMonth: string | null;
}

type ReleasedLock = RowOf<typeof LOCK_COLUMNS>;

export interface ListedRelease extends Omit<ReleasedLock, 'versionId'> {
  /** Null: unknown. */
  readonly releasedBy: string | null;
  /** True: a task requested the release, and `releasedBy` is the person who started its submit. */
  readonly automatic: boolean;
  readonly note: string | null;
}

const RELEASES_MAX = 20;

/** Newest first. */
export async function listBillLockReleases(db: Db, filter: LockReleaseFilter): Promise<ListedRelease[]> {
  const releases: ListedRelease[] = [];
  for (const { versionId, ...lock } of await listReleasedLocks(db, filter)) {
    const request = versionId === null ? null : await findRequest(db, versionId, lock);
    releases.push({ ...lock, ...(await findPerson(db, request)), note: request?.note ?? null });
  }
  return releases;
}

const LOCK_COLUMNS = sql`${billLock.id.as('lockId')}, ${pick(billLock, 'orderBillId', 'paymentOrderId')},
  ${version.id.as('versionId')},
  ${pick(order, 'orderNo')}, ${pick(billLock, 'billYearMonth', 'releaseReason', 'releaseTime')}`;

function listReleasedLocks(db: Db, filter: LockReleaseFilter): Promise<ReleasedLock[]> {
  const { orderBillId, platformStationId, billYearMonth } = filter;
  const conditions = where([
    orderBillId === null ? null : matches(billLock, { orderBillId }),
    platformStationId === null ? null : matches(billLock, { platformStationId }),
    billYearMonth === null ? null : matches(billLock, { billYearMonth }),
    is(billLock.lockStatus, 'RELEASED'),
  ]);
  return db.many(
    sql`SELECT ${LOCK_COLUMNS}
       FROM ${billLock}
       LEFT JOIN ${order} ON ${order.id} = ${billLock.paymentOrderId}
       LEFT JOIN ${version}
         ON ${version.paymentOrderId} = ${billLock.paymentOrderId} AND ${version.sessionId} = ${billLock.sessionId}
        AND ${version.submitAttempt} = ${billLock.submitAttempt}
        AND ${version.targetDataVersion} = ${billLock.dataVersion}
      ${conditions} ORDER BY ${billLock.id} DESC LIMIT ${RELEASES_MAX}`,
  );
}

interface Request {
  /** A person's name, or the code of a task. */
  readonly actor: string;
  readonly note: string | null;
}

/**
 * Finds the first request with the lock's release reason that covers the lock: it is for the whole submit, or its task
 * names the lock's bill. Later requests found the lock already released.
 */
function findRequest(
  db: Db,
  versionId: string,
  { releaseReason, orderBillId }: Pick<ReleasedLock, 'releaseReason' | 'orderBillId'>,
): Promise<Request | null> {
  // `memberText` reads a member of a JSON column. A JSON null arrives as the text 'null'.
  return db.maybeOne(
    sql`SELECT ${memberText(operation.detail, 'actor')} ${AS.text('actor')},
            NULLIF(${memberText(operation.detail, 'note')}, 'null') ${AS.textOrNull('note')}
       FROM ${operation}
       LEFT JOIN ${releaseTask} ON ${releaseTask.id} = ${memberText(operation.detail, 'taskId')}
      WHERE ${is(operation.targetType, 'PAYMENT_ORDER_VERSION')} AND ${operation.targetId} = ${versionId}
        AND ${is(operation.operation, 'COMPENSATE')}
        AND ${memberText(operation.detail, 'lockReleaseReason')} = ${releaseReason}
        AND (${memberText(operation.detail, 'selection')} = 'WHOLE_SUBMISSION'
             OR JSON_CONTAINS(${releaseTask.taskData}, JSON_QUOTE(${orderBillId ?? ''}), '$.orderBillIds'))
      ORDER BY ${operation.id} LIMIT 1`,
  );
}

/** If a task requested the release, this is the person who started the submit. */
async function findPerson(
  db: Db,
  request: Request | null,
): Promise<{ readonly releasedBy: string | null; readonly automatic: boolean }> {
  if (request === null) return { releasedBy: null, automatic: false };
  const task = await db.maybeOne(
    sql`SELECT ${memberText(tasks.taskData, 'sessionId')} ${AS.textOrNull('sessionId')} FROM ${tasks}
      WHERE ${tasks.taskCode} = ${request.actor}`,
  );
  if (task === null) return { releasedBy: request.actor, automatic: false };
  const submit = await db.maybeOne(
    sql`SELECT ${pick(audit, 'actor')} FROM ${audit}
           WHERE ${audit.target} = ${task.sessionId} AND ${is(audit.action, 'PAYMENT_SESSION_SUBMIT')}
      ORDER BY ${audit.id} DESC LIMIT 1`,
  );
  return { releasedBy: submit?.actor ?? null, automatic: true };
}
