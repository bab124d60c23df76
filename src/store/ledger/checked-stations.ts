/** Finds the partners and stations for which the check of proposals is made (AMT-4). */
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { AS, alias, is, pick, sql, where } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

/** The partners whose proposals we pay. Without any, this reads no row. */
export async function listPartnersWithProposals(db: Pick<Db, 'many'>): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner.by('idx_partner_proposals')}
         WHERE ${partner.hasProposals} = 1 AND ${is(partner.paymentFlow, 'ENABLED')}`,
  );
  return rows.map(({ partnerOrgId }) => partnerOrgId);
}

export type PartnerStation = Readonly<Record<'partnerOrgId' | 'platformStationId', string>>;

/** @param partnerOrgIds only the mappings of these partners */
export async function listMappedPartners(
  db: Db,
  stationIds: readonly string[],
  partnerOrgIds: readonly string[] | null = null,
): Promise<PartnerStation[]> {
  if (stationIds.length === 0 || partnerOrgIds?.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(mapping, 'partnerOrgId')}, ${mapping.platformStationId} ${AS.text('platformStationId')}
          FROM ${mapping.by('idx_mapping_platform')}
        ${where([sql`${mapping.platformStationId} IN (${stationIds})`, partnerOrgIds && sql`${mapping.partnerOrgId} IN (${partnerOrgIds})`])}`,
  );
}

export async function listStationsWithProposals(
  db: Db,
  stations: readonly { readonly platformStationId: string }[],
  except: string | null = null,
): Promise<PartnerStation[]> {
  const partners = (await listPartnersWithProposals(db)).filter((partnerOrgId) => partnerOrgId !== except);
  return listMappedPartners(db, [...new Set(stations.map((one) => one.platformStationId))], partners);
}

/** Bills whose station has no platform station are left out. */
export function listStationsOfBills(db: Db, partnerBillIds: readonly string[]) {
  return db.many(
    sql`SELECT ${bill.id.as('partnerBillId')}, ${pick(bill, 'partnerOrgId')}, ${bill.billYearMonth.as('month')},
               ${mapping.platformStationId} ${AS.text('stationId')}
          FROM ${bill.by('PRIMARY')}
          STRAIGHT_JOIN ${account} ON ${account.id} = ${bill.customerAccountId}
          STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
             ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
            AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
         WHERE ${bill.id} IN (${partnerBillIds}) AND ${bill.delFlag} = 0 AND ${mapping.platformStationId} IS NOT NULL`,
  );
}
