/**
 * Books, dismisses, takes back or reopens reports, as a person has decided (RES-4, RES-10). Each report is decided by
 * itself: one that is refused stays as it is, and the others go through. After an interruption, the same request is sent
 * again.
 *
 * Protected by: versions, orders and guards.
 */

import { randomUUID } from 'node:crypto';
import { standingPayments } from '../../../domain/payments/results/result-history.ts';
import type { ReportDecision, ReportStatus } from '../../../domain/payments/results/unmatched-result.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';
import { recordOperation } from '../../../store/audit/operation-audit.ts';
import { markDoubtful } from '../../../store/payments/orders/doubtful-bills.ts';
import { listMonthStates } from '../../../store/payments/results/earlier-payments.ts';
import { listEvents } from '../../../store/payments/results/payment-events.ts';
import { deleteFailure } from '../../../store/payments/results/payment-facts.ts';
import { listHolds } from '../../../store/payments/results/report-holds.ts';
import {
  insertReports,
  listReportsBy,
  moveReport,
  type StoredReport,
} from '../../../store/payments/results/reports.ts';
import type { Store, Transaction } from '../../../store/transaction.ts';
import { announceUnmatchedResults } from '../../events/announce.ts';
import { recheckStations } from '../../ledger/recheck-stations.ts';
import { type Requester, requireApproved } from '../orders/second-person.ts';
import { refuse } from '../refusals.ts';
import { BillBooks, type Booking, NOTHING_TO_TAKE_BACK } from './bill-books.ts';
import { writeBookings } from './book-results.ts';
import { bookEarlierReport, takeBackEarlierReport } from './earlier-payments.ts';
import { lockPayments, type OrderPayment } from './read-payments.ts';
import { subjectOf } from './take-reports.ts';

const REPORTS_PER_STEP = 100;

export interface Decision {
  readonly ids: readonly string[];
  readonly decision: ReportDecision;
  readonly reason: string;
  readonly requester: Requester;
}

export interface Undecided {
  readonly id: string;
  readonly code: string;
  readonly message: Text;
}

const RULES = {
  BOOK: { from: ['OPEN'], action: 'PAYMENT_RESULTS_BOOK', decide: book },
  DISMISS: { from: ['OPEN'], action: 'PAYMENT_RESULTS_DISMISS', decide: dismiss },
  TAKE_BACK: { from: ['BOOKED'], action: 'PAYMENT_RESULTS_TAKE_BACK', decide: takeBack },
  REOPEN: { from: ['REPEAT', 'DISMISSED'], action: 'PAYMENT_RESULTS_REOPEN', decide: reopen },
} as const;

/** @returns the reports that were not decided, and why */
export async function decideReports(store: Store, decision: Decision): Promise<Undecided[]> {
  const reports = await listReportsBy(store, 'id', decision.ids);
  const known = new Set(reports.map(({ id }) => id));
  const undecided = decision.ids
    .filter((id) => !known.has(id))
    .map((id) => undecidedOf(id, noSuchReport(id)));
  // A payment is booked before its return, and taken back after it.
  const { payments = [], others = [] } = Object.groupBy(reports, (one) =>
    one.outcome === 'PAID' ? 'payments' : 'others',
  );
  const inTurn = decision.decision === 'TAKE_BACK' ? [...others, ...payments] : [...payments, ...others];
  for (const step of splitIntoSteps(inTurn))
    undecided.push(...(await store.transaction('decide reports', (tx) => decideStep(tx, step, decision))));
  return undecided;
}

/** A step has one report of a month, so that each is decided on books that contain the one before it. */
function splitIntoSteps(reports: readonly StoredReport[]): StoredReport[][] {
  const steps: StoredReport[][] = [];
  const lastSteps = new Map<string, number>();
  for (const report of reports) {
    const key =
      report.platformStationId === null ? report.id : `${report.platformStationId}/${report.billYearMonth}`;
    let at = (lastSteps.get(key) ?? -1) + 1;
    while (steps[at]?.length === REPORTS_PER_STEP) at += 1;
    steps[at] = [...(steps[at] ?? []), report];
    lastSteps.set(key, at);
  }
  return steps;
}

interface Case extends Decision {
  readonly tx: Transaction;
  readonly report: StoredReport;
  /** Null for an earlier payment, and if the bill is unknown. */
  readonly payment: OrderPayment | null;
  readonly actor: string;
}

