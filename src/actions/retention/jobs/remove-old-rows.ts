/**
 * Removes old rows that are not needed any more (RET-1), in small pieces. Each piece is a transaction of its own.
 *
 * `planOf` is a generator: it yields each piece as a function, and gets the piece's result back from `yield`.
 * `runPiece` decides in the piece's transaction whether it may run: it renews this job's lease (so that two processes
 * never remove rows at the same time), and checks that the job is not paused and that the clocks of process and
 * database agree.
 *
 * A push is marked as retired before its first row is removed. So if a process dies between two pieces, the next run
 * continues the removal without checking the push again.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { BEFORE_FIRST_ID } from '../../../domain/ids.ts';
import { type KeepReason, RETENTION_JOB } from '../../../domain/retention/retention.ts';
import type { Engine } from '../../../engine/engine.ts';
import { findRemovalTime } from '../../../engine/scheduler/removal-time.ts';
import type { BackgroundJob } from '../../../engine/scheduler/scheduler.ts';
import type { Db } from '../../../store/db.ts';
import {
  ACCOUNT_LOG,
  AGED_STAGES,
  AGED_TABLES,
  type ExpiredPush,
  endPushRemoval,
  findKeepReason,
  listExpiredPushes,
  type Position,
  PUSH_REMOVALS,
  type Removal,
  removeAged,
  removeAgedTasks,
  retirePush,
} from '../../../store/retention/retention.ts';
import type { Store } from '../../../store/store.ts';
import { isJobPaused } from '../../../store/tasks/job-control.ts';
import { renewLeadership, stepDown, tryLead } from '../../../store/tasks/leaders.ts';
import { monotonicMs } from '../../../telemetry/clock.ts';

const PUSHES_READ_AT_ONCE = 50;
/** Maximum number of pushes that one run looks at. The next run continues after them. */
const PUSHES_PER_RUN_MAX = 1_000;
const NOTHING_REMOVED: Removal = { removed: {}, more: false };
/** A position is a cursor in the list of expired pushes. This one is before the first push. */
const BEFORE_ALL: Position = { expiresAt: '1970-01-01 00:00:00.000', pushId: BEFORE_FIRST_ID };

const LOG_DAYS = 1_095;

export interface RetentionOptions {
  readonly everyMs: number;
  /** Duration of the job's lease. A piece must take much less time. */
  readonly leaseMs: number;
  /** Days that a push is kept after its idempotency key has expired. */
  readonly graceDays: number;
  /** Days that the operation audit, the accounts' log and refreshes without a push are kept. Null: the defaults. */
  readonly auditDays: number | null;
  /** Maximum number of rows of one table in one piece. */
  readonly pieceRows: number;
  /** Pause between two pieces, so that other work and the database's own clean-up are not delayed. */
  readonly pauseMs: number;
}

/** DONE: nothing more can be removed now. CLOCKS_DIFFER: it is not certain which rows are old. */
export type RetentionEnd = 'DONE' | 'PAUSED' | 'STOPPING' | 'LED_BY_ANOTHER' | 'CLOCKS_DIFFER';

/** The work of one transaction. The time `now` was read and checked in the same transaction. */
type Piece = (db: Db, now: string) => Promise<Removal>;
type Plan = AsyncGenerator<Piece, void, Removal>;

/** The leader starts a run and does not wait for its end, so that the scan for due work continues. */
export function removeOldRows(options: RetentionOptions): BackgroundJob {
  let running: Promise<void> | null = null;
  let after = BEFORE_ALL;
  const begin = async (engine: Engine): Promise<void> => {
    try {
      const run = await runRetention(engine, options, after);
      after = run.next;
    } catch (error) {
      if (!engine.stopping.aborted) engine.observer.warn('scheduler: retention', error);
    } finally {
      running = null;
    }
  };
  return {
    name: 'remove-old-rows',
    everyMs: options.everyMs,
    runOnce: async (engine) => {
      running ??= begin(engine);
    },
    settled: async () => {
      await running;
    },
  };
}

export interface RetentionRun {
  readonly end: RetentionEnd;
  /** The number of expired pushes that are still needed, by reason. */
  readonly kept: ReadonlyMap<KeepReason, number>;
  /** Where the next run begins. */
  readonly next: Position;
}

