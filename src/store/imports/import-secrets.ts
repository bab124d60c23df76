/** Rewrites the private values of an import: masks them, removes them, or stores them under another key (SEC). */
import type { RowTexts } from '../../domain/imports/file-mask.ts';
import type { Db } from '../db.ts';
import { FileImport, FileImportRow } from '../entities/import.ts';
import { alias, assign, joined, narrowed, pick, type Statement, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';
import type { StoredImport, StoredLayout } from './imports.ts';

const imports = alias(FileImport);
const r = alias(FileImportRow);

const MESSAGE_LENGTH_MAX = 1000;

interface RowPage {
  readonly afterRowNo: number;
  readonly limit: number;
}

function ofPage(importId: string, { afterRowNo, limit }: RowPage): Statement {
  return sql`FROM ${r.by('PRIMARY')} WHERE ${r.importId} = ${importId} AND ${r.rowNo} > ${afterRowNo}
    ORDER BY ${r.rowNo} LIMIT ${limit}`;
}

export interface StoredRowTexts extends RowTexts {
  readonly rowNo: number;
  readonly outcome: string;
  readonly partnerStationNo: string | null;
  readonly requested: unknown;
}

export function listRowTexts(db: Db, importId: string, page: RowPage): Promise<StoredRowTexts[]> {
  const json = narrowed<Pick<RowTexts, 'cells' | 'written' | 'changes'>>(
    pick(r, 'cells', 'written', 'changes'),
  );
  return db.many(
    sql`SELECT ${pick(r, 'rowNo', 'outcome', 'partnerStationNo', 'amount', 'message', 'messageZh', 'requested')}, ${json}
        ${ofPage(importId, page)}`,
  );
}

export function replaceRowTexts(db: Db, importId: string, rows: readonly StoredRowTexts[]): Promise<void> {
  const cut = (message: string | null) => message?.slice(0, MESSAGE_LENGTH_MAX).toWellFormed() ?? null;
  return replaceInRows(db, importId, rows, [
    [r.cells, (row) => jsonOrNull(row.cells)],
    [r.written, (row) => jsonOrNull(row.written)],
    [r.changes, (row) => jsonOrNull(row.changes)],
    [r.requested, (row) => (row.requested === null ? null : JSON.stringify(row.requested))],
    [r.amount, (row) => row.amount],
    [r.partnerStationNo, (row) => row.partnerStationNo],
    [r.message, (row) => cut(row.message)],
    [r.messageZh, (row) => cut(row.messageZh)],
  ]);
}

export interface RowRequest {
  readonly rowNo: number;
  readonly requested: unknown;
}

export function listRequests(db: Db, importId: string, page: RowPage): Promise<RowRequest[]> {
  return db.many(sql`SELECT ${pick(r, 'rowNo', 'requested')} ${ofPage(importId, page)}`);
}

export function replaceRequests(db: Db, importId: string, rows: readonly RowRequest[]): Promise<void> {
  return replaceInRows(db, importId, rows, [[r.requested, (row) => JSON.stringify(row.requested)]]);
}

async function replaceInRows<Row extends { readonly rowNo: number }>(
  db: Db,
  importId: string,
  rows: readonly Row[],
  columns: readonly (readonly [column: Statement, newValue: (row: Row) => string | null])[],
): Promise<void> {
  if (rows.length === 0) return;
  const set = columns.map(([column, newValue]) => {
    const cases = rows.map((row) => sql`WHEN ${row.rowNo} THEN ${newValue(row)}`);
    return sql`${column} = CASE ${r.rowNo} ${joined(cases, ' ')} END`;
  });
  await db.changeExactly(
    rows.length,
    'rewriting rows of an import',
    sql`UPDATE ${r.by('PRIMARY')} SET ${joined(set, ', ')}
         WHERE ${r.importId} = ${importId} AND ${r.rowNo} IN (${rows.map(({ rowNo }) => rowNo)})`,
  );
}

function changeImport(db: Db, what: string, importId: string, set: Statement): Promise<void> {
  return db.changeExactly(1, what, sql`UPDATE ${imports} SET ${set} WHERE ${imports.id} = ${importId}`);
}

export function recordMasked(
  db: Db,
  importId: string,
  masked: Pick<StoredImport, 'layout' | 'refusal' | 'ignoredHeadings' | 'fileName'>,
): Promise<void> {
  const set = assign(imports, {
    isMasked: 1,
    layout: jsonOrNull(masked.layout),
    refusal: jsonOrNull(masked.refusal),
    ignoredHeadings: JSON.stringify(masked.ignoredHeadings),
    fileName: masked.fileName,
  });
  return changeImport(db, 'masking an import', importId, set);
}

export function replaceLayout(db: Db, importId: string, layout: StoredLayout): Promise<void> {
  const set = assign(imports, { layout: JSON.stringify(layout) });
  return changeImport(db, 'encrypting the samples of an import', importId, set);
}

/** The digest stays, because it ties a bank's file to its order. */
export function recordFileRemoved(
  db: Db,
  importId: string,
  actor: string,
  layout: StoredLayout | null,
): Promise<void> {
  const set = assign(imports, {
    fileBytes: null,
    fileRemovedBy: actor,
    fileRemovedTime: sql`NOW(3)`,
    layout: jsonOrNull(layout),
  });
  return changeImport(db, 'removing the file of an import', importId, set);
}
