/** Compares a result from a file with the state of its bill (PAY-10, PAY-16, DEC-13, DEC-26). Times are ISO 8601. */
import type { RowRefusal } from '../../imports/import.ts';
import { amount } from '../../money.ts';
import { shanghaiTime } from '../../month.ts';
import { namesOrder, type OrderNames } from './name-bill.ts';
import { meaningOfPayment, PAYMENT_REASONS } from './payment-result.ts';
import { isWrong, type ResultClaim, type ResultFile, type ResultRow } from './result-claim.ts';
import {
  findReturnedPayment,
  isBooked,
  isSameTime,
  type ReportedResult,
  type ResultHistory,
  standingPayments,
  waitingPayments,
} from './result-history.ts';
import * as why from './result-refusals.ts';

/** The bank's clock may be a little ahead of ours. */
const CLOCK_TOLERANCE_MS = 5 * 60_000;

/** A spreadsheet drops the seconds when it saves a CSV file. */
const SAME_PAYMENT_MS = 60_000;

/** A bill in the published version of the payment order. */
export interface BillState {
  readonly amount: string;
  /** The sum of its payments in this version, minus reversals. */
  readonly paid: string;
  readonly paidTime: string | null;
  /** A result for this bill was recorded before. The bill may stay locked until that result is processed. */
  readonly hasResult: boolean;
  /** Whether the version still has a lock on the bill. */
  readonly isHeld: boolean;
  readonly isExcluded: boolean;
  /** The last result that the partner's bill had in another order, or in an earlier version of this one. */
  readonly earlierResult: (OrderNames & { readonly time: string }) | null;
}

interface BillFacts extends Omit<BillState, 'paidTime' | 'hasResult'> {
  /** Of the bill's last lock, if that is released. */
  readonly releaseReason: string | null;
}

export function stateOfBill(facts: BillFacts, { payments, failures }: ResultHistory): BillState {
  const { amount, paid, isHeld, isExcluded, earlierResult, releaseReason } = facts;
  const isReleasedByResult = !isHeld && PAYMENT_REASONS.some((one) => one === releaseReason);
  const times = payments.map(({ time }) => time).sort((left, right) => Date.parse(left) - Date.parse(right));
  const hasResult = payments.length + failures.length > 0 || isReleasedByResult;
  return { amount, paid, paidTime: times.at(-1) ?? null, hasResult, isHeld, isExcluded, earlierResult };
}

export interface ResultJudgement {
  /** `isKnown`: the same result is recorded already. */
  readonly isKnown: boolean;
  readonly refusals: readonly RowRefusal[];
}

/** The part of the check that is repeated when the result is written. */
export function judgeResult(claim: Omit<ResultClaim, 'refusals'>, bill: BillState): ResultJudgement {
  if (bill.hasResult) return { isKnown: true, refusals: findDifferences(claim, bill) };
  const refusals: RowRefusal[] = [];
  if (bill.isExcluded) refusals.push(why.BILL_EXCLUDED);
  else if (!bill.isHeld) refusals.push(why.BILL_NOT_HELD);
  if (claim.outcome === 'PAID' && claim.amount !== null) {
    const meaning = meaningOfPayment(claim.amount, bill);
    if (claim.otherAmount !== null) refusals.push(why.twoAmounts(claim.amount, claim.otherAmount));
    else if (meaning.kind === 'refused')
      refusals.push(why.amountNotPayable(meaning.code, claim.amount, bill.amount));
  }
  return { isKnown: false, refusals };
}

/**
 * `judgeResult` knows only the bill's sum. A bill may also have had several results, of which the row repeats one, and
 * a return takes back a payment (RES-2, RES-6).
 */
export function judgeByHistory(
  judged: ResultJudgement,
  report: ReportedResult | null,
  history: ResultHistory,
  bill: Pick<BillState, 'amount'>,
): ResultJudgement {
  if (report === null) return judged;
  if (!judged.isKnown) {
    const isKept = judged.refusals.length === 0 && isMoreThanFailure(report, history, bill);
    return isKept ? { isKnown: false, refusals: [why.RETURN_NOT_RECORDED] } : judged;
  }
  if (findReturnedPayment(report, history) !== null) return { isKnown: false, refusals: [] };
  if (isBooked(report, history)) return { isKnown: true, refusals: [] };
  if (report.outcome === 'PAID' && judged.refusals.length === 0)
    return { isKnown: true, refusals: findOtherTime(report, history) };
  const hasRows = history.payments.length + history.failures.length > 0;
  const isNews =
    report.outcome === 'RETURNED' || (report.outcome === 'FAILED' && judged.refusals.length === 0);
  return isNews && hasRows ? { isKnown: true, refusals: [why.RETURN_NOT_RECORDED] } : judged;
}

