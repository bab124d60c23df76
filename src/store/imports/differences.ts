/** The differences that the check of an import has found (IMP-29), and the remembered answers (IMP-31). */

import { ANSWERED_TEXT, MISSING_ROOF, OUT_OF_DATE } from '../../domain/imports/difference.ts';
import type { Db } from '../db.ts';
import { ImportDifference, OutdatedValue } from '../entities/import-difference.ts';
import { PropStation } from '../entities/partner.ts';
import { wanted } from '../ledger/bill-page.ts';
import { stationsOfSelection } from '../lists/of-stations.ts';
import {
  alias,
  columnNames,
  insertInto,
  is,
  isNot,
  pick,
  type RowOf,
  sql,
  tableName,
  where,
} from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';
import { mayStopPayment } from './open-questions.ts';
import { recordBooks } from './waiting-differences.ts';

const d = alias(ImportDifference, 'd');
const differences = alias(ImportDifference);
const outdated = alias(OutdatedValue, 'outdated');
const station = alias(PropStation, 's');

const COLUMNS = sql`${pick(d, 'lineNo', 'code', 'question', 'rowNo', 'platformStationId', 'stationNo', 'field')},
  ${pick(d, 'valueDigest', 'shown', 'answer', 'isRemembered')}`;
export type StoredDifference = RowOf<typeof COLUMNS>;

const DELETED_AT_ONCE = 5_000;

/** @param found in the order of their lines */
export async function insertDifferences(
  db: Db,
  importId: string,
  found: readonly StoredDifference[],
): Promise<void> {
  if (found.length === 0) return;
  const lines = found.map((one) => ({
    ...one,
    importId,
    shown: jsonOrNull(one.shown),
    settledBy: one.isRemembered === 1 || one.field === ANSWERED_TEXT ? importId : null,
  }));
  await db.changeExactly(
    lines.length,
    'keeping the differences of an import',
    insertInto(ImportDifference, lines),
  );
  await recordBooks(db, importId, found[0]!.lineNo);
}

/**
 * @param which `harmless`: all but the lines that stop payment
 * @returns whether some may be left
 */
export async function deleteSomeDifferences(
  db: Db,
  importId: string,
  which: 'all' | 'settled' | 'harmless' | { readonly upToLineNo: number },
): Promise<boolean> {
  const conditions = [
    sql`${differences.importId} = ${importId}`,
    which === 'settled' ? sql`${differences.settledBy} IS NOT NULL` : null,
    which === 'harmless'
      ? sql`NOT (${differences.settledBy} IS NULL AND ${mayStopPayment(differences)})`
      : null,
    typeof which === 'object' ? sql`${differences.lineNo} <= ${which.upToLineNo}` : null,
  ];
  const count = await db.change(
    sql`DELETE FROM ${differences} ${where(conditions)} ORDER BY ${differences.lineNo} LIMIT ${DELETED_AT_ONCE}`,
  );
  return count === DELETED_AT_ONCE;
}

export function listDifferences(
  db: Db,
  importId: string,
  { question, stationSelection }: Readonly<Record<'question' | 'stationSelection', string | null>>,
  page: { readonly afterLineNo: number; readonly limit: number },
): Promise<StoredDifference[]> {
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${d.by(question === null ? 'PRIMARY' : 'idx_import_difference_question')}
        ${where([
          sql`${d.importId} = ${importId} AND ${d.lineNo} > ${page.afterLineNo} AND ${d.code} IS NOT NULL`,
          question === null ? null : is(d.question, question),
          stationSelection === null
            ? null
            : sql`${d.platformStationId} IN (SELECT ${wanted.platformStationId} FROM ${stationsOfSelection(stationSelection)})`,
        ])} ORDER BY ${d.lineNo} LIMIT ${page.limit}`,
  );
}

export function listDifferencesByCode(
  db: Db,
  importId: string,
  codes: readonly string[],
): Promise<StoredDifference[]> {
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${d.by('PRIMARY')} WHERE ${d.importId} = ${importId} AND ${d.code} IN (${codes})`,
  );
}

/** A digest covers the station and the field too. */
export async function listOutdatedDigests(
  db: Db,
  fields: readonly string[],
  stationIds: readonly string[],
): Promise<Set<string>> {
  if (stationIds.length === 0) return new Set();
  const rows = await db.many(
    sql`SELECT ${pick(outdated, 'valueDigest')} FROM ${outdated}
         WHERE ${outdated.field} IN (${[...new Set(fields)]}) AND ${outdated.platformStationId} IN (${stationIds})`,
  );
  return new Set(rows.map(({ valueDigest }) => valueDigest));
}

/** Remembers the values that an import calls out of date, and forgets those for which it has another answer. */
export async function rememberOutdated(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`DELETE outdated FROM ${d} STRAIGHT_JOIN ${outdated} ON ${outdated.field} = ${d.field}
           AND ${outdated.platformStationId} = ${d.platformStationId} AND ${outdated.valueDigest} = ${d.valueDigest}
         WHERE ${d.importId} = ${importId} AND ${isNot(d.answer, OUT_OF_DATE.value)}`,
  );
  await db.change(
    sql`INSERT IGNORE INTO ${tableName(OutdatedValue)} (${columnNames(OutdatedValue, 'field', 'platformStationId', 'valueDigest')})
        SELECT ${d.field}, ${d.platformStationId}, ${d.valueDigest} FROM ${d}
         WHERE ${d.importId} = ${importId} AND ${is(d.answer, OUT_OF_DATE.value)} AND ${d.platformStationId} IS NOT NULL`,
  );
}

/** Forgets the values that this import was the first to call out of date. */
export async function forgetOutdated(db: Db, importId: string): Promise<void> {
  await db.change(
    sql`DELETE outdated FROM ${d} STRAIGHT_JOIN ${outdated} ON ${outdated.field} = ${d.field}
           AND ${outdated.platformStationId} = ${d.platformStationId} AND ${outdated.valueDigest} = ${d.valueDigest}
         WHERE ${d.importId} = ${importId} AND ${d.isRemembered} = 0`,
  );
}

/** The roofs that a ledger may lack without a question. */
export function listExcusedRoofs(db: Db) {
  return db.many(
    sql`SELECT ${pick(station, 'id', 'stationNo')} FROM ${outdated}
          STRAIGHT_JOIN ${station} ON ${station.id} = ${outdated.platformStationId} WHERE ${is(outdated.field, MISSING_ROOF)}`,
  );
}

export async function forgetExcusedRoofs(db: Db, stationIds: readonly string[]): Promise<void> {
  if (stationIds.length === 0) return;
  await db.change(
    sql`DELETE outdated FROM ${outdated} WHERE ${is(outdated.field, MISSING_ROOF)} AND ${outdated.platformStationId} IN (${stationIds})`,
  );
}

export function listGivenAnswers(db: Db, importId: string, questions: readonly string[]) {
  return db.many(
    sql`SELECT ${pick(d, 'valueDigest', 'answer')} FROM ${d.by('idx_import_difference_question')}
         WHERE ${d.importId} = ${importId} AND ${d.question} IN (${questions}) AND ${d.answer} IS NOT NULL AND ${d.isRemembered} = 0`,
  );
}
