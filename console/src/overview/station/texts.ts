/** Texts for a household’s page: its passbook, the sentence for each month, and its transfers. */

import { monthRangeText } from '../../../../src/domain/month.ts';
import type { ObstacleCode } from '../../../../src/domain/obstacles/obstacles.ts';
import { OWED_REASON_WORDS } from '../../../../src/domain/owed/owed-words.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import type { PassbookEntry } from '../../api/client.ts';
import { codeWords } from '../../texts/code-words.ts';
import type { OutcomeCode, OutcomeParameters } from '../../texts/codes.ts';
import { counted } from '../../texts/counted.ts';
import type { Say } from '../../texts/say.ts';

/** Parts of sentences. A part that has nothing to say is empty. */
function phrases(t: Say, language: Language) {
  const words = codeWords(language);
  return {
    words,
    /** An earlier payment may have no date. */
    when: (day: string | null | undefined) => t(day == null ? 'earlier' : `on ${day}`, day ?? '此前'),
    because: (text: string | null | undefined) => (text ? t(`: ${text}`, `：${text}`) : ''),
    obstacle: (code: ObstacleCode) => t(words.obstacles[code].toLowerCase(), words.obstacles[code]),
    otherOwner: (payee: string | null) =>
      t(`another owner${payee ? ` (${payee})` : ''}`, `另一位户主${payee ?? ''}`),
  };
}

/** The formatted values of a passbook's entry. */
export interface EntryValues extends Record<'bill' | 'payee' | 'day' | 'lastFour' | 'whole', string | null> {
  readonly amount: string;
  /** A text in brackets, or empty. */
  readonly due: string;
  readonly obstacle: ObstacleCode | null;
  readonly isSent: boolean;
  /** The month's basis is RENT, so no proposal will come. */
  readonly isByRent: boolean;
  readonly transfers: number;
}

export const station = (t: Say) => ({
  title: t('Household', '农户'),
  platform: (number: string) => t(`Our station ${number}`, `我方电站 ${number}`),
  noPlatform: t('Not mapped to one of our stations yet', '尚未对应我方电站'),
  company: t('Project company', '项目公司'),
  active: (from: string, to: string | null) =>
    to === null
      ? t(`since ${from}`, `${from}起`)
      : t(monthRangeText(from, to).en, monthRangeText(from, to).zh),
  period: t('Active', '启用账期'),
  booksBegin: (month: string) =>
    t(`Any rent before ${month} is settled outside Rooftally.`, `${month}之前如有租金，不在本系统结算。`),
  earlier: t('Earlier months', '更早的账期'),
  later: t('Later months', '更晚的账期'),
  copy: t('Copy this sentence', '复制这句话'),
  copied: t('Copied', '已复制'),
  details: t('What happened', '经过'),
  pushes: t('Pushes', '报送'),
  received: t('accepted', '接收'),
  refused: t('refused', '拒收'),
  current: t('current version', '当前采用'),
  refusedBefore: (day: string, why: string, count: number) =>
    t(
      `Refused ${count > 1 ? `${count} times before, last` : 'before,'} on ${day}${why === '' ? '' : `: ${why}`}`,
      `${count > 1 ? `曾被拒收 ${count} 次，最近一次是` : '曾于'}${day}${count > 1 ? '' : '被拒收'}${why === '' ? '' : `：${why}`}`,
    ),
  amounts: t('Amounts', '金额'),
  lock: t('In a payment order', '所在付款单'),
  noLock: t(
    'This bill is not in any payment order, so the partner can push it again.',
    '这张账单不在任何付款单中，可以重新报送。',
  ),
  locked: (order: string, by: string, since: string) =>
    t(
      `This bill has been in payment order ${order} (${by}) since ${since}. The partner cannot push it again until the payment is finished.`,
      `付款单 ${order}（${by}）自${since}起包含这张账单，付款结束前不能重新报送。`,
    ),
  payments: t('Payments', '付款'),
  approval: t('Approval', '批准'),
  noPayments: t('Nothing has been paid with this month’s bill.', '还没有按本账期的账单付过款。'),
  failedPayment: (reason: string | null) =>
    t(
      reason === null ? 'Payment failed' : `Payment failed: ${reason}`,
      reason === null ? '付款失败' : `付款失败：${reason}`,
    ),
  notes: t('Notes', '备注'),
  proposed: (amount: string) => t(`; the partner asks us to pay ${amount}`, `；拟付租金 ${amount}`),
  sentence: (household: string, month: string, outcome: string) =>
    t(`${household}, ${month}: ${outcome}.`, `${household}，${month}：${outcome}。`),
});

