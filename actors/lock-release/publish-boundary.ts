/**
 * The publish boundary: once a version is published, no failed submit may release its locks (LCK-13). This is checked
 * in three places, and each check is sufficient: before the work begins, before each batch, and in the UPDATE itself.
 * This file has the first check, and what is written if a release is refused (LCK-20, LCK-23).
 */
import { stopsAtPublishBoundary } from '../../src/domain/payments/locks/lock-release.ts';
import { isCurrentVersion } from '../../src/domain/payments/orders/payment-submit.ts';
import { taskError } from '../../src/domain/tasks/task-error.ts';
import type { TaskResult } from '../../src/engine/stage-handler.ts';
import { SelectionSession } from '../../src/store/entities/selection.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { ReleaseContext } from './context.ts';
import type { ReleaseProgress } from './progress.ts';

/** The session stores these two codes, to show why and in which phase it became invalid. */
export const INCIDENT_REASON = 'INVALID_REVISE_SESSION_PUBLISHED_INCIDENT';
export const INCIDENT_PHASE = 'AUTH_REVISE_INVARIANT_LOCK_RELEASE_AFTER_PUBLISH_REJECTED';

/** Whether the release must be refused: its reason is a failed or cancelled submit, but the version is published. */
export function isBeyondBoundary(context: ReleaseContext): boolean {
  const { identity, order, version } = context;
  const isPublished = isCurrentVersion(order, version) || version.versionBuildStatus === 'PUBLISHED';
  return stopsAtPublishBoundary(identity.lockReleaseReason) && isPublished;
}

/**
 * Cancels the task permanently. If the version revises an order, its session is marked as invalid, whatever the reason
 * of the release was (LCK-20).
 */
export async function refuseAtBoundary(
  tx: Transaction,
  context: ReleaseContext,
  progress: ReleaseProgress,
): Promise<TaskResult> {
  const { identity, order, version } = context;
  if (context.session.mode === 'REVISE') {
    const session = await tx.lock(SelectionSession, context.session.id);
    // If both order and version say so, the session's status is also corrected to that of a published submit.
    const isFullyPublished = isCurrentVersion(order, version) && version.versionBuildStatus === 'PUBLISHED';
    session?.markPublishIncident(INCIDENT_REASON, INCIDENT_PHASE, isFullyPublished);
  }
  const { releasedCount, batchCount } = progress;
  const values = { versionId: version.id, reason: identity.lockReleaseReason, releasedCount, batchCount };
  return {
    kind: 'cancelled',
    ...taskError(batchCount > 0 ? 'PUBLISHED_AFTER_RELEASE' : 'PUBLISHED', values),
  };
}
