import { expect } from 'chai';
import * as fc from 'fast-check';
import { checkPreRent } from '../../../src/domain/ledger/pre-rent-check.ts';
import { type ProjectionBasis, project } from '../../../src/domain/ledger/projection.ts';

/**
 * A verified bill with 105.00 to pay. In the titles, "owed" is the rent, "recovered" the deduction, and "advanced" the
 * pre-rent. The second argument of `project` says whether we pay the partner's bills.
 */
const basis = (rest: Partial<ProjectionBasis> = {}): ProjectionBasis => ({
  paymentBasis: 'RENT',
  preRent: null,
  ourAmounts: null,
  raisedTo: null,
  cutTo: null,
  proposalCheck: null,
  rent: '120.00',
  deduction: '10.00',
  freeze: '5.00',
  paid: '0.00',
  partnerQueryStatus: 'VERIFIED',
  preRentCheckResult: 'PASS',
  ...rest,
});

interface Row {
  readonly when: string;
  readonly given: ProjectionBasis | null;
  readonly enabled?: boolean;
  readonly expected: readonly [status: string, paid: string, payable: string];
}

const rows: readonly Row[] = [
  {
    when: 'the payment flow is disabled',
    given: basis(),
    enabled: false,
    expected: ['NOT_APPLICABLE', '0.00', '0.00'],
  },
  {
    when: 'the payment flow is disabled, whatever was paid before',
    given: basis({ paid: '20.00' }),
    enabled: false,
    expected: ['NOT_APPLICABLE', '20.00', '0.00'],
  },
  {
    when: 'verification says so',
    given: basis({ partnerQueryStatus: 'UNQUALIFIED' }),
    expected: ['UNQUALIFIED', '0.00', '0.00'],
  },
  {
    when: 'not verified since the last push',
    given: basis({ partnerQueryStatus: 'NOT_VERIFIED' }),
    expected: ['NOT_VERIFIED', '0.00', '0.00'],
  },
  {
    when: 'no verification was ever written',
    given: basis({ partnerQueryStatus: null }),
    expected: ['NOT_VERIFIED', '0.00', '0.00'],
  },
  { when: 'there is no partner bill', given: null, expected: ['NOT_VERIFIED', '0.00', '0.00'] },
  {
    when: 'all of it is paid',
    given: basis({ paid: '105.00' }),
    expected: ['PAID', '105.00', '0.00'],
  },
  {
    when: 'more is paid than is left of it',
    given: basis({ paid: '105.01' }),
    expected: ['PAID', '105.01', '0.00'],
  },
  {
    when: 'part of it is paid',
    given: basis({ paid: '0.01' }),
    expected: ['PARTIALLY_PAID', '0.01', '104.99'],
  },
  {
    when: 'nothing is left and nothing was paid',
    given: basis({ deduction: '115.00' }),
    expected: ['SETTLED', '0.00', '0.00'],
  },
  {
    when: 'more is recovered than is owed',
    given: basis({ deduction: '500.00' }),
    expected: ['SETTLED', '0.00', '0.00'],
  },
  { when: 'nothing is owed', given: basis({ rent: '0.00' }), expected: ['SETTLED', '0.00', '0.00'] },
  { when: 'something is left', given: basis(), expected: ['PAYABLE', '0.00', '105.00'] },
  {
    when: 'deduction and freeze were never sent',
    given: basis({ deduction: null, freeze: null }),
    expected: ['PAYABLE', '0.00', '120.00'],
  },
  {
    when: 'something is left, and the deduction was not checked',
    given: basis({ preRentCheckResult: null }),
    expected: ['PRE_RENT_NOT_CHECKED', '0.00', '0.00'],
  },
  {
    when: 'part of it is paid, and the deduction was not checked',
    given: basis({ preRentCheckResult: null, paid: '5.00' }),
    expected: ['PRE_RENT_NOT_CHECKED', '5.00', '0.00'],
  },
  {
    when: 'nothing is deducted, so that there is nothing to check',
    given: basis({ preRentCheckResult: null, deduction: '0.00' }),
    expected: ['PAYABLE', '0.00', '115.00'],
  },
  {
    when: 'the check failed',
    given: basis({ preRentCheckResult: 'FAIL' }),
    expected: ['PRE_RENT_FAILED', '0.00', '0.00'],
  },
  {
    when: 'the check failed, but this bill has no deduction',
    given: basis({ preRentCheckResult: 'FAIL', deduction: '0.00' }),
    expected: ['PAYABLE', '0.00', '115.00'],
  },
  {
    when: 'the check failed, and a clerk has approved the bill',
    given: basis({ preRentCheckResult: 'APPROVED' }),
    expected: ['PAYABLE', '0.00', '105.00'],
  },
  {
    when: 'a payment was reversed in full',
    given: basis({ paid: '0.00' }),
    expected: ['PAYABLE', '0.00', '105.00'],
  },
];

