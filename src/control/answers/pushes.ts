/** Answers about pushes: whether a push was processed and, if not, which bills were not, with amounts and reasons. */
import { z } from 'zod';
import { ACTORS } from '../../domain/month-outcome-codes.ts';
import { REMEDY_CODES } from '../../domain/row-remedy.ts';
import { coverageSchema, rowTracesSchema } from '../../http/reply-schemas.ts';
import {
  count,
  cursor,
  holder,
  id,
  instant,
  listOf,
  money,
  namedSchema,
  partnerName,
  text,
} from './fields.ts';
import { currentPause } from './tasks.ts';

export const PUSH_STATES = ['IN_PROGRESS', 'COMPLETE', 'COMPLETE_WITH_EXCEPTIONS'] as const;
export const PUSH_CODES = ['ACCEPTED', 'PARTIALLY_ACCEPTED', 'SKIPPED'] as const;

export const pushState = namedSchema('PushState', z.enum(PUSH_STATES));
export const actor = namedSchema('Actor', z.enum(ACTORS));
export const remedy = namedSchema(
  'Remedy',
  z.strictObject({ code: z.enum(REMEDY_CODES), actor }).meta({ description: 'What to do, and who does it.' }),
);

export const isStale = z
  .boolean()
  .meta({ description: 'All its bills were older than the stored ones, so it changed nothing.' });

const attention = namedSchema(
  'PushAttention',
  z.strictObject({ rows: count, amount: money }).meta({
    description: 'Rows that were refused or failed. Of a push in progress: the refused ones so far.',
  }),
);

const about = {
  pushId: id,
  partnerOrgId: id,
  partnerName,
  idempotencyKey: text,
  traceId: text,
};

export const pushes = listOf(
  'Pushes',
  namedSchema(
    'ListedPush',
    z.strictObject({
      ...about,
      state: pushState,
      isStale,
      attention,
      acceptNo: id.nullable(),
      code: z.enum(PUSH_CODES),
      stationCount: count,
      requestedCount: count,
      acceptedCount: count,
      refusedCount: count,
      requestedAmount: money,
      acceptedAmount: money,
      refusedAmount: money,
      ignoredFieldCount: count,
      acceptedAt: instant,
      expiresAt: instant,
    }),
  ),
);

/** Everything that the partner sees of the push, and more. */
export const push = namedSchema(
  'Push',
  z.strictObject({
    ...coverageSchema.shape,
    ...about,
    attention,
    pauses: z.array(currentPause).meta({ description: 'The pauses for which bills of this push wait.' }),
  }),
);

const trace = rowTracesSchema.shape.items.element;

export const pushRows = namedSchema(
  'PushRows',
  z.strictObject({
    items: z.array(
      namedSchema(
        'PushRow',
        z.strictObject({
          ...trace.shape,
          stationId: id.nullable(),
          householdName: text.nullable(),
          remedy,
          heldBy: holder,
        }),
      ),
    ),
    nextCursor: cursor,
  }),
);
