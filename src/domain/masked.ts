/** How account numbers and other secrets of a household are shown (SEC-1). */

const SHOWN_DIGITS = 4;

export function lastFourOf(accountNo: string): string {
  return accountNo.slice(-SHOWN_DIGITS);
}

/** `****1234`, for a whole number or for its last four digits. The length of the number is not shown. */
export function maskedAccount(accountNo: string): string {
  return `****${lastFourOf(accountNo)}`;
}

/** Digits in one run, or in the groups in which cards and ID numbers are printed. An ID number may end with X. */
const LONG_NUMBER =
  /(?<!\p{Nd})(?:\p{Nd}{4,6}(?:[\s-]\p{Nd}{3,8}){2,5}(?:[\s-]\p{Nd}{1,2})?(?!\p{Nd})|\p{Nd}{12,})[Xx]?/gu;
const MAY_HAVE_NUMBER = /\p{Nd}{4}/u;
const LONG_DIGITS = 12;
const TIME_STAMP = /^20\d\d[01]\d[0-3]\d[0-2]\d[0-5]\d([0-5]\d)?$/;
const ID_NUMBER = /^[1-8]\d{5}(19|20)\d\d[01]\d[0-3]\d{4}[\dX]$/i;

/** A region code, a date and four more characters. The check digit is not tested. */
export const hasIdForm = (digits: string): boolean => ID_NUMBER.test(digits);

/** Masks every number of 12 digits or more in a free text, such as a bank's reason. Amounts and times stay. */
export function maskLongNumbers(text: string): string {
  return maskNumbers(text, (digits) => !TIME_STAMP.test(digits));
}

/** Masks only card numbers and ID numbers, for a text whose other long numbers name stations or batches. */
export function maskCardNumbers(text: string): string {
  return maskNumbers(text, (digits) => hasIdForm(digits) || isCardNumber(digits));
}

const MOBILE_NUMBER = /(?<![\dA-Za-z])(?:\+?86)?1[3-9]\d[ -]?\d{4}[ -]?\d{4}(?!\.?\d)/g;

/** Also finds a mobile number that was read as an amount. */
export const hasPhoneNumber = (text: string): boolean =>
  text.replace(/\.0+$/, '').search(MOBILE_NUMBER) !== -1;

/** Masks card, ID and mobile numbers. */
export function maskPersonalNumbers(text: string): string {
  // The ID number of a foreign permanent resident begins with 9.
  const isPersonal = (digits: string) => hasIdForm(digits.replace(/^9/, '1')) || isCardNumber(digits);
  return maskNumbers(text, isPersonal).replace(MOBILE_NUMBER, maskedAccount);
}

const LANDLINE_NUMBER =
  /(?<![\dA-Za-z.-])[(（]?0(?:10|2\d|[3-9]\d\d)[)）]?[ -]?[2-9]\d{2,3}[ -]?\d{4}(?!\.?\d)/g;

export function maskPhoneNumbers(text: string): string {
  const mask = (number: string) => maskedAccount(plainDigits(number));
  return text.replace(MOBILE_NUMBER, mask).replace(LANDLINE_NUMBER, mask);
}

/** For a bank's reason or a cashier's remark about a payment, which every viewer can read. */
export const maskBankText = (text: string): string => maskPhoneNumbers(maskLongNumbers(text));

/** Masks the long numbers that `isSecret` chooses. It gets their plain digits. */
export function maskNumbers(text: string, isSecret: (digits: string) => boolean): string {
  if (text.length < LONG_DIGITS || !MAY_HAVE_NUMBER.test(text)) return text;
  return text.replace(LONG_NUMBER, (written: string, at: number) => {
    const digits = plainDigits(written);
    const end = at + written.length;
    const isAmount =
      /^\.\d{1,2}(?!\d)/.test(text.slice(end, end + 4)) ||
      /(?<!\d)0\.$/.test(text.slice(Math.max(0, at - 3), at));
    return digits.length >= LONG_DIGITS && !isAmount && isSecret(digits) ? maskedAccount(digits) : written;
  });
}

/** A credit code, a run of digits, or the mask of either. */
const ACCOUNT_IN_CELL = /^[\dANY]\d{7}[\dA-Z]{10}$|\d{7,}[\dXx]|\*{4}[\dA-Z]{3}[\dA-Zx]/;

/** Hides a whole value. Of an account or ID number in it, the last four digits stay. */
export function maskedValue(value: string): string {
  const isDay = /^\d{4}-\d\d-\d\d/.test(value);
  return maskedAccount(isDay ? '' : (ACCOUNT_IN_CELL.exec(plainDigits(value))?.[0] ?? ''));
}

/** Removes the separators between groups of digits, and makes full-width digits plain. */
export function plainDigits(text: string): string {
  return text.normalize('NFKC').replace(/[\s\p{Cf}-]/gu, '');
}

/** UnionPay cards begin with 62, and some of them fail the Luhn check. */
export function isCardNumber(digits: string): boolean {
  if (!/^[3-69]\d{15,18}$/.test(digits)) return false;
  const doubled = (digit: number) => (digit > 4 ? 2 * digit - 9 : 2 * digit);
  const sum = [...digits].reverse().reduce((total, one, at) => total + (at % 2 ? doubled(+one) : +one), 0);
  return digits.startsWith('62') || sum % 10 === 0;
}
