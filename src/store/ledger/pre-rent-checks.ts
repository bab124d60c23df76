/** Statements for checking a station's unpaid bills again, and for a clerk's approval of one (VER-15, VER-16). */

import type { PreRentCheck } from '../../domain/ledger/pre-rent-check.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { alias, is, isNot, outerAlias, pick, type RowOf, sql } from '../statement.ts';
import { hasChangedHands } from '../stations/periods.ts';
import { isTouchedOrCarriedAbove } from './carried-sums.ts';
import { CHANGED_DIFFERENCES } from './differences.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

const CHECKED_BILLS = sql`SELECT ${difference.id.as('diffId')},
    ${pick(difference, 'partnerOrgId', 'stationId', 'shareMonth', 'preRentCheckResult', 'preRentCheckReason')},
    ${pick(bill, 'preRentApprovedExcess')}`;

export type CheckedBill = RowOf<typeof CHECKED_BILLS>;

/**
 * The unpaid bills with a deduction that have a result, of all partners that we pay for at these stations. Bills whose
 * push is not compared or refreshed yet are left out, because their own refresh makes the check.
 * @param except leaves out the bills that have this result and reason, unless their station has changed hands
 */
export async function listCheckedBills(
  db: Db,
  platformStationIds: readonly string[],
  except: PreRentCheck | null,
): Promise<CheckedBill[]> {
  if (platformStationIds.length === 0) return [];
  // Without `withDeferred`, this statement would make the transaction write its differences twice (ENG-20).
  return db.withDeferred(CHANGED_DIFFERENCES, async (changed) => {
    const bills = await db.many(sql`${CHECKED_BILLS}
        FROM ${mapping.by('idx_mapping_platform')}
        STRAIGHT_JOIN ${partner.by('PRIMARY')}
           ON ${partner.partnerOrgId} = ${mapping.partnerOrgId} AND ${is(partner.paymentFlow, 'ENABLED')}
        STRAIGHT_JOIN ${account.by('uk_partner_account')}
           ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
          AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
        STRAIGHT_JOIN ${bill.by('idx_partner_bill_touched')}
         ON ${bill.customerAccountId} = ${account.id} AND ${isTouchedOrCarriedAbove(account, bill, 'unpaidDeductions', sql`0`)}
      STRAIGHT_JOIN ${difference.by('uk_income_difference')}
         ON ${difference.partnerOrgId} = ${mapping.partnerOrgId} AND ${difference.stationId} = ${mapping.platformStationId}
        AND ${difference.shareMonth} = ${bill.billYearMonth}
      WHERE ${mapping.platformStationId} IN (${platformStationIds})
         AND ${difference.preRentCheckResult} IS NOT NULL
         AND IF(${difference.preRentCheckResult} <=> ${except?.result ?? null}
                AND ${difference.preRentCheckReason} <=> ${except?.reason ?? null},
                ${hasChangedHands(difference.stationId)}, TRUE)
         AND ${difference.acceptNo} = ${bill.acceptNo} AND ${bill.deductionAmount} > 0
         AND ${isNot(bill.paymentStatus, 'PAID')} AND ${is(bill.paymentBasis, 'RENT')}`);
    return bills.filter(({ diffId }) => !changed.has(diffId));
  });
}

const compared = outerAlias(IncomeDifference, 'd');
const mapped = outerAlias(StationMappingTable, 'm');

/** The values of the difference are null if the bill was not compared yet. */
export function findBillForCheck(db: Db, partnerBillId: string) {
  return db.maybeOne(sql`SELECT ${pick(bill, 'partnerOrgId', 'billYearMonth', 'paymentStatus')},
        ${pick(bill, 'preRentApprovedExcess', 'paymentBasis')}, ${bill.deductionAmount.as('deduction')},
        ${pick(mapped, 'platformStationId')}, ${compared.id.as('diffId')}, ${pick(compared, 'preRentCheckResult')}
      FROM ${bill}
      JOIN ${account} ON ${account.id} = ${bill.customerAccountId}
      LEFT JOIN ${mapped}
        ON ${mapped.partnerOrgId} = ${account.partnerOrgId} AND ${mapped.partnerStationNo} = ${account.partnerStationNo}
      LEFT JOIN ${compared}
        ON ${compared.partnerOrgId} = ${bill.partnerOrgId} AND ${compared.stationId} = ${mapped.platformStationId}
       AND ${compared.shareMonth} = ${bill.billYearMonth}
      WHERE ${bill.id} = ${partnerBillId} AND ${bill.delFlag} = 0`);
}

/** The caller holds the guard of the bill's platform station. */
export async function writePreRentApproval(
  db: Db,
  partnerBillId: string,
  approval: { readonly excess: string; readonly actor: string; readonly reason: string },
): Promise<void> {
  await db.changeExactly(
    1,
    'approving a deduction',
    sql`UPDATE ${bill}
      SET ${bill.preRentApprovedExcess} = ${approval.excess}, ${bill.preRentApprovedBy} = ${approval.actor},
          ${bill.preRentApprovedTime} = NOW(3), ${bill.preRentApprovedReason} = ${approval.reason},
          ${bill.updateTime} = NOW(3)
      WHERE ${bill.id} = ${partnerBillId}`,
  );
}
