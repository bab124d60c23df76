/**
 * Schemas that many answers of the operators' API share, and the registry of schemas with a name.
 *
 * The schemas of answers check nothing at run time. The OpenAPI document and the console's types are made from them;
 * the compiler compares the handlers with them, and the tests real answers. After a change, run `npm run generate`.
 */

import { z } from 'zod';
import { ID_PATTERN } from '../domain/ids.ts';
import { PAUSE_KINDS } from '../domain/tasks/engine-states.ts';
import { STAGES } from '../domain/tasks/stage.ts';

/** Schemas that the OpenAPI document lists under their names. */
export const components = z.registry<{ id: string }>();

/** Registers a schema under its name in the OpenAPI document. */
export function namedSchema<Schema extends z.ZodType>(id: string, schema: Schema): Schema {
  components.add(schema, { id });
  return schema;
}

export const id = z
  .string()
  .regex(ID_PATTERN)
  .meta({ description: 'A 64-bit id, as a decimal string.', examples: ['860101'] });
export const money = z
  .string()
  .regex(/^-?[0-9]+\.[0-9]{2}$/)
  .meta({ description: 'CNY with two decimals; may be negative.', examples: ['120.00'] });
export const month = z
  .string()
  .regex(/^[0-9]{4}-[0-9]{2}$/)
  .meta({ description: 'A bill month in Asia/Shanghai.', examples: ['2026-10'] });
export const instant = z.iso
  .datetime({ precision: 3 })
  .meta({ description: 'UTC, by the database’s clock.', examples: ['2026-11-12T02:30:00.000Z'] });
export const count = z.int().min(0);
export const text = z.string();
export const cursor = z
  .string()
  .nullable()
  .meta({ description: 'Send it as `cursor` to get the next page. Null on the last page.' });
export const stageName = namedSchema('StageName', z.enum(STAGES));

/** Bills are always counted together with their amount. */
export const billsAndAmount = namedSchema('BillsAndAmount', z.strictObject({ bills: count, amount: money }));

/** The partner's name. Answers have it beside the `partnerOrgId` wherever people read them. */
export const partnerName = z
  .string()
  .nullable()
  .meta({ description: 'Null: there is no partner with this id.', examples: ['晴耕阳光能源科技有限公司'] });

/** The fields by which people recognise a station, for lists of stations and bills. */
export const stationFields = {
  partnerOrgId: id,
  partnerName,
  stationId: id.nullable().meta({
    description: 'The station’s id for /stations/{stationId}/months; null: the station is not mapped.',
  }),
  partnerStationNo: text.nullable(),
  householdName: text.nullable().meta({
    description: 'From the station mapping, else from our station, else from the partner; null: not known.',
    examples: ['杨桂英'],
  }),
  /** The platform station is our own record of the station. Null: none is assigned. */
  platformStationId: id.nullable(),
  platformStationNo: text.nullable().meta({ description: 'Our own station number.' }),
  platformStationName: text.nullable(),
};

/** The payment order that has the bill lock of a bill, for lists of bills. */
export const holder = namedSchema(
  'Holder',
  z.strictObject({
    paymentOrderId: id,
    orderNo: text.nullable(),
    creatorUserId: text.nullable().meta({ description: 'Who is responsible for the order.' }),
    since: instant,
  }),
)
  .nullable()
  .meta({ description: 'The payment order that currently locks this month of the station; null: none.' });

export const note = namedSchema(
  'Note',
  z.strictObject({
    id,
    text: text.meta({ examples: ['Called on 3 November, correction follows'] }),
    author: text,
    createTime: instant,
  }),
);

/** The notes on a bill month of a station. */
export const noteFields = { noteCount: count, lastNote: note.nullable() };

export const times = { createTime: instant, updateTime: instant };

/** Since when, by whom and why something is paused. */
export const pause = namedSchema(
  'Pause',
  z.strictObject({
    since: instant,
    /** A user's name, `<user>/<program token>`, `admin-token`, or `console:<name>` for a person who signed in with the admin token. */
    by: text.nullable().meta({ examples: ['console:林会计'] }),
    reason: text
      .nullable()
      .meta({ examples: ['The partner sends wrong rents; corrected files come tomorrow'] }),
  }),
);

export const currentPause = namedSchema(
  'CurrentPause',
  z.strictObject({
    kind: z.enum(PAUSE_KINDS),
    stage: stageName.nullable().meta({ description: 'Null: the partner is paused at all stages.' }),
    partnerOrgId: id.nullable().meta({ description: 'Null: the stage is paused for all partners.' }),
    partnerName,
    ...pause.shape,
  }),
);

/** The schema of one page of a list: `{"items","nextCursor"}`. */
export function listOf<Item extends z.ZodType>(name: string, item: Item) {
  return namedSchema(name, z.strictObject({ items: z.array(item), nextCursor: cursor }));
}
