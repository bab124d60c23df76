/** Chooses the warnings that a clerk sees before a verdict or a decision. None of them refuses anything (OWE-16, OWE-18). */
import { hasAccepted, listUnaccepted, withheldOf } from '../ledger/earnings.ts';
import { remainderOf } from '../ledger/worth.ts';
import { amount, sumOf } from '../money.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { calculateAccounts, type Part } from './accounts.ts';
import { CORRECTED_REASONS, type Direction, findDifference, listLaterDifferences } from './corrections.ts';
import { isRentCommitted } from './covered-months.ts';
import {
  type Decision,
  isSameMonth,
  type PartnerMonth,
  type RoofBill,
  type RoofBooks,
} from './roof-books.ts';
import {
  acceptedDifference,
  billedLater,
  changedDeduction,
  explainedDifference,
  paidAlready,
  type Warning,
} from './warning-words.ts';

export function listVerdictWarnings(books: RoofBooks, bill: RoofBill): Warning[] {
  if (bill.paymentBasis === 'PROPOSAL') return warnOfDeduction(books, bill);
  const { ownerId } = ownerIn(books.owners, bill.month);
  return [...warnOfDifference(books, bill, ownerId), ...warnOfLaterBills(books, bill, ownerId)];
}

function warnOfDeduction(books: RoofBooks, bill: RoofBill): Warning[] {
  const ours = books.ourBills.find((one) => isSameMonth(one, bill));
  const changed = listUnaccepted(bill, ours);
  if (changed.length === 0) return [];
  const isCorrection =
    hasAccepted(bill) || amount(bill.paid).greaterThan(0) || isRentCommitted(books, bill.month);
  return isCorrection ? [changedDeduction(changed, bill, withheldOf(bill, ours))] : [];
}

function warnOfDifference(books: RoofBooks, bill: RoofBill, ownerId: string): Warning[] {
  const difference = findDifference(books, bill, bill);
  if (difference === null) return [];
  const isEarlier = ({ month }: PartnerMonth) => month < bill.month;
  const open = listOpenItems(books, difference.direction).filter(
    (one) => one.ownerId === ownerId && isEarlier(one),
  );
  if (open.length > 0) return [explainedDifference(difference, open)];
  const paid = books.decisions.findLast(
    ({ kind, parts, ...of }) =>
      kind === 'PAY' &&
      of.ownerId === ownerId &&
      parts.every(isEarlier) &&
      sumOf(parts.map((one) => one.amount)).equals(difference.amount),
  );
  return paid !== undefined && difference.direction === 'MORE' ? [paidAlready(difference, paid.parts)] : [];
}

/** The omitted bill may still come, after a later bill has paid its rent. */
function warnOfLaterBills(books: RoofBooks, bill: RoofBill, ownerId: string): Warning[] {
  const unpaid = remainderOf(bill);
  const later = listLaterDifferences(books, { ownerId, month: bill.month }, 'MORE').filter((one) =>
    one.amount.greaterThanOrEqualTo(unpaid),
  );
  return unpaid.isZero() || later.length === 0 ? [] : [billedLater(later)];
}

/** For a supplementary payment, and for each decision that recovers an owner's debt. */
export function listDecisionWarnings(
  books: RoofBooks,
  { kind, ownerId, parts }: Pick<Decision, 'kind' | 'ownerId' | 'parts'>,
): Warning[] {
  if (!['PAY', 'OFFSET', 'REFUNDED', 'CUT'].includes(kind)) return [];
  const direction = kind === 'PAY' ? 'MORE' : 'LESS';
  // A cut names its bill, and not the debt that it recovers.
  const items =
    kind === 'CUT' ? listOpenItems(books, direction).filter((one) => one.ownerId === ownerId) : parts;
  const oldest = items.find(({ reason }) => CORRECTED_REASONS[direction].includes(reason));
  return oldest === undefined ? [] : warnOfAccepted(books, { ownerId, month: oldest.month }, direction);
}

/** For the offset or refund of this overpaid bill. */
export function listRecoveryWarnings(books: RoofBooks, overpaid: PartnerMonth): Warning[] {
  const debt = listOpenItems(books, 'LESS').find((one) => isSameMonth(one, overpaid));
  return debt === undefined ? [] : warnOfAccepted(books, debt, 'LESS');
}

function warnOfAccepted(
  books: RoofBooks,
  item: Pick<Part, 'ownerId' | 'month'>,
  direction: Direction,
): Warning[] {
  const later = listLaterDifferences(books, item, direction);
  return later.length === 0 ? [] : [acceptedDifference(later)];
}

function listOpenItems(books: RoofBooks, direction: Direction): Part[] {
  return calculateAccounts(books)
    .accounts.flatMap(({ parts }) => parts)
    .filter(({ reason }) => CORRECTED_REASONS[direction].includes(reason));
}
