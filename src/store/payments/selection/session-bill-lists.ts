/**
 * Lists for a clerk who selects bills for a payment in a selection session, and their sums.
 *
 * Candidates are the snapshots of the partner's bills in the session's months. A candidate is selectable if
 * it may be paid now, and chosen if the clerk has added it to the session. `session.ownLocks` are the locks of the
 * order that is being revised; they do not keep a bill from being selected.
 */

import { NOTHING_DUE_STATUSES } from '../../../domain/ledger/payment-status.ts';
import { moneyText, sumOf } from '../../../domain/money.ts';
import type { Db } from '../../db.ts';
import { StationSelectionItem } from '../../entities/console.ts';
import { BillSnapshot } from '../../entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../../entities/income.ts';
import { PartnerTable, StationMappingTable } from '../../entities/partner.ts';
import { BillLock } from '../../entities/payment.ts';
import { SelectionSessionBill } from '../../entities/selection.ts';
import { type BillPageRequest, readBillPage, wanted, wantedStations } from '../../ledger/bill-page.ts';
import { SNAPSHOT_KEYS } from '../../ledger/bills.ts';
import { holderColumns, joinHolder } from '../../ledger/holders.ts';
import { payableValueOf } from '../../ledger/worth.ts';
import { namesToPayIn } from '../../lists/month-names.ts';
import { joinByPlatformStation } from '../../lists/names.ts';
import { AS, alias, is, outerAlias, pick, type Statement, sql, where } from '../../statement.ts';
import { bookedCompanyIdOf } from '../../stations/periods.ts';
import { isDifferingCandidate } from '../differing-bills.ts';
import {
  type BillsOfFilter,
  candidatesOf,
  isOfCompanies,
  isSelectable,
  obstaclesOfSnapshot,
  type SelectingSession,
  snapshot,
} from './selectable-bills.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const sessionBill = alias(SelectionSessionBill, 'c');
const chosen = outerAlias(SelectionSessionBill, 'chosen');
const snapshotOfChosen = outerAlias(BillSnapshot, 'its_snapshot');
const item = alias(StationSelectionItem, 'item');
const lock = alias(BillLock, 'l');
const mapping = alias(StationMappingTable, 'm');
const partner = alias(PartnerTable, 'p');

/** Up to this many chosen bills are found from the selection, and not by testing each candidate. */
const FEW_CHOSEN_MAX = 1_000;

const IS_NOTHING_DUE = sql`(${is(snapshot.paymentStatus, NOTHING_DUE_STATUSES)})`;

/** 1 if the session has chosen the snapshot's bill, otherwise 0. */
function countChosen(sessionId: string) {
  return sql`(SELECT COUNT(*) FROM ${sessionBill.by('PRIMARY')} WHERE ${sessionBill.sessionId} = ${sessionId}
    AND ${sessionBill.platformStationId} = ${snapshot.platformStationId}
    AND ${sessionBill.billYearMonth} = ${snapshot.billYearMonth})`;
}

const hasProposals = (partnerOrgId: string) =>
  sql`(SELECT ${partner.hasProposals} FROM ${partner} WHERE ${partner.partnerOrgId} = ${partnerOrgId}) = 1`;

const ITS_BILL = sql`${bill.by('PRIMARY')} WHERE ${bill.id} = ${snapshot.partnerBillId}`;

/** Null unless the basis is PROPOSAL. A snapshot does not have it, so the bill is read, but only for such partners. */
function proposalOf(partnerOrgId: string): Statement {
  return sql`IF(${hasProposals(partnerOrgId)},
    (SELECT ${bill.preRent} FROM ${ITS_BILL} AND ${is(bill.paymentBasis, 'PROPOSAL')}), NULL)`;
}

/**
 * The worth of the snapshot's bill less its paid amount, whether it can be paid now or not (AMT-1). To save a look-up
 * for each bill, an unpaid bill of a partner without proposals counts with a raise or cut only while it is payable.
 */
