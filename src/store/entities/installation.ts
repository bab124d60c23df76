/** The installation that the database belongs to, and the state of its id counters (IDS-1, IDS-2). */
import { p } from '@mikro-orm/core';
import type { HoldCause } from '../../domain/payments/hold/payment-hold.ts';
import type { Text } from '../../domain/text.ts';
import { createdAt, digest, flag, id, instant, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** One row, with the id 1. */
export const Installation = defineTable({
  name: 'Installation',
  tableName: 'installation',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    /** Decides the range of the ids that this database assigns. */
    number: p.smallint().unsigned().default(0),
    /**
     * A fingerprint of the server and its tables at the time when the AUTO_INCREMENT counters were last raised. After a
     * restore from a backup it no longer matches, and they are raised again (`unique-ids.ts`). Null: not raised yet.
     */
    incarnation: text(160).nullable(),
    /** All ids that were assigned since the counters were last raised are greater. */
    idsAbove: id().defaultRaw('0'),
    updateTime: createdAt(),
  },
});

/** At most one row: how the last backup has ended, whichever process has made it (BAK-9). */
export const BackupOutcome = defineTable({
  name: 'BackupOutcome',
  tableName: 'backup_outcome',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    successTime: instant().nullable(),
    /** Why the last attempt has failed. */
    failure: json().$type<Text>().nullable(),
    isReported: flag(),
    /** Of the last good backups, newest first. */
    folders: json().$type<string[]>().nullable(),
  },
});

/** Always empty. Only its counter is used, for the ids of stations, project companies and partners (STN-2). */
export const GeneratedId = defineTable({
  name: 'GeneratedId',
  tableName: 'generated_id',
  properties: { id: id().primary() },
});

/**
 * One row, with the id 1: the hold of all payments, and the signs by which a restore is noticed (HLD-2).
 * **No migration may alter this table.** That can renew its creation time, which means "loaded from a dump".
 */
export const PaymentHold = defineTable({
  name: 'PaymentHold',
  tableName: 'payment_hold',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    /** Null: payments are not on hold. The next four columns then describe the last hold. */
    cause: text(16).$type<HoldCause>().nullable(),
    missingSince: instant().nullable(),
    heldTime: instant().nullable(),
    heldBy: text(80).nullable(),
    reason: text(500).nullable(),
    /** When Rooftally last ran on this data, on which server, and when that server had created this table. */
    aliveTime: createdAt(),
    serverId: text(64).nullable(),
    tableTime: instant().nullable(),
    /** Of the data folder of `rooftally start`. */
    folderIdentity: text(160).nullable(),
  },
});

/** At most one row, with the id 1: the last time when data may have been lost without a hold (HLD-9). */
export const DataGap = defineTable({
  name: 'DataGap',
  tableName: 'data_gap',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    /** New with each gap. An answer names it. */
    version: text(32),
    /** The last heartbeat before the oldest gap that was unanswered. */
    missingSince: instant(),
    isOpen: flag(),
    /** 1: a list or download was refused, and the gap is still open. */
    isRefused: flag(),
    /** 1: the message about that refusal is stored. */
    isReported: flag(),
  },
});

/** A download or a data gap. The newest marks are also known outside the database, so their loss is noticed (HLD-9). */
export const DataMark = defineTable({
  name: 'DataMark',
  tableName: 'data_mark',
  indexes: [{ name: 'idx_data_mark_time', properties: ['createTime'] }],
  properties: {
    code: text(32).primary(),
    kind: text(16).$type<'DOWNLOAD' | 'GAP'>(),
    /** The server on which the mark was first written. */
    serverId: text(64),
    createTime: instant(),
  },
});

/** The releases that have worked on the database. No release before the oldest of these rows may work on it (RUN-56). */
export const AllowedRelease = defineTable({
  name: 'AllowedRelease',
  tableName: 'allowed_release',
  properties: { name: text(32).primary(), seenTime: createdAt() },
});

export type ConversionName = 'bind-earlier-questions' | 'convert-accepted-amounts' | 'end-failed-submits';

/** A migration adds the row, and the scheduler's job of the same name converts the stored data once (RUN-60). */
export const DataConversion = defineTable({
  name: 'DataConversion',
  tableName: 'data_conversion',
  properties: { name: text(64).$type<ConversionName>().primary(), doneTime: instant().nullable() },
});

/** The keys that processes have had, and when one of them has last said so (SEC-9). */
export const UsedKey = defineTable({
  name: 'UsedKey',
  tableName: 'used_key',
  properties: { keyCheck: digest().primary(), name: text(64), seenTime: createdAt() },
});
