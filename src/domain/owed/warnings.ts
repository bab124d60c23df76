/** Chooses the warnings that a clerk sees before a verdict or a decision, and must accept (OWE-16, OWE-18). */
import { hasAccepted, listUnaccepted, withheldOf } from '../ledger/earnings.ts';
import { countedOf, outstandingOf } from '../ledger/worth.ts';
import { amount } from '../money.ts';
import { ownerIn } from '../overview/roof-periods.ts';
import { calculateAccounts, type OpenItem } from './accounts.ts';
import {
  CORRECTED_REASONS,
  type Direction,
  findDifference,
  findSettled,
  listLaterDifferences,
} from './corrections.ts';
import { isRentCommitted } from './covered-months.ts';
import type { OwedReason } from './owed-words.ts';
import {
  type Decision,
  isSameMonth,
  ourBillOf,
  type PartnerMonth,
  type RoofBill,
  type RoofBooks,
} from './roof-books.ts';
import {
  acceptedDifference,
  balancedLater,
  billedBefore,
  billedLater,
  changedDeduction,
  explainedDifference,
  settledAlready,
  type Warning,
  waivedBefore,
} from './warning-words.ts';

export function listVerdictWarnings(books: RoofBooks, bill: RoofBill): Warning[] {
  if (bill.paymentBasis === 'PROPOSAL') return warnOfDeduction(books, bill);
  const { ownerId } = ownerIn(books.owners, bill.month);
  return [...warnOfDifference(books, bill, ownerId), ...warnOfLaterBills(books, bill, ownerId)];
}

function warnOfDeduction(books: RoofBooks, bill: RoofBill): Warning[] {
  const ours = ourBillOf(books, bill);
  const changed = listUnaccepted(bill, ours);
  if (changed.length === 0) return [];
  const isCorrection =
    hasAccepted(bill) || amount(bill.paid).greaterThan(0) || isRentCommitted(books, bill.month);
  return isCorrection ? [changedDeduction(changed, bill, withheldOf(bill, ours))] : [];
}

function warnOfDifference(books: RoofBooks, bill: RoofBill, ownerId: string): Warning[] {
  const difference = findDifference(books, bill, bill);
  if (difference === null) return [];
  const earlier = listOpenItems(books).filter((one) => one.ownerId === ownerId && one.month < bill.month);
  const listEarlier = (reasons: readonly OwedReason[]) =>
    earlier.filter(({ reason }) => reasons.includes(reason));
  const open = listEarlier(CORRECTED_REASONS[difference.direction]);
  if (open.length > 0) return [explainedDifference(difference, open)];
  const settled = findSettled(books, difference, ownerId);
  if (settled !== undefined) return [settledAlready(difference, settled)];
  // A bill that is higher than ours may include the rent of an earlier bill that is still unpaid. But unpaid bills are
  // common, so warn only if the extra amount is at least the unpaid rent of one such month. An extra 100 yuan may be
  // last month's unpaid 100, whereas an extra 5 cannot be.
  const unpaid = listEarlier(['TO_CHECK', 'BLOCKED', 'TO_PAY', 'IN_ORDER']).filter((one) =>
    difference.amount.greaterThanOrEqualTo(one.amount),
  );
  return difference.direction === 'MORE' && unpaid.length > 0 ? [billedBefore(difference, unpaid)] : [];
}

/** Warns if a later bill may already have paid this bill's rent, or may have made up for this bill's difference. */
function warnOfLaterBills(books: RoofBooks, bill: RoofBill, ownerId: string): Warning[] {
  const listLater = (direction: Direction) =>
    listLaterDifferences(books, { ownerId, month: bill.month }, direction);
  const own = findDifference(books, bill, countedOf(bill));
  const unpaid = outstandingOf(bill).minus(own?.direction === 'MORE' ? own.amount : 0);
  const including = listLater('MORE').filter((one) => one.amount.greaterThanOrEqualTo(unpaid));
  if (unpaid.greaterThan(0) && including.length > 0) return [billedLater(including)];
  const opposite =
    own === null
      ? []
      : listLater(own.direction === 'MORE' ? 'LESS' : 'MORE').filter((one) =>
          one.amount.greaterThanOrEqualTo(own.amount),
        );
  return opposite.length === 0 ? [] : [balancedLater(opposite)];
}

/**
 * Warns before a supplementary payment, or a decision that recovers a debt, if a later bill may already have settled
 * the same amount.
 */
export function listDecisionWarnings(
  books: RoofBooks,
  { kind, ownerId, parts: openItems }: Pick<Decision, 'kind' | 'ownerId' | 'parts'>,
): Warning[] {
  if (!['PAY', 'OFFSET', 'REFUNDED', 'CUT'].includes(kind)) return [];
  const direction = kind === 'PAY' ? 'MORE' : 'LESS';
  // A downward adjustment names only its bill, so the debt that it recovers is looked up in the owner's account.
  const items = kind === 'CUT' ? listDebts(books).filter((one) => one.ownerId === ownerId) : openItems;
  const oldest = items.find(({ reason }) => CORRECTED_REASONS[direction].includes(reason));
  return oldest === undefined ? [] : warnOfAccepted(books, { ownerId, month: oldest.month }, direction);
}

/**
 * Warns before the offset or refund of an overpaid bill, if a later bill may already have recovered the money, or if
 * earlier rent was waived.
 */
export function listRecoveryWarnings(books: RoofBooks, overpaid: PartnerMonth): Warning[] {
  const debt = listDebts(books).find((one) => isSameMonth(one, overpaid));
  if (debt === undefined) return [];
  const waived = books.decisions
    .filter(({ kind, ownerId }) => kind === 'GIVEN_UP' && ownerId === debt.ownerId)
    .flatMap(({ parts: openItems }) => openItems.filter(({ month }) => month < debt.month));
  return [...warnOfAccepted(books, debt, 'LESS'), ...(waived.length === 0 ? [] : [waivedBefore(waived)])];
}

function warnOfAccepted(
  books: RoofBooks,
  item: Pick<OpenItem, 'ownerId' | 'month'>,
  direction: Direction,
): Warning[] {
  const later = listLaterDifferences(books, item, direction);
  return later.length === 0 ? [] : [acceptedDifference(later)];
}

function listDebts(books: RoofBooks): OpenItem[] {
  return listOpenItems(books).filter(({ reason }) => CORRECTED_REASONS.LESS.includes(reason));
}

function listOpenItems(books: RoofBooks): OpenItem[] {
  return calculateAccounts(books).accounts.flatMap(({ openItems }) => openItems);
}
