/** Texts for the page of the owners' balances. */
import type { Age, Direction, Due } from '../../../../src/domain/owed/balances.ts';
import { OWED_REASON_WORDS } from '../../../../src/domain/owed/owed-words.ts';
import type { Language } from '../../../../src/domain/text.ts';
import { wordsIn } from '../../../../src/domain/words.ts';
import type { Say } from '../../texts/say.ts';

export const ownerBalances = (t: Say, language: Language) => ({
  title: t('What we owe', '应付农户租金'),
  about: t(
    'Rent that owners have earned and not received, with or without a bill. Click an amount to see its owners.',
    '户主已应得、但尚未收到的租金，不论是否已有账单。点击金额可查看对应的户主。',
  ),
  filling: t(
    'The owners’ accounts are being calculated after the upgrade. Until that finishes, the totals and the list are incomplete, and you cannot submit decisions.',
    '升级后正在计算户主账目。完成之前，金额和名单都不完整，也不能提交处理。',
  ),
  behind: t('Adding the latest changes…', '正在计入最新的变动…'),
  owed: t('Total owed', '应付合计'),
  byReason: t('By reason', '按原因'),
  byAge: t('Ageing of rent due', '已到期部分的账龄'),
  apart: t('Not included in the total', '不计入应付合计'),
  undecided: {
    mayOwe: t('Undecided differences: we may owe more', '待定差异：可能需补付'),
    mayBeOverpaid: t('Undecided differences: we may have overpaid', '待定差异：可能已多付'),
  },
  byPartner: t('By partner', '按合作方'),
  byAccount: t('By paying account', '按付款账户'),
  noAccount: t('No paying account', '没有付款账户'),
  owners: t('Owners', '户主名单'),
  empty: t(
    'No owner matches these filters. Owners whose accounts are settled are not listed.',
    '没有符合条件的户主。已结清的户主不在此列出。',
  ),
  pending: t('Decision awaiting approval', '处理待批准'),
  formerOwner: t('Former owner', '原户主'),
  balance: t('Balance', '余额'),
  amount: t('Filtered amount', '筛选金额'),
  oldestMonth: t('Oldest month', '最早账期'),
  dueIn: (month: string) => t(`due in ${month}`, `${month}到期`),
  reason: t('Reason', '原因'),
  age: t('Ageing', '账龄'),
  due: t('Due', '到期时间'),
  direction: t('Who owes', '应付或应收'),
  lastPayment: t('Last payment', '最近付款'),
  openWork: t('Action needed only', '仅看待办'),
  oneStation: t('1 station', '1 个电站'),
  someStations: t('Selected stations', '所选电站'),
  printedBehind: t('The latest changes are not included yet.', '最新的变动尚未计入。'),
  printAll: t(
    'The page has not loaded all owners. To print them, use the page’s Print button.',
    '页面尚未载入全部户主。如需打印户主名单，请使用页面上的“打印”按钮。',
  ),
  tick: (owner: string) => t(`Tick ${owner}`, `勾选 ${owner}`),
  tickAll: t('Tick all owners that are shown', '勾选已显示的全部户主'),
  wholeAccount: t(
    'A decision applies to the owner’s whole account, including months that the filters hide.',
    '处理针对户主的整个账目，包括被筛选条件隐藏的账期。',
  ),
  unasked: t('Rent due but not requested by any bill', '已到期、未申请支付的租金'),
  today: t('As of today', '截至今天'),
  bridgeTitle: t('Reconciliation to the owners’ accounts', '从期末应付到户主账目'),
  bridge: {
    closing: t('Owed at the end', '期末应付'),
    frozen: t('Less: frozen', '减：冻结金额'),
    overpaid: t('Plus: overpaid bills', '加：账单多付'),
    beyond: t('Less: billed in excess of the rent', '减：账单超出租金的部分'),
    otherRent: t('Plus: rent without a verified bill', '加：没有已核对账单的租金'),
    debts: t('Less: owed by owners', '减：户主欠款'),
    balances: t('Total of the owners’ balances', '户主账目余额合计'),
  },
  unaskedAbout: t(
    'This is today’s figure. It is not part of the monthly statement, and can change after the month is closed.',
    '这是今天的数字，不属于本月报，结账后仍会变化。',
  ),
  forPartner: t('List for the partner', '给合作方的清单'),
  text: {
    heading: (partner: string, stations: string, amount: string) =>
      t(
        `${partner}: this rent is due, but none of your bills requests its payment. Stations: ${stations}. Total: ${amount}.`,
        `${partner}：以下 ${stations} 个电站的租金已到期，但尚未申请支付，合计 ${amount}。`,
      ),
    columns: t(
      ['Station', 'Month', 'Due in', 'Amount', 'Reason'],
      ['站号', '账期', '到期月份', '金额', '原因'],
    ),
    reasons: {
      NOT_PROPOSED: t('Not proposed', '未拟付'),
      NO_BILL: t('No bill', '未报送账单'),
      FROZEN: t('Frozen', '已冻结'),
    },
    more: t(
      'There are more stations. GET /api/v1/unproposed-rent lists all of them.',
      '还有更多电站未列出。完整清单见接口 GET /api/v1/unproposed-rent。',
    ),
    none: t(
      'This partner’s bills request payment of all rent that is due.',
      '该合作方没有已到期、未申请支付的租金。',
    ),
  },
  reasons: wordsIn(language, OWED_REASON_WORDS),
  directions: {
    WE_OWE: t('We owe', '应付户主'),
    OWNERS_OWE: t('Owners owe us', '户主应退'),
  } satisfies Record<Direction, string>,
  dues: {
    NOW: t('Due now', '已到期'),
    NEXT_MONTH: t('Due next month', '下月到期'),
    LATER: t('Due later', '以后到期'),
  } satisfies Record<Due, string>,
  ages: {
    THIS_MONTH: t('Fell due this month', '本月到期'),
    MONTHS_1_2: t('1–2 months', '1–2 个月'),
    MONTHS_3_5: t('3–5 months', '3–5 个月'),
    MONTHS_6_11: t('6–11 months', '6–11 个月'),
    MONTHS_12_UP: t('A year or more', '1 年及以上'),
  } satisfies Record<Age, string>,
});
