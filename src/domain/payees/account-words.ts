/** Words for the codes of bank accounts. */
import type { Words } from '../words.ts';
import type { AccountKind, AccountStatus, AccountWarning } from './bank-account.ts';

export const ACCOUNT_KIND_WORDS: Words<AccountKind> = {
  PAYEE: { en: 'payee', zh: '收款账户' },
  PAYING: { en: 'paying account', zh: '付款账户' },
};

export const ACCOUNT_STATUS_WORDS: Words<AccountStatus> = {
  WAITING: { en: 'awaiting approval', zh: '待批准' },
  APPROVED: { en: 'approved', zh: '已批准' },
  REJECTED: { en: 'rejected or withdrawn', zh: '已驳回或撤销' },
  HELD: { en: 'on hold', zh: '已止付' },
  REPLACED: { en: 'replaced', zh: '已被替换' },
};

export const ACCOUNT_WARNING_WORDS: Words<AccountWarning> = {
  CHANGED: { en: 'changed account', zh: '账户有变更' },
  SHARED: { en: 'shared account', zh: '多站共用账号' },
  OTHER_HOLDER: { en: 'holder’s name differs', zh: '户名不一致' },
  DOUBTFUL_NUMBER: { en: 'account number may be wrong', zh: '账号可能有误' },
  LATER_OWNER: { en: 'holder is a later owner', zh: '户名是后任户主' },
  DOUBTFUL_NAME: { en: 'holder’s name may be misspelt', zh: '户名写法可能有误' },
  OTHER_BANK: { en: 'bank code of another bank', zh: '联行号与开户行不符' },
  APPROVER_ACCOUNT: {
    en: 'entered by a user who set the approver’s password or single sign-on',
    zh: '录入人设置过批准人的登录方式',
  },
};
