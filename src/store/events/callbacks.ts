/** Statements on the addresses to which events are sent. */
import type { DeliveryState } from '../../domain/events/delivery.ts';
import type { Db } from '../db.ts';
import { Callback, CallbackDelivery } from '../entities/event.ts';
import { PartnerTable } from '../entities/partner.ts';
import type { IdPageRequest } from '../lists/id-page.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  is,
  outerAlias,
  type Picked,
  pick,
  type RowOf,
  sql,
  where,
} from '../statement.ts';

const callback = alias(Callback);
const c = alias(Callback, 'c');
const d = alias(CallbackDelivery, 'd');
const p = outerAlias(PartnerTable, 'p');

const countOf = (state: DeliveryState) =>
  sql`(SELECT COUNT(*) FROM ${d.by('idx_delivery_due')}
        WHERE ${d.callbackId} = ${c.id} AND ${is(d.state, state)})`;

const CALLBACKS = sql`SELECT ${pick(c, 'id', 'feedId', 'origin', 'createdBy', 'createTime')},
    ${p.name.as('partnerName')}, ${countOf('PENDING')} ${AS.numeric('pending')},
    ${countOf('FAILED')} ${AS.numeric('failed')}
  FROM ${c} LEFT JOIN ${p} ON ${p.partnerOrgId} = ${c.feedId}`;

/** A callback as people see it, without its address and secret. */
export type ShownCallback = RowOf<typeof CALLBACKS>;
export type StoredCallback = Picked<typeof callback, 'id' | 'feedId' | 'origin' | 'target'>;

export function getShownCallback(db: Db, id: string): Promise<ShownCallback> {
  return db.one(sql`${CALLBACKS} WHERE ${c.id} = ${id}`);
}

/** Newest first. */
export function listCallbacks(db: Db, { beforeId, limit }: IdPageRequest): Promise<ShownCallback[]> {
  const onPage = beforeId === null ? null : sql`${c.id} < ${beforeId}`;
  return db.many(sql`${CALLBACKS} ${where([onPage])} ORDER BY ${c.id} DESC LIMIT ${limit}`);
}

const storedCallback = (id: string) =>
  sql`SELECT ${pick(callback, 'id', 'feedId', 'origin', 'target')} FROM ${callback} WHERE ${callback.id} = ${id}`;

export function findCallback(db: Db, id: string): Promise<StoredCallback | null> {
  return db.maybeOne(storedCallback(id));
}

export function lockCallback(tx: Db, id: string): Promise<StoredCallback | null> {
  return tx.maybeOne(sql`${storedCallback(id)} FOR UPDATE`);
}

export function insertCallback(
  db: Db,
  row: Picked<typeof callback, 'feedId' | 'origin' | 'target' | 'createdBy'>,
): Promise<string> {
  return db.insert(insertInto(Callback, row));
}

export async function setCallbackTarget(
  tx: Db,
  id: string,
  values: Picked<typeof callback, 'origin' | 'target'>,
): Promise<void> {
  await tx.changeExactly(
    1,
    'changing a callback',
    sql`UPDATE ${callback} SET ${assign(callback, values)} WHERE ${callback.id} = ${id}`,
  );
}

/** Its deliveries are no longer sent or listed. They are removed with their events. */
export async function deleteCallback(tx: Db, id: string): Promise<void> {
  await tx.changeExactly(1, 'deleting a callback', sql`DELETE FROM ${callback} WHERE ${callback.id} = ${id}`);
}
