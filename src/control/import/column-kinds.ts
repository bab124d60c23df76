/**
 * Reads a cell of an uploaded file by the kind of its column. It expects the changes that spreadsheets make to typed
 * text: for example, they turn `2026-10` into a date.
 */
import { Decimal } from 'decimal.js';
import { AMOUNT_PATTERN, toDecimals } from '../../domain/decimal-text.ts';
import { isMonth } from '../../domain/month.ts';
import type { Text } from '../../domain/text.ts';
import type { FileCell } from './file-cells.ts';

/** A `time` becomes an instant in ISO 8601, in UTC. Without a zone it is read as Shanghai time. */
export type ColumnKind = 'text' | 'amount' | 'month' | 'time';

/** The value in the form that the API uses, or what is wrong with it. */
export type CellValue = { readonly value: string } | { readonly fault: Text };

/** A spreadsheet keeps 15 digits of a number. */
const DIGITS_MAX = 15;
/** A long number as a spreadsheet writes it into a CSV file, such as `1.23457E+17`. */
const SCIENTIFIC_NOTATION = /^[0-9](\.[0-9]+)?E\+[0-9]+$/i;
const SHANGHAI_ZONE = '+08:00';
const FORMULA_ERROR = /^#(N\/A|REF!|VALUE!|DIV\/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!|GETTING_DATA)$/;

export function valueOfCell(cell: NonNullable<FileCell>, kind: ColumnKind): CellValue {
  if (typeof cell === 'string' && FORMULA_ERROR.test(cell))
    return {
      fault: {
        en: `contains the formula error ${cell}. Write the value itself`,
        zh: `包含公式错误 ${cell}，请直接填写数值`,
      },
    };
  return READERS[kind](cell);
}

const READERS: Readonly<Record<ColumnKind, (cell: NonNullable<FileCell>) => CellValue>> = {
  text: readText,
  amount: readAmount,
  month: readMonth,
  time: readTime,
};

const DIGITS_LOST: CellValue = {
  fault: {
    en: 'is a number that lost its last digits. Format the column as text and enter the number again',
    zh: '是数字，末尾几位已丢失。请将该列设为文本格式后重新填写',
  },
};

function readText(cell: NonNullable<FileCell>): CellValue {
  if (typeof cell === 'string') return SCIENTIFIC_NOTATION.test(cell) ? DIGITS_LOST : { value: cell };
  if ('date' in cell) return { value: cell.date.replace('T00:00:00', '') };
  const number = new Decimal(cell.number);
  return number.abs().gte(`1e${DIGITS_MAX}`) ? DIGITS_LOST : { value: asShown(number).toFixed() };
}

/** Rounds a number as spreadsheets show it: they store 0.1 + 0.2 as 0.30000000000000004 and show 0.3. */
function asShown(number: Decimal): Decimal {
  return number.toSignificantDigits(DIGITS_MAX);
}

function readAmount(cell: NonNullable<FileCell>): CellValue {
  const text = decimalTextOf(cell);
  if (text !== null && AMOUNT_PATTERN.test(text)) return { value: toDecimals(text, 2) };
  return {
    fault: {
      en: 'must be an amount with at most two decimals, such as 1234.50',
      zh: '必须是最多两位小数的金额，例如 1234.50',
    },
  };
}

/** @returns null for a date */
function decimalTextOf(cell: NonNullable<FileCell>): string | null {
  if (typeof cell === 'string') return withoutSeparators(cell);
  return 'number' in cell ? asShown(new Decimal(cell.number)).toFixed() : null;
}

/** `1,234.50` becomes `1234.50`. Other commas stay, so that `12,50` is refused and not read as 1250. */
function withoutSeparators(text: string): string {
  return /^[0-9]{1,3}(,[0-9]{3})+(\.[0-9]+)?$/.test(text) ? text.replaceAll(',', '') : text;
}

/** Reads `2026-10`, `2026/3`, `202603`, `2026年10月`, and dates: spreadsheets turn `2026-10` into 1 October. */
function readMonth(cell: NonNullable<FileCell>): CellValue {
  const text = typeof cell === 'string' ? cell : 'date' in cell ? cell.date.slice(0, 7) : cell.number;
  const [, year, month] = /^([0-9]{4})[-/.年]?([0-9]{1,2})月?$/.exec(text) ?? [];
  const value = `${year}-${month?.padStart(2, '0')}`;
  // A spreadsheet reads `2026.10` as the number 2026.1, so this form may mean January or October.
  if (isMonth(value) && !text.endsWith('.1')) return { value };
  return { fault: { en: 'must be a month such as 2026-10', zh: '必须是月份，例如 2026-10' } };
}

function readTime(cell: NonNullable<FileCell>): CellValue {
  const text = typeof cell === 'string' ? cell : 'date' in cell ? cell.date : null;
  const instant = text === null ? null : instantOf(text);
  if (instant !== null) return { value: instant };
  return {
    fault: {
      en: 'must be a date such as 2026-10-31 or 2026-10-31 14:30',
      zh: '必须是日期，例如 2026-10-31 或 2026-10-31 14:30',
    },
  };
}

/** A day (`2026-10-31`, `2026/3/4`, `2026年3月4日`), then optionally a time (`9:05`, `09:05:06.000`) and its zone. */
const TIME =
  /^([0-9]{4})[-/.年]([0-9]{1,2})[-/.月]([0-9]{1,2})日?(?:[T ]+([0-9]{1,2}:[0-9]{2})(:[0-9]{2})?(?:\.[0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})?)?$/;

/** @returns null unless the text is a real time in the years 2000 to 2099 */
function instantOf(text: string): string | null {
  const [, year, month, day, hourAndMinute = '00:00', second = ':00', zone = SHANGHAI_ZONE] =
    TIME.exec(text) ?? [];
  if (year === undefined) return null;
  const date = `${year}-${month!.padStart(2, '0')}-${day!.padStart(2, '0')}`;
  const instant = new Date(`${date}T${hourAndMinute.padStart(5, '0')}${second}${zone}`);
  // JavaScript turns 30 February into a day in March instead of refusing it.
  const isRealDay = new Date(`${date}T00:00:00Z`).toJSON()?.startsWith(date) === true;
  if (!isRealDay || Number.isNaN(instant.getTime())) return null;
  const time = instant.toISOString();
  return time >= '2000' && time < '2100' ? time : null;
}
