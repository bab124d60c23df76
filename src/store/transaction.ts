/**
 * One open transaction, with MikroORM's unit of work. `store.ts` begins, ends and retries it.
 *
 * Before a statement runs, the changes in memory that it needs are written: deferred rows (`deferred-writes.ts`) and
 * locked entities (`lock`). New ids are checked before the commit (IDS-1).
 */
import {
  DeadlockException,
  type EntityManager,
  type EntityName,
  OptimisticLockError,
  type RequiredEntityData,
  TransactionPropagation,
} from '@mikro-orm/mysql';
import type { StageName } from '../domain/tasks/stage.ts';
import { assert, RowCountError } from '../errors/errors.ts';
import type { ClusterEvent } from '../telemetry/log/cluster-events.ts';
import { traceStatement } from '../telemetry/tracing/spans.ts';
import { type Db, type DeferredKind, type RunResult, SqlRunner } from './db.ts';
import { DeferredWrites } from './deferred-writes.ts';
import type { IdWatch } from './installation/unique-ids.ts';
import { KnownMarks } from './known-marks.ts';
import type { SecretKey } from './secret-box.ts';
import { identifier, type Statement, sql } from './statement.ts';
import { insertOf, type LockedRow, lockingSelect, markAsLocked, type RowKey } from './unit-of-work.ts';

export type AfterCommit = () => void | Promise<void>;
type AtEnd = (tx: Transaction) => Promise<void>;

/** A stage at which a partner has new work. */
export interface NewWork {
  readonly stage: StageName;
  readonly partnerOrgId: string;
}

/** Present if a transaction may do the work of later stages in place of their tasks (ACC-17). */
export interface StageCombining {
  /** Reports an unexpected error, after which the work was left to tasks. */
  warn(what: string, error: unknown): void;
}

/** Replaces the default number of slots for work that belongs to no partner (ENG-5). */
export type SharedSlots = Readonly<Partial<Record<StageName, number>>>;

/** How a process treats a change of the database server (HLD-9). */
export interface Failover {
  /** The operator has declared that a promoted replica has every commit. */
  readonly isLossless: boolean;
  readonly marks: KnownMarks;
  /** Called after the commit, in the one process that has noticed the event. */
  tell(event: ClusterEvent): void;
}

export function newFailover(given: Partial<Failover> = {}): Failover {
  return { isLossless: false, marks: new KnownMarks(), tell: () => {}, ...given };
}

/** State that an outermost transaction shares with its savepoints. */
export interface Outermost {
  /** The error that has ended the transaction in the database, even if the work caught it. Null while it is open. */
  abortedBy: Error | null;
  /** Checks that new ids were not assigned before a restore. Null in the transaction that raises the id counters. */
  readonly ids: IdWatch | null;
  readonly combining?: StageCombining | null;
  readonly secretKeys?: readonly SecretKey[];
  readonly sharedSlots?: SharedSlots;
  readonly failover?: Failover;
  /** How many rows the statements have changed so far, also in savepoints that were rolled back. */
  changedRows?: number;
  /** Set while the transaction defers its writes. */
  deferred?: DeferredWrites | undefined;
  /** Set while the transaction may have to wait between its statements. */
  pause?: (() => Promise<void> | null) | undefined;
}

/** The values that a transaction has written to a guard. */
export interface LockedGuard {
  readonly fence: string;
  readonly fromMonth: string;
  /** Null: the owners' accounts were not marked (OWE-8). */
  readonly owedFromMonth: string | null;
}

const INSERTED_TABLE = /^\s*INSERT\s+(?:IGNORE\s+)?INTO\s+(\w+)/i;

/** A running transaction: statements, locked entities, savepoints, and callbacks for after the outermost commit. */
export class Transaction extends SqlRunner implements Db {
  readonly em: EntityManager;
  readonly #afterCommit: (AfterCommit | NewWork)[];
  readonly #atEnd: AtEnd[] = [];
  readonly #outermost: Outermost;
  /** Tables of which rows were locked as entities. */
  readonly #lockedTables = new Set<string>();
  /**
   * The station guards that this transaction has locked, by the guard's name. A savepoint has its
   * own copy: if it rolls back, the database releases the locks of the rows that it had inserted.
   */
  readonly lockedGuards: Map<string, LockedGuard>;

  constructor(
    em: EntityManager,
    afterCommit: (AfterCommit | NewWork)[],
    outermost: Outermost = { abortedBy: null, ids: null },
    lockedGuards: ReadonlyMap<string, LockedGuard> = new Map(),
  ) {
    super(em);
    this.em = em;
    this.#afterCommit = afterCommit;
    this.#outermost = outermost;
    this.lockedGuards = new Map(lockedGuards);
  }

  get combining(): StageCombining | null {
    return this.#outermost.combining ?? null;
  }

