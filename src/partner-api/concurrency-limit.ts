/**
 * Limits how many requests a partner may have open in this process, because each needs disk space and memory (ING-7).
 */
import type { Request, RequestHandler } from 'express';
import { RefusedError } from '../errors/errors.ts';

const RETRY_AFTER_S = 2;

/** @param keyOf requests with the same key are counted together */
export function limitConcurrency(atOnceMax: number, keyOf: (request: Request) => string): RequestHandler {
  const openByKey = new Map<string, number>();
  return (request, response, next) => {
    // If the connection is already closed, no `close` event would come, and the request would be counted for ever.
    if (request.socket.destroyed) return;
    const key = keyOf(request);
    const count = (openByKey.get(key) ?? 0) + 1;
    if (count > atOnceMax) {
      throw new RefusedError(
        'too-many',
        'TOO_MANY_AT_ONCE',
        {
          en: `At most ${atOnceMax} pushes are accepted at the same time. Wait until one is answered, then send the request again.`,
          zh: `最多同时接收 ${atOnceMax} 个报送。请等其中一个返回后重新发送。`,
        },
        {},
        { headers: { 'Retry-After': String(RETRY_AFTER_S) } },
      );
    }
    openByKey.set(key, count);
    response.once('close', () => {
      const left = openByKey.get(key)! - 1;
      if (left > 0) openByKey.set(key, left);
      else openByKey.delete(key);
    });
    next();
  };
}
