/** Texts for owners' accounts and the decisions about them. */
import { DECISION_KIND_WORDS, OWED_REASON_WORDS } from '../../../../src/domain/owed/owed-words.ts';
import { OTHER_WAITS } from '../../../../src/domain/owed/plan-decision.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import type { Say } from '../../texts/say.ts';

export const decisions = (t: Say, language: Language) => ({
  title: t('Decisions on owners’ accounts', '户主账目处理'),
  about: t(
    'One clerk requests a decision, such as a supplementary payment or a write-off, and it takes effect when a second clerk approves it. Postponing an item needs no approval.',
    '一位财务人员经办，另一位复核，批准后生效。延后处理无需批准。',
  ),
  empty: t(
    'No decision matches these filters. Request a decision on a household’s page, or in “What we owe”.',
    '没有符合条件的处理。可在户主页面或“应付农户租金”中申请。',
  ),
  all: t('All decisions', '全部处理记录'),
  ofStation: t('Owners’ accounts', '户主账目'),
  unnamed: t('Owner', '户主'),
  even: t('The account is settled', '已结清'),
  evenButOpen: t('The balance is 0, but open items remain', '余额为 0，但仍有未结款项'),
  weOwe: (amount: string) => t(`We owe ${amount}`, `我方应付 ${amount}`),
  ownerOwes: (amount: string) => t(`Owes us ${amount}`, `户主应退 ${amount}`),
  lastPayment: (amount: string) => t(`Last payment ${amount}`, `最近付款 ${amount}`),
  openWork: t('Action needed', '待办'),
  until: (month: string) => t(`Postponed until ${month}`, `${month}起列入待办`),
  filling: t(
    'The owners’ accounts are still being calculated after the upgrade. You can submit decisions when that has finished.',
    '升级后的户主账目仍在计算中，完成后才能处理。',
  ),
  reasons: wordsIn(language, OWED_REASON_WORDS),
  decide: t('Decide…', '处理…'),
  cutOrDivide: t('Adjust or split…', '调减或分开支付…'),
  oneTitle: (household?: string | null) =>
    t(`Decide on the account of ${household ?? 'this owner'}`, `处理${household ?? '该户主'}的账目`),
  manyTitle: (count: number) => t(`Decide on ${count} accounts`, `处理 ${count} 位户主的账目`),
  manyAbout: t(
    'The decision applies only to the open items for which it is allowed, and never to rent that is not due yet. Its amount may therefore be less than the balance. You see the total after you submit, and the approver sees each owner’s amount. To pay for months that have no bill, first filter the list by that reason.',
    '只处理原因适用于所选方式的款项，未到期的租金不在其中，所以金额可能少于余额。提交后显示合计，批准人能看到每位户主的金额。如需补付未收到账单的账期，请先按该原因筛选列表。',
  ),
  accounts: (count: number) => t(`${count} accounts`, `${count} 位户主`),
  tooMany: (count: string) =>
    t(`At most ${count} can be decided at once. Select fewer.`, `一次最多处理 ${count} 项，请少选一些。`),
  nothingFits: t(
    'No decision is available at the moment. Decisions do not apply to rent that is not due, is not verified or is in a payment order. For an overpaid or rejected bill, use the button next to that bill on the household’s page.',
    '目前没有适用的处理。多付或不合格的账单，请在农户页面用其旁边的按钮处理。',
  ),
  otherWaits: OTHER_WAITS.message[language],
  kind: t('Decision', '处理方式'),
  kinds: wordsIn(language, DECISION_KIND_WORDS),
  warned: t('Check these requests, and withdraw any that is wrong', '请检查以下申请，如有误请撤销申请'),
  kindHints: {
    PAY: t(
      'We pay this rent by adding it to one of the owner’s bills, although the partner has not asked us to pay it.',
      '合作方虽未拟付，我方仍通过该户主的一张账单支付这笔租金。',
    ),
    GIVEN_UP: t(
      'The owner will not get this rent: it is waived, or was paid in a way that cannot be booked.',
      '户主不再得到这笔租金：已放弃，或已通过无法登记的方式收到。',
    ),
    CUT: t(
      'The bill is reduced to the amount that this owner is owed. Any debt that the owner has to us is also recovered from the rent in this way.',
      '账单只付该户主应得的金额，超出部分不付。户主的欠款也由此从租金中扣回。',
    ),
    DIVIDE: t(
      'This owner receives only their own rent. The remaining amount is paid with a bill of the other owner or project company.',
      '该户主只得到自己的租金，其余通过其他户主或项目公司的账单支付。',
    ),
    SETTLED: t(
      'The owner who is entitled to the rent has received the money, so we make no further payment and recover nothing.',
      '应得的户主已拿到这笔钱，我方不再支付，也不追回。',
    ),
    PAY_RIGHT_OWNER: t(
      'We also pay the owner who is entitled to the rent. The owner who was paid by mistake must then refund us.',
      '我方再付给应得的户主，收错款的户主须退还我方。',
    ),
    REFUNDED: t(
      'The owner has paid the money back into the company’s bank account.',
      '户主已把钱退回公司的银行账户。',
    ),
    OFFSET: t(
      'The owner keeps the overpayment. In return, we do not pay an equal amount of rent that is owed but that no bill has requested.',
      '户主留下多收的钱，同等金额的未拟付租金不再支付。',
    ),
    WRITTEN_OFF: t(
      'The company writes off the overpayment, and the owner does not have to refund it.',
      '公司放弃这笔钱，户主无需退还。',
    ),
    WAIT: t(
      'No amount changes. The item is left out of the inbox until the month that you choose. This takes effect immediately.',
      '金额不变，在所选月份之前不列入待办。立即生效。',
    ),
  },
  enterHint: t(
    'For each missing month, a bill is entered with our amount, and is then verified and paid as usual. If the partner later sends its own bill, that bill replaces the one entered here.',
    '按我方金额为每个账期补录账单，之后照常核对、付款。合作方以后报送的账单会替换它。',
  ),
  openAdvance: (amount: string) =>
    t(
      `An advance of ${amount} has not been deducted yet. The partner’s missing bill might have included this deduction.`,
      `还有 ${amount} 预付租金未抵扣，合作方的账单本可能抵扣这笔钱。`,
    ),
  payOurAmount: t('The bill is rejected: pay our amount instead', '账单不合格：改按我方金额付款'),
  verifyFirst: t('Verify the bill before you settle the overpayment', '请先核对账单，再处理多付'),
  toHousehold: t('Open the household’s page', '打开农户页面'),
  cameBack: t('Record a refund…', '登记户主退回的款项…'),
  cameBackMonth: t('Month of the bill that was paid', '那笔付款的账期'),
  wasWrittenOff: (amount: string) =>
    t(
      `An overpayment of ${amount} to this owner was written off. If that money was in fact this rent, undo the write-off instead of making a supplementary payment.`,
      `该户主已有 ${amount} 多付款被核销。如果那笔钱就是这笔租金，请撤销核销，不要补付。`,
    ),
  cameBackAbout: t(
    'The owner has refunded a payment that was not an overpayment. Once the refund is recorded, we owe that rent again.',
    '户主退回的款项并非多付。登记后，相应的租金重新成为欠付。',
  ),
  amount: t('Amount', '金额'),
  inForce: t('In force', '生效金额'),
  atMost: (amount: string) => t(`At most ${amount}`, `最多 ${amount}`),
  wholeMonths: t(
    'Missing bills are entered in whole months, starting with the oldest.',
    '缺少的账单从最早的账期起按整月补录。',
  ),
  untilMonth: t('Postpone until', '延后至哪个月'),
  request: t('Ask for approval', '提交批准'),
  requested: t(
    'Submitted. The request takes effect when another clerk approves it.',
    '已提交，另一位财务人员批准后生效。',
  ),
  requestedSum: (amount: string) =>
    t(
      `Submitted, ${amount} in total. The request takes effect when another clerk approves it.`,
      `已提交，合计 ${amount}，另一位财务人员批准后生效。`,
    ),
  saved: t('Saved', '已保存'),
  refused: (done: number, refused: number) =>
    t(`${done} done, ${refused} refused`, `${done} 项已完成，${refused} 项未能处理`),
  close: t('Close', '关闭'),
  decidedBy: t('Approval', '复核'),
  tick: (household: string) => t(`Select the decision about ${household}`, `选择${household}的处理`),
  approveTicked: (count: number) => t(`Approve the ${count} selected…`, `批准所选 ${count} 项…`),
  rejectTicked: (count: number) => t(`Reject the ${count} selected…`, `驳回所选 ${count} 项…`),
  approveTitle: t('Approve, with immediate effect?', '批准并立即生效？'),
  undoTitle: t('Undo this decision?', '撤销此项处理？'),
  undoAbout: t(
    'After another clerk approves, the owner’s account and bills are restored as if this decision had not been made.',
    '另一位财务人员批准后，账目和账单恢复到未作此项处理时的状态。',
  ),
  undoLimit: t(
    'A decision cannot be undone while a payment order depends on it, or after its supplementary payment has been paid.',
    '已有付款单依据此项处理，或补付的金额已付出时，不能撤销。',
  ),
  undoWaitAbout: t('These items return to the inbox immediately.', '这些款项立即重新列入待办。'),
});
