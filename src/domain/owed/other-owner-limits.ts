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
  /** The payments that have stored limits and are not allocated yet. */
  readonly #waiting: Set<CoverSource>;

  constructor(books: RoofBooks, sources: readonly CoverSource[]) {
    this.#books = books;
    this.#owners = JSON.stringify(books.owners.map((one) => [one.ownerId, one.fromMonth, one.householdName]));
    this.#stored = books.otherOwnerLimits?.owners === this.#owners ? books.otherOwnerLimits.limits : null;
    this.#limited = sources.filter((source) => this.has(source));
    this.#waiting = new Set(this.#limited);
  }

  /**
   * How much of this rent another payment may take. The rent that the `#waiting` payments have paid to the wrong owner
   * is reserved for those payments.
   */
  roomIn({ month, ownerId, uncovered, covers, amount: whole }: CoveredRent): Amount {
    if (this.#waiting.size === 0) return whole;
    const byUnpaidBills = covers.filter(({ source }) => OUTSTANDING_KINDS.includes(source.kind));
    // A payment to the rent's own owner reserves nothing. It can still have limits, if its order was for another owner
    // and the money was then paid manually to the right one.
    const toOthers = [...this.#waiting].filter((source) => source.ownerId !== ownerId);
    const awaited = toOthers.reduce((sum, one) => sum.plus(maxOfZeroAnd(this.#limitOf(one, month))), NOTHING);
    return byUnpaidBills.reduce((sum, one) => sum.plus(one.amount), uncovered).minus(awaited);
  }

  /**
   * The payment's stored limit for this month, less the amount for which clerks have decided to pay the right owner.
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
   * Whether the payment's limits must be calculated now. That is so after a change of owners, and for a later payment
   * whose recipient did not own the roof in the bill's month.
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
    // The payments of one bill to one person share their limits. After using its own limits, a payment may use the
    // limits that the other payments have left unused.
    const alike = this.#limited.filter(
      (one) =>
        one.ownerId === source.ownerId &&
        isSameMonth(one, source) &&
        (one.left.isZero() || !this.#waiting.has(one)),
    );
    cover(source, theirs, ({ month }) => lesserOf(unused([source], month), unused(alike, month)), true);
    if (alike.length > 1) cover(source, theirs, ({ month }) => unused(alike, month), true);
  }

  /** @returns null if the station needs no limits */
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
 * Whether the calculated limits differ from the stored limits. While the owners stay the same, limits are only added
 * and never changed, so it is enough to look for new payment ids.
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
