/**
 * Stores and reads bank results, and changes their status: open, booked, duplicate or dismissed (RES-1).
 *
 * Before any write, the caller must lock the guard of the result's station, the row that is locked so that one
 * transaction at a time changes a station. For a result without a station, it must lock the row of the result's payment
 * order instead.
 */
import type { PlacedBankResult } from '../../../domain/payments/results/bank-result.ts';
import type { Db } from '../../db.ts';
import { BankResultHold, UnmatchedResult } from '../../entities/unmatched-result.ts';
import { instantOrNull, isoInstant } from '../../instant.ts';
import { wanted } from '../../ledger/bill-page.ts';
import { stationsOfSelection } from '../../lists/of-stations.ts';
import {
  AS,
  alias,
  assign,
  type Columns,
  insertInto,
  is,
  pick,
  type Statement,
  sql,
} from '../../statement.ts';
import { beginningWith, toDatetime } from '../../text-in-sql.ts';

const hold = alias(BankResultHold, 'h');
const bankResult = alias(UnmatchedResult, 'u');

/**
 * The partner, order, bill and month of a bank result. An unknown value is null, except that an unknown partner is 0.
 */
export interface BankResultSubject {
  readonly partnerOrgId: string;
  readonly paymentOrderId: string | null;
  readonly orderBillId: string | null;
  readonly platformStationId: string | null;
  readonly billYearMonth: string | null;
  /** The import that brought the result. Set only for a payment from before Rooftally. */
  readonly importId?: string | null;
}

export interface StoredBankResult extends PlacedBankResult, BankResultSubject {
  readonly id: string;
  readonly createTime: string;
}

async function read(
  db: Db,
  indexedTable: Statement,
  condition: Statement,
  limit: Statement = sql``,
): Promise<StoredBankResult[]> {
  const rows = await db.many(
    sql`SELECT ${pick(bankResult, 'id', 'partnerOrgId', 'paymentOrderId', 'orderBillId', 'platformStationId', 'billYearMonth')},
               ${pick(bankResult, 'outcome', 'amount', 'resultTime', 'bankReason', 'partnerReason', 'holder', 'namedAs')},
               ${pick(bankResult, 'source', 'eventId', 'contentDigest', 'reversedEventId', 'serialNo', 'fileDigest', 'fileRow')},
               ${pick(bankResult, 'voucherNo', 'wholeAmount', 'accountLastFour', 'rowDigest', 'isByAccount', 'isConfirmed')},
               ${pick(bankResult, 'status', 'mismatch', 'doubt', 'repeatOfId', 'bookedEventId', 'importId', 'createTime')}
          FROM ${indexedTable} WHERE ${condition} ORDER BY ${bankResult.id} ${limit}`,
  );
  return rows.map(({ resultTime, createTime, doubt, ...row }) => ({
    ...row,
    // An open result of an early release has no stored doubt. Its sender was told that a clerk would decide, so it gets
    // a doubt that prevents automatic booking.
    doubt: doubt ?? (row.source === null && row.status === 'OPEN' ? 'REFUSED_WITH_OTHERS' : null),
    isByAccount: row.isByAccount === 1,
    isConfirmed: row.isConfirmed === 1,
    time: instantOrNull(resultTime),
    createTime: isoInstant(createTime),
  }));
}

const INDEXES = {
  id: bankResult.by('PRIMARY'),
  orderBillId: bankResult.by('idx_unmatched_order_bill'),
  eventId: bankResult.by('idx_unmatched_event'),
  reversedEventId: bankResult.by('idx_unmatched_reversed'),
  rowDigest: bankResult.by('idx_unmatched_row'),
  namedAs: bankResult.by('idx_unmatched_named'),
} as const;

export async function listBankResultsBy(
  db: Db,
  column: keyof typeof INDEXES,
  values: readonly string[],
): Promise<StoredBankResult[]> {
  return values.length === 0 ? [] : read(db, INDEXES[column], sql`${bankResult[column]} IN (${values})`);
}

type Month = Readonly<Record<'platformStationId' | 'billYearMonth', string>>;

