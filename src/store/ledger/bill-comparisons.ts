/** The totals of the partners' bills on which a clerk must decide (VER-1). */

import { DIFFERING_STATUSES } from '../../domain/ledger/difference.ts';
import { statusesOf } from '../../domain/ledger/verification.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { AS, alias, is, isNot, joined, sql } from '../statement.ts';
import { allRowsOf } from './bill-page.ts';
import { DIFFERENCES, PARTNER_BILLS, type PartnerBillFilter, partnerBillFilters } from './bills.ts';
import { joinBillOf, joinDifferenceOfBill } from './difference-of-bill.ts';
import { billedAmountOf } from './worth.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');

export type UndecidedKind = 'matching' | 'differing' | 'rejectedBefore';

/** The index of bills has both columns, so bills that wait for nothing are not read. */
const IS_UNDECIDED = sql`${is(bill.partnerQueryStatus, 'NOT_VERIFIED')} AND ${isNot(bill.paymentStatus, 'NOT_APPLICABLE')}`;

/** The way from a bill to its difference costs about three times as much as the way back. */
const COST_FROM_BILL = 3;
const SAMPLED_BILLS = 500;

/** Adds up the compared bills of a filter that wait for a verdict. */
export async function sumUndecidedBills(db: Db, filter: PartnerBillFilter) {
  const ofBill = [IS_UNDECIDED, sql`${bill.delFlag} = 0`];
  const { comparison = null, projectCompanyId = null } = filter;
  const differences =
    projectCompanyId === null
      ? DIFFERENCES
      : { ...DIFFERENCES, inListOrder: DIFFERENCES.ofCompany.indexedTable };
  const rows = (await areManyUndecided(db, filter))
    ? allRowsOf(differences, filter, joinBillOf(difference), [
        projectCompanyId === null ? null : sql`${difference.projectCompanyId} = ${projectCompanyId}`,
        comparison === null ? null : sql`${difference.status} IN (${statusesOf(comparison)})`,
        ...ofBill,
        ...partnerBillFilters({ ...filter, comparison: null, projectCompanyId: null }),
      ])
    : allRowsOf(PARTNER_BILLS, filter, joinDifferenceOfBill, [...ofBill, ...partnerBillFilters(filter)]);
  return db.many<{ kind: UndecidedKind; bills: string; amount: string }>(
    sql`SELECT CASE WHEN ${is(difference.status, DIFFERING_STATUSES)} THEN 'differing'
                    WHEN ${bill.rejectedBy} IS NOT NULL THEN 'rejectedBefore'
                    ELSE 'matching' END ${AS.text('kind')},
               COUNT(*) ${AS.text('bills')}, SUM(${billedAmountOf(bill)}) ${AS.text('amount')}
        ${rows} GROUP BY 1`,
  );
}

/** Estimates whether it is cheaper to begin at all differences of a month than at the bills that wait. */
async function areManyUndecided(db: Db, filter: PartnerBillFilter): Promise<boolean> {
  const { monthFrom, monthTo, platformStationId, stationSelection, projectCompanyId = null } = filter;
  if (monthFrom === null || monthFrom !== monthTo) return false;
  if ((platformStationId ?? stationSelection) !== null) return false;
  // Only differences have an index by company.
  if (projectCompanyId !== null) return true;
  const conditions = [IS_UNDECIDED, ...partnerBillFilters({ ...filter, comparison: null })];
  const isWanted = joined(
    conditions.filter((one) => one !== null),
    ' AND ',
  );
  const { bills, undecided } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, SUM(isWanted) ${AS.textOrNull('undecided')}
          FROM (SELECT (${isWanted}) isWanted ${allRowsOf(PARTNER_BILLS, filter, sql``, [])}
                 LIMIT ${SAMPLED_BILLS}) sampled`,
  );
  return Number(undecided) * COST_FROM_BILL > Number(bills);
}
