/**
 * The one condition that unfinished work may still change a bill's amount (DEC-24). Lists, selection and submit use it.
 *
 * It is evaluated for every payable bill. The parts that do not name the bill are evaluated once for a statement, and
 * they find nothing while no work is under way.
 */
import { NO_PUSH } from '../../domain/ids.ts';
import { Place } from '../../domain/pushes/place.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { StageSlot, Task } from '../entities/engine.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import type { BillColumns } from '../payments/results/paid-amounts.ts';
import { alias, joined, type Statement, sql } from '../statement.ts';
import { isUnfinished } from '../tasks/task-conditions.ts';
import { handover, OPEN_HANDOVERS, TASKS_THAT_ARE, task } from '../tasks/unfinished-work.ts';
import { HAS_OPEN_PUSHES } from './open-pushes.ts';
import { hasUnfinishedTask, IN_PROGRESS } from './work-under-way.ts';

const difference = alias(IncomeDifference, 'work_difference');
const mapping = alias(StationMappingTable, 'work_mapping');
const push = alias(Push, 'work_push');
const pushedRow = alias(PushedRow, 'work_row');
const rowPlace = alias(PushedRowPlace, 'work_place');
const slot = alias(StageSlot, 'work_slot');
const workTask = alias(Task, 'work_task');

export function isBeingProcessed(bill: BillColumns): Statement {
  return sql`(${HAS_WORK} AND ((${MAY_HAVE_ROWS_IN_PROGRESS} AND ${hasRowInProgress(bill)}) OR ${isNamedByTask(bill)}))`;
}

const STAGES_OF_BILLS = ['bill-station', 'income-diff', 'account-shard', 'bill-snapshot'];

/** Without an unfinished task or a hand-over, no bill needs a look-up. */
const HAS_WORK = sql`(${joined(
  [
    ...[TASKS_THAT_ARE.waiting, TASKS_THAT_ARE.failed, TASKS_THAT_ARE.stopped].map(
      (tasks) => sql`${tasks} AND ${task.stage} IN (${STAGES_OF_BILLS})`,
    ),
    sql`${slot.by('idx_slot_holder')} WHERE ${slot.holder} IS NOT NULL AND ${slot.stage} IN (${STAGES_OF_BILLS})`,
    OPEN_HANDOVERS,
  ].map((rows) => sql`EXISTS (SELECT 1 FROM ${rows})`),
  ' OR ',
)})`;

/** A push whose comparison has failed is complete, but a retry may still change the difference. */
const MAY_HAVE_ROWS_IN_PROGRESS = sql`(${HAS_OPEN_PUSHES} OR EXISTS (SELECT 1 FROM ${task.by('idx_task_failed')}
  WHERE ${task.failed} = 1 AND ${task.stage} = 'income-diff'))`;

function hasRowInProgress({ partner, station, month }: BillColumns): Statement {
  return sql`(SELECT 1 FROM ${mapping.by('uk_mapping_partner_platform')}
    STRAIGHT_JOIN ${pushedRow.by('idx_pushed_row_station')}
       ON ${pushedRow.partnerStationNo} = ${mapping.partnerStationNo} AND ${pushedRow.billYearMonth} = ${month}
    STRAIGHT_JOIN ${rowPlace.by('PRIMARY')}
       ON ${rowPlace.pushId} = ${pushedRow.pushId} AND ${rowPlace.rowNo} = ${pushedRow.rowNo}
      AND ${rowPlace.place} IN (${[...IN_PROGRESS, Place.SNAPSHOT_PENDING]})
    STRAIGHT_JOIN ${push.by('PRIMARY')}
       ON ${push.pushId} = ${rowPlace.pushId} AND ${push.partnerOrgId} = ${mapping.partnerOrgId}
    WHERE ${mapping.partnerOrgId} = ${partner} AND ${mapping.platformStationId} = ${station}
      AND IF(${rowPlace.place} = ${Place.SNAPSHOT_PENDING}, ${awaitsSnapshot(station)}, ${IS_PUSH_UNFINISHED})
    LIMIT 1) IS NOT NULL`;
}

const IS_PUSH_UNFINISHED = sql`(${hasUnfinishedTask(push.pushId)} OR (SELECT 1 FROM ${OPEN_HANDOVERS}
  AND ${handover.partnerOrgId} = ${push.partnerOrgId} AND ${handover.pushId} = ${push.pushId} LIMIT 1))`;

function awaitsSnapshot(station: Statement): Statement {
  return sql`(SELECT ${isUnfinished(workTask)} FROM ${workTask.by('PRIMARY')}
    STRAIGHT_JOIN ${difference.by('PRIMARY')} ON ${difference.id} = ${rowPlace.diffId}
    WHERE ${workTask.id} = ${rowPlace.snapshotTaskId} AND ${difference.stationId} = ${station})`;
}

const isWithoutPush = (stage: 'account-shard' | 'income-diff') =>
  sql`${task.pushId} = ${NO_PUSH} AND ${task.stage} = ${stage} AND ${isUnfinished(task)}`;

/** Those of a verification or a payment, and those of pushes in each of their states. */
const UNFINISHED_REFRESHES = joined(
  [
    sql`SELECT ${task.id} work_task_id FROM ${task.by('idx_task_push')} WHERE ${isWithoutPush('account-shard')}`,
    ...[TASKS_THAT_ARE.waiting, TASKS_THAT_ARE.failed, TASKS_THAT_ARE.stopped].map(
      (tasks) => sql`SELECT ${task.id} FROM ${tasks} AND ${task.stage} = 'account-shard'`,
    ),
    sql`SELECT held.work_task_id FROM ${slot.by('idx_slot_holder')}
      JOIN JSON_TABLE(COALESCE(${slot.taskIds}, '[]'), '$[*]' COLUMNS (work_task_id BIGINT UNSIGNED PATH '$')) held
     WHERE ${slot.holder} IS NOT NULL AND ${slot.stage} = 'account-shard'`,
  ],
  ' UNION ',
);

/** The months whose differences wait for a refresh, and those whose own bill was changed and is not compared yet. */
const NAMED_MONTHS = sql`
  SELECT ${workTask.partnerOrgId} named_partner, ${difference.stationId} named_station, ${difference.shareMonth} named_month
    FROM (${UNFINISHED_REFRESHES}) refreshes
    STRAIGHT_JOIN ${workTask.by('PRIMARY')} ON ${workTask.id} = refreshes.work_task_id AND ${isUnfinished(workTask)}
    JOIN JSON_TABLE(${workTask.taskData}, '$.differenceFactIds[*]' COLUMNS (fact_id BIGINT UNSIGNED PATH '$')) facts
    STRAIGHT_JOIN ${difference.by('PRIMARY')} ON ${difference.id} = facts.fact_id
  UNION
  SELECT ${task.partnerOrgId}, changed.changed_station, changed.bill_month COLLATE utf8mb4_bin
    FROM ${task.by('idx_task_push')}
    JOIN JSON_TABLE(${task.taskData}, '$.requestparams.stations[*]' COLUMNS (
           changed_station BIGINT UNSIGNED PATH '$.platformStationId',
           NESTED PATH '$.bills[*]' COLUMNS (bill_month CHAR(7) CHARACTER SET utf8mb4 PATH '$.billYearMonth'))) changed
   WHERE ${isWithoutPush('income-diff')}`;

function isNamedByTask({ partner, station, month }: BillColumns): Statement {
  return sql`(SELECT 1 FROM (${NAMED_MONTHS}) named_months
    WHERE named_partner = ${partner} AND named_station = ${station} AND named_month = ${month} LIMIT 1) IS NOT NULL`;
}
