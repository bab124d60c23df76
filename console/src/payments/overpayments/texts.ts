/** Texts for overpayments and their settlements. */
import { undoOf } from '../../../../src/domain/owed/decision-amounts.ts';
import {
  OFFSET_WARNING_WORDS,
  SETTLEMENT_KIND_WORDS,
  SETTLEMENT_STATUS_WORDS,
} from '../../../../src/domain/payments/overpayments/overpayment-words.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import type { Say } from '../../texts/say.ts';

export const overpayments = (t: Say, language: Language) => ({
  total: (amount: string) =>
    t(`Bills are overpaid by ${amount}, not settled yet`, `有账单多付共 ${amount}，尚未处理`),
  household: t('Household', '户主'),
  pending: (amount: string) => t(`${amount} awaiting approval`, `${amount} 待批准`),
  ofMonth: (amount: string) => t(`; overpaid by ${amount}, not settled yet`, `；多付 ${amount}，尚未处理`),
  offsetInto: (amount: string, month: string) =>
    t(
      `; ${amount} was overpaid, and is offset against the rent of ${month}`,
      `；多付的 ${amount} 已抵减${month}的租金`,
    ),
  refunded: (amount: string) => t(`; the household has refunded ${amount}`, `；农户已退回多付的 ${amount}`),
  inApproval: t(
    'This order does not subtract it. If an overpaid household is in this order, exclude its bills and request an offset first.',
    '本付款单没有抵减这些多付款。如果多付的农户在本单中，请先排除其账单，再申请抵减。',
  ),
  inSelection: t(
    'To subtract the overpayment from this payment, request an offset and have it approved before you submit.',
    '如要从这次付款中抵减，请先处理并批准，再提交付款。',
  ),
  atStation: (amount: string) => t(`Overpaid before: ${amount}`, `此前多付 ${amount}`),
  show: t('Show overpayments', '查看多付款'),
  settle: t('Settle', '处理多付'),
  settleTitle: (household: string, month: string) =>
    t(`Settle the overpayment of ${household} for ${month}`, `处理 ${household} ${month}的多付款`),
  request: t('Ask for approval', '提交批准'),
  requested: t(
    'Submitted. The request takes effect when another clerk approves it.',
    '已提交。另一位财务批准后生效。',
  ),
  kind: t('Settled as', '处理方式'),
  kinds: wordsIn(language, SETTLEMENT_KIND_WORDS),
  kindHints: {
    REFUNDED: t('The household has paid the money back to the company.', '农户已把钱退回公司。'),
    OFFSET: t(
      'The overpayment is subtracted from the payment for another month of this station.',
      '从该电站另一账期的应付中少付这笔钱。',
    ),
    WRITTEN_OFF: t(
      'The company writes off the overpayment, and the owner does not have to refund it.',
      '公司不再追回，农户保留这笔钱。',
    ),
  },
  amount: t('Amount', '金额'),
  atMost: (amount: string) => t(`At most ${amount}`, `最多 ${amount}`),
  offsetMonth: t('Offset against', '抵减账期'),
  offsetChoice: (month: string, amount: string) =>
    t(`${month}, up to ${amount}`, `${month}，可抵减 ${amount}`),
  noOffsetMonth: t(
    'This station has no payable month. Verify its next bill first.',
    '该电站没有可付款的账期。请先核对下一账期的账单。',
  ),
  warnings: wordsIn(language, OFFSET_WARNING_WORDS),
  settlements: t('Settlements', '多付处理'),
  statuses: wordsIn(language, SETTLEMENT_STATUS_WORDS),
  offsetAgainst: (month: string) => t(`Offset against ${month}`, `抵减${month}`),
  undoing: (what: string) => undoOf(what)[language],
  requestedBy: t('Request', '申请'),
  byOther: t('Another clerk must approve it', '须由另一位财务批准'),
  approve: t('Approve', '批准'),
  approveTitle: (household: string, month: string) =>
    t(`Approve the settlement of ${household} for ${month}?`, `批准 ${household} ${month}的多付处理？`),
  summary: (what: string, amount: string, person: string, reason: string) =>
    t(
      `${what}: ${amount}. Reason given by ${person}: ${reason}`,
      `${what} ${amount}。${person} 的原因：${reason}`,
    ),
  reject: t('Reject', '驳回'),
  withdraw: t('Withdraw', '撤销申请'),
  rejectTitle: t('Close this request without booking it?', '不再办理此项申请？'),
  undo: t('Undo', '撤销处理'),
  undoTitle: t('Ask to undo this settlement?', '申请撤销此项处理？'),
  undoAbout: t(
    'Use this to correct a settlement that was recorded by mistake. When another clerk has approved, the money counts as overpaid again.',
    '用于更正录错的处理。另一位财务批准后，这笔钱重新算作多付。',
  ),
});
