/** Turns one row of a ledger into rows of a rent plan: its days, and the sum of its prices in each year (IMP-17, IMP-23). */
import type { RowRefusal } from '../imports/import.ts';
import { amount, moneyText, sumOf } from '../money.ts';
import { addDays, addMonths, dayOf, daysOf } from '../month.ts';
import { plainText, readDay } from '../spellings.ts';
import { fault } from '../stations/naming-faults.ts';
import { countPanels, type LeaseColumn, panelsOf } from './lease-columns.ts';
import { LEASE_YEARS_MAX, type LeaseYears, type RentUnit, readUnit, withDigits } from './lease-headings.ts';
import { addUp, PANELS_MAX, type PlanRow, yearlyRentOf } from './rent-plan.ts';

export interface LeaseRow {
  readonly cells: Readonly<Record<string, string | null>>;
  /** By position. A cell may have its own unit. */
  readonly written: readonly (string | null)[];
}

export interface LeaseTerms {
  readonly columns: readonly LeaseColumn[];
  /** The answer to `PRICE_UNIT`. */
  readonly unit: string | null;
  /** For a row that has no end. */
  readonly term: string | null;
  /** The answer to `PANELS_TOTAL`. */
  readonly isCountAPart?: boolean;
  /** The answer to `IMPLAUSIBLE_RENT`. It beats every unit in the file. */
  readonly answeredUnit?: RentUnit | undefined;
}

export interface Lease {
  /** Empty if it was ended before it began. */
  readonly rows: PlanRow[];
  /** Some panels, or some years, have no price. */
  readonly lacksPrice: boolean;
  /** A count of panels may be the total of the others, or a further part. */
  readonly isCountInDoubt: boolean;
}

type Days = Pick<PlanRow, 'firstDay' | 'lastDay'>;
interface Price extends Omit<PlanRow, keyof Days> {
  readonly column: LeaseColumn;
  /** The columns of the panels that it is for. */
  readonly counted: readonly LeaseColumn[];
  readonly isInDoubt?: boolean;
}

/** As a term. */
export const NO_END = '9999-12-31';
const KNOWN_UNIT = /^(人民币|[元每按计块片户年月/·.*() ]|yuan|cny|per|panel|year|month)*$/i;
export const YEARLY_RENT_MAX = 10_000_000;
const TERM = /^([1-9][0-9]{0,2})(?:\.0+)? ?(?:年|years?|(个?月|months?))?$/i;
const RANGE = /^自?([0-9]{4}.*?)起? *(?:[-~〜至到]+|to) *([0-9]{4}.*?)止?$/i;

export function readLease(row: LeaseRow, terms: LeaseTerms): Lease | RowRefusal {
  const days = readDays(row.cells, terms);
  if ('code' in days) return days;
  const prices = readPrices(row, terms);
  if ('code' in prices) return prices;
  // A sum beside the prices that make it is only compared with them.
  const parts: Price[] = [];
  const ofMountings = prices.filter(({ panels, column }) => panels === null && column.mounting !== '');
  const isDivided =
    ofMountings.length > 1 &&
    prices[0]!.panels !== null &&
    agrees({ ...prices[0]!, unit: 'YEAR', price: moneyText(yearlyRentOf(prices[0]!)) }, ofMountings);
  for (const price of prices.filter((one) => !(isDivided && ofMountings.includes(one)))) {
    const related = parts.filter((one) => isPartOf(one, price));
    if (price.panels !== null || related.length === 0) parts.push(price);
    else if (!agrees(price, related)) return disagree(moneyText(yearlyRentOf(related[0]!)));
  }
  const rows: PlanRow[] = [];
  let lacksPrice = hasPanelsWithoutPrice(row, terms.columns, parts);
  const keyOf = ({ counted, column }: Price) => counted.map(({ cell }) => cell).join() || column.mounting;
  for (const same of Map.groupBy(parts, keyOf).values()) {
    const steps = stepsOf(same);
    if (steps === null) return TWO_PRICES;
    const own = steps.flatMap(({ years, price: { unit, price, panels } }) => {
      const inYears = daysOfYears(days, years);
      return inYears === null ? [] : { ...inYears, unit, price, panels };
    });
    lacksPrice ||= own.some(({ price }) => amount(price).isZero()) || !covers(own, days);
    rows.push(...own);
  }
  if (rows.some((one) => yearlyRentOf(one).greaterThan(YEARLY_RENT_MAX))) return OUT_OF_RANGE;
  const ended = row.cells.endedOn == null ? NO_END : readEnd(row.cells.endedOn);
  if (ended === null) return NO_LAST_DAY;
  // 2062 for 2026 would end nothing. Some ledgers write 2099 for no end.
  const lastYear = Math.max(...rows.map(({ lastDay }) => Number(lastDay.slice(0, 4))));
  if (rows.length > 0 && ended < '2099' && Number(ended.slice(0, 4)) > lastYear + 1) return ENDED_AFTER_END;
  const begun = addUp(rows).filter(({ firstDay }) => firstDay <= ended);
  return {
    rows: begun.map((one) => (one.lastDay > ended ? { ...one, lastDay: ended } : one)),
    lacksPrice,
    isCountInDoubt: parts.some((one) => one.isInDoubt),
  };
}

