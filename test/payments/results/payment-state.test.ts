/** The state of a payment, and the places of its reports, without a database. */
import { expect } from 'chai';
import { type BankResult, newBankResult } from '../../../src/domain/payments/results/bank-result.ts';
import { stateOfPayment } from '../../../src/domain/payments/results/payment-state.ts';
import { placeBankResults } from '../../../src/domain/payments/results/place-bank-results.ts';

/** `PAID 50 S1` is a row of one file, with its amount and serial number. */
function rowsOf(text: string): BankResult[] {
  return text.split(', ').map((row, at) => {
    const [outcome, amount = null, serialNo = null] = row.split(' ') as [
      BankResult['outcome'],
      string?,
      string?,
    ];
    return newBankResult({ outcome, amount, serialNo, source: 'FILE', fileDigest: 'F', fileRow: `${at}` });
  });
}

function permutations<Item>(items: readonly Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) => permutations(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

const UNANSWERED = {
  amount: '100',
  closedBecause: null,
  history: { payments: [], failures: [] },
  bankResults: [],
};
const placesOf = (bankResults: BankResult[]) =>
  placeBankResults(UNANSWERED, bankResults)
    .places.map(({ outcome, status }) => `${outcome} ${status}`)
    .sort()
    .join(', ');

describe('payments: the state of a payment', () => {
  const cases = [
    ['PAID 100', 'PAID', 'PAID BOOKED'],
    ['PAID 50, PAID 50', 'PAID', 'PAID BOOKED, PAID BOOKED'],
    ['PAID 100 S1, PAID 100 S2', 'PAID_TOO_MUCH', 'PAID BOOKED, PAID OPEN'],
    ['PAID 60, PAID 60', 'PAID_TOO_MUCH', 'PAID OPEN, PAID OPEN'],
    ['PAID 100, FAILED', 'DISPUTED', 'FAILED OPEN, PAID OPEN'],
    ['FAILED, FAILED', 'FAILED', 'FAILED BOOKED, FAILED REPEAT'],
    ['RETURNED 100', 'CAME_BACK', 'RETURNED BOOKED'],
    ['RETURNED 10', 'UNANSWERED', 'RETURNED OPEN'],
    ['PAID 100, RETURNED', 'PAID', 'PAID BOOKED, RETURNED BOOKED'],
    ['PAID 100, RETURNED 10', 'PAID', 'PAID BOOKED, RETURNED OPEN'],
    ['PAID 100 S1, PAID 100 S2, RETURNED 100', 'PAID_TOO_MUCH', 'PAID BOOKED, PAID OPEN, RETURNED BOOKED'],
    ['PAID 100, FAILED, RETURNED 100', 'DISPUTED', 'FAILED OPEN, PAID OPEN, RETURNED OPEN'],
  ] as const;
  for (const [rows, state, places] of cases)
    it(`RES-9 ${rows} is ${state}, in every order of the rows`, () => {
      for (const bankResults of permutations(rowsOf(rows)))
        expect([stateOfPayment(bankResults, '100').state, placesOf(bankResults)]).to.deep.equal([
          state,
          places,
        ]);
    });

  it('RES-2 another kind of source confirms one payment, and no more', () => {
    const call = newBankResult({ outcome: 'PAID', amount: '100', source: 'API', eventId: 'E1' });
    for (const bankResults of permutations([call, ...rowsOf('PAID 100 S1, PAID 100 S2')]))
      expect(placesOf(bankResults)).to.equal('PAID BOOKED, PAID OPEN, PAID REPEAT');
  });
});

describe('payments: a result of the API beside a waiting one', () => {
  it('RES-2 a refused event with a new id is its repeat only at the same time', () => {
    const paid = (eventId: string, time: string) =>
      newBankResult({
        outcome: 'PAID',
        source: 'API',
        amount: '120.00',
        eventId,
        contentDigest: eventId,
        time,
      });
    const refused = {
      id: '1',
      status: 'OPEN',
      mismatch: 'REFUSED_WITH_OTHERS',
      doubt: 'REFUSED_WITH_OTHERS',
      repeatOfId: null,
      bookedEventId: null,
    } as const;
    const times = ['2026-03-12T08:00:00.000Z', '2026-03-10T08:00:00.000Z'];
    const payment = {
      amount: '120.00',
      closedBecause: null,
      history: { payments: [], failures: [] },
      bankResults: [{ ...paid('a', times[0]!), ...refused }],
    };
    expect(
      times.map((time) => placeBankResults(payment, [paid('b', time)], true).places[0]!.status),
    ).to.deep.equal(['REPEAT', 'OPEN']);
  });
});
