/**
 * Opens, submits and cancels selection sessions, and selects their bills (PAY-1, PAY-2, PAY-7, DEC-11).
 *
 * A session with the mode `NEW` leads to a new payment order; one with `REVISE` changes the bills of an existing order.
 * Its `creatorUserId` is the name of the responsible person.
 */

import { z } from 'zod';
import { noSuchPartner } from '../../../actions/ledger/refusals.ts';
import { submitSession } from '../../../actions/payments/orders/start-submit.ts';
import { noSuchSession } from '../../../actions/payments/refusals.ts';
import { cancelPaymentSession } from '../../../actions/payments/selection/cancel-session.ts';
import { openSession } from '../../../actions/payments/selection/open-session.ts';
import { payDue, previewDue } from '../../../actions/payments/selection/pay-due.ts';
import type { FiguresReader } from '../../../actions/payments/selection/read-figures.ts';
import { SELECTION_CHANGES, selectBills } from '../../../actions/payments/selection/select-bills.ts';
import { readSelectionFigures } from '../../../actions/payments/selection/session-figures.ts';
import { noSuchCompany } from '../../../actions/stations/change-companies.ts';
import {
  BATCH_PHASES,
  BATCH_STATUSES,
  SESSION_MODES,
  SESSION_STATUSES,
} from '../../../domain/payments/orders/payment-submit.ts';
import { SESSION_STATUS_WORDS } from '../../../domain/payments/payment-words.ts';
import { namesAdminToken } from '../../../domain/users/user-name.ts';
import { RefusedError } from '../../../errors/errors.ts';
import type { Db } from '../../../store/db.ts';
import { isoTimes } from '../../../store/instant.ts';
import { countSnapshotsToCreate } from '../../../store/ledger/missing-snapshots.ts';
import { findPartner } from '../../../store/partners/partners.ts';
import { listApprovers } from '../../../store/payments/audit/audits.ts';
import { listBatches } from '../../../store/payments/orders/submit-batches.ts';
import { listPayableMonths } from '../../../store/payments/selection/payable-months.ts';
import { type ChosenGroup, totalOfChosen } from '../../../store/payments/selection/session-bill-lists.ts';
import { findSession } from '../../../store/payments/selection/sessions.ts';
import {
  findListedSession,
  type ListedSession,
  listSessions,
} from '../../../store/payments/session-and-order-lists.ts';
import { listCompanyNames } from '../../../store/stations/station-lists.ts';
import type { Operator } from '../../access/signed-in.ts';
import * as fields from '../../body-fields.ts';
import {
  billsAndAmount,
  count,
  id,
  money,
  month,
  namedSchema,
  partnerName,
  text,
  times,
} from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column } from '../../headings.ts';
import { reportProgress } from '../../late-answers.ts';
import { obstacle } from '../../ledger/state-fields.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { reasonBody } from '../../reason-body.ts';
import { requireStationList } from '../../refusals.ts';
import { command, list, show } from '../../route.ts';
import { CREATOR_USER_ID_COLUMN } from '../columns.ts';
import { listCandidatesRoute, listChosenRoute, outdated, showCandidateTotals } from './session-bills.ts';

const BILL_IDS_MAX = 5000;
const BATCH_SIZE_MAX = 5000;
const COMPANIES_MAX = 200;

const sessionFields = {
  id,
  partnerOrgId: id,
  partnerName,
  /** Whether the session creates an order or changes an existing one. */
  mode: z.enum(SESSION_MODES),
  status: z.enum(SESSION_STATUSES),
  paymentOrderId: id.nullable(),
  orderNo: text.nullable(),
  creatorUserId: text,
  months: z.array(month),
  projectCompanies: z
    .array(z.strictObject({ projectCompanyId: id, projectCompanyName: text.nullable() }))
    .nullable()
    .meta({
      description: 'Only bills of these project companies can be selected. Null: all project companies.',
    }),
  /** The version that the submit builds. Null: the session was not submitted. */
  paymentOrderVersionId: id.nullable(),
  /** True: the selection is no longer valid and cannot be submitted. */
  invalidatedFlag: z.boolean(),
  invalidatedReason: text.nullable(),
  failurePhase: text.nullable(),
  failureReason: text.nullable(),
  /** Grows by one with each change of the session. */
  stateVersion: count,
  ...times,
};

