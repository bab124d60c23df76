/**
 * The questions with which an import offers to put a payee's bank account on hold, so that no more money is sent to it.
 * They follow a failed or returned payment, because the next payment to that account may fail too (PYT-7).
 */
import type { Question } from '../../imports/question.ts';
import type { BankResult, PlacedBankResult } from './bank-result.ts';

const OF_PAYER = /付款(?:方|人|账|帐)|余额|限额|payer|balance|limit/i;
const OF_ACCOUNT =
  /销户|销卡|注销|挂失|冻结|睡眠|久悬|不动户|无此|查无|(?:户名|姓名|[账帐卡][号户]).{0,6}(?:不符|不一致|不匹配|有误|错误|不正确|不存在|无效|异常|不正常|过期)|closed|frozen|dormant|(?:name|account|card).{0,20}(?:mismatch|not match|invalid|not found|not exist)|(?:invalid|unknown|wrong|no such) (?:name|account|card)/i;

/**
 * Chooses the question that offers to put the payee's account on hold. It is HOLD_CARDS if the bank's reason blames
 * that account. Null unless the payment has failed or was returned.
 */
export function findHoldQuestion({ outcome, bankReason }: BankResult): Question | null {
  if (outcome !== 'FAILED' && outcome !== 'RETURNED') return null;
  const blamesAccount = OF_ACCOUNT.test(bankReason ?? '') && !OF_PAYER.test(bankReason ?? '');
  return blamesAccount ? HOLD_CARDS : HOLD_OTHER_CARDS;
}

export const HOLD_CARDS: Question = {
  code: 'HOLD_CARDS',
  text: {
    en:
      'According to the bank, these payments failed because of the payee’s account, for example because ' +
      'it is closed. Put these accounts on hold, so that no further payments are sent to them?',
    zh: '这些行的失败原因在于收款账户（如已销户、户名不符）。是否止付这些账户，以免再次付款？',
  },
  options: [
    { value: 'hold', label: { en: 'Hold the accounts', zh: '止付这些账户' } },
    { value: 'keep', label: { en: 'Do not hold them', zh: '不止付' } },
  ],
};

/**
 * It is a separate question, so that a clerk can put closed accounts on hold
 * without also holding every account that a general bank failure has affected.
 */
export const HOLD_OTHER_CARDS: Question = {
  code: 'HOLD_OTHER_CARDS',
  text: {
    en:
      'These payments failed without a reason, or with one that does not clearly point to the payee’s account. ' +
      'If an account is closed, the next payment will fail too. Put these accounts on hold?',
    zh: '这些行付款失败，但没有写明原因，或原因未明确指向收款账户。如果账户已销户，再次付款仍会失败。是否止付这些账户？',
  },
  options: [
    { value: 'hold', label: { en: 'Hold them until they are checked', zh: '先止付，待核实' } },
    { value: 'keep', label: { en: 'Pay to them again', zh: '继续向这些账户付款' } },
  ],
};

export const HOLD_QUESTIONS: readonly Question[] = [HOLD_CARDS, HOLD_OTHER_CARDS];

export const isAboutHold = (code: string): boolean => HOLD_QUESTIONS.some((one) => one.code === code);

/**
 * An import shows a receipt (an outcome) for each row of the file. This is the name of the field that marks the
 * receipts of the rows to which the question with this code applies. The filter that lists these receipts has the same
 * name (IMP-53).
 */
export const holdMarkOf = (code: string) => (code === HOLD_CARDS.code ? 'blamesAccount' : 'failsOtherwise');

/**
 * The last four digits of the household's account, if the bank result shows them (PYT-8). In a bank statement, a credit
 * or a batch's total names the bank's own account, so it is ignored. "0000" is ignored too, because spreadsheets turn
 * the end of a long number into zeros.
 */
export function findPaidAccount({
  source,
  outcome,
  mismatch,
  accountLastFour,
}: PlacedBankResult): string | null {
  const isOfPayee =
    source !== 'BANK' || (outcome === 'PAID' && (mismatch === 'OTHER_PERSON' || mismatch === 'ASSIGNED'));
  return isOfPayee && accountLastFour !== '0000' ? accountLastFour : null;
}
