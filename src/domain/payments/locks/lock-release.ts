/**
 * Lock releases without the database: the reasons, which locks each reason releases, and the identity of a release task
 * (LCK-1, LCK-4, LCK-9, LCK-13, LCK-15, LCK-27).
 *
 * A lock is `RESERVED` while its version of a payment order is submitted, and becomes `ACTIVE` after the version was
 * published. The *submission* is all bills of that version; a *selection* is some of them. The identity is stored three
 * times in the task: as data, as a readable business key, and as a code (a hash of the key).
 */
import { createHash } from 'node:crypto';
import { compareIds, isPositiveId } from '../../ids.ts';
import { sha256Hex } from '../../sha256.ts';
import type { Text } from '../../text.ts';
import { LIVE_LOCK_STATUSES, type LiveLockStatus } from './lock-status.ts';

export const LOCK_RELEASE_TASK_TYPE = 'RESIDENT_INCOME_PAYMENT_LOCK_RELEASE';
/** A fixed marker in the task's data, which shows that the data belongs to a lock release. */
export const LOCK_RELEASE_SCENE = 'LOCK_RELEASE';
export const LOCK_RELEASE_ATTEMPTS_MAX = 3;
/** The maximum number of order bills in one task. For more bills, several tasks are created. */
export const ORDER_BILL_IDS_MAX = 20_000;

/** REVIEW is the audit of an order. COMPENSATION_RELEASE is a repair that an operator requests. */
export const LOCK_RELEASE_REASONS = [
  'BUILD_FAILED',
  'INVALID_REVISE_SESSION',
  'SUBMIT_CANCEL',
  'REVISE_FAILED',
  'REVIEW_REJECTED',
  'REVIEW_APPROVED_UNQUALIFIED',
  'PAYMENT_SUCCESS',
  'PARTIAL_PAYMENT',
  'PAYMENT_FAIL',
  'ORDER_VOID',
  'RESUBMIT_REFRESH',
  'REVISE_REMOVED',
  'COMPENSATION_RELEASE',
  'NOT_ON_PAYMENT_LIST',
] as const;

export type LockReleaseReason = (typeof LOCK_RELEASE_REASONS)[number];

/** A submit failed or was cancelled. These reasons never release locks of a published version (LCK-13). */
const FAILURE_REASONS: ReadonlySet<LockReleaseReason> = new Set([
  'BUILD_FAILED',
  'INVALID_REVISE_SESSION',
  'SUBMIT_CANCEL',
  'REVISE_FAILED',
]);

/** These reasons may concern only some bills, so the request must name them or say WHOLE_SUBMISSION (LCK-4). */
const SELECTIVE_REASONS: ReadonlySet<LockReleaseReason> = new Set([
  'REVIEW_APPROVED_UNQUALIFIED',
  'PAYMENT_SUCCESS',
  'PARTIAL_PAYMENT',
  'PAYMENT_FAIL',
  'REVISE_REMOVED',
  'NOT_ON_PAYMENT_LIST',
]);

export function isLockReleaseReason(text: unknown): text is LockReleaseReason {
  return (LOCK_RELEASE_REASONS as readonly unknown[]).includes(text);
}

/** Whether this reason must not release locks once the version is published (LCK-13). */
export function stopsAtPublishBoundary(reason: LockReleaseReason): boolean {
  return FAILURE_REASONS.has(reason);
}

export function needsSelection(reason: LockReleaseReason): boolean {
  return SELECTIVE_REASONS.has(reason);
}

/** The statuses of the locks that a reason releases (LCK-15). */
export function releasedStatuses(reason: LockReleaseReason): readonly LiveLockStatus[] {
  // After a rejected audit, the order keeps its bills until it is revised or voided.
  if (reason === 'REVIEW_REJECTED') return [];
  return stopsAtPublishBoundary(reason) ? ['RESERVED'] : LIVE_LOCK_STATUSES;
}

export type LockReleaseSelection = 'WHOLE_SUBMISSION' | { readonly orderBillIds: readonly string[] };

