/**
 * POST /api/v1/pushes: receives, checks and accepts a partner's bills (ING-2 to ING-9).
 *
 * - Reads: identities, station mappings, bill locks.
 * - Writes, in one transaction: the identity, the push, its rows with their places, one task for each station.
 * - Next: `work` in `actors/station.ts` runs these tasks.
 * - Protected by: the identity's unique key and row lock.
 *
 * `answerPush` lists the steps. A request's *identity* is its partner and idempotency key: a repeated request gets the
 * first answer again (a replay).
 */

import type { Request, RequestHandler, Response } from 'express';
import { acceptPush } from '../../actions/pushes/accept/accept-push.ts';
import { type AcceptanceResults, summaryOf } from '../../actions/pushes/accept/acceptance-results.ts';
import { checkRows, type ReadPush } from '../../actions/pushes/accept/check-rows.ts';
import { checkTotals } from '../../actions/pushes/accept/check-totals.ts';
import {
  earlierPush,
  findEarlierPush,
  type RequestedIdentity,
  refuseWhileRunning,
} from '../../actions/pushes/accept/earlier-push.ts';
import { checkAcceptance } from '../../actions/pushes/accept/judge-rows.ts';
import type { IngestLimits } from '../../actions/pushes/accept/limits.ts';
import {
  databaseLockCheck,
  type PaymentLockCheck,
  withErrorReporting,
} from '../../actions/pushes/accept/payment-lock-check.ts';
import { tooLargeToStore } from '../../actions/pushes/accept/push-limits.ts';
import { judgedReceipts, storedReceipts } from '../../actions/pushes/accept/receipts.ts';
import type { RowOrder } from '../../actions/pushes/accept/row-order.ts';
import type { SpoolFile } from '../../actions/pushes/accept/spool-file.ts';
import { eventsOf } from '../../actions/pushes/accept/station-source.ts';
import { monthTimeMs } from '../../domain/clocks.ts';
import { shanghaiMonth } from '../../domain/month.ts';
import { monthRulesOf, type RowRules } from '../../domain/pushes/check-row.ts';
import { shownIdentity } from '../../domain/pushes/request-identity.ts';
import { isFinalRefusal, TransactionTooLargeError } from '../../errors/errors.ts';
import { languageOf } from '../../http/language.ts';
import { toProblem } from '../../http/problem.ts';
import { traceIdOf } from '../../http/trace.ts';
import type { CredentialOwner } from '../../store/partners/credentials.ts';
import { readIgnoredFieldsOf } from '../../store/pushes/ignored-fields.ts';
import { readPausedSince } from '../../store/pushes/push-pauses.ts';
import { findPush, type PushRow } from '../../store/pushes/pushes.ts';
import type { Store } from '../../store/store.ts';
import type { CountedPush } from '../../telemetry/metrics/pushes.ts';
import { reauthenticatePartner } from '../authenticate.ts';
import { AcceptGate } from './accept-gate.ts';
import { isEarlierDigest } from './earlier-digest.ts';
import { isStationList, jsonStationList, jsonStations } from './json-station-source.ts';
import type { PushFormat } from './push-format.ts';
import { type PushOptions, readPushOptions } from './push-options.ts';
import { replyAccepted, replyDryRun, replyRejected } from './push-reply.ts';
import { receiveBody } from './receive-body.ts';
import { tableBodyEvents } from './table-body.ts';

/** How many pushes of one partner this process accepts at the same time: a fraction of its database connections. */
const ACCEPTED_AT_ONCE_MAX = 4;

export interface IngestDependencies {
  readonly store: Store;
  readonly limits: IngestLimits;
  /** Default: read the bill locks in the database. */
  readonly lockCheck?: PaymentLockCheck;
  /** Called when the payment lock check failed; the push is still answered. */
  readonly onWarning?: (where: string, error: unknown) => void;
  /** Called once for each push when its result is certain. The answer may not have been sent yet. */
  readonly onResult?: (push: CountedPush) => void;
}

interface Ingest extends IngestDependencies {
  readonly lockCheck: PaymentLockCheck;
  readonly gate: AcceptGate;
  readonly onResult: (push: CountedPush) => void;
}

interface JudgedPush {
  /** The trace id of the request. The push and all work that follows from it have the same trace id (ING-8). */
  readonly traceId: string;
  readonly push: ReadPush;
  readonly order: RowOrder;
  readonly rowResults: AcceptanceResults;
}

