/** The rules by which one person asks and another decides. A program token always counts as its creator (USR-20). */

import { namesUser } from '../../domain/payees/bank-account.ts';
import { isSamePerson } from '../../domain/users/user-name.ts';
import { RefusedError } from '../../errors/errors.ts';

const ASKED = {
  en: '{} made this request. Another clerk must sign in and approve it.',
  zh: '此项由 {} 经办，须由另一位财务人员登录后批准。',
};

/**
 * `adminToken` says how the rule treats the admin token:
 * - `exempt`: a program that sends it may always decide;
 * - `person`: it counts as one more person;
 * - `typed name`: a program may not decide with it, but a person who has signed in with it and typed a name may;
 * - `never`: only users decide.
 */
const RULES = {
  /** PAY-12 */
  ORDER: {
    adminToken: 'exempt',
    en: 'You submitted payment order {}, so you cannot approve or reject it. Ask another clerk to do so.',
    zh: '付款单 {} 由您提交，您不能录入它的审核结果。请由其他财务人员审核。',
  },
  /** LST-4, also for one batch */
  WITHDRAWAL: {
    adminToken: 'person',
    en: 'You stated yourself that the bank has not paid this. Another person must make this change.',
    zh: '“银行未付款”由您本人确认，须由其他人执行此操作。',
  },
  SETTLEMENT: { adminToken: 'typed name', ...ASKED },
  OWNER_DECISION: { adminToken: 'typed name', ...ASKED },
  HOUSEHOLD_EVENT: { adminToken: 'never', ...ASKED },
  /** HLD-7 */
  PAYMENT_HOLD: {
    adminToken: 'never',
    en:
      'Unless bank statements prove the books, two users are needed: a clerk explains, and another ' +
      'user resumes payments. “rooftally users add” creates a user.',
    zh: '未经银行流水证实时，须由两位用户分别办理：财务人员说明原因，另一人解除止付。可用“rooftally users add”创建用户。',
  },
  /** REC-12, if an admin requires it */
  SIGN_OFF: {
    adminToken: 'never',
    en: 'The clerk who was least involved in this month’s payments must sign in and sign off the reconciliation: {}.',
    zh: '须由经手本月付款最少的财务人员登录后确认对账：{}。',
  },
  /** PYE-5, PYE-8 */
  BANK_ACCOUNT: {
    adminToken: 'never',
    en:
      'This needs a second clerk, who did not enter or import this account or put it on hold. That ' +
      'clerk must sign in as a user, because the admin token does not identify a person.',
    zh: '须由未录入、未导入、未止付该账户的财务人员以用户身份登录后处理。管理令牌无法证明操作人身份。',
  },
} as const;

/**
 * @param askers none of them may decide
 * @param named fills the gap in the refusal's text
 * @returns null if this person may decide
 */
export function refuseSamePerson(
  rule: keyof typeof RULES,
  askers: readonly (string | null)[],
  { name, isAdminToken = false }: { readonly name: string; readonly isAdminToken?: boolean },
  named = askers[0] ?? '',
): RefusedError | null {
  const { adminToken, en, zh } = RULES[rule];
  if (adminToken === 'exempt' && isAdminToken) return null;
  const isNobody = adminToken === 'never' ? !namesUser(name) : adminToken === 'typed name' && isAdminToken;
  if (!isNobody && !askers.some((asker) => asker !== null && isSamePerson(asker, name))) return null;
  const detail = { en: en.replace('{}', named), zh: zh.replace('{}', named) };
  return new RefusedError('forbidden', 'SECOND_PERSON_REQUIRED', detail);
}

/** @throws RefusedError `SECOND_PERSON_REQUIRED` */
export function requireSecondPerson(...asked: Parameters<typeof refuseSamePerson>): void {
  const refusal = refuseSamePerson(...asked);
  if (refusal !== null) throw refusal;
}
