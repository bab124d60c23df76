/**
 * Import stages: check an uploaded file, and write its rows once a person has started the import (IMP rules). They
 * also approve or reject the payees of a whole import (PYE-7).
 *
 * Reads: the import, its file and its rows.
 * Writes: what the import's kind writes, and in the same transaction the result of each row.
 * Next: the parts of a large file (ENG-23), and the tasks that the kind creates.
 * Protected by: slot, task row, the import's row, and the guards that the kind locks.
 */
import { checkImport, isBeingChecked } from '../src/actions/imports/check-import.ts';
import type { PushKind } from '../src/actions/imports/import-kind.ts';
import { KINDS } from '../src/actions/imports/kinds.ts';
import { pushImport, type RowWriter, writeNextRows, writeRows } from '../src/actions/imports/run-import.ts';
import { undoWriterOf } from '../src/actions/imports/undo-rows.ts';
import { decideNextPayees } from '../src/actions/payees/decide-import.ts';
import type { ImportTask } from '../src/domain/imports/import-state.ts';
import {
  type DecisionTask,
  isDecisionTask,
  progressOfDecision,
} from '../src/domain/payees/import-decision.ts';
import { partIn } from '../src/domain/tasks/parts.ts';
import { type DivisibleWork, stepInParts } from '../src/engine/parts.ts';
import type {
  ClaimedTask,
  LongWork,
  StageHandler,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import { assert } from '../src/errors/errors.ts';
import { listPendingRows } from '../src/store/imports/import-rows.ts';
import { findImport, lockImport, type StoredImport } from '../src/store/imports/imports.ts';
import { removeOldImports } from '../src/store/imports/old-imports.ts';
import { lockClaimedTask, recordProgressIfRunning } from '../src/store/tasks/running-tasks.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';

interface ImportTaskData {
  readonly importId: string;
  /** Only in the task of a check. */
  readonly checkNo?: number;
}

const SUCCEEDED: TaskResult = { kind: 'succeeded', finalResult: 'FULL_SUCCESS' };
const CONTINUES: TaskResult = { kind: 'continues' };

export function importActor(stage: ImportTask['stage']): StageHandler {
  return stage === 'import' ? { stage, workLong, work } : { stage, work };
}

function writerOf(stored: StoredImport): PushKind | RowWriter {
  return stored.undoesImportId === null ? KINDS[stored.kind] : undoWriterOf(stored);
}

/** Reading a file takes too long for a transaction. */
async function workLong(task: ClaimedTask, run: LongWork): Promise<void> {
  if (partIn(task.taskData) !== null) return;
  const { importId, checkNo } = task.taskData as ImportTaskData;
  const stored = await findImport(run.store, importId);
  if (stored === null) return;
  const kind = writerOf(stored);
  if (checkNo === undefined) {
    if (stored.endTime !== null) return;
    await ('push' in kind ? pushImport(run, stored, kind) : kind.followUp?.(run, stored));
  } else if (isBeingChecked(stored, checkNo)) {
    await checkImport(run, stored);
    await removeOldImports(run.store);
  }
}

async function work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
  const results = new Map<string, TaskResult>();
  for (const task of tasks) results.set(task.id, await workStep(tx, task));
  return results;
}

async function workStep(tx: Transaction, claimed: ClaimedTask): Promise<TaskResult> {
  const task = await lockClaimedTask(tx, claimed);
  if (isDecisionTask(task.taskData)) return decideStep(tx, task, task.taskData);
  return stepInParts(tx, task, (data) => openImport(tx, task, data as ImportTaskData));
}

async function openImport(tx: Transaction, task: TaskRow, data: ImportTaskData): Promise<DivisibleWork> {
  const stored = await (partIn(task.taskData) === null ? lockImport : findImport)(tx, data.importId);
  assert(stored !== null, `task ${task.taskCode} carries out no import`);
  const kind = writerOf(stored) as RowWriter;
  const isDivisible = data.checkNo === undefined && stored.endTime === null && kind.tiesOf !== undefined;
  return {
    count: () => (isDivisible ? stored.rowCount! - stored.progress : 0),
    async listTied(choice) {
      const rows = await listPendingRows(tx, stored.id, choice);
      const ties = await kind.tiesOf!(
        tx,
        rows.map(({ requested }) => requested),
      );
      return rows.map(({ rowNo }, at) => ({ no: rowNo, ...ties[at]! }));
    },
    async stepOfPart(among) {
      const rowNo = (await writeRows(tx, stored, kind, among)).at(-1)?.rowNo;
      if (rowNo === undefined || rowNo === among.at(-1)) return false;
      await recordProgressIfRunning(tx, task, { rowNo });
      return true;
    },
    step: () => stepOfWhole(tx, task, stored, data),
  };
}

async function stepOfWhole(
  tx: Transaction,
  task: TaskRow,
  stored: StoredImport,
  { checkNo }: ImportTaskData,
): Promise<TaskResult> {
  // Long work that was interrupted begins again.
  if (checkNo !== undefined) return isBeingChecked(stored, checkNo) ? CONTINUES : SUCCEEDED;
  if (stored.endTime !== null) return SUCCEEDED;
  const kind = writerOf(stored);
  if ('push' in kind) return CONTINUES;
  const rowNo = await writeNextRows(tx, stored, kind);
  if (rowNo === null) return SUCCEEDED;
  await recordProgressIfRunning(tx, task, { rowNo });
  return CONTINUES;
}

async function decideStep(tx: Transaction, task: TaskRow, decision: DecisionTask): Promise<TaskResult> {
  const before = progressOfDecision(task.result);
  const progress = await decideNextPayees(tx, decision, before);
  if (progress === null) return { kind: 'succeeded', finalResult: 'FULL_SUCCESS', result: before };
  await recordProgressIfRunning(tx, task, progress);
  return CONTINUES;
}
