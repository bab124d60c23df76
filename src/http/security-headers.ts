/**
 * Sets the security headers of every answer: Helmet's defaults, except for two that break pages over plain HTTP.
 *
 * - `upgrade-insecure-requests` makes browsers load scripts and styles over HTTPS.
 * - `Referrer-Policy: no-referrer` makes browsers send `Origin: null` with forms, so that our own forms cannot be told
 *   from those of other sites.
 *
 * Headers that have no effect over plain HTTP are sent over HTTPS only: browsers would warn about them on every page.
 */
import type { RequestHandler } from 'express';
import helmet from 'helmet';
import { isHttps } from './https.ts';

export function securityHeaders(): RequestHandler {
  const always = helmet({
    // Null removes a directive from Helmet's default policy.
    contentSecurityPolicy: { directives: { upgradeInsecureRequests: null } },
    referrerPolicy: { policy: 'same-origin' },
    strictTransportSecurity: false,
    crossOriginOpenerPolicy: false,
    originAgentCluster: false,
  });
  const overHttps = [
    helmet.strictTransportSecurity(),
    helmet.crossOriginOpenerPolicy(),
    helmet.originAgentCluster(),
  ];
  return (request, response, next) => {
    always(request, response, (error) => {
      // Each of these middlewares sets its header synchronously, so its `next` has nothing to do.
      if (error === undefined && isHttps(request))
        for (const setHeader of overHttps) setHeader(request, response, () => {});
      next(error);
    });
  };
}
