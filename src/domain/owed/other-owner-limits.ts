/**
 * Money beyond its payee's rent belongs to the other owners' months that its bill may pay. The first calculation after a
 * change of the owners finds these parts. Later ones keep within them, so that they do not grow with later rents (OWE-4).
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
  /** The payments with limits that have not had their turn. */
  readonly #waiting: Set<CoverSource>;

  constructor(books: RoofBooks, sources: readonly CoverSource[]) {
    this.#books = books;
    this.#owners = JSON.stringify(books.owners.map((one) => [one.ownerId, one.fromMonth, one.householdName]));
    this.#stored = books.otherOwnerLimits?.owners === this.#owners ? books.otherOwnerLimits.limits : null;
    this.#limited = sources.filter((source) => this.has(source));
    this.#waiting = new Set(this.#limited);
  }

  /** The part of this rent that the waiting payments leave to others. */
  roomIn({ month, ownerId, uncovered, covers, amount: whole }: CoveredRent): Amount {
    if (this.#waiting.size === 0) return whole;
    const byUnpaidBills = covers.filter(({ source }) => OUTSTANDING_KINDS.includes(source.kind));
    // An order keeps its limits when it is paid by hand to the month's owner.
    const toOthers = [...this.#waiting].filter((source) => source.ownerId !== ownerId);
    const awaited = toOthers.reduce((sum, one) => sum.plus(maxOfZeroAnd(this.#limitOf(one, month))), NOTHING);
    return byUnpaidBills.reduce((sum, one) => sum.plus(one.amount), uncovered).minus(awaited);
  }

  /** Without the part that a decision has released. */
  #limitOf(source: CoverSource, month: string): Amount {
    return amount(this.#stored![source.id]![month]).minus(releasedOf(source, month));
  }

  has({ id }: CoverSource): boolean {
    return this.#stored !== null && id in this.#stored;
  }

  isMisdirected({ ownerId, month }: CoverSource): boolean {
    return ownerId !== ownerIn(this.#books.owners, month).ownerId;
  }

  /** A payment that is booked after the change gets its limits then, if it has gone to another month's owner. */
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
    // One bill's payments to one person are alike. So after its own limits, one may use those that another has left.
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

/** While the owners stay the same, limits are only added, and never changed. */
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
