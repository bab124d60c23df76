/**
 * Snapshot stage: updates the snapshots of platform stations, the figures from which bills are selected for payment
 * (SNP rules).
 *
 * Each station of a partner has one task, which is used again and again. Each new request raises its generation. If
 * this happens while the task runs, it runs once more (`succeeded-unless-renewed`).
 *
 * A creation task belongs to a month instead, and creates its missing snapshots in steps (`create-snapshots.ts`).
 *
 * Reads: differences, partner bills.
 * Writes: existing snapshots, missing ones if requested, places.
 * Next: nothing; this is the last stage of a pushed bill.
 * Protected by: slot, guards of the platform stations, generation of the request.
 */

import {
  isCreationTask,
  planCreationSteps,
  runCreationSteps,
} from '../src/actions/ledger/create-snapshots.ts';
import { earlierMonth } from '../src/domain/month.ts';
import { WAITING_FOR_SNAPSHOT } from '../src/domain/pushes/place.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskLeases,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import type { Failure } from '../src/errors/errors.ts';
import { resetRetriesIfRenewed, type SnapshotTaskData } from '../src/store/ledger/snapshot-requests.ts';
import {
  insertMissingSnapshots,
  refreshExistingSnapshots,
  type SnapshotRefresh,
} from '../src/store/ledger/snapshots.ts';
import { endSnapshotRows, moveSnapshotWaiters, type PlaceMove } from '../src/store/pushes/places.ts';
import type { Store } from '../src/store/store.ts';
import {
  guardFromMonth,
  guardText,
  lockGuards,
  NO_MONTH,
  platformStationGuard,
  probeGuards,
} from '../src/store/tasks/guards.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';

export function snapshotActor(store: Store): StageHandler {
  const takeLeases = (tasks: readonly ClaimedTask[]) => passOverHeldGuards(store, tasks);
  return { stage: 'bill-snapshot' satisfies StageName, takeLeases, work, onFailure, onStatusChange };
}

/** The stage takes no leases, but a held guard must not delay the other tasks of a batch (ENG-18). */
async function passOverHeldGuards(store: Store, tasks: readonly ClaimedTask[]): Promise<TaskLeases> {
  const release = async () => {};
  if (tasks.length === 1) return { busy: [], release };
  const guardOf = (task: ClaimedTask) => platformStationGuard(refreshOf(task).platformStationId);
  const ofStations = tasks.filter((task) => !isCreationTask(task));
  const { held } = await probeGuards(store, ofStations.map(guardOf));
  return { busy: ofStations.filter((task) => held.has(guardText(guardOf(task)))), release };
}

async function work(tx: Transaction, batch: readonly ClaimedTask[]): Promise<TaskResults> {
  // 1. Lock the guards of the stations.
  const creationSteps = await planCreationSteps(tx, batch.filter(isCreationTask));
  const tasks = batch.filter((task) => !isCreationTask(task));
  const refreshes = tasks.map(refreshOf);
  const guards = [
    ...refreshes.map(({ platformStationId, months }) =>
      guardFromMonth(platformStationId, months.reduce(earlierMonth, NO_MONTH)),
    ),
    ...creationSteps.flatMap(({ missing }) =>
      missing.map((one) => guardFromMonth(one.stationId, one.shareMonth)),
    ),
  ];
  await lockGuards(
    tx,
    guards.map((guard) => ({ ...guard, keepsAccounts: true })),
  );

  // Special case: create missing snapshots. Opening a selection session requests this for whole months. The example
  // data and tasks of earlier releases request it for single stations.
  const creationResults = await runCreationSteps(tx, creationSteps);
  await insertMissingSnapshots(tx, tasks.map(creationOf));

  // 2. Copy the present figures into the snapshots that exist.
  await refreshExistingSnapshots(tx, refreshes);

  // 3. Move the pushed bills to their last place: CURRENT; NO_SNAPSHOT if their month has no snapshot yet; or
  //    SUPERSEDED if a later push has replaced them.
  await endSnapshotRows(tx, refreshes);
  const result: TaskResult = { kind: 'succeeded-unless-renewed' };
  return new Map([...creationResults, ...tasks.map((task) => [task.id, result] as const)]);
}

/** If a new request arrived while the task was running, the failure does not count, and the task runs again (SNP-2). */
async function onFailure(tx: Transaction, task: ClaimedTask, failure: Failure): Promise<TaskResult> {
  if (await resetRetriesIfRenewed(tx, task)) return { kind: 'postponed', dueInMs: 0 };
  return { kind: 'failed', failure };
}

/** The pushed bills that wait for the task follow its status. `leftAt` is the step of the funnel that they missed. */
async function onStatusChange(
  tx: Transaction,
  task: TaskRow,
  change: StatusChange,
  reason: string,
): Promise<void> {
  const moves: Record<StatusChange, PlaceMove> = {
    FAILED: { from: ['SNAPSHOT_PENDING'], to: 'SNAPSHOT_FAILED', leftAt: 'snapshotCurrent', reason },
    CANCELLED: {
      from: WAITING_FOR_SNAPSHOT,
      to: 'CANCELLED',
      leftAt: 'snapshotCurrent',
      reason,
    },
    REOPENED: { from: ['SNAPSHOT_FAILED'], to: 'SNAPSHOT_PENDING', leftAt: null, reason: null },
  };
  await moveSnapshotWaiters(tx, task.id, moves[change]);
}

/** Contains the generation that was claimed. Another run answers later requests (SNP-2). */
function refreshOf(task: ClaimedTask): SnapshotRefresh {
  const { partnerOrgId, platformStationId, months } = task.taskData as SnapshotTaskData;
  return { taskId: task.id, generation: task.requestGeneration, partnerOrgId, platformStationId, months };
}

/** The months for which missing snapshots are created; none if only existing ones are refreshed (SNP-3). */
function creationOf(task: ClaimedTask) {
  const { partnerOrgId, platformStationId, createMonths } = task.taskData as SnapshotTaskData;
  return { partnerOrgId, platformStationId, months: createMonths ?? [] };
}
