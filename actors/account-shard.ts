/**
 * Account stage: works out what is payable (ACC rules). For a verified bill this is its worth less what is paid, but
 * not below 0. Nothing is payable before the verification, while a check holds the bill, or before it is due.
 * The formula is `project` in `src/domain/ledger/projection.ts`. The stage writes the result to both bills, the difference
 * and the account totals, and requests new snapshots. Read `#refreshAccounts` first. After a push, it normally runs once,
 * for all stations of the task.
 *
 * Reads: the partner's terms, differences, partner bills, payments.
 * Writes: both bills, differences, both accounts, progress, the result of each account, places.
 * Next: `work` in `snapshot.ts`.
 * Protected by: slot, task row, guards of the platform stations.
 */

import { applyTerms } from '../src/actions/ledger/apply-terms.ts';
import { followReleases } from '../src/actions/ledger/move-to-companies.ts';
import type { AccountToRefresh } from '../src/actions/ledger/read-accounts.ts';
import { recheckStations } from '../src/actions/ledger/recheck-stations.ts';
import {
  planSnapshotRequests,
  type RequestedSnapshot,
  submitSnapshotRequests,
} from '../src/actions/ledger/request-snapshots.ts';
import { writeAccountTotals, writePayable } from '../src/actions/ledger/write-payable.ts';
import { NO_PUSH } from '../src/domain/ids.ts';
import {
  ACCOUNTS_PER_TASK_MAX,
  type AccountUnit,
  afterFailure,
  afterSuccess,
  NOT_STARTED,
  type RefreshProgress,
  refreshTaskCode,
} from '../src/domain/ledger/account-refresh.ts';
import { parentTraceOf, tracedBy } from '../src/domain/parent-trace.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import { storedError } from '../src/domain/tasks/task-error.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import { type Failure, FencedOutError, TaskFailure } from '../src/errors/errors.ts';
import { type AccountOutcomeRow, insertAccountOutcomes } from '../src/store/ledger/account-scopes.ts';
import type { WrittenProjections } from '../src/store/ledger/projections.ts';
import { guardFromMonth, lockGuards, NO_MONTH, noteChangedMonths } from '../src/store/tasks/guards.ts';
import { lockClaimedTask, recordProgressIfRunning } from '../src/store/tasks/running-tasks.ts';
import { lockSlotWithTask } from '../src/store/tasks/slots.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';
import { monotonicMs } from '../src/telemetry/clock.ts';
import { namedDifferences } from './account-shard/named-differences.ts';
import { withOutdatedChecks } from './account-shard/pre-rent-checks.ts';
import type { NextAccounts, RefreshStrategy } from './account-shard/strategy.ts';
import { upToCutOff } from './account-shard/up-to-cut-off.ts';
import { requireTerms } from './partner-terms.ts';

/** After this many failures, an account is skipped (ACC-10). */
const FAILURES_PER_ACCOUNT_MAX = 3;
/** How long an account waits after its first and after its second failure (ACC-10). */
const ACCOUNT_RETRY_MS = [2_000, 10_000];
/** A step has at most this many differences, unless a single account has more. */
const DIFFERENCES_PER_STEP_MAX = 500;
const TIME_LIMIT_MS = 300_000;

export interface AccountActorNeeds {
  /** The time limit for the work on an account (ACC-3). The default is 300 s. */
  readonly timeLimitMs?: number;
}

export function accountActor(needs: AccountActorNeeds): StageHandler {
  return new AccountActor(needs, namedDifferences);
}

export function fullRefreshActor(needs: AccountActorNeeds): StageHandler {
  return new AccountActor(needs, upToCutOff);
}

