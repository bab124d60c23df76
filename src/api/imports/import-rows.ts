/** The receipts of an import. */

import { z } from 'zod';
import { maskOlderRow } from '../../actions/imports/mask-older-import.ts';
import { maskOf } from '../../actions/imports/samples.ts';
import { ROW_OUTCOMES } from '../../domain/imports/import.ts';
import { ROW_OUTCOME_WORDS } from '../../domain/imports/import-words.ts';
import { maskLongNumbers } from '../../domain/masked.ts';
import type { Language } from '../../domain/text.ts';
import { readRowCursor } from '../../http/query.ts';
import type { Db } from '../../store/db.ts';
import { listImportRows } from '../../store/imports/import-lists.ts';
import type { StoredImport } from '../../store/imports/imports.ts';
import { count, money, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { list } from '../route.ts';
import type { PageQuery } from '../serve-list.ts';
import { checkReader } from './import-duties.ts';
import { getImport } from './import-view.ts';

export const ROW_NO_COLUMN = column('rowNo', 'Row', '行号');

/** The rows have no private values, also if an earlier release has stored them (SEC-2). */
export async function readRows(
  db: Db,
  stored: StoredImport,
  given: Omit<Parameters<typeof listImportRows>[1], 'importId'>,
  { cursor, limit }: PageQuery,
  language: Language,
) {
  // One row more than the limit shows whether there is a next page.
  const page = { afterRowNo: readRowCursor(cursor), limit: limit + 1 };
  const found = await listImportRows(db, { ...given, importId: stored.id }, page);
  const mask = maskOf(stored);
  const rows = stored.isMasked === 1 ? found : found.map((row) => maskOlderRow(mask, row));
  const items = rows.slice(0, limit).map(({ message, messageZh, isDone, sheetRowNo, ...row }) => ({
    ...row,
    receiptNo: row.rowNo,
    sheet: row.sheet && maskLongNumbers(row.sheet),
    rowNo: sheetRowNo ?? row.rowNo,
    isDone: isDone === 1,
    message: language === 'zh' ? messageZh : message,
  }));
  return { items, nextCursor: rows.length > limit ? String(rows[limit - 1]!.rowNo) : null };
}

const listRows = list('GET /imports/{id}/rows', {
  id: 'listImportRows',
  summary: 'List the receipts of an import, one for each row of the file',
  duties: ['platform', 'treasury'],
  filters: {
    outcome: filter.oneOf(ROW_OUTCOMES, 'Only rows with this outcome.'),
    stationSelection: filter.stationSelection,
    blamesAccount: filter.flag(
      'For bank results: whether the payment failed because of the payee’s account.',
    ),
    failsOtherwise: filter.flag(
      'For bank results: whether the payment to a payee failed for another reason, or without one.',
    ),
  },
  item: namedSchema(
    'ImportRow',
    z.strictObject({
      sheet: text.nullable().meta({ description: 'Null unless several sheets were read.' }),
      rowNo: count.meta({
        description: 'The row number in the file, from 1. 0 is a roof that the file lacks.',
      }),
      partnerStationNo: text.nullable(),
      values: z
        .record(text, text.nullable())
        .meta({ description: 'The row’s values as they were read, by column name.' }),
      amount: money.nullable(),
      outcome: z.enum(ROW_OUTCOMES),
      isDone: z
        .boolean()
        .meta({ description: 'False: nothing was written yet, so `outcome` is only expected.' }),
      code: text.nullable().meta({ description: 'Why the row is refused.' }),
      message: text.nullable(),
      changes: z
        .record(text, z.tuple([text.nullable(), text.nullable()]))
        .nullable()
        .meta({ description: 'The old and the new value of each changed field.' }),
    }),
  ),
  pageName: 'ImportRows',
  file: {
    name: { en: 'import-rows', zh: '导入结果' },
    columns: [ROW_NO_COLUMN, 'partnerStationNo', 'amount', column('outcome', 'Result', '结果'), 'message'],
    words: { outcome: ROW_OUTCOME_WORDS },
  },
  async read({ store }, given, page, call) {
    const stored = await getImport(store, call.path.id);
    checkReader(call, stored.kind);
    const { items, nextCursor } = await readRows(store, stored, given, page, call.language);
    return {
      items: items.map(({ cells, written: _w, receiptNo: _r, ...row }) => ({ ...row, values: cells ?? {} })),
      nextCursor,
    };
  },
});

export const IMPORT_ROW_ROUTES = [listRows] as const;
