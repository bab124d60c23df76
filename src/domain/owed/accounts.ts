/**
 * Calculates an account for each owner of a station. The allocation of payments to rent (`cover.ts`) shows what is
 * still unsettled, and each unsettled amount becomes an open item with a reason (OWE-3).
 */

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
  /**
   * The project company that owns the plant in the item's month. For an owner's debt, it is the company that made the
   * payment. Clerks' decisions use this company to choose a bill.
   */
  readonly projectCompanyId: string;
  /**
   * The project company under which totals and lists show the item. It differs from `projectCompanyId` only after the
   * station has moved to another company (BAL-7).
   */
  readonly payingCompanyId: string;
  /** Never NOT_DUE, because open items are calculated without today's date. `reasonIn` adds that reason for display. */
  readonly reason: OwedReason;
  /** Positive if we owe it, negative if the owner does. */
  readonly amount: string;
  readonly dueMonth: string;
  /**
   * The month from which the item needs a clerk's action and appears in the inbox. Null if the passing of time alone
   * will not put it there.
   */
  readonly workMonth: string | null;
  /** The id of the payment or debt behind the item, if money went to the wrong owner or the owner has a debt. */
  readonly paymentId: string | null;
}

export interface OwnerAccount {
  readonly ownerId: string;
  readonly householdName: string | null;
  /** The owner's rent less deductions and the money received. Advances are not included. */
  readonly balance: string;
  /** Oldest first. */
  readonly openItems: readonly OpenItem[];
  readonly lastPayment: LastPayment | null;
}

export interface RoofAccounts extends Coverage {
  /** First the station's owners, oldest first. Then the buyers of cancelled sales who still have open items. */
  readonly accounts: readonly OwnerAccount[];
}

/** An open item whose `dueMonth` and `workMonth` are not calculated yet. */
export interface Found extends OwnedAmount, Pick<OpenItem, 'reason' | 'paymentId'> {
  /** Default: `projectCompanyId`. */
  readonly payingCompanyId?: string;
  /** The payment to the wrong owner is not booked yet and may still fail, so the item does not go to the inbox. */
  readonly isUnderWay?: boolean;
  /**
   * The item results from one of our payments: it is an overpayment, rent paid to the wrong owner, the rent of a failed
   * transfer, or the unpaid rent of a month that we have partly paid.
   */
  readonly followsPayment?: boolean;
  /**
   * Set if the item is rent with which the partner fell behind some bills ago, and which it has not made up for since
   * (a shortfall, see `shortfall.ts`). The item's age then counts from when the first missed rent was due.
   */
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

/**
 * Whether the item results from a payment or order of ours. Such items stay in the account even after the partner has
 * begun to pay its households itself (FLW-2).
 */
function isOfOurPayment({ reason, isUnderWay, followsPayment }: Found): boolean {
  return reason === 'IN_ORDER' || isUnderWay === true || followsPayment === true;
}

/** Whether one of our orders has paid some of this month's rent. */
export function hasOrderPaid({ rents }: Coverage, of: PartnerMonth): boolean {
  return rents.some(
    (rent) => isSameMonth(rent, of) && rent.covers.some(({ source }) => isPaidByOrder(source)),
  );
}

/** The reason to display in the current month. Unpaid rent is shown as NOT_DUE until its due month. */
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
  // The partner's bill may ask for less than our own bill, say 80 instead of 100. If the bill is rent-based (it pays
  // its own month's rent) and no clerk has verified it yet, the missing 20 are TO_CHECK like the other 80. The clerk
  // may still accept 80 as the month's rent, and the 20 are then not owed at all.
  return awaitsVerdict(books, rent) ? 'TO_CHECK' : 'NOT_PROPOSED';
}

