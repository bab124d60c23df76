import { expect } from 'chai';
import { adviceOnExcess, hasLargeExcess } from '../../../src/domain/ledger/large-excess.ts';
import { amount } from '../../../src/domain/money.ts';
import { offerUnbilled } from '../../../src/domain/owed/unbilled-offer.ts';
import { MemoryRoof } from '../../owed/domain/memory-roof.ts';
import { monthOf } from './memory-station.ts';

describe('a bill that is far above ours', () => {
  const billOf = (rent: string, more: object = {}) => ({
    ...{ paymentBasis: 'RENT', diffStatus: 'MISMATCHED', rent, platformRent: '100.00' },
    ...more,
  });

  it('VER-33 the question is asked from half a month’s rent on, and only if our amount can be paid', () => {
    expect(['50.00', '149.99', '150.00', '400.00'].map((rent) => hasLargeExcess(billOf(rent)))).to.deep.equal(
      [false, false, true, true],
    );
    const others = [
      billOf('400.00', { paymentBasis: 'PROPOSAL' }),
      billOf('400.00', { diffStatus: 'PARTNER_ONLY', platformRent: '0.00' }),
      billOf('0.00', { platformRent: '0.00' }),
    ];
    expect(others.filter(hasLargeExcess)).to.deep.equal([]);
  });

  for (const [excess, months] of [
    [50, []],
    [250, [7, 8]],
    [300, [7, 8, 9]],
    [1100, [7, 8, 9, 11, 12]],
  ] as const)
    it(`VER-33 an excess of ${excess} in October offers the months [${months}]`, () => {
      const roof = new MemoryRoof({ basis: 'RENT', cycle: null }, 13);
      for (let month = 7; month <= 13; month++) roof.plan(month, 100);
      roof.push(10, { rent: 100 + excess });
      const offer = offerUnbilled(roof.books(), '0', amount(String(excess)), monthOf(13));
      expect(offer).to.deep.equal(
        months.length === 0 ? null : { amount: `${months.length}00.00`, months: months.map(monthOf) },
      );
      if (offer !== null)
        expect(roof.decide('PAY', '0', { partReason: 'NO_BILL', amount: offer.amount })).to.include({
          amount: offer.amount,
        });
    });

  for (const [cycle, rent, offered, advice] of [
    [null, '400.00', '0.00', null],
    [null, '1200.00', '200.00', 'YEARLY_CYCLE'],
    ['QUARTER_AHEAD', '1200.00', '200.00', 'YEARLY_CYCLE'],
    ['QUARTER_AHEAD', '300.00', '0.00', 'NAME_PERIOD'],
    ['QUARTER_AHEAD', '300.00', '200.00', null],
    ['YEAR_AHEAD_10', '1200.00', '200.00', 'NAME_PERIOD'],
    ['LAST_YEAR', '1200.00', '1100.00', null],
  ] as const)
    it(`VER-33 with the cycle ${cycle}, a bill of ${rent} and an offer of ${offered}, the advice is ${advice}`, () => {
      expect(adviceOnExcess(billOf(rent), cycle, offered)).to.equal(advice);
    });

  // The large bill's month and rent, the months that the partner bills afterwards, and all that is paid.
  for (const [month, rent, later, asExtraRent, withOtherMonths] of [
    [10, 400, [7, 8, 9], 700, 400],
    [9, 300, [7, 8], 500, 300],
    [9, 200, [10], 300, 200],
    [7, 1200, [10], 1300, 200],
  ] as const)
    it(`VER-33 ${rent} for month ${month} pays ${withOtherMonths} if it includes other months, and else ${asExtraRent}`, () => {
      const paidWith = (side: 'PARTNER' | 'PLATFORM') => {
        const roof = new MemoryRoof({ basis: 'RENT', cycle: null }).plan(month, 100);
        roof.push(month, { rent }).judge(month, side).pay(month);
        for (const one of later) roof.receive(one).pay(one);
        return roof.payments.reduce((sum, one) => sum + Number(one.amount), 0);
      };
      expect([paidWith('PARTNER'), paidWith('PLATFORM')]).to.deep.equal([asExtraRent, withOtherMonths]);
    });
});
