/** Reads and writes the registers of some hundred stations at once. A writer holds their guards. */

import { lastFourOf, maskedAccount } from '../../domain/masked.ts';
import {
  byField,
  type Details,
  isOwnerField,
  OWNER_FIELDS,
  type OwnerField,
  PUBLIC_FIELDS,
  type PublicField,
} from '../../domain/register/fields.ts';
import { storedFormsOf } from '../../domain/register/read-detail.ts';
import {
  type DetailVersion,
  listOwnersWith,
  personOf,
  type Register,
} from '../../domain/register/versions.ts';
import type { Db } from '../db.ts';
import { PrivateDetail, StationDetail } from '../entities/register.ts';
import { lockSubjects } from '../payees/versions.ts';
import { isGivenUp, type SecretKey } from '../secret-box.ts';
import { alias, assign, insertInto, joined, pick, sql, valueById } from '../statement.ts';
import { listHistories } from '../stations/history.ts';
import { listStationsNamed } from '../stations/named.ts';
import { fingerprintsOf, openDetail, type SealedDetail, sealDetail } from './sealed-details.ts';

const place = alias(StationDetail);
const detail = alias(PrivateDetail);

/** A store or a transaction. */
export type DbWithKeys = Db & { readonly secretKeys: readonly SecretKey[] };

/** @returns by platform station, decrypted; an unknown id has no entry @throws Failure `SECRET_KEY_MISSING` */
export function listRegisters(db: DbWithKeys, stationIds: readonly string[]): Promise<Map<string, Register>> {
  return readRegisters(db, stationIds, (sealed) => openDetail(db.secretKeys, sealed));
}

/** Decrypts nothing, so it also works while a key is missing (SEC-7). */
export function listMaskedRegisters(db: Db, stationIds: readonly string[]): Promise<Map<string, Register>> {
  return readRegisters(db, stationIds, (_, lastFour) => maskedAccount(lastFour));
}

async function readRegisters(
  db: Db,
  stationIds: readonly string[],
  open: (sealed: string, lastFour: string) => string,
): Promise<Map<string, Register>> {
  if (stationIds.length === 0) return new Map();
  const histories = await listHistories(db, [...new Set(stationIds)]);
  const places = await db.many(
    sql`SELECT ${pick(place, 'platformStationId', 'editedFields', ...PUBLIC_FIELDS)} FROM ${place}
         WHERE ${place.platformStationId} IN (${stationIds})`,
  );
  const rows = await db.many(
    sql`SELECT ${pick(detail, 'id', 'platformStationId', 'field', 'ownerId', 'ownerName', 'sealedValue', 'lastFour')},
               ${pick(detail, 'isErased', 'source', 'eventId', 'importId', 'enteredBy', 'createTime')}
          FROM ${detail.by('idx_private_detail_station')}
         WHERE ${detail.platformStationId} IN (${stationIds}) ORDER BY ${detail.platformStationId}, ${detail.id}`,
  );
  const placeOf = new Map(places.map((one) => [one.platformStationId, one]));
  const rowsOf = Map.groupBy(rows, (one) => one.platformStationId);
  return new Map(
    [...histories].map(([platformStationId, { owners }]) => {
      const all = (rowsOf.get(platformStationId) ?? []).map(({ sealedValue, isErased, ...row }) => ({
        ...row,
        isErased: isErased === 1,
        value: sealedValue === null || isGivenUp(sealedValue) ? null : open(sealedValue, row.lastFour),
      }));
      const stored = placeOf.get(platformStationId);
      const register: Register = {
        platformStationId,
        owners: owners.map(personOf),
        place: byField(PUBLIC_FIELDS, (field) => stored?.[field] ?? null),
        // Release 0.6.0 did not record who entered a value, so each may be a clerk's.
        editedPlace: PUBLIC_FIELDS.filter(
          (field) => stored?.editedFields?.split(',').includes(field) ?? stored?.[field] != null,
        ),
        versions: all.filter(({ eventId }) => eventId === null),
        waiting: all.filter(({ eventId }) => eventId !== null),
      };
      return [platformStationId, register];
    }),
  );
}

/** Locks only stations that exist, because the guard of an unknown station is a finding of the consistency check. */
export async function lockRegisters(
  db: DbWithKeys,
  stationIds: readonly string[],
): Promise<Map<string, Register>> {
  if (stationIds.length === 0) return new Map();
  const ids = (await listStationsNamed(db, [], stationIds)).map(({ id }) => id);
  await lockSubjects(db, 'PAYEE', ids);
  return listRegisters(db, ids);
}

