/**
 * Cases of proposals at a station that changes its owner or project company, in yuan. A bill is [rent, proposal], under
 * the number of its month. A result is the rest that has passed, or else its code. Today is in September.
 */
import { expect } from 'chai';
import { splitsPayments } from '../../../src/domain/ledger/books-by-period.ts';
import { MemoryStation } from './memory-station.ts';
import { itPlays } from './station-cases.ts';

const QUARTER = { 7: [100, 0], 8: [100, 0], 9: [100, 300] } as const;
const QUARTER_AHEAD = { 7: [100, 300], 8: [100, 0], 9: [100, 0] } as const;
const CROSSES = { result: 'HELD', crossesPeriods: true } as const;

describe('the books by period: a proposal that asks for the rent of another period', () => {
  for (const subject of ['OWNER', 'COMPANY'] as const)
    itPlays(
      `AMT-10 a quarter across a change of ${subject.toLowerCase()} is held until the months are proposed apart`,
      {},
      [
        (s) => s.receive(QUARTER).change(subject, 8),
        {
          shows: { 9: { ...CROSSES, excess: '100.00', ourRent: '200.00', fromMonth: '2025-08' } },
          withheld: [100, 200],
        },
      ],
      [(s) => s.push({ 7: [100, 100], 9: [100, 200] }), { results: { 7: 100, 9: 200 } }],
    );

  itPlays('AMT-10 an excess can be approved if the other period’s own bills claim all its rent', {}, [
    (s) => s.receive({ 7: [100, 100], 8: [100, 130] }).sell(8),
    { shows: { 8: { result: 'HELD', crossesPeriods: false } } },
  ]);

  itPlays('AMT-10 the seller is not paid the months of the buyer in advance', { cycle: 'QUARTER_AHEAD' }, [
    (s) => s.receive(QUARTER_AHEAD).sell(9),
    { shows: { 7: { ...CROSSES, excess: '100.00' } } },
  ]);

  itPlays('AMT-10 later rent of the buyer, which the bill could not pay, does not prevent its approval', {}, [
    (s) => s.receive(QUARTER_AHEAD).sell(9),
    { shows: { 7: { result: 'HELD', crossesPeriods: false } } },
  ]);

  itPlays(
    'AMT-10 a sale ends an approval that covered months of the seller for which our bills are missing',
    {},
    [(s) => s.setOurRents({ 9: 100 }).push(QUARTER).approve(9), { results: { 9: 'APPROVED' } }],
    [(s) => s.sell(9), { shows: { 9: CROSSES } }],
  );

  for (const keepsExcess of [false, true])
    itPlays(
      `AMT-10 an approval ends when its ${keepsExcess ? 'kept ' : ''}excess turns out to be the rent of the seller`,
      {},
      [
        (s) =>
          s
            .receive({ 9: [100, 300] })
            .sell(9)
            .approve(9, { keepsExcess }),
        { results: { 9: 'APPROVED' } },
      ],
      [(s) => s.setOurRents({ 7: 100, 8: 100 }), { shows: { 9: CROSSES }, opening: 0 }],
    );

  itPlays(
    'AMT-10 the opening balance belongs to the seller, and an excess to the owner who got it',
    { opening: 50 },
    [(s) => s.receive({ 7: [100, 150], 8: [100, 130] }).sell(8), { results: { 7: 150, 8: 'HELD' } }],
    [
      (s) =>
        s
          .approve(8)
          .pay(8)
          .receive({ 9: [100, 100] }),
      { results: { 7: 150, 9: 'HELD' } },
    ],
    [(s) => s.approve(9, { keepsExcess: true }), { withheld: [150, 100] }],
  );

  itPlays(
    'AMT-5 AMT-10 the kept excess of the buyer does not pass to the seller when its approval ends',
    {},
    [(s) => s.receive({ 7: [100, 100], 8: [100, 600] }).sell(8)],
    [(s) => s.approve(8, { keepsExcess: true }).pay(8), { withheld: [100, 0] }],
    [(s) => s.push({ 8: [100, 601] }), { withheld: [100, 0] }],
    [(s) => s.push({ 7: [100, 600] }), { results: { 7: 'HELD', 8: 'HELD' } }],
  );

  itPlays(
    'AMT-10 an overpayment of the seller holds no bill of the buyer',
    {},
    [
      (s) =>
        s
          .receive({ 7: [100, 100], 8: [100, 100], 9: [100, 100] })
          .pay(7)
          .sell(9),
    ],
    [(s) => s.receive({ 7: [70, 70] }), { results: { 8: 'HELD', 9: 100 } }],
  );
});

