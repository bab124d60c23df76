/** Turns a station's coverage into one account for each owner, with its open parts and their reasons (OWE-3). */

import { isAgreed } from '../ledger/earnings.ts';
import { isPayableStatus } from '../ledger/payment-status.ts';
import { dueMonthOf } from '../ledger/payment-terms.ts';
import { countedOf, worthOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, maxOfZeroAnd, moneyText, sumOf } from '../money.ts';
import { earlierMonth, laterMonth } from '../month.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { SETTLEMENT_KINDS } from '../payments/overpayments/settlement-kinds.ts';
import { type Coverage, coverRents } from './cover.ts';
import { type CoverSource, isOwnersDebt, isPaidByOrder } from './cover-sources.ts';
import { workMonthOf } from './open-work.ts';
import { type OwedReason, REASONS_AFTER_DUE, UNASKED_REASONS } from './owed-words.ts';
import { payerOfBilledRent, payerOfOtherRent } from './paying-company.ts';
import { listEarlierPartners, type OwnedAmount, ownedAmount } from './rents.ts';
import {
  allowanceOf,
  awaitsVerdict,
  billOf,
  companyIn,
  type DecidedItem,
  isSameMonth,
  type LastPayment,
  mappingOf,
  type PartnerMonth,
  type RoofBill,
  type RoofBooks,
} from './roof-books.ts';
import { isOffset } from './settled-payments.ts';
import { findOpenShortfall, type Shortfall } from './shortfall.ts';
import type { Cover, CoveredRent } from './take-rent.ts';

export interface OpenItem extends PartnerMonth {
  readonly ownerId: string;
  /** The company of its month's period, or the company that has paid a debt. Decisions go by it. */
  readonly projectCompanyId: string;
  /** Totals and lists show it under this company. The two differ only after a move (BAL-7). */
  readonly payingCompanyId: string;
  /** Never NOT_DUE, because parts do not depend on the date; see `reasonIn`. */
  readonly reason: OwedReason;
  /** Positive if we owe it, negative if the owner does. */
  readonly amount: string;
  readonly dueMonth: string;
  /** It is open work from this month on. Null: not until something else happens. */
  readonly workMonth: string | null;
  /** The payment or debt that has gone to the wrong owner, or is too much. */
  readonly paymentId: string | null;
}

export interface OwnerAccount {
  readonly ownerId: string;
  readonly householdName: string | null;
  /** Earned less received. Advances are not in it. */
  readonly balance: string;
  /** Oldest first. */
  readonly openItems: readonly OpenItem[];
  readonly lastPayment: LastPayment | null;
}

export interface RoofAccounts extends Coverage {
  /** All present owners, oldest first, and then those with money whose sale was taken back. */
  readonly accounts: readonly OwnerAccount[];
}

/** A part before its months are known. */
export interface Found extends OwnedAmount, Pick<OpenItem, 'reason' | 'paymentId'> {
  /** Default: `projectCompanyId`. */
  readonly payingCompanyId?: string;
  /** An order may still fail, so it is no open work yet. */
  readonly isUnderWay?: boolean;
  /** It is a debt from a payment, rent that a failed transfer should have paid, or rent of a month that we have partly paid. */
  readonly followsPayment?: boolean;
  /** It stands for this shortfall, and has its age. */
  readonly shortfall?: Shortfall;
}

const NOTHING = amount(null);

export function calculateAccounts(books: RoofBooks): RoofAccounts {
  const coverage = coverRents(books);
  const found = [
    ...takeOver(
      books,
      coverage,
      coverage.rents.flatMap((rent) =>
        listOwed(books, rent).map((one) =>
          mappingOf(books, rent.partnerOrgId)?.paysItself && hasOrderPaid(coverage, rent)
            ? { ...one, followsPayment: true }
            : one,
        ),
      ),
    ),
    ...listDebts(books, coverage),
    ...listAdvances(books),
  ]
    .filter((one) => !one.amount.isZero())
    .filter((one) => isOfOurPayment(one) || mappingOf(books, one.partnerOrgId)?.paysItself !== true);
  found.sort((one, other) => one.month.localeCompare(other.month));
  const openItems = markShortfalls(books, coverage, joinEqual(markRounding(books, found))).flatMap((one) =>
    toOpenItem(books, one),
  );
  const ownerIds = new Set([...books.owners, ...openItems].map(({ ownerId }) => ownerId));
  const accounts = [...ownerIds].map((ownerId): OwnerAccount => {
    const own = openItems.filter((item) => item.ownerId === ownerId);
    const named = [...books.owners, ...books.payments].find((one) => one.ownerId === ownerId);
    return {
      ownerId,
      householdName: named?.householdName ?? null,
      balance: moneyText(sumOf(own.map((item) => (item.reason === 'ADVANCE' ? null : item.amount)))),
      openItems: own,
      lastPayment: lastPaymentOf(books, ownerId),
    };
  });
  return { ...coverage, accounts };
}

