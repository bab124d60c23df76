/** Starts a bulk action after its preview. Its task does the work, even if the browser is closed (BLK-2). */

import { type BulkActionKind, bulkActionTaskCode, needsReason } from '../../domain/bulk/bulk-action.ts';
import { acceptSharedTask } from '../../engine/accept-tasks.ts';
import { RefusedError } from '../../errors/errors.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import { lockBulkAction, startAction } from '../../store/bulk/bulk-actions.ts';
import { sumItems } from '../../store/bulk/item-sums.ts';
import type { Store } from '../../store/store.ts';
import { type PreviewAnswers, requirePreviewAnswers } from './preview-questions.ts';

export interface Start extends PreviewAnswers {
  readonly actionId: string;
  readonly kind: BulkActionKind;
  readonly actor: string;
  readonly reason: string | null;
}

/**
 * If the same request arrives twice, the action is started only once.
 * @throws RefusedError
 */
export async function startBulkAction(store: Store, start: Start): Promise<void> {
  const { actionId, kind, actor, reason } = start;
  if (kind === 'VERIFY') await requirePreviewAnswers(store, start);
  await store.transaction('start bulk action', async (tx) => {
    const action = await lockBulkAction(tx, actionId);
    if (action === null || action.kind !== kind) throw noSuchAction(actionId);
    if (reason === null && needsReason(action)) throw reasonNeeded();
    if (action.startedBy !== null) {
      if (action.startedBy === actor && action.reason === reason) return;
      throw startedAlready(action.startedBy);
    }
    const totalsByItemState = await sumItems(tx, actionId);
    await startAction(tx, actionId, { startedBy: actor, reason });
    const taskCode = bulkActionTaskCode(actionId);
    await acceptSharedTask(tx, 'bulk-action', { taskCode, data: { actionId } });
    await recordOperation(tx, {
      actor,
      action: `BULK_${kind}`,
      target: actionId,
      before: null,
      after: { toChange: totalsByItemState.PENDING, leftOut: totalsByItemState.LEFT_OUT },
      reason,
    });
  });
}

export function noSuchAction(actionId: string): RefusedError {
  return new RefusedError('not-found', 'NO_SUCH_BULK_ACTION', {
    en: `There is no bulk action ${actionId.slice(0, 40)}. A preview that nobody confirms is kept for a day.`,
    zh: `批量操作 ${actionId.slice(0, 40)} 不存在。未确认的预览仅保留一天。`,
  });
}

/** The same status and code as for any other field that a body lacks. */
function reasonNeeded(): RefusedError {
  return new RefusedError('malformed', 'MALFORMED_BODY', {
    en: 'Give a reason. Only a preview with "comparison": "MATCHED" can be started without one.',
    zh: '请填写原因。只有仅含一致账单的预览（"comparison": "MATCHED"）可以不填原因。',
  });
}

function startedAlready(startedBy: string): RefusedError {
  return new RefusedError('conflict', 'STARTED_ALREADY', {
    en: `${startedBy} has started this bulk action already.`,
    zh: `${startedBy} 已启动此批量操作。`,
  });
}
