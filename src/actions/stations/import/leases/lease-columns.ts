/** The optional rent plans in a file of stations. They are created only if a person asks for it (IMP-19). */

import { findAnswer, option, takesLikely } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import { isPriceName } from '../../../../domain/rent-plans/lease-columns.ts';
import { HeadingMatcher } from '../../../../files/headings.ts';
import type { FileTable, ReadOptions, TableColumns, TableLayout } from '../../../../files/table.ts';
import type { ReadColumns } from '../../../imports/import-kind.ts';
import {
  type LeaseLayout,
  leaseColumnsOf,
  PLAN_COLUMNS,
  readLeaseTable,
} from '../../../rent-plans/import/lease-table.ts';
import { hasLease } from '../../../rent-plans/import/read-leases.ts';
import { findStoredPlans } from '../../../rent-plans/import/stored-plans.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';
import { roofOf } from '../ledger/read-roofs.ts';
import { STATION_COLUMNS } from '../station-rows.ts';

const RENT_PLANS: Question = {
  code: 'RENT_PLANS',
  text: {
    en: 'The file seems to state the rent of each lease. Should Rooftally save these terms as rent plans, and generate our bills from them? Our bills are our own calculation of each month’s rent, against which the partner’s bills are checked.',
    zh: '文件中似乎有合同租金。是否据此按月生成我方账单？',
  },
  options: [
    option('take', 'Read them as rent plans', '读作租金计划'),
    option('skip', 'Import only the stations', '只导入电站'),
  ],
};
const RENT_HEADING = /租金|单价|块数|price|(yearly|annual|monthly) ?rent/i;

const { activeFromMonth } = STATION_COLUMNS;
/** An early end and the paid-until date are always compared with the books: no answer makes such rent payable (CHG-6, CHG-13). */
const COLUMNS_WITHOUT_PLANS: TableColumns = {
  ...STATION_COLUMNS,
  endedOn: PLAN_COLUMNS.endedOn,
  paidUntil: PLAN_COLUMNS.paidUntil,
};

const COLUMNS_WITH_PLANS: TableColumns = {
  ...STATION_COLUMNS,
  // 起租日期 is the plan's first day here. Without another column, it still gives the mapping's first month.
  activeFromMonth: { ...activeFromMonth, spareHeadings: activeFromMonth.spareHeadings.slice(0, 3) },
  ...PLAN_COLUMNS,
};

/**
 * The leases of a file are read unless the answer is `skip`, so that stored plans are compared with them in any case. If
 * a heading only looks like a rent, they are read only with the answer `take`.
 */
export async function readStationTable(read: ReadColumns, options: ReadOptions): Promise<FileTable> {
  const given = findAnswer(RENT_PLANS, options.answers);
  const asking = (table: FileTable, question: Question) => ({
    ...table,
    layout: { ...table.layout, questions: [...(table.layout.questions ?? []), question] },
  });
  if (given === 'take') return asking(await readLeaseTable(read, COLUMNS_WITH_PLANS, options), RENT_PLANS);
  const { lastDay } = PLAN_COLUMNS;
  const table = await read({ ...COLUMNS_WITHOUT_PLANS, ...(given === null && { lastDay }) }, options);
  const rents = findRentColumns(table.layout, options);
  if (rents.length === 0) return table;
  if (given === 'skip' || !rents.some(({ isCertain }) => isCertain)) return asking(table, RENT_PLANS);
  await table[Symbol.asyncDispose]();
  const leases = await readLeaseTable(read, COLUMNS_WITH_PLANS, options);
  return takesLikely(options.answers) ? asking(leases, { ...RENT_PLANS, likely: 'take' }) : leases;
}

function findRentColumns(layout: TableLayout, options: ReadOptions) {
  const amounts = leaseColumnsOf(layout, options).flatMap(({ name, at }) => (name === 'panels' ? [] : at));
  const matcher = new HeadingMatcher(PLAN_COLUMNS, options);
  return layout.columns.flatMap(({ name, heading, samples }, at) => {
    const isCertain = amounts.includes(at) || isPriceName(matcher.meaningOf(heading).name);
    return samples.length > 0 && (isCertain || name === 'paidUntil' || RENT_HEADING.test(heading))
      ? { at, isCertain }
      : [];
  });
}

/** A row with a rent waits for the answer, unless its lease can be compared with a stored plan. */
export const unaskedPlans: LedgerDoubts = async ({ store, context, table: { layout } }) => {
  const { leaseColumns, questions = [] } = layout as LeaseLayout;
  const listed = questions.find(({ code }) => code === RENT_PLANS.code);
  const question = listed ?? RENT_PLANS;
  const isAnswered = findAnswer(question, context.statements.answers) !== null;
  if ((listed ?? leaseColumns) === undefined || isAnswered) return async () => [];
  const doubt = { question, finding: { en: 'The row seems to state a rent.', zh: '此行似乎写有租金。' } };
  if (leaseColumns === undefined) {
    const rents = findRentColumns(layout, {});
    return async (rows) =>
      rows.map(({ written }) => (rents.some(({ at }) => written[at] != null) ? [doubt] : []));
  }
  return async (rows) => {
    const roofs = rows.map((row) => roofOf(row));
    const stored = await findStoredPlans(store, roofs);
    return rows.map((row, at) => (hasLease(row, leaseColumns) && !stored.has(roofs[at]!) ? [doubt] : []));
  };
};
