/** Finds rents above three times the highest of the year before, given three earlier months (AUD-1). */

import { amount } from '../../money.ts';
import { addMonths } from '../../month.ts';

export const UNUSUAL_FACTOR = 3;
export const EARLIER_MONTHS_MIN = 3;
export const COMPARED_MONTHS = 12;

export interface RentOfMonth {
  readonly month: string;
  readonly rent: string;
  readonly isPaid: boolean;
}

/**
 * Paid months are the standard if there are enough, and an unusual rent is none until it is paid. Otherwise one false
 * bill would hide the next. A late bill from before the station's first months is compared with those.
 * @param rents of one station, oldest first
 */
export function findUnusualRents<Rent extends RentOfMonth>(
  rents: readonly Rent[],
): (Rent & { readonly highest: string })[] {
  const usual: Rent[] = [];
  return rents.flatMap((one) => {
    const from = addMonths(one.month, -COMPARED_MONTHS);
    const earlier = usual.filter(({ month }) => from <= month && month < one.month);
    const paidLater = rents.filter(({ month, isPaid }) => isPaid && month > one.month);
    const standard = [earlier.filter(({ isPaid }) => isPaid), earlier, paidLater].find(
      (some) => some.length >= EARLIER_MONTHS_MIN,
    );
    const highest = (standard ?? [one])
      .map(({ rent }) => rent)
      .reduce((most, rent) => (amount(rent).greaterThan(most) ? rent : most));
    const isUnusual = amount(one.rent).greaterThan(amount(highest).times(UNUSUAL_FACTOR));
    if (!isUnusual || one.isPaid) usual.push(one);
    return isUnusual ? { ...one, highest } : [];
  });
}