function outstandingOfSnapshot(partnerOrgId: string): Statement {
  const byRent = sql`${snapshot.partnerRent} - ${snapshot.deductionAmount} - ${snapshot.freezeAmount}`;
  const byBill = sql`IF(${snapshot.paidAmount} > 0 OR ${hasProposals(partnerOrgId)},
    (SELECT ${payableValueOf(bill)} FROM ${ITS_BILL}), NULL)`;
  return sql`IF(${snapshot.currentPayable} > 0 OR ${is(snapshot.paymentStatus, ['PAID', 'SETTLED'])}, ${snapshot.currentPayable},
    GREATEST(0.00, COALESCE(${byBill}, ${byRent}) - ${snapshot.paidAmount}))`;
}

async function isChosenCandidate(db: Db, { sessionId, partnerOrgId }: SelectingSession) {
  const few = await db.many(
    sql`SELECT ${pick(snapshot, 'id')} FROM ${sessionBill.by('PRIMARY')}
          STRAIGHT_JOIN ${snapshot.by('uk_bill_snapshot')} ON ${snapshot.partnerOrgId} = ${partnerOrgId}
           AND ${snapshot.platformStationId} = ${sessionBill.platformStationId}
           AND ${snapshot.billYearMonth} = ${sessionBill.billYearMonth}
         WHERE ${sessionBill.sessionId} = ${sessionId} LIMIT ${FEW_CHOSEN_MAX + 1}`,
  );
  return few.length > FEW_CHOSEN_MAX
    ? sql`${countChosen(sessionId)} = 1`
    : sql`${snapshot.id} IN (${few.map(({ id }) => id)})`;
}

/** The partner's bills of these months, newest first. If `selectable` or `chosen` is null, it does not filter. */
export async function listCandidates(
  db: Db,
  session: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
  {
    selectable,
    chosen: isChosen,
    differing = null,
    nothingDue = null,
    dueIds = null,
  }: {
    readonly selectable: boolean | null;
    readonly chosen: boolean | null;
    readonly differing?: boolean | null;
    readonly nothingDue?: boolean | null;
    /** Of the bills with something due, only these snapshots are tested. */
    readonly dueIds?: readonly string[] | null;
  },
  page: BillPageRequest,
) {
  // `readBillPage` finds the ids of a page with `filter` and `filters`, and loads them with `rowsOf`. `holderColumns`
  // describe the order that has locked the month. `filter` can only name a range of months; `filters` has the exact
  // ones.
  const source = {
    ...SNAPSHOT_KEYS,
    rowsOf: (ids: readonly string[]) => sql`
      SELECT ${pick(snapshot, 'id', 'partnerOrgId', 'platformStationId')},
             ${pick(snapshot, 'billYearMonth', 'partnerBillId', 'partnerRent')},
             ${pick(snapshot, 'paidAmount', 'currentPayable')}, ${namesToPayIn(snapshot.billYearMonth)}, ${holderColumns},
             ${obstaclesOfSnapshot(session, 'ALL')} ${AS.text('obstacles')},
             ${proposalOf(session.partnerOrgId)} ${AS.textOrNull('proposal')},
               ${chosen.sessionId} IS NOT NULL ${AS.text('isChosen')}
        FROM ${snapshot.by('PRIMARY')} ${joinByPlatformStation(snapshot.partnerOrgId, snapshot.platformStationId)}
             ${joinHolder(snapshot.platformStationId, snapshot.billYearMonth)}
        LEFT JOIN ${chosen.by('PRIMARY')} ON ${chosen.sessionId} = ${session.sessionId}
         AND ${chosen.platformStationId} = ${snapshot.platformStationId}
         AND ${chosen.billYearMonth} = ${snapshot.billYearMonth}
       WHERE ${snapshot.id} IN (${ids})`,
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
    sql`${snapshot.billYearMonth} IN (${months})`,
    nothingDue === null ? null : sql`${IS_NOTHING_DUE} = ${nothingDue ? 1 : 0}`,
    dueIds === null ? null : sql`(${IS_NOTHING_DUE} OR ${snapshot.id} IN (${dueIds}))`,
    sql`${snapshot.partnerBillId} IS NOT NULL`,
    differing === null ? null : sql`(${isDifferingCandidate}) = ${differing ? 1 : 0}`,
    selectable === null ? null : sql`${isSelectable(session)} = ${selectable ? 1 : 0}`,
    // A chosen bill is listed even if its station has moved to another company, because a submit takes it.
    isChosen === true ? await isChosenCandidate(db, session) : isOfCompanies(session),
    isChosen === false ? sql`${countChosen(session.sessionId)} = 0` : null,
  ];
  return readBillPage(db, source, filter, filters, page);
}

