/**
 * The list of all partners' pushes: how far each has come, and how many of its bills need attention.
 *
 * A completion is a row that is written when no bill of a push is being processed any more. It counts the exceptions:
 * bills that were refused or have failed. These need attention until stored bills have replaced them. A retry opens the push again, so it may have several
 * completions.
 */

import type { PushState } from '../../domain/pushes/funnel.ts';
import { Place } from '../../domain/pushes/place.ts';
import type { StoredPushCode } from '../../domain/pushes/push-outcome.ts';
import type { Db } from '../db.ts';
import { PartnerTable } from '../entities/partner.ts';
import { OpenPush, PushCompletion, PushedRow, PushedRowPlace, PushMonth } from '../entities/push.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import { loadRows } from '../lists/load-rows.ts';
import { joinPartner, partnerName } from '../lists/names.ts';
import { OF_STATIONS, pushesOfStations } from '../lists/of-stations.ts';
import { AS, alias, is, narrowed, outerAlias, pick, type Statement, sql, where } from '../statement.ts';
import { ARE_EXCEPTIONS_REPLACED, push } from './replaced-rows.ts';

/** Properties that are null do not filter. */
export interface AnyPushFilter {
  readonly partnerOrgId: string | null;
  /** Only pushes with bills of this month. */
  readonly month: string | null;
  readonly needsAttention: boolean | null;
  /** The result in the answer to the partner, such as ACCEPTED. */
  readonly code: StoredPushCode | null;
  readonly idempotencyKey: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
}

export const ANY_PUSH = { partnerOrgId: null, code: null, idempotencyKey: null, stationSelection: null };

const open = outerAlias(OpenPush, 'open_one');
const completion = outerAlias(PushCompletion, 'last_completion');
const anyCompletion = alias(PushCompletion, 'any_completion');
const place = alias(PushedRowPlace, 'its_place');
const inMonth = alias(PushMonth, 'in_month');
const pushed = alias(PushedRow, 'sent');

/** Joins the last completion of a push. A push is in progress if it is open, or if it has no completion. */
const JOIN_PROGRESS = sql`
  LEFT JOIN ${open} ON ${open.pushId} = ${push.pushId}
  LEFT JOIN ${completion} ON ${completion.pushId} = ${push.pushId} AND ${completion.completionNo} =
    (SELECT MAX(${anyCompletion.completionNo}) FROM ${anyCompletion} WHERE ${anyCompletion.pushId} = ${push.pushId})`;
const STATE = narrowed<{ state: PushState }>(
  sql`IF(${open.pushId} IS NOT NULL OR ${completion.state} IS NULL, 'IN_PROGRESS', ${completion.state})
    ${AS.unknown('state')}`,
);
/**
 * Whether all bills of the push are `STALE`: they were not written, because newer data was already stored. One
 * bill is checked separately, so that MySQL usually need not read the others. With an ORDER BY, it may sort them all.
 */
const IS_STALE = sql`
  (SELECT ${place.place} FROM ${place.by('PRIMARY')} WHERE ${place.pushId} = ${push.pushId}
    LIMIT 1) = ${Place.STALE}
  AND NOT EXISTS (SELECT 1 FROM ${place.by('PRIMARY')}
                   WHERE ${place.pushId} = ${push.pushId} AND ${place.place} <> ${Place.STALE})
                       ${AS.numberOrNull('isStale')}`;
/** The exceptions of a completion include the refused rows. Before the first completion, only these are known. */
const ATTENTION = sql`
  GREATEST(${push.refusedCount}, COALESCE(${completion.exceptionCount}, 0)) ${AS.text('attentionRows')},
  GREATEST(${push.refusedAmount}, COALESCE(${completion.exceptionAmount}, 0)) ${AS.text('attentionAmount')}`;

const HAS_EXCEPTIONS = sql`(${push.refusedCount} > 0 OR COALESCE(${completion.exceptionCount}, 0) > 0)`;
/** Only a push with exceptions has its rows read. Once their removal has begun (RET-1), nobody can act on them. */
const NEEDS_ATTENTION = sql`IF(${HAS_EXCEPTIONS} AND ${push.retiredAt} IS NULL, NOT ${ARE_EXCEPTIONS_REPLACED}, FALSE)`;

export async function listAnyPushes(db: Db, filter: AnyPushFilter, page: IdPageRequest) {
  const { ids, nextCursor } = await findIdPage(
    db,
    { from: fromClause(filter), id: push.pushId },
    filtersOf(filter),
    page,
  );
  return { items: await loadPushes(db, ids), nextCursor };
}

