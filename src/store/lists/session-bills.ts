/**
 * Lists for a clerk who selects bills for a payment in a selection session, and their sums.
 *
 * Candidates are the snapshots of the partner's bills in the session's months. A candidate is selectable if
 * it may be paid now, and chosen if the clerk has added it to the session. `session.ownLocks` are the locks of the
 * order that is being revised; they do not keep a bill from being selected.
 */

import { StationSelectionItem } from '../entities/console.ts';
import { BillSnapshot } from '../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock, SelectionSessionBill } from '../entities/payment.ts';
import {
  heldByOther,
  isInSelection,
  isSelectable,
  paidToOther,
  type SelectingSession,
  s,
} from '../payments/selectable-bills.ts';
import type { BillsOfFilter } from '../payments/session-bills.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, outerAlias, pick, sql, verbatim, where } from '../statement.ts';
import { type BillPageRequest, readBillPage } from './bill-page.ts';
import { SNAPSHOT_KEYS } from './bills.ts';
import { holderColumns, joinHolder } from './holders.ts';
import { joinByPlatformStation, stationNames } from './names.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const c = alias(SelectionSessionBill, 'c');
const chosen = outerAlias(SelectionSessionBill, 'chosen');
const snapshot = outerAlias(BillSnapshot, 'its_snapshot');
const item = alias(StationSelectionItem, 'item');
const l = alias(BillLock, 'l');
const m = alias(StationMappingTable, 'm');

/** The partner's bills of these months, newest first. If `selectable` or `chosen` is null, it does not filter. */
export function listCandidates(
  db: Sql,
  session: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
  { selectable, chosen: isChosen }: { readonly selectable: boolean | null; readonly chosen: boolean | null },
  page: BillPageRequest,
) {
  // `readBillPage` finds the ids of a page with `filter` and `filters`, and loads them with `rowsOf`. `holderColumns`
  // describe the order that has locked the month. `filter` can only name a range of months; `filters` has the exact
  // ones.
  const source = {
    ...SNAPSHOT_KEYS,
    rowsOf: (ids: readonly string[]) => sql`
      SELECT ${pick(s, 'id', 'partnerOrgId', 'platformStationId', 'billYearMonth', 'partnerBillId', 'partnerRent')},
             ${pick(s, 'paymentStatus', 'paidAmount', 'currentPayable', 'partnerQueryStatus', 'preRentCheckResult')},
             ${s.deductionAmount.as('deduction')}, ${stationNames}, ${holderColumns},
             ${heldByOther(session.ownLocks)} ${AS.text('held')}, ${paidToOther} ${AS.text('paidToOther')},
               ${chosen.sessionId} IS NOT NULL ${AS.text('isChosen')}
        FROM ${s} ${joinByPlatformStation(s.partnerOrgId, s.platformStationId)} ${joinHolder(s.platformStationId, s.billYearMonth)}
        LEFT JOIN ${chosen} ON ${chosen.sessionId} = ${session.sessionId}
         AND ${chosen.platformStationId} = ${s.platformStationId}
         AND ${chosen.billYearMonth} = ${s.billYearMonth}
       WHERE ${s.id} IN (${ids})`,
  };
  const sorted = [...months].sort();
  const filter = {
    partnerOrgId: session.partnerOrgId,
    platformStationId: null,
    monthFrom: sorted[0] ?? null,
    monthTo: sorted.at(-1) ?? null,
    stationSelection,
  };
  const filters = [
    sql`${s.billYearMonth} IN (${months})`,
    sql`${s.partnerBillId} IS NOT NULL`,
    selectable === null ? null : sql`${isSelectable(session.ownLocks)} = ${selectable ? 1 : 0}`,
    isChosen === null
      ? null
      : sql`(SELECT COUNT(*) FROM ${c} WHERE ${c.sessionId} = ${session.sessionId}
          AND ${c.platformStationId} = ${s.platformStationId}
          AND ${c.billYearMonth} = ${s.billYearMonth}) = ${isChosen ? 1 : 0}`,
  ];
  return readBillPage(db, source, filter, filters, page);
}

/** The sum of bills that are alike in everything that decides whether a bill can be selected. */
export type CandidateGroup = Awaited<ReturnType<typeof sumCandidates>>[number];

/** Groups by the first six columns. `deduction`, `held` and `paidToOther` are 1 for yes and 0 for no. */
export function sumCandidates(
  db: Sql,
  session: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
) {
  return db.many(
    sql`SELECT ${pick(s, 'paymentStatus', 'partnerQueryStatus', 'preRentCheckResult')},
               IF(${s.deductionAmount} > 0, 1, 0) ${AS.text('deduction')},
                 ${heldByOther(session.ownLocks)} ${AS.text('held')},
                 ${paidToOther} ${AS.text('paidToOther')}, COUNT(*) ${AS.text('bills')},
               SUM(${s.currentPayable}) ${AS.text('payable')}, SUM(${s.partnerRent}) ${AS.text('rent')}
          FROM ${s}
        ${where([
          sql`${s.partnerOrgId} = ${session.partnerOrgId}`,
          sql`${s.billYearMonth} IN (${months})`,
          sql`${s.partnerBillId} IS NOT NULL`,
          isInSelection(s.platformStationId, session.partnerOrgId, stationSelection),
        ])}
         GROUP BY 1, 2, 3, 4, 5, 6`,
  );
}

