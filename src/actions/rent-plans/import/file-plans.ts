/** Reads the leases of a whole file into one plan for each station, with its questions and warnings (IMP-17, IMP-24). */
import { findAnswer, option, takesLikely } from '../../../domain/imports/doubt.ts';
import type { Question } from '../../../domain/imports/question.ts';
import { findPriceInNote } from '../../../domain/imports/remarks.ts';
import { maskCardNumbers } from '../../../domain/masked.ts';
import { amount } from '../../../domain/money.ts';
import { type LeaseTerms, monthsOf, NO_END, NO_UNIT, readLease } from '../../../domain/rent-plans/lease.ts';
import { type LeaseColumn, numberIn, ROOF_RENT_MIN } from '../../../domain/rent-plans/lease-columns.ts';
import { MOUNTING } from '../../../domain/rent-plans/lease-headings.ts';
import { defaultBillFromMonth, yearlyRentOf } from '../../../domain/rent-plans/rent-plan.ts';
import { RoofLeases } from '../../../domain/rent-plans/roof-leases.ts';
import type { Text } from '../../../domain/text.ts';
import { saysNoEnd } from '../../../files/filler-words.ts';
import type { FileColumn, FileTable, Table, TableRow } from '../../../files/table.ts';
import { quoted } from '../../../files/table-refusals.ts';
import { readCurrentMonth } from '../../../store/clock.ts';
import type { Db } from '../../../store/db.ts';
import { findUsualFirstMonth } from '../../../store/rent-plans/rent-plans.ts';
import type { ImportContext } from '../../imports/import-kind.ts';
import { cellFaultsOf, refusalOf } from '../../stations/find-named.ts';
import type { LeaseTableRow } from './extra-columns.ts';
import { type LeaseLayout, PLAN_COLUMNS } from './lease-table.ts';
import type { FilePlan } from './rent-plan-rows.ts';

const ROWS_OF_ONE_ROOF: Question = {
  code: 'ROWS_OF_ONE_ROOF',
  text: {
    en: 'Some roofs have several rows with the same days. Does each row earn its rent?',
    zh: '有的电站有多行，起止日期相同。是否每一行都计租金？',
  },
  options: [
    option('add', 'Yes, they are parts of the roof: add them up', '是，是屋顶的不同部分，租金相加'),
    option('once', 'No, a row is repeated: count it once', '否，是重复的行，只算一次'),
  ],
};
const PANELS_TOTAL: Question = {
  code: 'PANELS_TOTAL',
  text: {
    en: 'The file has a count of panels, and further counts for some mountings. Does the first include the others?',
    zh: '文件中既有组件块数，又有某些安装方式的块数。前者是否已包含后者？',
  },
  options: [
    option('total', 'Yes, it is the total', '是，它是总数'),
    option('part', 'No, they add up', '否，须相加'),
  ],
};
const LEASE_TERM: Question = {
  code: 'LEASE_TERM',
  text: { en: 'The file has no term. How long do the leases run?', zh: '文件中没有租期。租期是多少年？' },
  options: ['10', '15', '20', '25', '30'].map((years) => option(years, `${years} years`, `${years} 年`)),
  likely: '25',
};
/** In yuan. Another amount may as well be for a month, a watt or the purchase. */
const USUAL_YEAR = { panel: [10, 100], roof: [1_000, 100_000] } as const;
const MOUNTING_HEADING =
  /安装(类型|方式|形式|位置)|屋[顶面](类型|形式)|坡[向面]|朝向|部位|组件(型号|规格)|mounting/i;
