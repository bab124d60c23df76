/** Reads the values of a row under given headings, and names all its faults (FIL-5, FIL-6). */

import { readPeriod } from '../domain/bill-period.ts';
import { daysOf } from '../domain/month.ts';
import {
  findOtherUnit,
  notInYuan,
  plainText,
  type Reading,
  readDecimal,
  readMonth,
  readTime,
} from '../domain/spellings.ts';
import type { Text } from '../domain/text.ts';
import { readCell } from './cell-values.ts';
import { saysDitto, saysNoEnd, saysNotKnown, saysNoValue } from './filler-words.ts';
import { findGarbling } from './garbled-cells.ts';
import type { Headings } from './heading-rows.ts';
import { normaliseHeading } from './headings.ts';
import { type RichCell, type SheetCell, type SheetRow, shownText } from './sheet.ts';
import type { ShiftFinder } from './shifted-cells.ts';
import type { ColumnKind, RowFault, TableColumns } from './table.ts';

/** A wanted column, and where the table has it. */
export interface PlacedColumn {
  readonly name: string;
  readonly kind: ColumnKind;
  readonly isRequired: boolean;
  /** -1 if the table lacks the column. */
  readonly position: number;
  /** As written in the file, if it has the column. */
  readonly heading: Text;
  /** The unit of an amount, if it is not the yuan. */
  readonly otherUnit: string | null;
  readonly isPercent: boolean;
  readonly keepsFillers: boolean;
  readonly isEnd: boolean;
  readonly takesMonth: boolean;
  readonly takesPeriod: boolean;
  readonly unitInCell: RegExp | null;
  readonly isRate: boolean;
}

export interface RowValues {
  /** In the order of the wanted columns. */
  readonly values: (string | null)[];
  readonly faults: RowFault[];
}

/** A row of data, before it is stored. */
export interface ReadRow extends RowValues {
  /** By position. */
  readonly written: (string | null)[];
  /** The positions of the values that are read and struck through. */
  readonly struck: readonly number[];
  /** How many of its amounts were rounded to cents. */
  readonly roundedCount?: number;
}

/** @param declaredUnit what a line above the table says */
export function placeColumns(
  columns: TableColumns,
  headings: Headings,
  declaredUnit: string | null,
): PlacedColumn[] {
  return Object.entries(columns).map(
    ([name, { kind, required, heading, keepsFillers, quotesAccounts, isEnd, ...ofLease }]) => {
      const position = headings.columns.findIndex((column) => column.name === name);
      const written = headings.columns[position]?.text;
      const unitText = (written ?? '').normalize('NFKC');
      const saysYuan = /[(/ :]元|人民币\)|CNY|RMB/i.test(unitText);
      return {
        name,
        kind,
        isRequired: required === true,
        position,
        heading: written === undefined ? heading : { en: written, zh: written },
        otherUnit: kind === 'amount' ? (findOtherUnit(unitText) ?? (saysYuan ? null : declaredUnit)) : null,
        isPercent: kind === 'decimal' && unitText.includes('%'),
        keepsFillers: keepsFillers === true || quotesAccounts === true,
        isEnd: isEnd === true,
        takesMonth: ofLease.takesMonth === true,
        takesPeriod: ofLease.takesPeriod === true,
        unitInCell: ofLease.unitInCell === undefined ? null : new RegExp(ofLease.unitInCell, 'g'),
        isRate: ofLease.isRate === true,
      };
    },
  );
}

const EMPTY = { value: '' };
const REQUIRED = { en: 'must not be empty', zh: '不能为空' };
const NOTHING_ABOVE = {
  fault: {
    en: 'says “same as above”, but the row above has no value. Write the value itself',
    zh: '写的是“同上”，但上一行没有内容。请直接填写',
  },
};
const CURRENCY_HEADING = /^(交易|付款|结算)?(币种|币别|货币|currency)$|^金额单位$/;
/** Such a column may also name a company, so only a cell that is nothing but a unit counts. */
const UNIT_HEADING = /^(计量)?单位$|^unit$/;

export class RowReader {
  readonly #columns: readonly PlacedColumn[];
  readonly #shifts: ShiftFinder | null;
  readonly #encoding: string | null;
  readonly #currencyPosition: number;
  readonly #unitPosition: number;