/** Counts all of the partner's bills of these months, including those that have no snapshot and are no candidates. */
export async function countPartnerBills(
  db: Sql,
  { partnerOrgId }: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
): Promise<number> {
  const accounts = sql`SELECT ${a.id} FROM ${item} JOIN ${m} ON ${m.id} = ${item.stationMappingId}
    JOIN ${a} ON ${a.partnerOrgId} = ${m.partnerOrgId} AND ${a.partnerStationNo} = ${m.partnerStationNo}
   WHERE ${item.selectionId} = ${stationSelection}`;
  const { bills } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')} FROM ${b}
        ${where([
          sql`${b.partnerOrgId} = ${partnerOrgId}`,
          sql`${b.billYearMonth} IN (${months})`,
          stationSelection === null ? null : sql`${b.customerAccountId} IN (${accounts})`,
        ])}`,
  );
  return Number(bills);
}

export interface ChosenCursor {
  readonly platformStationId: string;
  readonly month: string;
}

/**
 * In the order in which a submit reserves them. Returns one row more than `limit` if there is a next page.
 * @param dropped true: the bills that the last submit left out; false: all others
 */
export function listChosen(
  db: Sql,
  { sessionId, partnerOrgId }: SelectingSession,
  { dropped, stationSelection }: { readonly dropped: boolean; readonly stationSelection: string | null },
  page: { readonly after: ChosenCursor | null; readonly limit: number },
) {
  // The id as a piece of SQL, because `joinByPlatformStation` expects a column.
  const partner = sql`${partnerOrgId}`;
  const { after } = page;
  return db.many(
    sql`SELECT ${pick(c, 'platformStationId', 'billYearMonth', 'partnerBillId', 'named', 'dropReason')},
               ${pick(snapshot, 'currentPayable', 'partnerRent')}, ${stationNames}, ${holderColumns}
          FROM ${c}
          LEFT JOIN ${snapshot} ON ${snapshot.partnerOrgId} = ${partner}
           AND ${snapshot.platformStationId} = ${c.platformStationId}
           AND ${snapshot.billYearMonth} = ${c.billYearMonth}
          ${joinByPlatformStation(partner, c.platformStationId)} ${joinHolder(c.platformStationId, c.billYearMonth)}
        ${where([
          sql`${c.sessionId} = ${sessionId}`,
          dropped ? sql`${c.dropReason} IS NOT NULL` : sql`${c.dropReason} IS NULL`,
          isInSelection(c.platformStationId, partnerOrgId, stationSelection),
          after === null
            ? null
            : sql`(${c.platformStationId} > ${after.platformStationId}
                OR (${c.platformStationId} = ${after.platformStationId}
                    AND ${c.billYearMonth} > ${after.month}))`,
        ])}
         ORDER BY ${c.platformStationId}, ${c.billYearMonth} LIMIT ${verbatim(page.limit + 1)}`,
  );
}

/**
 * The sum of the chosen bills (`reason` null), and the sums of those that the last submit left out, by reason. `named`
 * counts the bills that were chosen one by one, not by a filter.
 */
export function sumChosen(db: Sql, sessionId: string, partnerOrgId: string) {
  return db.many(
    sql`SELECT ${c.dropReason.as('reason')},
               COUNT(*) ${AS.text('bills')}, SUM(${c.named}) ${AS.text('named')},
                 COALESCE(SUM(${snapshot.currentPayable}), 0.00) ${AS.text('amount')}
          FROM ${c}
          LEFT JOIN ${snapshot} ON ${snapshot.partnerOrgId} = ${partnerOrgId}
           AND ${snapshot.platformStationId} = ${c.platformStationId}
           AND ${snapshot.billYearMonth} = ${c.billYearMonth}
         WHERE ${c.sessionId} = ${sessionId} GROUP BY ${c.dropReason} ORDER BY ${c.dropReason}`,
  );
}

/** How many bill locks the session's submits hold, and how many of them were released. */
export async function countSessionLocks(
  db: Sql,
  paymentOrderId: string,
  sessionId: string,
): Promise<{ readonly held: number; readonly released: number }> {
  const rows = await db.many(
    sql`SELECT ${l.lockStatus.as('status')}, COUNT(*) ${AS.text('bills')} FROM ${l}
         WHERE ${l.paymentOrderId} = ${paymentOrderId} AND ${l.sessionId} = ${sessionId}
         GROUP BY ${l.lockStatus}`,
  );
  const count = (isReleased: boolean) =>
    rows
      .filter((one) => (one.status === 'RELEASED') === isReleased)
      .reduce((sum, one) => sum + Number(one.bills), 0);
  return { held: count(false), released: count(true) };
}
