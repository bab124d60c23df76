/**
 * Lists a station's sources. A source is any amount that can be allocated to rent: a payment, a bill's amount in an
 * order, an owner's debt, a bill's outstanding amount, or a waiver (OWE-2, OWE-6).
 */
import { outstandingOf, worthOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, maxOfZeroAnd } from '../money.ts';
import { UNASKED_REASONS } from './owed-words.ts';
import { type Earnings, type OwnedAmount, ownedAmount } from './rents.ts';
import {
  billOf,
  bookedCompanyOf,
  type DecidedItem,
  type Decision,
  isByRent,
  isSameMonth,
  type RoofBill,
  type RoofBooks,
  type RoofPayment,
  reachOf,
} from './roof-books.ts';

/**
 * PAID is a booked payment, DEBT is money that the owner owes us, and GIVEN_UP is rent that clerks have waived or
 * offset. The other four kinds divide the amount that a bill has not been paid yet:
 * - ORDERED is in a payment order.
 * - REPORTED is paid according to the bank, but a clerk must still decide whether to book that report.
 * - RAISE is neither of these, and was added to the bill by clerks (an upward adjustment).
 * - NOT_ORDERED is the remainder.
 */
export type SourceKind = RoofPayment['state'] | 'DEBT' | 'GIVEN_UP' | 'NOT_ORDERED' | 'RAISE';

/**
 * An amount that can be allocated to rent. `ownerId` is the owner who receives the money, and `month` is its bill's
 * month.
 */
export interface CoverSource extends Omit<OwnedAmount, 'amount'> {
  readonly id: string;
  readonly kind: SourceKind;
  /**
   * The last month whose rent this amount may normally pay, usually the month of its bill. Only money that is left over
   * after that month goes to later rent, as a prepayment.
   */
  readonly reach: string;
  readonly bill: RoofBill | undefined;
  /** The source belongs to a rent-based bill, so it is allocated to the bill's own month. */
  readonly isByRent: boolean;
  /** The source is a payment whose recipient is unknown. The owner in the bill's month is assumed. */
  readonly lacksPayee: boolean;
  /**
   * Set if nobody recorded who received the payment, so that `ownerId` is an assumption. These are the owners who may
   * have received some of it instead: any amount above the assumed recipient's own rent counts as paid to them, for
   * their own earlier months.
   */
  readonly earlierOwnerIds: readonly string[];
  /** For a waiver (GIVEN_UP): the waived rent is the month's frozen amount. */
  readonly isOfFrozen: boolean;
  /** For the kind GIVEN_UP: the rent is not waived, but offset against the owner's debt or advance. */
  readonly isOffset: boolean;
  /** The amount that is not allocated yet. It starts negative if more money has come back than was paid. */
  left: Amount;
  /**
   * The months and amounts of another owner's rent that this payment went to by mistake, and that clerks have decided
   * to pay again, to the right owner (PAY_RIGHT_OWNER). This payment no longer counts as paying that rent.
   */
  released: readonly Pick<DecidedItem, 'month' | 'amount'>[];
}

/** When a payment is split, the pieces get the payment's id plus a suffix after "." or "/". This removes the suffix. */
export const paymentIdOf = ({ id }: Pick<CoverSource, 'id'>): string => id.split(/[./]/)[0]!;

const NOTHING = amount(null);

