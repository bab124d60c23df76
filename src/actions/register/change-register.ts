/**
 * A clerk edits, reveals and erases the details of one household (REG-1, REG-5, REG-7).
 *
 * Protected by: the guard of the platform station.
 */

import {
  type DetailChanges,
  isOwnerField,
  PRIVATE_FIELDS,
  type PrivateField,
  REGISTER_FIELDS,
  type RegisterField,
  sentenceOf,
} from '../../domain/register/fields.ts';
import { withFurtherPhones } from '../../domain/register/phone-numbers.ts';
import { readDetail } from '../../domain/register/read-detail.ts';
import {
  detailsOf,
  findVersion,
  isSameOwner,
  listPeople,
  listVersionsToErase,
  type Person,
  presentOwnerOf,
  type Register,
} from '../../domain/register/versions.ts';
import { noSuchStation } from '../../domain/stations/station.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import {
  type DbWithKeys,
  insertDetails,
  listRegisters,
  lockRegisters,
  markDetailsErased,
} from '../../store/register/registers.ts';
import type { Store } from '../../store/store.ts';
import { type DetailAuthor, writeDetails } from './write-details.ts';

/** @throws RefusedError */
export async function getRegister(
  db: DbWithKeys,
  stationId: string,
  read = listRegisters,
): Promise<Register> {
  const [register] = (await read(db, [stationId])).values();
  if (register !== undefined) return register;
  const { kind, code, message } = noSuchStation(stationId);
  throw new RefusedError(kind, code, message);
}

function getPerson(among: readonly Person[], wanted: Person): Person {
  const found = among.find((one) => isSameOwner(one, wanted));
  if (found !== undefined) return found;
  throw new RefusedError('conflict', 'OWNER_CHANGED', {
    en: 'The station has no such owner. Somebody may have changed its owners. Load the page again.',
    zh: '该电站没有这位户主，户主可能已被更改。请刷新页面。',
  });
}

/** @param wanted default: the present owner @throws RefusedError; then nothing was changed */
export function editDetails(
  store: Store,
  stationId: string,
  wanted: Person | undefined,
  written: DetailChanges,
  author: DetailAuthor,
): Promise<Register> {
  const values: DetailChanges = {};
  for (const field of REGISTER_FIELDS.filter((one) => written[one] !== undefined))
    values[field] = requireDetail(field, written[field] ?? '');
  return store.transaction('edit household details', async (tx) => {
    const register = await getRegister(tx, stationId, lockRegisters);
    const owner = getPerson(register.owners, wanted ?? presentOwnerOf(register));
    const note = withFurtherPhones(
      values.note === undefined ? detailsOf(register).note : values.note,
      written.phone ?? '',
    );
    const all = note === null ? values : { ...values, note: requireDetail('note', note) };
    await writeDetails(tx, [{ register, owner, values: all }], 'EDIT', author);
    return getRegister(tx, stationId);
  });
}

function requireDetail(field: RegisterField, written: string): string | null {
  const read = readDetail(field, written);
  if ('fault' in read) throw new RefusedError('invalid', 'INVALID_FIELD', sentenceOf(field, read.fault));
  return read.value || null;
}

/** The values are returned only after the audit entry is committed. @throws RefusedError */
export async function revealDetails(
  store: Store,
  stationId: string,
  author: DetailAuthor,
): Promise<Register> {
  const register = await getRegister(store, stationId);
  const registerFields = PRIVATE_FIELDS.filter((field) =>
    register.versions.some((one) => one.field === field && one.value !== null),
  );
  const target = register.platformStationId;
  if (registerFields.length > 0)
    await recordOperation(store, {
      ...author,
      action: 'REGISTER_REVEAL',
      target,
      before: null,
      after: { registerFields },
    });
  return register;
}

/** Erases the present and all former values. A repeat changes nothing. @throws RefusedError */
export function eraseDetails(
  store: Store,
  stationId: string,
  wanted: Person | undefined,
  fields: readonly PrivateField[],
  author: DetailAuthor,
): Promise<Register> {
  return store.transaction('erase household details', async (tx) => {
    const register = await getRegister(tx, stationId, lockRegisters);
    const { platformStationId } = register;
    const owner = getPerson(listPeople(register), wanted ?? presentOwnerOf(register));
    const versions = listVersionsToErase(register, owner, fields);
    if (versions.length === 0) return register;
    await markDetailsErased(
      tx,
      versions.map(({ id }) => id),
    );
    // The approver of the next card must see who has removed the phone number.
    const inForce = versions.filter((one) => findVersion(register, one.field, one) === one);
    const erasure = {
      platformStationId,
      value: null,
      source: 'ERASURE',
      importId: null,
      enteredBy: author.actor,
    } as const;
    await insertDetails(
      tx,
      inForce.map((one) => ({ ...one, ...erasure })),
    );
    const registerFields = [...new Set(versions.map(({ field }) => field))];
    const after = {
      registerFields,
      ...(registerFields.some(isOwnerField) && { householdName: owner.ownerName }),
    };
    await recordOperation(tx, {
      ...author,
      action: 'REGISTER_ERASE',
      target: platformStationId,
      before: null,
      after,
    });
    return getRegister(tx, stationId);
  });
}
