/**
 * Statements on the bills that a clerk has selected for payment in a session (DEC-11), and on the snapshots that are
 * still missing for selecting. A selected bill has no amounts of its own; they are read from its snapshot.
 * - `named` is 1 if the bill was selected by its id. The submit then fails if the bill cannot be paid.
 * - Any other bill that cannot be paid is dropped from the submit, and `dropReason` says why.
 *
 * Here, `select…` and `deselect…` add bills to the session and remove them. A `stationSelection` (`isInSelection`) is
 * something else: a pasted list of stations that serves as a filter.
 */
import type { BillToSelect } from '../../domain/reservation.ts';
import { snapshotTaskCode } from '../../domain/task-codes.ts';
import { TaskStatus } from '../../domain/task-status.ts';
import { IncomeDifference } from '../entities/difference.ts';
import { Task } from '../entities/engine.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { BillLock, SelectionSessionBill } from '../entities/payment.ts';
import type { Sql } from '../sql.ts';
import { AS, alias, columnNames, type Picked, pick, sql, tableName, typed, where } from '../statement.ts';
import { textInSql } from '../text-in-sql.ts';
import { isLive } from './bill-locks.ts';
import {
  isInSelection,
  isSelectable,
  type OwnLocks,
  paidToOther,
  type SelectingSession,
  snapshot,
} from './selectable-bills.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const sessionBills = alias(SelectionSessionBill);
const d = alias(IncomeDifference, 'd');
const l = alias(BillLock, 'l');
const locks = alias(BillLock);
const m = alias(StationMappingTable, 'm');
/** `DELETE c FROM` names this alias. */
const c = alias(SelectionSessionBill, 'c');
const t = alias(Task, 't');

const LIVE_LOCK = `${l}
  ON ${l.platformStationId} = ${snapshot.platformStationId} AND ${l.billYearMonth} = ${snapshot.billYearMonth}
 AND ${isLive(l)}`;

/** Bills given by month and station, not one by one. */
export interface BillsOfFilter {
  readonly months: readonly string[];
  /** Only stations from a list of numbers pasted by the user; null for all. */
  readonly stationSelection: string | null;
}

export async function clearSelection(sql: Sql, sessionId: string): Promise<void> {
  await sql.change(`DELETE FROM ${sessionBills} WHERE ${sessionBills.sessionId} = ?`, [sessionId]);
}

/** Adds all selectable bills that match the filter to the selection. */
export async function selectFiltered(
  db: Sql,
  { sessionId, partnerOrgId, ownLocks }: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
): Promise<void> {
  const selected = sql`
    INSERT INTO ${tableName(SelectionSessionBill)}
      (${columnNames(SelectionSessionBill, 'sessionId', 'platformStationId', 'billYearMonth')},
       ${columnNames(SelectionSessionBill, 'partnerBillId', 'named')})
    SELECT ${sessionId}, ${snapshot.platformStationId}, ${snapshot.billYearMonth}, ${snapshot.partnerBillId},
           0
      FROM ${snapshot}
    ${where([
      sql`${snapshot.partnerOrgId} = ${partnerOrgId}`,
      sql`${snapshot.billYearMonth} IN (${months})`,
      isInSelection(snapshot.platformStationId, partnerOrgId, stationSelection),
      isSelectable(ownLocks),
    ])}
    ON DUPLICATE KEY UPDATE ${sessionBills.dropReason} = NULL`;
  await db.change(selected.text, selected.values);
}

/** For the revision of an order: selects the bills that its published version has locked. */
export async function selectHeld(db: Sql, sessionId: string, own: OwnLocks): Promise<void> {
  await db.change(
    `INSERT INTO ${tableName(SelectionSessionBill)}
       (${columnNames(SelectionSessionBill, 'sessionId', 'platformStationId', 'billYearMonth')},
        ${columnNames(SelectionSessionBill, 'partnerBillId', 'named')})
     SELECT ?, ${locks.platformStationId}, ${locks.billYearMonth}, ${locks.partnerBillId}, 0 FROM ${locks}
      WHERE ${locks.paymentOrderId} = ? AND ${locks.dataVersion} = ?
        AND ${isLive(locks)}
         ON DUPLICATE KEY UPDATE ${sessionBills.dropReason} = NULL`,
    [sessionId, own.paymentOrderId, own.dataVersion],
  );
}

