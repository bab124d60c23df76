/**
 * Lists all accounts of a partner page by page, by platform station, for a refresh of all of them (ACC-14). The columns
 * `smallStationId`, `stationId` and `platformStationId` all hold the id of the platform station.
 */

import type { AccountUnit } from '../../domain/ledger/account-refresh.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PlatformAccount } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AS, alias, pick, type RowOf, sql } from '../statement.ts';

const partnerAccount = alias(PartnerAccount, 'a');
const difference = alias(IncomeDifference, 'd');
const differences = alias(IncomeDifference);
const mapping = alias(StationMappingTable, 'm');
const platformAccounts = alias(PlatformAccount);

export interface AccountPage {
  readonly partnerOrgId: string;
  /** The last station of the previous page; '0' for the first page. */
  readonly afterStationId: string;
  /** The last month that is refreshed. */
  readonly cutOffMonth: string;
  readonly limit: number;
}

/**
 * Lists the platform stations that the partner has mapped, or for which we have an account or a difference, in
 * ascending order. Each of the three is read in the order of an index and limited to the page's size, so every page
 * costs the same. A mapped station counts even without an account, because a transaction that has read the partner's
 * old terms may be creating it (VER-17).
 * `scopeCount` is the number of the station's differences up to `cutOffMonth`.
 */
export async function listAccountStations(db: Db, page: AccountPage): Promise<AccountUnit[]> {
  const { partnerOrgId, afterStationId, cutOffMonth, limit } = page;
  const rows = await db.many(
    sql`SELECT s.stationId ${AS.text('platformStationId')},
            (SELECT COUNT(*) FROM ${difference}
              WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} = s.stationId
                AND ${difference.shareMonth} <= ${cutOffMonth})
                  ${AS.text('scopeCount')}
       FROM ((SELECT DISTINCT ${platformAccounts.smallStationId} stationId FROM ${platformAccounts}
               WHERE ${platformAccounts.partnerOrgId} = ${partnerOrgId}
                 AND ${platformAccounts.smallStationId} > ${afterStationId}
                 AND ${platformAccounts.delFlag} = 0
               ORDER BY ${platformAccounts.smallStationId} LIMIT ${limit})
             UNION
             (SELECT ${mapping.platformStationId} FROM ${mapping}
               WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} > ${afterStationId}
               ORDER BY ${mapping.platformStationId} LIMIT ${limit})
             UNION
             (SELECT DISTINCT ${differences.stationId} FROM ${differences}
               WHERE ${differences.partnerOrgId} = ${partnerOrgId} AND ${differences.stationId} > ${afterStationId}
               ORDER BY ${differences.stationId} LIMIT ${limit})) s
      ORDER BY s.stationId LIMIT ${limit}`,
  );
  return rows.map((row) => ({ ...row, scopeCount: Number(row.scopeCount) }));
}

/** Only mapped stations have cut-offs. Their differences are not counted, because few of them are refreshed. */
export async function listStationsWithCutOffs(db: Db, page: AccountPage): Promise<AccountUnit[]> {
  const rows = await db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('platformStationId')}
          FROM ${mapping.by('uk_mapping_partner_platform')}
         WHERE ${mapping.partnerOrgId} = ${page.partnerOrgId} AND ${mapping.platformStationId} > ${page.afterStationId}
         ORDER BY ${mapping.platformStationId} LIMIT ${page.limit}`,
  );
  return rows.map((row) => ({ ...row, scopeCount: 1 }));
}

const ACCOUNTS_OF_STATIONS = sql`SELECT ${partnerAccount.id.as('accountId')}, ${pick(mapping, 'platformStationId')}`;

type MappedAccount = RowOf<typeof ACCOUNTS_OF_STATIONS> & { readonly platformStationId: string };

/** The partner's own accounts of these stations, found by the station mapping. */
export async function listPartnerAccountsOfStations(
  db: Db,
  partnerOrgId: string,
  platformStationIds: readonly string[],
): Promise<MappedAccount[]> {
  if (platformStationIds.length === 0) return [];
  return db.many<MappedAccount>(sql`${ACCOUNTS_OF_STATIONS}
      FROM ${mapping.by('uk_mapping_partner_platform')}
      STRAIGHT_JOIN ${partnerAccount.by('uk_partner_account')}
        ON ${partnerAccount.partnerOrgId} = ${mapping.partnerOrgId}
       AND ${partnerAccount.partnerStationNo} = ${mapping.partnerStationNo}
      WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} IN (${platformStationIds})
        AND ${partnerAccount.delFlag} = 0
      ORDER BY ${partnerAccount.id}`);
}
