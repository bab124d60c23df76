/** The entries of the monthly statements, and the month that is open for them (STM). */
import { p } from '@mikro-orm/core';
import { figuresFrom } from '../../domain/statements/figures.ts';
import { flag, id, money, month, text } from './columns.ts';
import { defineTable } from './define-table.ts';

/**
 * The statement of one bill for one month. It is written under the guard of its platform station, and never changes
 * after its month is closed. A statement is the sum of one month's rows, which the primary key keeps together.
 */
export const StatementEntry = defineTable({
  name: 'StatementEntry',
  tableName: 'statement_entry',
  indexes: [{ name: 'idx_statement_entry_bill', properties: ['diffId'] }],
  properties: {
    bookedMonth: month().primary(),
    partnerOrgId: id().primary(),
    projectCompanyId: id().primary(),
    diffId: id().primary(),
    // Null stands for 0: it takes no space, and sums skip it.
    ...figuresFrom(() => money().nullable()),
    /** 1: the bill's whole rent has counted, so later changes are corrections (STM-3). */
    wasCounted: flag(),
  },
});

/** One row. The migration writes it; if it is missing, the next booking does. */
export const StatementPeriod = defineTable({
  name: 'StatementPeriod',
  tableName: 'statement_period',
  properties: {
    id: p.tinyint().unsigned().primary().autoincrement(false),
    /** The first month with a statement. The entries of the month before are the opening entry (STM-6). */
    firstMonth: month(),
    /** Earlier months are closed. */
    openMonth: month(),
    /** Up to this month, each month has received the balances of the month before. */
    carriedToMonth: month(),
  },
});

/** The name that a project company had before it was first renamed in a month. Earlier statements keep it (STM-5). */
export const FormerCompanyName = defineTable({
  name: 'FormerCompanyName',
  tableName: 'statement_company_name',
  properties: {
    projectCompanyId: id().primary(),
    renamedMonth: month().primary(),
    name: text(120),
  },
});
