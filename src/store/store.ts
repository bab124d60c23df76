/**
 * Begins, commits, rolls back and retries all database transactions. Each is an outermost one (REQUIRES_NEW), and its
 * new ids are checked before the commit (IDS-1).
 *
 * Isolation is READ COMMITTED everywhere. It is the session's level, set when a connection is made and checked at
 * start, so a transaction needs no statement for it.
 *
 * After a conflict (1213 deadlock, 1205 lock wait timeout) the whole outermost transaction runs again (ENG-13).
 * Retrying a savepoint would not help: a deadlock has already removed it. Only the work of tasks handles its lock waits
 * itself (ENG-27).
 */

import { setTimeout as pause } from 'node:timers/promises';
import {
  DeadlockException,
  type EntityManager,
  LockWaitTimeoutException,
  type MikroORM,
  TransactionPropagation,
} from '@mikro-orm/mysql';
import type { StageName } from '../domain/tasks/stage.ts';
import { TransactionTooLargeError } from '../errors/errors.ts';
import { traceTransaction } from '../telemetry/tracing/spans.ts';
import { type Db, SqlRunner } from './db.ts';
import { type IdWatch, OldCountersError, UniqueIds } from './installation/unique-ids.ts';
import type { SecretKey } from './secret-box.ts';
import type { Statement } from './statement.ts';
import {
  type AfterCommit,
  type Failover,
  type NewWork,
  newFailover,
  type Outermost,
  type SharedSlots,
  type StageCombining,
  Transaction,
} from './transaction.ts';
import { isTransactionTooLarge } from './transaction-too-large.ts';

const CONFLICT_RETRIES_MAX = 5;
const CONFLICT_PAUSE_MS = 40;

/** Wakes workers after a commit that created new work. Must not throw or wait. */
export interface StageWaker {
  wakeStage(stage: StageName, partnerOrgId: string): void;
}

export interface StoreHooks {
  /** Called for each conflict that makes a transaction run again. */
  readonly onConflict?: (error: Error) => void;
  /** Called when a callback after a commit failed. */
  readonly onAfterCommitError?: (error: unknown) => void;
}

/** The database for the rest of the system: single statements, and transactions. */
export class Store extends SqlRunner implements Db {
  readonly orm: MikroORM;
  readonly #hooks: StoreHooks;
  readonly #ids: UniqueIds;
  #waker: StageWaker | null = null;
  /** Null: verdicts and payments leave the refresh of their accounts to tasks. */
  combining: StageCombining | null = null;
  /** Encrypt account numbers and uploaded files. The first key encrypts, and all can decrypt. */
  secretKeys: readonly SecretKey[] = [];
  sharedSlots: SharedSlots = {};
  failover: Failover = newFailover();

  constructor(orm: MikroORM, hooks: StoreHooks = {}) {
    super(orm.em.fork());
    this.orm = orm;
    this.#hooks = hooks;
    this.#ids = new UniqueIds(orm, (work) => this.#run('raise id counters', work, () => null));
  }

  /** Wakes workers for new work. Without a waker, the scheduler's scan finds the work. */
  set waker(waker: StageWaker) {
    this.#waker = waker;
  }

  /** A new EntityManager, outside any transaction. */
  get em(): EntityManager {
    return this.orm.em.fork();
  }

  /**
   * Runs `work` in an outermost transaction, and its `afterCommit` callbacks after the commit. `work` may run up to six
   * times, so it must not have effects outside the database.
   *
   * @param name says what the transaction does, for example `take slot`. Traces show it, and tests stop a process
   * there.
   * @throws TransactionTooLargeError
   */
  async transaction<T>(name: string, work: (tx: Transaction) => Promise<T>): Promise<T> {
    return this.#run(name, work, () => this.#ids.watch());
  }

  /** Runs in a transaction, because the new id must be checked before the caller gets it (IDS-1). */
  override async insert(statement: Statement): Promise<string> {
    return this.#run(
      'insert',
      (tx) => tx.insert(statement),
      () => this.#ids.watch(),
    );
  }

  /** Called at start, so that the first transaction that creates ids does not have to run twice (IDS-1). */
  async raiseOldIdCounters(): Promise<void> {
    await this.#ids.raiseIfOld();
  }

  /** The retry loop. `watchIds` creates the check of new ids for each attempt; null means no check. */
  async #run<T>(
    name: string,
    work: (tx: Transaction) => Promise<T>,
    watchIds: () => IdWatch | null,
  ): Promise<T> {
    for (let attempt = 0; ; attempt++) {
      const followUps: (AfterCommit | NewWork)[] = [];
      const outermost: Outermost = {
        abortedBy: null,
        ids: watchIds(),
        combining: this.combining,
        secretKeys: this.secretKeys,
        sharedSlots: this.sharedSlots,
        failover: this.failover,
      };
      try {
        const result = await traceTransaction(name, () => this.#runOnce(work, followUps, outermost));
        await this.#runAfterCommit(followUps);
        return result;
      } catch (thrown) {
        const error = outermost.abortedBy ?? thrown;
        if (await isTransactionTooLarge(this, error, outermost.changedRows ?? 0))
          throw new TransactionTooLargeError();
        if (attempt >= CONFLICT_RETRIES_MAX) throw error;
        // The database was restored or restarted, so the new ids may have been used before.
        if (error instanceof OldCountersError) {
          await this.#ids.raiseIfOld();
          continue;
        }
        if (!isConflict(error)) throw error;
        this.#hooks.onConflict?.(error as Error);
        await pause(Math.random() * CONFLICT_PAUSE_MS * (attempt + 1));
      }
    }
  }

  #runOnce<T>(
    work: (tx: Transaction) => Promise<T>,
    followUps: (AfterCommit | NewWork)[],
    outermost: Outermost,
  ): Promise<T> {
    return this.orm.em.fork().transactional(
      async (em) => {
        const tx = new Transaction(em, followUps, outermost);
        const result = await work(tx);
        await tx.writeChanges();
        await tx.finish();
        if (outermost.abortedBy !== null) throw outermost.abortedBy;
        await outermost.ids?.beforeCommit(tx);
        return result;
      },
      { propagation: TransactionPropagation.REQUIRES_NEW, clear: true },
    );
  }

  async #runAfterCommit(followUps: readonly (AfterCommit | NewWork)[]): Promise<void> {
    const woken = new Set<string>();
    for (const followUp of followUps) {
      try {
        if (typeof followUp === 'function') await followUp();
        else this.#wakeOnce(followUp, woken);
      } catch (error) {
        this.#hooks.onAfterCommitError?.(error);
      }
    }
  }

  #wakeOnce({ stage, partnerOrgId }: NewWork, woken: Set<string>): void {
    const key = `${stage}/${partnerOrgId}`;
    if (woken.has(key)) return;
    woken.add(key);
    this.#waker?.wakeStage(stage, partnerOrgId);
  }
}

/** Deadlock or lock wait timeout: nothing is wrong with the work, and the transaction can run again (ENG-13). */
export function isConflict(error: unknown): boolean {
  return error instanceof DeadlockException || error instanceof LockWaitTimeoutException;
}

export function isLockWait(error: unknown): boolean {
  return error instanceof LockWaitTimeoutException;
}
