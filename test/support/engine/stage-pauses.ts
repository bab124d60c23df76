/** Pauses or resumes a stage. Unlike an operator's request, this writes no audit entry and wakes no worker. */
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import type { Store } from '../../../src/store/store.ts';
import * as control from '../../../src/store/tasks/stage-control.ts';

export async function setStagePaused(
  store: Store,
  stage: StageName,
  paused: boolean,
  actor: string,
): Promise<void> {
  await store.transaction('test', (tx) => control.setStagePaused(tx, stage, { paused, actor, reason: null }));
}
