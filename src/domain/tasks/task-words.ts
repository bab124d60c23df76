/** Words for stages, tasks and slots. */

import type { Words } from '../words.ts';
import type { SlotState } from './engine-states.ts';
import type { StageName } from './stage.ts';
import type { TaskStatus } from './task-status.ts';

export const STAGE_WORDS: Words<StageName> = {
  'bill-station': { en: 'Store bills', zh: '保存账单' },
  'income-diff': { en: 'Compare bills', zh: '差异比对' },
  'account-shard': { en: 'Update payable amounts', zh: '更新应付' },
  'account-full': { en: 'Refresh all payable amounts', zh: '全量刷新应付' },
  'bill-snapshot': { en: 'Update snapshots', zh: '更新账单快照' },
  'payment-submit': { en: 'Payment submission', zh: '付款提交' },
  'lock-release': { en: 'Release bill locks', zh: '释放账单占用' },
  'session-cleanup': { en: 'Clean up sessions', zh: '清理选单' },
  'bulk-action': { en: 'Bulk actions', zh: '批量操作' },
  'mapping-import': { en: 'Import station mappings', zh: '导入站号对照' },
  import: { en: 'Check and import files', zh: '检查和导入文件' },
};

type TaskStatusName = keyof typeof TaskStatus;

export const TASK_STATUS_WORDS: Words<TaskStatusName> = {
  PENDING: { en: 'Waiting', zh: '等待' },
  RUNNING: { en: 'Running', zh: '运行中' },
  SUCCESS: { en: 'Succeeded', zh: '成功' },
  FAILED: { en: 'Failed', zh: '失败' },
  CANCELLED: { en: 'Cancelled', zh: '已撤销' },
};

export const SLOT_STATE_WORDS: Words<SlotState> = {
  FREE: { en: 'Free', zh: '空闲' },
  HELD: { en: 'In use', zh: '使用中' },
  EXPIRED: { en: 'Expired', zh: '已过期' },
};
