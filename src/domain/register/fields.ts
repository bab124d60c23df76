/** The fields of the household register, and how their values are read and masked (REG-1, REG-3). */
import { maskCardNumbers, maskedAccount, plainDigits } from '../masked.ts';
import type { Reading } from '../spellings.ts';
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

const fault = (en: string, zh: string) => ({ fault: { en, zh } });
const MASKED = fault('is masked. Enter the whole value', '已脱敏，请填写完整内容');
export const ROUNDED = fault(
  'seems to be rounded by Excel. Format the column as text and type the number again, or enter it on the household’s page',
  '疑似已被 Excel 舍入。请将该列设为文本格式后重新填写，或在农户页面录入',
);
const SEVERAL = fault(
  'has several numbers. Enter one; the others can go into the note',
  '含有多个号码。请只填一个，其余可写入备注',
);
const NO_PHONE = fault(
  'is neither a mobile number of 11 digits nor a landline number with its area code',
  '不是 11 位手机号，也不是带区号的固定电话',
);
const NO_ID = fault(
  'is not a resident ID number of 18 or 15 characters with a valid date of birth',
  '不是含有效出生日期的 18 位或 15 位居民身份证号',
);
const CHECK_DIGIT = fault(
  'has a wrong check digit. Compare it with the ID card',
  '校验位不符，请与身份证核对',
);
export const MISPLACED = fault(
  'contains a phone, ID or card number, which every user could read here',
  '含有电话、身份证号或卡号，而此项对所有用户可见',
);

/** @returns the value as it is stored. A fault continues the name of the field, and never quotes the value. */
export function readDetail(field: RegisterField, written: string): Reading {
  const text = written
    .toWellFormed()
    .replace(/\p{Cf}/gu, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  if (text === '') return { value: '' };
  const max = lengthMaxOf(field);
  if (text.length > max) return fault(`is longer than ${max} characters`, `超过 ${max} 个字符`);
  if (/^(=|#N\/A|#[A-Z/0]+[!?])$/.test(text))
    return fault('has a formula error. Write the value itself', '包含公式错误，请直接填写内容');
  if (isOwnerField(field)) return readNumber(field, text);
  if (/^\*{4}[\dX]{0,4}$/.test(text)) return MASKED;
  if (isPrivateField(field)) return { value: text };
  const hasPhone = field !== 'contractNo' && /1[3-9]\d{9}/.test(plainDigits(text));
  return hasPhone || maskCardNumbers(text) !== text ? MISPLACED : { value: text };
}

function readNumber(field: OwnerField, text: string): Reading {
  const plain = plainDigits(text)
    .replace(/^['‘’]|[()\p{Pd}]/gu, '')
    .replaceAll('×', 'X')
    .toUpperCase();
  if (/\*|XX/.test(plain)) return MASKED;
  if (/^\d(\.\d+)?E\+?\d+$/.test(plain)) return ROUNDED;
  if (/\d{7}\D+\d{7}|\d{22}/.test(plain)) return SEVERAL;
  const number = plain.replace(/\.0+$/, '');
  return field === 'phone' ? readPhone(number) : readIdNumber(number);
}

function readPhone(plain: string): Reading {
  const value = plain.replace(/^(\+|00)?86(?=\d{11})/, '');
  return /^(1[3-9]\d{9}|0[1-9]\d{9,10})$/.test(value) ? { value } : NO_PHONE;
}

/** GB 11643, whose check digit is ISO 7064 MOD 11-2. A first-generation number lacks century and check digit. */
function readIdNumber(plain: string): Reading {
  const isOld = /^\d{15}$/.test(plain);
  const body = isOld ? `${plain.slice(0, 6)}19${plain.slice(6)}` : plain.slice(0, -1);
  if (!/^[1-9]\d{5}(19|20)\d\d(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])\d{3}$/.test(body)) return NO_ID;
  const value = body + '10X98765432'[[...body].reduce((sum, digit) => ((sum + Number(digit)) * 2) % 11, 0)];
  if (isOld || value === plain) return { value };
  return mayBeRounded(plain) ? ROUNDED : CHECK_DIGIT;
}

/** Excel keeps 15 digits. One in eleven rounded numbers still has a valid check digit. */
export const mayBeRounded = (idNumber: string): boolean => idNumber.endsWith('000');
