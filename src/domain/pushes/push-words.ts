/** Words for the state of a push and its bills, the reasons, and what to do. */

import type { Actor } from '../overview/month-outcome-codes.ts';
import type { Words } from '../words.ts';
import type { PushState } from './funnel.ts';
import type { PlaceName } from './place.ts';
import type { RemedyCode } from './row-remedy.ts';

export const PUSH_STATE_WORDS: Words<PushState> = {
  IN_PROGRESS: { en: 'In progress', zh: '处理中' },
  // "Done" is the state of a paid bill.
  COMPLETE: { en: 'Accepted', zh: '已接收' },
  COMPLETE_WITH_EXCEPTIONS: { en: 'Done with exceptions', zh: '部分未通过' },
};

export const PLACE_WORDS: Words<PlaceName> = {
  INVALID: { en: 'Refused', zh: '拒收' },
  LOCKED: { en: 'Refused: being paid', zh: '拒收：正在付款' },
  STATION_PENDING: { en: 'Waiting to be stored', zh: '等待保存' },
  STATION_FAILED: { en: 'Could not be stored', zh: '保存失败' },
  STALE: { en: 'Older than the stored bill', zh: '早于已有的报送' },
  SUPERSEDED: { en: 'Replaced by a later push', zh: '已被后来的报送替换' },
  DIFF_PENDING: { en: 'Awaiting comparison', zh: '等待比对' },
  DIFF_FAILED: { en: 'Comparison failed', zh: '比对失败' },
  PAYMENT_DISABLED: { en: 'Paid by the partner', zh: '合作方自行付款' },
  ACCOUNT_PENDING: { en: 'Payable amount awaiting update', zh: '等待更新应付' },
  ACCOUNT_FAILED: { en: 'Payable amount could not be updated', zh: '更新应付失败' },
  SKIPPED: { en: 'Payable amount not updated', zh: '应付未更新' },
  SNAPSHOT_PENDING: { en: 'Snapshot awaiting update', zh: '等待更新快照' },
  SNAPSHOT_FAILED: { en: 'Snapshot could not be updated', zh: '更新快照失败' },
  // Such a bill can be paid: its snapshot is made when a clerk begins to select bills.
  NO_SNAPSHOT: { en: 'Done', zh: '完成' },
  CURRENT: { en: 'Done', zh: '完成' },
  CANCELLED: { en: 'Cancelled', zh: '已撤销' },
};

export const REMEDY_WORDS: Words<RemedyCode> = {
  NONE: { en: 'Nothing to do', zh: '无需处理' },
  WAIT: { en: 'Continues automatically', zh: '会自动继续' },
  CORRECT_AND_PUSH_AGAIN: { en: 'The partner corrects it and pushes again', zh: '请合作方改正后重新报送' },
  PUSH_AGAIN_AFTER_PAYMENT: {
    en: 'The partner pushes again after the payment',
    zh: '付款结束后请合作方重新报送',
  },
  PUSH_AGAIN: { en: 'The partner pushes again', zh: '请合作方重新报送' },
  COMPLETE_MAPPING_AND_RETRY: {
    en: 'Complete the station mapping, then retry',
    zh: '补全站号对照，然后重试',
  },
  CHECK_STATION_MAPPING: {
    en: 'Check the station number, or register the station',
    zh: '检查站号，或登记新电站',
  },
  RETRY_AFTER_PAYMENT: { en: 'An operator retries it after the payment', zh: '付款结束后请运维重试' },
  RETRY_TASK: { en: 'An operator checks the reason and retries', zh: '请运维查看原因并重试' },
  RESUME_TASK: { en: 'Its task is stopped; an operator resumes it', zh: '任务已停止，请运维恢复' },
};

export const ACTOR_WORDS: Words<Actor> = {
  PARTNER: { en: 'Partner acts', zh: '合作方处理' },
  CLERK: { en: 'Finance acts', zh: '财务处理' },
  OPERATOR: { en: 'An operator acts', zh: '运维处理' },
  NOBODY: { en: 'Nothing to do', zh: '无需处理' },
};
