/** Words for the figures of a monthly statement. */
import type { Words } from '../words.ts';
import type { Figure } from './figures.ts';

export const FIGURE_WORDS: Words<Figure> = {
  opening: { en: 'Owed at the start', zh: '期初应付' },
  rent: { en: 'Plus: rent', zh: '加：租金' },
  deductions: { en: 'Less: deductions', zh: '减：抵扣' },
  paid: { en: 'Less: paid', zh: '减：已付' },
  earlierPayments: { en: 'Less: earlier payments', zh: '减：历史付款' },
  returned: { en: 'Plus: returned or reversed', zh: '加：退票及冲销' },
  refunded: { en: 'Plus: refunded', zh: '加：多付款退回' },
  offsets: { en: 'Less: offsets', zh: '减：多付款抵减' },
  writtenOff: { en: 'Plus: written off', zh: '加：多付款核销' },
  corrections: { en: 'Plus: corrections', zh: '加：更正' },
  moved: { en: 'Plus: moved between companies', zh: '加：项目公司间转移' },
  closing: { en: 'Owed at the end', zh: '期末应付' },
  unverified: { en: 'Not included: unverified', zh: '未计入：未核对' },
  rejected: { en: 'Not included: rejected', zh: '未计入：不合格' },
  frozen: { en: 'Included: frozen', zh: '其中：冻结' },
  overpaid: { en: 'Already subtracted: overpaid', zh: '已减除：多付款' },
};
