/** What holds for the reports of a bill of 110 yuan: for any files and refused calls, and for those of an honest bank. */
import { expect } from 'chai';
import * as fc from 'fast-check';
import { centsOf } from '../../../../src/domain/decimal-text.ts';
import {
  type BankResult,
  newBankResult,
  type PlacedBankResult,
} from '../../../../src/domain/payments/results/bank-result.ts';
import { assertPromise } from '../../../support/run/promises.ts';
import { Bill, timeOf } from './bill.ts';

const BILL_CENTS = 11_000n;
const anyClosing = fc.constantFrom(
  null,
  null,
  null,
  null,
  null,
  'ORDER_VOID',
  'OTHER_VERSION',
  'BILL_NOT_HELD',
);

function fileOf(
  rows: readonly (Pick<BankResult, 'outcome'> & Partial<BankResult>)[],
  no: number,
): BankResult[] {
  return rows.map((row, at) =>
    newBankResult({ ...row, source: 'FILE', fileDigest: `file-${no}`, fileRow: `${at}` }),
  );
}

/** The money that has left the bank. */
function moneyOf(bankResults: readonly Pick<BankResult, 'outcome' | 'amount'>[]): bigint {
  return bankResults.reduce(
    (sum, { outcome, amount }) => sum + (outcome === 'PAID' ? 1n : -1n) * centsOf(amount),
    0n,
  );
}
const withStatus = ({ bankResults }: Bill, status: PlacedBankResult['status']) =>
  bankResults.filter((one) => one.status === status);

describe('payments: the places of any bank results', () => {
  /** Few values, so that many reports repeat or contradict each other. */
  const anyRow = fc
    .record({
      outcome: fc.constantFrom('PAID', 'PAID', 'PAID', 'FAILED', 'RETURNED', 'RETURNED'),
      amount: fc.constantFrom('110.00', '110.00', '110.00', '110.00', '70.00', '40.00'),
      time: fc.constantFrom(timeOf(1), timeOf(1), timeOf(3), null),
      serialNo: fc.constantFrom(null, null, 'S1', 'S2'),
      doubt: fc.constantFrom(...Array<null>(10).fill(null), 'OTHER_PERSON', 'MAY_BE_OLD'),
    })
    .map((row) => (row.outcome === 'FAILED' ? { ...row, amount: null } : row));
  const anyDelivery = fc.record({
    rows: fc.array(anyRow, { minLength: 1, maxLength: 3 }),
    isRefusedCall: fc.constantFrom(false, false, false, true),
    isAfterRelease: fc.boolean(),
    /** Before it comes, a person dismisses what waits. */
    isAfterDismissal: fc.constantFrom(false, false, false, true),
  });
  const cases = fc.record({
    closedBecause: anyClosing,
    deliveries: fc.array(anyDelivery, { minLength: 1, maxLength: 4 }),
  });
  type Delivery = typeof anyDelivery extends fc.Arbitrary<infer One> ? One : never;

  function bankResultsOf({ rows, isRefusedCall }: Delivery, no: number): BankResult[] {
    if (!isRefusedCall) return fileOf(rows, no);
    const event = { eventId: `call-${no}`, contentDigest: 'digest', serialNo: null };
    return [newBankResult({ ...rows[0]!, ...event, source: 'API', doubt: 'REFUSED_WITH_OTHERS' })];
  }

  function prepare(bill: Bill, { isAfterRelease, isAfterDismissal }: Delivery): void {
    if (isAfterRelease) bill.finishRelease();
    if (isAfterDismissal) for (const bankResult of withStatus(bill, 'OPEN')) bill.dismiss(bankResult);
  }

  const kindsOf = (bill: Bill) => [
    ...bill.bankResults.map(({ status }) => status),
    bill.paidCents > 0n && 'paid',
    bill.payments.some(({ reversedEventId }) => reversedEventId !== null) && 'payment taken back',
  ];
  const percentsMin = { OPEN: 45, REPEAT: 20, DISMISSED: 14, paid: 9, 'payment taken back': 7 };

  it('RES-1 RES-9 RES-11 no bank result is dropped, and only clear bank results of an expected result pay, at most the bill', async () => {
    await assertPromise(
      'places of any reports',
      { runs: 2_000, cases, percentsMin },
      ({ closedBecause, deliveries }) => {
        const bill = new Bill('110.00', closedBecause);
        for (const [no, delivery] of deliveries.entries()) {
          prepare(bill, delivery);
          const [before, arrivals] = [[...bill.bankResults], bankResultsOf(delivery, no)];
          bill.take(arrivals);
          expect(bill.bankResults.length, 'stored reports').to.equal(before.length + arrivals.length);
          for (const [at, { status, outcome }] of before.entries())
            if (status === 'DISMISSED' || (status === 'BOOKED' && outcome === 'PAID'))
              expect(bill.bankResults[at]!.status, 'only a person changes this').to.equal(status);
          expect(bill.paidCents >= 0n && bill.paidCents <= BILL_CENTS, `paid ${bill.paidCents}`).to.equal(
            true,
          );
        }
        for (const { status, mismatch, repeatOfId, doubt } of bill.bankResults) {
          if (status === 'OPEN') expect(mismatch, 'why it waits').not.to.equal(null);
          if (status === 'BOOKED') expect(doubt, 'the doubt of a booked report').to.equal(null);
          if (status !== 'REPEAT') continue;
          const original = bill.bankResults.find(({ id }) => id === repeatOfId)!;
          expect(original.status, 'the original').not.to.equal('REPEAT');
          expect(original.doubt === 'OTHER_PERSON', 'about another person').to.equal(
            doubt === 'OTHER_PERSON',
          );
        }
        const hasMovedMoney = ({ bookedEventId }: PlacedBankResult) =>
          bill.payments.some((one) => one.eventId === bookedEventId);
        expect(moneyOf(withStatus(bill, 'BOOKED').filter(hasMovedMoney)), 'booked reports').to.equal(
          bill.paidCents,
        );
        if (closedBecause !== null) expect(withStatus(bill, 'BOOKED')).to.deep.equal([]);
        return kindsOf(bill);
      },
    );
  });

  it('RES-2 a file or call that comes again, once the first one’s release is done, stores and books nothing more', async () => {
    await assertPromise(
      'reports that come again',
      { runs: 1_000, cases, percentsMin },
      ({ closedBecause, deliveries }) => {
        const bill = new Bill('110.00', closedBecause);
        const state = () =>
          `${bill.bankResults.map(({ status }) => status)}; ${bill.payments.map(({ amount }) => amount)}`;
        for (const [no, delivery] of deliveries.entries()) {
          prepare(bill, delivery);
          bill.take(bankResultsOf(delivery, no));
          bill.finishRelease();
          const before = state();
          bill.take(bankResultsOf(delivery, no));
          expect(state()).to.equal(before);
        }
        return kindsOf(bill);
      },
    );
  });
});