/**
 * The code for large refreshes and for failures uses three terms:
 * - An *account* here means both sides' accounts of one platform station. Before it is read, it is a `Unit`: at least
 *   the station's id and the number of its differences (`scopeCount`). After reading, it is an `AccountToRefresh`.
 * - A *step* is those accounts of a task that one transaction refreshes.
 * - The *strategy* says which differences are refreshed: those that the task names (stage `account-shard`, as after a
 *   push; `named-differences.ts`), or all up to a given month (stage `account-full`; `up-to-cut-off.ts`).
 *
 * If a step fails, it is halved until the account that fails stands alone. This account is retried, and skipped if it
 * keeps failing (`onFailure`).
 */
class AccountActor<Unit extends AccountUnit> implements StageHandler {
  readonly stage: StageName;
  readonly #needs: AccountActorNeeds;
  readonly #strategy: RefreshStrategy<Unit>;
  /**
   * How many accounts the next step takes, after a larger step has failed. This is forgotten when the task's run ends.
   */
  readonly #stepSizes = new WeakMap<ClaimedTask, number>();

  constructor(needs: AccountActorNeeds, strategy: RefreshStrategy<Unit>) {
    this.stage = strategy.stage;
    this.#needs = needs;
    this.#strategy = strategy;
  }

  /** Does one step of each task. */
  async work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
    // Find the next accounts of each task, after its stored progress.
    const steps: Step<Unit>[] = [];
    for (const task of tasks) steps.push(await this.#readStep(tx, task));

    // Refresh them, normally all in one call.
    const snapshotTaskIds = new Map<string, string>();
    for (const group of groupSteps(steps))
      for (const snapshot of await this.#refreshAccounts(tx, group))
        snapshotTaskIds.set(snapshot.platformStationId, snapshot.taskId);

    // Store the progress. A task without further accounts has succeeded.
    const results = new Map<string, TaskResult>();
    for (const step of steps) results.set(step.task.id, await endStep(tx, step, snapshotTaskIds));
    return results;
  }

  /** The work of the stage (ACC-3). @returns the snapshots that it has requested */
  async #refreshAccounts(
    tx: Transaction,
    steps: readonly Step<Unit>[],
  ): Promise<readonly RequestedSnapshot[]> {
    const startedMs = monotonicMs();
    const nonEmpty = steps.filter(({ accounts }) => accounts.length > 0);
    if (nonEmpty.length === 0) return [];

    // 1. Lock the guards of the stations, read their differences, and make the check of proposals.
    const { terms, loadedSteps } = await this.#lockAndRead(tx, nonEmpty);
    const accounts = loadedSteps.flatMap((step) => step.loaded);

    // 2. Plan the snapshot requests. This may refuse a request, so it comes before the payable amounts are written.
    const requests = loadedSteps.flatMap((step) => snapshotRequestsOf(step.task, step.loaded));
    const planned = await planSnapshotRequests(tx, requests);

    // 3. Write what is payable (worth − paid, if verified) to both bills and the difference.
    if (this.#strategy.stage === 'account-shard')
      await noteChangedMonths(
        tx,
        accounts.flatMap(({ differences }) => differences),
      );
    const written = await writePayable(tx, accounts, terms);
    // Special case: the partner pays its households itself.
    await this.#strategy.clearUnusedChecks(tx, accounts, terms);

    // 4. Create the snapshot tasks, and add up the account totals.
    const requested = await submitSnapshotRequests(tx, planned);
    await this.#writeTotals(tx, loadedSteps, written);

    // 5. Move the pushed bills to SNAPSHOT_PENDING, and record which accounts were refreshed.
    await this.#recordRefreshed(tx, loadedSteps, requested);
    this.#requireInTime(startedMs);
    return requested;
  }

  async #lockAndRead(tx: Transaction, steps: readonly Step<Unit>[]) {
    // `check` throws a Failure for problems that can be seen before anything is locked.
    for (const { task, accounts } of steps) this.#strategy.check(task, accounts);
    await lockGuards(
      tx,
      steps.flatMap(({ accounts }) =>
        accounts.map((account) => guardFromMonth(account.platformStationId, NO_MONTH)),
      ),
    );
    const terms = await requireTerms(tx, steps[0]!.task.partnerOrgId);
    // Special case: a task without a push may follow a lock release, which leaves all changes to this stage (LCK-21).
    const withoutPush = steps.flatMap(({ task, accounts }) => (task.pushId === NO_PUSH ? accounts : []));
    await followReleases(
      tx,
      withoutPush.map((one) => ({ ...one, partnerOrgId: terms.partnerOrgId })),
    );
    const loadedSteps: LoadedStep<Unit>[] = [];
    // The tasks of one push are read together (ENG-20). Any other task has its own data, such as a cut-off.
    const groups = Map.groupBy(steps, ({ task }) => (task.pushId === NO_PUSH ? task : task.pushId));
    for (const group of groups.values()) {
      const accounts = group.flatMap((step) => step.accounts);
      const named = await this.#strategy.read(tx, group[0]!.task, accounts);
      const loaded = await withOutdatedChecks(tx, terms.partnerOrgId, await applyTerms(tx, terms, named));
      for (const step of group) loadedSteps.push({ ...step, loaded: loaded.splice(0, step.accounts.length) });
    }
    // A lowered opening balance and a released lock also count for the station's other partners (AMT-4, AMT-5).
    const shared = terms.basisChanges === null ? withoutPush : steps.flatMap(({ accounts }) => accounts);
    await recheckStations(tx, shared, terms.partnerOrgId);
    return { terms, loadedSteps };
  }

