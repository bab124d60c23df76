/**
 * Answers "where is the rent of this month?" for one station and month: one code, who must act next, and the values for
 * the sentence that people read. Payments come first: a paid bill counts as paid, whatever was pushed afterwards.
 */

import type { DifferenceStatus } from '../ledger/difference.ts';
import { outstandingOf, type ValuedBill } from '../ledger/worth.ts';
import { type Amount, amount, moneyText, sumOf } from '../money.ts';
import type { BillState } from '../obstacles/bill-state.ts';
import { isLookedUp, OBSTACLES, type ObstacleCode, stateOf } from '../obstacles/obstacles.ts';
import { PLACE_MEANINGS, type PlaceName, WAITS_FOR_STAGE } from '../pushes/place.ts';
import type { ReceiptKind } from '../pushes/receipt.ts';
import { remedyOf } from '../pushes/row-remedy.ts';
import type { StageName } from '../tasks/stage.ts';
import type { Actor, OutcomeCode } from './month-outcome-codes.ts';

/** A pushed row of the month. */
export interface MonthPush {
  readonly pushId: string;
  /** ISO 8601. */
  readonly acceptedAt: string;
  readonly receipt: ReceiptKind;
  readonly rent: string;
  readonly place: PlaceName;
  readonly reason: string | null;
  /** For a refused row: the JSON pointer to the error in the request. */
  readonly pointer: string | null;
  readonly message: string | null;
}

/** The partner's current bill, with the amount that can be paid. */
export interface MonthBill extends Omit<ValuedBill, 'paid'> {
  readonly paymentStatus: string;
  readonly paidAmount: string;
  readonly currentPayable: string;
  readonly unqualifiedReason: string | null;
  readonly obstacles: readonly ObstacleCode[];
}

/** All stored data about one station and month. A part that does not exist is null. */
export interface MonthFacts {
  readonly month: string;
  readonly currentMonth: string;
  /** Whether the station's mapping is active in the month. */
  readonly expected: boolean;
  /** Set if the rent plan has ended before the month, and we have no bill for the month: the plan's last month. */
  readonly leaseEndMonth?: string | undefined;
  /** Whether the station is mapped to a platform station. */
  readonly mapped: boolean;
  readonly partnerName: string;
  readonly partnerPaused: boolean;
  /** A pushed row of the month waits for a stopped task. */
  readonly isStopped?: boolean;
  readonly pausedStages: readonly StageName[];
  /** The last month that the partner has sent for this station. */
  readonly lastMonth: string | null;
  /** Newest push first. If a push has several rows for the month, the accepted one comes first. */
  readonly pushes: readonly MonthPush[];
  readonly bill: MonthBill | null;
  /** Only if the bill is held, not due or approved. */
  readonly proposalCheck?: {
    readonly result: string;
    readonly excess: string;
    readonly dueMonth: string | null;
    readonly crossesPeriods?: boolean;
  } | null;
  readonly difference: {
    readonly status: DifferenceStatus;
    readonly diffRent: string;
    readonly preRentCheckResult: string | null;
    readonly preRentCheckReason: string | null;
  } | null;
  /** The bill lock of the payment order that contains the bill. */
  readonly lock: {
    readonly orderBillId: string | null;
    readonly paymentOrderId: string;
    readonly orderNo: string | null;
    readonly orderCreatorUserId: string | null;
    readonly since: string;
  } | null;
  /** Newest first, so an earlier payment is last; it may have no time. A negative amount is a reversal. */
  readonly payments: readonly {
    readonly amount: string;
    readonly paidTime: string | null;
    readonly eventId?: string;
    readonly reversedEventId?: string | null;
  }[];
  /** The refunds and offsets of the month's overpayment, and the offsets against the month. */
  readonly settlements?: readonly { readonly amount: string; readonly offsetMonth: string | null }[];
  /** The last payment result, if it says that the payment failed. */
  readonly failedPayment: {
    readonly orderBillId: string;
    readonly paymentOrderId: string;
    readonly orderNo: string | null;
    /** The reason from the bank. */
    readonly reason: string | null;
    readonly failedTime: string;
    readonly isReturn?: boolean;
  } | null;
  /** The oldest open unmatched result of the platform station's month, if there is one. */
  readonly openResult?:
    | { readonly paymentOrderId: string | null; readonly orderNo: string | null }
    | undefined;
  /** A report that names no month holds the station's unpaid ones (RES-8). */
  readonly fitsUnknownPayment?: boolean;
}

