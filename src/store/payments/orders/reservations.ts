/**
 * Reads the selected bills that a submit must reserve, and writes its order bills and bill locks (PAY-3, DEC-11).
 *
 * A submit builds a new version of a payment order. Each of its bills is either reserved, with a new lock, or kept: the
 * order's published version holds the lock already. `dataVersion` is the number of a version within its order.
 */

import { liveLockKey } from '../../../domain/payments/orders/payment-submit.ts';
import type { Db } from '../../db.ts';
import { IncomeDifference } from '../../entities/difference.ts';
import { PartnerBill } from '../../entities/income.ts';
import { BillLock, OrderBill } from '../../entities/payment.ts';
import { SelectionSessionBill } from '../../entities/selection.ts';
import { forgetCarriedBooks } from '../../ledger/carried-books.ts';
import { columnsOf, LOCKS_CHECKED, lookUpObstacles } from '../../obstacles/look-ups.ts';
import {
  AS,
  alias,
  columnNames,
  insertInto,
  matches,
  outerAlias,
  type Picked,
  pick,
  picked,
  type RowOf,
  type Statement,
  sql,
  tableName,
} from '../../statement.ts';
import { textInSql } from '../../text-in-sql.ts';
import { isLive } from '../locks/bill-locks.ts';
import type { SubmitIdentity, VersionRow } from './payment-orders.ts';

const partnerBill = outerAlias(PartnerBill, 'b');
const sessionBills = alias(SelectionSessionBill);
const selected = alias(SelectionSessionBill, 'c');
const difference = outerAlias(IncomeDifference, 'd');
const billLock = outerAlias(BillLock, 'l');
const orderBill = alias(OrderBill, 'o');
/** The columns of the subquery `next_bills` in `listStationsToReserve`. */
const nextBills = picked(SelectionSessionBill);

/**
 * A selected bill, read while its guard is held. The values come from bills and payments, not from the snapshots.
 * - `named` is 1 if the bill was selected by its id, and 0 otherwise.
 * - `diffId` is null if the bill no longer exists, or has no difference any more.
 * - The lock is the live one on the station's month. Its values are null if the month is free.
 */
export type ReservableBill = RowOf<typeof RESERVABLE_COLUMNS>;

/**
 * The next stations with selected bills, in ascending order. All bills of a station are taken together, so that its
 * guard is locked once. So the last station may bring the number of bills above `billsMax`.
 */
export async function listStationsToReserve(
  db: Db,
  sessionId: string,
  afterStationId: string,
  billsMax: number,
) {
  return db.many(
    sql`SELECT ${pick(nextBills, 'platformStationId')}, MIN(${nextBills.billYearMonth}) ${AS.text('fromMonth')}
       FROM (SELECT ${pick(sessionBills, 'platformStationId', 'billYearMonth')} FROM ${sessionBills.by('PRIMARY')}
              WHERE ${sessionBills.sessionId} = ${sessionId} AND ${sessionBills.platformStationId} > ${afterStationId}
              ORDER BY ${sessionBills.platformStationId}, ${sessionBills.billYearMonth}
              LIMIT ${billsMax}) next_bills
      GROUP BY ${nextBills.platformStationId} ORDER BY ${nextBills.platformStationId}`,
  );
}

const RESERVABLE_COLUMNS = sql`${pick(selected, 'platformStationId', 'billYearMonth', 'partnerBillId', 'named')},
  ${difference.id.as('diffId')}, ${pick(partnerBill, 'paymentBasis', 'rent', 'preRent', 'ourAmounts', 'raisedTo', 'cutTo')},
  ${partnerBill.deductionAmount.as('deduction')},
  ${partnerBill.freezeAmount.as('freeze')}, ${pick(partnerBill, 'partnerQueryStatus')},
  ${pick(difference, 'preRentCheckResult')}, ${billLock.id.as('lockId')},
  ${billLock.paymentOrderId.as('lockOrderId')}, ${billLock.dataVersion.as('lockDataVersion')},
  ${lookUpObstacles(columnsOf(partnerBill.partnerOrgId, selected), LOCKS_CHECKED)} ${AS.text('obstacles')}`;