/** Money that we have sent stays listed, even if its partner has begun to pay by itself (FLW-2). */
function isOfOurPayment({ reason, isUnderWay, followsPayment }: Found): boolean {
  return reason === 'IN_ORDER' || isUnderWay === true || followsPayment === true;
}

/** Whether one of our orders has paid some of this month's rent. */
export function hasOrderPaid({ rents }: Coverage, of: PartnerMonth): boolean {
  return rents.some(
    (rent) => isSameMonth(rent, of) && rent.covers.some(({ source }) => isPaidByOrder(source)),
  );
}

/** The reason that people see in this month. */
export function reasonIn(
  { reason, dueMonth }: Pick<OpenItem, 'reason' | 'dueMonth'>,
  currentMonth: string,
): OwedReason {
  return dueMonth > currentMonth && REASONS_AFTER_DUE.includes(reason) ? 'NOT_DUE' : reason;
}

export function isOpenWork({ workMonth }: Pick<OpenItem, 'workMonth'>, currentMonth: string): boolean {
  return workMonth !== null && workMonth <= currentMonth;
}

function listOwed(books: RoofBooks, rent: CoveredRent): Found[] {
  const { covers, uncovered, kind, ...owned } = rent;
  const reason = reasonOfUncovered(books, rent);
  return [
    ...covers.flatMap((cover) =>
      owedDespite(cover).map((one) => {
        const payingCompanyId = cover.isForOtherOwner
          ? payerOfOtherRent(books, rent, one.reason)
          : payerOfBilledRent(books, rent, cover.source);
        return { ...owned, amount: cover.amount, payingCompanyId, ...one };
      }),
    ),
    {
      ...owned,
      amount: uncovered,
      reason,
      paymentId: null,
      payingCompanyId: payerOfOtherRent(books, rent, reason),
    },
  ];
}

export function reasonOfUncovered(books: RoofBooks, rent: CoveredRent): OwedReason {
  if (rent.kind !== 'PLAIN') return rent.kind === 'FROZEN' ? 'FROZEN' : 'NOT_PROPOSED';
  if (billOf(books, rent) === undefined) return 'NO_BILL';
  // Our rent counts only until the verdict, so the amount that a RENT bill lacks waits for that too.
  return awaitsVerdict(books, rent) ? 'TO_CHECK' : 'NOT_PROPOSED';
}

/** Rent that a payment, a debt or a decision covers is not owed. A bill's rent stands under the bill's partner. */
function owedDespite({
  source,
  isForOtherOwner,
}: Cover): Pick<Found, 'reason' | 'paymentId' | 'isUnderWay' | 'followsPayment'>[] {
  const { kind, id, bill } = source;
  if (isForOtherOwner)
    return [
      { reason: 'PAID_TO_OTHER_OWNER', paymentId: id, isUnderWay: kind !== 'PAID', followsPayment: true },
    ];
  if (kind === 'ORDERED' || kind === 'REPORTED') return [{ reason: 'IN_ORDER', paymentId: null }];
  if (kind !== 'NOT_ORDERED' && kind !== 'RAISE') return [];
  // The rent is due if this reason is shown, so a bill that is not due blocks it.
  const isPayable = isPayableStatus(bill!.paymentStatus) && !bill!.isBlocked;
  const reason = bill!.verdict !== 'VERIFIED' ? 'TO_CHECK' : isPayable ? 'TO_PAY' : 'BLOCKED';
  return [{ reason, paymentId: null, followsPayment: bill!.hasFailed === true }];
}

