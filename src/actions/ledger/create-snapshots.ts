/**
 * Creates snapshots that are missing, for an operator or because a payment session was opened (SNP-3). A request leaves
 * one task for each month that lacks snapshots. The snapshot stage runs it in steps, along the month's differences.
 *
 * Next: `work` in `actors/snapshot.ts`, which calls `planCreationSteps`, locks the guards, and calls `runCreationSteps`.
 */

import { randomUUID } from 'node:crypto';
import { routeOf } from '../../../queues/route.ts';
import { NO_PUSH } from '../../domain/ids.ts';
import { snapshotCreationCode, snapshotCreationKey } from '../../domain/tasks/task-codes.ts';
import { acceptTasks } from '../../engine/accept-tasks.ts';
import type { ClaimedTask, TaskResult } from '../../engine/stage-handler.ts';
import { recordOperation } from '../../store/audit/operation-audit.ts';
import {
  type CreationProgress,
  type CreationTaskData,
  countMissingSnapshots,
  insertSnapshots,
  listNextDifferences,
} from '../../store/ledger/missing-snapshots.ts';
import { findPartner } from '../../store/partners/partners.ts';
import type { Store } from '../../store/store.ts';
import { lockClaimedTask, recordProgressIfRunning } from '../../store/tasks/running-tasks.ts';
import type { Transaction } from '../../store/transaction.ts';
import { noSuchPartner } from './refusals.ts';

export interface SnapshotsToCreate {
  readonly partnerOrgId: string;
  readonly months: readonly string[];
  /** The cause of the request, such as `PAYMENT_SESSION`. It is stored in the tasks' data. */
  readonly source: string;
}

/** How many differences one transaction looks at. The tasks of a batch share this number. */
const DIFFERENCES_PER_STEP = 1000;

/** Like `createSnapshots`, with an entry in the audit. @throws RefusedError `NO_SUCH_PARTNER` */
export async function createSnapshotsForOperator(
  store: Store,
  requested: Omit<SnapshotsToCreate, 'source'>,
  actor: string,
): Promise<number> {
  const { partnerOrgId, months } = requested;
  if ((await findPartner(store, partnerOrgId)) === null) throw noSuchPartner(partnerOrgId);
  const after = { partnerOrgId, months, mode: 'CREATE' };
  await recordOperation(store, {
    actor,
    action: 'SNAPSHOT_CREATE',
    target: partnerOrgId,
    before: null,
    after,
    reason: null,
  });
  return createSnapshots(store, { partnerOrgId, months, source: 'OPERATOR' });
}

/** @returns for how many platform stations snapshots were requested. The snapshot stage creates them. */
export async function createSnapshots(store: Store, requested: SnapshotsToCreate): Promise<number> {
  const { partnerOrgId, source } = requested;
  const { stations, months } = await countMissingSnapshots(store, partnerOrgId, requested.months);
  if (months.length === 0) return 0;
  const { stage, taskType, attemptsMax } = routeOf('bill-snapshot');
  const requestId = randomUUID();
  const seeds = months.map((ofMonth) => ({
    stage,
    taskType,
    taskCode: snapshotCreationCode(partnerOrgId, ofMonth.month, requestId),
    businessKey: snapshotCreationKey(partnerOrgId, ofMonth.month),
    data: { mode: 'CREATE_MONTH', partnerOrgId, ...ofMonth, source } satisfies CreationTaskData,
    partnerOrgId,
    pushId: NO_PUSH,
    maxRetryCount: attemptsMax,
  }));
  await store.transaction('request snapshots', (tx) => acceptTasks(tx, seeds));
  return stations;
}

/** The other tasks of the snapshot stage belong to one station each. */
export function isCreationTask(task: ClaimedTask): boolean {
  return (task.taskData as Partial<CreationTaskData> | null)?.mode === 'CREATE_MONTH';
}

interface CreationStep {
  readonly task: ClaimedTask;
  /** The differences that get a snapshot in this step. */
  readonly missing: readonly {
    readonly id: string;
    readonly stationId: string;
    readonly shareMonth: string;
  }[];
  /** The progress after this step. */
  readonly progress: CreationProgress;
  readonly isLast: boolean;
}

/** Finds the next snapshots of each task. Nothing is written, because their guards must be locked first (ENG-17). */
export async function planCreationSteps(
  tx: Transaction,
  tasks: readonly ClaimedTask[],
): Promise<CreationStep[]> {
  const limit = Math.ceil(DIFFERENCES_PER_STEP / tasks.length);
  const steps: CreationStep[] = [];
  for (const task of tasks) {
    const data = task.taskData as CreationTaskData;
    // The claimed task still has the progress of its first step.
    const earlier = (await lockClaimedTask(tx, task)).result as CreationProgress | null;
    const fromId = earlier?.nextDifferenceId ?? data.firstDifferenceId;
    // One more difference shows where the next step begins.
    const differences = await listNextDifferences(tx, data, { fromId, limit: limit + 1 });
    const next = differences[limit];
    const missing = differences.slice(0, limit).filter(({ isMissing }) => Number(isMissing) === 1);
    const progress = {
      nextDifferenceId: next?.id ?? fromId,
      created: (earlier?.created ?? 0) + missing.length,
    };
    steps.push({ task, missing, progress, isLast: next === undefined });
  }
  return steps;
}

/** The caller has locked the guards of the steps' stations. @returns the result of each task, with its id */
export async function runCreationSteps(
  tx: Transaction,
  steps: readonly CreationStep[],
): Promise<[string, TaskResult][]> {
  const results: [string, TaskResult][] = [];
  for (const { task, missing, progress, isLast } of steps) {
    await insertSnapshots(
      tx,
      task,
      missing.map(({ id }) => id),
    );
    if (isLast) {
      results.push([
        task.id,
        { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: { created: progress.created } },
      ]);
    } else {
      await recordProgressIfRunning(tx, task, progress);
      results.push([task.id, { kind: 'continues' }]);
    }
  }
  return results;
}
