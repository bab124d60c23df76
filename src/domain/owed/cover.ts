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

import { type Amount, amount, lesserOf } from '../money.ts';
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
 * Works out which months' rent each of a station's payments, orders, debts and unpaid bills pays.
 *
 * If a payment went to the wrong owner, the first run may find how much of it was another owner's rent. That amount is
 * stored as an upper limit (`otherOwnerLimits`), and all later calculations apply it. So a run that finds new limits is
 * repeated with them, to give the same result as those later calculations (OWE-4).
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
    // A debt gets the rent that clerks have set aside for it before a raise or a proposal can take that rent.
    coverCutRents(
      covering,
      some.filter(({ kind }) => kind === 'DEBT'),
    );
    coverOldestMonths(covering, some.filter(actsAsProposal));
  }
  earnSecondPayments(covering, second);
  coverLaterMonths(covering, sources);
  displaceOtherOwnersMoney(covering, sources);
  coverFreedMoney(covering, sources);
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
    // Clerks may have both lowered this bill to recover a debt, and raised it to pay another month. The raised amount
    // is set aside here, so that it does not take the rent that is meant for the debt. For example, a bill of 100 yuan
    // is lowered to 50 and then raised by 30. Its own month gets 50, the other 50 of the rent stay free for the debt,
    // and the 30 are allocated later.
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
    if (source.kind === 'PAID' && !source.left.isZero())
      takeBackCutRents(covering, source, listOwnersRents(source, covering));
    coverInOrder(source, listOldestFirst(source, covering), covering.limits);
    // `raises` are amounts that clerks have added to earlier bills. The payment or debt that was just allocated may
    // have taken their rent. They get other rent at once, before the next bill can take what remains.
    if (source.kind === 'RAISE') raises.push(source);
    else coverRaises(covering, raises);
  }
}

/**
 * Runs where the allocation passes to another partner or project company, whose first payment or bill is `next`. An
 * earlier payment of the previous partner or company may have exceeded the rent up to its own month. That surplus now
 * pays the previous partner's or company's later months in advance.
 *
 * If the surplus were allocated only at the end, `next` could take those months first. The surplus would then take the
 * rent of an unpaid bill, which would ask for too much. Lowering that bill would not help: `next` would also take the
 * rent that this frees, and the bill would ask for too much again.
 */
function coverBefore(next: CoverSource, covering: Covering, earlier: Sources): void {
  const rents = covering.rents.filter((rent) => rent.month < next.month && isElsewhere(rent, next));
  coverLaterMonths(
    { ...covering, rents },
    earlier.filter((one) => isElsewhere(one, next)),
  );
}

/**
 * Runs before `raise`, an amount that clerks have added to a bill, is allocated to rent. It first lets the `earlier`
 * payments and bills take all the rent that they will need, including later months that a payment's surplus pays in
 * advance. Payments have priority over a raise. If their surplus were allocated only at the end, it could take the
 * raise's rent when later bills had already taken all other rent, and the raise would have nothing left to pay.
 */
function coverBeforeRaise(raise: CoverSource, covering: Covering, earlier: Sources): void {
  const rents = covering.rents.filter(({ month }) => month <= raise.reach);
  // Rent that a later payment has given to another owner is taken last, so that this payment can keep it.
  coverLaterMonths({ ...covering, rents }, earlier, OUTSTANDING_KINDS, (rent) =>
    covering.limits.roomIn(rent),
  );
  coverLaterMonths({ ...covering, rents }, earlier);
  coverUnpaidProposals(covering, earlier);
  coverRaises(covering, earlier);
}

/**
 * Sets an owner's debt against unpaid rent from the time of the station's earlier partners. The debt's partner has
 * taken over such rent up to the amount that is recorded as its opening balance, so no more than that is used. This
 * rent comes first because it is the oldest that the partner has to pay. The check that limits the partner's bills to
 * the rent earned (`ledger/proposal-check.ts`) also subtracts the debt from that rent first.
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
 * If a payment goes to the oldest rent (`actsAsProposal`) and exceeds all unpaid rent up to its bill's month, the
 * surplus pays the same owner's later months with the same partner in advance. With a rent of 100 yuan from July, a
 * payment of 250 for July also pays August and half of September.
 *
 * If the owner's total surplus is small enough to count as rounding (`allowanceOf`), it does not begin to pay a new
 * month. It then goes only to unpaid rent from before the first month (OPENING), or to a month that is already partly
 * paid.
 */
