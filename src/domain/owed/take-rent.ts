/** The one step of all covering: a source takes a part of a rent, and may displace weaker sources from it (OWE-2). */
import { type Amount, lesserOf, maxOfZeroAnd } from '../money.ts';
import type { CoverSource, SourceKind } from './cover-sources.ts';
import type { Rent } from './rents.ts';
import { isSameMonth } from './roof-books.ts';

export interface Cover {
  readonly source: CoverSource;
  /** The source's money has gone to another owner than the rent's. */
  readonly isForOtherOwner: boolean;
  /** The part that the source has taken from weaker sources, and not from uncovered rent. */
  readonly displaced: Amount;
  amount: Amount;
}

export interface CoveredRent extends Rent {
  readonly covers: Cover[];
  uncovered: Amount;
}

export type Rents = readonly CoveredRent[];

/** The covers that a source may displace. A displaced source has that amount left again. */
export type Weaker = readonly (SourceKind | 'FOR_OTHER_OWNER')[];
export const OUTSTANDING_KINDS: Weaker = ['NOT_ORDERED', 'RAISE'];
export const UNDER_WAY: Weaker = ['ORDERED', 'REPORTED'];

/**
 * Takes unallocated rent in this order. If that is not enough, a payment or debt takes over rent that was allocated to
 * unpaid bills. So a bill is held only if it must be.
 * @param roomIn the most that the source may take of a rent
 */
export function cover(
  source: CoverSource,
  rents: Rents,
  roomIn?: (rent: CoveredRent) => Amount,
  isForOtherOwner = false,
): void {
  const rounds: readonly Weaker[] = OUTSTANDING_KINDS.includes(source.kind) ? [[]] : [[], OUTSTANDING_KINDS];
  for (const weaker of rounds)
    for (const rent of rents) {
      if (source.left.isZero()) return;
      take(source, rent, lesserOf(source.left, roomIn?.(rent) ?? source.left), weaker, isForOtherOwner);
    }
}

export function displace(source: CoverSource, rents: Rents, weaker: Weaker): void {
  for (const rent of rents) take(source, rent, source.left, weaker);
}

export function take(
  source: CoverSource,
  rent: CoveredRent,
  most: Amount,
  weaker: Weaker,
  isForOtherOwner = false,
): void {
  if (!most.greaterThan(0)) return;
  // An excess that was approved for a bill's rest is not for earlier money.
  if (
    rent.kind === 'KEPT' &&
    (source.kind === 'PAID' || source.kind === 'DEBT' || !isSameMonth(rent, source))
  )
    return;
  const free = rent.uncovered;
  const giving = rent.covers.filter((one) =>
    weaker.includes(one.isForOtherOwner ? 'FOR_OTHER_OWNER' : one.source.kind),
  );
  // The last to come gives way first. It is of a later bill, which may find other rent.
  for (const other of giving.reverse())
    release(other, rent, lesserOf(other.amount, maxOfZeroAnd(most.minus(rent.uncovered))));
  const taken = lesserOf(most, rent.uncovered);
  if (taken.isZero()) return;
  rent.uncovered = rent.uncovered.minus(taken);
  source.left = source.left.minus(taken);
  rent.covers.push({ source, amount: taken, isForOtherOwner, displaced: maxOfZeroAnd(taken.minus(free)) });
}

/** Takes back a part of an allocation. */
export function release(allocation: Cover, rent: CoveredRent, freed: Amount): void {
  allocation.amount = allocation.amount.minus(freed);
  allocation.source.left = allocation.source.left.plus(freed);
  rent.uncovered = rent.uncovered.plus(freed);
  if (allocation.amount.isZero()) rent.covers.splice(rent.covers.indexOf(allocation), 1);
}
