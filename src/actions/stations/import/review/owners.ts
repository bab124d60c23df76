/** Reviews the rows that name another owner. Their card, phone and ID number follow the answer (CHG-2 to CHG-4). */
import type { OwnerHappening } from '../../../../domain/household-events/household-event.ts';
import { OUT_OF_DATE } from '../../../../domain/imports/difference.ts';
import { lastFourOf } from '../../../../domain/masked.ts';
import { OWNER_FIELDS, REGISTER_FIELDS } from '../../../../domain/register/fields.ts';
import { mayHaveOtherIdNumber } from '../../../../domain/register/judge-cell.ts';
import { fault } from '../../../../domain/stations/naming-faults.ts';
import {
  hasNumberInForce,
  isFormerOwnersCard,
  isLeftInRow,
  isNewNumber,
  isRelativesCard,
} from '../../../../domain/stations/review/cards.ts';
import { doubtOfOwner, happeningOf, identifyOwner } from '../../../../domain/stations/review/owners.ts';
import { listRegisters } from '../../../../store/register/registers.ts';
import { anotherWaits } from '../../../household-events/refusals.ts';
import { readPayee, requestOfPayee } from '../../../payees/payee-rows.ts';
import { sealCells } from '../../../register/sealed-cells.ts';
import { EVENT_WAITS } from '../write/row-events.ts';
import { CARD_LEFT_OUT, CARD_OF_OUTDATED_NAME, reviewReplacedCards } from './cards.ts';
import {
  askAbout,
  type ComparedRow,
  type KnownRow,
  leaveOutCard,
  type Review,
  readUnpaidRent,
} from './compared-row.ts';

/** A name in the file that is not written. */
export interface WithheldName {
  readonly name: string;
  /** False for a new owner whose event is filed or waits. Other rows may describe another house, and bring no details. */
  readonly isDoubted: boolean;
}

/** @param withheldNames by station, from earlier rows. This call adds to them. */
export async function reviewOwners(
  review: Review,
  rows: readonly KnownRow[],
  withheldNames: Map<string, WithheldName>,
): Promise<void> {
  const withhold = (one: KnownRow, isDoubted: boolean) => {
    withheldNames.set(one.roof.station.id, { name: one.cells.householdName!, isDoubted });
    keepPresentOwner(one, isDoubted);
  };
  const differing: KnownRow[] = [];
  for (const one of rows) {
    const { roof, cells, decision } = one;
    const name = cells.householdName ?? null;
    const named = identifyOwner(roof, name);
    const { id: ownerId, value: ownerName } = roof.owners.at(-1)!;
    decision.seenOwner = { platformStationId: roof.station.id, ownerId, ownerName };
    if (named === 'PRESENT') continue;
    if (named === 'AWAITED') {
      withhold(one, false);
      decision.note = EVENT_WAITS;
    } else if (cells.changeFromMonth != null) {
      // The row records its sale itself (HIS-7).
      if (named === 'OTHER') leaveOutFormerCard(one);
      one.card = null;
    } else differing.push(one);
  }

  for (const { one, answer, happening } of await askAboutOwners(review, differing)) {
    const withheld = withheldNames.get(one.roof.station.id);
    if (withheld !== undefined) continue;
    if (one.roof.waiting !== null && (happening !== null || answer === 'spelling')) {
      const { code, detail: message } = anotherWaits();
      one.decision.refusal = { code, message };
    }
    if (answer === OUT_OF_DATE.value && one.card !== null && isNewNumber(one.roof, one.card))
      one.decision.note = CARD_OF_OUTDATED_NAME;
    if (happening !== null) prepareEvent(review, one, happening);
    if (happening !== null || answer !== 'spelling') withhold(one, happening === null);
  }

  // The further rows of a roof follow its first one.
  for (const one of rows) {
    const withheld = withheldNames.get(one.roof.station.id);
    if (withheld === undefined) continue;
    if ((one.cells.householdName ?? withheld.name) === withheld.name)
      keepPresentOwner(one, withheld.isDoubted);
    else one.decision.refusal = TWO_OWNERS;
  }
}

