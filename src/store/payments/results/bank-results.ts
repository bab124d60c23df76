/**
 * Stores the bank's reports, and moves them between their places (RES-1). Every write needs the guard of the report's
 * platform station, or the row of its order if it has no station.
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

/** The partner, order, bill and month of a report. Each may be unknown; the partner is then 0. */
export interface BankResultSubject {
  readonly partnerOrgId: string;
  readonly paymentOrderId: string | null;
  readonly orderBillId: string | null;
  readonly platformStationId: string | null;
  readonly billYearMonth: string | null;
  /** Only for an earlier payment. */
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
    // An earlier release has told its sender that a person decides.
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

/** Of any order or none, and perhaps also of further months of the same stations. */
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

/** For a report that another one repeats. @returns its id */
export function insertBankResult(db: Db, one: NewBankResult, receivedFrom: string): Promise<string> {
  return db.insert(insertInto(UnmatchedResult, rowOf(one, receivedFrom)));
}

export interface Decider {
  readonly actor: string;
  /** Null if another report has decided, and no person. */
  readonly reason: string | null;
}

/** The report must still be in the place where it was read. */
export async function moveBankResult(
  db: Db,
  stored: StoredBankResult,
  change: Partial<NewBankResult>,
  { actor, reason }: Decider,
): Promise<void> {
  const moved = { ...stored, ...change };
  const decision = assign(bankResult, { decidedBy: actor, decidedTime: sql`NOW(3)`, decisionReason: reason });
  // A person's reason stays when the report that they have confirmed is booked later.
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

/** For a reversal that came before its payment. */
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

/** All open reports, of any month. `amount` adds up payments and returns alike. */
export async function sumOpenResults(db: Db) {
  const { count, amount, since } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('count')}, COALESCE(SUM(${bankResult.amount}), 0.00) ${AS.text('amount')},
               MIN(${bankResult.createTime}) ${AS.textOrNull('since')}
          FROM ${bankResult.by('idx_unmatched_status')} WHERE ${is(bankResult.status, 'OPEN')}`,
  );
  return { count: Number(count), amount, since: instantOrNull(since) };
}

/** A person has dismissed it. The system does so only if a statement shows that the money came back (REC-6). */
export function isDismissedByPerson(one: Columns<'status' | 'mismatch' | 'decidedBy'>): Statement {
  return sql`${is(one.status, 'DISMISSED')} AND NOT (${one.mismatch} <=> 'EXPLAINED' AND ${is(one.decidedBy, 'system')})`;
}

const IS_OPEN_AND_UNKNOWN = sql`${is(bankResult.status, 'OPEN')} AND ${bankResult.namedAs} IS NOT NULL`;

/** Waiting reports of unknown payments, oldest first. */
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
