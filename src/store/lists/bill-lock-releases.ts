/**
 * Who released a bill lock, and why (LCK-2). Either a person requested the release, or a task of the submit did.
 *
 * A lock stores only the reason and time of its release. The request is looked up in the log of asynchronous
 * operations, where a release is called COMPENSATE.
 */
import { OperationAudit, Task } from '../entities/engine.ts';
import {
  AsyncOperationLog,
  BillLock,
  PaymentOrderTable,
  PaymentOrderVersionTable,
} from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, typed } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';

const a = alias(AsyncOperationLog, 'a');
const l = alias(BillLock, 'l');
const oa = alias(OperationAudit);
const t = alias(Task, 't');
const tasks = alias(Task);
const v = alias(PaymentOrderVersionTable, 'v');
const o = alias(PaymentOrderTable, 'o');

/** Properties that are null do not filter. */
export interface LockReleaseFilter {
  readonly orderBillId: string | null;
  readonly platformStationId: string | null;
  readonly billYearMonth: string | null;
}

interface ReleasedLock
  extends Picked<
    typeof l,
    'orderBillId' | 'paymentOrderId' | 'billYearMonth' | 'releaseReason' | 'releaseTime'
  > {
  readonly lockId: string;
  readonly versionId: string | null;
  readonly orderNo: string | null;
}

export interface ListedRelease extends Omit<ReleasedLock, 'versionId'> {
  /** Null: unknown. */
  readonly releasedBy: string | null;
  /** True: a task requested the release, and `releasedBy` is the person who started its submit. */
  readonly automatic: boolean;
  readonly note: string | null;
}

const RELEASES_MAX = 20;

/** Newest first. */
export async function listBillLockReleases(db: Sql, filter: LockReleaseFilter): Promise<ListedRelease[]> {
  const releases: ListedRelease[] = [];
  for (const { versionId, ...lock } of await listReleasedLocks(db, filter)) {
    const request = versionId === null ? null : await findRequest(db, versionId, lock);
    releases.push({ ...lock, ...(await findPerson(db, request)), note: request?.note ?? null });
  }
  return releases;
}

function listReleasedLocks(db: Sql, filter: LockReleaseFilter): Promise<ReleasedLock[]> {
  const given = [
    { column: l.orderBillId, value: filter.orderBillId },
    { column: l.platformStationId, value: filter.platformStationId },
    { column: l.billYearMonth, value: filter.billYearMonth },
  ].filter(({ value }) => value !== null);
  return db.many<ReleasedLock>(
    typed`SELECT ${l.id.as('lockId')}, ${pick(l, 'orderBillId', 'paymentOrderId')}, ${v.id.as('versionId')},
            ${pick(o, 'orderNo')}, ${pick(l, 'billYearMonth', 'releaseReason', 'releaseTime')}
       FROM ${l}
       LEFT JOIN ${o} ON ${o.id} = ${l.paymentOrderId}
       LEFT JOIN ${v}
         ON ${v.paymentOrderId} = ${l.paymentOrderId} AND ${v.sessionId} = ${l.sessionId}
        AND ${v.submitAttempt} = ${l.submitAttempt} AND ${v.targetDataVersion} = ${l.dataVersion}
      WHERE ${given.map(({ column }) => `${column} = ? AND `).join('')}${l.lockStatus} = 'RELEASED'
      ORDER BY ${l.id} DESC LIMIT ${RELEASES_MAX}`,
    given.map(({ value }) => value),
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
  db: Sql,
  versionId: string,
  { releaseReason, orderBillId }: Pick<ReleasedLock, 'releaseReason' | 'orderBillId'>,
): Promise<Request | null> {
  return db.maybeOne(
    typed`SELECT ${memberText(a.detail.text, 'actor')} ${AS.text('actor')},
            NULLIF(${memberText(a.detail.text, 'note')}, 'null') ${AS.textOrNull('note')}
       FROM ${a}
       LEFT JOIN ${t} ON ${t.id} = ${memberText(a.detail.text, 'taskId')}
      WHERE ${a.targetType} = 'PAYMENT_ORDER_VERSION' AND ${a.targetId} = ? AND ${a.operation} = 'COMPENSATE'
        AND ${memberText(a.detail.text, 'lockReleaseReason')} = ?
        AND (${memberText(a.detail.text, 'selection')} = 'WHOLE_SUBMISSION'
             OR JSON_CONTAINS(${t.taskData}, JSON_QUOTE(?), '$.orderBillIds'))
      ORDER BY ${a.id} LIMIT 1`,
    [versionId, releaseReason, orderBillId ?? ''],
  );
}

/** If a task requested the release, this is the person who started the submit. */
async function findPerson(
  db: Sql,
  request: Request | null,
): Promise<{ readonly releasedBy: string | null; readonly automatic: boolean }> {
  if (request === null) return { releasedBy: null, automatic: false };
  const task = await db.maybeOne(
    typed`SELECT ${memberText(tasks.taskData.text, 'sessionId')} ${AS.textOrNull('sessionId')} FROM ${tasks}
      WHERE ${tasks.taskCode} = ?`,
    [request.actor],
  );
  if (task === null) return { releasedBy: request.actor, automatic: false };
  const submit = await db.maybeOne(
    typed`SELECT ${pick(oa, 'actor')} FROM ${oa} WHERE ${oa.target} = ? AND ${oa.action} = 'PAYMENT_SESSION_SUBMIT'
      ORDER BY ${oa.id} DESC LIMIT 1`,
    [task.sessionId],
  );
  return { releasedBy: submit?.actor ?? null, automatic: true };
}