describe('the books by period: a change that is recorded after a payment', () => {
  itPlays(
    'AMT-10 months that a proposal has paid are not paid again',
    {},
    [
      (s) =>
        s
          .receive({ 6: [100, 0], 7: [100, 0], 8: [100, 300] })
          .pay(8)
          .sell(7),
      { withheld: [0, 0] },
    ],
    [(s) => s.receive({ 6: [100, 100], 9: [100, 100] }), { results: { 6: 'HELD', 9: 100 } }],
  );

  for (const subject of ['OWNER', 'COMPANY'] as const)
    itPlays(
      `AMT-10 a paid quarter that is proposed apart after a change of ${subject.toLowerCase()} is not paid again`,
      {},
      [(s) => s.receive(QUARTER).pay(9).change(subject, 9), { withheld: [0, 0] }],
      [(s) => s.push({ 8: [100, 200], 9: [100, 100] }), { results: { 8: 'HELD' } }],
    );

  itPlays(
    'AMT-10 a quarter that is still in its order claims the months of the seller',
    {},
    [
      (s) =>
        s
          .receive(QUARTER)
          .order(9)
          .sell(9)
          .push({ 8: [100, 200] }),
      { results: { 8: 'HELD', 9: 'HELD' } },
    ],
    [(s) => s.pay(9, 0), { results: { 8: 200, 9: 'HELD' } }],
  );

  itPlays('AMT-10 a quarter that was paid outside Rooftally has paid the months of the seller', {}, [
    (s) => s.receive(QUARTER).payOutside(9, 300).sell(9),
    { withheld: [0, 0] },
  ]);

  itPlays(
    'AMT-10 a part payment to the seller pays the months of the seller first',
    {},
    [(s) => s.receive(QUARTER).pay(9, 150).sell(9), { withheld: [50, 100] }],
    [(s) => s.push({ 8: [100, 50], 9: [100, 250] }), { results: { 8: 50, 9: 100 } }],
  );

  itPlays(
    'AMT-10 OWE-4 money that the seller got for a month of the buyer first pays the seller’s own months',
    {},
    [
      (s) =>
        s
          .receive({ 7: [100, 100], 8: [100, 100], 9: [100, 100] })
          .pay(8)
          .sell(8),
      { results: { 7: 'HELD', 9: 100 }, withheld: [0, 200] },
    ],
    [(s) => s.push({ 7: [100, 0], 9: [100, 200] }), { results: { 9: 200 } }],
  );

  itPlays(
    'AMT-10 months that were paid in advance, or are in an order, are not paid again',
    { cycle: 'QUARTER_AHEAD' },
    [
      (s) =>
        s
          .receive(QUARTER_AHEAD)
          .order(7)
          .sell(9)
          .push({ 9: [100, 100] }),
      { results: { 7: 'HELD', 9: 'HELD' } },
    ],
    [(s) => s.pay(7), { results: { 9: 'HELD' }, withheld: [0, 0] }],
    [(s) => s.push({ 7: [100, 200] }), { results: { 9: 'HELD' } }],
  );

  itPlays(
    'AMT-5 AMT-10 an excess that the buyer keeps later does not make months of the seller unpaid again',
    { today: 10 },
    [
      (s) =>
        s
          .receive(QUARTER)
          .pay(9)
          .sell(9)
          .receive({ 10: [100, 130] }),
      { withheld: [0, 100] },
    ],
    [(s) => s.approve(10, { keepsExcess: true }), { withheld: [0, 130] }],
    [(s) => s.push({ 8: [100, 30] }), { results: { 8: 'HELD', 10: 'APPROVED' } }],
  );

  itPlays(
    'AMT-5 AMT-10 an excess that the buyer keeps later does not pay the debt of the seller',
    {},
    [
      (s) =>
        s
          .receive({ 7: [100, 100], 8: [100, 100] })
          .pay(7)
          .pay(8)
          .sell(8),
    ],
    [(s) => s.receive({ 7: [40, 40], 9: [100, 130] }), { withheld: [-60, 100] }],
    [(s) => s.approve(9, { keepsExcess: true }), { withheld: [-60, 130] }],
  );

  itPlays(
    'AMT-5 AMT-10 an excess that the buyer keeps for a bill that has paid the seller is not paid to both',
    {},
    [
      (s) =>
        s
          .receive(QUARTER)
          .pay(9)
          .sell(9)
          .push({ 8: [100, 30], 9: [100, 330] }),
      { withheld: [0, 0] },
    ],
    [
      (s) => s.approve(9, { keepsExcess: true }),
      { results: { 8: 'HELD', 9: 'APPROVED' }, withheld: [0, 30] },
    ],
    [(s) => s.order(9), { results: { 8: 'HELD', 9: 'APPROVED' } }],
    [(s) => s.pay(9), { results: { 8: 'HELD' }, withheld: [0, 0] }],
  );

  itPlays(
    'AMT-5 AMT-10 an order with a kept excess that pays the seller covers the seller’s own month first',
    {},
    [
      (s) =>
        s
          .receive({ 8: [100, 100], 9: [100, 130] })
          .approve(9, { keepsExcess: true })
          .order(9),
    ],
    [(s) => s.sell(9), { results: { 8: 'HELD', 9: 'APPROVED' } }],
    [(s) => s.pay(9, 50), { results: { 8: 'HELD', 9: 'APPROVED' }, withheld: [50, 100] }],
  );

  itPlays(
    'AMT-10 of a month that is paid in parts across a sale, each part counts for the owner who got it',
    {},
    [
      (s) =>
        s
          .receive({ 7: [100, 100], 8: [100, 100] })
          .pay(8, 35)
          .sell(8),
      { results: { 7: 'HELD', 8: 65 } },
    ],
    [(s) => s.pay(8), { results: { 7: 'HELD' }, withheld: [65, 35] }],
  );

  itPlays(
    'AMT-10 a quarter that is paid in parts across a sale pays each month once',
    {},
    [(s) => s.receive(QUARTER).pay(9, 250).sell(9), { results: { 9: 50 }, withheld: [0, 50] }],
    [(s) => s.pay(9), { withheld: [0, 0] }],
  );

  itPlays(
    'AMT-10 the months of the buyer cover only what the seller was paid, not an older debt',
    { cycle: 'QUARTER_AHEAD', opening: -120 },
    [
      (s) =>
        s
          .receive({ ...QUARTER_AHEAD, 7: [100, 180] })
          .pay(7)
          .sell(8),
      { withheld: [-20, 20] },
    ],
  );

  itPlays(
    'AMT-10 a month that the seller was paid is held for the buyer. If it is paid anyway, the seller has got too much',
    { today: 10 },
    [
      (s) =>
        s
          .receive(QUARTER)
          .pay(9)
          .sell(8)
          .receive({ 8: [100, 100], 10: [100, 100] }),
      { results: { 8: 'HELD', 10: 100 } },
    ],
    [(s) => s.pay(8), { results: { 10: 100 }, withheld: [-100, 100] }],
  );

  itPlays(
    'AMT-10 months that were paid in advance are not paid again after several late sales',
    { cycle: 'QUARTER_AHEAD' },
    [(s) => s.setOurRents({ 5: 100, 6: 100, 8: 100, 9: 100 }).receive({ 4: [100, 300], 7: [100, 130] })],
    [(s) => s.pay(4).sell(5).pay(7).sell(6).sell(8), { withheld: [0, 0, 0, 170] }],
  );

  itPlays(
    'AMT-10 a bill that pays in advance cannot ask for a later month of its quarter that the seller was paid',
    { cycle: 'QUARTER_AHEAD', today: 10 },
    [(s) => s.setOurRents({ 7: 100, 8: 100, 9: 100, 11: 100, 12: 100 }).receive({ 10: [100, 500] })],
    [
      (s) =>
        s
          .pay(10)
          .sell(8)
          .push({ 8: [100, 100], 12: [100, 100] }),
      { results: { 8: 'HELD', 12: 100 } },
    ],
  );

  it('OWE-4 the buyer’s money takes the free part of a month before rent that the seller has got', () => {
    const station = new MemoryStation({ today: 8 });
    station.receive({ 4: [100, 100], 5: [100, 100], 6: [150, 300], 7: [100, 0.01], 8: [100, 300] });
    station.pay(4).pay(5, 35).pay(8).refresh().sell(5);
    expect(
      station
        .push({ 7: [100, 100] })
        .refresh()
        .canPay(7),
    ).to.equal(true);
    station.pay(7);
    expect(
      station
        .push({ 8: [100, 400] })
        .refresh()
        .canPay(8),
    ).to.equal(false);
    expect(station.listWithheld()).to.deep.equal([0, 15]);
  });

  it('AMT-10 the part of an order that finds no rent holds the owner’s bills of another company', () => {
    const station = new MemoryStation().receive({ 4: [100, 100], 5: [100, 0, 160], 6: [100, 'RENT'] });
    // May's deduction takes 10 of the rent of April, whose order has been made already.
    station.receive({ 7: [50, 50] }).setOurRents({ 6: 150 });
    station.order(4).change('COMPANY', 5).order(6).approve(4).refresh();
    // June has earned the accepted 100, not our 150. So the orders of 200 exceed all earnings by 10, before July's 50.
    expect(station.judgementOf(7)).to.include({ result: 'HELD', excess: '60.00' });
  });

  it('AMT-5 INV-1 one refresh takes back all of a kept excess that lapses, even if that divides an order anew', () => {
    const station = new MemoryStation({ cycle: 'QUARTER_AHEAD', today: 10 })
      .setOurRents({ 9: 100, 10: 100 })
      .receive({ 4: [100, 100], 5: [100, 100], 6: [100, 100], 7: [100, 50, 50], 8: [0, 300] })
      .approve(8, { keepsExcess: true })
      .pay(8)
      .push({ 9: [100, 100], 10: [100, 100] });
    station.pay(9, 35).sell(7).setOurRents({ 8: 100 });
    expect(station.refresh().verdict.lapsed.size, 'first refresh').to.equal(1);
    expect(station.refresh().verdict.lapsed.size, 'second refresh').to.equal(0);
  });

  for (const [proposal, saleMonth, isSplit] of [
    [300, 8, true],
    [100, 8, true],
    [300, 9, false],
  ] as const)
    it(`AMT-10 ${proposal} paid for August ${isSplit ? 'is' : 'is not'} split by a sale from month ${saleMonth}`, () => {
      const station = new MemoryStation().receive({ 6: [100, 0], 7: [100, 0], 8: [100, proposal] });
      const books = station.pay(8).sell(saleMonth).books();
      expect(splitsPayments(books)).to.equal(isSplit);
    });

  it('AMT-10 a deduction that waits for rent of the next company frees no bill until that rent is due', () => {
    const station = new MemoryStation({ cycle: 'HALF_YEAR', today: 7 });
    station.receive({ 4: [100, 100], 5: [0, 0, 50], 6: [100, 'RENT'], 7: [100, 50] });
    station.change('COMPANY', 7).pay(4).refresh();
    expect(station.canPay(6)).to.equal(false);
    station.beginMonth(12).refresh();
    expect([station.canPay(6), station.canPay(7)]).to.deep.equal([true, true]);
  });
});
