/**
 * A month that is in an order or paid keeps its household and its project company, whatever changes later (HIS-3).
 * The order has stored both (LST-7). An earlier payment has no order, and gets its name and its owners before the first change.
 */

import { FIRST_OWNER } from '../../domain/stations/periods.ts';
import type { Db } from '../db.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { BillLock, OrderBill } from '../entities/payment.ts';
import { OrderBillNames } from '../entities/payment-list.ts';
import { EarlierPayment, PaymentFact } from '../entities/payment-result.ts';
import { OwnerChange } from '../entities/station-history.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { type BillColumns, isValidFor } from '../payments/results/paid-amounts.ts';
import { AS, alias, outerAlias, pick, type Statement, sql } from '../statement.ts';
import { formerNameOf } from './periods.ts';

const orderBill = alias(OrderBill, 'keeping_bill');
const payment = alias(PaymentFact, 'keeping_payment');
const lock = alias(BillLock, 'keeping_lock');
const earlier = alias(EarlierPayment, 'keeping_earlier');
const mapping = alias(StationMappingTable, 'm');
const sale = alias(OwnerChange, 'sale');
const station = alias(PropStation, 's');
export const namesInOrder = outerAlias(OrderBillNames, 'keeping_names');

type MonthColumns = Omit<BillColumns, 'bill'>;

/** Once an order bill has a payment, its lock no longer counts: it is only waiting for its release. */
const IS_PAID_OR_LOCKED = sql`COALESCE(
  (SELECT SUM(${payment.amount}) > 0 FROM ${payment.by('idx_payment_partner_bill')}
    WHERE ${payment.partnerBillId} = ${orderBill.partnerBillId} AND ${payment.orderBillId} = ${orderBill.id}),
  (SELECT COUNT(*) > 0 FROM ${lock.by('idx_bill_lock_order_bill')}
    WHERE ${lock.orderBillId} = ${orderBill.id} AND ${isLive(lock)}))`;

/** Selects from `namesInOrder` of the last order that holds the month or has paid it. Null if there is none. */
export function keptByOrder(selected: Statement, { partner, station, month }: MonthColumns): Statement {
  return sql`(SELECT ${selected} FROM ${orderBill.by('idx_order_bill_station')}
    LEFT JOIN ${namesInOrder} ON ${namesInOrder.orderBillId} = ${orderBill.id}
    WHERE ${orderBill.platformStationId} = ${station} AND ${orderBill.billYearMonth} = ${month}
      AND ${orderBill.partnerOrgId} = ${partner} AND ${IS_PAID_OR_LOCKED}
    ORDER BY ${orderBill.id} DESC LIMIT 1)`;
}

/** Null if the month is neither in an order nor paid, or if no name was kept. */
export function keptNameOf(columns: MonthColumns): Statement {
  return sql`COALESCE(${keptByOrder(namesInOrder.householdName, columns)},
    (SELECT ${earlier.householdName} FROM ${earlier.by('uk_earlier_payment')}
      WHERE ${isValidFor(earlier, columns)} AND ${earlier.partnerOrgId} = ${columns.partner}))`;
}

/** Null if the order bill's id is null, or if its order kept no name. */
export function nameInOrderOf(orderBillId: Statement): Statement {
  return sql`(SELECT ${namesInOrder.householdName} FROM ${namesInOrder} WHERE ${namesInOrder.orderBillId} = ${orderBillId})`;
}

/** @returns the project company that each order bill has kept, by its id */
export async function listCompaniesInOrder(
  db: Db,
  orderBillIds: readonly string[],
): Promise<Map<string | null, string | null>> {
  if (orderBillIds.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(namesInOrder, 'orderBillId', 'projectCompanyId')} FROM ${namesInOrder.by('PRIMARY')}
         WHERE ${namesInOrder.orderBillId} IN (${orderBillIds})`,
  );
  return new Map(rows.map((row) => [row.orderBillId, row.projectCompanyId]));
}

/**
 * Call this before a household's name changes, under the guards of the stations. A pushed name is not kept, because the
 * partner may be pushing the next owner's name already.
 */
export async function keepNamesOfEarlierPayments(db: Db, stationIds: readonly string[]): Promise<void> {
  if (stationIds.length === 0) return;
  const ourName = sql`(SELECT COALESCE(${mapping.householdName}, ${station.householdName})
    FROM ${mapping.by('uk_mapping_partner_platform')} STRAIGHT_JOIN ${station} ON ${station.id} = ${mapping.platformStationId}
    WHERE ${mapping.partnerOrgId} = ${earlier.partnerOrgId} AND ${mapping.platformStationId} = ${earlier.platformStationId})`;
  await db.change(sql`UPDATE ${earlier.by('uk_earlier_payment')}
    SET ${earlier.householdName} = NULLIF(COALESCE(${formerNameOf(earlier.platformStationId, earlier.billYearMonth)}, ${ourName}), '')
    WHERE ${earlier.platformStationId} IN (${stationIds}) AND ${earlier.householdName} IS NULL`);
  const laterOwners = sql`(SELECT GROUP_CONCAT(${sale.id} ORDER BY ${sale.fromMonth}) FROM ${sale}
    WHERE ${sale.platformStationId} = ${earlier.platformStationId} AND ${sale.fromMonth} <= ${earlier.billYearMonth})`;
  await db.change(sql`UPDATE ${earlier.by('uk_earlier_payment')}
    SET ${earlier.assumedOwners} = CONCAT_WS(',', ${FIRST_OWNER}, ${laterOwners})
    WHERE ${earlier.platformStationId} IN (${stationIds}) AND ${earlier.assumedOwners} IS NULL`);
}

/**
 * A release takes no guard of a station that has never changed its company. So the first change waits here for releases
 * in progress, and later releases wait for the change. The caller holds the stations' guards.
 */
export async function holdBackReleases(db: Db, stationIds: readonly string[]): Promise<void> {
  if (stationIds.length === 0) return;
  await db.many(sql`SELECT COUNT(*) ${AS.text('locks')} FROM ${lock.by('idx_bill_lock_station')}
    WHERE ${lock.platformStationId} IN (${stationIds}) LOCK IN SHARE MODE`);
}
