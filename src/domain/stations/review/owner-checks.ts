/** Compares the owner in a row with the books. The row's card, phone and ID number follow the answer (CHG-2 to CHG-4). */

import type { OwnerHappening } from '../../household-events/household-event.ts';
import { ANOTHER_EVENT_WAITS } from '../../household-events/waiting-event.ts';
import { OUT_OF_DATE } from '../../imports/difference.ts';
import type { Doubt } from '../../imports/doubt.ts';
import { byField, OWNER_FIELDS, REGISTER_FIELDS } from '../../register/fields.ts';
import { mayHaveOtherIdNumber } from '../../register/judge-cell.ts';
import { joinSentences } from '../../text.ts';
import { fault } from '../naming-faults.ts';
import type { Roof, RoofChange, WantedRoof } from '../roof.ts';
import type { BookedRoof } from './booked-roof.ts';
import { CARD_LEFT_OUT, checkCardOfPayee } from './card-checks.ts';
import { hasNumberInForce, isFormerOwnersCard, isLeftInRow, isNewNumber, isRelativesCard } from './cards.ts';
import { doubtOfOwner, happeningOf, identifyOwner } from './owners.ts';
import type { RoofCheck, RoofMoney } from './roof-check.ts';
import { asking, changing, unpaidRentOf } from './roof-check.ts';

export const EVENT_WAITS = fault(
  'HOUSEHOLD_EVENT_WAITING',
  'The new name, with its card, phone and ID number, counts once a second clerk approves it on the household’s page. Until then, the station’s payments are stopped.',
  '新户主姓名及其银行卡、电话和身份证号，须由另一位财务在农户页面批准后生效。批准前该电站止付。',
);

export const CARD_OF_OUTDATED_NAME = fault(
  'CARD_OF_OUTDATED_NAME',
  'The new card is not entered, because the name beside it is out of date. Correct the name in the file, or enter the card on the household’s page.',
  '此行的户主姓名已过时，因此新卡未予录入。请更正文件中的姓名，或在农户页面录入银行卡。',
);

const TWO_OWNERS = fault(
  'REPEATED_IN_FILE',
  'The rows of this station name different owners. For a sale or a death, keep only the original lease, without “Ended on”, and type the new owner over the former one. You are then asked what happened.',
  '该电站的各行填写了不同的户主。如为过户或继承，请只保留原租约（不填“解约日期”），把户主改为新户主，上传后系统会询问变更原因。',
);

/** No answer could be carried out for such rows. */
export const refuseTwoOwners: RoofCheck = (_row, rows) =>
  rows.length > 1 && new Set(rows.flatMap(({ written }) => written.householdName ?? [])).size > 1
    ? changing({ refusal: TWO_OWNERS })
    : null;

export const checkOwner: RoofCheck = ({ written, books: { roof, currentMonth } }) => {
  if (roof === null) return null;
  const { id: ownerId, value: ownerName } = roof.owners.at(-1)!;
  const seenOwner = { platformStationId: roof.station.id, ownerId, ownerName };
  const named = identifyOwner(roof, written.householdName);
  if (named === 'PRESENT') return changing({ seenOwner });
  if (named === 'AWAITED')
    return changing({
      seenOwner,
      withheldOwner: { name: written.householdName!, isDoubted: false },
      note: EVENT_WAITS,
    });
  // The row records its sale itself (HIS-7).
  if (written.changeFromMonth !== null)
    return changing({ seenOwner, ...(named === 'OTHER' && withoutFormerCard(roof, written)) });
  return asking(
    (money) => doubtOfName(roof, written, money, currentMonth),
    ({ answer, when }) => ({ seenOwner, ownerChoice: { answer, ...(when && { when }) } }),
  );
};

/** An event would enter its card without the usual question. */
export const checkCardOfOtherOwner: RoofCheck = (row, rows) => {
  const { ownerChoice, card, householdName } = row.wanted;
  if (ownerChoice === undefined || card === null || ownerChoice.answer === OUT_OF_DATE.value) return null;
  const isSamePerson = ownerChoice.answer === null || ownerChoice.answer === 'spelling';
  return isSamePerson || !isLeftInRow(row.books.roof!, card, householdName!)
    ? checkCardOfPayee(row, rows)
    : null;
};

