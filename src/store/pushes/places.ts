/**
 * Moves pushed rows from place to place (COV-2), in the transaction that makes the new place true. Each move names the
 * places from which it takes rows, so a row that has reached a final place stays there.
 *
 * A place says how far a pushed bill has come. The usual way is STATION_PENDING, DIFF_PENDING, ACCOUNT_PENDING,
 * SNAPSHOT_PENDING, CURRENT. These moves are collected in memory (`MOVED_PLACES`, `changePlaces`), because one
 * transaction may make several of them. Moves after a failure, cancellation or retry are plain UPDATEs. A retry also
 * marks the push as in progress again (`openPushes`).
 *
 * Collected moves are written before the next statement on their table outside of `withDeferred`, at the latest before
 * the commit. The funnel is the same way as a list of steps; its step `committed` means that the bill is written. A row
 * that stops early stores the first step that it missed in `leftAt`.
 */

import {
  type FunnelStage,
  funnelStageNumber,
  isReopening,
  Place,
  type PlaceName,
  WAITING_FOR_ACCOUNT,
  WAITING_FOR_SNAPSHOT,
  WAITING_FOR_STATION,
} from '../../domain/pushes/place.ts';
import type { Db } from '../db.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PushedRow, PushedRowPlace } from '../entities/push.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import { AS, alias, assign, pick, picked, type Statement, sql } from '../statement.ts';
import { openPushes, openPushesThatWaitFor } from './open-pushes.ts';
import { placesNamed } from './place-lists.ts';
import { changePlaces, isAt, MOVED_PLACES, PLACE_COLUMNS, type PlaceRow, placeKey } from './place-rows.ts';
import { ACCOUNT_OF_ROW, BILL_OF_ROW, ROWS_WITH_PUSH, wroteBill } from './station-units.ts';

const bill = alias(PartnerBill, 'b');
const difference = alias(IncomeDifference, 'd');
const places = alias(PushedRowPlace);
const pushedRow = alias(PushedRow, 'r');
const snapshot = alias(BillSnapshot, 's');
/** The columns of the JSON table `v` in `BILLS_AND_SNAPSHOTS`. */
const jsonRow = picked(PushedRowPlace, 'v');
const rowPlace = alias(PushedRowPlace, 'w');

/** Selects the push that wrote `bill` last; null if it was this row. */
function otherWriter(row: Parameters<typeof wroteBill>[0]) {
  return sql`IF(${wroteBill(row)}, NULL, ${bill.pushId}) ${AS.textOrNull('otherPushId')}`;
}

/**
 * After a station was written: rows whose bill is stored move on to the comparison. The other rows become STALE, with
 * the id of the push that holds the bill (STA-12, STA-16). The rows are read without a lock: only their station's
 * task moves them, and the write checks their place.
 */
export async function moveCommittedRows(db: Db, ranges: readonly RowRange[]): Promise<void> {
  // The imported fragments join `pushedRow` with its push, its account and its `bill`.
  const waiting = await db.many(
    sql`SELECT ${PLACE_COLUMNS}, ${bill.id.as('writtenBillId')}, ${otherWriter(pushedRow)}
       FROM ${ROWS_WITH_PUSH} STRAIGHT_JOIN ${ACCOUNT_OF_ROW} STRAIGHT_JOIN ${BILL_OF_ROW}
       STRAIGHT_JOIN ${rowPlace.by('PRIMARY')}
         ON ${rowPlace.pushId} = ${pushedRow.pushId} AND ${rowPlace.rowNo} = ${pushedRow.rowNo}
      WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
        AND ${rowPlace.place} IN (${placesNamed(WAITING_FOR_STATION)})`,
  );
  await db.withDeferred(MOVED_PLACES, async (moved) => {
    for (const row of waiting) {
      const supersededByPushId = row.otherPushId;
      const next =
        supersededByPushId === null ? placeValues('DIFF_PENDING') : placeValues('STALE', 'committed');
      moved.set(placeKey(row), { ...row, ...next, billId: row.writtenBillId, supersededByPushId });
    }
  });
}

/** The columns of a row that is in this place. */
function placeValues(place: PlaceName, leftAt: FunnelStage | null = null, reason: string | null = null) {
  return { place: Place[place], leftAt: leftAt === null ? null : funnelStageNumber(leftAt), reason };
}

/** Returns those ranges in which a row still waits for its station to be written (STA-19). */
export async function listUncommitted(db: Db, ranges: readonly RowRange[]): Promise<readonly RowRange[]> {
  const waiting = await db.many(
    sql`SELECT ${pick(rowPlace, 'pushId', 'rowNo')} FROM ${rowPlace}
      WHERE ${inRanges(rowPlace, ranges)} AND ${rowPlace.place} IN (${placesNamed(WAITING_FOR_STATION)})`,
  );
  return ranges.filter(({ pushId, firstRowNo, lastRowNo }) =>
    waiting.some((row) => row.pushId === pushId && row.rowNo >= firstRowNo && row.rowNo <= lastRowNo),
  );
}

