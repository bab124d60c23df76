/** Stores clerks' decisions about owners' accounts (OWE-6). Writers hold the guard of the decision's station. */
import { compareIds } from '../../domain/ids.ts';
import type { BillChange, Plan } from '../../domain/owed/plan-decision.ts';
import type { SettlementStatus } from '../../domain/payments/overpayments/overpayment.ts';
import type { Db } from '../db.ts';
import { StationSelectionItem } from '../entities/console.ts';
import { PartnerBill } from '../entities/income.ts';
import { OwnerDecision } from '../entities/owed.ts';
import { PropStation, StationMappingTable } from '../entities/partner.ts';
import { findIdPage, type IdPageRequest } from '../lists/id-page.ts';
import {
  AS,
  alias,
  assign,
  insertInto,
  is,
  outerAlias,
  pick,
  type RowOf,
  type Statement,
  sql,
} from '../statement.ts';

const bill = alias(PartnerBill, 'b');
const decision = alias(OwnerDecision, 'd');
const item = alias(StationSelectionItem, 'item');
const mapping = alias(StationMappingTable, 'm');
const pending = alias(OwnerDecision, 'pending');
const station = outerAlias(PropStation, 's');

const DECISION = sql`${pick(decision, 'id', 'platformStationId', 'ownerId', 'householdName', 'kind', 'amount', 'partReason')},
  ${pick(decision, 'billYearMonth', 'untilMonth', 'parts', 'bills', 'undoesDecisionId', 'reason', 'status', 'requestedBy')},
  ${pick(decision, 'createTime', 'decidedBy', 'decidedTime', 'decisionReason')}`;
export type StoredDecision = RowOf<typeof DECISION>;
export type NewDecision = Omit<StoredDecision, 'id' | 'status' | 'createTime' | `deci${string}`>;

export async function listDecisions(db: Pick<Db, 'many'>, ids: readonly string[]): Promise<StoredDecision[]> {
  if (ids.length === 0) return [];
  return db.many(
    sql`SELECT ${DECISION} FROM ${decision.by('PRIMARY')} WHERE ${decision.id} IN (${ids}) ORDER BY ${decision.id}`,
  );
}

/** Newest first. */
export async function listNamedDecisions(db: Db, ids: readonly string[]) {
  if (ids.length === 0) return [];
  return db.many(
    sql`SELECT ${DECISION}, ${station.stationNo.as('platformStationNo')},
               (SELECT MAX(${mapping.id}) FROM ${mapping}
                 WHERE ${mapping.platformStationId} = ${decision.platformStationId}) ${AS.textOrNull('stationId')},
               EXISTS (SELECT 1 FROM ${pending.by('idx_owner_decision_station')}
                        WHERE ${pending.platformStationId} = ${decision.platformStationId} AND ${is(pending.status, 'PENDING')}
                          AND ${pending.ownerId} = ${decision.ownerId}) ${AS.numeric('hasPendingDecision')}
          FROM ${decision.by('PRIMARY')} LEFT JOIN ${station} ON ${station.id} = ${decision.platformStationId}
         WHERE ${decision.id} IN (${ids}) ORDER BY ${decision.id} DESC`,
  );
}

/** Null: any. */
export interface DecisionFilter {
  readonly status: SettlementStatus | null;
  readonly platformStationId: string | null;
  readonly stationSelection: string | null;
}

export function findDecisionPage(db: Db, filter: DecisionFilter, page: IdPageRequest) {
  const { status, platformStationId, stationSelection } = filter;
  const filters = [
    status === null ? null : is(decision.status, status),
    platformStationId === null ? null : sql`${decision.platformStationId} = ${platformStationId}`,
    stationSelection === null
      ? null
      : sql`${decision.platformStationId} IN (SELECT ${mapping.platformStationId} FROM ${item}
          JOIN ${mapping} ON ${mapping.id} = ${item.stationMappingId} WHERE ${item.selectionId} = ${stationSelection})`,
  ];
  return findIdPage(db, { from: decision, id: decision.id }, filters, page);
}