export async function deselectFiltered(
  db: Sql,
  { sessionId, partnerOrgId }: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
): Promise<void> {
  const deselected = sql`DELETE c FROM ${c} ${where([
    sql`${c.sessionId} = ${sessionId}`,
    sql`${c.billYearMonth} IN (${months})`,
    isInSelection(c.platformStationId, partnerOrgId, stationSelection),
  ])}`;
  await db.change(deselected.text, deselected.values);
}

/** Removes bills from the selection that are no longer selectable. */
export async function deselectUnpayable(
  db: Sql,
  { sessionId, partnerOrgId, ownLocks }: SelectingSession,
): Promise<void> {
  const deselected = sql`DELETE c FROM ${c}
    LEFT JOIN ${snapshot} ON ${snapshot.partnerOrgId} = ${partnerOrgId}
     AND ${snapshot.platformStationId} = ${c.platformStationId}
     AND ${snapshot.billYearMonth} = ${c.billYearMonth} AND ${isSelectable(ownLocks)}
   WHERE ${c.sessionId} = ${sessionId} AND ${snapshot.id} IS NULL`;
  await db.change(deselected.text, deselected.values);
}

export async function deselectNamed(
  db: Sql,
  sessionId: string,
  partnerBillIds: readonly string[],
): Promise<void> {
  await db.change(
    `DELETE FROM ${sessionBills} WHERE ${sessionBills.sessionId} = ? AND ${sessionBills.partnerBillId} IN (?)`,
    [sessionId, partnerBillIds],
  );
}

/** A bill named in a request, with its snapshot and the order that has locked its station and month. */
export interface NamedBill
  extends BillToSelect,
    Picked<typeof snapshot, 'platformStationId' | 'billYearMonth'> {
  readonly partnerBillId: string;
}

export async function listNamedBills(
  sql: Sql,
  partnerOrgId: string,
  partnerBillIds: readonly string[],
): Promise<NamedBill[]> {
  if (partnerBillIds.length === 0) return [];
  return sql.many<NamedBill>(
    typed`SELECT ${b.id.as('partnerBillId')},
            ${pick(snapshot, 'platformStationId', 'billYearMonth', 'paymentStatus', 'partnerQueryStatus')},
            ${pick(snapshot, 'preRentCheckResult')}, ${snapshot.deductionAmount.as('deduction')},
            ${l.paymentOrderId.as('lockOrderId')},
            ${l.dataVersion.as('lockDataVersion')},
            ${paidToOther.text} ${AS.numeric('paidToOther')}
       FROM ${b}
       JOIN ${a} ON ${a.id} = ${b.customerAccountId}
       JOIN ${m} ON ${m.partnerOrgId} = ${a.partnerOrgId} AND ${m.partnerStationNo} = ${a.partnerStationNo}
       JOIN ${snapshot}
         ON ${snapshot.partnerOrgId} = ${b.partnerOrgId} AND ${snapshot.platformStationId} = ${m.platformStationId}
        AND ${snapshot.billYearMonth} = ${b.billYearMonth} AND ${snapshot.partnerBillId} = ${b.id}
       LEFT JOIN ${LIVE_LOCK}
      WHERE ${b.id} IN (?) AND ${b.partnerOrgId} = ? AND ${b.delFlag} = 0 ORDER BY ${b.id}`,
    [partnerBillIds, partnerOrgId],
  );
}

export interface SelectedBill {
  readonly platformStationId: string;
  readonly billYearMonth: string;
  readonly partnerBillId: string;
}

const CHUNK_SIZE_MAX = 1000;

export async function selectNamed(
  sql: Sql,
  sessionId: string,
  bills: readonly SelectedBill[],
): Promise<void> {
  for (let from = 0; from < bills.length; from += CHUNK_SIZE_MAX) {
    const chunk = bills.slice(from, from + CHUNK_SIZE_MAX);
    await sql.change(
      `INSERT INTO ${tableName(SelectionSessionBill)}
         (${columnNames(SelectionSessionBill, 'sessionId', 'platformStationId', 'billYearMonth')},
          ${columnNames(SelectionSessionBill, 'partnerBillId', 'named')})
       VALUES ${chunk.map(() => '(?, ?, ?, ?, 1)').join(', ')}
       ON DUPLICATE KEY UPDATE ${sessionBills.named} = 1, ${sessionBills.dropReason} = NULL`,
      chunk.flatMap((bill) => [sessionId, bill.platformStationId, bill.billYearMonth, bill.partnerBillId]),
    );
  }
}

