/** Statements on the settlements of overpayments. A caller that writes must hold the guard of the platform station. */

import { amountInForceOf } from '../../../domain/owed/decision-amounts.ts';
import type {
  NewSettlementEntry,
  OffsetWarning,
  SettlementStatus,
} from '../../../domain/payments/overpayments/overpayment.ts';
import type { Db } from '../../db.ts';
import { StationSelectionItem } from '../../entities/console.ts';
import { OverpaymentSettlement, SettlementEntry } from '../../entities/overpayment.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { findIdPage, type IdPageRequest } from '../../lists/id-page.ts';
import { stationNamesIn } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  is,
  type Picked,
  pick,
  type Statement,
  sql,
} from '../../statement.ts';
import { ASKED, askedMonths, type BillColumns, type PartnerMonth } from '../results/paid-amounts.ts';

const entry = alias(SettlementEntry, 'e');
const item = alias(StationSelectionItem, 'item');
const mapping = alias(StationMappingTable, 'm');
const pending = alias(OverpaymentSettlement, 'pending_settlement');
const settlement = alias(OverpaymentSettlement, 's');

/** The sum of the settlements that wait for approval and name this month as the overpaid one, or as that of an offset. */
export function pendingSettlementsOf(
  { partner, station, month }: Omit<BillColumns, 'bill'>,
  role: 'billYearMonth' | 'offsetMonth',
): Statement {
  return sql`COALESCE((SELECT SUM(${pending.amount}) FROM ${pending.by('idx_settlement_station')}
    WHERE ${pending.platformStationId} = ${station} AND ${is(pending.status, 'PENDING')}
      AND ${pending.partnerOrgId} = ${partner} AND ${pending[role]} = ${month}
      AND ${pending.undoesSettlementId} IS NULL), 0.00)`;
}

export interface NewSettlement
  extends Picked<
    typeof settlement,
    | 'partnerOrgId'
    | 'platformStationId'
    | 'partnerBillId'
    | 'billYearMonth'
    | 'kind'
    | 'amount'
    | 'offsetMonth'
    | 'undoesSettlementId'
    | 'reason'
    | 'requestedBy'
  > {
  readonly warnings: readonly OffsetWarning[];
}

/** @returns its id */
export async function insertSettlement(db: Db, requested: NewSettlement): Promise<string> {
  const row = { ...requested, warnings: JSON.stringify(requested.warnings), status: 'PENDING' } as const;
  return db.insert(insertInto(OverpaymentSettlement, row));
}

export interface SettlementDecision {
  readonly status: 'APPROVED' | 'REJECTED';
  readonly decidedBy: string;
  readonly decisionReason: string | null;
  readonly warnings: readonly OffsetWarning[];
}

export async function decideIfPending(db: Db, id: string, decision: SettlementDecision): Promise<void> {
  const values = { ...decision, warnings: JSON.stringify(decision.warnings), decidedTime: sql`NOW(3)` };
  await db.changeExactly(
    1,
    'deciding a settlement',
    sql`UPDATE ${settlement} SET ${assign(settlement, values)}
         WHERE ${settlement.id} = ${id} AND ${is(settlement.status, 'PENDING')}`,
  );
}

export async function markUndoneIfApproved(db: Db, id: string): Promise<void> {
  await db.changeExactly(
    1,
    'undoing a settlement',
    sql`UPDATE ${settlement} SET ${assign(settlement, { status: 'UNDONE' })}
         WHERE ${settlement.id} = ${id} AND ${is(settlement.status, 'APPROVED')}`,
  );
}

export async function insertEntries(
  db: Db,
  settlementId: string | null,
  entries: readonly NewSettlementEntry[],
): Promise<void> {
  if (entries.length === 0) return;
  const rows = entries.map(({ bill, ...changes }) => {
    const { partnerOrgId, platformStationId, billYearMonth, partnerBillId } = bill;
    return { settlementId, partnerOrgId, platformStationId, billYearMonth, partnerBillId, ...changes };
  });
  await db.changeExactly(rows.length, 'booking settlements', insertInto(SettlementEntry, rows));
}

/** The ids of the bills of these months that ever had a write-off. */
export async function listWrittenOffBills(db: Db, months: readonly PartnerMonth[]): Promise<string[]> {
  if (months.length === 0) return [];
  const rows = await db.many(
    sql`SELECT DISTINCT ${pick(entry, 'partnerBillId')} FROM ${askedMonths(months)}
          STRAIGHT_JOIN ${entry.by('idx_settlement_entry_month')}
            ON ${entry.platformStationId} = ${ASKED.station} AND ${entry.billYearMonth} = ${ASKED.month}
           AND ${entry.partnerOrgId} = ${ASKED.partner} AND ${is(entry.kind, 'WRITTEN_OFF')}`,
  );
  return rows.map(({ partnerBillId }) => partnerBillId);
}

