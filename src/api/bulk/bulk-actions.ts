/**
 * The progress of bulk actions, and the result of each item. One task works through the items of an action, and the
 * state of the action follows from the state of this task.
 */

import { z } from 'zod';
import { listRetriedPlaces } from '../../actions/bulk/retried-places.ts';
import { noSuchAction } from '../../actions/bulk/start-action.ts';
import {
  BULK_ACTION_KINDS,
  BULK_ACTION_STATES,
  ITEM_STATES,
  itemStateName,
  stateOfBulkAction,
  sumOfItems,
} from '../../domain/bulk/bulk-action.ts';
import {
  BULK_KIND_WORDS,
  BULK_STATE_WORDS,
  ITEM_STATE_WORDS,
  OBSTACLE_WORDS,
} from '../../domain/bulk/bulk-words.ts';
import { DIFFERENCE_STATUS_WORDS } from '../../domain/ledger/bill-words.ts';
import { Place, type PlaceName } from '../../domain/pushes/place.ts';
import { errorTextIn } from '../../domain/tasks/task-error.ts';
import type { Language } from '../../domain/text.ts';
import { readRowCursor } from '../../http/query.ts';
import {
  findListedAction,
  type ListedAction,
  listItems,
  listStartedActions,
} from '../../store/bulk/bulk-action-lists.ts';
import { findBulkAction } from '../../store/bulk/bulk-actions.ts';
import type { Db } from '../../store/db.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { count, id, instant, money, month, namedSchema, stationFields, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column, STATION } from '../headings.ts';
import { differenceStatus } from '../ledger/fields.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list, show } from '../route.ts';

/** Items are always counted together with their amount. */
const itemsAndAmount = namedSchema('ItemsAndAmount', z.strictObject({ items: count, amount: money }));

const bulkActionFields = {
  id,
  kind: z.enum(BULK_ACTION_KINDS),
  state: z.enum(BULK_ACTION_STATES).meta({
    description:
      'PREVIEW: nothing happens until it is started. STOPPING: it stops after the bills that it is changing now.',
  }),
  chosenBy: z.record(z.string(), z.string()).meta({ description: 'The filter that chose the items.' }),
  total: itemsAndAmount,
  pending: itemsAndAmount.meta({ description: 'Items that are still to be changed.' }),
  done: itemsAndAmount,
  leftOut: itemsAndAmount.meta({
    description: 'Items that were not changed, because they could not be, or had changed since the preview.',
  }),
  leftOutReasons: z.array(z.strictObject({ reason: text, items: count, amount: money })),
  differing: itemsAndAmount.meta({
    description:
      'Bills that differ from our own bill or have no counterpart. Items that are left out do not count.',
  }),
  createdBy: text,
  createTime: instant,
  /** Null in a preview, like `startTime` and `reason`. */
  startedBy: text.nullable(),
  startTime: instant.nullable(),
  endTime: instant.nullable(),
  reason: text.nullable(),
  /** The error of the task that carries out the action. Null: there is none. */
  error: z.strictObject({ code: text, message: text.nullable() }).nullable(),
};

export const bulkAction = namedSchema(
  'BulkAction',
  z.strictObject({
    ...bulkActionFields,
    retriedPlaces: z
      .array(
        z.strictObject({ place: z.enum(Object.keys(Place) as [PlaceName]), items: count, amount: money }),
      )
      .meta({ description: 'The current processing status of the retried bills; empty for a verification.' }),
  }),
);

