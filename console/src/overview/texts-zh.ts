/** Chinese texts for the start page, the guide to the first month, missing bills and a household’s page. */

import type { ObstacleCode } from '../../../src/domain/obstacles/obstacles.ts';
import { OWED_REASON_WORDS } from '../../../src/domain/owed/owed-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { InboxLine, PassbookEntry } from '../api/client.ts';
import { codeWords } from '../texts/code-words.ts';
import type { OutcomeCode, OutcomeParameters } from '../texts/codes.ts';

const WORDS = codeWords('zh');
const reasonSuffix = (code: string | undefined) => (code === undefined ? '' : `：${WORDS.reason(code)}`);

const textSuffix = (reason: string | undefined) =>
  reason === undefined || reason === '' ? '' : `：${reason}`;

/** How the partner's bill compares with our own bill. If they are equal, there is no text. */
const COMPARED: Readonly<Record<string, (difference: string | undefined) => string>> = {
  MISMATCHED: (difference) =>
    difference === undefined ? '，租金与我方一致，但其他金额不一致' : `，与我方账单相差 ${difference}`,
  PARTNER_ONLY: () => '，我方尚无可比对的账单',
};

const ACTORS = { CLERK: '财务', OPERATOR: '运维', ADMIN: '管理员', PARTNER: '合作方' };

export const today = {
  billsOf: (month: string) => `${month}的账单`,
  billed: '账单租金',
  missing: '缺报',
  paid: '已付',
  inbox: '待办',
  onlyYours: (count: number) => `只看我的（${count}）`,
  oldest: (month: string) => `最早${month}到期`,
  since: (day: string) => `${day}起`,
  actor: ({ actor, people, except, isYours }: InboxLine['details'][number]) =>
    `待${isYours ? '您' : people.join('、') || (except.length > 0 ? '另一位' : '') + ACTORS[actor]}处理`,
  months: (first: string, last: string) => `${first}至${last}`,
  counting: (count: number) => `正在统计另外 ${count} 个账期，稍后自动显示。`,
  asOfBoth: (shown: string, others: string) => `截至 ${shown}；其他账期最早截至 ${others}`,
  twelveMonths: '近十二个月',
  chart: '各账期账单租金和已付金额的柱状图。数字见下表。',
  paidTogether: '按季度拟付的账单会一次支付多个月的租金，所以已付可能大于该账期的租金。',
  differing: '与我方不一致',
  pushes: (count: string) => `${count} 次报送有账单未通过`,
  allDone: '没有其他需要处理的事。',
  underWay: (count: string) => `${count} 张账单处理中`,
  paused: '已暂停',
  noPartners: '还没有合作方。',
  bills: (count: string) => `${count} 张账单`,
};

export const moneyNow = {
  title: '资金概况',
  due: { name: '到期应付', about: '已到付款期、户主尚未收到的租金' },
  toPay: { name: '现在可付', about: '已核对，可以提交付款单' },
  atBank: { name: '银行在途', about: '付款中，含尚未送银行的付款单' },
  paid: '本月已付',
  paidIn: (month: string) => `${month}，按银行日期`,
  whereIsIt: '钱在哪里',
  byOurBooks: '按我方账面统计的户主租金；各步骤显示的是账单要求支付的金额。',
  nothingOwed: '目前没有应付的租金。',
};

export const demoGuide = {
  title: '演示',
  advice: (other: string) => ({
    bills: '有合作方把账单做成文件发来了。请先导入。',
    check: '在“核对”一步，先核对一致的账单，再处理有差异的账单。',
    sale: '有一处房屋已经卖出。请在“待办”中打开它并批准，租金才会付给新户主。',
    order: '点击“去付款”。上次付款失败的那一笔也会一起重付。',
    revise: '有付款单未通过审核。请在“付款单”一步中打开它，作废后重新付款。',
    inbox: '各步骤已完成，但“待办”中还有事项。',
    otherClerk: `付款单须由另一人审核。请点右上角退出，再用 ${other} 和同一个密码登录。`,
    audit: '点击“去审核”，审核同事提交的付款单。',
    files: '点击“下载银行文件”。文件一经下载，模拟银行就会付款。',
    bank: '模拟银行发来了付款结果和银行流水。',
    signOff: '账面与银行流水已经对上。点击“全部确认对账”。',
    done: '本月的工作已全部完成。可以再看看“银行”里的对账结果，或搜索一位农户。',
  }),
  save: (no: number | null) => `保存文件${no ?? ''}`,
  importBills: '导入这份账单',
  importAnswer: '导入银行的答复',
};

