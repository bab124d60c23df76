/**
 * Compares the stations that should have sent a bill for a month with those that did (COV-5). The expected stations do
 * not depend on what was received.
 */
import { Place, WAITING_FOR_STATION } from '../../domain/pushes/place.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill, PlatformAccount, PlatformBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { OpenPush, Push, PushCompletion, PushedRow, PushedRowPlace, PushMonth } from '../entities/push.ts';
import { RentPlanTable } from '../entities/rent-plan.ts';
import { isoInstant } from '../instant.ts';
import { AS, alias, is, type Picked, pick, picked, type Statement, sql } from '../statement.ts';
import { isActiveIn } from '../stations/mapped-months.ts';

const account = alias(PartnerAccount, 'account');
const bill = alias(PartnerBill, 'bill');
const completion = alias(PushCompletion, 'done');
const place = alias(PushedRowPlace, 'row_place');
const pushMonth = alias(PushMonth, 'its_month');
const plan = alias(RentPlanTable, 'ended_plan');
const ownAccount = alias(PlatformAccount, 'ended_account');
const ownBill = alias(PlatformBill, 'ended_bill');
const mapping = alias(StationMappingTable, 'mapping');
const openPushes = alias(OpenPush);
const push = alias(Push, 'push');
const sent = alias(PushedRow, 'sent');
const task = alias(Task, 'task');
/** The columns of the subquery `unwritten_push`: pushes with a station task that has not succeeded. */
const unwrittenPush = picked(Push, 'unwritten_push');
/** The key of the table `unwritten`. `picked` takes a column's name and type from the table that it comes from. */
const unwritten = {
  partnerOrgId: picked(Push, 'unwritten').partnerOrgId,
  partnerStationNo: picked(PushedRow, 'unwritten').partnerStationNo,
};

/** The columns of `expectedStations`: those picked from the mapping, and its own. */
export const EXPECTED = {
  ...picked(StationMappingTable, 'expected'),
  stationId: sql`expected.stationId`,
  billId: sql`expected.billId`,
  rent: sql`expected.rent`,
  /** The same as a rent of null, but an index answers it without reading the bill. */
  isMissing: sql`(expected.billId IS NULL AND expected.unwrittenRent IS NULL)`,
};

export interface Completeness {
  readonly asOf: string;
  readonly expectedStations: number;
  readonly receivedStations: number;
  /** Sum of the received rents, CNY. */
  readonly receivedAmount: string;
}

export interface ExpectedStation
  extends Picked<typeof EXPECTED, 'partnerStationNo' | 'partnerStationId' | 'platformStationId'> {
  readonly received: boolean;
  /** The received rent; null if nothing was received. */
  readonly rent: string | null;
}

/**
 * A WITH clause that all counts and lists begin with (COV-6). It defines two tables:
 * - `unwritten`: the rents of accepted rows that are not written as bills yet, or could not be. They count as received.
 *   They are searched only in pushes with a station task that has not succeeded.
 * - `expected`: every station whose mapping is active in the month. Its `rent` comes from its bill, or else from
 *   `unwritten`, and is null if the station is missing.
 *
 * @param partnerOrgId null for all partners
 * @param seeksMissing leaves out the accounts whose newest bill is of this month. One pass over all accounts finds them
 * sooner than look-ups do.
 */
export function expectedStations(
  partnerOrgId: string | null,
  month: string,
  seeksMissing = false,
): Statement {
  const ofPartner = (column: Statement) =>
    partnerOrgId === null ? sql`TRUE` : sql`${column} = ${partnerOrgId}`;
  return sql`
    WITH unwritten AS (
      SELECT ${unwrittenPush.partnerOrgId}, ${pick(sent, 'partnerStationNo')}, MAX(${place.rent}) rent
        FROM (SELECT ${pick(push, 'pushId', 'partnerOrgId')}
                FROM (${mayBeUnwritten(month)}) candidate
                JOIN ${push} ON ${push.pushId} = candidate.pushId AND ${ofPartner(push.partnerOrgId)}
               WHERE EXISTS (SELECT 1 FROM ${task.by('idx_task_push')}
                              WHERE ${task.pushId} = ${push.pushId} AND ${task.stage} = 'bill-station'
                                AND ${is(task.status, NOT_SUCCEEDED)})) unwritten_push
        STRAIGHT_JOIN ${place} ON ${place.pushId} = ${unwrittenPush.pushId}
         AND ${place.place} IN (${UNWRITTEN_PLACES})
        STRAIGHT_JOIN ${sent} ON ${sent.pushId} = ${place.pushId} AND ${sent.rowNo} = ${place.rowNo}
          AND ${sent.billYearMonth} = ${month}
       GROUP BY ${unwrittenPush.partnerOrgId}, ${sent.partnerStationNo}),
    expected AS (
      SELECT ${seeksMissing ? sql`/*+ NO_INDEX(account) */` : sql``}
             ${mapping.id} stationId, ${pick(mapping, 'partnerOrgId', 'partnerStationNo')},
             ${pick(mapping, 'partnerStationId', 'platformStationId', 'paymentCycle')},
             ${account.id} billingAccount, ${account.lastBillMonth} lastMonth, ${bill.id} billId,
             unwritten.rent unwrittenRent, COALESCE(${bill.rent}, unwritten.rent) rent
        FROM ${mapping}
        LEFT JOIN ${account}
               ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
              AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
        LEFT JOIN ${bill} ON ${bill.customerAccountId} = ${account.id} AND ${bill.billYearMonth} = ${month}
        LEFT JOIN unwritten ON ${unwritten.partnerOrgId} = ${mapping.partnerOrgId}
              AND ${unwritten.partnerStationNo} = ${mapping.partnerStationNo}
       WHERE ${ofPartner(mapping.partnerOrgId)} AND ${isActiveIn(mapping, sql`${month}`)}
         AND (${bill.id} IS NOT NULL OR unwritten.rent IS NOT NULL OR NOT ${isLeaseOverIn(month)})
         ${seeksMissing ? sql`AND NOT (${account.lastBillMonth} <=> ${month})` : sql``})`;
}

