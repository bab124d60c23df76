/** A sale, a death or a closed card: preview it, file it, and decide on it (HAP rules). */

import { z } from 'zod';
import type { Outcome } from '../../actions/household-events/carry-out.ts';
import {
  approveEvent,
  previewEvent,
  previewReport,
  rejectEvent,
  revealCard,
} from '../../actions/household-events/decide-event.ts';
import { fileEvent } from '../../actions/household-events/file-event.ts';
import { noSuchEvent } from '../../actions/household-events/refusals.ts';
import { PERSON_ROLES, shownOf } from '../../domain/household-events/event-money.ts';
import {
  HOUSEHOLD_EVENT_STATUS_WORDS,
  HOUSEHOLD_EVENT_STATUSES,
  PAID_TO_SELLER_CHOICES,
  UNPROPOSED_CHOICES,
} from '../../domain/household-events/household-event.ts';
import { maskPersonalNumbers } from '../../domain/masked.ts';
import { warningsOf } from '../../domain/payees/bank-account.ts';
import { HOUSEHOLD_NAME_LENGTH_MAX } from '../../domain/stations/station.ts';
import type { Db } from '../../store/db.ts';
import {
  listEvents,
  listEventsOfStation,
  type StoredEvent,
} from '../../store/household-events/household-events.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { findLastHousehold } from '../../store/payees/account-lists.ts';
import { loadStations } from '../../store/stations/station-lists.ts';
import * as fields from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import { id, instant, money, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { pageOf, readIdCursor } from '../list-parameters.ts';
import { accountWarning } from '../payees/account-view.ts';
import { acceptedWarnings, accountFields } from '../payees/bank-accounts.ts';
import { authorOf } from '../reason-body.ts';
import { type Answer, command, list, show } from '../route.ts';
import { historyChange, historyChangeOf } from '../stations/history.ts';
import { notFound } from '../stations/stations.ts';

const name = fields.visibleText(HOUSEHOLD_NAME_LENGTH_MAX);
/** A decision about money keeps it too, in a short column. */
const shortReason = fields.reason.overwrite(maskPersonalNumbers);
const ownerId = id.nullable().default(null).meta({ description: 'Default: the present owner.' });

const alsoAt = z.array(id).max(100).optional().meta({
  description: 'The stations from the preview’s `otherRoofs` that also pass to the heir or get the new card.',
});

const happening = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('SOLD'),
    newOwner: name.meta({ description: 'The buyer.' }),
    fromMonth: fields.billMonth.meta({ description: 'The buyer’s first month.' }),
    formerName: name
      .nullable()
      .default(null)
      .meta({ description: 'The seller, if lists show another name.' }),
    paidToSeller: z.enum(PAID_TO_SELLER_CHOICES).default('LATER').meta({
      description: 'How to settle rent that belongs to the buyer but was paid to the seller.',
    }),
    unproposed: z.enum(UNPROPOSED_CHOICES).default('LATER').meta({
      description:
        'PAY makes a supplementary payment of the seller’s rent that the partner has not proposed, and splits a proposal that includes the seller’s rent.',
    }),
  }),
  z.strictObject({
    kind: z.literal('DIED'),
    ownerId,
    newOwner: name.meta({ description: 'The heir.' }),
    alsoAt,
  }),
  z.strictObject({ kind: z.literal('CARD_CLOSED'), ownerId, alsoAt }),
]);

const nameCorrection = z.strictObject({ kind: z.literal('NAME_CORRECTED'), ownerId, newOwner: name }).meta({
  description:
    'Set by an uploaded household ledger that corrects a name and also has a different card or ID number.',
});

const event = namedSchema(
  'HouseholdEvent',
  z.strictObject({
    id,
    platformStationId: id,
    happening: z.discriminatedUnion('kind', [...happening.options, nameCorrection]),
    ownerName: text
      .nullable()
      .meta({ description: 'The owner’s name at the time when the event was reported.' }),
    card: z
      .strictObject({ holder: text, lastFour: text, bankName: text, bankCode: text.nullable() })
      .extend({ province: text.nullish(), city: text.nullish() })
      .nullable(),
    liftsStop: z.boolean().meta({
      description:
        'Whether the approval lifts the payment stop that already existed when the event was reported.',
    }),
    reason: text,
    status: z.enum(HOUSEHOLD_EVENT_STATUSES),
    requestedBy: text,
    uploadedBy: text
      .nullable()
      .meta({ description: 'Who uploaded the household ledger, if the request comes from a ledger.' }),
    createTime: instant,
    decidedBy: text.nullable(),
    decidedTime: instant.nullable(),
    decisionReason: text.nullable(),
  }),
);

