/**
 * Shows a partner what became of its push (COV-0 to COV-4, STA-18).
 *
 * The answer has the push's *coverage* (how many bills have reached each step), since when a pause or a stopped
 * task delays it, and what else delays it (COV-7).
 */
import { readPushCoverage } from '../actions/pushes/push-coverage.ts';
import { awaitedStages } from '../domain/pushes/place.ts';
import { findPushDelay } from '../store/pushes/push-delays.ts';
import { listPushPauses, pausedSince } from '../store/pushes/push-pauses.ts';
import { findStoppedSince } from '../store/pushes/push-stops.ts';
import { getOwnPush } from './own-push.ts';
import { coverageSchema } from './reply-schemas.ts';
import { show } from './route.ts';

export const getPush = show('GET /pushes/{pushId}', {
  id: 'getPush',
  tag: 'pushes',
  summary: 'Show the state of a push in rows and amounts',
  query: [],
  answer: {
    name: 'Coverage',
    description: 'The state of the push at the time `asOf`.',
    schema: coverageSchema,
  },
  problems: { 400: 'This route takes no query parameters.', 404: 'You have no push with this id.' },
  async read(store, { partner, path }) {
    const push = await getOwnPush(store, partner.partnerOrgId, path.pushId);
    const coverage = await readPushCoverage(store, push);
    const pauses = await listPushPauses(store, partner.partnerOrgId, coverage.places);
    const ofPartner = { pushId: push.pushId, partnerOrgId: partner.partnerOrgId };
    const delayedBy = await findPushDelay(store, ofPartner, awaitedStages(coverage.places));
    const stoppedSince = await findStoppedSince(store, push.pushId, coverage);
    return { ...coverage, pausedSince: pausedSince(pauses, stoppedSince), delayedBy };
  },
});
