/** The figures of a month, as they were last counted (CON-14). Rows may be deleted: they are counted again. */

import { counter, instant, json, month } from './columns.ts';
import { defineTable } from './define-table.ts';

export const MonthCount = defineTable({
  name: 'MonthCount',
  tableName: 'month_count',
  properties: {
    billYearMonth: month().primary(),
    /** `MonthFigures`. */
    figures: json(),
    /** A list of `CompanyPayments`. */
    companies: json(),
    /** When the count began. */
    countTime: instant(),
    durationMs: counter(),
  },
});
