import { expect } from 'chai';
import {
  basisOfMonth,
  cutOffOf,
  dueMonthOf,
  lastBillMonthOf,
  withBasisChange,
  withFirstMonth,
} from '../../../src/domain/ledger/payment-terms.ts';
import { addMonths } from '../../../src/domain/month.ts';

const MONTHS = Array.from({ length: 12 }, (_, at) => addMonths('2026-01', at));

describe('the terms of payment', () => {
  // The cut-off in each month of the year. 0 is the December before.
  for (const [cycle, numbers] of [
    [null, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]],
    ['LAST_MONTH', [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]],
    ['LAST_QUARTER', [0, 0, 0, 3, 3, 3, 6, 6, 6, 9, 9, 9]],
    ['THIS_QUARTER', [0, 0, 3, 3, 3, 6, 6, 6, 9, 9, 9, 12]],
    ['QUARTER_AHEAD', [3, 3, 3, 6, 6, 6, 9, 9, 9, 12, 12, 12]],
    ['HALF_YEAR', [0, 0, 0, 0, 0, 6, 6, 6, 6, 6, 6, 12]],
    ['LAST_YEAR', [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]],
    ['THIS_YEAR', [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 12]],
    ['YEAR_AHEAD', [12, 12, 12, 12, 12, 12, 12, 12, 12, 12, 12, 12]],
    ['LAST_YEAR_07', [-6, -6, -6, -6, -6, -6, 6, 6, 6, 6, 6, 6]],
    ['THIS_YEAR_07', [-6, -6, -6, -6, -6, 6, 6, 6, 6, 6, 6, 6]],
    ['YEAR_AHEAD_07', [6, 6, 6, 6, 6, 6, 18, 18, 18, 18, 18, 18]],
    ['YEAR_AHEAD_12', [11, 11, 11, 11, 11, 11, 11, 11, 11, 11, 11, 23]],
  ] as const)
    it(`AMT-3 the cycle ${cycle} has its cut-offs, and a bill is due in the first month that covers it`, () => {
      expect(MONTHS.map((month) => cutOffOf(cycle, month, '2020-01'))).to.deep.equal(
        numbers.map((number) => addMonths('2025-12', number)),
      );
      for (const month of MONTHS) {
        const due = dueMonthOf(cycle, month)!;
        const isCovered = [addMonths(due, -1), due].map((one) => cutOffOf(cycle, one, null)! >= month);
        expect(isCovered, month).to.deep.equal([false, true]);
      }
    });

  it('AMT-3 bills reach beyond the current month only as far as the cycle pays in advance', () => {
    const cycles = [
      null,
      'LAST_BILL',
      'THIS_YEAR_07',
      'QUARTER_AHEAD',
      'YEAR_AHEAD',
      'YEAR_AHEAD_07',
    ] as const;
    expect(cycles.map((cycle) => lastBillMonthOf(cycle, '2026-08')).join(' ')).to.equal(
      '2026-08 2026-08 2026-08 2026-09 2026-12 2027-06',
    );
  });

  it('AMT-3 only a yearly cycle has a first month, and January needs no other code', () => {
    expect([
      withFirstMonth('LAST_YEAR', 7),
      withFirstMonth('YEAR_AHEAD_07', 11),
      withFirstMonth('LAST_YEAR_07', 1),
      withFirstMonth('QUARTER_AHEAD', 7),
    ]).to.deep.equal(['LAST_YEAR_07', 'YEAR_AHEAD_11', 'LAST_YEAR', 'QUARTER_AHEAD']);
  });

  it('AMT-3 LAST_BILL reaches to our newest bill, and without one nothing is due', () => {
    expect([
      cutOffOf('LAST_BILL', '2026-09', '2026-04'),
      cutOffOf('LAST_BILL', '2026-09', null),
    ]).to.deep.equal(['2026-04', null]);
  });

  it('AMT-2 each month has the basis of its time, and a change replaces the later ones', () => {
    const proposals = withBasisChange(null, { fromMonth: '2026-03', basis: 'PROPOSAL' });
    const back = withBasisChange(proposals, { fromMonth: '2026-05', basis: 'RENT' });
    expect(MONTHS.slice(1, 5).map((month) => basisOfMonth(back, month))).to.deep.equal([
      'RENT',
      'PROPOSAL',
      'PROPOSAL',
      'RENT',
    ]);
    expect(withBasisChange(back, { fromMonth: '2026-05', basis: 'PROPOSAL' })).to.deep.equal(proposals);
    expect(withBasisChange(back, { fromMonth: '2026-02', basis: 'RENT' })).to.equal(null);
  });
});
