/** The numbers that identify an owner: a resident's ID number, or the credit code of a collective or company (REG-15). */
import { z } from 'zod';

const RESIDENT = /^[1-9]\d{5}((?:19|20)\d\d)(\d\d)(\d\d)\d{3}[\dX]$/;
const DAY = z.iso.date();

/** Whether it has 18 characters, with a past day as the date of birth. */
export function hasDateOfBirth(number: string): boolean {
  const day = RESIDENT.exec(number)?.slice(1).join('-');
  return DAY.safeParse(day).success && Date.parse(day!) <= Date.now();
}

/** GB 11643, whose check digit is ISO 7064 MOD 11-2. @param body the first 17 digits */
const checkDigitOf = (body: string): string =>
  '10X98765432'[[...body].reduce((sum, digit) => ((sum + Number(digit)) * 2) % 11, 0)]!;

export const hasCheckDigit = (number: string): boolean =>
  RESIDENT.test(number) && number.at(-1) === checkDigitOf(number.slice(0, -1));

/** A first-generation number lacks century and check digit. Any other text is returned as it is. */
export function inLongForm(number: string): string {
  if (!/^\d{15}$/.test(number)) return number;
  const body = `${number.slice(0, 6)}19${number.slice(6)}`;
  return body + checkDigitOf(body);
}

const CODE_CHARACTERS = '0123456789ABCDEFGHJKLMNPQRTUWXY';
const CODE = new RegExp(`^[1-9ANY][1-59]\\d{6}[${CODE_CHARACTERS}]{10}$`);
const BUSINESS = /^9[123]/;
const HAS_BIRTHDAY = /^\d{6}(19|20)\d\d(0[1-9]|1[0-2])[0-3]\d{4}/;

/** GB 32100. One in 31 mistyped ID numbers passes its check, so only a business's code may have a date in their place. */
export function isCreditCode(number: string): boolean {
  if (!CODE.test(number) || (HAS_BIRTHDAY.test(number) && !BUSINESS.test(number))) return false;
  const values = [...number].map((one) => CODE_CHARACTERS.indexOf(one));
  const sum = values.slice(0, -1).reduce((total, value, at) => total + value * (3 ** at % 31), 0);
  return (sum + values.at(-1)!) % 31 === 0;
}
