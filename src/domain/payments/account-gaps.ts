/** Why the bank accounts of a bill keep it from being selected (PYT-2), or from being on a payment list (PYT-4). */
import { OBSTACLE_WORDS } from '../obstacles/obstacles.ts';
import type { Words } from '../words.ts';

/** The month's owner has no payee that may be paid, or the month's project company no paying account. */
export const ACCOUNT_GAPS = [
  'NO_PAYEE',
  'PAYEE_WAITING',
  'PAYEE_HELD',
  'NO_PAYING_ACCOUNT',
  'PAYING_ACCOUNT_WAITING',
  'PAYING_ACCOUNT_HELD',
] as const;
export type AccountGap = (typeof ACCOUNT_GAPS)[number];

/** The accounts that an order has kept for a bill may not be used any more. */
export const ACCOUNT_CHANGES = [
  ...ACCOUNT_GAPS,
  'OWNER_CHANGED',
  'COMPANY_CHANGED',
  'PAYEE_REPLACED',
  'PAYING_ACCOUNT_REPLACED',
  /** The partner got the term after the version was built, so its audit has covered no accounts. */
  'ACCOUNTS_NOT_KEPT',
] as const;
export type AccountChange = (typeof ACCOUNT_CHANGES)[number];

/** `CHANGED_IN_REVISION` only tells the auditor to look again. The bill can be paid (PYT-5). */
export const ACCOUNT_NOTICES = [...ACCOUNT_CHANGES, 'CHANGED_IN_REVISION'] as const;
export type AccountNotice = (typeof ACCOUNT_NOTICES)[number];

export const ACCOUNT_NOTICE_WORDS: Words<AccountNotice> = {
  ...(Object.fromEntries(ACCOUNT_GAPS.map((gap) => [gap, OBSTACLE_WORDS[gap]])) as Words<AccountGap>),
  OWNER_CHANGED: { en: 'The owner has changed since the order was submitted', zh: '提交后户主已变更' },
  COMPANY_CHANGED: {
    en: 'The project company has changed since the order was submitted',
    zh: '提交后项目公司已变更',
  },
  PAYEE_REPLACED: { en: 'The payee was replaced after the order was submitted', zh: '提交后收款账户已更换' },
  PAYING_ACCOUNT_REPLACED: {
    en: 'The paying account was replaced after the order was submitted',
    zh: '提交后付款账户已更换',
  },
  ACCOUNTS_NOT_KEPT: {
    en: 'Submitted before the partner’s bills needed a payee',
    zh: '提交时合作方尚未启用按收款账户付款',
  },
  CHANGED_IN_REVISION: {
    en: 'The bank accounts differ from the previous version of the order',
    zh: '账户与付款单的上一版本不同',
  },
};
