/** The household register (REG-1). Its rows are written under the guard of their platform station. */
import type { PrivateField } from '../../domain/register/fields.ts';
import type { DetailSource } from '../../domain/register/versions.ts';
import { createdAt, digest, flag, id, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** The details that every role may read. A station that never had any has no row. */
export const StationDetail = defineTable({
  name: 'StationDetail',
  tableName: 'station_detail',
  indexes: [
    { name: 'idx_station_detail_township', properties: ['township'] },
    { name: 'idx_station_detail_village', properties: ['village'] },
  ],
  properties: {
    platformStationId: id().primary().autoincrement(false),
    county: text(64).nullable(),
    township: text(64).nullable(),
    village: text(64).nullable(),
    contractNo: text(64).nullable(),
    /** The fields that a clerk has ever edited, with commas between them. Null in a row of release 0.6.0. */
    editedFields: text(64).nullable(),
  },
});

/** A version of a phone number, ID number, address or note. Each change adds a row; see `DetailVersion`. */
export const PrivateDetail = defineTable({
  name: 'PrivateDetail',
  tableName: 'private_detail',
  indexes: [
    { name: 'idx_private_detail_station', properties: ['platformStationId'] },
    { name: 'idx_private_detail_fingerprint', properties: ['fingerprint'] },
  ],
  properties: {
    id: id().primary(),
    platformStationId: id(),
    field: text(12).$type<PrivateField>(),
    ownerId: id(),
    ownerName: text(64),
    sealedValue: text(2400).nullable(),
    fingerprint: digest().nullable(),
    lastFour: text(4),
    source: text(12).$type<DetailSource>(),
    eventId: id().nullable(),
    importId: id().nullable(),
    enteredBy: text(80),
    isErased: flag(),
    createTime: createdAt(),
  },
});
