/**
 * The figures of the console's first page, "Today": one month of all partners. Most are a number of bills with their
 * amount. `domain/today.ts` combines them.
 */

import { type ObstacleCode, readObstacles } from '../../domain/obstacles/obstacles.ts';
import type { BillsOfReason, MonthFigures } from '../../domain/overview/month-counts.ts';
import { type BillGroup, type Bills, type LockedOrFailed, sumOfBills } from '../../domain/overview/today.ts';
import { Place, placesOf } from '../../domain/pushes/place.ts';
import type { Db } from '../db.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { PaymentFailure } from '../entities/payment-result.ts';
import { OpenPush, Push, PushCompletion, PushMonth } from '../entities/push.ts';
import { hasFailedPayment, isInOrder } from '../ledger/in-order-or-failed.ts';
import { billedAmountOf, outstandingOf } from '../ledger/worth.ts';
import { hasFirstObstacle, obstaclesOfBill } from '../obstacles/bill-obstacles.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { EXPECTED, expectedStations } from '../pushes/completeness.ts';
import {
  EXCEPTIONS,
  IS_REPLACED,
  JOIN_BILL_OF_ROW,
  push,
  pushedRow,
  rowPlace,
} from '../pushes/replaced-rows.ts';
import { AS, alias, is, isNot, pick, picked, sql } from '../statement.ts';
import { EXPECTED_RENT, joinExpectedRent } from './missing-stations.ts';

const completion = alias(PushCompletion, 'its_completion');
const pushMonth = alias(PushMonth, 'its_month');
const openPush = alias(OpenPush);
const monthBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const lock = alias(BillLock, 'l');
const partner = alias(PartnerTable, 'p');
const failure = alias(PaymentFailure, 'x');
/** `picked` names the columns of a subquery. `ofStation` is for `stations` in `readUnfinishedBills`. */
const unbilled = picked(StationMappingTable, 'unbilled');
const failedBills = picked(PaymentFailure, 'failed_bills');
const ofStation = picked(Push);

const BILLED = billedAmountOf(monthBill);

interface Counted {
  readonly partnerOrgId: string;
  readonly bills: string;
  readonly amount: string | null;
}

/** The key is the partner's id. */
export type BillsOfPartners = ReadonlyMap<string, Bills>;

const billsOf = ({ bills, amount }: Counted): Bills => ({ bills: Number(bills), amount: amount ?? '0.00' });

function byPartner(rows: readonly Counted[]): BillsOfPartners {
  const groups = Map.groupBy(rows, ({ partnerOrgId }) => partnerOrgId);
  return new Map([...groups].map(([partnerOrgId, own]) => [partnerOrgId, sumOfBills(own.map(billsOf))]));
}

export async function listNamedPartners(db: Db) {
  return db.many(
    sql`SELECT ${pick(partner, 'partnerOrgId', 'name', 'paused', 'paymentCycle')} FROM ${partner} ORDER BY ${partner.partnerOrgId}`,
  );
}

/**
 * The largest possible LIMIT. It cuts nothing off, but makes MySQL finish the subquery before the joins. Otherwise it
 * would also look up the expected rent of stations that have a bill.
 */
const ALL_ROWS = sql`18446744073709551615`;
/** The columns of the subquery `unbilled` with which `joinExpectedRent` finds the bills for its estimate. */
const UNBILLED = {
  accountId: sql`unbilled.billingAccount`,
  lastMonth: sql`unbilled.lastMonth`,
  partnerOrgId: unbilled.partnerOrgId,
  platformStationId: unbilled.platformStationId,
};

/**
 * Counts the stations that should have a bill for the month, but have no stored one (`unbilled`). If a bill was
 * accepted and only waits to be written, it has an `unwrittenRent` and is `processing`. The others are `missing`, with
 * an estimated rent. `expectedStations` is the WITH clause that defines the table `expected`.
 */
export async function readExpected(
  db: Db,
  month: string,
): Promise<Record<'missing' | 'processing', BillsOfPartners> & Pick<MonthFigures, 'missingByCycle'>> {
  const rows = await db.many(
    sql`${expectedStations(null, month)}
          SELECT ${pick(unbilled, 'partnerOrgId', 'paymentCycle')}, unbilled.unwrittenRent IS NULL ${AS.numeric('isMissing')},
                 COUNT(*) ${AS.text('bills')},
                 SUM(COALESCE(unbilled.unwrittenRent, ${EXPECTED_RENT})) ${AS.textOrNull('amount')}
            FROM (SELECT ${EXPECTED.partnerOrgId}, ${EXPECTED.platformStationId}, ${EXPECTED.paymentCycle},
                         billingAccount, lastMonth, unwrittenRent
                    FROM expected
                   WHERE ${EXPECTED.billId} IS NULL LIMIT ${ALL_ROWS}) unbilled
            ${joinExpectedRent(month, UNBILLED)}
           GROUP BY ${unbilled.partnerOrgId}, ${unbilled.paymentCycle}, isMissing`,
  );
  const missing = rows.filter((one) => Number(one.isMissing) === 1);
  const partners = missing.length === 0 ? [] : await listNamedPartners(db);
  const cycles = new Map(partners.map((one) => [one.partnerOrgId, one.paymentCycle]));
  return {
    missing: byPartner(missing),
    missingByCycle: missing.map((one) => ({
      ...billsOf(one),
      partnerOrgId: one.partnerOrgId,
      cycle: one.paymentCycle ?? cycles.get(one.partnerOrgId) ?? null,
    })),
    processing: byPartner(rows.filter((one) => Number(one.isMissing) === 0)),
  };
}

