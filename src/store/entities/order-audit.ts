/** The concerns of an order, and the results of its audit (AUD-1 to AUD-4). */

import { p } from '@mikro-orm/core';
import type { ConcernReason, ConcernSum } from '../../domain/payments/audit/concern.ts';
import type { ConcernCause } from '../../domain/payments/audit/concern-causes.ts';
import type { Terms } from '../../domain/payments/audit/questions.ts';
import type { AuditDecision } from '../../domain/payments/orders/payment-submit.ts';
import { createdAt, flag, id, money, month, sumOfMoney, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** A `Concern`. It is added while the order is locked, and never changed or removed. */
export const OrderConcern = defineTable({
  name: 'OrderConcern',
  tableName: 'order_concern',
  indexes: [
    { name: 'idx_order_concern_version', properties: ['paymentOrderVersionId', 'reason', 'orderBillId'] },
  ],
  properties: {
    orderBillId: id().primary(),
    reason: text(32).$type<ConcernReason>().primary(),
    cause: text(24).$type<ConcernCause>().primary(),
    fact: text(64).primary(),
    paymentOrderVersionId: id(),
    /** 1: it arose after the audit, and has kept the bill off the payment list. */
    isLate: flag(),
    subject: text(255).nullable(),
    was: text(40).nullable(),
    now: text(40).nullable(),
    actor: text(80).nullable(),
    note: text(500).nullable(),
    settledFor: text(80).nullable(),
  },
});

export interface Exclusion {
  readonly orderBillId: string;
  readonly reason: string;
  readonly partnerReason?: string | undefined;
}

/** One person's result for a version. A version that an earlier release has approved has no row. */
export const OrderAudit = defineTable({
  name: 'OrderAudit',
  tableName: 'order_audit',
  properties: {
    paymentOrderVersionId: id().primary(),
    auditNo: p.integer().primary(),
    actor: text(80),
    result: text(16).$type<AuditDecision>(),
    factCount: p.integer(),
    reasons: p.json<readonly ConcernSum[]>(),
    exclusions: p.json<readonly Exclusion[]>(),
    createTime: createdAt(),
  },
});

/**
 * An audit has approved a payment with this version of a bank account, despite this reason. With `AUDITOR_ACCOUNT`,
 * the id is that of the audit log's entry which has given access to the auditor's user.
 */
export const ConfirmedAccount = defineTable({
  name: 'ConfirmedAccount',
  tableName: 'confirmed_account',
  properties: { accountId: id().primary(), reason: text(32).$type<ConcernReason>().primary() },
});

/** A partner's terms at its last approved audit. */
export const AuditedTerms = defineTable({
  name: 'AuditedTerms',
  tableName: 'audited_terms',
  properties: { partnerOrgId: id().primary().autoincrement(false), terms: p.json<Terms>() },
});

/** The last time that a person entered or raised our bill of a month. The former figures are null for a new bill. */
export const OwnBillEntry = defineTable({
  name: 'OwnBillEntry',
  tableName: 'own_bill_entry',
  indexes: [
    { name: 'idx_own_bill_entry_time', properties: ['platformStationId', 'partnerOrgId', 'createTime'] },
  ],
  properties: {
    platformStationId: id().primary(),
    partnerOrgId: id().primary(),
    billYearMonth: month().primary(),
    formerRent: money().nullable(),
    formerWithheld: sumOfMoney().nullable(),
    actor: text(80),
    note: text(500).nullable(),
    createTime: createdAt(),
  },
});

/** A change of a mapping's terms, a lifted stop, or an auditor's exclusion. Unlike the audit log, it is found by station and never expires. */
export const BookChange = defineTable({
  name: 'BookChange',
  tableName: 'book_change',
  indexes: [{ name: 'idx_book_change_station', properties: ['platformStationId', 'partnerOrgId'] }],
  properties: {
    id: id().primary(),
    platformStationId: id(),
    /** 0 for a payment stop, which holds for all partners. */
    partnerOrgId: id(),
    /** Null for the terms of a mapping, and for a stop. */
    billYearMonth: month().nullable(),
    cause: text(24).$type<ConcernCause>(),
    was: text(40).nullable(),
    now: text(40).nullable(),
    actor: text(80),
    note: text(500).nullable(),
    createTime: createdAt(),
  },
});
