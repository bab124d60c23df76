/** Words for the concerns of an audit. */

import { PAYMENT_CYCLE_WORDS } from '../../ledger/term-words.ts';
import type { Language, Text } from '../../text.ts';
import type { Words } from '../../words.ts';
import { REASON_AGAINST_WORDS } from '../payment-words.ts';
import type { Concern, ConcernReason } from './concern.ts';
import { CAUSE_WORDS, type ConcernCause } from './concern-causes.ts';

export const CONCERN_WORDS: Words<ConcernReason> = {
  MAY_BE_PAID: { en: 'May have been paid before', zh: '可能已付过' },
  BEFORE_TAKEOVER: { en: 'The partner may have paid this rent itself', zh: '合作方可能已自行支付' },
  DIFFERS_FROM_BOOKS: { en: 'Differs from our books', zh: '与我方账单不符' },
  OUR_BILL_CHANGED: { en: 'Our bill was changed afterwards', zh: '我方账单事后被修改' },
  ABOVE_PLAN: { en: 'Above the rent plan', zh: '高于租金计划' },
  UNUSUAL_RENT: { en: 'Unusually high rent', zh: '租金异常偏高' },
  VERIFIED_DESPITE_DIFFERENCE: { en: 'Verified despite a difference', zh: '带差异核对' },
  APPROVED_ALTHOUGH_HELD: { en: 'Held bill approved by a clerk', zh: '经批准后付款' },
  OUR_AMOUNT: { en: 'Our amount chosen instead of the partner’s', zh: '按我方金额付款' },
  RAISED_OR_CUT: { en: 'Amount adjusted by clerks', zh: '金额经财务调增或调减' },
  TERMS_CHANGED: { en: 'Opening balance, cycle or deduction changed', zh: '期初余额、付款周期或抵扣有改动' },
  EXCLUDED_BEFORE: { en: 'Excluded earlier by an approver', zh: '曾被审核人排除' },
  STOP_LIFTED: { en: 'Payment stop lifted', zh: '止付已解除' },
  OTHER_RECIPIENT: { en: 'Owner’s name changed, or payee on hold', zh: '户主姓名有变或收款账户已止付' },
  OWNER_IN_DOUBT: { en: 'The rent may belong to another owner', zh: '租金可能归另一位户主' },
  CARD_FAILED: { en: 'The last transfer to this account failed', zh: '该账户上次转账失败' },
  SHARED_ACCOUNT: { en: 'Shared account', zh: '多个电站共用账户' },
  OTHER_HOLDER: { en: 'The account holder is not the owner', zh: '户名不是户主' },
  NEW_ACCOUNT: { en: 'New payee', zh: '新的收款账户' },
  NEW_PAYING_ACCOUNT: { en: 'New paying account', zh: '新的付款账户' },
  OUR_BILLS_LATE: { en: 'Our bills came after the partner’s', zh: '我方账单晚于合作方录入' },
  CYCLE_SET: { en: 'New stations have their own payment cycle', zh: '新电站单独设置了付款周期' },
  PARTNER_TERMS_CHANGED: { en: 'The partner’s terms have changed', zh: '合作方条款有改动' },
  AUDITOR_ACCOUNT: {
    en: 'The submitter has set the approver’s password or single sign-on identity',
    zh: '提交人设置过审核人的密码或企业账号',
  },
  NOT_PROVED_BY_BANK: { en: 'Not confirmed by a bank statement', zh: '未经银行流水证实' },
  NOT_SELECTABLE: { en: 'Cannot be paid now', zh: '现已不能付款' },
};

