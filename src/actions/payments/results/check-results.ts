/**
 * Says what would become of each row in a file of payment results, and writes nothing (PAY-10, PAY-14 to PAY-16).
 *
 * Before the rows are judged, the file is searched for what depends on other rows: results in a column that was not
 * read, and bills with several rows. Only the rows of such bills stay in memory.
 */

import { findAnswer, OTHER_HOUSEHOLD_IN_RESULTS } from '../../../domain/imports/doubt.ts';
import type { ImportStatements } from '../../../domain/imports/import.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { amount } from '../../../domain/money.ts';
import { type BankResult, fileRowOf } from '../../../domain/payments/results/bank-result.ts';
import { findHoldQuestion, holdMarkOf } from '../../../domain/payments/results/blamed-account.ts';
import { BEFORE_ORDER } from '../../../domain/payments/results/early-date.ts';
import { namesOrder, orderBillIdOf } from '../../../domain/payments/results/name-bill.ts';
import { placeBankResults } from '../../../domain/payments/results/place-bank-results.ts';
import type { ResultColumn, ResultFile } from '../../../domain/payments/results/result-claim.ts';
import {
  fileOfOtherOrder,
  joinRefusals,
  ROWS_CONTRADICT,
} from '../../../domain/payments/results/result-refusals.ts';
import { looksLikeResult } from '../../../domain/payments/results/result-words.ts';
import type { Table } from '../../../files/table.ts';
import { readClock } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findPaymentHold } from '../../../store/installation/payment-holds.ts';
import { instantOrNull, isoInstant } from '../../../store/instant.ts';
import { listBatches, listTransfers } from '../../../store/payments/lists/batches.ts';
import { listOrdersOfBills } from '../../../store/payments/results/named-order-bills.ts';
import { findOrderOfFile } from '../../../store/payments/results/result-files.ts';
import type { SecretKey } from '../../../store/secret-box.ts';
import type { CheckContext, CheckedRow, ImportContext } from '../../imports/import-kind.ts';
import { noSuchBatch, refuse } from '../refusals.ts';
import { doubtUncertainFailures } from './final-reasons.ts';
import { findBillsOfRows } from './find-named-bills.ts';
import { findFittingBatches } from './fitting-batches.ts';
import { findLateFailures } from './late-failures.ts';
import { listAnsweredBatches } from './list-answered-batches.ts';
import type { PublishedOrder } from './published-order.ts';
import { readPayments } from './read-payments.ts';
import { type Check, type Reading, readRows } from './read-result-rows.ts';
import { type RowSource, resolveRows } from './resolve-rows.ts';
import { describeHeadings } from './result-columns.ts';
import { foundOf, joinVerdicts, type Verdict, verdictOf } from './row-verdicts.ts';
import { placeUnknown } from './take-bank-results.ts';
import type { ResultRequest } from './write-results.ts';

export type CheckedResult = CheckedRow<ResultColumn, ResultRequest> & {
  /** The questions that the row raises. The caller asks them. */
  readonly questions: readonly Question[];
};

/** @throws RefusedError `FILE_OF_OTHER_ORDER`, `NO_SUCH_BATCH` */
export async function* checkResults(
  db: Db,
  order: PublishedOrder | null,
  {
    fileDigest,
    statements,
    show,
  }: Pick<ImportContext, 'fileDigest' | 'statements'> & Partial<Pick<CheckContext, 'show'>>,
  table: Table<ResultColumn>,
  keys: readonly SecretKey[],
): AsyncIterable<CheckedResult[]> {
  const owner = order && (await findOrderOfFile(db, fileDigest));
  const claimedBy = owner === null || owner.paymentOrderId === order?.paymentOrderId ? null : owner.orderNo;
  const source = {
    layout: table.layout,
    fileDigest,
    ...(await readBatch(db, keys, order, statements, table)),
  };
  const { repeated, needsOrder, needsBatch, ...survey } = await surveyRows(db, order, source, table);
  if (claimedBy !== null && needsOrder) {
    const { code, message } = fileOfOtherOrder(claimedBy);
    throw refuse(code, message);
  }
  if (order !== null && needsBatch) show?.(await findFittingBatches(db, order.paymentOrderId, table));
  const check: Check = {
    order,
    file: await describeFile(table, statements),
    ...source,
    ...survey,
    claimedBy,
    keys,
    arePaymentsOnHold: (await findPaymentHold(db)) !== null,
    isConfirmed: (statements.resultsConfirmedBecause ?? '').trim() !== '',
    takesOtherHouseholds: findAnswer(OTHER_HOUSEHOLD_IN_RESULTS, statements.answers) === 'take',
    doubtsEarlyDates: findAnswer(BEFORE_ORDER, statements.answers) !== 'take',
    now: isoInstant((await readClock(db)).now),
  };
  const ofRepeated = await judgeRepeated(db, check, table, repeated);
  const isBooked = new Map<string, boolean>();
  for await (const group of table.rows()) {
    const readings = await readRows(db, check, group);
    const single = await judgeReadings(
      db,
      order,
      readings.filter((one) => !ofRepeated.has(keyOf(one))),
    );
    const ofRows = Map.groupBy(readings, ({ fileRow }) => fileRow);
    yield group.map((row) => {
      const own = ofRows.get(fileRowOf(row))!;
      const verdict = joinVerdicts(own.map(keyOf).map((key) => single.get(key) ?? ofRepeated.get(key)!));
      for (const { orderBillId } of own)
        if (orderBillId !== null && !isBooked.get(orderBillId))
          isBooked.set(orderBillId, verdict.outcome === 'CREATED');
      const hold = findHoldOffer(own);
      return {
        row,
        questions: [
          own.some((one) => one.hasOtherHousehold) ? OTHER_HOUSEHOLD_IN_RESULTS : (hold?.question ?? []),
          own.some((one) => one.earlyDate) ? BEFORE_ORDER : [],
        ].flat(),
        verdict: hold === null ? verdict : markForHold(verdict, hold),
      };
    });
  }
  show?.({ answeredBatches: await listAnsweredBatches(db, isBooked) });
}

