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
