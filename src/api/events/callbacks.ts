/** Callbacks: the addresses to which events are sent, and their deliveries (EVT-4 to EVT-7). */
import { z } from 'zod';
import {
  changeCallbackUrl,
  createCallback,
  noSuchCallback,
  noSuchDelivery,
  removeCallback,
  replayDelivery,
  replayUndelivered,
  testCallback,
} from '../../actions/events/change-callbacks.ts';
import type { CallbackSettings } from '../../actions/events/post-callback.ts';
import { CALLBACK_URL_LENGTH_MAX, DELIVERY_STATES } from '../../domain/events/delivery.ts';
import { COMPANY_FEED, EVENT_TYPES } from '../../domain/events/event.ts';
import { DELIVERY_STATE_WORDS, EVENT_TYPE_WORDS } from '../../domain/events/event-words.ts';
import { listCallbacks, type ShownCallback } from '../../store/events/callbacks.ts';
import { type DeliveryRow, listDeliveries } from '../../store/events/deliveries.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import * as fields from '../body-fields.ts';
import { count, id, instant, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { pageOf, readIdCursor } from '../list-parameters.ts';
import { authorOf, reasonBody, reasonForAudit } from '../reason-body.ts';
import { type Context, command, list } from '../route.ts';
import { message } from '../schema-texts.ts';

const HOST_LENGTH_MAX = 253;

const origin = text.meta({
  description: 'Scheme, host and port. The rest of the address may contain a key, and is never shown.',
  examples: ['https://erp.example.com'],
});
const answer = text.meta({
  description: '`HTTP` and the status, or why there was no response, such as TIMEOUT.',
});

const callbackFields = {
  id,
  partnerOrgId: id
    .nullable()
    .meta({ description: 'Null: the callback receives the company’s events instead of a partner’s.' }),
  partnerName: text.nullable(),
  origin,
  pending: count.meta({ description: 'Deliveries that wait for an attempt.' }),
  failed: count.meta({ description: 'Deliveries that failed and are no longer retried.' }),
  createdBy: text,
  createTime: instant,
};
const callback = namedSchema('Callback', z.strictObject(callbackFields));

const delivery = namedSchema(
  'CallbackDelivery',
  z.strictObject({
    id,
    callbackId: id,
    origin,
    eventId: id,
    eventType: z.enum(EVENT_TYPES),
    eventTime: instant,
    state: z.enum(DELIVERY_STATES),
    attempts: count,
    lastAttemptTime: instant.nullable(),
    lastAnswer: answer.nullable(),
    nextTime: instant.nullable().meta({ description: 'When the next attempt is due.' }),
  }),
);

const url = z
  .string()
  .trim()
  .max(CALLBACK_URL_LENGTH_MAX)
  .refine(
    isHttpUrl,
    message({
      en: 'must be an address that begins with https:// or http://, without a user name or "#"',
      zh: '必须是以 https:// 或 http:// 开头的地址，且不含用户名或“#”',
    }),
  );

const ORIGIN = column('origin', 'Receiver', '接收方');

const listAll = list('GET /callbacks', {
  id: 'listCallbacks',
  summary: 'List the callbacks, newest first',
  publicIn: 'other',
  pageName: 'Callbacks',
  item: callback,
  file: {
    name: { en: 'callbacks', zh: '回调' },
    columns: [
      'partnerName',
      ORIGIN,
      column('pending', 'Waiting', '待送达'),
      column('failed', 'Abandoned', '已放弃'),
      column('createdBy', 'Created by', '创建人'),
      'createTime',
    ],
  },
  async read({ store }, _given, { cursor, limit }) {
    const rows = await listCallbacks(store, { beforeId: readIdCursor(cursor), limit: limit + 1 });
    return pageOf(rows, limit, (last) => last.id, callbackView);
  },
});

const create = command('POST /callbacks', {
  id: 'createCallback',
  summary: 'Send the events of a partner, or the company’s, to an address',
  role: 'admin',
  publicIn: 'other',
  status: 201,
  body: z.strictObject({
    partnerOrgId: fields.id.nullable().meta({ description: 'Null: the company’s events.' }),
    url,
    reason: reasonForAudit.optional(),
  }),
  answer: namedSchema(
    'NewCallback',
    z.strictObject({ ...callbackFields, secret: text.meta({ description: 'It is shown only once.' }) }),
  ),
  async run(context, { reason, ...wanted }, call) {
    const { created, secret } = await createCallback(
      context.store,
      settingsOf(context),
      wanted,
      authorOf(call, reason),
    );
    return { ...callbackView(created), secret };
  },
});

const change = command('PUT /callbacks/{id}', {
  id: 'changeCallback',
  summary: 'Change the address of a callback; its secret and its deliveries stay',
  role: 'admin',
  publicIn: 'other',
  ids: { id: noSuchCallback },
  body: z.strictObject({ url, reason: reasonForAudit.optional() }),
  answer: callback,
  async run(context, { url, reason }, call) {
    const wanted = { id: call.path.id, url };
    return callbackView(
      await changeCallbackUrl(context.store, settingsOf(context), wanted, authorOf(call, reason)),
    );
  },
});

const remove = command('DELETE /callbacks/{id}', {
  id: 'deleteCallback',
  summary: 'Delete a callback; its waiting deliveries are not sent',
  role: 'admin',
  publicIn: 'other',
  ids: { id: noSuchCallback },
  body: reasonBody,
  answer: callback,
  run: async ({ store }, { reason }, call) =>
    callbackView(await removeCallback(store, call.path.id, authorOf(call, reason))),
});

const test = command('POST /callbacks/{id}/test', {
  id: 'testCallback',
  summary: 'Send a test event to a callback, and wait for the response',
  role: 'admin',
  publicIn: 'other',
  ids: { id: noSuchCallback },
  answer: namedSchema('CallbackTest', z.strictObject({ isDelivered: z.boolean(), answer })),
  run: (context, _body, { path }) => testCallback(context.store, settingsOf(context), path.id),
});

const replayAll = command('POST /callbacks/{id}/replay', {
  id: 'replayCallback',
  summary: 'Send all pending and failed deliveries of a callback now',
  role: 'admin',
  publicIn: 'other',
  ids: { id: noSuchCallback },
  body: reasonBody,
  answer: namedSchema('CallbackReplay', z.strictObject({ deliveries: count })),
  run: async ({ store }, { reason }, call) => ({
    deliveries: await replayUndelivered(store, call.path.id, authorOf(call, reason)),
  }),
});

const listAllDeliveries = list('GET /callback-deliveries', {
  id: 'listCallbackDeliveries',
  summary: 'List the deliveries of events to callbacks, newest first',
  publicIn: 'other',
  filters: {
    callbackId: filter.id('Only deliveries to this callback.'),
    state: filter.oneOf(DELIVERY_STATES, 'Only deliveries in this state.'),
  },
  pageName: 'CallbackDeliveries',
  item: delivery,
  file: {
    name: { en: 'callback-deliveries', zh: '回调发送记录' },
    columns: [
      ORIGIN,
      column('eventId', 'Event', '事件编号'),
      column('eventType', 'Type', '类型'),
      column('eventTime', 'Time', '时间'),
      column('state', 'State', '状态'),
      column('attempts', 'Attempts', '尝试次数'),
      column('lastAttemptTime', 'Last attempt', '最近尝试'),
      column('lastAnswer', 'Last response', '最近应答'),
    ],
    words: { eventType: EVENT_TYPE_WORDS, state: DELIVERY_STATE_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const rows = await listDeliveries(store, given, { beforeId: readIdCursor(cursor), limit: limit + 1 });
    return pageOf(rows, limit, (last) => last.id, deliveryView);
  },
});

const replayOne = command('POST /callback-deliveries/{id}/replay', {
  id: 'replayCallbackDelivery',
  summary: 'Send an event to its callback again',
  role: 'admin',
  publicIn: 'other',
  ids: { id: noSuchDelivery },
  body: reasonBody,
  answer: delivery,
  run: async ({ store }, { reason }, call) =>
    deliveryView(await replayDelivery(store, call.path.id, authorOf(call, reason))),
});

export const CALLBACK_ROUTES = [
  listAll,
  create,
  change,
  remove,
  test,
  replayAll,
  listAllDeliveries,
  replayOne,
] as const;

function isHttpUrl(typed: string): boolean {
  const address = URL.parse(typed);
  if (address === null || !/^https?:$/.test(address.protocol)) return false;
  return (
    address.username + address.password + address.hash === '' && address.hostname.length <= HOST_LENGTH_MAX
  );
}

function settingsOf({ store, callbackNetworks = [] }: Context): CallbackSettings {
  return { secretKeys: store.secretKeys, networks: callbackNetworks };
}

function callbackView({ feedId, pending, failed, createTime, ...row }: ShownCallback) {
  return {
    ...row,
    partnerOrgId: feedId === COMPANY_FEED ? null : feedId,
    pending: Number(pending),
    failed: Number(failed),
    createTime: isoInstant(createTime),
  };
}

function deliveryView(row: DeliveryRow) {
  return {
    ...row,
    eventTime: isoInstant(row.eventTime),
    lastAttemptTime: instantOrNull(row.lastAttemptTime),
    nextTime: row.state === 'PENDING' ? isoInstant(row.nextTime) : null,
  };
}
