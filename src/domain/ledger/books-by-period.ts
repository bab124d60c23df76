/**
 * Splits a partner's books at each change of owner or project company, so that no proposal pays the rent of one period
 * to another (AMT-10). Rents and deductions belong to the period of their month. The owners' accounts say what each
 * period has been paid, also by other partners, to other owners or by a decision.
 */
import { type Amount, amount, moneyText, sumOf } from '../money.ts';
import { addMonths } from '../month.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { coverRents } from '../owed/cover.ts';
import { listPaidInPeriod, listTakenRent, usableOpeningOf } from '../owed/paid-in-period.ts';
import { mappingOf, type RoofBooks } from '../owed/roof-books.ts';
import { listDeductions, listEarnedRents } from './checked-earnings.ts';
import { cutOffIn, isUpTo, type PeriodBooks, type StationBooks } from './earned-sums.ts';
import { countedOf } from './worth.ts';

/** The whole station as one period, even if its owner or company has changed. */
export function asOnePeriod(books: StationBooks): PeriodBooks {
  const periods = periodsOf(books, 'once');
  if (periods.length === 1) return periods[0]!;
  const opening = moneyText(sumOf(periods.map((period) => period.opening)));
  return { ...unsplit(books), opening, payments: periods.flatMap(({ payments }) => payments) };
}

/**
 * @param debts money that an owner is paid too much holds the bills of all that owner's periods. To add periods up, it
 *   must count `once`: in the period of its month if that is the owner's, and otherwise in the owner's last.
 * @returns at least one period, oldest first
 */
export function periodsOf(
  books: StationBooks,
  debts: 'in each period' | 'once' = 'in each period',
): PeriodBooks[] {
  const whole = unsplit(books);
  if (books.shared === null) return [whole];
  const { partnerOrgId } = books.shared;
  const roof = withBillsOf(books, books.shared.roof, partnerOrgId);
  const mapping = mappingOf(roof, partnerOrgId)!;
  const coverage = coverRents(roof);
  const changes = [...roof.owners, ...mapping.companyChanges].flatMap(({ fromMonth }) => fromMonth ?? []);
  const starts = [null, ...[...new Set(changes)].sort()];
  return starts.map((fromMonth, at) => {
    const next = starts[at + 1];
    const includes = (month: string) => month >= (fromMonth ?? '') && (next == null || month < next);
    const hasOurRent = (month: string) => whole.ourRents.some((one) => one.month === month);
    const { ownerId } = ownerIn(roof.owners, fromMonth ?? '');
    const isOwnersLast = next == null || ownerIn(roof.owners, next).ownerId !== ownerId;
    const hasDebtOf = (month: string) =>
      debts !== 'once' || (ownerIn(roof.owners, month).ownerId === ownerId ? includes(month) : isOwnersLast);
    const isAhead = (month: string) =>
      debts !== 'once' && !isUpTo(month, cutOffIn(whole, books.currentMonth));
    const period = { isAhead, mapping, includes, hasOurRent, hasDebtOf, ownerId };
    const bills = whole.bills.filter(({ month }) => includes(month));
    const kept = sumOf(bills.map((bill) => bill.kept));
    const opening = includes(addMonths(mapping.activeFromMonth, -1))
      ? usableOpeningOf(roof, coverage, period)
      : amount(null);
    return {
      ...whole,
      fromMonth,
      toMonth: next == null ? null : addMonths(next, -1),
      opening: moneyText(kept.plus(opening)),
      ourRents: whole.ourRents.filter(({ month }) => includes(month)),
      deductions: whole.deductions.filter(({ month }) => includes(month)),
      bills,
      payments: listPaidInPeriod(roof, coverage, period, opening),
      taken: listTakenRent(coverage, partnerOrgId),
    };
  });
}

export function includesProposals({ carried, bills }: StationBooks): boolean {
  return carried?.hasProposals || bills.some(({ paymentBasis }) => paymentBasis === 'PROPOSAL');
}

function unsplit(books: StationBooks): PeriodBooks {
  const hasProposals = includesProposals(books);
  return {
    ...books,
    bills: books.bills.map(countedOf),
    fromMonth: null,
    toMonth: null,
    hasProposals,
    ourRents: hasProposals ? listEarnedRents(books) : books.ourRents,
    deductions: listDeductions(books),
    ourLastMonth: books.ourRents.at(-1)?.month ?? null,
    taken: [],
  };
}

/** The check changes kept excesses and raises while it judges. */
function withBillsOf({ bills }: StationBooks, roof: RoofBooks, partnerOrgId: string): RoofBooks {
  return {
    ...roof,
    bills: roof.bills.map((bill) => {
      const own =
        bill.partnerOrgId === partnerOrgId ? bills.find(({ month }) => month === bill.month) : undefined;
      if (own === undefined) return bill;
      return { ...bill, kept: own.kept, keptNow: own.keptNow ?? bill.keptNow, raisedTo: own.raisedTo };
    }),
  };
}

/** Whether a payment counts in another period than that of its month, or has gone to another month's owner. */
export function splitsPayments({ shared }: StationBooks): boolean {
  if (shared === null) return false;
  const { roof, partnerOrgId } = shared;
  return coverRents(roof).rents.some(({ ownerId, projectCompanyId, covers }) =>
    covers.some(
      ({ source }) =>
        source.kind === 'PAID' &&
        source.partnerOrgId === partnerOrgId &&
        (source.ownerId !== ownerId ||
          source.projectCompanyId !== projectCompanyId ||
          ownerIn(roof.owners, source.month).ownerId !== ownerId),
    ),
  );
}

/** Adds `change` to the kept excess of this month's bill, and to the opening balance. It may be negative. */
export function withKept(books: StationBooks, month: string, change: Amount): StationBooks {
  const added = change.greaterThan(0) ? { keptNow: moneyText(change) } : {};
  return {
    ...books,
    opening: moneyText(change.plus(books.opening)),
    bills: books.bills.map((bill) =>
      bill.month === month ? { ...bill, ...added, kept: moneyText(change.plus(bill.kept)) } : bill,
    ),
  };
}
