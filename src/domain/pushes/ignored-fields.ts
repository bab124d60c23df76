/**
 * The unknown fields that a push with `strict=false` has ignored (ING-15). A number in such a field may be a deduction,
 * so its bill waits until a clerk has answered that the field does not affect the amount (VER-34).
 *
 * A push stores the list of its ignored fields. A bill stores only *marks*: a hexadecimal number with one bit for each
 * position in that list. So a field of the whole push adds a few bytes to each bill, however long its name is.
 */
import { maskLongNumbers, maskPersonalNumbers } from '../masked.ts';
import type { Warning } from '../owed/warning-words.ts';
import { andOthers, type Text } from '../text.ts';
import type { FieldAnswer } from './field-answers.ts';
import { STATION_FIELDS } from './pushed-fields.ts';
import { JsonNumber, NestedValue, type RawValue, RepeatedValue } from './raw-value.ts';
import { REFERENCE } from './refusal.ts';

export interface IgnoredField {
  readonly name: string;
  /** How often the push has the field. */
  readonly count: number;
  /** Whether any of its values has a number other than 0. */
  readonly hasNumber: boolean;
  /** The accepted bills to which such a number applies. */
  readonly billCount: number;
  /** The first of these numbers that look like amounts. No other value is stored. */
  readonly examples: readonly string[];
}

/** Fields without a number may take half of the list. */
export const IGNORED_FIELDS_MAX = 200;
/** The name for all fields that do not fit into the list. It cannot be answered. */
export const FURTHER_FIELDS = '…';
export const FIELD_NAME_LENGTH_MAX = 100;
/** The content is not known, so it may have a number. */
const UNSEEN = '?';

export const isAsked = ({ name, billCount }: IgnoredField): boolean =>
  billCount > 0 && name !== FURTHER_FIELDS;

export function listAskedNames(fields: readonly IgnoredField[]): string[] {
  return fields.filter(isAsked).map(({ name }) => name);
}

/** The name as it is shown and stored. A program may use a card number or any character in a name. */
export function shownFieldName(sent: string): string {
  const plain = sent.toWellFormed().replace(/\s+/g, ' ').replace(/\p{C}/gu, '\uFFFD').trim();
  const masked = [...maskLongNumbers(maskPersonalNumbers(plain))];
  if (masked.length <= FIELD_NAME_LENGTH_MAX) return masked.join('') || '""';
  return `${masked.slice(0, FIELD_NAME_LENGTH_MAX - 1).join('')}…`;
}

/**
 * The numbers other than 0 in the value of an ignored field, by name. A number inside an object has a name of its own,
 * such as `extra.deduction`, so that an answer about `extra.id` does not cover it.
 */
export function listNumbers(name: string, value: RawValue): (readonly [name: string, number: string])[] {
  // These fields are known in another place, and are no amounts (ING-14).
  if (name === 'partnerOrgId' || Object.hasOwn(STATION_FIELDS, name)) return [];
  if (value instanceof NestedValue)
    return [...value.numbers].map(([path, number]) => [path === '' ? name : `${name}.${path}`, number]);
  const number = value instanceof RepeatedValue ? UNSEEN : findNumber(value);
  return number === null ? [] : [[name, number]];
}

const NESTED_PATHS_MAX = 20;

/** @param keys the field names that lead to the value inside `nested` */
export function noteNestedValue(nested: NestedValue, keys: readonly string[], value: RawValue): void {
  const number = keys.at(-1) === REFERENCE ? UNSEEN : findNumber(value);
  if (number === null) return;
  // A key without a letter, such as a day, is data. It would be a new question in each month.
  const steps = keys.map((key) => key.slice(0, FIELD_NAME_LENGTH_MAX)).filter((key) => /\p{L}/u.test(key));
  const path = steps.join('.');
  if (!nested.numbers.has(path))
    nested.numbers.set(nested.numbers.size < NESTED_PATHS_MAX ? path : '', number);
}

