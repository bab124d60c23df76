/** The bills that releases up to 0.5.0 have stored without `acceptedAmounts` (OWE-16). */
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { AS, alias, pick, sql } from '../statement.ts';
import { NOTHING_ACCEPTED } from './accepted-amounts.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

/** Whether we pay their bills or not. The column has no effect on the bills of other partners. */
export async function listPartnersThatHadProposals(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId')} FROM ${partner} WHERE ${partner.hasProposals} = 1`,
  );
  return rows.map(({ partnerOrgId }) => partnerOrgId);
}

export function listUnconvertedBills(db: Db, partnerOrgId: string, stationIds: readonly string[]) {
  return db.many(
    sql`SELECT ${bill.id.as('partnerBillId')}, ${mapping.platformStationId} ${AS.text('platformStationId')}
          FROM ${mapping.by('uk_mapping_partner_platform')}
          STRAIGHT_JOIN ${account.by('uk_partner_account')}
             ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
            AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
          STRAIGHT_JOIN ${bill.by('uk_partner_bill')} ON ${bill.customerAccountId} = ${account.id} AND ${bill.delFlag} = 0
         WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} IN (${stationIds})
           AND ${bill.acceptedAmounts} IS NULL`,
  );
}

/** Not counted, because a push may have converted a bill meanwhile. */
export async function storeNothingAccepted(db: Db, billIds: readonly string[]): Promise<void> {
  await db.change(
    sql`UPDATE ${bill.by('PRIMARY')} SET ${bill.acceptedAmounts} = ${NOTHING_ACCEPTED}
         WHERE ${bill.id} IN (${billIds}) AND ${bill.acceptedAmounts} IS NULL`,
  );
}
