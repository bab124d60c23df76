/**
 * Reads a file once for a caller that tries several sets of columns before it knows the right one (FIL-9).
 *
 * The trials get only the upper rows. The whole file is read with the last trial's columns, and the trials are repeated
 * with its samples. If they then end differently, each trial reads the whole file.
 */
import { isDeepStrictEqual } from 'node:util';
import { RefusedError } from '../errors/errors.ts';
import { readTable, readUpperRows, type TableSource, tableOfUpperRows } from './read-table.ts';
import type { FileTable, ReadOptions, TableColumns } from './table.ts';

type Read = (columns: TableColumns, options: ReadOptions) => Promise<FileTable>;
/** Decides by the layouts alone, disposes of each table that it rejects, and returns the last one. */
type Choose = (read: Read) => Promise<FileTable>;

const TRIAL_ROWS = 100;

/** @param columns all that the file may have @throws RefusedError */
export async function readOnce(
  source: TableSource,
  columns: TableColumns,
  choose: Choose,
): Promise<FileTable> {
  const chosen = await chooseByUpperRows(source, columns, choose).catch((error) => {
    // The cut may be the cause, so only the ordinary way refuses a file.
    if (error instanceof RefusedError) return null;
    throw error;
  });
  return chosen ?? choose((wanted, options) => readTable(source, wanted, options));
}

/** @returns null if the upper rows do not stand for the whole file */
async function chooseByUpperRows(
  source: TableSource,
  columns: TableColumns,
  choose: Choose,
): Promise<FileTable | null> {
  const upper = await readUpperRows(source, columns, TRIAL_ROWS);
  const requests: Parameters<Read>[] = [];
  await choose((...request) => {
    requests.push(request);
    return tableOfUpperRows(upper, ...request);
  });
  const last = requests.at(-1)!;
  await using resources = new AsyncDisposableStack();
  const whole = resources.use(await readTable(source, ...last));
  let hasSameHeadings = true;
  const chosen = await choose(async (...request) => {
    if (isDeepStrictEqual(request, last)) return { ...whole, [Symbol.asyncDispose]: async () => {} };
    const trial = await tableOfUpperRows(upper, ...request);
    hasSameHeadings &&= isDeepStrictEqual(headingsOf(trial), headingsOf(whole));
    const sampled = trial.layout.columns.map((one, at) => ({
      ...one,
      samples: whole.layout.columns[at]?.samples ?? [],
    }));
    return { ...trial, layout: { ...trial.layout, columns: sampled } };
  });
  const isWhole = chosen.headingRow === whole.headingRow;
  if (!isWhole || !hasSameHeadings) return null;
  const kept = resources.move();
  return { ...chosen, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

function headingsOf({ layout }: FileTable): string[] {
  return layout.columns.map(({ heading }) => heading);
}
