/** Money is a decimal with two places, never a binary floating-point number. Outside of sums it is a string (DEC-1). */
import { Decimal as DecimalBase } from 'decimal.js';

/** Enough digits for the sum of all bills of a month. */
const Decimal = DecimalBase.clone({ precision: 40 });
export type Amount = DecimalBase;

/** The amounts that both a partner's bill and our own have. */
export const BILL_AMOUNTS = [
  'settlementAmount',
  'rent',
  'preRent',
  'freezeAmount',
  'deductionAmount',
] as const;

/** Decimals never change, and the rules read the amounts of a station many times. So recent texts are parsed only once. */
const ZERO = new Decimal(0);
const recent = new Map<string, Amount>();
const RECENT_MAX = 256;

/** A missing amount counts as 0 (DEC-1, DEC-6). */
export function amount(text: string | null | undefined): Amount {
  if (text === null || text === undefined || text === '0.00') return ZERO;
  const known = recent.get(text);
  if (known !== undefined) return known;
  if (recent.size === RECENT_MAX) recent.clear();
  const parsed = new Decimal(text);
  recent.set(text, parsed);
  return parsed;
}

/** The form in the database and in JSON: two decimals, no exponent. */
export function moneyText(value: Amount): string {
  return value === ZERO ? '0.00' : value.toFixed(2);
}

export function sumOf(texts: Iterable<string | null | undefined>): Amount {
  let total: Amount = ZERO;
  for (const text of texts) {
    const one = amount(text);
    if (one !== ZERO) total = total === ZERO ? one : total.plus(one);
  }
  return total;
}

export function maxOfZeroAnd(value: Amount): Amount {
  return value.isNegative() ? ZERO : value;
}

export function greaterOf(one: Amount, other: Amount): Amount {
  return one.greaterThan(other) ? one : other;
}

export function lesserOf(a: Amount, b: Amount): Amount {
  return a.lessThan(b) ? a : b;
}
