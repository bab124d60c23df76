/**
 * Works out the payment and failure rows that book the bank results of one order bill (DEC-13, RES-4). It writes nothing.
 *
 * A payment row is never changed. A reversal cancels one whole payment with a negative row. So if only part of a payment
 * comes back, the remainder is booked as a new payment. The examples are in yuan.
 *
 * | paid before | bank result     | rows                         | paid after |
 * |-------------|-----------------|------------------------------|------------|
 * | 0           | 110 paid        | +110                         | 110        |
 * | 0           | failed          | a failure                    | 0          |
 * | 110         | 110 returned    | -110 with a failure          | 0          |
 * | 110         | 40 returned     | +70, and -110 with a failure | 70         |
 * | 110         | 110.01 returned | none: it is refused          | 110        |
 */

import { randomUUID } from 'node:crypto';
import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import type { PaidTo } from '../../../domain/owed/roof-books.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import type { PlacedBankResult } from '../../../domain/payments/results/bank-result.ts';
import { paidToOf } from '../../../domain/payments/results/bank-result.ts';
import {
  type PaymentReason,
  restEventId,
  reversalOf,
} from '../../../domain/payments/results/payment-result.ts';
import { type BankResultPlace, findTakenBack, isUnbooked } from '../../../domain/payments/results/place.ts';
import { CORRECTION_EVENT } from '../../../domain/payments/results/reconstruct-bank-results.ts';
import { standingPayments } from '../../../domain/payments/results/result-history.ts';
import type { NewFailure, NewPayment } from '../../../store/payments/results/payment-facts.ts';
import { refuse } from '../refusals.ts';
import type { OrderPayment } from './read-payments.ts';

export type PaymentAnswer = Readonly<Record<string, unknown>>;

/**
 * One booking for a bill: the rows to write, the reason to release the bill lock (if any), and the response for the
 * sender.
 */
export interface Booking {
  readonly eventId: string;
  readonly contentDigest: string | null;
  readonly of: OrderPayment;
  /** A reversal is a payment with a negative amount. */
  readonly payment: NewPayment | null;
  readonly failure: NewFailure | null;
  /** The money that left the bank or came back: 40 if 40 of 110 came back. Null for a failure that takes nothing back. */
  readonly moved: string | null;
  readonly release: PaymentReason | null;
  readonly answer: PaymentAnswer;
}

/** A payment that no reversal or return has cancelled. */
interface Standing {
  readonly eventId: string;
  readonly amount: string;
  /** Null if it is unknown; then the time of the booking is stored. */
  readonly time: string | null;
  readonly paidTo: PaidTo | null;
}

interface TakingBack {
  readonly time: string | null;
  readonly reason: string | null;
  readonly isReturn: boolean;
  /**
   * If only part of a payment comes back, the remainder is booked as a new payment. This is the id of the return's bank
   * result, from which that new payment's event id is built (`restEventId`).
   */
  readonly restOf?: string | null;
}

export const NOTHING_TO_TAKE_BACK = refuse('NO_SUCH_PAYMENT', {
  en:
    'No booked payment is large enough to be reversed by this ' +
    'amount. Book the payment first, or dismiss this result.',
  zh: '没有足额的已入账付款可以冲销。请先将对应的付款入账，或忽略该结果。',
});

/**
 * The books of one order bill, in memory. An instance remembers its bookings, so it can book a payment and then its
 * return.
 */
export class BillBooks {
  readonly #of: OrderPayment;
  readonly #actor: string;
  #standing: readonly Standing[];
  /**
   * Whether booking a result releases the bill lock. False for a void order, because voiding has already requested the
   * release.
   */
  readonly releases: boolean;

  constructor(payment: OrderPayment, actor: string) {
    const { order, version, isLocked, history } = payment;
    this.#of = payment;
    this.#actor = actor;
    this.#standing = standingPayments(history);
    this.releases = isLocked && order.orderStatus === 'OPEN' && isCurrentVersion(order, version);
  }

