/** The optional rent plans in a file of stations. They are created only if a person asks for it (IMP-19). */

import { findAnswer, option, takesLikely } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import type { PaymentCycle } from '../../../../domain/ledger/payment-terms.ts';
import { dayOf, laterMonth } from '../../../../domain/month.ts';
import { isPriceName } from '../../../../domain/rent-plans/lease-columns.ts';
import { HeadingMatcher } from '../../../../files/headings.ts';
import type {
  FileTable,
  ReadOptions,
  Table,
  TableColumns,
  TableLayout,
  TableRow,
} from '../../../../files/table.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import { findPartnerTerms } from '../../../../store/ledger/difference-inputs.ts';
import type { Store } from '../../../../store/store.ts';
import type { DoubtFinder, ImportContext, ReadColumns } from '../../../imports/import-kind.ts';
import { hasLease, readPlans } from '../../../rent-plans/import/file-plans.ts';
import {
  type LeaseLayout,
  leaseColumnsOf,
  PLAN_COLUMNS,
  readLeaseTable,
} from '../../../rent-plans/import/lease-table.ts';
import {
  type FilePlan,
  judgePlans,
  type PlannedStation,
  refusalOfPlan,
} from '../../../rent-plans/import/rent-plan-rows.ts';
import { findStoredPlans } from '../../../rent-plans/import/stored-plans.ts';
import { findStations } from '../../find-named.ts';
import { END_COLUMNS } from '../review/end-columns.ts';
import { beginWithPeriods, findStoredStarts } from './books-begin.ts';
import { type Checked, mapRows, type Pass, type PassVerdict } from './pass.ts';
import { STATION_COLUMNS, type StationColumn, type StationRow } from './station-rows.ts';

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
  const table = await read({ ...STATION_COLUMNS, ...(given === null && END_COLUMNS) }, options);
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
  return layout.columns.flatMap(({ heading, samples }, at) => {
    const isCertain = amounts.includes(at) || isPriceName(matcher.meaningOf(heading).name);
    return samples.length > 0 && (isCertain || RENT_HEADING.test(heading)) ? { at, isCertain } : [];
  });
}

/** A row with a rent waits for the answer, unless its lease can be compared with a stored plan. */
export const unaskedPlans: DoubtFinder = async (store, _partnerOrgId, { layout }, answers) => {
  const { leaseColumns, questions = [] } = layout as LeaseLayout;
  const listed = questions.find(({ code }) => code === RENT_PLANS.code);
  const question = listed ?? RENT_PLANS;
  if ((listed ?? leaseColumns) === undefined || findAnswer(question, answers) !== null) return async () => [];
  const doubt = { question, finding: { en: 'The row seems to state a rent.', zh: '此行似乎写有租金。' } };
  if (leaseColumns === undefined) {
    const rents = findRentColumns(layout, {});
    return async (rows) =>
      rows.map(({ written }) => (rents.some(({ at }) => written[at] != null) ? [doubt] : []));
  }
  return async (rows) => {
    const stored = await findStoredPlans(store, rows);
    return rows.map((row) => (hasLease(row, leaseColumns) && !stored.has(row) ? [doubt] : []));
  };
};

const keyOf = ({ cells }: TableRow) => `${cells.platformStationId}/${cells.platformStationNo}`;

/** A further row that only repeats its station. */
const isStep = ({ rowNo, sheet, cells }: TableRow, { first }: FilePlan) =>
  (rowNo !== first.rowNo || sheet !== first.sheet) &&
  Object.keys(STATION_COLUMNS).every((name) => cells[name] === null || cells[name] === first.cells[name]);

