/**
 * Reads the *coverage* of a push for its partner and for operators: how many of its bills, with how much rent, have
 * reached each step (COV-0 to COV-4, STA-18).
 */
import { funnelOf, placesOf, stateOf } from '../../domain/pushes/funnel.ts';
import { stationOutcome as outcomeOf } from '../../domain/pushes/station-outcome.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { findFinalCoverage, listCompletions } from '../../store/pushes/completions.ts';
import { findKeptCoverage } from '../../store/pushes/kept-coverage.ts';
import type { PushRow } from '../../store/pushes/pushes.ts';
import { type Counted, countRows } from './count-rows.ts';

export async function readPushCoverage(db: Db, push: PushRow) {
  const { groups, asOf, stationOutcome, retiredAt } = await readCoverage(db, push);
  // A completion is recorded each time the push ends; after a retry, it ends again. Completions are read last, so
  // that they are at least as recent as the counts.
  const completions = await listCompletions(db, push.pushId);
  const { pushId, pushNo, traceId, code, counts, amounts, acceptedAt, expiresAt } = push;
  return {
    pushId,
    pushNo,
    traceId,
    code,
    state: stateOf(groups),
    asOf,
    stationOutcome,
    counts,
    amounts,
    acceptedAt,
    expiresAt,
    funnel: funnelOf(groups),
    places: placesOf(groups),
    completions,
    retiredAt,
  };
}

/**
 * The coverage has one of three sources:
 * - *final*: saved when the push ended without exceptions, because it cannot change any more
 * - *kept*: saved at `retiredAt`, before the rows of an old push are deleted (RET-1)
 * - otherwise, the rows are counted now
 */
async function readCoverage(db: Db, push: PushRow): Promise<Counted & { readonly retiredAt: string | null }> {
  const final = await findFinalCoverage(db, push.pushId);
  if (final !== null) return { ...final, stationOutcome: outcomeOf(final.stations), retiredAt: null };
  const counted = await countRows(db, push);
  // This is looked up after counting: if the deletion began meanwhile, the count is incomplete.
  const kept = await findKeptCoverage(db, push.pushId);
  return kept === null
    ? { ...counted, retiredAt: null }
    : { ...kept, stationOutcome: outcomeOf(kept.stations) };
}

/**
 * An old push is *retired*: first its summary is saved (the kept coverage), then its rows are deleted.
 * @throws RefusedError `PUSH_RETIRED` if the rows of the push were deleted, or are being deleted
 */
export async function refuseIfRetired(db: Db, pushId: string): Promise<void> {
  const kept = await findKeptCoverage(db, pushId);
  if (kept === null) return;
  throw new RefusedError('gone', 'PUSH_RETIRED', {
    en: `The rows of this push were deleted after its retention time (${kept.retiredAt}). GET /api/v1/pushes/${pushId} still has the summary.`,
    zh: `该报送的明细已超过保留期限并删除（${kept.retiredAt}）。汇总结果仍可通过 GET /api/v1/pushes/${pushId} 查询。`,
  });
}
