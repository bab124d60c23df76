/** Texts for the start page, the guide to the first month, missing bills and the companies’ months. */
import type { InboxLine } from '../api/client.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

const ACTORS = {
  CLERK: { en: 'a clerk', zh: '财务' },
  OPERATOR: { en: 'an operator', zh: '运维' },
  ADMIN: { en: 'an admin', zh: '管理员' },
  PARTNER: { en: 'the partner', zh: '合作方' },
};

export const today = (t: Say) => ({
  billsOf: (month: string) => t(`Bills for ${month}`, `${month}的账单`),
  billed: t('Rent billed', '账单租金'),
  missing: t('Missing', '缺报'),
  paid: t('Paid or waived', '已付或不再支付'),
  open: t('Unpaid', '未付'),
  inbox: t('Inbox', '待办'),
  onlyYours: (count: number) => t(`Only mine (${count})`, `只看我的（${count}）`),
  oldest: (month: string) => t(`due since ${month}`, `最早${month}到期`),
  since: (day: string) => t(`since ${day}`, `${day}起`),
  actor: ({ actor, people, except, isYours }: InboxLine['details'][number], isClerk: boolean) =>
    t(
      `For ${isYours ? 'you' : people.join(' and ') || (isClerk && except.length > 0 ? 'another clerk' : ACTORS[actor].en)}`,
      `待${isYours ? '您' : people.join('、') || (isClerk && except.length > 0 ? '另一位' : '') + ACTORS[actor].zh}处理`,
    ),
  counting: (count: number) =>
    t(
      `Still counting ${counted(String(count), 'other month')}. The page updates by itself.`,
      `正在统计另外 ${count} 个账期，稍后自动显示。`,
    ),
  recalculating: t('Recalculating…', '正在重新计算…'),
  asOfBoth: (shown: string, others: string) =>
    t(`As of ${shown}; other months as of ${others} or later`, `截至 ${shown}；其他账期最早截至 ${others}`),
  twelveMonths: t('Twelve months', '近十二个月'),
  chart: t(
    'Bar chart of each month’s paid and unpaid rent. The figures are in the table below.',
    '各账期已付和未付租金的柱状图。数字见下表。',
  ),
  byEarningMonth: t(
    'Rent is shown under the month for which it is owed: October’s rent appears under October, even if it is paid with December’s bill. Rent that was offset counts as paid.',
    '租金计入所属账期，不论通过哪张账单支付。已抵销的租金计为已付。',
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
    about: t('Rent that is due but has not reached the owners', '已到付款期、户主尚未收到的租金'),
  },
  toPay: {
    name: t('To pay now', '现在可付'),
    about: t('Verified and ready for a payment order', '已核对，可以提交付款单'),
  },
  atBank: {
    name: t('Payments in progress', '正在付款'),
    about: t('Including orders not yet sent to the bank', '付款中，含尚未送银行的付款单'),
  },
  paid: t('Paid this month', '本月已付'),
  paidIn: (month: string) => t(`${month}, by bank date`, `${month}，按银行日期`),
  whereIsIt: t('Where the money is', '钱在哪里'),
  byOurBooks: t(
    'These figures show the rent owed according to our books. “To pay now” and the monthly steps show the amounts to pay on the partners’ bills: the partner’s amount, or our amount where a clerk chose it during verification.',
    '按我方账面统计的户主租金；“现在可付”和各步骤显示的是账单要求支付的金额。',
  ),
  nothingOwed: t('We owe no rent at the moment.', '目前没有应付的租金。'),
});

