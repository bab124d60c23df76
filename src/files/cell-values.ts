/** Reads a cell by the kind of its column (FIL-5). A number or date of a workbook counts with its value, not its looks. */
import { Decimal } from 'decimal.js';
import {
  DIGITS_LOST,
  DIGITS_MAX,
  findOtherUnit,
  GARBLED,
  isGarbled,
  NOT_A_MONTH,
  NOT_A_NUMBER,
  NOT_AN_AMOUNT,
  notInYuan,
  type Reading,
  readAmount,
  readCode,
  readDecimal,
  readMonth,
  readText,
  readTime,
} from '../domain/spellings.ts';
import { saysNoValue } from './filler-words.ts';
import type { RichCell, SheetCell } from './sheet.ts';
import type { ColumnKind } from './table.ts';

const READERS: Readonly<Record<ColumnKind, (text: string) => Reading>> = {
  text: readText,
  code: readCode,
  amount: readAmount,
  decimal: readDecimal,
  month: readMonth,
  time: readTime,
};

const FORMULA_ERROR = /^#(N\/A|REF!|VALUE!|DIV\/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!|GETTING_DATA)$/;
const EMPTY = { value: '' };

const UNCALCULATED = {
  fault: {
    en: 'is a formula without a stored result. Open the file in a spreadsheet program and save it again',
    zh: '是没有保存结果的公式。请用表格软件打开文件并重新保存',
  },
};
const MERGED_AMOUNT = {
  fault: {
    en: 'is a merged cell, so the amount of this row is not clear. Unmerge it, and give each row its own amount',
    zh: '是合并单元格，无法确定本行的金额。请取消合并，并为每行填写各自的金额',
  },
};
const CODE_AS_DATE = {
  fault: {
    en: 'was turned into a date. Format the column as text and enter the value again',
    zh: '已被转换为日期。请将该列设为文本格式后重新填写',
  },
};

/** @returns the empty value for a cell that says "no value" */
export function readCell(cell: string | RichCell, kind: ColumnKind): Reading {
  if (typeof cell === 'string') return readWritten(cell, kind);
  if (cell.merged !== undefined && kind === 'amount') return MERGED_AMOUNT;
  if (cell.merged === 'beside') return EMPTY;
  if (cell.isUncalculated) return UNCALCULATED;
  if (cell.date !== undefined) return readDate(cell.date, cell, kind);
  return cell.number === undefined ? readWritten(cell.shown, kind) : readNumber(cell.number, cell, kind);
}

function readWritten(text: string, kind: ColumnKind): Reading {
  if (text[0] === '#' && FORMULA_ERROR.test(text)) {
    const en = `contains the formula error ${text}. Write the value itself`;
    return { fault: { en, zh: `包含公式错误 ${text}，请直接填写数值` } };
  }
  // The accounting format shows zero as a dash.
  if (kind === 'amount' && /^[¥￥]\s*-$/.test(text)) return { value: '0.00' };
  if (kind !== 'text' && kind !== 'code' && saysNoValue(text)) {
    // For money, a dash may mean zero or "not known", and an empty cell may mean "the whole amount".
    return kind === 'amount' ? DASH_AS_AMOUNT : EMPTY;
  }
  const reading = READERS[kind](text);
  // The 元 of an amount in GBK is valid UTF-8 too.
  return 'fault' in reading && isGarbled(text) ? GARBLED : reading;
}

const DASH_AS_AMOUNT = {
  fault: {
    en: 'may mean zero or no amount. Write 0, or leave the cell empty',
    zh: '可能表示零，也可能表示没有金额。请填写 0 或留空',
  },
};

function readDate(date: string, cell: RichCell, kind: ColumnKind): Reading {
  if (kind === 'text') return { value: date.replace('T00:00:00', '') };
  if (kind === 'code') return CODE_AS_DATE;
  if (kind === 'amount') return NOT_AN_AMOUNT;
  if (kind === 'decimal') return NOT_A_NUMBER;
  // A spreadsheet takes `Aug-25` for 25 August of the current year.
  if (kind === 'month' && cell.hidesYear && date.slice(8, 10) !== '01') return NOT_A_MONTH;
  return READERS[kind](date);
}

export function hasLostDigits(cell: SheetCell): boolean {
  return typeof cell !== 'string' && Math.abs(cell?.number ?? 0) >= 10 ** DIGITS_MAX;
}

function readNumber(number: number, cell: RichCell, kind: ColumnKind): Reading {
  const { shown, isPadded } = cell;
  if (hasLostDigits(cell)) return DIGITS_LOST;
  // Spreadsheets store 0.1 + 0.2 as 0.30000000000000004 and show 0.3.
  const rounded = Number.isInteger(number) ? number : Number(number.toPrecision(DIGITS_MAX));
  const digits = Math.abs(rounded) < 1e-6 ? new Decimal(rounded).toFixed() : String(rounded);
  if (kind === 'text' || kind === 'code') return { value: isPadded ? shown : digits };
  if (kind === 'month') return readMonth(shown === `${digits}0` && digits.endsWith('.1') ? shown : digits);
  if (kind !== 'amount') return READERS[kind](digits);
  const unit = shown === digits ? null : findOtherUnit(shown);
  if (unit !== null) return notInYuan(unit);
  if (shown.endsWith('%')) return NOT_AN_AMOUNT;
  const exact = readAmount(digits);
  return 'value' in exact || shown === digits ? exact : readRounded(digits, cell);
}

/** The cents that a formula shows are the amount that its writer has seen. Typed decimals may be a slip. */
function readRounded(digits: string, { shown, isFormula }: RichCell): Reading {
  const cents = new Decimal(digits).toFixed(2, Decimal.ROUND_HALF_UP);
  const seen = readAmount(shown);
  if (!('value' in seen)) return NOT_AN_AMOUNT;
  if (isFormula && seen.value === cents) return seen;
  return {
    fault: {
      en: `shows ${shown}, but holds ${digits}. Round it to two decimals, for example with ROUND`,
      zh: `显示为 ${shown}，实际是 ${digits}。请保留两位小数，例如使用 ROUND 函数`,
    },
  };
}

/** Whether a formula holds more decimals than the amount that was read from it. */
export function isRounded(cell: SheetCell | undefined, amount: string): boolean {
  if (typeof cell === 'string' || !cell?.isFormula || cell.number === undefined) return false;
  return !new Decimal(cell.number).toDecimalPlaces(7).equals(amount);
}
