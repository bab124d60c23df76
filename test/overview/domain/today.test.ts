/**
 * `partsOf` divides a month's rent for the page "Today". It takes the sums of the bills by payment status, the payable
 * bills that are in a payment order or whose payment failed, and the bills that are not stored yet
 * (PROCESSING).
 */
import { expect } from 'chai';
import { PAYMENT_STATUSES } from '../../../src/domain/ledger/payment-status.ts';
import { BILL_PARTS, billsOfPart, partsOf, sumOfBills } from '../../../src/domain/overview/today.ts';

describe('domain: the parts of a month', () => {
  const none = { bills: 0, amount: '0.00' };
  const nothingLocked = { inPayment: none, paymentFailed: none };
  const linesOf = (parts: ReturnType<typeof partsOf>) =>
    parts.map((part) => `${part.code} ${part.bills} ${part.amount}`);

  // Three bills have a total rent of 100.00, of which 10.00 are paid. A line is "<part> <bills> <amount>". Rent that is
  // neither paid nor payable is WITHHELD if the bills are verified, and otherwise belongs to the part of their status.
  for (const [paymentStatus, payable, lines] of [
    ['PAID', '0.00', ['PAID 3 10.00', 'WITHHELD 0 90.00']],
    ['PAYABLE', '70.00', ['PAID 0 10.00', 'PAYABLE 3 70.00', 'WITHHELD 0 20.00']],
    ['PARTIALLY_PAID', '90.00', ['PAID 0 10.00', 'PAYABLE 3 90.00']],
    ['NOT_VERIFIED', '0.00', ['PAID 0 10.00', 'NOT_VERIFIED 3 90.00']],
    ['UNQUALIFIED', '0.00', ['PAID 0 10.00', 'UNQUALIFIED 3 90.00']],
    ['NOT_APPLICABLE', '0.00', ['PAID 0 10.00', 'NOT_PAID_BY_US 3 90.00']],
    ['SETTLED', '0.00', ['PAID 0 10.00', 'WITHHELD 3 90.00']],
    ['PRE_RENT_NOT_CHECKED', '0.00', ['PAID 0 10.00', 'WITHHELD 3 90.00']],
  ] as const)
    it(`CON-6 ${paymentStatus}: the bills count in one part, and their rent is divided`, () => {
      const group = { paymentStatus, bills: 3, rent: '100.00', paid: '10.00', payable };
      expect(linesOf(partsOf([group], nothingLocked, none))).to.deep.equal(lines);
    });

  it('ACC-8 CON-6 bills in payment and failed payments are taken out of the payable ones; bills without rent are shown', () => {
    const group = {
      paymentStatus: 'PAYABLE',
      bills: 7,
      rent: '70.00',
      paid: '0.00',
      payable: '70.00',
    } as const;
    const inOrders = {
      inPayment: { bills: 1, amount: '10.00' },
      paymentFailed: { bills: 2, amount: '20.00' },
    };
    expect(linesOf(partsOf([group], inOrders, { ...none, bills: 5 }))).to.deep.equal([
      'IN_PAYMENT 1 10.00',
      'PAYMENT_FAILED 2 20.00',
      'PAYABLE 4 40.00',
      'PROCESSING 5 0.00',
    ]);
  });

  it('CON-9 only payable bills are divided further by their lock and their last payment', () => {
    const statuses = ['PAYABLE', 'PARTIALLY_PAID'];
    // The filters of PAID, IN_PAYMENT, PAYMENT_FAILED and PAYABLE. Null means that the condition does not matter.
    expect(BILL_PARTS.slice(0, 4).map(billsOfPart)).to.deep.equal([
      { statuses: ['PAID'], inOrder: null, failed: null },
      { statuses, inOrder: true, failed: null },
      { statuses, inOrder: false, failed: true },
      { statuses, inOrder: false, failed: false },
    ]);
  });

  it('CON-6 the parts of all statuses have a fixed order, and add up to what was received', () => {
    const groups = PAYMENT_STATUSES.map((paymentStatus) => ({
      paymentStatus,
      bills: 2,
      rent: '10.00',
      paid: '0.00',
      payable: '0.00',
    }));
    const parts = partsOf(groups, nothingLocked, { bills: 1, amount: '0.05' });
    expect(parts.map((part) => part.code)).to.deep.equal([
      'PAID',
      'PAYABLE',
      'NOT_VERIFIED',
      'UNQUALIFIED',
      'WITHHELD',
      'NOT_PAID_BY_US',
      'NOT_DUE',
      'PROCESSING',
    ]);
    // Eleven statuses with 2 bills and 10.00 each, and the one bill that is being processed.
    expect(sumOfBills(parts)).to.deep.equal({ bills: 23, amount: '110.05' });
  });
});