/** Bills with the same partner, payment status and obstacles. `billed` is their own rent. */
export type ObstacleGroup = BillGroup &
  Readonly<Record<'partnerOrgId' | 'obstacles' | 'outstanding' | 'billed', string>>;

/** @param by the metrics need no obstacles, and save their look-ups */
export async function listBillGroups(
  db: Db,
  month: string,
  by: 'STATUS' | 'OBSTACLES',
): Promise<ObstacleGroup[]> {
  const rows = await db.many(
    sql`SELECT ${pick(monthBill, 'partnerOrgId', 'paymentStatus')},
               ${by === 'STATUS' ? '' : obstaclesOfBill(monthBill, 'ALL')} ${AS.text('obstacles')},
               COUNT(*) ${AS.text('bills')}, SUM(${BILLED}) ${AS.text('rent')},
               SUM(GREATEST(0, ${monthBill.paidAmount} - ${BILLED})) ${AS.text('paidBeyondRent')},
               SUM(${outstandingOf(monthBill)}) ${AS.text('outstanding')}, SUM(${monthBill.rent}) ${AS.text('billed')},
               SUM(${monthBill.paidAmount}) ${AS.text('paid')}, SUM(${monthBill.currentPayable}) ${AS.text('payable')}
          FROM ${monthBill.by('idx_partner_bill_list')} WHERE ${monthBill.billYearMonth} = ${month}
         GROUP BY 1, 2, 3`,
  );
  return rows.map((one) => ({ ...one, bills: Number(one.bills) }));
}

/** The month's bills whose first obstacle is one of these. */
export async function listBillIds(
  db: Db,
  month: string,
  obstacles: readonly ObstacleCode[],
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(monthBill, 'id')} FROM ${monthBill.by('idx_partner_bill_list')}
         WHERE ${monthBill.billYearMonth} = ${month} AND ${hasFirstObstacle(monthBill, obstacles)}`,
  );
  return rows.map(({ id }) => id);
}

/** Payable bills that a payment order has locked, and the other payable bills whose last payment failed. */
export async function readLockedOrFailed(db: Db, month: string): Promise<LockedOrFailed> {
  return {
    inPayment: await readInPayment(db, month),
    paymentFailed: sumOfBills(await readFailedPayments(db, month)),
  };
}

/** By their first obstacle. */
export async function readFailedPayments(db: Db, month: string): Promise<BillsOfReason[]> {
  const rows = await db.many(
    sql`SELECT SUBSTRING_INDEX(${obstaclesOfBill(monthBill, 'UP_TO_ORDER')}, ',', 1) ${AS.text('first')},
               COUNT(*) ${AS.text('bills')}, SUM(${monthBill.currentPayable}) ${AS.text('amount')}
            FROM (SELECT DISTINCT ${pick(failure, 'partnerBillId')} FROM ${failure.by('idx_payment_failure_month')}
                    WHERE ${failure.billYearMonth} = ${month}) failed_bills
            STRAIGHT_JOIN ${monthBill.by('PRIMARY')} ON ${monthBill.id} = ${failedBills.partnerBillId}
           WHERE ${monthBill.currentPayable} > 0 AND ${hasFailedPayment(monthBill.id)} AND NOT ${isInOrder(monthBill.id)}
           GROUP BY 1 ORDER BY 1`,
  );
  return rows.map(({ first, bills, amount }) => ({
    obstacle: readObstacles(first)[0] ?? null,
    bills: Number(bills),
    amount,
  }));
}

export async function readInPayment(db: Db, month: string): Promise<Bills> {
  const { bills, amount } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, SUM(${monthBill.currentPayable}) ${AS.textOrNull('amount')}
            FROM ${lock.by('idx_bill_lock_list')}
            STRAIGHT_JOIN ${monthBill.by('PRIMARY')} ON ${monthBill.id} = ${lock.partnerBillId}
           WHERE ${lock.billYearMonth} = ${month} AND ${isLive(lock)}
             AND ${monthBill.currentPayable} > 0`,
  );
  return { bills: Number(bills), amount: amount ?? '0.00' };
}

