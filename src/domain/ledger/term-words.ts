/** Words for a partner's terms of payment, and for the results of the check of proposals. */
import type { Text } from '../text.ts';
import type { Words } from '../words.ts';
import {
  type CycleKind,
  PAYMENT_CYCLES,
  type PaymentBasis,
  type PaymentCycle,
  partsOfCycle,
} from './payment-terms.ts';
import type { ProposalResult } from './proposal-check.ts';

export const PAYMENT_BASIS_WORDS: Words<PaymentBasis> = {
  RENT: { en: 'Rent', zh: '按租金' },
  PROPOSAL: { en: 'Proposal', zh: '按拟付租金' },
};

/** The word for `preRent` with the basis PROPOSAL. */
export const PROPOSAL_WORD: Text = { en: 'Proposal', zh: '拟付租金' };

const KIND_WORDS: Words<CycleKind> = {
  LAST_MONTH: { en: 'Monthly in arrears', zh: '本月支付上月' },
  LAST_QUARTER: { en: 'Quarterly in arrears', zh: '季初支付上季度' },
  THIS_QUARTER: { en: 'In the last month of each quarter', zh: '季末支付本季度' },
  QUARTER_AHEAD: { en: 'Quarterly in advance', zh: '季初预付本季度' },
  HALF_YEAR: { en: 'In June and December', zh: '每半年支付' },
  LAST_YEAR: { en: 'Yearly in arrears', zh: '年初支付上年' },
  THIS_YEAR: { en: 'In the last month of each year', zh: '年末支付本年' },
  YEAR_AHEAD: { en: 'Yearly in advance', zh: '年初预付本年' },
  LAST_BILL: { en: 'As soon as our bill exists', zh: '付至我方最新账单' },
};

const MONTH_NAMES =
  'January February March April May June July August September October November December'.split(' ');

/** @param monthNo 1 to 12 */
export const monthNameOf = (monthNo: number): Text => ({
  en: MONTH_NAMES[monthNo - 1]!,
  zh: `${monthNo} 月`,
});

function wordOfCycle(cycle: PaymentCycle): Text {
  const { kind, firstMonthNo } = partsOfCycle(cycle);
  const [word, first] = [KIND_WORDS[kind], monthNameOf(firstMonthNo)];
  return cycle === kind
    ? word
    : { en: `${word.en} (year from ${first.en})`, zh: `${word.zh}（每年 ${first.zh}起）` };
}

export const PAYMENT_CYCLE_WORDS = Object.fromEntries(
  PAYMENT_CYCLES.map((cycle) => [cycle, wordOfCycle(cycle)]),
) as Words<PaymentCycle>;

/** For a mapping without a cycle of its own. */
export const PARTNERS_CYCLE_WORD: Text = { en: 'Same as the partner’s cycle', zh: '同合作方' };

export const PROPOSAL_RESULT_WORDS: Words<ProposalResult> = {
  PASSED: { en: 'Passed', zh: '通过' },
  HELD: { en: 'Held', zh: '待批准' },
  NOT_DUE: { en: 'Not due', zh: '未到付款期' },
  APPROVED: { en: 'Approved', zh: '已批准' },
};
