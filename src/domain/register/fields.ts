/** The fields of the household register, and how their values are masked (REG-1). */
import { maskedAccount } from '../masked.ts';
import type { Text } from '../text.ts';

/** These belong to an owner. All other fields belong to the station. */
export const OWNER_FIELDS = ['phone', 'idNumber'] as const;
export const PRIVATE_FIELDS = [...OWNER_FIELDS, 'address', 'note'] as const;
export const PUBLIC_FIELDS = ['county', 'township', 'village', 'contractNo'] as const;
export const STATION_FIELDS = [...PUBLIC_FIELDS, 'address', 'note'] as const;
export const REGISTER_FIELDS = [...PUBLIC_FIELDS, ...PRIVATE_FIELDS] as const;

export type OwnerField = (typeof OWNER_FIELDS)[number];
export type PrivateField = (typeof PRIVATE_FIELDS)[number];
export type PublicField = (typeof PUBLIC_FIELDS)[number];
export type RegisterField = (typeof REGISTER_FIELDS)[number];

export type Details<Field extends RegisterField = RegisterField> = Record<Field, string | null>;
/** An absent field stays as it is, and null empties it. */
export type DetailChanges = { [Field in RegisterField]?: string | null | undefined };

export const isRegisterField = (name: string): name is RegisterField =>
  REGISTER_FIELDS.some((one) => one === name);
export const isOwnerField = (name: string): name is OwnerField => OWNER_FIELDS.some((one) => one === name);
export const isPrivateField = (name: string): name is PrivateField =>
  PRIVATE_FIELDS.some((one) => one === name);

export function byField<Field extends RegisterField, Value>(
  fields: readonly Field[],
  read: (field: Field) => Value,
): Record<Field, Value> {
  return Object.fromEntries(fields.map((field) => [field, read(field)])) as Record<Field, Value>;
}

export const FIELD_NAMES: Readonly<Record<RegisterField, Text>> = {
  phone: { en: 'Phone number', zh: '联系电话' },
  idNumber: { en: 'ID number', zh: '身份证号' },
  county: { en: 'County', zh: '区县' },
  township: { en: 'Township', zh: '乡镇' },
  village: { en: 'Village', zh: '村' },
  address: { en: 'Address', zh: '地址' },
  contractNo: { en: 'Contract number', zh: '合同编号' },
  note: { en: 'Note', zh: '备注' },
};

/** The code of the note on an accepted row of which a cell was not stored. */
export const DETAILS_LEFT_OUT = 'DETAILS_LEFT_OUT';

export function sentenceOf(field: RegisterField, { en, zh }: Text): Text {
  return { en: `“${FIELD_NAMES[field].en}” ${en}.`, zh: `“${FIELD_NAMES[field].zh}”${zh}。` };
}

export function maskDetail(field: RegisterField, value: string | null): string | null {
  return value === null || !isPrivateField(field) ? value : maskedAccount(isOwnerField(field) ? value : '');
}

export const lengthMaxOf = (field: RegisterField): number =>
  field === 'address' || field === 'note' ? 500 : 64;
