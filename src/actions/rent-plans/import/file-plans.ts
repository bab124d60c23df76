/** Reads the leases of a whole file into one plan for each station, with its questions and warnings (IMP-17, IMP-24). */
import { findAnswer, option, refusalOfDoubts, takesLikely } from '../../../domain/imports/doubt.ts';
import { isUnread, mayBeContradicted } from '../../../domain/imports/presets.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { earlierMonth } from '../../../domain/month.ts';
import {
  type LeaseTerms,
  monthsOf,
  NO_END,
  NO_UNIT,
  namesPeriod,
  readLease,
} from '../../../domain/rent-plans/lease.ts';
import { type LeaseColumn, numberIn } from '../../../domain/rent-plans/lease-columns.ts';
import { MOUNTING, type RentUnit } from '../../../domain/rent-plans/lease-headings.ts';
import { defaultBillFromMonth, yearlyRentOf } from '../../../domain/rent-plans/rent-plan.ts';
import { RoofLeases } from '../../../domain/rent-plans/roof-leases.ts';
import { saysNoEnd } from '../../../files/filler-words.ts';
import type { FileColumn, FileTable, Table, TableRow } from '../../../files/table.ts';
import { readCurrentMonth } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findUsualFirstMonth } from '../../../store/rent-plans/rent-plans.ts';
import type { DoubtedRow, ImportContext } from '../../imports/import-kind.ts';
import { cellFaultsOf, refusalOf } from '../../stations/find-named.ts';
import { readPlausibleLeases } from './implausible-rents.ts';
import { type LeaseLayout, PLAN_COLUMNS } from './lease-table.ts';
import { beginAfterPaidDays } from './paid-until.ts';
import { NO_RENT, SOME_RENT, warningOf } from './plan-warnings.ts';
import type { FilePlan } from './rent-plan-rows.ts';
import { type RoofPart, settleSecondRows } from './second-rows.ts';

const PANELS_TOTAL: Question = {
  code: 'PANELS_TOTAL',
  text: {
    en:
      'The file has a general panel count, and separate counts for some mounting ' +
      'types. Does the general count include the separate counts?',
    zh: '文件中既有组件块数，又有某些安装方式的块数。前者是否已包含后者？',
  },
  options: [
    option('total', 'Yes, it is the total', '是，它是总数'),
    option('part', 'No, they add up', '否，须相加'),
  ],
  isRemembered: true,
};
const LEASE_TERM: Question = {
  code: 'LEASE_TERM',
  text: {
    en: 'The file has no lease term. How long do the leases run?',
    zh: '文件中没有租期。租期是多少年？',
  },
  options: ['10', '15', '20', '25', '30'].map((years) => option(years, `${years} years`, `${years} 年`)),
  likely: '25',
  isRemembered: true,
};
/** In yuan. Another amount may as well be for a month, a watt or the purchase. */
const USUAL_YEAR = { panel: [10, 100], roof: [1_000, 100_000] } as const;
const MOUNTING_HEADING =
  /安装(类型|方式|形式|位置)|屋[顶面](类型|形式)|坡[向面]|朝向|部位|组件(型号|规格)|mounting/i;
/** A remark such as 南坡调价 names no further mounting, and panels of another model may replace the former ones. */
const namesOnlyMounting = (cell: string, heading: string) =>
  !/型号|规格|功率/.test(heading) && (MOUNTING_HEADING.test(heading) || MOUNTING.exec(cell)?.[0] === cell);
const ROOF_CELLS = ['householdName', 'partnerName', 'partnerStationNo', 'changeFromMonth'];

function priceUnitOf(unclear: readonly LeaseColumn[], columns: readonly FileColumn[]): Question {
  const isForPanels = unclear.some(({ name }) => name === 'panelPrice');
  const [en, zh] = isForPanels ? [' per panel', '/块'] : ['', ''];
  const isUsual = unclear.every(({ at, name, years }) => {
    const [min, max] = USUAL_YEAR[name === 'panelPrice' ? 'panel' : 'roof'];
    const numbers = columns[at]!.samples.map(numberIn).filter((one) => one > 0);
    // 前5年租金 may be the sum for five years.
    if (name !== 'panelPrice' && years !== null && columns[at]!.heading.includes('租金')) return false;
    return numbers.length === 0 || numbers.some((one) => one >= min && one <= max);
  });
  return {
    code: NO_UNIT.code,
    text: NO_UNIT.message,
    options: [
      option('year', `Yuan${en} per year`, `元${zh}/年`),
      option('month', `Yuan${en} per month`, `元${zh}/月`),
      option(
        'other',
        'Another unit: use the yearly or monthly rent',
        '其他单位：不读取单价，按年租金或月租金计算',
      ),
    ],
    ...(isUsual && { likely: 'year' }),
    isRemembered: true,
  };
}

