/**
 * Limits how much of a payment counts as another owner's rent (OWE-4).
 *
 * If a payment exceeds its recipient's own rent, the surplus is allocated to other owners' months, as when a seller was
 * paid for the buyer's months. The first calculation after a change of owners stores these amounts by payment and
 * month. Later calculations treat them as upper limits, so that the amounts do not grow when rents rise.
 */
import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { type CoverSource, isMoney } from './cover-sources.ts';
import { allowanceOf, isSameMonth, type RoofBooks, type StoredLimits } from './roof-books.ts';
import { type CoveredRent, cover, OUTSTANDING_KINDS, type Rents } from './take-rent.ts';

const NOTHING = amount(null);

export class OtherOwnerLimits {
  readonly #books: RoofBooks;
  readonly #owners: string;
  readonly #stored: StoredLimits['limits'] | null;
  readonly #limited: readonly CoverSource[];
  /**
   * The payments that have a stored limit on how much of other owners' rent they may count as paying, and whose turn in
   * the allocation has not come yet.
   */
  readonly #waiting: Set<CoverSource>;

  constructor(books: RoofBooks, sources: readonly CoverSource[]) {
    this.#books = books;
    this.#owners = JSON.stringify(books.owners.map((one) => [one.ownerId, one.fromMonth, one.householdName]));
    this.#stored = books.otherOwnerLimits?.owners === this.#owners ? books.otherOwnerLimits.limits : null;
    this.#limited = sources.filter((source) => this.has(source));
    this.#waiting = new Set(this.#limited);
  }

  /**
   * How much of this month's rent the payment that is being allocated may take. That is the rent which is free or which
   * only unpaid bills ask for, less a reserve for the `#waiting` payments: they are known to have paid some of this
   * rent to the wrong owner, but are allocated later. If 60 yuan of a buyer's unallocated 100 went to the seller, the
   * result is 40.
   */
  roomIn({ month, ownerId, uncovered, covers, amount: whole }: CoveredRent): Amount {
    if (this.#waiting.size === 0) return whole;
    const byUnpaidBills = covers.filter(({ source }) => OUTSTANDING_KINDS.includes(source.kind));
    // Only payments to someone other than this rent's owner need a reserve. A payment to the right owner can be in
    // `#waiting` too: its limits were stored while its order named the wrong owner, and the money was then paid
    // manually to the right one.
    const toOthers = [...this.#waiting].filter((source) => source.ownerId !== ownerId);
    const awaited = toOthers.reduce((sum, one) => sum.plus(maxOfZeroAnd(this.#limitOf(one, month))), NOTHING);
    return byUnpaidBills.reduce((sum, one) => sum.plus(one.amount), uncovered).minus(awaited);
  }

  /**
   * The most of this month's rent that the payment may still count as having paid to the wrong owner. It is the amount
   * that was stored when the mistake was found, less what clerks have since decided to pay again, to the right owner.
   *
   * For example, the seller of a house got the buyer's 100 yuan for August, so 100 is stored. Once clerks decide to pay
   * the buyer those 100, the result is 0: the seller's payment no longer pays August, and the buyer's bill can.
   */
  #limitOf(source: CoverSource, month: string): Amount {
    return amount(this.#stored![source.id]![month]).minus(releasedOf(source, month));
  }

  has({ id }: CoverSource): boolean {
    return this.#stored !== null && id in this.#stored;
  }

  isMisdirected({ ownerId, month }: CoverSource): boolean {
    return ownerId !== ownerIn(this.#books.owners, month).ownerId;
  }

  /**
   * Whether we must now work out how much of this payment was other owners' rent, because no stored amounts apply to
   * it. That is so for every payment after the station's owners have changed. It is also so for a payment that has no
   * stored amounts yet, if its recipient did not own the roof in the month of its bill.
   */
  #isNew(source: CoverSource): boolean {
    return this.#stored === null || (this.isMisdirected(source) && !this.has(source));
  }

  coverOtherOwners(source: CoverSource, theirs: Rents): void {
    this.#waiting.delete(source);
    if (source.left.isZero() || !isMoney(source)) return;
    if (!this.#isNew(source)) {
      if (this.has(source)) this.#takeWithinLimits(source, theirs);
      return;
    }
    if (source.left.lessThanOrEqualTo(allowanceOf(this.#books, source))) return;
    const released = sumOf(source.released.map((one) => one.amount));
    const unreleased = ({ month }: CoveredRent) =>
      releasedOf(source, month).isZero() ? source.left.minus(released) : NOTHING;
    cover(source, theirs, unreleased, true);
  }

  #takeWithinLimits(source: CoverSource, theirs: Rents): void {
    const unused = (payments: readonly CoverSource[], month: string) =>
      payments.reduce(
        (sum, one) => sum.plus(this.#limitOf(one, month)).minus(coveredForOthers(one.id, month, theirs)),
        NOTHING,
      );
    // A limit is the most of another owner's rent for one month that a payment may count as paying. If one bill was
    // paid to one person in several payments (`alike`), the limits apply to their total. So after using its own limit,
    // a payment may use what the other payments have left of theirs.
    const alike = this.#limited.filter(
      (one) =>
        one.ownerId === source.ownerId &&
        isSameMonth(one, source) &&
        (one.left.isZero() || !this.#waiting.has(one)),
    );
    cover(source, theirs, ({ month }) => lesserOf(unused([source], month), unused(alike, month)), true);
    if (alike.length > 1) cover(source, theirs, ({ month }) => unused(alike, month), true);
  }

  /**
   * Returns what the caller must store: for each payment and month, the amount that went to the wrong owner. Amounts
   * that are already stored for the present owners stay as they are.
   * @returns null if the station has only one owner, and no payment has gone to anyone else
   */
  toStore(sources: readonly CoverSource[], rents: Rents): StoredLimits | null {
    const limits = { ...this.#stored };
    for (const source of sources.filter((one) => isMoney(one) && this.#isNew(one))) {
      const months = rents.filter(({ covers }) =>
        covers.some((one) => one.isForOtherOwner && one.source.id === source.id),
      );
      if (months.length > 0 || this.isMisdirected(source))
        limits[source.id] = Object.fromEntries(
          months.map(({ month }) => [month, moneyText(coveredForOthers(source.id, month, rents))]),
        );
    }
    const isNeeded = this.#books.owners.length > 1 || Object.keys(limits).length > 0;
    return isNeeded ? { owners: this.#owners, limits } : null;
  }
}

/**
 * Whether the calculation has found limits that are not stored yet. A limit is the most of another owner's rent that a
 * payment may count as paying. While the station's owners stay the same, a payment's limits never change, so it is
 * enough to compare the owners and look for new payment ids.
 */
export function areNewLimits(found: StoredLimits | null, stored: StoredLimits | null): boolean {
  if (found === null) return false;
  return found.owners !== stored?.owners || Object.keys(found.limits).some((id) => !(id in stored.limits));
}

function coveredForOthers(sourceId: string, month: string, rents: Rents): Amount {
  return rents
    .flatMap((rent) => (rent.month === month ? rent.covers : []))
    .filter((one) => one.isForOtherOwner && one.source.id === sourceId)
    .reduce((sum, one) => sum.plus(one.amount), NOTHING);
}

function releasedOf({ released }: CoverSource, month: string): Amount {
  return sumOf(released.map((one) => (one.month === month ? one.amount : null)));
}
