/**
 * Difference stage: compares a partner's bills with our own bills, after a change on either side (DIF-4). It writes the
 * differences and their monthly summaries, and creates the tasks that refresh the accounts (DIF rules).
 *
 * The data of a task is a request, which names the bills to compare. It is done completely or not at all. The written
 * stations of a push are grouped into segments of up to 500 bills, and each segment becomes one request.
 * `#workRequest` lists the steps: read it first. The two *sides* are the partner's bills and our own (the platform's).
 *
 * Reads: station mapping, accounts and bills of both sides, the partner's terms.
 * Writes: differences, summaries, places, automatic verifications.
 * Next: `#refreshAccounts` in `account-shard.ts`; for partners with a disabled payment flow, `work` in `snapshot.ts`.
 * Protected by: slot, guards of the platform stations.
 */

import { moveSummariesAtEnd } from '../src/actions/ledger/move-summaries.ts';
import { findOutdatedChecks, requestChecks } from '../src/actions/ledger/recheck-pre-rent.ts';
import { recheckStations } from '../src/actions/ledger/recheck-stations.ts';
import { acceptRefreshes } from '../src/actions/ledger/refresh-accounts.ts';
import { tryRefreshAtOnce } from '../src/actions/ledger/refresh-at-once.ts';
import { planSnapshotRequests, submitSnapshotRequests } from '../src/actions/ledger/request-snapshots.ts';
import { bookBillsAtEnd } from '../src/actions/statements/book-bills.ts';
import { type AccountScope, scopeOf } from '../src/domain/ledger/account-refresh.ts';
import {
  type AnyDifferenceRequest,
  isPartnerRequest,
  orderOf,
  readRequest,
  requestIdOf,
  rowsOfRequest,
} from '../src/domain/ledger/difference-request.ts';
import { projectMonth } from '../src/domain/ledger/projection.ts';
import { eventMonth } from '../src/domain/month.ts';
import { WAITING_FOR_DIFF } from '../src/domain/pushes/place.ts';
import type { StageName } from '../src/domain/tasks/stage.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskResult,
  TaskResults,
} from '../src/engine/stage-handler.ts';
import { unreadableTask } from '../src/engine/unreadable-task.ts';
import { assert, type Failure, TaskFailure } from '../src/errors/errors.ts';
import { listRangesOfRequest } from '../src/store/ledger/diff-handovers.ts';
import { clearPaymentConclusions } from '../src/store/ledger/differences.ts';
import {
  KEEP_CURRENT_MONTH,
  recalculateAccounts,
  writeProjections,
} from '../src/store/ledger/projections.ts';
import { listPaidAmounts, monthOfDifference } from '../src/store/payments/results/paid-amounts.ts';
import {
  markSuperseded,
  moveIntoDifference,
  moveRanges,
  moveRows,
  type RowInDifference,
} from '../src/store/pushes/places.ts';
import type { Store } from '../src/store/store.ts';
import type { SlotRight } from '../src/store/tasks/slots.ts';
import type { TaskRow } from '../src/store/tasks/tasks.ts';
import type { Transaction } from '../src/store/transaction.ts';
import { closeSegments } from './diff/close-segments.ts';
import { askAboutDeductions } from './diff/follow-deductions.ts';
import { followPeriods } from './diff/follow-periods.ts';
import { followSides } from './diff/follow-sides.ts';
import { lockPlatformStations, readPlatformSides } from './diff/read-platform-sides.ts';
import { lockStations, readSides, type StationSides, type StationWithMapping } from './diff/read-sides.ts';
import {
  dropSupersededRows,
  type ExcludedStation,
  failureOf,
  findInconsistentStations,
  findUnmappedStations,
  setAside,
  splitRequest,
} from './diff/set-aside.ts';
import { recheckVerifiedStations, verifyByRule } from './diff/verify-by-rule.ts';
import { type Comparison, type WrittenDifferences, writeDifferences } from './diff/write-differences.ts';
import { requireTerms } from './partner-terms.ts';

export interface DiffActorNeeds {
  readonly store: Store;
}

export function diffActor(needs: DiffActorNeeds): StageHandler {
  return new DiffActor(needs);
}

class DiffActor implements StageHandler {
  readonly stage: StageName = 'income-diff';
  readonly #needs: DiffActorNeeds;

  constructor(needs: DiffActorNeeds) {
    this.#needs = needs;
  }