  get secretKeys(): readonly SecretKey[] {
    return this.#outermost.secretKeys ?? [];
  }

  get failover(): Failover {
    return this.#outermost.failover ?? newFailover();
  }

  get sharedSlots(): SharedSlots {
    return this.#outermost.sharedSlots ?? {};
  }

  /**
   * Locks a row and loads it as an entity. No other transaction can change the row until this one ends. Changes of the
   * entity are written before the next statement that names its table, and at the end. A savepoint must lock the rows
   * that it changes itself.
   *
   * @param firstBy if several rows match, take the first by this column
   */
  async lock<Entity extends LockedRow>(
    entity: EntityName<Entity>,
    key: RowKey<Entity>,
    firstBy?: keyof Entity & string,
  ): Promise<Entity | null> {
    const meta = this.em.getMetadata(entity);
    const found = await this.maybeOne(lockingSelect(meta as never, key, firstBy));
    if (found === null) return null;
    this.#lockedTables.add(meta.tableName);
    const { lockedTime, ...row } = found;
    return markAsLocked(this.em.map(entity, row as never), lockedTime);
  }

  /** Like `lock`, but other transactions may share the row too. Nobody can change it meanwhile, nor can this one. */
  async share<Entity extends LockedRow>(entity: EntityName<Entity>, id: string): Promise<Entity | null> {
    const meta = this.em.getMetadata(entity);
    const found = await this.maybeOne(lockingSelect(meta as never, id, undefined, 'LOCK IN SHARE MODE'));
    if (found === null) return null;
    const { lockedTime: _, ...row } = found;
    return this.em.map(entity, row as never);
  }

  /** Inserts a row and locks it like any other. @throws the database's error if a unique key is taken */
  async add<Entity extends LockedRow>(
    entity: EntityName<Entity>,
    data: Omit<RequiredEntityData<Entity>, 'lockedTime'>,
  ): Promise<Entity> {
    const meta = this.em.getMetadata(entity);
    const insert = insertOf(meta as never, data);
    // A row either brings its primary key, or gets one from the database.
    const givenId = (data as Record<string, string | undefined>)[meta.primaryKeys[0]!];
    if (givenId !== undefined) await this.changeExactly(1, `adding a ${meta.className}`, insert);
    const added = await this.lock(entity, givenId ?? (await this.insert(insert)));
    assert(added !== null, 'a row that was just made is there');
    return added;
  }

  /** Writes the changes of locked entities. This happens automatically; call it only where an error must be seen. */
  async writeChanges(): Promise<void> {
    if (this.#lockedTables.size === 0) return;
    const changed = this.#listChangedTables();
    if (changed.length === 0) return;
    await this.#runUnlessAborted(() =>
      traceStatement(`UPDATE ${changed.join(', ')}`, () => this.em.flush()).catch((error) => {
        if (!(error instanceof OptimisticLockError)) throw error;
        throw new RowCountError(`changing ${changed.join(', ')}`, 1, 0);
      }),
    );
  }

  /**
   * Some errors end the whole transaction in the database: a full lock table, a proxy that has lost its server, or a
   * lock wait timeout with `innodb_rollback_on_timeout`. Each further statement would then commit by itself. MikroORM
   * hides that its rollback to the savepoint has failed, so it is repeated here: if the savepoint is gone, so is the
   * transaction.
   */
  async #noteIfAborted(savepoint: string | undefined, error: Error): Promise<void> {
    if (this.#outermost.abortedBy !== null) return;
    const savepointExists =
      savepoint !== undefined &&
      (await super.run(sql`ROLLBACK TO SAVEPOINT ${identifier(savepoint)}`, 'run').then(
        () => true,
        () => false,
      ));
    if (!savepointExists) this.#outermost.abortedBy = error;
  }

