/** Bills that were verified although they differ from our own bill, or we have none (VER-3, VER-4). */

import type { DifferenceStatus } from '../../domain/ledger/difference.ts';
import { id, instant, money, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/** The last time that a clerk verified a bill despite a difference. It is kept longer than the audit's entry. */
export const DifferingVerification = defineTable({
  name: 'DifferingVerification',
  tableName: 'differing_verification',
  properties: {
    partnerBillId: id().primary().autoincrement(false),
    verifiedBy: text(80),
    verifiedTime: instant(),
    reason: text(500).nullable(),
  },
});

/** The difference and the verification of an order's bill when the version was built. A row never changes. */
export const DifferingOrderBill = defineTable({
  name: 'DifferingOrderBill',
  tableName: 'differing_order_bill',
  properties: {
    paymentOrderVersionId: id().primary(),
    orderBillId: id().primary(),
    status: text(16).$type<DifferenceStatus>(),
    partnerRent: money(),
    platformRent: money(),
    diffSettlement: money(),
    diffRent: money(),
    diffPreRent: money(),
    diffFreeze: money(),
    diffDeduction: money(),
    verifiedBy: text(80).nullable(),
    verifiedTime: instant().nullable(),
    reason: text(500).nullable(),
  },
});