export const demoGuide = (t: Say) => ({
  title: t('Demo', '演示'),
  atStep: (step: string) => t(`Demo, step “${step}”:`, `演示 ·“${step}”一步：`),
  forClerks: t(
    'Demo: the guided month is a clerk’s work. To follow it, sign in as lin with the same password.',
    '演示：每月的步骤由财务人员操作。要按提示继续，请用 lin 和同一个密码登录。',
  ),
  toToday: t('Continue on Today', '到“今日”继续'),
  advice: (other: string) => ({
    details: t(
      'Click the step’s text to see what is still open.',
      '点击这一步的文字，查看还有哪些事项未完成。',
    ),
    bills: t(
      'A partner has sent its bills as a file. Import it first.',
      '有合作方把账单做成文件发来了。请先导入。',
    ),
    check: t(
      'Verify the bills that match ours. Then review any bills that differ.',
      '先核对一致的账单，再处理有差异的账单。',
    ),
    sale: t(
      'A house was sold. Before you pay, open the sale in the inbox and approve it, so that the buyer gets the rent.',
      '有一处房屋已经卖出。付款之前，请在“待办”中打开它并批准，租金才会付给新户主。',
    ),
    order: t(
      'Click “Pay what is due”. The transfer that failed last time is included in the new payment.',
      '点击“去付款”。上次付款失败的那一笔也会一起重付。',
    ),
    revise: t(
      'An order was rejected. Open it in the “Order” step, void it, and pay again.',
      '有付款单未通过审核。请在“付款单”一步中打开它，作废后重新付款。',
    ),
    inbox: t(
      'The steps are done, but there are still items in the inbox.',
      '各步骤已完成，但“待办”中还有事项。',
    ),
    otherClerk: t(
      `A second clerk must approve the payment orders. Sign out at the top right, and sign in as ${other} with the same password.`,
      `付款单须由另一人审核。请点右上角退出，再用 ${other} 和同一个密码登录。`,
    ),
    audit: t(
      'Click “Approve orders”, and review the orders that your colleague has submitted.',
      '点击“去审核”，审核同事提交的付款单。',
    ),
    files: t(
      'Click “Get bank files”. The simulated bank pays them as soon as you have downloaded them.',
      '点击“下载银行文件”。文件一经下载，模拟银行就会付款。',
    ),
    bank: t(
      'The simulated bank has sent its results and bank statements.',
      '模拟银行发来了银行结果和银行流水。',
    ),
    signOff: t(
      'The books agree with the bank’s statements. Click “Sign off all”.',
      '账面与银行流水已经对上。点击“全部确认对账”。',
    ),
    done: t(
      'The month is finished. Look at the reconciliation under “Bank”, open “Reports”, or search for a household.',
      '本月的工作已全部完成。可以再看看“银行”里的对账结果和“报表”，或搜索一位农户。',
    ),
  }),
  save: (no: number | null) => t(`Save file ${no ?? ''}`, `保存文件${no ?? ''}`),
  importBills: t('Import the partner’s file', '导入这份账单'),
  importAnswer: t('Import the bank’s response', '导入银行的答复'),
});

export const monthSteps = (t: Say) => ({
  title: t('Steps of the month', '每月步骤'),
  names: {
    BILLS: t('Bills', '账单'),
    CHECK: t('Verify', '核对'),
    ORDER: t('Order', '付款单'),
    AUDIT: t('Approval', '审核'),
    BANK: t('Bank', '银行'),
    RESULTS: t('Results', '银行结果'),
    RECONCILE: t('Reconcile', '银行对账'),
  },
  buttons: {
    BILLS: t('Import bills', '导入账单'),
    CHECK: t('Verify matching bills', '核对一致的账单'),
    ORDER: t('Pay what is due', '去付款'),
    AUDIT: t('Approve orders', '去审核'),
    BANK: t('Get bank files', '下载银行文件'),
    RESULTS: t('Import results', '导入结果和流水'),
    RECONCILE: t('Import statements', '导入银行流水'),
  },
  states: { DONE: t('Done', '已完成'), IDLE: t('Nothing to do', '暂无') },
  orders: (count: number) => t(counted(String(count), 'order'), `${count} 张付款单`),
  atMost: t('at most', '最多'),
  differences: t('Review differences', '处理差异'),
  confirmResults: t('Confirm results', '确认银行结果'),
  toOrder: t('Open the order', '查看付款单'),
  working: t('Working…', '正在处理，自动刷新…'),
  comparing: t('Comparing…', '正在比对…'),
  details: (step: string) => t(`Details of the step ${step}`, `“${step}”的明细`),
  noBills: (month: string) => t(`No bills for ${month} yet`, `还没有${month}的账单`),
  noStatements: (month: string) => t(`No bank statements for ${month} yet`, `还缺${month}的银行流水`),
});

