/** Statements on the deliveries of events to callbacks (EVT-5). */
import { type DeliveryState, RETRY_DELAY_MAX_MS } from '../../domain/events/delivery.ts';
import { NOT_ABOUT_PAYMENTS } from '../../domain/events/event.ts';
import type { Db } from '../db.ts';
import { Callback, CallbackDelivery, PublishedEvent } from '../entities/event.ts';
import { findPaymentHold } from '../installation/payment-holds.ts';
import type { IdPageRequest } from '../lists/id-page.ts';
import {
  AS,
  alias,
  assign,
  columnNames,
  is,
  pick,
  type RowOf,
  type Statement,
  sql,
  tableName,
  where,
} from '../statement.ts';

const delivery = alias(CallbackDelivery);
const c = alias(Callback, 'c');
const d = alias(CallbackDelivery, 'd');
const e = alias(PublishedEvent, 'e');

/** Creates a delivery for each callback of the feeds of the events from this id on. */
export async function insertDeliveries(tx: Db, firstEventId: string): Promise<void> {
  await tx.change(
    sql`INSERT INTO ${tableName(CallbackDelivery)} (${columnNames(CallbackDelivery, 'callbackId', 'publishedEventId')})
        SELECT ${c.id}, ${e.id} FROM ${e.by('PRIMARY')} STRAIGHT_JOIN ${c} ON ${c.feedId} = ${e.feedId}
         WHERE ${e.id} >= ${firstEventId} ORDER BY ${e.id}`,
  );
}

const after = (delayMs: number) => sql`NOW(3) + INTERVAL ${delayMs * 1_000} MICROSECOND`;

/** A time beyond the longest delay was written while the clock was ahead, so it counts as due. */
const IS_DUE = sql`${is(d.state, 'PENDING')}
  AND (${d.nextTime} <= NOW(3) OR ${d.nextTime} > ${after(2 * RETRY_DELAY_MAX_MS)})`;

/** The condition that no hold of payments keeps the delivery back (HLD-1). */
async function isNotOnHold(db: Db): Promise<Statement> {
  if ((await findPaymentHold(db)) === null) return sql`TRUE`;
  return sql`(SELECT ${e.type} FROM ${e} WHERE ${e.id} = ${d.publishedEventId}) IN (${NOT_ABOUT_PAYMENTS})`;
}

const DUE_CALLBACKS = sql`SELECT ${pick(c, 'id')} FROM ${c}
  WHERE (SELECT 1 FROM ${d.by('idx_delivery_due')}
          WHERE ${d.callbackId} = ${c.id} AND ${IS_DUE} LIMIT 1) IS NOT NULL`;
export const HAS_DUE_DELIVERIES = sql`EXISTS (${DUE_CALLBACKS})`;

export async function listCallbacksWithDueDeliveries(db: Db): Promise<string[]> {
  const rows = await db.many(DUE_CALLBACKS);
  return rows.map(({ id }) => id);
}

/** Has a row for each callback. */
export async function countWaitingDeliveries(db: Db) {
  return db.many(
    sql`SELECT ${pick(c, 'id')}, COUNT(${d.id}) ${AS.numeric('waiting')},
               COALESCE(TIMESTAMPDIFF(SECOND, MIN(${d.startTime}), NOW(3)), 0) ${AS.numeric('oldestS')}
          FROM ${c} LEFT JOIN ${d.by('idx_delivery_due')}
            ON ${d.callbackId} = ${c.id} AND ${is(d.state, 'PENDING')}
           AND ${await isNotOnHold(db)}
         GROUP BY ${c.id}`,
  );
}

export interface Attempt {
  readonly deliveryId: string;
  readonly eventId: string;
  /** Counts from 1. */
  readonly number: number;
  /** The time since the delivery was created or replayed. */
  readonly ageMs: number;
}

