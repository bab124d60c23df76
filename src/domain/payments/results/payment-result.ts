/** Decides what a payment means for a bill of an order (DEC-13). Amounts are CNY with two decimals. */
import { maskBankText } from '../../masked.ts';
import { amount, moneyText } from '../../money.ts';
import { BANK_REASON_LENGTH_MAX } from '../../text-lengths.ts';
import type { ReportedResult } from './result-history.ts';

/** The results that can be reported for the payment of a bill. */
export const PAYMENT_OUTCOMES = ['PAID', 'FAILED'] as const;
export type PaymentOutcome = (typeof PAYMENT_OUTCOMES)[number];

interface OfBill {
  readonly eventId: string;
  readonly orderBillId: string;
  /**
   * Set if the sender gave a payment reference that identifies no bill. `orderBillId` then holds that reference, and
   * the request is refused (RES-8).
   */
  readonly isUnknown?: true;
  /**
   * Set if the sender reported one transfer that pays several bills, and this result is one bill's share of it: the
   * amount of the whole transfer (TRF-7).
   */
  readonly wholeAmount?: string;
  /** Set if the reported amount differs from the transfer: the amount that should have been transferred. */
  readonly insteadOf?: string;
}

export type PaymentResult =
  | (OfBill & {
      readonly outcome: 'PAID';
      readonly amount: string;
      /** Null if a file has no time. The present time is booked. */
      readonly paidTime: string | null;
    })
  | (OfBill & {
      readonly outcome: 'FAILED';
      /** The reason that the bank gave. */
      readonly reason?: string | undefined;
      /** If it is missing, the present time is booked. */
      readonly failedTime?: string | undefined;
      /** If true, the payee's account that was saved with the order is put on hold (PYT-7). */
      readonly blamesAccount?: boolean | undefined;
    })
  | (OfBill & {
      readonly outcome: 'RETURNED';
      /** If it is missing, the whole payment came back. */
      readonly amount?: string | undefined;
      readonly reason?: string | undefined;
      /** The reason that the partner may read (EVT-9). */
      readonly partnerReason?: string | undefined;
      readonly returnedTime: string;
      readonly blamesAccount?: boolean | undefined;
    })
  | {
      readonly eventId: string;
      readonly outcome: 'REVERSED';
      readonly reversedEventId: string;
      readonly paidTime: string;
      readonly reason?: string | undefined;
    };

/**
 * A bank's reason in the form in which it is stored: shortened, and with any account and phone numbers masked (SEC-5).
 */
export function cutBankReason(reason: string | null | undefined): string | null {
  return reason == null ? null : maskBankText(reason).slice(0, BANK_REASON_LENGTH_MAX).toWellFormed();
}

/**
 * Masks account and phone numbers in the result's reason. The hash by which a repeated request is recognised is still
 * calculated from the unmasked result.
 */
export function withMaskedReason<Result extends PaymentResult>(result: Result): Result {
  return 'reason' in result && result.reason !== undefined
    ? { ...result, reason: maskBankText(result.reason) }
    : result;
}

export function reportedResultOf(result: PaymentResult): ReportedResult {
  const bankResult = { outcome: result.outcome, amount: null, bankReason: null, reversedEventId: null };
  if (result.outcome === 'PAID') return { ...bankResult, amount: result.amount, time: result.paidTime };
  const explained = { ...bankResult, bankReason: cutBankReason(result.reason) };
  if (result.outcome === 'FAILED') return { ...explained, time: result.failedTime ?? null };
  if (result.outcome === 'RETURNED')
    return { ...explained, amount: result.amount ?? null, time: result.returnedTime };
  return { ...explained, reversedEventId: result.reversedEventId, time: result.paidTime };
}

/**
 * A payment order locks each of its bills, so that no other order can pay them. These are the reasons for releasing
 * that lock when the bill's payment result is booked.
 */
export const PAYMENT_REASONS = ['PAYMENT_SUCCESS', 'PARTIAL_PAYMENT', 'PAYMENT_FAIL'] as const;
export type PaymentReason = (typeof PAYMENT_REASONS)[number];

export interface OrderBillPaid {
  /** The amount to pay. It was fixed when the bill was locked for the payment order. */
  readonly amount: string;
  /** The sum of all payments so far, minus reversals. */
  readonly paid: string;
}

export type PaymentMeaning =
  | { readonly kind: 'refused'; readonly code: 'AMOUNT_NOT_POSITIVE' | 'MORE_THAN_THE_BILL' }
  | { readonly kind: 'in-full' | 'in-part'; readonly paid: string };

export function meaningOfPayment(paidNow: string, bill: OrderBillPaid): PaymentMeaning {
  const payment = amount(paidNow);
  if (payment.lessThanOrEqualTo(0)) return { kind: 'refused', code: 'AMOUNT_NOT_POSITIVE' };
  const paid = amount(bill.paid).plus(payment);
  const billAmount = amount(bill.amount);
  if (paid.greaterThan(billAmount)) return { kind: 'refused', code: 'MORE_THAN_THE_BILL' };
  return { kind: paid.equals(billAmount) ? 'in-full' : 'in-part', paid: moneyText(paid) };
}

/** A reversal always takes back the whole amount of one payment. */
export function reversalOf(paymentAmount: string): string {
  return moneyText(amount(paymentAmount).negated());
}

/**
 * A partial return is stored as the reversal of the whole payment, plus a new payment of the amount that the household
 * has kept (RES-4). This "rest" is only a booking, not a second transfer. It is recognised by this prefix and suffix of
 * its event id.
 */
const REST_EVENT = { prefix: 'unmatched-', suffix: '-rest' } as const;

export function restEventId(resultId: string): string {
  return `${REST_EVENT.prefix}${resultId}${REST_EVENT.suffix}`;
}

export function isRestEvent(eventId: string): boolean {
  return eventId.startsWith(REST_EVENT.prefix) && eventId.endsWith(REST_EVENT.suffix);
}
