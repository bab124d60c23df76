/**
 * Allocates each payment, order and bill to rent (OWE-2, OWE-4). The allocation is calculated, and never booked.
 *
 * In the code, an allocation is a `Cover`, and the amount that is allocated is its *source* (`cover-sources.ts`). A
 * *raise* is an upward adjustment, and a *cut* is a downward adjustment. A source *displaces* another source when it
 * takes over that source's rent.
 *
 * A RENT bill is allocated to its own month, and everything else to its owner's oldest rent first. So with a rent of
 * 100 a month from July, a paid proposal of 300 for October is allocated to July to September, and October is still
 * owed.
 *
 * `coverOnce` runs several passes. Each pass lowers the sources' `left` amounts and the rents' `uncovered` amounts.
 * `cover.test.ts` has examples of the rules that apply only to rare stations.
 */

import { amount, lesserOf } from '../money.ts';
import { earlierMonth, laterMonth } from '../month.ts';
import { frozenFirst, frozenLast, isElsewhere, preferredBy, sortByTurn } from './allocation-order.ts';
import { type CoverSource, isMoney, isOwnersDebt, listSources, raiseOf } from './cover-sources.ts';
import { areNewLimits, OtherOwnerLimits } from './other-owner-limits.ts';
import { comesBeforeProposals, takeOverRaises } from './raises.ts';
import { type Earnings, listEarnings, ownedAmount, type Rent } from './rents.ts';
import {
  allowanceOf,
  billOf,
  isByRent,
  isSameMonth,
  mappingOf,
  type RoofBooks,
  type StoredLimits,
} from './roof-books.ts';
import {
  type CoveredRent,
  cover,
  displace,
  OUTSTANDING_KINDS,
  type Rents,
  take,
  UNDER_WAY,
} from './take-rent.ts';

export interface Coverage extends Pick<Earnings, 'months' | 'debts'> {
  readonly rents: Rents;
  /** All sources. The `left` of each source is the amount that could not be allocated. */
  readonly sources: readonly CoverSource[];
  /**
   * How much of each payment may count as other owners' rent. The caller stores it. Null if the station needs no
   * limits.
   */
  readonly otherOwnerLimits: StoredLimits | null;
}

/** The state that the passes share. */
interface Covering {
  readonly books: RoofBooks;
  /** Oldest first. */
  readonly rents: CoveredRent[];
  readonly limits: OtherOwnerLimits;
}

type Sources = readonly CoverSource[];

const NOTHING = amount(null);

/**
 * Allocates a station's sources to its rents. If the first run sets new limits for payments to the wrong owner, it is
 * repeated with those limits. The result then equals that of later calculations, which read the stored limits (OWE-4).
 */
export function coverRents(books: RoofBooks): Coverage {
  const coverage = coverOnce(books);
  const { otherOwnerLimits } = coverage;
  return areNewLimits(otherOwnerLimits, books.otherOwnerLimits)
    ? coverOnce({ ...books, otherOwnerLimits })
    : coverage;
}

function coverOnce(books: RoofBooks): Coverage {
  const earnings = listEarnings(books);
  const all = listSources(books, earnings);
  const rents = [...earnings.rents, ...takeGivenBack(books, all)]
    .map((rent): CoveredRent => ({ ...rent, covers: [], uncovered: rent.amount }))
    .sort((one, other) => one.month.localeCompare(other.month));
  const limits = new OtherOwnerLimits(books, all);
  const covering = { books, rents, limits };
  const sources = sortByTurn(
    all.filter((one) => one.kind !== 'RAISE' || comesBeforeProposals(books, one)),
    limits,
  );
  // If clerks have approved paying a month again through another partner, that bill's sources are allocated last.
  // Otherwise they could take the rent that the first payment has paid.
  const { first = [], second = [] } = Object.groupBy(sources, ({ bill }) =>
    bill?.second == null ? 'first' : 'second',
  );

  coverGivenUp(covering, all);
  for (const some of [first, second]) {
    coverOwnMonths(covering, some);
    coverOldestMonths(covering, some.filter(actsAsProposal));
  }
  earnSecondPayments(covering, second);
  coverLaterMonths(covering, sources);
  displaceOtherOwnersMoney(covering, sources);
  coverUnpaidProposals(covering, sources);
  coverRaises(covering, all);
  coverCutRents(covering, sources);
  return { ...earnings, rents, sources: all, otherOwnerLimits: limits.toStore(sources, rents) };
}

