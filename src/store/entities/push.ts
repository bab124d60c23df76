/** Pushes, their bills as the partner sent them, and the place of each bill (ING, COV-2). */

import { p } from '@mikro-orm/core';
import type { PushState } from '../../domain/pushes/funnel.ts';
import type { IgnoredField } from '../../domain/pushes/ignored-fields.ts';
import type { StoredPushCode } from '../../domain/pushes/push-outcome.ts';
import type { RefusalReason } from '../../domain/pushes/refusal.ts';
import type { CodedText } from '../../domain/tasks/task-error.ts';
import {
  code,
  counter,
  createdAt,
  digest,
  flag,
  id,
  instant,
  json,
  money,
  month,
  sumOfMoney,
  text,
} from './columns.ts';
import { defineTable } from './define-table.ts';

export const Push = defineTable({
  name: 'Push',
  tableName: 'partner_push',
  indexes: [
    { name: 'idx_push_partner', properties: ['partnerOrgId', 'acceptNo'] },
    { name: 'idx_push_retention', properties: ['rowsRemovedAt', 'expiresAt', 'pushId'] },
    { name: 'idx_push_trace', properties: ['traceId'] },
    { name: 'idx_push_retired', properties: ['partnerOrgId', 'retiredAt'] },
  ],
  properties: {
    pushId: id().primary(),
    partnerOrgId: id(),
    idempotencyKey: text(200),
    traceId: text(32),
    /** The push's number in the order of the partner's pushes. The accepting transaction writes it last (ING-6). */
    acceptNo: id().nullable(),
    /** The result in the answer to the partner, such as ACCEPTED. */
    code: text(24).$type<StoredPushCode>(),
    stationCount: counter(),
    requestedCount: counter(),
    acceptedCount: counter(),
    refusedCount: counter(),
    requestedAmount: money().default('0.00'),
    acceptedAmount: money().default('0.00'),
    refusedAmount: money().default('0.00'),
    ignoredFieldCount: counter(),
    /** Null if there are none, and for imports and the pushes of earlier releases (ING-15). */
    ignoredFields: json().$type<IgnoredField[]>().nullable(),
    acceptedAt: createdAt(),
    expiresAt: instant(),
    /**
     * The rows of an old push are removed (RET-1). This summary of how far its bills had come is stored before that.
     */
    keptCoverage: json().nullable(),
    /** When the removal of the rows began. `rowsRemovedAt` is when it ended. */
    retiredAt: instant().nullable(),
    rowsRemovedAt: instant().nullable(),
  },
});

/** The months of a push's bills, refused bills included. */
export const PushMonth = defineTable({
  name: 'PushMonth',
  tableName: 'push_month',
  indexes: [{ name: 'idx_push_month', properties: ['billYearMonth'] }],
  properties: { pushId: id().primary(), billYearMonth: month().primary() },
});

/** A push that may not be complete yet. The scheduler checks these pushes regularly (COV-4). */
export const OpenPush = defineTable({
  name: 'OpenPush',
  tableName: 'open_push',
  properties: {
    pushId: id().primary().autoincrement(false),
    /** A row that was still being processed at the last check. The next check looks at this row first. */
    waitsForRow: p.integer().unsigned().default(0),
  },
});

/**
 * Written when no bill of a push is being processed any more. Exceptions are bills that were refused or have failed. A
 * retry reopens the push, and its next completion has the next number (COV-4).
 */
export const PushCompletion = defineTable({
  name: 'PushCompletion',
  tableName: 'push_completion',
  indexes: [{ name: 'idx_completion_time', properties: ['completedAt'] }],
  properties: {
    pushId: id().primary(),
    completionNo: p.integer().unsigned().primary(),
    state: text(24).$type<PushState>(),
    rowCount: p.integer(),
    amount: sumOfMoney(),
    exceptionCount: p.integer(),
    exceptionAmount: sumOfMoney(),
    completedAt: instant(),
    /** The summary of how far the bills have come. Null in rows that an older version wrote. */
    coverage: json().nullable(),
  },
});

/** The idempotency keys of accepted pushes. If an expired key is used again, its row is overwritten (ING-2). */
export const PushIdentity = defineTable({
  name: 'PushIdentity',
  tableName: 'push_identity',
  properties: {
    partnerOrgId: id().primary(),
    idempotencyKey: text(200).primary(),
    pushId: id(),
    contentDigest: digest(),
    acceptedAt: instant(),
    expiresAt: instant(),
  },
});

