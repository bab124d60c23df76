/**
 * Lists a partner's own pushes, newest first. A partner that never got the answer to a push can find the push by
 * its idempotency key (ING-2).
 */
import { z } from 'zod';
import { ID_PATTERN } from '../domain/ids.ts';
import { shownIdentity } from '../domain/pushes/request-identity.ts';
import { paging, query } from '../http/openapi-parts.ts';
import { AS_RETURNED, malformed, readLimit, readText } from '../http/query.ts';
import { listPushes } from '../store/pushes/pushes.ts';
import { pushLinks } from './push/push-reply.ts';
import { amounts, count, counts, cursor, id, instant, links, pushNo, traceId } from './reply-schemas.ts';
import { show } from './route.ts';

const PAGE_SIZE = 50;
const PAGE_SIZE_MAX = 200;

export const pushListSchema = z.strictObject({
  items: z.array(
    z.strictObject({
      pushId: id,
      pushNo,
      idempotencyKey: z.string(),
      identity: z.string(),
      traceId,
      acceptNo: id.nullable(),
      code: z.string(),
      stationCount: count,
      counts,
      amounts,
      ignoredFieldCount: count,
      acceptedAt: instant,
      expiresAt: instant,
      links,
    }),
  ),
  nextCursor: cursor,
});

export const listOwnPushes = show('GET /pushes', {
  id: 'listPushes',
  tag: 'pushes',
  summary: 'List your pushes, newest first',
  query: [query('idempotencyKey', 'Only pushes with this Idempotency-Key.'), ...paging()],
  answer: { name: 'PushList', description: 'A page of pushes.', schema: pushListSchema },
  async read(store, { partner, request }) {
    const beforePushId = readText(request, 'cursor');
    // The cursor is the id of the last push of the page before.
    if (beforePushId !== null && !ID_PATTERN.test(beforePushId)) throw malformed('cursor', AS_RETURNED);
    const limit = readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX);
    const pushes = await listPushes(store, partner.partnerOrgId, {
      idempotencyKey: readText(request, 'idempotencyKey'),
      beforePushId,
      limit,
    });
    return {
      items: pushes.map((push) => ({
        ...push,
        // `<partner code>_<idempotency key>`
        identity: shownIdentity(partner.orgCode, push.idempotencyKey),
        links: pushLinks(push.pushId),
      })),
      nextCursor: pushes.length === limit ? pushes.at(-1)!.pushId : null,
    };
  },
});
