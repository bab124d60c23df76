/**
 * Finds bills whose pre-rent check is missing (ACC-16) or outdated (VER-15). The check is normally made when an account
 * is refreshed after a push, so bills that still wait for that are left out.
 */

import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { PushedRowPlace } from '../entities/push.ts';
import { inRange, type KeyRange } from '../inspection/key-ranges.ts';
import { isRefreshDue, NOT_REFRESHED, placeOfBill } from '../inspection/work-under-way.ts';
import { placesNamed } from '../pushes/place-lists.ts';
import { alias, is, isNot, pick, type Statement, sql } from '../statement.ts';
import { hasChangedHands, ownerIdOf } from '../stations/periods.ts';
import { countedPreRentOf } from './counted-pre-rent.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const partner = alias(PartnerTable, 'p');
const rowPlace = alias(PushedRowPlace, 'w');

/**
 * True if `bill` should have been refreshed since its last push. `rowPlace` is the place of the row that wrote it.
 * - The row was removed because of its age, or
 * - the row is not in a place before the refresh (`NOT_REFRESHED`), or
 * - the row no longer waits, for example after a failure, and the bill was verified, which refreshes it too.
 */
export const OWN_REFRESH_OVER = sql`(${rowPlace.place} IS NULL OR ${rowPlace.place} NOT IN (${NOT_REFRESHED})
  OR (${is(bill.partnerQueryStatus, 'VERIFIED')}
      AND ${rowPlace.place} NOT IN (${placesNamed(['DIFF_PENDING', 'ACCOUNT_PENDING'])})))`;

const stationMapping = alias(StationMappingTable, 'station_m');
const stationAccount = alias(PartnerAccount, 'station_a');
const stationBill = alias(PartnerBill, 'station_b');
const stationPlace = alias(PushedRowPlace, 'station_w');

/** Deductions minus pre-rent of these bills of the difference's station. Null while one of them is being processed. */
const excessOf = (
  isCounted: Statement,
) => sql`(SELECT IF(MAX(${stationPlace.place} IN (${placesNamed(['DIFF_PENDING', 'ACCOUNT_PENDING'])})),
           NULL, SUM(COALESCE(${stationBill.deductionAmount}, 0) - ${countedPreRentOf(stationBill)}))
    FROM ${stationMapping.by('idx_mapping_platform')}
    STRAIGHT_JOIN ${stationAccount.by('uk_partner_account')}
       ON ${stationAccount.partnerOrgId} = ${stationMapping.partnerOrgId}
      AND ${stationAccount.partnerStationNo} = ${stationMapping.partnerStationNo}
    STRAIGHT_JOIN ${stationBill.by('uk_partner_bill')}
       ON ${stationBill.customerAccountId} = ${stationAccount.id} AND ${stationBill.delFlag} = 0
      AND ${is(stationBill.paymentBasis, 'RENT')} AND ${isCounted}
    LEFT JOIN ${placeOfBill(stationBill, stationPlace)}
   WHERE ${stationMapping.platformStationId} = ${difference.stationId})`;

const ownerOf = (month: Statement) => ownerIdOf(difference.stationId, month);
const OWNER_EXCESS = sql`IF(${hasChangedHands(difference.stationId)},
  ${excessOf(sql`${ownerOf(stationBill.billYearMonth)} = ${ownerOf(difference.shareMonth)}`)}, ${excessOf(sql`TRUE`)})`;

/**
 * True if `bill` is unpaid, and the result in its `difference` holds or releases it against its owner's totals. The
 * outer CASE makes sure that the totals are read only for such bills.
 */
export const IS_CHECK_OUTDATED = sql`CASE
  WHEN ${difference.preRentCheckResult} IS NOT NULL AND ${bill.deductionAmount} > 0 AND ${isNot(bill.paymentStatus, 'PAID')}
       AND ${difference.acceptNo} = ${bill.acceptNo} AND ${is(bill.paymentBasis, 'RENT')}
  THEN (${OWNER_EXCESS} > COALESCE(${bill.preRentApprovedExcess}, 0)) <> (${is(difference.preRentCheckResult, 'FAIL')})
  END`;

/** The partners with payments enabled that have such bills. @param range the ids of the differences to examine */
export async function listPartnersWithUncheckedBills(db: Db, range: KeyRange): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(difference, 'partnerOrgId')}
       FROM ${difference.by('PRIMARY')}
       STRAIGHT_JOIN ${partner}
           ON ${partner.partnerOrgId} = ${difference.partnerOrgId} AND ${is(partner.paymentFlow, 'ENABLED')}
       JOIN ${bill} ON ${bill.id} = ${difference.partnerBillId}
       LEFT JOIN ${placeOfBill(bill, rowPlace)}
      WHERE ${inRange([difference.id], range)} AND ${difference.partnerDeduction} > 0
        AND IF(${difference.preRentCheckResult} IS NULL, ${OWN_REFRESH_OVER},
               ${IS_CHECK_OUTDATED} AND NOT ${isRefreshDue(difference)})
      ORDER BY ${difference.partnerOrgId}`,
  );
  return rows.map((row) => row.partnerOrgId);
}
