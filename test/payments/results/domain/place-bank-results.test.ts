/**
 * The places of the reports of a bill of 110 yuan, as they come one file or call after the other.
 * `../payment-state.test.ts` has the cases of a single file.
 */
import { expect } from 'chai';
import { centsText } from '../../../../src/domain/decimal-text.ts';
import { type BankResult, newBankResult } from '../../../../src/domain/payments/results/bank-result.ts';
import type { Payment } from '../../../../src/domain/payments/results/place.ts';
import { MISMATCHES } from '../../../../src/domain/payments/results/unmatched-result.ts';
import { Bill, timeOf } from './bill.ts';

/** `PAID 110 day=2 hour=9 serial=S1 OTHER_PERSON`. Only the outcome is needed. Hour 0 is a row with only a date. */
function valuesOf(text: string) {
  const [outcome, ...words] = text.split(' ') as [BankResult['outcome'], ...string[]];
  const named = (name: string) => words.find((one) => one.startsWith(`${name}=`))?.split('=')[1] ?? null;
  const amount = words.find((one) => /^\d/.test(one));
  return {
    outcome,
    amount: amount === undefined ? null : Number(amount).toFixed(2),
    time: timeOf(Number(named('day') ?? 1), Number(named('hour') ?? 10)),
    serialNo: named('serial'),
    reversedEventId: named('of'),
    doubt: MISMATCHES.find((one) => words.includes(one)) ?? null,
  };
}

type Step = (bill: Bill) => unknown;

/** Files with the same rows are the same file. */
const file =
  (...rows: string[]): Step =>
  (bill) =>
    bill.take(
      rows.map((row, at) =>
        newBankResult({ ...valuesOf(row), source: 'FILE', fileDigest: rows.join(), fileRow: `${at}` }),
      ),
    );
/** A result with a doubt was refused; one without has passed the checks of the API. */
const sentBy =
  (source: 'API' | 'HAND') =>
  (eventId: string, text: string): Step =>
  (bill) => {
    const values = valuesOf(text);
    bill.take([newBankResult({ ...values, source, eventId, contentDigest: eventId })], values.doubt === null);
  };
const [call, byHand] = [sentBy('API'), sentBy('HAND')];
const closed =
  (because: Payment['closedBecause']): Step =>
  (bill) => {
    bill.closedBecause = because;
  };
const release: Step = (bill) => bill.finishRelease();
/** These count from the oldest report. */
const dismiss =
  (at: number): Step =>
  (bill) =>
    bill.dismiss(bill.bankResults[at]!);
const book =
  (at: number): Step =>
  (bill) =>
    bill.book(bill.bankResults[at]!);

interface Case {
  readonly title: string;
  readonly steps: readonly Step[];
  /** Oldest first: the status, or why the report waits. */
  readonly places: readonly string[];
  readonly paid: string;
}

