/**
 * Picks one partner's bills and terms out of all the data of a station. The result is the input of the proposal check,
 * which finds the bills that ask for more than is owed according to our own bills (AMT-4).
 */
import { coveringRents, type StationBooks } from '../ledger/earned-sums.ts';
import { moneyText, sumOf } from '../money.ts';
import type { RoofBooks, RoofMapping } from './roof-books.ts';

/**
 * The returned bills have `approval: null`, even if a clerk has approved paying one although it asks for too much or is
 * not due. So pass the result to `judgeBills`, which takes the approvals as a separate argument. `checkProposals` would
 * treat every bill as not approved.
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
