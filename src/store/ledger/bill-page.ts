/**
 * Pages of tables that have a row for each partner's station and month: newest month first, then by partner and id.
 *
 * Each such table has one narrow index with the month, partner, id and all columns that its list can filter by. The ids
 * of a page are found in this index alone, and only these rows are then read completely. So an old page is as fast as a
 * new one. If a list shows only some stations, their rows are found by station and sorted.
 *
 * `findKeys` chooses one of four ways: for some stations, for a small project company, for one partner, or for all rows.
 * In all functions, `filter` is what these lists have in common, and `ownConditions` are the further SQL conditions of
 * one list (null is skipped).
 */

import { inSteps } from '../../domain/in-steps.ts';
import { addMonths } from '../../domain/month.ts';
import type { Db } from '../db.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { MappingCompany } from '../entities/station-history.ts';
import { loadRows } from '../lists/load-rows.ts';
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
import { mappingsOfCompany } from '../stations/company-moves.ts';

const MONTHS_AT_ONCE = 12;
/** All rows of such a company are sorted for each page. A larger one has enough rows to fill a page from the index. */
const SMALL_COMPANY_STATIONS_MAX = 5_000;
/** A company's rows often lie together, so the first page of a month could pass over those of all others. */
const FIRST_PAGE_STATIONS_MAX = 60_000;

/** Properties that are null do not filter. */
export interface BillFilter {
  readonly partnerOrgId: string | null;
  readonly platformStationId: string | null;
  readonly monthFrom: string | null;
  readonly monthTo: string | null;
  /** The id of a stored list of stations. */
  readonly stationSelection: string | null;
  /** For tables with `ofCompany`. `allRowsOf` leaves it to the list's own conditions. */
  readonly projectCompanyId?: string | null;
}

/** The sort key of a row. As a cursor, it is the last row of the previous page. */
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
  readonly month: Column<string>;
  readonly partnerOrgId: Column<string>;
  readonly id: Column<string>;
  /** The table, read by its index on (month, partner, id, …). */
  readonly inListOrder: Statement;
  /** The JOIN from the subquery `wanted` (see `wantedStations`) to the table. */
  readonly joinToWanted: Statement;
  /** Set if the table has an index that begins with the platform station. */
  readonly ofPlatformStation?: { readonly indexedTable: Statement; readonly column: Column<string> };
  /** Set if the list can be filtered by project company. */
  readonly ofCompany?: {
    /** The company of a row of `table`. */
    readonly ofRow: Statement;
    /** Set if the table has an index that begins with `ofRow`. Otherwise its rows are found by their mappings. */
    readonly indexedTable?: Statement;
  };
  /** Reads the complete rows, in any order. */
  rowsOf(ids: readonly string[]): Statement<Row>;
}

/** The input for finding the ids of a page. */
type BillKeys = Omit<BillTable<object>, 'rowsOf'>;

/** @param ownConditions use only columns of `inListOrder` @returns the rows, and the cursor of the next page or null */
export async function readBillPage<Row extends { readonly id: string }>(
  db: Db,
  source: BillTable<Row>,
  filter: BillFilter,
  ownConditions: readonly (Statement | null)[],
  page: BillPageRequest,
): Promise<{ readonly rows: readonly Row[]; readonly next: BillCursor | null }> {
  const { ids, next } = await readBillIds(db, source, filter, ownConditions, page);
  return { rows: await loadRows(db, ids, source.rowsOf(ids)), next };
}

/** Like `readBillPage`, but returns only the ids. */
export async function readBillIds(
  db: Db,
  source: BillKeys,
  filter: BillFilter,
  ownConditions: readonly (Statement | null)[],
  page: BillPageRequest,
): Promise<{ readonly ids: readonly string[]; readonly next: BillCursor | null }> {
  const keys = await findKeys(db, source, filter, ownConditions, page);
  const pageKeys = keys.slice(0, page.limit);
  return { ids: pageKeys.map((key) => key.id), next: keys.length > page.limit ? pageKeys.at(-1)! : null };
}

/** `FROM … WHERE …` for all rows of a list, to add them up. */
export function allRowsOf(
  source: BillKeys,
  filter: BillFilter,
  joins: Statement,
  ownConditions: readonly (Statement | null)[],
): Statement {
  const { partnerOrgId, platformStationId, stationSelection } = filter;
  const from =
    platformStationId === null && stationSelection === null
      ? source.inListOrder
      : sql`(${wantedStations(filter)}) wanted ${source.joinToWanted}`;
  const ofPartner = partnerOrgId === null ? null : sql`${source.partnerOrgId} = ${partnerOrgId}`;
  return sql`FROM ${from} ${joins} ${where([...monthRange(source, filter), ofPartner, ...ownConditions])}`;
}

