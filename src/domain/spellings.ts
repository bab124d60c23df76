/**
 * The ways in which people, banks and spreadsheets write codes, amounts, months and times (FIL-5). Each function gives
 * the form that the API uses, or says what is wrong. A spelling with two meanings is refused.
 */
import { Decimal } from 'decimal.js';
import { toDecimals } from './decimal-text.ts';
import { dayOf, daysOf, isMonth, shanghaiMonth } from './month.ts';
import type { Text } from './text.ts';

/** A fault continues a sentence that begins with the name of the column, and has no full stop. */
export type Reading = { readonly value: string } | { readonly fault: Text };

const fault = (en: string, zh: string): Reading => ({ fault: { en, zh } });

export const DIGITS_LOST = fault(
  'is a number that lost its last digits. Format the column as text and enter the number again',
  '是数字，末尾几位已丢失。请将该列设为文本格式后重新填写',
);
export const NOT_AN_AMOUNT = fault(
  'must be an amount with at most two decimals, such as 1234.50',
  '必须是最多两位小数的金额，例如 1234.50',
);
export const NOT_A_NUMBER = fault('must be a number such as 0.35', '必须是数字，例如 0.35');
export const NOT_A_MONTH = fault('must be a month such as 2026-10', '必须是月份，例如 2026-10');
const NOT_A_TIME = fault(
  'must be a date such as 2026-10-31 or 2026-10-31 14:30',
  '必须是日期，例如 2026-10-31 或 2026-10-31 14:30',
);
const DECIMAL_COMMA = fault(
  'has a comma that does not separate thousands. Write decimals with a point, such as 1234.50',
  '中的逗号不是千位分隔符。小数请用小数点，例如 1234.50',
);
const JANUARY_OR_OCTOBER = fault(
  'may mean January or October, because spreadsheets shorten 2026.10 to 2026.1. Write a month such as 2026-10',
  '可能是 1 月或 10 月，因为表格软件会把 2026.10 变成 2026.1。请写成 2026-10 这样的月份',
);
const DAY_OR_MONTH = fault(
  'is ambiguous: the day or the month may come first. Begin with the year, such as 2026-10-31',
  '无法区分日和月。请以年份开头，例如 2026-10-31',
);

export function notInYuan(unit: string): Reading {
  return fault(`is given in ${unit}. Write the amounts in yuan (CNY)`, `的单位是“${unit}”。请换算为人民币元`);
}

/** A long number as a spreadsheet writes it into a CSV file, such as `1.23457E+17`. */
const SHORTENED_NUMBER = /^[0-9]([.,][0-9]+)?E\+[0-9]+$/i;

/** Removes invisible characters, and replaces full-width characters, dashes and spaces by the plain ones. */
export function plainText(text: string): string {
  if (!/[^ -~]/.test(text)) return text.trim();
  return text
    .replace(/\p{Cf}/gu, '')
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - 0xfee0))
    .replace(/[‐-―−]/g, '-')
    .replace(/\p{Zs}/gu, ' ')
    .trim();
}