  /** Entities keep the changes of a savepoint that was rolled back, and the outer transaction would write them. */
  #refuseOuterChanges(): void {
    const changed = this.#lockedTables.size === 0 ? [] : this.#listChangedTables();
    assert(changed.length === 0, `a savepoint changed rows of ${changed} that were locked outside of it`);
  }

  #listChangedTables(): string[] {
    const unitOfWork = this.em.getUnitOfWork();
    unitOfWork.computeChangeSets();
    return unitOfWork.getChangeSets().map(({ meta }) => meta.tableName);
  }

  /** Every statement passes here: first the changes in memory that it needs are written, then it is sent. */
  protected override async run(statement: Statement, answer: 'all' | 'run'): Promise<unknown> {
    await this.#outermost.deferred?.writeNeededBy(this, statement);
    if (statement.names.some((name) => this.#lockedTables.has(name))) await this.writeChanges();
    const result = await this.#runUnlessAborted(async () => {
      const [, table] = INSERTED_TABLE.exec(statement.text) ?? [];
      const send = () => super.run(statement, answer);
      const { ids } = this.#outermost;
      if (table === undefined || ids === null) return send();
      return ids.insert(this, table, statement.text.includes('ON DUPLICATE KEY'), send);
    });
    if (answer === 'run')
      this.#outermost.changedRows = (this.#outermost.changedRows ?? 0) + (result as RunResult).affectedRows;
    await this.#outermost.pause?.();
    return result;
  }

  /** Waits for `pause` after each statement, until the result is disposed of. */
  pauseAfterStatements(pause: () => Promise<void> | null): Disposable {
    this.#outermost.pause = pause;
    return {
      [Symbol.dispose]: () => {
        this.#outermost.pause = undefined;
      },
    };
  }

  /** After a deadlock the session has no transaction any more, and would commit each further statement by itself. */
  async #runUnlessAborted<T>(work: () => Promise<T>): Promise<T> {
    if (this.#outermost.abortedBy !== null) throw this.#outermost.abortedBy;
    try {
      return await work();
    } catch (error) {
      if (error instanceof DeadlockException) this.#outermost.abortedBy = error;
      throw error;
    }
  }

  /**
   * Runs after the *outermost* commit, never after a rollback. If the callback fails, the transaction still counts as
   * successful (ENG-7).
   */
  afterCommit(callback: AfterCommit): void {
    this.#afterCommit.push(callback);
  }

  /** Wakes a worker for this partner and stage after the outermost commit. Accepting tasks does this by itself. */
  wake(stage: StageName, partnerOrgId: string): void {
    this.#afterCommit.push({ stage, partnerOrgId });
  }

  /** Cancels `wake`, because this transaction has already done the partner's new work at this stage. */
  forgetWake(stage: StageName, partnerOrgId: string): void {
    const isThisWake = (one: AfterCommit | NewWork) =>
      typeof one !== 'function' && one.stage === stage && one.partnerOrgId === partnerOrgId;
    const kept = this.#afterCommit.filter((one) => !isThisWake(one));
    this.#afterCommit.splice(0, this.#afterCommit.length, ...kept);
  }

  /**
   * Runs `work` as the last statements before the commit. Use it for rows that many transactions need: their locks are
   * then held only for a moment, however long the rest of the transaction takes (ENG-17).
   */
  atEnd(work: AtEnd): void {
    this.#atEnd.push(work);
  }

  /** Runs `work` with deferred writes (`deferred-writes.ts`), and writes the remaining ones after it. */
  async deferringWrites<T>(work: () => Promise<T>): Promise<T> {
    assert(this.#outermost.deferred === undefined, 'the transaction defers its writes already');
    const deferred = new DeferredWrites();
    this.#outermost.deferred = deferred;
    try {
      const result = await work();
      await deferred.writeAll(this);
      return result;
    } finally {
      this.#outermost.deferred = undefined;
    }
  }

  /** Outside of `deferringWrites`, the rows are written as soon as `work` returns. */
  override withDeferred<Row, T>(
    kind: DeferredKind<Row>,
    work: (rows: Map<string, Row>) => Promise<T>,
  ): Promise<T> {
    return this.#outermost.deferred?.change(kind, work) ?? super.withDeferred(kind, work);
  }

  /** Runs the work given to `atEnd`. The code that began the transaction calls this before the commit. */
  async finish(): Promise<void> {
    for (const work of this.#atEnd.splice(0)) await work(this);
  }

  /** Runs `work` in a savepoint (NESTED). If it rolls back, its `atEnd` and `afterCommit` callbacks are dropped. */
  async nested<T>(work: (inner: Transaction) => Promise<T>): Promise<T> {
    await this.writeChanges();
    // The savepoint collects its own callbacks and guards. They are taken over at the end, only if it succeeds.
    const followUps: (AfterCommit | NewWork)[] = [];
    let atEnd: readonly AtEnd[] = [];
    let lockedGuards: ReadonlyMap<string, LockedGuard> = new Map();
    let savepoint: string | undefined;
    const restoreDeferred = this.#outermost.deferred?.save();
    const options = { propagation: TransactionPropagation.NESTED, clear: true };
    const runInside = async (em: EntityManager) => {
      savepoint = em.getTransactionContext<{ readonly savepointName: string }>()?.savepointName;
      const inner = new Transaction(em, followUps, this.#outermost, this.lockedGuards);
      const done = await work(inner);
      await inner.writeChanges();
      atEnd = inner.#atEnd;
      lockedGuards = inner.lockedGuards;
      return done;
    };
    const result = await this.em.transactional(runInside, options).catch(async (error) => {
      restoreDeferred?.();
      await this.#noteIfAborted(savepoint, error);
      this.#refuseOuterChanges();
      throw error;
    });
    this.#afterCommit.push(...followUps);
    this.#atEnd.push(...atEnd);
    for (const [name, guard] of lockedGuards) this.lockedGuards.set(name, guard);
    return result;
  }
}
