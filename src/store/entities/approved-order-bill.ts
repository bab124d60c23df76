/** The approvals with which held bills, or bills that are not due, stand in a payment order (AMT-5). */
import { p } from '@mikro-orm/core';
import type { ProposalApproval } from '../../domain/ledger/earned-sums.ts';
import { id } from './columns.ts';
import { defineTable } from './define-table.ts';

/** A copy, because the bill loses its approval when that ends. */
export const ApprovedOrderBill = defineTable({
  name: 'ApprovedOrderBill',
  tableName: 'approved_order_bill',
  properties: {
    paymentOrderVersionId: id().primary(),
    orderBillId: id().primary(),
    approval: p.json<ProposalApproval>(),
  },
});
