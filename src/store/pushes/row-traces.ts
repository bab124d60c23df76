/**
 * Reads a page of row traces (COV-3). A trace shows what became of one pushed bill: its place, and the task that
 * handled it at each of the four stages, with that task's error. It has nothing to do with distributed tracing.
 */

import { type FunnelStage, funnelStageNumber, Place, placesThatReached } from '../../domain/pushes/place.ts';
import type { TracedRow } from '../../domain/pushes/row-trace.ts';
import { stationTaskCode } from '../../domain/tasks/task-codes.ts';
import type { CodedText } from '../../domain/tasks/task-error.ts';
import type { Db } from '../db.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { Task } from '../entities/engine.ts';
import { PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AccountOutcome, DiffHandover, Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { pushNoOf } from '../installation/short-numbers.ts';
import { AS, alias, is, pick, sql } from '../statement.ts';
import { isStopped } from '../tasks/task-conditions.ts';
import { textInSql } from '../text-in-sql.ts';

const accountTask = alias(Task, 'account');
const bill = alias(PartnerBill, 'bill');
const difference = alias(IncomeDifference, 'difference');
const handover = alias(DiffHandover, 'handover');
const rowPlace = alias(PushedRowPlace, 'row_place');
const anyOutcome = alias(AccountOutcome, 'latest');
const differenceTask = alias(Task, 'message');
const outcome = alias(AccountOutcome, 'outcome');
const places = alias(PushedRowPlace);
const push = alias(Push, 'push');
const selectionItem = alias(StationSelectionItem);
const sent = alias(PushedRow, 'sent');
const snapshotTask = alias(Task, 'snapshot');
const stationTask = alias(Task, 'station');
const mapping = alias(StationMappingTable, 'wanted');
const rowOfStation = alias(PushedRow, 'wanted_row');

export interface TracePage {
  /** Null: any. */
  readonly places: readonly number[] | null;
  readonly reason: string | null;
  /** Rows that reached this stage of the funnel. Null: any. */
  readonly reached: FunnelStage | null;
  /** The id of a list of stations that the user has pasted. Null: any. */
  readonly stationSelection: string | null;
  /** Rows after this number. */
  readonly afterRowNo: number;
  readonly limit: number;
}

/** Keeps the rows of the selected stations. */
const ofSelection = (pushId: string, selectionId: string) => sql`AND ${places.rowNo} IN
  (SELECT * FROM (SELECT DISTINCT ${pick(rowOfStation, 'rowNo')} FROM ${selectionItem}
     STRAIGHT_JOIN ${mapping.by('PRIMARY')} ON ${mapping.id} = ${selectionItem.stationMappingId}
     STRAIGHT_JOIN ${rowOfStation.by('idx_pushed_row_station')}
        ON ${rowOfStation.partnerStationNo} = ${mapping.partnerStationNo} AND ${rowOfStation.pushId} = ${pushId}
    WHERE ${selectionItem.selectionId} = ${selectionId}
      AND ${mapping.partnerOrgId} = (SELECT ${push.partnerOrgId} FROM ${push} WHERE ${push.pushId} = ${pushId})) wanted_rows)`;

/** Ascending by row number. The page is selected in the small table of places first; the rest is found by key. */
export async function listTracedRows(db: Db, pushId: string, page: TracePage): Promise<TracedRow[]> {
  const placeFilter = page.places === null ? sql`` : sql`AND ${places.place} IN (${page.places})`;
  const reasonFilter = page.reason === null ? sql`` : sql`AND ${is(places.reason, page.reason)}`;
  // A row that ended early has `leftAt`, the first step that it missed. For the others, the place says how far they
  // are.
  const reached =
    page.reached === null
      ? sql``
      : sql`AND IF(${places.leftAt} IS NULL OR ${places.place} = ${Place.NO_SNAPSHOT},
        ${places.place} IN (${placesThatReached(page.reached).map((place) => Place[place])}),
        ${places.leftAt} > ${funnelStageNumber(page.reached)})`;
  const ofStations = page.stationSelection === null ? sql`` : ofSelection(pushId, page.stationSelection);

  // `rowPlace` names the columns of the subquery `row_place`, which is the page. The station's task is found by its
  // code, which `textInSql` builds in SQL; its hand-over names the task of the comparison. An account may have an
  // outcome for each attempt, so the latest is taken.
  const rows = await db.many<FlatTrace>(
    sql`SELECT ${pick(rowPlace, 'pushId', 'rowNo')}, ${pick(sent, 'receiptIndex', 'accepted')},
            ${pick(sent, 'partnerStationNo', 'billYearMonth', 'rowId')},
            ${pick(rowPlace, 'rent')}, ${pick(sent, 'pointer', 'message', 'messageZh')},
            ${pick(rowPlace, 'place', 'leftAt', 'reason')},
            ${pick(rowPlace, 'billId', 'diffId', 'snapshotGeneration', 'supersededByPushId')},
            ${sent.dataVersion.as('sentDataVersion')}, ${bill.dataVersion.as('billDataVersion')},
            ${bill.pushId.as('billPushId')}, ${pushNoOf(bill.pushId)} ${AS.textOrNull('billPushNo')},
            ${pushNoOf(rowPlace.supersededByPushId)} ${AS.textOrNull('supersededByPushNo')},
            ${stationTask.taskCode.as('stationCode')}, ${stationTask.errorCode.as('stationErrorCode')},
            ${stationTask.errorMessage.as('stationError')}, ${stationTask.errorValues.as('stationValues')},
            ${differenceTask.taskCode.as('differenceCode')}, ${differenceTask.errorCode.as('differenceErrorCode')},
            ${differenceTask.errorMessage.as('differenceError')}, ${differenceTask.errorValues.as('differenceValues')},
            ${accountTask.taskCode.as('accountCode')}, ${accountTask.errorCode.as('accountErrorCode')},
            ${accountTask.errorMessage.as('accountError')}, ${accountTask.errorValues.as('accountValues')},
            ${pick(outcome, 'outcome')}, ${outcome.errorCode.as('outcomeErrorCode')},
            ${outcome.errorMessage.as('outcomeError')}, ${outcome.errorValues.as('outcomeValues')},
            ${snapshotTask.taskCode.as('snapshotCode')}, ${snapshotTask.errorCode.as('snapshotErrorCode')},
            ${snapshotTask.errorMessage.as('snapshotError')}, ${snapshotTask.errorValues.as('snapshotValues')},
            ${isStopped(stationTask)} ${AS.numericOrNull('stationStopped')},
            ${isStopped(differenceTask)} ${AS.numericOrNull('differenceStopped')},
            ${isStopped(accountTask)} ${AS.numericOrNull('accountStopped')},
            ${isStopped(snapshotTask)} ${AS.numericOrNull('snapshotStopped')}
       FROM (SELECT * FROM ${places} WHERE ${places.pushId} = ${pushId}
                AND ${places.rowNo} > ${page.afterRowNo} ${placeFilter} ${reasonFilter} ${reached} ${ofStations}
                ORDER BY ${places.rowNo}
              LIMIT ${page.limit}) row_place
       STRAIGHT_JOIN ${sent.by('PRIMARY')}
              ON ${sent.pushId} = ${rowPlace.pushId} AND ${sent.rowNo} = ${rowPlace.rowNo}
       LEFT JOIN ${bill} ON ${bill.id} = ${rowPlace.billId}
       LEFT JOIN ${stationTask}
              ON ${stationTask.taskCode} = ${textInSql(stationTaskCode, rowPlace.pushId, sent.partnerStationNo)}
             AND ${sent.accepted} = 1
       LEFT JOIN ${difference} ON ${difference.id} = ${rowPlace.diffId}
       LEFT JOIN ${handover} ON ${handover.stationTaskId} = ${stationTask.id}
       LEFT JOIN ${differenceTask} ON ${differenceTask.id} = ${handover.messageTaskId}
       LEFT JOIN ${accountTask} ON ${accountTask.id} = ${rowPlace.accountTaskId}
       LEFT JOIN ${outcome}
              ON ${outcome.id} = (SELECT MAX(${anyOutcome.id}) FROM ${anyOutcome}
                                WHERE ${anyOutcome.taskId} = ${rowPlace.accountTaskId}
                                  AND ${anyOutcome.platformStationId} =
                                      COALESCE(${difference.stationId}, ${handover.platformStationId}))
       LEFT JOIN ${snapshotTask} ON ${snapshotTask.id} = ${rowPlace.snapshotTaskId}
      ORDER BY ${rowPlace.rowNo}`,
  );
  return rows.map(toTracedRow);
}

type RowColumns = Omit<
  TracedRow,
  'accepted' | 'station' | 'difference' | 'account' | 'accountOutcome' | 'snapshot'
>;
type TaskName = 'station' | 'difference' | 'account' | 'snapshot';

/** A row of the statement. Each task has its columns, such as `stationCode` and `stationErrorCode`. */
type FlatTrace = RowColumns & { readonly accepted: number } & {
  readonly [Column in
    | `${TaskName}Code`
    | `${TaskName | 'outcome'}ErrorCode`
    | `${TaskName | 'outcome'}Error`
    | 'outcome']: string | null;
} & Readonly<Record<`${TaskName | 'outcome'}Values`, CodedText | null>> &
  Readonly<Record<`${TaskName}Stopped`, number | string | null>>;

function toTracedRow(row: FlatTrace): TracedRow {
  const taskOf = (task: TaskName) => ({
    code: row[`${task}Code`],
    isStopped: Number(row[`${task}Stopped`]) === 1,
    errorCode: row[`${task}ErrorCode`],
    errorMessage: row[`${task}Error`],
    errorValues: row[`${task}Values`],
  });
  return {
    ...row,
    accepted: row.accepted === 1,
    station: taskOf('station'),
    difference: taskOf('difference'),
    account: taskOf('account'),
    accountOutcome: {
      outcome: row.outcome,
      errorCode: row.outcomeErrorCode,
      errorMessage: row.outcomeError,
      errorValues: row.outcomeValues,
    },
    snapshot: taskOf('snapshot'),
  };
}
