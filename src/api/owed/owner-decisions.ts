/** Clerks' decisions about owners' accounts: one clerk asks, and another approves (OWE-6). */

import { z } from 'zod';
import {
  approveDecisions,
  noSuchDecision,
  type Outcome,
  readDecisionWarnings,
  rejectDecisions,
  requestDecisions,
  requestUndoing,
} from '../../actions/owed/decide.ts';
import { isId } from '../../domain/ids.ts';
import { maskCardNumbers } from '../../domain/masked.ts';
import { amountInForceOf } from '../../domain/owed/decision-amounts.ts';
import { describeEffects, worthsOf } from '../../domain/owed/decision-options.ts';
import { DECISION_KIND_WORDS, DECISION_KINDS, OWED_REASONS } from '../../domain/owed/owed-words.ts';
import type { Plan } from '../../domain/owed/plan-decision.ts';
import { SETTLEMENT_STATUSES } from '../../domain/payments/overpayments/overpayment.ts';
import { SETTLEMENT_STATUS_WORDS } from '../../domain/payments/overpayments/overpayment-words.ts';
import type { Language } from '../../domain/text.ts';
import type { Db } from '../../store/db.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { findDecisionPage, listNamedDecisions } from '../../store/owed/decisions.ts';
import { APPROVAL_COLUMNS } from '../approval-columns.ts';
import * as fields from '../body-fields.ts';
import { id, instant, money, month, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { command, list } from '../route.ts';
import { MUST_BE_ID, message } from '../schema-texts.ts';
import { AMOUNT_IN_FORCE, amountInForce, markingUndos } from './decision-export.ts';
import { acceptedOwnerWarnings, ownerWarnings, warningsIn } from './warnings.ts';

const AT_ONCE_MAX = 500;
const maskedReason = fields.reason.overwrite(maskCardNumbers);

export const hasPendingDecision = z.boolean().meta({
  description:
    'A request about this owner awaits approval. Until it is decided, only a postponement can be requested or undone.',
});

export const effectFields = {
  parts: z
    .array(
      z.strictObject({ partnerOrgId: id, billYearMonth: month, reason: z.enum(OWED_REASONS), amount: money }),
    )
    .meta({ description: 'The open items to which the decision applies. Their amounts are positive.' }),
  bills: z
    .array(
      z.strictObject({
        partnerBillId: id,
        partnerOrgId: id,
        billYearMonth: month,
        from: money,
        to: money
          .nullable()
          .meta({ description: 'The adjusted amount. Null: the amount that the partner asks for applies.' }),
      }),
    )
    .meta({ description: 'The bills whose amount due the decision adjusts upward or downward.' }),
  effects: z.array(text).meta({ description: '`parts` and `bills` in words.' }),
};

export function effectsOf(plan: Omit<Plan, 'amount'>, language: Language) {
  return {
    parts: plan.parts.map(({ month: billYearMonth, paymentId: _, ...item }) => ({ ...item, billYearMonth })),
    bills: plan.bills.map(worthsOf),
    effects: describeEffects(plan, language),
  };
}

const decision = namedSchema(
  'OwnerDecision',
  z.strictObject({
    id,
    platformStationId: id,
    platformStationNo: text.nullable(),
    stationId: id
      .nullable()
      .meta({ description: 'The station’s newest mapping, for /stations/{stationId}/months.' }),
    ownerId: id,
    householdName: text.nullable().meta({ description: 'The owner’s name at the time of the request.' }),
    kind: z.enum(DECISION_KINDS),
    amount: money,
    amountInForce,
    partReason: z.enum(OWED_REASONS).nullable(),
    billYearMonth: month.nullable(),
    untilMonth: month.nullable(),
    ...effectFields,
    warnings: ownerWarnings.meta({
      description: 'Warnings based on the current books, while the decision is awaiting approval.',
    }),
    undoesDecisionId: id.nullable().meta({
      description: 'Set if this decision undoes an earlier decision: the id of the earlier decision.',
    }),
    hasPendingDecision,
    reason: text,
    status: z.enum(SETTLEMENT_STATUSES),
    requestedBy: text,
    createTime: instant,
    decidedBy: text.nullable(),
    decidedTime: instant.nullable(),
    decisionReason: text.nullable(),
  }),
);

/** Newest first. */
async function readDecisions(db: Db, ids: readonly string[], language: Language) {
  const decisions = await listNamedDecisions(db, ids);
  const warningsOf = await readDecisionWarnings(db, decisions);
  return decisions.map((one) => ({
    ...one,
    amountInForce: amountInForceOf(one),
    hasPendingDecision: Number(one.hasPendingDecision) === 1,
    warnings: warningsIn(language, warningsOf.get(one.id) ?? []),
    ...effectsOf(one, language),
    createTime: isoInstant(one.createTime),
    decidedTime: instantOrNull(one.decidedTime),
  }));
}

const outcomes = namedSchema(
  'OwnerDecisionOutcomes',
  z.strictObject({
    items: z
      .array(
        z.strictObject({
          decision: decision.nullable().meta({ description: 'Null: this item of the request was refused.' }),
          refusal: z.strictObject({ code: text, message: text }).nullable(),
        }),
      )
      .meta({
        description:
          'The outcomes in the order of the request. Each item succeeds or is refused independently.',
      }),
  }),
);

async function answerWith(db: Db, all: readonly Outcome[], language: Language) {
  const ids = all.flatMap((one) => ('decision' in one ? one.decision.id : []));
  const byId = new Map((await readDecisions(db, ids, language)).map((one) => [one.id, one]));
  const items = all.map((one) =>
    'decision' in one
      ? { decision: byId.get(one.decision.id)!, refusal: null }
      : { decision: null, refusal: { code: one.refusal.code, message: one.refusal.message[language] } },
  );
  return { items };
}

const listRoute = list('GET /owner-decisions', {
  id: 'listOwnerDecisions',
  summary: 'List the decisions about owners’ accounts',
  duties: ['approval'],
  filters: {
    status: filter.oneOf(SETTLEMENT_STATUSES, 'Only decisions in this status.'),
    platformStationId: filter.id('Only decisions about this station of ours.'),
    stationSelection: filter.stationSelection,
  },
  item: decision,
  pageName: 'OwnerDecisions',
  file: {
    name: { en: 'owner-decisions', zh: '户主账目处理' },
    columns: [
      'id',
      'platformStationNo',
      'householdName',
      'kind',
      'amount',
      column('effects', 'Effect', '处理内容'),
      column('untilMonth', 'Waits until', '延后至'),
      column('undoesDecisionId', 'Undoes', '撤销的处理'),
      ...APPROVAL_COLUMNS,
      AMOUNT_IN_FORCE,
    ],
    rowOf: markingUndos(DECISION_KIND_WORDS),
    words: { kind: DECISION_KIND_WORDS, status: SETTLEMENT_STATUS_WORDS },
  },
  async read({ store }, given, { cursor, limit }, { language }) {
    const { ids, nextCursor } = await findDecisionPage(store, given, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return { items: await readDecisions(store, ids, language), nextCursor };
  },
});

/** The first owner has the id 0. */
const anyId = z
  .string()
  .refine(isId, MUST_BE_ID)
  .overwrite((given) => given.replace(/^0+(?=\d)/, ''));
const ids = z.array(anyId).min(1).max(AT_ONCE_MAX);

const requestRoute = command('POST /owner-decisions', {
  id: 'requestOwnerDecisions',
  summary:
    'Request one kind of decision for many owners’ accounts; every kind except WAIT needs a second approval',
  role: 'clerk',
  body: z
    .strictObject({
      kind: z.enum(DECISION_KINDS),
      reason: maskedReason,
      partReason: z
        .enum(OWED_REASONS)
        .optional()
        .meta({ description: 'Only the open items with this reason.' }),
      untilMonth: fields.billMonth.optional().meta({ description: 'With WAIT: 1 to 24 months ahead.' }),
      accounts: z
        .array(
          z.strictObject({
            platformStationId: anyId,
            ownerId: anyId,
            amount: fields.positiveAmount
              .optional()
              .meta({ description: 'Default: the largest amount to which the decision can apply.' }),
            month: fields.billMonth
              .optional()
              .meta({ description: 'Only the open items or the bill of this month.' }),
          }),
        )
        .min(1)
        .max(AT_ONCE_MAX),
    })
    .refine(({ kind, untilMonth }) => (kind === 'WAIT') === (untilMonth !== undefined), {
      path: ['untilMonth'],
      error: message({
        en: 'must be given with WAIT, and only then',
        zh: '延后处理时必须填写，其他方式不能填写',
      }),
    }),
  answer: outcomes,
  async run({ store }, { accounts, partReason = null, untilMonth = null, ...terms }, { operator, language }) {
    const requests = accounts.map(({ amount = null, month = null, ...account }) => ({
      ...terms,
      ...account,
      ...{ partReason, untilMonth, amount, month },
    }));
    return answerWith(store, await requestDecisions(store, requests, operator.name), language);
  },
});

const approveRoute = command('POST /owner-decisions/approve', {
  id: 'approveOwnerDecisions',
  summary: 'Approve decisions that somebody else asked for; the admin token cannot',
  role: 'clerk',
  duties: ['approval'],
  body: z.strictObject({ ids, reason: maskedReason.optional(), acceptedWarnings: acceptedOwnerWarnings }),
  answer: outcomes,
  async run({ store }, { ids, reason = null, acceptedWarnings }, { operator, language }) {
    return answerWith(
      store,
      await approveDecisions(store, ids, reason, operator, acceptedWarnings),
      language,
    );
  },
});

const rejectRoute = command('POST /owner-decisions/reject', {
  id: 'rejectOwnerDecisions',
  summary: 'Reject or withdraw decisions that are awaiting approval',
  role: 'clerk',
  duties: ['approval'],
  body: z.strictObject({ ids, reason: maskedReason }),
  answer: outcomes,
  async run({ store }, { ids, reason }, { operator, language }) {
    return answerWith(store, await rejectDecisions(store, ids, reason, operator.name), language);
  },
});

const undoRoute = command('POST /owner-decisions/{id}/undo', {
  id: 'undoOwnerDecision',
  summary:
    'Request to undo an approved decision; the response is a new decision, which needs a second approval unless it ends a WAIT',
  role: 'clerk',
  ids: { id: noSuchDecision },
  body: z.strictObject({ reason: maskedReason }),
  answer: decision,
  async run({ store }, { reason }, { path, operator, language }) {
    const undoing = await requestUndoing(store, path.id, reason, operator.name);
    return (await readDecisions(store, [undoing.id], language))[0]!;
  },
});

export const OWNER_DECISION_ROUTES = [listRoute, requestRoute, approveRoute, rejectRoute, undoRoute] as const;
