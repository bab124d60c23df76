/** Texts for the start page, the guide to the first month, missing bills and a household’s page. */
import type { ObstacleCode } from '../../../src/domain/obstacles/obstacles.ts';
import { OWED_REASON_WORDS } from '../../../src/domain/owed/owed-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { InboxLine, PassbookEntry } from '../api/client.ts';
import { codeWords } from '../texts/code-words.ts';
import type { OutcomeCode, OutcomeParameters } from '../texts/codes.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

/** An earlier payment may have no date. */
const paidWhen = (day: string | null | undefined) => (day == null ? 'earlier' : `on ${day}`);
const WORDS_EN = codeWords('en');
const WORDS_ZH = codeWords('zh');
const reasonSuffixEn = (code: string | undefined) => (code === undefined ? '' : `: ${WORDS_EN.reason(code)}`);
const reasonSuffixZh = (code: string | undefined) => (code === undefined ? '' : `：${WORDS_ZH.reason(code)}`);
const textSuffix = (reason: string | undefined) =>
  reason === undefined || reason === '' ? '' : `：${reason}`;
/** How the partner's bill compares with our own bill. If they are equal, there is no text. */
const COMPARED_EN: Readonly<Record<string, (difference: string | undefined) => string>> = {
  MISMATCHED: (difference) =>
    difference === undefined
      ? ', the same rent as in our bill, but another amount differs'
      : `, ${difference} different from our bill`,
  PARTNER_ONLY: () => ', for which we have no bill',
};
const COMPARED_ZH: Readonly<Record<string, (difference: string | undefined) => string>> = {
  MISMATCHED: (difference) =>
    difference === undefined ? '，租金与我方一致，但其他金额不一致' : `，与我方账单相差 ${difference}`,
  PARTNER_ONLY: () => '，我方尚无可比对的账单',
};
const ACTORS_EN = { CLERK: 'a clerk', OPERATOR: 'an operator', ADMIN: 'an admin', PARTNER: 'the partner' };
const ACTORS_ZH = { CLERK: '财务', OPERATOR: '运维', ADMIN: '管理员', PARTNER: '合作方' };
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
function paidEntryEn(p: EntryValues): string {
  const details = [
    p.payee && `in the name of ${p.payee}`,
    p.transfers > 1 && `the last of ${p.transfers} transfers`,
    p.whole && `${p.whole} was transferred in all`,
  ].filter(Boolean);
  return `paid ${p.amount} ${paidWhen(p.day)}${p.lastFour ? ` to the account ending in ${p.lastFour}` : ''}${details.length > 0 ? ` (${details.join('; ')})` : ''}`;
}
function paidEntryZh(p: EntryValues): string {
  const details = [
    p.payee && `收款户主 ${p.payee}`,
    p.transfers > 1 && `分 ${p.transfers} 次转账，日期为最近一次`,
    p.whole && `转账共 ${p.whole}`,
  ].filter(Boolean);
  return `${p.day ?? '此前'}已付款 ${p.amount}${p.lastFour ? `，转入尾号 ${p.lastFour} 的账户` : ''}${details.length > 0 ? `（${details.join('，')}）` : ''}`;
}
const otherOwnerEn = (p: EntryValues) => `another owner${p.payee ? ` (${p.payee})` : ''}`;
const otherOwnerZh = (p: EntryValues) => `另一位户主${p.payee ?? ''}`;
const blockedEn = (p: OutcomeParameters) =>
  `verified, but ${p.amount} cannot be paid yet: ${WORDS_EN.obstacles[p.reason as ObstacleCode].toLowerCase()}`;
const blockedZh = (p: OutcomeParameters) =>
  `已核对，${p.amount} 暂不能付：${WORDS_ZH.obstacles[p.reason as ObstacleCode]}`;

