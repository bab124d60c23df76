/**
 * Inspection rule. A bill lock names its submit by order, version number, session and attempt. As long as the lock is
 * live (RESERVED or ACTIVE), this submit must be in progress or be the order's published version.
 */

import { NO_PUSH } from '../../../domain/ids.ts';
import {
  ENDED_BATCH_STATUSES,
  UNPUBLISHED_STATUSES,
} from '../../../domain/payments/orders/payment-submit.ts';
import { Task } from '../../../store/entities/engine.ts';
import {
  BillLock,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../../../store/entities/payment.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { BILL_LOCKS } from '../../../store/inspection/scan-keys.ts';
import { isLive } from '../../../store/payments/locks/bill-locks.ts';
import { alias, is, isNot, pick, sql } from '../../../store/statement.ts';
import { isOpen } from '../../../store/tasks/task-conditions.ts';
import type { InvariantRule } from '../rule.ts';

const lock = alias(BillLock, 'l');
const task = alias(Task, 't');

export const lockWithoutSubmit: InvariantRule = {
  code: 'LOCK_WITHOUT_SUBMIT',
  targetType: 'BILL_LOCK',
  shortName: { en: 'Bill locks without a submission', zh: '账单占用锁没有对应的提交' },
  title: {
    en: 'Every active bill lock belongs to an active payment submission',
    zh: '有效的账单占用锁都属于有效的付款提交',
  },
  looksFor: {
    en:
      'Locks that are RESERVED or ACTIVE although their submission failed, was ' +
      'cancelled, voided or never existed, and no release is open',
    zh: '状态为 RESERVED 或 ACTIVE，但其提交已失败、撤销、作废或不存在，且没有正在处理的释放的占用锁',
  },
  why: {
    en: 'While the lock exists, the partner cannot correct the month, and it cannot be paid',
    zh: '占用期间，合作方不能更正该账期，也无法付款',
  },
  whatToDo: {
    en:
      'Find out how the submission ended. If it is over, run its release task ' +
      'manually, or request a release (COMPENSATION_RELEASE, with a reason)',
    zh: '查明该提交如何结束。如已结束，请手动执行其释放任务，或请求释放（COMPENSATION_RELEASE，并填写原因）',
  },
  inConsole: {
    problem: {
      en: 'A payment submission has ended, but one of its bills is still locked',
      zh: '付款提交已经结束，但账单仍在付款单中',
    },
    advice: {
      en: 'See in the payment order how the submission ended. If it is over, release the bill locks.',
      zh: '在付款单中查看提交结果；如果已经结束，请将账单移出付款单。',
    },
  },
  // Runs the statement for one range of lock ids at a time. `TOTAL_COUNT` also counts the findings beyond the limit.
  find: (reader) => findInRanges(reader, BILL_LOCKS, listLocksWithoutSubmit),
};

const activation = alias(SubmitBatchTable, 'activation');
const published = alias(PaymentOrderVersionTable, 'published');
const order = alias(PaymentOrderTable, 'o');
const version = alias(PaymentOrderVersionTable, 'v');

/** Versions with a lock release that can still run. Such a task belongs to no push. */
const PENDING_RELEASES = sql`
  SELECT CAST(JSON_UNQUOTE(JSON_EXTRACT(${task.taskData}, '$.paymentOrderVersionId')) AS UNSIGNED) versionId
    FROM ${task.by('idx_task_push')}
   WHERE ${task.pushId} = ${NO_PUSH} AND ${task.stage} = 'lock-release' AND ${isOpen(task)} GROUP BY 1`;

/** The order's published version is still taking over or releasing the locks of the version before it (PAY-5). */
const IS_MOVING_LOCKS = sql`EXISTS (SELECT 1 FROM ${published}
      JOIN ${activation} ON ${activation.paymentOrderVersionId} = ${published.id}
        AND ${is(activation.batchPhase, 'LOCK_ACTIVATE')}
     WHERE ${published.paymentOrderId} = ${order.id} AND ${published.targetDataVersion} = ${order.currentPublishVersion}
       AND ${isNot(activation.batchStatus, ENDED_BATCH_STATUSES)})`;

/**
 * True if the version is still being submitted, is the current version of an order that is not void, or is just being
 * replaced by the next one. NULL or false if the order or the version does not exist. `targetDataVersion` and a lock's
 * `dataVersion` are the number of the version within its order.
 */
const SUBMIT_NEEDS_LOCKS = sql`(${order.deleted} = 0
  AND (${is(version.versionBuildStatus, UNPUBLISHED_STATUSES)}
       OR (${is(version.versionBuildStatus, 'PUBLISHED')} AND ${isNot(order.orderStatus, 'VOID')}
           AND (${order.currentPublishVersion} = ${version.targetDataVersion} OR ${IS_MOVING_LOCKS}))))`;

/** Bill locks whose submit has ended (LCK-14), and which no task will release. */
function listLocksWithoutSubmit(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  return reader.many<FoundRow>(
    sql`SELECT ${lock.id.as('targetId')}, ${TOTAL_COUNT},
            ${pick(lock, 'lockStatus', 'platformStationId', 'billYearMonth')},
            ${pick(lock, 'paymentOrderId', 'sessionId', 'submitAttempt', 'dataVersion')},
            ${version.id} paymentOrderVersionId, ${version.versionBuildStatus} versionStatus,
            ${pick(order, 'orderStatus', 'currentPublishVersion')}
       FROM ${lock}
       LEFT JOIN ${order} ON ${order.id} = ${lock.paymentOrderId}
       LEFT JOIN ${version} ON ${version.paymentOrderId} = ${lock.paymentOrderId}
         AND ${version.targetDataVersion} = ${lock.dataVersion} AND ${version.sessionId} = ${lock.sessionId}
         AND ${version.submitAttempt} = ${lock.submitAttempt}
       LEFT JOIN (${PENDING_RELEASES}) releasing ON releasing.versionId = ${version.id}
      WHERE ${inRange([lock.id], range)} AND ${isLive(lock)} AND releasing.versionId IS NULL
        AND NOT COALESCE(${SUBMIT_NEEDS_LOCKS}, 0)
      ORDER BY ${lock.id} ${FINDINGS_LIMIT}`,
  );
}