/** Takes the delivery that has been due for the longest time. After `leaseMs` without a result, it is due again. */
export async function beginAttempt(tx: Db, callbackId: string, leaseMs: number): Promise<Attempt | null> {
  const due = await tx.maybeOne(
    sql`SELECT ${pick(d, 'id', 'publishedEventId', 'attempts')},
               TIMESTAMPDIFF(SECOND, ${d.startTime}, NOW(3)) ${AS.numeric('ageSeconds')}
          FROM ${d.by('idx_delivery_due')} WHERE ${d.callbackId} = ${callbackId} AND ${IS_DUE} AND ${await isNotOnHold(tx)}
         ORDER BY ${d.nextTime}, ${d.id} LIMIT 1`,
  );
  if (due === null) return null;
  const number = due.attempts + 1;
  const changed = await tx.change(
    sql`UPDATE ${d.by('PRIMARY')}
           SET ${d.attempts} = ${number}, ${d.lastAttemptTime} = NOW(3), ${d.nextTime} = ${after(leaseMs)}
         WHERE ${d.id} = ${due.id} AND ${d.attempts} = ${due.attempts} AND ${is(d.state, 'PENDING')}`,
  );
  if (changed === 0) return null;
  return { deliveryId: due.id, eventId: due.publishedEventId, number, ageMs: Number(due.ageSeconds) * 1_000 };
}

/** @returns false if a later attempt has begun, or the delivery was removed */
export async function endAttemptIfLatest(
  tx: Db,
  { deliveryId, number }: Attempt,
  {
    state,
    answer,
    delayMs,
  }: { readonly state: DeliveryState; readonly answer: string; readonly delayMs: number },
): Promise<boolean> {
  const changed = await tx.change(
    sql`UPDATE ${d} SET ${assign(d, { state, lastAnswer: answer })}, ${d.nextTime} = ${after(delayMs)}
         WHERE ${d.id} = ${deliveryId} AND ${d.attempts} = ${number}`,
  );
  return changed === 1;
}

export async function postponeDeliveries(tx: Db, callbackId: string, pauseMs: number): Promise<void> {
  await tx.change(
    sql`UPDATE ${d.by('idx_delivery_due')} SET ${d.nextTime} = ${after(pauseMs)}
         WHERE ${d.callbackId} = ${callbackId} AND ${is(d.state, 'PENDING')} AND ${d.nextTime} < ${after(pauseMs)}`,
  );
}

const RESTART = sql`${assign(d, { state: 'PENDING' })}, ${d.startTime} = NOW(3), ${d.nextTime} = NOW(3)`;

export async function restartDelivery(tx: Db, id: string): Promise<void> {
  await tx.change(sql`UPDATE ${d} SET ${RESTART} WHERE ${d.id} = ${id}`);
}

/** @returns how many deliveries are due now */
export function restartUndelivered(tx: Db, callbackId: string): Promise<number> {
  return tx.change(
    sql`UPDATE ${d.by('idx_delivery_due')} SET ${RESTART}
         WHERE ${d.callbackId} = ${callbackId} AND ${is(d.state, ['PENDING', 'FAILED'])}`,
  );
}

/** Their time of retries begins anew. */
export async function restartWaitingDeliveries(tx: Db): Promise<void> {
  await tx.change(sql`UPDATE ${d} SET ${RESTART} WHERE ${is(d.state, 'PENDING')}`);
}

export async function removeDeliveriesOfEvents(tx: Db, eventIds: readonly string[]): Promise<void> {
  await tx.change(sql`DELETE FROM ${delivery} WHERE ${delivery.publishedEventId} IN (${eventIds})`);
}

const DELIVERIES = sql`SELECT ${pick(d, 'id', 'callbackId', 'state', 'attempts', 'nextTime')},
    ${pick(d, 'lastAttemptTime', 'lastAnswer')}, ${pick(c, 'origin')}, ${e.id.as('eventId')},
    ${e.type.as('eventType')}, ${e.createTime.as('eventTime')}
  FROM ${d} STRAIGHT_JOIN ${c} ON ${c.id} = ${d.callbackId}
  STRAIGHT_JOIN ${e} ON ${e.id} = ${d.publishedEventId}`;

export type DeliveryRow = RowOf<typeof DELIVERIES>;

export function findDelivery(db: Db, id: string): Promise<DeliveryRow | null> {
  return db.maybeOne(sql`${DELIVERIES} WHERE ${d.id} = ${id}`);
}

/** Newest first. */
export function listDeliveries(
  db: Db,
  { callbackId, state }: { readonly callbackId: string | null; readonly state: DeliveryState | null },
  { beforeId, limit }: IdPageRequest,
): Promise<DeliveryRow[]> {
  const conditions = where([
    callbackId === null ? null : sql`${d.callbackId} = ${callbackId}`,
    state === null ? null : is(d.state, state),
    beforeId === null ? null : sql`${d.id} < ${beforeId}`,
  ]);
  return db.many(sql`${DELIVERIES} ${conditions} ORDER BY ${d.id} DESC LIMIT ${limit}`);
}
