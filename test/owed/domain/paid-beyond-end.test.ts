/** A year's rent of 1,200 is paid in July, for July to June. */
import { expect } from 'chai';
import {
  listPaidAfterLease,
  listPaidAfterMapping,
  listUndecidedAfterEnd,
  sumUpPaid,
} from '../../../src/domain/owed/paid-beyond-end.ts';
import { monthOf, total } from '../../ledger/domain/memory-station.ts';
import { MemoryRoof } from './memory-roof.ts';

const YEAR = Array.from({ length: 12 }, (_, at) => 7 + at);
const AFTER_JULY = YEAR.slice(1);
const leaseTo = (lastDay: string) =>
  [{ firstDay: '2025-07-01', lastDay, unit: 'MONTH', price: '100', panels: null }] as const;

function prepaid(basis: 'RENT' | 'PROPOSAL'): MemoryRoof {
  const roof = new MemoryRoof({ basis, cycle: 'YEAR_AHEAD_07' }, 7);
  for (const month of YEAR) roof.plan(month, 100);
  if (basis === 'PROPOSAL') return roof.receive(7, { preRent: 1200 }).pay(7);
  for (const month of YEAR) roof.push(month).judge(month, 'VERIFIED').pay(month);
  return roof;
}

const balancesOf = (roof: MemoryRoof) => roof.accounts().map(({ balance }) => Number(balance));
const undecidedOf = (roof: MemoryRoof, lastDay = '2045-06-30') => {
  const months = listUndecidedAfterEnd(roof.books(), leaseTo(lastDay));
  return [total(months.map((one) => Number(one.amount))), months.some((one) => one.hasOurBill)];
};

describe('owed: rent that is paid a year in advance', () => {
  for (const basis of ['RENT', 'PROPOSAL'] as const) {
    it(`HAP-11 with ${basis}, the end of the lease or of the mapping shows the sum beyond it`, () => {
      const books = prepaid(basis).books();
      const ends = ['2025-07-31', '2025-09-15', '2026-06-30'];
      expect(ends.map((day) => sumUpPaid(listPaidAfterLease(books, leaseTo(day))).amount)).to.deep.equal([
        '1100.00',
        '950.00',
        '0.00',
      ]);
      expect(sumUpPaid(listPaidAfterMapping(books, 'A', monthOf(7)))).to.deep.equal({
        amount: '1100.00',
        months: AFTER_JULY.map(monthOf),
      });
    });

    it(`HAP-11 with ${basis}, the months that another partner takes over are not beyond the end`, () => {
      const roof = prepaid(basis).endMapping(7);
      expect(undecidedOf(roof)).to.deep.equal([1100, true]);
      expect(undecidedOf(roof.handOver({ from: 8, basis }))).to.deep.equal([0, false]);
    });

    it(`OWE-4 with ${basis}, a sale in mid-year makes the seller owe the buyer’s months, which are not paid again`, () => {
      const roof = prepaid(basis);
      roof.sell(13);
      expect([balancesOf(roof), roof.payable()]).to.deep.equal([[-600, 600], {}]);
    });
  }

  for (const [side, balance] of [
    ['PLATFORM', -1100],
    ['PARTNER', 0],
  ] as const)
    it(`HAP-11 the sum is shown until its verdict, after which the side ${side} leaves a balance of ${balance}`, () => {
      const roof = prepaid('RENT');
      for (const month of AFTER_JULY) roof.plan(month, null);
      expect(undecidedOf(roof, '2025-07-31')).to.deep.equal([1100, false]);
      for (const month of AFTER_JULY) roof.judge(month, side);
      expect([undecidedOf(roof, '2025-07-31'), balancesOf(roof)]).to.deep.equal([[0, false], [balance]]);
    });

  it('HAP-11 months that were paid at our amount are shown too, although their rent is gone', () => {
    const roof = prepaid('RENT');
    for (const month of AFTER_JULY) roof.judge(month, 'PLATFORM').plan(month, null);
    expect(undecidedOf(roof, '2025-07-31')).to.deep.equal([1100, false]);
  });

  it('HAP-11 a proposal needs no verdict: without our bills, the sum is the owner’s debt', () => {
    const roof = prepaid('PROPOSAL');
    for (const month of AFTER_JULY) roof.plan(month, null);
    expect([undecidedOf(roof, '2025-07-31'), balancesOf(roof)]).to.deep.equal([[0, false], [-1100]]);
  });
});
