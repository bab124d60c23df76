/** The settlements of months that were paid more than their bill's amount due (OVP-2 to OVP-6). */

import { z } from 'zod';
import {
  approveSettlement,
  noSuchSettlement,
  noSuchSettlingBill,
  readRecoveryWarnings,
  rejectSettlement,
  requestSettlement,
  requestUndoing,
} from '../../../actions/payments/overpayments/settle-overpayment.ts';
import { amount, moneyText } from '../../../domain/money.ts';
import {
  OFFSET_WARNINGS,
  obstacleToOffset,
  offsettableOf,
  SETTLEMENT_STATUSES,
  warningsOf,
} from '../../../domain/payments/overpayments/overpayment.ts';
import {
  OFFSET_WARNING_WORDS,
  SETTLEMENT_KIND_WORDS,
  SETTLEMENT_STATUS_WORDS,
} from '../../../domain/payments/overpayments/overpayment-words.ts';
import { SETTLEMENT_KINDS } from '../../../domain/payments/overpayments/settlement-kinds.ts';
import { listSettlements } from '../../../store/payments/overpayments/settlements.ts';
import {
  findSettlingBill,
  listPayableBillsBeside,
} from '../../../store/payments/overpayments/settling-bills.ts';
import { APPROVAL_COLUMNS } from '../../approval-columns.ts';
import * as fields from '../../body-fields.ts';
import { confirms } from '../../confirmations.ts';
import { id, instant, money, month, namedSchema, stationFields, text } from '../../fields.ts';
import { filter } from '../../filters.ts';
import { column, STATION } from '../../headings.ts';
import { readIdCursor } from '../../list-parameters.ts';
import { AMOUNT_IN_FORCE, amountInForce, markingUndos } from '../../owed/decision-export.ts';
import { ownerWarnings, warningsIn } from '../../owed/warnings.ts';
import { command, list, show } from '../../route.ts';
import { message } from '../../schema-texts.ts';

const warnings = z.array(z.enum(OFFSET_WARNINGS));

const offsetMonthsRoute = show('GET /overpayments/{partnerBillId}/offset-months', {
  id: 'showOffsetMonths',
  summary:
    'Show the payable months of the same station and partner, against which an overpayment may be offset',
  ids: { partnerBillId: noSuchSettlingBill },
  answer: namedSchema(
    'OffsetMonths',
    z.strictObject({
      warnings: ownerWarnings.meta({
        description: 'Warnings that apply to a refund, and to an offset against any month.',
      }),
      months: z.array(
        z.strictObject({
          billYearMonth: month,
          available: money.meta({
            description: 'The payable amount minus offsets that are awaiting approval.',
          }),
          warnings,
          obstacle: text
            .nullable()
            .meta({ description: 'Why no offset is possible now; null: an offset is possible.' }),
        }),
      ),
    }),
  ),
  async read({ store }, { path, language }) {
    const overpaid = await findSettlingBill(store, path.partnerBillId);
    if (overpaid === null) throw noSuchSettlingBill(path.partnerBillId);
    const bills = await listPayableBillsBeside(store, path.partnerBillId);
    return {
      warnings: warningsIn(language, await readRecoveryWarnings(store, overpaid)),
      months: bills.map((bill) => ({
        billYearMonth: bill.billYearMonth,
        available: moneyText(offsettableOf(bill, 'request')),
        warnings: warningsOf(overpaid, bill),
        obstacle: obstacleToOffset(overpaid, bill)?.message[language] ?? null,
      })),
    };
  },
});

const settlement = namedSchema(
  'OverpaymentSettlement',
  z.strictObject({
    id,
    ...stationFields,
    partnerBillId: id,
    billYearMonth: month.meta({ description: 'The overpaid month.' }),
    kind: z.enum(SETTLEMENT_KINDS),
    amount: money,
    amountInForce,
    offsetMonth: month.nullable(),
    undoesSettlementId: id.nullable().meta({
      description: 'Set if this settlement reverses an earlier settlement: the id of the earlier settlement.',
    }),
    hasPendingUndo: z.boolean().meta({ description: 'A request to undo this settlement awaits approval.' }),
    warnings: warnings.meta({
      description: 'The warnings at the time of the request or, once approved, at the time of the approval.',
    }),
    reason: text,
    status: z.enum(SETTLEMENT_STATUSES),
    requestedBy: text,
    createTime: instant,
    decidedBy: text.nullable(),
    decidedTime: instant.nullable(),
    decisionReason: text.nullable(),
  }),
);

