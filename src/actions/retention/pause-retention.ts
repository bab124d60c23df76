/** Pauses or resumes the removal of old data (RET-1). The job checks the stored pause before each piece of work. */

import { RETENTION_JOB } from '../../domain/retention/retention.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import type { Store } from '../../store/store.ts';
import { setJobPaused } from '../../store/tasks/job-control.ts';
import type { PauseChange } from '../../store/tasks/pauses.ts';

export function changeRetentionPause(store: Store, change: PauseChange): Promise<void> {
  const { paused, actor, reason } = change;
  return store.transaction('pause retention', async (tx) => {
    const before = { paused: await setJobPaused(tx, RETENTION_JOB, change) };
    const action = paused ? 'RETENTION_PAUSE' : 'RETENTION_RESUME';
    await recordOperation(tx, { actor, action, target: RETENTION_JOB, before, after: { paused }, reason });
  });
}