export const monthSteps = {
  title: '每月步骤',
  names: {
    BILLS: '账单',
    CHECK: '核对',
    ORDER: '付款单',
    AUDIT: '审核',
    BANK: '银行',
    RESULTS: '付款结果',
    RECONCILE: '银行对账',
  },
  buttons: {
    BILLS: '导入账单',
    CHECK: '核对一致的账单',
    ORDER: '去付款',
    AUDIT: '去审核',
    BANK: '下载银行文件',
    RESULTS: '导入结果和流水',
    RECONCILE: '导入银行流水',
  },
  states: { DONE: '已完成', IDLE: '暂无' },
  orders: (count: number) => `${count} 张付款单`,
  differences: '处理差异',
  confirmResults: '确认回盘',
  toOrder: '查看付款单',
  working: '正在处理，自动刷新…',
  comparing: '正在比对…',
  details: (step: string) => `“${step}”的明细`,
  noBills: (month: string) => `还没有${month}的账单`,
  noStatements: (month: string) => `还缺${month}的银行流水`,
};

export const missing = {
  title: '缺报',
  about: (month: string) =>
    `还没有${month}账单的电站：尚未报送，或报送后被拒收、尚未更正。如需先行付款，请在农户页面选择“补付”。`,
  empty: '这个账期的账单都已收到。',
  refused: (day: string, why: string) => `${day}被拒收${why === '' ? '' : `：${why}`}`,
  station: '电站',
  partner: '合作方',
  lastMonth: '最近报送的账期',
  never: '从未报送',
  expected: '预计租金',
  notes: '备注',
  copy: '复制给合作方的文字',
  copied: '已复制，可以直接发给合作方。',
  letter: (partner: string, month: string, count: number, lines: string) =>
    `${partner}，您好：\n\n截至目前，以下 ${count} 个电站${month}的账单尚未收到，请尽快报送；被拒收的请更正后重新报送。\n\n${lines}\n\n谢谢！`,
  copyIncomplete: (count: string) => `只包含已显示的 ${count} 个电站。全部名单请导出 Excel。`,
};

export const station = {
  title: '农户',
  platform: (number: string) => `我方电站 ${number}`,
  noPlatform: '尚未对应我方电站',
  company: '项目公司',
  active: (from: string, to: string | null) =>
    to === null ? `${from}起` : from === to ? from : `${from}至${to}`,
  period: '启用账期',
  booksBegin: (month: string) => `${month}之前如有租金，不在本系统结算。`,
  earlier: '更早的账期',
  later: '更晚的账期',
  copy: '复制这句话',
  copied: '已复制',
  details: '经过',
  pushes: '报送',
  received: '接收',
  refused: '拒收',
  current: '当前采用',
  refusedBefore: (day: string, why: string, count: number) =>
    `${count > 1 ? `曾被拒收 ${count} 次，最近一次是` : '曾于'}${day}${count > 1 ? '' : '被拒收'}${textSuffix(why)}`,
  amounts: '金额',
  lock: '所在付款单',
  noLock: '这张账单不在任何付款单中，可以重新报送。',
  locked: (order: string, by: string, since: string) =>
    `付款单 ${order}（${by}）自${since}起包含这张账单，付款结束前不能重新报送。`,
  payments: '付款',
  approval: '批准',
  noPayments: '还没有按本账期的账单付过款。',
  failedPayment: (reason: string | null) => (reason === null ? '付款失败' : `付款失败：${reason}`),
  notes: '备注',
  proposed: (amount: string) => `；拟付租金 ${amount}`,
  sentence: (household: string, month: string, outcome: string) => `${household}，${month}：${outcome}。`,
};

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

function paidEntry(p: EntryValues): string {
  const details = [
    p.payee && `收款户主 ${p.payee}`,
    p.transfers > 1 && `分 ${p.transfers} 次转账，日期为最近一次`,
    p.whole && `转账共 ${p.whole}`,
  ].filter(Boolean);
  return `${p.day ?? '此前'}已付款 ${p.amount}${p.lastFour ? `，转入尾号 ${p.lastFour} 的账户` : ''}${details.length > 0 ? `（${details.join('，')}）` : ''}`;
}

const otherOwner = (p: EntryValues) => `另一位户主${p.payee ?? ''}`;

