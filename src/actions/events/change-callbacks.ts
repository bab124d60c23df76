/** Creates, changes, tests and deletes callbacks, and replays their deliveries. The audit gets only origins (EVT-7). */
import { randomBytes, randomUUID } from 'node:crypto';
import { namesForbiddenAddress } from '../../domain/events/address.ts';
import { COMPANY_FEED } from '../../domain/events/event.ts';
import { RefusedError } from '../../errors/errors.ts';
import { type Operation, recordOperation } from '../../store/audit/operation-audit.ts';
import type { Db } from '../../store/db.ts';
import { Partner } from '../../store/entities/partner.ts';
import {
  deleteCallback,
  findCallback,
  getShownCallback,
  insertCallback,
  lockCallback,
  type ShownCallback,
  type StoredCallback,
  setCallbackTarget,
} from '../../store/events/callbacks.ts';
import {
  type DeliveryRow,
  findDelivery,
  restartDelivery,
  restartUndelivered,
} from '../../store/events/deliveries.ts';
import type { Store } from '../../store/store.ts';
import { noSuchPartner } from '../ledger/refusals.ts';
import { openTarget, sealTarget } from './callback-target.ts';
import { type CallbackResult, type CallbackSettings, postCallback } from './post-callback.ts';

const SECRET_BYTES = 32;

type Author = Pick<Operation, 'actor' | 'reason'>;

/**
 * The callback gets the events that are published from now on.
 * @param partnerOrgId null: the company's events
 * @throws RefusedError `NO_SUCH_PARTNER`, `ADDRESS_NOT_ALLOWED`
 */
export async function createCallback(
  store: Store,
  settings: CallbackSettings,
  { partnerOrgId, url }: { readonly partnerOrgId: string | null; readonly url: string },
  author: Author,
): Promise<{ readonly created: ShownCallback; readonly secret: string }> {
  const origin = checkedOrigin(url, settings);
  const feedId = partnerOrgId ?? COMPANY_FEED;
  const secret = `whsec_${randomBytes(SECRET_BYTES).toString('base64')}`;
  const target = sealTarget(settings.secretKeys, feedId, { url, secret });
  return store.transaction('create callback', async (tx) => {
    if (partnerOrgId !== null && (await tx.lock(Partner, partnerOrgId)) === null)
      throw noSuchPartner(partnerOrgId);
    const id = await insertCallback(tx, { feedId, origin, target, createdBy: author.actor });
    const states = { before: null, after: { partnerOrgId, origin } };
    await recordOperation(tx, { ...author, ...states, action: 'CALLBACK_CREATE', target: id });
    return { created: await getShownCallback(tx, id), secret };
  });
}

/** The callback keeps its secret and its deliveries. @throws RefusedError `NO_SUCH_CALLBACK`, `ADDRESS_NOT_ALLOWED` */
export async function changeCallbackUrl(
  store: Store,
  settings: CallbackSettings,
  { id, url }: { readonly id: string; readonly url: string },
  author: Author,
): Promise<ShownCallback> {
  const origin = checkedOrigin(url, settings);
  return store.transaction('change callback', async (tx) => {
    const { feedId, target, origin: before } = await getLocked(tx, id);
    const { secret } = openTarget(settings.secretKeys, feedId, target);
    await setCallbackTarget(tx, id, {
      origin,
      target: sealTarget(settings.secretKeys, feedId, { url, secret }),
    });
    const states = { before: { origin: before }, after: { origin } };
    await recordOperation(tx, { ...author, ...states, action: 'CALLBACK_CHANGE', target: id });
    return getShownCallback(tx, id);
  });
}

/** @returns the callback as it was. @throws RefusedError `NO_SUCH_CALLBACK` */
export function removeCallback(store: Store, id: string, author: Author): Promise<ShownCallback> {
  return store.transaction('delete callback', async (tx) => {
    const { origin } = await getLocked(tx, id);
    const removed = await getShownCallback(tx, id);
    await deleteCallback(tx, id);
    const states = { before: { origin }, after: null };
    await recordOperation(tx, { ...author, ...states, action: 'CALLBACK_DELETE', target: id });
    return removed;
  });
}

/** Sends an event of the type `test`, which is in no feed and is not retried. @throws RefusedError `NO_SUCH_CALLBACK` */
export async function testCallback(db: Db, settings: CallbackSettings, id: string): Promise<CallbackResult> {
  const callback = await findCallback(db, id);
  if (callback === null) throw noSuchCallback(id);
  const event = { id: `test-${randomUUID()}`, type: 'test', timestamp: new Date().toISOString(), data: {} };
  const { isDelivered, answer } = await postCallback(callback, event, settings);
  return { isDelivered, answer };
}

/** Makes all waiting and given-up deliveries due. @returns their number. @throws RefusedError `NO_SUCH_CALLBACK` */
export function replayUndelivered(store: Store, id: string, author: Author): Promise<number> {
  return store.transaction('replay deliveries', async (tx) => {
    await getLocked(tx, id);
    const deliveries = await restartUndelivered(tx, id);
    const states = { before: null, after: { deliveries } };
    await recordOperation(tx, { ...author, ...states, action: 'CALLBACK_REPLAY', target: id });
    return deliveries;
  });
}

/** Sends an event again, also one that was delivered. @throws RefusedError `NO_SUCH_DELIVERY` */
export function replayDelivery(store: Store, id: string, author: Author): Promise<DeliveryRow> {
  return store.transaction('replay delivery', async (tx) => {
    await restartDelivery(tx, id);
    const delivery = await findDelivery(tx, id);
    if (delivery === null) throw noSuchDelivery(id);
    const states = { before: null, after: { deliveries: 1, eventId: delivery.eventId } };
    await recordOperation(tx, {
      ...author,
      ...states,
      action: 'CALLBACK_REPLAY',
      target: delivery.callbackId,
    });
    return delivery;
  });
}

async function getLocked(tx: Db, id: string): Promise<StoredCallback> {
  const callback = await lockCallback(tx, id);
  if (callback === null) throw noSuchCallback(id);
  return callback;
}

/** This check only gives an early answer. Each request is checked again when it connects. */
function checkedOrigin(url: string, { networks }: CallbackSettings): string {
  const address = new URL(url);
  if (!namesForbiddenAddress(address, networks)) return address.origin;
  throw new RefusedError('invalid', 'ADDRESS_NOT_ALLOWED', {
    en: `${address.hostname} is not a public address. An operator can allow private and loopback networks in ROOFTALLY_CALLBACK_NETWORKS.`,
    zh: `${address.hostname} 不是公网地址。运维人员可在 ROOFTALLY_CALLBACK_NETWORKS 中允许内网或本机网段。`,
  });
}

export function noSuchCallback(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_CALLBACK', {
    en: `There is no callback ${id.slice(0, 40)}.`,
    zh: `回调 ${id.slice(0, 40)} 不存在。`,
  });
}

export function noSuchDelivery(id: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_DELIVERY', {
    en: `There is no delivery ${id.slice(0, 40)}.`,
    zh: `发送记录 ${id.slice(0, 40)} 不存在。`,
  });
}
