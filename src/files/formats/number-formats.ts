/** A workbook stores dates and codes with leading zeros as plain numbers. Only the format of the cell tells them apart. */
import { format, getFormatDateInfo, getFormatInfo } from 'numfmt';
import { DIGITS_MAX } from '../../domain/spellings.ts';
import type { RichCell, SheetCell } from '../sheet.ts';

const DAY_S = 86_400;
/** The number of 1970-01-01 in the usual date system. */
const UNIX_EPOCH_DAY = 25_569;
const DAYS_FROM_1900_TO_1904 = 1_462;
/** The number of 10000-01-01. */
const DAY_LIMIT = 2_958_466;
const PATTERN_LENGTH_MAX = 255;

/** The formats that a workbook names only by number, as Excel shows them on a Chinese system. */
export const BUILT_IN: readonly (readonly [string, readonly number[]])[] = [
  ['0', [1]],
  ['0.00', [2]],
  ['#,##0', [3, 5, 6, 37, 38, 41, 42]],
  ['#,##0.00', [4, 7, 8, 39, 40, 43, 44]],
  ['0%', [9]],
  ['0.00%', [10]],
  ['yyyy/m/d', [14]],
  ['d-mmm-yy', [15]],
  ['d-mmm', [16]],
  ['mmm-yy', [17]],
  ['h:mm', [18, 20, 32, 34, 55]],
  ['h:mm:ss', [19, 21, 33, 35, 45, 46, 47, 56]],
  ['yyyy/m/d h:mm', [22]],
  ['yyyy"年"m"月"', [27, 36, 50, 52, 57]],
  ['m"月"d"日"', [28, 29, 51, 53, 54, 58]],
  ['m-d-yy', [30]],
  ['yyyy"年"m"月"d"日"', [31]],
];

export function builtInPattern(id: number): string | undefined {
  return BUILT_IN.find(([, ids]) => ids.includes(id))?.[0];
}

export type NumberFormat = (number: number) => SheetCell;

export const generalFormat = (number: number): RichCell => ({
  shown: String(Number.isInteger(number) ? number : Number(number.toPrecision(DIGITS_MAX))),
  number,
});

/** Gives the format of a pattern such as `yyyymm`. A pattern that is not understood shows the plain number. */
export function numberFormats(is1904: boolean): (pattern: string | undefined) => NumberFormat {
  const known = new Map<string, NumberFormat>();
  return (pattern = 'General') => {
    if (!known.has(pattern)) known.set(pattern, compile(pattern, is1904));
    return known.get(pattern)!;
  };
}

function compile(pattern: string, is1904: boolean): NumberFormat {
  if (pattern.length > PATTERN_LENGTH_MAX || /^(general|@|)$/i.test(pattern)) return generalFormat;
  const info = getFormatInfo(pattern);
  if (info.type === 'error') return generalFormat;
  const show = (number: number) => format(pattern, number, { throws: false, nbsp: false }).trim();
  if (info.isDate) {
    const hidesYear = !getFormatDateInfo(pattern).year;
    return (number) => {
      // 11:30:00 is stored as a fraction of a day that may be a little less.
      const seconds = Math.round((number + (is1904 ? DAYS_FROM_1900_TO_1904 : 0)) * DAY_S);
      if (seconds < 0 || seconds >= DAY_LIMIT * DAY_S) return '#NUM!';
      const date = new Date((seconds - UNIX_EPOCH_DAY * DAY_S) * 1000).toISOString().slice(0, 19);
      return { shown: show(seconds / DAY_S) || date, date, hidesYear };
    };
  }
  const pads = info.type === 'number' && info.maxDecimals === 0 && info.scale === 1;
  return (number) => ({
    shown: show(number) || generalFormat(number).shown,
    number,
    isPadded: pads && Number.isInteger(number) && number >= 0,
  });
}

/** A date that a workbook stores as ISO 8601. It has no zone, even if it ends in Z. */
export function isoDateCell(text: string): SheetCell {
  const ms = Date.parse(`${text.includes('T') ? text.replace(/Z$/, '') : `${text}T00:00`}Z`);
  if (Number.isNaN(ms)) return text || null;
  const date = new Date(Math.round(ms / 1000) * 1000).toISOString().slice(0, 19);
  return { shown: date.replace('T00:00:00', '').replace('T', ' '), date };
}

/** The stored value of a number cell. Other text stays text. */
export function numberCell(text: string, numberFormat: NumberFormat): SheetCell {
  if (text === '') return null;
  const number = Number(text);
  return Number.isFinite(number) ? numberFormat(number) : text;
}

export const UNCALCULATED: RichCell = { shown: '=', isUncalculated: true };