/** Whether the row has an amount, or a wrong cell in a column of the lease. */
export function hasLease({ cells, faults }: TableRow, columns: readonly LeaseColumn[]): boolean {
  return (
    columns.some(({ name, cell }) => name !== 'panels' && cells[cell] != null) ||
    faults.some(({ column }) => column !== null && column in PLAN_COLUMNS)
  );
}

/**
 * @param keysOf names the station of each row; null if the row has none
 * @param isOptional a row without an amount has no plan, instead of being refused
 */
export async function readPlans<Name extends string>(
  db: Db,
  context: ImportContext,
  table: Table<Name> & Partial<Pick<FileTable, 'margins'>>,
  keysOf: (rows: readonly TableRow<Name>[]) => Promise<(string | null)[]>,
  isOptional = false,
): Promise<{ plans: Map<string | null, FilePlan>; billFromMonth: string }> {
  const { answers } = context.statements;
  const { columns, leaseColumns = [] } = table.layout as LeaseLayout;
  const amounts = leaseColumns.filter(({ name }) => name !== 'panels');
  const withPreset = (question: Question, topic: 'unit' | 'term'): Question =>
    mayBeContradicted(topic, columns, answers, table.margins) ? { ...question, likely: undefined } : question;
  const unclear = amounts.filter(({ months }) => months === null);
  const priceUnit = withPreset(priceUnitOf(unclear, columns), 'unit');
  const leaseTerm = withPreset(LEASE_TERM, 'term');
  const ends = columns.flatMap(({ name }, at) => (name === 'lastDay' || name === 'term' ? at : []));
  const lastYears = amounts.map(({ years }) => years?.last ?? Number.POSITIVE_INFINITY);
  const stepsEnd = lastYears.length > 1 ? Math.max(...lastYears.filter(Number.isFinite), 0) : 0;
  const lacksTerm = ends.every((at) => columns[at]!.samples.length === 0);
  const asksTerm = lacksTerm && (stepsEnd === 0 || amounts.some(({ years }) => years?.last === null));
  const terms: LeaseTerms = {
    columns: leaseColumns,
    unit: findAnswer(priceUnit, answers),
    isCountAPart: findAnswer(PANELS_TOTAL, answers) === 'part',
    term: asksTerm ? findAnswer(leaseTerm, answers) : lacksTerm ? String(stepsEnd) : null,
  };
  const unread = [...columns.entries()].filter(([, column]) => isUnread(column));
  const unreadIn = ({ written }: TableRow, isMeant: (cell: string, heading: string) => boolean) =>
    unread
      .flatMap(([at, { heading }]) =>
        written[at] != null && isMeant(written[at], heading) ? written[at] : [],
      )
      .join();
  const billFromMonth = await findFirstMonth(db, context);
  const read = (row: TableRow, answeredUnit?: RentUnit) => {
    const faults = row.faults.filter(({ column }) => column === null || column in PLAN_COLUMNS);
    if (faults.length > 0) return refusalOf(cellFaultsOf({ ...row, faults }));
    const isOpen = ends.some((no) => saysNoEnd(row.written[no] ?? null));
    return readLease(row, { ...terms, answeredUnit, ...(isOpen && { term: NO_END }) });
  };

  const plans = new Map<string | null, FilePlan>();
  const leases = new Map<FilePlan, RoofLeases>();
  const parts = new Map<FilePlan, RoofPart[]>();
  const questions = new Set<Question>();
  const withoutRent = new Map<string, TableRow>();
  const withGaps = new Map<string, TableRow>();
  for await (const rows of table.rows()) {
    const keys = await keysOf(rows);
    const named = rows.filter((_, at) => keys[at] !== null);
    const leasesOfRows = await readPlausibleLeases(db, context, named, leaseColumns, read);
    for (const [at, key] of keys.entries()) {
      if (key === null) continue;
      const row: TableRow = rows[at]!;
      const filled = amounts.filter(({ cell }) => row.cells[cell] != null);
      if (isOptional && !hasLease(row, leaseColumns)) {
        withoutRent.set(key, row);
        if (leaseColumns.some(({ cell }) => row.cells[cell] != null)) withGaps.set(key, row);
        continue;
      }
      const plan: FilePlan = plans.get(key) ?? { first: row, rows: [], faults: new Map(), billFromMonth };
      plans.set(key, plan);
      // The subtotal below the parts of a roof.
      if (leases.has(plan) && unreadIn(row, (cell) => /^[小合总共]\s*计$/.test(cell)) !== '') continue;
      if (filled.some((one) => monthsOf(row, one) === null && !namesPeriod(row))) questions.add(priceUnit);
      if (asksTerm) questions.add(leaseTerm);
      const lease = leasesOfRows.get(row)!;
      if ('code' in lease) {
        plan.faults.set(row.rowNo, lease);
        continue;
      }
      if (lease.lacksPrice) withGaps.set(key, row);
      const own = leases.get(plan) ?? new RoofLeases();
      leases.set(plan, own);
      const mounting = unreadIn(row, namesOnlyMounting);
      const isOfSameLease = ROOF_CELLS.every((name) =>
        [null, plan.first.cells[name]].includes(row.cells[name]),
      );
      const part = { row, rows: lease.rows, mounting, isOfSameLease };
      parts.set(plan, [...(parts.get(plan) ?? []), part]);
      if (own.add(part) && row !== plan.first)
        plan.furtherRowNos = [...(plan.furtherRowNos ?? []), row.rowNo];
      if (lease.isCountInDoubt) questions.add(PANELS_TOTAL);
      if (lease.isCountInDoubt && findAnswer(PANELS_TOTAL, answers) === null)
        plan.faults.set(row.rowNo, { code: PANELS_TOTAL.code, message: PANELS_TOTAL.text });
    }
  }
  for (const [plan, own] of leases) plan.rows = own.rows;
  await refuseIncompletePlans(context, table, keysOf, plans);
  await settleSecondRows(context, [...parts]);
  await beginAfterPaidDays(db, context, parts);
  for (const [key, plan] of plans) {
    withoutRent.delete(key!);
    if (plan.faults.size > 0 || plan.rows.some((row) => !yearlyRentOf(row).isZero())) continue;
    withoutRent.set(key!, plan.first);
  }
  for (const key of withoutRent.keys()) withGaps.delete(key);
  const warnings = [...warningOf(withoutRent, NO_RENT), ...warningOf(withGaps, SOME_RENT)];
  context.show?.({ billFromMonth, questions: [...questions], warnings });
  return { plans, billFromMonth };
}

