/**
 * Reads and writes the rows that `places.ts` moves in memory. If one transaction takes a pushed bill through several
 * stages, only its last place is written (ENG-20).
 *
 * `withDeferred(MOVED_PLACES, …)` gives the map of rows that were moved but not written yet. They are written at the
 * latest before the commit, or before another statement names their table. In a transaction that runs
 * only one stage, they are written as soon as the callback returns.
 */
import { Place, type PlaceName } from '../../domain/pushes/place.ts';
import type { Db, DeferredKind } from '../db.ts';
import { PushedRowPlace } from '../entities/push.ts';
import { alias, joined, pick, type RowOf, sql, tableName, valueById } from '../statement.ts';

const w = alias(PushedRowPlace, 'w');

/** `storedPlace` stays what the database has, while `place` is changed in memory. */
export const PLACE_COLUMNS = sql`${pick(w, 'pushId', 'rowNo', 'place', 'leftAt', 'reason', 'billId', 'diffId')},
  ${pick(w, 'accountTaskId', 'snapshotTaskId', 'snapshotGeneration', 'supersededByPushId')},
  ${w.place.as('storedPlace')}`;
export type PlaceRow = RowOf<typeof PLACE_COLUMNS>;

export function placeKey({ pushId, rowNo }: Pick<PlaceRow, 'pushId' | 'rowNo'>): string {
  return `${pushId}/${rowNo}`;
}

export function isAt(row: Pick<PlaceRow, 'place'>, places: readonly PlaceName[]): boolean {
  return places.some((name) => Place[name] === row.place);
}

/** By `placeKey`. Each row must still be in the place in which it was read. */
export const MOVED_PLACES: DeferredKind<PlaceRow> = {
  changes: [tableName(PushedRowPlace)],
  async write(db, rows) {
    for (const ofPush of Map.groupBy(rows, (row) => row.pushId).values()) await writePlaces(db, ofPush);
  },
};

const WRITTEN_COLUMNS = [
  'place',
  'leftAt',
  'reason',
  'billId',
  'diffId',
  'accountTaskId',
  'snapshotTaskId',
  'snapshotGeneration',
  'supersededByPushId',
] as const;

/** For rows of one push. Most columns have the same value in all rows, so this is cheaper than a join with a list. */
async function writePlaces(db: Db, ofPush: readonly PlaceRow[]): Promise<void> {
  const rows = ofPush.map((row) => ({ id: String(row.rowNo), row }));
  const rowNos = ofPush.map((row) => row.rowNo);
  // `valueById` is an SQL expression that gives each row its own value. Here, the row number serves as the id.
  const columnValue = (name: keyof PlaceRow) => valueById(w.rowNo, rows, ({ row }) => row[name]);
  const assignments = WRITTEN_COLUMNS.map((name) => sql`${w[name]} = ${columnValue(name)}`);
  await db.changeExactly(
    rows.length,
    'moving pushed rows',
    sql`UPDATE ${w.by('PRIMARY')} SET ${joined(assignments, ', ')}
    WHERE ${w.pushId} = ${ofPush[0]!.pushId} AND ${w.rowNo} IN (${rowNos})
      AND ${w.place} = ${columnValue('storedPlace')}`,
  );
}

const lockRows = (pushId: string, rowNos: readonly number[]) => sql`
  SELECT ${PLACE_COLUMNS} FROM ${w.by('PRIMARY')}
  WHERE ${w.pushId} = ${pushId} AND ${w.rowNo} IN (${rowNos}) FOR UPDATE`;

/** Applies each change to its row, if the row is in one of the places `from`. */
export async function changePlaces(
  db: Db,
  pushId: string,
  from: readonly PlaceName[],
  changes: readonly (Pick<PlaceRow, 'rowNo'> & Partial<PlaceRow>)[],
): Promise<void> {
  if (changes.length === 0) return;
  await db.withDeferred(MOVED_PLACES, async (moved) => {
    const unread = changes
      .map(({ rowNo }) => rowNo)
      .filter((rowNo) => !moved.has(placeKey({ pushId, rowNo })));
    const read = unread.length === 0 ? [] : await db.many(lockRows(pushId, unread));
    const stored = new Map(read.map((row) => [row.rowNo, row]));
    for (const change of changes) {
      const key = placeKey({ pushId, rowNo: change.rowNo });
      const row = moved.get(key) ?? stored.get(change.rowNo);
      if (row !== undefined && isAt(row, from)) moved.set(key, { ...row, ...change });
    }
  });
}