/** In the order in which they were decided. */
export function listDecisionsAt(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
  statuses: readonly SettlementStatus[],
) {
  return db.many(
    sql`SELECT ${DECISION} FROM ${decision.by('idx_owner_decision_station')}
         WHERE ${decision.platformStationId} IN (${stationIds}) AND ${is(decision.status, statuses)}
         ORDER BY ${decision.decidedTime}, ${decision.id}`,
  );
}

/** The decisions that count. */
export async function listApprovedDecisions(db: Pick<Db, 'many'>, stationIds: readonly string[]) {
  return (await listDecisionsAt(db, stationIds, ['APPROVED']))
    .filter(({ undoesDecisionId }) => undoesDecisionId === null)
    .map((one) => ({ ...one, stationId: one.platformStationId }));
}

/** Those of the stations at which a decision has changed money, even if it was undone. */
export async function listDecidedStations(
  db: Pick<Db, 'many'>,
  stationIds: readonly string[],
): Promise<string[]> {
  if (stationIds.length === 0) return [];
  const listWhere = (condition: Statement) =>
    db.many(
      sql`SELECT ${pick(decision, 'platformStationId', 'status', 'kind')} FROM ${decision.by('idx_owner_decision_station')}
           WHERE ${condition}`,
    );
  // Few stations have a decision, so one range is mostly cheaper than a look-up for each.
  const sorted = stationIds.toSorted(compareIds);
  const inRange = await listWhere(
    sql`${decision.platformStationId} BETWEEN ${sorted[0]!} AND ${sorted.at(-1)!} LIMIT ${sorted.length}`,
  );
  const rows =
    inRange.length < sorted.length
      ? inRange
      : await listWhere(sql`${decision.platformStationId} IN (${stationIds})`);
  const decided = new Set(
    rows.flatMap((row) => (row.status === 'APPROVED' && row.kind !== 'WAIT' ? row.platformStationId : [])),
  );
  return stationIds.filter((id) => decided.has(id));
}

export async function hasAccountRefunds(db: Pick<Db, 'many'>): Promise<boolean> {
  const rows = await db.many(
    sql`SELECT 1 FROM ${decision.by('idx_owner_decision_journaled')} WHERE ${is(decision.kind, 'REFUNDED')} LIMIT 1`,
  );
  return rows.length > 0;
}

const asJson = ({ parts, bills }: Pick<Plan, 'parts' | 'bills'>) => ({
  parts: JSON.stringify(parts),
  bills: JSON.stringify(bills),
});

/** @returns its id */
export function insertDecision(db: Db, requested: NewDecision): Promise<string> {
  return db.insert(insertInto(OwnerDecision, { ...requested, ...asJson(requested), status: 'PENDING' }));
}

export interface Verdict extends Pick<Plan, 'parts' | 'bills'> {
  readonly status: 'APPROVED' | 'REJECTED';
  readonly decidedBy: string;
  readonly decisionReason: string | null;
}

export async function decideIfPending(db: Db, id: string, verdict: Verdict): Promise<void> {
  const values = { ...verdict, ...asJson(verdict), decidedTime: sql`NOW(3)` };
  await db.changeExactly(
    1,
    'deciding on an owner’s account',
    sql`UPDATE ${decision} SET ${assign(decision, values)} WHERE ${decision.id} = ${id} AND ${is(decision.status, 'PENDING')}`,
  );
}

export async function markUndoneIfApproved(db: Db, id: string): Promise<void> {
  await db.changeExactly(
    1,
    'undoing a decision',
    sql`UPDATE ${decision} SET ${assign(decision, { status: 'UNDONE' })} WHERE ${decision.id} = ${id} AND ${is(decision.status, 'APPROVED')}`,
  );
}

/** The caller refreshes the bill. */
export async function writeDecidedWorth(
  db: Db,
  { partnerBillId, raisedTo, cutTo }: Pick<BillChange, 'partnerBillId' | 'raisedTo' | 'cutTo'>,
): Promise<void> {
  await db.changeExactly(
    1,
    'raising or cutting a bill',
    sql`UPDATE ${bill} SET ${assign(bill, { raisedTo, cutTo, updateTime: sql`NOW(3)` })} WHERE ${bill.id} = ${partnerBillId}`,
  );
}