/** @returns the rows with their plans, and with the months of the mappings that follow from them */
export async function readLedgerPlans(
  store: Store,
  context: ImportContext,
  table: Table,
): Promise<{ readonly table: Table<StationColumn>; readonly pass: Pass }> {
  const { columns, leaseColumns } = table.layout as LeaseLayout;
  // Without leases, a row may still end a stored plan.
  const pass: Pass = (checked) => judgeRowPlans(store, context, checked);
  if (leaseColumns === undefined) return { table: table as Table<StationColumn>, pass };
  const { plans, billFromMonth } = await readPlans(
    store,
    context,
    table,
    async (rows) => rows.map(keyOf),
    true,
  );
  await beginWithPeriods(store, context, plans.values());
  const planOf = (row: TableRow) => (hasLease(row, leaseColumns) ? plans.get(keyOf(row)) : undefined);
  const hasStart = columns.some(({ name }) => name === 'activeFromMonth');
  const currentMonth = await readCurrentMonth(store);
  const mayMove = context.statements.billFromMonth !== undefined;
  const storedStarts = await findStoredStarts(store, mayMove ? [...plans.values()] : []);
  const forStations = (given: TableRow): StationRow<string> => {
    const row = { ...given, plan: planOf(given) };
    const { cells, rowNo, plan } = row;
    if (plan && (refusalOfPlan(plan, rowNo) || isStep(row, plan))) return { ...row, hasOnlyPlan: true };
    if (hasStart || (context.partnerOrgId ?? cells.partnerName) === null) return row;
    const leaseMonth =
      (plan?.rows[0]?.firstDay ?? (cells.firstDay && dayOf(cells.firstDay)))?.slice(0, 7) ?? null;
    // No partner's bill is awaited for a month before the books begin, or after a lease that is over (IMP-26).
    const from = laterMonth(leaseMonth ?? '', plan?.billFromMonth ?? billFromMonth);
    const leaseEnd = plan?.rows.at(-1)?.lastDay.slice(0, 7) ?? currentMonth;
    const activeToMonth = cells.activeToMonth ?? (leaseEnd < currentMonth ? leaseEnd : undefined);
    return {
      ...row,
      books: { activeFromMonth: from, activeToMonth, beganIn: plan && storedStarts.get(plan) },
    };
  };
  return { table: mapRows(table, forStations) as Table<StationColumn>, pass };
}

async function judgeRowPlans(
  store: Store,
  context: ImportContext,
  all: readonly Checked[],
): Promise<Map<Checked, PassVerdict>> {
  const checked = all.filter(({ row }) => row.plan !== undefined);
  const verdicts = refuseSpoiltPlans(checked);
  const open = checked.filter((one) => one.verdict.outcome !== 'REFUSED' && !verdicts.has(one));
  if (open.length === 0) return verdicts;
  const stations = await findStations(
    store,
    open.map(({ row: { cells } }) =>
      cells.platformStationId === null ? cells : { ...cells, platformStationNo: null },
    ),
  );
  const cycles = new Map<string | undefined, PaymentCycle | null | undefined>([[undefined, null]]);
  const planned: PlannedStation[] = [];
  for (const [at, { row, verdict }] of open.entries()) {
    const { partnerOrgId, paymentCycle } = ('request' in verdict && verdict.request.mapping) || {};
    if (!cycles.has(partnerOrgId))
      cycles.set(partnerOrgId, (await findPartnerTerms(store, partnerOrgId!))?.paymentCycle);
    const id = stations[at]!.found?.id ?? null;
    planned.push({ plan: row.plan!, id, cycle: paymentCycle ?? cycles.get(partnerOrgId) });
  }
  for (const [at, ofPlan] of (await judgePlans(store, context, planned)).entries()) {
    const one = open[at]!;
    const named = { platformStationId: planned[at]!.id, platformStationNo: one.row.cells.platformStationNo! };
    if ('request' in ofPlan) verdicts.set(one, { ...ofPlan, request: { named, plan: ofPlan.request } });
    // The note says that the row is left out, which is wrong if another pass writes it.
    else if (ofPlan.outcome === 'UNCHANGED' && 'request' in one.verdict)
      verdicts.set(one, { outcome: 'UNCHANGED' });
    else verdicts.set(one, ofPlan);
  }
  return verdicts;
}

/** A plan is written whole or not at all. Adds the refusals of other passes to the faults of the plans. */
function refuseSpoiltPlans(checked: readonly Checked[]): Map<Checked, PassVerdict> {
  // A further row that is refused, such as a buyer's, must not leave its days in the plan.
  const spoilt = new Set<FilePlan>();
  for (const {
    row: { plan, rowNo },
    verdict,
  } of checked) {
    if (verdict.outcome !== 'REFUSED' || !plan!.furtherRowNos?.includes(rowNo)) continue;
    plan!.faults.set(rowNo, verdict.refusal);
    spoilt.add(plan!);
  }
  const verdicts = new Map<Checked, PassVerdict>();
  for (const one of checked) {
    const { row, verdict } = one;
    const plan = row.plan!;
    if (verdict.outcome === 'REFUSED') {
      if (plan.first.rowNo === row.rowNo) plan.faults.set(row.rowNo, verdict.refusal);
    } else if (row.hasOnlyPlan || spoilt.has(plan)) {
      const refusal = refusalOfPlan(plan, row.rowNo);
      if (refusal !== null) verdicts.set(one, { outcome: 'REFUSED', refusal });
    }
  }
  return verdicts;
}
