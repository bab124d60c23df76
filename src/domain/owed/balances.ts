/**
 * Adds up open items. The rent that we owe, the owners' debts, advances and rounding have separate sums, and are never
 * netted against each other (BAL-1).
 */
import { compareIds } from '../ids.ts';
import { moneyText, sumOf } from '../money.ts';
import { addMonths } from '../month.ts';
import {
  OWED_REASONS,
  type OwedReason,
  REASONS_OF_DEBT,
  REASONS_OF_RENT,
  UNASKED_REASONS,
} from './owed-words.ts';

export const DIRECTIONS = ['WE_OWE', 'OWNERS_OWE'] as const;
export type Direction = (typeof DIRECTIONS)[number];
export const REASONS_OF_DIRECTION: Readonly<Record<Direction, readonly OwedReason[]>> = {
  WE_OWE: REASONS_OF_RENT,
  OWNERS_OWE: REASONS_OF_DEBT,
};

/** The ageing groups, by the number of months since the rent fell due. Rent that is not due yet has no age. */
export const AGES = ['THIS_MONTH', 'MONTHS_1_2', 'MONTHS_3_5', 'MONTHS_6_11', 'MONTHS_12_UP'] as const;
export const DUES = ['NOW', 'NEXT_MONTH', 'LATER'] as const;
export type Age = (typeof AGES)[number];
export type Due = (typeof DUES)[number];

/**
 * The groups ("bands") into which open items are sorted by the month in which they fall due, from the furthest future
 * to the longest overdue. Each item is in exactly one band.
 */
export const BANDS = ['LATER', 'NEXT_MONTH', ...AGES] as const;
export type Band = (typeof BANDS)[number];

/** The fewest and the most months since the due month. Null: no limit. */
const MONTHS_SINCE: Readonly<Record<Age | Due, readonly [number | null, number | null]>> = {
  LATER: [null, -2],
  NEXT_MONTH: [-1, -1],
  NOW: [0, null],
  THIS_MONTH: [0, 0],
  MONTHS_1_2: [1, 2],
  MONTHS_3_5: [3, 5],
  MONTHS_6_11: [6, 11],
  MONTHS_12_UP: [12, null],
};

export function dueMonthsOf(band: Age | Due, currentMonth: string): { from: string; to: string } {
  const [fewest, most] = MONTHS_SINCE[band];
  return {
    from: most === null ? '0000-01' : addMonths(currentMonth, -most),
    to: fewest === null ? '9999-12' : addMonths(currentMonth, -fewest),
  };
}

/**
 * A sum of open items in one band of due months. If `reason` is set, it is the sum of one partner's items with that
 * displayed reason. If `reason` is null, it is the sum of all rent that one project company owes.
 */
export interface OpenItemSum {
  readonly reason: OwedReason | null;
  /** The partner or the project company. */
  readonly id: string;
  readonly band: Band;
  readonly amount: string;
  /** The portion of `amount` that verified bills ask for. */
  readonly billed: string;
}

export function sumBalances(all: readonly OpenItemSum[]) {
  const sums = all.filter((one): one is OpenItemSum & OfReason => one.reason !== null);
  const ofReasons = (reasons: readonly OwedReason[]) => sums.filter(({ reason }) => reasons.includes(reason));
  const rent = ofReasons(REASONS_OF_RENT);
  const byId = (some: readonly OpenItemSum[]) =>
    [...Map.groupBy(some, ({ id }) => id)]
      .map(([id, own]) => ({ id, ...sumByDue(own) }))
      .sort((one, other) => Number(other.owed) - Number(one.owed) || compareIds(one.id, other.id));
  return {
    ...sumByDue(rent),
    unasked: totalOf(ofReasons(UNASKED_REASONS)),
    billed: moneyText(sumOf(rent.map(({ billed }) => billed))),
    ownersOwe: totalOf(ofReasons(REASONS_OF_DEBT)),
    byReason: sumByReason(sums),
    byAge: AGES.map((age) => ({ age, amount: totalOf(rent.filter(({ band }) => band === age)) })),
    byPartner: byId(rent),
    byCompany: byId(all.filter(({ reason }) => reason === null)),
  };
}

interface OfReason {
  readonly reason: OwedReason;
  readonly amount: string;
}

/** The total for each reason. A reason without open items is absent from the result. */
export function sumByReason(openItems: readonly OfReason[]): Partial<Record<OwedReason, string>> {
  const groups = Map.groupBy(openItems, ({ reason }) => reason);
  return Object.fromEntries(
    OWED_REASONS.filter((reason) => groups.has(reason)).map((reason) => [
      reason,
      totalOf(groups.get(reason)!),
    ]),
  );
}

/** The balance of these open items. An advance is not part of a balance, so it is left out. */
export function balanceOf(openItems: readonly OfReason[]): string {
  return totalOf(openItems.filter(({ reason }) => reason !== 'ADVANCE'));
}

export function totalOf(openItems: readonly { readonly amount: string }[]): string {
  return moneyText(sumOf(openItems.map(({ amount }) => amount)));
}

/**
 * Formats an amount for display beside its reason. The minus sign is dropped, because the reason already says who owes
 * the money. ROUNDING can go either way, so it keeps its sign.
 */
export function besideReason(reason: OwedReason, amount: string): string {
  return reason === 'ROUNDING' ? amount : amount.replace('-', '');
}

function sumByDue(rent: readonly OpenItemSum[]) {
  const groups = Map.groupBy(
    rent,
    ({ band }): Due => (band === 'LATER' || band === 'NEXT_MONTH' ? band : 'NOW'),
  );
  const [dueNow, dueNextMonth, dueLater] = DUES.map((due) => totalOf(groups.get(due) ?? [])) as [
    string,
    string,
    string,
  ];
  return { owed: moneyText(sumOf([dueNow, dueNextMonth, dueLater])), dueNow, dueNextMonth, dueLater };
}
