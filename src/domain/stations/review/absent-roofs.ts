/** A roof whose number is not in the file: it has a new number there, or it is missing (CHG-9, CHG-10). */

import { MISSING_ROOF } from '../../imports/difference.ts';
import type { Doubt } from '../../imports/doubt.ts';
import { maskCardNumbers } from '../../masked.ts';
import { addDays, addMonths, daysOf } from '../../month.ts';
import type { Details } from '../../register/fields.ts';
import { isRespelling } from '../../register/versions.ts';
import {
  type PlanRow,
  type RentPlan,
  rentOfMonth,
  rowText,
  yearlyRentOf,
} from '../../rent-plans/rent-plan.ts';
import type { Text } from '../../text.ts';
import type { RoofChange, WrittenCard } from '../roof.ts';
import { type BookedRoof, doubtAbout, type NamedStation } from './booked-roof.ts';
import { isNewNumber } from './cards.ts';
import { addedRentOf, endingOn, isSameLease } from './leases.ts';
import { NEW_NUMBER, ROOF_MISSING } from './questions.ts';

/** A start or a panel count that differs by so little may have been corrected. */
const CORRECTED_DAYS_MAX = 31;
const CORRECTED_PANELS_MAX = 2;

/** The details that tell namesakes apart. */
export const TELLING_FIELDS = ['idNumber', 'phone', 'village'] as const;
type Telling = (typeof TELLING_FIELDS)[number];

interface NewRoof {
  readonly name: string;
  readonly lease: readonly PlanRow[];
  readonly card: WrittenCard | null;
  readonly partnerStationNo: string | null;
  /** The row's ID number is stored for the compared roof. */
  readonly hasSameIdNumber: boolean;
  /** Of the row and of the compared roof. Null if a value is missing or unreadable. */
  readonly details: readonly [written: Details<Telling>, stored: Details<Telling>];
}

/**
 * Other cells may have been edited together with the number, so a card or ID number makes up for one that differs.
 * @returns 0 for a different roof, and more for a closer match
 */
export function resemblanceOf(
  roof: BookedRoof,
  stored: RentPlan | null,
  { name, lease: written, card, partnerStationNo, hasSameIdNumber, details }: NewRoof,
  currentMonth: string,
): number {
  const marks =
    Number(hasSameIdNumber) +
    Number(card !== null && !isNewNumber(roof, card)) +
    Number(roof.mappings.some((one) => one.partnerStationNo === partnerStationNo));
  const owner = roof.station.householdName ?? '';
  const marksNeeded = name === owner ? 0 : isRespelling(owner, name) ? 1 : 2;
  if (marks < marksNeeded) return 0;
  if (marks === 0 && isNamesake(details, card !== null && roof.cards.length > 0)) return 0;
  // Without a lease to compare, an ID number says no more than the name.
  if (stored === null || written.length === 0) return marks - Number(hasSameIdNumber);
  if (isSameLease({ stored, written, currentMonth })) return marks + 3;
  const now = written[0]!;
  const hasSameSize = (was: PlanRow) =>
    (now.panels !== null &&
      was.panels !== null &&
      Math.abs(now.panels - was.panels) <= CORRECTED_PANELS_MAX) ||
    yearlyRentOf(was).equals(yearlyRentOf(now));
  const [first, second] = [stored.rows[0]!.firstDay, now.firstDay].sort();
  const agreeing =
    Number(second! <= addDays(first!, CORRECTED_DAYS_MAX)) + Number(stored.rows.some(hasSameSize));
  return agreeing > 0 && agreeing + marks > 1 ? agreeing + marks : 0;
}

/** Villages are renamed and merged, and people change their phones and cards, so only the ID number decides alone. */
function isNamesake([written, stored]: NewRoof['details'], hasOtherCard: boolean): boolean {
  const differs = (field: Telling) =>
    written[field] !== null && stored[field] !== null && written[field] !== stored[field];
  if (written.phone !== null && written.phone === stored.phone) return false;
  return differs('idNumber') || (differs('village') && (differs('phone') || hasOtherCard));
}

