/**
 * The state of an import, and its tasks. A task checks the file; after a person has started the import, another task
 * writes its rows.
 */
import { Activation, TaskStatus } from '../tasks/task-status.ts';
import type { ImportKindName } from './import.ts';

/** The states of an import whose file has passed its check. */
export const CHECKED_STATES = ['CHECKED', 'RUNNING', 'STOPPED', 'DONE', 'FAILED'] as const;
/** `REFUSED`: the whole file is refused, and nothing of it was written. */
export const IMPORT_STATES = ['CHECKING', 'REFUSED', ...CHECKED_STATES] as const;
export type ImportState = (typeof IMPORT_STATES)[number];

/** The check or the writing has ended early, and goes on only if a person resumes or retries it. */
export function isBrokenOff({ state }: { readonly state: ImportState }): boolean {
  return state === 'STOPPED' || state === 'FAILED';
}

export interface ImportTask {
  readonly stage: 'import' | 'mapping-import';
  readonly taskCode: string;
}

/** Each is about as much as a worker checks in a second or two. */
const SMALL_FILE = { bytesMax: 256 * 1024, rowsMax: 5_000 };

/** The rows are known only after a check, and an undo has no file (ENG-29). */
export function isLargeImport(size: {
  readonly fileBytes: number | null;
  readonly rowCount: number | null;
}): boolean {
  return (size.fileBytes ?? 0) > SMALL_FILE.bytesMax || (size.rowCount ?? 0) > SMALL_FILE.rowsMax;
}

export function checkTaskOf(importId: string, checkNo: number): ImportTask {
  return { stage: 'import', taskCode: `IMPORT-CHECK:${importId}:${checkNo}` };
}

/** Mappings have a stage of their own, which operators can pause separately. */
export function runTaskOf(importId: string, kind: ImportKindName): ImportTask {
  return kind === 'mappings'
    ? { stage: 'mapping-import', taskCode: mappingImportTaskCode(importId) }
    : { stage: 'import', taskCode: `IMPORT:${importId}` };
}

export function mappingImportTaskCode(importId: string): string {
  return `MAPPINGS:${importId}`;
}

export interface ImportProgress {
  readonly isChecked: boolean;
  readonly isStarted: boolean;
  readonly isEnded: boolean;
  readonly isRefused: boolean;
}

export interface TaskProgress {
  readonly status: number;
  readonly activation: number;
  /** The task has failed and will not be retried automatically. */
  readonly hasGivenUp: boolean;
}

/** @param task the task of the latest check or, after the start, the task that writes the rows */
export function stateOfImport(progress: ImportProgress, task: TaskProgress | null): ImportState {
  if (progress.isRefused) return 'REFUSED';
  if (progress.isChecked && !progress.isStarted) return 'CHECKED';
  if (progress.isEnded || task?.status === TaskStatus.SUCCESS) return 'DONE';
  if (task?.status === TaskStatus.CANCELLED || task?.activation === Activation.STOPPED) return 'STOPPED';
  if (task?.status === TaskStatus.FAILED && task.hasGivenUp) return 'FAILED';
  return progress.isStarted ? 'RUNNING' : 'CHECKING';
}