/** Reads one row more than the page has, to find out whether there is a next page. */
async function findKeys(
  db: Db,
  source: BillKeys,
  filter: BillFilter,
  given: readonly (Statement | null)[],
  page: BillPageRequest,
): Promise<BillCursor[]> {
  const { projectCompanyId = null, partnerOrgId } = filter;
  const ofCompany = projectCompanyId === null ? undefined : source.ofCompany;
  const ownConditions = [...given, ofCompany ? sql`${ofCompany.ofRow} = ${projectCompanyId}` : null];
  if (filter.platformStationId !== null || filter.stationSelection !== null)
    return db.many(selectKeysOfStations(source, filter, ownConditions, page));
  const beginsMonth = page.after === null && filter.monthFrom !== null && filter.monthFrom === filter.monthTo;
  const stationsMax = beginsMonth ? FIRST_PAGE_STATIONS_MAX : SMALL_COMPANY_STATIONS_MAX;
  if (ofCompany && (await isSmallCompany(db, projectCompanyId!, stationsMax))) {
    const isOfCompany = sql`${ofCompany.ofRow} = ${projectCompanyId}`;
    const [from, condition] = ofCompany.indexedTable
      ? [ofCompany.indexedTable, isOfCompany]
      : [
          sql`(${mappingsOfCompany(projectCompanyId!)}) wanted ${source.joinToWanted}`,
          sql`IF(wanted.hasMoved, ${isOfCompany}, TRUE)`,
        ];
    const conditions = [
      condition,
      partnerOrgId === null ? null : sql`${source.partnerOrgId} = ${partnerOrgId}`,
      ...monthRange(source, filter),
      afterCursor(source, page.after),
      ...given,
    ];
    return db.many(sql`
      SELECT ${keyColumns(source)} FROM ${from} ${where(conditions)} ${newestFirst(source, page.limit)}`);
  }
  if (filter.partnerOrgId !== null)
    return findKeysOfPartner(db, source, filter.partnerOrgId, filter, ownConditions, page);
  return db.many(sql`
    SELECT ${keyColumns(source)} FROM ${source.inListOrder}
    ${where([...monthRange(source, filter), afterCursor(source, page.after), ...ownConditions])} ${newestFirst(source, page.limit)}`);
}

async function isSmallCompany(db: Db, projectCompanyId: string, stationsMax: number): Promise<boolean> {
  const oneTooMany = await db.maybeOne(
    sql`(SELECT 1 FROM ${mapping.by('idx_mapping_company')}
          WHERE ${mapping.projectCompanyId} = ${projectCompanyId} LIMIT 1 OFFSET ${stationsMax})
        UNION (SELECT 1 FROM ${moved.by('idx_mapping_company_company')}
          WHERE ${moved.projectCompanyId} = ${projectCompanyId} LIMIT 1 OFFSET ${stationsMax})`,
  );
  return oneTooMany === null;
}

const keyColumns = ({ month, partnerOrgId, id }: BillKeys): Statement<BillCursor> =>
  sql`${month.as('month')}, ${partnerOrgId.as('partnerOrgId')}, ${id.as('id')}`;

const newestFirst = ({ month, partnerOrgId, id }: BillKeys, limit: number): Statement =>
  sql`ORDER BY ${month} DESC, ${partnerOrgId} DESC, ${id} DESC LIMIT ${limit + 1}`;

function monthRange({ month }: BillKeys, { monthFrom, monthTo }: BillFilter): (Statement | null)[] {
  if (monthFrom !== null && monthFrom === monthTo) return [sql`${month} = ${monthFrom}`];
  return [
    monthFrom === null ? null : sql`${month} >= ${monthFrom}`,
    monthTo === null ? null : sql`${month} <= ${monthTo}`,
  ];
}

function afterCursor({ month, partnerOrgId, id }: BillKeys, cursor: BillCursor | null): Statement | null {
  if (cursor === null) return null;
  return sql`(${month} < ${cursor.month}
    OR (${month} = ${cursor.month} AND ${partnerOrgId} < ${cursor.partnerOrgId})
    OR (${month} = ${cursor.month} AND ${partnerOrgId} = ${cursor.partnerOrgId} AND ${id} < ${cursor.id}))`;
}

/** The months that the list may have, newest first. */
async function listMonths(
  db: Db,
  { month, inListOrder }: BillKeys,
  filter: BillFilter,
  cursor: BillCursor | null,
): Promise<string[]> {
  const firstMonth = (order: 'ASC' | 'DESC') =>
    sql`(SELECT ${month} FROM ${inListOrder}
          ORDER BY ${month} ${verbatim(order)} LIMIT 1)`;
  const stored = await db.one(
    sql`SELECT ${firstMonth('ASC')} ${AS.textOrNull('oldest')}, ${firstMonth('DESC')} ${AS.textOrNull('newest')}`,
  );
  const sortedMonths = (texts: readonly (string | null | undefined)[]) =>
    texts.filter((text) => text !== null && text !== undefined).sort();
  // The narrowest range: the earliest of the upper limits, and the latest of the lower limits.
  const newest = sortedMonths([stored.newest, filter.monthTo, cursor?.month])[0];
  const oldest = sortedMonths([stored.oldest, filter.monthFrom]).at(-1);
  const months: string[] = [];
  if (stored.newest === null || newest === undefined || oldest === undefined) return months;
  for (let at = newest; at >= oldest; at = addMonths(at, -1)) months.push(at);
  return months;
}

