/** Reads a value of the household register from a cell or a form (REG-3). */
import { hasIdForm, isCardNumber, maskNumbers, plainDigits } from '../masked.ts';
import type { Reading } from '../spellings.ts';
import { isPrivateField, lengthMaxOf, type OwnerField, type RegisterField } from './fields.ts';
import { hasCheckDigit, hasDateOfBirth, inLongForm, isCreditCode } from './id-numbers.ts';
import { findPhoneNumber, firstRunIn } from './phone-numbers.ts';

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
  'is neither a resident ID number of 18 or 15 characters nor a valid credit code of 18 characters',
  '不是 18 位或 15 位居民身份证号，也不是有效的 18 位统一社会信用代码',
);
const NO_BIRTH = fault(
  'has an impossible date of birth. Compare it with the ID card',
  '中的出生日期不存在，请与身份证比对',
);
const CHECK_DIGIT = fault(
  'has a wrong check digit. Compare it with the ID card',
  '校验位不符，请与身份证比对',
);
export const MISPLACED = fault(
  'contains a phone, ID or card number, which every user could read here',
  '含有电话、身份证号或卡号，而此项对所有用户可见',
);

export const FORMULA = fault(
  'has a formula or a formula error. Write the value itself',
  '是公式或公式错误，请直接填写内容',
);

const FORMULA_ERROR = /^(=|#N\/A|#[A-Z/0]+[!?])$/;

/** For a file's cell. An export puts an apostrophe before a text that a spreadsheet would take for a formula. */
export const isFormula = (cell: string): boolean => /^'?[=＝]/.test(cell) || FORMULA_ERROR.test(cell);

const EXPONENT = /^['‘’]?\d(\.\d+E\+?|E\+)\d+$/i;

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
  if (FORMULA_ERROR.test(text)) return FORMULA;
  if (/^\*{4}[\dA-Z]{0,4}$/.test(text)) return MASKED;
  if (field === 'phone' || field === 'idNumber' || field === 'contractNo')
    return EXPONENT.test(plainDigits(text)) ? ROUNDED : NUMBER_READERS[field](text);
  if (isPrivateField(field)) return { value: text };
  const isPersonal = (digits: string) => hasIdForm(digits) || isCardNumber(digits);
  return /1[3-9]\d{9}/.test(plainDigits(text)) || maskNumbers(text, isPersonal) !== text
    ? MISPLACED
    : { value: text };
}

const NUMBER_READERS = { phone: readPhone, idNumber: readIdNumber, contractNo: readContractNo };

function readPhone(text: string): Reading {
  const value = findPhoneNumber(text);
  if (value !== null) return { value };
  return /[*x]/i.test(firstRunIn(text)) ? MASKED : NO_PHONE;
}

/** Without separators, and without the apostrophe and the decimals that a spreadsheet may add. */
const plainNumberOf = (text: string): string =>
  plainDigits(text)
    .replace(/^['‘’]|[()\p{Pd}]|\.0+$/gu, '')
    .replaceAll('×', 'X')
    .toUpperCase();

function readIdNumber(text: string): Reading {
  const plain = plainNumberOf(text);
  if (isCreditCode(plain)) return { value: plain };
  const value = inLongForm(plain);
  if (hasDateOfBirth(value) && hasCheckDigit(value)) return { value };
  if (/\*|^[\dX]*XX[\dX]*$/.test(plain)) return MASKED;
  if (/\d{15}.*\d{15}/.test(plain)) return SEVERAL;
  if (mayBeRounded(plain)) return ROUNDED;
  if (hasDateOfBirth(value)) return CHECK_DIGIT;
  return /^\d{17}[\dX]$/.test(value) ? NO_BIRTH : NO_ID;
}

/** Many contract numbers are a region code, a date and a serial number, as an ID number is. */
function readContractNo(text: string): Reading {
  const isPersonal = (digits: string) =>
    hasIdForm(digits) ? hasCheckDigit(digits.toUpperCase()) : isCardNumber(digits);
  return maskNumbers(text, isPersonal) === text ? { value: text.replace(/^'(?=\d+$)/, '') } : MISPLACED;
}

/** Excel keeps 15 digits, and makes the others 0. One in eleven rounded ID numbers still has a valid check digit. */
export const mayBeRounded = (number: string): boolean => /^[1-9]\d{14}0+$/.test(number);

/**
 * The values as which a written number may be stored. Release 0.6.0 took impossible dates of birth, and kept a 0 before a
 * mobile number.
 */
export function storedFormsOf(field: OwnerField, written: string): string[] {
  const read = readDetail(field, written);
  if ('fault' in read) return field === 'idNumber' ? [inLongForm(plainNumberOf(written))] : [];
  return field === 'phone' ? [read.value, `0${read.value}`] : [read.value];
}
