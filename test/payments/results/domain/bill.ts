/** An order bill in memory, with its reports and bookings. It stands in for the store of `takeReports`. */
import { BillBooks, type Booking } from '../../../../src/actions/payments/results/bill-books.ts';
import type { OrderPayment } from '../../../../src/actions/payments/results/read-payments.ts';
import { centsOf } from '../../../../src/domain/decimal-text.ts';
import {
  type Payment,
  placeReports,
  type ReportPlace,
} from '../../../../src/domain/payments/results/place-reports.ts';
import { newReport, type PlacedReport, type Report } from '../../../../src/domain/payments/results/report.ts';
import type { ResultHistory } from '../../../../src/domain/payments/results/result-history.ts';

/** The time of a booking whose report has none. */
const NOW = '2026-03-01T02:00:00.000Z';
const UNPLACED = { id: null, status: 'OPEN', mismatch: null, repeatOfId: null, bookedEventId: null } as const;

/** In Shanghai, on this day of February. */
export const timeOf = (day: number, hour = 10) => new Date(Date.UTC(2026, 1, day, hour - 8)).toISOString();

export function waitingReport(values: Pick<Report, 'outcome'> & Partial<PlacedReport>): PlacedReport {
  return { ...newReport({ source: 'FILE', outcome: values.outcome }), ...UNPLACED, ...values };
}

export class Bill {
  readonly amount: string;
  readonly reports: PlacedReport[] = [];
  /** The rows of payments and reversals. */
  readonly payments: NonNullable<Booking['payment']>[] = [];
  failures: NonNullable<Booking['failure']>[] = [];
  closedBecause: Payment['closedBecause'];
  #lastEventNo = 0;
  #isReleaseRequested = false;

  constructor(amount = '110.00', closedBecause: Payment['closedBecause'] = null) {
    this.amount = amount;
    this.closedBecause = closedBecause;
  }

  get paidCents(): bigint {
    return this.payments.reduce((sum, one) => sum + centsOf(one.amount), 0n);
  }

  read(): OrderPayment {
    const { amount, closedBecause } = this;
    const payment: Payment = { amount, closedBecause, reports: [...this.reports], history: this.#history() };
    return {
      ...payment,
      bill: { orderBillId: '1', partnerBillId: '2', billYearMonth: '2026-01' },
      order: {
        orderStatus: closedBecause === 'ORDER_VOID' ? 'VOID' : 'OPEN',
        currentPublishVersion: closedBecause === 'OTHER_VERSION' ? '2' : '1',
      },
      version: { id: '3', targetDataVersion: '1' },
      isLocked: closedBecause !== 'BILL_NOT_HELD',
    } as OrderPayment;
  }

  openBooks = (): BillBooks => new BillBooks(this.read(), 'Lin');

  write(bookings: readonly Booking[]): readonly Booking[] {
    for (const { payment, failure, release } of bookings) {
      if (release !== null) this.#isReleaseRequested = true;
      if (payment !== null) this.payments.push(payment);
      if (failure !== null) this.failures.push(failure);
    }
    return bookings;
  }

  /** A task releases the bill lock some time after a result has requested it. */
  finishRelease(): void {
    if (this.#isReleaseRequested) this.closedBecause ??= 'BILL_NOT_HELD';
  }

  /** Places the arrivals, books what fits, and stores all. @returns the stored report of each arrival */
  take(arrivals: readonly Report[], isPromised = false): PlacedReport[] {
    const books = this.openBooks();
    const { places, ofArrivals } = placeReports(this.read(), arrivals, isPromised);
    let lastId = this.reports.length;
    const ids = new Map(places.map((place) => [place, place.id ?? String(++lastId)]));
    const isPaid = ({ outcome }: ReportPlace) => Number(outcome === 'PAID');
    for (const place of places.toSorted((one, other) => isPaid(other) - isPaid(one))) {
      const { original, toBook, clearedBy: _clearedBy, before, ...report } = place;
      const isUnbooked = before?.status === 'BOOKED' && (toBook !== null || place.status === 'OPEN');
      if (isUnbooked) this.failures = this.failures.filter(({ eventId }) => eventId !== before.bookedEventId);
      const [booking] = toBook === null ? [] : this.write(this.#book(books, place, toBook));
      this.#store({
        ...report,
        id: ids.get(place)!,
        amount: booking?.moved ?? report.amount,
        repeatOfId: original === null ? report.repeatOfId : ids.get(original)!,
        bookedEventId: booking?.eventId ?? (isUnbooked ? null : report.bookedEventId),
      });
    }
    return ofArrivals.map((place) => this.reports[Number(ids.get(place)) - 1]!);
  }

  /** A person books a waiting report. */
  book(report: PlacedReport): void {
    if (report.status !== 'OPEN') throw new Error(`Report ${report.id} is ${report.status}`);
    const eventId = this.#newEventId();
    const booking = this.write(this.openBooks().book(report, eventId)).find(
      (one) => one.eventId === eventId,
    )!;
    this.#store({
      ...report,
      status: 'BOOKED',
      bookedEventId: eventId,
      amount: booking.moved ?? report.amount,
    });
  }

  dismiss(report: PlacedReport): void {
    this.#store({ ...report, status: 'DISMISSED' });
  }

  #book(books: BillBooks, place: ReportPlace, { time, eventId }: Report): Booking[] {
    const amount = place.outcome === 'FAILED' ? null : place.amount;
    return books.book({ ...place, amount, time: time ?? place.time }, eventId ?? this.#newEventId());
  }

  #newEventId = () => `event-${++this.#lastEventNo}`;

  #store(report: PlacedReport): void {
    this.reports[Number(report.id) - 1] = report;
  }

  #history(): ResultHistory {
    const takenBackOf = (eventId: string) => {
      const reversal = this.payments.find(({ reversedEventId }) => reversedEventId === eventId);
      return reversal === undefined ? null : { eventId: reversal.eventId, time: reversal.paidTime ?? NOW };
    };
    return {
      payments: this.payments
        .filter(({ reversedEventId }) => reversedEventId === null)
        .map(({ eventId, amount, paidTime }) => ({
          eventId,
          amount,
          time: paidTime ?? NOW,
          takenBack: takenBackOf(eventId),
        })),
      failures: this.failures.map(({ eventId, failedTime, reason, returned }) => ({
        eventId,
        reason,
        time: failedTime ?? NOW,
        isReturn: returned === 1,
        tookPaymentBack: this.payments.some((one) => one.eventId === eventId),
      })),
    };
  }
}