  get paid(): string {
    return moneyText(sumOf(this.#standing.map((one) => one.amount)));
  }

  /**
   * Returns the bookings that make the books agree with the results' new statuses. Payments are booked before anything
   * is taken back, so that there is always enough money to take back.
   * @param reason the clerk's reason, if a clerk has decided
   */
  follow(
    places: readonly BankResultPlace[],
    eventIdOf: (place: BankResultPlace) => string,
    reason: string | null,
  ): { readonly all: Booking[]; readonly ofPlaces: Map<BankResultPlace, Booking> } {
    const all: Booking[] = [];
    const ofPlaces = new Map<BankResultPlace, Booking>();
    const ended = places.filter(isUnbooked).map(({ before }) => before!);
    const bookAll = (isPaid: boolean) => {
      for (const place of places.filter(
        (one) => one.toBook !== null && (one.outcome === 'PAID') === isPaid,
      )) {
        const [eventId, { toBook, outcome }] = [eventIdOf(place), place];
        const bankResult = {
          ...place,
          contentDigest: toBook!.contentDigest,
          time: toBook!.time ?? place.time ?? (place.isConfirmed ? place.createTime! : null),
          bankReason: toBook!.bankReason ?? place.bankReason ?? (outcome === 'REVERSED' ? reason : null),
        };
        all.push(...this.book(bankResult, eventId, place.takesBack));
        ofPlaces.set(place, all.findLast((one) => one.eventId === eventId)!);
      }
    };
    for (const bankResult of ended) {
      const payment = findTakenBack(this.#of.history, bankResult);
      if (payment !== undefined)
        all.push(this.redoPayment({ ...payment, amount: bankResult.amount ?? payment.amount }));
    }
    bookAll(true);
    for (const bankResult of ended)
      if (bankResult.outcome === 'PAID') all.push(...this.undoPayment(bankResult, reason));
    bookAll(false);
    return { all, ofPlaces };
  }

  /**
   * Books one bank result. After a payment, a failure with an amount is booked as a return of that amount. A return
   * without an amount takes back the last payment.
   * @param takesBack false if a return is about a payment that was never reported; it is then booked only as a failure
   * @returns the bookings; exactly one of them has `eventId`
   * @throws RefusedError if more would be taken back than is paid
   */
  book(bankResult: PlacedBankResult, eventId: string, takesBack = true): Booking[] {
    const { contentDigest } = bankResult;
    return this.#book(bankResult, eventId, takesBack).map((one) =>
      one.eventId === eventId ? { ...one, contentDigest } : one,
    );
  }

  #book(bankResult: PlacedBankResult, eventId: string, takesBack: boolean): Booking[] {
    const { outcome, time, bankReason: reason } = bankResult;
    if (outcome === 'PAID')
      return [
        this.#pay({ eventId, amount: bankResult.amount!, time, paidTo: paidToOf(bankResult) }, this.releases),
      ];
    if (outcome === 'REVERSED') {
      const named = this.#standing.find((one) => one.eventId === bankResult.reversedEventId);
      // The named payment may have been booked again under another event id. The reversal's own amount is used then.
      const moved = named?.amount ?? bankResult.amount;
      if (moved === null) throw NOTHING_TO_TAKE_BACK;
      return this.#takeBack(moved, eventId, { time, reason, isReturn: false }, bankResult.reversedEventId);
    }
    const isReturn = outcome === 'RETURNED';
    const last = this.#standing.at(-1);
    if (last === undefined || !takesBack || (!isReturn && bankResult.amount === null))
      return [this.#fail(eventId, { time, reason, isReturn })];
    // After a partial return, the money that the household keeps is booked as a new payment. Its event id contains the
    // id of the return's bank result, which links the two. If the return is booked a second time, that event id is
    // already in use, so a random one is built.
    const isUsed = this.#of.history.payments.some((one) => one.eventId === restEventId(bankResult.id ?? ''));
    const restOf = isUsed ? null : bankResult.id;
    return this.#takeBack(bankResult.amount ?? last.amount, eventId, {
      time,
      reason,
      isReturn: true,
      restOf,
    });
  }

  /** Reverses the payment that this bank result has booked (RES-10). */
  undoPayment({ amount: paid, bookedEventId }: PlacedBankResult, reason: string | null): Booking[] {
    return this.#takeBack(paid!, correctionId(), { time: null, reason, isReturn: false }, bookedEventId);
  }

  /**
   * Books a payment again after a clerk has marked its return or reversal as false (RES-10). This does not release the
   * order's lock on the bill.
   */
  redoPayment(payment: Omit<Standing, 'eventId'>): Booking {
    return this.#pay({ ...payment, eventId: correctionId() }, false);
  }