/** Wraps `answerPush`, so that `onResult` is also called for a request that ends with an error. */
export function postPush(dependencies: IngestDependencies): RequestHandler {
  const shared = {
    ...dependencies,
    lockCheck: withErrorReporting(
      dependencies.lockCheck ?? databaseLockCheck(dependencies.store),
      dependencies.onWarning,
    ),
    gate: new AcceptGate(ACCEPTED_AT_ONCE_MAX),
  };
  return async (request: Request, response: Response) => {
    let isReported = false;
    const onResult = (push: CountedPush) => {
      isReported = true;
      dependencies.onResult?.(push);
    };
    try {
      await answerPush(request, response, { ...shared, onResult });
    } catch (error) {
      if (!isReported) onResult({ result: toProblem(error).status < 500 ? 'INVALID' : 'FAILED' });
      throw error;
    }
  };
}

async function answerPush(request: Request, response: Response, ingest: Ingest): Promise<void> {
  // 1. Receive the whole body, and check the fields of each bill. The checked bills are kept in a temporary file.
  const options = readPushOptions(request);
  await using body = await receiveBody(request, options.encoding, ingest.limits);
  // Receiving may take long, and the API key may have been revoked meanwhile.
  const partner = await reauthenticatePartner(ingest.store, request);
  const identityWith = (contentDigest: string | null): RequestedIdentity => ({
    ...partner,
    key: options.identityKey,
    hasContent: async (stored) =>
      stored === contentDigest ||
      (await isEarlierDigest(stored, body, options, ingest.limits)) ||
      (await isDigestOfEarlierReading(stored, body, options, partner, ingest)),
  });
  let read: ReadPush;
  try {
    read = await readPush(body, options, partner, ingest);
  } catch (error) {
    const earlier = await findPushOfRefusedTable(error, options, identityWith(null), ingest);
    if (earlier === null) throw error;
    return await replay(response, ingest, identityWith(null), earlier);
  }
  await using push = read;
  const requestIdentity = identityWith(push.contentDigest);

  // Special case: a repeated request gets its first answer again.
  const earlier = options.dryRun ? null : await findEarlierPush(ingest.store, requestIdentity);
  if (earlier !== null) return await replay(response, ingest, requestIdentity, earlier);

  // 2. Check the partner's control totals. Then accept or refuse each bill, by its station mapping and bill lock.
  //    Wrong totals throw 422, which refuses the whole push.
  checkTotals(push);
  const { order, rowResults } = await judge(push, requestIdentity, ingest);

  // Special cases that store nothing: a dry run, and a push whose bills are all refused.
  if (options.dryRun) {
    ingest.onResult({ result: 'DRY_RUN' });
    return await replyDryRun(request, response, push, rowResults);
  }
  if (push.rows.length > 0 && rowResults.acceptedCount === 0) {
    ingest.onResult(countedPush(push, rowResults));
    return await replyRejected(request, response, push, rowResults);
  }

  // 3. Store the push, its bills (place STATION_PENDING, unless refused) and one task for each station, in one
  //    transaction (`accept-push.ts`). Answer 202 with a receipt for each bill.
  await acceptAndReply(response, ingest, requestIdentity, {
    traceId: traceIdOf(request),
    push,
    order,
    rowResults,
  });
}

function countedPush(push: ReadPush, rowResults: AcceptanceResults): CountedPush {
  const { code, ...judged } = summaryOf(push, rowResults);
  return { result: code, judged };
}

/** Checks all bills before any of them is judged. */
async function readPush(
  body: SpoolFile,
  { format, strict, totals }: PushOptions,
  partner: CredentialOwner,
  { store, limits }: Ingest,
  earlierRules: Pick<RowRules, 'refusesSmallExponent'> = {},
): Promise<ReadPush> {
  const isList = format.kind === 'json' && format.source === jsonStations && (await isStationList(body));
  const rules = {
    strict,
    namesIgnoredFields: !strict,
    keyPartnerId: partner.partnerOrgId,
    ignoresBillMethod: !strict && !isList,
    versioned: partner.versioned,
    // `nowMs` is the database's time. If the process's clock disagrees, `monthTimeMs` takes the earlier of the two.
    ...monthRulesOf(partner, shanghaiMonth(monthTimeMs(partner.nowMs))),
    ...earlierRules,
  };
  const events =
    format.kind === 'table'
      ? tableBodyEvents(body, { ...format, strict, limits, db: store, partner })
      : eventsOf(isList ? jsonStationList : format.source, body);
  return checkRows(events, totals, rules, limits);
}

