/** Keeps the rows of a table in memory, for a check that goes through them many times. */
import { setImmediate } from 'node:timers/promises';
import type { Table } from './table.ts';

/** The rows of a larger table are decoded in each pass, so that its check needs little memory. */
const KEPT_ROWS_MAX = 25_000;
const KEPT_CELLS_MAX = 1_000_000;

export function keepingRows<Read extends Pick<Table, 'layout' | 'rowCount' | 'rows'>>(table: Read): Read {
  if (table.rowCount > Math.min(KEPT_ROWS_MAX, KEPT_CELLS_MAX / table.layout.columns.length)) return table;
  async function readAll() {
    const all = [];
    for await (const group of table.rows()) all.push(group);
    return all;
  }
  let groups: ReturnType<typeof readAll> | undefined;
  async function* rows() {
    groups ??= readAll();
    for (const group of await groups) {
      // Without this, a pass would keep the worker from renewing its lease.
      await setImmediate();
      yield group;
    }
  }
  return { ...table, rows };
}