/** The ids of the snapshots with something due that can be selected, or that cannot. */
export async function listDueCandidateIds(
  db: Db,
  session: SelectingSession,
  filter: BillsOfFilter,
  { selectable, limit }: { readonly selectable: boolean; readonly limit: number },
): Promise<string[]> {
  const rows = await db.many(
    sql`SELECT ${pick(snapshot, 'id')} ${candidatesOf(session, filter)}
           AND NOT ${IS_NOTHING_DUE} AND ${isSelectable(session)} = ${selectable ? 1 : 0} LIMIT ${limit}`,
  );
  return rows.map(({ id }) => id);
}

/** The sum of the bills with the same status and obstacles. */
export type CandidateGroup = Awaited<ReturnType<typeof sumCandidates>>[number];

export function sumCandidates(db: Db, session: SelectingSession, filter: BillsOfFilter) {
  return db.many(
    sql`SELECT ${pick(snapshot, 'paymentStatus')}, ${obstaclesOfSnapshot(session, 'UP_TO_ORDER')} ${AS.text('obstacles')},
               COUNT(*) ${AS.text('bills')}, SUM(${countChosen(session.sessionId)}) ${AS.text('chosenBills')},
               SUM(${snapshot.currentPayable}) ${AS.text('payable')}, SUM(${snapshot.partnerRent}) ${AS.text('rent')},
               SUM(${outstandingOfSnapshot(session.partnerOrgId)}) ${AS.text('outstanding')}
        ${candidatesOf(session, filter)} GROUP BY 1, 2`,
  );
}

