/**
 * Finds and creates the snapshots that a partner's month lacks (SNP-3), and reads how far their creation is. In a
 * difference, `stationId` is the platform station and `shareMonth` the bill month.
 */

import { snapshotCreationKey, snapshotTaskCode } from '../../domain/tasks/task-codes.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import type { Db } from '../db.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { Task } from '../entities/engine.ts';
import { PartnerBill } from '../entities/income.ts';
import { AS, alias, columnNames, is, joined, pick, sql, tableName } from '../statement.ts';
import { isUnfinished } from '../tasks/task-conditions.ts';
import { textInSql } from '../text-in-sql.ts';
import { COPIED_FIGURES } from './snapshots.ts';

const partnerBill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const snapshot = alias(BillSnapshot, 's');
const snapshots = alias(BillSnapshot);
const task = alias(Task, 't');

/** The data of the task that creates the missing snapshots of one month. */
export interface CreationTaskData {
  readonly mode: 'CREATE_MONTH';
  readonly partnerOrgId: string;
  readonly month: string;
  /** How many snapshots were missing at the request. */
  readonly missing: number;
  /** The first difference that had no snapshot then. */
  readonly firstDifferenceId: string;
  /** The cause of the request, such as `PAYMENT_SESSION`. */
  readonly source: string;
}

export interface CreationProgress {
  readonly nextDifferenceId: string;
  readonly created: number;
}

/**
 * A station whose snapshot task a person has cancelled gets no snapshot, because nothing would refresh it (SNP-1).
 * Counts cannot become semi-joins, so the plan is two look-ups for each difference.
 */
const IS_MISSING = sql`(SELECT COUNT(*) FROM ${snapshot.by('uk_bill_snapshot')}
    WHERE ${snapshot.partnerOrgId} = ${difference.partnerOrgId} AND ${snapshot.platformStationId} = ${difference.stationId}
      AND ${snapshot.billYearMonth} = ${difference.shareMonth}) = 0
  AND (SELECT COUNT(*) FROM ${task.by('uk_task_code_business')}
    WHERE ${task.taskCode} = ${textInSql(snapshotTaskCode, difference.partnerOrgId, difference.stationId)}
      AND ${is(task.status, TaskStatus.CANCELLED)}) = 0`;

/** @returns the months that lack snapshots, and the number of stations in all of them */
export async function countMissingSnapshots(db: Db, partnerOrgId: string, months: readonly string[]) {
  const rows = await db.many(
    sql`SELECT ${difference.shareMonth} ${AS.textOrNull('month')}, COUNT(*) ${AS.text('missing')},
               COUNT(DISTINCT ${difference.stationId}) ${AS.text('stations')},
               CAST(MIN(${difference.id}) AS CHAR) ${AS.text('firstDifferenceId')}
          FROM ${difference.by('idx_difference_list')}
         WHERE ${difference.shareMonth} IN (${months}) AND ${difference.partnerOrgId} = ${partnerOrgId} AND ${IS_MISSING}
         GROUP BY ${difference.shareMonth} WITH ROLLUP`,
  );
  return {
    stations: Number(rows.find(({ month }) => month === null)?.stations ?? 0),
    months: rows.flatMap(({ month, missing, firstDifferenceId }) =>
      month === null ? [] : [{ month, missing: Number(missing), firstDifferenceId }],
    ),
  };
}

/** The month's next differences, also those with a snapshot, so that one call reads a bounded number of rows. */
export function listNextDifferences(
  db: Db,
  { partnerOrgId, month }: Pick<CreationTaskData, 'partnerOrgId' | 'month'>,
  page: { readonly fromId: string; readonly limit: number },
) {
  return db.many(
    sql`SELECT ${pick(difference, 'id', 'stationId', 'shareMonth')}, (${IS_MISSING}) ${AS.numeric('isMissing')}
          FROM ${difference.by('idx_difference_list')}
         WHERE ${difference.shareMonth} = ${month} AND ${difference.partnerOrgId} = ${partnerOrgId}
           AND ${difference.id} >= ${page.fromId}
         ORDER BY ${difference.id} LIMIT ${page.limit}`,
  );
}

/** Writes each snapshot with its figures, unless it exists by now. The caller holds the stations' guards. */
export async function insertSnapshots(
  db: Db,
  writer: { readonly id: string; readonly requestGeneration: number },
  differenceIds: readonly string[],
): Promise<void> {
  if (differenceIds.length === 0) return;
  const values = {
    partnerOrgId: difference.partnerOrgId,
    platformStationId: difference.stationId,
    billYearMonth: difference.shareMonth,
    taskId: sql`${writer.id}`,
    requestGeneration: sql`${writer.requestGeneration}`,
    ...COPIED_FIGURES,
  };
  await db.change(sql`INSERT INTO ${tableName(BillSnapshot)}
      (${columnNames(BillSnapshot, ...(Object.keys(values) as (keyof typeof values)[]))})
      SELECT ${joined(Object.values(values), ', ')}
        FROM ${difference.by('PRIMARY')}
        LEFT JOIN ${partnerBill.by('PRIMARY')} ON ${partnerBill.id} = ${difference.partnerBillId}
       WHERE ${difference.id} IN (${differenceIds}) ORDER BY ${difference.id}
      ON DUPLICATE KEY UPDATE ${snapshots.billYearMonth} = VALUES(${snapshots.billYearMonth})`);
}

/** How many requested snapshots are not created yet, by the progress of each month's latest task. */
export async function countSnapshotsToCreate(
  db: Db,
  partnerOrgId: string,
  months: readonly string[],
): Promise<number> {
  const keys = months.map((month) => snapshotCreationKey(partnerOrgId, month));
  const tasks = await db.many<{ taskData: CreationTaskData; result: CreationProgress | null }>(
    sql`SELECT ${pick(task, 'taskData', 'result')}
          FROM (SELECT MAX(${task.id}) id FROM ${task.by('idx_task_business_key')}
                 WHERE ${task.businessKey} IN (${keys}) GROUP BY ${task.businessKey}) latest
          STRAIGHT_JOIN ${task.by('PRIMARY')} ON ${task.id} = latest.id
         WHERE ${isUnfinished(task)}`,
  );
  // A task also creates the snapshots of differences that are newer than its request. So it counts until it ends.
  return tasks.reduce(
    (sum, { taskData, result }) => sum + Math.max(1, taskData.missing - (result?.created ?? 0)),
    0,
  );
}
