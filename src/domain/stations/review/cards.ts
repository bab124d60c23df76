/** Decides whose the card in a row is, and whether the books have replaced it (CHG-4, CHG-8). */

import type { Doubt } from '../../imports/doubt.ts';
import { maskedAccount } from '../../masked.ts';
import { LIVE_STATUSES } from '../../payees/bank-account.ts';
import { isSameAccount } from '../../payees/judge-entry.ts';
import { isSameName } from '../../payments/results/row-doubts.ts';
import type { WrittenCard } from '../roof.ts';
import { type BookedCard, type BookedRoof, doubtAbout } from './booked-roof.ts';
import { isFormerOwner } from './owners.ts';
import { FORMER_CARD } from './questions.ts';

const withNumber = ({ cards }: BookedRoof, { fingerprints }: WrittenCard): BookedCard[] =>
  cards.filter(({ fingerprint }) => fingerprints.includes(fingerprint));

function cardInForce({ cards, owners }: BookedRoof, ownerId = owners.at(-1)!.id): BookedCard | undefined {
  return cards.findLast((one) => one.ownerId === ownerId && LIVE_STATUSES.includes(one.status));
}

export const isNewNumber = (roof: BookedRoof, card: WrittenCard): boolean =>
  withNumber(roof, card).length === 0;

export function hasNumberInForce(roof: BookedRoof, card: WrittenCard): boolean {
  return card.fingerprints.includes(cardInForce(roof)?.fingerprint ?? '');
}

/** Whether the former owner's number or holder was left in the row. A card that the new owner has always held is good. */
export function isLeftInRow(roof: BookedRoof, card: WrittenCard, newOwner: string): boolean {
  const known = withNumber(roof, card).filter(({ status }) => status !== 'REJECTED');
  if (known.length > 0 && !known.some(({ holder }) => isSameName(holder, newOwner))) return true;
  return card.holder !== newOwner && isSameName(card.holder, roof.owners.at(-1)!.value ?? '');
}

/** The same as `isLeftInRow`, once the change of owner is in the books. */
export function isFormerOwnersCard(roof: BookedRoof, card: WrittenCard): boolean {
  if (isFormerOwner(roof, card.holder)) return true;
  const owner = roof.owners.at(-1)!;
  const isOwn = ({ ownerId, holder }: BookedCard) =>
    holder === owner.value || (ownerId === owner.id && !isFormerOwner(roof, holder));
  const known = withNumber(roof, card);
  return known.length > 0 && !known.some(isOwn);
}

/** Whether the card is the stored one, apart from its holder. */
export function isCardInForce(roof: BookedRoof, card: WrittenCard): boolean {
  const stored = cardInForce(roof);
  return stored !== undefined && isSameAccount(stored, { ...card, holder: stored.holder });
}

/** A file without holders says nothing against a relative who holds the card in the books. */
export function isRelativesCard(roof: BookedRoof, card: WrittenCard): boolean {
  const isOwners = cardInForce(roof)?.holder === roof.owners.at(-1)!.value;
  return card.isHolderAssumed === true && !isOwners && isCardInForce(roof, card);
}

/** Also true for the former holder or bank of a number that has stayed. */
export function isReplacedCard(roof: BookedRoof, card: WrittenCard, ownerId: string | null): boolean {
  const stored = cardInForce(roof, ownerId);
  if (stored !== undefined && (stored.isGivenUp || isSameAccount(stored, card))) return false;
  const known = withNumber(roof, card).filter((one) => one.ownerId === ownerId);
  return known.some((one) => !known.includes(stored!) || isSameAccount(one, card));
}

export function doubtOfCard(
  roof: BookedRoof,
  card: WrittenCard,
  ownerId: string | null,
  unpaid: string,
): Doubt {
  const stored = cardInForce(roof, ownerId);
  const number = maskedAccount(card.accountNo);
  const finding = {
    en:
      `The card ${number} was replaced or rejected in Rooftally. If the card is entered ` +
      `and approved again, the unpaid ${unpaid} yuan will be paid to it.`,
    zh: `银行卡 ${number} 已在系统中被更换或驳回。重新录入并批准后，未付的 ${unpaid} 元将付至此卡。`,
  };
  return doubtAbout(roof.station, FORMER_CARD, finding, {
    field: 'accountNo',
    before: stored ? `${stored.holder} ${maskedAccount(stored.lastFour)} ${stored.bankName}` : null,
    after: `${card.holder} ${number} ${card.bankName}`,
    exactValue: [card.holder, card.accountNo, card.bankName].join(' '),
    effect: unpaid,
  });
}
