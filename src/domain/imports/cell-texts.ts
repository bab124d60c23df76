/** Finds the texts in a row of a ledger that are not known to be harmless (IMP-37). */

import { maskPersonalNumbers } from '../masked.ts';
import { isRegisterField, maskDetail, type RegisterField } from '../register/fields.ts';
import { isFormula } from '../register/read-detail.ts';
import { readPaidDay } from '../rent-plans/lease.ts';
import { type CellForm, hasForm, hasKnownForm, isNameOfBank } from './cell-forms.ts';
import { type ColumnClass, formOfColumn, isHarmlessRemark } from './harmless-words.ts';
import {
  findEnd,
  hasRemarkBesideName,
  hasStopBesideValue,
  isGrave,
  isGraveHeading,
  speaksOfNewOwner,
} from './remarks.ts';
import { SHOWN_IN } from './text-marks.ts';

export interface FoundText {
  readonly heading: string;
  /** Null for a figure. */
  readonly value: string | null;
  /**
   * `figure` and `word`: a cell of an unknown column. `grave`: a text in any place that speaks of a sale, a death, an
   * end, a stop or a dispute.
   */
  readonly is: 'title' | 'figure' | 'word' | 'remark' | 'grave';
  /** It needs no answer, but an earlier one may still leave out its row or its card. */
  readonly isStoredNote?: boolean;
  /** It may be what its heading names, such as a village or a brand. It needs no answer if several roofs share it. */
  readonly mayBeName?: true;
  /** The value under which it was answered while its row brought the new owner. */
  readonly formerValue?: string;
}

export interface TextColumn {
  readonly heading: string;
  readonly name: string | null;
}

export interface UnreadColumn extends TextColumn {
  readonly is: ColumnClass;
  /** It may be a column of the leases, which a person has chosen not to read. */
  readonly mayBeOfLease: boolean;
}

/** The row and its stored roof, which decide whether a cell is harmless. */
export interface RowFacts {
  readonly cells: Readonly<Record<string, string | null | undefined>>;
  /** Null for a new roof. */
  readonly stored: {
    readonly stationName: string | null;
    readonly details: Readonly<Partial<Record<RegisterField, string | null>>>;
    /** The stored note, if a clerk has seen it. */
    readonly seenNote: string | null;
    /** `in row`: the row names a new owner. `in books`: its owner has followed another one. */
    readonly newOwner: 'in row' | 'in books' | null;
  } | null;
  readonly ownerHeading: string | undefined;
  readonly endHeading: string | undefined;
}

const NOT_ENDED = /^(否|未(解约|终止|退租|拆除))$/;
const SAYS_NO = /^([否无不未×]|no?$|0+(\.0+)?$)/i;
const FIGURE = /^[-+¥￥0-9.,/:%元年月日 ]{2,}$/;
const LEASE_VALUE = /^([^\p{L}]|[元块片户瓦年月日季半度每按个至到第前后付期长])+$/u;

export const endWordOf = (heading: string, cell: string): string | undefined =>
  (findEnd('lease', heading, cell) ?? findEnd('account', heading, cell))?.word;

export const remarkOf = (heading: string, value: string): FoundText => ({
  heading,
  value,
  is: isGrave(value) ? 'grave' : 'remark',
});

