/** Texts for bulk actions: verifying many bills, and retrying failed work. */
import {
  BULK_KIND_WORDS,
  BULK_STATE_WORDS,
  ITEM_STATE_WORDS,
  LOST_VERIFICATION_WORDS,
  OBSTACLE_WORDS,
} from '../../../src/domain/bulk/bulk-words.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import { counted } from '../texts/counted.ts';
import type { Say } from '../texts/say.ts';

const bills = (count: string) => counted(count, 'bill');
const these = (count: string) => (count === '1' ? 'this bill' : `these ${count} bills`);

export const bulk = (t: Say, language: Language) => ({
  title: t('Bulk actions', '批量操作'),
  about: t(
    'Verify many bills at once, or retry all bills whose processing failed. Newest first.',
    '一次核对许多账单，或重试所有失败的账单。最新的在前。',
  ),
  empty: t('There are no bulk actions yet.', '还没有批量操作。'),
  kinds: wordsIn(language, BULK_KIND_WORDS),
  states: wordsIn(language, BULK_STATE_WORDS),
  itemStates: wordsIn(language, ITEM_STATE_WORDS),
  lostVerifications: wordsIn(language, LOST_VERIFICATION_WORDS),
  leftOutReason: (code: string) => OBSTACLE_WORDS[code]?.[language] ?? code,
  kind: t('Action', '操作'),
  person: t('User', '操作人'),
  time: t('Time', '时间'),
  why: t('Reason', '原因'),
  total: t('Total', '总计'),
  done: t('Done', '已处理'),
  leftOut: t('Left out', '未处理'),
  pending: t('Remaining', '剩余'),
  bills: (count: string, amount: string) => t(`${bills(count)}, ${amount}`, `${count} 张账单，${amount}`),
  preparing: t(
    'Listing the bills. A large month can take up to a minute; keep this page open.',
    '正在列出账单。账单很多时最多需要一分钟左右，请不要关闭本页。',
  ),
  listed: (count: string) => t(`Bills listed so far: ${count}.`, `已列出 ${count} 张。`),
  retryAll: t('Retry all that failed…', '重试所有失败的…'),
  retryThese: t('Retry these…', '重试这些…'),
  retryReason: t('Retry all that failed for this reason…', '重试所有因此失败的…'),
  previewOf: {
    VERIFY: t(
      (count, amount) => `Verify ${these(count)}? ${amount} in total`,
      (count: string, amount: string) => `核对这 ${count} 张账单？共 ${amount}`,
    ),
    RETRY: t(
      (count, amount) => `Retry ${these(count)}? ${amount} in total`,
      (count: string, amount: string) => `重试这 ${count} 张账单？共 ${amount}`,
    ),
  },
  nothingYet: t(
    'Nothing has changed yet. When you confirm, only these bills are processed. Bills that change before that are left out.',
    '现在还没有任何变更。确认后只处理下面这些账单，确认前发生变更的账单不会处理。',
  ),
  nothingToDo: t(
    'None of these bills can be processed, for the reasons below.',
    '这些账单都不能处理，原因如下。',
  ),
  willBeLeftOut: (count: string, amount: string) =>
    t(`${bills(count)} will be left out, ${amount} in total`, `${count} 张账单不会处理，共 ${amount}`),
  differing: (count: string, amount: string) =>
    t(
      `${bills(count)} of these differ from our bills or have none on our side, ${amount} in total. Check them before you verify.`,
      `其中 ${count} 张账单与我方账单不一致，或我方没有对应账单，共 ${amount}。请确认后再核对。`,
    ),
  exceptions: {
    rejectedBefore: t(
      'Rejected before: pay these bills at our amount too',
      '曾被判为不合格的账单，也按我方金额付款',
    ),
    oursHigher: t(
      'Our amount is higher: pay it although the partner has billed less',
      '我方金额更高的账单，也按我方金额付款（多于合作方所报）',
    ),
  },
  chosenFrom: t('Show the list behind this selection', '查看所选的列表'),
  compared: t('Comparison', '比对'),
  start: { VERIFY: t('Verify all', '全部核对'), RETRY: t('Retry all', '全部重试') },
  startAbout: {
    VERIFY: t(
      (count, amount) =>
        `${bills(count)} will be marked as verified, ${amount} in total. You can close the page; processing continues.`,
      (count: string, amount: string) =>
        `${count} 张账单将标为已核对，共 ${amount}。可以关闭页面，核对会继续。`,
    ),
    RETRY: t(
      (count, amount) =>
        `${bills(count)} will be processed again, ${amount} in total. You can close the page; processing continues.`,
      (count: string, amount: string) =>
        `${count} 张账单将重新处理，共 ${amount}。可以关闭页面，处理会继续。`,
    ),
  },
  stop: t('Stop', '停止'),
  stopAbout: t(
    'Bills that were already processed stay as they are. You can resume later.',
    '已处理的保持不变。以后可以继续。',
  ),
  resume: t('Resume', '继续'),
  resumeAbout: t('Processing continues from where it stopped.', '从停止的地方继续。'),
  progress: t('Progress', '进度'),
  startedBy: (person: string, time: string) => t(`${person}, ${time}`, `${person}，${time}`),
  places: t('Processing status of the retried bills', '重试的账单现在在哪里'),
  items: t('Bills', '账单'),
  noItems: t('There are no such bills.', '没有这样的账单。'),
  result: t('Result', '结果'),
  noBill: t('A task without bills', '没有账单的任务'),
});
