/** The facts behind the reasons of an audit, with their words. */
import type { Words } from '../../words.ts';
import { ACCOUNT_NOTICE_WORDS } from '../account-gaps.ts';

/** Only earlier releases have stored `OTHER_PROPOSAL`, `BILL_DELETED`, `DEDUCTION` and `REVISED_ACCOUNT`. */
export const CAUSE_WORDS = {
  LISTED: {
    en: 'Was on the payment list of {subject}; paid {now} of {was}',
    zh: '曾列入 {subject} 的付款清单，金额 {was}，已付 {now}',
  },
  FAILED: { en: 'Reported as failed in {subject}', zh: '在 {subject} 中付款失败' },
  FAILED_BY_HAND: { en: 'Entered by hand as failed in {subject}', zh: '在 {subject} 中被手工登记为付款失败' },
  TAKEN_BACK: {
    en: 'A payment of {was} in {subject} was returned or reversed',
    zh: '{subject} 中的付款 {was} 已退票或冲销',
  },
  DISMISSED: { en: 'A bank result for a payment of {was} was dismissed', zh: '一笔 {was} 的银行结果被忽略' },
  EARLIER_REVERSED: { en: 'An earlier payment of {was} was reversed', zh: '一笔 {was} 的历史付款已冲销' },
  SECOND_PARTNER: { en: '{was} was paid through another partner', zh: '已通过另一合作方支付 {was}' },
  PAID_WITH_OTHER_MONTH: {
    en: '{was} was paid for {subject}, which is {now} more than its rent. That payment may include this month',
    zh: '{subject} 已付 {was}，比该月租金多 {now}，可能已包含本账期',
  },
  PARTNER_PAID_THEN: {
    en: 'The partner paid its households itself until we took over in {subject}',
    zh: '{subject} 改由我方付款，此前由合作方向农户付款',
  },
  ABOVE_OWN_MONTH: {
    en: 'Pays more than its own month, and rent of {now} from before the takeover in {subject} has no recorded payment',
    zh: '金额超出本账期租金，而 {subject} 改由我方付款之前的租金 {now} 没有付款记录',
  },
  OTHER_PROPOSAL: {
    en: 'The proposed amount of {subject} may have included this month’s rent',
    zh: '{subject} 的拟付租金可能已包含该账期',
  },
  BILL_CHANGED: {
    en: 'Our bill of {subject}: rent {was} → {now}',
    zh: '{subject} 我方账单：租金 {was} → {now}',
  },
  BILL_DELETED: {
    en: 'Our bill of {subject}, with a rent of {was}, was deleted',
    zh: '{subject} 我方账单（租金 {was}）曾被删除',
  },
  BILL_ENTERED: {
    en: 'Our bill of {subject} was entered with {now}; the last approved rent is {was}',
    zh: '{subject} 我方账单录入为 {now}，上次审核的租金为 {was}',
  },
  LESS_WITHHELD: {
    en: 'Our bill of {subject}: deducted and frozen {was} → {now}',
    zh: '{subject} 我方账单：抵扣和冻结金额 {was} → {now}',
  },
  NET_RENT: {
    en: 'After deductions, the partner has {now}, and we have {was}',
    zh: '扣除抵扣和冻结金额后，合作方为 {now}，我方为 {was}',
  },
  OUR_DEDUCTION: {
    en: 'Deduction of {subject}: the partner has {now}, and we have {was}',
    zh: '{subject} 抵扣：合作方为 {now}，我方为 {was}',
  },
  NAME: { en: 'Pays {now}; the last approved order paid {was}', zh: '付给 {now}，上次审核时为 {was}' },
  // Only in the stored concerns of orders from release 0.6.0.
  LEDGER_OWNER: {
    en: 'The books had {was}; the uploaded ledger has {now}',
    zh: '系统中原为 {was}，上传的台账中为 {now}',
  },
  SOLD_SINCE_SUBMIT: {
    en: 'The order pays {was}, but this month now belongs to another owner. Exclude the bill, and verify it again for the next order',
    zh: '本单付给 {was}，但该账期现已归另一位户主，请排除该账单，重新核对后再付',
  },
  HELD_PAYEE: {
    en: 'The account of {subject}, ending in {now}, is on hold',
    zh: '{subject} 尾号 {now} 的账户已止付',
  },
  LAST_TRANSFER_FAILED: {
    en: 'The last transfer to the account ending in {now} failed or came back, in {subject}',
    zh: '上一笔付往尾号 {now} 账户的转账失败或退票（{subject}）',
  },
  STOP_LIFTED: { en: 'The payment stop was lifted', zh: '已解除止付' },
  RENT: {
    en: 'Rent of {subject}: {now}; usually at most {was}',
    zh: '{subject} 租金 {now}，平时最高 {was}',
  },
  OUR_RENT: {
    en: 'Our rent of {subject}: {now}; this bill’s rent: {was}',
    zh: '{subject} 我方租金 {now}，本账单租金 {was}',
  },
  PLAN: { en: 'Our rent of {subject}: {now}; planned: {was}', zh: '{subject} 我方租金 {now}，计划为 {was}' },
  EXCLUDED: { en: 'Excluded with the amount {was}', zh: '排除时金额为 {was}' },
  DIFFERENCE: { en: 'Partner’s rent {now}, ours {was}', zh: '合作方租金 {now}，我方租金 {was}' },
  EXCESS: { en: 'Excess: {now}', zh: '超出 {now}' },
  OUR_SIDE: {
    en: 'The partner asks for {was}; our amount is {now}',
    zh: '合作方报送 {was}，我方金额为 {now}',
  },
  ENTERED_BILL: {
    en: 'The partner has sent no bill; clerks have entered {now}',
    zh: '合作方未报送账单，财务补录 {now}',
  },
  WORTH: {
    en: 'The partner asks for {was}; clerks have set {now}',
    zh: '合作方报送 {was}，财务调整为 {now}',
  },
  OPENING_BALANCE: { en: 'Opening balance: {was} → {now}', zh: '期初余额：{was} → {now}' },
  DEDUCTION: {
    en: 'A deduction was withdrawn with its bill: {was} → {now}',
    zh: '抵扣随账单被撤销：{was} → {now}',
  },
  CYCLE: { en: 'Payment cycle: {was} → {now}', zh: '付款周期：{was} → {now}' },
  FIRST_CYCLE: { en: 'Payment cycle: {now}', zh: '付款周期：{now}' },
  ACCOUNT: { en: '{subject}, ending in {now}', zh: '{subject}，尾号 {now}' },
  REVISED_ACCOUNT: ACCOUNT_NOTICE_WORDS.CHANGED_IN_REVISION,
  OBSTACLE: { en: '{now}', zh: '{now}' },
} satisfies Words;
export type ConcernCause = keyof typeof CAUSE_WORDS;