export const missing = (t: Say) => ({
  title: t('Missing', '缺报'),
  about: (month: string) =>
    t(
      `Stations with no bill for ${month}: the partner has not sent the bill, or it was refused and has not been corrected. To pay without waiting for the bill, choose “Supplementary payment” on the household’s page.`,
      `还没有${month}账单的电站：尚未报送，或报送后被拒收、尚未更正。如需先行付款，请在农户页面选择“补付”。`,
    ),
  empty: t('All bills for this month have arrived.', '这个账期的账单都已收到。'),
  lateMonths: t('Late bills of all partners', '全部合作方逾期未报的账单'),
  lateIn: (month: string, bills: string) => t(`${month}: ${counted(bills, 'bill')}`, `${month}：${bills} 张`),
  noneLate: t('No bill for this month is late.', '这个账期没有逾期未报的账单。'),
  hideNotDue: t('Hide missing bills that are not due', '隐藏未到期的未报账单'),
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

export const firstSteps = (t: Say) => ({
  title: t('Getting started', '开始使用'),
  progress: (done: number, all: number) =>
    t(`${done} of ${all} steps done`, `共 ${all} 步，已完成 ${done} 步`),
  steps: {
    SECOND_CLERK: {
      name: t('Add a second clerk', '添加第二位财务'),
      about: t(
        'Each payment order needs two people (maker-checker): one submits it and the other approves it. Add a colleague as a user with the role “Clerk”, and ask them to change their password. Because you set the initial password, their first approval asks for an extra confirmation.',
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
        'Import one spreadsheet with our stations, their project companies, and the partner’s number for each station (the station mapping). The spreadsheet can cover several partners, and can also include the payees’ bank accounts and the rent.',
        '用一张表导入我方的电站和项目公司，以及每个电站在合作方那里的站号（站号对照）。表中可以有多个合作方，收款账户和租金也可一并导入。',
      ),
    },
    OWN_BILLS: {
      name: t('Import rent plans', '导入租金计划'),
      about: t(
        'Enter the rent of each lease once. Rooftally then generates our bill for each month, and compares the partner’s bill with it.',
        '合同约定的租金只需录入一次。系统每月据此生成我方账单，并与合作方账单逐张比对。',
      ),
    },
    PAYEES: {
      name: t('Import payees', '导入收款账户'),
      about: t(
        'Rent is paid into each household’s bank account. Import the account holder, account number and bank for each station.',
        '租金付至户主的银行卡。请导入每个电站的户名、账号和开户行。',
      ),
    },
    PAYING_ACCOUNTS: {
      name: t('Import paying accounts', '导入付款账户'),
      about: t(
        'Each project company pays from its own bank account, and some companies have no account yet. Import a spreadsheet with the company, account number and bank.',
        '每个项目公司从自己的账户付款，目前还有公司没有账户。请用一张表导入项目公司、账号和开户行。',
      ),
    },
    TEMPLATES: {
      name: t('Set up the bank’s template', '设置银行模板'),
      about: t(
        'Rooftally generates bank files in the format of your bank’s batch payment template. Set up the template once for each bank.',
        '系统按银行的批量转账模板生成银行文件。每家银行设置一次；有多家银行时，这一步会再次出现。',
      ),
    },
    ACCOUNT_APPROVAL: {
      name: t('Approve the accounts', '批准账户'),
      about: t(
        'Payees and paying accounts can be used only after a second approval, by a clerk other than the person who entered them.',
        '收款账户和付款账户须由经办人以外的财务批准，之后才能用于付款。',
      ),
    },
    MONTH: {
      name: t('Complete the first month', '完成第一个月'),
      about: t(
        'The set-up is done. Follow the steps below, from the bills to the reconciliation. This guide ends when you sign off the first bank reconciliation.',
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
  accountsByHand: t(
    'If you have no spreadsheet, enter each project company’s bank account',
    '没有表格：逐个公司录入',
  ),
  otherClerk: t(
    'Ask the other clerk to sign in and approve them here. You cannot approve your own entries.',
    '请另一位财务登录，在这里批准。您录入的账户不能由您本人批准。',
  ),
  fold: t('Hide', '收起'),
  unfold: t('Show', '展开'),
});

export const companyMonths = (t: Say) => ({
  title: t('Project company summary', '项目公司汇总'),
  about: t(
    'For each project company and month: the rent in the partners’ bills and in our own, the difference, and the amounts payable and paid.',
    '每个项目公司每个账期的双方租金、差额、应付和已付。',
  ),
  empty: t(
    'There are no such bills yet. A month appears once it has a partner’s bill or one of our own.',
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
