/** Why all payments are on hold (HLD-2). */

import type { Text } from '../../text.ts';
export const HOLD_CAUSES = [
  'RESTORE',
  'LOADED_DUMP',
  'COPIED_FOLDER',
  'REQUEST',
  'OTHER_SERVER',
  'LOST_DOWNLOAD',
] as const;
export type HoldCause = (typeof HOLD_CAUSES)[number];

export const HOLD_CAUSE_WORDS: Readonly<Record<HoldCause, Text>> = {
  RESTORE: { en: 'A backup was restored', zh: '已从备份恢复数据' },
  LOADED_DUMP: { en: 'The database was loaded from a dump', zh: '数据库已由导出文件重新载入' },
  COPIED_FOLDER: { en: 'The data folder is a copy', zh: '数据目录是一份副本' },
  REQUEST: { en: 'An admin requested the hold', zh: '管理员要求止付' },
  OTHER_SERVER: {
    en: 'The database server was replaced, and its data is out of date',
    zh: '数据库服务器已更换，且数据不是最新的',
  },
  LOST_DOWNLOAD: {
    en: 'The data lacks the download of a payment list or bank file',
    zh: '数据中缺少付款清单或银行文件的下载记录',
  },
};

/** Stands as the bank's reason in the bank result of a pending row (HLD-4). */
export const NO_RESULT_YET = '尚无最终结果 / No final result yet';

/** The verdicts on bank results of unknown payments, each with its next step (HLD-5). */
export const LOST_PAYMENT_WORDS = {
  FITS: { en: 'Exact match', zh: '完全吻合' },
  OLDEST_FITS: { en: 'Several months match; the oldest are shown', zh: '多个账期吻合，所列为最早的账期' },
  MOVED_NOTHING: {
    en: 'Failed or outdated; it will be dismissed',
    zh: '付款失败或该行已过时，将被忽略',
  },
  UNANSWERED: {
    en: 'No clear result: import the bank’s final file, or import it again and state that all were paid',
    zh: '没有明确结果：请导入最终的银行结果，或重新导入并确认全部成功',
  },
  OTHER_REPORTS: {
    en: 'The transfer has other bank results, or this result was reopened: decide by hand',
    zh: '同一笔还有其他结果，或被重新打开：请手工处理',
  },
  NO_PAYMENT: { en: 'Returned or failed: decide by hand', zh: '退票或付款失败：请手工处理' },
  MAY_BE_OLD: {
    en: 'No reference, and may be booked already: decide by hand',
    zh: '没有参考号，可能早已入账：请手工处理',
  },
  LIST_AT_BANK: {
    en: 'The station is on a payment list that has no results yet: import that list’s result file first',
    zh: '该电站在尚无结果的付款清单中：请先导入它的银行结果',
  },
  NO_MONTHS: {
    en: 'No payable months match: enter the lost payee, bills or verification first',
    zh: '没有吻合的可付账期：请先补录收款账户、账单或核对',
  },
  SEVERAL_STATIONS: {
    en: 'Several stations match: choose the months by hand',
    zh: '多个电站吻合：请手工指定账期',
  },
} as const;
export type LostPaymentVerdict = keyof typeof LOST_PAYMENT_WORDS;