const listAll = list('GET /bulk-actions', {
  id: 'listBulkActions',
  summary: 'List bulk actions that were started, newest first',
  filters: {
    kind: filter.oneOf(BULK_ACTION_KINDS, 'Only bulk actions of this kind.'),
    startedBy: filter.text('Only bulk actions that this person has started.'),
  },
  pageName: 'BulkActions',
  item: z.strictObject(bulkActionFields),
  file: {
    name: { en: 'bulk-actions', zh: '批量操作' },
    columns: [
      'id',
      'kind',
      'state',
      'startedBy',
      column('startTime', 'Started at', '启动时间'),
      'reason',
      column('total.items', 'Total', '总数'),
      amountColumn('total.amount', 'Total amount', '总金额'),
      column('done.items', 'Done', '已完成'),
      amountColumn('done.amount', 'Amount done', '已完成金额'),
      column('leftOut.items', 'Left out', '未处理'),
      amountColumn('leftOut.amount', 'Amount left out', '未处理金额'),
    ],
    words: { kind: BULK_KIND_WORDS, state: BULK_STATE_WORDS },
  },
  async read({ store }, given, { cursor, limit }, { language }) {
    const { items, nextCursor } = await listStartedActions(store, given, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return { items: items.map((action) => actionView(action, language)), nextCursor };
  },
});

const showOne = show('GET /bulk-actions/{id}', {
  id: 'showBulkAction',
  summary: 'Show a bulk action with its progress in items and amounts',
  duties: ['platform'],
  publicIn: 'control-plane',
  ids: { id: noSuchAction },
  answer: bulkAction,
  read: ({ store }, { path, language }) => viewAction(store, path.id, language),
});

const listAllItems = list('GET /bulk-actions/{id}/items', {
  id: 'listBulkActionItems',
  summary: 'List the items of a bulk action with their results',
  duties: ['platform'],
  publicIn: 'control-plane',
  ids: { id: noSuchAction },
  filters: {
    state: filter.oneOf(ITEM_STATES, 'Only items in this state.'),
    reason: filter.text('Only items that were left out for this reason.'),
    stationSelection: filter.stationSelection,
  },
  pageName: 'BulkActionItems',
  item: z.strictObject({
    itemNo: count,
    state: z.enum(ITEM_STATES),
    reason: text.nullable().meta({ description: 'Why the item was left out.' }),
    ...stationFields,
    billYearMonth: month.nullable(),
    amount: money.meta({ description: 'The rent at the time of the preview.' }),
    partnerRent: money.nullable().meta({
      description: 'The partner’s rent; null for a retry, and if the bill was sent again after the preview.',
    }),
    lacksProposal: z
      .boolean()
      .meta({ description: 'The bill should have a proposed amount, but has none; `amount` is then 0.00.' }),
    differenceStatus: differenceStatus.nullable().meta({
      description: 'How the bill compared with ours at the time of the preview; null for a retry.',
    }),
    /** An item of a verification names a stored bill. An item of a retry may name a row of a push. */
    partnerBillId: id.nullable(),
    pushId: id.nullable(),
    pushRowNo: count.nullable(),
    endTime: instant.nullable(),
  }),
  file: {
    name: { en: 'bulk-action-items', zh: '批量操作明细' },
    columns: [
      'billYearMonth',
      ...STATION,
      'amount',
      column('differenceStatus', 'Comparison', '差异状态'),
      'state',
      'reason',
      column('endTime', 'Ended at', '结束时间'),
    ],
    words: { differenceStatus: DIFFERENCE_STATUS_WORDS, state: ITEM_STATE_WORDS, reason: OBSTACLE_WORDS },
  },
  async read({ store }, given, { cursor, limit }, { path }) {
    if ((await findBulkAction(store, path.id)) === null) throw noSuchAction(path.id);
    const { items, nextCursor } = await listItems(store, path.id, given, {
      afterItemNo: readRowCursor(cursor),
      limit,
    });
    return {
      items: items.map((item) => ({
        ...item,
        state: itemStateName(item.state),
        lacksProposal: Number(item.lacksProposal) === 1,
        endTime: instantOrNull(item.endTime),
      })),
      nextCursor,
    };
  },
});

export const BULK_ACTION_ROUTES = [listAll, showOne, listAllItems] as const;

/** @throws RefusedError 404 */
export async function viewAction(db: Db, actionId: string, language: Language) {
  const action = await findListedAction(db, actionId);
  if (action === null) throw noSuchAction(actionId);
  const view = actionView(action, language);
  return { ...view, retriedPlaces: action.kind === 'RETRY' ? await listRetriedPlaces(db, view) : [] };
}

function actionView({ sums, ...action }: ListedAction, language: Language) {
  const { status, activation, claimable, errorCode, errorMessage, errorValues } = action;
  // The columns of the task are null until the action is started.
  const task =
    status === null || activation === null
      ? null
      : {
          status,
          activation,
          stopRequested: Number(action.stopRequested) === 1,
          // `claimable` is null if no worker will take the task, for example after its last attempt.
          hasGivenUp: claimable === null,
        };
  return {
    id: action.id,
    kind: action.kind,
    state: stateOfBulkAction(task),
    // A flag is stored as a boolean.
    chosenBy: Object.fromEntries(
      Object.entries(action.chosenBy).map(([name, value]) => [name, String(value)]),
    ),
    total: sumOfItems([sums.PENDING, sums.DONE, sums.LEFT_OUT]),
    pending: sums.PENDING,
    done: sums.DONE,
    leftOut: sums.LEFT_OUT,
    leftOutReasons: sums.leftOut,
    // Bills that are not left out, although they do not match our own bills.
    differing: sums.differing,
    createdBy: action.createdBy,
    createTime: isoInstant(action.createTime),
    startedBy: action.startedBy,
    startTime: instantOrNull(action.startTime),
    endTime: instantOrNull(action.finishedTime),
    reason: action.reason,
    error:
      errorCode === null
        ? null
        : { code: errorCode, message: errorTextIn(language, errorMessage, errorValues) },
  };
}
