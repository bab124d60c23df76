/**
 * Lets the questions that release 0.6.0 has left waiting stop payment too (IMP-65). That release stored a row's question
 * without its station, and only when the import ended. The job runs once, and payment lists wait for it (RUN-60).
 */
import { inSteps } from '../../../domain/in-steps.ts';
import { convertOnce } from '../../../engine/scheduler/convert-once.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import {
  bindLines,
  deleteUnboundRows,
  listEarlierReviews,
  listUnboundLines,
  markBound,
} from '../../../store/imports/earlier-questions.ts';
import { lockImport, type StoredImport } from '../../../store/imports/imports.ts';
import type { Store } from '../../../store/store.ts';
import { lockGuards, platformStationGuard } from '../../../store/tasks/guards.ts';
import type { Transaction } from '../../../store/transaction.ts';
import { findRoofsOfLines } from '../review/roofs-of-rows.ts';
import { keepRowsOfOpenQuestions } from '../review/waiting-rows.ts';

const STEP_SIZE = 500;

export function bindEarlierQuestions(): BackgroundJob {
  return convertOnce('bind-earlier-questions', bindAll);
}

async function bindAll(store: Store, stopping: AbortSignal): Promise<void> {
  for (const id of await listEarlierReviews(store)) {
    stopping.throwIfAborted();
    await store.transaction('bind earlier questions', async (tx) => {
      const stored = await lockImport(tx, id);
      if (stored?.isComplete === 1 && stored.layout !== null && !stored.layout.bindsQuestions)
        await bindQuestions(tx, stored);
    });
  }
}

async function bindQuestions(tx: Transaction, stored: StoredImport): Promise<void> {
  const isPreview = stored.endTime === null;
  if (isPreview && stored.choices?.declinedBy === undefined) await keepRowsOfOpenQuestions(tx, stored);
  const bound = [];
  for (const step of inSteps(await listUnboundLines(tx, stored.id), STEP_SIZE)) {
    const ids = await findRoofsOfLines(tx, stored, step);
    for (const [at, { lineNo }] of step.entries())
      if (ids[at] != null) bound.push({ lineNo, stationId: ids[at] });
  }
  await lockGuards(
    tx,
    bound.map(({ stationId }) => ({ key: platformStationGuard(stationId) })),
  );
  await bindLines(tx, stored.id, bound);
  // The other rows of a preview begin to wait when its import ends.
  if (isPreview) await deleteUnboundRows(tx, stored.id);
  await markBound(tx, stored.id);
}