const listSettlementsRoute = list('GET /overpayment-settlements', {
  id: 'listOverpaymentSettlements',
  summary: 'List the settlements of overpayments',
  duties: ['approval'],
  filters: {
    partnerOrgId: filter.partnerOrgId,
    stationId: filter.id('Only for this station mapping.'),
    stationSelection: filter.stationSelection,
    platformStationId: filter.id('Only for this station of ours.'),
    status: filter.oneOf(SETTLEMENT_STATUSES, 'Only settlements in this status.'),
  },
  item: settlement,
  pageName: 'OverpaymentSettlements',
  file: {
    name: { en: 'overpayment-settlements', zh: '多付处理' },
    columns: [
      'id',
      ...STATION,
      'billYearMonth',
      'kind',
      'amount',
      column('offsetMonth', 'Offset against', '抵减账期'),
      column('undoesSettlementId', 'Undoes', '撤销的处理'),
      column('warnings', 'Warnings', '提醒'),
      ...APPROVAL_COLUMNS,
      AMOUNT_IN_FORCE,
    ],
    rowOf: markingUndos(SETTLEMENT_KIND_WORDS),
    words: { kind: SETTLEMENT_KIND_WORDS, status: SETTLEMENT_STATUS_WORDS, warnings: OFFSET_WARNING_WORDS },
  },
  read: ({ store }, given, { cursor, limit }) =>
    listSettlements(store, given, { beforeId: readIdCursor(cursor), limit }),
});

const positiveAmount = z.string().regex(
  /^(?=.*[1-9])\d{1,16}(\.\d{1,2})?$/,
  message({
    en: 'must be an amount above 0 with at most two decimals, such as "120.00"',
    zh: '必须是大于 0 且最多两位小数的金额，例如 "120.00"',
  }),
);

const requestRoute = command('POST /overpayment-settlements', {
  id: 'requestOverpaymentSettlement',
  summary:
    'Request to settle an overpayment by a refund, an offset or a write-off; this needs a second approval',
  role: 'clerk',
  status: 201,
  body: z
    .strictObject({
      partnerBillId: fields.id,
      kind: z.enum(SETTLEMENT_KINDS),
      amount: positiveAmount,
      offsetMonth: fields.billMonth.optional(),
      reason: fields.reason,
    })
    .refine(({ kind, offsetMonth }) => (kind === 'OFFSET') === (offsetMonth !== undefined), {
      path: ['offsetMonth'],
      error: message({
        en: 'must be given for an offset, and only then',
        zh: '抵减时必须填写，其他方式不能填写',
      }),
    }),
  answer: settlement,
  async run({ store }, { offsetMonth = null, ...body }, { operator, response }) {
    const request = { ...body, offsetMonth, amount: moneyText(amount(body.amount)) };
    const { isNew, settlement } = await requestSettlement(store, request, operator.name);
    if (!isNew) response.status(200);
    return settlement;
  },
});

const approveRoute = command('POST /overpayment-settlements/{id}/approve', {
  id: 'approveOverpaymentSettlement',
  summary: 'Approve and book a settlement that somebody else asked for; the admin token cannot',
  role: 'clerk',
  duties: ['approval'],
  ids: { id: noSuchSettlement },
  body: z.strictObject({
    reason: fields.reason.optional(),
    acceptedWarnings: confirms(
      ['NEW_WARNINGS'],
      warnings.optional(),
      'The settlement’s present warnings, which you have checked.',
    ),
  }),
  answer: settlement,
  run: ({ store }, { reason = null, acceptedWarnings = [] }, { path, operator }) =>
    approveSettlement(store, path.id, { reason, acceptedWarnings }, operator),
});

const rejectRoute = command('POST /overpayment-settlements/{id}/reject', {
  id: 'rejectOverpaymentSettlement',
  summary: 'Reject or withdraw a settlement that is awaiting approval',
  role: 'clerk',
  duties: ['approval'],
  ids: { id: noSuchSettlement },
  body: z.strictObject({ reason: fields.reason }),
  answer: settlement,
  run: ({ store }, { reason }, { path, operator }) => rejectSettlement(store, path.id, reason, operator.name),
});

const undoRoute = command('POST /overpayment-settlements/{id}/undo', {
  id: 'undoOverpaymentSettlement',
  summary:
    'Request to undo an approved settlement; the response is a new settlement, which needs a second approval',
  role: 'clerk',
  status: 201,
  ids: { id: noSuchSettlement },
  body: z.strictObject({ reason: fields.reason }),
  answer: settlement,
  async run({ store }, { reason }, { path, operator, response }) {
    const { isNew, settlement } = await requestUndoing(store, path.id, reason, operator.name);
    if (!isNew) response.status(200);
    return settlement;
  },
});

export const OVERPAYMENT_ROUTES = [
  offsetMonthsRoute,
  listSettlementsRoute,
  requestRoute,
  approveRoute,
  rejectRoute,
  undoRoute,
] as const;
