/**
 * Imports: an uploaded file, the result of each of its rows, and the headings that people have assigned.
 *
 * The first two tables hold imports of all kinds, whatever their names say.
 */

import { p } from '@mikro-orm/core';
import type { ImportKindName } from '../../domain/imports/import.ts';
import { counter, createdAt, digest, flag, id, instant, json, money, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const FileImport = defineTable({
  name: 'FileImport',
  tableName: 'mapping_import',
  indexes: [
    { name: 'idx_import_file', properties: ['fileDigest'] },
    { name: 'idx_import_push', properties: ['pushId'] },
    { name: 'idx_import_undone', properties: ['undoesImportId'] },
    { name: 'idx_import_start', properties: ['startTime'] },
  ],
  properties: {
    id: id().primary(),
    /** 0: the rows name their partners. */
    partnerOrgId: id(),
    /** 1: the latest check is over. */
    isComplete: flag(),
    /** The headings of the file's columns that the import does not use. */
    ignoredHeadings: json(),
    createdBy: text(80),
    createTime: createdAt(),
    /** Null: the file was only checked. */
    startedBy: text(80).nullable(),
    startTime: instant().nullable(),
    /** Why the user started the import. */
    reason: text(500).nullable(),
    kind: text(24).$type<ImportKindName>().default('mappings'),
    paymentOrderId: id().nullable(),
    /** Not used. The column stays because a running release 0.7.0 writes it. */
    isAdminToken: flag().fieldName('is_program'),
    fileName: text(255).nullable(),
    /** Null while the file is being received, once it is removed, and for imports from before files were kept. */
    fileBytes: p.integer().nullable(),
    fileDigest: digest().nullable(),
    /** Counts the checks that workers were asked for. While it is 0 and the import is not complete, it is not shown. */
    checkNo: counter(),
    /** A person's column assignments and statements for the latest check. */
    choices: json().nullable(),
    /** The columns that were read, and their meanings. */
    layout: json().nullable(),
    rowCount: p.integer().nullable(),
    /** The rows that the running check or import has dealt with. */
    progress: counter(),
    /** The rows by outcome, as at the end of the check or of the import. Null: they must be counted. */
    totals: json().nullable(),
    /** Why the whole file is refused. */
    refusal: json().nullable(),
    pushId: id().nullable(),
    endTime: instant().nullable(),
    /** 0: an earlier release has stored the samples and rows with their private values (SEC-2). */
    isMasked: flag(),
    fileRemovedBy: text(80).nullable(),
    fileRemovedTime: instant().nullable(),
    /** The sums and consequences of the checked rows (IMP-13). */
    outlook: json().nullable(),
    /** 0: an earlier release has started it, and has kept no former values (UND-1). */
    keepsChanges: flag(),
    /** Such an import has no file. Its rows are the changes of that one. */
    undoesImportId: id().nullable(),
  },
});

export const FileImportRow = defineTable({
  name: 'FileImportRow',
  tableName: 'mapping_import_row',
  indexes: [{ name: 'idx_import_row_outcome', properties: ['importId', 'outcome', 'isDone', 'rowNo'] }],
  properties: {
    importId: id().primary(),
    /** The number of the row in the spreadsheet. On further sheets the numbers go on, so that they stay unique. */
    rowNo: p.integer().unsigned().primary(),
    partnerStationNo: text(64).nullable(),
    /** The values that the import's kind will write. */
    requested: json().nullable(),
    /** CREATED, CHANGED, UNCHANGED or REFUSED. Until `isDone` is 1, this is the result that the check expects. */
    outcome: text(16),
    isDone: flag(),
    /** Why the row was refused. */
    code: text(40).nullable(),
    message: text(1000).nullable(),
    messageZh: text(1000).nullable(),
    /** For each changed field: the value before and after. */
    changes: json().nullable(),
    /** The sheet, and the row's number in it, if the file has several sheets. */
    sheet: text(64).nullable(),
    sheetRowNo: p.integer().nullable(),
    /** The values that were read, by column name. */
    cells: json().nullable(),
    /** The cells as they stand in the file, with private values masked. */
    written: json().nullable(),
    amount: money().nullable(),
  },
});

/** The uploaded file, in pieces that fit into one statement. */
export const FileImportPiece = defineTable({
  name: 'FileImportPiece',
  tableName: 'import_file_piece',
  properties: {
    importId: id().primary(),
    pieceNo: p.integer().unsigned().primary(),
    content: p.blob().columnType('mediumblob'),
    /** The key that has encrypted the content. Null: it is not encrypted. */
    keyName: text(16).nullable(),
  },
});

/** Also has the questions and answers about the ignored fields of pushes (`store/pushes/ignored-fields.ts`). */
export const AssignedHeading = defineTable({
  name: 'AssignedHeading',
  tableName: 'import_heading',
  properties: {
    /** The kind of import, or `results@` with the digest of a paying bank and its headings (IMP-52). */
    kind: text(24).primary(),
    /** 0: for uploads without a partner. */
    partnerOrgId: id().primary().autoincrement(false),
    /** As `normaliseHeading` gives it, the code of a question about a word with its answer, or the key of a layout of bills. */
    heading: text(190).primary(),
    /** Null: the column is left unread. */
    assignedTo: text(64).nullable(),
  },
});
