/** Texts for paying to payees: the partner's term, missing accounts, and the accounts in an order. */
import { ACCOUNT_NOTICE_WORDS } from '../../../../src/domain/payments/account-gaps.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const paying = (t: Say, language: Language) => ({
  term: t('Pays to payees', '按收款账户付款'),
  termOn: t(
    'Yes: the payment list includes the payee’s bank account and the paying account',
    '是：付款清单带收款账户和付款账户',
  ),
  termOff: t('No: the cashier looks up the accounts', '否：由出纳自行查找账户'),
  termChoice: t(
    'Pay to payees: a bill needs an approved payee and paying account',
    '按收款账户付款：账单须有已批准的收款账户和付款账户',
  ),
  switchTerm: {
    on: t('Pay to payees', '启用按收款账户付款'),
    off: t('Stop paying to payees', '停用按收款账户付款'),
  },
  termEffects: {
    on: t(
      'Bills without an approved payee or paying account can no longer be paid. An order that has no payment list yet must be revised and approved again. Existing lists do not change.',
      '没有已批准的收款账户或付款账户的账单将不能付款。尚未生成清单的付款单须修改并重新审核，已生成的清单不变。',
    ),
    off: t(
      'Bank accounts are no longer checked for new payment orders, and do not appear on their payment lists. Orders that are already submitted are still checked and paid using the accounts saved with them.',
      '新的付款单不再检查账户，其付款清单也不带账户。已提交的付款单仍按其保留的账户检查和付款。',
    ),
  },
  notices: wordsIn(language, ACCOUNT_NOTICE_WORDS),
  payee: t('Payee', '收款账户'),
  companyAndAccount: t('Project company and paying account', '项目公司和付款账户'),
  leftOff: (count: string) =>
    t(
      `${counted(count, 'bill')} left off the payment list because of bank account problems`,
      `${count} 张账单因账户问题未列入付款清单`,
    ),
  leftOffAbout: t(
    'These bills were removed from this order, and will not be paid into any other account. Once their bank accounts are approved, pay them with a new order.',
    '这些账单已退出本付款单，不会付到其他账户。账户获批后，请用新的付款单支付。',
  ),
  byReason: (reason: string, count: string) =>
    t(`${reason}: ${counted(count, 'bill')}`, `${reason}：${count} 张`),
  changedAfterList: t(
    'The payment list was generated before the change, and still contains the accounts shown here. If the payment must not be made, tell the cashier.',
    '清单已生成，仍是这里显示的账户。如不应付款，请通知出纳。',
  ),
  wholeNumbers: t(
    'The list contains full account numbers, and each download is recorded. Give it only to the cashier.',
    '清单含完整账号，每次下载都会留下记录。请只交给出纳。',
  ),
  maskedNumbers: t(
    'Your download shows only the last four digits of each account number, so it cannot be used for payment. A clerk can download the full numbers.',
    '您下载的清单只有账号后四位，不能用于付款。完整账号须由财务人员下载。',
  ),
  blames: t('Account problem: put this payee on hold', '账户有问题，止付该账户'),
  hold: t('Flag the account', '账户有问题'),
  holdTitle: (holder: string) => t(`Hold the payee ${holder}?`, `止付${holder}的账户？`),
  holdAbout: (account: string) =>
    t(
      `Nothing is paid into the account ${account} until a new account is approved or another clerk lifts the hold.`,
      `账户 ${account} 将不再收到付款，直到有新的收款账户获批，或由其他财务人员解除止付。`,
    ),
});