export async function listReservableBills(
  db: Db,
  sessionId: string,
  stationIds: readonly string[],
): Promise<ReservableBill[]> {
  if (stationIds.length === 0) return [];
  return db.many(
    sql`SELECT ${RESERVABLE_COLUMNS}
       FROM ${selected.by('PRIMARY')}
       LEFT JOIN ${partnerBill.by('PRIMARY')}
         ON ${partnerBill.id} = ${selected.partnerBillId} AND ${partnerBill.delFlag} = 0
       LEFT JOIN ${difference.by('uk_income_difference')}
         ON ${difference.partnerOrgId} = ${partnerBill.partnerOrgId}
        AND ${difference.stationId} = ${selected.platformStationId}
        AND ${difference.shareMonth} = ${selected.billYearMonth} AND ${difference.partnerBillId} = ${partnerBill.id}
       LEFT JOIN ${billLock.by('idx_bill_lock_station')}
         ON ${billLock.platformStationId} = ${selected.platformStationId}
        AND ${billLock.billYearMonth} = ${selected.billYearMonth}
        AND ${isLive(billLock)}
      WHERE ${selected.sessionId} = ${sessionId} AND ${selected.platformStationId} IN (${stationIds})
      ORDER BY ${selected.platformStationId}, ${selected.billYearMonth}`,
  );
}

export type NewOrderBill = Picked<
  typeof orderBill,
  'platformStationId' | 'billYearMonth' | 'partnerBillId' | 'amount'
>;

/** Writes the bills that are reserved for a version. Their amounts are fixed from now on. */
export async function insertReservedBills(
  db: Db,
  partnerOrgId: string,
  version: VersionRow,
  bills: readonly NewOrderBill[],
): Promise<void> {
  if (bills.length === 0) return;
  await forgetCarriedBooks(db, bills);
  await db.changeExactly(
    bills.length,
    'writing order bills',
    insertInto(
      OrderBill,
      bills.map((bill) => ({
        paymentOrderId: version.paymentOrderId,
        paymentOrderVersionId: version.id,
        dataVersion: version.targetDataVersion,
        partnerOrgId,
        partnerBillId: bill.partnerBillId,
        platformStationId: bill.platformStationId,
        billYearMonth: bill.billYearMonth,
        amount: bill.amount,
      })),
    ),
  );
}

/**
 * Creates a RESERVED lock for each of the version's new bills on these stations (PAY-3). If another order has a live
 * lock, the unique key refuses the new one.
 */
export async function insertReservedLocks(
  db: Db,
  version: VersionRow,
  bills: readonly NewOrderBill[],
): Promise<void> {
  if (bills.length === 0) return;
  await db.changeExactly(
    bills.length,
    'reserving bill locks',
    sql`INSERT INTO ${tableName(BillLock)}
       (${columnNames(BillLock, 'lockKey', 'lockStatus', 'platformStationId', 'billYearMonth')},
        ${columnNames(BillLock, 'partnerOrgId', 'partnerBillId', 'paymentOrderId')},
        ${columnNames(BillLock, 'paymentOrderVersionId', 'orderBillId', 'sessionId', 'submitAttempt')},
        ${columnNames(BillLock, 'submitToken', 'dataVersion')})
     SELECT ${LIVE_LOCK_KEY}, 'RESERVED', ${orderBill.platformStationId}, ${orderBill.billYearMonth},
            ${orderBill.partnerOrgId}, ${orderBill.partnerBillId}, ${orderBill.paymentOrderId},
            ${orderBill.paymentOrderVersionId}, ${orderBill.id},
            ${version.sessionId}, ${version.submitAttempt}, ${version.submitToken}, ${orderBill.dataVersion}
       FROM ${orderBill.by('uk_order_bill')}
      WHERE ${orderBill.paymentOrderVersionId} = ${version.id}
        AND ${orderBill.platformStationId} IN (${[...new Set(bills.map((bill) => bill.platformStationId))]})
        AND ${orderBill.kept} = 0
      ORDER BY ${orderBill.platformStationId}, ${orderBill.billYearMonth}`,
  );
}

