/** Words for bulk actions. */

import type { LostVerification } from '../ledger/verification.ts';
import { REASON_WORDS } from '../pushes/reason-words.ts';
import type { Words } from '../words.ts';
import type { BulkActionKind, BulkActionState, ItemStateName } from './bulk-action.ts';

export const BULK_KIND_WORDS: Words<BulkActionKind> = {
  VERIFY: { en: 'Verification', zh: '批量核对' },
  RETRY: { en: 'Retry', zh: '批量重试' },
};

export const BULK_STATE_WORDS: Words<BulkActionState> = {
  PREVIEW: { en: 'Preview', zh: '预览' },
  RUNNING: { en: 'Running', zh: '进行中' },
  STOPPING: { en: 'Stopping', zh: '正在停止' },
  STOPPED: { en: 'Stopped', zh: '已停止' },
  DONE: { en: 'Done', zh: '已完成' },
  CANCELLED: { en: 'Cancelled', zh: '已撤销' },
  FAILED: { en: 'Interrupted', zh: '已中断' },
};

export const ITEM_STATE_WORDS: Words<ItemStateName> = {
  PENDING: { en: 'To do', zh: '待处理' },
  DONE: { en: 'Done', zh: '已处理' },
  LEFT_OUT: { en: 'Left out', zh: '未处理' },
};

/** Why an item was left out: the state of its bill or task, or the error when it was processed. */
export const OBSTACLE_WORDS: Words = {
  ...REASON_WORDS,
  PUSHED_AGAIN: {
    en: 'the partner sent this bill again after the preview; check the new figures',
    zh: '预览后又被重新报送，请检查新的数据',
  },
  CHANGED_SINCE: {
    en: 'the bill has changed since the preview; check it again',
    zh: '预览后已变更，请重新核对',
  },
  REJECTED_BEFORE: {
    en: 'this bill was rejected before; check it on its own',
    zh: '曾被判为不合格，请单独核对',
  },
  IGNORED_FIELD: {
    en: 'the push has a number for this bill in a field that was not read; see the push’s page, or check the bill on its own',
    zh: '报送中未读取的字段有数字，请查看该次报送，或单独核对',
  },
  REJECTED_NOT_INCLUDED: {
    en: 'this bill was rejected before, and needs a separate confirmation',
    zh: '曾被判为不合格，须另行勾选',
  },
  OURS_IS_HIGHER: {
    en: 'our amount is above the partner’s, which needs a separate confirmation',
    zh: '我方金额高于合作方，须另行勾选',
  },
  REASON_NEEDED: { en: 'the partner’s bill no longer matches our bill', zh: '与我方账单不再一致' },
  ALREADY_GIVEN: { en: 'verified already', zh: '已经核对过' },
  NO_SUCH_BILL: { en: 'the bill was deleted', zh: '账单已删除' },
  NO_DIFFERENCE: {
    en: 'the partner’s bill has not been compared with our bill yet',
    zh: '还没有与我方账单比对',
  },
  DIFFERENCE_BEHIND: {
    en: 'the partner’s bill is being compared with our bill; try again later',
    zh: '正在与我方账单比对，请稍后再试',
  },
  NO_BILL_OF_OURS: { en: 'we have no bill for this station and month', zh: '我方没有账单' },
  OUR_RENT_COUNTS_ANYWAY: {
    en: 'you do not need to choose our amount: the payments that this partner requests are always checked against the rent in our own bills',
    zh: '按拟付租金付款，本就以我方租金为准',
  },
  PAYMENT_NOT_ENABLED: { en: 'the partner pays the household directly', zh: '合作方自行付款' },
  TASK_STOPPED: { en: 'the task is stopped; resume it first', zh: '任务已停止，请先恢复任务' },
  TASK_CANCELLED: { en: 'the task was cancelled', zh: '任务已撤销' },
};

export const LOST_VERIFICATION_WORDS: Words<LostVerification> = {
  PUSHED_AGAIN: { en: 'Verification lost: pushed again', zh: '重新报送后失去核对' },
  BASIS_CHANGED: { en: 'Verification lost: the payment basis changed', zh: '付款依据变更后失去核对' },
  PERIOD_CHANGED: {
    en: 'Verification lost when its period stopped matching the lease',
    zh: '曾因整期合计与租约租金不一致而失去核对',
  },
  PLATFORM_BILL_CHANGED: { en: 'Verification lost: our bill changed', zh: '我方账单变更后失去核对' },
};