  /** The totals depend on the current month, which each task has in its data. */
  async #writeTotals(
    tx: Transaction,
    steps: readonly LoadedStep<Unit>[],
    written: WrittenProjections,
  ): Promise<void> {
    for (const [month, ofMonth] of Map.groupBy(steps, ({ task }) => this.#strategy.currentMonth(task)))
      await writeAccountTotals(
        tx,
        ofMonth.flatMap((step) => step.loaded),
        month,
        written,
      );
  }

  async #recordRefreshed(
    tx: Transaction,
    steps: readonly LoadedStep<Unit>[],
    requested: readonly RequestedSnapshot[],
  ): Promise<void> {
    for (const step of steps)
      await this.#strategy.moveRows(tx, step.task, step.accounts, step.loaded, requested);
    if (this.#strategy.storesSuccesses)
      await insertAccountOutcomes(
        tx,
        steps.flatMap((step) => refreshedOutcomes(step.task, step.loaded)),
      );
  }

  /**
   * If a step of several accounts fails, this does not count as a failure yet. The step is made smaller until the
   * account that fails stands alone (ACC-10).
   */
  async onFailure(tx: Transaction, claimed: ClaimedTask, failure: Failure): Promise<TaskResult> {
    // An outage, or a failure of the whole task, is not caused by one account.
    if (failure.affects !== 'unit') return { kind: 'failed', failure };
    const task = await lockTask(tx, claimed);
    const step = await this.#nextStep(tx, claimed, task);
    if (step.accounts.length > 1) {
      this.#stepSizes.set(claimed, Math.ceil(step.accounts.length / 2));
      return { kind: 'continues' };
    }
    const account = step.accounts[0];
    if (account === undefined) return { kind: 'failed', failure };
    return this.#recordAccountFailure(tx, task, account, step.more, failure);
  }

  async onStatusChange(tx: Transaction, task: TaskRow, change: StatusChange, reason: string): Promise<void> {
    await this.#strategy.onStatusChange(tx, task, progressOf(task), change, reason);
  }

  async #readStep(tx: Transaction, claimed: ClaimedTask): Promise<Step<Unit>> {
    const task = await lockTask(tx, claimed);
    requireMatchingCode(task);
    return { task, ...(await this.#nextStep(tx, claimed, task)) };
  }

  /**
   * An account that takes too long fails (ACC-3). If several accounts together took too long, smaller steps follow, so
   * that each account can have the full time (ACC-10).
   */
  #requireInTime(startedMs: number): void {
    const limitMs = this.#needs.timeLimitMs ?? TIME_LIMIT_MS;
    const tookMs = monotonicMs() - startedMs;
    if (tookMs <= limitMs) return;
    throw new TaskFailure('ACCOUNT_TOO_SLOW', { tookMs: Math.round(tookMs), limitMs });
  }

  /** An account that has failed before is refreshed alone. Otherwise a step takes as many accounts as fit. */
  async #nextStep(tx: Transaction, claimed: ClaimedTask, task: TaskRow): Promise<NextAccounts<Unit>> {
    const progress = progressOf(task);
    const size = this.#stepSizes.get(claimed) ?? ACCOUNTS_PER_TASK_MAX;
    const page = await this.#strategy.next(tx, task, progress, size);
    const [first] = page.accounts;
    // `currentAccountId` names the account that has failed and waits for its retry.
    const hasFailedBefore = first !== undefined && progress.currentAccountId === first.platformStationId;
    const accounts = hasFailedBefore ? [first] : limitToStepSize(page.accounts);
    return { accounts, more: page.more || accounts.length < page.accounts.length };
  }

  async #recordAccountFailure(
    tx: Transaction,
    task: TaskRow,
    account: Unit,
    more: boolean,
    failure: Failure,
  ): Promise<TaskResult> {
    const { progress, skipped } = afterFailure(progressOf(task), account, FAILURES_PER_ACCOUNT_MAX);
    await recordProgressIfRunning(tx, task, progress);
    await insertAccountOutcomes(tx, [failedOutcome(task, account, skipped ? 'SKIPPED' : 'FAILED', failure)]);
    if (!skipped) return tryAgain(progress, failure);
    await this.#strategy.onSkip(tx, task, account, failure.code);
    return more ? { kind: 'continues' } : finalResultOf(progress);
  }
}

