/** Partners with their settings and their pause. */

import { z } from 'zod';
import { route as stageDefinitions } from '../../../queues/route.ts';
import { noSuchPartner } from '../../actions/ledger/refusals.ts';
import { previewBasisChange } from '../../actions/partners/change-basis.ts';
import { changePartner, mergeCaps } from '../../actions/partners/change-partner.ts';
import { createPartner } from '../../actions/partners/create-partner.ts';
import { previewFlowChange } from '../../actions/partners/preview-flow-change.ts';
import { AMOUNT_PATTERN, toDecimals } from '../../domain/decimal-text.ts';
import {
  basisTermsOf,
  PAYMENT_BASES,
  PAYMENT_CYCLES,
  type PaymentBasis,
  ROUNDING_ALLOWANCE_MAX,
} from '../../domain/ledger/payment-terms.ts';
import { PAYMENT_BASIS_WORDS, PAYMENT_CYCLE_WORDS } from '../../domain/ledger/term-words.ts';
import { CAP_MAX, PAYMENT_FLOWS } from '../../domain/partners/partner.ts';
import { STAGES, type StageName } from '../../domain/tasks/stage.ts';
import { PARTNER_NAME_LENGTH_MAX } from '../../domain/text-lengths.ts';
import type { Engine } from '../../engine/engine.ts';
import { changePartnerPause } from '../../engine/pause.ts';
import type { Db } from '../../store/db.ts';
import { instantOrNull, isoInstant } from '../../store/instant.ts';
import { findListedPartner, type ListedPartner, listPartners } from '../../store/partners/partner-lists.ts';
import { findPartner, type PartnerRow } from '../../store/partners/partners.ts';
import type { PauseChange } from '../../store/tasks/pauses.ts';
import { checkReason } from '../access/require-reason.ts';
import { checkRole } from '../access/require-role.ts';
import { billMonth, id as positiveId, signedAmount } from '../body-fields.ts';
import { confirms } from '../confirmations.ts';
import {
  count,
  id,
  instant,
  money,
  month,
  namedSchema,
  pause,
  stationFields,
  text,
  times,
} from '../fields.ts';
import { filter } from '../filters.ts';
import { amountColumn, column } from '../headings.ts';
import { reportProgress } from '../late-answers.ts';
import { paymentBasis, paymentCycle } from '../ledger/fields.ts';
import { pageOf, readIdCursor } from '../list-parameters.ts';
import { authorOf, reasonBody, reasonForAudit } from '../reason-body.ts';
import { ROUTED_STAGES, readPathId } from '../refusals.ts';
import { command, list, show } from '../route.ts';
import { AMOUNT_NEEDED, IS_BLANK, message } from '../schema-texts.ts';

const partnerFields = {
  partnerOrgId: id,
  orgCode: text,
  name: text,
  paymentFlow: z.enum(PAYMENT_FLOWS).nullable().meta({
    description:
      'Whether we pay this partner’s households. Null: not decided yet; the partner’s bills wait for the decision.',
  }),
  versioned: z.boolean().meta({ description: 'Whether each pushed bill must carry a `dataVersion`.' }),
  tolerance: money.meta({ description: 'Bills that differ by this much or less count as equal.' }),
  keepsVerdicts: z
    .boolean()
    .meta({ description: 'Whether a bill that is pushed again unchanged keeps its verdict.' }),
  autoVerifyUpTo: money.nullable().meta({
    description:
      'Bills that equal ours exactly are verified automatically up to this rent or proposal. Null: automatic verification is off.',
  }),
  paymentBasis,
  paymentBasisFrom: month.nullable().meta({
    description:
      'The first month of the payment basis. Earlier bills keep the former basis. Null: the basis applies to all months.',
  }),
  paymentCycle: paymentCycle.nullable(),
  roundingAllowance: money.meta({
    description:
      'The total by which an owner may be overpaid or underpaid because of rounding. At most 10.00.',
  }),
  comparesDeductions: z.boolean().meta({
    description:
      'With the payment basis PROPOSAL: whether deduction and frozen amount are compared, beside the rent.',
  }),
  paysToPayees: z.boolean().meta({
    description:
      'Whether a bill can be paid only with an approved payee and paying account. The payment list then includes both accounts.',
  }),
  paused: z.boolean(),
  pause: pause.nullable(),
  caps: z.partialRecord(z.enum(STAGES), count).meta({
    description: 'How many pieces of work run at the same time, by stage.',
  }),
  ...times,
};
const partner = namedSchema('Partner', z.strictObject(partnerFields));
const listedPartner = namedSchema(
  'ListedPartner',
  z.strictObject({
    ...partnerFields,
    stationCount: count,
    incompleteStationCount: count.meta({ description: 'Stations without a platform station.' }),
    liveKeyCount: count.meta({ description: 'API keys that are not revoked.' }),
    lastPushAt: instant.nullable(),
  }),
);

