/** The figures of the cash forecast, their sums by paying account, and their words (RPT-1). */
import { moneyText, sumOf } from '../money.ts';
import type { Text } from '../text.ts';
import type { Words } from '../words.ts';

export const FORECAST_MONTHS = 12;

export type CashNow = 'toPay' | 'blocked' | 'unbilled';

export const CASH_WORDS = {
  toPay: { en: 'Billed', zh: '账单待付' },
  blocked: { en: 'Blocked, frozen or misdirected', zh: '受阻、冻结或错付' },
  unbilled: { en: 'Not billed', zh: '合作方未申请' },
  neededNow: { en: 'Needed now', zh: '现在需备' },
  future: { en: 'Next 12 months', zh: '未来 12 个月' },
  total: { en: 'Total needed', zh: '共需备款' },
  atBank: { en: 'At the bank, awaiting results', zh: '已送银行待结果' },
} satisfies Words;
export type CashFigure = keyof typeof CASH_WORDS;
export const CASH_FIGURES = Object.keys(CASH_WORDS) as CashFigure[];

export interface CashFigures extends Readonly<Record<CashFigure, string>> {
  /** The part of `toPay` and `atBank` that is in an order although it is not due yet. */
  readonly orderedEarly: string;
  /** The parts of `future`. */
  readonly byMonth: readonly string[];
}

export function addCashFigures(all: readonly CashFigures[]): CashFigures {
  const add = (of: (one: CashFigures) => string | undefined) => moneyText(sumOf(all.map(of)));
  const figures = CASH_FIGURES.map((name) => [name, add((one) => one[name])]);
  return {
    ...(Object.fromEntries(figures) as Record<CashFigure, string>),
    orderedEarly: add((one) => one.orderedEarly),
    byMonth: Array.from({ length: FORECAST_MONTHS }, (_, at) => add((one) => one.byMonth[at])),
  };
}

/** The figure that "What we owe" shows as due now. */
export function dueNowOf({ neededNow, atBank, orderedEarly }: CashFigures): string {
  return moneyText(sumOf([neededNow, atBank]).minus(orderedEarly));
}

export const FORECAST_GAPS = ['NO_PLAN', 'NO_PARTNER'] as const;
export type ForecastGap = (typeof FORECAST_GAPS)[number];

export function gapText(gap: ForecastGap, roofs: number): Text {
  const subject = roofs === 1 ? '1 roof has' : `${roofs} roofs have`;
  return gap === 'NO_PLAN'
    ? {
        en: `${subject} no rent plan, so future rent is missing from the forecast.`,
        zh: `${roofs} 个电站没有租金计划，其未来租金未计入预测。`,
      }
    : {
        en: `${subject} leased months without a partner. The rent of those months is missing from the forecast.`,
        zh: `${roofs} 个电站在租期内有月份没有合作方，这些月份的租金未计入预测。`,
      };
}

export const CASH_NOTES: readonly Text[] = [
  {
    en: 'Future rent follows the rent plans, in the month in which it falls due by the payment cycle. Future deductions are not known.',
    zh: '未来租金按租金计划计算，列在按付款周期到期的月份。未来的抵扣无法预知，未予扣除。',
  },
  {
    en: '“Billed” includes bills that await verification, and payment orders that have not gone to the bank.',
    zh: '“账单待付”包括待核对的账单，以及尚未送银行的付款单。',
  },
  {
    en: '“Not billed” is due rent for which the partner has sent no bill, or has requested no payment.',
    zh: '“合作方未申请”是已到期，但合作方未报送账单或未申请支付的租金。',
  },
  {
    en: 'Money at the bank is not part of the total. If the bank has not debited it yet, the account must hold it too.',
    zh: '已送银行的款项不计入共需备款。银行尚未扣款的，账户中也须留足。',
  },
  { en: 'Partners that pay households themselves are left out.', zh: '不含自行向农户付款的合作方。' },
];
