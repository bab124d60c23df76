/**
 * The schemas of the partner API's answers that several files use, and their fields. The others stand with their
 * routes. A row is one bill of a push. After a change, run `npm run generate`.
 */

import { z } from 'zod';
import { POSITIVE_ID_PATTERN } from '../domain/ids.ts';
import { COMPLETED_STATES, PUSH_STATES } from '../domain/pushes/funnel.ts';
import { FUNNEL_STAGES, Place, type PlaceName } from '../domain/pushes/place.ts';
import { PUSH_DELAYS } from '../domain/pushes/push-delay.ts';
import { PUSH_CODES } from '../domain/pushes/push-outcome.ts';
import { RECEIPT_KINDS } from '../domain/pushes/receipt.ts';
import { REFUSAL_REASONS } from '../domain/pushes/refusal.ts';
import { STATION_OUTCOMES } from '../domain/pushes/station-outcome.ts';

export const id = z
  .string()
  .regex(POSITIVE_ID_PATTERN)
  .meta({ description: 'A 64-bit id, as a decimal string.' });
export const pushNo = id.meta({
  description: 'A short, ascending number for people. API clients use `pushId`.',
});
export const money = z
  .string()
  .regex(/^[0-9]+\.[0-9]{2}$/)
  .meta({ description: 'CNY, two decimals.' });
export const instant = z.iso
  .datetime({ precision: 3 })
  .meta({ description: 'UTC, by the database’s clock.' });
export const count = z.int().min(0);
export const traceId = z.string().regex(/^[0-9a-f]{32}$/);
export const nullableText = z.string().nullable();
const place = z.enum(Object.keys(Place) as [PlaceName, ...PlaceName[]]);
/** A step of the funnel, not the stage of a task. */
const stage = z.enum(FUNNEL_STAGES);
const rowsAndAmount = { rows: count, amount: money };
export const cursor = z
  .string()
  .nullable()
  .meta({ description: 'Send it as `cursor` to get the next page. Null on the last page.' });

export const counts = z.strictObject({ requested: count, accepted: count, refused: count });
export const amounts = z
  .strictObject({ requested: money, accepted: money, refused: money })
  .meta({ description: 'Sums of rent. A rent that is not a valid amount counts as 0.' });
const pausedSince = instant.nullable().meta({
  description:
    'Processing is paused since this time: accepted bills are stored and wait until it is resumed. Null: it is not paused.',
});
/** The paths of related routes, by name. */
export const links = z.record(z.string(), z.string());

export const receiptSchema = z.strictObject({
  index: count.meta({ description: 'Position of the bill in the request, from 0.' }),
  partnerStationNo: nullableText,
  billYearMonth: nullableText,
  /** The partner's own id of the bill, if it sent one. */
  rowId: nullableText,
  receipt: z.enum(RECEIPT_KINDS),
  reason: z.enum(REFUSAL_REASONS).nullable(),
  pointer: nullableText.meta({ description: 'JSON Pointer (RFC 6901) to the field in the request body.' }),
  message: nullableText.meta({ description: 'What to correct, in the language of the response.' }),
  contentHash: z.string().regex(/^[0-9a-f]{64}$/),
});

export const ignoredFieldSchema = z.strictObject({
  name: z
    .string()
    .meta({ description: '`a.b` is a number inside the field `a`. `…` stands for all further fields.' }),
  count: count.meta({ description: 'How often the push has the field.' }),
  hasNumber: z.boolean().meta({
    description:
      'The field has a number other than 0. Its bills wait until our clerk has confirmed, once, that it does not affect the amount.',
  }),
});
const ignoredFields = z
  .array(ignoredFieldSchema)
  .meta({ description: 'The unknown fields that `strict=false` has ignored.' });

export const acceptedPushSchema = z.strictObject({
  pushId: id,
  pushNo,
  traceId,
  /** `SKIPPED`: the push has no bills. `IDEMPOTENCY`: the same push was accepted before. */
  code: z.enum(['ACCEPTED', 'PARTIALLY_ACCEPTED', 'SKIPPED', 'IDEMPOTENCY']),
  /** `<the partner's code>_<Idempotency-Key>` */
  identity: z.string(),
  counts,
  amounts,
  ignoredFieldCount: count,
  ignoredFields,
  /** Until then, a request with the same Idempotency-Key counts as a repetition. */
  expiresAt: instant,
  pausedSince,
  receipts: z.array(receiptSchema),
  links,
});