/** The accounts of a task that are refreshed now. */
interface Step<Unit extends AccountUnit> extends NextAccounts<Unit> {
  readonly task: ClaimedTask;
}

interface LoadedStep<Unit extends AccountUnit> extends Step<Unit> {
  /** The same accounts as `accounts`, in the same order, now with their differences and the amounts of their bills. */
  readonly loaded: readonly AccountToRefresh[];
}

/**
 * Returns the groups of steps that can be refreshed together: normally one group with all steps. If two steps have the
 * same station, each step runs alone, because the second must see what the first has written (ENG-15).
 */
function groupSteps<Unit extends AccountUnit>(steps: Step<Unit>[]): Step<Unit>[][] {
  const stations = steps.flatMap(({ accounts }) => accounts.map((account) => account.platformStationId));
  const shareStation = new Set(stations).size < stations.length;
  return shareStation ? steps.map((step) => [step]) : [steps];
}

/**
 * Stores the progress. The task ends if no account is left (ACC-12).
 * @param snapshotTaskIds by platform station
 */
async function endStep(
  tx: Transaction,
  { task, accounts, more }: Step<AccountUnit>,
  snapshotTaskIds: ReadonlyMap<string, string>,
): Promise<TaskResult> {
  const progress = progressOf(task);
  if (accounts.length === 0) return finalResultOf(progress);
  const newProgress = afterSuccess(progress, accounts);
  // The progress of an inline task is stored as its result.
  if (!task.isInline) await recordProgressIfRunning(tx, task, newProgress);
  if (more) return { kind: 'continues' };
  return {
    ...finalResultOf(newProgress),
    // If the engine came here from an earlier stage, it may run these tasks in the same transaction too (ENG-20).
    next: accounts.flatMap((account) => snapshotTaskIds.get(account.platformStationId) ?? []),
  };
}

/**
 * Locks the task row right after the slot, because the progress that is read from it decides what is done next (ENG-9,
 * ACC-2).
 */
