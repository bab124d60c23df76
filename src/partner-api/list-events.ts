/** Lists a partner's own events from a cursor, oldest first (EVT-2). */
import { z } from 'zod';
import { readFeed } from '../actions/events/read-feed.ts';
import { partnerEventSchema } from '../domain/events/event.ts';
import { paging } from '../http/openapi-parts.ts';
import { readId, readLimit } from '../http/query.ts';
import { cursor } from './reply-schemas.ts';
import { show } from './route.ts';

const PAGE_SIZE = 50;
const PAGE_SIZE_MAX = 200;

export const eventListSchema = z.strictObject({ items: z.array(partnerEventSchema), nextCursor: cursor });

export const listOwnEvents = show('GET /events', {
  id: 'listEvents',
  tag: 'results',
  summary: 'List your events, oldest first; the cursor is the id of the last event that you have',
  query: paging(),
  answer: { name: 'EventList', description: 'A page of events.', schema: eventListSchema },
  problems: { 410: 'Events after this cursor were deleted after the retention time.' },
  async read(store, { partner, request }) {
    const limit = readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX);
    const page = await readFeed(store, partner.partnerOrgId, readId(request, 'cursor'), limit);
    // The compiler does not know that a partner's feed has none of the company's events (EVT-1).
    return { ...page, items: page.items as readonly z.output<typeof partnerEventSchema>[] };
  },
});