/** People and banks put an apostrophe or a backtick before a value, so that a spreadsheet does not change it. */
function unmarked(text: string): string {
  return plainText(text).replace(/^['`‘’]\s*/, '');
}

export const GARBLED = fault(
  'seems to be Chinese in GBK that was read in another encoding. Correct it, or save the file as CSV in UTF-8 or as XLSX',
  '疑似 GBK 编码的中文被按其他编码读取而成的乱码。请更正，或将文件另存为 UTF-8 编码的 CSV 文件或 XLSX 文件',
);
/** The characters that have two bytes in UTF-8, as a Chinese character has in GBK. */
const NARROW = /[\x80-\u07ff]/;
/** Their real uses: accents in a Latin word, a single sign or Greek letter, and placeholders such as ××. */
const REAL_NARROW =
  /(?<=[A-Za-z])[À-ɏ\p{sc=Inherited}]+|[À-ɏ]{1,2}(?=[a-z])|(?<![\x80-\u07ff])[¡-¿÷Α-ω](?! *[\x80-\x9f¡-\u07ff])|[×\xa0]/gu;
/** Chinese text, or a word of another alphabet, shows that the encoding is right. */
const REAL_TEXT = /[\u0800-\u{10ffff}]|\p{sc=Cyrillic}{4}|\p{sc=Greek}{4}|\p{sc=Arabic}{4}/u;

/** A name in GBK can be valid UTF-8 by chance: 郑伟 is then a Hebrew accent and a Greek letter (FIL-2). */
export function isGarbled(text: string): boolean {
  return NARROW.test(text) && !REAL_TEXT.test(text) && NARROW.test(text.replace(REAL_NARROW, ''));
}

export function readText(text: string): Reading {
  if (isGarbled(text)) return GARBLED;
  return SHORTENED_NUMBER.test(text) ? DIGITS_LOST : { value: text.replace(/^['`](?=[0-9]+[Xx]?$|$)/, '') };
}

export function readCode(text: string): Reading {
  if (isGarbled(text)) return GARBLED;
  const code = unmarked(text);
  return SHORTENED_NUMBER.test(code) ? DIGITS_LOST : { value: code };
}

const OTHER_UNIT =
  /[十百千]?[万萬亿]元?|[百千]元|[美欧日港澳韩加]元|港币|美金|英镑|台币|(?<![\p{Script=Han}])[分角厘](?![\p{Script=Han}])|[$€£₩]|(?<![a-z])(?:USD|EUR|HKD|JPY|GBP|TWD|AUD|CAD|SGD|KRW|CHF|cents?|fen|thousands?|millions?|10k|'000)(?![a-z])/iu;

/** Finds a currency or a unit of money other than the yuan. */
export function findOtherUnit(text: string): string | null {
  return OTHER_UNIT.exec(text)?.[0] ?? null;
}

/** Reads `1,234.5`, `¥40`, `40元`, `131.8800`, `131.88000000000002`, and the negative `-5` and `(5.00)`. */
export function readAmount(text: string): Reading {
  if (/^(0|[1-9][0-9]{0,15})\.[0-9]{2}$/.test(text)) return { value: text };
  const bare = unmarked(text).replace(
    /^([-+(]?) ?(?:[¥￥]|RMB|CNY|人民币) ?| ?(?:元|[¥￥]|RMB|CNY|yuan)$/gi,
    '$1',
  );
  if (lacksCents(bare)) return DIGITS_LOST;
  const number = plainNumber(bare);
  if (number === null) {
    const unit = /[0-9]/.test(bare) ? findOtherUnit(text) : null;
    if (unit !== null) return notInYuan(unit);
    return /^-?[0-9. ]+,[0-9]+$/.test(bare) ? DECIMAL_COMMA : NOT_AN_AMOUNT;
  }
  // A run of zeros or nines after the cents is the rounding error of a float.
  const rounded = /\.[0-9]{2}(0+$|0{6}|9{6})/.test(number) ? new Decimal(number).toFixed(2) : number;
  const [, sign, digits] = /^(-?)([0-9]{1,16}(?:\.[0-9]{1,2})?)$/.exec(rounded) ?? [];
  if (digits === undefined) return NOT_AN_AMOUNT;
  const value = toDecimals(digits, 2);
  return { value: value === '0.00' ? value : sign + value };
}

/** `1.23E+03` may be any amount near 1230, but `1.23450E+03` has all its digits. */
function lacksCents(text: string): boolean {
  const [, decimals = '', exponent] = /^-?[0-9](?:\.([0-9]+))?E\+([0-9]+)$/i.exec(text) ?? [];
  return exponent !== undefined && decimals.length < Number(exponent) + 2;
}

/** A spreadsheet keeps 15 digits of a number. */
export const DIGITS_MAX = 15;

/** Reads `0.35`, `35%` and `1,200`. The value has no needless zeros. */
export function readDecimal(text: string): Reading {
  const bare = unmarked(text);
  if (SHORTENED_NUMBER.test(bare)) return DIGITS_LOST;
  const plain = plainNumber(bare.replace(/^[¥￥] ?| ?[%元]$/g, ''));
  if (plain === null) return /^-?[0-9. ]+,[0-9]+%?$/.test(bare) ? DECIMAL_COMMA : NOT_A_NUMBER;
  const number = new Decimal(bare.endsWith('%') ? `${plain}e-2` : plain);
  const isFloat = /\.[0-9]*(0{6}|9{6})/.test(plain);
  return { value: (isFloat ? number.toSignificantDigits(DIGITS_MAX) : number).toFixed() };
}

/** @returns digits with an optional minus and point; null if the text is no number */
function plainNumber(text: string): string | null {
  if (text.length > 60) return null;
  const signed = text.replace(/^\( ?([^-+]+?) ?\)$/, '-$1').replace(/^([-+]) /, '$1');
  // Other commas stay, so that `12,50` is refused and not read as 1250.
  const isGrouped = /^[-+]?[1-9][0-9]{0,2}([, '])[0-9]{3}(\1[0-9]{3})*(\.[0-9]+)?$/.test(signed);
  const number = isGrouped ? signed.replace(/[, ']/g, '') : signed;
  if (/^[-+]?[0-9]+(\.[0-9]+)?$/.test(number)) return number.replace('+', '');
  // Java writes ten million as 1.0E7.
  return /^[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)(E[-+]?[0-9]{1,2})?$/i.test(number)
    ? new Decimal(number).toFixed()
    : null;
}

const ENGLISH_MONTHS =
  'january february march april may june july august september october november december'.split(' ');
const CHINESE_MONTHS = '一 二 三 四 五 六 七 八 九 十 十一 十二'.split(' ');

/** @returns 0 if the word names no month */
function monthNumber(word: string): number {
  if (/^[0-9]+$/.test(word)) return Number(word);
  const name = word.toLowerCase();
  const english = ENGLISH_MONTHS.findIndex((month) => name.length >= 3 && month.startsWith(name));
  return Math.max(english, CHINESE_MONTHS.indexOf(word)) + 1;
}

const MONTH_FORMS = [
  /^(?<year>[0-9]{4}) ?[-/.年] ?(?<month>[0-9]{1,2}|[一二三四五六七八九十]{1,2}) ?(月份?)?$/,
  // Other years would take the day number of a date cell, such as 46235, for a month.
  /^(?<year>199[0-9]|2[01][0-9]{2}|9999)(?<month>[0-9]{1,2})月?$/,
  /^(?<year>[0-9]{2})年(?<month>[0-9]{1,2})月份?$/,
  /^(?<month>[0-9]{1,2})[-/.](?<year>2[01][0-9]{2})$/,
  /^(?<month>[a-z]{3,9})[-/., ]{0,2}(?<year>[0-9]{2}|[0-9]{4})$/i,
  /^(?<year>[0-9]{4})[-/ ](?<month>[a-z]{3,9})$/i,
];

/** Reads a month without a year: `7`, `07`, `7月`, `七月份`, `Jul`. */
export function findMonthOfYear(text: string): number | null {
  const number = monthNumber(
    unmarked(text)
      .replace(/^元(?=月)/, '1')
      .replace(/ ?月份?$|\.$/, ''),
  );
  return number >= 1 && number <= 12 ? number : null;
}

const ONE_MONTH = `(?:(?:20)?[0-9]{2}[-/.年]|20[0-9]{2})?(?:0?[1-9]|1[0-2]|${CHINESE_MONTHS.join('|')}|(?:${ENGLISH_MONTHS.map((name) => name.slice(0, 3)).join('|')})[a-z]{0,6})(?:月份?)?`;
const MONTH_LIST = new RegExp(
  `^(?![0-9]{1,2}[-/][0-9]{1,2}(?:[-/][0-9]+)?$)${ONE_MONTH}(?:(?:-+|[~〜至到、,;/+&和及]|to|and|(?<=月)|\\.(?=[0-9.]+月))${ONE_MONTH}){1,11}(?:20[0-9]{2})?(?![-/.0-9日号])`,
  'i',
);
const LONG_PERIOD = /季|半年|全年|^20[0-9]{2}年度?$|quarter|(?<![a-z])(Q[1-4]|H[12]|[1-4]Q)(?![a-z])/i;
/** A date has the same sign twice. */
const MIXED_SIGNS =
  /^20[0-9]{2}([-/.年])[0-9]{1,2}(?!\1)[-/.](0?[1-9]|1[0-2])$|^[0-9]{1,2}-[0-9]{1,2}[/.]20[0-9]{2}$/;
const DAY_RANGE = /^(20[0-9]{2}[-/.年]?[0-9]{1,2})[-/.月]?[0-9]{1,2}日?[-~至到]+(?!\1)20[0-9]{2}/;

/** `2026.1-3`, `2026年1、2月`, `202601-202603`, `一季度`, `Q1`. */
export function isSeveralMonths(text: string): boolean {
  if (text.length > 40) return false;
  const compact = unmarked(text).replaceAll(' ', '');
  if (MIXED_SIGNS.test(compact)) return true;
  if (parseTime(unmarked(text)) !== null) return false;
  const isDay =
    /^[0-9]{2,4}([-/])[0-9]{1,2}\1[0-9]{1,2}(?![0-9月])|^[0-9]{4}年[0-9]{1,2}月[0-9]{1,2}(?![0-9月])/.test(
      compact,
    );
  const isOne = MONTH_FORMS.some((form) => form.test(compact)) || /^[0-9]+-[a-z]/i.test(compact);
  return (
    LONG_PERIOD.test(compact) || DAY_RANGE.test(compact) || (!isDay && !isOne && MONTH_LIST.test(compact))
  );
}

function severalMonths(text: string): Reading {
  const shown = text.replace(/[0-9]{9,}|([0-9]{4}[ -]){2,}[0-9]+/g, '…');
  return fault(
    `names several months (“${shown}”). Write one row for each month, such as 2026-10`,
    `包含多个月份（“${shown}”）。请每个月写一行，例如 2026-10`,
  );
}

/** Reads `2026-10`, `2026/3`, `202603`, `2026年10月`, `Oct-26`, and dates: spreadsheets turn `2026-10` into 1 October. */
export function readMonth(text: string): Reading {
  if (isMonth(text)) return { value: text };
  const bare = unmarked(text);
  if (/^[0-9]{4}\.1$/.test(bare)) return JANUARY_OR_OCTOBER;
  if (isSeveralMonths(bare)) return severalMonths(bare);
  for (const form of MONTH_FORMS) {
    const { year, month } = form.exec(bare)?.groups ?? {};
    if (year === undefined) continue;
    const value = `${year.padStart(4, '20')}-${twoDigits(monthNumber(month!))}`;
    return isMonth(value) ? { value } : NOT_A_MONTH;
  }
  const time = parseTime(bare);
  if (time === 'ambiguous') return DAY_OR_MONTH;
  if (time === null) return NOT_A_MONTH;
  const value = shanghaiMonth(time.getTime());
  // Other years come from a number in a cell that is formatted as a date. 9999 stands for "no end".
  return /^(199|2[01]|9999-)/.test(value) ? { value } : NOT_A_MONTH;
}

/** Reads a time in the years 2000 to 2099 as an instant in UTC. Without a zone, it is Shanghai time. */
export function readTime(text: string): Reading {
  const bare = unmarked(text);
  if (SHORTENED_NUMBER.test(bare)) return DIGITS_LOST;
  const time = parseTime(bare);
  if (time === 'ambiguous') return DAY_OR_MONTH;
  const value = time?.toISOString() ?? '';
  return value >= '2000' && value < '2100' ? { value } : NOT_A_TIME;
}

/** Reads a day, or a month as its first or last day. */
export function readDay(text: string, isEnd: boolean): string | null {
  const [time, month] = [readTime(text), readMonth(text)];
  if ('value' in time) return dayOf(time.value);
  return 'value' in month ? daysOf(month.value)[isEnd ? 'lastDay' : 'firstDay'] : null;
}

const DAY_FORMS = [
  /^(?<year>[0-9]{4}) ?[-/.年] ?(?<month>[0-9]{1,2}) ?[-/.月] ?(?<day>[0-9]{1,2})(?: ?[日号]|(?![0-9]))/,
  /^(?<year>[0-9]{4})(?<month>[0-9]{2})(?<day>[0-9]{2})/,
  /^(?<day>[0-9]{1,2})[- ](?<month>[a-z]{3,9})[-, ]+(?<year>[0-9]{4})(?![0-9])/i,
  /^(?<month>[a-z]{3,9})\.? (?<day>[0-9]{1,2}),? (?<year>[0-9]{4})(?![0-9])/i,
  /^(?<first>[0-9]{1,2})[-/.](?<second>[0-9]{1,2})[-/.](?<year>[0-9]{4})(?![0-9])/,
];
const CLOCK_FORMS = [
  /^(?<before>上午|下午)? ?(?<hour>[0-9]{1,2})[:时点](?<minute>[0-9]{2})(?:[:分](?<second>[0-9]{2})(?:\.[0-9]+|秒)?|分)? ?(?<after>[AP]M|上午|下午)?/i,
  /^(?<hour>[0-9]{2})(?<minute>[0-9]{2})(?:(?<second>[0-9]{2})(?:[0-9]{3})?)?/,
];
const ZONE = /^ ?(?:(?<utc>Z|UTC|GMT)|(?:UTC|GMT)?(?<hours>[+-][0-9]{2})(?::?(?<minutes>[0-9]{2}))?)?$/;

/** Reads a day, then optionally a time of day and its zone. */
function parseTime(text: string): Date | 'ambiguous' | null {
  const found = firstMatch(DAY_FORMS, text);
  if (found === null) return null;
  let { year, month, day, first, second } = found.groups!;
  if (first !== undefined) {
    const [smaller, larger] = [Number(first), Number(second)].sort((one, other) => one - other);
    if (larger! <= 12 && smaller !== larger) return 'ambiguous';
    [month, day] = [String(smaller), String(larger)];
  }
  const date = `${year}-${twoDigits(monthNumber(month!))}-${twoDigits(day!)}`;
  // JavaScript turns 30 February into a day in March instead of refusing it.
  if (new Date(`${date}T00:00:00Z`).toJSON()?.startsWith(date) !== true) return null;
  const clock = parseClock(text.slice(found[0].length).replace(/^(T|,? +)/, ''));
  const time = new Date(`${date}T${clock}`);
  return clock === null || Number.isNaN(time.getTime()) ? null : time;
}

const SHANGHAI_ZONE = '+08:00';

/** @returns the time of day and its zone in ISO 8601 */
function parseClock(text: string): string | null {
  if (text === '') return `00:00:00${SHANGHAI_ZONE}`;
  const found = firstMatch(CLOCK_FORMS, text);
  const zone = found && ZONE.exec(text.slice(found[0].length))?.groups;
  if (!zone) return null;
  const { hour, minute, second = '00', before, after } = found.groups!;
  const half = before ?? after;
  const isAfternoon = half !== undefined && /PM|下午/i.test(half);
  if (half !== undefined && !isAfternoon && Number(hour) > 12) return null;
  const hours =
    half === undefined || Number(hour) > 12 ? hour! : (Number(hour) % 12) + (isAfternoon ? 12 : 0);
  const offset = zone.hours ? `${zone.hours}:${zone.minutes ?? '00'}` : zone.utc ? 'Z' : SHANGHAI_ZONE;
  return `${twoDigits(hours)}:${minute}:${second}${offset}`;
}

function firstMatch(forms: readonly RegExp[], text: string): RegExpExecArray | null {
  for (const form of forms) {
    const found = form.exec(text);
    if (found !== null) return found;
  }
  return null;
}

function twoDigits(number: number | string): string {
  return String(number).padStart(2, '0');
}
