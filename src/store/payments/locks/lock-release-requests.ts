/**
 * Statements for a request to release bill locks (LCK-2). They read the state of the payment order's version, so that
 * the reason of the request can be checked, and they log that it was accepted.
 */

import type { Db } from '../../db.ts';
import {
  AsyncOperationLog,
  OrderBill,
  PaymentOrderTable,
  PaymentOrderVersionTable,
  SubmitBatchTable,
} from '../../entities/payment.ts';
import { SelectionSessionTable } from '../../entities/selection.ts';
import { AS, alias, insertInto, is, outerAlias, pick, type RowOf, sql } from '../../statement.ts';

const log = alias(AsyncOperationLog);
const orderBill = alias(OrderBill);
const version = alias(PaymentOrderVersionTable, 'v');
const order = alias(PaymentOrderTable, 'o');
const session = outerAlias(SelectionSessionTable, 's');
const batch = alias(SubmitBatchTable, 'b');
const published = alias(PaymentOrderVersionTable, 'c');

/**
 * The version whose locks are to be released, with the state of its order and session.
 * - `currentActivation` is the status of the phase LOCK_ACTIVATE of the order's published version, if it has one.
 * - `sessionSubmitId` is the version that the session has submitted, if any.
 * - The session's values are null if it does not exist.
 */
export type ReleaseSubjectRow = RowOf<typeof SUBJECT_COLUMNS>;

const SUBJECT_COLUMNS = sql`${version.id.as('versionId')}, ${pick(order, 'partnerOrgId')},
  ${version.versionBuildStatus.as('versionStatus')},
  ${pick(version, 'failureCode')},
  ${pick(version, 'targetDataVersion')}, ${order.id.as('paymentOrderId')},
  ${pick(order, 'currentPublishVersion', 'orderStatus')},
  ${order.createUserId.as('orderCreateUserId')}, ${session.mode.as('sessionMode')},
  ${session.targetPaymentOrderId.as('sessionTargetOrderId')},
  ${session.creatorUserId.as('sessionCreatorUserId')}, ${session.status.as('sessionStatus')},
  ${session.activeSubmitId.as('sessionSubmitId')},
  (SELECT ${batch.batchStatus}
     FROM ${published}
     JOIN ${batch} ON ${batch.paymentOrderVersionId} = ${published.id} AND ${is(batch.batchPhase, 'LOCK_ACTIVATE')}
    WHERE ${published.paymentOrderId} = ${order.id}
      AND ${published.targetDataVersion} = ${order.currentPublishVersion}
    ORDER BY ${batch.batchNo}, ${batch.id} LIMIT 1) ${AS.textOrNull('currentActivation')}`;

/**
 * Reads without a lock. This is safe, because a version in a state that allows a release never returns to a submit in
 * progress. Changes made earlier in the caller's own transaction are visible.
 */
export async function findReleaseSubject(db: Db, versionId: string): Promise<ReleaseSubjectRow | null> {
  return db.maybeOne(
    sql`SELECT ${SUBJECT_COLUMNS}
       FROM ${version}
       JOIN ${order} ON ${order.id} = ${version.paymentOrderId}
       LEFT JOIN ${session} ON ${session.id} = ${version.sessionId}
      WHERE ${version.id} = ${versionId}`,
  );
}

/** Counts how many of these ids are order bills of the version. */
export async function countOrderBills(db: Db, versionId: string, ids: readonly string[]): Promise<number> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('found')} FROM ${orderBill.by('PRIMARY')}
      WHERE ${orderBill.paymentOrderVersionId} = ${versionId} AND ${orderBill.id} IN (${ids})`,
  );
  return Number(row.found);
}

export interface AcceptanceAudit {
  readonly eventId: string;
  readonly paymentOrderVersionId: string;
  readonly detail: object;
}

/** Records each event id once. `from_status` and `to_status` are descriptions, not states of a row. */
export async function recordAcceptance(db: Db, audit: AcceptanceAudit): Promise<void> {
  const insert = insertInto(AsyncOperationLog, {
    eventId: audit.eventId,
    operation: 'COMPENSATE',
    targetType: 'PAYMENT_ORDER_VERSION',
    targetId: audit.paymentOrderVersionId,
    fromStatus: 'RELEASE_REQUIRED',
    toStatus: 'LOCK_RELEASE_PENDING',
    detail: JSON.stringify(audit.detail),
  });
  await db.change(sql`${insert} ON DUPLICATE KEY UPDATE ${log.eventId} = ${log.eventId}`);
}
