/**
 * Payment orders: versions, phases of a submit, bills, bill locks and audits (DEC-10 to DEC-14).
 *
 * A clerk selects bills in a session. Submitting it creates a version of an order, so a submit is identified by its
 * version's id. The version is built (its bills are copied and locked), published, audited, and then paid.
 *
 * A definition named `…Table` has a class for rows that are loaded with `Transaction.lock`. Its `lockedTime` is no
 * column: it is the database's time at that lock, and serves as "now".
 */

import { p } from '@mikro-orm/core';
import type { ConcernFigures } from '../../domain/payments/audit/concern.ts';
import type { LockStatus } from '../../domain/payments/locks/lock-status.ts';
import {
  type AuditDecision,
  type AuditStatus,
  type BatchPhase,
  type BatchStatus,
  type GivenUpStatus,
  isCurrentVersion,
  isUnpublished,
  type OrderStatus,
  type UnpublishedStatus,
  type VersionStatus,
} from '../../domain/payments/orders/payment-submit.ts';
import { type CodedText, storedError, type TaskError } from '../../domain/tasks/task-error.ts';
import { sameText } from '../../domain/text.ts';
import { assert } from '../../errors/errors.ts';
import { createdAt, flag, id, instant, json, money, month, stateVersion, text } from './columns.ts';
import { defineTable, UNMERGED_PAGES } from './define-table.ts';