/** A submit begins with all selected bills again, because bills that an earlier build dropped may be payable now. */
export async function forgetDrops(sql: Sql, sessionId: string): Promise<void> {
  await sql.change(`UPDATE ${c} SET ${c.dropReason} = NULL WHERE ${c.sessionId} = ?`, [sessionId]);
}

/** Marks bills that a filter had selected but a build could not take, with the reason (DEC-11). */
export async function dropBills(
  sql: Sql,
  sessionId: string,
  drops: readonly (Pick<SelectedBill, 'platformStationId' | 'billYearMonth'> & { readonly reason: string })[],
): Promise<void> {
  if (drops.length === 0) return;
  await sql.changeExactly(
    drops.length,
    'dropping selected bills',
    `UPDATE JSON_TABLE(?, '$[*]' COLUMNS (stationId BIGINT UNSIGNED PATH '$[0]',
                                          billMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[1]',
                                          reason VARCHAR(40) CHARACTER SET utf8mb4 PATH '$[2]')) v
       STRAIGHT_JOIN ${c} ON ${c.sessionId} = ? AND ${c.platformStationId} = v.stationId
        AND ${c.billYearMonth} = v.billMonth COLLATE utf8mb4_bin
        SET ${c.dropReason} = v.reason`,
    [
      JSON.stringify(drops.map((drop) => [drop.platformStationId, drop.billYearMonth, drop.reason])),
      sessionId,
    ],
  );
}

export interface SelectionCounts {
  readonly selected: number;
  readonly named: number;
  readonly dropped: readonly { readonly reason: string; readonly bills: number }[];
}

export async function countSelection(sql: Sql, sessionId: string): Promise<SelectionCounts> {
  const rows = await sql.many(
    typed`SELECT ${c.dropReason.as('reason')}, COUNT(*) ${AS.text('bills')}, SUM(${c.named}) ${AS.text('named')}
            FROM ${c}
      WHERE ${c.sessionId} = ? GROUP BY ${c.dropReason} ORDER BY ${c.dropReason}`,
    [sessionId],
  );
  const notDropped = rows.find((row) => row.reason === null);
  return {
    selected: Number(notDropped?.bills ?? 0),
    named: Number(notDropped?.named ?? 0),
    dropped: rows.flatMap(({ reason, bills }) => (reason === null ? [] : [{ reason, bills: Number(bills) }])),
  };
}

/** Counts differences of these months that have no snapshot yet but will get one. */
export async function countMissingSnapshots(
  sql: Sql,
  partnerOrgId: string,
  months: readonly string[],
): Promise<number> {
  const row = await sql.one(typed`SELECT COUNT(*) ${AS.text('missing')} ${MISSING_SNAPSHOTS}`, [
    partnerOrgId,
    months,
  ]);
  return Number(row.missing);
}

/**
 * The parameters are the partner and the months. Leaves out stations whose snapshot task a person has cancelled,
 * because it accepts no request (SNP-1). `textInSql` builds the code of this task from the difference's columns;
 * COALESCE keeps stations that have no such task.
 */
const MISSING_SNAPSHOTS = `FROM ${d}
  LEFT JOIN ${snapshot}
    ON ${snapshot.partnerOrgId} = ${d.partnerOrgId} AND ${snapshot.platformStationId} = ${d.stationId}
   AND ${snapshot.billYearMonth} = ${d.shareMonth}
 WHERE ${d.partnerOrgId} = ? AND ${d.shareMonth} IN (?) AND ${snapshot.id} IS NULL
   AND COALESCE((SELECT ${t.status} FROM ${t} FORCE INDEX (uk_task_code_business)
                  WHERE ${t.taskCode} = ${textInSql(snapshotTaskCode, d.partnerOrgId.text, d.stationId.text)}),
                        0) <> ${TaskStatus.CANCELLED}`;

/** Stations in ascending order, with the months that have no snapshot. */
export async function listMissingSnapshots(
  sql: Sql,
  partnerOrgId: string,
  months: readonly string[],
  page: { afterStationId: string; limit: number },
): Promise<{ platformStationId: string; month: string }[]> {
  return sql.many(
    typed`SELECT ${d.stationId.as('platformStationId')}, ${d.shareMonth.as('month')} ${MISSING_SNAPSHOTS}
        AND ${d.stationId} > ?
      ORDER BY ${d.stationId}, ${d.shareMonth} LIMIT ${page.limit}`,
    [partnerOrgId, months, page.afterStationId],
  );
}