/** The number of pushes of each partner. */
export async function countPushes(db: Db, filter: AnyPushFilter): Promise<ReadonlyMap<string, number>> {
  const rows = await db.many(
    sql`SELECT ${pick(push, 'partnerOrgId')}, COUNT(*) ${AS.text('pushes')}
            FROM ${fromClause(filter)} ${where(filtersOf(filter))}
           GROUP BY ${push.partnerOrgId}`,
  );
  return new Map(rows.map(({ partnerOrgId, pushes }) => [partnerOrgId, Number(pushes)]));
}

/** @param settledMonths no push with bills of these months needs attention, so the rows of such pushes are not read */
export async function countPushesNeedingAttention(db: Db, settledMonths: readonly string[]): Promise<number> {
  const { pushes } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('pushes')} FROM ${push} ${JOIN_PROGRESS}
         WHERE IF(${HAS_EXCEPTIONS} AND NOT EXISTS (SELECT 1 FROM ${inMonth} WHERE ${inMonth.pushId} = ${push.pushId}
                     AND ${inMonth.billYearMonth} IN (${['', ...settledMonths]})), ${NEEDS_ATTENTION}, FALSE)`,
  );
  return Number(pushes);
}

/** In the order of the ids. */
export function loadPushes(db: Db, ids: readonly string[]) {
  return loadRows(
    db,
    ids,
    sql`SELECT ${push.pushId.as('id')}, ${pick(
      push,
      'pushId',
      'partnerOrgId',
      'idempotencyKey',
      'traceId',
      'acceptNo',
      'code',
      'stationCount',
      'requestedCount',
      'acceptedCount',
      'refusedCount',
      'requestedAmount',
      'acceptedAmount',
      'refusedAmount',
      'ignoredFieldCount',
      'acceptedAt',
      'expiresAt',
    )}, ${partnerName}, ${STATE}, ${ATTENTION}, ${IS_STALE},
           ${pushNoOf(push.pushId)} ${AS.text('pushNo')}
      FROM ${push} ${joinPartner(push.partnerOrgId)} ${JOIN_PROGRESS} WHERE ${push.pushId} IN (${ids})`,
  );
}

/**
 * With a filter by stations, the search begins with the ids of their pushes (`of_stations`). The completion is joined
 * only if the filter needs it.
 */
function fromClause({ partnerOrgId, needsAttention, stationSelection }: AnyPushFilter): Statement {
  const index = push.by(partnerOrgId === null ? 'PRIMARY' : 'idx_push_partner');
  const table =
    stationSelection === null
      ? index
      : sql`(${pushesOfStations(stationSelection)}) of_stations
            STRAIGHT_JOIN ${push} ON ${push.pushId} = ${OF_STATIONS.id}
               AND ${push.partnerOrgId} = ${OF_STATIONS.partnerOrgId}`;
  return needsAttention === null ? table : sql`${table} ${JOIN_PROGRESS}`;
}

function filtersOf(filter: AnyPushFilter): (Statement | null)[] {
  const { partnerOrgId, month, needsAttention, code, idempotencyKey } = filter;
  return [
    partnerOrgId === null ? null : sql`${push.partnerOrgId} = ${partnerOrgId}`,
    code === null ? null : is(push.code, code),
    idempotencyKey === null ? null : sql`${push.idempotencyKey} = ${idempotencyKey}`,
    month === null ? null : hasMonth(month),
    needsAttention === null ? null : sql`${NEEDS_ATTENTION} = ${needsAttention ? 1 : 0}`,
  ];
}

/** Pushes that an older version accepted are not in `push_month`. For them, the pushed rows are searched. */
function hasMonth(month: string): Statement {
  const months = sql`SELECT 1 FROM ${inMonth} WHERE ${inMonth.pushId} = ${push.pushId}`;
  const rows = sql`SELECT 1 FROM ${pushed} WHERE ${pushed.pushId} = ${push.pushId}
                      AND ${pushed.billYearMonth} = ${month}`;
  return sql`(EXISTS (${months} AND ${inMonth.billYearMonth} = ${month})
              OR (NOT EXISTS (${months}) AND EXISTS (${rows})))`;
}

const owner = alias(PartnerTable, 'owner');

/** Null: the push does not exist. */
export async function findPushOwner(
  db: Db,
  pushId: string,
): Promise<{ readonly partnerOrgId: string; readonly partnerName: string } | null> {
  return db.maybeOne(
    sql`SELECT ${pick(owner, 'partnerOrgId')}, ${owner.name.as('partnerName')}
          FROM ${push} JOIN ${owner} ON ${owner.partnerOrgId} = ${push.partnerOrgId} WHERE ${push.pushId} = ${pushId}`,
  );
}
