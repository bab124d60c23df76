/** The optional rent plans in a file of stations. They are read only if a person asks for it (IMP-19). */
import { findAnswer, isReview, option, takesLikely } from '../../../../domain/imports/doubt.ts';
import type { Question } from '../../../../domain/imports/question.ts';
import type { PaymentCycle } from '../../../../domain/ledger/payment-terms.ts';
import { dayOf, laterMonth } from '../../../../domain/month.ts';
import type { FileTable, ReadOptions, Table, TableColumns, TableRow } from '../../../../files/table.ts';
import { readCurrentMonth } from '../../../../store/clock.ts';
import { findPartnerTerms } from '../../../../store/ledger/difference-inputs.ts';
import type { Store } from '../../../../store/store.ts';
import type { CheckedRow, ImportContext, ReadColumns } from '../../../imports/import-kind.ts';
import { hasLease, readPlans } from '../../../rent-plans/import/file-plans.ts';
import {
  type LeaseLayout,
  leaseColumnsOf,
  PLAN_COLUMNS,
  readLeaseTable,
} from '../../../rent-plans/import/lease-table.ts';
import { type FilePlan, judgePlans, refusalOfPlan } from '../../../rent-plans/import/rent-plan-rows.ts';
import { findStations } from '../../find-named.ts';
import { END_COLUMNS } from '../review/end-columns.ts';
import { beginWithPeriods, findStoredStarts } from './books-begin.ts';
import { mapRows } from './station-row-payees.ts';
import {
  STATION_COLUMNS,
  type StationColumn,
  type StationRow,
  type StationRowRequest,
} from './station-rows.ts';

type Checked = CheckedRow<StationColumn, StationRowRequest>;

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

/** A file without rents is read as plans only after an answer that was given, and not after the likely one. */
export async function readStationTable(read: ReadColumns, options: ReadOptions): Promise<FileTable> {
  let question = RENT_PLANS;
  const asking = (table: FileTable) => ({
    ...table,
    layout: { ...table.layout, questions: [...(table.layout.questions ?? []), question] },
  });
  if (options.answers?.RENT_PLANS !== 'take') {
    const readsEnds = isReview(options.answers) && options.answers?.RENT_PLANS !== 'skip';
    const table = await read({ ...STATION_COLUMNS, ...(readsEnds && END_COLUMNS) }, options);
    const { columns } = table.layout;
    const hasAmounts = leaseColumnsOf(table.layout, options).some(
      ({ name, at }) => name !== 'panels' && columns[at]!.samples.length > 0,
    );
    const mayHaveRents = columns.some(
      ({ heading, samples }) => samples.length > 0 && RENT_HEADING.test(heading),
    );
    if (hasAmounts) question = { ...RENT_PLANS, likely: 'take' };
    else if (!mayHaveRents) return table;
    if (findAnswer(question, options.answers) !== 'take') return asking(table);
    await table[Symbol.asyncDispose]();
  }
  return asking(await readLeaseTable(read, COLUMNS_WITH_PLANS, options));
}

const keyOf = ({ cells }: TableRow) => `${cells.platformStationId}/${cells.platformStationNo}`;

/** A further row that only repeats its station. */
const isStep = ({ rowNo, sheet, cells }: TableRow, { first }: FilePlan) =>
  (rowNo !== first.rowNo || sheet !== first.sheet) &&
  Object.keys(STATION_COLUMNS).every((name) => cells[name] === null || cells[name] === first.cells[name]);

/** Keeps the check of stations from counting a row as written. No receipt shows it. */
const LEFT_OUT = { column: null, message: RENT_PLANS.text };

function asPossibleStep(checked: Checked): Checked {
  const { verdict } = checked;
  if (verdict.outcome !== 'REFUSED' || verdict.refusal.code !== 'REPEATED_IN_FILE') return checked;
  const message = {
    en: 'An earlier row has the same station or number. If this row is a price step, answer “Read them as rent plans”.',
    zh: '前面已有一行是同一电站或站号。如果此行是调价，请选择“读作租金计划”。',
  };
  return { ...checked, verdict: { ...verdict, refusal: { ...verdict.refusal, message } } };
}

