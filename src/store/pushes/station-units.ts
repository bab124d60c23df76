/** Reads what the station stage needs before it writes: station mappings, and bill locks on the months concerned. */
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../entities/partner.ts';
import { BillLock } from '../entities/payment.ts';
import { Push, PushedRow } from '../entities/push.ts';
import { isLive } from '../payments/bill-locks.ts';
import { inRanges, type RowRange } from '../row-ranges.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, type Picked, pick, typed } from '../statement.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const l = alias(BillLock, 'l');
const m = alias(StationMappingTable, 'm');
const mappings = alias(StationMappingTable);
const p = alias(Push, 'p');
const pa = alias(PartnerTable, 'pa');
const r = alias(PushedRow, 'r');

export interface MappedStation
  extends Picked<typeof mappings, 'partnerStationNo' | 'partnerStationId' | 'projectCompanyId'> {
  /** Null if the partner's station has no platform station yet (DEC-3). An id of 0 counts as none (STA-4). */
  readonly platformStationId: string | null;
}

/** The index is forced, because for a large batch the database would read all of the partner's mappings. */
export async function listMappedStations(
  sql: Sql,
  partnerOrgId: string,
  partnerStationNos: readonly string[],
): Promise<Map<string, MappedStation>> {
  if (partnerStationNos.length === 0) return new Map();
  const rows = await sql.many(
    typed`SELECT ${pick(mappings, 'partnerStationNo', 'partnerStationId')},
            NULLIF(${mappings.platformStationId}, 0) ${AS.textOrNull('platformStationId')},
            ${pick(mappings, 'projectCompanyId')}
       FROM ${mappings} FORCE INDEX (uk_mapping_partner_station)
      WHERE ${mappings.partnerOrgId} = ? AND ${mappings.partnerStationNo} IN (?)`,
    [partnerOrgId, partnerStationNos],
  );
  return new Map(rows.map((row) => [row.partnerStationNo, row]));
}

/** The partner's stations by platform station. Each platform station belongs to at most one of them. */
export async function listStationsMappedTo(
  sql: Sql,
  partnerOrgId: string,
  platformStationIds: readonly string[],
): Promise<Map<string, MappedStation & { readonly platformStationId: string }>> {
  if (platformStationIds.length === 0) return new Map();
  const rows = await sql.many<MappedStation & { readonly platformStationId: string }>(
    typed`SELECT ${pick(mappings, 'partnerStationNo', 'partnerStationId', 'platformStationId')},
            ${pick(mappings, 'projectCompanyId')}
       FROM ${mappings} WHERE ${mappings.partnerOrgId} = ? AND ${mappings.platformStationId} IN (?)
        AND ${mappings.platformStationId} > 0`,
    [partnerOrgId, platformStationIds],
  );
  return new Map(rows.map((row) => [row.platformStationId, row]));
}

/**
 * Joins for an accepted row (r): its push (p), its partner (pa), its account (a), and the bill (b) that already exists
 * for its month. Account and bill may not exist yet. `dataVersion` counts only for versioned partners (STA-11).
 *
 * An UPDATE must not join the partner. It locks each row that it reads until the commit, so requests that accept a
 * push or change the partner's slots would wait for it, or end in a deadlock.
 */
export const ROWS_WITH_PUSH = `${r} JOIN ${p} ON ${p.pushId} = ${r.pushId}`;
export const ACCEPTED_ROWS = `${ROWS_WITH_PUSH}
  JOIN ${pa} ON ${pa.partnerOrgId} = ${p.partnerOrgId}`;
export const ROW_VERSION = `IF(${pa.versioned} = 1, COALESCE(${r.dataVersion}, 0), 0)`;
export const ITS_ACCOUNT = `${a} ON ${a.partnerOrgId} = ${p.partnerOrgId}
                            AND ${a.partnerStationNo} = ${r.partnerStationNo}`;
export const ITS_BILL = `${b} ON ${b.customerAccountId} = ${a.id}
                         AND ${b.billYearMonth} = ${r.billYearMonth}`;

export interface LockedMonth {
  readonly partnerStationNo: string;
  readonly billYearMonth: string;
}

/**
 * Months of these rows that have a live bill lock (STA-9, DEC-4). Only rows that would change a bill are checked: an
 * outdated row in a locked month blocks nothing (DEC-19).
 */
export async function listLockedMonths(sql: Sql, ranges: readonly RowRange[]): Promise<LockedMonth[]> {
  const where = inRanges(r, ranges);
  return sql.many<LockedMonth>(
    typed`SELECT DISTINCT ${pick(r, 'partnerStationNo', 'billYearMonth')}
       FROM ${ACCEPTED_ROWS}
       JOIN ${m} ON ${m.partnerOrgId} = ${p.partnerOrgId} AND ${m.partnerStationNo} = ${r.partnerStationNo}
       JOIN ${l}
         ON ${l.platformStationId} = ${m.platformStationId} AND ${l.billYearMonth} = ${r.billYearMonth}
        AND ${isLive(l)}
       LEFT JOIN ${ITS_ACCOUNT}
       LEFT JOIN ${ITS_BILL}
      WHERE ${where.condition} AND ${r.accepted} = 1
        AND (${b.id} IS NULL OR ${b.dataVersion} < ${ROW_VERSION}
             OR (${b.dataVersion} = ${ROW_VERSION} AND ${b.acceptNo} <= ${p.acceptNo}))`,
    where.values,
  );
}
