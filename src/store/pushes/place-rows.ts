/**
 * Reads and writes the rows that `places.ts` moves in memory. If one transaction takes a pushed bill through several
 * stages, only its last place is written (ENG-20).
 */
import { Place, type PlaceName } from '../../domain/place.ts';
import { PushedRowPlace } from '../entities/push.ts';
import type { DeferredKind, Sql } from '../sql.ts';
import { alias, pick, type RowOf, tableName, typed } from '../statement.ts';

const w = alias(PushedRowPlace, 'w');

/** `storedPlace` stays what the database has, while `place` is changed in memory. */
export const PLACE_COLUMNS = typed`${pick(w, 'pushId', 'rowNo', 'place', 'leftAt', 'reason', 'billId', 'diffId')},
  ${pick(w, 'accountTaskId', 'snapshotTaskId', 'snapshotGeneration', 'supersededByPushId')},
  ${w.place.as('storedPlace')}`;
export type PlaceRow = RowOf<typeof PLACE_COLUMNS>;

export function placeKey({ pushId, rowNo }: Pick<PlaceRow, 'pushId' | 'rowNo'>): string {
  return `${pushId}/${rowNo}`;
}

export function isAt(row: Pick<PlaceRow, 'place'>, places: readonly PlaceName[]): boolean {
  return places.some((name) => Place[name] === row.place);
}

const CHANGED = [
  ['place', 'INT'],
  ['leftAt', 'INT'],
  ['reason', 'VARCHAR(40)'],
  ['billId', 'BIGINT UNSIGNED'],
  ['diffId', 'BIGINT UNSIGNED'],
  ['accountTaskId', 'BIGINT UNSIGNED'],
  ['snapshotTaskId', 'BIGINT UNSIGNED'],
  ['snapshotGeneration', 'INT'],
  ['supersededByPushId', 'BIGINT UNSIGNED'],
] as const;
const WRITE = `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (rowNo INT UNSIGNED PATH '$[0]', storedPlace INT PATH '$[1]',
         ${CHANGED.map(([name, type], at) => `${name} ${type} PATH '$[${at + 2}]'`).join(', ')})) v
  STRAIGHT_JOIN ${w} ON ${w.pushId} = ? AND ${w.rowNo} = v.rowNo
    SET ${CHANGED.map(([name]) => `${w[name]} = v.${name}`).join(', ')}
  WHERE ${w.place} = v.storedPlace`;

/** By `placeKey`. Each row must still be in the place in which it was read. */
export const MOVED_PLACES: DeferredKind<PlaceRow> = {
  isNeededBy: (statement) => statement.includes(tableName(PushedRowPlace).text),
  async write(sql, rows) {
    for (const [pushId, ofPush] of Map.groupBy(rows, (row) => row.pushId)) {
      const values = ofPush.map((row) => [row.rowNo, row.storedPlace, ...CHANGED.map(([name]) => row[name])]);
      await sql.changeExactly(ofPush.length, 'moving pushed rows', WRITE, [JSON.stringify(values), pushId]);
    }
  },
};

const LOCK_ROWS = typed`SELECT ${PLACE_COLUMNS} FROM ${w} FORCE INDEX (PRIMARY)
  WHERE ${w.pushId} = ? AND ${w.rowNo} IN (?) FOR UPDATE`;

/** Applies each change to its row, if the row is in one of the places `from`. */
export async function changePlaces(
  sql: Sql,
  pushId: string,
  from: readonly PlaceName[],
  changes: readonly (Pick<PlaceRow, 'rowNo'> & Partial<PlaceRow>)[],
): Promise<void> {
  if (changes.length === 0) return;
  await sql.withDeferred(MOVED_PLACES, async (moved) => {
    const unread = changes
      .map(({ rowNo }) => rowNo)
      .filter((rowNo) => !moved.has(placeKey({ pushId, rowNo })));
    const read = unread.length === 0 ? [] : await sql.many(LOCK_ROWS, [pushId, unread]);
    const stored = new Map(read.map((row) => [row.rowNo, row]));
    for (const change of changes) {
      const key = placeKey({ pushId, rowNo: change.rowNo });
      const row = moved.get(key) ?? stored.get(change.rowNo);
      if (row !== undefined && isAt(row, from)) moved.set(key, { ...row, ...change });
    }
  });
}