/** Words such as 未解约 are no end. */
export function readEnd(text: string): string | null {
  return /[0-9]/.test(text) ? readDay(text, true) : NO_END;
}

/** The last day that a cell such as 2025年底 calls paid. */
export const readPaidDay = (text: string): string | null =>
  readDay(text.replace(/^(20[0-9]{2})年?[底末度]?$/, '$1-12').replace(/月[底末]$/, '月'), true);

/** `2023.5.1-2048.4.30` */
export function readRange(text: string): Days | null {
  const [, from = '', to = ''] = RANGE.exec(plainText(text)) ?? [];
  const [firstDay, lastDay] = [readDay(from, false), readDay(to, true)];
  return firstDay === null || lastDay === null ? null : { firstDay, lastDay };
}

function readDays(cells: LeaseRow['cells'], terms: LeaseTerms): Days | RowRefusal {
  const range = readRange(cells.term ?? '');
  const firstDay = cells.firstDay ? dayOf(cells.firstDay) : range?.firstDay;
  if (firstDay === undefined) return NO_DAYS;
  if (cells.lastDay) return { firstDay, lastDay: dayOf(cells.lastDay) };
  if (range !== null) return range.firstDay === firstDay ? range : TWO_FIRST_DAYS;
  if (terms.term === NO_END) return { firstDay, lastDay: NO_END };
  const [, count, inMonths] = TERM.exec(withDigits(plainText(cells.term ?? terms.term ?? ''))) ?? [];
  const months = Number(count) * (inMonths === undefined ? 12 : 1);
  // A larger number without a unit is probably one of months.
  if (months <= LEASE_YEARS_MAX * 12) return { firstDay, lastDay: endAfter(firstDay, months) };
  const ended = cells.term == null && cells.endedOn != null ? readDay(cells.endedOn, true) : null;
  return ended === null ? NO_DAYS : { firstDay, lastDay: ended };
}

/** The day before the anniversary. */
function endAfter(firstDay: string, months: number): string {
  const month = addMonths(firstDay.slice(0, 7), months);
  const [anniversary, { lastDay }] = [month + firstDay.slice(7), daysOf(month)];
  return anniversary > lastDay ? lastDay : addDays(anniversary, -1);
}

/** A lease that ends before it begins keeps its days, so that the plan is refused for that. */
function daysOfYears(lease: Days, { first, last }: LeaseYears): Days | null {
  const firstDay = first === 1 ? lease.firstDay : addDays(endAfter(lease.firstDay, (first - 1) * 12), 1);
  const end = last === null ? lease.lastDay : endAfter(lease.firstDay, last * 12);
  if (first > 1 && firstDay > lease.lastDay) return null;
  return { firstDay, lastDay: [end, lease.lastDay].sort()[0]! };
}

function covers(rows: readonly Days[], { firstDay, lastDay }: Days): boolean {
  const follows = (row: Days, at: number) =>
    row.firstDay === (at === 0 ? firstDay : addDays(rows[at - 1]!.lastDay, 1));
  return rows.every(follows) && rows.at(-1)?.lastDay === lastDay;
}

/** Null if neither the cell nor its heading says for how long the amount is. */
export function monthsOf({ written }: LeaseRow, { at, months }: LeaseColumn): 1 | 12 | null {
  return readUnit(written[at] ?? '').months ?? months;
}

