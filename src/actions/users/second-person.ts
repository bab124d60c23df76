/**
 * The rules by which one person asks and another decides. The second person is a user, or a user's token, which counts
 * as its creator (USR-20). Only an order can also be decided by a token that belongs to no person (USR-22).
 */

import type { Text } from '../../domain/text.ts';
import { isSamePerson, namesPersonlessToken, namesUser } from '../../domain/users/user-name.ts';
import { RefusedError } from '../../errors/errors.ts';

const ASKED = {
  en: '{} made this request. Another clerk must sign in and approve it.',
  zh: '此项由 {} 经办，须由另一位财务人员登录后批准。',
};

/** Each rule's refusal for a requester who tries to decide the request. */
const RULES = {
  /** PAY-12 */
  ORDER: {
    en: 'You submitted payment order {}, so you cannot approve or reject it. Ask another clerk to do so.',
    zh: '付款单 {} 由您提交，您不能录入它的审核结果。请由其他财务人员审核。',
  },
  /** LST-4, also for one batch */
  WITHDRAWAL: {
    en: 'You stated yourself that the bank has not paid this. Another person must make this change.',
    zh: '“银行未付款”由您本人确认，须由其他人执行此操作。',
  },
  SETTLEMENT: ASKED,
  OWNER_DECISION: ASKED,
  HOUSEHOLD_EVENT: ASKED,
  /** HLD-7 */
  PAYMENT_HOLD: {
    en:
      'Unless bank statements prove the books, two users are needed: a clerk explains, and another ' +
      'user resumes payments. “rooftally users add” creates a user.',
    zh: '未经银行流水证实时，须由两位用户分别办理：财务人员说明原因，另一人解除止付。可用“rooftally users add”创建用户。',
  },
  /** REC-12, if an admin requires it */
  SIGN_OFF: {
    en: 'The clerk who was least involved in this month’s payments must sign in and sign off the reconciliation: {}.',
    zh: '须由经手本月付款最少的财务人员登录后确认对账：{}。',
  },
  /** PYE-5, PYE-8 */
  BANK_ACCOUNT: {
    en: 'This needs a second clerk, who did not enter or import this account or put it on hold.',
    zh: '须由未录入、未导入、未止付该账户的财务人员处理。',
  },
} as const;

const NEEDS_USER: Text = {
  en:
    'This step needs one of two people, and your token identifies no person. Sign in as a user, or send a token ' +
    'that a user has created in the console. “rooftally users add” creates a user.',
  zh:
    '此步骤须由两人中的一人办理，而您的令牌无法证明操作人身份。请以用户身份登录，或使用用户在控制台创建的程序令牌。' +
    '可用“rooftally users add”创建用户。',
};

const NEEDS_SECOND_PARTY: Text = {
  en:
    'The admin token cannot approve or reject a payment order. Sign in as a clerk who did not ' +
    'submit the order, or send an API token. “rooftally tokens create” creates one.',
  zh: '管理令牌不能审核付款单。请以未提交该付款单的财务人员身份登录，或使用程序令牌。可用“rooftally tokens create”创建令牌。',
};

/**
 * @param askers none of them may decide
 * @param named fills the gap in the refusal's text
 * @returns null if this person may decide
 */
export function refuseSamePerson(
  rule: keyof typeof RULES,
  askers: readonly (string | null)[],
  { name }: { readonly name: string },
  named = askers[0] ?? '',
): RefusedError | null {
  const refusal = (detail: Text) => new RefusedError('forbidden', 'SECOND_PERSON_REQUIRED', detail);
  if (!namesUser(name)) {
    if (rule !== 'ORDER') return refusal(NEEDS_USER);
    if (!namesPersonlessToken(name)) return refusal(NEEDS_SECOND_PARTY);
  }
  if (!askers.some((asker) => asker !== null && isSamePerson(asker, name))) return null;
  const { en, zh } = RULES[rule];
  return refusal({ en: en.replace('{}', named), zh: zh.replace('{}', named) });
}

/** @throws RefusedError `SECOND_PERSON_REQUIRED` */
export function requireSecondPerson(...asked: Parameters<typeof refuseSamePerson>): void {
  const refusal = refuseSamePerson(...asked);
  if (refusal !== null) throw refusal;
}
