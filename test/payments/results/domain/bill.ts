/** An order bill in memory, with its reports and bookings. It stands in for the store of `takeBankResults`. */
import { BillBooks, type Booking } from '../../../../src/actions/payments/results/bill-books.ts';
import type { OrderPayment } from '../../../../src/actions/payments/results/read-payments.ts';
import { centsOf } from '../../../../src/domain/decimal-text.ts';
import {
  type BankResult,
  newBankResult,
  type PlacedBankResult,
} from '../../../../src/domain/payments/results/bank-result.ts';
import {
  type BankResultPlace,
  isUnbooked,
  type Payment,
} from '../../../../src/domain/payments/results/place.ts';
import {
  type Fact,
  placeBankResults,
  placeFacts,
} from '../../../../src/domain/payments/results/place-bank-results.ts';
import type { ResultHistory } from '../../../../src/domain/payments/results/result-history.ts';

/** The time of a booking whose report has none. */
const NOW = '2026-03-01T02:00:00.000Z';
const UNPLACED = { id: null, status: 'OPEN', mismatch: null, repeatOfId: null, bookedEventId: null } as const;

/** In Shanghai, on this day of February. */
export const timeOf = (day: number, hour = 10) => new Date(Date.UTC(2026, 1, day, hour - 8)).toISOString();

export function waitingBankResult(
  values: Pick<BankResult, 'outcome'> & Partial<PlacedBankResult>,
): PlacedBankResult {
  return { ...newBankResult({ source: 'FILE', outcome: values.outcome }), ...UNPLACED, ...values };
}

export class Bill {
  readonly amount: string;
  readonly bankResults: PlacedBankResult[] = [];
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
    const payment: Payment = {
      amount,
      closedBecause,
      bankResults: [...this.bankResults],
      history: this.#history(),
    };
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
  take(arrivals: readonly BankResult[], isPromised = false): PlacedBankResult[] {
    const { places, ofArrivals } = placeBankResults(this.read(), arrivals, isPromised);
    const ids = this.#follow(places);
    return ofArrivals.map((place) => this.bankResults[Number(ids.get(place)) - 1]!);
  }

  state(...facts: readonly Fact[]): void {
    this.#follow(placeFacts(this.read(), facts));
  }

  book(bankResult: PlacedBankResult): void {
    this.state({ reportId: bankResult.id!, says: 'TRUE' });
  }

  dismiss(bankResult: PlacedBankResult): void {
    this.state({ reportId: bankResult.id!, says: 'FALSE' });
  }

  #follow(places: readonly BankResultPlace[]): Map<BankResultPlace, string> {
    const used = new Set([...this.payments, ...this.failures].map(({ eventId }) => eventId));
    const eventIdOf = ({ toBook }: BankResultPlace) =>
      toBook!.eventId === null || used.has(toBook!.eventId) ? this.#newEventId() : toBook!.eventId;
    const { all, ofPlaces } = this.openBooks().follow(places, eventIdOf, 'Asked the bank');
    const ended = places.filter(isUnbooked).map(({ before }) => before!.bookedEventId);
    this.failures = this.failures.filter(({ eventId }) => !ended.includes(eventId));
    this.write(all);
    let lastId = this.bankResults.length;
    const ids = new Map(places.map((place) => [place, place.id ?? String(++lastId)]));
    for (const place of places) {
      const {
        original,
        toBook: _toBook,
        clearedBy: _clearedBy,
        takesBack: _takesBack,
        before: _before,
        ...bankResult
      } = place;
      const booking = ofPlaces.get(place);
      this.#store({
        ...bankResult,
        id: ids.get(place)!,
        createTime: NOW,
        amount: booking?.moved ?? bankResult.amount,
        repeatOfId: original === null ? bankResult.repeatOfId : ids.get(original)!,
        bookedEventId: booking?.eventId ?? (bankResult.status === 'BOOKED' ? bankResult.bookedEventId : null),
      });
    }
    return ids;
  }

  #newEventId = () => `event-${++this.#lastEventNo}`;

  #store(bankResult: PlacedBankResult): void {
    this.bankResults[Number(bankResult.id) - 1] = bankResult;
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
          paidTo: null,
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
