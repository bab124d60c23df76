/**
 * Bulk actions: changes of many bills or tasks at once, with the result of each item.
 *
 * An action begins as a preview, which stores its items with the values that the user sees. After the user has
 * confirmed it, a task changes the items that still have these values.
 */

import { p } from '@mikro-orm/core';
import type { BulkActionKind } from '../../domain/bulk/bulk-action.ts';
import type { DifferenceStatus } from '../../domain/ledger/difference.ts';
import { code, createdAt, digest, flag, id, instant, json, money, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const BulkAction = defineTable({
  name: 'BulkAction',
  tableName: 'bulk_action',
  indexes: [{ name: 'idx_bulk_action_started', properties: ['startTime'] }],
  properties: {
    id: id().primary(),
    /** VERIFY (bills) or RETRY (failed tasks). */
    kind: text(16).$type<BulkActionKind>(),
    /** The filter that selected the items, as it was requested. */
    chosenBy: json(),
    /** 1: all items are stored. Until then the preview is not shown. */
    isComplete: flag(),
    /** The sums of the items (`ItemGroup[]`). Null in an action of an earlier release, until its next step. */
    itemGroups: json().nullable(),
    createdBy: text(80),
    createTime: createdAt(),
    /** Null: a preview that nobody has confirmed. */
    startedBy: text(80).nullable(),
    startTime: instant().nullable(),
    /** Why the user started the action. */
    reason: text(500).nullable(),
  },
});

export const BulkActionItem = defineTable({
  name: 'BulkActionItem',
  tableName: 'bulk_action_item',
  indexes: [
    { name: 'idx_bulk_item_state', properties: ['actionId', 'state', 'itemNo'] },
    { name: 'idx_bulk_item_task', properties: ['actionId', 'taskId'] },
  ],
  properties: {
    actionId: id().primary(),
    itemNo: p.integer().unsigned().primary(),
    /** An `ItemState`; 0 is PENDING. */
    state: code().default(0),
    /** Why the item was left out. */
    reason: text(40).nullable(),
    partnerOrgId: id(),
    partnerStationNo: text(64).nullable(),
    billYearMonth: month().nullable(),
    /** The rent that the preview showed, in CNY. */
    amount: money(),
    /** For VERIFY: the bill, and the order number of the push that had written it at the time of the preview. */
    partnerBillId: id().nullable(),
    acceptNo: id().nullable(),
    dataVersion: id().nullable(),
    /** A hash of the verification and comparison that the preview showed. */
    shown: digest().nullable(),
    /** The result of the comparison with our own bill. */
    differenceStatus: text(16).$type<DifferenceStatus>().nullable(),
    /** For RETRY: the failed task, its attempt, and the pushed row that waits for it. */
    taskId: id().nullable(),
    taskAttempt: p.integer().nullable(),
    pushId: id().nullable(),
    pushRowNo: p.integer().unsigned().nullable(),
    endTime: instant().nullable(),
  },
});
