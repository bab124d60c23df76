/**
 * Records payment results from a file (PAY-10). Each row is checked against its bill as it is now, and gets a receipt.
 * Good rows are recorded in groups. If a group is refused, it is halved until the refused row is found. The same file
 * can be sent again, even at the same time. The event id contains the bill's id, so a bill takes only one result from
 * files.
 *
 * A row's decision is `paid` or `failed` (the bank's result, to be recorded), `known` (recorded before), or `refused`.
 */

import { isId } from '../domain/ids.ts';
import { isLiveLockStatus } from '../domain/lock-status.ts';
import { amount } from '../domain/money.ts';
import { judgePaymentRow, type ReceiptStatus, type RowDecision } from '../domain/payment-file.ts';
import { isCurrentVersion } from '../domain/payment-submit.ts';
import type { Text } from '../domain/text.ts';
import { RefusedError } from '../errors.ts';
import {
  type FoundOrderBill,
  listOrderBillsById,
  listOrderBillsByStation,
} from '../store/payments/named-order-bills.ts';
import { listEvents } from '../store/payments/payment-facts.ts';
import { findOrder, listVersions } from '../store/payments/payment-orders.ts';
import type { Sql } from '../store/sql.ts';
import type { Store } from '../store/transaction.ts';
import { noSuchOrder, refuse } from './refusals.ts';
import { type Requester, requireApproved } from './second-person.ts';
import { type PaymentResult, takePaymentResults } from './take-payment-results.ts';

const ROWS_AT_ONCE = 500;
const FAILURE_REASON_LENGTH_MAX = 255;

export interface ResultFileRow {
  readonly rowNo: number;
  /** The errors that were found in the row when the file was read. */
  readonly faults: readonly Text[];
  readonly orderBillId: string | null;
  readonly partnerStationNo: string | null;
  readonly billYearMonth: string | null;
  readonly amount: string | null;
  readonly paymentResult: string | null;
  readonly paidTime: string | null;
  readonly failureReason: string | null;
}

export interface ResultReceipt {
  readonly rowNo: number;
  readonly status: ReceiptStatus;
  readonly bill: FoundOrderBill | null;
  /** Only for a payment. */
  readonly amount: string | null;
  readonly why: Text | null;
}

interface JudgedRow {
  readonly row: ResultFileRow;
  readonly bill: FoundOrderBill | null;
  readonly decision: RowDecision;
}

export interface PublishedVersion {
  readonly id: string;
  readonly paymentOrderId: string;
  readonly partnerOrgId: string;
}

/**
 * Returns the version for which results can be recorded.
 * @throws RefusedError `ORDER_NOT_PUBLISHED`, `AUDIT_NOT_APPROVED`
 */
export async function getPublishedVersion(
  db: Sql,
  paymentOrderId: string,
  requester: Requester,
): Promise<PublishedVersion> {
  const order = await findOrder(db, paymentOrderId);
  if (order === null) throw noSuchOrder(paymentOrderId);
  const versions = await listVersions(db, paymentOrderId);
  const version = versions.find((one) => isCurrentVersion(order, one));
  if (version === undefined)
    throw refuse('ORDER_NOT_PUBLISHED', {
      en: `Payment order ${paymentOrderId} is not published, so nothing of it can have been paid.`,
      zh: `付款单 ${paymentOrderId} 尚未发布，不可能已有付款。`,
    });
  requireApproved(order, requester);
  return { id: version.id, paymentOrderId, partnerOrgId: order.partnerOrgId };
}

/** Shows what an import would do. Nothing is written. */
export async function checkPaymentRows(
  db: Sql,
  version: PublishedVersion,
  rows: readonly ResultFileRow[],
): Promise<ResultReceipt[]> {
  return (await judgeRows(db, version, rows)).map(receiptOf);
}

