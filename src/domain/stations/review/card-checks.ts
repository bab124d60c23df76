/** Compares the card in a row with the books (CHG-4, CHG-8). */

import { laterMonth } from '../../month.ts';
import { periodIn } from '../edit-periods.ts';
import { fault } from '../naming-faults.ts';
import { doubtOfCard, isFormerOwnersCard, isRelativesCard, isReplacedCard } from './cards.ts';
import { identifyOwner, isFormerOwner } from './owners.ts';
import type { ComparedRow, RoofCheck } from './roof-check.ts';
import { asking, changing, unpaidRentOf } from './roof-check.ts';

export const CARD_LEFT_OUT = fault(
  'FORMER_OWNERS_CARD',
  'The card is a former owner’s, and is not entered. Write the new owner’s card, or enter it on the household’s page.',
  '银行卡仍是原户主的，未予录入。请改填新户主的银行卡，或在农户页面录入。',
);

/** A card beside the present owner's name is that owner's, also if "Payee from" still has the seller's month. */
export const assignCard: RoofCheck = (row) => {
  const { roof, currentMonth } = row.books;
  const { card } = row.wanted;
  if (roof === null || card === null || row.written.householdName === null || recordsSale(row)) return null;
  const since = roof.owners.at(-1)!.fromMonth;
  const isBeforeSale = since !== null && (card.fromMonth ?? '') < since;
  if (isBeforeSale && card.fromMonth !== null && isFormerOwner(roof, card.holder)) return null;
  if (isRelativesCard(roof, card)) return changing({ card: null });
  if (isFormerOwnersCard(roof, card)) return changing({ card: null, note: CARD_LEFT_OUT });
  return isBeforeSale ? changing({ card: { ...card, fromMonth: laterMonth(since, currentMonth) } }) : null;
};

export const checkReplacedCard: RoofCheck = (row, rows) =>
  recordsSale(row) ? null : checkCardOfPayee(row, rows);

/** Asks before a card is entered again that the books have replaced or rejected. */
export const checkCardOfPayee: RoofCheck = ({ wanted: { card }, books: { roof, currentMonth } }) => {
  if (roof === null || card === null) return null;
  const owner = periodIn(roof.owners, card.fromMonth ?? currentMonth);
  if (!isReplacedCard(roof, card, owner.id)) return null;
  return asking(
    (money) => doubtOfCard(roof, card, owner.id, unpaidRentOf(money, [owner], currentMonth)),
    (doubt) => (doubt.answer === 'take' ? {} : { card: null, cardDoubt: doubt }),
  );
};

/** The card in such a row is the buyer's, whom the books do not know yet (HIS-7). */
function recordsSale({ written, books }: ComparedRow): boolean {
  if (books.roof === null || written.changeFromMonth === null) return false;
  return identifyOwner(books.roof, written.householdName) !== 'PRESENT';
}
