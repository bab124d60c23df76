/** Reviews the cards of a ledger, or of a file of payees (CHG-4, CHG-8). */
import { type AnsweredDoubt, leftOutNote, refusalOfDoubts } from '../../../../domain/imports/doubt.ts';
import { laterMonth } from '../../../../domain/month.ts';
import { periodIn } from '../../../../domain/stations/edit-periods.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import type { BookedRoof } from '../../../../domain/stations/review/booked-roof.ts';
import {
  doubtOfCard,
  isFormerOwnersCard,
  isRelativesCard,
  isReplacedCard,
  type WrittenCard,
} from '../../../../domain/stations/review/cards.ts';
import { isFormerOwner } from '../../../../domain/stations/review/owners.ts';
import type { TableRow } from '../../../../files/table.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import { listBookedRoofs } from '../../../../store/stations/compared-roofs.ts';
import type { Store } from '../../../../store/store.ts';
import type { ImportContext, RowVerdict } from '../../../imports/import-kind.ts';
import type { RowPayee } from '../../../payees/payee-rows.ts';
import { type KnownRow, leaveOutCard, type Review, readUnpaidRent, writtenCardOf } from './compared-row.ts';

export const CARD_LEFT_OUT = fault(
  'FORMER_OWNERS_CARD',
  'The card is a former owner’s, and is not entered. Write the new owner’s card, or enter it on the household’s page.',
  '银行卡仍是原户主的，未予录入。请改填新户主的银行卡，或在农户页面录入。',
);

export const CARD_OF_OUTDATED_NAME = fault(
  'CARD_OF_OUTDATED_NAME',
  'The new card is not entered, because the name beside it is out of date. Correct the name in the file, or enter the card on the household’s page.',
  '此行的户主姓名已过时，因此新卡未予录入。请更正文件中的姓名，或在农户页面录入银行卡。',
);

export async function reviewCards(review: Review, rows: readonly KnownRow[]): Promise<void> {
  for (const one of rows) assignCard(review, one);
  await reviewReplacedCards(review, rows);
}

export async function reviewReplacedCards(review: Review, rows: readonly KnownRow[]): Promise<void> {
  for (const [one, doubt] of await askAboutReplacedCards(review, rows)) {
    one.decision.doubts.push(doubt);
    if (doubt.answer !== 'take') leaveOutCard(one);
  }
}

/** A card beside the present owner's name is that owner's, also if "Payee from" still has the seller's month. */
function assignCard({ currentMonth }: Review, one: KnownRow): void {
  const { roof, card, cells, decision } = one;
  if (card === null || cells.householdName == null) return;
  const since = roof.owners.at(-1)!.fromMonth;
  const isBeforeSale = since !== null && (card.fromMonth ?? '') < since;
  if (isBeforeSale && card.fromMonth !== null && isFormerOwner(roof, card.holder)) return;
  if (isRelativesCard(roof, card)) leaveOutCard(one);
  else if (isFormerOwnersCard(roof, card)) {
    leaveOutCard(one);
    decision.note = CARD_LEFT_OUT;
  } else if (isBeforeSale) {
    one.card = { ...card, fromMonth: laterMonth(since, currentMonth) };
    decision.cells.payeeFromMonth = one.card.fromMonth;
  }
}

/** @returns the verdicts of the rows in a file of payees whose cards must not be entered */
export async function reviewPayeeRows(
  store: Store,
  context: ImportContext,
  rows: readonly {
    readonly row: TableRow;
    readonly payee: RowPayee | null;
    readonly subjectId: string | null;
  }[],
): Promise<Map<TableRow, RowVerdict<never>>> {
  const verdicts = new Map<TableRow, RowVerdict<never>>();
  if (context.ask === undefined) return verdicts;
  const roofs = await listBookedRoofs(
    store,
    rows.flatMap(({ subjectId }) => subjectId ?? []),
  );
  const cards = rows.flatMap(({ row, payee, subjectId }) => {
    const roof = roofs.get(subjectId ?? '');
    return roof === undefined ? [] : { row, roof, card: payee && writtenCardOf(store, payee) };
  });
  const review = { store, context, currentMonth: await readCurrentMonth(store) };
  for (const [{ row }, doubt] of await askAboutReplacedCards(review, cards)) {
    const refusal = refusalOfDoubts([doubt]);
    if (refusal !== null) verdicts.set(row, { outcome: 'REFUSED', refusal });
    else if (doubt.answer !== 'take') verdicts.set(row, { outcome: 'UNCHANGED', note: leftOutNote(doubt) });
  }
  return verdicts;
}

interface CardRow {
  readonly row: TableRow;
  readonly roof: BookedRoof;
  readonly card: WrittenCard | null;
}

/** @returns the rows with a replaced card */
async function askAboutReplacedCards<Row extends CardRow>(
  review: Review,
  rows: readonly Row[],
): Promise<(readonly [Row, AnsweredDoubt])[]> {
  const ownerOf = ({ roof, card }: Row) => periodIn(roof.owners, card!.fromMonth ?? review.currentMonth);
  const replaced = rows.filter(
    (one) => one.card !== null && isReplacedCard(one.roof, one.card, ownerOf(one).id),
  );
  if (replaced.length === 0) return [];
  const unpaidRentOf = await readUnpaidRent(review, replaced);
  const answered = await review.context.ask!(
    replaced.map((one) => ({
      ...doubtOfCard(one.roof, one.card!, ownerOf(one).id, unpaidRentOf(one.roof, [ownerOf(one)])),
      rowNo: one.row.rowNo,
    })),
  );
  return replaced.map((one, at) => [one, answered[at]!]);
}
