/**
 * Serves the lists of the operators' API: one page as JSON or, with `format=`, the whole list as a file. For a file,
 * each page is read with its own statement. So a slow download holds neither a database connection nor a long
 * transaction.
 */
import { PassThrough, type Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { create } from 'content-disposition';
import type { Request, RequestHandler, Response } from 'express';
import type { LateFile } from '../domain/no-answer.ts';
import { LANGUAGES, type Language, type Text } from '../domain/text.ts';
import { RefusedError } from '../errors/errors.ts';
import { type Cell, writeCsv } from '../files/write/csv.ts';
import { EXPORT_TYPES, type ExportFormat } from '../files/write/formats.ts';
import { safeName } from '../files/write/names.ts';
import { ClientDisconnectedError } from '../files/write/write.ts';
import { type SheetLayout, writeXlsx } from '../files/write/xlsx.ts';
import { languageOf, setLanguage } from '../http/language.ts';
import { malformed, readLimit, readText } from '../http/query.ts';
import type { Db } from '../store/db.ts';
import { findPartner } from '../store/partners/partners.ts';
import { type ColumnWords, readCell } from './cells.ts';
import { type Filters, type FilterValues, filter, readFilters, readFilterValues } from './filters.ts';
import { columnOf, type ExportColumn } from './headings.ts';
import { readOneOf } from './list-parameters.ts';
import { requireStationList } from './refusals.ts';

const PAGE_SIZES = { usual: 50, max: 200 };
const EXPORT_PAGE_SIZE = 1_000;
/** The limit for one process. Each export takes processor time, and a database connection for each page. */
const EXPORTS_AT_ONCE_MAX = 4;
const RETRY_AFTER_S = 10;
const PARTNER_NAME_LENGTH_MAX = 40;

export interface PageQuery {
  /** The `nextCursor` of an earlier answer, or null for the first page. */
  readonly cursor: string | null;
  readonly limit: number;
}

export interface ListPage {
  readonly items: readonly object[];
  readonly nextCursor: string | null;
}

/** The number of rows of a page: the default, and the most that a request may ask for. */
export interface PageSizes {
  readonly usual: number;
  readonly max: number;
}

/** The file in which a list is downloaded. */
export interface ListFile {
  readonly name: Text;
  /** The file is meant for the partner that the list is filtered by, so its name says which partner that is. */
  readonly namesPartner?: boolean;
  readonly columns: readonly ExportColumn[];
  /** A file shows words instead of codes. These are for columns whose codes differ between lists, such as `status`. */
  readonly words?: ColumnWords;
  /** For a list whose items would be misread in a file: the item from which the cells are taken. */
  readonly rowOf?: (item: object, language: Language) => object;
}

export interface ListDefinition<Spec extends Filters> extends ListFile {
  readonly filters: Spec;
  readonly pageSizes?: PageSizes | undefined;
  /**
   * Reads one page.
   * @param given the values of the filters; null for each that the request leaves out
   * @param language the language of messages in the items
   */
  read(given: FilterValues<Spec>, page: PageQuery, request: Request, language: Language): Promise<ListPage>;
}

export function serveList<Spec extends Filters>(db: Db, list: ListDefinition<Spec>): RequestHandler {
  const columns = list.columns.map(columnOf);
  return async (request, response) => {
    const given = readFilters(request, list.filters, ['format', 'lang', 'dateCells']);
    const { dateCells } = readFilterValues(request, { dateCells: filter.dateCells });
    const format = readOneOf(request, 'format', Object.keys(EXPORT_TYPES) as ExportFormat[]);
    const language = readLanguage(request);
    // Many lists can be filtered by a saved station list.
    const { stationSelection = null } = given as { stationSelection?: string | null };
    // Without this check, a station list that no longer exists would give an empty list.
    if (stationSelection !== null) await requireStationList(db, stationSelection);
    const cursor = readText(request, 'cursor');
    const { usual, max } = list.pageSizes ?? PAGE_SIZES;
    const limit = readLimit(request, usual, max);
    setLanguage(response, language);
    if (format === null) response.json(await list.read(given, { cursor, limit }, request, language));
    else if (cursor !== null) throw malformed('cursor', WHOLE_LIST);
    else
      await sendTable(response, {
        name: list.namesPartner ? await nameWithPartner(db, list.name, given) : list.name,
        month: monthOf(given),
        format,
        language,
        headings: columns.map(({ heading }) => heading[language]),
        hasAmounts: columns.map(({ isAmount }) => isAmount),
        dateColumns: columns.flatMap(({ isDate }, at) => (dateCells !== false && isDate ? at : [])),
        read: (after) => list.read(given, { cursor: after, limit: EXPORT_PAGE_SIZE }, request, language),
        cellsOf(item) {
          const row = list.rowOf?.(item, language) ?? item;
          return columns.map(({ field, emptyWithout }) =>
            emptyWithout !== undefined && readCell(row, emptyWithout, language) === null
              ? null
              : readCell(row, field, language, list.words),
          );
        },
      });
  };
}

function readLanguage(request: Request): Language {
  return readOneOf(request, 'lang', LANGUAGES) ?? languageOf(request);
}

const WHOLE_LIST = {
  en: 'only without format: an export contains the whole list',
  zh: '仅可在未指定 format 时使用，导出文件包含整个列表',
};

let runningExports = 0;

export interface TableToSend<Item> extends SheetLayout {
  readonly name: Text;
  /** It becomes part of the file's name. */
  readonly month?: string | null;
  readonly format: ExportFormat;
  readonly language: Language;
  readonly headings: readonly string[];
  read(
    cursor: string | null,
  ): Promise<{ readonly items: readonly Item[]; readonly nextCursor: string | null }>;
  cellsOf(item: Item): Cell[];
}

/** Sends all pages as one file. */
export async function sendTable<Item>(response: Response, table: TableToSend<Item>): Promise<void> {
  if (runningExports >= EXPORTS_AT_ONCE_MAX) throw tooManyExports();
  runningExports += 1;
  try {
    // The first page is read before headers are sent, so that a failure can still be answered properly.
    const rows = readAllPages(await table.read(null), table);
    response.set(headersOf(table));
    await writeTable(response, table, rows);
  } catch (error) {
    // If the client closed the connection, this is no failure.
    if (!(error instanceof ClientDisconnectedError)) throw error;
  } finally {
    runningExports -= 1;
  }
}

/** Writes a small table into memory, for an answer that may come late. */
export async function writeLateFile<Item>(table: TableToSend<Item>): Promise<LateFile> {
  const output = new PassThrough();
  const rows = readAllPages(await table.read(null), table);
  const [bytes] = await Promise.all([buffer(output), writeTable(output, table, rows)]);
  return { headers: headersOf(table), base64: bytes.toString('base64') };
}

async function writeTable<Item>(
  output: Writable,
  table: TableToSend<Item>,
  rows: AsyncIterable<Cell[][]>,
): Promise<void> {
  if (table.format === 'xlsx') return writeXlsx(output, table.headings, rows, table);
  await writeCsv(output, table.headings, rows);
  output.end();
}

function headersOf<Item>({ name, month = null, format, language }: TableToSend<Item>): LateFile['headers'] {
  return {
    'Content-Type': format === 'csv' ? 'text/csv; charset=utf-8' : EXPORT_TYPES[format],
    'Content-Disposition': dispositionOf(name, month, format, language),
  };
}

/**
 * The header `Content-Disposition`, with a file name such as `differences-2026-10.csv`. Beside a Chinese name it also
 * has the English one, for clients such as curl that read only ASCII names (RFC 6266).
 */
export function dispositionOf(name: Text, month: string | null, format: string, language: Language): string {
  const ending = `${month === null ? '' : `-${month}`}.${format}`;
  return create(name[language] + ending, { fallback: name.en.replace(/[^ -~]+/g, '_') + ending });
}

async function nameWithPartner(
  db: Db,
  name: Text,
  { partnerOrgId }: Readonly<Record<string, unknown>>,
): Promise<Text> {
  const partner = typeof partnerOrgId === 'string' ? await findPartner(db, partnerOrgId) : null;
  if (partner === null) return name;
  const ending = safeName(partner.name, PARTNER_NAME_LENGTH_MAX);
  return { en: `${name.en}-${ending}`, zh: `${name.zh}-${ending}` };
}

/** The month that the list is filtered by, for the name of the file. */
function monthOf(given: Readonly<Record<string, unknown>>): string | null {
  return (given.billYearMonth ?? given.month ?? null) as string | null;
}

/** Yields the rows of the file page by page. A page is read only when the writer asks for it. */
async function* readAllPages<Item>(
  first: Awaited<ReturnType<TableToSend<Item>['read']>>,
  { read, cellsOf }: TableToSend<Item>,
): AsyncGenerator<Cell[][]> {
  for (let page = first; ; page = await read(page.nextCursor)) {
    yield page.items.map(cellsOf);
    if (page.nextCursor === null) return;
  }
}

function tooManyExports(): RefusedError {
  const detail = {
    en: `${EXPORTS_AT_ONCE_MAX} exports are running already. Try again when one has finished.`,
    zh: `已有 ${EXPORTS_AT_ONCE_MAX} 个导出任务正在进行，请稍后再试。`,
  };
  return new RefusedError(
    'unavailable',
    'TOO_MANY_EXPORTS',
    detail,
    {},
    { headers: { 'Retry-After': String(RETRY_AFTER_S) } },
  );
}
