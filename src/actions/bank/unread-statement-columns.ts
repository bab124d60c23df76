/** The question about the unread columns of a bank statement (IMP-70). */
import { allClaim, TAKE, type UnreadColumns } from '../imports/unexplained-columns.ts';

/** A statement that lacks a line proves nothing, so no answer leaves a row out. */
export const IN_STATEMENTS: UnreadColumns = {
  ask: {
    en: 'If a column has an amount, a direction, an account or the counterparty, assign it. Otherwise confirm that it does not matter.',
    zh: '如果某一列是金额、借贷标志、账号或对方户名，请指定该列的含义。否则请确认它没有影响。',
  },
  options: [TAKE],
  isOfBank: true,
  claimsIn: allClaim('MOVED'),
};
