/**
 * Stores the sums of a station's oldest months for the check of proposals (ACC-19). The caller holds the guards.
 *
 * The sums are used only while the digest of their sources is the same (`open-months.ts`). It cannot cover the bills
 * and payments of orders, so the statements that insert those call `forgetCarriedBooks`.
 */
import type { CarriedBooks } from '../../domain/ledger/carried-books.ts';
import { earlierMonth } from '../../domain/month.ts';
import type { Db } from '../db.ts';
import { CarriedBooksTable } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { OrderBill } from '../entities/payment.ts';
import { AS, alias, insertInto, joined, outerAlias, pick, type Statement, sql } from '../statement.ts';
import { SIDES, validCarriedMonth } from './carried-sums.ts';

const carried = alias(CarriedBooksTable);
const mapping = alias(StationMappingTable, 'm');
const orderBill = alias(OrderBill, 'o');
const stored = outerAlias(CarriedBooksTable, 'c');

export interface StoredBooks extends CarriedBooks {
  readonly sourceDigest: string;
  readonly shortMonths: string;
}

export interface CarriedAccounts {
  /** The last month that the accounts of both sides have carried forward. */
  readonly lastMonth: string;
  /** Changes if a bill up to `lastMonth` does. */
  readonly version: string;
  readonly books: StoredBooks | null;
}

/** @returns by platform station; only those whose accounts have valid sums */
export async function readCarriedAccounts(
  db: Pick<Db, 'many'>,
  partnerOrgId: string,
  stationIds: readonly string[],
): Promise<Map<string, CarriedAccounts>> {
  const [theirs, ours] = [SIDES.partner.account, SIDES.platform.account];
  const rows = await db.many(
    sql`SELECT ${mapping.platformStationId} ${AS.text('stationId')},
        ${validCarriedMonth('partner')} ${AS.textOrNull('theirMonth')},
        IF(${ours.id} IS NULL, ${theirs.carriedToMonth}, ${validCarriedMonth('platform')}) ${AS.textOrNull('ourMonth')},
        CONCAT_WS('/', ${theirs.id}, ${theirs.carriedVersion}, ${ours.id}, ${ours.carriedVersion}) ${AS.text('version')},
        ${pick(stored, 'toMonth', 'sums', 'sourceDigest', 'shortMonths')}
      FROM ${mapping.by('uk_mapping_partner_platform')}
      STRAIGHT_JOIN ${theirs.by('uk_partner_account')}
        ON ${theirs.partnerOrgId} = ${mapping.partnerOrgId} AND ${theirs.partnerStationNo} = ${mapping.partnerStationNo}
      LEFT JOIN ${ours.by('idx_platform_account')} ON ${ours.partnerOrgId} = ${mapping.partnerOrgId}
       AND ${ours.smallStationId} = ${mapping.platformStationId} AND ${ours.delFlag} = 0
      LEFT JOIN ${stored.by('PRIMARY')}
        ON ${stored.platformStationId} = ${mapping.platformStationId} AND ${stored.partnerOrgId} = ${mapping.partnerOrgId}
     WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} IN (${stationIds})`,
  );
  const found = new Map<string, CarriedAccounts>();
  for (const [first, duplicate] of Map.groupBy(rows, (one) => one.stationId).values()) {
    const { stationId, theirMonth, ourMonth, version, ...row } = first!;
    if (duplicate !== undefined || theirMonth === null || ourMonth === null) continue;
    const books = row.toMonth === null ? null : (row as StoredBooks);
    found.set(stationId, { lastMonth: earlierMonth(theirMonth, ourMonth), version, books });
  }
  return found;
}

/** Gives the condition for the rows of some stations that are not carried forward. */
export type MonthsToRead = (station: Statement, month: Statement) => Statement;

/** @param carriedOf returns nothing if all months of the station are needed */
export function monthsAfter(
  stationIds: readonly string[],
  carriedOf: (stationId: string) => Pick<CarriedBooks, 'toMonth'> | null | undefined,
): MonthsToRead {
  const groups = [...Map.groupBy(stationIds, (id) => carriedOf(id)?.toMonth ?? '')];
  return (station, month) =>
    sql`(${joined(
      groups.map(([toMonth, ids]) => sql`${station} IN (${ids}) AND ${month} > ${toMonth}`),
      ' OR ',
    )})`;
}

export async function upsertCarriedBooks(
  db: Db,
  partnerOrgId: string,
  books: readonly (StoredBooks & { readonly platformStationId: string })[],
): Promise<void> {
  const rows = books.map((one) => ({ ...one, partnerOrgId, sums: JSON.stringify(one.sums) }));
  const replaced = [carried.toMonth, carried.sums, carried.sourceDigest, carried.shortMonths].map(
    (column) => sql`${column} = VALUES(${column})`,
  );
  await db.change(
    sql`${insertInto(CarriedBooksTable, rows)} ON DUPLICATE KEY UPDATE ${joined(replaced, ', ')}`,
  );
}

/** Removes the sums of any partner that include one of these months. */
export async function forgetCarriedBooks(
  db: Db,
  months: readonly { readonly platformStationId: string; readonly billYearMonth: string }[],
): Promise<void> {
  const byStation = Map.groupBy(months, (one) => one.platformStationId);
  const rows = await db.many(
    sql`SELECT ${pick(carried, 'platformStationId', 'partnerOrgId', 'toMonth')} FROM ${carried.by('PRIMARY')}
         WHERE ${carried.platformStationId} IN (${[...byStation.keys()]})`,
  );
  await deleteBooks(
    db,
    rows.filter((row) =>
      byStation.get(row.platformStationId)!.some((one) => one.billYearMonth <= row.toMonth),
    ),
  );
}

export async function forgetCarriedBooksOfOrderBills(db: Db, orderBillIds: readonly string[]): Promise<void> {
  const books = alias(CarriedBooksTable, 'c');
  const rows = await db.many(
    sql`SELECT ${pick(books, 'platformStationId', 'partnerOrgId')} FROM ${orderBill.by('PRIMARY')}
      STRAIGHT_JOIN ${books.by('PRIMARY')}
         ON ${books.platformStationId} = ${orderBill.platformStationId} AND ${books.toMonth} >= ${orderBill.billYearMonth}
      WHERE ${orderBill.id} IN (${orderBillIds})`,
  );
  await deleteBooks(db, rows);
}

/** One by one, because a scan would wait for the rows of other stations. */
async function deleteBooks(
  db: Db,
  keys: readonly Readonly<Record<'platformStationId' | 'partnerOrgId', string>>[],
): Promise<void> {
  for (const { platformStationId, partnerOrgId } of keys)
    await db.change(sql`DELETE FROM ${carried}
      WHERE ${carried.platformStationId} = ${platformStationId} AND ${carried.partnerOrgId} = ${partnerOrgId}`);
}
