/** Chinese texts for bulk actions: verifying many bills, and retrying failed work. */
import {
  BULK_KIND_WORDS,
  BULK_STATE_WORDS,
  ITEM_STATE_WORDS,
  LOST_VERIFICATION_WORDS,
  OBSTACLE_WORDS,
} from '../../../src/domain/bulk/bulk-words.ts';
import { wordsIn } from '../../../src/domain/words.ts';

export const bulk = {
  title: '批量操作',
  about: '一次核对许多账单，或重试所有失败的账单。最新的在前。',
  empty: '还没有批量操作。',
  kinds: wordsIn('zh', BULK_KIND_WORDS),
  states: wordsIn('zh', BULK_STATE_WORDS),
  itemStates: wordsIn('zh', ITEM_STATE_WORDS),
  lostVerifications: wordsIn('zh', LOST_VERIFICATION_WORDS),
  leftOutReason: (code: string) => OBSTACLE_WORDS[code]?.zh ?? code,
  kind: '操作',
  person: '操作人',
  time: '时间',
  why: '原因',
  total: '总计',
  done: '已处理',
  leftOut: '未处理',
  pending: '剩余',
  bills: (count: string, amount: string) => `${count} 张账单，${amount}`,
  preparing: '正在列出账单。账单很多时最多需要一分钟左右，请不要关闭本页。',
  listed: (count: string) => `已列出 ${count} 张。`,
  retryAll: '重试所有失败的…',
  retryThese: '重试这些…',
  retryReason: '重试所有因此失败的…',
  previewOf: {
    VERIFY: (count: string, amount: string) => `核对这 ${count} 张账单？共 ${amount}`,
    RETRY: (count: string, amount: string) => `重试这 ${count} 张账单？共 ${amount}`,
  },
  nothingYet: '现在还没有任何变更。确认后只处理下面这些账单，确认前发生变更的账单不会处理。',
  nothingToDo: '这些账单都不能处理，原因如下。',
  willBeLeftOut: (count: string, amount: string) => `${count} 张账单不会处理，共 ${amount}`,
  differing: (count: string, amount: string) =>
    `其中 ${count} 张账单与我方账单不一致，或我方没有对应账单，共 ${amount}。请确认后再核对。`,
  chosenFrom: '查看所选的列表',
  compared: '比对',
  start: { VERIFY: '全部核对', RETRY: '全部重试' },
  startAbout: {
    VERIFY: (count: string, amount: string) =>
      `${count} 张账单将标为已核对，共 ${amount}。可以关闭页面，核对会继续。`,
    RETRY: (count: string, amount: string) =>
      `${count} 张账单将重新处理，共 ${amount}。可以关闭页面，处理会继续。`,
  },
  stop: '停止',
  stopAbout: '已处理的保持不变。以后可以继续。',
  resume: '继续',
  resumeAbout: '从停止的地方继续。',
  progress: '进度',
  startedBy: (person: string, time: string) => `${person}，${time}`,
  places: '重试的账单现在在哪里',
  items: '账单',
  noItems: '没有这样的账单。',
  result: '结果',
  noBill: '没有账单的任务',
};
