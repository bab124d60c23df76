/** The figures of the accounting summary, and their words (RPT-5). */
import type { JournalKind } from '../bank/bank-words.ts';
import { type Amount, amount, moneyText } from '../money.ts';
import type { Text } from '../text.ts';
import type { Words } from '../words.ts';
import { IS_BEHIND } from './report-rows.ts';

/** By bill month. */
export const RENT_WORDS = {
  ourRent: { en: 'Our rent', zh: '我方租金' },
  differences: { en: 'Plus: accepted differences', zh: '加：已认可差异' },
  undecided: { en: 'Plus: undecided differences', zh: '加：待定差异' },
  deductions: { en: 'Less: deductions', zh: '减：抵扣' },
  waivers: { en: 'Less: waivers', zh: '减：不再支付' },
  netRent: { en: 'Net rent', zh: '应付租金净额' },
  writeOffs: { en: 'Overpayments written off', zh: '多付核销' },
} satisfies Words;

/** By the bank's date. */
export const PAYMENT_WORDS = {
  payments: { en: 'Payments', zh: '付款' },
  earlierPayments: { en: 'Plus: earlier payments', zh: '加：历史付款' },
  returns: { en: 'Less: returns', zh: '减：退票' },
  refunds: { en: 'Less: refunds', zh: '减：农户退回' },
  netPaid: { en: 'Net paid', zh: '实付净额' },
} satisfies Words;

export const ACCOUNTING_WORDS = { ...RENT_WORDS, ...PAYMENT_WORDS };
export type AccountingFigure = keyof typeof ACCOUNTING_WORDS;
export const ACCOUNTING_FIGURES = Object.keys(ACCOUNTING_WORDS) as AccountingFigure[];
export type AccountingFigures = Readonly<Record<AccountingFigure, string>>;

export const PERIOD_WORDS = {
  ofMonth: { en: 'Month', zh: '本月' },
  yearToDate: { en: 'Year to date', zh: '本年累计' },
} satisfies Words;
export const PERIODS = ['ofMonth', 'yearToDate'] as const;

/** An amount of one figure. The net figures follow from the others. */
export interface AccountingEntry {
  readonly projectCompanyId: string;
  readonly month: string;
  readonly figure: Exclude<AccountingFigure, 'netRent' | 'netPaid'>;
  readonly amount: Amount;
}

/** A reversal takes back a mistaken payment, so it lowers the payments. */
const FIGURE_OF_KIND: Readonly<Record<JournalKind, AccountingEntry['figure']>> = {
  PAID: 'payments',
  REVERSED: 'payments',
  EARLIER: 'earlierPayments',
  RETURNED: 'returns',
  REFUNDED: 'refunds',
};

/** In the payment journal, money that came back is negative. */
export function entryOfJournal(kind: JournalKind, sum: string): Pick<AccountingEntry, 'figure' | 'amount'> {
  const cameBack = kind === 'RETURNED' || kind === 'REFUNDED';
  return { figure: FIGURE_OF_KIND[kind], amount: cameBack ? amount(sum).negated() : amount(sum) };
}

/** Until its verdict, a paid bill's difference counts in the net rent, but is not accepted (VER-22). */
export function entriesOfUndecided(
  sum: Pick<AccountingEntry, 'projectCompanyId' | 'month'> & { readonly amount: string },
): AccountingEntry[] {
  return [
    { ...sum, figure: 'differences', amount: amount(sum.amount).negated() },
    { ...sum, figure: 'undecided', amount: amount(sum.amount) },
  ];
}

/** @param entries of the year, up to the month */
export function sumPeriods(
  entries: readonly AccountingEntry[],
  month: string,
): Record<(typeof PERIODS)[number], AccountingFigures> {
  return {
    ofMonth: sumEntries(entries.filter((one) => one.month === month)),
    yearToDate: sumEntries(entries),
  };
}

function sumEntries(entries: readonly AccountingEntry[]): AccountingFigures {
  const sums = Object.fromEntries(ACCOUNTING_FIGURES.map((name) => [name, amount(null)])) as Record<
    AccountingFigure,
    Amount
  >;
  for (const one of entries) sums[one.figure] = sums[one.figure].plus(one.amount);
  sums.netRent = sums.ourRent
    .plus(sums.differences)
    .plus(sums.undecided)
    .minus(sums.deductions)
    .minus(sums.waivers);
  sums.netPaid = sums.payments.plus(sums.earlierPayments).minus(sums.returns).minus(sums.refunds);
  const texts = ACCOUNTING_FIGURES.map((name) => [name, moneyText(sums[name])]);
  return Object.fromEntries(texts) as AccountingFigures;
}

export const ACCOUNTING_NOTES: readonly Text[] = [
  {
    en: 'These figures are not final. A late bill, verification, correction or bank result changes its month, so keep the copy from which you booked.',
    zh: '本表数字仍可能变动。事后的账单、核对、更正或银行结果会改变所属月份的数字，请保存据以入账的版本。',
  },
  {
    en: 'Rent, differences, deductions, waivers and write-offs belong to their bill month, whenever they were decided. Our rent counts even if the partner’s bill is missing or unverified.',
    zh: '租金、差异、抵扣、不再支付和核销按账期归属，与处理日期无关。合作方账单未到或未核对时，我方租金照常计入。',
  },
  {
    en: 'An accepted difference is rent above or below our bill that a clerk has agreed to pay. A proposed amount is no difference. An undecided difference is the paid rent less ours, if an amount has changed since the payment was ordered and awaits a new verdict.',
    zh: '已认可差异是财务同意支付的、高于或低于我方账单的租金。拟付租金不算差异。提交付款后金额有变、尚待核对的，已付租金减我方租金列为待定差异。',
  },
  {
    en: 'Payments, returns and refunds follow the payment journal, by the bank’s date. Until a bank statement dates them, refunds count on the day of their approval, and undated earlier payments on the day of their import.',
    zh: '付款、退票和农户退回取自付款日记账，按银行日期归属。未与银行流水勾对的退回按复核日期计，无日期的历史付款按导入日期计。',
  },
  {
    en: 'Opening balances, advances, and rent that partners pay to households themselves are left out.',
    zh: '不含期初余额、预付租金，以及合作方自行向农户支付的租金。',
  },
];

const MONTH_NOT_OVER: Text = {
  en: 'The month is not over yet. Its rent counts in full once it has begun, and its payments up to today.',
  zh: '该月尚未结束。已开始的月份，租金按全月计入，付款只计到今天。',
};

/** The warnings above the tables. */
export function listAccountingWarnings(report: {
  readonly isBehind: boolean;
  readonly isMonthOver: boolean;
  readonly unverifiedDifferences: number;
}): Text[] {
  const bills = report.unverifiedDifferences;
  const unverified = {
    en: `${bills === 1 ? '1 paid bill of this year differs from our rent and is' : `${bills} paid bills of this year differ from our rent and are`} not verified. The net rent has the rent that was paid, until a clerk verifies the bill at our amount.`,
    zh: `本年有 ${bills} 张已付账单与我方租金不符，且未核对通过。在财务按我方金额核对之前，应付租金净额按已付租金计。`,
  };
  return [
    report.isBehind && IS_BEHIND,
    !report.isMonthOver && MONTH_NOT_OVER,
    bills > 0 && unverified,
  ].flatMap((one) => one || []);
}
