/** Lists everything that can cover rent: payments, orders, debts, the rests of bills, and decisions (OWE-2, OWE-6). */
import { outstandingOf, worthOf } from '../ledger/worth.ts';
import { type Amount, amount, lesserOf, maxOfZeroAnd } from '../money.ts';
import { UNASKED_REASONS } from './owed-words.ts';
import { type Earnings, type OwnedAmount, ownedAmount } from './rents.ts';
import {
  billOf,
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
 * A bill's outstanding amount is split among several kinds. ORDERED is in a payment order, and REPORTED is in a bank
 * result that waits for a clerk. Of what is left, RAISE comes from an upward adjustment, and the remainder is NOT_ORDERED.
 */
export type SourceKind = RoofPayment['state'] | 'DEBT' | 'GIVEN_UP' | 'NOT_ORDERED' | 'RAISE';

/** An amount that can cover rent. Its owner is the payee, and its month that of its bill. */
export interface CoverSource extends Omit<OwnedAmount, 'amount'> {
  readonly id: string;
  readonly kind: SourceKind;
  /** The last month that it may pay. */
  readonly reach: string;
  readonly bill: RoofBill | undefined;
  /** The bill's basis is RENT, so it covers its own month. */
  readonly isByRent: boolean;
  /** Nobody has recorded its payee, and no change of the owners has fixed one. */
  readonly lacksPayee: boolean;
  /** If its payee is only assumed, its rest belongs to these owners before. */
  readonly earlierOwnerIds: readonly string[];
  /** With GIVEN_UP: it means the month's frozen amount. */
  readonly isOfFrozen: boolean;
  /** With GIVEN_UP: the rent is set against money that the owner was paid too much. */
  readonly isOffset: boolean;
  /** The amount that covers no rent yet. Negative if more has come back than was sent. */
  left: Amount;
  /** The other owners' rent that it covers no longer, because the right owner is paid. */
  released: readonly Pick<DecidedItem, 'month' | 'amount'>[];
}

/** The id of a part of a payment is the payment's id with a suffix. */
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
    // Nothing is known of a RENT month that never had a bill, so its earlier payment stays outside.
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
    sources.push(
      source(`rest ${bill.partnerBillId}`, 'NOT_ORDERED', ownedAmount(books, bill, notOrdered.minus(raise))),
      source(`raise ${bill.partnerBillId}`, 'RAISE', ownedAmount(books, bill, raise)),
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

/** By how much a decision has raised the bill's worth. */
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
 * Money that the owner has given back or set off stays so, whatever becomes of the payment or debt that it was for. A
 * write-off ends with that.
 * @param own a source of the decision's owner, with the part's month and amount
 * @returns new sources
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
    // A payment's parts of several months are one source, so that a later decision finds all of it.
    const moved = sources.find((one) => one.id === `${payment.id}/${id}`);
    if (moved === undefined)
      return [{ ...payment, id: `${payment.id}/${id}`, ownerId, left: available, released: [] }];
    moved.left = moved.left.plus(available);
  } else if (isDebt) payment.left = payment.left.minus(kind === 'WRITTEN_OFF' ? available : decided);
  return [];
}

/** Whether the owner owes us the part of the source that covers no rent. */
export function isOwnersDebt({ kind, isOffset }: CoverSource): boolean {
  return kind === 'PAID' || kind === 'DEBT' || isOffset;
}

/** An earlier payment may be the partner's own. */
export function isPaidByOrder({ kind, id }: CoverSource): boolean {
  return kind === 'PAID' && id.startsWith('order');
}

export function isMoney({ kind }: CoverSource): boolean {
  return kind === 'PAID' || kind === 'ORDERED' || kind === 'REPORTED';
}
