/** Lists the due rent that no bill of a partner asks for. The partner reads it, so it has no name or id of ours (BAL-6). */
import { totalOf } from '../../domain/owed/balances.ts';
import { UNASKED_REASONS, type UnaskedReason } from '../../domain/owed/owed-words.ts';
import type { Db } from '../db.ts';
import { StoredOpenItem } from '../entities/owed.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, type Columns, is, pick, picked, sql } from '../statement.ts';

const found = picked(StationMappingTable, 'found');
const mapping = alias(StationMappingTable, 'm');
const openItem = alias(StoredOpenItem, 'part');

/** Up to so many open items name their stations. With more, testing each station fills a page soon. */
const FEW_ITEMS_MAX = 1_000;

/** @param afterNo the partner's number of the last station of the page before */
export async function listUnproposedRent(
  db: Db,
  partnerOrgId: string,
  currentMonth: string,
  { afterNo, limit }: { readonly afterNo: string | null; readonly limit: number },
) {
  const isUnproposed = sql`${openItem.partnerOrgId} = ${partnerOrgId} AND ${openItem.dueMonth} <= ${currentMonth}
    AND ${is(openItem.reason, UNASKED_REASONS)}`;
  const isUnproposedAt = (station: Columns<'platformStationId'>) =>
    sql`${openItem.platformStationId} = ${station.platformStationId} AND ${isUnproposed}`;
  const some = await db.many(
    sql`SELECT ${pick(openItem, 'platformStationId')} FROM ${openItem.by('idx_owed_part_sums')}
         WHERE ${isUnproposed} LIMIT ${FEW_ITEMS_MAX + 1}`,
  );
  const candidates =
    some.length > FEW_ITEMS_MAX
      ? sql`${mapping.by('uk_mapping_partner_station')}
             WHERE (SELECT 1 FROM ${openItem.by('PRIMARY')} WHERE ${isUnproposedAt(mapping)} LIMIT 1) IS NOT NULL`
      : sql`${mapping.by('uk_mapping_partner_platform')}
             WHERE ${mapping.platformStationId} IN (${some.map((one) => one.platformStationId)})`;
  const rows = await db.many(
    sql`SELECT ${pick(found, 'partnerStationNo')}, ${pick(openItem, 'billYearMonth', 'dueMonth', 'reason', 'amount')}
          FROM (SELECT ${pick(mapping, 'partnerStationNo', 'platformStationId')}
                  FROM ${candidates}
                   AND ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.partnerStationNo} > ${afterNo ?? ''}
                 ORDER BY ${mapping.partnerStationNo} LIMIT ${limit + 1}) found
          STRAIGHT_JOIN ${openItem.by('PRIMARY')} ON ${isUnproposedAt(found)}
         ORDER BY ${found.partnerStationNo}, ${openItem.billYearMonth}, ${openItem.partNo}`,
  );
  const stations = [...Map.groupBy(rows, (row) => row.partnerStationNo)];
  const items = stations.slice(0, limit).map(([partnerStationNo, openItems]) => ({
    partnerStationNo,
    amount: totalOf(openItems),
    months: openItems.map(({ partnerStationNo: _, ...one }) => ({
      ...one,
      reason: one.reason as UnaskedReason,
    })),
  }));
  return { items, nextCursor: stations.length > limit ? items.at(-1)!.partnerStationNo : null };
}
