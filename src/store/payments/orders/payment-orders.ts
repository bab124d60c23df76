/**
 * Reads payment orders and their versions (DEC-10, PAY-2). To change one, lock it: `tx.lock(PaymentOrderVersion, id)`.
 *
 * Each submit of a selection session creates a version. `targetDataVersion` numbers the versions of an order, and
 * `submitAttempt` those of a session. The order's `currentPublishVersion` is the number of its published version, or
 * null.
 */
import { assert } from '../../../errors/errors.ts';
import { findLastOperation } from '../../audit/operation-audit.ts';
import type { Db } from '../../db.ts';
import {
  PaymentOrder,
  PaymentOrderTable,
  PaymentOrderVersion,
  PaymentOrderVersionTable,
} from '../../entities/payment.ts';
import { SelectionSessionTable } from '../../entities/selection.ts';
import { alias, columnNames, is, pick, sql, tableName } from '../../statement.ts';
import type { Transaction } from '../../transaction.ts';
import { watchOrder } from './order-changes.ts';

const orderVersion = alias(PaymentOrderVersionTable, 'v');
const session = alias(SelectionSessionTable, 's');
const ofOrder = alias(PaymentOrderVersionTable, 'of_order');
const ofSession = alias(PaymentOrderVersionTable, 'of_session');

/** An order as it was read, without a lock. */
export type OrderRow = Readonly<
  Pick<
    PaymentOrder,
    | 'id'
    | 'orderNo'
    | 'partnerOrgId'
    | 'createUserId'
    | 'currentPublishVersion'
    | 'orderStatus'
    | 'auditStatus'
  >
>;

const order = alias(PaymentOrderTable, 'o');

export async function findOrder(db: Db, id: string): Promise<OrderRow | null> {
  return db.maybeOne(
    sql`SELECT ${pick(order, 'id', 'orderNo', 'partnerOrgId', 'createUserId')},
               ${pick(order, 'currentPublishVersion', 'orderStatus', 'auditStatus')}
          FROM ${order} WHERE ${order.id} = ${id} AND ${order.deleted} = 0`,
  );
}

function listPublishedSessions(db: Db, orderId: string) {
  return db.many(
    sql`SELECT ${pick(session, 'id', 'creatorUserId')} FROM ${orderVersion}
          JOIN ${session} ON ${session.id} = ${orderVersion.sessionId}
         WHERE ${orderVersion.paymentOrderId} = ${orderId} AND ${is(orderVersion.versionBuildStatus, 'PUBLISHED')}
         ORDER BY ${session.creatorUserId}`,
  );
}

/** The users who submitted the order's published versions. Only the creator of a selection can submit it (PAY-1). */
export async function listSubmitters(db: Db, orderId: string): Promise<string[]> {
  return [...new Set((await listPublishedSessions(db, orderId)).map(({ creatorUserId }) => creatorUserId))];
}

/** The submitters, and also the admin token if it has submitted in their name (USR-15). */
export async function listSubmittingActors(db: Db, orderId: string): Promise<string[]> {
  const actors: string[] = [];
  for (const { id, creatorUserId } of await listPublishedSessions(db, orderId)) {
    const submit = await findLastOperation(db, { action: 'PAYMENT_SESSION_SUBMIT', target: id });
    actors.push(creatorUserId, submit?.actor ?? creatorUserId);
  }
  return actors;
}

/** Null if the order does not exist or is deleted. If the transaction changes the order's state, it writes an event. */
export async function lockOrder(tx: Transaction, id: string): Promise<PaymentOrder | null> {
  const locked = await tx.lock(PaymentOrder, { id, deleted: 0 });
  if (locked !== null) await watchOrder(tx, id);
  return locked;
}

/** Creates an order, which is then locked as by `lockOrder`. */
export async function addOrder(
  tx: Transaction,
  values: Pick<OrderRow, 'orderNo' | 'partnerOrgId' | 'createUserId'>,
): Promise<PaymentOrder> {
  const added = await tx.add(PaymentOrder, values);
  await watchOrder(tx, added.id);
  return added;
}

/** Locks an order that this transaction shares, unless that means waiting. @returns whether it is locked */
export async function lockOrderIfFree(tx: Transaction, id: string): Promise<boolean> {
  return (
    (await tx.maybeOne(sql`SELECT 1 FROM ${order} WHERE ${order.id} = ${id} FOR UPDATE SKIP LOCKED`)) !== null
  );
}

/** The columns that say to which submit a lock belongs (LCK-14). */
export type SubmitIdentity = Readonly<
  Pick<PaymentOrderVersion, 'paymentOrderId' | 'sessionId' | 'submitAttempt' | 'targetDataVersion'>
>;

/** A version as it was read, without a lock. */
export type VersionRow = SubmitIdentity &
  Readonly<Pick<PaymentOrderVersion, 'id' | 'submitToken' | 'versionBuildStatus' | 'failureCode'>>;

const VERSION = sql`SELECT ${pick(orderVersion, 'id', 'paymentOrderId', 'sessionId')},
    ${pick(orderVersion, 'targetDataVersion', 'submitAttempt')},
                           ${pick(orderVersion, 'submitToken', 'versionBuildStatus', 'failureCode')}
                             FROM ${orderVersion}`;

export async function findVersion(db: Db, id: string): Promise<VersionRow | null> {
  return db.maybeOne(sql`${VERSION} WHERE ${orderVersion.id} = ${id}`);
}

/** The version that was published before this one. This one takes over its locks (PAY-5). */
export async function findPublishedBefore(db: Db, version: VersionRow): Promise<VersionRow | null> {
  return db.maybeOne(
    sql`${VERSION} WHERE ${orderVersion.paymentOrderId} = ${version.paymentOrderId}
           AND ${orderVersion.targetDataVersion} < ${version.targetDataVersion}
           AND ${is(orderVersion.versionBuildStatus, 'PUBLISHED')}
         ORDER BY ${orderVersion.targetDataVersion} DESC LIMIT 1`,
  );
}

export async function listVersions(db: Db, orderId: string): Promise<VersionRow[]> {
  return db.many(sql`${VERSION} WHERE ${orderVersion.paymentOrderId} = ${orderId}
    ORDER BY ${orderVersion.targetDataVersion}`);
}

export interface NewVersion {
  readonly paymentOrderId: string;
  readonly sessionId: string;
  readonly submitToken: string;
}

export const NEW_VERSION = columnNames(
  PaymentOrderVersionTable,
  'paymentOrderId',
  'sessionId',
  'targetDataVersion',
  'submitAttempt',
  'submitToken',
  'versionBuildStatus',
);

/** Creates the order's next version, with the session's next attempt (PAY-2). The caller has locked both rows. */
export async function addNextVersion(tx: Transaction, version: NewVersion): Promise<PaymentOrderVersion> {
  const id = await tx.insert(
    sql`INSERT INTO ${tableName(PaymentOrderVersionTable)} (${NEW_VERSION})
     SELECT ${version.paymentOrderId}, ${version.sessionId},
            (SELECT COALESCE(MAX(${ofOrder.targetDataVersion}), 0) + 1
               FROM ${ofOrder} WHERE ${ofOrder.paymentOrderId} = ${version.paymentOrderId}),
            (SELECT COALESCE(MAX(${ofSession.submitAttempt}), 0) + 1
               FROM ${ofSession} WHERE ${ofSession.sessionId} = ${version.sessionId}),
            ${version.submitToken}, 'BUILDING'`,
  );
  const created = await tx.lock(PaymentOrderVersion, id);
  assert(created !== null, `version ${id} was just made`);
  return created;
}