/** Adds the plans to the verdicts of `checkStations`. */
export async function* checkWithPlans(
  store: Store,
  context: ImportContext,
  table: Table,
  checkStations: (table: Table<StationColumn>) => AsyncIterable<readonly Checked[]>,
): AsyncGenerator<readonly Checked[]> {
  const { columns, leaseColumns, questions } = table.layout as LeaseLayout;
  const { answers } = context.statements;
  if (leaseColumns === undefined) {
    const isOpen =
      questions?.some(({ code }) => code === RENT_PLANS.code) && findAnswer(RENT_PLANS, answers) === null;
    for await (const checked of checkStations(table as Table<StationColumn>))
      yield await addPlans(store, context, isOpen ? checked.map(asPossibleStep) : checked);
    return;
  }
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
  const mayMove = takesLikely(answers) && context.statements.billFromMonth !== undefined;
  const storedStarts = await findStoredStarts(store, mayMove ? [...plans.values()] : []);
  const forStations = (given: TableRow): StationRow<string> => {
    const row = { ...given, plan: planOf(given) };
    const { cells, faults, rowNo, plan } = row;
    if (plan && (refusalOfPlan(plan, rowNo) || isStep(row, plan)))
      return { ...row, faults: [...faults, LEFT_OUT] };
    if (hasStart || (context.partnerOrgId ?? cells.partnerName) === null) return row;
    const leaseMonth =
      (plan?.rows[0]?.firstDay ?? (cells.firstDay && dayOf(cells.firstDay)))?.slice(0, 7) ?? null;
    if (!takesLikely(answers)) return { ...row, cells: { ...cells, activeFromMonth: leaseMonth } };
    // No partner's bill is awaited for a month before the books begin, or after a lease that is over (IMP-26).
    const from = laterMonth(leaseMonth ?? '', plan?.billFromMonth ?? billFromMonth);
    const leaseEnd = plan?.rows.at(-1)?.lastDay.slice(0, 7) ?? currentMonth;
    const activeToMonth = cells.activeToMonth ?? (leaseEnd < currentMonth ? leaseEnd : undefined);
    return {
      ...row,
      books: { activeFromMonth: from, activeToMonth, beganIn: plan && storedStarts.get(plan) },
    };
  };
  for await (const checked of checkStations(mapRows(table, forStations) as Table<StationColumn>))
    yield await addPlans(store, context, checked);
}

async function addPlans(
  store: Store,
  context: ImportContext,
  checked: readonly Checked[],
): Promise<readonly Checked[]> {
  const planOf = (row: StationRow) => row.plan;
  if (!checked.some(({ row }) => planOf(row))) return checked;
  const names = checked.map(({ row: { cells } }) =>
    cells.platformStationId === null ? cells : { ...cells, platformStationNo: null },
  );
  const stations = await findStations(store, names);
  const cycles = new Map<string | undefined, PaymentCycle | null | undefined>([[undefined, null]]);
  // A further row that is refused, such as a buyer's, must not leave its days in the plan.
  const spoilt = new Set<FilePlan>();
  for (const { row, verdict } of checked) {
    const plan = planOf(row);
    if (
      verdict.outcome !== 'REFUSED' ||
      row.faults.includes(LEFT_OUT) ||
      !plan?.furtherRowNos?.includes(row.rowNo)
    )
      continue;
    plan.faults.set(row.rowNo, verdict.refusal);
    spoilt.add(plan);
  }
  const rows = [];
  for (const [at, { row: given, verdict: ofStation }] of checked.entries()) {
    const row = { ...given, faults: given.faults.filter((one) => one !== LEFT_OUT) };
    const [plan, id] = [planOf(row), stations[at]!.found?.id ?? null];
    let verdict = ofStation;
    if (plan && (given.faults.includes(LEFT_OUT) || (spoilt.has(plan) && verdict.outcome !== 'REFUSED'))) {
      const refusal = refusalOfPlan(plan, row.rowNo);
      verdict = refusal === null ? { outcome: 'UNCHANGED' } : { outcome: 'REFUSED', refusal };
    } else if (verdict.outcome === 'REFUSED' && plan?.first.rowNo === row.rowNo)
      plan.faults.set(row.rowNo, verdict.refusal);
    const named = { platformStationId: id, platformStationNo: row.cells.platformStationNo! };
    const request =
      'request' in verdict ? verdict.request : { named, company: null, station: null, mapping: null };
    const { partnerOrgId, paymentCycle } = request.mapping ?? {};
    if (!cycles.has(partnerOrgId))
      cycles.set(partnerOrgId, (await findPartnerTerms(store, partnerOrgId!))?.paymentCycle);
    const planned = plan &&
      verdict.outcome !== 'REFUSED' && { plan, id, cycle: paymentCycle ?? cycles.get(partnerOrgId) };
    rows.push({ row, verdict, request, planned });
  }
  const judged = await judgePlans(
    store,
    context,
    rows.flatMap(({ planned }) => planned || []),
  );
  return rows.map(({ row, verdict, request, planned }): Checked => {
    if (!planned) return { row, verdict };
    const { question, ...ofPlan } = judged.shift()!;
    if (ofPlan.outcome === 'REFUSED')
      return { row, verdict: { outcome: 'REFUSED', refusal: ofPlan.refusal }, question };
    const note = 'note' in ofPlan && !('request' in verdict) && { note: ofPlan.note };
    if (ofPlan.outcome === 'UNCHANGED') return { row, verdict: { ...verdict, ...note }, question };
    const changes = { ...('changes' in verdict && verdict.changes), ...ofPlan.changes };
    const outcome = verdict.outcome === 'CREATED' ? 'CREATED' : ofPlan.outcome;
    const both = { ...request, plan: ofPlan.request };
    return { row, verdict: { ...ofPlan, outcome, changes, request: both }, question };
  });
}
