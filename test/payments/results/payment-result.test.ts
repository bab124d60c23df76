import { expect } from 'chai';
import { meaningOfPayment, reversalOf } from '../../../src/domain/payments/results/payment-result.ts';

describe('domain: effects of a payment on its order bill', () => {
  /** `expected` is the kind of the result, followed by the new total paid or by the code of the refusal. */
  const cases: readonly [
    title: string,
    paidNow: string,
    bill: { amount: string; paid: string },
    expected: string,
  ][] = [
    ['DEC-13 a full payment', '110.00', { amount: '110.00', paid: '0.00' }, 'in-full 110.00'],
    ['DEC-13 a partial payment', '0.01', { amount: '110.00', paid: '0.00' }, 'in-part 0.01'],
    [
      'DEC-13 the remainder after a partial payment',
      '109.99',
      { amount: '110.00', paid: '0.01' },
      'in-full 110.00',
    ],
    [
      'DEC-13 a cent more than the bill is refused',
      '110.01',
      { amount: '110.00', paid: '0.00' },
      'refused MORE_THAN_THE_BILL',
    ],
    [
      'DEC-13 a cent more than the remainder is refused',
      '0.02',
      { amount: '110.00', paid: '109.99' },
      'refused MORE_THAN_THE_BILL',
    ],
    [
      'DEC-13 an amount of 0 is refused',
      '0.00',
      { amount: '110.00', paid: '0.00' },
      'refused AMOUNT_NOT_POSITIVE',
    ],
    [
      'DEC-13 a negative amount is refused',
      '-1.00',
      { amount: '110.00', paid: '5.00' },
      'refused AMOUNT_NOT_POSITIVE',
    ],
    [
      'DEC-13 sums that floating-point numbers get wrong',
      '0.20',
      { amount: '0.30', paid: '0.10' },
      'in-full 0.30',
    ],
  ];
  for (const [title, paidNow, bill, expected] of cases)
    it(title, () => {
      const meaning = meaningOfPayment(paidNow, bill);
      expect(`${meaning.kind} ${meaning.kind === 'refused' ? meaning.code : meaning.paid}`).to.equal(
        expected,
      );
    });

  it('DEC-13 a reversal cancels the whole payment', () => {
    expect(reversalOf('110.00')).to.equal('-110.00');
  });
});
