/** Compares the owner in a row with the books, and says which household event an answer asks for (CHG-2, CHG-3). */
import type { OwnerHappening } from '../../household-events/household-event.ts';
import type { AnsweredDoubt, Doubt } from '../../imports/doubt.ts';
import { maskLongNumbers } from '../../masked.ts';
import { addMonths, FIRST_BILL_MONTH } from '../../month.ts';
import { isSameName } from '../../payments/results/row-doubts.ts';
import type { Periods } from '../edit-periods.ts';
import { type BookedRoof, doubtAbout } from './booked-roof.ts';
import { CHANGE_MONTHS_AHEAD_MAX, OTHER_OWNER } from './questions.ts';

/** `AWAITED`: the new owner of the event that waits. `FORMER`: a seller, or an owner who has died. */
export type NamedOwner = 'PRESENT' | 'AWAITED' | 'FORMER' | 'OTHER';

export function identifyOwner(roof: BookedRoof, name: string | null): NamedOwner {
  const { station, owners, waiting } = roof;
  const present = owners.at(-1)!.value;
  if (name === null || name === present) return 'PRESENT';
  if (waiting !== null && 'newOwner' in waiting && waiting.newOwner === name) return 'AWAITED';
  if (name === station.householdName) return 'PRESENT';
  if (isFormerOwner(roof, name)) return 'FORMER';
  return present ? 'OTHER' : 'PRESENT';
}

export function isFormerOwner({ owners, deadOwners }: BookedRoof, name: string): boolean {
  const former = [...owners.slice(0, -1).flatMap(({ value }) => value ?? []), ...deadOwners];
  return former.some((one) => isSameName(name, one)) && !isSameName(name, owners.at(-1)!.value ?? '');
}

/** The months in which a further period can begin. */
export function monthsAfter(periods: Periods, currentMonth: string): { earliest: string; latest: string } {
  return {
    earliest: addMonths(periods.at(-1)!.fromMonth ?? FIRST_BILL_MONTH, 1),
    latest: addMonths(currentMonth, CHANGE_MONTHS_AHEAD_MAX),
  };
}

interface OwnerFacts {
  readonly name: string;
  /** The row's card, if the books do not know it. A remembered answer does not cover another one. */
  readonly newAccountNo: string | undefined;
  /** The present owner's unpaid rent. */
  readonly unpaid: string;
  readonly currentMonth: string;
}

/** A former owner can only buy the house back. As a correction, the name would give the buyer's months to the seller. */
export function doubtOfOwner(
  roof: BookedRoof,
  { name, newAccountNo, unpaid, currentMonth }: OwnerFacts,
): Doubt {
  const [before, after] = [roof.owners.at(-1)!.value, maskLongNumbers(name)];
  const isFormer = isFormerOwner(roof, name);
  const finding = isFormer
    ? {
        en: `“${after}” is a former owner. The present owner has ${unpaid} yuan of unpaid rent.`,
        zh: `“${after}”是以前的户主。现户主有 ${unpaid} 元租金未付。`,
      }
    : {
        en:
          `“${after}” replaces “${before}”${newAccountNo ? ', with a new card' : ''}. A ` +
          `corrected name or a death gives all unpaid rent, ${unpaid} yuan, to ` +
          `“${after}”. A sale gives the buyer the rent from the month under “New from” ` +
          'onwards, including months that were already paid to the seller.',
        zh: `户主由“${before}”变为“${after}”${newAccountNo ? '，银行卡也换了' : ''}。如为更正姓名或继承，未付的 ${unpaid} 元全部归“${after}”。如为出售，自变更起始账期起的租金归买方，其中已付给卖方的须另行处理。`,
      };
  const takesAll = { effect: unpaid, isUnavailable: isFormer };
  return doubtAbout(roof.station, OTHER_OWNER, finding, {
    field: 'householdName',
    before,
    after,
    exactValue: newAccountNo,
    effect: unpaid,
    options: { spelling: takesAll, death: takesAll, sale: monthsAfter(roof.owners, currentMonth) },
  });
}

/**
 * @param changesIdentity the row also has another card or ID number
 * @returns null if the answer needs no second clerk
 */
export function happeningOf(
  { answer, when }: Pick<AnsweredDoubt, 'answer' | 'when'>,
  newOwner: string,
  changesIdentity: boolean,
): OwnerHappening | null {
  if (answer === 'death') return { kind: 'DIED', ownerId: null, newOwner };
  if (answer === 'spelling' && changesIdentity) return { kind: 'NAME_CORRECTED', ownerId: null, newOwner };
  if (answer !== 'sale') return null;
  const undecided = { paidToSeller: 'LATER', unproposed: 'LATER' } as const;
  return { kind: 'SOLD', newOwner, fromMonth: when!, formerName: null, ...undecided };
}
