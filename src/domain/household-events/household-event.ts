/** A sale, a death or a closed card, as a clerk reports it (HAP-1). */

import type { AccountDetails } from '../payees/bank-account.ts';
import type { Words } from '../words.ts';

export const HOUSEHOLD_EVENT_KINDS = ['SOLD', 'DIED', 'CARD_CLOSED'] as const;
export type HouseholdEventKind = (typeof HOUSEHOLD_EVENT_KINDS)[number];

export const HOUSEHOLD_EVENT_WORDS: Words<Happening['kind']> = {
  SOLD: { en: 'The house was sold', zh: '房屋已出售' },
  DIED: { en: 'The owner has died', zh: '户主已去世' },
  CARD_CLOSED: { en: 'The card is closed or replaced', zh: '银行卡注销或更换' },
  NAME_CORRECTED: { en: 'Name corrected, with another card or ID', zh: '更正姓名并更换银行卡或身份证号' },
};

/** A withdrawn request is `REJECTED` too. */
export const HOUSEHOLD_EVENT_STATUSES = ['WAITING', 'DONE', 'REJECTED'] as const;
export type HouseholdEventStatus = (typeof HOUSEHOLD_EVENT_STATUSES)[number];

export const HOUSEHOLD_EVENT_STATUS_WORDS: Words<HouseholdEventStatus> = {
  WAITING: { en: 'Awaiting approval', zh: '待批准' },
  DONE: { en: 'Done', zh: '已完成' },
  REJECTED: { en: 'Rejected', zh: '已驳回' },
};

/** For the buyer's rent that the seller has got. */
export const PAID_TO_SELLER_CHOICES = ['SETTLED', 'PAY_RIGHT_OWNER', 'LATER'] as const;
/** For the seller's rent that no bill asks for, and for proposals that include the rent of both owners. */
export const UNPROPOSED_CHOICES = ['PAY', 'LATER'] as const;

export interface Sale {
  readonly kind: 'SOLD';
  readonly newOwner: string;
  readonly fromMonth: string;
  /** Corrects the seller's name. */
  readonly formerName: string | null;
  readonly paidToSeller: (typeof PAID_TO_SELLER_CHOICES)[number];
  readonly unproposed: (typeof UNPROPOSED_CHOICES)[number];
}

interface OfOwner {
  /** Null: the present owner. */
  readonly ownerId: string | null;
  readonly alsoAt?: string[] | undefined;
}

/** Only the review of a ledger files `NAME_CORRECTED` (CHG-3). */
export type OwnerHappening =
  | Sale
  | (OfOwner & { readonly kind: 'DIED'; readonly newOwner: string })
  | (OfOwner & { readonly kind: 'NAME_CORRECTED'; readonly newOwner: string });

export type Happening = OwnerHappening | (OfOwner & { readonly kind: 'CARD_CLOSED' });

export function makesCardUnusable({ kind }: Happening): boolean {
  return kind === 'DIED' || kind === 'CARD_CLOSED';
}

/** A card without its whole number. */
export type ShownCard = Omit<AccountDetails, 'accountNo'> & { readonly lastFour: string };

/** The other stations with the same card to which the report applies too (HAP-10). */
export function alsoAtOf(happening: Happening): readonly string[] {
  return (happening.kind !== 'SOLD' && happening.alsoAt) || [];
}
