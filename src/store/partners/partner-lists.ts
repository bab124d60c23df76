/** The list of partners, with the number of stations and keys, and the last push. */

import type { Db } from '../db.ts';
import { PartnerCredentialTable, PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { Push } from '../entities/push.ts';
import { AS, alias, joined, pick, type Statement, sql, where } from '../statement.ts';
import { pauseColumns } from '../tasks/pauses.ts';
import { beginningWith } from '../text-in-sql.ts';
import { type PartnerRow, type StoredPartner, toPartner } from './partners.ts';

/** Properties that are null do not filter. */
export interface PartnerFilter {
  /** A part of the name or of the organisation code, or the whole id. */
  readonly search: string | null;
  readonly paused: boolean | null;
}

export interface ListedPartner extends PartnerRow {
  readonly stationCount: number;
  /** Stations without a platform station. */
  readonly incompleteStationCount: number;
  /** API keys that are not revoked. */
  readonly liveKeyCount: number;
  /** In UTC, such as `2026-11-30 10:42:07.123`. Null: the partner has no push. */
  readonly lastPushAt: string | null;
}

const partner = alias(PartnerTable, 'p');
const mapping = alias(StationMappingTable, 'm');
const credential = alias(PartnerCredentialTable, 'c');
const push = alias(Push, 'push');

const FIGURES = sql`
  (SELECT COUNT(*) FROM ${mapping} WHERE ${mapping.partnerOrgId} = ${partner.partnerOrgId}) ${AS.text('stationCount')},
  (SELECT COUNT(*) FROM ${mapping} WHERE ${mapping.partnerOrgId} = ${partner.partnerOrgId}
      AND ${mapping.platformStationId} IS NULL) ${AS.text('incompleteStationCount')},
  (SELECT COUNT(*) FROM ${credential} WHERE ${credential.partnerOrgId} = ${partner.partnerOrgId}
      AND ${credential.revokedAt} IS NULL) ${AS.text('liveKeyCount')},
  (SELECT ${push.acceptedAt} FROM ${push.by('idx_push_partner')}
    WHERE ${push.partnerOrgId} = ${partner.partnerOrgId}
    ORDER BY ${push.acceptNo} DESC LIMIT 1) ${AS.textOrNull('lastPushAt')}`;

/** By id, ascending. */
export function listPartners(
  db: Db,
  filter: PartnerFilter,
  page: { readonly afterId: string | null; readonly limit: number },
): Promise<ListedPartner[]> {
  const { search, paused } = filter;
  const conditions = [
    page.afterId === null ? null : sql`${partner.partnerOrgId} > ${page.afterId}`,
    search === null ? null : matches(search),
    paused === null ? null : sql`${partner.paused} = ${paused ? 1 : 0}`,
  ];
  return readPartners(db, sql`${where(conditions)} ORDER BY ${partner.partnerOrgId} LIMIT ${page.limit}`);
}

/** Finds partners that any of the texts describes, as `PartnerFilter.search` does. */
export async function searchPartners(db: Db, texts: readonly string[], limit: number) {
  if (texts.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId', 'orgCode', 'name')} FROM ${partner}
         WHERE ${joined(texts.map(matches), ' OR ')} ORDER BY ${partner.partnerOrgId} LIMIT ${limit}`,
  );
}

export async function findListedPartner(db: Db, partnerOrgId: string): Promise<ListedPartner | null> {
  const [found] = await readPartners(db, sql`WHERE ${partner.partnerOrgId} = ${partnerOrgId}`);
  return found ?? null;
}

/** This needs no index, because there are at most some thousand partners. */
function matches(search: string): Statement {
  // `beginningWith` escapes wildcards and appends `%`, so the pattern is `%text%`.
  const containing = `%${beginningWith(search.toLowerCase())}`;
  return sql`(LOWER(${partner.name}) LIKE ${containing} OR LOWER(${partner.orgCode}) LIKE ${containing}
    OR CAST(${partner.partnerOrgId} AS CHAR) = ${search})`;
}

async function readPartners(db: Db, clausesAfterFrom: Statement): Promise<ListedPartner[]> {
  const rows = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId', 'orgCode', 'name', 'versioned', 'tolerance', 'createTime')},
               ${pick(partner, 'updateTime', 'caps')}, ${partner.paymentFlow.as('paymentFlow')},
               ${pick(partner, 'basisChanges', 'paymentCycle', 'paysToPayees')},
               ${pick(partner, 'keepsVerdicts', 'comparesDeductions', 'autoVerifyUpTo', 'roundingAllowance')}, ${pauseColumns(partner)}, ${FIGURES}
          FROM ${partner} ${clausesAfterFrom}`,
  );
  return rows.map((one) => ({
    ...toPartner(one as unknown as StoredPartner),
    stationCount: Number(one.stationCount),
    incompleteStationCount: Number(one.incompleteStationCount),
    liveKeyCount: Number(one.liveKeyCount),
    lastPushAt: one.lastPushAt,
  }));
}