/**
 * A payment is negative if more money has come back than was paid, so we owe the recipient the difference. This turns
 * the difference into rent, in a month in which the recipient owned the roof, so that the recipient's bills can pay it.
 */
function takeGivenBack(books: RoofBooks, sources: Sources): Rent[] {
  return sources
    .filter(({ left }) => left.isNegative())
    .map((source) => {
      const { partnerOrgId, ownerId, left } = source;
      const owner = books.owners.find((one) => one.ownerId === ownerId);
      const month = laterMonth(
        earlierMonth(source.month, owner?.toMonth ?? source.month),
        owner?.fromMonth ?? '',
      );
      source.left = NOTHING;
      return { ...ownedAmount(books, { partnerOrgId, month }, left.negated()), ownerId, kind: 'GIVEN_BACK' };
    });
}

function coverGivenUp({ rents }: Covering, sources: Sources): void {
  for (const source of sources.filter(({ kind }) => kind === 'GIVEN_UP')) {
    const own = rents.filter(({ month, ownerId }) => month === source.month && ownerId === source.ownerId);
    cover(source, own.toSorted(source.isOfFrozen ? frozenFirst : frozenLast));
  }
}

function coverOwnMonths({ rents, limits }: Covering, sources: Sources): void {
  for (const source of sources.filter((one) => one.isByRent)) {
    // If a bill was adjusted both downward and upward, the upward amount is kept away from the bill's own month. The
    // rent that the downward adjustment has freed may be needed to recover a debt.
    const isCutAndRaised = source.bill?.cutTo != null && actsAsProposal(source);
    const forOthers = isCutAndRaised ? lesserOf(source.left, raiseOf(source.bill!)) : NOTHING;
    source.left = source.left.minus(forOthers);
    coverInOrder(source, listOwnMonth(source, rents), limits);
    source.left = source.left.plus(forOthers);
  }
}

function coverOldestMonths(covering: Covering, sources: Sources): void {
  const raises: CoverSource[] = [];
  for (const [at, source] of sources.entries()) {
    if (at > 0 && isElsewhere(sources[at - 1]!, source)) coverBefore(source, covering, sources.slice(0, at));
    if (source.kind === 'RAISE') coverBeforeRaise(source, covering, sources.slice(0, at));
    if (source.kind === 'DEBT' && !isByRent(covering.books, source)) coverTakenOver(covering, source);
    coverInOrder(source, listOldestFirst(source, covering), covering.limits);
    // This source may have displaced an upward adjustment. The adjustment is allocated again at once, before the next
    // bill takes the remaining rent.
    if (source.kind === 'RAISE') raises.push(source);
    else coverRaises(covering, raises);
  }
}

/**
 * Before the first source of another partner or project company is allocated, the earlier prepayments are allocated to
 * their later months. Otherwise the next bill would take the rent that a downward adjustment has freed, and the
 * adjusted bill would ask for too much again.
 */
function coverBefore(next: CoverSource, covering: Covering, earlier: Sources): void {
  const rents = covering.rents.filter((rent) => rent.month < next.month && isElsewhere(rent, next));
  coverLaterMonths(
    { ...covering, rents },
    earlier.filter((one) => isElsewhere(one, next)),
  );
}

/**
 * Finishes allocating the earlier sources, including their prepayments, before an upward adjustment is allocated. If
 * the prepayments came last, they could displace the adjustment after later bills had taken all other rent.
 */
function coverBeforeRaise(raise: CoverSource, covering: Covering, earlier: Sources): void {
  const rents = covering.rents.filter(({ month }) => month <= raise.reach);
  coverLaterMonths({ ...covering, rents }, earlier);
  coverUnpaidProposals(covering, earlier);
  coverRaises(covering, earlier);
}

/**
 * Sets a debt against the rent that its partner has taken over from earlier partners, up to the mapping's opening
 * balance. That rent is the partner's oldest, and the proposal check also deducts from it first.
 */