const DIGITS = String.raw`(\.?\d[\d,.]{0,400}(?:e[-+]?\d{1,4})?)`;
const CURRENCY = '(?:[¥$]|RMB|CNY|人民币)';
/** A whole text that is a number; an amount of money inside a text; a number in JSON that was sent as a text. */
const NUMBER_FORMS = [
  `^[-+−(']{0,3}${CURRENCY}?[-+−(]{0,3}${DIGITS}(?:[-)%‰万千元角分]|${CURRENCY}|yuan){0,3}$`,
  `(?:¥|RMB|CNY)[-−]?${DIGITS}`,
  String.raw`(?<![\d,.])${DIGITS}万?元`,
  String.raw`(?:[扣减免罚抵补款费额]|冻结|deduct\w{0,3}|withheld)\D{0,3}?${DIGITS}(?![\d,.]*[-/年月日期])`,
  String.raw`(?:":|\[)"?-?${DIGITS}"?[,}\]]`,
].map((form) => new RegExp(form, 'gi'));
const NUMERAL = '[〇零一二两三四五六七八九十百千万壹贰叁肆伍陆柒捌玖拾佰仟]';
/** A whole text, or an amount inside a text. */
const IN_WORDS = new RegExp(
  `^${NUMERAL}+$|(?<!${NUMERAL})${NUMERAL}+[元圆块角毛]|(?<=[扣减罚抵款])${NUMERAL}+`,
  'gu',
);
/** A subtraction of doubles leaves less than this instead of 0 (ING-11). */
const NOISE = 1e-8;

/** @returns the digits or words of the first number other than 0; null if the value has none */
export function findNumber(value: RawValue): string | null {
  if (value instanceof JsonNumber) return isZero(value.text) ? null : value.text;
  if (typeof value !== 'string') return null;
  const text = value.normalize('NFKC').replace(/[\s\p{Cf}]/gu, '');
  for (const form of NUMBER_FORMS)
    for (const [, digits] of text.matchAll(form)) if (!isZero(digits!)) return digits!;
  return text.match(IN_WORDS)?.find((words) => !/^[〇零]+.?$/u.test(words)) ?? null;
}

function isZero(digits: string): boolean {
  return !/[1-9]/.test(digits) || Math.abs(Number(digits)) < NOISE;
}

/** Longer numbers may be a phone, a card, a birthday or the position of a house. */
export function looksLikeAmount(number: string): boolean {
  return /^-?(?:\d{1,3},\d{3}|\d{1,6})(?:\.\d{1,2}0{0,6})?$/.test(number);
}

export const markOf = (position: number): bigint => 1n << BigInt(position);

/** @returns the names of the marked fields that are not known to be harmless */
export function listWaitingFields(
  fields: readonly IgnoredField[],
  marks: string,
  answers: ReadonlyMap<string, FieldAnswer | null>,
): string[] {
  const bits = BigInt(`0x${marks}`);
  return fields.flatMap(({ name }, at) =>
    (bits & markOf(at)) === 0n || answers.get(name) === 'HARMLESS' ? [] : name,
  );
}

const NAMED_MAX = 5;

/** Names the first fields, and counts the others. */
export function nameFields(names: readonly string[]): Text {
  const listed = names.slice(0, NAMED_MAX).map((name) => `“${name}”`);
  const others = andOthers(names.length, listed.length, '个字段');
  return { en: listed.join(', ') + others.en, zh: listed.join('、') + others.zh };
}

export function warnOfIgnoredFields(names: readonly string[]): Warning {
  const { en, zh } = nameFields(names);
  return {
    code: 'IGNORED_FIELD',
    message: {
      en: `The partner has sent a number for this bill that Rooftally has not read, in ${en}.`,
      zh: `合作方随这张账单报送的字段 ${zh} 中有数字，系统没有读取。`,
    },
    advice: {
      en:
        'If the number is a deduction or a frozen amount, verifying this bill pays too much. In that ' +
        'case, ask the partner to send the bill again with the amount in the right field.',
      zh: '如果它是抵扣或冻结金额，核对通过会导致多付。此时请合作方把金额填入正确的字段，重新报送。',
    },
  };
}