/** Takes over bills that the order's published version holds. Their amounts stay as they were fixed then (PAY-3). */
export async function insertKeptBills(
  db: Db,
  version: VersionRow,
  lockIds: readonly string[],
): Promise<void> {
  if (lockIds.length === 0) return;
  await db.changeExactly(
    lockIds.length,
    'taking order bills over',
    sql`INSERT INTO ${tableName(OrderBill)}
       (${columnNames(OrderBill, 'paymentOrderId', 'paymentOrderVersionId', 'dataVersion')},
        ${columnNames(OrderBill, 'partnerOrgId', 'partnerBillId', 'platformStationId')},
        ${columnNames(OrderBill, 'billYearMonth', 'amount', 'kept')})
     SELECT ${orderBill.paymentOrderId}, ${version.id}, ${version.targetDataVersion}, ${orderBill.partnerOrgId},
     ${orderBill.partnerBillId},
            ${orderBill.platformStationId},
            ${orderBill.billYearMonth},
            ${orderBill.amount}, 1
       FROM ${billLock.by('PRIMARY')}
       STRAIGHT_JOIN ${orderBill.by('PRIMARY')} ON ${orderBill.id} = ${billLock.orderBillId}
      WHERE ${billLock.id} IN (${lockIds})`,
  );
}

/** An SQL expression that builds the key of an order bill's live lock. The order bill must have the SQL alias `o`. */
export const LIVE_LOCK_KEY = textInSql(liveLockKey, orderBill.platformStationId, orderBill.billYearMonth);

/** The condition that a lock (SQL alias `l`) belongs to a submit (LCK-14). */
export function ofSubmit(submit: SubmitIdentity): Statement {
  const { paymentOrderId, sessionId, submitAttempt, targetDataVersion: dataVersion } = submit;
  return matches(billLock, { paymentOrderId, sessionId, submitAttempt, dataVersion });
}

/** Whether the submit still holds any lock, RESERVED or ACTIVE. */
export async function holdsLiveLocks(db: Db, version: VersionRow): Promise<boolean> {
  const lock = await db.maybeOne(
    sql`SELECT ${billLock.id} FROM ${billLock.by('idx_bill_lock_submit')}
      WHERE ${ofSubmit(version)} AND ${isLive(billLock)} LIMIT 1`,
  );
  return lock !== null;
}

export interface VersionLocks {
  /** All order bills of the version. */
  readonly bills: number;
  /** Bills with a live lock of the submit. */
  readonly reserved: number;
  /** Kept bills whose lock the published version holds. */
  readonly kept: number;
}

/**
 * `reserved` and `kept` must add up to `bills` (PAY-3, PAY-4). `publishedVersion` is the number of the order's
 * published version, or null if it has none.
 */
export async function countVersionLocks(
  db: Db,
  version: VersionRow,
  publishedVersion: string | null,
): Promise<VersionLocks> {
  const row = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')},
                 COALESCE(SUM(${orderBill.kept} = 0 AND ${billLock.orderBillId} = ${orderBill.id}
                 AND ${ofSubmit(version)}),
                                     0) ${AS.text('reserved')},
            COALESCE(SUM(${orderBill.kept} = 1 AND ${billLock.paymentOrderId} = ${orderBill.paymentOrderId}
                         AND ${billLock.dataVersion} = ${publishedVersion}), 0) ${AS.text('kept')}
       FROM ${orderBill.by('uk_order_bill')}
       LEFT JOIN ${billLock.by('uk_bill_lock_key')}
         ON ${billLock.lockKey} = ${LIVE_LOCK_KEY} AND ${isLive(billLock)}
      WHERE ${orderBill.paymentOrderVersionId} = ${version.id}`,
  );
  return { bills: Number(row.bills), reserved: Number(row.reserved), kept: Number(row.kept) };
}
