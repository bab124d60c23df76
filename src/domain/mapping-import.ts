/**
 * An import of station mappings: the result of each row of an uploaded file.
 *
 * A file is first only checked (`CHECKED`). When a person starts the import, a background task saves its rows.
 */
import type { MappingField, MappingRequest } from './station-mapping.ts';
import { Activation, TaskStatus } from './task-status.ts';
import type { Text } from './text.ts';

export const ROW_OUTCOMES = ['CREATED', 'CHANGED', 'UNCHANGED', 'REFUSED'] as const;
export type RowOutcome = (typeof ROW_OUTCOMES)[number];

/** Old and new values for people: a platform station is shown by its number, not its id. */
export type ShownChanges = { readonly [Field in MappingField]?: readonly [string | null, string | null] };

export interface ImportRow {
  /** Counted as in the spreadsheet. */
  readonly rowNo: number;
  readonly partnerStationNo: string | null;
  /** The change to save; null if the check found that the row is refused or changes nothing. */
  readonly requested: MappingRequest | null;
  readonly outcome: RowOutcome;
  readonly refusal: RowRefusal | null;
  readonly changes: ShownChanges | null;
}

export interface RowRefusal {
  readonly code: string;
  readonly message: Text;
}

/** Rows with these outcomes write a mapping when the import runs. */
export const WRITING_OUTCOMES: readonly RowOutcome[] = ['CREATED', 'CHANGED'];

export const IMPORT_STATES = ['CHECKED', 'RUNNING', 'STOPPED', 'DONE', 'FAILED'] as const;
export type ImportState = (typeof IMPORT_STATES)[number];

export function mappingImportTaskCode(importId: string): string {
  return `MAPPINGS:${importId}`;
}

/** @param task null if nobody has started the import yet */
export function stateOfImport(
  task: {
    readonly status: number;
    readonly activation: number;
    /** The task has failed and will not be retried automatically. */
    readonly hasGivenUp: boolean;
  } | null,
): ImportState {
  if (task === null) return 'CHECKED';
  if (task.status === TaskStatus.SUCCESS) return 'DONE';
  if (task.status === TaskStatus.CANCELLED || task.activation === Activation.STOPPED) return 'STOPPED';
  return task.status === TaskStatus.FAILED && task.hasGivenUp ? 'FAILED' : 'RUNNING';
}