export const passbook = (t: Say, language: Language) => {
  const { when, because, obstacle, otherOwner } = phrases(t, language);
  const paid = (p: EntryValues) => {
    const details = [
      p.payee && t(`in the name of ${p.payee}`, `收款户主 ${p.payee}`),
      p.transfers > 1 &&
        t(`the last of ${p.transfers} transfers`, `分 ${p.transfers} 次转账，日期为最近一次`),
      p.whole && t(`${p.whole} was transferred in total`, `转账共 ${p.whole}`),
    ].filter(Boolean);
    return t(
      `paid ${p.amount} ${when(p.day)}${p.lastFour ? ` to the account ending in ${p.lastFour}` : ''}${details.length > 0 ? ` (${details.join('; ')})` : ''}`,
      `${when(p.day)}已付款 ${p.amount}${p.lastFour ? `，转入尾号 ${p.lastFour} 的账户` : ''}${details.length > 0 ? `（${details.join('，')}）` : ''}`,
    );
  };
  return {
    entries: {
      OPENING_DEBT: t(
        (p) =>
          `${p.amount} is not transferred, but offset against rent that was overpaid before (the opening balance)`,
        (p) => `${p.amount} 已用此前多付的租金（期初余额）抵减，不另行转账`,
      ),
      DEDUCTED: t(
        (p) => `${p.amount} is not transferred, but offset against the deduction in the bill for ${p.bill}`,
        (p) => `${p.amount} 用于${p.bill}的抵扣，不另行转账`,
      ),
      OFFSET: t(
        (p) =>
          `${p.amount} is not transferred, but offset against ${p.bill ? `the overpayment of ${p.bill}` : 'an overpayment'}`,
        (p) => `${p.amount} 由${p.bill ?? '此前'}的多付款抵减，不另行转账`,
      ),
      PAID: paid,
      SETTLED: t(
        (p) =>
          `${p.amount} was paid to ${otherOwner(p.payee)} ${when(p.day)}, and the owners have settled it between them`,
        (p) => `${p.amount} ${when(p.day)}付给了${otherOwner(p.payee)}，户主之间已结清`,
      ),
      GIVEN_UP: t(
        (p) => `${p.amount} was waived, and will not be paid`,
        (p) => `${p.amount} 经确认不再支付`,
      ),
      ROUNDING: t(
        (p) => `a rounding difference of ${p.amount} stays on the account`,
        (p) => `尾差 ${p.amount} 留在账上`,
      ),
      PAID_TO_OTHER_OWNER: t(
        (p) =>
          `${p.amount} ${p.isSent ? `was paid to ${otherOwner(p.payee)} ${when(p.day)}` : `is being paid to ${otherOwner(p.payee)}`}, and our finance department has yet to resolve this`,
        (p) =>
          `${p.amount} ${p.isSent ? `${when(p.day)}付给了` : '正在付给'}${otherOwner(p.payee)}，等待我方财务处理`,
      ),
      IN_ORDER: t(
        (p) => `${p.amount} is being paid`,
        (p) => `${p.amount} 正在付款`,
      ),
      NOT_DUE: t(
        (p) => `${p.amount} is not due yet${p.due}`,
        (p) => `${p.amount} 未到付款期${p.due}`,
      ),
      TO_CHECK: t(
        (p) => `${p.amount} is unpaid${p.due}: the bill for ${p.bill} is awaiting our verification`,
        (p) => `${p.amount} 尚未支付${p.due}：${p.bill}的账单等待我方核对`,
      ),
      BLOCKED: t(
        (p) =>
          `${p.amount} is unpaid${p.due}: the bill for ${p.bill} cannot be paid yet (${obstacle(p.obstacle!)})`,
        (p) => `${p.amount} 尚未支付${p.due}：${p.bill}的账单暂不能付（${obstacle(p.obstacle!)}）`,
      ),
      TO_PAY: t(
        (p) => `${p.amount} will be in the next payment${p.due}`,
        (p) => `${p.amount} 将在下次付款中支付${p.due}`,
      ),
      FROZEN: t(
        (p) => `${p.amount} is frozen, and will be paid when it is unfrozen`,
        (p) => `${p.amount} 被冻结，解冻后支付`,
      ),
      NO_BILL: t(
        (p) => `${p.amount} is unpaid${p.due}: the partner has sent no bill`,
        (p) => `${p.amount} 尚未支付${p.due}：合作方还没有报送账单`,
      ),
      NOT_PROPOSED: t(
        (p) =>
          `${p.amount} is unpaid${p.due}: ${p.isByRent ? 'we have yet to arrange its payment' : 'the partner has not asked us to pay it yet'}`,
        (p) =>
          `${p.amount} 尚未支付${p.due}：${p.isByRent ? '等待我方补付' : '合作方还没有申请支付这笔租金'}`,
      ),
    } satisfies Readonly<Record<PassbookEntry['kind'], (p: EntryValues) => string>>,
    reasons: wordsIn(language, OWED_REASON_WORDS),
    figures: {
      opening: t('Opening', '期初'),
      rent: t('Rent', '租金'),
      deduction: t('Deduction', '抵扣'),
      frozen: t('Frozen', '冻结'),
    },
    opening: t('Opening balance', '期初余额'),
    separator: t('; ', '；'),
    due: (month: string) => t(` (due from ${month})`, `（${month}起应付）`),
    notSent: t(
      'the rent is not settled yet, because we are still waiting for this month’s bill',
      '租金尚未结算，我们还在等这个账期的账单',
    ),
    noRent: t('this month has no rent', '本账期没有租金'),
    ownBill: t('This month’s bill', '本账期的账单'),
    undecided: t('Difference undecided', '差异待定'),
    mayOwe: (amount: string) =>
      t(
        `The amounts have changed since the payment was ordered. A verdict decides whether we owe ${amount} more.`,
        `提交付款后金额有变，是否补付 ${amount} 待核对后确定。`,
      ),
    mayBeOverpaid: (amount: string) =>
      t(
        `The amounts have changed since the payment was ordered. A verdict decides whether ${amount} was overpaid.`,
        `提交付款后金额有变，是否多付 ${amount} 待核对后确定。`,
      ),
    decide: t('Verify', '去核对'),
    cannotDecide: t(
      'A bill can be verified only while we pay for its partner.',
      '只有由我方付款时才能核对。',
    ),
    partnerSays: (reason: string) => t(`The partner’s reason: ${reason}`, `合作方说明：${reason}`),
    brokenMonth: (days: number, of: number) =>
      t(`the lease covers ${days} of the month’s ${of} days`, `本月 ${of} 天中，租期只有 ${days} 天`),
    ourAmount: (billed: string, reason: string | null) =>
      t(
        `the partner billed ${billed}, and we pay our own amount${because(reason)}`,
        `合作方账单为 ${billed}，经核对按我方金额支付${because(reason)}`,
      ),
    theirAmount: (ours: string) =>
      t(
        `our own bill says ${ours}, and we pay the partner’s amount`,
        `我方账单为 ${ours}，经核对按合作方金额支付`,
      ),
    beingPaid: (amount: string | undefined) => t(`${amount} is being paid`, `正在付款 ${amount}`),
    whyLess: (
      rent: string,
      why: string,
      deduction: string | null,
      frozen: string | null,
      reason: string | null,
    ) =>
      t(
        `rent ${rent}${why ? ` (${why})` : ''}${deduction ? `, deduction ${deduction}` : ''}${frozen ? `, frozen ${frozen}` : ''}${reason ? ` (the partner’s reason: ${reason})` : ''}; `,
        `租金 ${rent}${why ? `（${why}）` : ''}${deduction ? `，抵扣 ${deduction}` : ''}${frozen ? `，冻结 ${frozen}` : ''}${reason ? `（合作方说明：${reason}）` : ''}；`,
      ),
    beginsIn: (month: string) => t(`The station’s rent begins in ${month}.`, `该电站从${month}起才有租金。`),
  };
};