/** The values for the outcome's sentence. Each code has only those that its sentence needs. */
export interface OutcomeParameters {
  readonly partnerName?: string;
  readonly amount?: string;
  readonly remaining?: string;
  readonly at?: string;
  readonly orderNo?: string;
  readonly orderCreatorUserId?: string;
  readonly paymentOrderId?: string;
  readonly pushId?: string;
  readonly reason?: string;
  readonly pointer?: string;
  readonly message?: string;
  readonly differenceStatus?: DifferenceStatus;
  readonly difference?: string;
  readonly stage?: StageName;
  readonly month?: string;
}

export interface MonthOutcome {
  readonly code: OutcomeCode;
  readonly actor: Actor;
  readonly parameters: OutcomeParameters;
}

/** The first outcome that applies decides. Each function returns null if its outcome does not apply. */
export function outcomeOf(facts: MonthFacts): MonthOutcome {
  return (
    outcomeIfUnmatched(facts) ??
    outcomeIfPaid(facts) ??
    outcomeIfLocked(facts) ??
    (isVerified(facts.bill) ? null : outcomeOfLatestPush(facts)) ??
    (facts.bill === null ? outcomeWithoutBill(facts) : outcomeOfBill(facts, facts.bill))
  );
}

/** A month without a bill has no state if none is expected. An earlier payment may have paid it all the same. */
export function stateOfMonth(facts: MonthFacts): { state: BillState | null; obstacles: ObstacleCode[] } {
  const { bill, pushes } = facts;
  if (bill !== null) return { state: stateOf(bill.obstacles[0]), obstacles: [...bill.obstacles] };
  if (outcomeIfPaid(facts) !== null) return { state: 'DONE', obstacles: ['PAID'] };
  const isAwaited = facts.expected && facts.leaseEndMonth === undefined;
  return { state: isAwaited || pushes.length > 0 ? 'NO_BILL' : null, obstacles: [] };
}

function outstandingOfMonthBill(bill: MonthBill): Amount {
  return outstandingOf({ ...bill, paid: bill.paidAmount });
}

/** The books may be wrong about this month, so this comes even before a payment. */
function outcomeIfUnmatched({ openResult, fitsUnknownPayment, bill }: MonthFacts): MonthOutcome | null {
  const awaitsBankResult = fitsUnknownPayment && bill !== null && outstandingOfMonthBill(bill).greaterThan(0);
  if (openResult === undefined && !awaitsBankResult) return null;
  const { paymentOrderId, orderNo } = openResult ?? {};
  return outcome('RESULT_UNMATCHED', 'CLERK', paymentOrderId && orderNo ? { paymentOrderId, orderNo } : {});
}

/** Applies only if something was paid and nothing is left to pay. */
function outcomeIfPaid(facts: MonthFacts): MonthOutcome | null {
  const { bill, payments } = facts;
  const paidAmount = bill === null ? sumOf(payments.map((one) => one.amount)) : amount(bill.paidAmount);
  if (!paidAmount.greaterThan(0)) return null;
  if (bill !== null && !outstandingOfMonthBill(bill).isZero()) return null;
  return outcome('PAID', 'NOBODY', transferOf(facts));
}

/** The paid amount includes refunds and offsets (OVP-4). A sentence names only what the bank has sent (ROF-4). */
export function transferredOf({ month, bill, payments, settlements = [] }: MonthFacts): string {
  if (bill === null) return moneyText(sumOf(payments.map((one) => one.amount)));
  const sent = settlements.reduce(
    (sum, one) => (one.offsetMonth === month ? sum.minus(one.amount) : sum.plus(one.amount)),
    amount(bill.paidAmount),
  );
  return moneyText(sent);
}

function transferOf(facts: MonthFacts): GivenParameters {
  return { amount: transferredOf(facts), at: lastPaidTime(facts.payments) };
}