interface HoldOffer {
  readonly question: Question;
  readonly failureReason: string | null;
}

function findHoldOffer(readings: readonly Reading[]): HoldOffer | null {
  for (const { bill, bankResult } of readings) {
    const question = bill?.sealedNumber && bankResult ? findHoldQuestion(bankResult) : null;
    if (question !== null) return { question, failureReason: bankResult!.bankReason };
  }
  return null;
}

/**
 * Marks a failed or returned row as one to which the question "put these payees' accounts on hold?" applies, so that
 * the import's preview can list these rows (IMP-53).
 */
function markForHold(verdict: Verdict, { question, failureReason }: HoldOffer): Verdict {
  return { ...verdict, found: { ...verdict.found, failureReason, [holdMarkOf(question.code)]: 'true' } };
}

const keyOf = ({ fileRow, orderBillId }: Reading): string => `${orderBillId} ${fileRow}`;

/** Reads the batch that the file is about. If the order has only one batch, the uploader need not name it. */
async function readBatch(
  db: Db,
  keys: readonly SecretKey[],
  order: PublishedOrder | null,
  { batchNo }: ImportStatements,
  table: Table<ResultColumn>,
): Promise<Pick<RowSource, 'batch' | 'mayHaveTransfers'>> {
  const all = order === null ? [] : await listBatches(db, order.paymentOrderId);
  const named = all.find((one) => (batchNo === undefined ? all.length === 1 : one.batchNo === batchNo));
  if (named === undefined && batchNo !== undefined) throw noSuchBatch(batchNo);
  if (named === undefined) return { batch: null, mayHaveTransfers: order === null || all.length > 0 };
  const transfers = Map.groupBy(await listTransfers(db, keys, named), (one) => one.amount);
  const batch = {
    downloadTime: instantOrNull(named.downloadTime),
    transfers,
    lateResults: await findLateFailures(db, named, transfers, table),
  };
  return { batch, mayHaveTransfers: true };
}

/**
 * If the file has no result column, all rows are searched for results in unread columns. A sample would not do, because
 * it could miss a single failure among thousands of payments.
 */
async function describeFile(table: Table<ResultColumn>, statements: ImportStatements): Promise<ResultFile> {
  const file = {
    ...describeHeadings(table.layout),
    hasSeveralSheets: false,
    isAllPaidStated: statements.allPaid === true,
  };
  if (file.hasResultColumn || file.unreadResultHeading !== null) return file;
  const sheets = new Set<string | null>();
  for await (const group of table.rows())
    for (const { sheet, written } of group) {
      sheets.add(sheet);
      const column = table.layout.columns.find(
        ({ name }, at) => name === null && looksLikeResult(written[at] ?? ''),
      );
      if (column !== undefined) return { ...file, unreadResultHeading: column.heading };
    }
  return { ...file, hasSeveralSheets: sheets.size > 1 };
}

/**
 * A first pass through the file. `repeated` has the bills with several rows. `needsOrder` means that no row identifies
 * its order by a payment reference, an order bill id or the order's number. `needsBatch` means that some row names only
 * its payee.
 */
async function surveyRows(
  db: Db,
  order: PublishedOrder | null,
  source: RowSource,
  table: Table<ResultColumn>,
) {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  let needsOrder = true;
  let needsBatch = false;
  let hasReferences = false;
  for await (const group of table.rows()) {
    const rows = (await resolveRows(db, source, group)).map(({ row }) => row);
    hasReferences ||= rows.some((row) => row.referredBillId !== undefined && row.byAccount === undefined);
    needsBatch ||= rows.some((row) => row.byAccount !== undefined);
    const ids = rows.map((row) => row.referredBillId ?? orderBillIdOf(row));
    const others = await findBillsOfRows(
      db,
      order,
      rows.filter((_, at) => ids[at] === null),
    );
    needsOrder &&=
      order !== null &&
      rows.every((row, at) => ids[at] === null && row.byAccount === undefined && !namesOrder(row, order));
    for (const id of [...ids, ...others.map(({ bill }) => bill?.orderBillId ?? null)])
      if (id !== null) (seen.has(id) ? repeated : seen).add(id);
  }
  let namesAnyBill = false;
  for (const ids = [...seen]; order !== null && !namesAnyBill && ids.length > 0;)
    namesAnyBill = (await listOrdersOfBills(db, ids.splice(0, BILLS_AT_ONCE))).some(
      ({ paymentOrderId }) => paymentOrderId === order.paymentOrderId,
    );
  return { repeated, namesAnyBill, needsOrder, needsBatch, hasReferences };
}

