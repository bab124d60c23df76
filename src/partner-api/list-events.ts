/** GET /api/v1/events: lists a partner's own events from a cursor, oldest first (EVT-2). */
import type { RequestHandler } from 'express';
import { readFeed } from '../actions/events/read-feed.ts';
import { readId, readLimit, refuseOtherParameters } from '../http/query.ts';
import type { Db } from '../store/db.ts';
import { partnerOf } from './authenticate.ts';

const PAGE_SIZE = 50;
const PAGE_SIZE_MAX = 200;

export function listOwnEvents(db: Db): RequestHandler {
  return async (request, response) => {
    refuseOtherParameters(request, ['cursor', 'limit']);
    const limit = readLimit(request, PAGE_SIZE, PAGE_SIZE_MAX);
    response.json(await readFeed(db, partnerOf(request).partnerOrgId, readId(request, 'cursor'), limit));
  };
}