export const today = (t: Say) => ({
  billsOf: (month: string) => t(`Bills for ${month}`, `${month}的账单`),
  billed: t('Rent billed', '账单租金'),
  missing: t('Missing', '缺报'),
  paid: t('Paid', '已付'),
  inbox: t('Inbox', '待办'),
  onlyYours: (count: number) => t(`Only mine (${count})`, `只看我的（${count}）`),
  oldest: (month: string) => t(`due since ${month}`, `最早${month}到期`),
  since: (day: string) => t(`since ${day}`, `${day}起`),
  actor: ({ actor, people, except, isYours }: InboxLine['details'][number]) =>
    t(
      `For ${isYours ? 'you' : people.join(' and ') || (except.length > 0 ? 'another clerk' : ACTORS_EN[actor])}`,
      `待${isYours ? '您' : people.join('、') || (except.length > 0 ? '另一位' : '') + ACTORS_ZH[actor]}处理`,
    ),
  months: (first: string, last: string) => t(`${first} to ${last}`, `${first}至${last}`),
  counting: (count: number) =>
    t(
      `Still counting ${counted(String(count), 'other month')}. The page updates by itself.`,
      `正在统计另外 ${count} 个账期，稍后自动显示。`,
    ),
  asOfBoth: (shown: string, others: string) =>
    t(`As of ${shown}; other months as of ${others} or later`, `截至 ${shown}；其他账期最早截至 ${others}`),
  twelveMonths: t('Twelve months', '近十二个月'),
  chart: t(
    'Bar chart of each month’s billed rent and paid amount. The table below has the figures.',
    '各账期账单租金和已付金额的柱状图。数字见下表。',
  ),
  paidTogether: t(
    'A bill that proposes a whole quarter pays more than its own month’s rent.',
    '按季度拟付的账单会一次支付多个月的租金，所以已付可能大于该账期的租金。',
  ),
  differing: t('Different from ours', '与我方不一致'),
  pushes: (count: string) =>
    t(`${counted(count, 'push', 'pushes')} with errors`, `${count} 次报送有账单未通过`),
  allDone: t('Nothing else needs attention.', '没有其他需要处理的事。'),
  underWay: (count: string) => t(`${counted(count, 'bill')} in progress`, `${count} 张账单处理中`),
  paused: t('Paused', '已暂停'),
  noPartners: t('There are no partners yet.', '还没有合作方。'),
  bills: (count: string) => t(counted(count, 'bill'), `${count} 张账单`),
});

export const moneyNow = (t: Say) => ({
  title: t('Key figures', '资金概况'),
  due: {
    name: t('Owed and due', '到期应付'),
    about: t('Rent that owners should have by now', '已到付款期、户主尚未收到的租金'),
  },
  toPay: {
    name: t('To pay now', '现在可付'),
    about: t('Verified and ready for an order', '已核对，可以提交付款单'),
  },
  atBank: {
    name: t('At the bank', '银行在途'),
    about: t('Including orders not yet sent', '付款中，含尚未送银行的付款单'),
  },
  paid: t('Paid this month', '本月已付'),
  paidIn: (month: string) => t(`${month}, by the bank’s date`, `${month}，按银行日期`),
  whereIsIt: t('Where the money is', '钱在哪里'),
  byOurBooks: t(
    'Rent by our books. The steps count what bills ask for.',
    '按我方账面统计的户主租金；各步骤显示的是账单要求支付的金额。',
  ),
  nothingOwed: t('We owe no rent at the moment.', '目前没有应付的租金。'),
});

