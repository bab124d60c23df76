/** Checks decimals as the partner wrote them, and converts equal values to equal texts (DEC-1, DEC-17). */

/** Without sign, exponent or spaces; at most two decimals. */
export const AMOUNT_PATTERN = /^[0-9]{1,16}(\.[0-9]{1,2})?$/;
/** A ratio from 0 to 1, for a DECIMAL(9,6) column. */
export const RATIO_PATTERN = /^(0(\.[0-9]{1,6})?|1(\.0{1,6})?)$/;
/** A price, for a DECIMAL(18,6) column. */
export const PRICE_PATTERN = /^[0-9]{1,12}(\.[0-9]{1,6})?$/;

/** The largest sum that DECIMAL(18,2) holds, in cents. */
export const MONEY_MAX_CENTS = 999_999_999_999_999_999n;

/**
 * With two decimals, `7`, `7.5` and `007.50` become `7.00`, `7.50` and `7.50`.
 * @param text matches one of the patterns above
 */
export function toDecimals(text: string, decimals: number): string {
  const point = text.indexOf('.');
  const whole = point === -1 ? text : text.slice(0, point);
  const fraction = point === -1 ? '' : text.slice(point + 1);
  const hasLeadingZero = whole[0] === '0' && whole.length > 1;
  if (fraction.length === decimals && !hasLeadingZero) return text;
  return `${whole.replace(/^0+(?=\d)/, '')}.${fraction.padEnd(decimals, '0')}`;
}

/** @param text an amount with exactly two decimals, as `toDecimals` returns it */
export function toCents(text: string): bigint {
  return BigInt(text.slice(0, -3) + text.slice(-2));
}

export function centsText(cents: bigint): string {
  if (cents < 0n) return `-${centsText(-cents)}`;
  const digits = cents.toString().padStart(3, '0');
  return `${digits.slice(0, -2)}.${digits.slice(-2)}`;
}

/** For text that people have typed. @returns null if it is no amount with at most two decimals */
export function findCents(text: string): bigint | null {
  return AMOUNT_PATTERN.test(text.replace(/^-/, '')) ? toCents(toDecimals(text, 2)) : null;
}

/** A missing amount counts as 0. @throws Error if the text is no amount; it is not quoted, as it may be an account number */
export function centsOf(text: string | null): bigint {
  const cents = text === null ? 0n : findCents(text);
  if (cents === null) throw new Error('Broken assumption: a text is not an amount');
  return cents;
}

/** Separates thousands: "1234567.80" becomes "1,234,567.80". The decimals stay as they are, so nothing is rounded. */
export function grouped(figure: string | number): string {
  return String(figure).replace(/(?<=^-?)\d+/, (whole) => BigInt(whole).toLocaleString('en'));
}
