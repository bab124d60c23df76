/**
 * Statements on the bills that a clerk has selected for payment in a session (DEC-11). A selected bill has no
 * amounts of its own; they are read from its snapshot.
 * - `named` is 1 if the bill was selected by its id. The submit then fails if the bill cannot be paid.
 * - Any other bill that cannot be paid is dropped from the submit, and `dropReason` says why.
 *
 * Here, `select…` and `deselect…` add bills to the session and remove them. A `stationSelection` (`isInSelection`) is
 * something else: a pasted list of stations that serves as a filter.
 */

import { inSteps } from '../../../domain/in-steps.ts';
import type { Db } from '../../db.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { StationMappingTable } from '../../entities/partner.ts';
import { BillLock } from '../../entities/payment.ts';
import { SelectionSessionBill } from '../../entities/selection.ts';
import type { OwnLocks } from '../../ledger/in-order-or-failed.ts';
import {
  AS,
  alias,
  columnNames,
  insertInto,
  type Picked,
  pick,
  sql,
  tableName,
  where,
} from '../../statement.ts';
import { isLive } from '../locks/bill-locks.ts';
import {
  type BillsOfFilter,
  candidatesOf,
  isInSelection,
  isSelectable,
  obstaclesOfSnapshot,
  type SelectingSession,
  snapshot,
} from './selectable-bills.ts';

const account = alias(PartnerAccount, 'a');
const partnerBill = alias(PartnerBill, 'b');
const sessionBills = alias(SelectionSessionBill);
const lock = alias(BillLock, 'l');
const locks = alias(BillLock);
const mapping = alias(StationMappingTable, 'm');
/** `DELETE c FROM` names this alias. */
const sessionBill = alias(SelectionSessionBill, 'c');

const LIVE_LOCK = sql`${lock.by('idx_bill_lock_station')}
  ON ${lock.platformStationId} = ${snapshot.platformStationId} AND ${lock.billYearMonth} = ${snapshot.billYearMonth}
 AND ${isLive(lock)}`;

/** A statement that is silent for a minute loses its connection. This many bills take about a second. */
const BILLS_AT_ONCE = 20_000;
const DESELECTED_AT_ONCE = 1_000;

export async function clearSelection(db: Db, sessionId: string): Promise<void> {
  await db.change(sql`DELETE FROM ${sessionBills} WHERE ${sessionBills.sessionId} = ${sessionId}`);
}

/** Adds all selectable bills that match the filter to the selection. */
export async function selectFiltered(
  db: Db,
  session: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
  billsAtOnce = BILLS_AT_ONCE,
): Promise<void> {
  const { sessionId, partnerOrgId } = session;
  for (const month of months) {
    let afterId: string | null = '0';
    while (afterId !== null) {
      // A pasted list has a limited size, and is not read in the order of ids.
      const lastId: string | null =
        stationSelection === null
          ? await findLastOfChunk(db, partnerOrgId, month, afterId, billsAtOnce)
          : null;
      await db.change(sql`
        INSERT INTO ${tableName(SelectionSessionBill)}
          (${columnNames(SelectionSessionBill, 'sessionId', 'platformStationId', 'billYearMonth')},
           ${columnNames(SelectionSessionBill, 'partnerBillId', 'named')})
        SELECT ${sessionId}, ${snapshot.platformStationId}, ${snapshot.billYearMonth}, ${snapshot.partnerBillId}, 0
          ${candidatesOf(session, { months: [month], stationSelection })} AND ${snapshot.id} > ${afterId}
           ${lastId === null ? sql`` : sql`AND ${snapshot.id} <= ${lastId}`} AND ${isSelectable(session)}
        ON DUPLICATE KEY UPDATE ${sessionBills.dropReason} = NULL`);
      afterId = lastId;
    }
  }
}

/** @returns the id of a snapshot; null if fewer than `size` follow */
async function findLastOfChunk(db: Db, partnerOrgId: string, month: string, afterId: string, size: number) {
  const last = await db.maybeOne(
    sql`SELECT ${pick(snapshot, 'id')} FROM ${snapshot.by('idx_snapshot_list')}
         WHERE ${snapshot.billYearMonth} = ${month} AND ${snapshot.partnerOrgId} = ${partnerOrgId}
           AND ${snapshot.id} > ${afterId}
         ORDER BY ${snapshot.id} LIMIT 1 OFFSET ${size - 1}`,
  );
  return last?.id ?? null;
}

