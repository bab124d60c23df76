import { expect } from 'chai';
import {
  type DoubtfulDebit,
  type FailedTransfer,
  isProvenFailure,
} from '../../../src/domain/bank/proven-failure.ts';

const april = (day: number) => `2026-04-${String(day).padStart(2, '0')}`;

/** 110 of a batch of 500, sent on 8 April, and reported as failed on 10 April. */
const TRANSFER: FailedTransfer = {
  ...{ accountId: '1', reference: 'R1', sumKey: '7-1-1', holder: '张三', lastFour: '1234' },
  ...{ cents: 110_00n, batchCents: 500_00n, sentDay: april(8), failedDay: april(10), isBatchDebited: true },
  ...{ isReported: true, isMatched: false },
};
const INSTALMENT: DoubtfulDebit = {
  ...{ accountId: '1', day: april(12), cents: 9000_00n, state: 'OPEN', subject: null, reference: null },
  ...{ counterparty: '示例融资租赁', lastFour: '9999', remark: null },
};

const statementsOf = (...periods: [first: number, last: number, closing?: string][]) => ({
  statements: periods.map(([first, last, closing = '0.00']) => ({
    ...{ firstDay: april(first), lastDay: april(last) },
    ...{ opening: '0.00', closing, isPeriodStated: 1 },
  })),
  days: [],
});

describe('bank: the failure of a transfer', () => {
  for (const [name, statements, isProven] of [
    ['no statement', statementsOf(), false],
    ['a statement from the list to the result', statementsOf([8, 10]), true],
    ['two statements that meet', statementsOf([1, 9], [10, 30]), true],
    ['a statement that begins after the list', statementsOf([9, 30]), false],
    ['a statement that ends before the result', statementsOf([1, 9]), false],
    ['a gap after the result', statementsOf([1, 20], [22, 30]), false],
    ['a gap before the list', statementsOf([1, 3], [5, 30]), true],
    ['a balance that falls without a line', statementsOf([1, 30, '-110.00']), false],
  ] as const)
    it(`AUD-7 ${isProven ? 'is' : 'is not'} proven with ${name}`, () => {
      expect(isProvenFailure(TRANSFER, statements, [])).to.equal(isProven);
    });

  it('AUD-7 needs nine more days of statements unless the rest of its batch was debited', () => {
    const alone = { ...TRANSFER, isBatchDebited: false };
    expect([18, 19].map((last) => isProvenFailure(alone, statementsOf([1, last]), []))).to.deep.equal([
      false,
      true,
    ]);
  });

  it('AUD-7 is proven by its matched batch, but not after a gap or a payment by hand', () => {
    const matched = { ...TRANSFER, isMatched: true };
    const batch = { ...INSTALMENT, cents: 390_00n, state: 'MATCHED', subject: '7-1-1' } as const;
    expect(isProvenFailure(matched, statementsOf([11, 30]), [batch])).to.equal(true);
    expect(isProvenFailure(matched, statementsOf([1, 12], [20, 30]), [batch])).to.equal(false);
    for (const byHand of [
      { cents: 110_00n },
      { cents: 220_00n, counterparty: '张三' },
      { cents: 230_00n, remark: '代发' },
    ])
      expect(isProvenFailure(matched, statementsOf([1, 30]), [batch, { ...INSTALMENT, ...byHand }])).to.equal(
        false,
      );
  });

  const nameless = { counterparty: null, lastFour: null };
  for (const [name, debit, couldBe] of [
    ['a leasing instalment', {}, false],
    ['its reference, from another account', { reference: 'R1', accountId: '2' }, true],
    ['its holder’s name, from another account', { counterparty: '张三', accountId: '2' }, true],
    ['its holder’s name in the remark', { remark: '张三10-11月租金' }, true],
    ['its card', { lastFour: '1234' }, true],
    ['a line of its batch', { subject: '7-1-1' }, true],
    ['its amount, marked as other business', { cents: 110_00n, state: 'OTHER' }, true],
    ['its amount, matched by a clerk', { cents: 110_00n, state: 'MATCHED' }, true],
    ['its amount, before the list', { cents: 110_00n, day: april(7) }, false],
    ['its amount, for another transfer', { cents: 110_00n, reference: 'R2', subject: 'R2' }, false],
    ['its batch’s amount, marked as other business', { cents: 500_00n, state: 'OTHER' }, true],
    ['a larger sum without a name', { ...nameless, cents: 220_00n }, true],
    ['a smaller fee without a name', { ...nameless, cents: 15_00n }, false],
  ] as const)
    it(`AUD-7 ${couldBe ? 'stays in doubt after' : 'is proven despite'} a debit with ${name}`, () => {
      expect(isProvenFailure(TRANSFER, statementsOf([1, 30]), [{ ...INSTALMENT, ...debit }])).to.equal(
        !couldBe,
      );
    });
});