export interface PlaceMove {
  readonly from: readonly PlaceName[];
  readonly to: PlaceName;
  /** The step of the funnel that the rows did not reach; null while they are in progress. */
  readonly leftAt: FunnelStage | null;
  readonly reason: string | null;
}

function setClause(move: PlaceMove): Statement {
  const leftAt = move.leftAt === null ? null : funnelStageNumber(move.leftAt);
  return sql`${places.place} = ${Place[move.to]}, ${places.leftAt} = ${leftAt}, ${assign(places, { reason: move.reason })}`;
}

function fromPlaces(move: PlaceMove): Statement {
  return sql`${places.place} IN (${placesNamed(move.from)})`;
}

/** Moves all rows of these ranges, when their station's task fails, is cancelled, or continues. */
export async function moveRanges(db: Db, ranges: readonly RowRange[], move: PlaceMove): Promise<void> {
  const moved = await db.change(
    sql`UPDATE ${rowPlace} SET ${setClause(move)} WHERE ${inRanges(rowPlace, ranges)} AND ${fromPlaces(move)}`,
  );
  if (moved > 0 && isReopening(move))
    await openPushes(
      db,
      ranges.map((range) => range.pushId),
    );
}

/** Moves single rows of one push. */
export async function moveRows(
  db: Db,
  pushId: string,
  rowNos: readonly number[],
  move: PlaceMove,
): Promise<void> {
  if (rowNos.length === 0) return;
  const moved = await db.change(
    sql`UPDATE ${places} SET ${setClause(move)} WHERE ${places.pushId} = ${pushId} AND ${places.rowNo} IN (${rowNos})
        AND ${fromPlaces(move)}`,
  );
  if (moved > 0 && isReopening(move)) await openPushes(db, [pushId]);
}

/** Moves all rows that name this account task. Used if the task's data is unreadable. */
export async function moveRowsOfAccountTask(
  db: Db,
  task: { readonly id: string; readonly pushId: string },
  move: PlaceMove,
): Promise<void> {
  const moved = await db.change(
    sql`UPDATE ${places} SET ${setClause(move)}
      WHERE ${places.pushId} = ${task.pushId} AND ${places.accountTaskId} = ${task.id} AND ${fromPlaces(move)}`,
  );
  if (moved > 0 && isReopening(move)) await openPushes(db, [task.pushId]);
}

/** Returns those of these rows that are in this place and name that account task. */
export async function listRowsOfAccountTask(
  db: Db,
  pushId: string,
  rowNos: readonly number[],
  where: { readonly place: PlaceName; readonly accountTaskId: string },
): Promise<number[]> {
  const rows = await db.many(
    sql`SELECT ${pick(places, 'rowNo')} FROM ${places}
      WHERE ${places.pushId} = ${pushId} AND ${places.rowNo} IN (${rowNos})
        AND ${places.place} = ${Place[where.place]} AND ${places.accountTaskId} = ${where.accountTaskId}`,
  );
  return rows.map((row) => row.rowNo);
}

/** A pushed row, its difference, and the task that refreshes its account. */
export interface RowInDifference {
  readonly rowNo: number;
  readonly diffId: string;
  readonly accountTaskId: string | null;
}

/** Moves rows into the difference ledger, with their difference and the task that refreshes their account. */
export async function moveIntoDifference(
  db: Db,
  pushId: string,
  rows: readonly RowInDifference[],
  move: PlaceMove,
): Promise<void> {
  const next = placeValues(move.to, move.leftAt, move.reason);
  await changePlaces(
    db,
    pushId,
    move.from,
    rows.map((row) => ({ ...row, ...next })),
  );
}

/** Marks rows as SUPERSEDED by the later push that replaced their bill. The row's own task finds this out (COV-2). */
export async function markSuperseded(
  db: Db,
  pushId: string,
  rows: readonly { rowNo: number; byPushId: string }[],
  from: readonly PlaceName[],
  leftAt: FunnelStage,
): Promise<void> {
  const next = placeValues('SUPERSEDED', leftAt);
  const changes = rows.map(({ rowNo, byPushId }) => ({ rowNo, supersededByPushId: byPushId, ...next }));
  await changePlaces(db, pushId, from, changes);
}

/** Returns those of these rows whose bill a later push has replaced. */
export async function listSupersededRows(
  db: Db,
  pushId: string,
  rowNos: readonly number[],
): Promise<{ rowNo: number; byPushId: string }[]> {
  if (rowNos.length === 0) return [];
  return db.many(
    sql`SELECT ${pick(rowPlace, 'rowNo')}, ${bill.pushId.as('byPushId')} FROM ${rowPlace}
       JOIN ${bill} ON ${bill.id} = ${rowPlace.billId}
      WHERE ${rowPlace.pushId} = ${pushId} AND ${rowPlace.rowNo} IN (${rowNos})
        AND ${bill.pushId} <> ${rowPlace.pushId}`,
  );
}

