/** The partner API. Every route needs the partner's key and shows only the partner's own data (ING-1). */
import { Router } from 'express';
import { refuseOtherMethods } from '../http/answer-errors.ts';
import { parseAddress } from '../http/route-parts.ts';
import { authenticatePartner } from './authenticate.ts';
import type { IngestDependencies } from './push/post-push.ts';
import { PARTNER_API_ROUTES } from './routes.ts';
import { type SigningSettings, verifySignature } from './verify-signature.ts';

export interface PartnerApiDependencies extends IngestDependencies {
  readonly signing: SigningSettings;
}

export function partnerRouter(dependencies: PartnerApiDependencies): Router {
  const router = Router({ caseSensitive: true });
  const routes = PARTNER_API_ROUTES.map((route) => ({ ...route, ...parseAddress(route.address) }));
  router.use(authenticatePartner(dependencies.store));
  // The limits come before the signature check, which accepts each signature only once. So a push that a limit
  // has refused can be sent again unchanged. Pushes within the limits go on to their handler below.
  for (const { method, routerPath, limit } of routes)
    if (limit !== undefined) router[method](routerPath, limit(dependencies));
  router.use(verifySignature(dependencies.store, dependencies.signing));
  for (const [routerPath, ofPath] of Map.groupBy(routes, (route) => route.routerPath)) {
    const handlers = router.route(routerPath);
    for (const { method, serve } of ofPath) handlers[method](serve(dependencies));
    handlers.all(refuseOtherMethods(ofPath.map(({ method }) => method.toUpperCase()).sort()));
  }
  return router;
}