/** Two releases with the same identity are the same task. */
export interface LockReleaseIdentity {
  readonly paymentOrderVersionId: string;
  readonly lockReleaseReason: LockReleaseReason;
  /** Ascending and without duplicates; null for all bills of the submission. */
  readonly orderBillIds: readonly string[] | null;
}

/** The data of a release task (LCK-1). It contains bill ids only if some of the bills are released (LCK-4). */
export interface LockReleaseTaskData {
  readonly paymentOrderVersionId: string;
  readonly lockReleaseReason: LockReleaseReason;
  readonly taskScene: typeof LOCK_RELEASE_SCENE;
  readonly orderBillIds?: readonly string[];
}

/** The key of a release of all bills. The key of a release of some bills begins with it. */
export function wholeReleaseKey(paymentOrderVersionId: string, reason: string): string {
  return `LOCK_RELEASE:${paymentOrderVersionId}:${reason}`;
}

/** @returns undefined if the key does not belong to a lock release */
export function versionOfReleaseKey(key: string): string | undefined {
  return /^LOCK_RELEASE:(\d+):/.exec(key)?.[1];
}

export function lockReleaseKey({
  paymentOrderVersionId,
  lockReleaseReason,
  orderBillIds,
}: LockReleaseIdentity): string {
  const whole = wholeReleaseKey(paymentOrderVersionId, lockReleaseReason);
  return orderBillIds === null ? whole : `${whole}:${sha256Hex(ascending(orderBillIds).join(','))}`;
}

/** The prefix is the initials of the task type. */
export function lockReleaseCode(businessKey: string): string {
  return `RIPLR:${createHash('md5').update(businessKey).digest('hex')}`;
}

export function lockReleaseData(identity: LockReleaseIdentity): LockReleaseTaskData {
  const { paymentOrderVersionId, lockReleaseReason, orderBillIds } = identity;
  return {
    paymentOrderVersionId,
    lockReleaseReason,
    taskScene: LOCK_RELEASE_SCENE,
    ...(orderBillIds === null ? {} : { orderBillIds }),
  };
}

export interface RequestedRelease {
  readonly paymentOrderVersionId: string;
  readonly lockReleaseReason: string;
  /** Null if the request does not say which bills. */
  readonly selection: LockReleaseSelection | null;
  readonly note?: string | undefined;
}

/** Either what is wrong with the request, or the identity of the release (LCK-2, LCK-4, DEC-27). */
export type JudgedIdentity = { readonly fault: Text } | { readonly identity: LockReleaseIdentity };

/** Checks a request for a new release. `readIdentity` checks a task that is stored already. */
export function judgeIdentity(requested: RequestedRelease): JudgedIdentity {
  const { paymentOrderVersionId, lockReleaseReason: reason, selection } = requested;
  if (!isPositiveId(paymentOrderVersionId))
    return {
      fault: { en: 'paymentOrderVersionId is not a valid id', zh: 'paymentOrderVersionId 不是有效的编号' },
    };
  if (!isLockReleaseReason(reason))
    return {
      fault: {
        en: `${reason.slice(0, 40)} is not a valid release reason`,
        zh: `${reason.slice(0, 40)} 不是有效的释放原因`,
      },
    };
  if (reason === 'REVIEW_REJECTED')
    return {
      fault: {
        en: 'rejecting an order does not release locks; revise or void the order instead',
        zh: '审核驳回不会释放占用锁，请修改或作废付款单',
      },
    };
  if (reason === 'COMPENSATION_RELEASE' && (requested.note ?? '').trim() === '')
    return {
      fault: {
        en: 'COMPENSATION_RELEASE requires a note with the reason',
        zh: 'COMPENSATION_RELEASE 必须填写说明原因的备注',
      },
    };
  if (selection === null && needsSelection(reason))
    return {
      fault: {
        en: `${reason} requires a selection: orderBillIds or WHOLE_SUBMISSION`,
        zh: `${reason} 必须指定范围：orderBillIds 或 WHOLE_SUBMISSION`,
      },
    };
  if (selection === null || selection === 'WHOLE_SUBMISSION')
    return { identity: { paymentOrderVersionId, lockReleaseReason: reason, orderBillIds: null } };
  const fault = faultOfSelection(reason, selection.orderBillIds);
  if (fault !== null) return { fault };
  const orderBillIds = ascending(selection.orderBillIds);
  return { identity: { paymentOrderVersionId, lockReleaseReason: reason, orderBillIds } };
}

