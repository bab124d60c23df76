/** Texts for a sale, a death and a closed card. */
import { HOUSEHOLD_EVENT_WORDS } from '../../../src/domain/household-events/household-event.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

export const householdEvents = (t: Say, language: Language) => ({
  open: t('Sale, death or card', '过户／去世／换卡'),
  question: t('What happened?', '发生了什么事？'),
  kinds: wordsIn(language, HOUSEHOLD_EVENT_WORDS),
  about: {
    SOLD: t(
      'Payments for the station stop immediately. After another clerk approves, the rent belongs to the buyer, starting with the buyer’s first month. The rent for earlier months still belongs to the seller.',
      '提交后电站立即止付。另一位财务批准后，自起始账期起的租金归买方，之前的仍归卖方。',
    ),
    DIED: t(
      'Payments for the station stop immediately, and the owner’s bank card is put on hold. After another clerk approves, the heir receives all unpaid rent. Months that are already paid do not change.',
      '提交后电站和原银行卡立即止付。另一位财务批准后，所有未付租金归继承人，已付的账期不变。',
    ),
    CARD_CLOSED: t(
      'The old bank card is put on hold immediately. After another clerk approves a new card, all of this owner’s unpaid rent is paid to the new card.',
      '提交后原银行卡立即止付。新卡经另一位财务批准后，接收该户主所有未付的租金。',
    ),
  },
  fromMonth: t('Buyer’s first month', '买方的起始账期'),
  newOwner: { SOLD: t('Buyer', '买方姓名'), DIED: t('Heir', '继承人姓名') },
  withCard: {
    SOLD: t('Enter the buyer’s card too', '同时录入买方的银行卡'),
    DIED: t('Enter the heir’s card too', '同时录入继承人的银行卡'),
    CARD_CLOSED: t('Enter the new card too', '同时录入新卡'),
  },
  file: t('Stop and ask for approval', '止付并提交批准'),
  holdOnly: t('Hold the card', '止付'),
  filed: t('Payments are stopped. Another clerk must approve.', '已止付，等待另一位财务批准。'),
  done: t('Done.', '已办理。'),
  goesTo: t('Goes to', '归属'),
  roles: {
    SELLER: t(' (seller)', '（卖方）'),
    BUYER: t(' (buyer)', '（买方）'),
    HEIR: t(' (heir)', '（继承人）'),
    OWNER: '',
  },
  figures: {
    unpaid: t('Unpaid rent', '未付租金'),
    inOrder: t('Of which in a payment order', '其中已在付款单中'),
    advanced: t('Advance not yet deducted', '尚未抵扣的预付租金'),
    paidTooMuch: t('Overpaid', '多付'),
  },
  inOrder: t(
    'This change does not update the payees of an existing payment order. If its file has not been downloaded, the approver or the cashier is warned of a month that has passed to a buyer, or the bill is left off the payment list. Otherwise check whether the bank has paid it.',
    '付款单的收款人不会随之改变。如文件尚未下载，已归买方的账期会提示审核人或出纳，或不列入付款清单；如已下载，请确认银行是否已付款。',
  ),
  orderedForSeller: (amount: string) =>
    t(
      `${amount} of the buyer’s rent is in a payment order that pays the seller.`,
      `买方的租金中有 ${amount} 在付给卖方的付款单中。`,
    ),
  otherRoofs: t(
    'Other stations use the same bank card. The card is put on hold for those stations too.',
    '还有其他电站使用同一张卡，这些电站也会止付。',
  ),
  alsoToHeir: t(
    'Tick the stations that the heir also inherits. For the other stations, enter a bank card separately.',
    '请勾选同样由继承人继承的电站，其余电站须另行录入银行卡。',
  ),
  alsoNewCard: t('Tick the stations that will also use the new card.', '请勾选同样改用新卡的电站。'),
  assumedSeller: t(
    'If a payment made before Rooftally names no payee, it is assumed to have gone to the seller. If the buyer actually received it, record it as settled between the owners.',
    '未注明收款人的历史付款，推定为付给了卖方；如实为买方所收，请按双方已结清处理。',
  ),
  paidToSeller: (amount: string) =>
    t(
      `The seller was paid ${amount} of the buyer’s rent. What should happen?`,
      `买方的租金中有 ${amount} 已付给卖方，如何处理？`,
    ),
  beforeDecision: (amount: string) =>
    t(
      `These are the amounts before any decision. If you pay the buyer, the buyer is owed ${amount} more.`,
      `上表是处理之前的金额。如果补付给买方，应付买方的租金再加 ${amount}。`,
    ),
  paidToSellerChoices: {
    SETTLED: t('They have settled it between them', '双方已自行结清'),
    PAY_RIGHT_OWNER: t('Pay the buyer; record the seller as overpaid', '补付给买方，卖方记为多付'),
    LATER: t('Decide later', '以后再定'),
  },
  toDivide: (amount: string) =>
    t(
      `The amount that the partner asks us to pay to one owner includes ${amount} of the other owner’s rent.`,
      `一方的拟付租金中含有另一方的 ${amount}。`,
    ),
  toPay: (amount: string) =>
    t(
      `${amount} of the seller’s rent is due, but the partner has not asked us to pay it.`,
      `卖方有 ${amount} 到期租金，合作方尚未拟付。`,
    ),
  unproposedChoices: {
    PAY: t('Make a supplementary payment to the seller', '补付给卖方'),
    LATER: t('Decide later', '以后再定'),
  },
  divideChoices: {
    PAY: t('Split the payment between the owners', '拆分，各付各的'),
    LATER: t('Decide later', '以后再定'),
  },
  waiting: (kind: string) => t(`Awaiting approval: ${kind}`, `待批准：${kind}`),
  sold: (seller: string, buyer: string, month: string) =>
    t(
      `From ${month}, ${buyer} is the owner instead of ${seller}.`,
      `自${month}起，户主由${seller}变更为${buyer}。`,
    ),
  died: (owner: string, heir: string) =>
    t(`${owner} has died. All unpaid rent goes to ${heir}.`, `${owner}已去世，所有未付租金归${heir}。`),
  corrected: (former: string, name: string) =>
    t(
      `The name ${former} is corrected to ${name}, who gets all unpaid rent. Approve only if this is the same person.`,
      `姓名由${former}更正为${name}，所有未付租金归${name}。请核实确为同一人后再批准。`,
    ),
  closed: (owner: string) => t(`The old bank card of ${owner} is on hold.`, `${owner}的原银行卡已止付。`),
  card: (holder: string, lastFour: string, bank: string) =>
    t(`New card: ${holder}, ending in ${lastFour}, ${bank}`, `新卡：${holder}，尾号 ${lastFour}，${bank}`),
  noCard: t(
    'No bank card was entered. If this partner’s rent is paid to accounts stored in Rooftally, enter a card under “Payees” afterwards.',
    '未录入银行卡。如果按收款账户付款，请随后在“收款账户”中录入。',
  ),
  filedBy: (name: string, time: string, reason: string) =>
    t(`Requested by ${name}, ${time}: ${reason}`, `${name} 申请于 ${time}：${reason}`),
  inherited: (owner: string, heir: string, time: string) =>
    t(
      `${owner} has died, and ${heir} is the heir (approved ${time}).`,
      `${owner}已去世，由${heir}继承（${time} 批准）。`,
    ),
  liftsStop: t(
    'Approving this request also lifts the payment stop that the request caused.',
    '批准后，因此项申请而设的止付随即解除。',
  ),
  keepsStop: t(
    'The station’s payments were stopped before this request. The approval does not lift that stop.',
    '该电站在申请前已止付，批准不会解除止付。',
  ),
  reject: { label: t('Reject', '驳回'), title: t('Reject this request?', '驳回此项申请？') },
  withdraw: { label: t('Withdraw', '撤销'), title: t('Withdraw your request?', '撤销您的申请？') },
  staysStopped: t(
    'The station’s payment stop and the hold on the bank card remain in place. If payments can continue as before, lift them separately.',
    '电站和银行卡的止付不会因此解除。如果确实可以照常付款，请另行解除止付。',
  ),
});
