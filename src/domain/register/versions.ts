/**
 * Decides whose a private detail is, and whether a file may replace it (REG-2, REG-4).
 *
 * A number belongs to an ownership period and a name together. An heir continues the period of the owner who has died,
 * and a buyer's name may be typed over the seller's, so the period alone does not identify a person.
 */
import { lastFourOf } from '../masked.ts';
import type { Reading } from '../spellings.ts';
import type { Period } from '../stations/edit-periods.ts';
import {
  byField,
  type Details,
  isOwnerField,
  maskDetail,
  mayBeRounded,
  PRIVATE_FIELDS,
  type PrivateField,
  PUBLIC_FIELDS,
  type PublicField,
  type RegisterField,
  ROUNDED,
  readDetail,
} from './fields.ts';

/** `RENAME`: copied to the corrected spelling of the owner's name. */
export const DETAIL_SOURCES = ['EDIT', 'IMPORT', 'UNDO', 'RENAME', 'ERASURE'] as const;
export type DetailSource = (typeof DETAIL_SOURCES)[number];

export interface Person {
  readonly ownerId: string;
  /** Empty if the owner has no name. */
  readonly ownerName: string;
}

export interface DetailVersion extends Person {
  readonly id: string;
  readonly field: PrivateField;
  /** Null if it was emptied or erased, or if its key was given up. */
  readonly value: string | null;
  /** Of a number. It stays after an erasure, so that the next upload cannot bring the number back. */
  readonly lastFour: string;
  readonly isErased: boolean;
  readonly source: DetailSource;
  /** The household event for whose approval it waits. */
  readonly eventId: string | null;
  readonly importId: string | null;
  readonly enteredBy: string;
  readonly createTime: string;
}

export interface Register {
  readonly platformStationId: string;
  /** Oldest first, and never empty. */
  readonly owners: readonly Person[];
  readonly place: Details<PublicField>;
  /** Oldest first. */
  readonly versions: readonly DetailVersion[];
  readonly waiting: readonly DetailVersion[];
}

/** Of a station that is not stored yet. */
export const EMPTY_REGISTER: Register = {
  platformStationId: '0',
  owners: [{ ownerId: '0', ownerName: '' }],
  place: byField(PUBLIC_FIELDS, () => null),
  versions: [],
  waiting: [],
};

export const personOf = ({ id, value }: Period): Person => ({ ownerId: id!, ownerName: value ?? '' });
export const presentOwnerOf = ({ owners }: Register): Person => owners.at(-1)!;

const lettersOf = (name: string): string =>
  name
    .normalize('NFKC')
    .replace(/[^\p{L}\p{N}\p{Co}]/gu, '')
    .toLowerCase();

export const hasName = ({ ownerName }: Person, name: string): boolean =>
  ownerName === name || lettersOf(ownerName) === lettersOf(name);
export const isSameOwner = (one: Person, other: Person): boolean =>
  one.ownerId === other.ownerId && hasName(one, other.ownerName);

export function findOwnerNamed({ owners }: Register, name: string | null): Person | undefined {
  return name === null ? undefined : owners.findLast((one) => hasName(one, name));
}

/** Whether the name was missing, or one character is replaced, added or left out. */
export function isRespelling(former: string, corrected: string): boolean {
  const [one, other] = [[...lettersOf(former)], [...lettersOf(corrected)]];
  while (one.length > 0 && one[0] === other[0]) for (const letters of [one, other]) letters.shift();
  while (one.length > 0 && one.at(-1) === other.at(-1)) for (const letters of [one, other]) letters.pop();
  return former === '' || Math.max(one.length, other.length) <= 1;
}

export function findVersion(
  { versions }: Register,
  field: PrivateField,
  owner: Person,
): DetailVersion | undefined {
  return versions.findLast((one) => one.field === field && (!isOwnerField(field) || isSameOwner(one, owner)));
}

/** All values, unmasked. */
export function detailsOf(register: Register, owner: Person = presentOwnerOf(register)): Details {
  return {
    ...register.place,
    ...byField(PRIVATE_FIELDS, (field) => findVersion(register, field, owner)?.value ?? null),
  };
}

/** False if the present owner has no ID number, or if the cell has no usable one. */
export function hasOtherIdNumber(register: Register, cell: string | null): boolean {
  const [stored, read] = [detailsOf(register).idNumber, readDetail('idNumber', cell ?? '')];
  if (stored === null || !('value' in read) || read.value === '') return false;
  return mayBeRounded(read.value) ? !stored.startsWith(read.value.slice(0, 14)) : read.value !== stored;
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
  const read = readDetail(field, cell);
  const stored = detailsOf(register, owner)[field];
  // A masked export has the mask of the stored value.
  if ('fault' in read) return cell === maskDetail(field, stored) ? null : read;
  const { value } = read;
  if (value === '' || value === stored) return null;
  if (field === 'idNumber' && mayBeRounded(value) && !cell.startsWith("'")) return ROUNDED;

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

/** The owners, newest first, and then everybody else for whom a number was stored. A former spelling is left out. */
export function listPeople(register: Register): Person[] {
  const people = register.owners.toReversed();
  for (const version of [...register.versions, ...register.waiting].toReversed()) {
    const isListed = people.some((one) =>
      spellingsOf(register, one).some((name) => isSameOwner(name, version)),
    );
    if (isOwnerField(version.field) && !isListed)
      people.push({ ownerId: version.ownerId, ownerName: version.ownerName });
  }
  return people;
}

/** The person, and all names to or from which corrections have copied the person's numbers. */
function spellingsOf({ versions }: Register, person: Person): Person[] {
  const pairs = versions.flatMap((copy, at) => {
    const isOriginal = ({ field, ownerId, lastFour }: DetailVersion) =>
      field === copy.field && ownerId === copy.ownerId && lastFour === copy.lastFour;
    return copy.source === 'RENAME' ? [[copy, versions.slice(0, at).findLast(isOriginal) ?? copy]] : [];
  });
  // The loop also visits the names that it adds.
  const names = new Set([person]);
  for (const name of names)
    for (const one of pairs.filter((pair) => pair.some((side) => isSameOwner(side, name))).flat())
      names.add(one);
  return [...names];
}

/** Includes former values, former spellings, other periods of the same name, and numbers that wait with an event. */
export function listVersionsToErase(
  register: Register,
  person: Person,
  fields: readonly PrivateField[],
): DetailVersion[] {
  const names = spellingsOf(register, person);
  const isOwn = (one: DetailVersion) =>
    one.lastFour !== '' && names.some(({ ownerName }) => hasName(one, ownerName));
  return [...register.versions, ...register.waiting].filter(
    (one) =>
      fields.includes(one.field) &&
      !one.isErased &&
      one.source !== 'ERASURE' &&
      (!isOwnerField(one.field) || isOwn(one)),
  );
}