async function findFirstMonth(
  db: Db,
  { statements: { answers, billFromMonth } }: ImportContext,
): Promise<string> {
  if (billFromMonth != null) return billFromMonth;
  const currentMonth = await readCurrentMonth(db);
  const usual = takesLikely(answers) ? await findUsualFirstMonth(db) : null;
  if (usual === null) return defaultBillFromMonth(currentMonth);
  // Most roofs may be paid ahead, which says nothing about a new one.
  return earlierMonth(usual, currentMonth);
}

/** While one row of a roof waits for an answer, its other rows would make a wrong plan. */
async function refuseIncompletePlans<Name extends string>(
  { wholeTable }: ImportContext,
  table: Table<Name>,
  keysOf: (rows: readonly TableRow<Name>[]) => Promise<(string | null)[]>,
  plans: ReadonlyMap<string | null, FilePlan>,
): Promise<void> {
  if (wholeTable === undefined || wholeTable.rowCount === table.rowCount) return;
  for await (const rows of wholeTable.rows()) {
    const waiting = (rows as readonly DoubtedRow<Name>[]).filter(({ doubts }) => refusalOfDoubts(doubts));
    for (const [at, key] of (await keysOf(waiting)).entries())
      plans.get(key)?.faults.set(waiting[at]!.rowNo, refusalOfDoubts(waiting[at]!.doubts)!);
  }
}