function coverTakenOver({ books, rents }: Covering, debt: CoverSource): void {
  const { partnerOrgId } = debt;
  const { opening, activeFromMonth } = mappingOf(books, partnerOrgId)!;
  const earlier = rents.filter((rent) => rent.partnerOrgId !== partnerOrgId && rent.month < activeFromMonth);
  for (const rent of earlier.filter(({ ownerId, kind }) => ownerId === debt.ownerId && kind !== 'FROZEN')) {
    const room = earlier
      .flatMap(({ covers }) => covers.filter(({ source }) => source.partnerOrgId === partnerOrgId))
      .reduce((left, one) => left.minus(one.amount), amount(opening));
    take(debt, rent, lesserOf(debt.left, room), []);
  }
}

/**
 * Clerks can approve paying a month a second time, through another partner. Any amount of that payment that finds no
 * unpaid rent is added as extra rent, up to the approved amount, so that it is not the owner's debt (PAY-8).
 */
function earnSecondPayments({ rents }: Covering, sources: Sources): void {
  for (const source of sources.filter(isMoney)) {
    const { partnerOrgId, month, ownerId, projectCompanyId, bill } = source;
    const before = rents.filter((one) => one.kind === 'SECOND' && isSameMonth(one, source));
    const earned = lesserOf(
      source.left,
      before.reduce((left, one) => left.minus(one.amount), amount(bill!.second!.worth)),
    );
    if (earned.isZero()) continue;
    const owned = { partnerOrgId, month, ownerId, projectCompanyId, amount: earned };
    const covers = [{ source, amount: earned, isForOtherOwner: false, displaced: NOTHING }];
    rents.push({ ...owned, kind: 'SECOND', covers, uncovered: NOTHING });
    source.left = source.left.minus(earned);
  }
}

/**
 * Allocates the surplus of payments to the owner's later months with the same partner, as a prepayment. A surplus
 * within the rounding allowance is no prepayment: it only fills up the opening balance or a month that is already
 * partly paid.
 */
function coverLaterMonths({ books, rents }: Covering, sources: Sources): void {
  for (const source of sources.filter((one) => isMoney(one) && actsAsProposal(one))) {
    if (source.left.isZero()) continue;
    const isOwn = (one: CoverSource | Rent) =>
      one.ownerId === source.ownerId && one.partnerOrgId === source.partnerOrgId;
    const ahead = sources
      .filter((one) => !OUTSTANDING_KINDS.includes(one.kind) && isOwn(one))
      .reduce((sum, { left }) => sum.plus(left), NOTHING);
    const own = rents.filter(isOwn).toSorted(frozenLast);
    const isBegun = ({ kind, covers }: CoveredRent) =>
      kind === 'OPENING' || covers.some((one) => one.source.kind === 'PAID');
    if (ahead.greaterThan(allowanceOf(books, source))) displace(source, own, OUTSTANDING_KINDS);
    else displace(source, own.filter(isBegun), []);
  }
}

/**
 * A payment or debt that finds no other rent takes over rent of its owner that was paid to the wrong owner. The wrongly
 * paid money is then unallocated again, and may come earlier in the list, so the list is processed twice.
 */
function displaceOtherOwnersMoney(covering: Covering, sources: Sources): void {
  for (const source of [...sources, ...sources]) {
    if (OUTSTANDING_KINDS.includes(source.kind) || source.left.isZero()) continue;
    const payable = actsAsProposal(source)
      ? listOldestFirst(source, covering)
      : listOwnMonth(source, covering.rents);
    const own = payable.filter(({ ownerId }) => ownerId === source.ownerId);
    cover(source, own);
    displace(source, own, ['FOR_OTHER_OWNER']);
  }
}

/**
 * Allocates unpaid proposals again, because payments may have displaced them. A proposal that finds no free rent may
 * take over the rent of an upward adjustment.
 */
function coverUnpaidProposals(covering: Covering, sources: Sources): void {
  for (const source of sources) {
    if (source.kind !== 'NOT_ORDERED' || source.isByRent || source.left.isZero()) continue;
    const rents = listOwnersRents(source, covering);
    cover(source, rents);
    takeOverRaises(covering.books, source, rents);
  }
}