describe('payments: the places of an honest bank’s results', () => {
  /** The bank pays whole, in parts or twice, and some payments come back. Each movement has a serial number. */
  const anyMovements = fc
    .array(
      fc.record({ amount: fc.constantFrom('110.00', '110.00', '70.00', '40.00'), comesBack: fc.boolean() }),
      {
        minLength: 1,
        maxLength: 3,
      },
    )
    .map((payments) =>
      payments.flatMap(({ amount, comesBack }, at) => [
        { outcome: 'PAID' as const, amount, time: timeOf(1), serialNo: `P${at}` },
        ...(comesBack ? [{ outcome: 'RETURNED' as const, amount, time: timeOf(3), serialNo: `R${at}` }] : []),
      ]),
    );
  /** Files overlap and come in any order. The last has all movements. */
  const cases = anyMovements.chain((movements) =>
    fc.record({
      closedBecause: anyClosing,
      isReleasedAtOnce: fc.boolean(),
      files: fc.array(fc.shuffledSubarray(movements, { minLength: 1 }), { maxLength: 3 }),
      last: fc.shuffledSubarray(movements, { minLength: movements.length }),
    }),
  );
  type Case = typeof cases extends fc.Arbitrary<infer One> ? One : never;

  function billOf({ closedBecause, isReleasedAtOnce, files, last }: Case): Bill {
    const bill = new Bill('110.00', closedBecause);
    for (const [no, rows] of [...files, last].entries()) {
      bill.take(fileOf(rows, no));
      if (isReleasedAtOnce) bill.finishRelease();
    }
    return bill;
  }

  const kindsOf = (bill: Bill, { files }: Case) => [
    ...bill.bankResults.map(({ outcome, status }) => `${outcome} ${status}`),
    files[0]?.every(({ outcome }) => outcome === 'RETURNED') === true && 'return before its payment',
  ];
  const percentsMin = {
    ...{ 'PAID BOOKED': 28, 'PAID OPEN': 38, 'PAID REPEAT': 36, 'RETURNED BOOKED': 17, 'RETURNED OPEN': 24 },
    'return before its payment': 3,
  };

  it('BNK-1 BNK-3 the bank’s money is booked or waits, and booking all that waits gives the bank’s sum', async () => {
    await assertPromise('reports of an honest bank', { runs: 1_500, cases, percentsMin }, (one) => {
      const bill = billOf(one);
      const [waiting, kinds] = [withStatus(bill, 'OPEN'), kindsOf(bill, one)];
      expect(bill.paidCents + moneyOf(waiting), 'booked and waiting').to.equal(moneyOf(one.last));
      for (const outcome of ['PAID', 'RETURNED'])
        for (const bankResult of waiting) if (bankResult.outcome === outcome) bill.book(bankResult);
      expect(bill.paidCents, 'after booking all').to.equal(moneyOf(one.last));
      return kinds;
    });
  });

  it('RES-9 the order of the rows in each file changes neither what is booked nor what waits', async () => {
    const placesOf = (bill: Bill) =>
      bill.bankResults
        .map(({ serialNo, status }) => `${serialNo} ${status}`)
        .sort()
        .join();
    await assertPromise('order of the rows of files', { runs: 1_000, cases, percentsMin }, (one) => {
      const bill = billOf(one);
      const reversed = billOf({
        ...one,
        files: one.files.map((rows) => rows.toReversed()),
        last: one.last.toReversed(),
      });
      expect([placesOf(reversed), reversed.paidCents]).to.deep.equal([placesOf(bill), bill.paidCents]);
      return kindsOf(bill, one);
    });
  });
});