/**
 * The bank results of these months, in any order or in none. Every station is combined with every month, so results of
 * other pairs may be included.
 */
export async function listBankResultsOfMonths(
  db: Db,
  months: readonly Month[],
  condition: Statement = sql`TRUE`,
): Promise<StoredBankResult[]> {
  if (months.length === 0) return [];
  return read(
    db,
    bankResult.by('idx_unmatched_month'),
    sql`${bankResult.platformStationId} IN (${[...new Set(months.map((one) => one.platformStationId))]})
        AND ${bankResult.billYearMonth} IN (${[...new Set(months.map((one) => one.billYearMonth))]}) AND ${condition}`,
  );
}

export function listEarlierBankResults(db: Db, months: readonly Month[]): Promise<StoredBankResult[]> {
  return listBankResultsOfMonths(db, months, is(bankResult.source, 'EARLIER'));
}

export type NewBankResult = Omit<PlacedBankResult, 'id'> & BankResultSubject;

function rowOf(one: NewBankResult, receivedFrom: string) {
  return {
    partnerOrgId: one.partnerOrgId,
    paymentOrderId: one.paymentOrderId,
    orderBillId: one.orderBillId,
    platformStationId: one.platformStationId,
    billYearMonth: one.billYearMonth,
    namedAs: one.namedAs,
    outcome: one.outcome,
    resultTime: one.time === null ? null : toDatetime(one.time),
    bankReason: one.bankReason,
    eventId: one.eventId,
    contentDigest: one.contentDigest,
    reversedEventId: one.reversedEventId,
    source: one.source,
    serialNo: one.serialNo,
    voucherNo: one.voucherNo ?? null,
    fileDigest: one.fileDigest,
    fileRow: one.fileRow,
    holder: one.holder,
    wholeAmount: one.wholeAmount,
    accountLastFour: one.accountLastFour,
    rowDigest: one.rowDigest,
    isByAccount: Number(one.isByAccount),
    importId: one.importId ?? null,
    receivedFrom,
    ...placeOf(one),
  };
}

function placeOf(one: NewBankResult) {
  const { status, mismatch, doubt, amount, partnerReason, repeatOfId, bookedEventId } = one;
  const hasWaited = mismatch !== null && one.paymentOrderId !== null ? 1 : 0;
  const isConfirmed = Number(one.isConfirmed);
  return {
    status,
    mismatch,
    doubt,
    amount,
    partnerReason,
    repeatOfId,
    bookedEventId,
    hasWaited,
    isConfirmed,
  };
}

export async function insertBankResults(
  db: Db,
  bankResults: readonly NewBankResult[],
  receivedFrom: string,
): Promise<void> {
  if (bankResults.length === 0) return;
  const rows = bankResults.map((one) => rowOf(one, receivedFrom));
  await db.changeExactly(rows.length, 'storing reports', insertInto(UnmatchedResult, rows));
}

/**
 * Inserts a single result and returns its id, for callers that must refer to it. `insertBankResults` returns no ids.
 */
export function insertBankResult(db: Db, one: NewBankResult, receivedFrom: string): Promise<string> {
  return db.insert(insertInto(UnmatchedResult, rowOf(one, receivedFrom)));
}

export interface Decider {
  readonly actor: string;
  /** The clerk's reason. Null if the change follows automatically from another bank result. */
  readonly reason: string | null;
}

/** Changes a bank result's status and related fields. Throws if the status has changed since the result was read. */
export async function moveBankResult(
  db: Db,
  stored: StoredBankResult,
  change: Partial<NewBankResult>,
  { actor, reason }: Decider,
): Promise<void> {
  const moved = { ...stored, ...change };
  const decision = assign(bankResult, { decidedBy: actor, decidedTime: sql`NOW(3)`, decisionReason: reason });
  // If a result that a clerk has confirmed is booked automatically later, the clerk's name and reason are not
  // overwritten.
  const isNews =
    reason !== null || (moved.status !== stored.status && !(moved.isConfirmed && moved.status === 'BOOKED'));
  await db.changeExactly(
    1,
    'moving a report',
    sql`UPDATE ${bankResult} SET ${assign(bankResult, placeOf(moved))}
               ${isNews ? sql`, ${decision}` : sql``}
         WHERE ${bankResult.id} = ${stored.id} AND ${is(bankResult.status, stored.status)}`,
  );
}