const ENTRIES: Readonly<Record<PassbookEntry['kind'], (p: EntryValues) => string>> = {
  OPENING_DEBT: (p) => `${p.amount} 已用此前多付的租金（期初余额）抵减，不另行转账`,
  DEDUCTED: (p) => `${p.amount} 用于${p.bill}的抵扣，不另行转账`,
  OFFSET: (p) => `${p.amount} 由${p.bill ?? '此前'}的多付款抵减，不另行转账`,
  PAID: paidEntry,
  SETTLED: (p) => `${p.amount} ${p.day ?? '此前'}付给了${otherOwner(p)}，户主之间已结清`,
  GIVEN_UP: (p) => `${p.amount} 经确认不再支付`,
  ROUNDING: (p) => `尾差 ${p.amount} 留在账上`,
  PAID_TO_OTHER_OWNER: (p) =>
    `${p.amount} ${p.isSent ? `${p.day ?? '此前'}付给了` : '正在付给'}${otherOwner(p)}，等待我方财务处理`,
  IN_ORDER: (p) => `${p.amount} 正在付款`,
  NOT_DUE: (p) => `${p.amount} 未到付款期${p.due}`,
  TO_CHECK: (p) => `${p.amount} 尚未支付${p.due}：${p.bill}的账单等待我方核对`,
  BLOCKED: (p) => `${p.amount} 尚未支付${p.due}：${p.bill}的账单暂不能付（${WORDS.obstacles[p.obstacle!]}）`,
  TO_PAY: (p) => `${p.amount} 将在下次付款中支付${p.due}`,
  FROZEN: (p) => `${p.amount} 被冻结，解冻后支付`,
  NO_BILL: (p) => `${p.amount} 尚未支付${p.due}：合作方还没有报送账单`,
  NOT_PROPOSED: (p) =>
    `${p.amount} 尚未支付${p.due}：${p.isByRent ? '等待我方补付' : '合作方还没有申请支付这笔租金'}`,
};

export const passbook = {
  entries: ENTRIES,
  reasons: wordsIn('zh', OWED_REASON_WORDS),
  figures: { opening: '期初', rent: '租金', deduction: '抵扣', frozen: '冻结' },
  opening: '期初余额',
  separator: '；',
  due: (month: string) => `（${month}起应付）`,
  notSent: '租金尚未结算，我们还在等这个账期的账单',
  noRent: '本账期没有租金',
  ownBill: '本账期的账单',
  partnerSays: (reason: string) => `合作方说明：${reason}`,
  brokenMonth: (days: number, of: number) => `本月 ${of} 天中，租期只有 ${days} 天`,
  ourAmount: (billed: string, reason: string | null) =>
    `合作方账单为 ${billed}，经核对按我方金额支付${textSuffix(reason ?? undefined)}`,
  theirAmount: (ours: string) => `我方账单为 ${ours}，经核对按合作方金额支付`,
  beingPaid: (amount: string | undefined) => `正在付款 ${amount}`,
  whyLess: (
    rent: string,
    why: string,
    deduction: string | null,
    frozen: string | null,
    reason: string | null,
  ) =>
    `租金 ${rent}${why ? `（${why}）` : ''}${deduction ? `，抵扣 ${deduction}` : ''}${frozen ? `，冻结 ${frozen}` : ''}${reason ? `（合作方说明：${reason}）` : ''}；`,
  beginsIn: (month: string) => `该电站从${month}起才有租金。`,
};

const blocked = (p: OutcomeParameters) =>
  `已核对，${p.amount} 暂不能付：${WORDS.obstacles[p.reason as ObstacleCode]}`;