/** Up to its opening balance, a later mapping's partner must propose the rent that the earlier ones have left. */
function takeOver(books: RoofBooks, { months, rents }: Coverage, owed: readonly Found[]): Found[] {
  let openItems = [...owed];
  for (const mapping of books.mappings.filter(({ opening }) => amount(opening).greaterThan(0))) {
    const { partnerOrgId } = mapping;
    const earlier = listEarlierPartners(books, mapping, months);
    // The partner has no bill of an earlier owner.
    const { ownerId } = ownerIn(books.owners, mapping.activeFromMonth);
    let left = rents
      .filter((rent) => rent.partnerOrgId !== partnerOrgId)
      .flatMap(({ covers }) => covers.filter(({ source }) => source.partnerOrgId === partnerOrgId))
      .reduce((rest, cover) => maxOfZeroAnd(rest.minus(cover.amount)), amount(mapping.opening));
    openItems = openItems.flatMap((item): Found[] => {
      if (
        item.ownerId !== ownerId ||
        !earlier.includes(item.partnerOrgId) ||
        !UNASKED_REASONS.includes(item.reason)
      )
        return [item];
      const taken = lesserOf(left, item.amount);
      left = left.minus(taken);
      const projectCompanyId = companyIn(mapping, item.month);
      const taker = { partnerOrgId, projectCompanyId, payingCompanyId: projectCompanyId };
      return [
        { ...item, amount: item.amount.minus(taken) },
        { ...item, ...taker, amount: taken, reason: 'NOT_PROPOSED' },
      ];
    });
  }
  return openItems;
}

function listDebts(books: RoofBooks, { rents, sources }: Coverage): Found[] {
  const debt = (source: CoverSource, reason: OwedReason, owed: Amount): Found => {
    const { partnerOrgId, month, ownerId, projectCompanyId, id } = source;
    const names = { partnerOrgId, month, ownerId, projectCompanyId, reason, paymentId: id };
    return { ...names, amount: owed.negated(), followsPayment: source.kind === 'PAID' };
  };
  const got = rents.flatMap(({ covers }) =>
    covers.filter((one) => one.isForOtherOwner && one.source.kind === 'PAID'),
  );
  const explained = new Map<unknown, Amount>();
  const tooMuch = sources.flatMap((source) => {
    const { kind, bill, left } = source;
    if (!isOwnersDebt(source)) return [];
    // A bill's refund goes back to its payee, so money that the owners have settled is refunded in the account.
    const isPayees = books.payments.some(({ id }) => id === source.id);
    const overpaid = kind === 'PAID' && isPayees && bill ? overpaidOf(books, bill) : NOTHING;
    const before = explained.get(bill) ?? NOTHING;
    const ofBill = lesserOf(left, maxOfZeroAnd(overpaid.minus(before)));
    explained.set(bill, before.plus(ofBill));
    return [debt(source, 'BILL_OVERPAID', ofBill), debt(source, 'PAID_TOO_MUCH', left.minus(ofBill))];
  });
  return [...got.map((one) => debt(one.source, 'GOT_FOR_OTHER_OWNER', one.amount)), ...tooMuch];
}

/** As OVP-1: a cut makes no bill overpaid, and money that a decision has settled in the account is not settled again. */
function overpaidOf({ decisions }: RoofBooks, bill: RoofBill): Amount {
  const settled = decisions
    .filter(({ kind }) => SETTLEMENT_KINDS.some((one) => one === kind))
    .flatMap(({ parts: openItems }) =>
      openItems.filter((item) => isSameMonth(item, bill) && /^(order|earlier)/.test(item.paymentId ?? '')),
    );
  return amount(bill.paid)
    .minus(worthOf({ ...bill, cutTo: null }))
    .minus(sumOf([bill.writtenOff, ...settled.map((item) => item.amount)]));
}

/** An owner's advances less its deductions, in bills with the basis RENT. The result may be negative. */
export function advanceOf(books: RoofBooks, ownerId: string): Amount {
  const bills = listRentBills(books, ownerId);
  const decided = books.decisions
    .filter((one) => one.ownerId === ownerId && one.kind !== 'WAIT')
    .flatMap(({ parts: openItems }) => openItems.filter(({ reason }) => reason === 'ADVANCE'));
  return sumOf([books.carried?.advance, ...bills.map(({ preRent }) => preRent)]).minus(
    sumOf([...bills.map((bill) => countedOf(bill).deduction), ...decided.map((one) => one.amount)]),
  );
}

function listRentBills(books: RoofBooks, ownerId: string) {
  return books.bills.filter(
    (bill) =>
      bill.paymentBasis === 'RENT' && isAgreed(bill) && ownerIn(books.owners, bill.month).ownerId === ownerId,
  );
}

function listAdvances(books: RoofBooks): Found[] {
  return books.owners.flatMap(({ ownerId }) => {
    const advance = advanceOf(books, ownerId);
    if (!advance.greaterThan(0)) return [];
    const last = listRentBills(books, ownerId).at(-1) ?? {
      ...books.mappings[0]!,
      month: books.carried!.toMonth,
    };
    return { ...ownedAmount(books, last, advance.negated()), reason: 'ADVANCE', paymentId: null };
  });
}