function coverRaises(covering: Covering, sources: Sources): void {
  for (const source of sources)
    if (source.kind === 'RAISE' && !source.left.isZero()) cover(source, listOwnersRents(source, covering));
}

/** Clerks recover a debt by adjusting a RENT bill downward. The debt is allocated to the rent that this frees. */
function coverCutRents({ books, rents }: Covering, sources: Sources): void {
  const isCut = (rent: Rent) =>
    rent.kind === 'PLAIN' && billOf(books, rent)?.cutTo != null && isByRent(books, rent);
  for (const source of sources.filter((one) => isOwnersDebt(one) && !one.left.isZero()))
    displace(
      source,
      rents.filter((rent) => rent.ownerId === source.ownerId && isCut(rent)),
      [],
    );
}

/**
 * Allocates a source to the given rents: first to those of its own owner, and then to those of other owners. If a
 * booked payment or a debt still has an amount left, it takes over rent from orders and from bank results that are not
 * booked.
 */
function coverInOrder(source: CoverSource, rents: Rents, limits: OtherOwnerLimits): void {
  if (source.left.isZero()) return;
  const { own = [], others = [] } = Object.groupBy(rents, ({ ownerId }) =>
    ownerId === source.ownerId ? 'own' : 'others',
  );
  const near = own.filter((rent) => !isElsewhere(rent, source));
  const roomIn = (rent: CoveredRent) => limits.roomIn(rent);
  // A debt is first set against the rent of its own partner and project company, even if that rent is in an order.
  // Otherwise the debt could be set against rent that is not due yet, and its recovery would be delayed.
  if (source.kind === 'DEBT') {
    cover(source, near);
    displace(source, near, UNDER_WAY);
  }
  if (isMoney(source)) {
    // A payment goes to the rent of its own project company first. This preference does not apply if the payment's own
    // month has since moved to another company.
    const moved = own.filter(
      (rent) => rent.partnerOrgId === source.partnerOrgId && isElsewhere(rent, source),
    );
    if (moved.length > 0 && !moved.some(({ month }) => month === source.month)) cover(source, near, roomIn);
    // `roomIn` leaves out the rent that was paid to another owner, so the payment takes over the rent of unpaid bills
    // before it takes that rent.
    cover(source, own, roomIn);
  }
  cover(source, own);
  cover(
    source,
    others.filter(({ month, ownerId }) => month < source.month && source.earlierOwnerIds.includes(ownerId)),
  );
  if (!source.lacksPayee) limits.coverOtherOwners(source, others);
  if (source.kind === 'PAID' || source.kind === 'DEBT') displace(source, own, UNDER_WAY);
}

/**
 * Whether the source is allocated to the oldest rent, as a proposal is. This also applies to the payments and the
 * upward adjustment of an adjusted rent-based bill, for the amount that the bill's own month does not need.
 */
function actsAsProposal(source: CoverSource): boolean {
  const { kind, bill } = source;
  return !source.isByRent || (kind !== 'NOT_ORDERED' && bill !== undefined && !raiseOf(bill).isZero());
}

function listOwnMonth(source: CoverSource, rents: Rents): Rents {
  const usable = rents.filter(
    ({ month, kind }) => month === source.month && (kind !== 'FROZEN' || !actsAsProposal(source)),
  );
  return usable.toSorted(frozenLast);
}

/**
 * The rents to which the source may be allocated, in its order of preference (`preferredBy`). A debt is not set against
 * the monthly rent of rent-based bills: such a bill is paid in full anyway, so the debt must remain an open item
 * (OWE-5).
 */
function listOldestFirst(source: CoverSource, { books, rents }: Covering): Rents {
  const recoversDebt = (rent: Rent) =>
    !isByRent(books, rent) || rent.kind === 'OPENING' || rent.kind === 'GIVEN_BACK';
  return rents
    .filter((rent) => rent.month <= source.reach && (source.kind !== 'DEBT' || recoversDebt(rent)))
    .toSorted(preferredBy(source));
}

function listOwnersRents(source: CoverSource, covering: Covering): Rents {
  return listOldestFirst(source, covering).filter(({ ownerId }) => ownerId === source.ownerId);
}