/** Carries out the answer about the owner. Only a corrected spelling is written at once, and a roof gets one event. */
export const settleOwner: RoofCheck = ({ wanted, books }, rows) => {
  const { ownerChoice, card, householdName: name, details } = wanted;
  if (ownerChoice === undefined || rows.some((one) => one.wanted.withheldOwner)) return null;
  const [roof, { answer }] = [books.roof!, ownerChoice];
  const changesIdentity =
    (card !== null && !hasNumberInForce(roof, card)) ||
    mayHaveOtherIdNumber(books.register, details.idNumber ?? null);
  const happening = happeningOf(ownerChoice, name!, changesIdentity);
  const isChanged = happening !== null || answer === 'spelling';
  const dropsNewCard = answer === OUT_OF_DATE.value && card !== null && isNewNumber(roof, card);
  return changing({
    ...(isChanged && roof.waiting !== null && { refusal: ANOTHER_EVENT_WAITS }),
    ...(dropsNewCard && { note: CARD_OF_OUTDATED_NAME }),
    ...(happening !== null && eventOf(roof, wanted, happening)),
    ...((happening !== null || !isChanged) && {
      withheldOwner: { name: name!, isDoubted: happening === null },
    }),
  });
};

/** While a name is not written, the personal cells in all rows of its roof are not those of the owner in the books. */
export const keepPresentOwner: RoofCheck = ({ wanted, books }, rows) => {
  const withheld = rows.find((one) => one.wanted.withheldOwner)?.wanted.withheldOwner;
  if (withheld === undefined) return null;
  if ((wanted.householdName ?? withheld.name) !== withheld.name) return changing({ refusal: TWO_OWNERS });
  const leftOut = byField(withheld.isDoubted ? REGISTER_FIELDS : OWNER_FIELDS, () => null);
  const { householdName } = books.roof!.station;
  return changing({ householdName, card: null, details: { ...wanted.details, ...leftOut } });
};

function eventOf(roof: BookedRoof, wanted: WantedRoof, happening: OwnerHappening): RoofChange {
  const { card, details } = wanted;
  const isOthers = card !== null && (isRelativesCard(roof, card) || isFormerOwnersCard(roof, card));
  const ofCard: RoofChange =
    happening.kind === 'NAME_CORRECTED'
      ? { ...(isOthers && { card: null }) }
      : withoutFormerCard(roof, wanted);
  const numbers = { phone: details.phone, idNumber: details.idNumber };
  return {
    note: ofCard.note ?? EVENT_WAITS,
    event: { happening, card: 'card' in ofCard ? null : card, numbers },
  };
}

function withoutFormerCard(roof: BookedRoof, { card, householdName }: Roof): RoofChange {
  return card !== null && isLeftInRow(roof, card, householdName!) ? { card: null, note: CARD_LEFT_OUT } : {};
}

export function doubtOfName(
  roof: BookedRoof,
  { householdName, card }: Roof,
  money: RoofMoney,
  currentMonth: string,
): Doubt {
  return doubtOfOwner(roof, {
    name: householdName!,
    newAccountNo: card !== null && isNewNumber(roof, card) ? card.accountNo : undefined,
    unpaid: unpaidRentOf(money, roof.owners.slice(-1), currentMonth),
    currentMonth,
  });
}

const ADVICE = {
  en: 'To record this change, go to the question about the row’s remark, and choose the answer that imports the row.',
  zh: '如需登记此变动，请把此行备注的回答改为照常导入。',
};

/** Such a row writes nothing, so only "the file is out of date" can settle it. */
export function ofLeftOutRow(doubt: Doubt): Doubt {
  const unavailable = { isUnavailable: true };
  return {
    ...doubt,
    isAskedIfLeftOut: true,
    finding: joinSentences([doubt.finding, ADVICE]),
    difference: {
      ...doubt.difference!,
      options: { spelling: unavailable, sale: unavailable, death: unavailable },
    },
  };
}
