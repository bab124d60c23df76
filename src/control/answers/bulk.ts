/** Answers about bulk actions. */
import { z } from 'zod';
import { BULK_ACTION_KINDS, BULK_ACTION_STATES, ITEM_STATES } from '../../domain/bulk-action.ts';
import { Place, type PlaceName } from '../../domain/place.ts';
import { count, id, instant, listOf, money, month, namedSchema, stationFields, text } from './fields.ts';
import { differenceStatus } from './ledger.ts';

/** Items are always counted together with their amount. */
const sum = namedSchema('ItemsAndAmount', z.strictObject({ items: count, amount: money }));

const bulkActionFields = {
  id,
  kind: z.enum(BULK_ACTION_KINDS),
  state: z.enum(BULK_ACTION_STATES).meta({
    description:
      'PREVIEW: nothing happens until it is started. STOPPING: it stops after the bills that it is changing now.',
  }),
  chosenBy: z.record(z.string(), z.string()).meta({ description: 'The filter that chose the items.' }),
  total: sum,
  pending: sum.meta({ description: 'Still to be changed.' }),
  done: sum,
  leftOut: sum.meta({
    description:
      'Items that were not changed, because they could not be, or had changed since they were shown.',
  }),
  leftOutReasons: z.array(z.strictObject({ reason: text, items: count, amount: money })),
  differing: sum.meta({
    description: 'Of those that are not left out: bills that differ from our own, or have none.',
  }),
  createdBy: text,
  createTime: instant,
  startedBy: text.nullable(),
  startTime: instant.nullable(),
  endTime: instant.nullable(),
  reason: text.nullable(),
  error: z.strictObject({ code: text, message: text.nullable() }).nullable(),
};

export const bulkActions = listOf('BulkActions', z.strictObject(bulkActionFields));
export const bulkAction = namedSchema(
  'BulkAction',
  z.strictObject({
    ...bulkActionFields,
    retriedPlaces: z
      .array(
        z.strictObject({ place: z.enum(Object.keys(Place) as [PlaceName]), items: count, amount: money }),
      )
      .meta({ description: 'Where the retried bills are now; empty for a verification.' }),
  }),
);

export const bulkActionItems = listOf(
  'BulkActionItems',
  z.strictObject({
    itemNo: count,
    state: z.enum(ITEM_STATES),
    reason: text.nullable().meta({ description: 'Why it was left out.' }),
    ...stationFields,
    billYearMonth: month.nullable(),
    amount: money.meta({ description: 'The rent that was shown.' }),
    differenceStatus: differenceStatus.nullable().meta({
      description: 'How the bill compared with ours when it was shown; null for a retry.',
    }),
    partnerBillId: id.nullable(),
    pushId: id.nullable(),
    pushRowNo: count.nullable(),
    endTime: instant.nullable(),
  }),
);
