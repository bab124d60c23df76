/**
 * Difference stage: compares a partner's bills with our own bills, after a change on either side (DIF-4). It writes the
 * differences and their monthly summaries, and creates the tasks that refresh the accounts (DIF rules).
 *
 * The data of a task is a message, which names the bills to compare. It is done completely or not at all. The written
 * stations of a push are grouped into segments of up to 500 bills, and each segment becomes one message.
 *
 * Reads: station mapping, accounts and bills of both sides, the partner's terms.
 * Writes: differences, summaries, places.
 * Next: account tasks; for partners with a disabled payment flow, snapshot tasks.
 * Protected by: slot, guards of the platform stations.
 */
import { routeOf } from '../queues/route.ts';
import {
  type AccountScope,
  buildRefreshes,
  refreshBusinessKey,
  refreshTaskCode,
  scopeOf,
} from '../src/domain/account-refresh.ts';
import {
  type AnyDifferenceMessage,
  isPartnerMessage,
  orderOf,
  readMessage,
  requestIdOf,
  rowsOfMessage,
} from '../src/domain/difference-message.ts';
import { eventMonth } from '../src/domain/month.ts';
import { project } from '../src/domain/projection.ts';
import type { StageName } from '../src/domain/stage.ts';
import { assert, Failure } from '../src/errors.ts';
import { moveSummariesAtEnd } from '../src/ledger/move-summaries.ts';
import { planSnapshotRequests, submitSnapshotRequests } from '../src/ledger/request-snapshots.ts';
import { listRangesOfMessage } from '../src/store/bills/diff-handovers.ts';
import { clearPaymentConclusions } from '../src/store/bills/differences.ts';
import { recalculateAccounts, sumPaidByBill, writeProjections } from '../src/store/bills/projections.ts';
import {
  markSuperseded,
  moveIntoDifference,
  moveRanges,
  moveRows,
  type RowInDifference,
} from '../src/store/pushes/places.ts';
import type { SlotRight } from '../src/store/tasks/slots.ts';
import type { TaskRow, TaskSeed } from '../src/store/tasks/tasks.ts';
import type { Store, Transaction } from '../src/store/transaction.ts';
import { acceptTasks } from '../src/tasks/accept-tasks.ts';
import type {
  ClaimedTask,
  StageHandler,
  StatusChange,
  TaskResult,
  TaskResults,
} from '../src/tasks/stage-handler.ts';
import { unreadableTask } from '../src/tasks/unreadable-task.ts';
import { closeSegments } from './diff/close-segments.ts';
import { lockPlatformStations, readPlatformSides } from './diff/read-platform-sides.ts';
import { lockStations, readSides, type StationSides, type StationWithMapping } from './diff/read-sides.ts';
import {
  dropSupersededRows,
  type ExcludedStation,
  failureOf,
  findInconsistentStations,
  findUnmappedStations,
  setAside,
  splitMessage,
} from './diff/set-aside.ts';
import { type Fact, type WrittenDifferences, writeDifferences } from './diff/write-differences.ts';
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

  async prepare(right: SlotRight): Promise<void> {
    await closeSegments(this.#needs.store, right);
  }

  async work(tx: Transaction, tasks: readonly ClaimedTask[]): Promise<TaskResults> {
    const results = new Map<string, TaskResult>();
    const written: WrittenDifferences = { before: [], after: [] };
    for (const task of tasks) results.set(task.id, await this.#workMessage(tx, task, written));
    moveSummariesAtEnd(tx, written);
    return results;
  }

  /**
   * An unexpected error splits the message. An outage, or an error that concerns the whole partner, does not (DIF-16).
   */
  async onFailure(tx: Transaction, task: ClaimedTask, failure: Failure): Promise<TaskResult> {
    const message = messageOf(task);
    const canSplit =
      failure.affects === 'unit' && failure.retryable && message.requestparams.stations.length > 1;
    if (!canSplit) return { kind: 'failed', failure };
    const parts = await splitMessage(tx, task, message);
    return { kind: 'succeeded', finalResult: 'SPLIT', result: { parts, reason: failure.code } };
  }

  async onStatusChange(tx: Transaction, task: TaskRow, change: StatusChange, reason: string): Promise<void> {
    const message = readMessage(task.taskData);
    const moves = {
      FAILED: { from: ['DIFF_PENDING'], to: 'DIFF_FAILED', leftAt: 'inDifference', reason },
      CANCELLED: { from: ['DIFF_PENDING', 'DIFF_FAILED'], to: 'CANCELLED', leftAt: 'inDifference', reason },
      REOPENED: { from: ['DIFF_FAILED'], to: 'DIFF_PENDING', leftAt: null, reason: null },
    } as const;
    if (message === null) await moveRanges(tx, await listRangesOfMessage(tx, task), moves[change]);
    else await moveRows(tx, orderOf(message).pushId, rowsOfMessage(message), moves[change]);
  }

  async #workMessage(tx: Transaction, task: ClaimedTask, written: WrittenDifferences): Promise<TaskResult> {
    const message = messageOf(task);
    const month = requireEventMonth(message);
    const { placed, sides: allSides, terms } = await lockAndReadSides(tx, task.partnerOrgId, message);
    const broken = [...findUnmappedStations(placed), ...findInconsistentStations(allSides, message)];
    const excluded = await dropSupersededRows(tx, message, broken);
    const others = placed.length - broken.length;
    if (others === 0 && excluded.length > 0 && sameReason(excluded))
      return { kind: 'failed', failure: failureOf(excluded) };
    await setAside(tx, task, message, excluded);

    const sides = allSides.filter(
      (side) => !broken.some((exclusion) => exclusion.station === side.placed.message),
    );
    const facts = await writeDifferences(tx, terms, sides, written);
    await markSupersededBills(tx, message, sides);
    let next: readonly string[] = [];
    if (terms.paymentFlow === 'DISABLED') await this.#finishWithoutPayment(tx, message, sides, facts);
    else next = await this.#submitRefreshes(tx, task, message, month, sides, facts);
    return {
      kind: 'succeeded',
      finalResult: 'FULL_SUCCESS',
      result: { differences: facts.length, setAside: excluded.length },
      next,
    };
  }

  /**
   * Creates the account tasks in the transaction of the differences, so that neither exists without the other (DIF-12,
   * DIF-13, DIF-15).
   * @returns their ids
   */
  async #submitRefreshes(
    tx: Transaction,
    task: ClaimedTask,
    message: AnyDifferenceMessage,
    month: string,
    sides: readonly StationSides[],
    facts: readonly Fact[],
  ): Promise<readonly string[]> {
    const { pushId, acceptNo } = orderOf(message);
    const scopes = scopesOf(sides, facts);
    const source = {
      partnerOrgId: task.partnerOrgId,
      requestId: requestIdOf(message),
      eventMonth: month,
      pushId,
      acceptNo,
      parentTraceId: message.parentTraceId,
    };
    const seeds = buildRefreshes(source, scopes).map((refresh): TaskSeed => {
      const { stage, taskType, attemptsMax } = routeOf('account-shard');
      const businessKey = refreshBusinessKey(task.partnerOrgId, refresh);
      const taskCode = refreshTaskCode(businessKey);
      return {
        stage,
        taskType,
        taskCode,
        businessKey,
        data: refresh,
        partnerOrgId: task.partnerOrgId,
        pushId,
        maxRetryCount: attemptsMax,
      };
    });
    const accepted = await acceptTasks(tx, seeds);
    const taskOfFact = new Map<string, string>();
    seeds.forEach((seed, index) => {
      for (const id of (seed.data as { differenceFactIds: string[] }).differenceFactIds)
        taskOfFact.set(id, accepted[index]!.id);
    });
    const rows = rowsOf(facts, (diffId) => taskOfFact.get(diffId) ?? null);
    await moveIntoDifference(tx, pushId, rows, {
      from: ['DIFF_PENDING', 'DIFF_FAILED'],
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
    message: AnyDifferenceMessage,
    sides: readonly StationSides[],
    facts: readonly Fact[],
  ): Promise<void> {
    const partnerOrgId = facts[0]?.difference.partnerOrgId;
    if (partnerOrgId === undefined) return;
    const months = Map.groupBy(facts, (fact) => fact.difference.stationId);
    const planned = await planSnapshotRequests(
      tx,
      [...months].map(([platformStationId, group]) => ({
        partnerOrgId,
        platformStationId,
        months: group.map((fact) => fact.difference.shareMonth),
        source: 'PAYMENT_DISABLED',
        parentTraceId: message.parentTraceId,
      })),
    );
    const paid = await sumPaidByBill(
      tx,
      facts.flatMap((fact) => fact.difference.partnerBillId ?? []),
    );
    await writeProjections(
      tx,
      facts.map((fact) => notApplicable(fact, paid)),
    );
    await clearPaymentConclusions(
      tx,
      facts.map((fact) => fact.difference.id),
    );
    await recalculateAccounts(
      tx,
      'partner',
      [...new Set(facts.flatMap((fact) => fact.bill?.accountId ?? []))].sort(),
      null,
    );
    await recalculateAccounts(
      tx,
      'platform',
      [...new Set(sides.flatMap((side) => side.platformAccountIds))].sort(),
      null,
    );
    await moveIntoDifference(tx, orderOf(message).pushId, rowsOf(facts, NO_TASK), {
      from: ['DIFF_PENDING', 'DIFF_FAILED'],
      to: 'PAYMENT_DISABLED',
      leftAt: 'paymentEnabled',
      reason: null,
    });
    await submitSnapshotRequests(tx, planned);
  }
}

/**
 * Locks the guards first, then reads the partner's terms and both sides as they are now (DIF-5). The message of a push
 * names bills. A message about our own bills names stations and months.
 */
async function lockAndReadSides(tx: Transaction, partnerOrgId: string, message: AnyDifferenceMessage) {
  if (isPartnerMessage(message)) {
    const placed = await lockStations(tx, partnerOrgId, message);
    const terms = await requireTerms(tx, partnerOrgId);
    const sides = await readSides(tx, partnerOrgId, orderOf(message).acceptNo, comparable(placed));
    return { placed, terms, sides };
  }
  const placed = await lockPlatformStations(tx, partnerOrgId, message.requestparams.stations);
  const terms = await requireTerms(tx, partnerOrgId);
  return { placed, terms, sides: await readPlatformSides(tx, partnerOrgId, comparable(placed)) };
}

function comparable<Station>(placed: readonly StationWithMapping<Station>[]): StationWithMapping<Station>[] {
  return placed.filter(({ station }) => station.platformStationId !== null);
}

/** The month comes from the message, never from the clock (DIF-3). */
function requireEventMonth(message: AnyDifferenceMessage): string {
  const month = eventMonth([message.startTime, message.taskMainId, message.recordTimestamp]);
  if (month !== null) return month;
  const text = 'Neither startTime, taskMainId nor the record timestamp is an instant between 2000 and 2100';
  throw new Failure('NO_EVENT_MONTH', text, { retryable: false, affects: 'partner' });
}

/** Bills that a later push has replaced leave this message. The later push has its own message (DIF-5). */
async function markSupersededBills(
  tx: Transaction,
  message: AnyDifferenceMessage,
  sides: readonly StationSides[],
): Promise<void> {
  const overtaken = sides.flatMap((side) => side.superseded);
  const { pushId } = orderOf(message);
  await markSuperseded(tx, pushId, overtaken, ['DIFF_PENDING', 'DIFF_FAILED'], 'inDifference');
}

/** Returns the accounts of all stations that have differences, each with its differences. */
function scopesOf(sides: readonly StationSides[], facts: readonly Fact[]): AccountScope[] {
  const byStation = Map.groupBy(facts, (fact) => fact.difference.stationId);
  return sides.flatMap(({ platformStationId, partnerAccountId, platformAccountIds, batchDeduction }) => {
    const own = byStation.get(platformStationId) ?? [];
    if (own.length === 0) return [];
    const scope = scopeOf({
      platformStationId,
      partnerAccountId,
      // A station with several accounts was set aside before.
      platformAccountId: platformAccountIds[0] ?? null,
      batchDeduction,
      factIds: own.map((fact) => fact.difference.id),
      rowNos: own.flatMap((fact) => fact.rowNo ?? []),
    });
    assert(scope !== null, `platform station ${platformStationId} was compared without an account`);
    return [scope];
  });
}

/** Nothing is payable any more; what was paid before stays paid (DEC-13). */
function notApplicable({ difference, bill }: Fact, paid: ReadonlyMap<string, string>) {
  const { id: diffId, partnerBillId, platformBillId } = difference;
  const basis =
    bill === null ? null : { ...bill, preRentCheckResult: null, paid: paid.get(bill.billId) ?? '0.00' };
  return { diffId, partnerBillId, platformBillId, ...project(basis, false) };
}

const NO_TASK = () => null;

/** The pushed bills to which these differences belong. A message about our own bills has none. */
function rowsOf(facts: readonly Fact[], taskOf: (diffId: string) => string | null): RowInDifference[] {
  return facts.flatMap(({ rowNo, difference: { id: diffId } }) =>
    rowNo === null ? [] : [{ rowNo, diffId, accountTaskId: taskOf(diffId) }],
  );
}

function sameReason(excluded: readonly ExcludedStation[]): boolean {
  return excluded.every((exclusion) => exclusion.failure.code === excluded[0]?.failure.code);
}

function messageOf(task: TaskRow): AnyDifferenceMessage {
  const message = readMessage(task.taskData);
  if (message === null) throw unreadableTask();
  return message;
}
