/** The waiting questions of the reviews that release 0.6.0 has checked (IMP-65). */
import { WHOLE_ROW } from '../../domain/imports/difference.ts';
import { LEDGER_KINDS } from '../../domain/imports/open-questions.ts';
import type { Db } from '../db.ts';
import { FileImport } from '../entities/import.ts';
import { ImportDifference } from '../entities/import-difference.ts';
import { isConversionPending } from '../installation/conversions.ts';
import { alias, is, pick, sql } from '../statement.ts';
import { memberText } from '../text-in-sql.ts';
import { BOOKS_DIGEST, IS_WAITING } from './waiting-differences.ts';

const d = alias(ImportDifference, 'import_diff');
const i = alias(FileImport, 'i');

export async function listEarlierReviews(db: Db): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(i, 'id')} FROM ${i}
         WHERE ${is(i.kind, [...LEDGER_KINDS])} AND ${i.isComplete} = 1 AND ${i.layout} IS NOT NULL
           AND ${memberText(i.choices, 'statements.answers.REVIEW')} = 'take'
           AND ${memberText(i.layout, 'bindsQuestions')} IS NULL ORDER BY ${i.id}`,
  );
  return rows.map(({ id }) => id);
}

/** Whether such questions may wait without stopping payment yet. The search reads all imports, so it comes second. */
export async function hasUnboundReviews(db: Db): Promise<boolean> {
  return (
    (await isConversionPending(db, 'bind-earlier-questions')) && (await listEarlierReviews(db)).length > 0
  );
}

/** @returns those of the imports that release 0.6.0 has checked */
export async function listCheckedEarlier(db: Db, importIds: readonly string[]): Promise<Set<string>> {
  if (importIds.length === 0) return new Set();
  const rows = await db.many(
    sql`SELECT ${pick(i, 'id')} FROM ${i}
         WHERE ${i.id} IN (${importIds}) AND NOT (${memberText(i.layout, 'bindsQuestions')} <=> 'check')`,
  );
  return new Set(rows.map(({ id }) => id));
}

/** The waiting lines without a station. */
export function listUnboundLines(db: Db, importId: string) {
  return db.many(
    sql`SELECT ${pick(d, 'lineNo', 'stationNo')} FROM ${d.by('PRIMARY')}
         WHERE ${d.importId} = ${importId} AND ${d.platformStationId} IS NULL AND ${IS_WAITING}`,
  );
}

export async function bindLines(
  db: Db,
  importId: string,
  lines: readonly { readonly lineNo: number; readonly stationId: string }[],
): Promise<void> {
  for (const { lineNo, stationId } of lines) {
    const line = sql`${d.importId} = ${importId} AND ${d.lineNo} = ${lineNo}`;
    await db.change(sql`UPDATE ${d} SET ${d.platformStationId} = ${stationId} WHERE ${line}`);
    await db.change(sql`UPDATE ${d} SET ${d.booksDigest} = ${BOOKS_DIGEST} WHERE ${line}`);
  }
}

export async function deleteUnboundRows(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`DELETE import_diff FROM ${d}
         WHERE ${d.importId} = ${importId} AND ${d.platformStationId} IS NULL AND ${is(d.field, WHOLE_ROW)}`,
  );
}

export async function markBound(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${i} SET ${i.layout} = JSON_SET(${i.layout}, '$.bindsQuestions', 'upgrade') WHERE ${i.id} = ${importId}`,
  );
}