/** The oldest parts that are not proposed or paid too much are rounding, as long as their sum is within the allowance. */
function markRounding(books: RoofBooks, found: readonly Found[]): Found[] {
  const sums = new Map<string, Amount>();
  return found.map((one) => {
    if (one.reason !== 'NOT_PROPOSED' && one.reason !== 'PAID_TOO_MUCH') return one;
    const key = `${one.ownerId} ${one.partnerOrgId} ${one.reason}`;
    sums.set(key, one.amount.abs().plus(sums.get(key) ?? NOTHING));
    return sums.get(key)!.greaterThan(allowanceOf(books, one))
      ? one
      : { ...one, reason: 'ROUNDING', paymentId: null };
  });
}

/** An account's rounding is one part, in its newest month. */
function joinEqual(found: readonly Found[]): Found[] {
  const keyOf = ({ ownerId, partnerOrgId, reason, month, paymentId, isUnderWay, payingCompanyId }: Found) =>
    [
      ownerId,
      partnerOrgId,
      reason,
      ...(reason === 'ROUNDING' ? [] : [month, paymentId, isUnderWay, payingCompanyId]),
    ].join();
  return [...Map.groupBy(found, keyOf).values()].map((equal) => ({
    ...equal.at(-1)!,
    amount: equal.reduce((sum, one) => sum.plus(one.amount), NOTHING),
  }));
}

/** The oldest rent that no bill asks for stands for a shortfall that is open work (OWE-12). */
function markShortfalls(books: RoofBooks, { rents }: Coverage, found: readonly Found[]): Found[] {
  const keyOf = (one: Found) => `${one.ownerId} ${one.partnerOrgId}`;
  const unasked = found.filter(({ reason }) => reason === 'NOT_PROPOSED' || reason === 'NO_BILL');
  const marked = new Map<Found, Found>();
  for (const openItems of Map.groupBy(unasked, keyOf).values()) {
    const shortfall = findOpenShortfall(books, rents, openItems[0]!);
    let left = shortfall?.amount ?? NOTHING;
    for (const item of openItems) {
      if (left.greaterThan(0)) marked.set(item, { ...item, shortfall: shortfall! });
      left = left.minus(item.amount);
    }
  }
  return found.map((one) => marked.get(one) ?? one);
}

function toOpenItem(books: RoofBooks, found: Found): OpenItem[] {
  const { ownerId, partnerOrgId, projectCompanyId, month, reason, paymentId, shortfall } = found;
  if (found.amount.isZero()) return [];
  const cycle = mappingOf(books, partnerOrgId)?.cycle ?? null;
  const ownDueMonth = found.amount.isNegative() ? month : (dueMonthOf(cycle, month) ?? month);
  const dueMonth = earlierMonth(ownDueMonth, shortfall?.dueMonth ?? ownDueMonth);
  const from = shortfall === undefined ? workMonthOf(books, found, dueMonth) : dueMonth;
  // A shortfall moves to the next month with each bill, and its wait goes with it.
  const isMeant = (item: DecidedItem) =>
    item.reason === reason &&
    item.month <= month &&
    item.month >= earlierMonth(month, shortfall?.month ?? month);
  const waits = books.decisions.filter((one) => one.ownerId === ownerId && one.parts.some(isMeant));
  const workMonth = from && (waits.findLast(({ kind }) => kind === 'WAIT')?.untilMonth ?? from);
  const names = { ownerId, partnerOrgId, projectCompanyId, month, reason, paymentId };
  return [
    {
      ...names,
      payingCompanyId: found.payingCompanyId ?? projectCompanyId,
      amount: moneyText(found.amount),
      dueMonth,
      workMonth: workMonth && laterMonth(workMonth, from!),
    },
  ];
}

function lastPaymentOf(books: RoofBooks, ownerId: string): LastPayment | null {
  const paid = books.payments.filter(
    (one) =>
      one.state === 'PAID' &&
      !isOffset(one) &&
      amount(one.amount).greaterThan(0) &&
      (one.ownerId ?? ownerIn(books.owners, one.month).ownerId) === ownerId,
  );
  const all = [books.carried?.lastPayment ?? [], paid].flat();
  const last = all.toSorted((one, other) => (one.time ?? '').localeCompare(other.time ?? '')).at(-1);
  return last === undefined ? null : { time: last.time, amount: last.amount };
}
