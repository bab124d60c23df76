/**
 * Previews a change of a station's owners: calculates how much rent would then count as paid to the wrong owner (HIS-2,
 * OWE-4).
 */
import { ownersOf } from '../overview/roof-periods.ts';
import { changesOf, type Periods } from '../stations/edit-periods.ts';
import { calculateAccounts } from './accounts.ts';
import { totalOf } from './balances.ts';
import { recipientOf } from './recipient.ts';
import { isByRent, type RoofBooks } from './roof-books.ts';

export function paidToOtherOwnerWith(books: RoofBooks, periods: Periods): string {
  const changes = changesOf(periods).map((one) => ({ ...one, id: one.id ?? 'new', formerName: one.former }));
  const owners = ownersOf(changes, periods.at(-1)!.value);
  const payments = books.payments.map((one) => {
    // Some payments do not record who received them, so the owner in the payment's month is assumed. Saving a change of
    // owners first stores that assumption and the household's name with the payment. Otherwise, recording a sale would
    // turn money that the seller received into money that the buyer received. The preview does the same in memory
    // (OWE-13).
    const known = books.owners.filter(({ fromMonth }) => (fromMonth ?? '') <= one.month);
    const isAssumed = one.ownerId === null || one.earlierOwnerIds !== undefined;
    const assumed =
      one.ownerId === null
        ? known.map(({ ownerId }) => ownerId)
        : [...(one.earlierOwnerIds ?? []), one.ownerId];
    const evidence = {
      ...one,
      ownerId: isAssumed ? null : one.ownerId,
      householdName: one.householdName ?? known.at(-1)!.householdName,
      assumedOwners: assumed.join(),
    };
    return { ...one, ...recipientOf(owners, [], evidence, !isByRent(books, one)) };
  });
  const openItems = calculateAccounts({ ...books, owners, payments }).accounts.flatMap(
    (one) => one.openItems,
  );
  return totalOf(openItems.filter(({ reason }) => reason === 'PAID_TO_OTHER_OWNER'));
}