/** Release 0.7.0 refused an exponent with a small `e`, and may have read a table in another encoding (ING-2). */
async function isDigestOfEarlierReading(
  digest: string,
  body: SpoolFile,
  options: PushOptions,
  partner: CredentialOwner,
  ingest: Ingest,
): Promise<boolean> {
  for (const format of [options.format, ...(await listOtherEncodings(body, options.format))])
    try {
      const earlierRules = { refusesSmallExponent: true };
      await using push = await readPush(body, { ...options, format }, partner, ingest, earlierRules);
      if (push.contentDigest === digest) return true;
    } catch (error) {
      if (!isFinalRefusal(error)) throw error;
    }
  return false;
}

async function listOtherEncodings(body: SpoolFile, format: PushFormat): Promise<PushFormat[]> {
  if (format.kind !== 'table') return [];
  const hasZeroBytes = (await body.read(0, Math.min(body.sizeBytes, 4096))).includes(0);
  const other = /^gb/i.test(format.charset ?? '') ? 'utf-8' : 'gb18030';
  return (hasZeroBytes ? ['utf-16le', 'utf-16be'] : [other]).map((charset) => ({ kind: 'table', charset }));
}

/** A table that is refused as a whole may have been accepted by an earlier release, which read less of it (ING-2). */
async function findPushOfRefusedTable(
  error: unknown,
  options: PushOptions,
  requestIdentity: RequestedIdentity,
  { store }: Ingest,
): Promise<PushRow | null> {
  if (options.format.kind !== 'table' || options.dryRun || toProblem(error).status >= 500) return null;
  return findEarlierPush(store, requestIdentity).catch((other: unknown) => {
    throw toProblem(other).code === 'IDENTITY_REUSED' ? error : other;
  });
}

async function judge(
  push: ReadPush,
  requestIdentity: RequestedIdentity,
  ingest: Ingest,
): Promise<Omit<JudgedPush, 'traceId'>> {
  const { order, rowResults } = await checkAcceptance(push, {
    db: ingest.store,
    partnerOrgId: requestIdentity.partnerOrgId,
    lockCheck: ingest.lockCheck,
  });
  return { push, order, rowResults };
}

async function acceptAndReply(
  response: Response,
  ingest: Ingest,
  requestIdentity: RequestedIdentity,
  judged: JudgedPush,
): Promise<void> {
  // Throws 409 if another request with the same identity is being accepted at this moment.
  const outcome = await refuseWhileRunning(requestIdentity, () => accept(ingest, requestIdentity, judged));
  // Rare: a request with the same identity was accepted while this one was being checked.
  if (outcome.kind === 'earlier') {
    return replay(
      response,
      ingest,
      requestIdentity,
      await earlierPush(ingest.store, requestIdentity, outcome.identity),
    );
  }
  ingest.onResult(countedPush(judged.push, judged.rowResults));
  const accepted = await findPush(ingest.store, requestIdentity.partnerOrgId, outcome.pushId);
  if (accepted === null) throw new Error(`Broken assumption: push ${outcome.pushId} is gone`);
  return replyAccepted(response, accepted, {
    identity: shownIdentity(requestIdentity.orgCode, requestIdentity.key),
    code: accepted.code,
    ignoredFields: await readIgnoredFieldsOf(ingest.store, accepted),
    pausedSince: await readPausedSince(ingest.store, requestIdentity.partnerOrgId, accepted.pushId),
    receipts: judgedReceipts(judged.push, judged.rowResults, languageOf(response.req)),
  });
}

function accept(ingest: Ingest, requestIdentity: RequestedIdentity, judged: JudgedPush) {
  return ingest.gate.run(requestIdentity.partnerOrgId, () =>
    acceptPush(ingest.store, {
      partnerOrgId: requestIdentity.partnerOrgId,
      idempotencyKey: requestIdentity.key,
      identityDays: ingest.limits.identityDays,
      ...judged,
      ...summaryOf(judged.push, judged.rowResults),
    }).catch((error) => {
      throw error instanceof TransactionTooLargeError ? tooLargeToStore() : error;
    }),
  );
}

async function replay(
  response: Response,
  ingest: Ingest,
  requestIdentity: RequestedIdentity,
  earlier: PushRow,
): Promise<void> {
  ingest.onResult({ result: 'REPEATED' });
  return replyAccepted(response.set('Idempotency-Replayed', 'true'), earlier, {
    identity: shownIdentity(requestIdentity.orgCode, requestIdentity.key),
    code: 'IDEMPOTENCY',
    ignoredFields: await readIgnoredFieldsOf(ingest.store, earlier),
    pausedSince: await readPausedSince(ingest.store, requestIdentity.partnerOrgId, earlier.pushId),
    receipts: storedReceipts(ingest.store, earlier.pushId, languageOf(response.req)),
  });
}
