/** The rows that book a report of a bill of 110 yuan, and what holds after any series of bookings. */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { type Booking, NOTHING_TO_TAKE_BACK } from '../../../../src/actions/payments/results/bill-books.ts';
import { centsOf, centsText } from '../../../../src/domain/decimal-text.ts';
import type { BankResult } from '../../../../src/domain/payments/results/bank-result.ts';
import { isRestEvent } from '../../../../src/domain/payments/results/payment-result.ts';
import { hasComeBack } from '../../../../src/domain/payments/results/place.ts';
import { standingPayments } from '../../../../src/domain/payments/results/result-history.ts';
import { assertPromise } from '../../../support/run/promises.ts';
import { Bill, timeOf, waitingBankResult } from './bill.ts';

/** `PAID 70` has an amount, and `REVERSED 0` names the first of the earlier reports. */
function bankResultOf(text: string) {
  const [outcome, value] = text.split(' ') as [BankResult['outcome'], string?];
  if (outcome === 'REVERSED') return waitingBankResult({ outcome, reversedEventId: `earlier-${value}` });
  return waitingBankResult({ outcome, amount: value === undefined ? null : Number(value).toFixed(2) });
}

function billAfter(bankResults: readonly string[], bill = new Bill()): Bill {
  for (const [at, text] of bankResults.entries())
    bill.write(bill.openBooks().book(bankResultOf(text), `earlier-${at}`));
  return bill;
}

const rowsOf = (bookings: readonly Booking[]) =>
  bookings.map(({ payment, failure, release }) =>
    [payment?.amount, failure && (failure.returned === 1 ? 'return' : 'failure'), release]
      .filter(Boolean)
      .join(' '),
  );

function refusalOf(work: () => unknown): unknown {
  try {
    work();
    return null;
  } catch (error) {
    return error;
  }
}