  /**
   * Reverses whole payments until `moved` is covered, and books any remainder again. It takes the payment with the
   * event id `preferred`, else one of exactly the amount, else a larger one, else the last. Of payments of 70 and 40, a
   * return of 50 reverses the 70 and books 20 again. A return of 100 reverses both and books 10 again.
   */
  #takeBack(moved: string, eventId: string, back: TakingBack, preferred: string | null = null): Booking[] {
    if (amount(moved).greaterThan(this.paid)) throw NOTHING_TO_TAKE_BACK;
    const bookings: Booking[] = [];
    for (let left = amount(moved); left.greaterThan(0);) {
      const payment =
        this.#standing.find((one) => one.eventId === preferred) ??
        this.#standing.findLast((one) => left.equals(one.amount)) ??
        this.#standing.findLast((one) => left.lessThan(one.amount)) ??
        this.#standing.at(-1)!;
      const reversal =
        bookings.length === 0
          ? { ...this.#reverse(eventId, payment, back), moved }
          : this.#reverse(correctionId(), payment, { ...back, isReturn: false });
      left = left.minus(payment.amount);
      // The household's page expects the remainder's row directly before the row of its reversal (ROF-2).
      if (left.lessThan(0))
        bookings.push(
          this.#pay(
            {
              ...payment,
              eventId: restEventId(back.restOf ?? randomUUID()),
              amount: moneyText(left.negated()),
            },
            false,
          ),
        );
      bookings.push(reversal);
    }
    return bookings;
  }

  #entry(eventId: string) {
    const { orderBillId, partnerBillId } = this.#of.bill;
    const empty = {
      eventId,
      contentDigest: null,
      of: this.#of,
      payment: null,
      failure: null,
      moved: null,
      release: null,
    };
    return {
      ids: { eventId, orderBillId, partnerBillId },
      empty,
      paymentOrderVersionId: this.#of.version.id,
    };
  }

  #pay(payment: Standing, releases: boolean): Booking {
    const { ids, empty, paymentOrderVersionId } = this.#entry(payment.eventId);
    this.#standing = [...this.#standing, payment];
    const reason = amount(this.paid).lessThan(this.#of.amount) ? 'PARTIAL_PAYMENT' : 'PAYMENT_SUCCESS';
    const release = releases ? reason : null;
    const { amount: moved, time: paidTime } = payment;
    return {
      ...empty,
      payment: {
        ...ids,
        paymentOrderVersionId,
        amount: moved,
        paidTime,
        reversedEventId: null,
        detail: null,
        paidTo: payment.paidTo,
      },
      moved,
      release,
      answer: { ...ids, outcome: 'PAID', amount: moved, paidAmount: this.paid, lockReleaseReason: release },
    };
  }

  #fail(eventId: string, { time, reason, isReturn }: TakingBack): Booking {
    const { ids, empty } = this.#entry(eventId);
    const release = this.releases && this.#standing.length === 0 ? 'PAYMENT_FAIL' : null;
    const { billYearMonth } = this.#of.bill;
    return {
      ...empty,
      failure: { ...ids, billYearMonth, reason, failedTime: time, returned: isReturn ? 1 : 0 },
      release,
      answer: { ...ids, outcome: 'FAILED', lockReleaseReason: release },
    };
  }

  /**
   * Reverses one payment. This does not release the order's lock on the bill, because booking the payment has already
   * requested that. A return is booked as a reversal and a failure with one event id, so the bill is listed among the
   * failed payments (RES-6).
   */
  #reverse(eventId: string, payment: Standing, back: TakingBack): Booking {
    const { ids, empty, paymentOrderVersionId } = this.#entry(eventId);
    const { time, reason, isReturn } = back;
    this.#standing = this.#standing.filter((one) => one !== payment);
    const reversal = { ...ids, amount: reversalOf(payment.amount), reversedEventId: payment.eventId };
    return {
      ...empty,
      payment: {
        ...reversal,
        paymentOrderVersionId,
        paidTime: time,
        paidTo: payment.paidTo,
        detail: { actor: this.#actor, reason },
      },
      failure: isReturn ? this.#fail(eventId, back).failure : null,
      moved: payment.amount,
      answer: {
        ...reversal,
        outcome: isReturn ? 'RETURNED' : 'REVERSED',
        ...(reason === null ? {} : { reason }),
      },
    };
  }
}

function correctionId(): string {
  return `${CORRECTION_EVENT}${randomUUID()}`;
}
