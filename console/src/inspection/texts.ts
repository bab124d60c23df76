/** Texts for the inspection and its findings. */
import type { Say } from '../texts/say.ts';

export const findings = (t: Say) => ({
  title: t('Consistency check findings', '巡检发现'),
  empty: t('The last consistency check found no problems.', '最近一次巡检没有发现问题。'),
  finding: t('Finding', '发现'),
  subject: t('Subject', '涉及'),
  push: (pushNo: string) => t(`Push ${pushNo}`, `报送 ${pushNo}`),
  record: t('Record', '记录'),
  records: {
    TASK: t('Task', '任务'),
    SLOT: t('Slot', '槽位'),
    BANK_MONTH: t('Paying account', '付款账户'),
  } as Readonly<Record<string, string>>,
  month: t('Month', '账期'),
  amount: t('Amount', '金额'),
  approve: t('Approve the second payment', '批准再次付款'),
  approveTitle: t('Are both payments right?', '两笔付款都应支付？'),
  approveAbout: t(
    'If you approve, neither payment is recovered, and the consistency check no longer reports this month.',
    '批准后不再追回任何一笔，巡检也不再报告此账期。',
  ),
  approved: t(
    'Approved. The next consistency check will not report this payment.',
    '已批准。下次巡检不再报告。',
  ),
  remedy: t('What to do', '怎么办'),
});

export const inspection = (t: Say) => ({
  start: t('Check now', '立即巡检'),
  startTitle: t('Start a consistency check now?', '现在开始巡检？'),
  startAbout: t(
    'The check reads all data and changes nothing. With a large number of bills it takes a few minutes.',
    '巡检会检查全部数据，只读取，不更改任何内容。账单很多时需要几分钟。',
  ),
  wasWhole: t('This run checked all data.', '本次巡检检查了全部数据。'),
  everything: (time: string) =>
    t(`All data has been checked at least once since ${time}.`, `自 ${time} 起，全部数据都已检查过。`),
  round: (percent: number, nights: number) =>
    t(
      `Each run checks the data that has changed. All other data is checked in portions over a cycle of ${nights} nights. The current cycle is ${percent}% complete.`,
      `每次巡检检查有变动的数据；其余数据在夜间分批检查，每 ${nights} 天一轮，本轮已完成 ${percent}%。`,
    ),
  progress: (checked: number, all: number) =>
    t(`In progress: ${checked} of ${all} rules checked`, `正在巡检：已检查 ${checked} 条规则，共 ${all} 条`),
  where: t('Go there', '去处理'),
});

export const refreshPartner = (t: Say) => ({
  label: t('Refresh payable', '刷新应付'),
  title: t(
    'Recalculate the payable amounts of all this partner’s bills?',
    '重新计算该合作方所有账单的应付？',
  ),
  about: t(
    'The payable amounts are recalculated from the bills, verification results and payments. No bill is changed. With many stations this takes a few minutes.',
    '会根据账单、核对和付款记录重新计算，不会更改账单。电站较多时需要几分钟。',
  ),
});