export async function decideStep(
  tx: Transaction,
  step: readonly StoredReport[],
  decision: Decision,
): Promise<Undecided[]> {
  const { from, action, decide } = RULES[decision.decision];
  const actor = decision.requester.name;
  const valuesOf = (name: 'id' | 'orderBillId' | 'paymentOrderId') => step.flatMap((one) => one[name] ?? []);
  const payments = await lockPayments(tx, valuesOf('orderBillId'), valuesOf('paymentOrderId'), [
    ...monthsOf(step),
    ...(await listHolds(tx, valuesOf('id'))),
  ]);
  const unreported = [...payments.values()].flatMap((payment) =>
    payment.reports.flatMap((one) =>
      one.id === null ? { ...one, ...subjectOf(payment.order, payment) } : [],
    ),
  );
  await insertReports(tx, unreported, actor);

  const undecided: Undecided[] = [];
  const decided: StoredReport[] = [];
  const bookings: Booking[] = [];
  for (const report of await listReportsBy(tx, 'id', valuesOf('id'))) {
    try {
      if (!(from as readonly ReportStatus[]).includes(report.status)) throw wrongPlace(decision.decision);
      const payment = payments.get(report.orderBillId ?? '') ?? null;
      bookings.push(...(await decide({ ...decision, tx, report, payment, actor })));
      decided.push(report);
    } catch (error) {
      if (!(error instanceof RefusedError)) throw error;
      undecided.push(undecidedOf(report.id, error));
    }
  }
  for (const [target, own] of Map.groupBy(
    decided,
    (one) => one.paymentOrderId ?? `partner ${one.partnerOrgId}`,
  )) {
    const results = own.map(({ id, outcome, amount, orderBillId }) => ({ id, outcome, amount, orderBillId }));
    await recordOperation(tx, {
      actor,
      action,
      target,
      before: null,
      after: { results },
      reason: decision.reason,
    });
  }
  await writeBookings(tx, bookings, decision.requester);
  await recheckStations(tx, monthsOf(decided));
  return undecided;
}

export function monthsOf(
  reports: readonly StoredReport[],
): Record<'platformStationId' | 'billYearMonth', string>[] {
  return reports.flatMap(({ platformStationId, billYearMonth }) =>
    platformStationId === null || billYearMonth === null ? [] : { platformStationId, billYearMonth },
  );
}

// Each of these refuses before its first write.

async function dismiss(one: Case): Promise<Booking[]> {
  await moveReport(one.tx, one.report, { status: 'DISMISSED', bookedEventId: null }, one);
  if (one.report.outcome === 'PAID') await markDoubtful(one.tx, monthsOf([one.report]));
  return [];
}

async function reopen(one: Case, report = one.report): Promise<Booking[]> {
  const mismatch = report.namedAs === null ? 'REOPENED' : 'UNKNOWN_BILL';
  await moveReport(one.tx, report, { status: 'OPEN', mismatch, doubt: 'REOPENED', repeatOfId: null }, one);
  if (one.payment !== null) await announceUnmatchedResults(one.tx, one.payment.order, 1);
  return [];
}

async function book(one: Case): Promise<Booking[]> {
  const { tx, report, payment } = one;
  if (report.source === 'EARLIER') return bookEarlierReport(tx, report, one).then(() => []);
  if (report.outcome === 'UNCLEAR') throw UNREADABLE;
  if (payment === null) throw report.namedAs === null ? NOTHING_TO_TAKE_BACK : UNKNOWN_BILL;
  const books = new BillBooks(payment, one.actor);
  if (books.releases) requireApproved(payment.order, one.requester);
  if (report.outcome === 'PAID') await requireNoOtherOrder(tx, payment);
  const takesMoneyBack =
    report.outcome === 'RETURNED' || (report.outcome === 'FAILED' && report.amount !== null);
  const isPaymentWaiting = payment.reports.some(
    ({ outcome, status }) => outcome === 'PAID' && status === 'OPEN',
  );
  if (takesMoneyBack && isPaymentWaiting && standingPayments(payment.history).length === 0)
    throw NOTHING_TO_TAKE_BACK;
  // With the sender's id, a repeat gets the answer of a booked result, and a reversal finds its payment.
  const wished = [report.eventId ?? [], `unmatched-${report.id}`].flat();
  const taken = await listEvents(tx, wished);
  const eventId = wished.find((id) => !taken.has(id)) ?? `report-${randomUUID()}`;
  const bookings = books.book(
    {
      ...report,
      time: report.time ?? report.createTime,
      bankReason: report.bankReason ?? (report.outcome === 'REVERSED' ? one.reason : null),
    },
    eventId,
  );
  const amount = bookings.find((booking) => booking.eventId === eventId)!.moved ?? report.amount;
  await moveReport(tx, report, { status: 'BOOKED', bookedEventId: eventId, amount }, one);
  return bookings;
}

