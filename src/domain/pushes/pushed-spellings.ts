/**
 * The spellings in which ordinary programs send the fields of a push, above all the JSON libraries of Java (ING-11).
 * Each function returns the value in the field's own spelling, or unchanged if it is not one of these spellings.
 */
import { Decimal } from 'decimal.js';
import { JsonNumber, type RawValue } from './raw-value.ts';

/** As `BigDecimal` and `double` write numbers: `131.8800`, `0E-8`, `1.0E7`, `2.8e-14`, `-0.0`. */
const NUMBER = /^-?[0-9]{1,20}(\.[0-9]{1,80})?([eE][-+]?[0-9]{1,2})?$/;
/** A `double` misses a decimal number by less than this many further decimals show: `131.88000000000002`. */
const NOISE_DECIMALS = 6;
/** `202610`, or the first day of the month as `LocalDate` and `LocalDateTime` write it. */
const MONTH = /^([0-9]{4})(?:(0[1-9]|1[0-2])|-(0[1-9]|1[0-2])-01(?:[T ]00:00(?::00(?:\.0+)?)?)?)$/;

const FLAGS: ReadonlyMap<string, boolean | null> = new Map([
  ...['true', '1', 'y', 'yes', '是'].map((word) => [word, true] as const),
  ...['false', '0', 'n', 'no', '否'].map((word) => [word, false] as const),
  ['', null],
]);

/** A whole number keeps its digits. Any other number stays invalid: a `double` may have lost digits of an id. */
export function respellText(raw: RawValue): RawValue {
  return raw instanceof JsonNumber && /^-?[0-9]+$/.test(raw.text) ? raw.text : raw;
}

/** A value with more decimals than the field has stays invalid; it is never rounded. */
export function respellDecimal(raw: RawValue, decimals: number): RawValue {
  const text = textOf(raw);
  if (text === '') return null;
  if (text === null || !NUMBER.test(text)) return raw;
  const exact = new Decimal(text);
  const rounded = exact.toDecimalPlaces(decimals);
  const isNoise = exact
    .minus(rounded)
    .abs()
    .lessThan(`1e-${decimals + NOISE_DECIMALS}`);
  return isNoise && rounded.greaterThanOrEqualTo(0) ? rounded.abs().toFixed() : raw;
}

/** `"3"`, `3.0` and `3E+0` are the number 3. */
export function respellInteger(raw: RawValue): RawValue {
  const text = textOf(raw);
  if (text === '') return null;
  if (text === null) return raw;
  if (/^[0-9]+$/.test(text) || !NUMBER.test(text)) return numberOrText(raw);
  const exact = new Decimal(text);
  return new JsonNumber(exact.isInteger() ? exact.toFixed() : text);
}

/** Release 0.7.0 and earlier took such a number as invalid. */
export function hasSmallExponent(raw: RawValue): boolean {
  const text = textOf(raw) ?? '';
  return text.includes('e') && NUMBER.test(text);
}

export function respellMonth(raw: RawValue): RawValue {
  const [, year, compact, ofDate] = MONTH.exec(textOf(raw) ?? '') ?? [];
  return year === undefined ? raw : `${year}-${compact ?? ofDate}`;
}

export function respellFlag(raw: RawValue): RawValue {
  const flag = FLAGS.get(textOf(raw)?.toLowerCase() ?? 'no text');
  return flag === undefined ? raw : flag;
}

/** Text that looks like a number becomes one, so that even a wrong number is the same content in JSON and in a table. */
export function numberOrText(raw: RawValue): RawValue {
  const isNumber = typeof raw === 'string' && /^-?[0-9]+(\.[0-9]+)?([eE][-+]?[0-9]+)?$/.test(raw);
  return isNumber ? new JsonNumber(raw) : raw;
}

function textOf(raw: RawValue): string | null {
  if (raw instanceof JsonNumber) return raw.text;
  return typeof raw === 'string' ? raw : null;
}