/** The sentence for one month of a station. The values in `p` are already formatted. */
export const outcomes: Readonly<Record<OutcomeCode, (p: OutcomeParameters) => string>> = {
  PAID: (p) => `${p.at ?? '此前'}已付款 ${p.amount}`,
  PARTIALLY_PAID: (p) => `${p.at ?? '此前'}已付款 ${p.amount}，其余 ${p.remaining} 将在下次付款中支付`,
  IN_PAYMENT: (p) => `正在付款 ${p.amount}，付款单 ${p.orderNo}（${p.orderCreatorUserId}）`,
  PUSH_BLOCKED_BY_PAYMENT: (p) =>
    `现在不能重新报送：付款单 ${p.orderNo}（${p.orderCreatorUserId}）自${p.at}起包含这张账单，付款结束后可以重新报送`,
  PAYMENT_FAILED: (p) =>
    `${p.at}付款 ${p.amount} 失败${textSuffix(p.reason)}。请核实收款账户，再用新的付款单付款`,
  PAYMENT_RETURNED: (p) =>
    `付款已于${p.at}被银行退回${textSuffix(p.reason)}。请核实收款账户，再用新的付款单支付 ${p.amount}`,
  RESULT_UNMATCHED: (p) =>
    `银行${p.orderNo ? `对付款单 ${p.orderNo} ` : ''}报来的结果与账面不符，核实之前不会再付款`,
  PAYMENT_STOPPED: (p) => `已止付，${p.amount} 在解除止付后支付`,
  ACCOUNT_NEEDED: blocked,
  BLOCKED: blocked,
  READY_FOR_PAYMENT: (p) => `已核对，${p.amount} 将在下次付款中支付`,
  NOTHING_DUE: () => '抵扣后没有应付金额',
  NOT_PAID_BY_US: (p) => `由${p.partnerName}自行付款`,
  WAITS_FOR_VERIFICATION: (p) =>
    `收到账单 ${p.amount}${COMPARED[p.differenceStatus ?? '']?.(p.difference) ?? ''}，等待我方核对`,
  UNQUALIFIED: (p) =>
    `等待${p.partnerName}更正：核对不合格${p.reason ? `（${WORDS.reason(p.reason)}）` : ''}`,
  PRE_RENT_NOT_CHECKED: (p) => `收到账单 ${p.amount}，正在计算可付金额`,
  PRE_RENT_CHECK_FAILED: () => '累计抵扣超过累计预付租金，等待财务检查',
  PROPOSAL_HELD: (p) =>
    `${p.amount} 待批准：超出我方账面${p.difference === undefined ? '' : ` ${p.difference}`}，等待财务检查`,
  BILL_NOT_DUE: (p) =>
    `已核对，${p.amount} 未到付款期，${p.month === undefined ? '我方有了该账期的账单后' : `${p.month}起`}可以付款`,
  PROPOSAL_CROSSES_PERIODS: (p) =>
    `${p.amount} 涉及其他户主或项目公司的租金：由财务人员分开支付，或由${p.partnerName}按账期分开填写拟付租金`,
  NO_PROPOSAL: (p) => `等待${p.partnerName}：账单没有填写拟付租金`,
  REFUSED: (p) => `等待${p.partnerName}：${p.at}的报送被拒收${textSuffix(WORDS.refusal(p))}`,
  PROCESSING: (p) => `${p.at}收到账单，正在处理`,
  PROCESSING_PAUSED: (p) => `${p.at}收到账单，处理已暂停`,
  PROCESSING_FAILED: (p) => `${p.at}收到账单，但处理失败${reasonSuffix(p.reason)}`,
  MAPPING_INCOMPLETE: () => '收到账单，但不知道对应哪个我方电站，等待补全站号对照',
  NOT_SENT: (p) => `等待${p.partnerName}：还没有报送这个账期的账单`,
  NOT_DUE_YET: () => '账期尚未结束',
  NOT_EXPECTED: () => '该账期电站未启用',
};

const STEPS = {
  SECOND_CLERK: {
    name: '添加第二位财务',
    about:
      '付款需要两个人：一人提交，另一人审核。请为同事添加一个有“财务”角色的用户，并请其登录后修改密码。因为密码是您设的，同事第一次审核时须确认一次。',
  },
  PARTNER: {
    name: '建立合作方',
    about: '合作方是运营电站、每月送来账单的公司。先建一个即可，其余的可在导入电站时一并新建。',
  },
  STATIONS: {
    name: '导入电站',
    about:
      '用一张表导入我方的电站和项目公司，以及每个电站在合作方那里的站号（站号对照）。表中可以有多个合作方，收款账户和租金也可一并导入。',
  },
  OWN_BILLS: {
    name: '导入租金计划',
    about: '合同约定的租金只需录入一次。系统每月据此生成我方账单，并与合作方账单逐张比对。',
  },
  PAYEES: { name: '导入收款账户', about: '租金付至户主的银行卡。请导入每个电站的户名、账号和开户行。' },
  PAYING_ACCOUNTS: {
    name: '导入付款账户',
    about: '每个项目公司从自己的账户付款，目前还有公司没有账户。请用一张表导入项目公司、账号和开户行。',
  },
  TEMPLATES: {
    name: '设置银行模板',
    about: '系统按银行的批量转账模板生成付款文件。每家银行设置一次；有多家银行时，这一步会再次出现。',
  },
  ACCOUNT_APPROVAL: {
    name: '批准账户',
    about: '收款账户和付款账户须由录入人以外的财务批准，之后才能用于付款。',
  },
  MONTH: {
    name: '完成第一个月',
    about: '设置已完成。请按本页下方的步骤依次办理，从导入账单到银行对账。第一次确认对账后，本向导即结束。',
  },
};

