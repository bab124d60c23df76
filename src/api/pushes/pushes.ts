/**
 * The pushes of all partners: whether a push was processed and, if not, which bills were not, with amounts and reasons.
 *
 * Each pushed bill is a row of the push, and is in one place, which says how far it has come. The coverage of a push
 * sums up its rows by place. A row's trace is its own progress, and its remedy says who must do what about it.
 */

import { z } from 'zod';
import { readPushCoverage, refuseIfRetired } from '../../actions/pushes/push-coverage.ts';
import { basisOfRow } from '../../domain/ledger/payment-terms.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { ACTORS } from '../../domain/overview/month-outcome-codes.ts';
import { PUSH_STATES } from '../../domain/pushes/funnel.ts';
import { FUNNEL_STAGES, PLACE_NAMES, Place, type PlaceName, placesOf } from '../../domain/pushes/place.ts';
import { STORED_PUSH_CODES } from '../../domain/pushes/push-outcome.ts';
import { withFieldWords } from '../../domain/pushes/pushed-field-words.ts';
import { REASON_WORDS } from '../../domain/pushes/reason-words.ts';
import { REMEDY_CODES, remedyOf } from '../../domain/pushes/row-remedy.ts';
import { traceOf, waitsForStoppedTask } from '../../domain/pushes/row-trace.ts';
import { readRowCursor } from '../../http/query.ts';
import { coverageSchema, rowTracesSchema } from '../../partner-api/reply-schemas.ts';
import { isoInstant } from '../../store/instant.ts';
import { findPartnerTerms } from '../../store/ledger/difference-inputs.ts';
import { listHoldersOfStations } from '../../store/ledger/holders.ts';
import { listAnyPushes } from '../../store/pushes/push-lists.ts';
import { listPushPauses, pausedSince } from '../../store/pushes/push-pauses.ts';
import { findStoppedSince } from '../../store/pushes/push-stops.ts';
import { listTracedRows } from '../../store/pushes/row-traces.ts';
import { listNamesOfRows } from '../../store/stations/station-names.ts';
import {
  count,
  currentPause,
  holder,
  id,
  instant,
  money,
  namedSchema,
  partnerName,
  text,
} from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list, show } from '../route.ts';
import { getAnyPush, noSuchPush } from './any-push.ts';
import { answerIgnoredFields, ignoredField, readAnsweredFields } from './ignored-fields.ts';

/** The places of bills that were refused or have failed. These bills need attention. */
const EXCEPTION_PLACES = placesOf('exception');
/** No place has this number, so a filter with it matches no row. */
const NO_PLACE = 0;

export const pushState = namedSchema('PushState', z.enum(PUSH_STATES));
/** Who must act next. */
export const actor = namedSchema('Actor', z.enum(ACTORS));
const remedy = namedSchema(
  'Remedy',
  z.strictObject({ code: z.enum(REMEDY_CODES), actor }).meta({ description: 'What to do, and who does it.' }),
);

export const isStale = z.boolean().meta({
  description: 'All bills of the push were older than the stored bills, so the push changed nothing.',
});

const attention = namedSchema(
  'PushAttention',
  z.strictObject({ rows: count, amount: money }).meta({
    description: 'Rows that were refused or failed. While the push is in progress, only refused rows count.',
  }),
);

const pushFields = {
  pushId: id,
  pushNo: id,
  partnerOrgId: id,
  partnerName,
  idempotencyKey: text,
  traceId: text,
};