/** No answer could be carried out for such rows, so they are refused. */
export function refuseTwoOwners(rows: readonly ComparedRow[]): void {
  for (const [roof, own] of Map.groupBy(rows, (one) => one.roof)) {
    const names = new Set(own.flatMap(({ cells }) => cells.householdName ?? []));
    if (roof !== null && names.size > 1) for (const { decision } of own) decision.refusal = TWO_OWNERS;
  }
}

async function askAboutOwners(review: Review, rows: readonly KnownRow[]) {
  if (rows.length === 0) return [];
  const { store, currentMonth } = review;
  const unpaidRentOf = await readUnpaidRent(review, rows);
  const registers = await listRegisters(
    store,
    rows.flatMap(({ roof, cells }) => (cells.idNumber == null ? [] : roof.station.id)),
  );
  const answered = await askAbout(review, rows, ({ roof, cells, card }) =>
    doubtOfOwner(roof, {
      newAccountNo: card !== null && isNewNumber(roof, card) ? card.accountNo : undefined,
      name: cells.householdName!,
      unpaid: unpaidRentOf(roof, roof.owners.slice(-1)),
      currentMonth,
    }),
  );
  // An event would enter its card without the usual question.
  const withCards = answered.filter(([{ roof, card, cells }, { answer }]) => {
    if (card === null || answer === OUT_OF_DATE.value) return false;
    return answer === null || answer === 'spelling' || !isLeftInRow(roof, card, cells.householdName!);
  });
  await reviewReplacedCards(
    review,
    withCards.map(([one]) => one),
  );
  return answered.map(([one, doubt]) => {
    const { roof, cells, card } = one;
    const register = registers.get(roof.station.id);
    const changesIdentity =
      (card !== null && !hasNumberInForce(roof, card)) ||
      (register !== undefined && mayHaveOtherIdNumber(register, cells.idNumber ?? null));
    return {
      one,
      answer: doubt.answer,
      happening: happeningOf(doubt, cells.householdName!, changesIdentity),
    };
  });
}

/** The personal cells of the row are not those of the owner in the books. */
function keepPresentOwner(one: KnownRow, isDoubted: boolean): void {
  one.decision.cells.householdName = one.roof.station.householdName;
  for (const field of isDoubted ? REGISTER_FIELDS : OWNER_FIELDS) one.decision.cells[field] = null;
  leaveOutCard(one);
}

function leaveOutFormerCard(one: KnownRow): void {
  if (one.card === null || !isLeftInRow(one.roof, one.card, one.cells.householdName!)) return;
  leaveOutCard(one);
  one.decision.note = CARD_LEFT_OUT;
}

function prepareEvent({ store }: Review, one: KnownRow, happening: OwnerHappening): void {
  const { roof, card, cells, decision } = one;
  if (happening.kind !== 'NAME_CORRECTED') leaveOutFormerCard(one);
  else if (card !== null && (isRelativesCard(roof, card) || isFormerOwnersCard(roof, card)))
    leaveOutCard(one);
  const payee = one.card && readPayee(one.row).payee;
  decision.note ??= EVENT_WAITS;
  decision.event = {
    happening,
    card: payee && { ...requestOfPayee(store, payee), lastFour: lastFourOf(payee.accountNo) },
    numbers: sealCells(store.secretKeys, { phone: cells.phone, idNumber: cells.idNumber }),
  };
}

const TWO_OWNERS = fault(
  'REPEATED_IN_FILE',
  'The rows of this station name different owners. For a sale or a death, keep only the original lease, without “Ended on”, and type the new owner over the former one. You are then asked what happened.',
  '该电站的各行填写了不同的户主。如为过户或继承，请只保留原租约（不填“解约日期”），把户主改为新户主，上传后系统会询问变更原因。',
);
