/** Reads the totals against which a bill's deduction is checked: those of its month's owner (VER-15). */
import { NO_TOTALS, type StationTotals } from '../../domain/ledger/pre-rent-check.ts';
import { ownerIdIn } from '../../domain/stations/periods.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AS, alias, is, pick, sql } from '../statement.ts';
import { listOwnerChanges, ownerIdOf } from '../stations/periods.ts';
import { countedPreRentOf } from './counted-pre-rent.ts';
import { sumStationAmounts } from './partner-bills.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');

export type TotalsOfMonth = (platformStationId: string, month: string) => StationTotals;

/** Carried sums know no owners, so all bills of a station that has changed hands are read. */
export async function readOwnerTotals(db: Db, platformStationIds: readonly string[]): Promise<TotalsOfMonth> {
  const ids = [...new Set(platformStationIds)];
  const changes = await listOwnerChanges(db, ids);
  const ofStations = await sumStationAmounts(
    db,
    ids.filter((id) => !changes.has(id)),
  );
  const ofOwners = Map.groupBy(await sumByOwner(db, [...changes.keys()]), (one) => one.platformStationId);
  return (stationId, month) => {
    const ownerId = ownerIdIn(changes.get(stationId) ?? [], month);
    return (
      ofStations.get(stationId) ??
      ofOwners.get(stationId)?.find((one) => one.ownerId === ownerId) ??
      NO_TOTALS
    );
  };
}

async function sumByOwner(db: Db, stationIds: readonly string[]) {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(mapping, 'platformStationId')},
               CAST(${ownerIdOf(mapping.platformStationId, bill.billYearMonth)} AS CHAR) ${AS.text('ownerId')},
               SUM(COALESCE(${bill.deductionAmount}, 0.00)) ${AS.text('deduction')},
               SUM(${countedPreRentOf(bill)}) ${AS.text('preRent')}
          FROM ${mapping.by('idx_mapping_platform')}
          STRAIGHT_JOIN ${account.by('uk_partner_account')}
             ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
          STRAIGHT_JOIN ${bill.by('uk_partner_bill')}
             ON ${bill.customerAccountId} = ${account.id} AND ${bill.delFlag} = 0 AND ${is(bill.paymentBasis, 'RENT')}
         WHERE ${mapping.platformStationId} IN (${stationIds}) GROUP BY 1, 2`,
  );
}
