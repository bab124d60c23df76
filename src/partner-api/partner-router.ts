/** The partner API. Every route needs the partner's key and shows only the partner's own data (ING-1). */
import { type Request, Router } from 'express';
import { refuseOtherMethods } from '../http/answer-errors.ts';
import { authenticatePartner, partnerOf } from './authenticate.ts';
import { limitConcurrency } from './concurrency-limit.ts';
import { getCompleteness } from './get-completeness.ts';
import { getPush } from './get-push.ts';
import { getStatement, listBillsOfStatement } from './get-statement.ts';
import { listOwnBillResults } from './list-bill-results.ts';
import { listBills } from './list-bills.ts';
import { listOwnEvents } from './list-events.ts';
import { listOwnPushes } from './list-pushes.ts';
import { type IngestDependencies, postPush } from './push/post-push.ts';
import { limitRate } from './rate-limit.ts';
import { type SigningSettings, verifySignature } from './verify-signature.ts';

/** How many pushes of one partner this process receives at the same time. */
const PUSHES_AT_ONCE_MAX = 32;

export interface PartnerApiDependencies extends IngestDependencies {
  readonly signing: SigningSettings;
}

export function partnerRouter(dependencies: PartnerApiDependencies): Router {
  const router = Router({ caseSensitive: true });
  const partnerIdOf = (request: Request): string => partnerOf(request).partnerOrgId;
  router.use(authenticatePartner(dependencies.store));
  // The limits come before the signature check, which accepts each signature only once. So a push that a limit
  // has refused can be sent again unchanged. Pushes within the limits go on to their handler below.
  router.post(
    '/pushes',
    limitRate(dependencies.limits.ratePerMinute, partnerIdOf),
    limitConcurrency(PUSHES_AT_ONCE_MAX, partnerIdOf),
  );
  router.use(verifySignature(dependencies.store, dependencies.signing));
  router
    .route('/pushes')
    .get(listOwnPushes(dependencies.store))
    .post(postPush(dependencies))
    .all(refuseOtherMethods(['GET', 'POST']));
  router
    .route('/pushes/:pushId')
    .get(getPush(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  router
    .route('/pushes/:pushId/bills')
    .get(listBills(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  router
    .route('/bills')
    .get(listOwnBillResults(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  router
    .route('/events')
    .get(listOwnEvents(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  router
    .route('/statement')
    .get(getStatement(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  router
    .route('/statement/bills')
    .get(listBillsOfStatement(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  router
    .route('/completeness')
    .get(getCompleteness(dependencies.store))
    .all(refuseOtherMethods(['GET']));
  return router;
}
