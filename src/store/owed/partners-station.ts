/** Finds how a partner knows one of our stations. */
import type { Db } from '../db.ts';
import { PartnerAccount } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, outerAlias, pick, sql } from '../statement.ts';

const account = outerAlias(PartnerAccount, 'a');
const mapping = alias(StationMappingTable, 'm');

/** The account is null until the partner's first bill. */
export function findPartnersStation(db: Db, partnerOrgId: string, platformStationId: string) {
  return db.maybeOne(
    sql`SELECT ${pick(mapping, 'partnerStationNo')}, ${account.id.as('customerAccountId')}
          FROM ${mapping.by('uk_mapping_partner_platform')}
          LEFT JOIN ${account.by('uk_partner_account')}
            ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
         WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} = ${platformStationId}`,
  );
}
