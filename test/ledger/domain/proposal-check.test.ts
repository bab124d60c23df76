/**
 * Cases of the check of proposals, in yuan. A bill is [rent, proposal, deduction], under the number of its month. A
 * result is the rest that has passed, or else its code. Today is in September, unless a case says otherwise.
 */
import { expect } from 'chai';
import { checkProposals } from '../../../src/domain/ledger/proposal-check.ts';
import { MemoryStation, monthOf } from './memory-station.ts';
import { itPlays } from './station-cases.ts';

const QUARTER = { 7: [100, 0], 8: [100, 0], 9: [100, 300] } as const;
const KEEP = { keepsExcess: true };

describe('the check of proposals: what a station has earned', () => {
  itPlays(
    'AMT-5 the kept excess of a RENT bill is kept whole, although its deduction had counted as earned',
    {},
    [(s) => s.receive({ 7: [100, 0, 120] }).push({ 8: [100, 'RENT', 10] }), { results: { 8: 'HELD' } }],
    [
      (s) =>
        s
          .approve(8, KEEP)
          .pay(8)
          .receive({ 9: [100, 100] }),
      { results: { 9: 100 } },
    ],
  );

  itPlays(
    'AMT-1 the proposal is paid, not the rent',
    {},
    [(s) => s.receive({ 8: [100, 80] }), { results: { 8: 80 } }],
    [(s) => s.pay(8), { results: {}, withheld: [20] }],
  );

  itPlays(
    'AMT-1 a proposal of 0 and a missing proposal claim nothing',
    {},
    [(s) => s.receive({ 7: [100, 0], 8: [100, null] }), { results: {} }],
    [(s) => s.receive({ 9: [100, 300] }), { results: { 9: 300 } }],
  );

  itPlays(
    'AMT-4 a proposal can take our rent, the opening balance and the deductions to the last fen',
    { opening: -120 },
    [(s) => s.receive({ 7: [250, 0], 8: [250, 350, 30] }), { results: { 8: 350 } }],
    [(s) => s.push({ 8: [250, 350.01, 30] }), { results: { 8: 'HELD' }, shows: { 8: { excess: '0.01' } } }],
  );

  itPlays(
    'AMT-4 the rest of a partly paid bill passes',
    {},
    [(s) => s.receive({ 8: [100, 100] }).pay(8, 35), { results: { 8: 65 } }],
    [(s) => s.pay(8, 65), { results: {} }],
  );

  itPlays(
    'AMT-4 an earlier bill claims its rent first, unless it is rejected',
    {},
    [(s) => s.receive({ 7: [100, 100], 8: [100, 200] }), { results: { 7: 100, 8: 'HELD' } }],
    [(s) => s.reject(7), { results: { 8: 200 } }],
  );

  itPlays('AMT-4 a held bill claims nothing', {}, [
    (s) => s.receive({ 7: [100, 130], 8: [100, 200] }),
    { results: { 7: 'HELD', 8: 200 } },
  ]);

  itPlays('AMT-4 a held bill shows its sum', {}, [
    (s) => s.receive({ 7: [100, 100], 8: [100, 150, 10] }),
    {
      shows: {
        8: { ourRent: '200.00', deductions: '10.00', claimed: '100.00', available: '90.00', excess: '60.00' },
      },
    },
  ]);

  itPlays(
    'AMT-4 a later deduction holds an earlier month only as far as the later rent does not cover it',
    {},
    [(s) => s.receive({ 7: [100, 100], 8: [100, 90, 10] }), { results: { 7: 100, 8: 90 } }],
    [(s) => s.push({ 8: [100, 0, 130] }), { results: { 7: 'HELD' }, shows: { 7: { excess: '30.00' } } }],
  );

  itPlays('AMT-4 the deduction of a rejected bill does not count', {}, [
    (s) => s.receive({ 7: [100, 90, 10], 8: [100, 200] }).reject(7),
    { results: { 8: 200 } },
  ]);

  itPlays(
    'AMT-4 AMT-6 an earlier bill is held if a later one that has its rent is in an order or paid',
    {},
    [(s) => s.setOurRents({ 7: 100 }).receive({ 8: [100, 200] }), { results: { 8: 200 } }],
    [(s) => s.order(8).push({ 7: [100, 100] }), { results: { 7: 'HELD', 8: 200 } }],
    [(s) => s.pay(8), { results: { 7: 'HELD' } }],
  );

  itPlays(
    'AMT-6 a bill in an order claims its rest even if it is held or rejected, until it is released',
    {},
    [
      (s) =>
        s
          .receive({ 7: [100, 100], 8: [100, 100] })
          .order(7)
          .setOurRents({ 7: 50 }),
      { results: { 7: 'HELD', 8: 'HELD' } },
    ],
    [(s) => s.reject(7), { results: { 7: 'HELD', 8: 'HELD' } }],
    [(s) => s.pay(7, 0), { results: { 8: 100 } }],
  );

  itPlays(
    'AMT-4 an overpayment holds the next bill until it is offset',
    {},
    [(s) => s.receive({ 7: [130, 130] }).pay(7)],
    [(s) => s.receive({ 7: [100, 100], 8: [100, 100] }), { results: { 8: 'HELD' } }],
    [(s) => s.payOutside(7, -30).payOutside(8, 30), { results: { 8: 70 } }],
  );

  itPlays('AMT-4 a proposal without a bill of ours is held', {}, [
    (s) => s.push({ 8: [100, 100] }),
    { results: { 8: 'HELD' } },
  ]);

  itPlays(
    'AMT-4 a RENT bill is checked only at a station with proposals',
    {},
    [(s) => s.push({ 7: [100, 'RENT'] }), { results: { 7: 100 } }],
    [(s) => s.receive({ 8: [100, 100] }), { results: { 7: 'HELD', 8: 100 } }],
  );
});

