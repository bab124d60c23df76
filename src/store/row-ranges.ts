/**
 * Selects the rows of pushes by ranges of row numbers. The rows of a station have consecutive numbers, so a few literal
 * ranges cover many stations. A join with BETWEEN would read too many rows.
 */

import { compareIds } from '../domain/ids.ts';
import { type Column, joined, type Statement, sql } from './statement.ts';

/** Both ends are included. */
export interface RowRange {
  readonly pushId: string;
  readonly firstRowNo: number;
  readonly lastRowNo: number;
}

/** The condition that a pushed row, or its place, is in one of the ranges. Adjacent ranges become one. */
export function inRanges(
  row: Readonly<Record<'pushId' | 'rowNo', Column<unknown>>>,
  ranges: readonly RowRange[],
): Statement {
  const merged = mergeAdjacent(ranges);
  const each = merged.map(
    (range) =>
      sql`(${row.pushId} = ${range.pushId} AND ${row.rowNo} BETWEEN ${range.firstRowNo} AND ${range.lastRowNo})`,
  );
  return each.length === 0 ? sql`FALSE` : sql`(${joined(each, ' OR ')})`;
}

/** Sorts the ranges, and merges those of one push that touch or overlap: 1–2, 3–5, 7–7 become 1–5, 7–7. */
export function mergeAdjacent(ranges: readonly RowRange[]): RowRange[] {
  const sorted = [...ranges].sort(compareRanges);
  const merged: RowRange[] = [];
  for (const range of sorted) {
    const last = merged.at(-1);
    if (last !== undefined && last.pushId === range.pushId && range.firstRowNo <= last.lastRowNo + 1) {
      merged[merged.length - 1] = { ...last, lastRowNo: Math.max(last.lastRowNo, range.lastRowNo) };
    } else {
      merged.push(range);
    }
  }
  return merged;
}

export function compareRanges(left: RowRange, right: RowRange): number {
  return compareIds(left.pushId, right.pushId) || left.firstRowNo - right.firstRowNo;
}

/** Splits the ranges into chunks of at most `rowsMax` rows. A longer range is cut. */
export function chunkRanges(ranges: readonly RowRange[], rowsMax: number): RowRange[][] {
  const chunks: RowRange[][] = [];
  let roomInChunk = 0;
  for (const { pushId, firstRowNo, lastRowNo } of ranges) {
    for (let first = firstRowNo; first <= lastRowNo;) {
      if (roomInChunk === 0) {
        chunks.push([]);
        roomInChunk = rowsMax;
      }
      const last = Math.min(lastRowNo, first + roomInChunk - 1);
      chunks.at(-1)?.push({ pushId, firstRowNo: first, lastRowNo: last });
      roomInChunk -= last - first + 1;
      first = last + 1;
    }
  }
  return chunks;
}