export async function importPaymentRows(
  store: Store,
  version: PublishedVersion,
  rows: readonly ResultFileRow[],
  requester: Requester,
): Promise<ResultReceipt[]> {
  const judged = await judgeRows(store, version, rows);
  // By row number. `record` adds the rows that passed the check, but were refused when they were recorded.
  const revisedDecisions = new Map<number, RowDecision>();
  const recordable = judged.filter(({ decision }) => decision.kind === 'paid' || decision.kind === 'failed');
  const record = async (chunk: readonly JudgedRow[]): Promise<void> => {
    const why = await refusalOf(() => recordRows(store, version, chunk, requester));
    if (why === null) return;
    if (chunk.length === 1) {
      const { row } = chunk[0]!;
      revisedDecisions.set(row.rowNo, await decisionOfRefused(store, version, row, why));
    } else {
      const middle = Math.floor(chunk.length / 2);
      await record(chunk.slice(0, middle));
      await record(chunk.slice(middle));
    }
  };
  for (let from = 0; from < recordable.length; from += ROWS_AT_ONCE)
    await record(recordable.slice(from, from + ROWS_AT_ONCE));
  return judged.map((one) =>
    receiptOf({ ...one, decision: revisedDecisions.get(one.row.rowNo) ?? one.decision }),
  );
}

/** The row is checked again, because another request may have recorded its result meanwhile. */
async function decisionOfRefused(
  db: Sql,
  version: PublishedVersion,
  row: ResultFileRow,
  why: Text,
): Promise<RowDecision> {
  const [rechecked] = await judgeRows(db, version, [row]);
  return rechecked!.decision.kind === 'known' ? rechecked!.decision : { kind: 'refused', why };
}

async function judgeRows(
  db: Sql,
  version: PublishedVersion,
  rows: readonly ResultFileRow[],
): Promise<JudgedRow[]> {
  const judged: JudgedRow[] = [];
  const earlierBillIds = new Set<string>();
  for (let from = 0; from < rows.length; from += ROWS_AT_ONCE) {
    const chunk = rows.slice(from, from + ROWS_AT_ONCE);
    const billOf = await findBills(db, version, chunk);
    const ids = chunk.flatMap((row) => billOf(row)?.orderBillId ?? []);
    const knownEvents = await listEvents(db, ids.map(eventIdOf));
    for (const row of chunk) {
      const bill = billOf(row);
      const isDuplicate = bill !== undefined && earlierBillIds.has(bill.orderBillId);
      if (bill !== undefined) earlierBillIds.add(bill.orderBillId);
      // A result from a file is found by its event id. A payment that came another way shows in the paid amount.
      const hasResult =
        bill !== undefined && (knownEvents.has(eventIdOf(bill.orderBillId)) || !amount(bill.paid).isZero());
      judged.push({ row, bill: bill ?? null, decision: judge(row, bill, { isDuplicate, hasResult }) });
    }
  }
  return judged;
}

/** Returns a function that finds the bill of a row: by its id, ignoring leading zeros, or else by station and month. */
async function findBills(
  db: Sql,
  version: PublishedVersion,
  rows: readonly ResultFileRow[],
): Promise<(row: ResultFileRow) => FoundOrderBill | undefined> {
  const ids = rows.flatMap(({ orderBillId }) =>
    orderBillId !== null && isId(orderBillId) ? [String(BigInt(orderBillId))] : [],
  );
  const stationNos = rows.flatMap((row) =>
    row.orderBillId === null && row.partnerStationNo !== null ? [row.partnerStationNo] : [],
  );
  const byId = new Map(
    (await listOrderBillsById(db, version.id, ids)).map((bill) => [bill.orderBillId, bill]),
  );
  const ofStations = stationNos.length === 0 ? [] : await listOrderBillsByStation(db, version, stationNos);
  const byStation = new Map(
    ofStations.map((bill) => [`${bill.partnerStationNo}/${bill.billYearMonth}`, bill]),
  );
  return ({ orderBillId, partnerStationNo, billYearMonth }) =>
    orderBillId === null
      ? byStation.get(`${partnerStationNo}/${billYearMonth}`)
      : byId.get(orderBillId.replace(/^0+/, ''));
}

