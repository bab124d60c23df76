/**
 * Statements on hand-overs (`income_diff_handover`). A hand-over says that a station's bills of one push are written
 * and must now be compared (STA-16, STA-17). It is open until it is assigned to a request: a task of the comparison
 * stage, for several stations. The stations that go into one request are a segment.
 *
 * A transaction that runs several stages keeps its new hand-overs in memory, so that each is inserted with its request
 * and needs no UPDATE (ENG-20). `lockHandoversOf` and `assignToRequest` work on these rows through `withDeferred`.
 * Before any other statement on the table, and at the latest before the commit, they are inserted automatically. In
 * other transactions, `insertHandovers` inserts them at once.
 */
import { compareIds } from '../../domain/ids.ts';
import { Place } from '../../domain/pushes/place.ts';
import { assert } from '../../errors/errors.ts';
import type { Db, DeferredKind } from '../db.ts';
import { Task } from '../entities/engine.ts';
import { PartnerTable } from '../entities/partner.ts';
import { DiffHandover, Push, PushedRow, PushedRowPlace } from '../entities/push.ts';
import { MOVED_PLACES, placeKey } from '../pushes/place-rows.ts';
import { ROW_VERSION } from '../pushes/station-units.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import { AS, alias, insertInto, pick, type RowOf, sql, tableName } from '../statement.ts';
import { isInFirstAttempt } from '../tasks/task-conditions.ts';

const handoverTable = alias(DiffHandover);
const push = alias(Push, 'p');
const partner = alias(PartnerTable, 'pa');
const pushedRow = alias(PushedRow, 'r');
const tasks = alias(Task);
const rowPlace = alias(PushedRowPlace, 'w');

/** The `messageTaskId` of an open hand-over. */
export const NO_REQUEST = '0';

const HANDOVER_COLUMNS = sql`${pick(handoverTable, 'stationTaskId', 'partnerOrgId', 'pushId')},
    ${pick(handoverTable, 'partnerStationNo', 'platformStationId')},
    ${pick(handoverTable, 'firstRowNo', 'lastRowNo', 'billCount', 'batchDeduction')}`;

/**
 * Its key is `stationTaskId`, the task that wrote the bills. They came from the push's rows `firstRowNo` to
 * `lastRowNo`. `batchDeduction` is the station's total deduction at that time.
 */
export type Handover = RowOf<typeof HANDOVER_COLUMNS>;

type NewHandover = Handover & { readonly messageTaskId: string };

/** The hand-overs in memory, by `stationTaskId`. */
const NEW_HANDOVERS: DeferredKind<NewHandover> = {
  changes: [tableName(DiffHandover)],
  write: writeHandovers,
};

export async function insertHandovers(db: Db, handovers: readonly Handover[]): Promise<void> {
  await db.withDeferred(NEW_HANDOVERS, async (deferred) => {
    for (const handover of handovers)
      deferred.set(handover.stationTaskId, { ...handover, messageTaskId: NO_REQUEST });
  });
}

async function writeHandovers(db: Db, handovers: readonly NewHandover[]): Promise<void> {
  await db.changeExactly(
    handovers.length,
    'handing stations over',
    insertInto(
      DiffHandover,
      handovers.map((row) => ({
        stationTaskId: row.stationTaskId,
        partnerOrgId: row.partnerOrgId,
        pushId: row.pushId,
        partnerStationNo: row.partnerStationNo,
        platformStationId: row.platformStationId,
        firstRowNo: row.firstRowNo,
        lastRowNo: row.lastRowNo,
        billCount: row.billCount,
        batchDeduction: row.batchDeduction,
        messageTaskId: row.messageTaskId,
      })),
    ),
  );
}

/** The partner's pushes with hand-overs that are in no request yet, oldest first. */
export async function listPushesToSegment(db: Db, partnerOrgId: string): Promise<string[]> {
  const rows = await db.many(sql`SELECT DISTINCT ${pick(handoverTable, 'pushId')}
      FROM ${handoverTable.by('idx_handover_open')}
      WHERE ${handoverTable.partnerOrgId} = ${partnerOrgId} AND ${handoverTable.messageTaskId} = ${NO_REQUEST}
      ORDER BY ${handoverTable.pushId}`);
  return rows.map((row) => row.pushId);
}

/**
 * Whether more hand-overs of the push are to be expected soon, because one of its station tasks is in its first
 * attempt: no end, retry, crash or stop yet (STA-17, STA-18).
 */
export async function isAnyStationInFirstAttempt(db: Db, pushId: string): Promise<boolean> {
  const row = await db.maybeOne(sql`SELECT ${tasks.id} id FROM ${tasks.by('idx_task_push')}
      WHERE ${tasks.pushId} = ${pushId} AND ${tasks.stage} = 'bill-station'
        AND ${isInFirstAttempt(tasks)} LIMIT 1`);
  return row !== null;
}

/** Locks the open hand-overs of these stations' tasks, in the order of the tasks. */
export async function lockHandoversOf(db: Db, stationTaskIds: readonly string[]): Promise<Handover[]> {
  return db.withDeferred(NEW_HANDOVERS, async (deferred) => {
    const inMemory = stationTaskIds
      .flatMap((id) => deferred.get(id) ?? [])
      .filter((handover) => handover.messageTaskId === NO_REQUEST);
    const others = stationTaskIds.filter((id) => !deferred.has(id));
    const stored =
      others.length === 0
        ? []
        : await db.many(sql`SELECT ${HANDOVER_COLUMNS} FROM ${handoverTable.by('PRIMARY')}
      WHERE ${handoverTable.stationTaskId} IN (${others}) AND ${handoverTable.messageTaskId} = ${NO_REQUEST}
      ORDER BY ${handoverTable.stationTaskId} FOR UPDATE`);
    return [...inMemory, ...stored].sort((left, right) =>
      compareIds(left.stationTaskId, right.stationTaskId),
    );
  });
}