  /** Creates tasks for written stations that were not compared in their own transaction (`diff/close-segments.ts`). */
  async prepare(right: SlotRight): Promise<void> {
    await closeSegments(this.#needs.store, right);
  }

  async work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
    const results = new Map<string, TaskResult>();
    // Each request adds its old and new differences to `written`. The monthly summaries are updated once, from all.
    const written: WrittenDifferences = { before: [], after: [] };
    for (const task of tasks) results.set(task.id, await this.#workRequest(tx, task, written));
    moveSummariesAtEnd(tx, written);
    return results;
  }

  async #workRequest(tx: Transaction, task: ClaimedTask, written: WrittenDifferences): Promise<TaskResult> {
    // 1. Lock the guards of the stations, and read both sides as they are now.
    const request = requestOf(task);
    const month = requireEventMonth(request);
    const read = await lockAndReadSides(tx, task.partnerOrgId, request);
    const { terms } = read;

    // Rare: stations that cannot be compared get a failed task of their own. Normally `comparable` has an entry for
    // each station, with the partner's bills and ours.
    const { comparable, toSetAside, failure } = await separateIncomparable(tx, request, read);
    if (failure !== null) return { kind: 'failed', failure };
    await setAside(tx, task, request, toSetAside);

    // Special case: rents that differ only because the partner has rounded a whole period once. This may add months.
    const sides = await followPeriods(tx, terms, comparable);

    // 2. Write one difference for each station and month: the partner's amounts minus ours (`compareSides` in
    //    `src/domain/ledger/difference.ts`). If the partner's terms say so, bills that equal ours are verified first.
    const verified = await verifyByRule(tx, terms, sides);
    await followSides(tx, terms, verified);
    await askAboutDeductions(tx, verified);
    const comparisons = await writeDifferences(tx, terms, verified, written);

    // Rare: bills that a later push has replaced were not compared, and end as SUPERSEDED.
    await markSupersededBills(tx, request, sides);

    // 3. Create the account tasks, and move the pushed bills to ACCOUNT_PENDING. If the partner pays its households
    //    itself (DISABLED), the bills end here instead.
    let next: readonly string[] = [];
    if (terms.paymentFlow === 'DISABLED') await this.#finishWithoutPayment(tx, request, sides, comparisons);
    else next = await this.#submitRefreshes(tx, task, request, month, sides, comparisons);
    if (!isPartnerRequest(request)) await recheckVerifiedStations(tx, sides, verified);
    return {
      kind: 'succeeded',
      finalResult: 'FULL_SUCCESS',
      result: { differences: comparisons.length, setAside: toSetAside.length },
      next,
    };
  }

  /**
   * An unexpected error splits the request into smaller tasks, so that one broken station does not block the others.
   * An outage, or an error that concerns the whole partner, does not split it (DIF-16).
   */
  async onFailure(tx: Transaction, task: ClaimedTask, failure: Failure): Promise<TaskResult> {
    const request = requestOf(task);
    const canSplit =
      failure.affects === 'unit' && failure.retryable && request.requestparams.stations.length > 1;
    if (!canSplit) return { kind: 'failed', failure };
    const parts = await splitRequest(tx, task, request);
    return { kind: 'succeeded', finalResult: 'SPLIT', result: { parts, reason: failure.code } };
  }

  /** The task's pushed bills follow its status. `leftAt` is the first step of the funnel that they did not reach. */
  async onStatusChange(tx: Transaction, task: TaskRow, change: StatusChange, reason: string): Promise<void> {
    const request = readRequest(task.taskData);
    const moves = {
      FAILED: { from: ['DIFF_PENDING'], to: 'DIFF_FAILED', leftAt: 'inDifference', reason },
      CANCELLED: { from: WAITING_FOR_DIFF, to: 'CANCELLED', leftAt: 'inDifference', reason },
      REOPENED: { from: ['DIFF_FAILED'], to: 'DIFF_PENDING', leftAt: null, reason: null },
    } as const;
    // If the task's data is unreadable, its pushed bills are found by their hand-overs.
    if (request === null) await moveRanges(tx, await listRangesOfRequest(tx, task), moves[change]);
    else await moveRows(tx, orderOf(request).pushId, rowsOfRequest(request), moves[change]);
  }

