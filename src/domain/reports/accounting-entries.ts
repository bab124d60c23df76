/**
 * The accounting entries of one station that only its whole books can tell (RPT-5, RPT-6). They follow the owners'
 * accounts, so a waiver or write-off counts only as far as it still has an effect there.
 */
import { type Amount, amount, maxOfZeroAnd } from '../money.ts';
import { type Coverage, coverRents } from '../owed/cover.ts';
import { isMoney, listSources } from '../owed/cover-sources.ts';
import { listEarnings } from '../owed/rents.ts';
import {
  bookedCompanyOf,
  isSameMonth,
  mappingOf,
  ourBillOf,
  type PartnerMonth,
  type RoofBooks,
} from '../owed/roof-books.ts';
import type { AccountingEntry } from './accounting-figures.ts';

type RoofEntry = PartnerMonth & Pick<AccountingEntry, 'figure' | 'amount'>;

const entryOf = (
  { partnerOrgId, month }: PartnerMonth,
  figure: RoofEntry['figure'],
  value: Amount,
): RoofEntry => ({
  partnerOrgId,
  month,
  figure,
  amount: value,
});

/**
 * An entry belongs to the company of the bill that pays its month, or else to the month's own company.
 * @param withRent also lists the rent of the bills. `sumRentsOfMonth` does that for an ordinary station.
 */
export function listRoofEntries(books: RoofBooks, withRent: boolean): AccountingEntry[] {
  const coverage = coverRents(books);
  const sourcesOf = (of: PartnerMonth) =>
    coverage.rents
      .filter((rent) => isSameMonth(rent, of))
      .flatMap(({ covers }) => covers.map(({ source }) => source));
  const payingBillOf = (of: PartnerMonth) =>
    sourcesOf(of).find(({ kind }) => kind === 'PAID' || kind === 'ORDERED');
  const ofRent = [...(withRent ? listRentEntries(books, coverage) : []), ...listDecidedEntries(coverage)]
    .map((entry) => ({ entry, paying: payingBillOf(entry) }))
    // A partner may pay by itself only now. The months that we have paid or tried to pay remain our rent (FLW-2).
    .filter(
      ({ entry }) =>
        mappingOf(books, entry.partnerOrgId)?.paysItself !== true ||
        sourcesOf(entry).some((source) => isMoney(source) || source.bill?.hasFailed === true),
    );
  return [
    ...ofRent.map(({ entry, paying }) => ({
      ...entry,
      projectCompanyId: bookedCompanyOf(books, paying ?? entry),
    })),
    ...listWriteOffs(books).map((entry) => ({ ...entry, projectCompanyId: bookedCompanyOf(books, entry) })),
  ];
}

/** A month that two partners have billed counts once (OWE-1). */
function listRentEntries(books: RoofBooks, { months }: Coverage): RoofEntry[] {
  return months.flatMap((earned) => {
    const ours = amount(ourBillOf(books, earned)?.rent);
    return [
      entryOf(earned, 'ourRent', ours),
      entryOf(earned, 'differences', amount(earned.rent).minus(ours)),
      entryOf(earned, 'deductions', amount(earned.deduction)),
    ];
  });
}

/** Rent that clerks have added to the bills' rent, or have waived. */
function listDecidedEntries({ rents, months }: Coverage): RoofEntry[] {
  // An excess that the household keeps (AMT-5) and an approved second payment (PAY-8) are rent beyond the earned months.
  const added = [
    ...rents
      .filter(({ kind }) => kind !== 'OPENING' && kind !== 'GIVEN_BACK')
      .map((rent) => entryOf(rent, 'differences', rent.amount)),
    ...months.map((one) =>
      entryOf(one, 'differences', maxOfZeroAnd(amount(one.rent).minus(amount(one.deduction))).negated()),
    ),
  ];
  const waived = rents.flatMap((rent) =>
    rent.covers
      .filter(({ source }) => source.kind === 'GIVEN_UP' && !source.isOffset)
      .map((cover) => entryOf(rent, 'waivers', cover.amount)),
  );
  return [...added, ...waived];
}

/** A write-off lowers a payment or debt. Its effect is the amount by which these would be higher without it. */
function listWriteOffs(books: RoofBooks): RoofEntry[] {
  const { writeOffs = [], others = [] } = Object.groupBy(books.decisions, ({ kind }) =>
    kind === 'WRITTEN_OFF' ? 'writeOffs' : 'others',
  );
  const bills = books.bills.map((bill) => ({ ...bill, writtenOff: '0.00' }));
  const sourcesOf = (some: RoofBooks) => listSources(some, listEarnings(some));
  return [
    ...sourcesOf({ ...books, bills, decisions: others }).map((one) => entryOf(one, 'writeOffs', one.left)),
    ...sourcesOf(books).map((one) => entryOf(one, 'writeOffs', one.left.negated())),
    ...writeOffs
      .flatMap(({ parts: openItems }) => openItems.filter(({ reason }) => reason === 'ADVANCE'))
      .map((item) => entryOf(item, 'writeOffs', amount(item.amount))),
  ];
}