/** Whether we pay the partner's bills. Null means that this is not decided yet. */
const paymentFlow = z.enum(PAYMENT_FLOWS).nullable();

/**
 * By how many CNY the partner's bill may differ from ours and still match. A JSON number keeps its digits as they were
 * written; see `read-body.ts` (DEC-1, DEC-6).
 */
export const tolerance = z
  .union([z.string(), z.number()])
  .transform(String)
  .refine((text) => AMOUNT_PATTERN.test(text), AMOUNT_NEEDED)
  .transform((text) => toDecimals(text, 2));

/** An amount, written like a tolerance. Null turns the automatic verification off (VER-13). */
const autoVerifyUpTo = tolerance.nullable();

const roundingAllowance = tolerance.refine(
  (text) => Number(text) <= ROUNDING_ALLOWANCE_MAX,
  message({ en: `must be at most ${ROUNDING_ALLOWANCE_MAX}`, zh: `不能超过 ${ROUNDING_ALLOWANCE_MAX}` }),
);

/** A cap is the partner's number of slots at a stage. Null resets it to the stage's default. */
const caps = z.partialRecord(
  z.enum(ROUTED_STAGES as [StageName, ...StageName[]]),
  z
    .int()
    .min(
      1,
      message({
        en: 'must be at least 1; to stop work for a partner, pause it',
        zh: '必须至少为 1；如需停止处理该合作方，请将其暂停',
      }),
    )
    .max(CAP_MAX)
    .nullable(),
);

/** Sorted by id, so that a partner always has the same position in the list. */
const listAll = list('GET /partners', {
  id: 'listPartners',
  summary: 'List partners',
  duties: ['platform', 'approval', 'treasury'],
  filters: {
    search: filter.text('Only partners with this text in their name or organisation code, or with this id.'),
    paused: filter.flag('True: only paused partners. False: only the others.'),
  },
  pageName: 'Partners',
  item: listedPartner,
  file: {
    name: { en: 'partners', zh: '合作方' },
    columns: [
      'partnerOrgId',
      column('orgCode', 'Code', '机构代码'),
      'name',
      column('paymentFlow', 'Paid by us', '由我方付款'),
      amountColumn('tolerance', 'Tolerance', '容差'),
      column('paused', 'Paused', '已暂停'),
      'stationCount',
      column('incompleteStationCount', 'Stations without ours', '未关联电站数'),
      column('liveKeyCount', 'Valid keys', '有效密钥数'),
      column('lastPushAt', 'Last push at', '最近报送时间'),
      'createTime',
      column('keepsVerdicts', 'Unchanged bills keep their verdict', '未变账单保留核对结果'),
      amountColumn('autoVerifyUpTo', 'Verified automatically up to', '自动核对上限'),
      column('paymentBasis', 'Basis of payment', '付款依据'),
      column('paymentCycle', 'Payment cycle', '付款周期'),
      column('paysToPayees', 'Pays to payees', '按收款账户付款'),
      amountColumn('roundingAllowance', 'Rounding allowance', '允许尾差'),
    ],
    words: { paymentBasis: PAYMENT_BASIS_WORDS, paymentCycle: PAYMENT_CYCLE_WORDS },
  },
  async read({ store }, given, { cursor, limit }) {
    const partners = await listPartners(store, given, { afterId: readIdCursor(cursor), limit: limit + 1 });
    return pageOf(partners, limit, (last) => last.partnerOrgId, listedPartnerView);
  },
});