  /**
   * Creates the account tasks in the transaction of the differences, so that neither exists without the other (DIF-12,
   * DIF-13, DIF-15).
   * @returns their ids
   */
  async #submitRefreshes(
    tx: Transaction,
    task: ClaimedTask,
    request: AnyDifferenceRequest,
    month: string,
    sides: readonly StationSides[],
    comparisons: readonly Comparison[],
  ): Promise<readonly string[]> {
    const { pushId, acceptNo } = orderOf(request);
    const scopes = scopesOf(sides, comparisons);
    const source = {
      partnerOrgId: task.partnerOrgId,
      requestId: requestIdOf(request),
      eventMonth: month,
      pushId,
      acceptNo,
      parentTraceId: request.parentTraceId,
    };
    // After a change of our own bills, no pushed bill waits for a task (ACC-17).
    const left = isPartnerRequest(request) ? scopes : await tryRefreshAtOnce(tx, source, scopes);
    // Our rent also counts for the station's other partners (AMT-4).
    if (!isPartnerRequest(request)) await recheckStations(tx, scopes, task.partnerOrgId);
    const accepted = await acceptRefreshes(tx, source, left);
    const taskIdByDifference = new Map<string, string>();
    for (const { id, scopes: ofTask } of accepted)
      for (const diffId of ofTask.flatMap((scope) => scope.factIds)) taskIdByDifference.set(diffId, id);
    const rows = pushedRowsOf(comparisons, taskIdByDifference);
    await moveIntoDifference(tx, pushId, rows, {
      from: WAITING_FOR_DIFF,
      to: 'ACCOUNT_PENDING',
      leftAt: null,
      reason: null,
    });
    return accepted.map((accountTask) => accountTask.id);
  }

  /**
   * For partners with a disabled payment flow: bills and differences stay, but get the status NOT_APPLICABLE and 0
   * payable. No account task follows (DIF-6, DEC-20).
   */
  async #finishWithoutPayment(
    tx: Transaction,
    request: AnyDifferenceRequest,
    sides: readonly StationSides[],
    comparisons: readonly Comparison[],
  ): Promise<void> {
    const partnerOrgId = comparisons[0]?.difference.partnerOrgId;
    if (partnerOrgId === undefined) return;
    const byStation = Map.groupBy(comparisons, (comparison) => comparison.difference.stationId);
    // Planning may refuse a request, so it comes before the writes below. The requests are stored at the end.
    const planned = await planSnapshotRequests(
      tx,
      [...byStation].map(([platformStationId, group]) => ({
        partnerOrgId,
        platformStationId,
        months: group.map((comparison) => comparison.difference.shareMonth),
        source: 'PAYMENT_DISABLED',
        parentTraceId: request.parentTraceId,
      })),
    );
    const paid = await listPaidAmounts(
      tx,
      comparisons.map((comparison) => monthOfDifference(comparison.difference)),
    );
    await writeProjections(
      tx,
      comparisons.map((comparison, at) => notApplicable(comparison, paid[at]!)),
    );
    // A bill that we have paid may have changed.
    bookBillsAtEnd(
      tx,
      comparisons.flatMap(({ difference }, at) => (paid[at] === '0.00' ? [] : difference.id)),
    );
    // Removes the results of payment checks, such as the pre-rent check, from the differences.
    await clearPaymentConclusions(
      tx,
      comparisons.map((comparison) => comparison.difference.id),
    );
    await recalculateAccounts(
      tx,
      'partner',
      [...new Set(comparisons.flatMap((comparison) => comparison.bill?.accountId ?? []))].sort(),
      KEEP_CURRENT_MONTH,
    );
    await recalculateAccounts(
      tx,
      'platform',
      [...new Set(sides.flatMap((side) => side.platformAccountIds))].sort(),
      KEEP_CURRENT_MONTH,
    );
    await moveIntoDifference(tx, orderOf(request).pushId, pushedRowsOf(comparisons), {
      from: WAITING_FOR_DIFF,
      to: 'PAYMENT_DISABLED',
      leftAt: 'paymentEnabled',
      reason: null,
    });
    await submitSnapshotRequests(tx, planned);
    // The pushed bills count in the stations' totals, by which the bills of other partners are checked (VER-15).
    const pushed = isPartnerRequest(request) ? sides : [];
    const stations = pushed.map(({ platformStationId, batchDeduction }) => ({
      platformStationId,
      deduction: batchDeduction,
    }));
    await requestChecks(tx, await findOutdatedChecks(tx, stations));
  }
}

/**
 * Locks the guards first, then reads the partner's terms and both sides as they are now (DIF-5). The request of a push
 * names bills. A request about our own bills names stations and months.
 */
async function lockAndReadSides(tx: Transaction, partnerOrgId: string, request: AnyDifferenceRequest) {
  if (isPartnerRequest(request)) {
    const stations = await lockStations(tx, partnerOrgId, request);
    // Throws if the partner's payment flow is not decided yet. The task is then retried (DIF-6).
    const terms = await requireTerms(tx, partnerOrgId);
    const sides = await readSides(tx, partnerOrgId, orderOf(request).acceptNo, withPlatformStation(stations));
    return { stations, terms, sides };
  }
  const stations = await lockPlatformStations(tx, partnerOrgId, request.requestparams.stations);
  const terms = await requireTerms(tx, partnerOrgId);
  return { stations, terms, sides: await readPlatformSides(tx, partnerOrgId, withPlatformStation(stations)) };
}