const sessionDetailFields = {
  ...sessionFields,
  selection: z.strictObject({
    /** The number of selected bills. */
    chosen: count,
    amount: money.meta({ description: 'The amount of the selected bills that is payable now, in CNY.' }),
    /** How many of them were selected by id, and not by a filter. */
    named: count,
    /** The bills that the last submit left out, by reason. */
    dropped: z.array(z.strictObject({ reason: text, bills: count })),
  }),
  toSubmit: z.strictObject({ billCount: count, amount: money }).meta({
    description:
      'The selected bills, including bills that the last submit left out. Send this value as `expected` when you submit.',
  }),
  outdated,
  /** How many of the snapshots that were requested for the session's months are not created yet. */
  missingSnapshots: count,
  locks: z
    .strictObject({ held: count, released: count })
    .meta({ description: 'Bill locks that submits of this session hold, and that they have released.' }),
  /** The progress of each phase of the submit. */
  phases: z.array(
    z.strictObject({
      id,
      batchPhase: z.enum(BATCH_PHASES),
      batchStatus: z.enum(BATCH_STATUSES),
      /** How many items one transaction processes. Null: the default of the phase. */
      batchSize: count.nullable(),
      /** The phase continues after this id. `'0'`: nothing was processed yet. */
      lastItemId: id,
      processedCount: count,
      lastErrorCode: text.nullable(),
      lastErrorMessage: text.nullable(),
    }),
  ),
};
const session = namedSchema('PaymentSessionDetail', z.strictObject(sessionDetailFields));