function judge(
  row: ResultFileRow,
  bill: FoundOrderBill | undefined,
  { isDuplicate, hasResult }: { readonly isDuplicate: boolean; readonly hasResult: boolean },
): RowDecision {
  const [fault] = row.faults;
  if (fault !== undefined) return { kind: 'refused', why: fault };
  if (row.orderBillId === null && (row.partnerStationNo === null || row.billYearMonth === null))
    return { kind: 'refused', why: BILL_NOT_IDENTIFIED };
  if (isDuplicate) return { kind: 'refused', why: DUPLICATE_ROW };
  if (row.paymentResult === null && row.failureReason !== null)
    return { kind: 'refused', why: REASON_WITHOUT_RESULT };
  // Whether the order still holds the lock of this bill.
  const held = isLiveLockStatus(bill?.lockStatus);
  return judgePaymentRow(row, bill === undefined ? undefined : { ...bill, held, hasResult });
}

const BILL_NOT_IDENTIFIED = {
  en: 'The row does not say which bill it is about. Fill in the order bill, or the partner’s station number and the month.',
  zh: '该行没有说明是哪张账单。请填写付款单明细编号，或合作方站号和账期。',
};
/** An empty result means paid. If this row were accepted, a failed payment would count as paid. */
const REASON_WITHOUT_RESULT = {
  en: 'The row says why the payment failed, but its payment result is empty. Write “failed” there, or remove the reason.',
  zh: '该行填写了付款失败原因，但付款结果为空。请在付款结果中填写“失败”，或删除失败原因。',
};
const DUPLICATE_ROW = {
  en: 'This bill is in the file twice. Only its first row counts.',
  zh: '这张账单在文件中重复，只采用第一行。',
};

async function recordRows(
  store: Store,
  { id, paymentOrderId }: PublishedVersion,
  rows: readonly JudgedRow[],
  requester: Requester,
): Promise<void> {
  const results = rows.map(({ row, decision }) => resultOf(decision, row));
  await takePaymentResults(store, { paymentOrderId, paymentOrderVersionId: id, results }, requester);
}

function resultOf(decision: RowDecision, row: ResultFileRow): PaymentResult {
  if (decision.kind === 'refused' || decision.kind === 'known')
    throw new Error(`a row that is ${decision.kind} has no result`);
  const { orderBillId } = decision;
  const eventId = eventIdOf(orderBillId);
  const time = row.paidTime ?? new Date().toISOString();
  if (decision.kind === 'paid')
    return { eventId, outcome: 'PAID', orderBillId, amount: decision.amount, paidTime: time };
  const reason = row.failureReason?.slice(0, FAILURE_REASON_LENGTH_MAX);
  return { eventId, outcome: 'FAILED', orderBillId, reason, failedTime: time };
}

/** The id is the same in every file, so that a result that is sent twice is recorded once. */
function eventIdOf(orderBillId: string): string {
  return `file-${orderBillId}`;
}

/** Returns why the results were refused, or null if they were recorded. Other errors are thrown. */
async function refusalOf(work: () => Promise<void>): Promise<Text | null> {
  try {
    await work();
    return null;
  } catch (error) {
    if (error instanceof RefusedError) return error.detail;
    throw error;
  }
}

const STATUSES = { paid: 'PAID', failed: 'FAILED', known: 'ALREADY_RECORDED', refused: 'REFUSED' } as const;

function receiptOf({ row, bill, decision }: JudgedRow): ResultReceipt {
  return {
    rowNo: row.rowNo,
    status: STATUSES[decision.kind],
    bill,
    amount: decision.kind === 'paid' ? decision.amount : null,
    why: decision.kind === 'refused' ? decision.why : null,
  };
}
