/**
 * Reads what the station stage needs before it writes: station mappings, and bill locks on the months concerned.
 *
 * It also has the SQL fragments that lead from a pushed row to its bill. A statement that uses them must use the same
 * SQL aliases: `r` pushed row, `p` push, `pa` partner, `a` account, `b` bill.
 */

import type { OrderNumber } from '../../domain/pushes/order-number.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { Push, PushedRow } from '../entities/push.ts';
import { isLive } from '../payments/locks/bill-locks.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import { AS, alias, type Columns, type Picked, pick, type Statement, sql } from '../statement.ts';

const account = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const mappings = alias(StationMappingTable);
const push = alias(Push, 'p');
const partner = alias(PartnerTable, 'pa');
const pushedRow = alias(PushedRow, 'r');

export interface MappedStation
  extends Picked<typeof mappings, 'partnerStationNo' | 'partnerStationId' | 'projectCompanyId'> {
  /** Null if the partner's station has no platform station yet (DEC-3). An id of 0 counts as none (STA-4). */
  readonly platformStationId: string | null;
}

/** Stands in for a mapping that does not exist: it has no station id, no platform station and no project company. */
export function unmappedStation(partnerStationNo: string): MappedStation {
  return { partnerStationNo, partnerStationId: '', platformStationId: null, projectCompanyId: '0' };
}

/**
 * By the partner's station number. The index is forced, because for a large batch the database would read all of the
 * partner's mappings.
 */
export async function listMappedStations(
  db: Db,
  partnerOrgId: string,
  partnerStationNos: readonly string[],
): Promise<Map<string, MappedStation>> {
  if (partnerStationNos.length === 0) return new Map();
  const rows = await db.many(
    sql`SELECT ${pick(mappings, 'partnerStationNo', 'partnerStationId')},
            NULLIF(${mappings.platformStationId}, 0) ${AS.textOrNull('platformStationId')},
            ${pick(mappings, 'projectCompanyId')}
       FROM ${mappings.by('uk_mapping_partner_station')}
      WHERE ${mappings.partnerOrgId} = ${partnerOrgId} AND ${mappings.partnerStationNo} IN (${partnerStationNos})`,
  );
  return new Map(rows.map((row) => [row.partnerStationNo, row]));
}

/** The partner's stations by platform station. Each platform station belongs to at most one of them. */
export async function listStationsMappedTo(
  db: Db,
  partnerOrgId: string,
  platformStationIds: readonly string[],
): Promise<Map<string, MappedStation & { readonly platformStationId: string }>> {
  if (platformStationIds.length === 0) return new Map();
  const rows = await db.many<MappedStation & { readonly platformStationId: string }>(
    sql`SELECT ${pick(mappings, 'partnerStationNo', 'partnerStationId', 'platformStationId')},
            ${pick(mappings, 'projectCompanyId')}
       FROM ${mappings.by('uk_mapping_partner_platform')} WHERE ${mappings.partnerOrgId} = ${partnerOrgId}
       AND ${mappings.platformStationId} IN (${platformStationIds}) AND ${mappings.platformStationId} > 0`,
  );
  return new Map(rows.map((row) => [row.platformStationId, row]));
}

export const ROWS_WITH_PUSH = sql`${pushedRow} JOIN ${push} ON ${push.pushId} = ${pushedRow.pushId}`;
/**
 * Not for an UPDATE, which locks each row that it reads until the commit. Requests that accept a push or change the
 * partner's slots would wait for the partner's row, or end in a deadlock.
 */
export const ROWS_WITH_PARTNER = sql`${ROWS_WITH_PUSH}
  JOIN ${partner} ON ${partner.partnerOrgId} = ${push.partnerOrgId}`;
export const ROW_VERSION = versionOfRow(pushedRow, partner);
/** This and `BILL_OF_ROW` follow a JOIN keyword. Before the station is written, account and bill may not exist. */
export const ACCOUNT_OF_ROW = sql`${account.by('uk_partner_account')}
                             ON ${account.partnerOrgId} = ${push.partnerOrgId}
                            AND ${account.partnerStationNo} = ${pushedRow.partnerStationNo}`;
export const BILL_OF_ROW = sql`${partnerBill.by('uk_partner_bill')}
                          ON ${partnerBill.customerAccountId} = ${account.id}
                         AND ${partnerBill.billYearMonth} = ${pushedRow.billYearMonth}`;

/** The row's `dataVersion`; 0 unless its partner is set up to send versions (STA-11). */
export function versionOfRow(row: Columns<'dataVersion'>, sender: Columns<'versioned'>): Statement {
  return sql`IF(${sender.versioned} = 1, COALESCE(${row.dataVersion}, 0), 0)`;
}

type OrderNumberInSql = Readonly<Record<keyof OrderNumber, Statement>>;

/** The SQL condition that `left` has the higher order number, and so wins (STA-11). It is `isLater` for statements. */
export function isLaterInSql(left: OrderNumberInSql, right: OrderNumberInSql): Statement {
  return sql`(${left.dataVersion} > ${right.dataVersion}
    OR (${left.dataVersion} = ${right.dataVersion} AND ${left.acceptNo} > ${right.acceptNo}))`;
}

/** The SQL condition that this pushed row is the last one that wrote this bill (STA-12). */
export function wroteBill(
  row: Readonly<Record<'pushId' | 'rowNo', Statement>>,
  bill: Columns<'pushId' | 'pushRowNo'> = partnerBill,
): Statement {
  return sql`(${bill.pushId} = ${row.pushId} AND ${bill.pushRowNo} = ${row.rowNo})`;
}

/** Both columns can be null only in refused rows. */
export type LockedMonth = Readonly<
  Record<keyof Picked<typeof pushedRow, 'partnerStationNo' | 'billYearMonth'>, string>
>;

/**
 * Months of these rows that have a live bill lock (STA-9, DEC-4). Only rows that would change a bill are checked: an
 * outdated row in a locked month blocks nothing (DEC-19).
 */
export async function listLockedMonths(db: Db, ranges: readonly RowRange[]): Promise<LockedMonth[]> {
  return db.many<LockedMonth>(
    sql`SELECT DISTINCT ${pick(pushedRow, 'partnerStationNo', 'billYearMonth')}
       FROM ${ROWS_WITH_PARTNER}
       STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
         ON ${mapping.partnerOrgId} = ${push.partnerOrgId} AND ${mapping.partnerStationNo} = ${pushedRow.partnerStationNo}
       JOIN ${lock}
         ON ${lock.platformStationId} = ${mapping.platformStationId}
        AND ${lock.billYearMonth} = ${pushedRow.billYearMonth} AND ${isLive(lock)}
       LEFT JOIN ${ACCOUNT_OF_ROW}
       LEFT JOIN ${BILL_OF_ROW}
      WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
        AND (${partnerBill.id} IS NULL
             OR NOT ${isLaterInSql(partnerBill, { dataVersion: ROW_VERSION, acceptNo: push.acceptNo })})`,
  );
}

/** The oldest month of these rows, by the partner's station number. */
export async function readOldestMonths(
  db: Db,
  ranges: readonly RowRange[],
): Promise<Map<string | null, string>> {
  const rows = await db.many(
    sql`SELECT ${pick(pushedRow, 'partnerStationNo')}, MIN(${pushedRow.billYearMonth}) ${AS.text('month')}
          FROM ${pushedRow.by('PRIMARY')} WHERE ${inRanges(pushedRow, ranges)} AND ${pushedRow.accepted} = 1
         GROUP BY ${pushedRow.partnerStationNo}`,
  );
  return new Map(rows.map((row) => [row.partnerStationNo, row.month]));
}