/** What a reason means, and what the auditor should do. */
export const CONCERN_ADVICE: Words<ConcernReason> = {
  MAY_BE_PAID: {
    en:
      'This rent was on an earlier payment list, or was reported as paid or failed. If the bill pays several months, this may concern any ' +
      'of them. Check on the bank statement that this money is still owed.',
    zh: '该账期（或其拟付租金可能包含的账期）曾列入付款清单，或有过付款记录。请对照银行流水，确认这笔钱确实未付。',
  },
  BEFORE_TAKEOVER: {
    en: 'This rent is from the time when the partner paid its households. Ask the partner whether it is still owed. If it was paid, reject the order, have it voided, and import the partner’s payments as earlier payments.',
    zh: '这些租金属于由合作方向农户付款的期间。请向合作方确认是否仍未支付。如已支付，请驳回并作废付款单，再将合作方已付的款项作为历史付款导入。',
  },
  DIFFERS_FROM_BOOKS: {
    en:
      'The partner’s rent or deductions differ from our bill. Differences within the ' +
      'tolerance are shown too. Check the amounts against the contract.',
    zh: '合作方的租金或抵扣与我方账单不同（不计容差）。请对照合同确认。',
  },
  OUR_BILL_CHANGED: {
    en:
      'Someone entered or increased our bill after the partner’s bill had arrived, so a ' +
      'match between the two proves nothing. Check the amount against the contract.',
    zh: '合作方账单到达后，有人录入或调高了我方账单，双方一致不足为凭。请对照合同确认金额。',
  },
  ABOVE_PLAN: {
    en: 'The rent in our bill is higher than in the station’s rent plan. Check both against the contract.',
    zh: '我方账单的租金高于该电站的租金计划。请对照合同确认。',
  },
  UNUSUAL_RENT: {
    en: 'The rent is more than three times the station’s highest rent in the preceding year. Look for an extra digit.',
    zh: '租金超过该电站此前一年最高值的三倍。请检查是否多写了数位。',
  },
  VERIFIED_DESPITE_DIFFERENCE: {
    en: 'The partner’s bill differs from ours, or we have none. Check the clerk’s reason.',
    zh: '合作方账单与我方账单不一致，或没有我方账单。请检查核对人填写的原因。',
  },
  APPROVED_ALTHOUGH_HELD: {
    en:
      'The bill was held for approval or not yet due, and a clerk has approved it ' +
      'for payment. Check the clerk’s reason and the excess amount.',
    zh: '账单原为待批准或未到付款期，经财务人员批准后付款。请检查原因和超出的金额。',
  },
  OUR_AMOUNT: {
    en: 'The partner has not confirmed this amount. Check our bill against the lease.',
    zh: '此金额未经合作方确认，请对照租赁合同检查我方账单。',
  },
  RAISED_OR_CUT: {
    en: 'Clerks have decided to pay more or less than the partner asks for. Check the amount and their reason on the household’s page.',
    zh: '财务人员决定的付款金额高于或低于合作方报送的金额。请在农户页面检查金额和原因。',
  },
  TERMS_CHANGED: {
    en:
      'The opening balance, payment cycle and deductions decide how much may be ' +
      'paid. At least one of them has changed since the station’s last payment. ' +
      'Check them against the old ledger or the contract.',
    zh: '这几项决定可付金额，在该电站上次付款后有改动。请对照原台账或合同确认。',
  },
  EXCLUDED_BEFORE: {
    en: 'An approver excluded this month from an earlier order. Check that the reason no longer applies.',
    zh: '此前有审核人认为该账期不应支付。请确认原因已消除。',
  },
  STOP_LIFTED: {
    en: 'The station had a payment stop. Check that the reason for the stop no longer applies.',
    zh: '该电站曾被止付。请确认止付原因已消除。',
  },
  OTHER_RECIPIENT: {
    en:
      'The payment list has no payee accounts, so the name alone decides who ' +
      'is paid. Check the name against the owner’s documents.',
    zh: '付款清单不含收款账户，仅凭姓名付款。请对照户主提供的资料。',
  },
  OWNER_IN_DOUBT: {
    en: 'The payment order pays the person who was the recorded owner when the order was submitted, even if a change of owner has been recorded since. Exclude the bill unless the rent belongs to that person.',
    zh: '即使此后已登记户主变动，本付款单仍付给提交时的户主。除非租金确实归其所有，否则请排除该账单。',
  },
  CARD_FAILED: {
    en: 'The money goes to the same account again. If the account is closed or its details are wrong, exclude the bill, and ask the household for a new card.',
    zh: '款项将再次付往同一账户。如果该账户已销户或信息有误，请排除该账单，并请农户提供新卡。',
  },
  SHARED_ACCOUNT: {
    en: 'Another station or a company has the same account. Check that the owner has chosen this account.',
    zh: '其他电站或公司也使用该账号。请确认这是户主指定的账户。',
  },
  OTHER_HOLDER: {
    en: 'The money goes to someone other than the owner. Check the owner’s written authorisation.',
    zh: '款项将付给他人。请检查户主的委托书。',
  },
  NEW_ACCOUNT: {
    en: 'No approver has confirmed this account in an earlier order. Compare the account with the owner’s documents.',
    zh: '此前没有审核确认过该账户。请对照户主提供的资料。',
  },
  NEW_PAYING_ACCOUNT: {
    en:
      'No approver has confirmed this account in an earlier order. ' +
      'Check that the account belongs to the project company.',
    zh: '此前没有审核确认过该账户。请确认它属于该项目公司。',
  },
  OUR_BILLS_LATE: {
    en:
      'These stations have never been in an approved payment order. Check that our bills ' +
      'were prepared from the contracts, and not copied from the partner’s file.',
    zh: '这些电站还没有审核过的租金。请确认我方账单依据合同编制，而非照抄合作方的文件。',
  },
  CYCLE_SET: {
    en: 'No approver has confirmed these stations’ payment cycles yet, which came with the stations, for example from the ledger. Check them against the contracts.',
    zh: '这些电站的付款周期随电站一同录入（例如来自台账），还没有审核人核实过。请对照合同确认，每个电站只需一次。',
  },
  PARTNER_TERMS_CHANGED: {
    en: 'The partner’s terms have changed since the partner’s last approved order. Check that the change was agreed.',
    zh: '条款与上一张审核通过的付款单不同。请确认这是商定的改动。',
  },
  AUDITOR_ACCOUNT: {
    en:
      'In the last 30 days, a submitter created the approver’s user, reset its ' +
      'password or linked a single sign-on identity to it, directly or through ' +
      'another user. The submitter could have signed in as the approver.',
    zh: '最近 30 天内，提交人直接或通过其他用户创建了审核人的用户、重置过其密码或为其绑定过企业账号，因此有可能以审核人的身份登录。',
  },
  NOT_PROVED_BY_BANK: {
    en:
      'Data was lost, and the bank statements for those days are missing or have ' +
      'unreconciled debits. These months may be paid already. The page “Payment ' +
      'hold” names the accounts; import their bank statements first.',
    zh: '数据曾有缺失，而那段时间的银行流水尚未导入或有未达的扣款，这些账期可能已经付过。请按“全部止付”页面所列的账户，先导入银行流水。',
  },
  NOT_SELECTABLE: {
    en: 'The bill no longer meets the conditions for payment.',
    zh: '该账单现在已不符合付款条件。',
  },
};