export const namesPeriod = ({ cells }: LeaseRow): boolean => readUnit(cells.priceUnit ?? '').months !== null;

/** The most detailed come first: those for panels, for a mounting or a step, for a year, for a month. */
function readPrices(
  row: LeaseRow,
  { columns, unit, isCountAPart = false, answeredUnit }: LeaseTerms,
): Price[] | RowRefusal {
  if (!KNOWN_UNIT.test(plainText(row.cells.priceUnit ?? ''))) return UNKNOWN_UNIT;
  const ofRow = answeredUnit ?? readUnit(row.cells.priceUnit ?? '');
  const hasPanelPrice = columns.some(({ name, cell }) => name === 'panelPrice' && row.cells[cell] != null);
  const prices: Price[] = [];
  // Several sheets may have other headings for one cell.
  for (const column of columns.filter(({ name, at }) => name !== 'panels' && row.written[at] != null)) {
    const value = row.cells[column.cell];
    if (value == null) continue;
    // The unit of a row is that of its price, and not of a sum beside it.
    const given = column.name === 'panelPrice' || !hasPanelPrice ? ofRow : undefined;
    const written = monthsOf(row, column);
    if (!answeredUnit && given?.months && written && given.months !== written) return TWO_UNITS;
    const months = given?.months ?? written ?? (unit === 'month' ? 1 : unit === 'year' ? 12 : null);
    if (months === null && unit === null) return NO_UNIT;
    if (months === null || (unit === 'other' && column.name === 'panelPrice' && column.months !== 12))
      continue;
    if (amount(value).isNegative()) return OUT_OF_RANGE;
    const per =
      given?.per ??
      readUnit(row.written[column.at]!).per ??
      (column.name === 'panelPrice' ? 'panel' : 'roof');
    if (per === 'roof') {
      prices.push({ column, counted: [], unit: months === 1 ? 'MONTH' : 'YEAR', price: value, panels: null });
      continue;
    }
    const counted = panelsOf(column, columns);
    const { panels, isInDoubt } = countPanels(row.cells, counted, columns, isCountAPart);
    if (!Number.isInteger(panels) || panels < 0 || panels > PANELS_MAX) return OUT_OF_RANGE;
    const price = moneyText(amount(value).times(12 / months));
    if (panels > 0) prices.push({ column, counted, unit: 'PANEL_YEAR', price, panels, isInDoubt });
  }
  const rankOf = ({ unit: per, column: { mounting, years } }: Price) =>
    per === 'PANEL_YEAR' ? 0 : (mounting ? 1 : years ? 3 : 5) + (per === 'MONTH' ? 1 : 0);
  return prices.length === 0 ? NO_AMOUNT : prices.sort((one, other) => rankOf(one) - rankOf(other));
}

const isIn = (year: number, years: LeaseYears | null) =>
  years === null || (year >= years.first && year <= (years.last ?? year));
const ALL_YEARS = Array.from({ length: LEASE_YEARS_MAX }, (_, at) => at + 1);

/** A yearly rent beside other yearly rents for only some years is the price of the remaining years. */
function isPartOf({ column: part, counted }: Price, { column: sum }: Price): boolean {
  const mountings = [part.mounting, ...counted.map(({ mounting }) => mounting)];
  if (sum.mounting !== '' && !mountings.includes(sum.mounting)) return false;
  if (part.name === sum.name && part.mounting === sum.mounting) return false;
  return !part.years || ALL_YEARS.some((year) => isIn(year, part.years) && isIn(year, sum.years));
}

/** It may be the rent of any of its years, or that of one mounting. */
function agrees(sum: Price, parts: readonly Price[]): boolean {
  const isSumOf = (some: readonly Price[]) =>
    moneyText(
      sumOf(some.map((one) => yearlyRentOf(one).toFixed())).dividedBy(sum.unit === 'MONTH' ? 12 : 1),
    ) === sum.price;
  const inYear = (year: number) => parts.filter(({ column }) => isIn(year, column.years));
  return (
    (parts.length === 1 && isSumOf(parts)) ||
    ALL_YEARS.some((year) => isIn(year, sum.column.years) && inYear(year).length > 0 && isSumOf(inYear(year)))
  );
}

