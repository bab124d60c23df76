/** The question about the unread columns of a partner's bills, and of our own (IMP-70). */
import { allClaim, SKIP, TAKE, type UnreadColumns } from '../imports/unexplained-columns.ts';
import { isUnpaidProposal } from './bill-table.ts';

export const IN_OWN_BILLS: UnreadColumns = {
  ask: {
    en: 'If a column has a deduction or a frozen amount, assign it. Otherwise: does it change what is to be paid?',
    zh: '如果某一列是抵扣或冻结金额，请指定该列的含义。否则请问：它影响应付金额吗？',
  },
  options: [TAKE, SKIP],
  claimsIn: allClaim('DUE'),
};

export const IN_BILLS: UnreadColumns = {
  ...IN_OWN_BILLS,
  freeTexts: ['remark', 'reason', 'rentPayMethod'],
  askedElsewhere({ basis, layout }, at) {
    const isAsked = basis === 'RENT' && layout.columns.find(isUnpaidProposal) === layout.columns[at];
    return () => isAsked;
  },
};
