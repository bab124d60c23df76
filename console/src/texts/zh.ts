/**
 * All Chinese texts of the console: those that several subjects share, and those of each subject. Words are those of
 * docs/glossary.md. The Chinese texts define the entries and their types, which the English ones must match.
 */

import * as audit from '../audit/texts-zh.ts';
import * as backups from '../backups/texts-zh.ts';
import * as bank from '../bank/texts-zh.ts';
import * as bulk from '../bulk/texts-zh.ts';
import * as events from '../events/texts-zh.ts';
import * as householdEvents from '../household-events/texts-zh.ts';
import * as imports from '../imports/texts-zh.ts';
import * as undo from '../imports/undo/texts-zh.ts';
import * as inspection from '../inspection/texts-zh.ts';
import * as ledger from '../ledger/texts-zh.ts';
import * as overview from '../overview/texts-zh.ts';
import * as balances from '../owed/balances/texts-zh.ts';
import * as decisions from '../owed/decisions/texts-zh.ts';
import * as partners from '../partners/texts-zh.ts';
import * as payees from '../payees/texts-zh.ts';
import * as paying from '../payments/accounts/texts-zh.ts';
import * as auditing from '../payments/audit/texts-zh.ts';
import * as hold from '../payments/hold/texts-zh.ts';
import * as paymentList from '../payments/lists/texts-zh.ts';
import * as overpayments from '../payments/overpayments/texts-zh.ts';
import * as results from '../payments/results/texts-zh.ts';
import * as payments from '../payments/texts-zh.ts';
import * as pushes from '../pushes/texts-zh.ts';
import * as rentPlans from '../rent-plans/texts-zh.ts';
import * as statements from '../statements/texts-zh.ts';
import * as stations from '../stations/texts-zh.ts';
import * as tasks from '../tasks/texts-zh.ts';
import * as users from '../users/texts-zh.ts';
import { codeWords } from './code-words.ts';

export const zh = {
  shell: {
    today: '今日',
    files: '文件',
    bills: '账单',
    payments: '付款',
    bank: '银行',
    households: '农户',
    partners: '合作方',
    owed: '应付租金',
    reports: '报表',
    history: '记录',
    operations: '运行状况',
    users: '用户',
    views: '相关页面',
    moreViews: '更多…',
    allBills: '全部账单',
    allHouseholds: '全部农户',
    waitingAccounts: '待批准的账户',
    allPartners: '全部合作方',
    balances: '余额',
    overview: '概览',
    manual: '手册',
    contents: '目录',
    signOut: '退出',
    navigation: '主导航',
    skipToContent: '跳到正文',
    otherLanguage: 'English',
    theme: '切换深色与浅色',
  },
  states: {
    loading: '正在读取…',
    failed: '读取失败',
    unavailable: 'Rooftally 暂时没有响应，请稍后重试。',
    retry: '重试',
    close: '关闭提示',
    traceId: (id: string) => `报告问题时请附上编号 ${id}`,
    notFound: '没有这个页面',
    notFoundHint: '链接可能已经改变。',
    toToday: '回到今日',
    broken: '页面出错了',
    brokenHint: '请重新载入。如果再次出现，请告诉负责系统的同事。',
    reload: '重新载入',
    shown: (count: string, all: boolean) => (all ? `共 ${count} 条` : `已显示 ${count} 条`),
    total: '合计',
    totals: (count: string, isAll: boolean) => `${isAll ? '' : '前 '}${count} 条合计`,
    more: '显示更多',
    asOf: (time: string) => `截至 ${time}`,
  },
  filters: {
    month: '账期',
    partner: '合作方',
    partnerAndCompany: '合作方 / 项目公司',
    state: '状态',
    verification: '核对',
    anyAmount: '全部',
    atLeast: (amount: string) => `≥ ${amount} 元`,
    needsAttention: '仅看需要处理的',
    pasteStations: '按站号筛选',
    pasteStationsHint: '从 Excel 复制一列站号，粘贴到这里。合作方站号和我方站号都可以。',
    stationsChosen: (count: number) => `${count} 个电站`,
    stationsUnknown: (count: number, some: string) =>
      `${count} 个站号未找到：${some}${count > 10 ? '…' : ''}`,
    apply: '筛选',
    export: '导出',
  },
  search: {
    label: '搜索农户、站号、合作方、报送或付款单',
    hint: '按 / 搜索',
    nothing: '没有找到。可以输入农户姓名、站号、合作方名称、报送编号、追踪编号、付款单号或付款参考号。',
    matchedBy: {
      FORMER_HOUSEHOLD_NAME: '原户主',
      FORMER_STATION_NO: '曾用站号',
      PAYMENT_REFERENCE: '付款参考号',
    } as Readonly<Record<string, string>>,
    stations: '农户与电站',
    partners: '合作方',
    pushes: '报送',
    orders: '付款单',
    more: '还有更多，请输入得更具体一些',
    push: (id: string) => `报送 ${id}`,
  },
  notes: {
    add: '添加备注',
    placeholder: '例如：11 月 3 日已电话联系，更正随后送来',
    save: '保存',
    cancel: '取消',
    by: (author: string, time: string) => `${author}，${time}`,
    more: (count: number) => `共 ${count} 条备注`,
  },
  actions: {
    reason: '原因',
    reasonOptional: '原因（可不填）',
    reasonHint: '会与您的用户名一起记入操作记录',
    reasonMissing: '请填写原因。',
    cancel: '取消',
    done: (label: string) => `已执行：${label}`,
  },
  ...audit,
  ...bulk,
  ...events,
  ...householdEvents,
  ...imports,
  ...undo,
  ...inspection,
  ...ledger,
  ...overpayments,
  ...decisions,
  ...overview,
  ...backups,
  ...partners,
  ...paying,
  ...auditing,
  ...payees,
  ...paymentList,
  ...payments,
  ...results,
  ...hold,
  ...pushes,
  ...statements,
  ...balances,
  ...bank,
  ...rentPlans,
  ...stations,
  ...tasks,
  ...users,
  ...codeWords('zh'),
};

export type Texts = typeof zh;
