/** Sends a report as a file. A file travels without its page, so its notes and its time follow below the table. */
import { z } from 'zod';
import { shanghaiTime } from '../../domain/month.ts';
import { madeText } from '../../domain/reports/report-rows.ts';
import type { Language, Text } from '../../domain/text.ts';
import type { Cell } from '../../files/write/csv.ts';
import { setLanguage } from '../../http/language.ts';
import { EXPORT_FILTERS } from '../audited-export.ts';
import { instant, money } from '../fields.ts';
import type { FilterValues } from '../filters.ts';
import { answerLate, reportProgress } from '../late-answers.ts';
import type { Call, Context } from '../route.ts';
import { sendTable, type TableToSend, writeLateFile } from '../serve-list.ts';

export const FILE_FILTERS = {
  format: EXPORT_FILTERS.format,
  lang: EXPORT_FILTERS.lang,
  dateCells: EXPORT_FILTERS.dateCells,
};

export const madeTime = instant.meta({ description: 'When the report was generated.' });
export const isBehind = z
  .boolean()
  .meta({ description: 'Recent changes may be missing. Ask again in a moment.' });
export const described = (description: string) => money.meta({ description });

export interface ReportFile {
  readonly name: Text;
  /** It becomes part of the file's name. */
  readonly month: string | null;
  readonly madeTime: string;
  readonly headings: readonly Text[];
  /** The headings of the columns with amounts. */
  readonly amounts: readonly Text[];
  /** The headings of the columns with days or times. */
  readonly dates?: readonly Text[];
  readonly notes: readonly Text[];
  rowsIn(language: Language): Cell[][];
}

type FileQuery = FilterValues<typeof FILE_FILTERS>;

export function sendReportFile(call: Call, query: FileQuery, file: ReportFile): Promise<void> {
  return sendTable(
    call.response,
    tableOf(file, query, setLanguage(call.response, query.lang ?? call.language)),
  );
}

/**
 * Sends a report that takes long to calculate, and shows its progress to a client that accepts a late answer (CON-67).
 * Such an answer is kept in Redis, so the file must be small and have no household's data.
 */
export async function sendCalculatedFile(
  context: Context,
  { response, language: usual }: Call,
  query: FileQuery,
  calculate: (onProgress: (share: number) => void) => Promise<ReportFile>,
): Promise<void> {
  const language = setLanguage(response, query.lang ?? usual);
  const work = calculate((share) => reportProgress(response, share)).then((file) =>
    writeLateFile(tableOf(file, query, language)),
  );
  if (await answerLate(context, response, work)) return;
  const { headers, base64 } = await work;
  response.set(headers).end(Buffer.from(base64, 'base64'));
}

function tableOf(
  file: ReportFile,
  { format, dateCells }: FileQuery,
  language: Language,
): TableToSend<Cell[]> {
  const { headings: columns } = file;
  const notes = listNoteTexts(file.madeTime, file.notes, language).map((note) => [note]);
  const items = [...file.rowsIn(language), ...notes].map((row) => columns.map((_, at) => row[at] ?? null));
  return {
    name: file.name,
    month: file.month,
    sheetName: file.name[language],
    format: format ?? 'xlsx',
    language,
    headings: columns.map((heading) => heading[language]),
    hasAmounts: columns.map((heading) => file.amounts.includes(heading)),
    dateColumns: columns.flatMap((heading, at) =>
      dateCells !== false && file.dates?.includes(heading) ? at : [],
    ),
    read: async () => ({ items, nextCursor: null }),
    cellsOf: (row) => row,
  };
}

/** The first is empty, so that a spreadsheet does not sort or filter the notes with the table. */
export function listNoteTexts(time: string, notes: readonly Text[], language: Language): string[] {
  return ['', ...[madeText(shanghaiTime(time)), ...notes].map((note) => note[language])];
}
