/** Decides which changes of the household register need an answer (CHG-16, CHG-17). */

import { OUT_OF_DATE } from '../../imports/difference.ts';
import type { Doubt } from '../../imports/doubt.ts';
import { maskPersonalNumbers } from '../../masked.ts';
import {
  byField,
  FIELD_NAMES,
  isOwnerField,
  isPrivateField,
  maskDetail,
  OWNER_FIELDS,
  REGISTER_FIELDS,
  type RegisterField,
} from '../../register/fields.ts';
import { isStoredValue, judgeCell } from '../../register/judge-cell.ts';
import { withFurtherPhones } from '../../register/phone-numbers.ts';
import type { Person } from '../../register/versions.ts';
import { detailsOf, findOwnerNamed, hasName, presentOwnerOf, wasEdited } from '../../register/versions.ts';
import type { Text } from '../../text.ts';
import { ID_NUMBER_OF_OTHER, OTHER_DETAIL, OTHER_ID_NUMBER } from './questions.ts';
import type { ComparedRow, NumberHolder, RoofCheck } from './roof-check.ts';
import { changing } from './roof-check.ts';

const TWO_NUMBERS_LENGTH_MIN = 20;

/** A value that a row would store. */
interface DetailChange {
  /** Null for a new roof. */
  readonly stationId: string | null;
  readonly stationNo: string;
  readonly ownerName: string;
  readonly phoneCell: string | null;
  readonly field: RegisterField;
  readonly before: string | null;
  readonly after: string;
  readonly wasEdited: boolean;
}

/** It follows the checks of the owner, because their answers decide whose the numbers are. */
export const checkDetails: RoofCheck = (row) => {
  const { details, event } = row.wanted;
  const doubted = listChanges(row).flatMap((change) => {
    const doubt = doubtOfDetail(change, findOtherHolder(row, change));
    return doubt === null ? [] : { field: change.field, doubt };
  });
  if (doubted.length === 0) return null;
  return {
    doubts: doubted.map(({ doubt }) => doubt),
    changeFor(answered) {
      const leftOut = doubted.flatMap(({ field }, at) => (answered[at]!.answer === 'take' ? [] : field));
      // A phone number has mostly shifted together with the ID number beside it.
      const isShifted = answered.some(
        ({ question, answer }) => question === ID_NUMBER_OF_OTHER && answer === OUT_OF_DATE.value,
      );
      return {
        details: { ...details, ...byField([...leftOut, ...(isShifted ? OWNER_FIELDS : [])], () => null) },
        ...(isShifted && event && { event: { ...event, numbers: {} } }),
      };
    },
  };
};

/** The register has one phone number for an owner, so further ones join the note (REG-16). */
export const keepFurtherPhones: RoofCheck = (row) => {
  const { details } = row.wanted;
  const { register } = row.books;
  // Most cells have one number, and reading it is costly.
  if (details.phone == null || details.phone.length < TWO_NUMBERS_LENGTH_MIN) return null;
  const first = judgeCell(register, ownerOfNumbers(row), 'phone', details.phone);
  if (first !== null && 'fault' in first) return null;
  const stored = detailsOf(register).note;
  const note = details.note == null || isStoredValue('note', details.note, stored) ? stored : details.note;
  const longer = withFurtherPhones(note, details.phone);
  return longer === null ? null : changing({ details: { ...details, note: longer } });
};

/** The values that the row would store. Wrong cells are reported with the row's changes. */
function listChanges(row: ComparedRow): DetailChange[] {
  const { written, wanted, books } = row;
  const { roof, register } = books;
  if (written.platformStationNo === null) return [];
  const owner = ownerOfNumbers(row);
  return REGISTER_FIELDS.flatMap((field) => {
    // The numbers of a buyer or heir have moved into the event, and its second clerk also decides about them.
    const isInEvent = wanted.event !== undefined && isOwnerField(field);
    const cell = (isInEvent ? written : wanted).details[field];
    const judged = cell == null ? null : judgeCell(register, owner, field, cell);
    if (judged === null || 'fault' in judged) return [];
    return {
      stationId: roof?.station.id ?? null,
      stationNo: roof?.station.stationNo ?? written.platformStationNo!,
      ownerName: written.householdName ?? owner.ownerName,
      phoneCell: written.details.phone ?? null,
      field,
      before: isInEvent ? null : detailsOf(register, owner)[field],
      after: judged.value,
      wasEdited: !isInEvent && wasEdited(register, field, owner),
    };
  });
}

/** The person under whose name the row's numbers are stored so far. */
function ownerOfNumbers({ written, wanted, books: { register } }: ComparedRow): Person {
  const name = written.householdName;
  const kind = wanted.event?.happening.kind;
  const buyer = { ownerId: 'new', ownerName: name ?? '' };
  if (kind !== undefined) return kind === 'NAME_CORRECTED' ? presentOwnerOf(register) : buyer;
  const hasSale = written.changeFromMonth !== null && name !== null;
  return findOwnerNamed(register, name) ?? (hasSale ? buyer : presentOwnerOf(register));
}

function findOtherHolder(
  { written, books }: ComparedRow,
  { field, ownerName }: DetailChange,
): NumberHolder | undefined {
  if (field !== 'idNumber' || ownerName === '') return undefined;
  return books.numberHolders.find(
    (one) =>
      one.stationNo !== written.platformStationNo &&
      one.ownerName !== '' &&
      !hasName({ ownerId: '', ownerName }, one.ownerName),
  );
}

/** @param other somebody of another name with the new ID number @returns null if the value is stored without a question */
function doubtOfDetail(change: DetailChange, other: NumberHolder | undefined): Doubt | null {
  const { field, before, after, ownerName } = change;
  if (other !== undefined) {
    const [name, no] = [maskPersonalNumbers(other.ownerName), other.stationNo];
    const finding = other.isStored
      ? {
          en: `The ID number is stored for “${name}” (${no}).`,
          zh: `该身份证号已登记在“${name}”（${no}）名下。`,
        }
      : {
          en: `The file has the same ID number for “${name}” (${no}).`,
          zh: `文件中“${name}”（${no}）的身份证号与此相同。`,
        };
    // Both answers are remembered, so they must lapse with everything that they were about.
    return doubtOf(
      change,
      ID_NUMBER_OF_OTHER,
      finding,
      JSON.stringify([before, after, ownerName, change.phoneCell]),
    );
  }
  if (field === 'idNumber' && before !== null)
    return doubtOf(change, OTHER_ID_NUMBER, {
      en: 'The ID number differs from the stored one. It is reported with the owner’s rent on the tax list.',
      zh: '身份证号与系统不同。该号码将随户主的租金列入报税清单。',
    });
  if (!change.wasEdited) return null;
  const { en, zh } = FIELD_NAMES[field];
  return doubtOf(change, OTHER_DETAIL, {
    en: `“${en}” differs from the value on the household’s page.`,
    zh: `“${zh}”与农户页面上的值不同。`,
  });
}

function doubtOf(
  { stationId, stationNo, ownerName, field, before, after }: DetailChange,
  question: Doubt['question'],
  finding: Text,
  exactValue = isPrivateField(field) ? after : undefined,
): Doubt {
  return {
    question,
    finding: { en: `${stationNo}: ${finding.en}`, zh: `${stationNo}：${finding.zh}` },
    difference: {
      stationId,
      stationNo,
      householdName: ownerName || null,
      field,
      before: maskDetail(field, before),
      after: maskDetail(field, after),
      exactValue,
    },
  };
}