/** A price without years has those that the others leave. Null if a year has two prices. */
function stepsOf(prices: readonly Price[]): { years: LeaseYears; price: Price }[] | null {
  const [general, second] = prices.filter(({ column }) => column.years === null);
  if (second !== undefined) return null;
  const steps = prices
    .flatMap((price) => (price.column.years === null ? [] : { years: price.column.years, price }))
    .sort((one, other) => one.years.first - other.years.first);
  const all = [];
  let next = 1;
  for (const step of steps) {
    if (step.years.first < next) return null;
    if (general && step.years.first > next)
      all.push({ years: { first: next, last: step.years.first - 1 }, price: general });
    all.push(step);
    next = (step.years.last ?? Number.POSITIVE_INFINITY) + 1;
  }
  return general && Number.isFinite(next)
    ? [...all, { years: { first: next, last: null }, price: general }]
    : all;
}

function hasPanelsWithoutPrice(
  { cells }: LeaseRow,
  columns: readonly LeaseColumn[],
  parts: readonly Price[],
) {
  const counted = parts.flatMap((one) => one.counted);
  const isPriced = ({ cell, mounting }: LeaseColumn) =>
    counted.some((one) => one.cell === cell || (one.mounting === '') !== (mounting === '')) ||
    parts.some(({ panels, column }) => panels === null && ['', mounting].includes(column.mounting));
  return columns.some((one) => one.name === 'panels' && Number(cells[one.cell]) > 0 && !isPriced(one));
}

const NO_DAYS = fault(
  'FIELDS_MISSING',
  'Fill in “Lease from”, and “Lease to” or a “Term” such as “20 years” or “240 months”.',
  '请填写“起租日期”，以及“到期日期”或“租期”（例如 20年、240个月）。',
);
const TWO_FIRST_DAYS = fault(
  'INVALID_FIELD',
  '“Lease from” is not the first day of the “Term”. Correct the row, or leave one of the columns unread.',
  '“起租日期”与“租期”的起始日不同。请更正此行，或将其中一列设为不读取。',
);
const ENDED_AFTER_END = fault(
  'INVALID_FIELD',
  '“Ended on” is years after the lease’s last day. Check its year.',
  '“解约日期”比租约的到期日晚多年，请检查年份。',
);
export const NO_LAST_DAY = fault(
  'INVALID_FIELD',
  '“Ended on” must be a date such as 2026-02-28.',
  '“解约日期”必须是日期，例如 2026-02-28。',
);
/** Its code and message are also those of the question. */
export const NO_UNIT = fault('PRICE_UNIT', 'What is the unit of the price?', '单价的单位是什么？');
const UNKNOWN_UNIT = fault(
  'INVALID_FIELD',
  'The unit of the price must be yuan per panel or roof, and per year or month. For another unit, give the yearly rent instead.',
  '单价的单位须为元/块/年、元/块/月、元/户/年或元/户/月。其他单位请改填年租金。',
);
const TWO_UNITS = fault(
  'INVALID_FIELD',
  'The price and the column of its unit disagree: one is for a year, and the other for a month.',
  '单价与单位列不一致：一处按年，一处按月。',
);
const NO_AMOUNT = fault(
  'FIELDS_MISSING',
  'Fill in the yearly rent, or the panels and their price, or the monthly rent.',
  '请填写年租金、组件块数和单价，或月租金。',
);
const OUT_OF_RANGE = fault(
  'INVALID_FIELD',
  'The panels must be a positive whole number, and the rent between 0 and 10 million a year.',
  '组件块数须为正整数，年租金须在 0 至 1000 万元之间。',
);
const TWO_PRICES = fault(
  'INVALID_FIELD',
  'Two columns have a price for the same panels and year. Assign its years to each, or leave one unread.',
  '有两列是同一批组件在同一年的价格。请在“各列的含义”中指定各列适用的年份，或将其中一列设为不读取。',
);
const disagree = (yearly: string) =>
  fault(
    'INVALID_FIELD',
    `The amounts of this row disagree: one gives ${yearly} a year. Check the unit of the price, or keep only one of them.`,
    `此行的金额不一致：其中一项折合每年 ${yearly} 元。请确认单价的单位，或只保留一项。`,
  );