/** Sets the bill of a reversal that arrived before its payment, and was therefore stored without a bill. */
export async function attachBill(
  db: Db,
  id: string,
  bill: Pick<BankResultSubject, 'orderBillId' | 'platformStationId' | 'billYearMonth'>,
  amount: string | null,
): Promise<void> {
  const { orderBillId, platformStationId, billYearMonth } = bill;
  await db.changeExactly(
    1,
    'naming the bill of a report',
    sql`UPDATE ${bankResult} SET ${assign(bankResult, { orderBillId, platformStationId, billYearMonth, amount })}
         WHERE ${bankResult.id} = ${id} AND ${bankResult.orderBillId} IS NULL`,
  );
}

/** Counts the open bank results of all months. `amount` adds payments and returns together, without netting them. */
export async function sumOpenResults(db: Db) {
  const { count, amount, since } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('count')}, COALESCE(SUM(${bankResult.amount}), 0.00) ${AS.text('amount')},
               MIN(${bankResult.createTime}) ${AS.textOrNull('since')}
          FROM ${bankResult.by('idx_unmatched_status')} WHERE ${is(bankResult.status, 'OPEN')}`,
  );
  return { count: Number(count), amount, since: instantOrNull(since) };
}

/**
 * The condition that a person has dismissed the result. The system dismisses a result only if a bank statement shows
 * that the money came back (REC-6).
 */
export function isDismissedByPerson(one: Columns<'status' | 'mismatch' | 'decidedBy'>): Statement {
  return sql`${is(one.status, 'DISMISSED')} AND NOT (${one.mismatch} <=> 'EXPLAINED' AND ${is(one.decidedBy, 'system')})`;
}

/** The condition that a result is a failure that is open only because it may not be final (RES-15). */
export function isOpenUncertainFailure(one: Columns<'status' | 'doubt' | 'mismatch'>): Statement {
  return sql`${is(one.status, 'OPEN')} AND ${is(one.doubt, 'UNCERTAIN_FAILURE')} AND ${one.mismatch} = ${one.doubt}`;
}

/** Oldest first. */
export function listUncertainFailures(db: Db, afterId: string, limit: number): Promise<StoredBankResult[]> {
  return read(
    db,
    bankResult.by('idx_unmatched_status'),
    sql`${isOpenUncertainFailure(bankResult)} AND ${bankResult.id} > ${afterId}`,
    sql`LIMIT ${limit}`,
  );
}

const IS_OPEN_AND_UNKNOWN = sql`${is(bankResult.status, 'OPEN')} AND ${bankResult.namedAs} IS NOT NULL`;

/** The open bank results of unknown payments, oldest first. */
export function listUnknownBankResults(
  db: Db,
  afterId: string,
  limit: number,
  stationSelection: string | null = null,
): Promise<StoredBankResult[]> {
  const fits =
    stationSelection === null
      ? sql`TRUE`
      : sql`${bankResult.id} IN (SELECT ${hold.reportId} FROM ${stationsOfSelection(stationSelection)}
          JOIN ${hold} ON ${hold.platformStationId} = ${wanted.platformStationId})`;
  return read(
    db,
    bankResult.by('idx_unmatched_status'),
    sql`${IS_OPEN_AND_UNKNOWN} AND ${bankResult.id} > ${afterId} AND ${fits}`,
    sql`LIMIT ${limit}`,
  );
}

export async function countUnknownBankResults(db: Db): Promise<number> {
  const { bankResults } = await db.one(
    sql`SELECT COUNT(*) ${AS.numeric('bankResults')} FROM ${bankResult.by('idx_unmatched_status')} WHERE ${IS_OPEN_AND_UNKNOWN}`,
  );
  return Number(bankResults);
}

export function listBankResultsNamedLike(db: Db, beginning: string): Promise<StoredBankResult[]> {
  return read(db, INDEXES.namedAs, sql`${bankResult.namedAs} LIKE ${beginningWith(beginning)}`);
}
