/**
 * The basic step of the allocation: a source, such as a payment, is allocated to some of a month's rent. It may
 * displace sources of lower priority from that rent (OWE-2).
 */
import { type Amount, lesserOf, maxOfZeroAnd } from '../money.ts';
import type { CoverSource, SourceKind } from './cover-sources.ts';
import type { Rent } from './rents.ts';
import { isSameMonth } from './roof-books.ts';

export interface Cover {
  readonly source: CoverSource;
  /** The money was paid to someone other than the owner who earned this rent. */
  readonly isForOtherOwner: boolean;
  /** The portion of `amount` that the source took over from other sources. The remainder was unallocated rent. */
  readonly displaced: Amount;
  amount: Amount;
}

export interface CoveredRent extends Rent {
  readonly covers: Cover[];
  uncovered: Amount;
}

export type Rents = readonly CoveredRent[];

/**
 * The kinds of payments and bills that must give up their rent to the source that is being allocated. FOR_OTHER_OWNER
 * stands for any money that went to the wrong owner. An amount that loses its rent is unallocated again, and is added
 * back to the `left` of its own source.
 */
export type Weaker = readonly (SourceKind | 'FOR_OTHER_OWNER')[];
export const OUTSTANDING_KINDS: Weaker = ['NOT_ORDERED', 'RAISE'];
export const UNDER_WAY: Weaker = ['ORDERED', 'REPORTED'];

/**
 * Allocates a payment, debt, waiver or bill (`source`) to the free rent in `rents`, in the given order. If that is not
 * enough, any source other than an unpaid bill also takes rent that was allocated to unpaid bills. This is the last
 * resort, because such a bill may then ask for more than is owed, which blocks its payment.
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

export function displace(
  source: CoverSource,
  rents: Rents,
  weaker: Weaker,
  roomIn?: (rent: CoveredRent) => Amount,
): void {
  for (const rent of rents) take(source, rent, lesserOf(source.left, roomIn?.(rent) ?? source.left), weaker);
}

export function take(
  source: CoverSource,
  rent: CoveredRent,
  most: Amount,
  weaker: Weaker,
  isForOtherOwner = false,
): void {
  if (!most.greaterThan(0)) return;
  // KEPT is extra rent that exists only because a clerk has approved one bill that asks for more than our own bills
  // justify. It is reserved for the amount that this bill has yet to pay. Payments that are already booked, debts and
  // other bills must not take it.
  if (
    rent.kind === 'KEPT' &&
    (source.kind === 'PAID' || source.kind === 'DEBT' || !isSameMonth(rent, source))
  )
    return;
  const free = rent.uncovered;
  const giving = rent.covers.filter((one) =>
    weaker.includes(one.isForOtherOwner ? 'FOR_OTHER_OWNER' : one.source.kind),
  );
  // The newest allocation is displaced first. It belongs to a later bill, which may find other rent.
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
