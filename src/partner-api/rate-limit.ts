/**
 * Limits how many pushes one partner may send per minute (ING-10). Each process counts by itself, so the real limit
 * grows with the number of processes.
 */

import type { Request, RequestHandler } from 'express';
import { rateLimit } from 'express-rate-limit';
import { RefusedError } from '../errors/errors.ts';

const WINDOW_MS = 60_000;

/** @param keyOf requests with the same key are counted together */
export function limitRate(perMinute: number, keyOf: (request: Request) => string): RequestHandler {
  return rateLimit({
    windowMs: WINDOW_MS,
    limit: perMinute,
    // Sends `RateLimit` and `RateLimit-Policy` as in the IETF's draft 8, instead of the older `X-RateLimit-*`.
    standardHeaders: 'draft-8',
    legacyHeaders: false,
    keyGenerator: keyOf,
    handler: (_request, _response, next) => {
      const detail = {
        en: `At most ${perMinute} pushes per minute are accepted. Wait for the time in Retry-After, then send the request again.`,
        zh: `每分钟最多接收 ${perMinute} 个报送。请按 Retry-After 等待后重新发送。`,
      };
      next(new RefusedError('too-many', 'RATE_LIMITED', detail));
    },
  });
}
