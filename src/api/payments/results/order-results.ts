/**
 * Records the approval result and the payment results of an order (PAY-6).
 *
 * The API calls an order's approval or rejection its "audit". That is unrelated to the audit log (`reasonForAudit`).
 */

import { z } from 'zod';
import { takeAuditResult } from '../../../actions/payments/orders/take-audit-result.ts';
import { noSuchOrder } from '../../../actions/payments/refusals.ts';
import { holdPayeesOfOrder } from '../../../actions/payments/results/blame-accounts.ts';
import { takePaymentResults } from '../../../actions/payments/results/take-payment-results.ts';
import { CONCERN_REASONS } from '../../../domain/payments/audit/concern.ts';
import { AUDIT_DECISIONS } from '../../../domain/payments/orders/payment-submit.ts';
import { checkReason } from '../../access/require-reason.ts';
import * as fields from '../../body-fields.ts';
import { confirms } from '../../confirmations.ts';
import { id, namedSchema } from '../../fields.ts';
import { authorOf, reasonBody, reasonForAudit } from '../../reason-body.ts';
import { command } from '../../route.ts';
import { message } from '../../schema-texts.ts';

const RESULTS_MAX = 1000;
const BILLS_MAX = 1000;
const REFERENCE_LENGTH_MAX = 40;

const version = { paymentOrderId: id, paymentOrderVersionId: id };

export const auditResultRoute = command('POST /payment-orders/{id}/audit-results', {
  id: 'takeAuditResult',
  summary: 'Approve or reject a payment order',
  duties: ['approval'],
  takesLong: true,
  role: 'clerk',
  ids: { id: noSuchOrder },
  body: z.strictObject({
    eventId: fields.eventId,
    paymentOrderVersionId: fields.id,
    result: z.enum(AUDIT_DECISIONS),
    unqualifiedBills: z
      .array(
        z.strictObject({
          orderBillId: fields.id,
          reason: fields.reason,
          partnerReason: fields.partnerReason,
        }),
      )
      .max(BILLS_MAX)
      .refine(
        (bills) => new Set(bills.map((bill) => bill.orderBillId)).size === bills.length,
        message({ en: 'must name each order bill only once', zh: '付款单明细不能重复' }),
      )
      .default([]),
    confirmed: confirms(
      ['CONCERNS_CHANGED'],
      z
        .strictObject({
          factCount: z.int().min(0),
          reasons: z.array(z.enum(CONCERN_REASONS)).max(CONCERN_REASONS.length),
        })
        .optional(),
      'The concerns that you have reviewed, from the order’s `concerns`. An approval must name all that the order has now.',
    ),
    reason: reasonForAudit.optional().meta({
      description:
        'The reason, which is kept in the audit log. Signed-in users must give a reason for a rejection.',
    }),
  }),
  answer: namedSchema(
    'AuditAnswer',
    z.looseObject({
      ...version,
      result: z.enum(AUDIT_DECISIONS),
      awaitedApprovers: z
        .array(z.string())
        .optional()
        .meta({ description: 'Set if the order still waits for a named approver.' }),
    }),
  ),
  run({ store }, { reason = null, ...body }, { path, operator, request }) {
    if (body.result === 'REJECTED') checkReason(request, reason);
    return takeAuditResult(store, { ...body, paymentOrderId: path.id, reason }, operator);
  },
});

const paidTime = z.iso
  .datetime({ offset: true })
  .transform((text) => new Date(text).toISOString())
  .refine(
    (text) => text >= '2000' && text < '2100',
    message({ en: 'must be between the years 2000 and 2100', zh: '必须在 2000 年至 2100 年之间' }),
  );

const namesBill = {
  orderBillId: fields.id.optional(),
  reference: z.string().min(1).max(REFERENCE_LENGTH_MAX).optional().meta({
    description:
      'The reference of a line in the payment list, or of a transfer with all its bills. Give this or `orderBillId`.',
  }),
};

