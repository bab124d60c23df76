/** The installation that the database belongs to, and the state of its id counters (IDS-1, IDS-2). */
import { defineEntity, p } from '@mikro-orm/core';
import { createdAt, id, text } from './columns.ts';

/** One row, with the id 1. */
export const Installation = defineEntity({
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

/** Always empty. Only its counter is used, for the ids of stations, project companies and partners (STN-2). */
export const GeneratedId = defineEntity({
  name: 'GeneratedId',
  tableName: 'generated_id',
  properties: { id: id().primary() },
});
