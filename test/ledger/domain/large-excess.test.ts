import { expect } from 'chai';
import { hasLargeExcess, looksLikeYear } from '../../../src/domain/ledger/large-excess.ts';
import { MemoryRoof } from '../../owed/domain/memory-roof.ts';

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
    expect(['400.00', '1200.00'].map((rent) => looksLikeYear(billOf(rent)))).to.deep.equal([false, true]);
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