  /**
   * @param shifts only a CSV file has cells that can shift
   * @param encoding null for a workbook
   */
  constructor(
    columns: readonly PlacedColumn[],
    headings: Headings,
    shifts: ShiftFinder | null,
    encoding: string | null,
  ) {
    this.#columns = columns;
    this.#shifts = shifts;
    this.#encoding = encoding;
    this.#unitPosition = headings.columns.findIndex(({ text }) => UNIT_HEADING.test(normaliseHeading(text)));
    this.#currencyPosition = headings.columns.findIndex(({ text }) =>
      CURRENCY_HEADING.test(normaliseHeading(text)),
    );
  }

  read(row: SheetRow): RowValues {
    const shift = this.#shifts?.find(row) ?? null;
    const faults: RowFault[] = shift === null ? [] : [{ column: null, message: shift }];
    const currency = this.#currencyPosition === -1 ? null : shownText(row.cells[this.#currencyPosition]);
    const unit = this.#unitPosition === -1 ? null : shownText(row.cells[this.#unitPosition]);
    const rowUnit = findOtherUnit(currency ?? '') ?? (findOtherUnit(unit ?? '') === unit ? unit : null);
    const values = this.#columns.map((column) => {
      // No number of a shifted row can be trusted. Its other values only help to find it.
      if (shift !== null && (column.kind === 'amount' || column.kind === 'decimal')) return null;
      const reading = readIn(
        column,
        column.position === -1 ? null : (row.cells[column.position] ?? null),
        rowUnit,
        this.#encoding,
      );
      if ('value' in reading && reading.value !== '') return reading.value;
      const fault = 'fault' in reading ? reading.fault : column.isRequired ? REQUIRED : null;
      if (fault !== null && shift === null) {
        const { en, zh } = column.heading;
        faults.push({
          column: column.name,
          message: { en: `“${en}” ${fault.en}.`, zh: `“${zh}”${fault.zh}。` },
        });
      }
      return null;
    });
    return { values, faults };
  }
}

function readIn(
  column: PlacedColumn,
  cell: SheetCell,
  rowUnit: string | null,
  encoding: string | null,
): Reading {
  if (cell === null) return EMPTY;
  if (column.kind === 'text' || column.kind === 'code') {
    const garbling = findGarbling(shownText(cell) ?? '', column.kind, encoding);
    if (garbling !== null) return garbling;
  }
  if (!column.keepsFillers) {
    const text = shownText(cell);
    if (saysDitto(text)) return NOTHING_ABOVE;
    if (column.kind === 'text' && saysNotKnown(text)) return EMPTY;
    const isWord = column.kind === 'text' || column.kind === 'code';
    if (isWord || column.unitInCell ? saysNoValue(text) : column.isEnd && saysNoEnd(text)) return EMPTY;
  }
  const unit = column.kind === 'amount' ? (column.otherUnit ?? rowUnit) : null;
  if (unit !== null) return notInYuan(unit);
  const reading = readCell(asMeant(column, cell), column.kind);
  const period = column.takesPeriod && 'fault' in reading ? readPeriod(shownText(cell) ?? '') : null;
  if (period !== null) return { value: period };
  const needsPercent =
    column.isPercent && 'value' in reading && reading.value !== '' && !/[%％]$/.test(shownText(cell)!);
  return needsPercent ? readDecimal(`${reading.value}%`) : reading;
}

function asMeant(
  { takesMonth, isEnd, unitInCell, isRate }: PlacedColumn,
  cell: string | RichCell,
): string | RichCell {
  if (!takesMonth && unitInCell === null) return cell;
  const { shown, date, number, merged } = typeof cell === 'string' ? ({ shown: cell } as RichCell) : cell;
  if (merged === 'beside') return cell;
  if (takesMonth) {
    // A spreadsheet keeps 2026年6月 as 1 June.
    const month = 'value' in readTime(shown) ? null : readMonth(shown);
    if (month === null || !('value' in month) || date?.startsWith(`${month.value}-01`) === false) return cell;
    return daysOf(month.value)[isEnd ? 'lastDay' : 'firstDay'];
  }
  const bare = number === undefined ? plainText(shown).replaceAll(' ', '').replace(unitInCell!, '') : shown;
  if (typeof cell === 'string') return bare;
  const { merged: _, ...unmerged } = cell;
  return { ...(isRate ? unmerged : cell), shown: bare };
}
