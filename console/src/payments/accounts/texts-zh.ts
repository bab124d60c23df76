/** Chinese texts for paying to payees: the partner's term, missing accounts, and the accounts in an order. */
import { ACCOUNT_NOTICE_WORDS } from '../../../../src/domain/payments/account-gaps.ts';
import { wordsIn } from '../../../../src/domain/words.ts';

export const paying = {
  term: '按收款账户付款',
  termOn: '是：付款清单带收款账户和付款账户',
  termOff: '否：由出纳自行查找账户',
  termChoice: '按收款账户付款：账单须有已批准的收款账户和付款账户',
  switchTerm: { on: '启用按收款账户付款', off: '停用按收款账户付款' },
  termEffects: {
    on: '没有已批准的收款账户或付款账户的账单将不能付款。尚未生成清单的付款单须修改并重新审核，已生成的清单不变。',
    off: '新的付款单不再检查账户，其付款清单也不带账户。已提交的付款单仍按其保留的账户检查和付款。',
  },

  notices: wordsIn('zh', ACCOUNT_NOTICE_WORDS),

  payee: '收款账户',
  companyAndAccount: '项目公司和付款账户',
  leftOff: (count: string) => `${count} 张账单因账户问题未列入付款清单`,
  leftOffAbout: '这些账单已退出本付款单，不会付到其他账户。账户获批后，请用新的付款单支付。',
  byReason: (reason: string, count: string) => `${reason}：${count} 张`,
  changedAfterList: '清单已生成，仍是这里显示的账户。如不应付款，请通知出纳。',
  wholeNumbers: '清单含完整账号，每次下载都会留下记录。请只交给出纳。',
  maskedNumbers: '您下载的清单只有账号后四位，不能用于付款。完整账号须由财务人员下载。',

  blames: '账户有问题，止付该账户',
  hold: '账户有问题',
  holdTitle: (holder: string) => `止付${holder}的账户？`,
  holdAbout: (account: string) =>
    `账户 ${account} 将不再收到付款，直到有新的收款账户获批，或由其他财务人员解除止付。`,
};