const CASES: Readonly<Record<string, readonly Case[]>> = {
  repeats: [
    {
      title: 'RES-2 the same file again stores nothing',
      steps: [file('PAID 110'), file('PAID 110')],
      places: ['BOOKED'],
      paid: '110.00',
    },
    {
      title: 'RES-2 an equal row of another file is a repeat',
      steps: [file('PAID 110'), file('PAID 110.00')],
      places: ['BOOKED', 'REPEAT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 an equal row of another day is a second payment',
      steps: [file('PAID 110'), file('PAID 110 day=2')],
      places: ['BOOKED', 'SECOND_PAYMENT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 the same serial number is a repeat on any day, and another one is a second payment',
      steps: [file('PAID 110 serial=S1'), file('PAID 110 serial=S1 day=2', 'PAID 110 serial=S2')],
      places: ['BOOKED', 'REPEAT', 'SECOND_PAYMENT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a row with only a date does not make one payment of two on that day',
      steps: [file('PAID 110 hour=0'), file('PAID 110 hour=9'), file('PAID 110 hour=15')],
      places: ['BOOKED', 'REPEAT', 'SECOND_PAYMENT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a file confirms an entry by hand of another day',
      steps: [byHand('E1', 'PAID 110 day=5'), file('PAID 110')],
      places: ['BOOKED', 'REPEAT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a file does not confirm a call of another day',
      steps: [call('E1', 'PAID 110 day=5'), file('PAID 110')],
      places: ['BOOKED', 'SECOND_PAYMENT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a further failure is a repeat',
      steps: [file('FAILED'), file('FAILED day=3')],
      places: ['BOOKED', 'REPEAT'],
      paid: '0.00',
    },
    {
      title: 'RES-2 a failure after a return is its repeat',
      steps: [file('PAID 110', 'RETURNED 110 day=2'), file('FAILED day=3')],
      places: ['BOOKED', 'BOOKED', 'REPEAT'],
      paid: '0.00',
    },
    {
      title: 'RES-2 a further failure with its own serial number takes back a payment that is reported later',
      steps: [
        file('FAILED serial=S1'),
        file('FAILED day=3 serial=S2'),
        file('PAID 110 day=2 serial=S2'),
        book(2),
        book(1),
      ],
      places: ['BOOKED', 'BOOKED', 'BOOKED'],
      paid: '0.00',
    },
    {
      title: 'RES-2 a dismissed row stands for its repeat in another file',
      steps: [file('PAID 120'), dismiss(0), file('PAID 120.00')],
      places: ['DISMISSED', 'REPEAT'],
      paid: '0.00',
    },
    {
      title: 'RES-2 a dismissed result of the API does not hide the bank’s file',
      steps: [call('E1', 'PAID 110 REFUSED_WITH_OTHERS'), dismiss(0), file('PAID 110')],
      places: ['DISMISSED', 'BOOKED'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a refused result is booked when its event comes again and fits',
      steps: [call('E1', 'PAID 110 REFUSED_WITH_OTHERS'), call('E1', 'PAID 110')],
      places: ['BOOKED'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a refused result is booked when a file confirms it',
      steps: [call('E1', 'PAID 110 REFUSED_WITH_OTHERS'), file('PAID 110')],
      places: ['BOOKED', 'REPEAT'],
      paid: '110.00',
    },
    {
      title: 'RES-2 a payment that is reported again after its reversal waits',
      steps: [call('E1', 'PAID 110'), call('E2', 'REVERSED 110 of=E1'), file('PAID 110')],
      places: ['BOOKED', 'BOOKED', 'PAID_AFTER_FAILURE'],
      paid: '0.00',
    },
    {
      title: 'RES-7 the file that had confirmed an entry by hand waits when that is reversed',
      steps: [byHand('E1', 'PAID 110'), file('PAID 110'), byHand('E2', 'REVERSED 110 of=E1')],
      places: ['BOOKED', 'PAID_AFTER_FAILURE', 'BOOKED'],
      paid: '0.00',
    },
    {
      title: 'RES-11 a payment to another person is no repeat of the right one',
      steps: [file('PAID 110'), file('PAID 110 OTHER_PERSON')],
      places: ['BOOKED', 'OTHER_PERSON'],
      paid: '110.00',
    },
  ],

  'payments and failures': [
    {
      title: 'RES-9 a failure after a payment waits',
      steps: [file('PAID 110'), file('FAILED day=2')],
      places: ['BOOKED', 'FAILED_AFTER_PAYMENT'],
      paid: '110.00',
    },
    {
      title: 'RES-9 a payment after a failure waits',
      steps: [file('FAILED'), file('PAID 110 day=2')],
      places: ['BOOKED', 'PAID_AFTER_FAILURE'],
      paid: '0.00',
    },
    {
      title: 'RES-9 a payment and a failure in one file both wait',
      steps: [file('PAID 110', 'FAILED')],
      places: ['CONTRADICTED', 'CONTRADICTED'],
      paid: '0.00',
    },
    {
      title: 'RES-13 a failure with another serial number does not take back the payment of its day',
      steps: [file('FAILED hour=0 serial=S1', 'PAID 110 hour=0 serial=S2'), book(0), book(1)],
      places: ['BOOKED', 'BOOKED'],
      paid: '110.00',
    },
    {
      title: 'RES-9 a second part in a later file waits',
      steps: [file('PAID 70 serial=S1'), file('PAID 40 serial=S2')],
      places: ['BOOKED', 'SECOND_PAYMENT'],
      paid: '70.00',
    },
    {
      title: 'RES-9 one fen more than the bill waits',
      steps: [file('PAID 110.01')],
      places: ['MORE_THAN_THE_BILL'],
      paid: '0.00',
    },
    ...(['ORDER_VOID', 'OTHER_VERSION', 'BILL_NOT_HELD'] as const).map((because) => ({
      title: `RES-9 a payment waits if its order expects no result: ${because}`,
      steps: [closed(because), file('PAID 110')],
      places: [because],
      paid: '0.00',
    })),
  ],

  returns: [
    {
      title: 'RES-9 the return of a whole payment is booked after the order was voided',
      steps: [file('PAID 110'), closed('ORDER_VOID'), file('RETURNED 110 day=3')],
      places: ['BOOKED', 'BOOKED'],
      paid: '0.00',
    },
    {
      title: 'RES-9 a second return of a payment that has come back waits, also when its file comes again',
      steps: [
        file('PAID 40', 'PAID 70 day=2'),
        ...[1, 2].map(() => file('RETURNED 40 day=3', 'RETURNED 40 day=3')),
      ],
      places: ['BOOKED', 'BOOKED', 'BOOKED', 'NO_SUCH_PAYMENT'],
      paid: '70.00',
    },
    {
      title: 'RES-9 a part that comes back waits',
      steps: [file('PAID 110'), file('RETURNED 40 day=3')],
      places: ['BOOKED', 'NO_SUCH_PAYMENT'],
      paid: '110.00',
    },
    {
      title: 'RES-6 a return and its payment are both booked, also if the return’s file comes first',
      steps: [file('RETURNED 110 day=3'), release, file('PAID 110')],
      places: ['BOOKED', 'BOOKED'],
      paid: '0.00',
    },
    {
      title: 'RES-6 a payment that was made after the return waits',
      steps: [file('RETURNED 110 day=3'), file('PAID 110 day=4')],
      places: ['BOOKED', 'PAID_AFTER_FAILURE'],
      paid: '0.00',
    },
    {
      title: 'RES-6 a return that comes before the parts of its payment keeps its amount',
      steps: [
        file('RETURNED 110 day=3 serial=R'),
        release,
        file('PAID 70 serial=S1'),
        file('PAID 40 serial=S2'),
        book(1),
        book(2),
        book(0),
      ],
      places: ['BOOKED', 'BOOKED', 'BOOKED'],
      paid: '0.00',
    },
    {
      title:
        'RES-2 a part that has reopened an early return fits when it comes again, until the bill is released',
      steps: [file('RETURNED 110 day=3'), file('PAID 40'), file('PAID 40')],
      places: ['NO_SUCH_PAYMENT', 'BOOKED'],
      paid: '40.00',
    },
    {
      title: 'RES-6 a waiting return is booked with its payment',
      steps: [call('E1', 'RETURNED 110 day=3 NO_SUCH_PAYMENT'), call('E2', 'PAID 110')],
      places: ['BOOKED', 'BOOKED'],
      paid: '0.00',
    },
    {
      title: 'RES-2 RES-6 a return from before its payment still waits when its file comes again',
      steps: [
        file('PAID 70', 'PAID 40 day=3'),
        ...[1, 2].map(() => file('RETURNED 70 day=3', 'RETURNED 40')),
      ],
      places: ['BOOKED', 'BOOKED', 'BOOKED', 'NO_SUCH_PAYMENT'],
      paid: '40.00',
    },
    {
      title: 'RES-6 a waiting return is not booked with a payment that is entered by hand',
      steps: [call('E1', 'RETURNED 110 day=3 NO_SUCH_PAYMENT'), byHand('E2', 'PAID 110')],
      places: ['NO_SUCH_PAYMENT', 'BOOKED'],
      paid: '110.00',
    },
  ],
};

for (const [subject, cases] of Object.entries(CASES))
  describe(`payments: the places of ${subject}`, () => {
    for (const { title, steps, places, paid } of cases)
      it(title, () => {
        const bill = new Bill();
        for (const step of steps) step(bill);
        expect({
          places: bill.bankResults.map(({ status, mismatch }) => (status === 'OPEN' ? mismatch : status)),
          paid: centsText(bill.paidCents),
        }).to.deep.equal({ places, paid });
      });
  });
