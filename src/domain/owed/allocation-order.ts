/** The order in which payments and bills are allocated, and the order in which each of them takes rent (OWE-2). */
import type { CoverSource, SourceKind } from './cover-sources.ts';
import type { OtherOwnerLimits } from './other-owner-limits.ts';
import type { Rent } from './rents.ts';

type Comparator<Item> = (one: Item, other: Item) => number;

/** Sources of the same month are allocated in this order of their kinds. */
const TURNS: readonly SourceKind[] = ['DEBT', 'PAID', 'REPORTED', 'ORDERED', 'NOT_ORDERED', 'RAISE'];

const oldestFirst: Comparator<CoverSource> = (one, other) => one.month.localeCompare(other.month);
const byKind: Comparator<CoverSource> = (one, other) => TURNS.indexOf(one.kind) - TURNS.indexOf(other.kind);
const keptExcessFirst = first<Rent>(({ kind }) => kind === 'KEPT');
export const frozenFirst = first<Rent>(({ kind }) => kind === 'FROZEN');
export const frozenLast = last<Rent>(({ kind }) => kind === 'FROZEN');

/**
 * Sorts the sources (payments, ordered amounts, debts and unpaid bills) into the order in which they are allocated to
 * rent. Debts that an owner had at the start (negative opening balances) come first, and then all other sources by
 * their month. Waivers of rent are left out, because `cover.ts` allocates them before everything else.
 */
export function sortByTurn(sources: readonly CoverSource[], limits: OtherOwnerLimits): CoverSource[] {
  const paidToFormerOwnerFirst = first<CoverSource>((source) => limits.isMisdirected(source));
  const sharedWithOtherOwnersLast = last<CoverSource>(
    (source) => source.earlierOwnerIds.length > 0 || limits.has(source),
  );
  const { openings = [], monthly = [] } = Object.groupBy(
    sources.filter(({ kind }) => TURNS.includes(kind)),
    ({ id }) => (id.startsWith('opening') ? 'openings' : 'monthly'),
  );
  const order = inOrder(oldestFirst, byKind, paidToFormerOwnerFirst, sharedWithOtherOwnersLast);
  return [...openings, ...monthly.toSorted(order)];
}

/** The order in which a proposal takes rent. Rents that compare as equal stay oldest first. */
export function preferredBy(source: CoverSource): Comparator<Rent> {
  const otherPartnerOrCompanyLast = last<Rent>((rent) => isElsewhere(rent, source));
  return inOrder(keptExcessFirst, otherPartnerOrCompanyLast, frozenLast);
}

/** Whether the two belong to different partners or project companies. */
export function isElsewhere(one: Rent | CoverSource, source: CoverSource): boolean {
  return one.partnerOrgId !== source.partnerOrgId || one.projectCompanyId !== source.projectCompanyId;
}

function first<Item>(applies: (item: Item) => boolean): Comparator<Item> {
  return (one, other) => Number(applies(other)) - Number(applies(one));
}

function last<Item>(applies: (item: Item) => boolean): Comparator<Item> {
  return first((item) => !applies(item));
}

/** A later comparator only breaks the ties of the earlier ones. */
function inOrder<Item>(...comparators: readonly Comparator<Item>[]): Comparator<Item> {
  return (one, other) => comparators.reduce((result, compare) => result || compare(one, other), 0);
}
