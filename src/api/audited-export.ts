/** Sends a table with personal details as a file, and records its export in the audit log (REG-10, REG-14). */
import { LANGUAGES, type Language, type Text } from '../domain/text.ts';
import type { Cell } from '../files/write/csv.ts';
import { setLanguage } from '../http/language.ts';
import { type Operation, recordOperation } from '../store/audit/operation-audit.ts';
import type { Db } from '../store/db.ts';
import { type FilterValues, filter } from './filters.ts';
import { requireStationList } from './refusals.ts';
import type { Call } from './route.ts';
import { sendTable } from './serve-list.ts';

export const EXPORT_FILTERS = {
  format: filter.oneOf(['xlsx', 'csv'], 'Default: xlsx.'),
  lang: filter.oneOf(LANGUAGES, 'The language of the headings.'),
  dateCells: filter.dateCells,
  stationSelection: filter.stationSelection,
};

interface AuditedTable<Name extends string> {
  readonly name: Text;
  readonly headings: Readonly<Record<Name, Text>>;
  readonly amounts: readonly NoInfer<Name>[];
  /** The columns of numbers that are no amounts. They have the format Text, so that a spreadsheet does not round them. */
  readonly identifiers?: readonly NoInfer<Name>[];
  /** The columns of days and times. */
  readonly dates?: readonly NoInfer<Name>[];
  readonly audit: Pick<Operation, 'action' | 'target' | 'after'>;
  read(
    cursor: string | null,
    language: Language,
  ): Promise<{ items: Partial<Record<NoInfer<Name>, Cell>>[]; nextCursor: string | null }>;
}

export async function sendAuditedTable<Name extends string>(
  db: Db,
  call: Call,
  { format, lang, dateCells, stationSelection }: FilterValues<typeof EXPORT_FILTERS>,
  { name, headings, amounts, identifiers = [], dates = [], audit, read }: AuditedTable<Name>,
): Promise<void> {
  if (stationSelection !== null) await requireStationList(db, stationSelection);
  const language = setLanguage(call.response, lang ?? call.language);
  const columns = Object.keys(headings) as Name[];
  await sendTable<Partial<Record<Name, Cell>>>(call.response, {
    name,
    language,
    format: format ?? 'xlsx',
    headings: columns.map((column) => headings[column][language]),
    hasAmounts: columns.map((column) => amounts.includes(column)),
    textColumns: columns.flatMap((column, at) => (identifiers.includes(column) ? at : [])),
    dateColumns: columns.flatMap((column, at) => (dateCells !== false && dates.includes(column) ? at : [])),
    async read(cursor) {
      const page = await read(cursor, language);
      // Before the first byte, so that an interrupted download is recorded too.
      if (cursor === null)
        await recordOperation(db, { ...audit, actor: call.operator.name, before: null, reason: null });
      return page;
    },
    cellsOf: (row) => columns.map((column) => row[column] ?? null),
  });
}