const blamesAccount = z.boolean().optional().meta({
  description:
    'True: put the payee account on hold that was saved with the order for this bill, if there is one.',
});

/** The sender chooses the `eventId`, so that a repeated result counts once. A reversal names the payment's event. */
const resultSchema = z
  .discriminatedUnion('outcome', [
    z.strictObject({
      eventId: fields.eventId,
      outcome: z.literal('PAID'),
      ...namesBill,
      amount: fields.amount,
      paidTime,
    }),
    z.strictObject({
      eventId: fields.eventId,
      outcome: z.literal('FAILED'),
      ...namesBill,
      reason: fields.reason.optional().meta({
        description:
          'The reason, in the bank’s words. Unless it is known to be final, the failure stays open.',
      }),
      failedTime: paidTime.optional().meta({ description: 'Default: now.' }),
      blamesAccount,
    }),
    z.strictObject({
      eventId: fields.eventId,
      outcome: z.literal('REVERSED'),
      reversedEventId: fields.eventId,
      paidTime,
      reason: reasonForAudit
        .optional()
        .meta({ description: 'The reason. It is required from signed-in users.' }),
    }),
    z.strictObject({
      eventId: fields.eventId,
      outcome: z.literal('RETURNED'),
      ...namesBill,
      amount: fields.positiveAmount
        .optional()
        .meta({ description: 'Default: the full amount of the payment.' }),
      reason: fields.reason
        .optional()
        .meta({ description: 'The reason, in the bank’s words. It is required from signed-in users.' }),
      partnerReason: fields.partnerReason,
      returnedTime: paidTime,
      blamesAccount,
    }),
  ])
  .refine((result) => ['orderBillId', 'reference', 'reversedEventId'].some((name) => name in result), {
    error: message({ en: 'is required unless a reference is given', zh: '未提供 reference 时必填' }),
    path: ['orderBillId'],
  });

export const paymentResultsBody = z.strictObject({
  /**
   * The version of the payment order for which these bills are now locked. Each revision of an order creates a new
   * version.
   */
  paymentOrderVersionId: fields.id,
  results: z
    .array(resultSchema)
    .min(1)
    .max(RESULTS_MAX)
    .refine(
      (results) => new Set(results.map((result) => result.eventId)).size === results.length,
      message({ en: 'must name each event only once', zh: '事件不能重复' }),
    ),
});

export const paymentResultsRoute = command('POST /payment-orders/{id}/payment-results', {
  id: 'takePaymentResults',
  summary: 'Record payment results; for a result that stays open for a clerk, the response has `waits`',
  role: 'clerk',
  duties: ['treasury'],
  ids: { id: noSuchOrder },
  body: paymentResultsBody,
  answer: namedSchema('PaymentAnswers', z.strictObject({ ...version, results: z.array(z.looseObject({})) })),
  async run({ store }, body, { path, operator, request }) {
    for (const result of body.results)
      if (result.outcome === 'REVERSED' || result.outcome === 'RETURNED') checkReason(request, result.reason);
    const sent = { paymentOrderId: path.id, ...body };
    return { ...sent, results: await takePaymentResults(store, sent, operator) };
  },
});

export const payeeHoldsRoute = command('POST /payment-orders/{id}/payee-holds', {
  id: 'holdPayeesOfOrder',
  summary:
    'Attribute failed or returned payments to the payee accounts saved with the order, and put these accounts on hold',
  role: 'clerk',
  needsReason: true,
  ids: { id: noSuchOrder },
  body: reasonBody.extend({ orderBillIds: z.array(fields.id).min(1).max(BILLS_MAX) }),
  answer: namedSchema(
    'HeldPayees',
    z.strictObject({
      payeeIds: z.array(id).meta({
        description:
          'The payee versions that were put on hold. Versions that were already on hold or replaced are not included.',
      }),
    }),
  ),
  async run({ store }, { orderBillIds, reason }, call) {
    return { payeeIds: await holdPayeesOfOrder(store, call.path.id, orderBillIds, authorOf(call, reason)) };
  },
});
