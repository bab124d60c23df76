/** Runs a rule's statement on a large table range by range, or only on the ranges that may have changed. */

import { AS, sql } from '../statement.ts';
import { listChangedRanges } from './changed-ranges.ts';
import { FINDINGS_SHOWN_MAX, type Found, type FoundRow, type Reader } from './found.ts';
import { inRange, type KeyRange, type RangeStatement, rangesOf, type ScanKey } from './key-ranges.ts';

/** Adds up the findings of all ranges. Each row that `statement` returns has the number for its range as `total`. */
export async function findInRanges(reader: Reader, key: ScanKey, statement: RangeStatement): Promise<Found> {
  const rows: FoundRow[] = [];
  let count = 0;
  const ranges = reader.changes === undefined ? rangesOf(reader, key) : listChangedRanges(reader, key);
  // Two mappings can lead to the same key, whose findings must count once.
  const reported = new Set<string>();
  for await (const listed of ranges) {
    const range =
      'keys' in listed
        ? { ...listed, keys: listed.keys.filter((one) => !reported.has(String(one))) }
        : listed;
    const found = await statement(reader, range);
    const keys = await listKeysOf(reader, key, range, found);
    if ('keys' in range) for (const one of keys) reported.add(one);
    if (keys.length > 0) reader.onFound?.(key.table.text, keys);
    count += Number(found[0]?.total ?? 0);
    rows.push(...found.slice(0, FINDINGS_SHOWN_MAX - rows.length));
  }
  return { count, rows };
}

/** If the statement's limit has left findings out, any key of the range may have one. */
async function listKeysOf(reader: Reader, key: ScanKey, range: KeyRange, found: readonly FoundRow[]) {
  const keys = found.map(({ scanKey, targetId }) => String(scanKey ?? targetId).split('/')[0]!);
  if (reader.onFound === undefined || Number(found[0]?.total ?? 0) <= found.length) return keys;
  if ('keys' in range) return range.keys.map(String);
  const all = await reader.many(
    sql`SELECT DISTINCT ${key.columns[0]!} ${AS.text('keyValue')} FROM ${key.indexedTable}
         WHERE ${inRange(key.columns, range)}`,
  );
  return [...keys, ...all.map(({ keyValue }) => String(keyValue))];
}
