/**
 * Pages of tables that have a row for each partner's station and month: newest month first, then by partner and id.
 *
 * Each such table has one narrow index with the month, partner, id and all columns that its list can filter by. The ids
 * of a page are found in this index alone, and only these rows are then read completely. So an old page is as fast as a
 * new one. If a list shows only some stations, their rows are found by station and sorted.
 */
import { addMonths } from '../../domain/month.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import type { Sql } from '../sql.ts';
import {
  AS,
  alias,
  type Column,
  columnNames,
  joined,
  pick,
  picked,
  type Statement,
  sql,
  verbatim,
  where,
} from '../statement.ts';
import { loadRows } from './load-rows.ts';

const MONTHS_AT_ONCE = 12;

/** Properties that are null do not filter. */
export interface BillFilter {
  readonly partnerOrgId: string | null;
  readonly platformStationId: string | null;
  readonly monthFrom: string | null;
  readonly monthTo: string | null;
  readonly stationSelection: string | null;
}

/** The row after which a page begins. */
export interface BillCursor {
  readonly month: string;
  readonly partnerOrgId: string;
  readonly id: string;
}

export interface BillPageRequest {
  readonly after: BillCursor | null;
  readonly limit: number;
}

export interface BillTable<Row extends object> {
  /** The table with its alias, as it stands after `FROM`. */
  readonly table: Statement;
  readonly month: Column<string>;
  readonly partnerOrgId: Column<string>;
  readonly id: Column<string>;
  /** The index on (month, partner, id, …). */
  readonly listIndex: string;
  /** Joins the table to the stations in `wanted` (partnerOrgId, partnerStationNo, platformStationId). */
  readonly ofWanted: Statement;
  /** Set if the table has an index that begins with the platform station. */
  readonly ofPlatformStation?: { readonly index: string; readonly column: Column<string> };
  /** Reads the complete rows, in any order. */
  rowsOf(ids: readonly string[]): Statement<Row>;
}

/** The input for finding the ids of a page. */
type BillKeys = Omit<BillTable<object>, 'rowsOf'>;

/** @param filters use only columns of `listIndex` @returns the rows, and the cursor of the next page or null */
export async function readBillPage<Row extends { readonly id: string }>(
  db: Sql,
  source: BillTable<Row>,
  filter: BillFilter,
  filters: readonly (Statement | null)[],
  page: BillPageRequest,
): Promise<{ readonly rows: readonly Row[]; readonly next: BillCursor | null }> {
  const { ids, next } = await readBillIds(db, source, filter, filters, page);
  return { rows: await loadRows(db, ids, source.rowsOf(ids)), next };
}

/** Like `readBillPage`, but returns only the ids. */
export async function readBillIds(
  db: Sql,
  source: BillKeys,
  filter: BillFilter,
  filters: readonly (Statement | null)[],
  page: BillPageRequest,
): Promise<{ readonly ids: readonly string[]; readonly next: BillCursor | null }> {
  const keys = await findKeys(db, source, filter, filters, page);
  const pageKeys = keys.slice(0, page.limit);
  return { ids: pageKeys.map((key) => key.id), next: keys.length > page.limit ? pageKeys.at(-1)! : null };
}

/** Reads one row more than the page has, to find out whether there is a next page. */
function findKeys(
  db: Sql,
  source: BillKeys,
  filter: BillFilter,
  filters: readonly (Statement | null)[],
  page: BillPageRequest,
): Promise<BillCursor[]> {
  if (filter.platformStationId !== null || filter.stationSelection !== null)
    return db.many(selectKeysOfStations(source, filter, filters, page));
  if (filter.partnerOrgId !== null) return ofPartner(db, source, filter.partnerOrgId, filter, filters, page);
  return db.many(sql`
    SELECT ${keyOf(source)} FROM ${source.table} FORCE INDEX (${verbatim(source.listIndex)})
    ${where([...monthRange(source, filter), after(source, page.after), ...filters])} ${newestFirst(source, page.limit)}`);
}

const keyOf = ({ month, partnerOrgId, id }: BillKeys): Statement<BillCursor> =>
  sql`${month.as('month')}, ${partnerOrgId.as('partnerOrgId')}, ${id.as('id')}`;

const newestFirst = ({ month, partnerOrgId, id }: BillKeys, limit: number): Statement =>
  sql`ORDER BY ${month} DESC, ${partnerOrgId} DESC, ${id} DESC LIMIT ${verbatim(limit + 1)}`;

function monthRange({ month }: BillKeys, { monthFrom, monthTo }: BillFilter): (Statement | null)[] {
  if (monthFrom !== null && monthFrom === monthTo) return [sql`${month} = ${monthFrom}`];
  return [
    monthFrom === null ? null : sql`${month} >= ${monthFrom}`,
    monthTo === null ? null : sql`${month} <= ${monthTo}`,
  ];
}

function after({ month, partnerOrgId, id }: BillKeys, cursor: BillCursor | null): Statement | null {
  if (cursor === null) return null;
  return sql`(${month} < ${cursor.month}
    OR (${month} = ${cursor.month} AND ${partnerOrgId} < ${cursor.partnerOrgId})
    OR (${month} = ${cursor.month} AND ${partnerOrgId} = ${cursor.partnerOrgId} AND ${id} < ${cursor.id}))`;
}

