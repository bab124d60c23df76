/**
 * Decides whose a private detail is (REG-2).
 *
 * A number belongs to an ownership period and a name together. An heir continues the period of the owner who has died,
 * and a buyer's name may be typed over the seller's, so the period alone does not identify a person.
 */
import type { Period } from '../stations/edit-periods.ts';
import {
  byField,
  type Details,
  isOwnerField,
  isPrivateField,
  type OwnerField,
  PRIVATE_FIELDS,
  type PrivateField,
  PUBLIC_FIELDS,
  type PublicField,
  type RegisterField,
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
  /** The public fields that a clerk has ever edited. */
  readonly editedPlace: readonly PublicField[];
  /** Oldest first. */
  readonly versions: readonly DetailVersion[];
  readonly waiting: readonly DetailVersion[];
}

/** Of a station that is not stored yet. */
export const EMPTY_REGISTER: Register = {
  platformStationId: '0',
  owners: [{ ownerId: '0', ownerName: '' }],
  place: byField(PUBLIC_FIELDS, () => null),
  editedPlace: [],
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

/** The present and former owners whose number this is. */
export function listOwnersWith(register: Register, field: OwnerField, value: string): Person[] {
  return register.owners.filter((owner) => findVersion(register, field, owner)?.value === value);
}

/** Whether a clerk has ever entered or emptied this detail. A number counts also under a former spelling of the name. */
export function wasEdited(register: Register, field: RegisterField, owner: Person): boolean {
  if (!isPrivateField(field)) return register.editedPlace.includes(field);
  const names = spellingsOf(register, owner);
  return register.versions.some(
    (one) =>
      one.field === field &&
      one.source === 'EDIT' &&
      (!isOwnerField(field) || names.some((name) => isSameOwner(name, one))),
  );
}

/** All values, unmasked. */
export function detailsOf(register: Register, owner: Person = presentOwnerOf(register)): Details {
  return {
    ...register.place,
    ...byField(PRIVATE_FIELDS, (field) => findVersion(register, field, owner)?.value ?? null),
  };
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