export const PaymentOrderTable = defineTable({
  name: 'PaymentOrder',
  tableName: 'fi_resident_income_payment_order',
  uniques: [{ name: 'uk_payment_order_no', properties: ['orderNo'] }],
  indexes: [
    { name: 'idx_payment_order_time', properties: ['updateTime'] },
    { name: 'idx_payment_order_partner', properties: ['partnerOrgId', 'id'] },
  ],
  properties: {
    id: id().primary(),
    orderNo: text(64),
    partnerOrgId: id(),
    createUserId: text(64),
    /** The `target_data_version` of the published version. Null before the first one. */
    currentPublishVersion: id().strictNullable(),
    orderStatus: text(16).$type<OrderStatus>().default('OPEN'),
    /** PENDING, APPROVED or REJECTED. Null until the published version has an audit plan. */
    auditStatus: text(16).$type<AuditStatus>().strictNullable(),
    deleted: flag(),
    createTime: createdAt(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
  },
});

export class PaymentOrder extends PaymentOrderTable.class {
  declare lockedTime: Date;

  /** Runs in the transaction that publishes the version. Only a later version can follow (PAY-4). */
  publish(version: Pick<PaymentOrderVersion, 'id' | 'targetDataVersion'>): void {
    const isLater = BigInt(version.targetDataVersion) > BigInt(this.currentPublishVersion ?? 0);
    const canPublish = this.orderStatus === 'OPEN' && isLater;
    assert(canPublish, `order ${this.id} is ${this.orderStatus} and does not take version ${version.id}`);
    this.currentPublishVersion = version.targetDataVersion;
    this.auditStatus = null;
  }

  /** The order shows the audit of its published version. The audit of an earlier version changes nothing (PAY-5). */
  startAudit(version: Pick<PaymentOrderVersion, 'targetDataVersion'>): void {
    if (isCurrentVersion(this, version)) this.auditStatus = 'PENDING';
  }

  /** Writes the result to the audit plan of the published version and to the order, so that both agree (PAY-6). */
  decideAudit(plan: AuditPlan, result: AuditDecision): void {
    plan.decide(result);
    this.auditStatus = result;
  }

  /** Only an open order can be voided (PAY-7). */
  void(): void {
    assert(this.orderStatus === 'OPEN', `order ${this.id} is ${this.orderStatus}`);
    this.orderStatus = 'VOID';
  }
}
PaymentOrderTable.setClass(PaymentOrder);

/**
 * A version of an order. Two numbers must never be mixed up: `id`, which other tables call `paymentOrderVersionId`, and
 * `targetDataVersion`, which counts the versions of one order.
 */
export const PaymentOrderVersionTable = defineTable({
  name: 'PaymentOrderVersion',
  tableName: 'fi_resident_income_payment_order_version',
  uniques: [{ name: 'uk_order_version', properties: ['paymentOrderId', 'targetDataVersion'] }],
  indexes: [
    { name: 'idx_order_version_time', properties: ['updateTime'] },
    { name: 'idx_order_version_session', properties: ['sessionId', 'id'] },
  ],
  properties: {
    id: id().primary(),
    paymentOrderId: id(),
    sessionId: id(),
    targetDataVersion: id(),
    submitAttempt: p.integer(),
    /** A random value that the submit's tasks carry, too. It proves that a task belongs to this submit. */
    submitToken: text(64),
    /** BUILDING, BUILD_FAILED, BUILT, PUBLISHED or CANCELLED (DEC-10). */
    versionBuildStatus: text(16).$type<VersionStatus>(),
    failureCode: text(64).strictNullable(),
    failurePhase: text(80).strictNullable(),
    failureMessage: text(1000).strictNullable(),
    failureValues: json().$type<CodedText>().strictNullable(),
    publishedTime: instant().strictNullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
  },
});

/** Why a version failed or was cancelled. */
export interface VersionFailure {
  readonly code: string;
  readonly phase: string;
}

/** Publishing, cancelling, reserving and releasing lock the row, so only one runs at a time (LCK-16, PAY-3, PAY-4). */
export class PaymentOrderVersion extends PaymentOrderVersionTable.class {
  declare lockedTime: Date;

  move(from: UnpublishedStatus, to: 'BUILT' | 'PUBLISHED'): void {
    assert(this.versionBuildStatus === from, `version ${this.id} is ${this.versionBuildStatus}, not ${from}`);
    this.versionBuildStatus = to;
    if (to === 'PUBLISHED') this.publishedTime = this.lockedTime;
  }

  /** Ends a version that is not published. It can never be published afterwards (LCK-3, PAY-7). */
  giveUp(to: GivenUpStatus, phase: string, error: TaskError): void {
    assert(isUnpublished(this.versionBuildStatus), `version ${this.id} is ${this.versionBuildStatus}`);
    this.versionBuildStatus = to;
    const { errorMessage, errorValues } = storedError(error);
    this.failureCode = error.code.slice(0, 64);
    this.failurePhase = phase.slice(0, 80);
    this.failureMessage = errorMessage;
    this.failureValues = errorValues;
  }

  /** Called when the bill locks of a failed build are released (LCK-19). */
  closeOut(failure: VersionFailure): void {
    assert(this.versionBuildStatus === 'BUILD_FAILED', `version ${this.id} is ${this.versionBuildStatus}`);
    this.versionBuildStatus = 'CANCELLED';
    this.failureCode = failure.code;
    this.failurePhase = failure.phase;
  }
}
PaymentOrderVersionTable.setClass(PaymentOrderVersion);

/** The progress of one phase of a submit. All phases are created when the submit starts (PAY-2, LCK-28). */
export const SubmitBatchTable = defineTable({
  name: 'SubmitBatch',
  tableName: 'selection_submit_batch',
  uniques: [{ name: 'uk_submit_batch', properties: ['paymentOrderVersionId', 'batchPhase', 'batchNo'] }],
  indexes: [{ name: 'idx_submit_batch_time', properties: ['updateTime'] }],
  properties: {
    id: id().primary(),
    paymentOrderVersionId: id(),
    sessionId: id(),
    /** BUILD, PUBLISH, LOCK_ACTIVATE, AUDIT_PLAN or LOCK_RELEASE (DEC-10). */
    batchPhase: text(16).$type<BatchPhase>(),
    batchNo: p.integer().default(1),
    /** INIT, RUNNING, FAILED, DONE or CANCELLED. */
    batchStatus: text(16).$type<BatchStatus>().default('INIT'),
    /** Null: the default of the phase. */
    batchSize: p.integer().strictNullable(),
    /** The last platform station, bill lock or order bill that the phase has processed; 0 at its beginning. */
    lastItemId: id().defaultRaw('0'),
    processedCount: p.integer().default(0),
    /** No phase writes these two counts, so they stay 0. */
    payableCount: p.integer().default(0),
    unqualifiedCount: p.integer().default(0),
    /** How often the phase was begun or continued. */
    leaseVersion: p.integer().default(0),
    workerId: text(80).strictNullable(),
    /** The task and attempt that own the batch while it is RUNNING (LCK-16). */
    ownerTaskId: id().strictNullable(),
    ownerAttempt: p.integer().strictNullable(),
    heartbeatTime: instant().strictNullable(),
    retryCount: p.integer().default(0),
    nextRetryTime: instant().strictNullable(),
    lastErrorCode: text(40).strictNullable(),
    lastErrorMessage: text(1000).strictNullable(),
    lastErrorValues: json().$type<CodedText>().strictNullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
  },
});

/** One attempt of the task that works on a batch. */
export interface BatchRun {
  readonly id: string;
  readonly runningAttempt: number;
  readonly worker: string | null;
}

export class SubmitBatch extends SubmitBatchTable.class {
  declare lockedTime: Date;

  /**
   * A phase that is cancelled or done can neither begin nor fail (LCK-28). Only LOCK_RELEASE runs again after it was
   * done, because all releases of a version share this row (LCK-18).
   */
  isFinal(): boolean {
    return (
      this.batchStatus === 'CANCELLED' || (this.batchStatus === 'DONE' && this.batchPhase !== 'LOCK_RELEASE')
    );
  }

  /** Starts the phase, or continues it in a later attempt. */
  begin(run: BatchRun): void {
    assert(!this.isFinal(), `batch ${this.id} is ${this.batchStatus}`);
    this.batchStatus = 'RUNNING';
    this.leaseVersion += 1;
    this.workerId = run.worker;
    this.ownerTaskId = run.id;
    this.ownerAttempt = run.runningAttempt;
    this.heartbeatTime = this.lockedTime;
  }

  isOwnedBy(run: BatchRun): boolean {
    const isOwner = this.ownerTaskId === run.id && this.ownerAttempt === run.runningAttempt;
    return this.batchStatus === 'RUNNING' && isOwner;
  }

  advance(run: BatchRun, lastItemId: string, processed: number): void {
    this.requireOwner(run);
    this.lastItemId = lastItemId;
    this.processedCount += processed;
    this.setLastError(null);
    this.heartbeatTime = this.lockedTime;
  }

  finish(run: BatchRun): void {
    this.requireOwner(run);
    this.batchStatus = 'DONE';
    this.setLastError(null);
    this.heartbeatTime = this.lockedTime;
  }

  /** A final status stays as it is (LCK-22). The retry columns only inform; the task decides when to retry. */
  fail(run: BatchRun, error: TaskError): void {
    if (this.isFinal()) return;
    this.batchStatus = 'FAILED';
    this.ownerTaskId = run.id;
    this.ownerAttempt = run.runningAttempt;
    this.retryCount += 1;
    this.setLastError(error);
  }

  lastError(): TaskError | null {
    if (this.lastErrorCode === null || this.lastErrorMessage === null) return null;
    return {
      code: this.lastErrorCode,
      text: sameText(this.lastErrorMessage),
      coded: this.lastErrorValues ?? undefined,
    };
  }

  private setLastError(error: TaskError | null): void {
    const stored = storedError(error);
    this.lastErrorCode = stored.errorCode;
    this.lastErrorMessage = stored.errorMessage;
    this.lastErrorValues = stored.errorValues;
  }

  private requireOwner(run: BatchRun): void {
    assert(this.isOwnedBy(run), `batch ${this.id} is not at attempt ${run.runningAttempt} of task ${run.id}`);
  }
}
SubmitBatchTable.setClass(SubmitBatch);

/** A bill of a version. Its amount is fixed when the bill is reserved (DEC-11). */
export const OrderBill = defineTable({
  name: 'OrderBill',
  tableName: 'fi_resident_income_payment_order_bill',
  uniques: [
    { name: 'uk_order_bill', properties: ['paymentOrderVersionId', 'platformStationId', 'billYearMonth'] },
  ],
  indexes: [
    { name: 'idx_order_bill_version', properties: ['paymentOrderVersionId', 'id'] },
    { name: 'idx_order_bill_station', properties: ['platformStationId', 'billYearMonth', 'partnerOrgId'] },
  ],
  properties: {
    id: id().primary(),
    paymentOrderId: id(),
    paymentOrderVersionId: id(),
    /** The `targetDataVersion` of the version, not the `dataVersion` of a pushed bill. */
    dataVersion: id(),
    partnerOrgId: id(),
    partnerBillId: id(),
    platformStationId: id(),
    billYearMonth: month(),
    amount: money(),
    /** Taken over from the order's published version (PAY-3). */
    kept: flag(),
    createTime: createdAt(),
  },
});

/**
 * A lock on one month of a platform station. The unique `lock_key` is `station:month` while the lock stands. When the
 * lock is released, its id is added to the key, so that the month can be locked again (LCK-17, PAY-3).
 */
export const BillLock = defineTable({
  name: 'BillLock',
  tableName: 'fi_resident_income_payment_bill_lock',
  comment: UNMERGED_PAGES,
  uniques: [{ name: 'uk_bill_lock_key', properties: ['lockKey'] }],
  indexes: [
    { name: 'idx_bill_lock_station', properties: ['platformStationId', 'billYearMonth', 'lockStatus'] },
    {
      name: 'idx_bill_lock_submit',
      properties: ['paymentOrderId', 'sessionId', 'submitAttempt', 'dataVersion', 'id'],
    },
    { name: 'idx_bill_lock_version', properties: ['paymentOrderVersionId', 'lockStatus', 'id'] },
    { name: 'idx_bill_lock_order_bill', properties: ['orderBillId'] },
    { name: 'idx_bill_lock_bill', properties: ['partnerBillId', 'lockStatus'] },
    { name: 'idx_bill_lock_list', properties: ['billYearMonth', 'partnerOrgId', 'id', 'lockStatus'] },
  ],
  properties: {
    id: id().primary(),
    lockKey: text(120),
    /** RESERVED during the submit, ACTIVE after the version is published, then RELEASED. */
    lockStatus: text(16).$type<LockStatus>(),
    platformStationId: id(),
    billYearMonth: month(),
    partnerOrgId: id(),
    partnerBillId: id().nullable(),
    paymentOrderId: id(),
    paymentOrderVersionId: id().nullable(),
    orderBillId: id().nullable(),
    sessionId: id(),
    submitAttempt: p.integer(),
    submitToken: text(64).nullable(),
    /** The `targetDataVersion` of the version that holds the lock. */
    dataVersion: id(),
    releaseTime: instant().nullable(),
    releaseReason: text(40).nullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
  },
});

/** The audit of a published version: how many bills, and how much money. Each version has one (PAY-5). */
export const AuditPlanTable = defineTable({
  name: 'AuditPlan',
  tableName: 'fi_resident_income_payment_audit_plan',
  uniques: [{ name: 'uk_audit_plan_version', properties: ['paymentOrderVersionId'] }],
  properties: {
    id: id().primary(),
    paymentOrderId: id(),
    paymentOrderVersionId: id(),
    billCount: p.integer(),
    amount: money(),
    status: text(16).$type<AuditStatus>(),
    /** Null until its audit, if an earlier release has submitted the version. */
    concerns: p.json<ConcernFigures>().nullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
  },
});

export class AuditPlan extends AuditPlanTable.class {
  declare lockedTime: Date;

  /** An audit has one result, which never changes (PAY-6). */
  decide(result: AuditDecision): void {
    assert(this.status === 'PENDING', `audit plan ${this.id} is ${this.status}`);
    this.status = result;
  }
}
AuditPlanTable.setClass(AuditPlan);

/** The log of accepted asynchronous operations (LCK-2). `fromStatus` and `toStatus` are descriptions, not states. */
export const AsyncOperationLog = defineTable({
  name: 'AsyncOperationLog',
  tableName: 'fi_resident_income_payment_async_operation_log',
  uniques: [{ name: 'uk_operation_event', properties: ['eventId'] }],
  indexes: [{ name: 'idx_operation_target', properties: ['targetType', 'targetId', 'id'] }],
  properties: {
    id: id().primary(),
    eventId: text(160),
    operation: text(32),
    targetType: text(40),
    targetId: id(),
    fromStatus: text(40).nullable(),
    toStatus: text(40).nullable(),
    detail: json().nullable(),
    createTime: createdAt(),
  },
});
