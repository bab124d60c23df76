/**
 * Keeps a few connections of a running process open (ENG-25). Other clients of a shared server could otherwise take
 * every connection that this process closes.
 *
 * After a planned switch of the primary, kept connections still lead to the former, read-only server. So the first sign
 * of a read-only server retires all connections of the process. A retired connection finishes its present work, and is
 * closed instead of being used again. A statement that misses its deadline retires them too (`silent-connections.ts`).
 */
import { setTimeout as pause } from 'node:timers/promises';
import { format, type Pool, type PoolConnection } from 'mysql2';
import { monotonicMs } from '../telemetry/clock.ts';
import { isReadOnlyRefusal, isServerFull } from './database-unavailable.ts';
import { closeSilent, enforceDeadlines, QUICK } from './silent-connections.ts';
import { AS, type Statement, sql } from './statement.ts';
import type { Store } from './store.ts';

/** Much shorter than the idle timeouts of the pool and of the session (ENG-12). */
export const CHECK_EVERY_MS = 5_000;
/** How long work waits for one of the process's own connections, while the server accepts no new ones. */
const FULL_SERVER_WAIT_MS = 5_000;
const RECONNECT_EVERY_MS = 250;

export const IS_READ_ONLY = sql`(@@global.read_only OR @@global.innodb_read_only) ${AS.numeric('isReadOnly')}`;

/** Shared by all pools of a process. */
export class Retirement {
  #current = new AbortController();
  /** The open connections of the process, except those that `noteSilence` is watching already. */
  readonly #trusted = new Set<PoolConnection>();

  /** Aborted when the connections that are open now are retired. */
  get signal(): AbortSignal {
    return this.#current.signal;
  }

  retireAll(): void {
    const retired = this.#current;
    this.#current = new AbortController();
    retired.abort();
  }

  /** Gets the error of each failed statement. */
  noteError(error: unknown): void {
    if (isReadOnlyRefusal(error)) this.retireAll();
  }