export const listAnyPushesRoute = list('GET /pushes', {
  id: 'listAnyPushes',
  summary: 'List pushes of all partners, newest first',
  duties: ['platform'],
  publicIn: 'control-plane',
  filters: {
    partnerOrgId: filter.partnerOrgId,
    month: filter.month('Only pushes with bills of this month.'),
    needsAttention: filter.flag(
      'True: only pushes with rows that were refused or failed, and that no later push has replaced.',
    ),
    code: filter.oneOf(STORED_PUSH_CODES, 'Only pushes whose response had this code.'),
    idempotencyKey: filter.text('Only pushes that were sent under this key.'),
    stationSelection: filter.id('Only pushes with bills of the stations of this selection.'),
  },
  item: namedSchema(
    'ListedPush',
    z.strictObject({
      ...pushFields,
      state: pushState,
      isStale,
      attention,
      /** The position of the push among the partner's pushes. */
      acceptNo: id.nullable(),
      code: z.enum(STORED_PUSH_CODES),
      stationCount: count,
      requestedCount: count,
      acceptedCount: count,
      refusedCount: count,
      requestedAmount: money,
      acceptedAmount: money,
      refusedAmount: money,
      /** Unknown fields that were ignored, because the push was sent with `strict=false`. */
      ignoredFieldCount: count,
      acceptedAt: instant,
      /** Until then, a request with the same idempotency key counts as a repetition. */
      expiresAt: instant,
    }),
  ),
  pageName: 'Pushes',
  file: {
    name: { en: 'pushes', zh: '报送' },
    columns: [
      'pushId',
      'partnerName',
      column('acceptedAt', 'Received at', '接收时间'),
      'state',
      column('isStale', 'Older than the stored bills', '早于已有的报送'),
      column('requestedCount', 'Bills received', '收到账单数'),
      amountColumn('requestedAmount', 'Amount received', '收到金额'),
      column('acceptedCount', 'Accepted bills', '接收账单数'),
      amountColumn('acceptedAmount', 'Accepted amount', '接收金额'),
      column('refusedCount', 'Refused bills', '拒收账单数'),
      amountColumn('refusedAmount', 'Refused amount', '拒收金额'),
      column('attention.rows', 'Bills to attend to', '待处理账单数'),
      amountColumn('attention.amount', 'Amount to attend to', '待处理金额'),
      column('traceId', 'Trace id', '追踪编号'),
      column('pushNo', 'Push number', '报送序号'),
    ],
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listAnyPushes(store, given, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return {
      items: items.map(({ id: _sameAsPushId, attentionRows, attentionAmount, isStale, ...push }) => ({
        ...push,
        attention: { rows: Number(attentionRows), amount: attentionAmount },
        isStale: Number(isStale) === 1,
        acceptedAt: isoInstant(push.acceptedAt),
        expiresAt: isoInstant(push.expiresAt),
      })),
      nextCursor,
    };
  },
});

export const showPush = show('GET /pushes/{pushId}', {
  id: 'showPush',
  summary: 'Show the state of a push in rows and amounts',
  publicIn: 'control-plane',
  ids: { pushId: noSuchPush },
  answer: namedSchema(
    'Push',
    z.strictObject({
      ...coverageSchema.omit({ delayedBy: true }).shape,
      ...pushFields,
      attention,
      pauses: z.array(currentPause).meta({ description: 'The pauses for which bills of this push wait.' }),
      stoppedSince: instant.nullable().meta({ description: 'Since when bills wait for a stopped task.' }),
      ignoredFields: z.array(ignoredField),
    }),
  ),
  async read({ store }, { path, operator }) {
    const { push, owner } = await getAnyPush(store, path.pushId);
    const coverage = await readPushCoverage(store, push);
    const exceptions = coverage.places.filter(({ place }) => EXCEPTION_PLACES.includes(place));
    const rows = exceptions.reduce((sum, place) => sum + place.rows, 0);
    const amount = moneyText(sumOf(exceptions.map((place) => place.amount)));
    const { idempotencyKey } = push;
    const pauses = await listPushPauses(store, owner.partnerOrgId, coverage.places);
    const stoppedSince = await findStoppedSince(store, push.pushId, coverage);
    return {
      ...coverage,
      ...owner,
      idempotencyKey,
      attention: { rows, amount },
      pausedSince: pausedSince(pauses, stoppedSince),
      pauses,
      stoppedSince,
      ignoredFields: await readAnsweredFields(store, owner.partnerOrgId, push, operator),
    };
  },
});

export const listPushRowsRoute = list('GET /pushes/{pushId}/bills', {
  id: 'listPushRows',
  summary: 'List the bills of a push with state, reason and remedy',
  publicIn: 'control-plane',
  ids: { pushId: noSuchPush },
  filters: {
    place: filter.oneOf(PLACE_NAMES, 'Only rows with this processing status.'),
    needsAttention: filter.flag('True: only rows that were refused or failed.'),
    reason: filter.text('Only rows with this reason.'),
    reached: filter.oneOf(FUNNEL_STAGES, 'Only rows that have reached this step of the funnel.'),
    stationSelection: filter.stationSelection,
  },
  item: namedSchema(
    'PushRow',
    z.strictObject({
      ...rowTracesSchema.shape.items.element.shape,
      /** Null: no station mapping has the row's station number. */
      stationId: id.nullable(),
      householdName: text.nullable(),
      remedy,
      /** The payment order that has locked the bill, if any. */
      heldBy: holder,
    }),
  ),
  pageName: 'PushRows',
  file: {
    name: { en: 'push-rows', zh: '报送明细' },
    columns: [
      'partnerStationNo',
      'householdName',
      'billYearMonth',
      'rent',
      column('place', 'Where it is', '处理位置'),
      'reason',
      'message',
      column('remedy.code', 'What to do', '处理办法'),
      column('remedy.actor', 'Who must act', '处理方'),
    ],
    words: { reason: REASON_WORDS },
  },
  async read({ store }, { place, needsAttention, ...given }, { cursor, limit }, { path, language }) {
    const { push, owner } = await getAnyPush(store, path.pushId);
    const found = await listTracedRows(store, push.pushId, {
      ...given,
      places: placesToList(place, needsAttention),
      afterRowNo: readRowCursor(cursor),
      // One row more than the limit shows whether there is a next page.
      limit: limit + 1,
    });
    const rows = found.slice(0, limit);
    // This check comes after reading the rows, so that no incomplete page is sent.
    await refuseIfRetired(store, push.pushId);
    const stationNos = new Set(rows.flatMap((row) => row.partnerStationNo ?? []));
    const names = await listNamesOfRows(store, owner.partnerOrgId, rows);
    const terms = await findPartnerTerms(store, owner.partnerOrgId);
    // The payment orders that have locked bills of these stations, by `<station number>/<month>`.
    const holders = await listHoldersOfStations(store, owner.partnerOrgId, [...stationNos]);
    return {
      items: rows.map((row, at) => {
        const trace = traceOf(row, language);
        const station = names[at];
        const basis = basisOfRow(terms?.basisChanges ?? null, row.billYearMonth);
        const reason = trace.reason ?? trace.lastError?.code ?? null;
        return {
          ...trace,
          message: trace.message === null ? null : withFieldWords(trace.message, language, basis),
          stationId: station?.stationId ?? null,
          householdName: station?.householdName ?? null,
          remedy: remedyOf(trace.place, reason, waitsForStoppedTask(row)),
          heldBy: holders.get(`${row.partnerStationNo}/${row.billYearMonth}`) ?? null,
        };
      }),
      nextCursor: found.length > limit ? String(rows.at(-1)!.rowNo) : null,
    };
  },
});

export const PUSH_ROUTES = [listAnyPushesRoute, showPush, listPushRowsRoute, answerIgnoredFields] as const;

/** The numbers of the places that fit both filters. Null means all places. */
function placesToList(place: PlaceName | null, needsAttention: boolean | null): readonly number[] | null {
  if (place === null && needsAttention === null) return null;
  const wanted = PLACE_NAMES.filter(
    (name) =>
      (place === null || name === place) &&
      (needsAttention === null || EXCEPTION_PLACES.includes(name) === needsAttention),
  );
  return wanted.length === 0 ? [NO_PLACE] : wanted.map((name) => Place[name]);
}