const namesMounting = (cell: string, heading: string) =>
  MOUNTING_HEADING.test(heading) || (cell.length < 8 && MOUNTING.test(cell));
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
  { statements: { answers, billFromMonth: chosen }, show }: ImportContext,
  table: Table<Name> & Partial<Pick<FileTable, 'margins'>>,
  keysOf: (rows: readonly TableRow<Name>[]) => Promise<(string | null)[]>,
  isOptional = false,
): Promise<{ plans: Map<string | null, FilePlan>; billFromMonth: string }> {
  const { columns, leaseColumns = [] } = table.layout as LeaseLayout;
  const amounts = leaseColumns.filter(({ name }) => name !== 'panels');
  const priceUnit = priceUnitOf(
    amounts.filter(({ months }) => months === null),
    columns,
  );
  const ends = columns.flatMap(({ name }, at) => (name === 'lastDay' || name === 'term' ? at : []));
  const lastYears = amounts.map(({ years }) => years?.last ?? Number.POSITIVE_INFINITY);
  const stepsEnd = lastYears.length > 1 ? Math.max(...lastYears.filter(Number.isFinite), 0) : 0;
  const lacksTerm = ends.every((at) => columns[at]!.samples.length === 0);
  const asksTerm = lacksTerm && (stepsEnd === 0 || amounts.some(({ years }) => years?.last === null));
  const terms: LeaseTerms = {
    columns: leaseColumns,
    unit: findAnswer(priceUnit, answers),
    isCountAPart: findAnswer(PANELS_TOTAL, answers) === 'part',
    term: asksTerm ? findAnswer(LEASE_TERM, answers) : lacksTerm ? String(stepsEnd) : null,
  };
  const unread = [...columns.entries()].filter(
    ([, { name, samples }]) => name === null && samples.length > 0,
  );
  const unreadIn = ({ written }: TableRow, isMeant: (cell: string, heading: string) => boolean) =>
    unread
      .flatMap(([at, { heading }]) =>
        written[at] != null && isMeant(written[at], heading) ? written[at] : [],
      )
      .join();
  const billFromMonth =
    chosen ??
    (takesLikely(answers) ? await findUsualFirstMonth(db) : null) ??
    defaultBillFromMonth(await readCurrentMonth(db));
  const adds = findAnswer(ROWS_OF_ONE_ROOF, answers) === 'add';

  const plans = new Map<string | null, FilePlan>();
  const leases = new Map<FilePlan, RoofLeases>();
  const questions = new Set<Question>();
  const withoutRent = new Map<string, TableRow>();
  const withGaps = new Map<string, TableRow>();
  const tooDear = new Map<string, TableRow>();
  const withIgnored = new Map<string, LeaseTableRow>();
  for await (const rows of table.rows())
    for (const [at, key] of (await keysOf(rows)).entries()) {
      if (key === null) continue;
      const row: LeaseTableRow = rows[at]!;
      const faults = row.faults.filter(({ column }) => column === null || column in PLAN_COLUMNS);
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
      if (filled.some((one) => monthsOf(row, one) === null)) questions.add(priceUnit);
      if (asksTerm) questions.add(LEASE_TERM);
      const isOpen = ends.some((no) => saysNoEnd(row.written[no] ?? null));
      const lease =
        faults.length > 0
          ? refusalOf(cellFaultsOf({ ...row, faults }))
          : readLease(row, isOpen ? { ...terms, term: NO_END } : terms);
      if ('code' in lease) {
        plan.faults.set(row.rowNo, lease);
        continue;
      }
      if (lease.rows.some(({ panels, price }) => panels !== null && amount(price).greaterThan(ROOF_RENT_MIN)))
        tooDear.set(key, row);
      if (row.ignoredHeadings) withIgnored.set(key, row);
      if (lease.lacksPrice) withGaps.set(key, row);
      const own = leases.get(plan) ?? new RoofLeases();
      leases.set(plan, own);
      const mounting = unreadIn(row, namesMounting);
      plan.namesMountings ||= mounting !== '';
      const isOfSameLease = ROOF_CELLS.every((name) =>
        [null, plan.first.cells[name]].includes(row.cells[name]),
      );
      if (own.add({ rows: lease.rows, mounting, isOfSameLease }, adds) && row !== plan.first)
        plan.furtherRowNos = [...(plan.furtherRowNos ?? []), row.rowNo];
      if (lease.isCountInDoubt) questions.add(PANELS_TOTAL);
      if (own.isInDoubt) questions.add(ROWS_OF_ONE_ROOF);
    }
  for (const [key, plan] of plans) {
    plan.rows = leases.get(plan)?.rows ?? [];
    withoutRent.delete(key!);
    if (plan.faults.size > 0 || plan.rows.some((row) => !yearlyRentOf(row).isZero())) continue;
    withoutRent.set(key!, plan.first);
  }
  for (const key of withoutRent.keys()) withGaps.delete(key);
  const warnings = [
    ...warningOf(withoutRent, NO_RENT),
    ...warningOf(withGaps, SOME_RENT),
    ...warningOf(tooDear, HIGH_PRICE),
    ...warningOfIgnored(withIgnored),
    ...warningOfNotes(table.margins),
  ];
  show?.({ billFromMonth, questions: [...questions], warnings });
  return { plans, billFromMonth };
}

const NO_RENT = {
  en: 'Roofs that get no rent from this file, because their price is empty or 0',
  zh: '单价或租金为空或为 0、不会产生租金的电站',
};
const HIGH_PRICE = {
  en: `Check the unit. Roofs with more than ${ROOF_RENT_MIN} yuan a year for each panel`,
  zh: `请核对单位。每块每年超过 ${ROOF_RENT_MIN} 元的电站`,
};
const SOME_RENT = {
  en: 'Roofs that have no price for some of their panels or years',
  zh: '部分组件或部分年份没有单价的电站',
};

function warningOf(roofs: ReadonlyMap<string, TableRow>, what: Text): Text[] {
  const numberOf = ({ cells, rowNo }: TableRow) =>
    maskCardNumbers(cells.platformStationNo ?? cells.partnerStationNo ?? String(rowNo));
  const some = quoted([...roofs.values()].slice(0, 5).map(numberOf));
  const [count, more] = [roofs.size, roofs.size > 5];
  const en = `${what.en}: ${count} (${some.en}${more ? ' and others' : ''}).`;
  return count === 0 ? [] : [{ en, zh: `${what.zh}：${count} 个（${some.zh}${more ? '等' : ''}）。` }];
}

function warningOfIgnored(roofs: ReadonlyMap<string, LeaseTableRow>): Text[] {
  const { en, zh } = quoted([...new Set([...roofs.values()].flatMap((row) => row.ignoredHeadings ?? []))]);
  return warningOf(roofs, {
    en: `Check ${en}. Roofs whose plan ignores these cells, because they are unclear or do not fit the lease`,
    zh: `请核对${zh}。这些单元格含义不明或与租约不符，租金计划未予采用的电站`,
  });
}

function warningOfNotes(margins: FileTable['margins'] = []): Text[] {
  const [word] = margins.flatMap((cells) => findPriceInNote(cells.join(' ')) ?? []);
  const en = `A note above or below the table speaks of the price (“${word}”), and is not read. Compare it with the plans.`;
  return word
    ? [{ en, zh: `表格上方或下方的说明涉及价格（“${word}”），但不会被读取。请对照检查租金计划。` }]
    : [];
}
