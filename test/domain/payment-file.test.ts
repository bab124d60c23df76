/** Tests how each row of a file of payment results affects its bill (PAY-10). */
import { expect } from 'chai';
import { judgePaymentRow, type NamedOrderBill } from '../../src/domain/payment-file.ts';

const BILL: NamedOrderBill = {
  orderBillId: '1',
  amount: '100.00',
  paid: '0.00',
  hasResult: false,
  // The order still has its bill lock.
  held: true,
  releaseReason: null,
};

describe('domain: a row in a file of payment results', () => {
  const kindOf = (paymentResult: string | null, bill: Partial<NamedOrderBill> = {}) =>
    judgePaymentRow({ amount: '100.00', paymentResult }, { ...BILL, ...bill }).kind;

  it('PAY-10 results are understood in both languages and in any case', () => {
    for (const word of [null, 'Paid', 'SUCCESS', 'succeeded', 'OK', '成功', '付款成功', '已付', '已付款'])
      expect(kindOf(word), String(word)).to.equal('paid');
    for (const word of ['Failed', 'FAILURE', '失败', '付款失败', '退票'])
      expect(kindOf(word), word).to.equal('failed');
    // "Unpaid" is no failure: the bank may still pay the bill.
    for (const word of ['未付', 'unpaid']) expect(kindOf(word), word).to.equal('refused');
  });

  it('PAY-10 DEC-13 a payment needs an amount from one cent to the amount of the bill', () => {
    const pay = (amount: string | null) => judgePaymentRow({ amount, paymentResult: null }, BILL);
    for (const amount of ['0.01', '100.00'])
      expect(pay(amount)).to.deep.equal({ kind: 'paid', orderBillId: '1', amount });
    for (const amount of [null, '0.00', '100.01']) expect(pay(amount).kind).to.equal('refused');
  });

  it('PAY-10 a payment of another amount than the recorded one is refused', () => {
    const bill = { ...BILL, hasResult: true, paid: '40.00' };
    const pay = (amount: string | null) => judgePaymentRow({ amount, paymentResult: 'paid' }, bill).kind;
    for (const amount of ['39.99', '60.00', '100.01']) expect(pay(amount), amount).to.equal('refused');
    // The downloaded list of the order has the amount of the bill, even if only a part was paid.
    for (const amount of ['40.00', '40', '100.00', null])
      expect(pay(amount), String(amount)).to.equal('known');
  });

  const released = (releaseReason: string | null, paid = '0.00') => ({ held: false, releaseReason, paid });
  // Each case: the state, its values, and the results for a row that says "paid" and for one that says "failed".
  // `known` means that this result is recorded already. A row that contradicts the paid amount is refused.
  const cases: readonly [string, Partial<NamedOrderBill>, string, string][] = [
    ['paid and still locked', { hasResult: true, paid: '0.01' }, 'known', 'refused'],
    ['failed and still locked', { hasResult: true }, 'refused', 'known'],
    ['paid in full', released('PAYMENT_SUCCESS', '100.00'), 'known', 'refused'],
    ['paid in part', released('PARTIAL_PAYMENT', '1.00'), 'known', 'refused'],
    ['failed', released('PAYMENT_FAIL'), 'refused', 'known'],
    ['reversed', released('PAYMENT_SUCCESS'), 'refused', 'known'],
    ['excluded', released('REVIEW_APPROVED_UNQUALIFIED'), 'refused', 'refused'],
    ['without a lock', released(null), 'refused', 'refused'],
  ];
  for (const [state, bill, payment, failure] of cases)
    it(`PAY-10 DEC-13 DEC-26 for a bill that is ${state}, a payment is ${payment} and a failure is ${failure}`, () => {
      expect([kindOf('paid', bill), kindOf('failed', bill)]).to.deep.equal([payment, failure]);
    });
});
