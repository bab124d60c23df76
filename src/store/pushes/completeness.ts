/**
 * Compares the stations that should have sent a bill for a month with those that did (COV-5). The expected stations do
 * not depend on what was received.
 */
import { Place } from '../../domain/place.ts';
import { TaskStatus } from '../../domain/task-status.ts';
import { Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { OpenPush, Push, PushCompletion, PushedRow, PushedRowPlace, PushMonth } from '../entities/push.ts';
import { isoInstant } from '../instant.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, picked, type Statement, sql, verbatim } from '../statement.ts';

const account = alias(PartnerAccount, 'account');
const bill = alias(PartnerBill, 'bill');
const completion = alias(PushCompletion, 'done');
const place = alias(PushedRowPlace, 'held');
const itsMonth = alias(PushMonth, 'its_month');
const mapping = alias(StationMappingTable, 'mapping');
const opened = alias(OpenPush);
const push = alias(Push, 'push');
const sent = alias(PushedRow, 'sent');
const task = alias(Task, 'task');
const unwrittenPush = picked(Push, 'unwritten_push');
const unwrittenOwner = picked(Push, 'unwritten');
const unwritten = picked(PushedRow, 'unwritten');

/** The columns of `expectedStations`: those picked from the mapping, and its own. */
export const EXPECTED = {
  ...picked(StationMappingTable, 'expected'),
  stationId: verbatim('expected.stationId'),
  billId: verbatim('expected.billId'),
  rent: verbatim('expected.rent'),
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
 * Every station whose mapping is active in the month, with the rent of its accepted bill. All counts and lists use this
 * definition (COV-6). The rent of a written bill comes from the bill itself. Accepted rows that are not written yet, or
 * could not be, are found in the pushes that still have station tasks.
 *
 * @param partnerOrgId null for all partners
 */
export function expectedStations(partnerOrgId: string | null, month: string): Statement {
  const ofPartner = (column: Statement) =>
    partnerOrgId === null ? verbatim('TRUE') : sql`${column} = ${partnerOrgId}`;
  return sql`
    WITH unwritten AS (
      SELECT ${unwrittenPush.partnerOrgId}, ${pick(sent, 'partnerStationNo')}, MAX(${place.rent}) rent
        FROM (SELECT ${pick(push, 'pushId', 'partnerOrgId')}
                FROM (${mayBeUnwritten(month)}) its
                JOIN ${push} ON ${push.pushId} = its.pushId AND ${ofPartner(push.partnerOrgId)}
               WHERE EXISTS (SELECT 1 FROM ${task} FORCE INDEX (idx_task_push)
                              WHERE ${task.pushId} = ${push.pushId} AND ${task.stage} = 'bill-station'
                                AND ${task.status} IN (${OPEN_STATUSES}))) unwritten_push
        STRAIGHT_JOIN ${place} ON ${place.pushId} = ${unwrittenPush.pushId}
         AND ${place.place} IN (${UNWRITTEN_PLACES})
        STRAIGHT_JOIN ${sent} ON ${sent.pushId} = ${place.pushId} AND ${sent.rowNo} = ${place.rowNo}
          AND ${sent.billYearMonth} = ${month}
       GROUP BY ${unwrittenPush.partnerOrgId}, ${sent.partnerStationNo}),
    expected AS (
      SELECT ${mapping.id} stationId, ${pick(mapping, 'partnerOrgId', 'partnerStationNo')},
             ${pick(mapping, 'partnerStationId', 'platformStationId')},
             ${account.id} accountId, ${account.lastBillMonth} lastMonth, ${bill.id} billId,
             unwritten.rent unwrittenRent, COALESCE(${bill.rent}, unwritten.rent) rent
        FROM ${mapping}
        LEFT JOIN ${account}
               ON ${account.partnerOrgId} = ${mapping.partnerOrgId}
              AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
        LEFT JOIN ${bill} ON ${bill.customerAccountId} = ${account.id} AND ${bill.billYearMonth} = ${month}
        LEFT JOIN unwritten ON ${unwrittenOwner.partnerOrgId} = ${mapping.partnerOrgId}
              AND ${unwritten.partnerStationNo} = ${mapping.partnerStationNo}
       WHERE ${ofPartner(mapping.partnerOrgId)} AND ${mapping.activeFromMonth} <= ${month}
         AND (${mapping.activeToMonth} IS NULL OR ${mapping.activeToMonth} >= ${month}))`;
}

/** Pushes that are in progress or ended with exceptions. These are few among all pushes. */
const mayBeUnwritten = (month: string): Statement => sql`
  SELECT ${opened.pushId.as('pushId')} FROM ${opened}
   UNION
  SELECT ${itsMonth.pushId} FROM ${itsMonth}
    JOIN ${completion} ON ${completion.pushId} = ${itsMonth.pushId} AND ${completion.exceptionCount} > 0
   WHERE ${itsMonth.billYearMonth} = ${month}`;

const OPEN_STATUSES = [TaskStatus.PENDING, TaskStatus.RUNNING, TaskStatus.FAILED, TaskStatus.CANCELLED];
const UNWRITTEN_PLACES = [Place.STATION_PENDING, Place.STATION_FAILED, Place.CANCELLED];

export async function readCompleteness(db: Sql, partnerOrgId: string, month: string): Promise<Completeness> {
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
  db: Sql,
  partnerOrgId: string,
  month: string,
  filter: ExpectedFilter,
): Promise<ExpectedStation[]> {
  const received = filter.received === null ? 'TRUE' : filter.received ? 'rent IS NOT NULL' : 'rent IS NULL';
  const rows = await db.many(
    sql`${expectedStations(partnerOrgId, month)}
          SELECT ${pick(EXPECTED, 'partnerStationNo', 'partnerStationId', 'platformStationId')},
                 ${EXPECTED.rent} ${AS.textOrNull('rent')}
            FROM expected
           WHERE ${EXPECTED.partnerStationNo} > ${filter.afterStationNo} AND ${verbatim(received)}
           ORDER BY ${EXPECTED.partnerStationNo} LIMIT ${verbatim(filter.limit)}`,
  );
  return rows.map((one) => ({ ...one, received: one.rent !== null }));
}