function coverLaterMonths(
  { books, rents }: Covering,
  sources: Sources,
  weaker = OUTSTANDING_KINDS,
  roomIn?: (rent: CoveredRent) => Amount,
): void {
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
    if (!ahead.greaterThan(allowanceOf(books, source))) displace(source, own.filter(isBegun), [], roomIn);
    else
      for (const rent of own) {
        // A later bill may have been lowered for this very surplus. If a debt kept that rent, the surplus would move on
        // and hold the next bill.
        const precedesDebt = source.kind === 'PAID' && isCut(books, rent);
        displace(source, [rent], precedesDebt ? [...weaker, 'DEBT'] : weaker, roomIn);
      }
  }
}

/**
 * If an owner's payment or debt finds no other rent, it is allocated to rent of that owner which was paid to someone
 * else. For example, the seller of a house got the buyer's 100 yuan for August, and the buyer is later paid 100 too.
 * August then counts as paid by the buyer's payment, and the seller's 100 are unallocated again.
 *
 * The freed payment needs another turn, but may come earlier in `sources`. So the list is processed twice.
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
 * A payment that has just lost another owner's rent has a surplus again, which pays its own owner's later months. It
 * takes rent from unpaid bills before it takes rent from a raise, because a bill gets another turn afterwards, and a
 * raise comes before later bills (OWE-17).
 */
function coverFreedMoney(covering: Covering, sources: Sources): void {
  coverLaterMonths(covering, sources, ['NOT_ORDERED']);
  coverLaterMonths(covering, sources);
}

/**
 * Gives unpaid proposals (bills for an amount that the partner proposes) a second turn, because payments may have taken
 * the rent that they were allocated to. If no rent is free, a proposal may take rent that clerks had planned to pay by
 * adding an amount to a bill (`takeOverRaises`).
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

/**
 * A bill may have been lowered because another bill's payment has paid a part of its month. So a booked payment that
 * finds no free rent takes that rent back from a debt, before it takes rent from an unpaid bill.
 */
function takeBackCutRents({ books, limits }: Covering, payment: CoverSource, rents: Rents): void {
  const cut = rents.filter(
    (rent) => isCut(books, rent) && rent.covers.some(({ source }) => source.kind === 'DEBT'),
  );
  if (cut.length === 0) return;
  displace(payment, rents, [], (rent) => limits.roomIn(rent));
  displace(payment, cut, ['DEBT']);
}

/**
 * Clerks can recover an owner's debt by lowering the amount due of a rent-based bill. If a bill for a rent of 100 yuan
 * is lowered to 70, no bill asks for the other 30. This function sets the debt against those 30, which settles both.
 */
function coverCutRents({ books, rents }: Covering, sources: Sources): void {
  for (const source of sources.filter((one) => isOwnersDebt(one) && !one.left.isZero()))
    displace(
      source,
      rents.filter((rent) => rent.ownerId === source.ownerId && isCut(books, rent)),
      [],
    );
}

function isCut(books: RoofBooks, rent: Rent): boolean {
  return rent.kind === 'PLAIN' && billOf(books, rent)?.cutTo != null && isByRent(books, rent);
}

/**
 * Allocates one payment, debt or bill (`source`) to the given rents: first to the rent of the owner whom it belongs to,
 * and then, if it is paid or ordered money, to other owners' rent. If a booked payment or a debt still has an amount
 * left, it takes its owner's rent away from payments that are only ordered, or reported by the bank but not booked.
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
    // If the plant has moved between project companies, a payment goes first to the rent that the paying company owes
    // (`near`). `moved` is the owner's rent with the same partner that another company owes. If `moved` includes the
    // month of the payment's own bill, the move was recorded after the payment, and the paying company's rent gets no
    // preference.
    const moved = own.filter(
      (rent) => rent.partnerOrgId === source.partnerOrgId && isElsewhere(rent, source),
    );
    if (moved.length > 0 && !moved.some(({ month }) => month === source.month)) cover(source, near, roomIn);
    // Some of this owner's rent may have been paid to another owner, by a payment that is not allocated yet. `roomIn`
    // keeps that rent free here, so this payment first uses all other rent, even rent that unpaid bills ask for. Only
    // the unrestricted call below lets it take the rent that was kept free.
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
 * Whether this payment, debt or bill is allocated to its owner's oldest unpaid rent, as a proposal (a bill for an
 * amount that the partner proposes) is. A rent-based bill normally pays only its own month. But if clerks have added an
 * amount to it, that amount and the bill's payments also go to the oldest rent, as far as the bill's own month does not
 * need them.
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
 * The rents that this payment, debt or bill may be allocated to, in the order in which it takes them (`preferredBy`).
 *
 * An owner's debt is not set against the rent of a month whose bill is rent-based. Such a bill pays its month's rent in
 * full whatever the owner owes us, so nothing would be recovered, and the debt must stay visible as an open item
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
