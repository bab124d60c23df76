/** Decides which changes of the household register need an answer (CHG-16, CHG-17). */
import type { Doubt } from '../../imports/doubt.ts';
import { maskPersonalNumbers } from '../../masked.ts';
import { FIELD_NAMES, isPrivateField, maskDetail, type RegisterField } from '../../register/fields.ts';
import type { Text } from '../../text.ts';
import { ID_NUMBER_OF_OTHER, OTHER_DETAIL, OTHER_ID_NUMBER } from './questions.ts';

/** A value that a row would store. */
export interface DetailChange {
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

/** A person beside whose name an ID number stands. */
export interface NumberHolder {
  readonly stationNo: string;
  readonly ownerName: string;
  /** False if it stands only in the file. */
  readonly isStored: boolean;
}

/** @param other somebody of another name with the new ID number @returns null if the value is stored without a question */
export function doubtOfDetail(change: DetailChange, other: NumberHolder | undefined): Doubt | null {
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
