/** The differences between uploads and the books, and the values that are known to be out of date (IMP-29, IMP-31). */
import { p } from '@mikro-orm/core';
import type { ShownDifference } from '../../domain/imports/difference.ts';
import { digest, flag, id, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const ImportDifference = defineTable({
  name: 'ImportDifference',
  tableName: 'import_difference',
  indexes: [
    { name: 'idx_import_difference_question', properties: ['importId', 'question', 'lineNo'] },
    { name: 'idx_import_difference_settled', properties: ['settledBy', 'platformStationId'] },
  ],
  properties: {
    importId: id().primary(),
    lineNo: p.integer().unsigned().primary(),
    /** The key of its answer. Null for a row that waits for the answer to another question; it is not listed. */
    code: text(32).nullable(),
    question: text(64),
    /** 0: the roof has no row in the file. */
    rowNo: p.integer().unsigned(),
    platformStationId: id().nullable(),
    stationNo: text(64),
    field: text(64),
    /** Of the file's value. */
    valueDigest: digest().nullable(),
    /** Of the stored value at the time of the check. When that value changes, the difference stops waiting. */
    booksDigest: digest().nullable(),
    shown: json().$type<ShownDifference>().nullable(),
    answer: text(64).nullable(),
    isRemembered: flag(),
    /** Its own import, once that has written the answer or is declined, or a later upload of the same roof. */
    settledBy: id().nullable(),
  },
});

export const OutdatedValue = defineTable({
  name: 'OutdatedValue',
  tableName: 'outdated_value',
  properties: {
    field: text(64).primary(),
    platformStationId: id().primary().autoincrement(false),
    valueDigest: digest().primary(),
  },
});

export const TextAnswer = defineTable({
  name: 'TextAnswer',
  tableName: 'text_answer',
  properties: {
    /** Of the roof, the heading and the text. */
    textDigest: digest().primary(),
    answer: text(64),
  },
});
