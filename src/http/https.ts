/** Detects HTTPS, on which secure cookies and some security headers depend. */
import type { Request } from 'express';

/**
 * Whether the browser uses HTTPS, directly or up to a proxy in front of this process. `X-Forwarded-Proto` is accepted
 * from any sender, because a false value only changes the headers of the sender's own answer.
 */
export function isHttps(request: Request): boolean {
  // Behind several proxies the header is a list, whose first entry is the browser's protocol.
  const forwarded = String(request.headers['x-forwarded-proto'] ?? '')
    .split(',', 1)[0]!
    .trim();
  return request.secure || forwarded.toLowerCase() === 'https';
}
