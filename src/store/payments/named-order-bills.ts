/**
 * Finds the bills of a payment order's version that a file of payment results names, by their ids or by station
 * numbers. Each is returned with its paid amount and the status of its bill lock.
 */
import { PartnerAccount } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock, OrderBill, PaymentFact } from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, type Statement, sql, typed } from '../statement.ts';

const a = alias(PartnerAccount, 'a');
const f = alias(PaymentFact, 'f');
const l = alias(BillLock, 'l');
const lastLock = alias(BillLock, 'last_lock');
const m = alias(StationMappingTable, 'm');

export interface FoundOrderBill extends Picked<typeof o, 'billYearMonth' | 'amount'> {
  readonly orderBillId: string;
  readonly partnerStationNo: string | null;
  readonly householdName: string | null;
  /** CNY, minus reversals. */
  readonly paid: string;
  /** Null if the bill has no lock in this version, for example because the lock has moved to a later one. */
  readonly lockStatus: string | null;
  readonly releaseReason: string | null;
}

const o = alias(OrderBill, 'o');

/** The lock is the last one that the version created or took over for the bill. */
const COLUMNS = typed`${o.id.as('orderBillId')}, ${pick(m, 'partnerStationNo')},
                 ${pick(o, 'billYearMonth')},
  COALESCE(${m.householdName}, ${a.householdName}) ${AS.textOrNull('householdName')}, ${pick(o, 'amount')},
  COALESCE((SELECT SUM(${f.amount}) FROM ${f}
             WHERE ${f.partnerBillId} = ${o.partnerBillId} AND ${f.orderBillId} = ${o.id}), 0.00) ${AS.text('paid')},
  ${pick(l, 'lockStatus', 'releaseReason')}`;
const JOINS = `LEFT JOIN ${a}
    ON ${a.partnerOrgId} = ${m.partnerOrgId} AND ${a.partnerStationNo} = ${m.partnerStationNo}
  LEFT JOIN ${l} ON ${l.id} = (
    SELECT MAX(${lastLock.id}) FROM ${lastLock} WHERE ${lastLock.orderBillId} = ${o.id})`;

export function listOrderBillsById(
  db: Sql,
  versionId: string,
  ids: readonly string[],
): Promise<FoundOrderBill[]> {
  return read(
    db,
    sql`${o} LEFT JOIN ${m} ON ${m.partnerOrgId} = ${o.partnerOrgId}
    AND ${m.platformStationId} = ${o.platformStationId}`,
    sql`${o.paymentOrderVersionId} = ${versionId} AND ${o.id} IN (${ids})`,
  );
}

export function listOrderBillsByStation(
  db: Sql,
  version: { readonly id: string; readonly partnerOrgId: string },
  partnerStationNos: readonly string[],
): Promise<FoundOrderBill[]> {
  return read(
    db,
    sql`${m} STRAIGHT_JOIN ${o} FORCE INDEX (uk_order_bill)
          ON ${o.paymentOrderVersionId} = ${version.id} AND ${o.platformStationId} = ${m.platformStationId}`,
    sql`${m.partnerOrgId} = ${version.partnerOrgId} AND ${m.partnerStationNo} IN (${partnerStationNos})`,
  );
}

/** @param from must join `orderBill` and its `mapping` */
function read(db: Sql, from: Statement, condition: Statement): Promise<FoundOrderBill[]> {
  return db.many<FoundOrderBill>(
    typed`SELECT ${COLUMNS} FROM ${from.text} ${JOINS} WHERE ${condition.text} ORDER BY ${o.id}`,
    [...from.values, ...condition.values],
  );
}
