/** The exported columns of a request that a second person decides. */
import { column } from './headings.ts';

export const APPROVAL_COLUMNS = [
  'reason',
  'status',
  column('requestedBy', 'Requested by', '申请人'),
  'createTime',
  column('decidedBy', 'Decided by', '复核人'),
  column('decidedTime', 'Decided at', '复核时间'),
  column('decisionReason', 'Reason of the decision', '复核意见'),
] as const;