const listRoute = list('GET /payment-sessions', {
  id: 'listSessions',
  summary: 'List selection sessions',
  duties: ['platform'],
  filters: {
    partnerOrgId: filter.partnerOrgId,
    status: filter.oneOf(SESSION_STATUSES, 'Only sessions in this status.'),
    stationSelection: filter.id(
      'Only sessions in which bills of the stations of this selection were chosen.',
    ),
  },
  item: namedSchema('PaymentSession', z.strictObject(sessionFields)),
  pageName: 'PaymentSessions',
  file: {
    name: { en: 'payment-sessions', zh: '付款提交' },
    columns: [
      'id',
      'partnerName',
      'status',
      column('months', 'Months', '账期'),
      'orderNo',
      CREATOR_USER_ID_COLUMN,
      'createTime',
      'updateTime',
    ],
    words: { status: SESSION_STATUS_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const { items, nextCursor } = await listSessions(store, given, { beforeId: readIdCursor(cursor), limit });
    return { items: await sessionViews(store, items), nextCursor };
  },
});

const payableMonthsRoute = show('GET /partners/{partnerOrgId}/payable-months', {
  id: 'showPayableMonths',
  summary: 'Show the months in which a partner has bills that a new order would take',
  ids: { partnerOrgId: noSuchPartner },
  filters: { projectCompanyIds: filter.ids('Only bills of these project companies.', COMPANIES_MAX) },
  answer: namedSchema('PayableMonths', z.strictObject({ months: z.array(month) })),
  async read({ store }, { path: { partnerOrgId } }, { projectCompanyIds }) {
    if ((await findPartner(store, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
    return { months: await listPayableMonths(store, partnerOrgId, projectCompanyIds) };
  },
});

const dueRoute = show('GET /partners/{partnerOrgId}/due-payment', {
  id: 'showDuePayment',
  summary: 'Show what an order of all due bills of a partner would pay, and what it would leave out',
  duties: ['platform'],
  takesLong: true,
  ids: { partnerOrgId: noSuchPartner },
  answer: namedSchema(
    'DuePayment',
    z.strictObject({
      ...billsAndAmount.shape,
      months: z.array(month),
      companies: z.array(
        z.strictObject({
          projectCompanyId: id.nullable(),
          projectCompanyName: text.nullable(),
          payingAccount: z.strictObject({ id, bankName: text, lastFour: text }).nullable(),
          ...billsAndAmount.shape,
          expected: z.strictObject({ transfers: count, files: count }).nullable().meta({
            description:
              'The transfers and bank files with the present payees and template, if no bill is excluded. Null without a paying account.',
          }),
        }),
      ),
      leftOut: z
        .array(z.strictObject({ obstacle, ...billsAndAmount.shape }))
        .meta({ description: 'The other unpaid bills that are in no order, by their first obstacle.' }),
      submittingOrderIds: z
        .array(id)
        .meta({ description: 'The orders that are still being submitted. Their submits must finish first.' }),
      approvers: z.array(text).meta({ description: 'The named approvers, who cannot submit.' }),
      fingerprint: text,
    }),
  ),
  read: async ({ store }, { path: { partnerOrgId }, response }) => ({
    ...(await previewDue(store, partnerOrgId, (share) => reportProgress(response, share), {
      withTransfers: true,
    })),
    approvers: await listApprovers(store, partnerOrgId),
  }),
});

const payDueRoute = command('POST /partners/{partnerOrgId}/due-payment', {
  id: 'payDue',
  summary: 'Submit an order of all due bills of a partner, if they have not changed since the preview',
  duties: ['platform'],
  takesLong: true,
  role: 'clerk',
  status: 202,
  ids: { partnerOrgId: noSuchPartner },
  body: z.strictObject({ fingerprint: z.string().max(64) }),
  answer: namedSchema(
    'StartedDuePayment',
    z.strictObject({
      paymentOrderId: id
        .nullable()
        .meta({ description: 'Null: the bills are being prepared. Repeat the request.' }),
    }),
  ),
  async run({ store }, { fingerprint }, { path, operator, response }) {
    const people = { actor: operator.name, creatorUserId: creatorOf(operator, undefined) };
    const report = (share: number) => reportProgress(response, share);
    return { paymentOrderId: await payDue(store, path.partnerOrgId, fingerprint, people, report) };
  },
});

const openRoute = command('POST /payment-sessions', {
  id: 'openSession',
  summary: 'Open a selection session',
  role: 'clerk',
  duties: ['platform'],
  status: 201,
  body: z.strictObject({
    mode: z.enum(SESSION_MODES).default('NEW'),
    partnerOrgId: fields.id,
    months: fields.months,
    projectCompanyIds: z
      .array(fields.id)
      .min(1)
      .max(COMPANIES_MAX)
      // `BigInt` removes leading zeros, so that the ids equal those from the database.
      .transform((ids) => [...new Set(ids.map((one) => String(BigInt(one))))])
      .optional()
      .meta({
        description:
          'With mode NEW: only bills of these project companies can be selected. Default: all project companies.',
      }),
    /** The person who is responsible for the session. Default: the signed-in user. */
    creatorUserId: fields.userId.optional(),
    paymentOrderId: fields.id.optional(),
  }),
  // `snapshotStations` is the number of stations for which missing snapshots were requested.
  answer: namedSchema('OpenedPaymentSession', session.extend({ snapshotStations: count })),
  async run({ store, observer }, { creatorUserId, paymentOrderId = null, ...body }, { operator }) {
    await requireCompanies(store, body.projectCompanyIds ?? []);
    const requested = { ...body, creatorUserId: creatorOf(operator, creatorUserId), paymentOrderId };
    const { sessionId, snapshotStations } = await openSession(store, requested, operator.name);
    return { ...(await showSession({ store, observer }, sessionId)), snapshotStations };
  },
});

async function requireCompanies(db: Db, ids: readonly string[]): Promise<void> {
  const names = await listCompanyNames(db, ids);
  const unknown = ids.find((one) => !names.has(one));
  if (unknown !== undefined) throw noSuchCompany(unknown, 'invalid');
}

/** Only the admin token may act for somebody else: an order is revised by its responsible person (PAY-1). */
function creatorOf({ name }: Operator, requestedCreator: string | undefined): string {
  const operator = name.slice(0, fields.USER_ID_LENGTH_MAX);
  if (requestedCreator === undefined || requestedCreator === operator) return operator;
  if (namesAdminToken(name)) return requestedCreator;
  throw new RefusedError('forbidden', 'OTHER_CREATOR', {
    en: `You are signed in as ${operator} and cannot select bills as ${requestedCreator}. Leave creatorUserId out.`,
    zh: `您已登录为 ${operator}，不能以 ${requestedCreator} 的名义选单。请不要填写 creatorUserId。`,
  });
}

const showRoute = show('GET /payment-sessions/{id}', {
  id: 'showSession',
  summary: 'Show a selection session',
  duties: ['platform'],
  ids: { id: noSuchSession },
  answer: session,
  read: (context, { path }) => showSession(context, path.id),
});

const change = z.enum(SELECTION_CHANGES).default('REPLACE').meta({
  description:
    'REPLACE: select these bills instead of all others. ADD, REMOVE: change the selection by these bills.',
});

const selectRoute = command('POST /payment-sessions/{id}/bills', {
  id: 'selectBills',
  summary: 'Select bills by month, station or id, or select the bills of the order that is being revised',
  duties: ['platform'],
  takesLong: true,
  role: 'clerk',
  ids: { id: noSuchSession },
  body: z.union([
    z.strictObject({ change, partnerBillIds: z.array(fields.id).min(1).max(BILL_IDS_MAX) }),
    z.strictObject({
      change,
      orderBills: z
        .literal(true)
        .meta({ description: 'The bills that are currently locked by the order that is being revised.' }),
    }),
    z.strictObject({
      change,
      unpayable: z
        .literal(true)
        .meta({ description: 'With REMOVE: the selected bills that cannot be paid any more.' }),
    }),
    z
      .strictObject({
        change,
        months: fields.months.optional(),
        stationSelection: fields.id
          .optional()
          .meta({ description: 'Only the stations of this selection; see POST /station-selections.' }),
      })
      .transform(({ change, months = null, stationSelection = null }) => ({
        change,
        months,
        stationSelection,
      })),
  ]),
  answer: session,
  async run({ store, observer }, { change, ...bills }, { path, operator }) {
    await requireOwnSession(store, operator, path.id);
    if ('stationSelection' in bills && bills.stationSelection !== null)
      await requireStationList(store, bills.stationSelection);
    await selectBills(store, path.id, { change, bills }, operator.name);
    return showSession({ store, observer }, path.id);
  },
});

const submitRoute = command('POST /payment-sessions/{id}/submit', {
  id: 'submitSession',
  summary: 'Submit a session: build and publish the payment order',
  duties: ['platform'],
  takesLong: true,
  role: 'clerk',
  status: 202,
  ids: { id: noSuchSession },
  // `batchSize` sets how many bills or bill locks one transaction of the submit handles.
  body: z.strictObject({
    batchSize: z.int().min(1).max(BATCH_SIZE_MAX).optional(),
    expected: z
      .strictObject({ billCount: z.int().min(0), amount: fields.amount })
      .optional()
      .meta({
        description:
          'The session’s `toSubmit`, as the clerk saw it. If it has changed, nothing is submitted.',
      }),
  }),
  answer: namedSchema(
    'StartedSubmit',
    z.strictObject({ paymentOrderId: id, paymentOrderVersionId: id, taskCode: text }),
  ),
  async run({ store }, options, { path, operator }) {
    await requireOwnSession(store, operator, path.id);
    return submitSession(store, path.id, operator.name, options);
  },
});

const cancelRoute = command('POST /payment-sessions/{id}/cancel', {
  id: 'cancelSession',
  summary: 'Cancel a selection session',
  role: 'clerk',
  duties: ['platform'],
  ids: { id: noSuchSession },
  body: reasonBody,
  answer: session,
  async run({ store, observer }, { reason = null }, { path, operator }) {
    await cancelPaymentSession(store, path.id, { actor: operator.name, reason });
    return showSession({ store, observer }, path.id);
  },
});

export const SESSION_ROUTES = [
  listRoute,
  payableMonthsRoute,
  dueRoute,
  payDueRoute,
  openRoute,
  showRoute,
  listCandidatesRoute,
  showCandidateTotals,
  listChosenRoute,
  selectRoute,
  submitRoute,
  cancelRoute,
] as const;

/** A session belongs to the person who opened it (PAY-1). Other people can only cancel it. */
async function requireOwnSession(db: Db, { name }: Operator, id: string): Promise<void> {
  if (namesAdminToken(name)) return;
  const session = await findSession(db, id);
  // The caller's next step refuses a session that does not exist.
  if (session === null || session.creatorUserId === name) return;
  const { creatorUserId, mode } = session;
  const detail =
    mode === 'REVISE'
      ? {
          en: `Only ${creatorUserId} can change and submit this revision. If you are to revise the payment order, it must be handed over to you.`,
          zh: `只有 ${creatorUserId} 可以更改和提交此次修改。如需由您修改，请先将付款单移交给您。`,
        }
      : {
          en: `Only ${creatorUserId} can change and submit this selection. Open a selection of your own to pay these bills.`,
          zh: `只有 ${creatorUserId} 可以更改和提交此次选单。如需付款，请自己新建选单。`,
        };
  throw new RefusedError('forbidden', 'OTHER_CREATOR', detail);
}

async function showSession(reader: FiguresReader, id: string) {
  const { store: db } = reader;
  const session = await findListedSession(db, id);
  if (session === null) throw noSuchSession(id);
  const { partnerOrgId, paymentOrderId, paymentOrderVersionId: versionId, months } = session;
  const { figures, outdated } = await readSelectionFigures(reader, {
    ...session,
    targetPaymentOrderId: paymentOrderId,
  });
  const [view] = await sessionViews(db, [session]);
  return {
    ...view!,
    selection: selectionView(figures.chosen),
    toSubmit: totalOfChosen(figures.chosen),
    outdated,
    missingSnapshots: await countSnapshotsToCreate(db, partnerOrgId, months),
    // A session has no version before it is submitted.
    phases: versionId === null ? [] : await listBatches(db, versionId),
    locks: figures.locks,
  };
}

/**
 * The group without a reason has the selected bills; `named` counts those that were selected by id. The other groups
 * have the bills that the last submit left out, by reason.
 */
function selectionView(groups: readonly ChosenGroup[]) {
  const chosen = groups.find((group) => group.reason === null);
  return {
    chosen: Number(chosen?.bills ?? 0),
    amount: chosen?.amount ?? '0.00',
    named: Number(chosen?.named ?? 0),
    dropped: groups.flatMap(({ reason, bills }) =>
      reason === null ? [] : [{ reason, bills: Number(bills) }],
    ),
  };
}

async function sessionViews(db: Db, rows: readonly ListedSession[]) {
  const names = await listCompanyNames(db, [...new Set(rows.flatMap((row) => row.projectCompanyIds ?? []))]);
  const companyOf = (id: string) => ({ projectCompanyId: id, projectCompanyName: names.get(id) ?? null });
  return rows.map(({ projectCompanyIds, ...row }) => ({
    ...row,
    projectCompanies: projectCompanyIds?.map(companyOf) ?? null,
    invalidatedFlag: row.invalidatedFlag === 1,
    ...isoTimes(row),
  }));
}