/**
 * Rent can be allocated to a payment or bill, and still be owed to the owner who earned it. This returns the reason
 * why: the money went to another owner, the payment is ordered or reported but not booked yet, or the bill is unpaid.
 * Returns an empty list if the rent is settled: it was paid to its owner, set against that owner's debt, or waived.
 */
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
  // TO_PAY is displayed only once the rent is due. If its bill is still not payable then, the rent is BLOCKED.
  const isPayable = isPayableStatus(bill!.paymentStatus) && !bill!.isBlocked;
  const reason = bill!.verdict !== 'VERIFIED' ? 'TO_CHECK' : isPayable ? 'TO_PAY' : 'BLOCKED';
  return [{ reason, paymentId: null, followsPayment: bill!.hasFailed === true }];
}

/**
 * When a station passes to a new partner, the earlier partners may leave unpaid rent that none of their bills asks for.
 * The new partner's station mapping (its link to our station) states in its opening balance how much unpaid rent that
 * partner takes over. This function moves open items up to that amount to the new partner (OWE-1).
 *
 * For example, the old partner left 300 yuan unpaid, and the opening balance is 200. Then 200 become rent that the new
 * partner has not proposed yet, and 100 stay with the old partner.
 */
function takeOver(books: RoofBooks, { months, rents }: Coverage, owed: readonly Found[]): Found[] {
  let openItems = [...owed];
  for (const mapping of books.mappings.filter(({ opening }) => amount(opening).greaterThan(0))) {
    const { partnerOrgId } = mapping;
    const earlier = listEarlierPartners(books, mapping, months);
    // Only the rent of the owner at the mapping's start is taken over. The new partner has no bill with which it could
    // pay a previous owner.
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
    // The owner has received money that pays no rent. It is BILL_OVERPAID as far as its bill was paid above the amount
    // due, and PAID_TOO_MUCH beyond that. BILL_OVERPAID also requires that this owner is the person who was paid for
    // the bill, because the bill's refund comes from that person. So money that clerks have since moved to another
    // owner's account (the decision SETTLED) is always PAID_TOO_MUCH.
    const isPayees = books.payments.some(({ id }) => id === source.id);
    const overpaid = kind === 'PAID' && isPayees && bill ? overpaidOf(books, bill) : NOTHING;
    const before = explained.get(bill) ?? NOTHING;
    const ofBill = lesserOf(left, maxOfZeroAnd(overpaid.minus(before)));
    explained.set(bill, before.plus(ofBill));
    return [debt(source, 'BILL_OVERPAID', ofBill), debt(source, 'PAID_TOO_MUCH', left.minus(ofBill))];
  });
  return [...got.map((one) => debt(one.source, 'GOT_FOR_OTHER_OWNER', one.amount)), ...tooMuch];
}

/**
 * The amount by which a bill is overpaid, as in OVP-1; zero or negative if it is not. A downward adjustment is ignored,
 * so it makes no bill overpaid. Money that clerks have already refunded, offset or written off is subtracted.
 */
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

/**
 * The advances that the owner's rent-based bills have not yet recovered through deductions, less those that clerks have
 * settled. Negative if the deductions are higher.
 */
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

/**
 * Gives small amounts the reason ROUNDING, so that they need no action. Each partner has a rounding allowance: the
 * total by which an owner may be underpaid or overpaid.
 *
 * For each owner and partner, the NOT_PROPOSED items are added up from the oldest on, and separately the PAID_TOO_MUCH
 * items. An item is rounding while that sum is within the allowance. With an allowance of 1 yuan and three months that
 * each lack 0.40, the first two items are ROUNDING and the third is not.
 */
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

/**
 * Merges the items that differ only in their amounts. An owner's ROUNDING items with one partner are merged across
 * months too, into the newest of those months.
 */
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

/**
 * A shortfall is due rent that a partner has failed to ask for. If the partner's later bills have not made up for it
 * (`findOpenShortfall`), a clerk must act. This function then marks the owner's oldest NOT_PROPOSED and NO_BILL items
 * until they add up to the shortfall, so that those items appear in the clerks' inbox (OWE-12).
 */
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
  // A clerk can postpone an open item (the decision WAIT), and that decision names the item's month. But if the partner
  // has skipped a month's rent (a shortfall), each later payment pays the oldest rent, so the unpaid item moves on:
  // from April to May, then to June. A postponement of any month since the shortfall began therefore still applies to
  // it.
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
