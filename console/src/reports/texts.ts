/** Texts for the cash forecast, the accounting summary and the village's list. Their exports share further words. */
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

export const reportSheet = (t: Say) => ({
  print: t('Print', '打印'),
  refresh: t('Generate again', '重新生成'),
  calculating: t('Generating the report…', '正在生成报表…'),
  exporting: (percent: number) => t(`Exporting ${percent}%`, `正在导出 ${percent}%`),
  exportFailed: t('The export failed. Try again.', '导出失败，请重试。'),
  inYuan: (title: string) => t(`${title} (CNY)`, `${title}（单位：元）`),
});

export const cashForecast = (t: Say) => ({
  title: t('Cash forecast', '资金预测'),
  about: t(
    'How much must each paying account hold, now and in the next twelve months?',
    '每个付款账户现在和未来十二个月各需要备多少钱？',
  ),
  sheet: (from: string, to: string) =>
    t(`Cash forecast, ${from} to ${to}`, `租金资金预测表（${from}至${to}）`),
  summary: (now: string, future: string) =>
    t(
      `${now} is needed now, and ${future} in the next twelve months.`,
      `现在需备 ${now}，未来十二个月需备 ${future}。`,
    ),
  atBank: (amount: string) =>
    t(
      ` A further ${amount} has gone to the bank; the accounts must hold it until the bank debits it.`,
      `另有 ${amount} 已送银行，扣款之前账户中也须留足。`,
    ),
  chart: t('Rent needed now and in each month', '现在及各月需备的租金'),
  company: t('Project company and paying account', '项目公司及付款账户'),
  now: t('Due now, and totals', '已到期租金及合计'),
  byMonth: t('Future rent by due month', '未来各月到期租金'),
  agrees: (due: string, early: string | null) =>
    t(
      `“Needed now” plus the money at the bank${early === null ? '' : `, less ${early} ordered before it is due,`} is the due rent in “What we owe”: ${due}.`,
      `“现在需备”加已送银行的款项${early === null ? '' : `，减去未到期已提交的 ${early}`}，等于“应付租金”中的到期应付 ${due}。`,
    ),
  empty: t(
    'No rent is owed or planned. Import the ledger with its lease terms to get a forecast.',
    '目前没有应付或计划中的租金。导入含租赁条款的台账后即可预测。',
  ),
});

export const accountingSummary = (t: Say) => ({
  title: t('Accounting summary', '入账汇总'),
  about: t(
    'What does each project company book for a month, and for the year to date?',
    '每个项目公司某月及本年累计应计提多少租金、实际付了多少？',
  ),
  month: t('Month', '月份'),
  sheet: (month: string) => t(`Accounting summary, ${month}`, `租金入账汇总表（${month}）`),
  company: t('Project company', '项目公司'),
  ofMonth: (month: string) => t(month, `本月：${month}`),
  yearToDate: (month: string) => t(`Year to date, up to ${month}`, `本年累计：截至${month}`),
  showZeros: t('Show columns with 0.00', '显示金额为零的列'),
  byBillMonth: t('By bill month', '按账期'),
  byBankDate: t('By the bank’s date', '按银行日期'),
  empty: t('The year has no rent or payment up to this month.', '本年截至该月没有租金或付款。'),
});

export const villageList = (t: Say) => ({
  title: t('Village list', '村发放表'),
  about: t('Who was paid in a village, and what is still unpaid?', '一个村里谁收到了租金，还有多少未付？'),
  by: t('Period', '期间'),
  monthFrom: t('From month', '起始月份'),
  monthTo: t('To month', '截止月份'),
  choose: t(
    'Choose a village. Villages come from the ledger, or from the household’s details.',
    '请选择一个村。村名来自台账或农户档案。',
  ),
  several: t('Several villages have this name. Which one do you mean?', '有多个同名的村，请选择：'),
  noRoofs: t('The household register has no roof in this village.', '农户档案中没有这个村的电站。'),
  summary: (roofs: string, paid: string, unpaid: string) =>
    t(
      `${counted(roofs, 'roof')}: ${paid} paid, ${unpaid} unpaid.`,
      `共 ${roofs} 个电站，已付 ${paid}，未付 ${unpaid}。`,
    ),
  exportOrPrint: t('Export or print', '导出或打印'),
  useButton: t(
    'Only a clerk can print this list, with the page’s Print button. Each print is recorded in the audit log.',
    '本表只能由财务通过页面上的“打印”按钮打印，每次打印都会记入操作记录。',
  ),
});