/** For the revision of an order: selects the bills that its published version (number `own.dataVersion`) has locked. */
export async function selectOwnLockedBills(db: Db, sessionId: string, own: OwnLocks): Promise<void> {
  await db.change(
    sql`INSERT INTO ${tableName(SelectionSessionBill)}
       (${columnNames(SelectionSessionBill, 'sessionId', 'platformStationId', 'billYearMonth')},
        ${columnNames(SelectionSessionBill, 'partnerBillId', 'named')})
     SELECT ${sessionId}, ${locks.platformStationId}, ${locks.billYearMonth}, ${locks.partnerBillId}, 0
       FROM ${locks.by('idx_bill_lock_submit')}
      WHERE ${locks.paymentOrderId} = ${own.paymentOrderId} AND ${locks.dataVersion} = ${own.dataVersion}
        AND ${isLive(locks)}
         ON DUPLICATE KEY UPDATE ${sessionBills.dropReason} = NULL`,
  );
}

export async function deselectFiltered(
  db: Db,
  { sessionId, partnerOrgId }: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
): Promise<void> {
  await db.change(
    sql`DELETE c FROM ${sessionBill} ${where([
      sql`${sessionBill.sessionId} = ${sessionId}`,
      sql`${sessionBill.billYearMonth} IN (${months})`,
      isInSelection(sessionBill.platformStationId, partnerOrgId, stationSelection),
    ])}`,
  );
}

/**
 * Removes bills from the selection that are no longer selectable: the join finds no selectable snapshot for them. They
 * are read first, because a DELETE would lock the rows of its look-ups, and wait for the tasks that workers have locked.
 */
export async function deselectUnpayable(db: Db, session: SelectingSession): Promise<void> {
  const { sessionId, partnerOrgId } = session;
  const unpayable = await db.many(sql`SELECT ${pick(sessionBill, 'partnerBillId')} FROM ${sessionBill}
    LEFT JOIN ${snapshot.by('uk_bill_snapshot')} ON ${snapshot.partnerOrgId} = ${partnerOrgId}
     AND ${snapshot.platformStationId} = ${sessionBill.platformStationId}
     AND ${snapshot.billYearMonth} = ${sessionBill.billYearMonth} AND ${isSelectable(session)}
   WHERE ${sessionBill.sessionId} = ${sessionId} AND ${snapshot.id} IS NULL`);
  for (const some of inSteps(unpayable, DESELECTED_AT_ONCE))
    await deselectNamed(
      db,
      sessionId,
      some.map(({ partnerBillId }) => partnerBillId),
    );
}

export async function deselectNamed(
  db: Db,
  sessionId: string,
  partnerBillIds: readonly string[],
): Promise<void> {
  await db.change(
    sql`DELETE c FROM ${sessionBill.by('idx_session_bill_partner_bill')}
         WHERE ${sessionBill.sessionId} = ${sessionId} AND ${sessionBill.partnerBillId} IN (${partnerBillIds})`,
  );
}

/** A bill named in a request, with its snapshot and the order that has locked its station and month. */
export type NamedBill = Awaited<ReturnType<typeof listNamedBills>>[number];

export async function listNamedBills(db: Db, session: SelectingSession, partnerBillIds: readonly string[]) {
  if (partnerBillIds.length === 0) return [];
  return db.many(
    sql`SELECT ${partnerBill.id.as('partnerBillId')}, ${pick(snapshot, 'platformStationId', 'billYearMonth')},
            ${lock.paymentOrderId.as('lockOrderId')}, ${obstaclesOfSnapshot(session, 'UP_TO_ORDER')} ${AS.text('obstacles')}
       FROM ${partnerBill.by('PRIMARY')}
       STRAIGHT_JOIN ${account.by('PRIMARY')} ON ${account.id} = ${partnerBill.customerAccountId}
       STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
         ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
        AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
       STRAIGHT_JOIN ${snapshot.by('uk_bill_snapshot')}
         ON ${snapshot.partnerOrgId} = ${partnerBill.partnerOrgId}
        AND ${snapshot.platformStationId} = ${mapping.platformStationId}
        AND ${snapshot.billYearMonth} = ${partnerBill.billYearMonth} AND ${snapshot.partnerBillId} = ${partnerBill.id}
       LEFT JOIN ${LIVE_LOCK}
      WHERE ${partnerBill.id} IN (${partnerBillIds}) AND ${partnerBill.partnerOrgId} = ${session.partnerOrgId}
        AND ${partnerBill.delFlag} = 0
      ORDER BY ${partnerBill.id}`,
  );
}