/** The plan has ended before the month, and nobody has entered our bill for it by hand. */
const isLeaseOverIn = (month: string): Statement => sql`EXISTS (SELECT 1 FROM ${plan.by('PRIMARY')}
  WHERE ${plan.platformStationId} = ${mapping.platformStationId} AND ${plan.lastDay} < ${`${month}-01`}
    AND NOT EXISTS (SELECT 1 FROM ${ownAccount}
      JOIN ${ownBill} ON ${ownBill.customerAccountId} = ${ownAccount.id} AND ${ownBill.billYearMonth} = ${month}
      WHERE ${ownAccount.partnerOrgId} = ${mapping.partnerOrgId} AND ${ownAccount.smallStationId} = ${plan.platformStationId}
        AND ${ownBill.delFlag} = 0))`;

/** Pushes that are in progress or ended with exceptions. These are few among all pushes. */
const mayBeUnwritten = (month: string): Statement => sql`
  SELECT ${openPushes.pushId.as('pushId')} FROM ${openPushes}
   UNION
  SELECT ${pushMonth.pushId} FROM ${pushMonth}
    JOIN ${completion} ON ${completion.pushId} = ${pushMonth.pushId} AND ${completion.exceptionCount} > 0
   WHERE ${pushMonth.billYearMonth} = ${month}`;

const NOT_SUCCEEDED = [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED, TaskStatus.CANCELLED];
const UNWRITTEN_PLACES = [...WAITING_FOR_STATION.map((name) => Place[name]), Place.CANCELLED];

export async function readCompleteness(db: Db, partnerOrgId: string, month: string): Promise<Completeness> {
  const counted = await db.one(
    sql`${expectedStations(partnerOrgId, month)}
          SELECT NOW(3) ${AS.text('asOf')}, COUNT(*) ${AS.text('expected')}, COUNT(rent) ${AS.text('received')},
                 SUM(rent) ${AS.textOrNull('amount')} FROM expected`,
  );
  return {
    asOf: isoInstant(counted.asOf),
    expectedStations: Number(counted.expected),
    receivedStations: Number(counted.received),
    receivedAmount: counted.amount ?? '0.00',
  };
}

export interface ExpectedFilter {
  /** Null: received and missing stations. */
  readonly received: boolean | null;
  /** Stations after this number, by the database's order. */
  readonly afterStationNo: string;
  readonly limit: number;
}

export async function listExpectedStations(
  db: Db,
  partnerOrgId: string,
  month: string,
  filter: ExpectedFilter,
): Promise<ExpectedStation[]> {
  const { isMissing } = EXPECTED;
  const received = filter.received === null ? sql`TRUE` : filter.received ? sql`NOT ${isMissing}` : isMissing;
  const rows = await db.many(
    sql`${expectedStations(partnerOrgId, month)}
          SELECT ${pick(EXPECTED, 'partnerStationNo', 'partnerStationId', 'platformStationId')},
                 ${EXPECTED.rent} ${AS.textOrNull('rent')}
            FROM expected
           WHERE ${EXPECTED.partnerStationNo} > ${filter.afterStationNo} AND ${received}
           ORDER BY ${EXPECTED.partnerStationNo} LIMIT ${filter.limit}`,
  );
  return rows.map((station) => ({ ...station, received: station.rent !== null }));
}
