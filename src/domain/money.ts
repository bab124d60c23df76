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

/** A missing amount counts as 0 (DEC-1, DEC-6). */
export function amount(text: string | null | undefined): Amount {
  return new Decimal(text ?? '0');
}

/** The form in the database and in JSON: two decimals, no exponent. */
export function moneyText(value: Amount): string {
  return value.toFixed(2);
}

export function sumOf(texts: Iterable<string | null | undefined>): Amount {
  let total: Amount = new Decimal(0);
  for (const text of texts) total = total.plus(amount(text));
  return total;
}

export function maxOfZeroAnd(value: Amount): Amount {
  return value.isNegative() ? new Decimal(0) : value;
}