const BILLS_AT_ONCE = 1000;

/**
 * Judges the bills that have several rows. All rows of one bill are judged together, wherever they are in the file
 * (RES-9).
 */
async function judgeRepeated(
  db: Db,
  check: Check,
  table: Table<ResultColumn>,
  repeated: ReadonlySet<string>,
) {
  const verdicts = new Map<string, Verdict>();
  if (repeated.size === 0) return verdicts;
  const readings: Reading[] = [];
  for await (const group of table.rows())
    readings.push(...(await readRows(db, check, group)).filter((one) => repeated.has(one.orderBillId ?? '')));
  for (const ofBills = [...Map.groupBy(readings, (one) => one.orderBillId).values()]; ofBills.length > 0;) {
    const some = ofBills.splice(0, BILLS_AT_ONCE).flatMap(withDoubtsOfSiblings);
    for (const [key, verdict] of await judgeReadings(db, check.order, some)) verdicts.set(key, verdict);
  }
  return verdicts;
}

/**
 * Keeps the file rows about one bill from being booked automatically if another of these rows makes them uncertain. If
 * one row is unreadable, it could mean anything, so none is trusted. If the bank marks one row as pending, that may be
 * a second attempt to pay, so only a row that pays the whole bill is trusted.
 */
export function withDoubtsOfSiblings(rows: readonly Reading[]): Reading[] {
  if (rows.length === 1) return [...rows];
  const hasFaulty = rows.some(
    ({ bankResult, isPending }) => !isPending && (bankResult === null || bankResult.outcome === 'UNCLEAR'),
  );
  const hasPending = rows.some(({ isPending }) => isPending);
  return rows.map((row) => {
    const { bankResult, bill } = row;
    const isFaulty = !row.isPending && (bankResult === null || bankResult.outcome === 'UNCLEAR');
    if (isFaulty && bill !== null) return { ...row, refusal: joinRefusals([row.refusal!, ROWS_CONTRADICT]) };
    if (bankResult === null || bankResult.doubt !== null) return row;
    const isWhole = bankResult.outcome === 'PAID' && amount(bankResult.amount).equals(bill!.amount);
    return hasFaulty || (hasPending && !isWhole)
      ? { ...row, bankResult: { ...bankResult, doubt: 'CONTRADICTED' }, refusal: ROWS_CONTRADICT }
      : row;
  });
}

/**
 * Decides what would become of each reading, which is a file row as read for one bill.
 * @returns the verdicts, by `keyOf`
 */
async function judgeReadings(db: Db, order: PublishedOrder | null, readings: readonly Reading[]) {
  const verdicts = new Map<string, Verdict>();
  const stated: (Reading & { readonly bankResult: BankResult })[] = [];
  for (const one of readings)
    if (one.bankResult === null)
      verdicts.set(keyOf(one), { outcome: 'REFUSED', refusal: one.refusal!, found: foundOf(one) });
    else stated.push({ ...one, bankResult: one.bankResult });
  const arrivals = await doubtUncertainFailures(db, stated);
  const payments = await readPayments(
    db,
    arrivals.flatMap(({ orderBillId }) => orderBillId ?? []),
  );
  const unknown = await placeUnknown(db, order?.paymentOrderId ?? null, arrivals);
  for (const [orderBillId, own] of Map.groupBy(arrivals, (one) => one.orderBillId)) {
    const payment = payments.get(orderBillId ?? '');
    const bankResults = own.map(({ bankResult }) => bankResult);
    const { places, ofArrivals } =
      payment === undefined
        ? { places: [], ofArrivals: own.map((one) => unknown.placeOf.get(one)!) }
        : placeBankResults(payment, bankResults);
    // Nothing needs writing if all of the bill's rows are already stored, unless a new confirmation by the uploader now
    // lets one be booked.
    const isKnown =
      ofArrivals.every(({ id }) => id !== null) && places.every(({ toBook }) => toBook === null);
    for (const [at, reading] of own.entries()) {
      const further = payment !== undefined && at === 0 ? bankResults.slice(1) : [];
      verdicts.set(
        keyOf(reading),
        verdictOf(reading, ofArrivals[at]!, payment, { further, isFirst: at === 0, isKnown }),
      );
    }
  }
  return verdicts;
}