const create = command('POST /partners', {
  id: 'createPartner',
  summary: 'Create a partner',
  role: 'admin',
  publicIn: 'other',
  status: 201,
  body: z.strictObject({
    partnerOrgId: positiveId.optional().meta({ description: 'If it is left out, an id is generated.' }),
    orgCode: z
      .string()
      .regex(
        /^[A-Za-z0-9_-]{1,32}$/,
        message({ en: 'must be 1 to 32 letters, digits, _ or -', zh: '必须是 1 至 32 个字母、数字、_ 或 -' }),
      )
      .optional()
      .meta({ description: 'If it is left out, a code is generated, and the name must be new.' }),
    name: z.string().trim().min(1, IS_BLANK).max(PARTNER_NAME_LENGTH_MAX),
    /** Whether we pay the partner's bills. Undecided (null) by default, so that nothing is paid by mistake (DIF-6). */
    paymentFlow: paymentFlow.default(null),
    /** True if each pushed bill must have a `dataVersion`. */
    versioned: z.boolean().default(false),
    tolerance: tolerance.default('0.00'),
    keepsVerdicts: z.boolean().default(false),
    autoVerifyUpTo: autoVerifyUpTo.default(null),
    paymentBasis: z.enum(PAYMENT_BASES).default('RENT'),
    paymentCycle: z.enum(PAYMENT_CYCLES).nullable().default(null),
    roundingAllowance: roundingAllowance.default('0.00'),
    comparesDeductions: z.boolean().default(true),
    paysToPayees: z.boolean().default(false),
    /** The number of slots, by stage. Stages that are left out have their default. */
    caps: caps.default({}),
  }),
  answer: partner,
  async run({ store }, body, { operator }) {
    return getPartner(
      store,
      await createPartner(store, { ...body, caps: mergeCaps({}, body.caps) }, operator.name),
    );
  },
});

const showOne = show('GET /partners/{partnerOrgId}', {
  id: 'showPartner',
  summary: 'Show a partner with its terms, stations, keys and last push',
  ids: { partnerOrgId: noSuchPartner },
  answer: listedPartner,
  async read({ store }, { path }) {
    const found = await findListedPartner(store, path.partnerOrgId);
    if (found === null) throw noSuchPartner(path.partnerOrgId);
    return listedPartnerView(found);
  },
});

