/** Chinese texts for the monthly statement. */
import { FIGURE_WORDS } from '../../../src/domain/statements/statement-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';

export const monthlyStatement = {
  title: '应付月报',
  about: '按记账日期归入月份，与账单的账期无关。点击金额可查看对应的账单。',
  month: '入账月份',
  company: '项目公司',
  all: '全部合作方和项目公司',
  final: '已结账，不再变动',
  open: '本月尚未结束',
  none: (first: string) => `所选月份或对象没有应付月报。月报从 ${first} 起，到本月止。`,
  beside: '期末其他金额',
  otherMovements: '加：其他变动',
  by: { PARTNER: '按合作方', PROJECT_COMPANY: '按项目公司' },
  empty: '本月没有发生额，也没有余额。',
  bills: '月报明细',
  total: (line: string, amount: string) => `“${line}”合计 ${amount}`,
  noBills: '没有对应的账单。',
  back: '返回月报',
  household: '户主',
  line: '项目',
  figures: wordsIn('zh', FIGURE_WORDS),
};
