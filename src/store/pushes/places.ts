/**
 * Moves pushed rows from place to place (COV-2). Each move is one set-based statement, in the transaction that makes
 * the new place true. Each statement names the places from which it moves rows, so a row that has reached a final place
 * stays there.
 */
import {
  type FunnelStage,
  funnelStageNumber,
  isReopening,
  Place,
  type PlaceName,
} from '../../domain/place.ts';
import { BillSnapshot, IncomeDifference } from '../entities/difference.ts';
import { PartnerBill } from '../entities/income.ts';
import { PushedRow, PushedRowPlace } from '../entities/push.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import type { Sql } from '../sql.ts';
import { alias, pick, typed } from '../statement.ts';
import { openPushes, openPushesThatWaitFor } from './open-pushes.ts';
import { ITS_ACCOUNT, ITS_BILL, ROWS_WITH_PUSH } from './station-units.ts';

const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const places = alias(PushedRowPlace);
const r = alias(PushedRow, 'r');
const s = alias(BillSnapshot, 's');
const w = alias(PushedRowPlace, 'w');

/**
 * After a station was written: rows whose bill is stored move on to the comparison. The other rows become STALE, with
 * the number of the push that holds the bill (STA-12, STA-16).
 */
export async function moveCommittedRows(sql: Sql, ranges: readonly RowRange[]): Promise<void> {
  const where = inRanges(r, ranges);
  const won = `(${b.pushId} = ${r.pushId} AND ${b.pushRowNo} = ${r.rowNo})`;
  await sql.change(
    `UPDATE ${ROWS_WITH_PUSH} JOIN ${ITS_ACCOUNT} JOIN ${ITS_BILL}
       JOIN ${w} ON ${w.pushId} = ${r.pushId} AND ${w.rowNo} = ${r.rowNo}
        SET ${w.place} = IF(${won}, ${Place.DIFF_PENDING}, ${Place.STALE}),
            ${w.leftAt} = IF(${won}, NULL, ${funnelStageNumber('committed')}), ${w.reason} = NULL,
            ${w.billId} = ${b.id},
            ${w.supersededByPushId} = IF(${won}, NULL, ${b.pushId})
      WHERE ${where.condition} AND ${r.accepted} = 1
        AND ${w.place} IN (${Place.STATION_PENDING}, ${Place.STATION_FAILED})`,
    where.values,
  );
}