export const demoGuide = (t: Say) => ({
  title: t('Demo', '演示'),
  advice: (other: string) => ({
    bills: t(
      'A partner has sent its bills as a file. Import it first.',
      '有合作方把账单做成文件发来了。请先导入。',
    ),
    check: t(
      'Under Check, verify the matching bills. Then decide on any that differ.',
      '在“核对”一步，先核对一致的账单，再处理有差异的账单。',
    ),
    sale: t(
      'A house was sold. Open it in the inbox and approve it, so that the buyer gets the rent.',
      '有一处房屋已经卖出。请在“待办”中打开它并批准，租金才会付给新户主。',
    ),
    order: t(
      'Click Pay what is due. The transfer that failed is paid again with the others.',
      '点击“去付款”。上次付款失败的那一笔也会一起重付。',
    ),
    revise: t(
      'An order was rejected. Open it under the step Order, void it, and pay again.',
      '有付款单未通过审核。请在“付款单”一步中打开它，作废后重新付款。',
    ),
    inbox: t(
      'The steps are done, but something still waits in the inbox.',
      '各步骤已完成，但“待办”中还有事项。',
    ),
    otherClerk: t(
      `A second person must audit. Sign out at the top right, and sign in as ${other} with the same password.`,
      `付款单须由另一人审核。请点右上角退出，再用 ${other} 和同一个密码登录。`,
    ),
    audit: t(
      'Click Audit orders, and check what your colleague has submitted.',
      '点击“去审核”，审核同事提交的付款单。',
    ),
    files: t(
      'Click Get bank files. The pretend bank pays them as soon as you have downloaded them.',
      '点击“下载银行文件”。文件一经下载，模拟银行就会付款。',
    ),
    bank: t(
      'The pretend bank has sent its results and account statements.',
      '模拟银行发来了付款结果和银行流水。',
    ),
    signOff: t(
      'The books agree with the bank’s statements. Click Sign off all.',
      '账面与银行流水已经对上。点击“全部确认对账”。',
    ),
    done: t(
      'The month is finished. Look at the reconciliation under Bank, or search for a household.',
      '本月的工作已全部完成。可以再看看“银行”里的对账结果，或搜索一位农户。',
    ),
  }),
  save: (no: number | null) => t(`Save file ${no ?? ''}`, `保存文件${no ?? ''}`),
  importBills: t('Import the partner’s file', '导入这份账单'),
  importAnswer: t('Import the bank’s answer', '导入银行的答复'),
});

export const monthSteps = (t: Say) => ({
  title: t('Steps of the month', '每月步骤'),
  names: {
    BILLS: t('Bills', '账单'),
    CHECK: t('Check', '核对'),
    ORDER: t('Order', '付款单'),
    AUDIT: t('Audit', '审核'),
    BANK: t('Bank', '银行'),
    RESULTS: t('Results', '付款结果'),
    RECONCILE: t('Reconcile', '银行对账'),
  },
  buttons: {
    BILLS: t('Import bills', '导入账单'),
    CHECK: t('Verify matching', '核对一致的账单'),
    ORDER: t('Pay what is due', '去付款'),
    AUDIT: t('Audit orders', '去审核'),
    BANK: t('Get bank files', '下载银行文件'),
    RESULTS: t('Import results', '导入结果和流水'),
    RECONCILE: t('Import statements', '导入银行流水'),
  },
  states: { DONE: t('Done', '已完成'), IDLE: t('Nothing to do', '暂无') },
  orders: (count: number) => t(counted(String(count), 'order'), `${count} 张付款单`),
  differences: t('Review differences', '处理差异'),
  confirmResults: t('Confirm results', '确认回盘'),
  toOrder: t('Open the order', '查看付款单'),
  working: t('Working…', '正在处理，自动刷新…'),
  comparing: t('Comparing…', '正在比对…'),
  details: (step: string) => t(`Details of the step ${step}`, `“${step}”的明细`),
  noBills: (month: string) => t(`No bills for ${month} yet`, `还没有${month}的账单`),
  noStatements: (month: string) => t(`No statements for ${month} yet`, `还缺${month}的银行流水`),
});

