/**
 * Stores the bank's reports, and moves them between their places (RES-1). Every write needs the guard of the report's
 * platform station, or the row of its order if it has no station.
 */
import type { PlacedReport } from '../../../domain/payments/results/report.ts';
import type { Db } from '../../db.ts';
import { ReportHold, UnmatchedResult } from '../../entities/unmatched-result.ts';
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

const hold = alias(ReportHold, 'h');
const report = alias(UnmatchedResult, 'u');

/** The partner, order, bill and month of a report. Each may be unknown; the partner is then 0. */
export interface ReportSubject {
  readonly partnerOrgId: string;
  readonly paymentOrderId: string | null;
  readonly orderBillId: string | null;
  readonly platformStationId: string | null;
  readonly billYearMonth: string | null;
  /** Only for an earlier payment. */
  readonly importId?: string | null;
}

export interface StoredReport extends PlacedReport, ReportSubject {
  readonly id: string;
  readonly createTime: string;
}

async function read(
  db: Db,
  indexedTable: Statement,
  condition: Statement,
  limit: Statement = sql``,
): Promise<StoredReport[]> {
  const rows = await db.many(
    sql`SELECT ${pick(report, 'id', 'partnerOrgId', 'paymentOrderId', 'orderBillId', 'platformStationId', 'billYearMonth')},
               ${pick(report, 'outcome', 'amount', 'resultTime', 'bankReason', 'partnerReason', 'holder', 'namedAs')},
               ${pick(report, 'source', 'eventId', 'contentDigest', 'reversedEventId', 'serialNo', 'fileDigest', 'fileRow')},
               ${pick(report, 'wholeAmount', 'accountLastFour', 'rowDigest', 'isByAccount', 'isConfirmed')},
               ${pick(report, 'status', 'mismatch', 'doubt', 'repeatOfId', 'bookedEventId', 'importId', 'createTime')}
          FROM ${indexedTable} WHERE ${condition} ORDER BY ${report.id} ${limit}`,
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
  id: report.by('PRIMARY'),
  orderBillId: report.by('idx_unmatched_order_bill'),
  eventId: report.by('idx_unmatched_event'),
  reversedEventId: report.by('idx_unmatched_reversed'),
  rowDigest: report.by('idx_unmatched_row'),
  namedAs: report.by('idx_unmatched_named'),
} as const;

export async function listReportsBy(
  db: Db,
  column: keyof typeof INDEXES,
  values: readonly string[],
): Promise<StoredReport[]> {
  return values.length === 0 ? [] : read(db, INDEXES[column], sql`${report[column]} IN (${values})`);
}

type Month = Readonly<Record<'platformStationId' | 'billYearMonth', string>>;

/** Of any order or none, and perhaps also of further months of the same stations. */
export async function listReportsOfMonths(
  db: Db,
  months: readonly Month[],
  condition: Statement = sql`TRUE`,
): Promise<StoredReport[]> {
  if (months.length === 0) return [];
  return read(
    db,
    report.by('idx_unmatched_month'),
    sql`${report.platformStationId} IN (${[...new Set(months.map((one) => one.platformStationId))]})
        AND ${report.billYearMonth} IN (${[...new Set(months.map((one) => one.billYearMonth))]}) AND ${condition}`,
  );
}

export function listEarlierReports(db: Db, months: readonly Month[]): Promise<StoredReport[]> {
  return listReportsOfMonths(db, months, is(report.source, 'EARLIER'));
}

export type NewReport = Omit<PlacedReport, 'id'> & ReportSubject;

function rowOf(one: NewReport, receivedFrom: string) {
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

function placeOf(one: NewReport) {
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

export async function insertReports(
  db: Db,
  reports: readonly NewReport[],
  receivedFrom: string,
): Promise<void> {
  if (reports.length === 0) return;
  const rows = reports.map((one) => rowOf(one, receivedFrom));
  await db.changeExactly(rows.length, 'storing reports', insertInto(UnmatchedResult, rows));
}

/** For a report that another one repeats. @returns its id */
export function insertReport(db: Db, one: NewReport, receivedFrom: string): Promise<string> {
  return db.insert(insertInto(UnmatchedResult, rowOf(one, receivedFrom)));
}

export interface Decider {
  readonly actor: string;
  /** Null if another report has decided, and no person. */
  readonly reason: string | null;
}

/** The report must still be in the place where it was read. */
export async function moveReport(
  db: Db,
  stored: StoredReport,
  change: Partial<NewReport>,
  { actor, reason }: Decider,
): Promise<void> {
  const moved = { ...stored, ...change };
  const decision = assign(report, { decidedBy: actor, decidedTime: sql`NOW(3)`, decisionReason: reason });
  // A person's reason stays when the report that they have confirmed is booked later.
  const isNews =
    reason !== null || (moved.status !== stored.status && !(moved.isConfirmed && moved.status === 'BOOKED'));
  await db.changeExactly(
    1,
    'moving a report',
    sql`UPDATE ${report} SET ${assign(report, placeOf(moved))}
               ${isNews ? sql`, ${decision}` : sql``}
         WHERE ${report.id} = ${stored.id} AND ${is(report.status, stored.status)}`,
  );
}

/** For a reversal that came before its payment. */
export async function attachBill(
  db: Db,
  id: string,
  bill: Pick<ReportSubject, 'orderBillId' | 'platformStationId' | 'billYearMonth'>,
  amount: string | null,
): Promise<void> {
  const { orderBillId, platformStationId, billYearMonth } = bill;
  await db.changeExactly(
    1,
    'naming the bill of a report',
    sql`UPDATE ${report} SET ${assign(report, { orderBillId, platformStationId, billYearMonth, amount })}
         WHERE ${report.id} = ${id} AND ${report.orderBillId} IS NULL`,
  );
}

/** All open reports, of any month. `amount` adds up payments and returns alike. */
export async function sumOpenResults(db: Db) {
  const { count, amount, since } = await db.one(
    sql`SELECT COUNT(*) ${AS.text('count')}, COALESCE(SUM(${report.amount}), 0.00) ${AS.text('amount')},
               MIN(${report.createTime}) ${AS.textOrNull('since')}
          FROM ${report.by('idx_unmatched_status')} WHERE ${is(report.status, 'OPEN')}`,
  );
  return { count: Number(count), amount, since: instantOrNull(since) };
}

/** A person has dismissed it. The system does so only if a statement shows that the money came back (REC-6). */
export function isDismissedByPerson(one: Columns<'status' | 'mismatch' | 'decidedBy'>): Statement {
  return sql`${is(one.status, 'DISMISSED')} AND NOT (${one.mismatch} <=> 'EXPLAINED' AND ${is(one.decidedBy, 'system')})`;
}

const IS_OPEN_AND_UNKNOWN = sql`${is(report.status, 'OPEN')} AND ${report.namedAs} IS NOT NULL`;

/** Waiting reports of unknown payments, oldest first. */
export function listUnknownReports(
  db: Db,
  afterId: string,
  limit: number,
  stationSelection: string | null = null,
): Promise<StoredReport[]> {
  const fits =
    stationSelection === null
      ? sql`TRUE`
      : sql`${report.id} IN (SELECT ${hold.reportId} FROM ${stationsOfSelection(stationSelection)}
          JOIN ${hold} ON ${hold.platformStationId} = ${wanted.platformStationId})`;
  return read(
    db,
    report.by('idx_unmatched_status'),
    sql`${IS_OPEN_AND_UNKNOWN} AND ${report.id} > ${afterId} AND ${fits}`,
    sql`LIMIT ${limit}`,
  );
}

export async function countUnknownReports(db: Db): Promise<number> {
  const { reports } = await db.one(
    sql`SELECT COUNT(*) ${AS.numeric('reports')} FROM ${report.by('idx_unmatched_status')} WHERE ${IS_OPEN_AND_UNKNOWN}`,
  );
  return Number(reports);
}

export function listReportsNamedLike(db: Db, beginning: string): Promise<StoredReport[]> {
  return read(db, INDEXES.namedAs, sql`${report.namedAs} LIKE ${beginningWith(beginning)}`);
}
