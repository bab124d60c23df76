/**
 * Decides which owner has received a payment. A sale that is recorded later changes who has earned the rent, but never
 * who has received a payment (OWE-13).
 */

import { shanghaiMonth } from '../month.ts';
import { type Owner, ownerIn } from '../overview/roof-periods.ts';
import { isSameName } from '../payments/results/row-doubts.ts';
import { totalOf } from './balances.ts';
import type { PaidTo, RoofPayment } from './roof-books.ts';

/** One version of the bank account into which an owner's rent is paid. */
export interface OwnersCard {
  readonly id: string;
  readonly ownerId: string;
  readonly holder: string;
  readonly lastFour: string;
}

/** All that a payment stores about who got it. */
export interface PaymentEvidence extends Pick<RoofPayment, 'month' | 'time' | 'ownerId' | 'householdName'> {
  /** The id of the bank account (`OwnersCard`) that the payment order named. */
  readonly payeeId?: string | null;
  readonly paidTo?: PaidTo | null | undefined;
  /**
   * For a payment from before Rooftally: the ids of the owners up to its month, separated by commas. They are saved
   * when the station's owners next change, so that the change does not move the payment.
   */
  readonly assumedOwners?: string | null;
}

export type Recipient = Pick<RoofPayment, 'ownerId' | 'earlierOwnerIds' | 'paidTo'>;

/**
 * Decides which owner has received this payment. If the payment records a bank account or name (`paidTo`), and no
 * payment order sent the money there, it is the owner who matches that account or name. Otherwise, or if no single
 * owner matches, the owner and household name that were saved with the payment decide (OWE-13).
 * @param isProposal the partner proposed the amount, which may be the rent of several months, and so of several owners
 * @returns an `ownerId` of null if nothing identifies the recipient. The owner in the bill's month is then assumed.
 */
export function recipientOf(
  owners: readonly Owner[],
  cards: readonly OwnersCard[],
  payment: PaymentEvidence,
  isProposal: boolean,
): Recipient {
  const paidTo = wentWhereSent(payment, cards) ? null : (payment.paidTo ?? null);
  const named = paidTo && findNamedOwner(owners, cards, payment, paidTo);
  if (named !== null) return { ownerId: named, paidTo };
  const kept = payment.ownerId === null && isProposal ? null : keptOwnerOf(owners, payment);
  if (kept !== null) return { ownerId: kept, paidTo };
  const assumed = (payment.assumedOwners?.split(',') ?? []).filter((id) =>
    owners.some((one) => one.ownerId === id),
  );
  return { ownerId: assumed.at(-1) ?? null, earlierOwnerIds: assumed.slice(0, -1), paidTo };
}

/**
 * One bill in a payment order may have been paid in several payments, which all have the same id. This merges them into
 * one payment for each owner who received money. The first owner's payment keeps the id, and the others get a suffix
 * (".1", ".2"), so that ids are unique.
 */
export function joinByRecipient<Payment extends RoofPayment>(payments: readonly Payment[]): Payment[] {
  return [...Map.groupBy(payments, ({ id }) => id).values()].flatMap((ofBill) =>
    ofBill.length === 1
      ? ofBill
      : [...Map.groupBy(ofBill, ({ ownerId }) => ownerId).values()].map((own, at) => ({
          ...own[0]!,
          id: at === 0 ? own[0]!.id : `${own[0]!.id}.${at}`,
          amount: totalOf(own),
        })),
  );
}

/**
 * Whether the bank paid the account or person that the payment order named. The payment then belongs to the order's
 * owner, even if another person holds that account.
 */
function wentWhereSent(
  { ownerId, householdName, payeeId, paidTo }: PaymentEvidence,
  cards: readonly OwnersCard[],
): boolean {
  if (ownerId === null || paidTo == null) return false;
  const card = cards.find(({ id }) => id === payeeId);
  if (card !== undefined && paidTo.lastFour !== null) return card.lastFour === paidTo.lastFour;
  const name = card?.holder ?? householdName;
  return name !== null && paidTo.name !== null && isSameName(paidTo.name, name);
}

/**
 * Finds the only owner who matches the account number in the bank result, or else the name. An owner never matches a
 * payment that was made before that owner's first month.
 */
function findNamedOwner(
  owners: readonly Owner[],
  cards: readonly OwnersCard[],
  { month, time }: PaymentEvidence,
  { name, lastFour }: PaidTo,
): string | null {
  const paidMonth = time === null ? month : shanghaiMonth(Date.parse(time));
  const begun = owners.filter(({ fromMonth }) => (fromMonth ?? '') <= paidMonth);
  const byCard = begun.filter(({ ownerId }) =>
    cards.some((one) => one.ownerId === ownerId && one.lastFour === lastFour),
  );
  const byName = begun.filter(
    ({ householdName }) => name && householdName && isSameName(name, householdName),
  );
  return [byCard, byName].find((fitting) => fitting.length === 1)?.[0]?.ownerId ?? null;
}

type Kept = Pick<PaymentEvidence, 'month' | 'ownerId' | 'householdName'>;

/**
 * The recipient according to the owner and name that were saved with the payment. A buyer whose sale was cancelled
 * remains the recipient, unless one of the station's owners has the saved name.
 */
function keptOwnerOf(owners: readonly Owner[], kept: Kept): string | null {
  const isKnown = owners.some((one) => one.ownerId === kept.ownerId || hasKeptName(one, kept));
  return isKnown ? presentOwnerOf(owners, kept) : kept.ownerId;
}

/**
 * Decides which of the station's recorded owners has received a payment. The owner with the household name that was
 * saved with the payment comes first: if a sale was recorded after the payment, the name still shows who was paid. Next
 * comes the owner whose id was saved in the payment order, and last the person who owned the roof in the bill's month.
 */
export function presentOwnerOf(owners: readonly Owner[], kept: Kept): string {
  const likely = [...owners.filter(({ ownerId }) => ownerId === kept.ownerId), ownerIn(owners, kept.month)];
  return ([...likely, ...owners].find((one) => hasKeptName(one, kept)) ?? likely[0]!).ownerId;
}

function hasKeptName({ householdName }: Owner, kept: Kept): boolean {
  return householdName !== null && householdName === kept.householdName;
}
