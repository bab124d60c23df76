/**
 * The publish boundary: once a version is published, no failed submit may release its locks (LCK-13). This is checked
 * in three places, and each check is sufficient: before the work begins, before each batch, and in the UPDATE itself.
 * This file has the first check, and what is written if a release is refused (LCK-20, LCK-23).
 */
import { stopsAtPublishBoundary } from '../../src/domain/lock-release.ts';
import { SelectionSession } from '../../src/store/entities/payment.ts';
import type { Transaction } from '../../src/store/transaction.ts';
import type { TaskResult } from '../../src/tasks/stage-handler.ts';
import type { ReleaseContext } from './context.ts';
import { countsText, type ReleaseProgress } from './progress.ts';

export const INCIDENT_REASON = 'INVALID_REVISE_SESSION_PUBLISHED_INCIDENT';
export const INCIDENT_PHASE = 'AUTH_REVISE_INVARIANT_LOCK_RELEASE_AFTER_PUBLISH_REJECTED';

/** The first check. It uses the rows that the transaction has locked. */
export function isBeyondBoundary(context: ReleaseContext): boolean {
  const { identity, version } = context;
  const isPublished = isCurrentVersion(context) || version.versionBuildStatus === 'PUBLISHED';
  return stopsAtPublishBoundary(identity.lockReleaseReason) && isPublished;
}

/**
 * Cancels the task permanently. If the version is a revision, its session is marked, whatever the reason of the release
 * was (LCK-20).
 */
export async function refuseAtBoundary(
  tx: Transaction,
  context: ReleaseContext,
  progress: ReleaseProgress,
): Promise<TaskResult> {
  const { identity, version } = context;
  if (context.session.mode === 'REVISE') {
    const session = await tx.lock(SelectionSession, context.session.id);
    const continueCloseout = isCurrentVersion(context) && version.versionBuildStatus === 'PUBLISHED';
    session?.markPublishIncident(INCIDENT_REASON, INCIDENT_PHASE, continueCloseout);
  }
  const begun = progress.batchCount > 0;
  const before = begun ? `; before that: ${countsText(progress)}` : '; nothing was released';
  return {
    kind: 'cancelled',
    code: begun ? 'PUBLISHED_AFTER_RELEASE' : 'PUBLISHED',
    message: `Version ${version.id} is published: ${identity.lockReleaseReason} releases nothing of it${before}`,
  };
}

function isCurrentVersion({ order, version }: ReleaseContext): boolean {
  return order.currentPublishVersion === version.targetDataVersion;
}