export const missing = (t: Say) => ({
  title: t('Missing', '缺报'),
  about: (month: string) =>
    t(
      `Stations whose bill for ${month} we do not have: not pushed yet, or refused and not corrected yet. To pay without it, choose “Pay it” on the household’s page.`,
      `还没有${month}账单的电站：尚未报送，或报送后被拒收、尚未更正。如需先行付款，请在农户页面选择“补付”。`,
    ),
  empty: t('All bills for this month have arrived.', '这个账期的账单都已收到。'),
  refused: (day: string, why: string) =>
    t(`Refused on ${day}${why === '' ? '' : `: ${why}`}`, `${day}被拒收${why === '' ? '' : `：${why}`}`),
  station: t('Station', '电站'),
  partner: t('Partner', '合作方'),
  lastMonth: t('Last month sent', '最近报送的账期'),
  never: t('Never sent', '从未报送'),
  expected: t('Expected rent', '预计租金'),
  notes: t('Notes', '备注'),
  copy: t('Copy text for the partner', '复制给合作方的文字'),
  copied: t('Copied; you can send it to the partner.', '已复制，可以直接发给合作方。'),
  letter: (partner: string, month: string, count: number, lines: string) =>
    t(
      `Dear ${partner},\n\nWe do not have the bills for ${month} of these ${count} stations yet. Please push them soon; where a bill was refused, please correct it first.\n\n${lines}\n\nThank you.`,
      `${partner}，您好：\n\n截至目前，以下 ${count} 个电站${month}的账单尚未收到，请尽快报送；被拒收的请更正后重新报送。\n\n${lines}\n\n谢谢！`,
    ),
  copyIncomplete: (count: string) =>
    t(
      `This covers the ${count} stations shown. Export to Excel for the whole list.`,
      `只包含已显示的 ${count} 个电站。全部名单请导出 Excel。`,
    ),
});