export const dryRunSchema = z.strictObject({
  traceId,
  code: z.enum(PUSH_CODES),
  dryRun: z.literal(true),
  counts,
  amounts,
  ignoredFieldCount: count,
  ignoredFields,
  receipts: z.array(receiptSchema),
  links,
});

export const problemSchema = z
  .looseObject({
    type: z.string(),
    title: z.string(),
    status: z.int(),
    code: z.string().meta({ description: 'A stable error code for API clients.' }),
    detail: z.string().meta({ description: 'What to correct, in the language of the response.' }),
    traceId,
  })
  .meta({ description: 'RFC 9457. `REJECTED` also has counts, amounts and receipts.' });

export const statusSchema = z.strictObject({
  status: z.enum(['ok', 'ready', 'degraded', 'not ready', 'stopping']),
  checks: z.record(z.string(), z.enum(['ok', 'not writable', 'unreachable'])).optional(),
});

/** The rows that have reached a step, those that dropped out before it, and those that still wait for it. */
const funnelStep = z.strictObject({
  stage,
  ...rowsAndAmount,
  dropped: z.array(z.strictObject({ reason: z.string(), ...rowsAndAmount })),
  pending: z.strictObject(rowsAndAmount),
});

/** The progress of a push: how many rows, with which amount, are where. */
export const coverageSchema = z.strictObject({
  pushId: id,
  pushNo,
  traceId,
  code: z.string(),
  state: z.enum(PUSH_STATES),
  asOf: instant,
  /** The result of writing the stations' bills. Null while a station is in its first attempt. */
  stationOutcome: z.enum(STATION_OUTCOMES).nullable(),
  counts,
  amounts,
  acceptedAt: instant,
  expiresAt: instant,
  funnel: z.array(funnelStep),
  places: z.array(z.strictObject({ place, ...rowsAndAmount })),
  /** A push can complete several times, because failed rows can be retried. */
  completions: z.array(
    z.strictObject({
      number: z.int().min(1),
      state: z.enum(COMPLETED_STATES),
      at: instant,
      ...rowsAndAmount,
      exceptions: z.strictObject(rowsAndAmount),
    }),
  ),
  pausedSince,
  delayedBy: z.enum(PUSH_DELAYS).nullable().meta({
    description:
      'Why some bills wait, besides a pause: a process of ours was lost, or other work has locked their data. They continue automatically. Null: no such delay is known.',
  }),
  retiredAt: instant.nullable().meta({
    description: 'When the bills of this push were deleted. The figures here are as of that time.',
  }),
});

/** The place of each row, with the records and tasks that were made from it. Null: there is none. */
export const rowTracesSchema = z.strictObject({
  items: z.array(
    z.strictObject({
      /** `index` is the position in the request, from 0. `rowNo` counts from 1, sorted by station and month. */
      index: count,
      rowNo: z.int().min(1),
      partnerStationNo: nullableText,
      billYearMonth: nullableText,
      rowId: nullableText,
      rent: money,
      receipt: z.enum(RECEIPT_KINDS),
      place,
      /** The step that the row did not reach. Null while it is being processed, and if it passed all steps. */
      leftAt: stage.nullable(),
      reason: nullableText,
      pointer: nullableText,
      message: nullableText,
      lastError: z.strictObject({ code: z.string(), message: nullableText }).nullable(),
      billId: id.nullable(),
      diffId: id.nullable(),
      taskCode: nullableText,
      differenceTaskCode: nullableText,
      accountTaskCode: nullableText,
      accountOutcome: nullableText,
      snapshotTaskCode: nullableText,
      snapshotGeneration: z.int().nullable(),
      /** The later push that overtook this row during its processing. */
      supersededByPushId: id.nullable(),
      supersededByPushNo: id.nullable(),
      /** The push whose amounts the stored bill has now, if it is not this one. */
      replacedByPushId: id.nullable(),
      replacedByPushNo: id.nullable(),
    }),
  ),
  nextCursor: cursor,
});
