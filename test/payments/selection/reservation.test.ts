import { expect } from 'chai';
import {
  type BillToReserve,
  isTemporaryReason,
  judgeReservation,
  type Reservation,
} from '../../../src/domain/payments/selection/reservation.ts';

/** The order that wants to reserve the bill. */
const ORDER = { paymentOrderId: '5', publishedVersion: '2' };

/** 110.00 are payable: rent − deduction − frozen − paid. */
const payable: BillToReserve = {
  basis: {
    paymentBasis: 'RENT',
    preRent: null,
    ourAmounts: null,
    raisedTo: null,
    cutTo: null,
    proposalCheck: null,
    rent: '120.00',
    deduction: '10.00',
    freeze: null,
    paid: '0.00',
    partnerQueryStatus: 'VERIFIED',
    preRentCheckResult: 'PASS',
  },
  paymentEnabled: true,
  obstacles: [],
  underWay: false,
  lock: null,
};
const based = (basis: Partial<NonNullable<BillToReserve['basis']>>): BillToReserve => ({
  ...payable,
  basis: { ...payable.basis!, ...basis },
});
/** The bill with a lock of this order and version. An unpublished version of `ORDER` stands for a failed attempt. */
const lockedAs = (paymentOrderId: string, dataVersion: string) => ({
  ...payable,
  lock: { lockId: '9', paymentOrderId, dataVersion },
});
const refused = (reason: string): Reservation => ({ kind: 'refuse', reason });

describe('domain: which bills can be reserved for payment', () => {
  const cases: readonly [string, BillToReserve, Reservation][] = [
    [
      'DEC-11 a payable bill is reserved with its current payable amount',
      payable,
      { kind: 'reserve', amount: '110.00' },
    ],
    [
      'DEC-11 after a partial payment the remainder is reserved',
      based({ paid: '30.00' }),
      { kind: 'reserve', amount: '80.00' },
    ],
    [
      'PAY-8 DEC-11 a bill is refused if its month was paid to another partner',
      { ...payable, obstacles: ['MONTH_PAID_TO_OTHER_PARTNER'] },
      refused('MONTH_PAID_TO_OTHER_PARTNER'),
    ],
    ['DEC-11 a missing bill is refused', { ...payable, basis: null }, refused('BILL_GONE')],
    [
      'DEC-11 a bill is refused if it was pushed again and is not verified',
      based({ partnerQueryStatus: 'NOT_VERIFIED' }),
      refused('NOT_VERIFIED'),
    ],
    [
      'DEC-11 an unqualified bill is refused',
      based({ partnerQueryStatus: 'UNQUALIFIED' }),
      refused('UNQUALIFIED'),
    ],
    ['DEC-11 a paid bill is refused', based({ paid: '110.00' }), refused('PAID')],
    ['DEC-11 a bill is refused if nothing is payable', based({ freeze: '110.00' }), refused('SETTLED')],
    [
      'DEC-11 a bill of a disabled partner is refused',
      { ...payable, paymentEnabled: false },
      refused('NOT_APPLICABLE'),
    ],
    [
      'DEC-11 DEC-20 a bill is refused if its pre-rent check failed',
      based({ preRentCheckResult: 'FAIL' }),
      refused('PRE_RENT_FAILED'),
    ],
    [
      'ACC-16 DEC-11 DEC-20 a bill with a deduction is refused without a pre-rent check',
      based({ preRentCheckResult: null }),
      refused('PRE_RENT_NOT_CHECKED'),
    ],
    [
      'ACC-16 DEC-11 DEC-20 a bill without a deduction needs no pre-rent check',
      based({ preRentCheckResult: null, deduction: '0.00', freeze: '10.00' }),
      { kind: 'reserve', amount: '110.00' },
    ],
    [
      'DEC-24 DEC-11 a bill that is being processed is refused',
      { ...payable, underWay: true },
      refused('WORK_UNDER_WAY'),
    ],
    [
      'PAY-3 DEC-11 DEC-12 a bill of another order is refused, and the reason names the order',
      lockedAs('6', '2'),
      refused('LOCKED_BY_ORDER:6'),
    ],
    ['PAY-3 a bill that the published version holds is kept', lockedAs('5', '2'), { kind: 'keep' }],
    ['PAY-3 if a failed attempt still holds the bill, the build waits', lockedAs('5', '3'), { kind: 'wait' }],
    [
      'PAY-3 if another order holds the bill, this reason comes before all others',
      { ...lockedAs('6', '1'), underWay: true },
      refused('LOCKED_BY_ORDER:6'),
    ],
    [
      'PAY-3 a kept bill must be payable, too',
      { ...lockedAs('5', '2'), underWay: true },
      refused('WORK_UNDER_WAY'),
    ],
  ];
  for (const [title, bill, expected] of cases)
    it(title, () => {
      expect(judgeReservation(bill, ORDER)).to.deep.equal(expected);
    });

  it('PAY-3 a reason that names another order fits into its column', () => {
    const owner = '18446744073709551615';
    const verdict = judgeReservation(lockedAs(owner, '1'), ORDER);
    expect(verdict.kind === 'refuse' && verdict.reason.length).to.be.at.most(40);
  });

  it('DEC-11 only bills that are being processed are retried automatically', () => {
    expect(['WORK_UNDER_WAY', 'PAID', 'LOCKED_BY_ORDER:6'].map(isTemporaryReason)).to.deep.equal([
      true,
      false,
      false,
    ]);
  });

  it('DEC-11 PAY-3 PAY-8 a bill is not kept if a new one would be refused', () => {
    const { lock } = lockedAs('5', '2');
    const bills: Record<string, BillToReserve> = {
      UNQUALIFIED: based({ partnerQueryStatus: 'UNQUALIFIED' }),
      PRE_RENT_FAILED: based({ preRentCheckResult: 'FAIL' }),
      MONTH_NOT_MAPPED: { ...payable, obstacles: ['MONTH_NOT_MAPPED'] },
      UNMATCHED_RESULT: { ...payable, obstacles: ['UNMATCHED_RESULT'] },
      MONTH_PAID_TO_OTHER_PARTNER: { ...payable, obstacles: ['MONTH_PAID_TO_OTHER_PARTNER'] },
    };
    for (const [reason, bill] of Object.entries(bills))
      expect(judgeReservation({ ...bill, lock }, ORDER)).to.deep.equal(refused(reason));
  });
});