/** Counts all of the session's bills of these months, including those that have no snapshot and are no candidates. */
export async function countPartnerBills(
  db: Db,
  { partnerOrgId, projectCompanyIds }: SelectingSession,
  { months, stationSelection }: BillsOfFilter,
): Promise<number> {
  const accounts = sql`SELECT ${account.id} FROM ${item} JOIN ${mapping} ON ${mapping.id} = ${item.stationMappingId}
    JOIN ${account}
      ON ${account.partnerOrgId} = ${mapping.partnerOrgId} AND ${account.partnerStationNo} = ${mapping.partnerStationNo}
   WHERE ${item.selectionId} = ${stationSelection}`;
  const companyOfBill = sql`(SELECT ${bookedCompanyIdOf(mapping, bill.billYearMonth)} FROM ${account.by('PRIMARY')}
    STRAIGHT_JOIN ${mapping.by('uk_mapping_partner_station')}
       ON ${mapping.partnerOrgId} = ${account.partnerOrgId} AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
    WHERE ${account.id} = ${bill.customerAccountId})`;
  const { bills } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('bills')}
          FROM ${stationSelection === null ? bill.by('idx_partner_bill_list') : bill.by('uk_partner_bill')}
        ${where([
          sql`${bill.partnerOrgId} = ${partnerOrgId}`,
          sql`${bill.billYearMonth} IN (${months})`,
          stationSelection === null ? null : sql`${bill.customerAccountId} IN (${accounts})`,
          projectCompanyIds ? sql`${companyOfBill} IN (${projectCompanyIds})` : null,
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
  db: Db,
  { sessionId, partnerOrgId }: SelectingSession,
  { dropped, stationSelection }: { readonly dropped: boolean; readonly stationSelection: string | null },
  page: { readonly after: ChosenCursor | null; readonly limit: number },
) {
  // The id as a piece of SQL, because `joinByPlatformStation` expects a column.
  const partner = sql`${partnerOrgId}`;
  const { after } = page;
  const from =
    stationSelection === null
      ? sessionBill.by('PRIMARY')
      : sql`(${wantedStations({ partnerOrgId, platformStationId: null, stationSelection })}) wanted
          STRAIGHT_JOIN ${sessionBill.by('PRIMARY')} ON ${sessionBill.platformStationId} = ${wanted.platformStationId}`;
  return db.many(
    sql`SELECT ${pick(sessionBill, 'platformStationId', 'billYearMonth', 'partnerBillId', 'named', 'dropReason')},
               ${pick(snapshotOfChosen, 'currentPayable', 'partnerRent')}, ${namesToPayIn(sessionBill.billYearMonth)}, ${holderColumns}
          FROM ${from}
          LEFT JOIN ${snapshotOfChosen.by('uk_bill_snapshot')} ON ${snapshotOfChosen.partnerOrgId} = ${partner}
           AND ${snapshotOfChosen.platformStationId} = ${sessionBill.platformStationId}
           AND ${snapshotOfChosen.billYearMonth} = ${sessionBill.billYearMonth}
          ${joinByPlatformStation(partner, sessionBill.platformStationId)}
            ${joinHolder(sessionBill.platformStationId, sessionBill.billYearMonth)}
        ${where([
          sql`${sessionBill.sessionId} = ${sessionId}`,
          dropped ? sql`${sessionBill.dropReason} IS NOT NULL` : sql`${sessionBill.dropReason} IS NULL`,
          after === null
            ? null
            : sql`(${sessionBill.platformStationId} > ${after.platformStationId}
                OR (${sessionBill.platformStationId} = ${after.platformStationId}
                    AND ${sessionBill.billYearMonth} > ${after.month}))`,
        ])}
         ORDER BY ${sessionBill.platformStationId}, ${sessionBill.billYearMonth} LIMIT ${page.limit + 1}`,
  );
}

export type ChosenGroup = Awaited<ReturnType<typeof sumChosen>>[number];

/**
 * The sum of the chosen bills (`reason` null), and the sums of those that the last submit left out, by reason. `named`
 * counts the bills that were chosen one by one, not by a filter.
 * @param partnerBillIds only these bills; null for all
 */
export function sumChosen(
  db: Db,
  sessionId: string,
  partnerOrgId: string,
  partnerBillIds: readonly string[] | null = null,
) {
  const index =
    partnerBillIds === null ? sessionBill.by('PRIMARY') : sessionBill.by('idx_session_bill_partner_bill');
  const ofBills =
    partnerBillIds === null ? sql`` : sql`AND ${sessionBill.partnerBillId} IN (${partnerBillIds})`;
  return db.many(
    sql`SELECT ${sessionBill.dropReason.as('reason')},
               COUNT(*) ${AS.text('bills')}, SUM(${sessionBill.named}) ${AS.text('named')},
                 COALESCE(SUM(${snapshotOfChosen.currentPayable}), 0.00) ${AS.text('amount')}
          FROM ${index}
          LEFT JOIN ${snapshotOfChosen.by('uk_bill_snapshot')}
            ON ${snapshotOfChosen.partnerOrgId} = ${partnerOrgId}
           AND ${snapshotOfChosen.platformStationId} = ${sessionBill.platformStationId}
           AND ${snapshotOfChosen.billYearMonth} = ${sessionBill.billYearMonth}
         WHERE ${sessionBill.sessionId} = ${sessionId} ${ofBills} GROUP BY ${sessionBill.dropReason}
         ORDER BY ${sessionBill.dropReason}`,
  );
}

export interface SelectionTotal {
  readonly billCount: number;
  readonly amount: string;
}

/** The bills with which a submit begins. It also tries those again that the last submit left out. */
export function totalOfChosen(groups: readonly ChosenGroup[]): SelectionTotal {
  return {
    billCount: groups.reduce((sum, group) => sum + Number(group.bills), 0),
    amount: moneyText(sumOf(groups.map((group) => group.amount))),
  };
}

/** How many bill locks the session's submits hold, and how many of them were released. */
export async function countSessionLocks(
  db: Db,
  paymentOrderId: string,
  sessionId: string,
): Promise<{ readonly held: number; readonly released: number }> {
  const rows = await db.many(
    sql`SELECT ${lock.lockStatus.as('status')}, COUNT(*) ${AS.text('bills')}
          FROM ${lock.by('idx_bill_lock_submit')}
         WHERE ${lock.paymentOrderId} = ${paymentOrderId} AND ${lock.sessionId} = ${sessionId}
         GROUP BY ${lock.lockStatus}`,
  );
  const count = (isReleased: boolean) =>
    rows
      .filter((one) => (one.status === 'RELEASED') === isReleased)
      .reduce((sum, one) => sum + Number(one.bills), 0);
  return { held: count(false), released: count(true) };
}