function viewOf({ sealedNumber: _, ownerId: _owner, stopTime, ...own }: StoredEvent): Answer<typeof event> {
  const times = { createTime: isoInstant(own.createTime), decidedTime: instantOrNull(own.decidedTime) };
  return { ...own, ...times, liftsStop: stopTime !== null };
}

const preview = namedSchema(
  'HouseholdEventPreview',
  z.strictObject({
    otherRoofs: z.array(z.strictObject({ platformStationId: id, name: text })).meta({
      description:
        'The other stations that use this card. Reporting the event puts the card on hold there too.',
    }),
    change: historyChange.nullable().meta({ description: 'Null if the owner does not change.' }),
    money: z
      .strictObject({
        owners: z.array(
          z.strictObject({
            role: z.enum(PERSON_ROLES),
            householdName: text.nullable(),
            unpaid: money.meta({ description: 'Rent that will go to this person, also if it is not due.' }),
            inOrder: money.meta({ description: 'The part of `unpaid` that is in an order or at the bank.' }),
            advanced: money.meta({ description: 'Advances that have not been deducted yet.' }),
            paidTooMuch: money,
          }),
        ),
        paidToSeller: money.meta({
          description: 'Rent that belongs to the buyer but was paid to the seller.',
        }),
        orderedForSeller: money.meta({
          description: 'Rent that belongs to the buyer but is in a payment order for the seller.',
        }),
        toDivide: money.meta({
          description: 'Rent of one owner that is included in held proposals of the other owner.',
        }),
        toPay: money.meta({
          description: 'The seller’s remaining due rent, which the partner has not proposed.',
        }),
      })
      .meta({ description: 'The amounts before the request’s decisions are applied.' }),
    shown: text.meta({
      description: 'Identifies the amounts that the decisions affect. Send it with the approval.',
    }),
    warnings: z
      .array(accountWarning)
      .meta({ description: 'Warnings about the new card. The approval must accept them.' }),
  }),
);

async function previewOf(
  db: Db,
  { plan, payee, money, elsewhere }: Outcome,
): Promise<Answer<typeof preview>> {
  const others =
    elsewhere.length === 0
      ? []
      : await loadStations(db, [...new Set(elsewhere.map(({ subjectId }) => subjectId))]);
  return {
    otherRoofs: others.map((one) => ({
      platformStationId: one.id,
      name: [one.stationNo, one.householdName].filter(Boolean).join(' '),
    })),
    money: money.figures,
    shown: shownOf(money),
    change: plan && historyChangeOf(plan),
    warnings: payee?.status === 'WAITING' ? warningsOf(payee.warnings) : [],
  };
}

