/**
 * Explains each place (how far a pushed bill has come) to people who are responsible for the money. No text says that
 * anything was paid out (COV-4).
 */
import type { PlaceName } from '../../domain/pushes/place.ts';
import type { Words } from '../../domain/words.ts';

/** These texts follow "12 rows 1,795.97 CNY". */
export const PLACE_EXPLANATIONS: Words<PlaceName> = {
  CURRENT: { en: 'done: compared, and ready to be selected for payment', zh: '已完成：已比对，可供付款选单' },
  NO_SNAPSHOT: {
    en: 'done: compared; no selection session is open for the month',
    zh: '已完成：已比对，该账期没有打开的选单',
  },
  PAYMENT_DISABLED: {
    en: 'done: compared; the partner pays its households itself',
    zh: '已完成：已比对，由合作方自行付款',
  },
  SUPERSEDED: { en: 'replaced by a later push of the same bill', zh: '已被同一账单的后来报送替换' },
  STALE: { en: 'not saved: a newer version of the bill exists', zh: '未保存：已有更新版本的账单' },
  INVALID: { en: 'refused: invalid data', zh: '拒收：数据有误' },
  LOCKED: { en: 'refused: the month is being paid', zh: '拒收：该账期正在付款' },
  STATION_FAILED: { en: 'FAILED: the bills of the station were not saved', zh: '失败：电站账单未保存' },
  DIFF_FAILED: { en: 'FAILED: saved, but not compared', zh: '失败：已保存，但未比对' },
  ACCOUNT_FAILED: {
    en: 'FAILED: compared, but the account was not refreshed',
    zh: '失败：已比对，但账户未刷新',
  },
  SKIPPED: {
    en: 'SKIPPED: compared, but refreshing the account failed three times',
    zh: '跳过：已比对，但账户刷新失败三次',
  },
  SNAPSHOT_FAILED: {
    en: 'FAILED: refreshed, but the bill snapshot is out of date',
    zh: '失败：已刷新，但账单快照已过期',
  },
  CANCELLED: { en: 'CANCELLED by an operator', zh: '已由运维撤销' },
  STATION_PENDING: { en: 'in progress: waiting to be saved', zh: '处理中：等待保存' },
  DIFF_PENDING: { en: 'in progress: saved, waiting to be compared', zh: '处理中：已保存，等待比对' },
  ACCOUNT_PENDING: {
    en: 'in progress: compared, waiting for the account',
    zh: '处理中：已比对，等待账户刷新',
  },
  SNAPSHOT_PENDING: {
    en: 'in progress: account refreshed, waiting for the bill snapshot',
    zh: '处理中：账户已刷新，等待账单快照',
  },
};

/** The order of the lines in the summary of a push. */
export const PLACE_ORDER: readonly PlaceName[] = [
  // Done or replaced.
  'CURRENT',
  'NO_SNAPSHOT',
  'PAYMENT_DISABLED',
  'SUPERSEDED',
  'STALE',
  // These need a person.
  'INVALID',
  'LOCKED',
  'STATION_FAILED',
  'DIFF_FAILED',
  'ACCOUNT_FAILED',
  'SKIPPED',
  'SNAPSHOT_FAILED',
  'CANCELLED',
  // In progress.
  'STATION_PENDING',
  'DIFF_PENDING',
  'ACCOUNT_PENDING',
  'SNAPSHOT_PENDING',
];
