/** Texts for the audit of an order, its steps, named approvers and payment stops. */
import { isAmong } from '../../../../src/domain/payments/audit/approvers.ts';
import { CONCERN_ADVICE, CONCERN_WORDS } from '../../../../src/domain/payments/audit/concern-words.ts';
import {
  CASHIER_ERRANDS,
  isErrandOf,
  type NextErrand,
  ORDER_ERRAND_WORDS,
  ORDER_STEP_WORDS,
} from '../../../../src/domain/payments/orders/order-step.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

export const auditing = (t: Say, language: Language) => ({
  title: t('Approval and concerns', '审核与关注事项'),
  page: {
    title: t('Approve payment orders', '审核付款单'),
    about: t(
      'All payment orders awaiting approval. To exclude individual bills from payment, open the order’s bills and tick them.',
      '所有待审核的付款单。如有个别账单不应支付，请打开该付款单的账单，勾选后排除。',
    ),
    bills: t('Show the bills', '查看账单'),
    theseBills: t('Show these bills', '查看这些账单'),
    submittedBy: (people: string) => t(`Submitted by ${people}`, `提交人：${people}`),
    waiting: (orders: number) =>
      t(
        orders === 0 ? 'No order is awaiting approval.' : `Orders awaiting approval: ${orders}`,
        orders === 0 ? '没有待审核的付款单。' : `还有 ${orders} 张付款单待审核。`,
      ),
    toToday: t('Back to Today', '返回今日'),
  },
  concerns: t('Concerns', '关注事项'),
  reasons: wordsIn(language, CONCERN_WORDS),
  advice: wordsIn(language, CONCERN_ADVICE),
  sum: (bills: string, amount: string) => t(`${counted(bills, 'bill')}, ${amount}`, `${bills} 张，${amount}`),
  wholeOrder: t('the whole order', '整张付款单'),
  noConcerns: t('No bill needs a closer look.', '没有需要特别关注的账单。'),
  newConcerns: (reasons: readonly string[]) =>
    t(
      `New concerns have arisen: ${reasons.join('; ')}. The first click on “Approve” only lists them for you to check.`,
      `出现了新的关注事项：${reasons.join('、')}。第一次点“审核通过”只会列出这些事项，供您核实。`,
    ),
  provenUnpaid: (bills: string, day: string) =>
    t(
      `An earlier payment failed or came back for ${counted(bills, 'bill')}. The bank statements prove this up to ${day}, and would not show a later payment by hand.`,
      `有 ${bills} 张账单此前付款失败或退票。银行流水可证明截至 ${day} 未付；此后如有手工付款，系统无法得知。`,
    ),
  notGathered: t(
    'This order was submitted before the upgrade. When you click “Approve”, Rooftally first looks for bills that need a closer look, and lists them here.',
    '这张付款单在升级前提交。点“审核通过”时会先查找关注事项，如有则在此列出。',
  ),
  confirmed: t('Checked', '已核实'),
  confirmEach: t('Check and tick each concern. ', '请逐项核实并勾选。'),
  approve: t('Approve', '审核通过'),
  reject: t('Reject', '审核不通过'),
  rejectTitle: t('Reject the payment order?', '审核不通过？'),
  rejectAbout: t(
    'The whole order goes back to the person responsible, who revises or voids it.',
    '整张付款单退回给负责人，由其修改或作废。',
  ),
  results: { APPROVED: t('Approved', '通过'), REJECTED: t('Rejected', '不通过') },
  excluded: (bills: string) => t(`${counted(bills, 'bill')} excluded`, `排除 ${bills} 张账单`),
  excludedBy: (person: string, reason: string) =>
    t(`Excluded by ${person}: ${reason}`, `${person} 已排除：${reason}`),
  submitted: (sum: string) => t(`${sum} submitted`, `提交 ${sum}`),
  lapsed: t(
    'must approve again, because the concerns or the approvers have changed',
    '此后关注事项或审核人有变，须再次审核',
  ),
  unqualified: (bills: string) =>
    t(
      `To be rejected and removed from the payment order: ${counted(bills, 'bill')}`,
      `所选 ${bills} 张账单不合格，从付款单中移除`,
    ),
  unqualifiedHint: t(
    'If individual bills must not be paid, select them in the table below first.',
    '如有个别账单不应支付，请先在下表中勾选。',
  ),
  unqualifiedReason: t('Reason for rejecting the bills', '不合格原因'),
  leftOff: t(
    'New concerns arose after the order was approved, so these bills were left off the payment list. Pay any rent that is still owed with a new order.',
    '审核后出现了新情况，这些账单未列入付款清单。租金仍应支付的，请用新的付款单支付。',
  ),
});