async function takeBack(one: Case): Promise<Booking[]> {
  const { tx, report, payment } = one;
  if (payment === null) return takeBackEarlierReport(tx, report, one).then(() => []);
  const books = new BillBooks(payment, one.actor);
  const { payments, failures } = payment.history;
  const reversed = payments.find(({ takenBack }) => takenBack?.eventId === report.bookedEventId);
  const bookings: Booking[] = [];
  if (report.outcome === 'PAID') {
    try {
      bookings.push(...books.undoPayment(report, one.reason));
    } catch (error) {
      throw error === NOTHING_TO_TAKE_BACK ? CAME_BACK : error;
    }
  } else if (reversed !== undefined) {
    await requireNoOtherOrder(tx, payment);
    bookings.push(books.redoPayment(report.amount ?? reversed.amount, reversed.time));
  }
  if (failures.some(({ eventId }) => eventId === report.bookedEventId))
    await deleteFailure(tx, report.bookedEventId!);
  // Without its failure the bill has no result, and the bank may still pay it. So the report holds the month.
  if (bookings.length === 0)
    await moveReport(tx, report, { status: 'OPEN', mismatch: 'TAKEN_BACK', doubt: 'TAKEN_BACK' }, one);
  else await moveReport(tx, report, { status: 'DISMISSED' }, one);
  // Another kind of source has confirmed the report, and must not vanish with it.
  const [witness, ...others] = payment.reports.filter(
    ({ repeatOfId, source }) => repeatOfId === report.id && source !== report.source,
  ) as StoredReport[];
  if (witness !== undefined) await reopen(one, witness);
  for (const other of others) await moveReport(tx, other, { repeatOfId: witness!.id }, one);
  return bookings;
}

/** Another order has fixed its amount without this payment, and would pay the month again. */
async function requireNoOtherOrder(tx: Transaction, { bill, order, isLocked, closedBecause }: OrderPayment) {
  if (isLocked && closedBecause !== 'OTHER_VERSION') return;
  const [state] = await listMonthStates(tx, [{ ...bill, partnerOrgId: order.partnerOrgId }]);
  const orderNo = state!.lockedBy;
  if (orderNo === null) return;
  throw refuse('MONTH_IN_PAYMENT', {
    en: `Payment order ${orderNo} holds this month and would pay it again. Take the bill out of that order, or record its result there. Then book this payment.`,
    zh: `该账期已在付款单 ${orderNo} 中，可能再次付款。请先将账单移出该付款单，或录入它的付款结果，再将这笔付款入账。`,
  });
}

function undecidedOf(id: string, { code, detail }: RefusedError): Undecided {
  return { id, code, message: detail };
}

export const noSuchReport = (id: string) =>
  refuse('NO_SUCH_RESULT', { en: `There is no report ${id}.`, zh: `付款结果 ${id} 不存在。` });

function wrongPlace(decision: ReportDecision): RefusedError {
  if (decision === 'TAKE_BACK')
    return refuse('NOT_BOOKED', { en: 'This report is not booked.', zh: '该结果未入账。' });
  return decision === 'REOPEN'
    ? refuse('NOT_CLOSED', {
        en: 'Only a repeat or a dismissed report can be reopened.',
        zh: '只有重复或已忽略的结果可以重新打开。',
      })
    : refuse('ALREADY_DECIDED', {
        en: 'This result was booked or dismissed already.',
        zh: '该结果已入账或已忽略。',
      });
}

const CAME_BACK = refuse('ALREADY_REVERSED', {
  en: 'This payment was returned or reversed. Take that back first.',
  zh: '这笔付款已退票或已冲销。请先在“银行结果”中找到那条结果，点“冲销入账”。',
});

const UNREADABLE = refuse('RESULT_UNCLEAR', {
  en: 'The row could not be read. Record what the bank has done, and then dismiss this report.',
  zh: '该行无法识别。请先录入银行的实际结果，再忽略这条记录。',
});

const UNKNOWN_BILL = refuse('UNKNOWN_BILL', {
  en: 'The bill of this payment is unknown. Name its station and months, or dismiss it.',
  zh: '找不到这笔付款对应的账单。请为它指定电站和账期，或忽略该结果。',
});
