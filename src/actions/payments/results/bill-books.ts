/** Works out the payments, reversals and failures that book reports of one order bill (DEC-13, RES-4). It writes nothing. */
import { randomUUID } from 'node:crypto';
import { amount, moneyText, sumOf } from '../../../domain/money.ts';
import { isCurrentVersion } from '../../../domain/payments/orders/payment-submit.ts';
import {
  type PaymentReason,
  restEventId,
  reversalOf,
} from '../../../domain/payments/results/payment-result.ts';
import type { PlacedReport } from '../../../domain/payments/results/report.ts';
import { standingPayments } from '../../../domain/payments/results/result-history.ts';
import { CORRECTION_EVENT } from '../../../domain/payments/results/unreported-results.ts';
import type { NewFailure, NewPayment } from '../../../store/payments/results/payment-facts.ts';
import { refuse } from '../refusals.ts';
import type { OrderPayment } from './read-payments.ts';

export type PaymentAnswer = Readonly<Record<string, unknown>>;

/** The effects of a report: the rows to write, the release to request, and the answer. */
export interface Booking {
  readonly eventId: string;
  readonly contentDigest: string | null;
  readonly of: OrderPayment;
  /** A reversal is a payment with a negative amount. */
  readonly payment: NewPayment | null;
  readonly failure: NewFailure | null;
  /** The money that left the bank or came back; null if none did. */
  readonly moved: string | null;
  readonly release: PaymentReason | null;
  readonly answer: PaymentAnswer;
}

interface Standing {
  readonly eventId: string;
  readonly amount: string;
  /** Null: now. */
  readonly time: string | null;
}

interface TakingBack {
  readonly time: string | null;
  readonly reason: string | null;
  readonly isReturn: boolean;
}

export const NOTHING_TO_TAKE_BACK = refuse('NO_SUCH_PAYMENT', {
  en: 'No booked payment covers this amount. Book the payment first, or dismiss this result.',
  zh: '没有足额的已入账付款可以冲销。请先将对应的付款入账，或忽略该结果。',
});

export class BillBooks {
  readonly #of: OrderPayment;
  readonly #actor: string;
  #standing: readonly Standing[];
  /** The void of an order has requested the release of its locks. */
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

  /** A failure with an amount takes that amount back. One of the bookings has `eventId`. @throws RefusedError */
  book(report: PlacedReport, eventId: string): Booking[] {
    const { contentDigest } = report;
    return this.#book(report, eventId).map((one) =>
      one.eventId === eventId ? { ...one, contentDigest } : one,
    );
  }

  #book(report: PlacedReport, eventId: string): Booking[] {
    const { outcome, time, bankReason: reason } = report;
    if (outcome === 'PAID') return [this.#pay({ eventId, amount: report.amount!, time }, this.releases)];
    if (outcome === 'REVERSED') {
      const payment = this.#standing.find((one) => one.eventId === report.reversedEventId);
      if (payment === undefined) throw NOTHING_TO_TAKE_BACK;
      return [this.#reverse(eventId, payment, { time, reason, isReturn: false })];
    }
    const isReturn = outcome === 'RETURNED';
    const last = this.#standing.at(-1);
    if (last === undefined || (!isReturn && report.amount === null))
      return [this.#fail(eventId, { time, reason, isReturn })];
    const restId = restEventId(
      report.bookedEventId === null && report.id !== null ? report.id : randomUUID(),
    );
    return this.#takeBack(
      report.amount ?? last.amount,
      { eventId, restId },
      { time, reason, isReturn: true },
    );
  }

  /** Books the opposite of a booked payment. @throws RefusedError */
  undoPayment(report: PlacedReport, reason: string): Booking[] {
    const { history, reports } = this.#of;
    const back = history.payments.find(({ eventId }) => eventId === report.bookedEventId)?.takenBack;
    // Otherwise another payment of the bill would be reversed in its place.
    if (back && reports.some((one) => one.status === 'BOOKED' && one.bookedEventId === back.eventId))
      throw NOTHING_TO_TAKE_BACK;
    const ids = {
      eventId: correctionId(),
      restId: restEventId(randomUUID()),
      preferred: report.bookedEventId,
    };
    return this.#takeBack(report.amount!, ids, { time: null, reason, isReturn: false });
  }

  /** Books again what a return or a reversal has taken back. */
  redoPayment(paid: string, time: string): Booking {
    return this.#pay({ eventId: correctionId(), amount: paid, time }, false);
  }

  /** A reversal takes back a whole payment. The part that did not come back is booked again. */
  #takeBack(
    moved: string,
    { eventId, restId, preferred }: { eventId: string; restId: string; preferred?: string | null },
    back: TakingBack,
  ): Booking[] {
    if (amount(moved).greaterThan(this.paid)) throw NOTHING_TO_TAKE_BACK;
    const bookings: Booking[] = [];
    for (let left = amount(moved); left.greaterThan(0); ) {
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
      // The rest stands directly before its reversal, where the roof's page looks for it (ROF-2).
      if (left.lessThan(0))
        bookings.push(this.#pay({ ...payment, eventId: restId, amount: moneyText(left.negated()) }, false));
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
   * It releases nothing, because the payment has requested the release. A return is a reversal and a failure with one
   * event id, so the bill is listed among the failed payments (RES-6).
   */
  #reverse(eventId: string, payment: Standing, back: TakingBack): Booking {
    const { ids, empty, paymentOrderVersionId } = this.#entry(eventId);
    const { time, reason, isReturn } = back;
    this.#standing = this.#standing.filter((one) => one !== payment);
    const reversal = { ...ids, amount: reversalOf(payment.amount), reversedEventId: payment.eventId };
    return {
      ...empty,
      payment: { ...reversal, paymentOrderVersionId, paidTime: time, detail: { actor: this.#actor, reason } },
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