const listAll = list('GET /household-events', {
  id: 'listHouseholdEvents',
  summary: 'List the reported sales, deaths and closed cards of all stations, newest first',
  duties: ['platform', 'approval'],
  filters: {
    status: filter.oneOf(HOUSEHOLD_EVENT_STATUSES, 'Only requests with this status.'),
    stationSelection: filter.stationSelection,
  },
  item: event,
  pageName: 'HouseholdEventPage',
  file: {
    name: { en: 'household-events', zh: '农户变更' },
    columns: [
      'platformStationId',
      column('ownerName', 'Owner', '户主'),
      'reason',
      'status',
      column('requestedBy', 'Requested by', '申请人'),
      'createTime',
    ],
    words: { status: HOUSEHOLD_EVENT_STATUS_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const events = await listEvents(store, given, { beforeId: readIdCursor(cursor), limit: limit + 1 });
    return pageOf(events, limit, (last) => last.id, viewOf);
  },
});

const showEvents = show('GET /own-stations/{id}/household-events', {
  id: 'showHouseholdEvents',
  summary: 'Show the reported sales, deaths and closed cards of one of our stations, newest first',
  duties: ['platform', 'approval'],
  ids: { id: notFound },
  answer: namedSchema('HouseholdEvents', z.strictObject({ events: z.array(event) })),
  async read({ store }, { path }) {
    if ((await findLastHousehold(store, path.id)) === null) throw notFound(path.id);
    return { events: (await listEventsOfStation(store, path.id)).map(viewOf) };
  },
});

const ON_STATION = { role: 'clerk', ids: { id: notFound } } as const;
const ON_EVENT = { role: 'clerk', ids: { id: noSuchEvent } } as const;

const previewNew = command('POST /own-stations/{id}/household-event-previews', {
  ...ON_STATION,
  id: 'previewHousehold',
  summary: 'Show the months and the money that a sale, a death or a closed card concerns',
  duties: ['platform'],
  body: z.strictObject({ happening }),
  answer: preview,
  async run({ store }, { happening }, { path, operator }) {
    const report = { platformStationId: String(BigInt(path.id)), happening, card: null };
    return previewOf(store, await previewReport(store, report, operator.name));
  },
});

const file = command('POST /own-stations/{id}/household-events', {
  ...ON_STATION,
  id: 'fileHouseholdEvent',
  summary:
    'Report a sale, a death or a closed card, and stop payments at once; a repeated request returns 200',
  duties: ['platform'],
  status: 201,
  body: z.strictObject({
    happening,
    card: z.strictObject(accountFields).nullable().default(null).meta({ description: 'The new card.' }),
    reason: shortReason,
  }),
  answer: event,
  async run({ store }, { reason, ...written }, { path, operator, response }) {
    const report = { ...written, platformStationId: String(BigInt(path.id)) };
    const { isNew, event } = await fileEvent(store, report, { actor: operator.name, reason });
    if (!isNew) response.status(200);
    return viewOf(event);
  },
});

const previewWaiting = command('POST /household-events/{id}/previews', {
  ...ON_EVENT,
  id: 'previewHouseholdEvent',
  summary: 'Show what the approval of a waiting request would do now',
  duties: ['approval'],
  body: z.strictObject({}),
  answer: preview,
  run: async ({ store }, _body, { path, operator }) =>
    previewOf(store, await previewEvent(store, path.id, operator.name)),
});

const approve = command('POST /household-events/{id}/approve', {
  ...ON_EVENT,
  id: 'approveHouseholdEvent',
  summary: 'Approve and carry out a request that another person has filed; not with the admin token',
  duties: ['approval'],
  body: z.strictObject({
    reason: shortReason.optional(),
    acceptedWarnings,
    shown: confirms(
      ['MONEY_CHANGED_SINCE_SHOWN'],
      z.string().max(200).optional(),
      'The value of `shown` in the preview, if the request includes a decision about money.',
    ),
  }),
  answer: event,
  run: async ({ store }, { reason, ...seen }, call) =>
    viewOf(await approveEvent(store, call.path.id, { ...authorOf(call, reason), ...seen })),
});

const reject = command('POST /household-events/{id}/reject', {
  ...ON_EVENT,
  id: 'rejectHouseholdEvent',
  summary: 'Reject or withdraw a pending request; the payment stop and the hold on the card remain',
  duties: ['approval'],
  body: z.strictObject({ reason: shortReason }),
  answer: event,
  run: async ({ store }, { reason }, call) =>
    viewOf(await rejectEvent(store, call.path.id, authorOf(call, reason))),
});

const reveal = command('POST /household-events/{id}/reveal', {
  ...ON_EVENT,
  id: 'revealNewCard',
  summary: 'Show the full number of a waiting request’s card, or null; the audit log records it',
  duties: ['approval'],
  body: z.strictObject({}),
  answer: namedSchema('NewCardNumber', z.strictObject({ accountNo: z.string().nullable() })),
  async run({ store }, _body, call) {
    call.response.set('cache-control', 'no-store');
    return { accountNo: await revealCard(store, call.path.id, authorOf(call, undefined)) };
  },
});

export const HOUSEHOLD_EVENT_ROUTES = [
  listAll,
  showEvents,
  previewNew,
  file,
  previewWaiting,
  approve,
  reject,
  reveal,
] as const;