export const listPreview = (t: Say) => ({
  checking: t('Checking which bills can be paid now', '正在检查哪些账单现在可以支付'),
  leftOut: (bills: string, amount: string) =>
    t(`Will be left out: ${counted(bills, 'bill')}, ${amount}`, `${bills} 张账单（${amount}）不会支付`),
  reason: t('Reason', '原因'),
  willPay: t('Will be paid', '将支付'),
  beforeApproval: t(
    'A bill may still be paid if its cause is removed before the bank files are generated. To prevent this, exclude the bill.',
    '如果生成银行文件时原因已消除，账单仍可能支付。无论如何都不应支付的，请排除该账单。',
  ),
  afterApproval: t(
    'Pay any rent that is still owed with a new order.',
    '租金仍应支付的，请以后用新的付款单支付。',
  ),
});

export const errands = (t: Say, language: Language) => ({
  steps: wordsIn(language, ORDER_STEP_WORDS),
  /** @param clerk the reader's name, or null if the reader is not a clerk */
  waitsFor: (next: NextErrand, clerk: string | null) => {
    const { en, zh } = ORDER_ERRAND_WORDS[next.errand];
    if (CASHIER_ERRANDS.includes(next.errand))
      return t(`For a cashier or clerk to ${en}`, `待出纳或财务${zh}`);
    const isYours = clerk !== null && isErrandOf(next, clerk);
    const people = isYours
      ? [t('you', '您'), ...next.people.filter((name) => !isAmong([name], clerk))]
      : next.people;
    const anyone = clerk === null ? t('a clerk', '财务') : t('another clerk', '另一位财务');
    return t(`For ${people.join(' and ') || anyone} to ${en}`, `待${people.join('、') || anyone}${zh}`);
  },
});

export const approvers = (t: Say) => ({
  title: t('Named approvers', '指定审核人'),
  none: t(
    'None. Any clerk other than the submitter can approve an order.',
    '未指定。提交人以外的任何一位财务都可以审核。',
  ),
  named: (names: readonly string[]) =>
    t(`${names.join(' and ')} must approve each payment order.`, `付款单须经${names.join('、')}审核通过。`),
  change: t('Set approvers', '设置审核人'),
  about: t(
    'Choose one or two approvers. Each must approve an order, and either can reject it. They cannot submit this partner’s orders. The change also applies to orders that are already awaiting approval.',
    '可选一至两人。每人都通过后付款单才生效，任何一人都可以不通过。他们不能提交该合作方的付款单。更改也适用于正在等待审核的付款单。',
  ),
  nobodySubmits: t(
    'No other clerk could submit this partner’s orders. Add a clerk first.',
    '没有其他财务可以提交该合作方的付款单。请先添加一位财务。',
  ),
  gone: (name: string) =>
    t(
      `${name} is disabled or no longer a clerk, and cannot approve orders. Choose another approver.`,
      `${name}已停用或不再是财务，无法审核。请更换审核人。`,
    ),
  hasSubmitted: (name: string) =>
    t(
      `The named approver ${name} has submitted this order, and cannot approve it. Ask an admin to choose another approver, or void the order.`,
      `指定审核人${name}提交过这张付款单，不能审核。请管理员更换审核人，或作废付款单。`,
    ),
  youCannotSubmit: t(
    'You are a named approver of this partner, and cannot submit its orders.',
    '您是该合作方的指定审核人，不能提交其付款单。',
  ),
});

export const stops = (t: Say) => ({
  title: t('Payment stop', '止付'),
  notice: (person: string, time: string) =>
    t(
      `${person} stopped this station’s payments on ${time}. The rent is still owed.`,
      `${person} 于 ${time} 对该电站止付。解除之前不会付款，租金仍然应付。`,
    ),
  stop: {
    label: t('Stop payments', '止付'),
    title: t('Stop the payments of this station?', '停止向该电站付款？'),
    about: t(
      'Until the stop is lifted, the station’s bills are not added to any payment order or payment list. The rent is still owed. Existing payment lists do not change: to stop a payment on such a list, tell the cashier immediately.',
      '解除之前，该电站的账单不会进入付款单或付款清单，租金仍然应付。已生成的付款清单不会改变，如需拦下，请立即通知出纳。',
    ),
  },
  lift: {
    label: t('Lift the stop', '解除止付'),
    title: t('Lift the payment stop?', '解除止付？'),
    about: t('A new order can then pay the unpaid bills.', '未付的账单可以用新的付款单支付。'),
  },
});
