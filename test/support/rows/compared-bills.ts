/** Creates very many bills with a few SQL statements, as after the push chain: written, compared and not verified. */

import {
  PartnerAccount,
  PartnerBill,
  PlatformAccount,
  PlatformBill,
} from '../../../src/store/entities/income.ts';
import { StationMappingTable } from '../../../src/store/entities/partner.ts';
import { recalculateAccounts } from '../../../src/store/ledger/projections.ts';
import { alias, pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { Differences, Mappings, PartnerAccounts, PartnerBills, Snapshots } from '../database/tables.ts';
import type { Roofs } from './roofs.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const c = alias(PlatformBill, 'c');
const m = alias(StationMappingTable, 'm');
const o = alias(PlatformAccount, 'o');

/**
 * Creates the partner's bill, with a rent of 120.00, and a MATCHED difference for each station and month of the roofs.
 * Mappings, our own bills and snapshots must already exist (`makeRoofs`).
 * @returns the number of bills
 */
export async function makeComparedBills(store: Store, { partner, months, stations }: Roofs): Promise<number> {
  const { partnerOrgId } = partner;
  await store.change(
    sql`INSERT INTO ${PartnerAccounts} (${PartnerAccounts.partnerOrgId}, ${PartnerAccounts.partnerStationNo},
            ${PartnerAccounts.partnerStationId}, ${PartnerAccounts.pushId}, ${PartnerAccounts.acceptNo})
     SELECT ${Mappings.partnerOrgId}, ${Mappings.partnerStationNo}, ${Mappings.partnerStationId}, 1, 1
       FROM ${Mappings} WHERE ${Mappings.partnerOrgId} = ${partnerOrgId}`,
  );
  for (const month of months) {
    await store.change(
      sql`INSERT INTO ${PartnerBills}
         (${PartnerBills.customerAccountId}, ${PartnerBills.partnerOrgId}, ${PartnerBills.billYearMonth},
              ${PartnerBills.settlementAmount}, ${PartnerBills.rent}, ${PartnerBills.preRent},
              ${PartnerBills.freezeAmount},
          ${PartnerBills.deductionAmount}, ${PartnerBills.pushId}, ${PartnerBills.pushRowNo},
              ${PartnerBills.acceptNo}, ${PartnerBills.contentHash}, ${PartnerBills.lastPushTime})
       SELECT ${PartnerAccounts.id}, ${PartnerAccounts.partnerOrgId}, ${month}, 180, 120, 100, 0, 10, 1,
              ${PartnerAccounts.id}, 1, REPEAT('0', 64), NOW(3)
         FROM ${PartnerAccounts} WHERE ${PartnerAccounts.partnerOrgId} = ${partnerOrgId}`,
    );
    await store.change(
      sql`INSERT INTO ${Differences}
         (${Differences.partnerOrgId}, ${Differences.stationId}, ${Differences.shareMonth},
              ${Differences.projectCompanyId}, ${Differences.partnerBillId}, ${Differences.platformBillId},
              ${Differences.partnerAccountId},
          ${Differences.platformAccountId}, ${Differences.partnerSettlement}, ${Differences.partnerRent},
              ${Differences.partnerPreRent}, ${Differences.partnerDeduction},
              ${Differences.platformSettlement},
          ${Differences.platformRent}, ${Differences.platformPreRent}, ${Differences.platformDeduction},
              ${Differences.status}, ${Differences.bothSidesReady}, ${Differences.partnerQueryStatus},
          ${Differences.preRentCheckResult}, ${Differences.acceptNo})
       SELECT ${m.partnerOrgId}, ${m.platformStationId}, ${b.billYearMonth}, 1, ${b.id}, ${c.id}, ${a.id},
              ${c.customerAccountId},
              180, 120, 100, 10, 180, 120, 100, 10, 'MATCHED', 1, 'NOT_VERIFIED', 'PASS', 1
         FROM ${m}
         JOIN ${a}
           ON ${a.partnerOrgId} = ${m.partnerOrgId} AND ${a.partnerStationNo} = ${m.partnerStationNo}
         JOIN ${b} ON ${b.customerAccountId} = ${a.id} AND ${b.billYearMonth} = ${month}
         JOIN ${o} ON ${o.partnerOrgId} = ${m.partnerOrgId} AND ${o.smallStationId} = ${m.platformStationId}
         JOIN ${c} ON ${c.customerAccountId} = ${o.id} AND ${c.billYearMonth} = ${b.billYearMonth}
        WHERE ${m.partnerOrgId} = ${partnerOrgId}`,
    );
  }
  // Mark the snapshots as up to date with their differences.
  await store.change(
    sql`UPDATE ${Snapshots} SET ${Snapshots.financialVersion} = 1 WHERE ${Snapshots.partnerOrgId} = ${partnerOrgId}`,
  );
  const accounts = await store.many(
    sql`SELECT ${pick(PartnerAccounts, 'id')} FROM ${PartnerAccounts}
         WHERE ${PartnerAccounts.partnerOrgId} = ${partnerOrgId}`,
  );
  const ids = accounts.map((account) => account.id);
  for (let from = 0; from < ids.length; from += ACCOUNTS_AT_ONCE)
    await recalculateAccounts(store, 'partner', ids.slice(from, from + ACCOUNTS_AT_ONCE), null);
  return stations.length * months.length;
}

const ACCOUNTS_AT_ONCE = 1_000;
