/**
 * Says which differences an account task refreshes: those that it names, or all of a partner up to a given month. The
 * rest of the stage is the same for both.
 *
 * In each transaction, `actors/account-shard.ts` calls `next`, `check` and `read`, writes what is payable, and then
 * calls `clearUnusedChecks` and `moveRows`. `Unit` is what a strategy knows about an account before reading it: at
 * least its platform station and the number of its differences.
 */

import type { AccountToRefresh } from '../../src/actions/ledger/read-accounts.ts';
import type { RequestedSnapshot } from '../../src/actions/ledger/request-snapshots.ts';
import type { AccountUnit, RefreshProgress } from '../../src/domain/ledger/account-refresh.ts';
import type { StageName } from '../../src/domain/tasks/stage.ts';
import type { StatusChange } from '../../src/engine/stage-handler.ts';
import type { PartnerTerms } from '../../src/store/ledger/difference-inputs.ts';
import type { TaskRow } from '../../src/store/tasks/tasks.ts';
import type { Transaction } from '../../src/store/transaction.ts';

export interface NextAccounts<Unit extends AccountUnit> {
  /** In ascending order of platform station, and not more than requested. */
  readonly accounts: readonly Unit[];
  /** Whether more accounts follow. */
  readonly more: boolean;
}

export interface RefreshStrategy<Unit extends AccountUnit = AccountUnit> {
  readonly stage: StageName;
  /** Whether the result of each refreshed account is stored. If not, only failed and skipped accounts are (ACC-14). */
  readonly storesSuccesses: boolean;
  /** The current month for the totals of the accounts (DEC-5). */
  currentMonth(task: TaskRow): string;
  /** The next accounts that are not done yet. */
  next(tx: Transaction, task: TaskRow, after: RefreshProgress, limit: number): Promise<NextAccounts<Unit>>;
  /** Checks what can be checked before anything is locked. @throws Failure */
  check(task: TaskRow, accounts: readonly Unit[]): void;
  /**
   * Reads the accounts under their guards, in their order. They may also come from other tasks of the task's push.
   * @throws Failure if an account cannot be refreshed
   */
  read(tx: Transaction, task: TaskRow, accounts: readonly Unit[]): Promise<AccountToRefresh[]>;
  /** Removes verification and pre-rent check from the differences of a partner that pays its households itself. */
  clearUnusedChecks(tx: Transaction, loaded: readonly AccountToRefresh[], terms: PartnerTerms): Promise<void>;
  /** Moves the pushed bills that waited for these accounts to their next place. */
  moveRows(
    tx: Transaction,
    task: TaskRow,
    accounts: readonly Unit[],
    loaded: readonly AccountToRefresh[],
    requested: readonly RequestedSnapshot[],
  ): Promise<void>;
  /** Called when an account has failed too often and is skipped. `reason` is the code of its failure. */
  onSkip(tx: Transaction, task: TaskRow, account: Unit, reason: string): Promise<void>;
  /** Called when the whole task has failed permanently, was cancelled, or is retried by a person. */
  onStatusChange(
    tx: Transaction,
    task: TaskRow,
    progress: RefreshProgress,
    change: StatusChange,
    reason: string,
  ): Promise<void>;
}
