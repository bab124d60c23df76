/**
 * Tells whether work failed because of the infrastructure, such as the database, and not because of the task (ENG-13).
 * Such a fault affects all tasks, so it must not use up their attempts.
 */
import { isStorageUnavailable, toFailure } from '../errors/errors.ts';
import { isDatabaseUnavailable } from '../store/database-unavailable.ts';
import { hasMetLock } from './lock-wait.ts';

export type InfrastructureFault =
  /**
   * The database is unavailable, read-only, full or overloaded, or no temporary file can be written. The task waits
   * until this is over, and no attempt is counted.
   */
  | 'outage'
  /**
   * The database refused a statement for an unknown reason. The cause may be the server or this one task. It counts
   * as an attempt, because a task that always causes the error would otherwise never end. But no task fails
   * permanently before `UNKNOWN_ERROR_GRACE_PERIOD_S` is over.
   */
  | 'unknown-error';

/** Infrastructure faults that one turn has met in a row. Work that commits sets them to zero. */
export interface ConsecutiveFaults {
  /** Increased by `run-batch.ts`, for each round that an outage has broken off. */
  outages: number;
  /** Counted only for rounds with a single task. A larger round that fails is halved first. */
  unknownErrors: number;
}

/**
 * The first outage error may be only a lost connection, so the round is tried once more. After the second one, or after
 * two unknown errors in a row, the tasks are not the cause: the turn ends, and the scan wakes the slot again. So
 * during an outage each partner and stage costs only a few transactions a second, however much work is due.
 */
export const CONSECUTIVE_OUTAGES_MAX = 2;
const CONSECUTIVE_UNKNOWN_ERRORS_MAX = 2;

/**
 * Whether the turn ends after the round that records this fault in the task rows. An outage is only recorded after
 * `CONSECUTIVE_OUTAGES_MAX` errors.
 * @param faults the counts before this fault
 */
export function endsTurn(faults: ConsecutiveFaults, fault: InfrastructureFault | null): boolean {
  return (
    fault === 'outage' ||
    (fault === 'unknown-error' && faults.unknownErrors + 1 >= CONSECUTIVE_UNKNOWN_ERRORS_MAX)
  );
}

/** Called after a round has committed. @param fault the fault that the round has recorded, if any */
export function updateFaultCounts(faults: ConsecutiveFaults, fault: InfrastructureFault | null): void {
  if (fault === 'unknown-error') faults.unknownErrors += 1;
  else Object.assign(faults, { outages: 0, unknownErrors: 0 });
}

/** How long statements may be refused for an unknown reason before this can end a task. */
export const UNKNOWN_ERROR_GRACE_PERIOD_S = 3_600;

/** @returns null if the infrastructure is not the cause, for example after an error in the work, or a wait for a lock */
export function infrastructureFaultOf(thrown: unknown): InfrastructureFault | null {
  if (isDatabaseUnavailable(thrown) || isStorageUnavailable(thrown)) return 'outage';
  if (hasMetLock(thrown)) return null;
  // `toFailure` gives 'platform' for an unknown error: one that is neither a programming error nor refused data.
  const { affects, cause } = toFailure(thrown);
  const isDatabaseError = cause instanceof Error && 'sqlState' in cause;
  return affects === 'platform' && isDatabaseError ? 'unknown-error' : null;
}