function lastPaidTime(payments: MonthFacts['payments']): string | undefined {
  const takenBack = new Set(payments.flatMap(({ reversedEventId }) => reversedEventId ?? []));
  const last = payments.find((one) => !one.amount.startsWith('-') && !takenBack.has(one.eventId ?? ''));
  return last?.paidTime ?? undefined;
}

function outcomeIfLocked({ lock, pushes, bill, failedPayment }: MonthFacts): MonthOutcome | null {
  // After a failed payment, the bill's lock is released within seconds, so it is ignored already.
  if (lock === null || (failedPayment !== null && lock.orderBillId === failedPayment.orderBillId))
    return null;
  const holder = {
    paymentOrderId: lock.paymentOrderId,
    orderNo: lock.orderNo ?? undefined,
    orderCreatorUserId: lock.orderCreatorUserId ?? undefined,
    at: lock.since,
  };
  const [latest] = pushes;
  if (latest?.reason === 'PAYMENT_LOCKED')
    return outcome('PUSH_BLOCKED_BY_PAYMENT', 'NOBODY', { ...holder, pushId: latest.pushId });
  // The month may be in an order with another partner's bill.
  if (bill?.obstacles.length && bill.obstacles[0] !== 'LOCKED_BY_ORDER') return null;
  const unpaid = bill === null ? undefined : moneyText(outstandingOfMonthBill(bill));
  return outcome('IN_PAYMENT', 'NOBODY', { ...holder, amount: unpaid });
}

/** A verified bill can be paid, even if a later correction of it was refused. */
function isVerified(bill: MonthBill | null): boolean {
  return bill !== null && !['NOT_VERIFIED', 'UNQUALIFIED', 'NOT_APPLICABLE'].includes(bill.paymentStatus);
}

/** @returns null if the latest push was processed successfully, or if there is none */
function outcomeOfLatestPush(facts: MonthFacts): MonthOutcome | null {
  const [latest] = facts.pushes;
  if (latest === undefined) return null;
  const { place, pushId, acceptedAt: at } = latest;
  const reason = latest.reason ?? undefined;
  // The place says how far the pushed bill has come. An exception is a refused, failed, skipped or cancelled bill.
  const { kind } = PLACE_MEANINGS[place];
  if (kind === 'under way') return outcomeInProgress(facts, latest);
  if (kind !== 'exception') return null;
  const { partnerName } = facts;
  if (reason === 'NO_PLATFORM_STATION') return outcome('MAPPING_INCOMPLETE', 'OPERATOR', { partnerName });
  const { actor } = remedyOf(place, latest.reason);
  if (latest.receipt === 'ACCEPTED') return outcome('PROCESSING_FAILED', actor, { at, pushId, reason });
  const details = { pointer: latest.pointer ?? undefined, message: latest.message ?? undefined };
  return outcome('REFUSED', actor, { partnerName, at, pushId, reason, ...details });
}

function outcomeInProgress(
  { partnerPaused, pausedStages, isStopped }: MonthFacts,
  latest: MonthPush,
): MonthOutcome {
  const { pushId, acceptedAt: at, place } = latest;
  const stage = WAITS_FOR_STAGE[place];
  if (partnerPaused || isStopped) return outcome('PROCESSING_PAUSED', 'OPERATOR', { at, pushId });
  if (stage !== undefined && pausedStages.includes(stage))
    return outcome('PROCESSING_PAUSED', 'OPERATOR', { at, pushId, stage });
  return outcome('PROCESSING', 'NOBODY', { at, pushId });
}

function outcomeWithoutBill(facts: MonthFacts): MonthOutcome {
  if (!facts.expected) return outcome('NOT_EXPECTED', 'NOBODY');
  if (facts.leaseEndMonth !== undefined)
    return outcome('NOT_EXPECTED', 'NOBODY', { month: facts.leaseEndMonth });
  if (facts.month >= facts.currentMonth) return outcome('NOT_DUE_YET', 'NOBODY');
  const { partnerName, lastMonth } = facts;
  return outcome('NOT_SENT', 'PARTNER', { partnerName, month: lastMonth ?? undefined });
}