describe('the check of proposals: when a bill is due', () => {
  itPlays('AMT-3 THIS_QUARTER pays the quarter in its last month', { cycle: 'THIS_QUARTER' }, [
    (s) => s.receive(QUARTER),
    { results: { 9: 300 } },
  ]);

  itPlays(
    'AMT-3 LAST_QUARTER pays the quarter in the month after it',
    { cycle: 'LAST_QUARTER' },
    [
      (s) => s.receive(QUARTER),
      { results: { 9: 'NOT_DUE' }, shows: { 9: { excess: '0.00', early: '300.00' } } },
    ],
    [(s) => s.beginMonth(10), { results: { 9: 300 } }],
  );

  itPlays(
    'AMT-3 QUARTER_AHEAD pays the quarter in its first month',
    { cycle: 'QUARTER_AHEAD', today: 7 },
    [(s) => s.receive({ 7: [100, 300] }), { results: { 7: 'HELD' } }],
    [(s) => s.setOurRents({ 8: 100, 9: 100 }), { results: { 7: 300 } }],
  );

  itPlays(
    'AMT-3 LAST_BILL pays up to our newest bill',
    { cycle: 'LAST_BILL' },
    [(s) => s.push({ 7: [100, 200] }), { shows: { 7: { result: 'HELD', excess: '200.00' } } }],
    [(s) => s.setOurRents({ 7: 100, 8: 100 }), { results: { 7: 200 } }],
  );

  itPlays(
    'AMT-3 a RENT bill after the cut-off is not due, even if earlier rent is unclaimed',
    { cycle: 'LAST_MONTH' },
    [
      (s) => s.setOurRents({ 8: 100 }).receive({ 9: [100, 'RENT'] }),
      { shows: { 9: { result: 'NOT_DUE', early: '100.00' } } },
    ],
    [(s) => s.beginMonth(10), { results: { 9: 100 } }],
  );

  itPlays(
    'AMT-4 a proposal after the cut-off passes as far as earlier rent is unclaimed',
    { cycle: 'LAST_MONTH' },
    [(s) => s.receive({ 8: [100, 0], 9: [100, 100] }), { results: { 9: 100 } }],
    [(s) => s.push({ 9: [100, 200] }), { shows: { 9: { result: 'HELD', excess: '0.00', early: '100.00' } } }],
  );

  itPlays(
    'AMT-3 AMT-4 the deduction of a month that is not due does not hold a month that is due',
    { cycle: 'LAST_MONTH' },
    [(s) => s.receive({ 8: [100, 100], 9: [100, 90, 10] }), { results: { 8: 100, 9: 'NOT_DUE' } }],
  );

  itPlays(
    'AMT-4 a deduction after the cut-off is covered only by rent that our own bill has too',
    { cycle: 'LAST_MONTH' },
    [(s) => s.receive({ 8: [100, 100], 9: [200, 0, 150] }), { results: { 8: 100 } }],
    [(s) => s.setOurRents({ 9: 100 }), { shows: { 8: { result: 'HELD', excess: '50.00' } } }],
  );

  itPlays(
    'AMT-5 a held bill names the part that an approval would pay early, and the month that covers it',
    { cycle: 'LAST_MONTH' },
    [(s) => s.receive({ 8: [100, 130], 9: [100, 100] }), { results: { 8: 'HELD', 9: 100 } }],
    [
      (s) => s.pay(9),
      { shows: { 8: { result: 'HELD', excess: '30.00', early: '100.00', waitsFor: '2025-09' } } },
    ],
    [(s) => s.push({ 8: [100, 100] }), { shows: { 8: { result: 'HELD', excess: '0.00', early: '100.00' } } }],
    [(s) => s.beginMonth(10), { results: { 8: 100 } }],
  );

  itPlays(
    'AMT-5 a bill that is not due shows the excess that no later cut-off will cover',
    { cycle: 'LAST_QUARTER' },
    [
      (s) =>
        s
          .setOurRents({ 7: 100 })
          .receive({ 8: [100, 200] })
          .approve(8)
          .pay(8),
    ],
    [
      (s) => s.push({ 7: [100, 100] }),
      { shows: { 7: { result: 'NOT_DUE', excess: '100.00', early: '0.00' } } },
    ],
    [(s) => s.beginMonth(10), { shows: { 7: { result: 'HELD', excess: '100.00' } } }],
  );

  itPlays(
    'AMT-5 later rent covers what was paid early only after its own deduction',
    { cycle: 'LAST_MONTH' },
    [(s) => s.receive({ 8: [100, 0], 9: [100, 100, 30] }).pay(9)],
    [(s) => s.push({ 8: [100, 100] }), { shows: { 8: { result: 'HELD', excess: '30.00', early: '70.00' } } }],
  );

  itPlays(
    'AMT-5 an approval does not end because its bill becomes due',
    { cycle: 'LAST_MONTH' },
    [
      (s) => s.receive({ 9: [100, 100, 10] }).approve(9),
      { shows: { 9: { excess: '10.00', early: '90.00' } } },
    ],
    [(s) => s.beginMonth(10), { results: { 9: 'APPROVED' } }],
  );

  itPlays(
    'AMT-5 an approval lasts while the excess stays the same, whichever sum gave it',
    {},
    [(s) => s.receive({ 9: [100, 130] }).approve(9)],
    [
      (s) => Object.assign(s.bills.get(9)!.approval!, { overForGood: '0.00' }),
      { results: { 9: 'APPROVED' } },
    ],
  );

  itPlays(
    'AMT-5 later bills that are only ordered early are no excess of an earlier one',
    {},
    [
      (s) =>
        s
          .receive({ 6: [100, 100], 7: [100, 100], 8: [100, 100] })
          .order(6)
          .order(7)
          .order(8),
    ],
    [(s) => s.setCycle('LAST_QUARTER'), { shows: { 6: { result: 'HELD', excess: '0.00' } } }],
  );
});