function faultOfSelection(reason: LockReleaseReason, ids: readonly string[]): Text | null {
  if (!needsSelection(reason))
    return {
      en: `${reason} releases the whole submission and takes no selection`,
      zh: `${reason} 释放整个提交，不能指定范围`,
    };
  if (ids.length === 0) return { en: 'orderBillIds must not be empty', zh: 'orderBillIds 不能为空' };
  if (ids.length > ORDER_BILL_IDS_MAX)
    return {
      en: `orderBillIds may have at most ${ORDER_BILL_IDS_MAX} ids`,
      zh: `orderBillIds 最多 ${ORDER_BILL_IDS_MAX} 个`,
    };
  if (!ids.every(isPositiveId))
    return { en: 'orderBillIds contains an invalid id', zh: 'orderBillIds 包含无效的编号' };
  if (new Set(ids).size < ids.length)
    return { en: 'orderBillIds contains an id twice', zh: 'orderBillIds 包含重复的编号' };
  return null;
}

/** The columns of a stored task that contain its identity. */
export interface StoredIdentity {
  readonly taskData: unknown;
  readonly businessKey: string;
  readonly taskCode: string;
}

/** Like `JudgedIdentity`, but for stored data. Its errors appear only in the log and in the task, in English. */
export type StoredJudgement = { readonly fault: Text } | { readonly identity: LockReleaseIdentity };

/** Reads the identity from the task's data. The business key and the code of the task must fit the data (LCK-9). */
export function readIdentity(task: StoredIdentity): StoredJudgement {
  const data = asObject(task.taskData);
  if (data === null) return { fault: { en: 'the data cannot be read', zh: '数据无法读取' } };
  const versionId = String(data.paymentOrderVersionId ?? '');
  const reason = data.lockReleaseReason;
  const ids = data.orderBillIds ?? null;
  if (!isPositiveId(versionId))
    return { fault: { en: 'paymentOrderVersionId is not a valid id', zh: 'paymentOrderVersionId 无效' } };
  if (!isLockReleaseReason(reason)) return { fault: { en: 'the reason is not known', zh: '原因未知' } };
  if (data.taskScene !== LOCK_RELEASE_SCENE)
    return { fault: { en: 'taskScene is not LOCK_RELEASE', zh: 'taskScene 不是 LOCK_RELEASE' } };
  if (ids !== null && !isIdList(ids))
    return {
      fault: { en: 'orderBillIds is not a list of valid ids', zh: 'orderBillIds 不是有效的编号列表' },
    };
  const identity = { paymentOrderVersionId: versionId, lockReleaseReason: reason, orderBillIds: ids };
  const key = lockReleaseKey(identity);
  if (key !== task.businessKey)
    return { fault: { en: `the business key is not ${key}`, zh: `业务键不是 ${key}` } };
  if (lockReleaseCode(key) !== task.taskCode)
    return { fault: { en: 'the task code does not match the business key', zh: '任务编码与业务键不符' } };
  return { identity };
}

function asObject(data: unknown): Record<string, unknown> | null {
  return typeof data === 'object' && data !== null && !Array.isArray(data)
    ? (data as Record<string, unknown>)
    : null;
}

function isIdList(ids: unknown): ids is readonly string[] {
  return Array.isArray(ids) && ids.length > 0 && ids.every(isPositiveId);
}

function ascending(ids: readonly string[]): string[] {
  return [...ids].sort(compareIds);
}
