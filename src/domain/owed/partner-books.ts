/** Extracts one partner's data from a station's books, in the form that the proposal check reads (AMT-4). */
import { coveringRents, type StationBooks } from '../ledger/earned-sums.ts';
import { moneyText, sumOf } from '../money.ts';
import type { RoofBooks, RoofMapping } from './roof-books.ts';

/**
 * The returned bills have `approval: null`. So check them with `judgeBills`, whose caller says which bills are
 * approved.
 */
export function booksOfPartner(roof: RoofBooks, mapping: RoofMapping, currentMonth: string): StationBooks {
  const isOwn = ({ partnerOrgId }: { readonly partnerOrgId: string }) =>
    partnerOrgId === mapping.partnerOrgId;
  const bills = roof.bills.filter(isOwn);
  const ourRents = roof.ourBills
    .filter(isOwn)
    .map(({ month, rent, deduction }) => ({ month, amount: rent, deduction }))
    .sort((one, other) => one.month.localeCompare(other.month));
  return {
    cycle: mapping.cycle,
    currentMonth,
    allowance: mapping.allowance,
    opening: moneyText(sumOf([mapping.opening, ...bills.map(({ kept }) => kept)])),
    ourRents: coveringRents(
      ourRents,
      mapping,
      bills.map(({ month, verdict }) => ({ month, partnerQueryStatus: verdict })),
    ),
    bills: bills.map((bill) => ({ ...bill, approval: null })),
    payments: [],
    shared: { roof, partnerOrgId: mapping.partnerOrgId },
  };
}
