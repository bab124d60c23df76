/** The receipts of rows that bill several months. */
import type { RowRefusal } from '../imports/import.ts';
import type { Text } from '../text.ts';

const CAUSES = {
  PERIOD_IS_NEGATIVE: { en: 'An amount is negative. Correct the row.', zh: '金额不能为负数，请更正该行。' },
  PERIOD_HAS_TWO_BASES: {
    en: 'The payment basis of {months} differs from the rest of the period. Write one row for each month.',
    zh: '{months} 的付款依据与本期其他月份不同。请每个月写一行。',
  },
  PERIOD_HAS_OTHER_AMOUNTS: {
    en: 'A deduction, advance or frozen amount cannot be split, because its month is unknown. Write one row for each month.',
    zh: '抵扣、预付租金和冻结金额无法确定属于哪个月，不能拆分。请每个月写一行。',
  },
  PERIOD_DROPS_AMOUNTS: {
    en: 'The stored bill for {months} has a deduction, advance or frozen amount, which the split would remove. Write one row for each month.',
    zh: '{months} 的现有账单有抵扣、预付租金或冻结金额，拆分会将其清除。请每个月写一行。',
  },
  PERIOD_IS_UNEVEN: {
    en: 'The stored bills already add up to this amount, but there is no bill for {months}. If the whole period was imported as one month, undo that import, and upload this file again.',
    zh: '现有账单合计与此行相同，但 {months} 没有账单。如果此前误把整期金额导入为一个月，请先撤销那次导入，再重新上传本文件。',
  },
  PERIOD_IS_PAID: {
    en: 'The row cannot be split, because rent was already paid for {months}. Write one row for each new or corrected month.',
    zh: '{months} 已付款，此行不能拆分。请为新增或更正的月份各写一行。',
  },
  PERIOD_IS_IN_ORDER: {
    en: 'The row cannot be split, because a payment order contains {months}. Take these bills out of the order, or write one row for each other month.',
    zh: '{months} 已在付款单中，此行不能拆分。请先将账单移出付款单，或为其他月份各写一行。',
  },
  PERIOD_LACKS_OUR_BILL: {
    en: 'The row cannot be split, because the roof is leased in {months} but we have no bill for that time. Check the first month to bill in its rent plan, import our bills, or write one row for each unpaid month.',
    zh: '{months} 在租期内，但我方没有账单，此行不能拆分。请检查租金计划的起始账期、导入我方账单，或为未付的月份各写一行。',
  },
  PERIOD_HAS_NO_RENT: {
    en: 'The row cannot be split, because our books have no rent for {months}. Check the period and the lease.',
    zh: '我方在 {months} 没有租金，此行不能拆分。请检查结算期间和租期。',
  },
  PERIOD_HAS_UNLEASED_BILL: {
    en: 'The partner has already billed {months}, which is outside the lease. Withdraw that bill first, or write one row for each month.',
    zh: '合作方已报送 {months} 的账单，但该账期不在租期内。请先撤销该账单，或每个月写一行。',
  },
  PERIOD_OVERLAPS: {
    en: 'Another row of this file also bills {months} for this station. Bill each month only once.',
    zh: '文件中另有一行也包含该电站的 {months}。每个账期只能报送一次。',
  },
  PERIOD_HAS_NEWER_BILL: {
    en: 'The stored bill for {months} has a higher version, so this row cannot replace it.',
    zh: '{months} 的现有账单数据版本更高，此行不能替换它。',
  },
  UNKNOWN_STATION: {
    en: 'The partner’s station is not mapped to one of our stations. Correct the row, or ask an operator to import the mapping.',
    zh: '该合作方电站没有对应的我方电站。请更正该行，或请运维导入站号对照。',
  },
} as const satisfies Record<string, Text>;
export type PeriodCause = keyof typeof CAUSES;

export function periodRefusal(code: PeriodCause, months: readonly string[] = []): RowRefusal {
  const { en, zh } = CAUSES[code];
  return {
    code,
    message: { en: en.replace('{months}', months.join(', ')), zh: zh.replace('{months}', months.join('、')) },
  };
}

export const alreadyBilled = (months: readonly string[]): RowRefusal => ({
  code: 'PERIOD_IS_BILLED',
  message: {
    en: `The stored bills for ${months.join(', ')} already add up to this amount.`,
    zh: `${months.join('、')} 的现有账单合计与此行相同。`,
  },
});

export const proposedWith = (month: string): RowRefusal => ({
  code: 'PERIOD_PROPOSAL',
  message: { en: `The whole proposed amount belongs to ${month}.`, zh: `拟付租金全部计入 ${month}。` },
});
