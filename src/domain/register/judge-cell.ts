/** Decides whether a file's cell may replace a stored detail (REG-2 to REG-4). */
import { lastFourOf } from '../masked.ts';
import type { Reading } from '../spellings.ts';
import { isOwnerField, maskDetail, type RegisterField } from './fields.ts';
import { FORMULA, isFormula, mayBeRounded, ROUNDED, readDetail, storedFormsOf } from './read-detail.ts';
import {
  type DetailVersion,
  detailsOf,
  hasName,
  isSameOwner,
  type Person,
  type Register,
} from './versions.ts';

/** Like `readDetail`, but without formulas. A number that Excel may have rounded needs the apostrophe that marks a text. */
export function readCell(field: RegisterField, cell: string): Reading {
  if (isFormula(cell)) return FORMULA;
  const read = readDetail(field, cell);
  // A 15-digit ID number has lost nothing, whatever its long form ends in.
  const isSuspect =
    (field === 'idNumber' || field === 'contractNo') &&
    'value' in read &&
    mayBeRounded(read.value) &&
    !/^'|^\d{15}$/.test(cell);
  return isSuspect ? ROUNDED : read;
}

/** Null if the cell is empty or cannot be read. */
export function valueOfCell(field: RegisterField, cell: string | null | undefined): string | null {
  const read = readCell(field, cell ?? '');
  return 'value' in read && read.value !== '' ? read.value : null;
}

/** A masked export has the mask of the stored value. */
export function isStoredValue(field: RegisterField, cell: string, stored: string | null): boolean {
  if (stored === null) return false;
  if (cell === stored || cell === maskDetail(field, stored)) return true;
  if (isOwnerField(field)) return storedFormsOf(field, cell).includes(stored);
  const read = readDetail(field, cell);
  return 'value' in read && read.value === stored;
}

/** An unreadable number may be anybody's, so it counts as another one (CHG-3). */
export function mayHaveOtherIdNumber(register: Register, cell: string | null): boolean {
  const stored = detailsOf(register).idNumber;
  return stored !== null && cell !== null && !isStoredValue('idNumber', cell, stored);
}

const kept = (en: string, zh: string) => ({
  fault: {
    en: `${en}. If the file is right, enter the value on the household’s page`,
    zh: `${zh}。如果文件无误，请在农户页面录入`,
  },
});
const ERASED = kept('was erased in Rooftally', '已在系统中清除');
const REPLACED = kept('has a value that a clerk has replaced in Rooftally', '是已由财务在系统中更换的旧值');
const OTHER_OWNERS = kept('is stored for another owner of this roof', '已登记在该电站另一位户主名下');

/** @returns the value to store, or why the cell is left out; null if it changes nothing */
export function judgeCell(
  register: Register,
  owner: Person,
  field: RegisterField,
  cell: string,
): Reading | null {
  if (isStoredValue(field, cell, detailsOf(register, owner)[field])) return null;
  const read = readCell(field, cell);
  if ('fault' in read) return read;
  const { value } = read;
  if (value === '') return null;

  const versions = register.versions.filter((one) => one.field === field);
  const isErased = (one: DetailVersion) =>
    one.isErased && (!isOwnerField(field) || one.lastFour === lastFourOf(value));
  if ([...versions, ...register.waiting].some((one) => one.field === field && isErased(one))) return ERASED;
  const at = versions.findLastIndex((one) => one.value === value);
  if (at === -1) return read;
  const earlier = versions[at]!;
  const later = versions.slice(at + 1).filter((one) => one.ownerId === earlier.ownerId);
  const wasUndone = later.find((one) => isSameOwner(one, earlier))?.source === 'UNDO';
  if (isOwnerField(field) && !hasName(earlier, owner.ownerName) && !wasUndone) return OTHER_OWNERS;
  return later.some(({ source }) => source === 'EDIT') ? REPLACED : read;
}