export const station = (t: Say) => ({
  title: t('Household', '农户'),
  platform: (number: string) => t(`Platform station ${number}`, `我方电站 ${number}`),
  noPlatform: t('Not mapped to a platform station yet', '尚未对应我方电站'),
  company: t('Project company', '项目公司'),
  active: (from: string, to: string | null) =>
    t(
      to === null ? `since ${from}` : from === to ? from : `${from} to ${to}`,
      to === null ? `${from}起` : from === to ? from : `${from}至${to}`,
    ),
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
  current: t('in force', '当前采用'),
  refusedBefore: (day: string, why: string, count: number) =>
    t(
      `Refused ${count > 1 ? `${count} times before, last` : 'before,'} on ${day}${why === '' ? '' : `: ${why}`}`,
      `${count > 1 ? `曾被拒收 ${count} 次，最近一次是` : '曾于'}${day}${count > 1 ? '' : '被拒收'}${textSuffix(why)}`,
    ),
  amounts: t('Amounts', '金额'),
  lock: t('In a payment order', '所在付款单'),
  noLock: t(
    'No payment order holds this bill; it can be pushed again.',
    '这张账单不在任何付款单中，可以重新报送。',
  ),
  locked: (order: string, by: string, since: string) =>
    t(
      `Payment order ${order} (${by}) has held it since ${since}. It cannot be pushed again until that ends.`,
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
  proposed: (amount: string) => t(`; the partner proposes to pay ${amount}`, `；拟付租金 ${amount}`),
  sentence: (household: string, month: string, outcome: string) =>
    t(`${household}, ${month}: ${outcome}.`, `${household}，${month}：${outcome}。`),
});

export const passbook = (t: Say, language: Language) => ({
  entries: {
    OPENING_DEBT: t(
      (p) =>
        `${p.amount} is not transferred, but offset against rent that was overpaid before (the opening balance)`,
      (p) => `${p.amount} 已用此前多付的租金（期初余额）抵减，不另行转账`,
    ),
    DEDUCTED: t(
      (p) => `${p.amount} is not transferred, but used for the deduction of ${p.bill}`,
      (p) => `${p.amount} 用于${p.bill}的抵扣，不另行转账`,
    ),
    OFFSET: t(
      (p) =>
        `${p.amount} is not transferred, but offset against ${p.bill ? `the overpayment of ${p.bill}` : 'an overpayment'}`,
      (p) => `${p.amount} 由${p.bill ?? '此前'}的多付款抵减，不另行转账`,
    ),
    PAID: t(paidEntryEn, paidEntryZh),
    SETTLED: t(
      (p) =>
        `${p.amount} was paid to ${otherOwnerEn(p)} ${paidWhen(p.day)}, and the owners have settled it between them`,
      (p) => `${p.amount} ${p.day ?? '此前'}付给了${otherOwnerZh(p)}，户主之间已结清`,
    ),
    GIVEN_UP: t(
      (p) => `${p.amount} was given up, and will not be paid`,
      (p) => `${p.amount} 经确认不再支付`,
    ),
    ROUNDING: t(
      (p) => `a rounding difference of ${p.amount} stays on the account`,
      (p) => `尾差 ${p.amount} 留在账上`,
    ),
    PAID_TO_OTHER_OWNER: t(
      (p) =>
        `${p.amount} ${p.isSent ? `was paid to ${otherOwnerEn(p)} ${paidWhen(p.day)}` : `is being paid to ${otherOwnerEn(p)}`}, and waits for our finance department`,
      (p) =>
        `${p.amount} ${p.isSent ? `${p.day ?? '此前'}付给了` : '正在付给'}${otherOwnerZh(p)}，等待我方财务处理`,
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
      (p) => `${p.amount} is unpaid${p.due}: the bill of ${p.bill} waits for our verification`,
      (p) => `${p.amount} 尚未支付${p.due}：${p.bill}的账单等待我方核对`,
    ),
    BLOCKED: t(
      (p) =>
        `${p.amount} is unpaid${p.due}: the bill of ${p.bill} cannot be paid yet (${WORDS_EN.obstacles[p.obstacle!].toLowerCase()})`,
      (p) => `${p.amount} 尚未支付${p.due}：${p.bill}的账单暂不能付（${WORDS_ZH.obstacles[p.obstacle!]}）`,
    ),
    TO_PAY: t(
      (p) => `${p.amount} will be in the next payment${p.due}`,
      (p) => `${p.amount} 将在下次付款中支付${p.due}`,
    ),
    FROZEN: t(
      (p) => `${p.amount} is frozen, and will be paid when it is released`,
      (p) => `${p.amount} 被冻结，解冻后支付`,
    ),
    NO_BILL: t(
      (p) => `${p.amount} is unpaid${p.due}: the partner has sent no bill`,
      (p) => `${p.amount} 尚未支付${p.due}：合作方还没有报送账单`,
    ),
    NOT_PROPOSED: t(
      (p) =>
        `${p.amount} is unpaid${p.due}: ${p.isByRent ? 'we have yet to arrange its payment' : 'the partner has not asked us to pay it yet'}`,
      (p) => `${p.amount} 尚未支付${p.due}：${p.isByRent ? '等待我方补付' : '合作方还没有申请支付这笔租金'}`,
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
  partnerSays: (reason: string) => t(`The partner’s reason: ${reason}`, `合作方说明：${reason}`),
  brokenMonth: (days: number, of: number) =>
    t(`the lease covers ${days} of the month’s ${of} days`, `本月 ${of} 天中，租期只有 ${days} 天`),
  ourAmount: (billed: string, reason: string | null) =>
    t(
      `the partner billed ${billed}, and we pay our own amount${reason ? `: ${reason}` : ''}`,
      `合作方账单为 ${billed}，经核对按我方金额支付${textSuffix(reason ?? undefined)}`,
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
});

/** The sentence for one month of a station. The values in `p` are already formatted. */
export const outcomes = (t: Say): Readonly<Record<OutcomeCode, (p: OutcomeParameters) => string>> => ({
  PAID: t(
    (p) => `paid ${p.amount} ${paidWhen(p.at)}`,
    (p) => `${p.at ?? '此前'}已付款 ${p.amount}`,
  ),
  PARTIALLY_PAID: t(
    (p) => `paid ${p.amount} ${paidWhen(p.at)}; ${p.remaining} will be in the next payment`,
    (p) => `${p.at ?? '此前'}已付款 ${p.amount}，其余 ${p.remaining} 将在下次付款中支付`,
  ),
  IN_PAYMENT: t(
    (p) => `${p.amount} is being paid with order ${p.orderNo} (${p.orderCreatorUserId})`,
    (p) => `正在付款 ${p.amount}，付款单 ${p.orderNo}（${p.orderCreatorUserId}）`,
  ),
  PUSH_BLOCKED_BY_PAYMENT: t(
    (p) =>
      `cannot be pushed again now: payment order ${p.orderNo} (${p.orderCreatorUserId}) has held this bill since ${p.at}`,
    (p) =>
      `现在不能重新报送：付款单 ${p.orderNo}（${p.orderCreatorUserId}）自${p.at}起包含这张账单，付款结束后可以重新报送`,
  ),
  PAYMENT_FAILED: t(
    (p) =>
      `the payment of ${p.amount} failed on ${p.at}${p.reason === undefined ? '' : `: ${p.reason}`}. Check the account, then pay it with a new payment order`,
    (p) => `${p.at}付款 ${p.amount} 失败${textSuffix(p.reason)}。请核实收款账户，再用新的付款单付款`,
  ),
  PAYMENT_RETURNED: t(
    (p) =>
      `the bank sent the payment back on ${p.at}${p.reason === undefined ? '' : `: ${p.reason}`}. Check the account, then pay ${p.amount} with a new payment order`,
    (p) => `付款已于${p.at}被银行退回${textSuffix(p.reason)}。请核实收款账户，再用新的付款单支付 ${p.amount}`,
  ),
  RESULT_UNMATCHED: t(
    (p) =>
      `a result from the bank${p.orderNo ? ` for payment order ${p.orderNo}` : ''} does not fit the books. Nothing more is paid until it is checked`,
    (p) => `银行${p.orderNo ? `对付款单 ${p.orderNo} ` : ''}报来的结果与账面不符，核实之前不会再付款`,
  ),
  PAYMENT_STOPPED: t(
    (p) => `${p.amount} is owed, and will be paid when the payment stop is lifted`,
    (p) => `已止付，${p.amount} 在解除止付后支付`,
  ),
  ACCOUNT_NEEDED: t(blockedEn, blockedZh),
  BLOCKED: t(blockedEn, blockedZh),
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
    (p) =>
      `${p.amount} received${COMPARED_EN[p.differenceStatus ?? '']?.(p.difference) ?? ''}; waits for our verification`,
    (p) => `收到账单 ${p.amount}${COMPARED_ZH[p.differenceStatus ?? '']?.(p.difference) ?? ''}，等待我方核对`,
  ),
  UNQUALIFIED: t(
    (p) => `waits for ${p.partnerName}: the bill was found unqualified${reasonSuffixEn(p.reason)}`,
    (p) => `等待${p.partnerName}更正：核对不合格${p.reason ? `（${WORDS_ZH.reason(p.reason)}）` : ''}`,
  ),
  PRE_RENT_NOT_CHECKED: t(
    (p) => `${p.amount} received; the payable amount is being checked`,
    (p) => `收到账单 ${p.amount}，正在计算可付金额`,
  ),
  PRE_RENT_CHECK_FAILED: t(
    () => 'the deductions exceed the pre-rent; finance has to check',
    () => '累计抵扣超过累计预付租金，等待财务检查',
  ),
  PROPOSAL_HELD: t(
    (p) =>
      `${p.amount} is held: it exceeds our books${p.difference === undefined ? '' : ` by ${p.difference}`}; finance has to check`,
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
      `includes ${p.amount} of another owner’s or project company’s rent: a clerk divides it, or ${p.partnerName} proposes the months apart`,
    (p) =>
      `${p.amount} 涉及其他户主或项目公司的租金：由财务人员分开支付，或由${p.partnerName}按账期分开填写拟付租金`,
  ),
  NO_PROPOSAL: t(
    (p) => `waits for ${p.partnerName}: the bill proposes no amount to pay`,
    (p) => `等待${p.partnerName}：账单没有填写拟付租金`,
  ),
  REFUSED: t(
    (p) =>
      `waits for ${p.partnerName}: the push on ${p.at} was refused${p.reason === undefined ? '' : `: ${WORDS_EN.refusal(p)}`}`,
    (p) => `等待${p.partnerName}：${p.at}的报送被拒收${textSuffix(WORDS_ZH.refusal(p))}`,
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
    (p) => `received on ${p.at}, but processing failed${reasonSuffixEn(p.reason)}`,
    (p) => `${p.at}收到账单，但处理失败${reasonSuffixZh(p.reason)}`,
  ),
  MAPPING_INCOMPLETE: t(
    () => 'received, but its platform station is not known; the mapping must be completed',
    () => '收到账单，但不知道对应哪个我方电站，等待补全站号对照',
  ),
  NOT_SENT: t(
    (p) => `waits for ${p.partnerName}: no bill has been sent for this month`,
    (p) => `等待${p.partnerName}：还没有报送这个账期的账单`,
  ),
  NOT_DUE_YET: t(
    () => 'the month has not ended',
    () => '账期尚未结束',
  ),
  NOT_EXPECTED: t(
    () => 'the station was not active in this month',
    () => '该账期电站未启用',
  ),
});

export const firstSteps = (t: Say) => ({
  title: t('Getting started', '开始使用'),
  progress: (done: number, all: number) =>
    t(`${done} of ${all} steps done`, `共 ${all} 步，已完成 ${done} 步`),
  steps: {
    SECOND_CLERK: {
      name: t('Add a second clerk', '添加第二位财务'),
      about: t(
        'A payment needs two people: one submits it, the other audits it. Add a colleague as a user with the role “Clerk”, who should then change the password. Since you have set it, the first audit asks for one confirmation.',
        '付款需要两个人：一人提交，另一人审核。请为同事添加一个有“财务”角色的用户，并请其登录后修改密码。因为密码是您设的，同事第一次审核时须确认一次。',
      ),
    },
    PARTNER: {
      name: t('Add a partner', '建立合作方'),
      about: t(
        'A partner operates stations and sends their bills each month. One is enough for now: the others can be created from your file of stations.',
        '合作方是运营电站、每月送来账单的公司。先建一个即可，其余的可在导入电站时一并新建。',
      ),
    },
    STATIONS: {
      name: t('Import stations', '导入电站'),
      about: t(
        'One table brings our stations, their project companies, and the partner’s number for each station (its mapping). It may have several partners, and can bring the payees and the rent too.',
        '用一张表导入我方的电站和项目公司，以及每个电站在合作方那里的站号（站号对照）。表中可以有多个合作方，收款账户和租金也可一并导入。',
      ),
    },
    OWN_BILLS: {
      name: t('Import rent plans', '导入租金计划'),
      about: t(
        'Enter the rent of each lease once. Rooftally then writes our bill for each month, and compares the partner’s with it.',
        '合同约定的租金只需录入一次。系统每月据此生成我方账单，并与合作方账单逐张比对。',
      ),
    },
    PAYEES: {
      name: t('Import payees', '导入收款账户'),
      about: t(
        'The rent goes to each household’s account. Import the holder, number and bank for each station.',
        '租金付至户主的银行卡。请导入每个电站的户名、账号和开户行。',
      ),
    },
    PAYING_ACCOUNTS: {
      name: t('Import paying accounts', '导入付款账户'),
      about: t(
        'Each project company pays from its own account, and some have none yet. One table brings company, account number and bank.',
        '每个项目公司从自己的账户付款，目前还有公司没有账户。请用一张表导入项目公司、账号和开户行。',
      ),
    },
    TEMPLATES: {
      name: t('Set up the bank’s template', '设置银行模板'),
      about: t(
        'Rooftally writes the bank’s files in its template for batch payments. This step comes once for each bank.',
        '系统按银行的批量转账模板生成付款文件。每家银行设置一次；有多家银行时，这一步会再次出现。',
      ),
    },
    ACCOUNT_APPROVAL: {
      name: t('Approve the accounts', '批准账户'),
      about: t(
        'Payees and paying accounts are used only after a clerk has approved them who did not enter them.',
        '收款账户和付款账户须由录入人以外的财务批准，之后才能用于付款。',
      ),
    },
    MONTH: {
      name: t('Complete the first month', '完成第一个月'),
      about: t(
        'The set-up is done. Follow the steps below, from the bills to the reconciliation. This guide ends with the first sign-off.',
        '设置已完成。请按本页下方的步骤依次办理，从导入账单到银行对账。第一次确认对账后，本向导即结束。',
      ),
    },
  },
  done: t('Done', '已完成'),
  next: (step: string) => t(`Next: ${step}`, `下一步：${step}`),
  thisStep: t('This step', '这一步'),
  go: t('Go to this step', '去完成这一步'),
  partnerNotPaid: t(
    'There is a partner, but we do not pay its households yet. Change who pays in the partner’s terms.',
    '已有合作方，但还不是由我方付款。请在合作方的条款中点“更改付款方”，选择“由我方付款”。',
  ),
  ownBillsInstead: t(
    'We calculate the rent elsewhere: import our own bills',
    '租金已在别处算好：导入我方账单',
  ),
  earlierAbout: t(
    'Were some months paid before you used Rooftally? Import these payments before you submit an order, so that nothing is paid twice.',
    '有些账期在使用 Rooftally 之前已经付过？请在提交付款单之前导入，以免重复付款。',
  ),
  earlier: t('Import earlier payments (optional)', '导入历史付款（可选）'),
  partnersOfLedger: t(
    'Our ledger has a column for the partner: import it now',
    '台账里有“合作方”一列：直接导入台账',
  ),
  accountsByHand: t('No table: enter them company by company', '没有表格：逐个公司录入'),
  otherClerk: t(
    'Ask the other clerk to sign in and approve them here. You cannot approve your own entries.',
    '请另一位财务登录，在这里批准。您录入的账户不能由您本人批准。',
  ),
  fold: t('Hide', '收起'),
  unfold: t('Show', '展开'),
});

export const companyMonths = (t: Say) => ({
  title: t('Months of project companies', '项目公司汇总'),
  about: t(
    'For each project company and month: the rent of both sides, the difference, and what is payable and paid.',
    '每个项目公司每个账期的双方租金、差额、应付和已付。',
  ),
  empty: t(
    'There are no such bills yet. A month appears with the first bill of either side.',
    '还没有符合条件的账单。导入任何一方的账单后，这里会显示汇总。',
  ),
  stations: t('Stations', '电站数'),
  causes: {
    MISMATCHED: t(
      (count) => `${count} different`,
      (count: string) => `${count} 张不一致`,
    ),
    PARTNER_ONLY: t(
      (count) => `${count} only from the partner`,
      (count: string) => `${count} 张仅合作方有`,
    ),
    PLATFORM_ONLY: t(
      (count) => `${count} only ours`,
      (count: string) => `${count} 张仅我方有`,
    ),
  },
  asOf: (time: string) => t(`Payable and paid as of ${time}`, `应付和已付截至 ${time}`),
});

export const roof = (t: Say) => ({
  periods: t('Owners, project companies and partners', '户主、项目公司与合作方'),
  months: t('Months', '账期'),
  owner: t('Owner', '户主'),
  noName: t('No name', '未登记姓名'),
  partnerNo: t('Partner’s station number', '合作方站号'),
  notMapped: t(
    'This station has no mapping yet, so it gets no bills.',
    '该电站还没有站号对照，因此收不到账单。',
  ),
  monthsTab: t('Months', '各账期'),
  transfersTab: t('Bank transfers', '银行转账'),
  ofPartner: t('Account and “Change number” are for the partner', '农户账户、多付款和更改站号针对的合作方'),
  noTransfers: t('The bank has transferred nothing yet.', '还没有银行转账。'),
  openResults: (count: number) =>
    t(
      `Not included: ${counted(String(count), 'unmatched result')} from the bank. Decide this before you print.`,
      `有 ${count} 条付款结果与账面不符，尚未计入。请先处理，再打印。`,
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
  cameBack: t('Came back', '退回'),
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
    t(` (${sent} sent, ${cameBack} came back)`, `（转出 ${sent}，退回 ${cameBack}）`),
  offsets: t('Offsets (not transferred, and in no total)', '抵减（没有转账，不计入合计）'),
  offset: (day: string, amount: string, overpaid: string, against: string) =>
    t(
      `${day}: ${amount} that was overpaid for ${overpaid} is offset against the rent of ${against}`,
      `${day}：${overpaid}多付的 ${amount} 抵减${against}的租金`,
    ),
  countedBy: t('A transfer counts in the year of its date.', '年度合计按转账日期计算。'),
  withoutDate: t(
    ' An earlier payment without a date counts in the year of its month.',
    '没有日期的历史付款计入其账期所在的年份。',
  ),
  refundDate: t(
    ' The date of a refund is the day on which we confirmed it.',
    '农户退回的日期是我方确认的日期。',
  ),
});
