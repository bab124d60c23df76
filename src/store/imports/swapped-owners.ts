/** Finds roofs that have each other's owners in an upload, which usually means that a column was sorted by itself (IMP-48). */
import { OTHER_OWNER } from '../../domain/stations/review/questions.ts';
import type { Db } from '../db.ts';
import { ImportDifference } from '../entities/import-difference.ts';
import { alias, is, pick, sql } from '../statement.ts';
import type { StoredDifference } from './differences.ts';

const d = alias(ImportDifference, 'd');
const CANDIDATES_MAX = 5_000;

type Line = Pick<StoredDifference, 'question' | 'stationNo' | 'shown'>;

/** @returns a function that gives the number of the other station, for each of these lines */
export async function findSwappedOwners(
  db: Db,
  importId: string,
  lines: readonly Line[],
): Promise<(line: Line) => string | null> {
  const isOfOwner = ({ question }: Line) => question === OTHER_OWNER.code;
  const names = lines.filter(isOfOwner).flatMap(({ shown }) => shown?.after?.zh ?? []);
  if (names.length === 0) return () => null;
  const others = await db.many(
    sql`SELECT ${pick(d, 'stationNo', 'shown')} FROM ${d.by('idx_import_difference_question')}
         WHERE ${d.importId} = ${importId} AND ${is(d.question, OTHER_OWNER.code)}
           AND JSON_UNQUOTE(JSON_EXTRACT(${d.shown}, '$.before.zh')) IN (${names}) LIMIT ${CANDIDATES_MAX}`,
  );
  const stationNos = new Map(
    others.map(({ stationNo, shown }) => [`${shown?.before?.zh}\n${shown?.after?.zh}`, stationNo]),
  );
  return (line) =>
    (isOfOwner(line) && stationNos.get(`${line.shown?.after?.zh}\n${line.shown?.before?.zh}`)) || null;
}