function outcomeOfBill(facts: MonthFacts, bill: MonthBill): MonthOutcome {
  const { partnerName, difference, proposalCheck } = facts;
  if (!facts.mapped) return outcome('MAPPING_INCOMPLETE', 'OPERATOR', { partnerName });
  switch (bill.paymentStatus) {
    case 'NOT_APPLICABLE':
      return outcome('NOT_PAID_BY_US', 'NOBODY', { partnerName });
    case 'UNQUALIFIED':
      return outcome('UNQUALIFIED', 'PARTNER', { partnerName, reason: bill.unqualifiedReason ?? undefined });
    case 'NOT_VERIFIED':
      return outcome('WAITS_FOR_VERIFICATION', 'CLERK', {
        amount: bill.rent,
        differenceStatus: difference?.status,
        difference: difference?.diffRent,
      });
    case 'PRE_RENT_NOT_CHECKED':
      return outcome('PRE_RENT_NOT_CHECKED', 'NOBODY', { amount: moneyText(outstandingOfMonthBill(bill)) });
    case 'NO_PROPOSAL':
      return outcome('NO_PROPOSAL', 'PARTNER', { partnerName });
    case 'NOT_DUE':
    case 'PRE_RENT_FAILED':
      if (proposalCheck?.crossesPeriods)
        return outcome('PROPOSAL_CROSSES_PERIODS', 'PARTNER', {
          partnerName,
          amount: moneyText(outstandingOfMonthBill(bill)),
        });
      // A bill that is held without an excess only waits for the next cut-off.
      if (
        bill.paymentStatus === 'NOT_DUE' ||
        (proposalCheck?.result === 'HELD' && proposalCheck.excess === '0.00')
      )
        return outcome('BILL_NOT_DUE', 'NOBODY', {
          amount: moneyText(outstandingOfMonthBill(bill)),
          month: proposalCheck?.dueMonth ?? undefined,
        });
      if (proposalCheck?.result === 'HELD')
        return outcome('PROPOSAL_HELD', 'CLERK', {
          amount: moneyText(outstandingOfMonthBill(bill)),
          difference: proposalCheck.excess,
        });
      return outcome('PRE_RENT_CHECK_FAILED', 'CLERK', {
        reason: difference?.preRentCheckReason ?? undefined,
      });
    // For example, deductions use up the rent. A bill that was really paid has been answered by `outcomeIfPaid`.
    case 'SETTLED':
    case 'PAID':
      return outcome('NOTHING_DUE', 'NOBODY', { amount: bill.rent });
    default:
      return outcomeOfPayableBill(facts, bill);
  }
}

function outcomeOfPayableBill(facts: MonthFacts, bill: MonthBill): MonthOutcome {
  const { failedPayment } = facts;
  // The lock of a failed payment is being released, and `outcomeIfLocked` has answered for any other.
  const obstacle = bill.obstacles.find(isLookedUp);
  if (obstacle !== undefined) {
    const general = OBSTACLES[obstacle].when === 'accounts' ? 'ACCOUNT_NEEDED' : 'BLOCKED';
    const code = obstacle === 'PAYMENT_STOPPED' ? obstacle : general;
    return outcome(code, OBSTACLES[obstacle].actor, { amount: bill.currentPayable, reason: obstacle });
  }
  if (failedPayment !== null) {
    const { failedTime: at, orderNo, paymentOrderId, reason } = failedPayment;
    const order = { orderNo: orderNo ?? undefined, paymentOrderId };
    return outcome(failedPayment.isReturn ? 'PAYMENT_RETURNED' : 'PAYMENT_FAILED', 'CLERK', {
      at,
      ...order,
      reason: reason ?? undefined,
      amount: bill.currentPayable,
    });
  }
  if (bill.paymentStatus !== 'PARTIALLY_PAID')
    return outcome('READY_FOR_PAYMENT', 'CLERK', { amount: bill.currentPayable });
  const parts = { ...transferOf(facts), remaining: bill.currentPayable };
  return outcome('PARTIALLY_PAID', 'CLERK', parts);
}

type GivenParameters = { readonly [Name in keyof OutcomeParameters]: OutcomeParameters[Name] | undefined };

/** Leaves out parameters whose value is undefined. */
function outcome(code: OutcomeCode, actor: Actor, parameters: GivenParameters = {}): MonthOutcome {
  const known = Object.entries(parameters).filter(([, value]) => value !== undefined);
  return { code, actor, parameters: Object.fromEntries(known) };
}