export const firstSteps = {
  title: '开始使用',
  progress: (done: number, all: number) => `共 ${all} 步，已完成 ${done} 步`,
  steps: STEPS,
  done: '已完成',
  next: (step: string) => `下一步：${step}`,
  thisStep: '这一步',
  go: '去完成这一步',
  partnerNotPaid: '已有合作方，但还不是由我方付款。请在合作方的条款中点“更改付款方”，选择“由我方付款”。',
  ownBillsInstead: '租金已在别处算好：导入我方账单',
  earlierAbout: '有些账期在使用 Rooftally 之前已经付过？请在提交付款单之前导入，以免重复付款。',
  earlier: '导入历史付款（可选）',
  partnersOfLedger: '台账里有“合作方”一列：直接导入台账',
  accountsByHand: '没有表格：逐个公司录入',
  otherClerk: '请另一位财务登录，在这里批准。您录入的账户不能由您本人批准。',
  fold: '收起',
  unfold: '展开',
};

export const companyMonths = {
  title: '项目公司汇总',
  about: '每个项目公司每个账期的双方租金、差额、应付和已付。',
  empty: '还没有符合条件的账单。导入任何一方的账单后，这里会显示汇总。',
  stations: '电站数',
  causes: {
    MISMATCHED: (count: string) => `${count} 张不一致`,
    PARTNER_ONLY: (count: string) => `${count} 张仅合作方有`,
    PLATFORM_ONLY: (count: string) => `${count} 张仅我方有`,
  },
  asOf: (time: string) => `应付和已付截至 ${time}`,
};

export const roof = {
  periods: '户主、项目公司与合作方',
  months: '账期',
  owner: '户主',
  noName: '未登记姓名',
  partnerNo: '合作方站号',
  notMapped: '该电站还没有站号对照，因此收不到账单。',
  monthsTab: '各账期',
  transfersTab: '银行转账',
  ofPartner: '农户账户、多付款和更改站号针对的合作方',
  noTransfers: '还没有银行转账。',
  openResults: (count: number) => `有 ${count} 条付款结果与账面不符，尚未计入。请先处理，再打印。`,
  otherNames: (names: readonly string[]) =>
    `其中有付款是付给${names.map((name) => `“${name}”`).join('')}的。如果不是同一个人，请先登记过户，再把明细交给户主。`,
  years: '各户主的年度合计',
  year: '年份',
  allYears: '全部年份',
  inYear: (year: string) => `${year}年`,
  sent: '转出',
  cameBack: '退回',
  received: '实收',
  print: '打印',
  printsOne: '只打印下面这位户主的明细。',
  sheet: (owner: string, year: string | null) => `${owner} ${year === null ? '' : `${year}年`}租金转账明细`,
  until: (month: string) => `${month}及以前`,
  ownedIn: (months: string) => `户主期间：${months}`,
  asOf: (day: string) => `截至${day}`,
  columns: ['日期', '账期', '类型', '户主及收款账户', '付款公司', '付款参考号', '金额'],
  kinds: { PAYMENT: '付款', EARLIER_PAYMENT: '历史付款', RETURN: '银行退票', REFUND: '农户退回' },
  holder: (name: string) => `户名 ${name}`,
  order: (orderNo: string) => `付款单 ${orderNo}`,
  totalOf: (year: string) => `${year}年实收合计`,
  lessReturned: (sent: string, cameBack: string) => `（转出 ${sent}，退回 ${cameBack}）`,
  offsets: '抵减（没有转账，不计入合计）',
  offset: (day: string, amount: string, overpaid: string, against: string) =>
    `${day}：${overpaid}多付的 ${amount} 抵减${against}的租金`,
  countedBy: '年度合计按转账日期计算。',
  withoutDate: '没有日期的历史付款计入其账期所在的年份。',
  refundDate: '农户退回的日期是我方确认的日期。',
};