/** MySQL prepares a list's conditions again for each month, which costs more than this look-up if they are long. */
async function keepMonthsOfPartner(
  db: Db,
  { month, partnerOrgId, inListOrder }: BillKeys,
  partner: string,
  months: readonly string[],
): Promise<readonly string[]> {
  if (months.length <= 1) return months;
  const probes = months.map(
    (one) => sql`(SELECT ${month.as('month')} FROM ${inListOrder}
      WHERE ${month} = ${one} AND ${partnerOrgId} = ${partner} LIMIT 1)`,
  );
  const found = await db.many(joined<{ readonly month: string }>(probes, ' UNION ALL '));
  return months.filter((one) => found.some((row) => row.month === one));
}

/**
 * Reads one range of the index for each month, several months in a statement. With one range for all months, MySQL
 * would also read the rows of all other partners.
 */
async function findKeysOfPartner(
  db: Db,
  source: BillKeys,
  partner: string,
  filter: BillFilter,
  ownConditions: readonly (Statement | null)[],
  { after: cursor, limit }: BillPageRequest,
): Promise<BillCursor[]> {
  const { month, partnerOrgId, id, inListOrder } = source;
  const months = await keepMonthsOfPartner(db, source, partner, await listMonths(db, source, filter, cursor));
  const found: BillCursor[] = [];
  for (const some of inSteps(months, MONTHS_AT_ONCE)) {
    if (found.length > limit) break;
    const ofMonths = some.map((one) => {
      const before = cursor?.month === one ? sql`${id} < ${cursor.id}` : null;
      const conditions = [
        sql`${month} = ${one}`,
        sql`${partnerOrgId} = ${partner}`,
        before,
        ...ownConditions,
      ];
      return sql`(SELECT ${keyColumns(source)} FROM ${inListOrder}
        ${where(conditions)} ORDER BY ${id} DESC LIMIT ${limit + 1})`;
    });
    const rows = await db.many(
      sql`SELECT * FROM (${joined(ofMonths, ' UNION ALL ')}) all_of_them
             ORDER BY month DESC, id DESC LIMIT ${limit + 1 - found.length}`,
    );
    found.push(...rows);
  }
  return found;
}

/** One platform station is looked up directly if the table has an index for it. Otherwise `wanted` is joined. */
function selectKeysOfStations(
  source: BillKeys,
  filter: BillFilter,
  ownConditions: readonly (Statement | null)[],
  page: BillPageRequest,
): Statement<BillCursor> {
  const conditions = [...monthRange(source, filter), afterCursor(source, page.after), ...ownConditions];
  const { ofPlatformStation } = source;
  if (filter.stationSelection === null && ofPlatformStation !== undefined) {
    const { indexedTable, column } = ofPlatformStation;
    const { partnerOrgId, platformStationId } = filter;
    const ofPartner = partnerOrgId === null ? null : sql`${source.partnerOrgId} = ${partnerOrgId}`;
    return sql`
      SELECT ${keyColumns(source)} FROM ${indexedTable}
      ${where([sql`${column} = ${platformStationId}`, ofPartner, ...conditions])} ${newestFirst(source, page.limit)}`;
  }
  return sql`
    SELECT ${keyColumns(source)} FROM (${wantedStations(filter)}) wanted ${source.joinToWanted}
    ${where(conditions)} ${newestFirst(source, page.limit)}`;
}

const mapping = alias(StationMappingTable, 'm');
const moved = alias(MappingCompany, 'moved');
const selectionItem = alias(StationSelectionItem, 'i');
const partnerTable = alias(PartnerTable, 'p');
/** Only the names of the result columns, for expressions that `pick` cannot name. */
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
      SELECT ${pick(mapping, 'partnerOrgId', 'partnerStationNo', 'platformStationId')}
        FROM ${selectionItem} JOIN ${mapping} ON ${mapping.id} = ${selectionItem.stationMappingId}
      ${where([
        sql`${selectionItem.selectionId} = ${stationSelection}`,
        partnerOrgId === null ? null : sql`${mapping.partnerOrgId} = ${partnerOrgId}`,
        platformStationId === null ? null : sql`${mapping.platformStationId} = ${platformStationId}`,
      ])}`;
  }
  // One platform station, with a row for each partner in question. The join is outer, because a partner may have rows
  // of this station without having a mapping to it.
  // A given partner becomes a table of one row, with the alias and the column name of the partner table.
  const partners =
    partnerOrgId === null
      ? partnerTable
      : sql`(SELECT ${partnerOrgId} ${columnNames(PartnerTable, 'partnerOrgId')}) p`;
  return sql`
    SELECT ${partnerTable.partnerOrgId} ${output.partnerOrgId}, ${pick(mapping, 'partnerStationNo')},
           CAST(${platformStationId} AS UNSIGNED) ${output.platformStationId}
      FROM ${partners} LEFT JOIN ${mapping} ON ${mapping.partnerOrgId} = ${partnerTable.partnerOrgId}
       AND ${mapping.platformStationId} = ${platformStationId}`;
}