export function doubtOfNumber(
  station: NamedStation,
  stationNo: string,
  plan: RentPlan | null,
  currentMonth: string,
): Doubt {
  const after = maskCardNumbers(stationNo);
  const effect = plan && addedRentOf({ ...plan, rows: [] }, plan.rows, currentMonth);
  const finding = {
    en:
      'This station number is not in the file, but the same owner appears under the new number ' +
      `${after}. If the new number is imported as a second roof, rent accrues for both roofs.`,
    zh: `文件中没有此站号，而同一户主出现在新站号 ${after} 下。如作为另一个屋顶，将再计一份租金。`,
  };
  return doubtAbout(station, NEW_NUMBER, finding, {
    field: 'platformStationNo',
    before: station.stationNo,
    after,
    exactValue: stationNo,
    effect,
    options: { renumber: { effect: '0.00' }, second: { effect } },
  });
}

/** @returns null if the row is a second roof. Otherwise the row stands for the stored roof, whose number it may change. */
export function changeOfNumber({ id, stationNo }: NamedStation, answer: string | null): RoofChange | null {
  if (answer === 'second') return null;
  return {
    platformStationId: id,
    ...(answer !== 'renumber' && { platformStationNo: stationNo, partnerStationNo: null }),
  };
}

/** A lease that ends by this day is not missed, so a roof is not asked about again after its lease was ended. */
export const lastNoticeDayOf = (currentMonth: string): string => daysOf(addMonths(currentMonth, 2)).lastDay;

export interface RunningRoof {
  readonly id: string;
  readonly partnerOrgId: string;
  readonly projectCompanyId: string;
}

/**
 * A file counts as the ledger of a partner or a project company if it has two thirds of their roofs. A file with several
 * partners may also be the ledger of all roofs.
 * @returns the ids of the other roofs
 */
export function findMissingRoofs<Roof extends RunningRoof>(
  running: readonly Roof[],
  isInFile: (roof: Roof) => boolean,
): string[] {
  const partners = new Set(running.filter(isInFile).map(({ partnerOrgId }) => partnerOrgId));
  const inScope = partners.size > 1 ? running : running.filter((one) => partners.has(one.partnerOrgId));
  const groups = [
    inScope,
    ...Map.groupBy(inScope, (one) => one.partnerOrgId).values(),
    ...Map.groupBy(inScope, (one) => one.projectCompanyId).values(),
  ];
  const missing = groups.flatMap((group) => {
    const absent = group.filter((one) => !isInFile(one));
    return absent.length * 3 <= group.length ? absent : [];
  });
  return [...new Set(missing.map(({ id }) => id))];
}

export function doubtOfMissing(station: NamedStation, plan: RentPlan, currentMonth: string): Doubt {
  const { rows } = plan;
  const effect = rentOfMonth(rows, currentMonth) ?? '0.00';
  const finding = {
    en:
      'The roof is not in the file. Its rent continues to accrue until the ' +
      `lease is ended, with ${effect} yuan in ${currentMonth}.`,
    zh: `文件中没有此电站。租约终止前将继续计租，${currentMonth} 的租金为 ${effect} 元。`,
  };
  return doubtAbout(station, ROOF_MISSING, finding, {
    field: MISSING_ROOF,
    before: rows.map(rowText).join('; '),
    after: null,
    effect,
    effectOn: (lastDay) => addedRentOf(plan, endingOn(rows, lastDay), currentMonth),
    options: { end: { earliest: rows[0]!.firstDay, latest: lastNoticeDayOf(currentMonth) } },
  });
}

const NAMED_MAX = 5;

/** These roofs have no row, so no receipt names them. */
export function warningOfMissing(stationNos: readonly string[]): Text {
  const named = [...stationNos.slice(0, NAMED_MAX), ...(stationNos.length > NAMED_MAX ? ['…'] : [])];
  return {
    en: `Roofs that are not in the file, and earn rent until you answer: ${stationNos.length} (${named.join(', ')}).`,
    zh: `文件中没有、回答之前仍继续计租的电站：${stationNos.length} 个（${named.join('、')}）。`,
  };
}