describe('payments: the bookings of a bank result', () => {
  // biome-ignore format: a table
  const cases = [
    // title, earlier reports, the report, its rows, the paid amount
    ['DEC-13 a whole payment releases the bill as paid', [], 'PAID 110', ['110.00 PAYMENT_SUCCESS'], '110.00'],
    ['DEC-13 one fen less releases it as partly paid', [], 'PAID 109.99', ['109.99 PARTIAL_PAYMENT'], '109.99'],
    ['DEC-13 the last part releases it as paid', ['PAID 70'], 'PAID 40', ['40.00 PAYMENT_SUCCESS'], '110.00'],
    ['RES-4 a payment may exceed the bill', ['PAID 110'], 'PAID 110', ['110.00 PAYMENT_SUCCESS'], '220.00'],
    ['RES-4 a failure before any payment is only recorded', [], 'FAILED', ['failure PAYMENT_FAIL'], '0.00'],
    ['RES-4 a return without a payment is recorded as a failure', [], 'RETURNED 110', ['return PAYMENT_FAIL'], '0.00'],
    ['RES-4 a failure without an amount leaves a payment standing', ['PAID 110'], 'FAILED', ['failure'], '110.00'],
    ['RES-4 a failure with an amount takes the payment back', ['PAID 110'], 'FAILED 110', ['-110.00 return'], '0.00'],
    ['RES-6 a return is a reversal and a failure', ['PAID 110'], 'RETURNED 110', ['-110.00 return'], '0.00'],
    ['RES-6 a return without an amount takes the last payment', ['PAID 70', 'PAID 40'], 'RETURNED', ['-40.00 return'], '70.00'],
    ['RES-6 a return takes the payment of its amount', ['PAID 40', 'PAID 70'], 'RETURNED 40', ['-40.00 return'], '70.00'],
    ['RES-4 if a part comes back, the rest is booked again', ['PAID 110'], 'RETURNED 40', ['70.00', '-110.00 return'], '70.00'],
    ['RES-4 a part comes from a payment that covers it', ['PAID 70', 'PAID 40'], 'RETURNED 50', ['20.00', '-70.00 return'], '60.00'],
    ['RES-4 a return of two payments has one failure', ['PAID 70', 'PAID 40'], 'RETURNED 110', ['-40.00 return', '-70.00'], '0.00'],
    ['RES-4 a return may end within a second payment', ['PAID 70', 'PAID 40'], 'RETURNED 100', ['-40.00 return', '10.00', '-70.00'], '10.00'],
    ['RES-4 a reversal takes the named payment, without a failure', ['PAID 70', 'PAID 40'], 'REVERSED 0', ['-70.00'], '40.00'],
  ] as const;
  for (const [title, earlier, bankResult, rows, paid] of cases)
    it(title, () => {
      const books = billAfter(earlier).openBooks();
      expect([rowsOf(books.book(bankResultOf(bankResult), 'new')), books.paid]).to.deep.equal([rows, paid]);
    });

  for (const [title, earlier, bankResult] of [
    ['a return of one fen more than was paid', ['PAID 110'], 'RETURNED 110.01'],
    ['the reversal of an unknown payment', ['PAID 110'], 'REVERSED 7'],
    ['a second reversal of a payment', ['PAID 110', 'PAID 110', 'REVERSED 0'], 'REVERSED 0'],
  ] as const)
    it(`RES-4 ${title} is refused`, () => {
      const books = billAfter(earlier).openBooks();
      expect(refusalOf(() => books.book(bankResultOf(bankResult), 'new'))).to.equal(NOTHING_TO_TAKE_BACK);
    });

  for (const closedBecause of ['ORDER_VOID', 'OTHER_VERSION', 'BILL_NOT_HELD'] as const)
    it(`DEC-13 a result releases nothing if its order expects none: ${closedBecause}`, () => {
      const rows = ['PAID 110', 'FAILED'].flatMap((text) =>
        rowsOf(new Bill('110.00', closedBecause).openBooks().book(bankResultOf(text), 'new')),
      );
      expect(rows).to.deep.equal(['110.00', 'failure']);
    });

  for (const back of ['RETURNED 110', 'RETURNED 40', 'REVERSED 0'])
    it(`RES-10 a payment is not taken back at the cost of a later one while this is booked: ${back}`, () => {
      const bill = billAfter(['PAID 110', back, 'PAID 110']);
      const payment = { ...bankResultOf('PAID 110'), bookedEventId: 'earlier-0' };
      const isRefusedWhile = (status: 'BOOKED' | 'DISMISSED') => {
        bill.bankResults[0] = { ...bankResultOf(back), status, bookedEventId: 'earlier-1' };
        return hasComeBack(bill.read(), payment);
      };
      expect(isRefusedWhile('BOOKED')).to.equal(true);
      bill.write([
        bill
          .openBooks()
          .redoPayment({ amount: bankResultOf(back).amount ?? '110.00', time: timeOf(1), paidTo: null }),
      ]);
      expect(isRefusedWhile('DISMISSED')).to.equal(false);
    });

  it('RES-10 of two equal payments, the one whose serial number the booked return has is not taken back', () => {
    const bill = billAfter(['PAID 110', 'PAID 110', 'RETURNED 110']);
    const payment = { ...bankResultOf('PAID 110'), bookedEventId: 'earlier-0', serialNo: 'SN001' };
    const isRefusedAfterReturnOf = (serialNo: string) => {
      bill.bankResults[0] = {
        ...bankResultOf('RETURNED 110'),
        status: 'BOOKED',
        bookedEventId: 'earlier-2',
        serialNo,
      };
      return hasComeBack(bill.read(), payment);
    };
    expect(isRefusedAfterReturnOf('SN001')).to.equal(true);
    expect(isRefusedAfterReturnOf('SN002')).to.equal(false);
  });

  it('RES-10 of two equal payments, the one of the bank result is taken back', () => {
    const books = billAfter(['PAID 110', 'PAID 110']).openBooks();
    const bookings = books.undoPayment(
      { ...bankResultOf('PAID 110'), bookedEventId: 'earlier-0' },
      'A mistake',
    );
    expect(rowsOf(bookings)).to.deep.equal(['-110.00']);
    expect(bookings[0]!.payment).to.deep.include({
      reversedEventId: 'earlier-0',
      detail: { actor: 'Lin', reason: 'A mistake' },
    });
  });
});

