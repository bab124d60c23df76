/** Texts for pushes. */
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

export const pushes = (t: Say) => ({
  title: t('Pushes', '报送'),
  about: t(
    'A push is one delivery of bills from a partner. The newest pushes are first.',
    '合作方送来的账单，最新的在前。',
  ),
  empty: t('No push matches these filters.', '没有符合条件的报送。'),
  push: t('Push', '报送'),
  time: t('Time', '时间'),
  state: t('Result', '结果'),
  received: t('Bills received', '收到账单'),
  attention: t('With errors', '其中未通过'),
});

export const push = (t: Say) => ({
  title: (partner: string, id: string) => t(`${partner} · Push ${id}`, `${partner} · 报送 ${id}`),
  sent: (time: string) => t(`Received ${time}`, `${time}收到`),
  allThrough: (bills: string, amount: string) =>
    t(
      `All bills were processed: ${counted(bills, 'bill')}, ${amount}.`,
      `全部通过：${bills} 张账单，${amount}。`,
    ),
  doneWithSomeEnded: (bills: string, amount: string) =>
    t(
      `Done: ${counted(bills, 'bill')} processed, ${amount}.`,
      `处理完成，${bills} 张账单已通过，共 ${amount}。`,
    ),
  allStale: t(
    'This push changed no bill: we already have newer versions of all its bills.',
    '这次报送没有改变任何账单：都早于已有的报送。',
  ),
  lowerVersion: t(
    'The stored bills have a higher version number (dataVersion). To replace them, the partner must push the bills again with a higher version number.',
    '原因：已保存的账单有更高的版本号（dataVersion）。如需替换，请合作方提高版本号后重新报送。',
  ),
  nothingNew: t('Done. This push did not change what is payable.', '处理完成，没有账单因此改变应付。'),
  ended: (bills: string, amount: string, why: string) =>
    t(`${counted(bills, 'bill')} (${amount}): ${why}`, `${bills} 张账单（${amount}）：${why}`),
  partly: (bills: string, amount: string) =>
    t(
      `${counted(bills, 'bill')} with errors, ${amount} in total.`,
      `${bills} 张账单没有通过，共 ${amount}。`,
    ),
  running: (bills: string) =>
    t(`In progress: ${counted(bills, 'bill')} left.`, `正在处理，还有 ${bills} 张账单。`),
  stopped: (since: string) =>
    t(
      `Processing of some bills has been stopped since ${since}. They wait until an operator resumes it.`,
      `部分账单自${since}起停止处理，须由运维恢复后才会继续。`,
    ),
  toStopped: t('Show the stopped tasks', '查看已停止的任务'),
  funnel: t('Bills and amounts at each processing step', '每一张账单、每一分钱到了哪里'),
  onTheWay: (bills: string) => t(`${bills} in progress`, `${bills} 张处理中`),
  steps: {
    requested: t('Received', '收到'),
    valid: t('Data correct', '数据正确'),
    unlocked: t('Not in a payment order', '不在付款单中'),
    committed: t('Accepted', '已接收'),
    inDifference: t('Compared with our bills', '已与我方账单比对'),
    paymentEnabled: t('To be paid by us', '由我方付款'),
    refreshed: t('Payable amount updated', '应付已更新'),
    snapshotCurrent: t('Ready to select for payment', '可供付款'),
  },
  taken: t('Accepted', '已接收'),
  stuck: (bills: string) =>
    t(
      `Accepted, but not fully processed: ${counted(bills, 'bill')}; see below.`,
      `已接收的账单中，${bills} 张还没有通过，原因见下表。`,
    ),
  failed: t('Rooftally could not process it', '系统未能处理'),
  toBills: t('See the partner’s bills', '查看该合作方的账单'),
  rows: t('Bills with errors', '没有通过的账单'),
  everyRow: t('All bills', '全部账单'),
  rowsFor: (what: string) => t(`Bills: ${what}`, `账单：${what}`),
  allRows: t('Show all with errors', '显示全部未通过'),
  noRows: t('There are no such bills.', '没有这样的账单。'),
  retired: t(
    'The retention period of this push has ended. Its totals are kept, but its individual bills are no longer listed.',
    '这次报送已过保存期限，只保留合计，不再列出单张账单。',
  ),
  station: t('Station', '电站'),
  month: t('Month', '账期'),
  rent: t('Rent', '租金'),
  reason: t('Reason', '原因'),
  remedy: t('What to do', '怎么办'),
  field: (pointer: string) => t(`At ${pointer}`, `位置：${pointer}`),
  replaced: (id: string) => t(`Replaced by push ${id}`, `已被报送 ${id} 替换`),
});

export const ignoredFields = (t: Say) => ({
  title: t('Fields that were not read', '未读取的字段'),
  waiting: t(
    'Bills with a number in such a field are not verified automatically or in bulk until a clerk answers.',
    '回答之前，这些字段中有数字的账单不会自动核对，也不能批量核对。',
  ),
  ifItMatters: t(
    'Bills with a number in a field that affects the amount keep waiting. Ask the partner to send them again, with the amount as a deduction or frozen amount. You can also verify or reject them one by one.',
    '在影响金额的字段中有数字的账单会继续等待。请合作方把该金额填为抵扣或冻结金额，重新报送。也可以逐张核对或判为不合格。',
  ),
  field: t('Field', '字段'),
  bills: t('Bills with a number', '有数字的账单'),
  examples: t('Examples', '示例'),
  answer: t('Effect', '影响'),
  open: t('Awaits an answer', '待回答'),
  noNumber: t('No question', '无需回答'),
  tooMany: t(
    'Too many fields to name. Verify these bills one by one, or have them sent again with fewer fields.',
    '字段过多，无法逐一列出。请逐张核对这些账单，或请合作方减少字段后重新报送。',
  ),
  give: t('Answer…', '回答…'),
  change: t('Change the answers…', '更改回答…'),
  question: t('Do these fields affect the amount to pay?', '这些字段是否影响应付金额？'),
  about: t(
    'Each answer also applies to the partner’s later pushes. Ask the partner if you do not know a field.',
    '回答同样适用于该合作方以后的报送。不了解某个字段时，请询问合作方。',
  ),
  save: t('Save the answers', '保存回答'),
  saved: t('The answers were saved.', '回答已保存。'),
});
