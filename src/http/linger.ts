/**
 * Some requests are answered before their whole body has arrived (401, 413, 408 …). If the connection were closed at
 * once, the client could lose the answer. So the rest of the body is read and discarded, but only for a limited time.
 */
import type { RequestHandler } from 'express';

/** How long the client may continue to send after the answer. */
const LINGER_MS = 10_000;

export function discardRestOfBody(lingerMs = LINGER_MS): RequestHandler {
  return (request, response, next) => {
    response.on('finish', () => {
      if (request.complete || request.destroyed) return;
      const timer = setTimeout(() => request.destroy(), lingerMs);
      timer.unref();
      request.on('end', () => clearTimeout(timer));
      request.on('close', () => clearTimeout(timer));
      // The answer is sent, so a broken connection no longer matters.
      request.on('error', () => {});
      // Without a listener for its data, a flowing stream discards it.
      request.resume();
    });
    next();
  };
}
