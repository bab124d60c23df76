/** Lists the due rent that no bill of a partner asks for. The partner reads it, so it has no name or id of ours (BAL-6). */
import { totalOf } from '../../domain/owed/balances.ts';
import { UNASKED_REASONS, type UnaskedReason } from '../../domain/owed/owed-words.ts';
import type { Db } from '../db.ts';
import { OwedPart } from '../entities/owed.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Columns, is, pick, picked, sql } from '../statement.ts';

const found = picked(StationMappingTable, 'found');
const mapping = alias(StationMappingTable, 'm');
const part = alias(OwedPart, 'part');

/** Up to so many parts name their stations. With more, testing each station fills a page soon. */
const FEW_PARTS_MAX = 1_000;

/** @param afterNo the partner's number of the last station of the page before */
export async function listUnproposedRent(
  db: Db,
  partnerOrgId: string,
  currentMonth: string,
  { afterNo, limit }: { readonly afterNo: string | null; readonly limit: number },
) {
  const isUnproposed = sql`${part.partnerOrgId} = ${partnerOrgId} AND ${part.dueMonth} <= ${currentMonth}
    AND ${is(part.reason, UNASKED_REASONS)}`;
  const isUnproposedAt = (station: Columns<'platformStationId'>) =>
    sql`${part.platformStationId} = ${station.platformStationId} AND ${isUnproposed}`;
  const some = await db.many(
    sql`SELECT ${pick(part, 'platformStationId')} FROM ${part.by('idx_owed_part_sums')}
         WHERE ${isUnproposed} LIMIT ${FEW_PARTS_MAX + 1}`,
  );
  const candidates =
    some.length > FEW_PARTS_MAX
      ? sql`${mapping.by('uk_mapping_partner_station')}
             WHERE (SELECT 1 FROM ${part.by('PRIMARY')} WHERE ${isUnproposedAt(mapping)} LIMIT 1) IS NOT NULL`
      : sql`${mapping.by('uk_mapping_partner_platform')}
             WHERE ${mapping.platformStationId} IN (${some.map((one) => one.platformStationId)})`;
  const rows = await db.many(
    sql`SELECT ${pick(found, 'partnerStationNo')}, ${pick(part, 'billYearMonth', 'dueMonth', 'reason', 'amount')}
          FROM (SELECT ${pick(mapping, 'partnerStationNo', 'platformStationId')}
                  FROM ${candidates}
                   AND ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.partnerStationNo} > ${afterNo ?? ''}
                 ORDER BY ${mapping.partnerStationNo} LIMIT ${limit + 1}) found
          STRAIGHT_JOIN ${part.by('PRIMARY')} ON ${isUnproposedAt(found)}
         ORDER BY ${found.partnerStationNo}, ${part.billYearMonth}, ${part.partNo}`,
  );
  const stations = [...Map.groupBy(rows, (row) => row.partnerStationNo)];
  const items = stations.slice(0, limit).map(([partnerStationNo, parts]) => ({
    partnerStationNo,
    amount: totalOf(parts),
    months: parts.map(({ partnerStationNo: _, ...one }) => ({ ...one, reason: one.reason as UnaskedReason })),
  }));
  return { items, nextCursor: stations.length > limit ? items.at(-1)!.partnerStationNo : null };
}