async function lockTask(tx: Transaction, task: ClaimedTask): Promise<ClaimedTask> {
  // This transaction has requested an inline task itself, and has locked it already.
  if (task.isInline) return task;
  const { stage, partnerOrgId, slotNo, worker, slotFence } = task;
  if (slotNo !== null && worker !== null && slotFence !== null) {
    const slot = { stage, partnerOrgId, slotNo, holder: worker, fence: slotFence };
    if (await lockSlotWithTask(tx, slot, task.id)) return lockClaimedTask(tx, task);
  }
  throw new FencedOutError(`task ${task.taskCode}, attempt ${task.runningAttempt}`);
}

/**
 * A task's code is a hash of its business key, so both must match (ACC-1).
 * @throws Failure `BAD_TASK_IDENTITY`, which ends the whole task
 */
function requireMatchingCode({ taskCode, businessKey }: TaskRow): void {
  if (refreshTaskCode(businessKey) === taskCode) return;
  throw new TaskFailure(
    'BAD_TASK_IDENTITY.refresh',
    { taskCode, businessKey },
    { retryable: false, affects: 'partner' },
  );
}

/** Returns the first accounts that together have no more differences than one step takes, but at least one account. */
function limitToStepSize<Unit extends AccountUnit>(accounts: readonly Unit[]): readonly Unit[] {
  let differenceCount = 0;
  const firstBeyondLimit = accounts.findIndex((account, index) => {
    differenceCount += account.scopeCount;
    return index > 0 && differenceCount > DIFFERENCES_PER_STEP_MAX;
  });
  return firstBeyondLimit === -1 ? accounts : accounts.slice(0, firstBeyondLimit);
}

/** The task pauses and then goes on with the same account. This uses up none of the task's own retries (ACC-10). */
function tryAgain(progress: RefreshProgress, error: Failure): TaskResult {
  const dueInMs = ACCOUNT_RETRY_MS[progress.currentAccountRetryCount - 1] ?? ACCOUNT_RETRY_MS.at(-1)!;
  return { kind: 'postponed', dueInMs, finalResult: 'RUNNING', error };
}

/** Only skipped accounts make the result partial. A failure that a retry has repaired leaves no trace (ACC-12). */
function finalResultOf(progress: RefreshProgress): TaskResult & { readonly kind: 'succeeded' } {
  return {
    kind: 'succeeded',
    finalResult: progress.skippedAccountCount > 0 ? 'PARTIAL_SUCCESS' : 'FULL_SUCCESS',
    result: progress,
  };
}

/** Accounts without differences need no snapshot (ACC-9). */
function snapshotRequestsOf(task: TaskRow, loaded: readonly AccountToRefresh[]) {
  return loaded.flatMap(({ platformStationId, differences }) => {
    const months = [...new Set(differences.map((difference) => difference.shareMonth))];
    if (months.length === 0) return [];
    return [
      {
        partnerOrgId: task.partnerOrgId,
        platformStationId,
        months,
        source: 'BULK_STATUS_REFRESH_ACCOUNT',
        ...tracedBy(parentTraceOf(task.taskData)),
      },
    ];
  });
}

function refreshedOutcomes(task: TaskRow, loaded: readonly AccountToRefresh[]): AccountOutcomeRow[] {
  return loaded.map(({ platformStationId, differences }) => ({
    taskId: task.id,
    platformStationId,
    runningAttempt: task.runningAttempt,
    outcome: 'REFRESHED',
    scopeCount: differences.length,
    ...storedError(null),
  }));
}

function failedOutcome(
  task: TaskRow,
  { platformStationId, scopeCount }: AccountUnit,
  outcome: 'FAILED' | 'SKIPPED',
  failure: Failure,
): AccountOutcomeRow {
  const { id: taskId, runningAttempt } = task;
  return { taskId, platformStationId, runningAttempt, outcome, scopeCount, ...storedError(failure) };
}

function progressOf(task: TaskRow): RefreshProgress {
  return (task.result as RefreshProgress | null) ?? NOT_STARTED;
}