export function listSources(books: RoofBooks, { debts, months }: Earnings): CoverSource[] {
  const source = (id: string, kind: SourceKind, { amount: left, ...owned }: OwnedAmount): CoverSource => {
    const bill = billOf(books, owned);
    const flags = {
      isByRent: isByRent(books, owned) && kind !== 'DEBT',
      lacksPayee: false,
      earlierOwnerIds: [],
      isOfFrozen: false,
      isOffset: false,
    };
    return { ...owned, ...flags, id, kind, bill, reach: reachOf(books, owned), left, released: [] };
  };
  const sources = debts.map(({ id, ...debt }) => ({ ...source(id, 'DEBT', debt), reach: LAST_MONTH }));
  if (books.carried !== null && amount(books.carried.balance).isNegative()) {
    const month = { partnerOrgId: books.mappings[0]!.partnerOrgId, month: books.carried.toMonth };
    const ahead = ownedAmount(books, month, amount(books.carried.balance).negated());
    sources.push({ ...source('carried', 'PAID', ahead), isByRent: false });
  }
  for (const { id, state, ownerId, projectCompanyId, ...payment } of books.payments) {
    const one = source(id, state, ownedAmount(books, payment, amount(payment.amount)));
    // Ignore an imported payment from before Rooftally if its month is rent-based (paid by the month's own bill), and
    // neither we nor the partner ever had a bill for that month. The month's rent is then unknown, so the whole payment
    // would look like an overpayment.
    const hadBill =
      one.bill !== undefined || payment.hasLostOurBill || months.some(({ month }) => month === one.month);
    if (one.isByRent && !hadBill && !id.startsWith('order')) continue;
    sources.push({
      ...one,
      ownerId: ownerId ?? one.ownerId,
      projectCompanyId: projectCompanyId ?? one.projectCompanyId,
      lacksPayee: ownerId === null,
      earlierOwnerIds:
        ownerId === null ? books.owners.map((owner) => owner.ownerId) : (payment.earlierOwnerIds ?? []),
    });
  }
  for (const bill of books.bills) {
    const own = sources.filter((one) => one.kind !== 'DEBT' && isSameMonth(one, bill));
    const paid = own.filter(({ kind }) => kind === 'PAID').reverse();
    takeFrom(paid, lesserOf(amount(bill.writtenOff), maxOfZeroAnd(amount(bill.paid).minus(worthOf(bill)))));
    if (bill.verdict === 'UNQUALIFIED') continue;
    const underWay = own
      .filter(({ kind }) => kind !== 'PAID')
      .reduce((sum, { left }) => sum.plus(left), NOTHING);
    const notOrdered = maxOfZeroAnd(outstandingOf(bill).minus(underWay));
    const raise = lesserOf(notOrdered, raiseOf(bill));
    // These amounts have the company that their order will have, so that the order does not change the allocation.
    const projectCompanyId = bookedCompanyOf(books, bill);
    const outstanding = (value: Amount) => ({ ...ownedAmount(books, bill, value), projectCompanyId });
    sources.push(
      source(`rest ${bill.partnerBillId}`, 'NOT_ORDERED', outstanding(notOrdered.minus(raise))),
      source(`raise ${bill.partnerBillId}`, 'RAISE', outstanding(raise)),
    );
  }
  for (const decision of books.decisions.filter(({ kind }) => kind !== 'WAIT'))
    for (const [at, item] of decision.parts.entries()) {
      const { id, kind, ownerId } = decision;
      const owned = { ...ownedAmount(books, item, amount(item.amount)), ownerId };
      const own = {
        ...source(`decision ${id}.${at}`, 'GIVEN_UP', owned),
        isOfFrozen: item.reason === 'FROZEN',
      };
      if (item.paymentId !== null) sources.push(...applyToPayment(sources, decision, item, own));
      else if (UNASKED_REASONS.includes(item.reason) && (kind === 'GIVEN_UP' || kind === 'OFFSET'))
        sources.push({ ...own, isOffset: kind === 'OFFSET' });
    }
  return sources.filter(({ left }) => !left.isZero());
}

/** Later than every month. */
const LAST_MONTH = '9999-12';

/** The amount that an upward adjustment adds to the bill's amount due. */
export function raiseOf(bill: RoofBill): Amount {
  return bill.raisedTo === null ? NOTHING : worthOf(bill).minus(worthOf({ ...bill, raisedTo: null }));
}

function takeFrom(sources: readonly CoverSource[], wanted: Amount): void {
  let left = wanted;
  for (const one of sources) {
    const taken = lesserOf(left, maxOfZeroAnd(one.left));
    one.left = one.left.minus(taken);
    left = left.minus(taken);
  }
}

/**
 * Clerks decide about open items, and some items name the payment or debt that caused them. This function applies the
 * decision to that payment or debt. For example, a refund of 50 yuan lowers an overpaid payment by 50.
 *
 * A refund or offset counts in full even if the payment has since shrunk or disappeared, for example through a bank
 * return, because the owner really has given the money back. A write-off counts only as far as the payment or debt
 * still exists.
 * @param own the item's month and decided amount, as a `CoverSource` of the owner whom the decision is about
 * @returns new entries for the caller to add to `sources`; existing entries are changed in place
 */
function applyToPayment(
  sources: readonly CoverSource[],
  { id, kind, ownerId }: Decision,
  item: DecidedItem,
  own: CoverSource,
): CoverSource[] {
  const payment = sources.find(
    (one) =>
      one.id === item.paymentId && (one.kind === 'PAID' || (isOwnersDebt(one) && one.ownerId === ownerId)),
  );
  const isDebt = item.reason !== 'PAID_TO_OTHER_OWNER';
  const decided = own.left;
  if (payment === undefined)
    return isDebt && kind !== 'WRITTEN_OFF' ? [{ ...own, kind: 'PAID', left: decided.negated() }] : [];
  const available = lesserOf(decided, maxOfZeroAnd(payment.left));
  if (kind === 'PAY_RIGHT_OWNER') payment.released = [...payment.released, item];
  else if (kind === 'SETTLED') {
    payment.left = payment.left.minus(available);
    // A decision has one item for each month. All money that it moves from one payment goes into a single source, so
    // that a later decision finds the whole amount under one id.
    const moved = sources.find((one) => one.id === `${payment.id}/${id}`);
    if (moved === undefined)
      return [{ ...payment, id: `${payment.id}/${id}`, ownerId, left: available, released: [] }];
    moved.left = moved.left.plus(available);
  } else if (isDebt) payment.left = payment.left.minus(kind === 'WRITTEN_OFF' ? available : decided);
  return [];
}

/** Whether any unallocated amount of this source is a debt of the owner. */
export function isOwnersDebt({ kind, isOffset }: CoverSource): boolean {
  return kind === 'PAID' || kind === 'DEBT' || isOffset;
}

/**
 * Whether the source was paid through one of our payment orders. An imported earlier payment was not, and may have been
 * made by the partner.
 */
export function isPaidByOrder({ kind, id }: CoverSource): boolean {
  return kind === 'PAID' && id.startsWith('order');
}

export function isMoney({ kind }: CoverSource): boolean {
  return kind === 'PAID' || kind === 'ORDERED' || kind === 'REPORTED';
}