/** Returns those ranges in which a row still waits for its station to be written (STA-19). */
export async function listUncommitted(sql: Sql, ranges: readonly RowRange[]): Promise<readonly RowRange[]> {
  const where = inRanges(w, ranges);
  const waiting = await sql.many(
    typed`SELECT ${pick(w, 'pushId', 'rowNo')} FROM ${w}
      WHERE ${where.condition} AND ${w.place} IN (${Place.STATION_PENDING}, ${Place.STATION_FAILED})`,
    where.values,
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

function setClause(move: PlaceMove): string {
  const leftAt = move.leftAt === null ? 'NULL' : funnelStageNumber(move.leftAt);
  return `${places.place} = ${Place[move.to]}, ${places.leftAt} = ${leftAt}, ${places.reason} = ?`;
}

function fromPlaces(move: PlaceMove): string {
  return `${places.place} IN (${move.from.map((name) => Place[name]).join(', ')})`;
}

/** Moves all rows of these ranges, when their station's task fails, is cancelled, or continues. */
export async function moveRanges(sql: Sql, ranges: readonly RowRange[], move: PlaceMove): Promise<void> {
  const where = inRanges(w, ranges);
  const moved = await sql.change(
    `UPDATE ${w} SET ${setClause(move)} WHERE ${where.condition} AND ${fromPlaces(move)}`,
    [move.reason, ...where.values],
  );
  if (moved > 0 && isReopening(move))
    await openPushes(
      sql,
      ranges.map((range) => range.pushId),
    );
}

/** Moves single rows of one push. */
export async function moveRows(
  sql: Sql,
  pushId: string,
  rowNos: readonly number[],
  move: PlaceMove,
): Promise<void> {
  if (rowNos.length === 0) return;
  const moved = await sql.change(
    `UPDATE ${places} SET ${setClause(move)} WHERE ${places.pushId} = ? AND ${places.rowNo} IN (?)
        AND ${fromPlaces(move)}`,
    [move.reason, pushId, rowNos],
  );
  if (moved > 0 && isReopening(move)) await openPushes(sql, [pushId]);
}

/** Moves all rows that name this account task. For tasks whose own data does not list their rows. */
export async function moveRowsOfAccountTask(
  sql: Sql,
  task: { readonly id: string; readonly pushId: string },
  move: PlaceMove,
): Promise<void> {
  const moved = await sql.change(
    `UPDATE ${places} SET ${setClause(move)} WHERE ${places.pushId} = ? AND ${places.accountTaskId} = ?
        AND ${fromPlaces(move)}`,
    [move.reason, task.pushId, task.id],
  );
  if (moved > 0 && isReopening(move)) await openPushes(sql, [task.pushId]);
}

/** Returns those of these rows that are in this place and name that account task. */
export async function listRowsOfAccountTask(
  sql: Sql,
  pushId: string,
  rowNos: readonly number[],
  where: { readonly place: PlaceName; readonly accountTaskId: string },
): Promise<number[]> {
  const rows = await sql.many(
    typed`SELECT ${pick(places, 'rowNo')} FROM ${places} WHERE ${places.pushId} = ? AND ${places.rowNo} IN (?)
        AND ${places.place} = ? AND ${places.accountTaskId} = ?`,
    [pushId, rowNos, Place[where.place], where.accountTaskId],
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
  sql: Sql,
  pushId: string,
  rows: readonly RowInDifference[],
  move: PlaceMove,
): Promise<void> {
  if (rows.length === 0) return;
  await sql.change(
    `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (rowNo INT UNSIGNED PATH '$[0]', diffId BIGINT UNSIGNED PATH '$[1]',
                                          taskId BIGINT UNSIGNED PATH '$[2]')) v
       STRAIGHT_JOIN ${w} ON ${w.pushId} = ? AND ${w.rowNo} = v.rowNo
        SET ${w.diffId} = v.diffId, ${w.accountTaskId} = v.taskId, ${w.place} = ${Place[move.to]},
            ${w.leftAt} = ${move.leftAt === null ? 'NULL' : funnelStageNumber(move.leftAt)}, ${w.reason} = ?
      WHERE w.${fromPlaces(move)}`,
    [JSON.stringify(rows.map((row) => [row.rowNo, row.diffId, row.accountTaskId])), pushId, move.reason],
  );
}

/** Marks rows as SUPERSEDED by the later push that replaced their bill. The row's own task finds this out (COV-2). */
export async function markSuperseded(
  sql: Sql,
  pushId: string,
  rows: readonly { rowNo: number; byPushId: string }[],
  from: readonly PlaceName[],
  leftAt: FunnelStage,
): Promise<void> {
  if (rows.length === 0) return;
  await sql.change(
    `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (rowNo INT UNSIGNED PATH '$[0]', byPushId BIGINT UNSIGNED PATH '$[1]')) v
       STRAIGHT_JOIN ${w} ON ${w.pushId} = ? AND ${w.rowNo} = v.rowNo
        SET ${w.place} = ${Place.SUPERSEDED}, ${w.leftAt} = ${funnelStageNumber(leftAt)}, ${w.reason} = NULL,
            ${w.supersededByPushId} = v.byPushId
      WHERE ${w.place} IN (${from.map((name) => Place[name]).join(', ')})`,
    [JSON.stringify(rows.map((row) => [row.rowNo, row.byPushId])), pushId],
  );
}

/** Returns those of these rows whose bill a later push has replaced. */
export async function listOvertakenRows(
  sql: Sql,
  pushId: string,
  rowNos: readonly number[],
): Promise<{ rowNo: number; byPushId: string }[]> {
  if (rowNos.length === 0) return [];
  return sql.many(
    typed`SELECT ${pick(w, 'rowNo')}, ${b.pushId.as('byPushId')} FROM ${w}
       JOIN ${b} ON ${b.id} = ${w.billId}
      WHERE ${w.pushId} = ? AND ${w.rowNo} IN (?) AND ${b.pushId} <> ${w.pushId}`,
    [pushId, rowNos],
  );
}

/** Rows whose account has been refreshed now wait for this generation of the snapshot task, or a later one (ACC-9). */
export async function moveToSnapshot(
  sql: Sql,
  pushId: string,
  rows: readonly { rowNo: number; snapshotTaskId: string; generation: number }[],
): Promise<void> {
  if (rows.length === 0) return;
  await sql.change(
    `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (rowNo INT UNSIGNED PATH '$[0]', taskId BIGINT UNSIGNED PATH '$[1]',
                                          generation INT PATH '$[2]')) v
       STRAIGHT_JOIN ${w} ON ${w.pushId} = ? AND ${w.rowNo} = v.rowNo
        SET ${w.place} = ${Place.SNAPSHOT_PENDING}, ${w.leftAt} = NULL, ${w.reason} = NULL,
            ${w.snapshotTaskId} = v.taskId,
            ${w.snapshotGeneration} = v.generation
      WHERE ${w.place} IN (${Place.ACCOUNT_PENDING}, ${Place.ACCOUNT_FAILED})`,
    [JSON.stringify(rows.map((row) => [row.rowNo, row.snapshotTaskId, row.generation])), pushId],
  );
}

/**
 * Ends the rows that waited for these snapshot tasks, up to the claimed generation (SNP-3, SNP-4). A row becomes
 * SUPERSEDED if another push has replaced its bill, NO_SNAPSHOT if there is no snapshot row to refresh, otherwise
 * CURRENT.
 */
export async function endSnapshotRows(
  sql: Sql,
  tasks: readonly { taskId: string; generation: number }[],
): Promise<void> {
  if (tasks.length === 0) return;
  const superseded = `(${b.pushId} <> ${w.pushId} OR ${b.pushRowNo} <> ${w.rowNo})`;
  await sql.change(
    `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (taskId BIGINT UNSIGNED PATH '$[0]', generation INT PATH '$[1]')) v
       STRAIGHT_JOIN ${w} FORCE INDEX (idx_place_snapshot_task)
         ON ${w.snapshotTaskId} = v.taskId AND ${w.snapshotGeneration} <= v.generation
       JOIN ${d} ON ${d.id} = ${w.diffId}
       JOIN ${b} ON ${b.id} = ${w.billId}
       LEFT JOIN ${s}
         ON ${s.partnerOrgId} = ${d.partnerOrgId} AND ${s.platformStationId} = ${d.stationId}
        AND ${s.billYearMonth} = ${d.shareMonth}
        SET ${w.place} = CASE WHEN ${superseded} THEN ${Place.SUPERSEDED}
        WHEN ${s.id} IS NULL THEN ${Place.NO_SNAPSHOT} ELSE ${Place.CURRENT} END,
            ${w.leftAt} = IF(${superseded} OR ${s.id} IS NULL, ${funnelStageNumber('snapshotCurrent')}, NULL),
            ${w.reason} = NULL, ${w.supersededByPushId} = IF(${superseded}, ${b.pushId}, NULL),
            ${w.snapshotTaskId} = NULL
      WHERE ${w.place} IN (${Place.SNAPSHOT_PENDING}, ${Place.SNAPSHOT_FAILED})`,
    [JSON.stringify(tasks.map((task) => [task.taskId, task.generation]))],
  );
}

/** Moves the rows that wait for a snapshot task, when the task fails, is cancelled, or continues. */
export async function moveSnapshotWaiters(sql: Sql, taskId: string, move: PlaceMove): Promise<void> {
  const moved = await sql.change(
    `UPDATE ${places} SET ${setClause(move)} WHERE ${places.snapshotTaskId} = ? AND ${fromPlaces(move)}`,
    [move.reason, taskId],
  );
  if (moved > 0 && isReopening(move)) await openPushesThatWaitFor(sql, taskId);
}