describe('calculating what is payable', () => {
  for (const { when, given, enabled = true, expected } of rows) {
    it(`ACC-8 DEC-20 ${expected[0]}, ${expected[2]} payable, ${expected[1]} paid: ${when}`, () => {
      const { paymentStatus, paidAmount, currentPayable } = project(given, enabled);
      expect([paymentStatus, paidAmount, currentPayable]).to.deep.equal(expected);
    });
  }

  /** Statuses with their conditions, highest priority first. Each is combined with every later one, and must win. */
  const precedence: [status: string, change: Partial<ProjectionBasis>, enabled: boolean][] = [
    ['NOT_APPLICABLE', {}, false],
    ['PAID', { paid: '105.00' }, true],
    ['UNQUALIFIED', { partnerQueryStatus: 'UNQUALIFIED' }, true],
    ['NOT_VERIFIED', { partnerQueryStatus: 'NOT_VERIFIED' }, true],
    ['SETTLED', { freeze: '110.00' }, true],
    ['PRE_RENT_NOT_CHECKED', { preRentCheckResult: null }, true],
  ];
  precedence.slice(0, -1).forEach(([status, own, enabled], first) => {
    const later = precedence.slice(first + 1);
    it(`ACC-8 DEC-20 ${status} has priority over ${later.map(([name]) => name).join(', ')}`, () => {
      for (const [, more] of later)
        expect(project(basis({ ...more, ...own }), enabled).paymentStatus).to.equal(status);
    });
  });

  it('ACC-8 DEC-20 for a disabled partner, a month without a partner’s bill is NOT_APPLICABLE, not NOT_VERIFIED', () => {
    expect(project(null, false).paymentStatus).to.equal('NOT_APPLICABLE');
  });

  it('ACC-16 DEC-20 only a bill with a deduction waits for its pre-rent check, and a passed one ends the waiting', () => {
    const verified = { rent: '9.00', freeze: '1.00', paid: '2.00', partnerQueryStatus: 'VERIFIED' };
    for (const [deduction, preRentCheckResult, currentPayable] of [
      ['0.01', null, '0.00'],
      ['0.01', 'PASS', '5.99'],
      ['0.01', 'FAIL', '0.00'],
      ['0.00', null, '6.00'],
      [null, null, '6.00'],
    ] as const)
      expect(project(basis({ ...verified, deduction, preRentCheckResult }), true)).to.include({
        currentPayable,
      });
  });

  it('ACC-8 DEC-20 the payable amount is never negative or more than is owed; payable and paid amount of a verified bill add up to the total', async () => {
    const cents = fc.integer({ min: 0, max: 10 ** 15 });
    const text = (value: number) => `${Math.floor(value / 100)}.${String(value % 100).padStart(2, '0')}`;
    await fc.assert(
      fc.property(cents, cents, cents, cents, (rent, deduction, freeze, paid) => {
        const { currentPayable, paymentStatus } = project(
          basis({ rent: text(rent), deduction: text(deduction), freeze: text(freeze), paid: text(paid) }),
          true,
        );
        const due = rent - deduction - freeze - paid;
        expect(currentPayable).to.equal(text(Math.max(0, due)));
        expect(['PAYABLE', 'PARTIALLY_PAID'].includes(paymentStatus)).to.equal(due > 0);
      }),
    );
  });
});

describe('the pre-rent check', () => {
  const table: [what: string, deduction: string, preRent: string, result: string][] = [
    ['below the cumulative pre-rent', '99.99', '100.00', 'PASS'],
    ['equal to it', '100.00', '100.00', 'PASS'],
    ['a cent above it', '100.01', '100.00', 'FAIL'],
    ['nothing recovered, nothing advanced', '0.00', '0.00', 'PASS'],
    ['something recovered, nothing advanced', '0.01', '0.00', 'FAIL'],
    ['compared as numbers, not as text', '9.00', '10.00', 'PASS'],
    ['too large for a binary float', '9007199254740993.01', '9007199254740993.00', 'FAIL'],
  ];
  for (const [what, deduction, preRent, result] of table) {
    it(`ACC-8 DEC-20 ${what}: ${result}`, () => {
      expect(checkPreRent({ deduction, preRent }).result).to.equal(result);
    });
  }

  it('ACC-8 a failed check contains both numbers, and a passed one has no reason', () => {
    const failed = checkPreRent({ deduction: '100.5', preRent: '100.00' });
    expect(failed.reason).to.include('100.50').and.to.include('100.00');
    expect(failed.reason?.length, 'fits its column').to.be.at.most(255);
    expect(checkPreRent({ deduction: '1.00', preRent: '2.00' }).reason).to.equal(null);
  });
});