const change = command('PUT /partners/{partnerOrgId}', {
  id: 'changePartner',
  summary: 'Change a partner: pause, limits, payment flow, tolerance, terms for verdicts',
  role: 'admin',
  publicIn: 'other',
  takesLong: true,
  ids: { partnerOrgId: noSuchPartner },
  body: z
    .strictObject({
      paused: z.boolean().optional(),
      caps: caps.optional(),
      paymentFlow: paymentFlow.optional(),
      affectedRent: confirms(
        ['FLOW_AFFECTS_MONEY'],
        signedAmount.optional(),
        'With a new `paymentFlow`: `amount` of `previewFlowChange`, unless no station is affected.',
      ),
      unsettled: confirms(
        ['FLOW_AFFECTS_MONEY'],
        z
          .strictObject({ ownersOwe: signedAmount, mayOwe: signedAmount, mayBeOverpaid: signedAmount })
          .optional(),
        'With a change to DISABLED: `ownersOwe` and `undecided` of `previewFlowChange`, unless all are 0.',
      ),
      tolerance: tolerance.optional(),
      keepsVerdicts: z.boolean().optional(),
      autoVerifyUpTo: autoVerifyUpTo.optional(),
      paymentBasis: z.enum(PAYMENT_BASES).optional(),
      paymentBasisFrom: billMonth.nullable().optional().meta({
        description: 'With `paymentBasis`. Default: the month after the last one with a payment or an order.',
      }),
      withheldRent: confirms(
        ['WITHHELD_RENT'],
        tolerance.optional(),
        'With a new `paymentBasis`: `withheld.amount` of `previewBasisChange`, unless it is 0.',
      ),
      paymentCycle: z.enum(PAYMENT_CYCLES).nullable().optional(),
      roundingAllowance: roundingAllowance.optional(),
      comparesDeductions: z.boolean().optional(),
      paysToPayees: z.boolean().optional(),
      reason: reasonForAudit.optional(),
    })
    .refine(
      (body) => Object.keys(body).some((field) => field !== 'reason'),
      message({ en: 'must name at least one field to change', zh: '请至少填写一个要修改的字段' }),
    )
    .refine((body) => body.paymentBasisFrom == null || body.paymentBasis !== undefined, {
      error: message({ en: 'needs paymentBasis', zh: '须同时填写 paymentBasis' }),
      path: ['paymentBasisFrom'],
    }),
  answer: partner,
  async run(engine, body, call) {
    // Pausing and resuming also need what their own routes need (USR-4, USR-9).
    if (body.paused !== undefined) checkRole(call.request, 'operator');
    const changesTerms = [
      body.tolerance,
      body.keepsVerdicts,
      body.autoVerifyUpTo,
      body.paymentBasis,
      body.paymentCycle,
      body.roundingAllowance,
      body.comparesDeductions,
      body.paysToPayees,
    ].some((one) => one !== undefined);
    if (body.paused === true || changesTerms) checkReason(call.request, body.reason);
    await changePartner(engine, call.path.partnerOrgId, { ...body, ...authorOf(call, body.reason) });
    return getPartner(engine.store, call.path.partnerOrgId);
  },
});

const basisChange = show('GET /partners/{partnerOrgId}/basis-change', {
  id: 'previewBasisChange',
  summary:
    'Show from which month the payment basis can change, and the withheld rent that the change would leave unpaid',
  takesLong: true,
  ids: { partnerOrgId: noSuchPartner },
  filters: { fromMonth: filter.month('The first month of the new basis. Default: the earliest.') },
  answer: namedSchema(
    'BasisChange',
    z.strictObject({
      paymentBasis,
      earliestMonth: month.nullable().meta({
        description:
          'The earliest month from which the basis can change. Null: any month, because no bill is paid or in an order.',
      }),
      fromMonth: month.nullable(),
      withheld: z.strictObject({ stations: count, amount: money }).meta({
        description:
          'Our rent before `fromMonth` that is neither paid nor proposed. No later bill would pay it.',
      }),
      largest: z.array(z.strictObject({ ...stationFields, amount: money })),
    }),
  ),
  async read({ store }, { path: { partnerOrgId } }, { fromMonth }) {
    const other: PaymentBasis =
      (await getPartner(store, partnerOrgId)).paymentBasis === 'RENT' ? 'PROPOSAL' : 'RENT';
    const wanted = { paymentBasis: other, paymentBasisFrom: fromMonth };
    return { paymentBasis: other, ...(await previewBasisChange(store, partnerOrgId, wanted)) };
  },
});