/** The causes whose values are codes. */
const VALUE_WORDS: Partial<Record<ConcernCause, Readonly<Record<string, Text>>>> = {
  CYCLE: PAYMENT_CYCLE_WORDS,
  FIRST_CYCLE: PAYMENT_CYCLE_WORDS,
  OBSTACLE: REASON_AGAINST_WORDS,
};

/** For example "Opening balance: 0.00 → 500.00 (Lin: as in the old ledger)". */
export function describeConcern(concern: Concern, language: Language): string {
  const { cause, actor, note } = concern;
  const fact = CAUSE_WORDS[cause][language].replace(/\{(\w+)\}/g, (_, name: 'subject' | 'was' | 'now') => {
    const value = concern[name] ?? '–';
    const word = VALUE_WORDS[cause]?.[value];
    return word?.[language] ?? value;
  });
  const said = [actor, note].filter((one) => one !== null);
  if (said.length === 0) return fact;
  return language === 'zh' ? `${fact}（${said.join('：')}）` : `${fact} (${said.join(': ')})`;
}

/** Each reason or obstacle once. */
export function nameConcerns(concerns: readonly Concern[], language: Language): string[] {
  const nameOf = (one: Concern) =>
    one.cause === 'OBSTACLE' ? describeConcern(one, language) : CONCERN_WORDS[one.reason][language];
  return [...new Set(concerns.map(nameOf))];
}