const UNDER_WAY = placesOf('under way').map((place) => Place[place]);

/**
 * Bills of the month that are being processed, and bills that were refused or have failed and were not replaced by a
 * later push. A station counts once, and as under way if any of its pushed rows is.
 */
export async function readUnfinishedBills(
  db: Db,
  month: string,
): Promise<{ readonly underWay: BillsOfPartners; readonly failed: BillsOfPartners }> {
  // Skips pushes that have ended without any problem, so that their rows are not read.
  const mayHaveUnfinishedRows = sql`(${push.refusedCount} > 0
    OR EXISTS (SELECT 1 FROM ${openPush} WHERE ${openPush.pushId} = ${push.pushId})
    OR EXISTS (SELECT 1 FROM ${completion}
                WHERE ${completion.pushId} = ${push.pushId} AND ${completion.exceptionCount} > 0))`;
  const rows = await db.many(
    sql`SELECT ${pick(ofStation, 'partnerOrgId')}, stations.isUnderWay ${AS.numeric('isUnderWay')},
               COUNT(*) ${AS.text('bills')}, SUM(rent) ${AS.textOrNull('amount')} FROM (
            SELECT ${pick(push, 'partnerOrgId')}, ${pushedRow.partnerStationNo} stationNo,
                   MAX(${rowPlace.place} IN (${UNDER_WAY})) isUnderWay, MAX(${rowPlace.rent}) rent
              FROM ${pushMonth.by('idx_push_month')}
              STRAIGHT_JOIN ${push.by('PRIMARY')} ON ${push.pushId} = ${pushMonth.pushId}
              STRAIGHT_JOIN ${rowPlace.by('PRIMARY')} ON ${rowPlace.pushId} = ${push.pushId}
               AND ${rowPlace.place} IN (${[...UNDER_WAY, ...EXCEPTIONS]})
              STRAIGHT_JOIN ${pushedRow.by('PRIMARY')}
                ON ${pushedRow.pushId} = ${rowPlace.pushId} AND ${pushedRow.rowNo} = ${rowPlace.rowNo}
               AND ${pushedRow.billYearMonth} = ${month}
              ${JOIN_BILL_OF_ROW}
             WHERE ${pushMonth.billYearMonth} = ${month} AND ${mayHaveUnfinishedRows} AND NOT ${IS_REPLACED}
             GROUP BY ${push.partnerOrgId}, ${pushedRow.partnerStationNo}) stations
           GROUP BY ${ofStation.partnerOrgId}, isUnderWay`,
  );
  return {
    underWay: byPartner(rows.filter((one) => Number(one.isUnderWay) === 1)),
    failed: byPartner(rows.filter((one) => Number(one.isUnderWay) === 0)),
  };
}

export async function readBillsToCheck(
  db: Db,
  month: string,
): Promise<Pick<MonthFigures, 'mismatched' | 'mismatchedToCheck' | 'pushedAgain'>> {
  const isToCheck = sql`COALESCE(${difference.partnerQueryStatus}, 'NOT_VERIFIED') = 'NOT_VERIFIED'`;
  const mismatched = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, SUM(${difference.rentDifference}) ${AS.textOrNull('amount')},
               SUM(${isToCheck}) ${AS.textOrNull('toCheck')},
               SUM(IF(${isToCheck}, ${difference.rentDifference}, NULL)) ${AS.textOrNull('amountToCheck')}
            FROM ${difference.by('idx_difference_list')}
           WHERE ${difference.shareMonth} = ${month} AND ${is(difference.status, 'MISMATCHED')}`,
  );
  const pushedAgain = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}, SUM(${BILLED}) ${AS.textOrNull('amount')}
          FROM ${monthBill.by('idx_partner_bill_list')}
           WHERE ${monthBill.billYearMonth} = ${month} AND ${is(monthBill.partnerQueryStatus, 'NOT_VERIFIED')}
             AND ${is(monthBill.lostVerification, 'PUSHED_AGAIN')} AND ${isNot(monthBill.paymentStatus, 'PAID')}`,
  );
  return {
    pushedAgain: { bills: Number(pushedAgain.bills), amount: pushedAgain.amount ?? '0.00' },
    mismatched: { bills: Number(mismatched.bills), amount: mismatched.amount ?? '0.00' },
    mismatchedToCheck: { bills: Number(mismatched.toCheck), amount: mismatched.amountToCheck ?? '0.00' },
  };
}

export async function countMatchingToCheck(db: Db, month: string): Promise<number> {
  const { bills } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')} FROM ${difference.by('idx_difference_list')}
         WHERE ${difference.shareMonth} = ${month} AND ${is(difference.status, 'MATCHED')}
           AND ${is(difference.partnerQueryStatus, 'NOT_VERIFIED')} AND ${is(difference.paymentStatus, 'NOT_VERIFIED')}`,
  );
  return Number(bills);
}