  noteOpened(connection: PoolConnection): void {
    for (const one of this.#trusted) if (!isOpen(one)) this.#trusted.delete(one);
    this.#trusted.add(connection);
  }

  /** A statement has missed its deadline on this connection, so the others may be silent too. */
  noteSilence(connection: PoolConnection, untilNewConnectionWorks: () => Promise<void>): void {
    if (!this.#trusted.has(connection)) return;
    this.retireAll();
    void closeSilent(this.#trusted, untilNewConnectionWorks);
    this.#trusted.clear();
  }
}

type OnConnection = Parameters<Pool['getConnection']>[0];

/** A connection that does not return to its pool, but counts towards the pool's limit until it is closed. */
export interface ReservedConnection {
  readonly connection: PoolConnection;
  readonly retired: AbortSignal;
}

/** Keeps the number of idle connections that the store was opened with (`kept` in `config/mikro-orm.config.ts`). */
export async function keepConnections(store: Store, retirement: Retirement): Promise<KeptConnections> {
  const pool = (await store.orm.driver.getConnection().getNativeClient()) as unknown as Pool;
  return new KeptConnections(store, pool, retirement);
}

export class KeptConnections {
  readonly retirement: Retirement;
  readonly #store: Store;
  readonly #takeFromPool: Pool['getConnection'];
  /** The pool's connections, each with the signal of its retirement. Closed ones stay until the next check. */
  readonly #known = new Map<PoolConnection, AbortSignal>();
  /** The work that the full server has refused, oldest first. Each function tries again. */
  readonly #waiting = new Set<() => void>();
  readonly #free = new WeakSet<PoolConnection>();
  readonly #stopped = new AbortController();
  #label: Statement | null = null;
  readonly #labelled = new WeakSet<PoolConnection>();

  constructor(store: Store, pool: Pool, retirement: Retirement) {
    this.retirement = retirement;
    this.#store = store;
    this.#takeFromPool = pool.getConnection.bind(pool);
    pool.getConnection = (onConnection) => this.#take(onConnection, monotonicMs() + FULL_SERVER_WAIT_MS);
    pool.on('acquire', (connection) => this.#free.delete(connection));
    pool.on('release', (connection) => {
      this.#free.add(connection);
      this.#waiting.values().next().value?.();
    });
    void this.#keepChecking();
  }

  /** The caller must close the connection. */
  async reserve(): Promise<ReservedConnection> {
    const connection = await new Promise<PoolConnection>((resolve, reject) =>
      this.#take(
        (error, taken) => (error ? reject(error) : resolve(taken)),
        monotonicMs() + FULL_SERVER_WAIT_MS,
      ),
    );
    const retired = this.#known.get(connection)!;
    this.#known.delete(connection);
    return { connection, retired };
  }

  /** From now on, each connection runs this statement before its next use. Its errors are ignored. */
  labelSessions(label: Statement): void {
    this.#label = label;
  }

  stop(): void {
    this.#stopped.abort();
  }

  /** Replaces the pool's `getConnection`. */
  #take(onConnection: OnConnection, deadlineMs: number): void {
    const { signal } = this.retirement;
    const takeAgain = () => this.#take(onConnection, deadlineMs);
    this.#takeFromPool((error, connection) => {
      if (error) {
        const open = [...this.#known.keys()].filter(isOpen);
        const mayWait = isServerFull(error) && open.length > 0 && monotonicMs() < deadlineMs;
        if (!mayWait) onConnection(error, connection);
        // A connection may have become free while the server was answering.
        else if (open.some((one) => this.#free.has(one))) takeAgain();
        else this.#afterRelease(takeAgain, deadlineMs);
        return;
      }
      if (!this.#known.has(connection)) this.#add(connection, signal);
      if (!this.#known.get(connection)!.aborted) return onConnection(null, this.#withLabel(connection));
      connection.end(() => {});
      takeAgain();
    });
  }

  #add(connection: PoolConnection, retired: AbortSignal): void {
    this.#known.set(connection, retired);
    // The pool listens only for the first error, and a second one would end the process. A session that the server
    // ends can cause two: its last message, and the reset of its socket. Statements get their own errors.
    connection.on('error', () => {});
    this.retirement.noteOpened(connection);
    enforceDeadlines(connection, () => this.retirement.noteSilence(connection, () => this.#untilReachable()));
  }

  /** The driver sends the statements of a connection in their order, so the caller need not wait. */
  #withLabel(connection: PoolConnection): PoolConnection {
    if (this.#label === null || this.#labelled.has(connection)) return connection;
    this.#labelled.add(connection);
    connection.query(format(this.#label.text, this.#label.values as string[]), () => {});
    return connection;
  }

  async #untilReachable(): Promise<void> {
    while (
      !this.#stopped.signal.aborted &&
      (await this.#store.one(sql`SELECT 1 alive`).catch(() => null)) === null
    )
      await pause(RECONNECT_EVERY_MS, null, { ref: false });
  }

  /** Calls `work` when a connection returns to the pool, or else at the deadline. */
  #afterRelease(work: () => void, deadlineMs: number): void {
    const resume = () => {
      clearTimeout(timer);
      this.#waiting.delete(resume);
      work();
    };
    const timer = setTimeout(resume, Math.max(0, deadlineMs - monotonicMs()));
    this.#waiting.add(resume);
  }

  /**
   * Simultaneous statements get different connections. So each check uses all kept connections, and opens missing ones.
   * It also finds a former primary behind a connection that no write has used.
   */
  async #keepChecking(): Promise<void> {
    const store = this.#store;
    const { signal } = this.#stopped;
    const count = store.orm.config.get('pool').min ?? 0;
    const checkOne = async () => {
      const row = await store.one(sql`SELECT ${IS_READ_ONLY} ${QUICK}`).catch(() => null);
      if (Number(row?.isReadOnly) === 1) this.retirement.retireAll();
    };
    while (!signal.aborted) {
      for (const connection of this.#known.keys()) if (!isOpen(connection)) this.#known.delete(connection);
      const checks = Promise.all(Array.from({ length: count }, checkOne));
      await pause(CHECK_EVERY_MS, null, { signal, ref: false }).catch(() => null);
      await checks;
    }
  }
}

function isOpen(connection: PoolConnection): boolean {
  return connection.state === 'authenticated';
}
