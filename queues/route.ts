/**
 * The map of the system: the stages in the order in which a bill passes them. Everything that works for all stages
 * (queues, workers, slots, scan, metrics, board) is built from this list.
 *
 * `capDefault` is the number of slots of each partner, `claimSizeMax` the size of a batch, and `goesOnAt` lists the
 * stages that may follow in the same transaction. `stage-route.ts` has the details.
 * Abbreviations such as STA name groups of rules in docs/development/rules/.
 */

import {
  LOCK_RELEASE_ATTEMPTS_MAX,
  LOCK_RELEASE_TASK_TYPE,
} from '../src/domain/payments/locks/lock-release.ts';
import { exponentialBackOff, lockReleaseBackOff } from '../src/domain/tasks/back-off.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import type { StageRoute } from './stage-route.ts';

/** Both stages that refresh accounts have tasks of this type. */
const REFRESH_TASK_TYPE = 'RESIDENT_INCOME_PAYMENT_STATUS_BULK_REFRESH';

/** A usual push has 12 bills for each station, one for each month of a year. At a month-end it has only one. */
const USUAL_BILLS = 12;

export const route: readonly StageRoute[] = [
  /** Writes the account and the bills of a pushed station, and hands them over to the comparison (STA rules). */
  {
    stage: 'bill-station',
    taskType: 'PARTNER_STATION_BILL',
    capDefault: 4,
    claimSizeMax: 50,
    // If the stations have few bills, a batch may grow to 200 tasks, with up to 50 × 12 bills.
    smallTasks: { claimSizeMax: 200, usualSize: USUAL_BILLS, sizeOf: billsOf },
    attemptsMax: 8,
    backOff: exponentialBackOff,
    goesOnAt: ['income-diff', 'account-shard', 'bill-snapshot'],
  },
  /** Compares the partner's bills with our own bills, and writes the differences (DIF rules). */
  {
    stage: 'income-diff',
    taskType: 'UPDATE_FI_MONTHLY_INCOME_DIFF',
    capDefault: 4,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
    goesOnAt: ['account-shard', 'bill-snapshot'],
  },
  /** Works out what is payable for up to 25 accounts of a partner, and requests their snapshots (ACC rules). */
  {
    stage: 'account-shard',
    taskType: REFRESH_TASK_TYPE,
    capDefault: 4,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
  /**
   * The same for all accounts of a partner, and all months up to a given one (ACC-14). A partner has only one slot
   * here, because two tasks would refresh the same accounts.
   */
  {
    stage: 'account-full',
    taskType: REFRESH_TASK_TYPE,
    capDefault: 1,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
  /** Updates the figures of a platform station from which bills are selected for payment (SNP rules). */
  {
    stage: 'bill-snapshot',
    taskType: 'RESIDENT_INCOME_PAYMENT_BILL_SNAPSHOT',
    capDefault: 4,
    claimSizeMax: 50,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
  /**
   * Submits a payment order in phases: build, publish, activate the bill locks, plan the audit. Each phase is a task
   * (PAY rules).
   */
  {
    stage: 'payment-submit',
    taskType: 'RESIDENT_INCOME_PAYMENT_SUBMIT',
    capDefault: 4,
    claimSizeMax: 1,
    // For build and publish. The later phases have more attempts (`src/actions/payments/orders/submit-task.ts`).
    attemptsMax: 3,
    backOff: exponentialBackOff,
  },
  /**
   * Releases the bill locks of a submit that is over, in batches (LCK rules). A claim takes only one task, because each
   * task has many transactions.
   */
  {
    stage: 'lock-release',
    taskType: LOCK_RELEASE_TASK_TYPE,
    capDefault: 4,
    claimSizeMax: 1,
    attemptsMax: LOCK_RELEASE_ATTEMPTS_MAX,
    backOff: lockReleaseBackOff,
  },
  /** Cancels a session whose revision of an order became invalid, once nothing of it is active any more (SES-1). */
  {
    stage: 'session-cleanup',
    taskType: 'RESIDENT_INCOME_PAYMENT_SESSION_CLEANUP',
    capDefault: 1,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
  /**
   * Changes many bills or tasks at once, in many small transactions (BLK rules). A bulk action may concern several
   * partners, so its task belongs to none, and the limit is how many bulk actions run at the same time. The parts of a
   * large one belong to partners, and run in their slots (ENG-23).
   */
  {
    stage: 'bulk-action',
    taskType: 'BULK_ACTION',
    capDefault: 2,
    hasParts: true,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
  /**
   * Imports the station mappings of an uploaded file. The tasks belong to no partner, so the limit applies to all
   * imports together.
   */
  {
    stage: 'mapping-import',
    taskType: 'STATION_MAPPING_IMPORT',
    capDefault: 1,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
  /** Checks uploaded files, and imports those of all other kinds. Large files leave one slot to small ones (ENG-29). */
  {
    stage: 'import',
    taskType: 'FILE_IMPORT',
    capDefault: 3,
    hasParts: true,
    claimSizeMax: 1,
    attemptsMax: 8,
    backOff: exponentialBackOff,
  },
];

/**
 * The number of bills in a station's task, which names a range of pushed rows. If the task's data cannot be understood,
 * the usual number is returned. The stage itself reports the error (ENG-8).
 */
function billsOf(taskData: unknown): number {
  const { firstRowNo, lastRowNo } = (taskData ?? {}) as Partial<Record<'firstRowNo' | 'lastRowNo', unknown>>;
  const bills = Number(lastRowNo) - Number(firstRowNo) + 1;
  return bills > 0 ? bills : USUAL_BILLS;
}

const byStage = new Map(route.map((entry) => [entry.stage, entry]));

/** @throws Error if the stage has no entry, which is a mistake in the code */
export function routeOf(stage: StageName): StageRoute {
  const entry = byStage.get(stage);
  if (entry === undefined) throw new Error(`No route for stage ${stage}`);
  return entry;
}
