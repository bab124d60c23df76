import { expect } from 'chai';
import { lastExpectedMonthOf } from '../../../src/domain/overview/late-bills.ts';

describe('domain: late bills', () => {
  for (const [cycle, currentMonth, expected] of [
    [null, '2027-02', '2027-01'],
    ['LAST_BILL', '2027-02', '2027-01'],
    ['LAST_MONTH', '2027-02', '2027-01'],
    ['LAST_QUARTER', '2027-03', '2026-12'],
    ['LAST_QUARTER', '2027-04', '2027-03'],
    ['THIS_QUARTER', '2027-02', '2026-12'],
    ['THIS_QUARTER', '2027-03', '2027-02'],
    ['QUARTER_AHEAD', '2027-02', '2027-01'],
    ['HALF_YEAR', '2027-05', '2026-12'],
    ['LAST_YEAR', '2027-12', '2026-12'],
  ] as const)
    it(`INB-5 with the cycle ${cycle}, in ${currentMonth}, missing bills up to ${expected} are late`, () => {
      expect(lastExpectedMonthOf(cycle, currentMonth)).to.equal(expected);
    });
});