const flowChange = show('GET /partners/{partnerOrgId}/flow-change', {
  id: 'previewFlowChange',
  summary: 'Show the unpaid rent that a change of who pays the households would affect',
  publicIn: 'other',
  takesLong: true,
  ids: { partnerOrgId: noSuchPartner },
  filters: {
    paymentFlow: filter.oneOf(
      PAYMENT_FLOWS,
      'ENABLED: the unpaid rent that is over, due or billed, which the partner may have paid. DISABLED: the unpaid rent that would no longer be listed. Default: the opposite of the partner’s setting.',
    ),
  },
  answer: namedSchema(
    'FlowChange',
    z.strictObject({
      stations: count,
      amount: money,
      months: z.array(z.strictObject({ month, amount: money })).meta({ description: 'Oldest first.' }),
      ownersOwe: money.meta({
        description: 'The owners’ debts, as a positive amount. Not part of `amount`.',
      }),
      undecided: z.strictObject({ mayOwe: money, mayBeOverpaid: money }).meta({
        description:
          'The differences of paid bills that await a verdict, which is possible only while we pay.',
      }),
    }),
  ),
  async read({ store }, { path: { partnerOrgId }, response }, query) {
    const other = (await getPartner(store, partnerOrgId)).paymentFlow === 'ENABLED' ? 'DISABLED' : 'ENABLED';
    return previewFlowChange(store, partnerOrgId, query.paymentFlow ?? other, (share) =>
      reportProgress(response, share),
    );
  },
});

const pausePartner = command('POST /partners/{partnerOrgId}/pause', {
  id: 'pausePartner',
  summary: 'Pause a partner: its pushes are accepted, and wait',
  role: 'operator',
  publicIn: 'control-plane',
  needsReason: true,
  body: reasonBody,
  answer: partner,
  run: (engine, { reason }, call) =>
    setPause(engine, call.path.partnerOrgId, { paused: true, ...authorOf(call, reason) }),
});

const resumePartner = command('POST /partners/{partnerOrgId}/resume', {
  id: 'resumePartner',
  summary: 'Resume a partner',
  role: 'operator',
  publicIn: 'control-plane',
  body: reasonBody,
  answer: partner,
  run: (engine, { reason }, call) =>
    setPause(engine, call.path.partnerOrgId, { paused: false, ...authorOf(call, reason) }),
});

export const PARTNER_ROUTES = [
  listAll,
  create,
  showOne,
  change,
  basisChange,
  flowChange,
  pausePartner,
  resumePartner,
] as const;

async function setPause(engine: Engine, pathId: string, wanted: PauseChange) {
  const partnerOrgId = readPathId(pathId, noSuchPartner);
  if (!(await changePartnerPause(engine, partnerOrgId, wanted))) throw noSuchPartner(partnerOrgId);
  return getPartner(engine.store, partnerOrgId);
}

async function getPartner(db: Db, partnerOrgId: string) {
  const found = await findPartner(db, partnerOrgId);
  if (found === null) throw noSuchPartner(partnerOrgId);
  return partnerView(found);
}

/** `caps` has the partner's number of slots at every stage: its own setting, or the stage's default (ENG-5). */
function partnerView(partner: PartnerRow) {
  return {
    partnerOrgId: partner.partnerOrgId,
    orgCode: partner.orgCode,
    name: partner.name,
    paymentFlow: partner.paymentFlow,
    versioned: partner.versioned,
    tolerance: partner.tolerance,
    keepsVerdicts: partner.keepsVerdicts,
    autoVerifyUpTo: partner.autoVerifyUpTo,
    ...basisTermsOf(partner.basisChanges),
    paymentCycle: partner.paymentCycle,
    roundingAllowance: partner.roundingAllowance,
    comparesDeductions: partner.comparesDeductions,
    paysToPayees: partner.paysToPayees,
    paused: partner.pause !== null,
    pause: partner.pause,
    caps: Object.fromEntries(
      stageDefinitions.map(({ stage, capDefault }) => [stage, partner.caps[stage] ?? capDefault]),
    ),
    createTime: isoInstant(partner.createTime),
    updateTime: isoInstant(partner.updateTime),
  };
}

function listedPartnerView(partner: ListedPartner) {
  const { stationCount, incompleteStationCount, liveKeyCount, lastPushAt } = partner;
  return {
    ...partnerView(partner),
    stationCount,
    incompleteStationCount,
    liveKeyCount,
    lastPushAt: instantOrNull(lastPushAt),
  };
}