export type StoredSettlement = Awaited<ReturnType<typeof listWhere>>[number];

/** Newest first. */
async function listWhere(db: Db, condition: Statement) {
  const rows = await db.many(
    sql`SELECT ${pick(settlement, 'id', 'partnerOrgId', 'platformStationId', 'partnerBillId', 'billYearMonth')},
               ${pick(settlement, 'kind', 'amount', 'offsetMonth', 'undoesSettlementId', 'warnings', 'reason')},
               ${pick(settlement, 'status', 'requestedBy', 'createTime', 'decidedBy', 'decidedTime')},
               ${pick(settlement, 'decisionReason')}, ${stationNamesIn(settlement.billYearMonth)},
               EXISTS (SELECT 1 FROM ${pending.by('idx_settlement_station')}
                        WHERE ${pending.platformStationId} = ${settlement.platformStationId} AND ${is(pending.status, 'PENDING')}
                          AND ${pending.undoesSettlementId} = ${settlement.id}) ${AS.numeric('hasPendingUndo')}
          FROM ${settlement} ${joinByPlatformStation(settlement.partnerOrgId, settlement.platformStationId)}
         WHERE ${condition} ORDER BY ${settlement.id} DESC`,
  );
  return rows.map((row) => ({
    ...row,
    amountInForce: amountInForceOf(row),
    hasPendingUndo: Number(row.hasPendingUndo) === 1,
    createTime: isoInstant(row.createTime),
    decidedTime: instantOrNull(row.decidedTime),
  }));
}

export async function findSettlement(db: Db, id: string): Promise<StoredSettlement | null> {
  return (await listWhere(db, sql`${settlement.id} = ${id}`))[0] ?? null;
}

export function listPendingAtStation(db: Db, platformStationId: string): Promise<StoredSettlement[]> {
  return listWhere(
    db,
    sql`${settlement.platformStationId} = ${platformStationId} AND ${is(settlement.status, 'PENDING')}`,
  );
}

/** Null: any. */
export interface SettlementFilter {
  readonly partnerOrgId: string | null;
  /** The id of a station mapping. */
  readonly stationId: string | null;
  readonly platformStationId: string | null;
  readonly status: SettlementStatus | null;
  readonly stationSelection: string | null;
}

export async function listSettlements(db: Db, filter: SettlementFilter, page: IdPageRequest) {
  const { partnerOrgId, stationId, platformStationId, status, stationSelection } = filter;
  const isOfStations = (mappings: Statement) =>
    sql`(${settlement.platformStationId}, ${settlement.partnerOrgId}) IN
      (SELECT ${mapping.platformStationId}, ${mapping.partnerOrgId} FROM ${mapping} WHERE ${mapping.id} IN (${mappings}))`;
  const filters = [
    partnerOrgId === null ? null : sql`${settlement.partnerOrgId} = ${partnerOrgId}`,
    platformStationId === null ? null : sql`${settlement.platformStationId} = ${platformStationId}`,
    status === null ? null : is(settlement.status, status),
    stationId === null ? null : isOfStations(sql`${stationId}`),
    stationSelection === null
      ? null
      : isOfStations(
          sql`SELECT ${item.stationMappingId} FROM ${item} WHERE ${item.selectionId} = ${stationSelection}`,
        ),
  ];
  const { ids, nextCursor } = await findIdPage(db, { from: settlement, id: settlement.id }, filters, page);
  return {
    items: ids.length === 0 ? [] : await listWhere(db, sql`${settlement.id} IN (${ids})`),
    nextCursor,
  };
}

/** An undo counts negatively, as in the list of decisions (OWE-19). */
export async function sumPendingSettlements(db: Db) {
  const signed = sql`IF(${settlement.undoesSettlementId} IS NULL, ${settlement.amount}, -${settlement.amount})`;
  const { count, amount, since } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('count')}, COALESCE(SUM(${signed}), 0.00) ${AS.text('amount')},
               MIN(${settlement.createTime}) ${AS.textOrNull('since')}
          FROM ${settlement.by('idx_settlement_status')} WHERE ${is(settlement.status, 'PENDING')}`,
  );
  return { count: Number(count), amount, since: instantOrNull(since) };
}
