/** Divides a partner's bill for several months into monthly bills, or says why it cannot (IMP-61, IMP-62). */
import { option } from '../imports/doubt.ts';
import type { RowRefusal } from '../imports/import.ts';
import type { Question } from '../imports/question.ts';
import type { PaymentBasis } from '../ledger/payment-terms.ts';
import { amount, BILL_AMOUNTS, lesserOf, moneyText, sumOf } from '../money.ts';
import { alreadyBilled, type PeriodCause, periodRefusal } from './period-words.ts';

export const SPLIT_PERIOD: Question = {
  code: 'SPLIT_PERIOD',
  text: {
    en: 'Some rows have one amount for several months, such as a quarter. Split them into monthly bills?',
    zh: '有的行是多个月（例如一个季度）的合计金额。是否拆分为各月的账单？',
  },
  options: [
    option('split', 'Split in proportion to our monthly rents', '按我方各月租金的比例拆分'),
    option('skip', 'Leave these rows out', '不导入这些行'),
  ],
};

export type BillAmounts = Readonly<Record<(typeof BILL_AMOUNTS)[number], string | null>>;
export type MonthlyBill = BillAmounts & { readonly billYearMonth: string };

export interface PeriodMonth {
  readonly month: string;
  readonly basis: PaymentBasis;
  /** The roof is leased through this partner on at least one day. */
  readonly isLeased: boolean;
  /** Null if we have no bill. */
  readonly ourRent: string | null;
  /** The partner's stored bill. */
  readonly billed: BillAmounts | null;
  readonly isPaid: boolean;
  readonly isInOrder: boolean;
}

export type PeriodSplit =
  | { readonly bills: readonly MonthlyBill[] }
  | { readonly outcome: 'UNCHANGED'; readonly note: RowRefusal }
  | { readonly outcome: 'REFUSED'; readonly refusal: RowRefusal };

/** @param months all months of the period, oldest first */
export function splitPeriod(row: BillAmounts, months: readonly PeriodMonth[]): PeriodSplit {
  if (isBilledAlready(row, months)) {
    const unbilled = months.filter(({ billed, ourRent }) => billed === null && isNotZero(ourRent));
    const note =
      unbilled.length > 0
        ? periodRefusal('PERIOD_IS_UNEVEN', namesOf(unbilled))
        : alreadyBilled(namesOf(months.filter(({ billed }) => billed)));
    return { outcome: 'UNCHANGED', note };
  }
  const refusal = findRefusal(row, months);
  if (refusal !== null) return { outcome: 'REFUSED', refusal };
  const leased = months.filter(({ ourRent }) => ourRent !== null);
  const weights = leased.map(({ ourRent }) => ourRent!);
  const rents = splitInProportion(row.rent!, weights);
  const settlements = row.settlementAmount === null ? [] : splitInProportion(row.settlementAmount, weights);
  return {
    bills: leased.map(({ month }, at) => ({
      billYearMonth: month,
      rent: rents[at]!,
      settlementAmount: settlements[at] ?? null,
      preRent: row.preRent === null || at === leased.length - 1 ? row.preRent : '0.00',
      freezeAmount: row.freezeAmount,
      deductionAmount: row.deductionAmount,
    })),
  };
}

/** Each share is rounded half up, and the last one with a weight takes the remainder. No share is negative. */
function splitInProportion(total: string, weights: readonly string[]): string[] {
  const [sum, last] = [sumOf(weights), weights.findLastIndex(isNotZero)];
  let remainder = amount(total);
  return weights.map((weight, at) => {
    const share =
      at >= last
        ? remainder
        : lesserOf(remainder, amount(total).times(weight).dividedBy(sum).toDecimalPlaces(2));
    remainder = remainder.minus(share);
    return moneyText(share);
  });
}

/** Only the sums are compared, because our rents may have changed since the row was split. */
function isBilledAlready(row: BillAmounts, months: readonly PeriodMonth[]): boolean {
  return BILL_AMOUNTS.every((name) => {
    const stored = months.flatMap(({ billed }) => billed?.[name] ?? []);
    return row[name] === null || (stored.length > 0 && sumOf(stored).equals(row[name]));
  });
}

function findRefusal(row: BillAmounts, months: readonly PeriodMonth[]): RowRefusal | null {
  const { basis } = months.at(-1)!;
  const unsplittable = (['deductionAmount', 'freezeAmount', 'preRent'] as const).filter(
    (name) => name !== 'preRent' || basis === 'RENT',
  );
  const hasWeights = months.some(({ ourRent }) => isNotZero(ourRent));
  const isFree = !isNotZero(row.rent) && months.some(({ ourRent }) => ourRent !== null);
  const causes: readonly (readonly [PeriodCause, (month: PeriodMonth) => boolean])[] = [
    ['PERIOD_IS_NEGATIVE', () => BILL_AMOUNTS.some((name) => amount(row[name]).lessThan(0))],
    ['PERIOD_HAS_TWO_BASES', (one) => one.basis !== basis],
    ['PERIOD_HAS_OTHER_AMOUNTS', () => unsplittable.some((name) => isNotZero(row[name]))],
    ['PERIOD_IS_PAID', (one) => one.isPaid],
    ['PERIOD_IS_IN_ORDER', (one) => one.isInOrder && (one.ourRent ?? one.billed) !== null],
    ['PERIOD_DROPS_AMOUNTS', ({ billed }) => unsplittable.some((name) => isNotZero(billed?.[name]))],
    ['PERIOD_LACKS_OUR_BILL', (one) => one.isLeased && one.ourRent === null],
    ['PERIOD_HAS_NO_RENT', () => !hasWeights && !isFree],
    // The split would not replace this bill, so the period would be billed for more than the row says.
    [
      'PERIOD_HAS_UNLEASED_BILL',
      ({ ourRent, billed }) => ourRent === null && BILL_AMOUNTS.some((name) => isNotZero(billed?.[name])),
    ],
  ];
  const found = causes.find(([, applies]) => months.some(applies));
  return found === undefined ? null : periodRefusal(found[0], namesOf(months.filter(found[1])));
}

const isNotZero = (value: string | null | undefined): boolean => !amount(value).isZero();
const namesOf = (months: readonly PeriodMonth[]): string[] => months.map(({ month }) => month);