function withPlatformStation<Station>(
  stations: readonly StationWithMapping<Station>[],
): StationWithMapping<Station>[] {
  return stations.filter(({ mapping }) => mapping.platformStationId !== null);
}

/**
 * The month in which the request was created. It becomes the current month of the accounts' totals. It never comes from
 * the clock, so that a later retry has the same result (DIF-3).
 */
function requireEventMonth(request: AnyDifferenceRequest): string {
  // The first valid time counts, normally `startTime`. An id from `newTaskMainId` is too large to be a valid time.
  const month = eventMonth([request.startTime, request.taskMainId, request.recordTimestamp]);
  if (month !== null) return month;
  throw new TaskFailure('NO_EVENT_MONTH', {}, { retryable: false, affects: 'partner' });
}

/** Bills that a later push has replaced leave this request. The later push has its own request (DIF-5). */
async function markSupersededBills(
  tx: Transaction,
  request: AnyDifferenceRequest,
  sides: readonly StationSides[],
): Promise<void> {
  const superseded = sides.flatMap((side) => side.superseded);
  const { pushId } = orderOf(request);
  await markSuperseded(tx, pushId, superseded, WAITING_FOR_DIFF, 'inDifference');
}

/**
 * Returns the work for the account stage: for each station, its accounts and the ids of its differences (`factIds`).
 */
function scopesOf(sides: readonly StationSides[], comparisons: readonly Comparison[]): AccountScope[] {
  const byStation = Map.groupBy(comparisons, (comparison) => comparison.difference.stationId);
  return sides.flatMap(({ platformStationId, partnerAccountId, platformAccountIds, batchDeduction }) => {
    const ofStation = byStation.get(platformStationId) ?? [];
    if (ofStation.length === 0) return [];
    const scope = scopeOf({
      platformStationId,
      partnerAccountId,
      // A station with several accounts was set aside before.
      platformAccountId: platformAccountIds[0] ?? null,
      batchDeduction,
      factIds: ofStation.map((comparison) => comparison.difference.id),
      rowNos: ofStation.flatMap((comparison) => comparison.rowNo ?? []),
    });
    assert(scope !== null, `platform station ${platformStationId} was compared without an account`);
    return [scope];
  });
}

/** Nothing is payable any more; what was paid before stays paid (DEC-13). */
function notApplicable({ difference, bill }: Comparison, paid: string) {
  const { id: diffId, partnerBillId, platformBillId } = difference;
  const basis = bill === null ? null : { ...bill, preRentCheckResult: null, proposalCheck: null };
  const paymentEnabled = false;
  return { diffId, partnerBillId, platformBillId, ...projectMonth(basis, paid, paymentEnabled) };
}

/** The pushed bills to which these differences belong. A request about our own bills has none. */
function pushedRowsOf(
  comparisons: readonly Comparison[],
  accountTaskIds?: ReadonlyMap<string, string>,
): RowInDifference[] {
  return comparisons.flatMap(({ rowNo, difference: { id: diffId } }) =>
    rowNo === null ? [] : [{ rowNo, diffId, accountTaskId: accountTaskIds?.get(diffId) ?? null }],
  );
}

function haveSameReason(excluded: readonly ExcludedStation[]): boolean {
  return excluded.every((exclusion) => exclusion.failure.code === excluded[0]?.failure.code);
}

function requestOf(task: TaskRow): AnyDifferenceRequest {
  const request = readRequest(task.taskData);
  if (request === null) throw unreadableTask();
  return request;
}

/**
 * Finds the stations that cannot be compared, for example without a mapping. A person must retry them (`toSetAside`),
 * unless a later push has replaced all their bills; replaced bills end as SUPERSEDED here.
 * @returns also a `failure` if all stations fail for one reason. Then the task fails itself, because setting them aside
 * would only create a copy of it.
 */
async function separateIncomparable(
  tx: Transaction,
  request: AnyDifferenceRequest,
  { stations, sides }: Awaited<ReturnType<typeof lockAndReadSides>>,
) {
  const incomparable = [...findUnmappedStations(stations), ...findInconsistentStations(sides, request)];
  const toSetAside = await dropSupersededRows(tx, request, incomparable);
  const doAllFailAlike =
    incomparable.length === stations.length && toSetAside.length > 0 && haveSameReason(toSetAside);
  return {
    comparable: sides.filter((side) => !incomparable.some(({ station }) => station === side.station.entry)),
    toSetAside,
    failure: doAllFailAlike ? failureOf(toSetAside) : null,
  };
}