const MATCHES_MAX = 500;

/** The stations of which a present or former owner has this whole phone or ID number, in any spelling. */
export async function listStationsWithNumber(db: DbWithKeys, written: string): Promise<string[]> {
  const wanted = OWNER_FIELDS.flatMap((field) =>
    storedFormsOf(field, written).map((value) => ({ field, value })),
  );
  const registers = await listRegistersWithNumbers(db, wanted, MATCHES_MAX);
  return registers
    .filter((one) => wanted.some(({ field, value }) => listOwnersWith(one, field, value).length > 0))
    .map((one) => one.platformStationId);
}

/** The registers that have one of these numbers, also as a former value. @param limit of the versions that are found */
export async function listRegistersWithNumbers(
  db: DbWithKeys,
  wanted: readonly { readonly field: OwnerField; readonly value: string }[],
  limit: number,
): Promise<Register[]> {
  const fingerprints = wanted.flatMap(({ field, value }) => fingerprintsOf(db.secretKeys, field, value));
  if (fingerprints.length === 0) return [];
  const rows = await db.many(
    sql`SELECT ${pick(detail, 'platformStationId')} FROM ${detail.by('idx_private_detail_fingerprint')}
         WHERE ${detail.fingerprint} IN (${fingerprints}) LIMIT ${limit}`,
  );
  const ids = rows.map((one) => one.platformStationId);
  return [...(await listRegisters(db, ids)).values()];
}

export interface NewPlace extends Details<PublicField> {
  readonly platformStationId: string;
  readonly editedPlace?: Register['editedPlace'];
}

export async function savePlaces(db: Db, places: readonly NewPlace[]): Promise<void> {
  if (places.length === 0) return;
  const rows = places.map(({ editedPlace = [], ...row }) => ({
    ...row,
    editedFields: editedPlace.join(','),
  }));
  const replaced = [...PUBLIC_FIELDS, 'editedFields' as const].map(
    (field) => sql`${place[field]} = VALUES(${place[field]})`,
  );
  // Not counted: the database counts a replaced row twice.
  await db.change(sql`${insertInto(StationDetail, rows)} ON DUPLICATE KEY UPDATE ${joined(replaced, ', ')}`);
}

export interface NewVersion extends Omit<DetailVersion, 'id' | 'lastFour' | 'isErased' | 'createTime'> {
  readonly platformStationId: string;
}

export async function insertDetails(db: DbWithKeys, versions: readonly NewVersion[]): Promise<void> {
  if (versions.length === 0) return;
  const rows = versions.map(
    ({ platformStationId, field, value, ownerId, ownerName, source, eventId, importId, enteredBy }) => ({
      platformStationId,
      field,
      ...(isOwnerField(field)
        ? { ownerId, ownerName, lastFour: lastFourOf(value ?? '') }
        : { ownerId: '0', ownerName: '', lastFour: '' }),
      ...sealDetail(db.secretKeys, field, value),
      source,
      eventId,
      importId,
      enteredBy,
    }),
  );
  await db.changeExactly(rows.length, 'adding private details', insertInto(PrivateDetail, rows));
}

export async function deleteDetails(db: Db, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  await db.changeExactly(
    ids.length,
    'deleting private details',
    sql`DELETE FROM ${detail} WHERE ${detail.id} IN (${ids})`,
  );
}

export async function markDetailsErased(db: Db, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const erased = assign(detail, { sealedValue: null, fingerprint: null, isErased: 1 });
  await db.changeExactly(
    ids.length,
    'erasing private details',
    sql`UPDATE ${detail} SET ${erased} WHERE ${detail.id} IN (${ids})`,
  );
}

/** A version changes only by an erasure, which must not be reversed here. */
export async function resealUnlessErased(
  db: Db,
  rows: readonly (SealedDetail & { readonly id: string })[],
): Promise<void> {
  if (rows.length === 0) return;
  await db.change(
    sql`UPDATE ${detail} SET ${detail.sealedValue} = ${valueById(detail.id, rows, (one) => one.sealedValue)},
               ${detail.fingerprint} = ${valueById(detail.id, rows, (one) => one.fingerprint)}
         WHERE ${detail.id} IN (${rows.map(({ id }) => id)}) AND ${detail.isErased} = 0`,
  );
}