export type SelectedBill = Picked<
  typeof sessionBill,
  'platformStationId' | 'billYearMonth' | 'partnerBillId'
>;

const CHUNK_SIZE_MAX = 1000;

export async function selectNamed(db: Db, sessionId: string, bills: readonly SelectedBill[]): Promise<void> {
  for (const chunk of inSteps(bills, CHUNK_SIZE_MAX)) {
    await db.change(
      sql`${insertInto(
        SelectionSessionBill,
        chunk.map((bill) => ({
          sessionId,
          platformStationId: bill.platformStationId,
          billYearMonth: bill.billYearMonth,
          partnerBillId: bill.partnerBillId,
          named: 1,
        })),
      )}
       ON DUPLICATE KEY UPDATE ${sessionBills.named} = 1, ${sessionBills.dropReason} = NULL`,
    );
  }
}

/** A submit begins with all selected bills again, because bills that an earlier build dropped may be payable now. */
export async function forgetDrops(db: Db, sessionId: string): Promise<void> {
  await db.change(
    sql`UPDATE ${sessionBill} SET ${sessionBill.dropReason} = NULL
    WHERE ${sessionBill.sessionId} = ${sessionId} AND ${sessionBill.dropReason} IS NOT NULL`,
  );
}

/** Marks bills that a filter had selected but a build could not take, with the reason (DEC-11). */
export async function dropBills(
  db: Db,
  sessionId: string,
  drops: readonly (Pick<SelectedBill, 'platformStationId' | 'billYearMonth'> & { readonly reason: string })[],
): Promise<void> {
  if (drops.length === 0) return;
  const json = JSON.stringify(drops.map((drop) => [drop.platformStationId, drop.billYearMonth, drop.reason]));
  await db.changeExactly(
    drops.length,
    'dropping selected bills',
    sql`UPDATE JSON_TABLE(${json}, '$[*]' COLUMNS (stationId BIGINT UNSIGNED PATH '$[0]',
                                          billMonth CHAR(7) CHARACTER SET utf8mb4 PATH '$[1]',
                                          reason VARCHAR(40) CHARACTER SET utf8mb4 PATH '$[2]')) v
       STRAIGHT_JOIN ${sessionBill.by('PRIMARY')} ON ${sessionBill.sessionId} = ${sessionId}
         AND ${sessionBill.platformStationId} = v.stationId
        AND ${sessionBill.billYearMonth} = v.billMonth COLLATE utf8mb4_bin
        SET ${sessionBill.dropReason} = v.reason`,
  );
}

export interface SelectionCounts {
  readonly selected: number;
  readonly named: number;
  readonly dropped: readonly { readonly reason: string; readonly bills: number }[];
}

export async function countSelection(db: Db, sessionId: string): Promise<SelectionCounts> {
  const rows = await db.many(
    sql`SELECT ${sessionBill.dropReason.as('reason')}, COUNT(*) ${AS.text('bills')},
                 SUM(${sessionBill.named}) ${AS.text('named')}
            FROM ${sessionBill.by('PRIMARY')}
      WHERE ${sessionBill.sessionId} = ${sessionId} GROUP BY ${sessionBill.dropReason}
        ORDER BY ${sessionBill.dropReason}`,
  );
  const notDropped = rows.find((row) => row.reason === null);
  return {
    selected: Number(notDropped?.bills ?? 0),
    named: Number(notDropped?.named ?? 0),
    dropped: rows.flatMap(({ reason, bills }) => (reason === null ? [] : [{ reason, bills: Number(bills) }])),
  };
}
