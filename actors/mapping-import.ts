/**
 * Mapping-import stage: changes the station mappings that a checked file contains. Each transaction changes only some
 * rows. So no lock is held for long, and after a crash the work goes on where it stopped.
 *
 * Reads: the import and its rows.
 * Writes: station mappings, and in the same transaction the result of each row.
 * Next: nothing.
 * Protected by: slot, task row, guards of the stations.
 */
import type { RowRefusal } from '../src/domain/mapping-import.ts';
import type { StageName } from '../src/domain/stage.ts';
import { assert, toFailure } from '../src/errors.ts';
import { changeMappings } from '../src/mappings/change-mappings.ts';
import {
  endImportRows,
  findImport,
  listPendingRows,
  type PendingRow,
  type RowEnd,
  type StoredImport,
} from '../src/store/partners/mapping-imports.ts';
import { lockClaimedTask, recordProgressIfRunning } from '../src/store/tasks/running-tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';
import type { ClaimedTask, StageHandler, TaskResult, TaskResults } from '../src/tasks/stage-handler.ts';

const ROWS_PER_STEP = 100;

export function mappingImportActor(): StageHandler {
  return { stage: 'mapping-import' satisfies StageName, work };
}

async function work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  for (const task of tasks) results.set(task.id, await workStep(tx, task));
  return results;
}

async function workStep(tx: Transaction, claimed: ClaimedTask): Promise<TaskResult> {
  const task = await lockClaimedTask(tx, claimed);
  const { importId } = task.taskData as { readonly importId: string };
  const mappingImport = await findImport(tx, importId);
  assert(mappingImport !== null, `task ${task.taskCode} carries out no import`);
  const rows = await listPendingRows(tx, importId, ROWS_PER_STEP);
  if (rows.length === 0) return { kind: 'succeeded', finalResult: 'FULL_SUCCESS' };
  await endImportRows(tx, importId, await importRows(tx, mappingImport, rows));
  await recordProgressIfRunning(tx, task, { rowNo: rows.at(-1)!.rowNo });
  return { kind: 'continues' };
}

/** If the rows cannot be written together, each is tried alone, and only the row that fails is left out. */
async function importRows(
  tx: Transaction,
  mappingImport: StoredImport,
  rows: readonly PendingRow[],
): Promise<RowEnd[]> {
  try {
    return await tx.nested((savepoint) => changeRows(savepoint, mappingImport, rows));
  } catch (error) {
    // An outage is not caused by a row, so the whole step is retried later.
    if (toFailure(error).affects === 'platform') throw error;
    if (rows.length === 1) return [{ rowNo: rows[0]!.rowNo, outcome: 'REFUSED', refusal: NOT_SAVED }];
    const results: RowEnd[] = [];
    for (const row of rows) results.push(...(await importRows(tx, mappingImport, [row])));
    return results;
  }
}

async function changeRows(
  tx: Transaction,
  mappingImport: StoredImport,
  rows: readonly PendingRow[],
): Promise<RowEnd[]> {
  // An import has a task only after it was started, so `reason` and `startedBy` are set.
  const requests = rows.map((row) => ({ ...row.requested, reason: mappingImport.reason! }));
  const outcomes = await changeMappings(tx, mappingImport.partnerOrgId, requests, mappingImport.startedBy!);
  return outcomes.map((outcome, index) => ({
    rowNo: rows[index]!.rowNo,
    outcome: outcome.kind,
    refusal:
      outcome.kind === 'REFUSED' ? { code: outcome.refusal.code, message: outcome.refusal.fault } : null,
  }));
}

const NOT_SAVED: RowRefusal = {
  code: 'INTERNAL',
  message: { en: 'This row could not be saved. Report it.', zh: '此行无法保存，请反馈给系统管理员。' },
};
