/** Sums the open overpayments of stations, from the owners' accounts (OVP-7). */

import type { Db } from '../../db.ts';
import { StoredOpenItem } from '../../entities/owed.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { AS, alias, is, pick, sql } from '../../statement.ts';

const mapping = alias(StationMappingTable, 'm');
const openItem = alias(StoredOpenItem, 'part');

const IS_MAPPING_OF_ITEM = sql`${mapping.partnerOrgId} = ${openItem.partnerOrgId}
  AND ${mapping.platformStationId} = ${openItem.platformStationId}`;

/** By station mapping: the money of overpaid bills that covers no rent. */
export async function sumOverpaymentsByStation(
  db: Db,
  rows: readonly { readonly stationId: string | null }[],
): Promise<Map<string | null, string>> {
  const stationIds = rows.flatMap(({ stationId }) => stationId ?? []);
  if (stationIds.length === 0) return new Map();
  const sums = await db.many(
    sql`SELECT ${pick(mapping, 'id')}, 0 - SUM(${openItem.amount}) ${AS.text('amount')}
          FROM ${mapping} STRAIGHT_JOIN ${openItem.by('PRIMARY')} ON ${IS_MAPPING_OF_ITEM}
         WHERE ${mapping.id} IN (${stationIds}) AND ${is(openItem.reason, 'BILL_OVERPAID')} GROUP BY ${mapping.id}`,
  );
  return new Map(sums.map(({ id, amount }) => [id, amount]));
}
