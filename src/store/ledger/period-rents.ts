/** Reads both sides' rents from the differences, for the rule that a whole period may be rounded once (DIF-18). */
import {
  type BilledMonth,
  findRoundedMonths,
  type MonthRange,
  ROUNDING_MAX,
} from '../../domain/ledger/period-rounding.ts';
import { amount, moneyText, sumOf } from '../../domain/money.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { DifferingVerification } from '../entities/differing-bill.ts';
import { PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { listPlans } from '../rent-plans/rent-plans.ts';
import { AS, alias, pick, type RowOf, type Statement, sql } from '../statement.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const plan = alias(RentPlanTable, 'rent_plan');
const verification = alias(DifferingVerification, 'v');

/** As `differsSlightly`. */
const DIFFERS_SLIGHTLY = sql`${difference.bothSidesReady} = 1 AND ${difference.diffRent} <> 0
  AND ABS(${difference.diffRent}) <= CAST(${ROUNDING_MAX} AS DECIMAL(18, 2))`;

/** Most months have equal rents, and need no look-up. */
const ifDiffering = (rows: Statement) =>
  sql`IF(${difference.diffRent} = 0, 0, (SELECT COUNT(*) FROM ${rows}))`;

const COMPARED = sql`${pick(difference, 'stationId', 'partnerBillId', 'platformBillId', 'acceptNo', 'status')},
  ${difference.shareMonth.as('month')}, ${pick(difference, 'partnerRent', 'platformRent', 'partnerQueryStatus')},
  ${pick(difference, 'paidAmount', 'partnerDeduction', 'partnerFreeze')},
  ${ifDiffering(sql`${bill.by('PRIMARY')} WHERE ${bill.id} = ${difference.partnerBillId} AND ${bill.ourAmounts} IS NOT NULL`)} ${AS.numeric('paysOurs')},
  ${ifDiffering(sql`${lock.by('idx_bill_lock_bill')} WHERE ${lock.partnerBillId} = ${difference.partnerBillId} AND ${isLive(lock)}`)} ${AS.numeric('orders')},
  ${ifDiffering(sql`${verification} WHERE ${verification.partnerBillId} = ${difference.partnerBillId}`)} ${AS.numeric('isAccepted')}`;

/** A month as it was last compared. If a clerk has chosen our amount, `theirs` is our rent. */
export type ComparedRents = RowOf<typeof COMPARED> & BilledMonth & { readonly isInOrder: boolean };

/** @returns all months, by station */
export async function readComparedRents(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
): Promise<Map<string, ComparedRents[]>> {
  if (stationIds.length === 0) return new Map();
  const rows = await db.many(sql`SELECT ${COMPARED} FROM ${difference.by('uk_income_difference')}
    WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} IN (${stationIds})`);
  const months = rows.map((row) => {
    const ours = row.platformBillId === null ? null : row.platformRent;
    const theirs = row.partnerBillId === null ? null : Number(row.paysOurs) > 0 ? ours : row.partnerRent;
    const isInOrder = Number(row.orders) > 0;
    const paid = amount(row.paidAmount).isZero()
      ? null
      : moneyText(sumOf([row.paidAmount, row.partnerDeduction, row.partnerFreeze]));
    const committed = Number(row.isAccepted) > 0 ? null : isInOrder ? theirs : paid;
    return { ...row, theirs, ours, committed, isInOrder };
  });
  return Map.groupBy(months, ({ stationId }) => stationId);
}

/** @returns by station, the months whose rents differ only by rounding */
export async function readRoundedMonths(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
): Promise<Map<string, Set<string>>> {
  const plans = await listPlans(db, stationIds);
  const rents = await readComparedRents(db, partnerOrgId, [...plans.keys()]);
  return new Map([...rents].map(([id, months]) => [id, findRoundedMonths(plans.get(id)!.rows, months)]));
}

/** Those of the stations that have slightly differing rents in these months. */
export async function filterSlightlyDiffering(
  db: Db,
  partnerOrgId: string,
  stationIds: readonly string[],
  { from, to }: MonthRange,
): Promise<string[]> {
  if (stationIds.length === 0) return [];
  const rows =
    await db.many(sql`SELECT ${pick(difference, 'stationId')} FROM ${difference.by('uk_income_difference')}
    WHERE ${difference.partnerOrgId} = ${partnerOrgId} AND ${difference.stationId} IN (${stationIds})
      AND ${difference.shareMonth} BETWEEN ${from} AND ${to} AND ${DIFFERS_SLIGHTLY}`);
  return rows.map(({ stationId }) => stationId);
}

/** The slightly differing bills of all partners, at those of the stations that have or had a plan. */
export async function listSlightlyDifferingBills(db: Db, stationIds: readonly string[]) {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(difference, 'partnerOrgId')}, ${difference.stationId.as('platformStationId')},
               ${difference.shareMonth.as('billYearMonth')}, ${difference.partnerBillId} ${AS.text('billId')}
          FROM ${plan.by('PRIMARY')}
          STRAIGHT_JOIN ${mapping.by('idx_mapping_platform')} ON ${mapping.platformStationId} = ${plan.platformStationId}
          STRAIGHT_JOIN ${difference.by('uk_income_difference')}
             ON ${difference.partnerOrgId} = ${mapping.partnerOrgId} AND ${difference.stationId} = ${plan.platformStationId}
         WHERE ${plan.platformStationId} IN (${stationIds}) AND ${difference.partnerBillId} IS NOT NULL AND ${DIFFERS_SLIGHTLY}`,
  );
}
