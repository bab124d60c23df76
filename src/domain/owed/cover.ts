/**
 * Allocates each payment, order and bill to rent (OWE-2, OWE-4). The allocation is calculated, and never booked. In the
 * code, an allocation is a `Cover`.
 *
 * A RENT bill is allocated to its own month, and everything else to its owner's oldest rent first. So with a rent of 100
 * a month from July, a paid proposal of 300 for October is allocated to July to September, and October is still owed.
 *
 * Each pass lowers what its sources have `left` and what the rents have `uncovered`. `cover.test.ts` has examples of
 * the rules that only rare stations meet.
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
  /** Each with its unallocated amount. */
  readonly sources: readonly CoverSource[];
  /** The limits to store; null if the station needs none. */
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

/** New limits can change the allocation, so it is repeated within them. Storing them then changes nothing (OWE-4). */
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
  // An approved second payment comes last, so that it does not take the rent that the first has paid.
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

/** A negative payment is money that we owe its payee. It stands in a month of the payee, whose bills can then pay it. */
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
    // The raise of a bill that was cut does not fill the cut, which may recover a debt.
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
    // A raise that has just lost rent looks for other rent at once, before the next bill takes it.
    if (source.kind === 'RAISE') raises.push(source);
    else coverRaises(covering, raises);
  }
}

/**
 * A prepayment is allocated to its later months before the next partner or company has its turn. Otherwise the next
 * bill would take the rent that a downward adjustment has freed, and the adjusted bill would ask for too much again.
 */
function coverBefore(next: CoverSource, covering: Covering, earlier: Sources): void {
  const rents = covering.rents.filter((rent) => rent.month < next.month && isElsewhere(rent, next));
  coverLaterMonths(
    { ...covering, rents },
    earlier.filter((one) => isElsewhere(one, next)),
  );
}

/** Prepayments are allocated now. Later they would take the raise's rent, when further bills have left it no other. */
function coverBeforeRaise(raise: CoverSource, covering: Covering, earlier: Sources): void {
  const rents = covering.rents.filter(({ month }) => month <= raise.reach);
  coverLaterMonths({ ...covering, rents }, earlier);
  coverUnpaidProposals(covering, earlier);
  coverRaises(covering, earlier);
}

/** The rent that a partner has taken over is its oldest, so its debts lower that first, as in the check of its proposals. */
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

/** A second payment that a clerk has approved is earned as far as it finds no rent (PAY-8). */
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

/** A sum within the rounding allowance only makes up for a payment that was short. It begins no further month. */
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
 * Only money that finds no rent at all displaces money that another owner has got for this one. The displaced money may
 * have had its turn already, so there are two rounds.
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

/** An unpaid proposal that has lost its rent to a payment may find other rent, or else take that of a raise. */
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

/** The source's own owner comes first. Money that has moved can then displace money that is under way. */
function coverInOrder(source: CoverSource, rents: Rents, limits: OtherOwnerLimits): void {
  if (source.left.isZero()) return;
  const { own = [], others = [] } = Object.groupBy(rents, ({ ownerId }) =>
    ownerId === source.ownerId ? 'own' : 'others',
  );
  const near = own.filter((rent) => !isElsewhere(rent, source));
  const roomIn = (rent: CoveredRent) => limits.roomIn(rent);
  // A debt stays with its partner and company if it can. Otherwise it would wait for rent that is not due.
  if (source.kind === 'DEBT') {
    cover(source, near);
    displace(source, near, UNDER_WAY);
  }
  if (isMoney(source)) {
    // A company's money goes to another company's rent only if its own has none, or if its month has moved there.
    const moved = own.filter(
      (rent) => rent.partnerOrgId === source.partnerOrgId && isElsewhere(rent, source),
    );
    if (moved.length > 0 && !moved.some(({ month }) => month === source.month)) cover(source, near, roomIn);
    // A payment takes over the rent of an unpaid bill before it takes rent that another owner was paid for.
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

/** Money for a raised RENT bill covers further months, as far as its own month does not need it. */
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
 * The months that the source may pay: first those of its partner and paying company, each with frozen amounts last. Only
 * proposals recover a debt by themselves. A RENT bill is paid in full, so the debt must stay in view (OWE-5).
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