/** A return without a booked payment counts as a failure, unless its payment waits or only a part came back. */
function isMoreThanFailure(
  report: ReportedResult,
  history: ResultHistory,
  bill: Pick<BillState, 'amount'>,
): boolean {
  if (report.outcome !== 'RETURNED') return false;
  return waitingPayments(history).length > 0 || !amount(report.amount ?? bill.amount).equals(bill.amount);
}

/** A list that reaches the bank twice is paid twice, often on the same day. */
function findOtherTime({ time }: ReportedResult, history: ResultHistory): RowRefusal[] {
  const recorded = standingPayments(history).map((one) => one.time);
  if (time === null || recorded.length === 0) return [];
  const isSame = (other: string) =>
    isSameTime(time, other) || Math.abs(Date.parse(time) - Date.parse(other)) < SAME_PAYMENT_MS;
  return recorded.some(isSame)
    ? []
    : [why.otherDayRecorded(shanghaiTime(time), shanghaiTime(recorded.at(-1)!))];
}

/**
 * If a row that differs were ignored as a repetition, a returned payment would stay recorded as paid, and a bill that
 * the bank has paid after all would be paid again.
 */
function findDifferences(claim: Omit<ResultClaim, 'refusals'>, bill: BillState): RowRefusal[] {
  const isPaid = !amount(bill.paid).isZero();
  if (claim.outcome === 'FAILED') return isPaid ? [why.failedButRecordedPaid(bill.paid)] : [];
  if (claim.outcome !== 'PAID') return [];
  if (!isPaid) return [why.PAID_BUT_RECORDED_FAILED];
  const differences: RowRefusal[] = [];
  // After a payment in part, the order's downloaded list has the bill's amount, and beside it the paid one.
  const hasBoth = claim.otherAmount !== null && amount(claim.amount).equals(bill.amount);
  const other = [hasBoth ? null : claim.amount, claim.otherAmount].find(
    (one) => one !== null && !amount(one).equals(bill.paid),
  );
  if (typeof other === 'string') differences.push(why.otherAmountRecorded(other, bill.paid));
  // Only days are compared, because many files have no time of day.
  if (claim.time !== null && bill.paidTime !== null && dayOf(claim.time) !== dayOf(bill.paidTime))
    differences.push(why.otherDayRecorded(dayOf(claim.time), dayOf(bill.paidTime)));
  return differences;
}

function dayOf(time: string): string {
  return shanghaiTime(time).slice(0, 10);
}

/** A payment never counts as one in full because its amount is missing or was not read. */
export function findMissingAmount(row: ResultRow, claim: ResultClaim, file: ResultFile): RowRefusal[] {
  if (claim.outcome !== 'PAID' || claim.amount !== null || isWrong(row, 'amount', 'paidAmount')) return [];
  return [file.hasAmountColumn ? why.AMOUNT_MISSING : why.AMOUNT_NOT_READ];
}

export function findFutureTime({ time }: ResultClaim, now: string): RowRefusal[] {
  return time !== null && Date.parse(time) > Date.parse(now) + CLOCK_TOLERANCE_MS
    ? [why.timeInFuture(time)]
    : [];
}

/**
 * Whether the row may be the result that its bill had before it came into this version. A date without a time of day
 * is midnight, so on the day of the publication it proves nothing.
 */
export function mayBeOld(
  row: ResultRow,
  { earlierResult }: BillState,
  order: OrderNames & { readonly publishedTime: string },
): boolean {
  if (earlierResult === null || row.cells.orderBillId !== null) return false;
  // All versions of an order have the same number.
  if (earlierResult.paymentOrderId !== order.paymentOrderId && namesOrder(row, order)) return false;
  const { paidTime } = row.cells;
  const isAfter = (time: string) => paidTime !== null && Date.parse(paidTime) > Date.parse(time);
  return !(isAfter(order.publishedTime) && isAfter(earlierResult.time));
}
