/** Decides which columns of a ledger have panels and prices, and which panels each price is for (IMP-23). */
import { type LeaseYears, MOUNTING, type RentUnit, readLeaseHeading, yearsIn } from './lease-headings.ts';

export const LEASE_NAMES = ['panels', 'panelPrice', 'yearlyRent', 'monthlyRent'] as const;
export type LeaseName = (typeof LEASE_NAMES)[number];

export interface LeaseColumn {
  /** Its position in the table. */
  readonly at: number;
  readonly name: LeaseName;
  /** The key of its value in a row: the name, or for a step or a mounting, the name and the position. */
  readonly cell: string;
  readonly mounting: string;
  readonly years: LeaseYears | null;
  readonly months: RentUnit['months'];
}

export interface WrittenColumn {
  readonly heading: string;
  /** As the reader has read it. */
  readonly name: string | null;
  /** The name that it and another heading mean. */
  readonly rivalFor?: string | undefined;
  /** A person's choice: a name and perhaps its years, or null for "not read". */
  readonly chosen?: string | null | undefined;
  readonly samples: readonly string[];
}

/** No panel earns as much in a year, and no roof earns less. */
export const ROOF_RENT_MIN = 200;
const WHOLE_MOUNTING = new RegExp(`^(${MOUNTING.source})*[1-4]?$`, 'iu');
/** A count and a price of these are a purchase, and no part of the roof. */
const EQUIPMENT =
  /逆变|电[表缆池]|线缆|(配电|并网|汇流)[箱柜]|采集|^(支架|设备|材料)$|采购|购[买置]|inverter|meter/;
const byPosition = (one: LeaseColumn, other: LeaseColumn) => one.at - other.at;
const isLeaseName = (name: unknown): name is LeaseName => LEASE_NAMES.includes(name as LeaseName);

export function findLeaseColumns(written: readonly WrittenColumn[]): LeaseColumn[] {
  const headings = withGroups(written.map(({ heading }) => readLeaseHeading(heading)));
  const has = (role: string, mounting?: string) =>
    headings.filter((one) => one.role === role && one.mounting === (mounting ?? one.mounting)).length;
  const hasPlainAmount = written.some(({ name, rivalFor }) => isPriceName(name ?? rivalFor));
  const hasPairs = written.some(({ rivalFor }) => rivalFor === 'panels') && has('amount') > 1;
  const found: LeaseColumn[] = [];
  const inOrderOfSteps = [...written.entries()].sort(
    ([one], [other]) => headings[one]!.follows - headings[other]!.follows,
  );
  for (const [at, { name: read, rivalFor, chosen, samples }] of inOrderOfSteps) {
    const { role, unit, follows, ...heading } = headings[at]!;
    const isMounting =
      WHOLE_MOUNTING.test(heading.mounting) ||
      (!EQUIPMENT.test(heading.mounting) &&
        has('panels', heading.mounting) * has('amount', heading.mounting) > 0);
    // A person has assigned this column beside other panels, so it has panels of its own.
    const mounting = isMounting || (chosen === 'panels' && read === null) ? heading.mounting : '';
    const isRoof =
      unit.per === null
        ? has('panels') === 0 || samples.some((one) => numberIn(one) >= ROOF_RENT_MIN)
        : unit.per === 'roof';
    const ofAmount = !isRoof ? 'panelPrice' : unit.months === 1 ? 'monthlyRent' : 'yearlyRent';
    const isPart = isMounting && (mounting !== '' || heading.years !== null);
    const isOnlyAmount = isMounting && role === 'amount' && !hasPlainAmount;
    const own = role !== null && (isPart || isOnlyAmount) && (role === 'panels' ? role : ofAmount);
    const name = chosen === undefined ? (read ?? (own || (hasPairs && rivalFor))) : chosen?.split(' ')[0];
    if (!isLeaseName(name)) continue;
    const steps = found.filter((one) => one.name === name && one.mounting === mounting && one.years !== null);
    // Each sheet may have steps of its own.
    const before = ([...steps].sort(byPosition).findLast((one) => one.at < at) ?? steps.at(-1))?.years?.last;
    const ofHeading = follows
      ? before && heading.years && { first: before + 1, last: before + heading.years.last! }
      : // 10-25年 after 1-10年
        heading.years && {
          ...heading.years,
          first: heading.years.first + Number(heading.years.first === before),
        };
    const years = name === 'panels' ? null : (yearsIn(chosen ?? '') ?? (ofHeading || null));
    // Years that follow nothing have no beginning, and the column is asked about.
    if (follows && years === null && name !== 'panels' && chosen === undefined && read === null) continue;
    const isGuess = chosen === undefined && read === null;
    const months = name === 'panelPrice' || isGuess ? unit.months : name === 'monthlyRent' ? 1 : 12;
    const cell = read === name && !isPart && years === null ? name : `${name}${at}`;
    found.push({ at, name, cell, mounting, years, months });
  }
  return found.sort(byPosition);
}