describe('the check of proposals: approvals', () => {
  itPlays(
    'AMT-5 an approval does not raise the balance, and outlasts a part payment',
    {},
    [
      (s) => s.receive({ 7: [100, 130], 8: [100, 100] }).approve(7),
      { results: { 7: 'APPROVED', 8: 'HELD' }, opening: 0 },
    ],
    [(s) => s.pay(7, 50), { results: { 7: 'APPROVED', 8: 'HELD' }, shows: { 7: { rest: '80.00' } } }],
  );

  itPlays(
    'AMT-4 AMT-5 a RENT bill without ours that was paid before any proposal takes no rent from an early proposal',
    { cycle: 'LAST_YEAR' },
    [
      (s) =>
        s
          .push({ 7: [100, 'RENT'] })
          .approve(7)
          .pay(7),
      { results: {} },
    ],
    [(s) => s.receive({ 8: [100, 100] }), { results: { 8: 'NOT_DUE' }, shows: { 8: { excess: '0.00' } } }],
    [(s) => s.receive({ 8: [100, 100.01] }), { results: { 8: 'HELD' }, shows: { 8: { excess: '0.01' } } }],
  );

  itPlays('AMT-5 an approved later bill claims its rest before an earlier one', {}, [
    (s) => s.receive({ 7: [100, 100], 8: [100, 130] }).approve(8),
    { results: { 7: 'HELD', 8: 'APPROVED' } },
  ]);

  itPlays(
    'AMT-5 an approval ends for good when a figure grows, but not through another approval',
    {},
    [
      (s) =>
        s
          .receive({ 7: [100, 110], 8: [100, 220] })
          .approve(8)
          .approve(7),
      { results: { 7: 'APPROVED', 8: 'APPROVED' } },
    ],
    [(s) => s.push({ 7: [100, 110.01] }), { results: { 7: 'HELD', 8: 'HELD' } }],
    [(s) => s.push({ 7: [100, 110] }), { results: { 7: 'HELD', 8: 'HELD' } }],
  );

  itPlays(
    'AMT-5 an approval ends when the proposal grows, even if our rent grows too',
    {},
    [(s) => s.receive({ 8: [100, 130] }).approve(8)],
    [(s) => s.receive({ 8: [110, 140] }), { results: { 8: 'HELD' } }],
  );

  itPlays(
    'AMT-5 an approval ends when our rent falls, even if later rent covers the bill by today',
    {},
    [(s) => s.receive({ 7: [100, 130], 8: [100, 0] }).approve(7)],
    [(s) => s.setOurRents({ 7: 99.99 }), { results: { 7: 'HELD' } }],
  );

  itPlays(
    'AMT-5 an approval ends when a new cycle would make it pay early',
    {},
    [(s) => s.receive({ 9: [100, 130] }).approve(9)],
    [(s) => s.setCycle('LAST_MONTH'), { results: { 9: 'HELD' } }],
  );

  itPlays(
    'AMT-5 an approval to pay early does not cover an excess that arises later',
    { cycle: 'LAST_QUARTER' },
    [(s) => s.receive({ 7: [100, 100] }).approve(7), { results: { 7: 'APPROVED' } }],
    [(s) => s.setCycle(null).receive({ 8: [100, 0, 200] }), { results: { 7: 'HELD' } }],
  );

  itPlays('AMT-5 a kept excess is added to the opening balance, so the next full proposal passes', {}, [
    (s) => s.receive({ 7: [100, 130], 8: [100, 100], 9: [100, 100.01] }).approve(7, KEEP),
    { results: { 7: 'APPROVED', 8: 100, 9: 'HELD' }, opening: 30 },
  ]);

  itPlays('AMT-5 the household never keeps rent that is only not due yet', { cycle: 'LAST_QUARTER' }, [
    (s) => s.receive({ ...QUARTER, 9: [100, 350] }).approve(9, KEEP),
    { results: { 9: 'APPROVED' }, opening: 50 },
  ]);

  itPlays(
    'AMT-5 with LAST_BILL, our next bill does not take a kept excess away',
    { cycle: 'LAST_BILL' },
    [
      (s) =>
        s
          .receive({ 7: [100, 130] })
          .approve(7, KEEP)
          .pay(7),
    ],
    [(s) => s.receive({ 8: [100, 100] }), { results: { 8: 100 }, opening: 30 }],
  );

  describe('AMT-5 a kept excess of 500 leaves the opening balance', () => {
    const keep500 = [
      (s: MemoryStation) => s.receive({ 7: [100, 600], 8: [100, 600] }).approve(7, KEEP),
      { opening: 500 },
    ] as const;

    itPlays('as far as the proposal is lowered', {}, keep500, [
      (s) => s.push({ 7: [100, 120] }),
      { results: { 7: 'APPROVED', 8: 'HELD' }, opening: 20 },
    ]);

    itPlays('when the approval ends before the bill is paid', {}, keep500, [
      (s) => s.push({ 7: [100, 601] }),
      { results: { 7: 'HELD', 8: 'HELD' }, opening: 0 },
    ]);

    itPlays(
      'when it is refunded after its approval has ended, so that no credit is left',
      {},
      keep500,
      [
        (s) => s.pay(7).push({ 7: [100, 601] }),
        { shows: { 7: { result: 'HELD', excess: '1.00' } }, opening: 500 },
      ],
      [(s) => s.push({ 7: [100, 100] }).payOutside(7, -500), { results: { 8: 'HELD' }, opening: 0 }],
    );

    itPlays(
      'but not when it was paid, and a mistaken push ends the approval and is put right',
      {},
      [
        (s) =>
          s
            .receive({ 7: [100, 120] })
            .approve(7, { keepsExcess: true })
            .pay(7),
      ],
      [(s) => s.push({ 7: [100, 1200] }), { results: { 7: 'HELD' }, opening: 20 }],
      [(s) => s.push({ 7: [100, 120] }).receive({ 8: [100, 100] }), { results: { 8: 100 }, opening: 20 }],
    );

    it('but not while the bank’s report of its payment waits for a clerk', () => {
      const books = new MemoryStation()
        .receive({ 7: [100, 120] })
        .approve(7, { keepsExcess: true })
        .books();
      const waiting = [{ month: monthOf(7), amount: '120.00' }];
      const { endedApprovals, lapsed } = checkProposals({ ...books, payments: waiting });
      expect([[...endedApprovals], [...lapsed]]).to.deep.equal([[monthOf(7)], []]);
    });

    itPlays('when the bill is rejected', {}, keep500, [
      (s) => s.reject(7),
      { results: { 8: 'HELD' }, opening: 0 },
    ]);

    itPlays('when our own bills cover the proposal after all', {}, keep500, [
      (s) => s.setOurRents({ 6: 500 }),
      { results: { 7: 'APPROVED', 8: 'HELD' }, opening: 0 },
    ]);

    itPlays(
      'when the paid excess is refunded, but not before',
      {},
      keep500,
      [(s) => s.pay(7).push({ 7: [100, 100] }), { opening: 500 }],
      [(s) => s.payOutside(7, -500), { results: { 8: 'HELD' }, opening: 0 }],
    );
  });
});
