/** Reads a page of a push's rows together with their bills, differences and tasks, for row traces (COV-3). */

import { type FunnelStage, funnelStageNumber, Place, placesThatReached } from '../../domain/place.ts';
import type { TracedRow } from '../../domain/row-trace.ts';
import { stationTaskCode } from '../../domain/task-codes.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { Task } from '../entities/engine.ts';
import { PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { AccountOutcome, DiffHandover, Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import type { Sql, SqlValue } from '../sql.ts';
import { alias, pick, typed } from '../statement.ts';
import { textInSql } from '../text-in-sql.ts';

const account = alias(Task, 'account');
const bill = alias(PartnerBill, 'bill');
const difference = alias(IncomeDifference, 'difference');
const handover = alias(DiffHandover, 'handover');
const placed = alias(PushedRowPlace, 'held');
const latest = alias(AccountOutcome, 'latest');
const message = alias(Task, 'message');
const outcome = alias(AccountOutcome, 'outcome');
const places = alias(PushedRowPlace);
const push = alias(Push, 'push');
const selected = alias(StationSelectionItem);
const sent = alias(PushedRow, 'sent');
const snapshot = alias(Task, 'snapshot');
const station = alias(Task, 'station');
const wanted = alias(StationMappingTable, 'wanted');
const wantedRow = alias(PushedRow, 'wanted_row');

export interface TracePage {
  /** Null: any. */
  readonly places: readonly number[] | null;
  readonly reason: string | null;
  /** Rows that reached this stage of the funnel. Null: any. */
  readonly reached: FunnelStage | null;
  readonly stationSelection: string | null;
  /** Rows after this number. */
  readonly afterRowNo: number;
  readonly limit: number;
}

const OF_STATIONS = `AND ${places.rowNo} IN
  (SELECT ${wantedRow.rowNo} FROM ${push}
     JOIN ${wanted} ON ${wanted.partnerOrgId} = ${push.partnerOrgId}
     JOIN ${wantedRow} ON ${wantedRow.pushId} = ${push.pushId}
       AND ${wantedRow.partnerStationNo} = ${wanted.partnerStationNo}
    WHERE ${push.pushId} = ? AND ${wanted.id} IN (SELECT ${selected.stationMappingId} FROM ${selected}
                                                   WHERE ${selected.selectionId} = ?))`;

/** Ascending by row number. The page is selected in the small table of places first; the rest is found by key. */
export async function listTracedRows(sql: Sql, pushId: string, page: TracePage): Promise<TracedRow[]> {
  const placeFilter = page.places === null ? '' : `AND ${places.place} IN (?)`;
  const reasonFilter = page.reason === null ? '' : `AND ${places.reason} = ?`;
  const reached =
    page.reached === null
      ? ''
      : `AND IF(${places.leftAt} IS NULL, ${places.place} IN (?), ${places.leftAt} > ?)`;
  const ofStations = page.stationSelection === null ? '' : OF_STATIONS;
  const values: SqlValue[] = [
    pushId,
    page.afterRowNo,
    ...(page.places === null ? [] : [page.places]),
    ...(page.reason === null ? [] : [page.reason]),
    ...(page.reached === null
      ? []
      : [placesThatReached(page.reached).map((place) => Place[place]), funnelStageNumber(page.reached)]),
    ...(page.stationSelection === null ? [] : [pushId, page.stationSelection]),
  ];
  const rows = await sql.many<FlatTrace>(
    typed`SELECT ${pick(placed, 'pushId', 'rowNo')}, ${pick(sent, 'receiptIndex', 'accepted')},
            ${pick(sent, 'partnerStationNo', 'billYearMonth', 'rowId')},
            ${pick(placed, 'rent')}, ${pick(sent, 'pointer', 'message', 'messageZh')},
            ${pick(placed, 'place', 'leftAt', 'reason')},
            ${pick(placed, 'billId', 'diffId', 'snapshotGeneration', 'supersededByPushId')},
            ${bill.pushId.as('billPushId')},
            ${station.taskCode.as('stationCode')}, ${station.errorCode.as('stationErrorCode')},
            ${station.errorMessage.as('stationError')},
            ${message.taskCode.as('differenceCode')}, ${message.errorCode.as('differenceErrorCode')},
            ${message.errorMessage.as('differenceError')},
            ${account.taskCode.as('accountCode')}, ${account.errorCode.as('accountErrorCode')},
            ${account.errorMessage.as('accountError')},
            ${pick(outcome, 'outcome')}, ${outcome.errorCode.as('outcomeErrorCode')},
            ${outcome.errorMessage.as('outcomeError')},
            ${snapshot.taskCode.as('snapshotCode')}, ${snapshot.errorCode.as('snapshotErrorCode')},
            ${snapshot.errorMessage.as('snapshotError')}
       FROM (SELECT * FROM ${places} WHERE ${places.pushId} = ?
                AND ${places.rowNo} > ? ${placeFilter} ${reasonFilter} ${reached} ${ofStations} ORDER BY ${places.rowNo}
              LIMIT ${page.limit}) held
       JOIN ${sent} ON ${sent.pushId} = ${placed.pushId} AND ${sent.rowNo} = ${placed.rowNo}
       LEFT JOIN ${bill} ON ${bill.id} = ${placed.billId}
       LEFT JOIN ${station}
              ON ${station.taskCode} = ${textInSql(stationTaskCode, placed.pushId.text, sent.partnerStationNo.text)}
             AND ${sent.accepted} = 1
       LEFT JOIN ${difference} ON ${difference.id} = ${placed.diffId}
       LEFT JOIN ${handover} ON ${handover.stationTaskId} = ${station.id}
       LEFT JOIN ${message} ON ${message.id} = ${handover.messageTaskId}
       LEFT JOIN ${account} ON ${account.id} = ${placed.accountTaskId}
       LEFT JOIN ${outcome}
              ON ${outcome.id} = (SELECT MAX(${latest.id}) FROM ${latest}
                                WHERE ${latest.taskId} = ${placed.accountTaskId}
                                  AND ${latest.platformStationId} =
                                      COALESCE(${difference.stationId}, ${handover.platformStationId}))
       LEFT JOIN ${snapshot} ON ${snapshot.id} = ${placed.snapshotTaskId}
      ORDER BY ${placed.rowNo}`,
    values,
  );
  return rows.map(toTracedRow);
}

type RowColumns = Omit<
  TracedRow,
  'accepted' | 'station' | 'difference' | 'account' | 'accountOutcome' | 'snapshot'
>;
type TaskName = 'station' | 'difference' | 'account' | 'snapshot';

type FlatTrace = RowColumns & { readonly accepted: number } & {
  readonly [Column in
    | `${TaskName}Code`
    | `${TaskName | 'outcome'}ErrorCode`
    | `${TaskName | 'outcome'}Error`
    | 'outcome']: string | null;
};

function toTracedRow(row: FlatTrace): TracedRow {
  const taskOf = (task: TaskName) => ({
    code: row[`${task}Code`],
    errorCode: row[`${task}ErrorCode`],
    errorMessage: row[`${task}Error`],
  });
  return {
    ...row,
    accepted: row.accepted === 1,
    station: taskOf('station'),
    difference: taskOf('difference'),
    account: taskOf('account'),
    accountOutcome: { outcome: row.outcome, errorCode: row.outcomeErrorCode, errorMessage: row.outcomeError },
    snapshot: taskOf('snapshot'),
  };
}