export const isPriceName = (name: unknown): boolean => isLeaseName(name) && name !== 'panels';

export const numberIn = (sample: string): number => Number.parseFloat(sample.replace(/[¥￥,]/g, ''));

/** In a CSV file, the upper part of a merged heading stands only above the first column of its group. */
function withGroups(headings: ReturnType<typeof readLeaseHeading>[]) {
  for (const [at, own] of headings.entries()) {
    const left = headings[at - 1];
    const isBare = own.role === null && WHOLE_MOUNTING.test(own.mounting);
    if (isBare && own.years !== null)
      headings[at] = {
        ...own,
        role: 'amount',
        mounting: own.mounting || (left?.years ? left.mounting : ''),
        unit: left?.years && own.unit.months === null ? left.unit : own.unit,
      };
    else if (isBare && MOUNTING.test(own.mounting) && left?.role && left.mounting !== '')
      headings[at] = { ...left, mounting: own.mounting };
    // 南坡 beside 南坡单价
    else if (
      isBare &&
      own.mounting &&
      headings.some((one) => one.role === 'amount' && one.mounting === own.mounting)
    )
      if (!headings.some((one) => one.role === 'panels' && one.mounting === own.mounting))
        headings[at] = { ...own, role: 'panels' };
  }
  return headings;
}

/** The panels of the price's mounting; or else those next to it, and those of the mountings that have no price. */
export function panelsOf(price: LeaseColumn, columns: readonly LeaseColumn[]): LeaseColumn[] {
  const all = columns.filter((one, at) => at === columns.findIndex(({ cell }) => cell === one.cell));
  const isPanels = ({ name }: LeaseColumn) => name === 'panels';
  const own = all.filter((one) => isPanels(one) && one.mounting !== '' && one.mounting === price.mounting);
  if (own.length > 0) return own;
  const inOrder = all.filter((one) => isPanels(one) || one.name === 'panelPrice');
  if (inOrder.length === 0) return [];
  const outwards = isPanels(inOrder[0]!)
    ? inOrder.filter(({ at }) => at < price.at).reverse()
    : inOrder.filter(({ at }) => at > price.at);
  const from = outwards.findIndex(isPanels);
  const to = outwards.findIndex((one, at) => at > from && !isPanels(one));
  const beside = from === -1 ? inOrder.filter(isPanels) : outwards.slice(from, to === -1 ? undefined : to);
  const plain = beside.filter(({ mounting }) => mounting === '').slice(0, 1);
  const priced = all.flatMap((one) => (one.name === 'panelPrice' && one.mounting) || []);
  // 块数, 单价, 块数, 单价: each group has its own price.
  const general = inOrder.filter((one) => !isPanels(one) && one.mounting === '').map(({ at }) => at);
  const hasGroups = inOrder.some((one) => isPanels(one) && one.at > general[0]! && one.at < general.at(-1)!);
  const parts = (hasGroups ? beside : all).filter(
    (one) => isPanels(one) && one.mounting !== '' && !priced.includes(one.mounting),
  );
  return price.mounting === '' ? [...plain, ...parts] : plain;
}

/**
 * A count without a mounting may be the total of those with one, or a further part.
 * @param counted from `panelsOf`
 * @param isPart the answer, where the numbers allow both
 */
export function countPanels(
  cells: Readonly<Record<string, string | null>>,
  counted: readonly LeaseColumn[],
  columns: readonly LeaseColumn[],
  isPart: boolean,
): { panels: number; isInDoubt: boolean } {
  const sumOf = (some: readonly LeaseColumn[]) =>
    some.reduce((sum, { cell }) => sum + Number(cells[cell] ?? 0), 0);
  const mounted = columns.filter(({ name, mounting }) => name === 'panels' && mounting !== '');
  const plain = sumOf(counted.filter(({ mounting }) => mounting === ''));
  const [own, others] = [sumOf(counted), sumOf(mounted)];
  if (others === 0 || others > plain) return { panels: own, isInDoubt: false };
  const isInDoubt = others < plain || mounted.length === 1;
  return { panels: isInDoubt && isPart ? own : own - others, isInDoubt };
}