export function findInUnreadCell(column: UnreadColumn, cell: string, row: RowFacts): FoundText | null {
  const { heading, name, is } = column;
  const { cells, stored } = row;
  if (name === 'note' && cell === maskDetail('note', cell)) return null;
  const hasLastDay = /[0-9]/.test(cells.endedOn ?? '');
  // Under "Ended on", a word such as 是 ends nothing.
  if (name === 'endedOn')
    return hasLastDay || cells.endedOn == null || NOT_ENDED.test(cell) || isHarmlessRemark('', cell)
      ? null
      : { heading, value: cell, is: 'grave' };
  if (column.mayBeOfLease && (stored === null || LEASE_VALUE.test(cell))) return null;
  const hasEnd = endWordOf('', cell) !== undefined;
  const form = is === 'harmless' && !hasEnd ? formOfColumn(heading) : undefined;
  const mayBeName = form !== undefined && hasForm(form, cell);
  if (mayBeName && (stored === null || hasKnownForm(form, cell))) return null;
  const namesOtherHolder = cells.holder != null && cells.holder !== cells.householdName;
  if (isHarmlessRemark(heading, cell, namesOtherHolder)) return null;
  if (hasLastDay && findEnd('lease', heading, cell)?.isCertain) return null;
  if (mayBeName) return { heading, value: cell, is: 'word', mayBeName };
  // The heading may be the grave part, as with 是 under 是否过户.
  const isSerious = hasEnd || isGrave(cell) || (isGraveHeading(heading) && !SAYS_NO.test(cell));
  if (is === 'unknown' && !isSerious)
    return FIGURE.test(cell) ? { heading, value: null, is: 'figure' } : { heading, value: cell, is: 'word' };
  // 已回购 beside a last day, or 已过户 beside a new name, has another answer than the remark alone.
  const newOwner = row.ownerHeading !== undefined && speaksOfNewOwner(cell) ? stored?.newOwner : null;
  const beside = (other: string | undefined) => `${cell}${SHOWN_IN}${other})`;
  return {
    heading,
    value: newOwner === 'in row' ? beside(row.ownerHeading) : hasLastDay ? beside(row.endHeading) : cell,
    is: isSerious ? 'grave' : 'remark',
    isStoredNote: name === 'note' && cell === stored?.seenNote,
    ...(newOwner === 'in books' && { formerValue: beside(row.ownerHeading) }),
  };
}

const PERSON_COLUMNS: readonly string[] = ['householdName', 'holder'];
/** These columns take any text, or leave a wrong one out without refusing its row (REG-3). */
const FREE_COLUMNS: Readonly<Record<string, CellForm>> = {
  county: 'place',
  township: 'place',
  village: 'place',
  address: 'place',
  contractNo: 'code',
  partnerStationId: 'code',
  phone: 'number',
  idNumber: 'code',
  platformStationName: 'label',
};
const CARD_COLUMNS: Readonly<Record<string, CellForm>> = { accountNo: 'code', holder: 'person' };

/** @param readsCards otherwise, a wrong cell of a card refuses nothing */
export function findInReadCell(
  { heading, name }: TextColumn,
  cell: string,
  row: RowFacts,
  readsCards: boolean,
): FoundText | null {
  const { cells, stored } = row;
  const form = FREE_COLUMNS[name!] ?? (readsCards ? undefined : CARD_COLUMNS[name!]);
  const hasRemark =
    (name !== 'accountNo' && hasStopBesideValue(cell)) ||
    (PERSON_COLUMNS.includes(name!) && hasRemarkBesideName(cell)) ||
    (form === 'place' && /\p{sc=Han}/u.test(cell) && !hasForm('place', cell)) ||
    (isRegisterField(name!) && form !== 'place' && isGrave(cell)) ||
    (name !== 'accountNo' && isGrave(/[(（].*/.exec(cell)?.[0] ?? ''));
  if (hasRemark) return remarkOf(heading, maskPersonalNumbers(cell));
  if (stored === null || !/\p{L}/u.test(cell) || isHarmlessRemark('', cell)) return null;

  const value = maskPersonalNumbers(cell);
  if (name === 'paidUntil')
    return cells.paidUntil != null && readPaidDay(cells.paidUntil) === null
      ? { heading, value, is: 'grave' }
      : null;
  if (name === 'bankName' ? isNameOfBank(cell) : form === undefined) return null;
  if (form !== undefined && isUnderstood(name!, form, cell, row)) return null;
  return isGrave(cell) ? { heading, value, is: 'grave' } : { heading, value, is: 'word', mayBeName: true };
}

function isUnderstood(name: string, form: CellForm, cell: string, { cells, stored }: RowFacts): boolean {
  const { details, stationName } = stored!;
  const before =
    (isRegisterField(name) ? details[name] : name === 'platformStationName' && stationName) || null;
  // A formula is left out with its cause, and an export has masks (REG-3).
  if (isRegisterField(name) && (isFormula(cell) || cell === maskDetail(name, before))) return true;
  // Words that were added to the stored value must be understood by themselves.
  const added = before === null || form === 'number' ? cell : cell.replace(before, ' ');
  return hasKnownForm(form, added.replace(cells.householdName ?? '', ''));
}