/** `waitedMs` is never negative: a hand-over dated by a clock that was ahead does not wait longer than others. */
export type OpenHandover = Handover & { readonly waitedMs: number };

/** Locks open hand-overs of one push, in the order of their tasks. Skips those that another process has locked. */
export async function lockOpenHandovers(
  db: Db,
  where: { partnerOrgId: string; pushId: string; limit: number },
): Promise<OpenHandover[]> {
  return db.many(sql`SELECT ${HANDOVER_COLUMNS},
      CAST(ABS(TIMESTAMPDIFF(MICROSECOND, ${handoverTable.createTime}, NOW(3))) / 1000 AS DOUBLE)
        ${AS.number('waitedMs')}
    FROM ${handoverTable.by('idx_handover_open')}
    WHERE ${handoverTable.partnerOrgId} = ${where.partnerOrgId} AND ${handoverTable.messageTaskId} = ${NO_REQUEST}
      AND ${handoverTable.pushId} = ${where.pushId}
    ORDER BY ${handoverTable.stationTaskId} LIMIT ${where.limit} FOR UPDATE SKIP LOCKED`);
}

/**
 * Moves hand-overs into the request `toTaskId`. `fromTaskId` is `NO_REQUEST` for open ones, or their present request if
 * that is split or some of its stations are set aside.
 */
export async function assignToRequest(
  db: Db,
  move: { stationTaskIds: readonly string[]; fromTaskId: string; toTaskId: string },
): Promise<void> {
  const { stationTaskIds, fromTaskId, toTaskId } = move;
  await db.withDeferred(NEW_HANDOVERS, async (deferred) => {
    const stored: string[] = [];
    for (const id of stationTaskIds) {
      const inMemory = deferred.get(id);
      if (inMemory?.messageTaskId === fromTaskId) deferred.set(id, { ...inMemory, messageTaskId: toTaskId });
      else stored.push(id);
    }
    if (stored.length === 0) return;
    await db.changeExactly(
      stored.length,
      'putting hand-overs into a request',
      sql`UPDATE ${handoverTable.by('PRIMARY')} SET ${handoverTable.messageTaskId} = ${toTaskId}
      WHERE ${handoverTable.stationTaskId} IN (${stored}) AND ${handoverTable.messageTaskId} = ${fromTaskId}`,
    );
  });
}

/** The pushed rows of a request's stations. Used if the data of the request's task is unreadable. */
export async function listRangesOfRequest(
  db: Db,
  request: { readonly id: string; readonly partnerOrgId: string },
): Promise<RowRange[]> {
  return db.many(sql`SELECT ${pick(handoverTable, 'pushId', 'firstRowNo', 'lastRowNo')} FROM ${handoverTable}
      WHERE ${handoverTable.partnerOrgId} = ${request.partnerOrgId}
        AND ${handoverTable.messageTaskId} = ${request.id}`);
}

/** A handed-over bill, with its order number at the time of the hand-over. */
export interface HandedOverBill {
  readonly stationTaskId: string;
  readonly rowNo: number;
  readonly billId: string;
  readonly dataVersion: string;
}

const HANDED_OVER_BILLS = sql`SELECT ${pick(rowPlace, 'pushId', 'rowNo', 'place', 'billId')},
  ${ROW_VERSION} ${AS.text('dataVersion')}
  FROM ${rowPlace}
  JOIN ${pushedRow} ON ${pushedRow.pushId} = ${rowPlace.pushId} AND ${pushedRow.rowNo} = ${rowPlace.rowNo}
  JOIN ${push} ON ${push.pushId} = ${rowPlace.pushId}
  JOIN ${partner} ON ${partner.partnerOrgId} = ${push.partnerOrgId}`;

/**
 * Lists the bills of these stations that wait for the comparison. The statement names the ranges of row numbers itself,
 * because a join with the hand-overs would read the whole push for each of them.
 */
export async function listHandedOverBills(db: Db, handovers: readonly Handover[]): Promise<HandedOverBill[]> {
  // The places of pushed rows may be in memory too: `moved` has those that this transaction has changed but not
  // written. They are newer than the table's, so the place is tested below and not in the statement.
  return db.withDeferred(MOVED_PLACES, async (moved) => {
    const rows = await db.many(
      sql`${HANDED_OVER_BILLS} WHERE ${inRanges(rowPlace, handovers)} ORDER BY ${rowPlace.pushId}, ${rowPlace.rowNo}`,
    );
    return rows.flatMap((row) => {
      const { rowNo, place, billId } = moved.get(placeKey(row)) ?? row;
      if (place !== Place.DIFF_PENDING) return [];
      return [
        {
          rowNo,
          billId: billId!,
          dataVersion: row.dataVersion,
          stationTaskId: stationTaskOf(handovers, rowNo),
        },
      ];
    });
  });
}

/** All hand-overs of one call belong to one push, so a row number identifies its station. */
function stationTaskOf(handovers: readonly Handover[], rowNo: number): string {
  const owner = handovers.find(({ firstRowNo, lastRowNo }) => rowNo >= firstRowNo && rowNo <= lastRowNo);
  assert(owner !== undefined, `row ${rowNo} was read for one of these hand-overs`);
  return owner.stationTaskId;
}