/**
 * Rows whose account has been refreshed now wait for this generation of the snapshot task, or a later one (ACC-9). A
 * station has one such task, and each request raises its generation.
 */
export async function moveToSnapshot(
  db: Db,
  pushId: string,
  rows: readonly { rowNo: number; snapshotTaskId: string; generation: number }[],
): Promise<void> {
  const next = placeValues('SNAPSHOT_PENDING');
  const changes = rows.map(({ rowNo, snapshotTaskId, generation }) => ({
    rowNo,
    snapshotTaskId,
    snapshotGeneration: generation,
    ...next,
  }));
  await changePlaces(db, pushId, WAITING_FOR_ACCOUNT, changes);
}

const lockSnapshotWaiters = (taskIds: readonly string[]) => sql`
  SELECT ${PLACE_COLUMNS} FROM ${rowPlace.by('idx_place_snapshot_task')}
  WHERE ${rowPlace.snapshotTaskId} IN (${taskIds}) AND ${rowPlace.place} IN (${placesNamed(WAITING_FOR_SNAPSHOT)})
    FOR UPDATE`;
/** The rows are sent as JSON, because they may exist only in memory. `ordinal` is their position in it, from 1. */
const billsAndSnapshots = (json: string) => sql`SELECT v.n ${AS.numeric('ordinal')}, ${otherWriter(jsonRow)},
    ${snapshot.id} ${AS.textOrNull('snapshotId')}
  FROM JSON_TABLE(${json}, '$[*]' COLUMNS (n FOR ORDINALITY, diffId BIGINT UNSIGNED PATH '$[0]',
                                     billId BIGINT UNSIGNED PATH '$[1]', pushId BIGINT UNSIGNED PATH '$[2]',
                                     rowNo INT UNSIGNED PATH '$[3]')) v
  STRAIGHT_JOIN ${difference.by('PRIMARY')} ON ${difference.id} = v.diffId
  STRAIGHT_JOIN ${bill.by('PRIMARY')} ON ${bill.id} = v.billId
  LEFT JOIN ${snapshot.by('uk_bill_snapshot')}
    ON ${snapshot.partnerOrgId} = ${difference.partnerOrgId} AND ${snapshot.platformStationId} = ${difference.stationId}
   AND ${snapshot.billYearMonth} = ${difference.shareMonth}`;

/**
 * Ends the rows that waited for these snapshot tasks, up to the claimed generation (SNP-3, SNP-4). A row becomes
 * SUPERSEDED if another push has replaced its bill, NO_SNAPSHOT if there is no snapshot row to refresh, otherwise
 * CURRENT.
 */
export async function endSnapshotRows(
  db: Db,
  tasks: readonly { taskId: string; generation: number }[],
): Promise<void> {
  if (tasks.length === 0) return;
  const generations = new Map(tasks.map((task) => [task.taskId, task.generation]));
  const isFulfilled = (row: PlaceRow) => {
    if (!isAt(row, WAITING_FOR_SNAPSHOT) || row.snapshotTaskId === null || row.snapshotGeneration === null)
      return false;
    const claimedGeneration = generations.get(row.snapshotTaskId);
    return claimedGeneration !== undefined && row.snapshotGeneration <= claimedGeneration;
  };
  await db.withDeferred(MOVED_PLACES, async (moved) => {
    const stored = await db.many(lockSnapshotWaiters([...generations.keys()]));
    // A row in memory is newer than the same row in the table.
    const rows = [...stored.filter((row) => !moved.has(placeKey(row))), ...moved.values()].filter(
      isFulfilled,
    );
    if (rows.length === 0) return;
    const ids = JSON.stringify(rows.map((row) => [row.diffId, row.billId, row.pushId, row.rowNo]));
    for (const found of await db.many(billsAndSnapshots(ids))) {
      const row = rows[Number(found.ordinal) - 1]!;
      const supersededByPushId = found.otherPushId;
      const finished =
        found.snapshotId === null ? placeValues('NO_SNAPSHOT', 'snapshotCurrent') : placeValues('CURRENT');
      const next = supersededByPushId === null ? finished : placeValues('SUPERSEDED', 'snapshotCurrent');
      moved.set(placeKey(row), { ...row, ...next, supersededByPushId, snapshotTaskId: null });
    }
  });
}

/** Moves the rows that wait for a snapshot task, when the task fails, is cancelled, or continues. */
export async function moveSnapshotWaiters(db: Db, taskId: string, move: PlaceMove): Promise<void> {
  const moved = await db.change(
    sql`UPDATE ${places} SET ${setClause(move)} WHERE ${places.snapshotTaskId} = ${taskId} AND ${fromPlaces(move)}`,
  );
  if (moved > 0 && isReopening(move)) await openPushesThatWaitFor(db, taskId);
}
