/** The rows of imports. A check stores each with its expected outcome; the import then ends those that write. */
import {
  type RowGroup,
  type RowOutcome,
  type RowRefusal,
  type ShownChanges,
  WRITING_OUTCOMES,
} from '../../domain/imports/import.ts';
import type { RowChoice } from '../../domain/tasks/parts.ts';
import type { Db } from '../db.ts';
import { FileImportRow } from '../entities/import.ts';
import { AS, alias, assign, insertInto, is, joined, pick, picked, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';

const r = alias(FileImportRow);
const selected = picked(FileImportRow);

/** The `isDone` of a refused or unchanged row that the import must still store. So the index finds these rows. */
const TO_BE_KEPT = 2;
/** All values of `isDone`. */
export const ROW_PROGRESSES = [0, 1, TO_BE_KEPT] as const;
const KEPT_OUTCOMES: readonly RowOutcome[] = ['REFUSED', 'UNCHANGED'];
export const IS_PENDING = sql`(${is(r.outcome, WRITING_OUTCOMES)} AND ${r.isDone} = 0 OR ${r.isDone} = ${TO_BE_KEPT})`;
const IS_KEPT = sql`(${is(r.outcome, KEPT_OUTCOMES)} AND ${r.requested} IS NOT NULL)`;

const REFUSAL_TEXT_LENGTH_MAX = 1000;
const NAME_LENGTH_MAX = 64;
const CHANGED_AT_ONCE = 5_000;

export interface NewImportRow {
  readonly rowNo: number;
  readonly sheet: string | null;
  readonly sheetRowNo: number | null;
  readonly cells: Readonly<Record<string, string | null>>;
  readonly written: readonly (string | null)[];
  readonly amount: string | null;
  readonly requested: unknown;
  readonly outcome: RowOutcome;
  readonly refusal: RowRefusal | null;
  readonly changes: ShownChanges | null;
}

const cut = (text: string | null | undefined, length: number) =>
  text?.slice(0, length).toWellFormed() ?? null;

export async function insertImportRows(
  db: Db,
  importId: string,
  rows: readonly NewImportRow[],
): Promise<void> {
  if (rows.length === 0) return;
  const lines = rows.map(({ refusal, ...row }) => ({
    importId,
    rowNo: row.rowNo,
    sheet: cut(row.sheet, NAME_LENGTH_MAX),
    sheetRowNo: row.sheetRowNo,
    partnerStationNo: cut(row.cells.partnerStationNo, NAME_LENGTH_MAX),
    cells: JSON.stringify(row.cells),
    written: JSON.stringify(row.written),
    amount: row.amount,
    requested: row.requested === null ? null : JSON.stringify(row.requested),
    outcome: row.outcome,
    isDone: KEPT_OUTCOMES.includes(row.outcome) && row.requested !== null ? TO_BE_KEPT : 0,
    code: refusal?.code ?? null,
    message: cut(refusal?.message.en, REFUSAL_TEXT_LENGTH_MAX),
    messageZh: cut(refusal?.message.zh, REFUSAL_TEXT_LENGTH_MAX),
    changes: jsonOrNull(row.changes),
  }));
  await db.changeExactly(rows.length, 'keeping the rows of an import', insertInto(FileImportRow, lines));
}

/** @returns whether rows may be left */
export async function deleteSomeImportRows(db: Db, importId: string): Promise<boolean> {
  return (
    (await db.change(sql`DELETE FROM ${r} WHERE ${r.importId} = ${importId}
    ORDER BY ${r.rowNo} LIMIT ${CHANGED_AT_ONCE}`)) === CHANGED_AT_ONCE
  );
}

export async function replaceImportRows(
  db: Db,
  importId: string,
  rows: readonly NewImportRow[],
): Promise<void> {
  if (rows.length === 0) return;
  const rowNos = rows.map(({ rowNo }) => rowNo);
  await db.change(sql`DELETE FROM ${r} WHERE ${r.importId} = ${importId} AND ${r.rowNo} IN (${rowNos})`);
  await insertImportRows(db, importId, rows);
}

/** The check's results for these rows. */
export function listVerdicts(db: Db, importId: string, rowNos: readonly number[]) {
  return db.many(
    sql`SELECT ${pick(r, 'rowNo', 'outcome', 'changes', 'cells')} FROM ${r.by('PRIMARY')}
         WHERE ${r.importId} = ${importId} AND ${r.rowNo} IN (${rowNos})`,
  );
}

export async function countImportRows(db: Db, importId: string): Promise<RowGroup[]> {
  const groups = await db.many(
    sql`SELECT ${pick(r, 'outcome', 'code', 'isDone')}, COUNT(*) ${AS.text('count')},
               ${IS_KEPT} ${AS.numeric('isKept')}, SUM(${r.amount}) ${AS.textOrNull('total')},
               SUM(CAST(JSON_UNQUOTE(JSON_EXTRACT(${r.cells}, '$.proposal')) AS DECIMAL(20, 2))) ${AS.textOrNull('proposed')}
          FROM ${r.by('PRIMARY')} WHERE ${r.importId} = ${importId}
         GROUP BY ${r.outcome}, ${r.code}, ${r.isDone}, isKept`,
  );
  return groups.map(({ outcome, code, isDone, isKept, count, total, proposed }) => ({
    outcome: outcome as RowOutcome,
    code,
    isDone: isDone === 1,
    ...(Number(isKept) === 1 ? { isKept: true as const } : {}),
    rows: Number(count),
    amount: total,
    ...(proposed === null ? {} : { proposed }),
  }));
}

export interface PendingRow {
  readonly rowNo: number;
  readonly requested: unknown;
}

/** Reads each outcome from its own part of the index, so that finished rows are not read again at each step. */
export function listPendingRows(
  db: Db,
  importId: string,
  { limit, after = 0, among }: RowChoice,
): Promise<PendingRow[]> {
  if (among !== undefined)
    return db.many(sql`SELECT ${pick(r, 'rowNo', 'requested')} FROM ${r.by('PRIMARY')}
      WHERE ${r.importId} = ${importId} AND ${r.rowNo} IN (${among}) AND ${IS_PENDING} ORDER BY ${r.rowNo} LIMIT ${limit}`);
  const ofEach = [...WRITING_OUTCOMES, ...KEPT_OUTCOMES].map(
    (outcome) => sql`(SELECT ${pick(r, 'rowNo', 'requested')} FROM ${r.by('idx_import_row_outcome')}
      WHERE ${r.importId} = ${importId} AND ${is(r.outcome, outcome)}
        AND ${r.isDone} = ${KEPT_OUTCOMES.includes(outcome) ? TO_BE_KEPT : 0} AND ${r.rowNo} > ${after}
      ORDER BY ${r.rowNo} LIMIT ${limit})`,
  );
  return db.many(sql`${joined(ofEach, ' UNION ALL ')} ORDER BY ${selected.rowNo} LIMIT ${limit}`);
}

export interface EndedRow {
  readonly rowNo: number;
  readonly outcome: RowOutcome;
  readonly refusal?: RowRefusal;
  readonly note?: RowRefusal;
  readonly isKept?: true;
}

/** Each row ends once, in the transaction that writes it. */
export async function endImportRows(db: Db, importId: string, ends: readonly EndedRow[]): Promise<void> {
  for (const group of Map.groupBy(ends, (end) =>
    JSON.stringify([end.outcome, end.refusal, end.note, end.isKept]),
  ).values()) {
    const { outcome, note, refusal = note, isKept = false } = group[0]!;
    // From now on, a request only shows that its row was kept (`IS_KEPT`).
    const forgetRequest = outcome === 'UNCHANGED' || isKept ? sql`` : sql`${r.requested} = NULL,`;
    await db.changeExactly(
      group.length,
      'ending rows of an import',
      sql`UPDATE ${r.by('PRIMARY')}
        SET ${assign(r, { outcome, isDone: 1, code: refusal?.code ?? null })},
            ${forgetRequest}
            ${r.message} = ${cut(refusal?.message.en, REFUSAL_TEXT_LENGTH_MAX)},
            ${r.messageZh} = ${cut(refusal?.message.zh, REFUSAL_TEXT_LENGTH_MAX)}
      WHERE ${r.importId} = ${importId} AND ${r.rowNo} IN (${group.map((end) => end.rowNo)})
        AND ${IS_PENDING}`,
    );
  }
}

/** Ends some rows with their expected outcome. @returns whether rows may be left */
export async function endPendingRows(db: Db, importId: string): Promise<boolean> {
  return (
    (await db.change(sql`UPDATE ${r.by('idx_import_row_outcome')} SET ${r.isDone} = 1
    WHERE ${r.importId} = ${importId} AND ${is(r.outcome, WRITING_OUTCOMES)} AND ${r.isDone} = 0
    LIMIT ${CHANGED_AT_ONCE}`)) === CHANGED_AT_ONCE
  );
}

/** Refuses the rows that a stopped import has not reached. */
export async function refusePendingRows(
  db: Db,
  importId: string,
  { code, message }: RowRefusal,
): Promise<void> {
  const values = {
    outcome: 'REFUSED',
    isDone: 1,
    requested: null,
    changes: null,
    code,
    message: message.en,
    messageZh: message.zh,
  };
  await db.change(sql`UPDATE ${r} SET ${assign(r, values)} WHERE ${r.importId} = ${importId}
    AND ${IS_PENDING}`);
}
