/** The possible contents of a column in a bank's payment file, and their words (TRF-4). */
import type { Words } from '../../words.ts';

export const COLUMN_CONTENTS = [
  'CONSTANT',
  'LINE_NO',
  'PAYEE_ACCOUNT',
  'PAYEE_HOLDER',
  'AMOUNT',
  'AMOUNT_AS_NUMBER',
  'PURPOSE',
  'REFERENCE',
  'SAME_BANK',
  'PAYEE_BANK',
  'PAYEE_BRANCH',
  'PAYEE_BANK_CODE',
  'PAYING_ACCOUNT',
  'PAYING_HOLDER',
  'PAYING_BRANCH',
  'DAY',
] as const;
export type ColumnContent = (typeof COLUMN_CONTENTS)[number];

export const COLUMN_CONTENT_WORDS: Words<ColumnContent> = {
  CONSTANT: { en: 'Fixed text, or empty', zh: '固定内容或留空' },
  LINE_NO: { en: 'Line number', zh: '序号' },
  PAYEE_ACCOUNT: { en: 'Payee’s account', zh: '收款账号' },
  PAYEE_HOLDER: { en: 'Payee’s name', zh: '收款户名' },
  AMOUNT: { en: 'Amount', zh: '金额' },
  AMOUNT_AS_NUMBER: { en: 'Amount, in a number cell', zh: '金额（数值格式）' },
  PURPOSE: { en: 'Purpose, with the reference', zh: '用途（含付款参考号）' },
  REFERENCE: { en: 'Payment reference', zh: '付款参考号' },
  SAME_BANK: { en: 'Same bank or not', zh: '是否本行' },
  PAYEE_BANK: { en: 'Payee’s bank, without branch', zh: '收款银行（行别）' },
  PAYEE_BRANCH: { en: 'Payee’s branch', zh: '收款开户行' },
  PAYEE_BANK_CODE: { en: 'Payee’s bank code', zh: '收款联行号' },
  PAYING_ACCOUNT: { en: 'Paying account', zh: '付款账号' },
  PAYING_HOLDER: { en: 'Payer’s name', zh: '付款户名' },
  PAYING_BRANCH: { en: 'Payer’s branch', zh: '付款开户行' },
  DAY: { en: 'Day of the file, as 20261231', zh: '文件日期（如 20261231）' },
};
