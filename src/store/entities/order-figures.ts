/** Stored figures, so that the page of a payment order does not read all its bills (ORD-1). */
import { p } from '@mikro-orm/core';
import { id, month, sumOfMoney } from './columns.ts';
import { defineTable } from './define-table.ts';

export interface CompanySum {
  readonly projectCompanyId: string | null;
  readonly projectCompanyName: string | null;
  readonly bills: number;
  readonly amount: string;
}

/** Written once, at the end of a submit. A version without this row is counted when it is shown. */
export const OrderVersionFigures = defineTable({
  name: 'OrderVersionFigures',
  tableName: 'order_version_figures',
  properties: {
    paymentOrderVersionId: id().primary().autoincrement(false),
    months: p.json<string[]>(),
    /** The bill locks, live or released, of this version and the earlier ones. */
    lockCount: p.integer(),
    otherNameCount: p.integer(),
    differingCount: p.integer(),
    differingAmount: sumOfMoney(),
    /** Null if an earlier release has written the row. */
    companies: p.json<readonly CompanySum[]>().nullable(),
  },
});

/** The sum of an order's payments and reversals up to one of them. Later ones are added when it is read. */
export const OrderPaidSum = defineTable({
  name: 'OrderPaidSum',
  tableName: 'order_paid_sum',
  properties: {
    paymentOrderId: id().primary().autoincrement(false),
    lastPaymentId: id(),
    amount: sumOfMoney(),
  },
});

/** Unused. Processes of 0.7.0 write it during a rolling upgrade, so it can be dropped once they are shut out. */
export const DoubtfulMonth = defineTable({
  name: 'DoubtfulMonth',
  tableName: 'doubtful_month',
  properties: {
    billYearMonth: month().primary(),
    platformStationId: id().primary(),
  },
});