/** The months that the list may have, newest first. */
async function listMonths(
  db: Sql,
  { table, month, listIndex }: BillKeys,
  filter: BillFilter,
  cursor: BillCursor | null,
): Promise<string[]> {
  const end = (order: 'ASC' | 'DESC') =>
    sql`(SELECT ${month} FROM ${table} FORCE INDEX (${verbatim(listIndex)})
          ORDER BY ${month} ${verbatim(order)} LIMIT 1)`;
  const known = await db.one(
    sql`SELECT ${end('ASC')} ${AS.textOrNull('oldest')}, ${end('DESC')} ${AS.textOrNull('newest')}`,
  );
  const given = (texts: readonly (string | null | undefined)[]) =>
    texts.filter((text) => text !== null && text !== undefined).sort();
  const newest = given([known.newest, filter.monthTo, cursor?.month])[0];
  const oldest = given([known.oldest, filter.monthFrom]).at(-1);
  const months: string[] = [];
  if (known.newest === null || newest === undefined || oldest === undefined) return months;
  for (let at = newest; at >= oldest; at = addMonths(at, -1)) months.push(at);
  return months;
}

/**
 * Reads one range of the index for each month, several months in a statement. With one range for all months, MySQL
 * would also read the rows of all other partners.
 */
async function ofPartner(
  db: Sql,
  source: BillKeys,
  partner: string,
  filter: BillFilter,
  filters: readonly (Statement | null)[],
  { after: cursor, limit }: BillPageRequest,
): Promise<BillCursor[]> {
  const { table, month, partnerOrgId, id, listIndex } = source;
  const months = await listMonths(db, source, filter, cursor);
  const found: BillCursor[] = [];
  for (let from = 0; from < months.length && found.length <= limit; from += MONTHS_AT_ONCE) {
    const ofMonths = months.slice(from, from + MONTHS_AT_ONCE).map((one) => {
      const before = cursor?.month === one ? sql`${id} < ${cursor.id}` : null;
      const conditions = [sql`${month} = ${one}`, sql`${partnerOrgId} = ${partner}`, before, ...filters];
      return sql`(SELECT ${keyOf(source)} FROM ${table} FORCE INDEX (${verbatim(listIndex)})
        ${where(conditions)} ORDER BY ${id} DESC LIMIT ${verbatim(limit + 1)})`;
    });
    const rows = await db.many(
      sql`SELECT * FROM (${joined(ofMonths, ' UNION ALL ')}) all_of_them
             ORDER BY month DESC, id DESC LIMIT ${verbatim(limit + 1 - found.length)}`,
    );
    found.push(...rows);
  }
  return found;
}

function selectKeysOfStations(
  source: BillKeys,
  filter: BillFilter,
  filters: readonly (Statement | null)[],
  page: BillPageRequest,
): Statement<BillCursor> {
  const conditions = [...monthRange(source, filter), after(source, page.after), ...filters];
  const { ofPlatformStation } = source;
  if (filter.stationSelection === null && ofPlatformStation !== undefined) {
    const { index, column } = ofPlatformStation;
    const { partnerOrgId, platformStationId } = filter;
    const ofPartner = partnerOrgId === null ? null : sql`${source.partnerOrgId} = ${partnerOrgId}`;
    return sql`
      SELECT ${keyOf(source)} FROM ${source.table} FORCE INDEX (${verbatim(index)})
      ${where([sql`${column} = ${platformStationId}`, ofPartner, ...conditions])} ${newestFirst(source, page.limit)}`;
  }
  return sql`
    SELECT ${keyOf(source)} FROM (${wantedStations(filter)}) wanted ${source.ofWanted}
    ${where(conditions)} ${newestFirst(source, page.limit)}`;
}

const m = alias(StationMappingTable, 'm');
const i = alias(StationSelectionItem, 'i');
const p = alias(PartnerTable, 'p');
const output = picked(StationMappingTable);

/** The columns of `wantedStations`, as the subquery `wanted`. */
export const wanted = picked(StationMappingTable, 'wanted');

/** Selects the stations of the filter as (partnerOrgId, partnerStationNo, platformStationId). */
export function wantedStations(
  filter: Pick<BillFilter, 'partnerOrgId' | 'platformStationId' | 'stationSelection'>,
): Statement {
  const { partnerOrgId, platformStationId, stationSelection } = filter;
  if (stationSelection !== null) {
    return sql`
      SELECT ${pick(m, 'partnerOrgId', 'partnerStationNo', 'platformStationId')}
        FROM ${i} JOIN ${m} ON ${m.id} = ${i.stationMappingId}
      ${where([
        sql`${i.selectionId} = ${stationSelection}`,
        partnerOrgId === null ? null : sql`${m.partnerOrgId} = ${partnerOrgId}`,
        platformStationId === null ? null : sql`${m.platformStationId} = ${platformStationId}`,
      ])}`;
  }
  const partners =
    partnerOrgId === null ? p : sql`(SELECT ${partnerOrgId} ${columnNames(PartnerTable, 'partnerOrgId')}) p`;
  return sql`
    SELECT ${p.partnerOrgId} ${output.partnerOrgId}, ${pick(m, 'partnerStationNo')},
           CAST(${platformStationId} AS UNSIGNED) ${output.platformStationId}
      FROM ${partners} LEFT JOIN ${m} ON ${m.partnerOrgId} = ${p.partnerOrgId}
       AND ${m.platformStationId} = ${platformStationId}`;
}