/** The sentence for one month of a station. The values in `p` are already formatted. */
export function outcomes(
  t: Say,
  language: Language,
): Readonly<Record<OutcomeCode, (p: OutcomeParameters) => string>> {
  const { words, when, because, obstacle } = phrases(t, language);
  const why = ({ reason }: OutcomeParameters) => because(reason && words.reason(reason));
  const blocked = ({ amount, reason }: OutcomeParameters) =>
    t(
      `verified, but ${amount} cannot be paid yet: ${obstacle(reason as ObstacleCode)}`,
      `已核对，${amount} 暂不能付：${obstacle(reason as ObstacleCode)}`,
    );
  const compared = ({ differenceStatus, difference }: OutcomeParameters) => {
    if (differenceStatus === 'PARTNER_ONLY')
      return t(', for which we have no bill', '，我方尚无可比对的账单');
    if (differenceStatus !== 'MISMATCHED') return '';
    return difference === undefined
      ? t(', the same rent as in our bill, but another amount differs', '，租金与我方一致，但其他金额不一致')
      : t(`, ${difference} different from our bill`, `，与我方账单相差 ${difference}`);
  };
  return {
    PAID: t(
      (p) => `paid ${p.amount} ${when(p.at)}`,
      (p) => `${when(p.at)}已付款 ${p.amount}`,
    ),
    PARTIALLY_PAID: t(
      (p) => `paid ${p.amount} ${when(p.at)}; ${p.remaining} will be in the next payment`,
      (p) => `${when(p.at)}已付款 ${p.amount}，其余 ${p.remaining} 将在下次付款中支付`,
    ),
    IN_PAYMENT: t(
      (p) => `${p.amount} is being paid with order ${p.orderNo} (${p.orderCreatorUserId})`,
      (p) => `正在付款 ${p.amount}，付款单 ${p.orderNo}（${p.orderCreatorUserId}）`,
    ),
    PUSH_BLOCKED_BY_PAYMENT: t(
      (p) =>
        `cannot be pushed again now: payment order ${p.orderNo} (${p.orderCreatorUserId}) has included this bill since ${p.at}`,
      (p) =>
        `现在不能重新报送：付款单 ${p.orderNo}（${p.orderCreatorUserId}）自${p.at}起包含这张账单，付款结束后可以重新报送`,
    ),
    PAYMENT_FAILED: t(
      (p) =>
        `the payment of ${p.amount} failed on ${p.at}${because(p.reason)}. Check the account, then pay it with a new payment order`,
      (p) => `${p.at}付款 ${p.amount} 失败${because(p.reason)}。请核实收款账户，再用新的付款单付款`,
    ),
    PAYMENT_RETURNED: t(
      (p) =>
        `the bank sent the payment back on ${p.at}${because(p.reason)}. Check the account, then pay ${p.amount} with a new payment order`,
      (p) => `付款已于${p.at}被银行退回${because(p.reason)}。请核实收款账户，再用新的付款单支付 ${p.amount}`,
    ),
    RESULT_UNMATCHED: t(
      (p) =>
        `a result from the bank${p.orderNo ? ` for payment order ${p.orderNo}` : ''} does not match the books. Nothing more is paid until it is checked`,
      (p) => `银行${p.orderNo ? `对付款单 ${p.orderNo} ` : ''}报来的结果与账面不符，核实之前不会再付款`,
    ),
    PAYMENT_STOPPED: t(
      (p) => `${p.amount} is owed, and will be paid when the payment stop is lifted`,
      (p) => `已止付，${p.amount} 在解除止付后支付`,
    ),
    ACCOUNT_NEEDED: blocked,
    BLOCKED: blocked,
    READY_FOR_PAYMENT: t(
      (p) => `verified; ${p.amount} will be in the next payment`,
      (p) => `已核对，${p.amount} 将在下次付款中支付`,
    ),
    NOTHING_DUE: t(
      () => 'nothing is due after deductions',
      () => '抵扣后没有应付金额',
    ),
    NOT_PAID_BY_US: t(
      (p) => `paid by ${p.partnerName} itself`,
      (p) => `由${p.partnerName}自行付款`,
    ),
    WAITS_FOR_VERIFICATION: t(
      (p) => `${p.amount} received${compared(p)}; awaiting our verification`,
      (p) => `收到账单 ${p.amount}${compared(p)}，等待我方核对`,
    ),
    UNQUALIFIED: t(
      (p) => `waiting for ${p.partnerName}: the bill was rejected${why(p)}`,
      (p) => `等待${p.partnerName}更正：核对不合格${p.reason ? `（${words.reason(p.reason)}）` : ''}`,
    ),
    PRE_RENT_NOT_CHECKED: t(
      (p) => `${p.amount} received; the payable amount is being checked`,
      (p) => `收到账单 ${p.amount}，正在计算可付金额`,
    ),
    PRE_RENT_CHECK_FAILED: t(
      () => 'the deductions exceed the rent paid in advance; awaiting review by our finance department',
      () => '累计抵扣超过累计预付租金，等待财务检查',
    ),
    PROPOSAL_HELD: t(
      (p) =>
        `${p.amount} needs approval: it exceeds the rent owed in our books${p.difference === undefined ? '' : ` by ${p.difference}`}; awaiting review by our finance department`,
      (p) =>
        `${p.amount} 待批准：超出我方账面${p.difference === undefined ? '' : ` ${p.difference}`}，等待财务检查`,
    ),
    BILL_NOT_DUE: t(
      (p) => `verified; ${p.amount} is not due until ${p.month ?? 'we have our own bill for this month'}`,
      (p) =>
        `已核对，${p.amount} 未到付款期，${p.month === undefined ? '我方有了该账期的账单后' : `${p.month}起`}可以付款`,
    ),
    PROPOSAL_CROSSES_PERIODS: t(
      (p) =>
        `includes ${p.amount} of another owner’s or project company’s rent: a clerk must split the payment, or ${p.partnerName} must request a separate payment for each month`,
      (p) =>
        `${p.amount} 涉及其他户主或项目公司的租金：由财务人员分开支付，或由${p.partnerName}按账期分开填写拟付租金`,
    ),
    NO_PROPOSAL: t(
      (p) => `waiting for ${p.partnerName}: the bill does not say how much we should pay`,
      (p) => `等待${p.partnerName}：账单没有填写拟付租金`,
    ),
    REFUSED: t(
      (p) => `waiting for ${p.partnerName}: the push on ${p.at} was refused${because(words.refusal(p))}`,
      (p) => `等待${p.partnerName}：${p.at}的报送被拒收${because(words.refusal(p))}`,
    ),
    PROCESSING: t(
      (p) => `received on ${p.at}, in progress`,
      (p) => `${p.at}收到账单，正在处理`,
    ),
    PROCESSING_PAUSED: t(
      (p) => `received on ${p.at}; processing is paused`,
      (p) => `${p.at}收到账单，处理已暂停`,
    ),
    PROCESSING_FAILED: t(
      (p) => `received on ${p.at}, but processing failed${why(p)}`,
      (p) => `${p.at}收到账单，但处理失败${why(p)}`,
    ),
    MAPPING_INCOMPLETE: t(
      () => 'received, but not yet linked to one of our stations; the station mapping must be completed',
      () => '收到账单，但不知道对应哪个我方电站，等待补全站号对照',
    ),
    NOT_SENT: t(
      (p) => `waiting for ${p.partnerName}: no bill has been sent for this month`,
      (p) => `等待${p.partnerName}：还没有报送这个账期的账单`,
    ),
    NOT_DUE_YET: t(
      () => 'the month has not ended',
      () => '账期尚未结束',
    ),
    NOT_EXPECTED: t(
      (p) =>
        p.month === undefined
          ? 'the station was not active in this month'
          : `the lease ended in ${p.month}, so no bill is expected`,
      (p) => (p.month === undefined ? '该账期电站未启用' : `租期已于${p.month}结束，不再有账单`),
    ),
  };
}

