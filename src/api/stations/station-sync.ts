/** The request with which a company's own platform keeps many stations and their mappings in step (STN-9). */
import { z } from 'zod';
import { type SavedStation, saveStations } from '../../actions/stations/save-stations.ts';
import { ROW_OUTCOMES } from '../../domain/imports/import.ts';
import { PAYMENT_CYCLES } from '../../domain/ledger/payment-terms.ts';
import * as fields from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import { count, id, namedSchema } from '../fields.ts';
import { authorOf, reasonForAudit } from '../reason-body.ts';
import { command } from '../route.ts';
import { plainId } from './fields.ts';
import { explainsOverlap, OVERLAP_NEEDS_REASON, sentMapping } from './mappings.ts';
import { newStationBody, sentStationOf } from './stations.ts';

const STATIONS_MAX = 500;
const MAPPINGS_MAX = 10;
/** 500 stations fit even if the JSON is indented and escapes Chinese. */
const BODY_KIB_MAX = 1024;

const mapping = sentMapping
  .omit({
    platformStationId: true,
    platformStationNo: true,
    householdName: true,
    absentMonths: true,
    seenOpeningBalance: true,
  })
  .extend({
    seen: confirms(
      ['MAPPING_NOT_SEEN'],
      z
        .strictObject({
          platformStationId: plainId,
          activeFromMonth: fields.billMonth,
          activeToMonth: fields.billMonth.nullable(),
          paymentCycle: z.enum(PAYMENT_CYCLES).nullable(),
          openingBalance: fields.signedAmount,
        })
        .partial()
        .optional(),
      'The stored value of each of these fields that the request changes in an existing mapping.',
    ),
  })
  .refine(explainsOverlap, OVERLAP_NEEDS_REASON);

const station = newStationBody.omit({ reason: true }).extend({
  mappings: z.array(mapping).max(MAPPINGS_MAX).default([]).meta({
    description:
      'They are written in this order, so put one that ends before its successor. Each gets the company that is sent with the station, unless it names its own.',
  }),
});

export const syncOwnStations = command('POST /own-station-syncs', {
  id: 'syncOwnStations',
  duties: ['platform'],
  summary: 'Create or change up to 500 of our stations with their mappings, all or none',
  role: 'operator',
  needsReason: true,
  bodyKibMax: BODY_KIB_MAX,
  body: z.strictObject({
    stations: z.array(station).min(1).max(STATIONS_MAX).meta({
      description:
        'A station is found by its id, or without an id by its number. Stations, mappings and fields that are left out stay as they are.',
    }),
    reason: reasonForAudit.optional(),
  }),
  answer: namedSchema(
    'SyncedOwnStations',
    z.strictObject({
      created: count,
      changed: count,
      unchanged: count,
      stations: z
        .array(
          z.strictObject({
            platformStationId: id,
            outcome: z
              .enum(ROW_OUTCOMES)
              .exclude(['REFUSED'])
              .meta({ description: 'CHANGED also if only a mapping was created or changed.' }),
          }),
        )
        .meta({ description: 'In the order of the request.' }),
    }),
  ),
  async run({ store }, { stations, reason }, call) {
    const sent = stations.map((one, at) => ({
      ...sentStationOf('CREATE_OR_CHANGE', one.platformStationId ?? null, one),
      pointer: `/stations/${at}`,
      mappings: one.mappings.map((mapping, place) => ({
        ...mapping,
        pointer: `/stations/${at}/mappings/${place}`,
        seen: mapping.seen ?? {},
        reason: mapping.reason ?? reason,
      })),
    }));
    const saved = await saveStations(store, sent, authorOf(call, reason));
    const countOf = (wanted: SavedStation['outcome']) =>
      saved.filter(({ outcome }) => outcome === wanted).length;
    return {
      created: countOf('CREATED'),
      changed: countOf('CHANGED'),
      unchanged: countOf('UNCHANGED'),
      stations: saved.map(({ id, outcome }) => ({ platformStationId: id, outcome })),
    };
  },
});