/** A pushed bill as it was sent, with its receipt. It never changes. Rows of one station have consecutive `rowNo`s. */
export const PushedRow = defineTable({
  name: 'PushedRow',
  tableName: 'pushed_row',
  uniques: [{ name: 'uk_pushed_row_receipt', properties: ['pushId', 'receiptIndex'] }],
  indexes: [{ name: 'idx_pushed_row_station', properties: ['partnerStationNo', 'billYearMonth'] }],
  properties: {
    pushId: id().primary(),
    rowNo: p.integer().unsigned().primary(),
    /** The bill's position in the request, from 0. */
    receiptIndex: p.integer().unsigned(),
    /** 0: the row was refused, and `refusalReason`, `pointer` and `message` say why (ING-3). */
    accepted: flag(),
    refusalReason: text(40).$type<RefusalReason>().nullable(),
    /** A JSON pointer to the wrong part of the request. */
    pointer: text(200).nullable(),
    message: text(500).nullable(),
    /** The message in Chinese. Null in rows that are older than this column. */
    messageZh: text(500).nullable(),
    /** The partner's own id of the bill, if it sent one. */
    rowId: text(64).nullable(),
    contentHash: digest(),
    /** The number that the station had when the push arrived. */
    partnerStationNo: text(64).nullable(),
    /** Null unless the partner has sent a former number of the station (NUM-3). */
    sentStationNo: text(64).nullable(),
    partnerStationId: text(64).nullable(),
    householdName: text(64).nullable(),
    rentPayMethod: text(32).nullable(),
    billYearMonth: text(16).nullable(),
    settlementAmount: money().nullable(),
    shareRatio: p.decimal('string').precision(9).scale(6).nullable(),
    period: p.integer().nullable(),
    sharingBlockCount: p.integer().nullable(),
    unitPrice: p.decimal('string').precision(18).scale(6).nullable(),
    rent: money().nullable(),
    preRent: money().nullable(),
    freezeAmount: money().nullable(),
    deductionAmount: money().nullable(),
    remark: text(255).nullable(),
    reason: text(255).nullable(),
    settlementBatchNo: text(64).nullable(),
    isSupplement: flag(),
    dataVersion: id().nullable(),
    /** Which of the push's `ignoredFields` have a number for this bill; null if none has (VER-34). */
    ignoredMarks: text(64).nullable(),
  },
});

/** How far each pushed row has come (COV-2). It changes often, so it has few columns and no index on `place`. */
export const PushedRowPlace = defineTable({
  name: 'PushedRowPlace',
  tableName: 'pushed_row_place',
  indexes: [{ name: 'idx_place_snapshot_task', properties: ['snapshotTaskId'] }],
  properties: {
    pushId: id().primary(),
    rowNo: p.integer().unsigned().primary(),
    rent: money().default('0.00'),
    /** A `Place`. */
    place: code(),
    /**
     * The step of the funnel that the row did not reach (COV-1). Null while it is processed, and if it is `CURRENT`.
     */
    leftAt: code().nullable(),
    reason: text(40).nullable(),
    billId: id().nullable(),
    diffId: id().nullable(),
    accountTaskId: id().nullable(),
    /** The snapshot task that the row waits for. Cleared when it ends, so that the index has only waiting rows. */
    snapshotTaskId: id().nullable(),
    snapshotGeneration: p.integer().nullable(),
    supersededByPushId: id().nullable(),
  },
});

/** Written bills of a station that must be compared (STA-16). `messageTaskId` 0: no comparison task has them yet. */
export const DiffHandover = defineTable({
  name: 'DiffHandover',
  tableName: 'income_diff_handover',
  indexes: [
    { name: 'idx_handover_open', properties: ['messageTaskId', 'partnerOrgId', 'pushId', 'stationTaskId'] },
  ],
  properties: {
    stationTaskId: id().primary().autoincrement(false),
    partnerOrgId: id(),
    pushId: id(),
    partnerStationNo: text(64),
    platformStationId: id().nullable(),
    firstRowNo: p.integer().unsigned(),
    lastRowNo: p.integer().unsigned(),
    billCount: p.integer(),
    /** The platform station's total deduction when the bills were written (STA-13). Null without a platform station. */
    batchDeduction: sumOfMoney().nullable(),
    messageTaskId: id().defaultRaw('0'),
    createTime: createdAt(),
  },
});

/** The result of an account in a refresh task, with time and reason (ACC-13). */
export const AccountOutcome = defineTable({
  name: 'AccountOutcome',
  tableName: 'account_refresh_outcome',
  indexes: [{ name: 'idx_outcome_task', properties: ['taskId', 'platformStationId'] }],
  properties: {
    id: id().primary(),
    taskId: id(),
    platformStationId: id(),
    runningAttempt: p.integer(),
    /** REFRESHED, FAILED (the account is tried again) or SKIPPED (it has failed too often). */
    outcome: text(16),
    /** The number of the account's differences in this refresh. */
    scopeCount: counter(),
    errorCode: text(40).nullable(),
    errorMessage: text(1000).nullable(),
    errorValues: json().$type<CodedText>().nullable(),
    detail: json().nullable(),
    createTime: createdAt(),
  },
});
