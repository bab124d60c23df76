/** Translates between a stored import and its kind: the table of its file, and the rows that are kept. */

import { NO_PARTNER } from '../../domain/ids.ts';
import type { RowTrust } from '../../domain/imports/file-mask.ts';
import type { ImportChoices } from '../../domain/imports/import.ts';
import { CHECK_VERSION } from '../../domain/imports/import.ts';
import type { BasisChanges, PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import { readCell } from '../../files/cell-values.ts';
import { readOnce } from '../../files/read-once.ts';
import { readTable } from '../../files/read-table.ts';
import type { FileTable, ReadOptions, Table, TableRow } from '../../files/table.ts';
import { appendToTemporaryFile, openTemporaryFile } from '../../files/temporary-file.ts';
import type { Db } from '../../store/db.ts';
import { findPiece } from '../../store/imports/import-files.ts';
import type { NewImportRow } from '../../store/imports/import-rows.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import type { Store } from '../../store/store.ts';
import { readBillTable } from '../ledger/bill-table.ts';
import { readInContext } from './headings-in-context.ts';
import type { CheckedRow, ImportContext, ReadColumns } from './import-kind.ts';
import { KINDS } from './kinds.ts';
import { fileNotKept, fileRemoved } from './refusals.ts';
import { maskOf } from './samples.ts';

export function contextOf(stored: StoredImport): ImportContext {
  return {
    importId: stored.id,
    partnerOrgId: stored.partnerOrgId === NO_PARTNER ? null : stored.partnerOrgId,
    paymentOrderId: stored.paymentOrderId,
    importer: { name: stored.startedBy ?? stored.createdBy },
    fileDigest: stored.fileDigest ?? '',
    statements: stored.choices?.statements ?? {},
    continues: stored.choices?.continues,
    reason: stored.reason,
  };
}

/** An earlier release has judged the rows, by rules that asked fewer questions (IMP-36). */
export function isCheckOutdated({ layout, undoesImportId }: StoredImport): boolean {
  return undoesImportId === null && (layout?.checkVersion ?? 0) < CHECK_VERSION;
}

/** `basis` and `basisChanges` are present for the bills of one partner. */
export type ImportTable = FileTable & {
  readonly basis?: PaymentBasis;
  readonly basisChanges?: BasisChanges;
};

/** @throws RefusedError if the import has no file */
export function requireFile(stored: StoredImport): void {
  if (stored.fileRemovedBy !== null) throw fileRemoved();
  if (stored.fileBytes === null) throw fileNotKept();
}

/**
 * Reads one piece at a time, so that neither the file nor a connection is held.
 * @throws RefusedError if the file is removed meanwhile; Failure `SECRET_KEY_MISSING`
 */
export async function* readPieces(store: Store, stored: StoredImport): AsyncGenerator<Buffer> {
  requireFile(stored);
  for (let pieceNo = 0, bytes = 0; bytes < stored.fileBytes!; pieceNo++) {
    const piece = await findPiece(store, stored.id, pieceNo);
    if (piece === null) throw fileRemoved();
    bytes += piece.length;
    yield piece;
  }
}

/**
 * @param meaning the basis may have changed since the check, but a push and a download must keep the columns' meaning
 * @throws RefusedError; Failure `SECRET_KEY_MISSING`
 */
export async function readImportTable(
  db: Store,
  stored: StoredImport,
  given: ReadOptions,
  meaning: 'anew' | 'as-checked',
): Promise<ImportTable> {
  await using file = await openTemporaryFile();
  for await (const piece of readPieces(db, stored)) await appendToTemporaryFile(file, piece);
  const { assignments = {}, remembered = {} } = stored.choices ?? {};
  const { mayBeEmpty = false, ...kind } = KINDS[stored.kind];
  const options = { ...given, answers: stored.choices?.statements.answers, acceptNoRows: mayBeEmpty };
  const { columns } = kind;
  const terms = await findTermsOfBills(db, stored);
  const readWhole: ReadColumns = (wanted, all) => readTable({ file }, wanted, all);
  const inContext =
    (readWith: ReadColumns): ReadColumns =>
    (wanted, own) =>
      readInContext(stored.kind, own, (all) => readWith(wanted, all));
  const read = (wanted: typeof columns, earlier: typeof remembered) =>
    inContext(readWhole)(wanted, { ...options, assignments, remembered: earlier });
  if (kind.readTable) {
    const choose = (readWith: ReadColumns) =>
      kind.readTable!(inContext(readWith), { ...options, assignments, remembered });
    return await readOnce({ file }, columns, choose);
  }
  if (mayBeEmpty) return withOneRow(await read(columns, remembered), Object.keys(columns));
  if (terms === null) return await read(columns, remembered);
  const { basisChanges } = terms;
  const table = await readBillTable({
    columns,
    basisChanges,
    basis: meaning === 'anew' ? undefined : (stored.layout?.basis ?? 'RENT'),
    read: (ofBasis, basis) => read(ofBasis, recalled(remembered, basis)),
  });
  return { ...table, basisChanges };
}

/** Only a row is confirmed and written, so the headings of an empty table stand in for one. */
function withOneRow(table: ImportTable, names: readonly string[]): ImportTable {
  if (table.rowCount > 0 || table.layout.missing.length > 0) return table;
  const cells = Object.fromEntries(names.map((name) => [name, null]));
  async function* rows() {
    yield [{ ...table.headingRow, cells, written: table.layout.columns.map(() => null), faults: [] }];
  }
  return { ...table, rowCount: 1, rows };
}

/** Null unless the file has bills of one partner. */
export async function findTermsOfBills(db: Db, { kind, partnerOrgId }: StoredImport) {
  const hasBills = 'preRent' in KINDS[kind].columns && partnerOrgId !== NO_PARTNER;
  return hasBills ? findPartnerTerms(db, partnerOrgId) : null;
}

/** A heading that a person has assigned to `preRent` is remembered with its meaning, and only for this one (AMT-9). */
export const REMEMBERED_PRE_RENT = { RENT: 'preRent', PROPOSAL: 'proposal' } as const;

function recalled(remembered: ImportChoices['remembered'], basis: PaymentBasis): ImportChoices['remembered'] {
  const meanings: readonly unknown[] = Object.values(REMEMBERED_PRE_RENT);
  return Object.fromEntries(
    Object.entries(remembered).flatMap(([heading, name]) => {
      if (!meanings.includes(name)) return [[heading, name]];
      return name === REMEMBERED_PRE_RENT[basis] ? [[heading, 'preRent']] : [];
    }),
  );
}

/** A row with the number of its receipt, and its cells as a download has them. */
interface NumberedRow {
  readonly row: TableRow;
  readonly rowNo: number;
  readonly written: readonly (string | null)[];
}

/** Returns a function for the rows of one file, in their order. It gives them ascending numbers across sheets. */
function numbering({ kind }: StoredImport, { layout }: Table): (row: TableRow) => NumberedRow {
  const { columns } = KINDS[kind];
  const amountNames = layout.columns.map(({ name, cell }) =>
    name && columns[name]!.kind === 'amount' ? (cell ?? name) : null,
  );
  let rowNo = 0;
  return (row) => {
    rowNo = Math.max(rowNo + 1, row.rowNo);
    const written = row.written.map((cell, at) => {
      const name = amountNames[at];
      return cell !== null && name ? amountToKeep(cell, row.cells[name] ?? null) : cell;
    });
    return { row, rowNo, written };
  };
}

export async function* rowsAsWritten(
  stored: StoredImport,
  table: Table,
): AsyncGenerator<NumberedRow[], undefined> {
  const number = numbering(stored, table);
  for await (const rows of table.rows()) yield rows.map(number);
}

export function trustOf({ faults }: TableRow, isDoubtful: boolean): RowTrust {
  if (faults.some(({ column }) => column === null)) return 'shifted';
  return isDoubtful ? 'doubtful' : 'sound';
}

/** Returns a function that makes the receipts of one file, in their order. They have no private values (SEC-2). */
export function rowNumbering(
  stored: StoredImport,
  table: Table,
): (checked: CheckedRow<string, unknown>) => NewImportRow {
  const number = numbering(stored, table);
  const mask = maskOf({ kind: stored.kind, layout: table.layout });
  return ({ row, verdict }) => {
    const { rowNo, written } = number(row);
    const refusal = ('refusal' in verdict ? verdict.refusal : 'note' in verdict && verdict.note) || null;
    const filled = Object.entries({ ...row.cells, ...verdict.found }).filter(([, value]) => value !== null);
    const texts = {
      cells: Object.fromEntries(filled),
      written,
      amount: verdict.amount ?? null,
      changes: 'changes' in verdict ? (verdict.changes ?? null) : null,
      message: refusal?.message.en ?? null,
      messageZh: refusal?.message.zh ?? null,
    };
    const masked = mask.maskRow(texts, trustOf(row, verdict.outcome === 'REFUSED'));
    return {
      rowNo,
      sheet: row.sheet,
      sheetRowNo: row.rowNo === rowNo ? null : row.rowNo,
      cells: masked.cells!,
      written: masked.written!,
      amount: masked.amount,
      outcome: verdict.outcome,
      requested: 'request' in verdict ? verdict.request : null,
      refusal: refusal && { code: refusal.code, message: { en: masked.message!, zh: masked.messageZh! } },
      changes: masked.changes,
    };
  };
}

/**
 * The download of refused rows has only the text of a cell, which must not become another amount (IMP-5). A format may
 * show 131.88 as `132`. A shifted `2,086.07` stands as `2`, and a merged amount or one in another unit looks valid too;
 * a question mark keeps these unreadable until a person corrects them.
 * @param value null if the cell was not read
 */
function amountToKeep(shown: string, value: string | null): string {
  if (shown === value || (value !== null && /[块片户年月]/.test(shown))) return shown;
  const reading = readCell(shown, 'amount');
  if (!('value' in reading)) return value ?? shown;
  return reading.value === (value ?? '') ? shown : (value ?? `${shown} ?`);
}