export const roof = (t: Say) => ({
  periods: t('Owners, project companies and partners', '户主、项目公司与合作方'),
  months: t('Months', '账期'),
  owner: t('Owner', '户主'),
  noName: t('No name', '未登记姓名'),
  partnerNo: t('Partner’s station number', '合作方站号'),
  notMapped: t(
    'This station is not mapped to a partner’s station number yet, so it cannot receive bills.',
    '该电站还没有站号对照，因此收不到账单。',
  ),
  monthsTab: t('Months', '各账期'),
  transfersTab: t('Bank transfers', '银行转账'),
  ofPartner: t(
    'Partner used for the account, overpayments and “Change number”',
    '农户账户、多付款和更改站号针对的合作方',
  ),
  noTransfers: t('The bank has transferred nothing yet.', '还没有银行转账。'),
  openResults: (count: number) =>
    t(
      `Not included: ${counted(String(count), 'unmatched result')} from the bank. Resolve this before you print.`,
      `有 ${count} 条银行结果与账面不符，尚未计入。请先处理，再打印。`,
    ),
  otherNames: (names: readonly string[]) =>
    t(
      `Some of these payments went to ${names.map((name) => `“${name}”`).join(', ')}. If that is another person, record the change of owner before you hand out the sheet.`,
      `其中有付款是付给${names.map((name) => `“${name}”`).join('')}的。如果不是同一个人，请先登记过户，再把明细交给户主。`,
    ),
  years: t('Totals by year and owner', '各户主的年度合计'),
  year: t('Year', '年份'),
  allYears: t('All years', '全部年份'),
  inYear: (year: string) => t(year, `${year}年`),
  sent: t('Sent', '转出'),
  cameBack: t('Returned', '退回'),
  received: t('Received', '实收'),
  print: t('Print', '打印'),
  printsOne: t('Only this owner’s sheet is printed.', '只打印下面这位户主的明细。'),
  sheet: (owner: string, year: string | null) =>
    t(
      `Rent transfers for ${owner}${year === null ? '' : `, ${year}`}`,
      `${owner} ${year === null ? '' : `${year}年`}租金转账明细`,
    ),
  until: (month: string) => t(`until ${month}`, `${month}及以前`),
  ownedIn: (months: string) => t(`Owner: ${months}`, `户主期间：${months}`),
  asOf: (day: string) => t(`As of ${day}`, `截至${day}`),
  columns: t(
    ['Date', 'Month', 'Kind', 'Owner and account', 'Paid by', 'Payment reference', 'Amount'],
    ['日期', '账期', '类型', '户主及收款账户', '付款公司', '付款参考号', '金额'],
  ),
  kinds: {
    PAYMENT: t('Payment', '付款'),
    EARLIER_PAYMENT: t('Earlier payment', '历史付款'),
    RETURN: t('Returned by the bank', '银行退票'),
    REFUND: t('Refund', '农户退回'),
  },
  holder: (name: string) => t(`Holder: ${name}`, `户名 ${name}`),
  order: (orderNo: string) => t(`Order ${orderNo}`, `付款单 ${orderNo}`),
  totalOf: (year: string) => t(`Received in ${year}`, `${year}年实收合计`),
  lessReturned: (sent: string, cameBack: string) =>
    t(` (${sent} sent, ${cameBack} returned)`, `（转出 ${sent}，退回 ${cameBack}）`),
  failedTransfers: t('Failed transfers (not included in the totals)', '失败的转账（不计入合计）'),
  failedTransfer: (day: string, amount: string, months: string, reason: string | null) =>
    t(
      `${day}: the transfer of ${amount} for ${months} failed${reason ? ` (${reason})` : ''}`,
      `${day}：${months}的 ${amount} 转账失败${reason ? `（${reason}）` : ''}`,
    ),
  offsets: t('Offsets (not transferred, and not included in the totals)', '抵减（没有转账，不计入合计）'),
  offset: (day: string, amount: string, overpaid: string, against: string) =>
    t(
      `${day}: ${amount} that was overpaid for ${overpaid} is offset against the rent of ${against}`,
      `${day}：${overpaid}多付的 ${amount} 抵减${against}的租金`,
    ),
  countedBy: t('Yearly totals are based on the transfer date.', '年度合计按转账日期计算。'),
  withoutDate: t(
    ' A payment made before Rooftally that has no date is included in the year of its bill month.',
    '没有日期的历史付款计入其账期所在的年份。',
  ),
  refundDate: t(
    ' The date of a refund is the day on which we confirmed it.',
    '农户退回的日期是我方确认的日期。',
  ),
});
