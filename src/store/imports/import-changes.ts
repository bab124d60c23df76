/** The changes that an import keeps for its undo (UND-1). */

import type { KeptChange } from '../../domain/imports/undo.ts';
import { DETAILS_LEFT_OUT } from '../../domain/register/fields.ts';
import type { Db } from '../db.ts';
import { FileImport, FileImportRow } from '../entities/import.ts';
import { FormerVerdict, ImportChange } from '../entities/import-change.ts';
import {
  AS,
  alias,
  insertInto,
  is,
  isNot,
  joined,
  narrowed,
  pick,
  type Statement,
  sql,
} from '../statement.ts';
import { jsonOrNull, memberText } from '../text-in-sql.ts';
import type { StoredImport } from './imports.ts';

const change = alias(ImportChange);
const verdict = alias(FormerVerdict);

const DELETED_AT_ONCE = 5_000;
const COLUMNS = narrowed<KeptChange>(pick(change, 'subject', 'cells', 'former', 'written'));

/** A new company is no row of the undo. It is withdrawn with the last station that names it. */
export const COMPANY_SUBJECT = 'company/';

const rowsOf = (importId: string | Statement): Statement =>
  sql`FROM ${change} WHERE ${change.importId} = ${importId} AND ${change.subject} NOT LIKE ${`${COMPANY_SUBJECT}%`}`;

export function hasKeptChanges(importId: Statement): Statement {
  return sql`EXISTS (SELECT 1 ${rowsOf(importId)})`;
}

export async function keepChanges(db: Db, importId: string, changes: readonly KeptChange[]): Promise<void> {
  if (changes.length === 0) return;
  const rows = changes.map(({ subject, cells, former, written }) => ({
    importId,
    subject,
    cells: JSON.stringify(cells),
    former: jsonOrNull(former),
    written: JSON.stringify(written),
  }));
  const replaced = [change.cells, change.former, change.written].map(
    (column) => sql`${column} = VALUES(${column})`,
  );
  // Not counted: several rows of a file can have one subject.
  await db.change(sql`${insertInto(ImportChange, rows)} ON DUPLICATE KEY UPDATE ${joined(replaced, ', ')}`);
}

export async function countKeptChanges(db: Db, importId: string): Promise<number> {
  return Number((await db.one(sql`SELECT COUNT(*) ${AS.text('count')} ${rowsOf(importId)}`)).count);
}

export function listKeptChanges(
  db: Db,
  importId: string,
  afterSubject: string,
  limit: number,
): Promise<KeptChange[]> {
  return db.many(
    sql`SELECT ${COLUMNS} ${rowsOf(importId)} AND ${change.subject} > ${afterSubject} ORDER BY ${change.subject} LIMIT ${limit}`,
  );
}

export async function listChangesOf(
  db: Db,
  importId: string,
  subjects: readonly string[],
): Promise<KeptChange[]> {
  if (subjects.length === 0) return [];
  return db.many(
    sql`SELECT ${COLUMNS} FROM ${change} WHERE ${change.importId} = ${importId} AND ${change.subject} IN (${subjects})`,
  );
}

export async function forgetChanges(db: Db, importId: string, subjects: readonly string[]): Promise<void> {
  if (subjects.length === 0) return;
  await db.changeExactly(
    subjects.length,
    'undoing changes of an import',
    sql`DELETE FROM ${change} WHERE ${change.importId} = ${importId} AND ${change.subject} IN (${subjects})`,
  );
}

export async function deleteKeptChanges(db: Db, importId: string): Promise<void> {
  for (const table of [change, verdict]) {
    const some = sql`DELETE FROM ${table} WHERE ${table.importId} = ${importId} LIMIT ${DELETED_AT_ONCE}`;
    while ((await db.change(some)) === DELETED_AT_ONCE);
  }
}

/** As `our station number/month`: the rows that other files of this kind have brought or repeated since, and that stand. */
export async function listRowsOfLaterImports(db: Db, undone: StoredImport): Promise<Set<string>> {
  const [later, undo, row] = [
    alias(FileImport, 'later'),
    alias(FileImport, 'its_undo'),
    alias(FileImportRow, 'r'),
  ];
  const month = sql`COALESCE(${memberText(row.cells, 'billYearMonth')}, '')`;
  const rows = await db.many(
    sql`SELECT CONCAT(${memberText(row.cells, 'platformStationNo')}, '/', ${month}) ${AS.text('name')}
          FROM ${later} STRAIGHT_JOIN ${row.by('PRIMARY')} ON ${row.importId} = ${later.id}
         WHERE ${is(later.kind, undone.kind)} AND ${later.startTime} > ${undone.startTime} AND ${later.undoesImportId} IS NULL
           AND (SELECT COUNT(${undo.startTime}) FROM ${undo} WHERE ${undo.undoesImportId} = ${later.id}) = 0
           AND (${row.code} IS NULL OR ${row.code} = ${DETAILS_LEFT_OUT})
           AND (${isNot(row.outcome, 'UNCHANGED')} OR ${later.fileDigest} <> ${undone.fileDigest})
           AND ${month} IN (${['', ...(undone.outlook?.months ?? []).map(({ name }) => name)]})`,
  );
  return new Set(rows.map(({ name }) => name));
}
