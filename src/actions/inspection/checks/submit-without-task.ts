/**
 * Inspection rule. A payment submit has four phases, each with its own task: BUILD, PUBLISH, LOCK_ACTIVATE and
 * AUDIT_PLAN. The statement works out which phase of a version is due, and looks for the task of that phase.
 */
import {
  ENDED_BATCH_STATUSES,
  PHASES_AFTER_PUBLISH,
  submitTaskCode,
} from '../../../domain/payments/orders/payment-submit.ts';
import { TaskStatus } from '../../../domain/tasks/task-status.ts';
import { Task } from '../../../store/entities/engine.ts';
import { PaymentOrderVersionTable, SubmitBatchTable } from '../../../store/entities/payment.ts';
import { findInRanges } from '../../../store/inspection/find-in-ranges.ts';
import { FINDINGS_LIMIT, type FoundRow, type Reader, TOTAL_COUNT } from '../../../store/inspection/found.ts';
import { inRange, type KeyRange } from '../../../store/inspection/key-ranges.ts';
import { ORDER_VERSIONS } from '../../../store/inspection/scan-keys.ts';
import { alias, is, isNot, pick, picked, sql } from '../../../store/statement.ts';
import { isOpen } from '../../../store/tasks/task-conditions.ts';
import { textInSql } from '../../../store/text-in-sql.ts';
import type { InvariantRule } from '../rule.ts';

const task = alias(Task, 't');
/** The subquery `versionsWithPhase`: a version with the phase that is due, which is null after the last phase. */
const d = picked(PaymentOrderVersionTable, 'd');

export const submitWithoutTask: InvariantRule = {
  code: 'SUBMIT_WITHOUT_TASK',
  targetType: 'PAYMENT_ORDER_VERSION',
  shortName: { en: 'Payment submissions that are not processed', zh: '付款提交没有后续任务' },
  title: {
    en: 'A payment submission in progress has the task of its phase',
    zh: '进行中的付款提交都有当前步骤的任务',
  },
  looksFor: {
    en:
      'Versions that are BUILDING or BUILT, or published with locks to ' +
      'activate or an approval to schedule, without an open task for it',
    zh: '状态为 BUILDING 或 BUILT，或已发布但仍需占用账单或安排审核，却没有相应任务的版本',
  },
  why: {
    en:
      'Nothing continues the submission: its session does not change, ' +
      'and its bills stay reserved or can never be paid',
    zh: '提交无法继续：会话停留在原状态，账单一直被预占或永远无法付款',
  },
  whatToDo: {
    en: 'Cancel the session of an unpublished version (POST /admin/api/v1/payment-sessions/{id}/cancel) and submit again; report a published one as a software error',
    zh: '未发布的版本：撤销其会话（POST /admin/api/v1/payment-sessions/{id}/cancel）后重新提交；已发布的版本：作为程序错误上报',
  },
  inConsole: {
    problem: {
      en: 'A payment submission has stopped, and no task continues it',
      zh: '付款提交停滞，没有任务继续处理',
    },
    advice: {
      en: 'If it is not published: cancel its selection session and submit again. If it is: report a fault.',
      zh: '如果尚未发布：撤销选单并重新提交。如果已经发布：请报告系统故障。',
    },
  },
  // Runs the statement for one range of version ids at a time, and adds up the findings.
  find: (reader) => findInRanges(reader, ORDER_VERSIONS, listSubmitsWithoutTask),
};

const openBatch = alias(SubmitBatchTable, 'open_batch');
const version = alias(PaymentOrderVersionTable, 'v');

// A submit batch is the row that shows the progress of one phase. FIELD sorts the batches in the order of the phases.
/** For a published version, the first phase that is not done yet. */
const PHASE_AFTER_PUBLISH = sql`(SELECT ${openBatch.batchPhase} FROM ${openBatch}
    WHERE ${openBatch.paymentOrderVersionId} = ${version.id}
      AND ${is(openBatch.batchPhase, PHASES_AFTER_PUBLISH)}
      AND ${isNot(openBatch.batchStatus, ENDED_BATCH_STATUSES)}
    ORDER BY FIELD(${openBatch.batchPhase}, ${PHASES_AFTER_PUBLISH}) LIMIT 1)`;

const PHASE_DUE = sql`CASE ${version.versionBuildStatus} WHEN 'BUILDING' THEN 'BUILD' WHEN 'BUILT' THEN 'PUBLISH'
    WHEN 'PUBLISHED' THEN ${PHASE_AFTER_PUBLISH} END`;

/**
 * Versions whose next phase no task will run. A task that finally fails before the version is published also ends the
 * version (LCK-3). After the version is published, a failed task waits for a person, and is no finding.
 * The task is found by its code, which `textInSql` builds in SQL from version and phase.
 */
function listSubmitsWithoutTask(reader: Reader, range: KeyRange): Promise<FoundRow[]> {
  const versionsWithPhase = sql`SELECT ${pick(version, 'id', 'paymentOrderId', 'sessionId', 'submitAttempt')},
            ${version.versionBuildStatus} versionStatus, ${PHASE_DUE} phase
       FROM ${version}
      WHERE ${inRange([version.id], range)} AND ${is(version.versionBuildStatus, ['BUILDING', 'BUILT', 'PUBLISHED'])}`;
  return reader.many<FoundRow>(
    sql`SELECT ${d.id.as('targetId')}, ${TOTAL_COUNT},
            ${d.paymentOrderId}, ${d.sessionId}, ${d.submitAttempt},
            d.versionStatus, d.phase, ${task.taskCode} taskCode, ${task.status} taskStatus
       FROM (${versionsWithPhase}) d
       LEFT JOIN ${task} ON ${task.taskCode} = ${textInSql(submitTaskCode, d.id, sql`d.phase`)} COLLATE utf8mb4_bin
      WHERE d.phase IS NOT NULL AND NOT COALESCE(${isOpen(task)}, 0)
        AND NOT (d.versionStatus = 'PUBLISHED' AND ${task.status} <=> ${TaskStatus.FAILED})
      ORDER BY ${d.id} ${FINDINGS_LIMIT}`,
  );
}
