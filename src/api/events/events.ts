/** The feed of events for the company's systems (EVT-2). */
import { z } from 'zod';
import { readFeed } from '../../actions/events/read-feed.ts';
import { COMPANY_FEED, companyEventSchema, partnerEventSchema } from '../../domain/events/event.ts';
import { EVENT_TYPE_WORDS } from '../../domain/events/event-words.ts';
import { namedSchema } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list } from '../route.ts';

export const listEvents = list('GET /events', {
  id: 'listEvents',
  summary: 'List events, oldest first; the cursor is the id of the last event that you have',
  duties: ['platform', 'approval', 'treasury'],
  filters: { partnerOrgId: filter.id('The events that this partner gets, instead of the company’s.') },
  pageName: 'FeedEvents',
  item: namedSchema(
    'FeedEvent',
    z.discriminatedUnion('type', [...companyEventSchema.options, ...partnerEventSchema.options]),
  ),
  file: {
    name: { en: 'events', zh: '事件' },
    columns: [
      column('id', 'Event', '事件编号'),
      column('type', 'Type', '类型'),
      column('timestamp', 'Time', '时间'),
    ],
    words: { type: EVENT_TYPE_WORDS },
  },
  read: ({ store }, { partnerOrgId }, { cursor, limit }) =>
    readFeed(store, partnerOrgId ?? COMPANY_FEED, readIdCursor(cursor), limit),
});
