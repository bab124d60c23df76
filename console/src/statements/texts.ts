/** Texts for the monthly statement. */
import { FIGURE_WORDS } from '../../../src/domain/statements/statement-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

export const monthlyStatement = (t: Say, language: Language) => ({
  title: t('Monthly statement', '应付月报'),
  about: t(
    'Each amount appears in the month in which it was booked, regardless of its bill month. Click an amount to see its bills. To accrue rent by bill month, use the accounting summary.',
    '按记账日期归入月份，与账单的账期无关。点击金额可查看对应的账单。按账期计提租金，请使用“入账汇总”。',
  ),
  month: t('Statement month', '入账月份'),
  company: t('Project company', '项目公司'),
  all: t('All partners and project companies', '全部合作方和项目公司'),
  final: t('Closed: the figures are final', '已结账，不再变动'),
  open: t('The month is not over yet', '本月尚未结束'),
  none: (first: string) =>
    t(
      `There is no monthly statement for this selection. Statements are available from ${first} to the current month.`,
      `所选月份或对象没有应付月报。月报从 ${first} 起，到本月止。`,
    ),
  showZeros: t('Show lines with 0.00', '显示金额为零的行'),
  beside: t('Other amounts at month end', '期末其他金额'),
  otherMovements: t('Plus: other movements', '加：其他变动'),
  by: { PARTNER: t('By partner', '按合作方'), PROJECT_COMPANY: t('By project company', '按项目公司') },
  empty: t('Nothing was booked or owed in this month.', '本月没有发生额，也没有余额。'),
  bills: t('Bills of the statement', '月报明细'),
  total: (line: string, amount: string) => t(`“${line}”: ${amount} in total`, `“${line}”合计 ${amount}`),
  noBills: t('No bill has such an amount.', '没有对应的账单。'),
  back: t('Back to the statement', '返回月报'),
  household: t('Household', '户主'),
  line: t('Line', '项目'),
  figures: wordsIn(language, FIGURE_WORDS),
});