describe('payments: any series of bookings of a bill', () => {
  const anyCents = fc.oneof(fc.constantFrom(4_000n, 7_000n, 11_000n), fc.bigInt(1n, 15_000n));
  const anyStep = fc.record({
    outcome: fc.constantFrom('PAID', 'PAID', 'PAID', 'RETURNED', 'RETURNED', 'FAILED', 'REVERSED'),
    cents: anyCents,
    /** A reversal names the event of this step. */
    stepNo: fc.nat(3),
  });
  type Step = typeof anyStep extends fc.Arbitrary<infer One> ? One : never;
  const anySteps = fc.array(anyStep, { minLength: 2, maxLength: 8 });
  const bankResultOfStep = ({ outcome, cents, stepNo }: Step) =>
    waitingBankResult({
      outcome,
      contentDigest: 'digest',
      ...(outcome === 'REVERSED' ? { reversedEventId: `step-${stepNo}` } : { amount: centsText(cents) }),
    });

  it('RES-4 RES-6 the paid amount is the money sent less the money back, equals its rows, and is never below 0', async () => {
    const percentsMin = { refusal: 30, reversal: 5, 'return of a part': 20, 'return of several payments': 4 };
    await assertPromise('series of bookings', { runs: 2_000, cases: anySteps, percentsMin }, (steps) => {
      const bill = new Bill();
      const books = bill.openBooks();
      const kinds = steps.flatMap((step, at) => {
        const [eventId, before] = [`step-${at}`, bill.paidCents];
        const named = standingPayments(bill.read().history).find(
          (one) => one.eventId === `step-${step.stepNo}`,
        );
        const back = before === 0n ? 0n : -step.cents;
        const change = {
          PAID: step.cents,
          RETURNED: back,
          FAILED: back,
          REVERSED: -centsOf(named?.amount ?? null),
        }[step.outcome];
        const book = () => bill.write(books.book(bankResultOfStep(step), eventId));
        if (step.outcome === 'REVERSED' ? named === undefined : before + change < 0n) {
          expect(refusalOf(book)).to.equal(NOTHING_TO_TAKE_BACK);
          expect(centsOf(books.paid), 'paid after a refusal').to.equal(before);
          return ['refusal'];
        }
        const bookings = book();
        const paid = [bill.paidCents, centsOf(books.paid), centsOf(bill.openBooks().paid)];
        expect(paid, 'the rows, the books, and books that are read anew').to.deep.equal(
          Array(3).fill(before + change),
        );
        const own = bookings.filter(({ contentDigest }) => contentDigest !== null);
        expect(
          own.map((one) => [one.eventId, centsOf(one.moved)]),
          'the report’s own booking says how much has moved',
        ).to.deep.equal([[eventId, change < 0n ? -change : change]]);
        return [
          step.outcome === 'REVERSED' && 'reversal',
          bookings.some((one) => isRestEvent(one.eventId)) && 'return of a part',
          bookings.filter(({ payment }) => payment?.reversedEventId).length > 1 &&
            'return of several payments',
        ];
      });
      expectWholeReversals(bill);
      return kinds;
    });
  });

  /** Each reversal cancels one whole payment, and no payment is cancelled twice. */
  function expectWholeReversals({ payments }: Bill): void {
    const standing = new Map<string, bigint>();
    for (const { eventId, reversedEventId, amount } of payments)
      if (reversedEventId === null) standing.set(eventId, centsOf(amount));
      else {
        expect(standing.get(reversedEventId), 'the reversed payment').to.equal(-centsOf(amount));
        standing.delete(reversedEventId);
      }
    expect(new Set(payments.map(({ eventId }) => eventId)).size, 'event ids').to.equal(payments.length);
  }

  it('RES-10 taking back a payment and its return restores the paid amount, and releases nothing', async () => {
    const cases = fc.record({
      earlier: fc.array(anyCents, { maxLength: 3 }),
      paid: anyCents,
      returned: fc.option(anyCents, { freq: 4 }),
    });
    const percentsMin = {
      'no return': 17,
      'return of the payment': 3,
      'return of a part': 16,
      'return of more': 12,
    };
    await assertPromise(
      'bookings that are taken back',
      { runs: 2_000, cases, percentsMin },
      ({ earlier, paid, returned }) => {
        const bill = billAfter(earlier.map((cents) => `PAID ${centsText(cents)}`));
        const before = bill.paidCents;
        const payment = { ...bankResultOf(`PAID ${centsText(paid)}`), bookedEventId: 'payment' };
        bill.write(bill.openBooks().book(payment, 'payment'));
        const corrections: Booking[] = [];
        const hasReturn = returned !== null && returned <= before + paid;
        if (hasReturn) {
          bill.write(bill.openBooks().book(bankResultOf(`RETURNED ${centsText(returned)}`), 'return'));
          corrections.push(
            ...bill.write([
              bill.openBooks().redoPayment({ amount: centsText(returned), time: timeOf(1), paidTo: null }),
            ]),
          );
          expect(bill.paidCents, 'without the return').to.equal(before + paid);
        }
        corrections.push(...bill.write(bill.openBooks().undoPayment(payment, 'A mistake')));
        expect(bill.paidCents, 'without the payment').to.equal(before);
        expect(corrections.flatMap(({ release, failure }) => release ?? failure ?? [])).to.deep.equal([]);
        expectWholeReversals(bill);
        if (!hasReturn) return ['no return'];
        return [
          returned === paid
            ? 'return of the payment'
            : returned < paid
              ? 'return of a part'
              : 'return of more',
        ];
      },
    );
  });
});
