/** Cases of the two sums, in yuan. A bill is [rent, proposal, deduction], under the number of its month. */
import { expect } from 'chai';
import { asOnePeriod } from '../../../src/domain/ledger/books-by-period.ts';
import { coveringRents, sumByMonth, sumByToday } from '../../../src/domain/ledger/earned-sums.ts';
import { amount } from '../../../src/domain/money.ts';
import { MemoryStation, monthOf, numberOf } from './memory-station.ts';

describe('what a station has earned', () => {
  // Opening 5; 100 a month from June to September; deductions of 10 in July and 130 in September; 40 paid for August.
  for (const [cycle, byJuly, byToday] of [
    [null, '195.00', '225.00'],
    ['LAST_MONTH', '195.00', '225.00'],
    ['LAST_QUARTER', '195.00', '35.00'],
    ['LAST_YEAR', '195.00', '-65.00'],
    ['QUARTER_AHEAD', '395.00', '225.00'],
    ['LAST_BILL', '395.00', '225.00'],
  ] as const)
    it(`AMT-4 AMT-7 with ${cycle ?? 'no cycle'}, it has ${byJuly} by July and ${byToday} by September`, () => {
      const station = new MemoryStation({ cycle, opening: 5 })
        .receive({ 6: [100, 0], 7: [100, 0, 10], 8: [100, 40], 9: [100, 0, 130] })
        .pay(8);
      const books = asOnePeriod(station.books());
      expect(sumByMonth(books, monthOf(7), amount(null)).available).to.equal(byJuly);
      expect(sumByToday(books).available).to.equal(byToday);
    });

  it('AMT-3 AMT-7 with LAST_BILL and no bill of ours, no month is due', () => {
    const station = new MemoryStation({ cycle: 'LAST_BILL', opening: 5 }).push({ 8: [100, 90, 10] });
    expect(sumByToday(asOnePeriod(station.books()))).to.include({ upToMonth: null, available: '5.00' });
  });

  // We have bills from April to September. The mapping runs from May to August, without June.
  for (const [what, verdicts, months] of [
    ['absent months and those after the end cover no proposal', {}, [4, 5, 7, 8]],
    ['such a month counts if the partner has a bill for it', { 6: 'VERIFIED', 9: null }, [4, 5, 6, 7, 8, 9]],
    ['a rejected bill does not make it count', { 6: 'UNQUALIFIED', 7: 'UNQUALIFIED' }, [4, 5, 7, 8]],
  ] as const)
    it(`AMT-4 ${what}`, () => {
      const rents = [4, 5, 6, 7, 8, 9].map((month) => ({ month: monthOf(month), amount: '100.00' }));
      const period = { activeFromMonth: monthOf(5), activeToMonth: monthOf(8), absentMonths: monthOf(6) };
      const bills = Object.entries(verdicts).map(([month, partnerQueryStatus]) => ({
        month: monthOf(Number(month)),
        partnerQueryStatus,
      }));
      expect(coveringRents(rents, period, bills).map(({ month }) => numberOf(month))).to.deep.equal(months);
    });
});
