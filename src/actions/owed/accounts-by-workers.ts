/**
 * Lets workers calculate the accounts of many marked stations (OWE-8), as the parts of a bulk action (ENG-23). The tasks
 * only help: a station stays marked until it is calculated, and the scheduler does what they leave.
 */

import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { UNDIVIDED_MAX } from '../../domain/tasks/parts.ts';
import { taskError } from '../../domain/tasks/task-error.ts';
import { TaskStatus } from '../../domain/tasks/task-status.ts';
import { acceptSharedTask } from '../../engine/accept-tasks.ts';
import type { DivisibleWork } from '../../engine/parts.ts';
import { listPartnersOfStations, listStaleStations } from '../../store/owed/stale-stations.ts';
import type { Store } from '../../store/store.ts';
import { findTaskState, replaceDataIfRunning } from '../../store/tasks/parts.ts';
import type { TaskRow } from '../../store/tasks/tasks.ts';
import { cancelIfWaiting } from '../../store/tasks/waiting-tasks.ts';
import type { Transaction } from '../../store/transaction.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import { renewStations } from './renew-stations.ts';

/** One task at a time has so many, so that a person's bulk action waits for seconds at most. */
const STATIONS_OF_TASK = 4_000;
const LOOK_EVERY_MS = 100;
/** The workers may be gone, or their stage may be paused. */
const WAIT_MAX_MS = { toBegin: 10_000, toEnd: 300_000 };

export function stationsIn(taskData: unknown): readonly string[] | null {
  return (taskData as { readonly accountsOf?: string[] } | null)?.accountsOf ?? null;
}

/** Returns when few stations are marked, or when the workers do not get on. */
export async function renewByWorkers(store: Store, stopping: AbortSignal): Promise<void> {
  for (let given = new Set<string>(); !stopping.aborted;) {
    const accountsOf = await listStaleStations(store, STATIONS_OF_TASK);
    if (accountsOf.filter((id) => !given.has(id)).length <= UNDIVIDED_MAX) return;
    const taskCode = `ACCOUNTS:${randomUUID()}`;
    await store.transaction('request accounts', (tx) =>
      acceptSharedTask(tx, 'bulk-action', { taskCode, data: { accountsOf } }),
    );
    if (!(await hasSucceeded(store, taskCode, stopping))) return;
    given = new Set(accountsOf);
  }
}

async function hasSucceeded(store: Store, taskCode: string, stopping: AbortSignal): Promise<boolean> {
  for (const startMs = monotonicMs(); ; await pause(LOOK_EVERY_MS)) {
    const { id, status, runningAttempt } = await findTaskState(store, taskCode);
    if (status === TaskStatus.SUCCESS) return true;
    const isUnderWay = status === TaskStatus.PENDING || status === TaskStatus.RUNNING;
    const waitMs = runningAttempt === 0 ? WAIT_MAX_MS.toBegin : WAIT_MAX_MS.toEnd;
    if (isUnderWay && !stopping.aborted && monotonicMs() - startMs < waitMs) continue;
    await cancelIfWaiting(store, id, taskError('ACCOUNTS_TAKEN_BACK', {}));
    return false;
  }
}

/** A station's number is its place in the list, from 1. */
export function openAccounts(tx: Transaction, task: TaskRow, stationIds: readonly string[]): DivisibleWork {
  return {
    // Stations can be marked again at any time, so they are divided only once.
    count: () => (task.runningAttempt === 1 ? stationIds.length : 0),
    async listTied({ after = 0, limit }) {
      const ids = stationIds.slice(after, after + limit);
      const partners = await listPartnersOfStations(tx, ids);
      return ids.map((id, at) => ({ no: after + at + 1, partnerOrgId: partners.get(id) ?? null, keys: [] }));
    },
    async stepOfPart(among) {
      await renewStations(
        tx,
        among.map((no) => stationIds[no - 1]!),
      );
      return false;
    },
    async step() {
      await replaceDataIfRunning(tx, task, { accountsOf: [] });
      return { kind: 'succeeded', finalResult: 'FULL_SUCCESS' };
    },
  };
}