export async function runRetention(
  engine: Engine,
  options: RetentionOptions,
  after: Position = BEFORE_ALL,
): Promise<RetentionRun> {
  const { store, worker, observer } = engine;
  // `planOf` updates this after each push, so that it is also correct if the run ends early.
  const progress = { kept: new Map<KeepReason, number>(), next: after };
  if (!(await tryLead(store, RETENTION_JOB, worker, options.leaseMs)))
    return { ...progress, end: 'LED_BY_ANOTHER' };
  try {
    const now = await findRemovalTime(engine, store, RETENTION_JOB);
    const end =
      now === null ? 'CLOCKS_DIFFER' : await runPlan(engine, options, planOf(store, options, progress, now));
    observer.retentionRan(end, progress.kept);
    return { ...progress, end };
  } finally {
    await stepDown(store, RETENTION_JOB, worker);
  }
}

/** Runs the pieces one by one, with a pause between them, and passes each result back to the plan. */
async function runPlan(engine: Engine, options: RetentionOptions, plan: Plan): Promise<RetentionEnd> {
  let next = await plan.next();
  while (next.done !== true) {
    const outcome = await runPiece(engine, options, next.value);
    if (typeof outcome === 'string') return outcome;
    await pause(options.pauseMs, undefined, { signal: engine.stopping }).catch(() => undefined);
    next = await plan.next(outcome);
  }
  return 'DONE';
}

/** @returns what was removed, or the reason why the run ends before this piece */
async function runPiece(
  engine: Engine,
  { leaseMs }: RetentionOptions,
  piece: Piece,
): Promise<Removal | Exclude<RetentionEnd, 'DONE'>> {
  if (engine.stopping.aborted) return 'STOPPING';
  const startedMs = monotonicMs();
  const outcome = await engine.store.transaction('remove old rows', async (tx) => {
    if (!(await renewLeadership(tx, RETENTION_JOB, engine.worker, leaseMs))) return 'LED_BY_ANOTHER';
    if (await isJobPaused(tx, RETENTION_JOB)) return 'PAUSED';
    const now = await findRemovalTime(engine, tx, RETENTION_JOB);
    return now === null ? 'CLOCKS_DIFFER' : piece(tx, now);
  });
  if (typeof outcome !== 'string') engine.observer.removed(outcome.removed, monotonicMs() - startedMs);
  return outcome;
}

/** Plans the removal: expired pushes in the order of their expiry, then rows that are removed by age alone. */
async function* planOf(
  store: Store,
  options: RetentionOptions,
  progress: { kept: Map<KeepReason, number>; next: Position },
  now: string,
): Plan {
  for (let looked = 0; looked < PUSHES_PER_RUN_MAX; looked += PUSHES_READ_AT_ONCE) {
    const { graceDays } = options;
    const pushes = await listExpiredPushes(store, {
      now,
      graceDays,
      after: progress.next,
      limit: PUSHES_READ_AT_ONCE,
    });
    for (const push of pushes) {
      yield* pushPlan(push, options, progress.kept);
      progress.next = push;
    }
    // All expired pushes were seen. The next run begins again with the oldest, which may no longer be needed by then.
    if (pushes.length < PUSHES_READ_AT_ONCE) progress.next = BEFORE_ALL;
    if (progress.next === BEFORE_ALL) break;
  }
  // By default the audit stays, because a roof is rented for 25 years.
  const days = options.auditDays ?? LOG_DAYS;
  for (const table of options.auditDays === null ? [ACCOUNT_LOG] : AGED_TABLES)
    yield* repeat((db, time) => removeAged(db, table, { now: time, days }, options.pieceRows));
  for (const stage of AGED_STAGES)
    yield* repeat((db, time) => removeAgedTasks(db, stage, { now: time, days }, options.pieceRows));
}

/** Retires a push and removes its rows, table by table. A push that is still needed is only counted in `kept`. */
async function* pushPlan(push: ExpiredPush, options: RetentionOptions, kept: Map<KeepReason, number>): Plan {
  if (!push.retired) {
    // The piece below fills this in. Its transaction has ended when `yield` returns.
    const judged: { reason: KeepReason | null } = { reason: null };
    yield async (db, now) => {
      judged.reason = await findKeepReason(db, push.pushId, now);
      if (judged.reason === null) await retirePush(db, push, now);
      return NOTHING_REMOVED;
    };
    if (judged.reason !== null) {
      kept.set(judged.reason, (kept.get(judged.reason) ?? 0) + 1);
      return;
    }
  }
  for (const remove of PUSH_REMOVALS) yield* repeat((db) => remove(db, push.pushId, options.pieceRows));
  yield async (db) => {
    await endPushRemoval(db, push.pushId);
    return NOTHING_REMOVED;
  };
}

/** Yields the same piece until it has no more rows to remove. */
async function* repeat(piece: Piece): Plan {
  let last: Removal;
  do last = yield piece;
  while (last.more);
}
