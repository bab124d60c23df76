/**
 * Holds the named lock of this process (ENG-24) on a connection that it reserves from the pool. If the connection ends
 * or is retired, the lock is taken again on another one. The process also beats on this connection (ENG-28).
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import type { PoolConnection, RowDataPacket } from 'mysql2';
import { LEASE_MAX_MS } from '../../domain/clocks.ts';
import { monotonicMs } from '../../telemetry/clock.ts';
import { isDatabaseUnavailable } from '../database-unavailable.ts';
import type { Db } from '../db.ts';
import { CHECK_EVERY_MS, IS_READ_ONLY, type KeptConnections } from '../kept-connections.ts';
import { QUICK } from '../silent-connections.ts';
import { AS, sql } from '../statement.ts';
import { BEAT_EVERY_MS, Beats, SILENCE_MAX_S } from './beats.ts';
import type { Presence } from './presence.ts';
import { labelSession, listSessions } from './process-sessions.ts';

/** Longer than the ten seconds in which every process follows a new primary (ENG-25), and so gets its lock there. */
const DOUBT_MS = 15_000;
const RETRY_MIN_MS = 100;
const RETRY_MAX_MS = 1_000;
/** Applies while the process does not beat. The session holds no row locks, so ENG-12 does not apply. */
const WAIT_TIMEOUT_S = (LEASE_MAX_MS + 2 * CHECK_EVERY_MS) / 1000;
/** After a network fault, the server may keep the former session and its lock. The new session then waits in steps. */
const LOCK_WAIT_S = 2;

export interface PresenceLockOptions {
  /** How long the process judges nobody after it has got a lost lock back. */
  readonly doubtMs?: number;
  readonly onRegained?: (doubtMs: number) => void;
}

export class PresenceLock implements Presence {
  readonly lockName = `rooftally-process-${randomBytes(12).toString('hex')}`;
  readonly #connections: KeptConnections;
  readonly #doubtMs: number;
  readonly #onRegained: PresenceLockOptions['onRegained'];
  readonly #beats = new Beats();
  #isTimeoutIgnored = false;
  readonly #stopped = new AbortController();
  #judgesFromMs = Number.POSITIVE_INFINITY;
  #holding: Promise<void> = Promise.resolve();

  constructor(connections: KeptConnections, { doubtMs = DOUBT_MS, onRegained }: PresenceLockOptions = {}) {
    this.#connections = connections;
    this.#doubtMs = doubtMs;
    this.#onRegained = onRegained;
  }

  mayJudge(): boolean {
    return monotonicMs() >= this.#judgesFromMs && this.#beats.areOnTime;
  }

  beat(): Disposable {
    return this.#beats.need();
  }

  /**
   * Takes the lock, and checks that the other connections see it.
   * @returns null if the lock is held; otherwise why named locks do not work here
   * @throws if the database is unavailable
   */
  async start(db: Db): Promise<Error | null> {
    const first = Promise.withResolvers<void>();
    this.#holding = this.#keepHolding(first);
    try {
      await first.promise;
      const { isFree } = await db.one(
        sql`SELECT IS_FREE_LOCK(${this.lockName}) ${AS.numericOrNull('isFree')}`,
      );
      if (isFree === null || Number(isFree) !== 0) throw new Error('Other connections do not see the lock');
      this.#connections.labelSessions(labelSession(this.lockName));
      return null;
    } catch (error) {
      await this.stop();
      if (isDatabaseUnavailable(error)) throw error;
      return error as Error;
    }
  }

  /**
   * Call it after a successful `start`.
   * @returns why the silence of this process could not end its sessions; null if it can
   */
  async findSilenceFault(db: Db): Promise<Error | null> {
    if (this.#isTimeoutIgnored) return new Error('A session cannot set its wait_timeout');
    try {
      const sessions = await listSessions(db, this.lockName);
      return sessions.length > 0 ? null : new Error('The process list does not show this process’s sessions');
    } catch (error) {
      return error as Error;
    }
  }

  /** Frees the lock. Call it after the process has given back its slots. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#holding;
  }

  /** Only a failure of the first attempt is reported. Later ones belong to an outage, which all other work reports. */
  async #keepHolding(first: PromiseWithResolvers<void>): Promise<void> {
    const { signal } = this.#stopped;
    let retryMs = RETRY_MIN_MS;
    for (let doubtMs = 0; !signal.aborted; doubtMs = this.#doubtMs) {
      const startedMs = monotonicMs();
      await this.#holdUntilLost(() => {
        this.#judgesFromMs = monotonicMs() + doubtMs;
        retryMs = RETRY_MIN_MS;
        first.resolve();
        if (doubtMs > 0) this.#onRegained?.(doubtMs);
      }).catch(first.reject);
      // A lock that was held for a while is taken again at once, before a witness has looked twice.
      const leftMs = startedMs + retryMs - monotonicMs();
      retryMs = Math.min(2 * retryMs, RETRY_MAX_MS);
      if (leftMs > 0) await pause(leftMs, null, { signal }).catch(() => null);
    }
  }

  async #holdUntilLost(onHeld: () => void): Promise<void> {
    const { connection, retired } = await this.#connections.reserve();
    const lost = new AbortController();
    connection.on('error', () => lost.abort()).on('end', () => lost.abort());
    const signal = AbortSignal.any([lost.signal, retired, this.#stopped.signal]);
    const name = connection.escape(this.lockName);
    try {
      await setWaitTimeout(connection, WAIT_TIMEOUT_S);
      while (!signal.aborted) {
        const taken = await ask(
          connection,
          `SELECT GET_LOCK(${name}, ${LOCK_WAIT_S}) isTaken, @@session.wait_timeout waitTimeoutS`,
        );
        this.#isTimeoutIgnored = Number(taken?.waitTimeoutS) !== WAIT_TIMEOUT_S;
        if (Number(taken?.isTaken) === 1) break;
        if (taken?.isTaken === null) throw new Error('GET_LOCK has returned NULL');
      }
      if (!signal.aborted) onHeld();
      await this.#stayPresent(connection, signal);
    } catch (error) {
      lost.abort();
      throw error;
    } finally {
      this.#judgesFromMs = Number.POSITIVE_INFINITY;
      this.#beats.noteEnd();
      if (lost.signal.aborted) connection.destroy();
      else connection.end(() => {});
    }
  }

  /** Checks the session until it lacks the lock. While the process beats, each check is a beat. */
  async #stayPresent(connection: PoolConnection, signal: AbortSignal): Promise<void> {
    const beats = this.#beats;
    let isBeating = false;
    while (!signal.aborted) {
      if (beats.areNeeded !== isBeating) {
        isBeating = beats.areNeeded;
        if (!isBeating) beats.noteEnd();
        await setWaitTimeout(connection, isBeating ? SILENCE_MAX_S : WAIT_TIMEOUT_S);
      } else if (!(await this.#isStillOwn(connection))) return;
      if (isBeating) beats.noteBeat();
      await sleep(isBeating ? BEAT_EVERY_MS : CHECK_EVERY_MS, [signal, beats.watchForStart()]);
    }
  }

  /** A proxy may have moved the connection to another session. */
  async #isStillOwn(connection: PoolConnection): Promise<boolean> {
    const isOwn = `IS_USED_LOCK(${connection.escape(this.lockName)}) <=> CONNECTION_ID() isOwn`;
    const state = await ask(connection, `SELECT ${isOwn}, ${IS_READ_ONLY.text}`);
    if (Number(state?.isReadOnly) === 1) this.#connections.retirement.retireAll();
    return Number(state?.isOwn) === 1;
  }
}

async function sleep(ms: number, signals: AbortSignal[]): Promise<void> {
  await pause(ms, null, { signal: AbortSignal.any(signals) }).catch(() => null);
}

async function setWaitTimeout(connection: PoolConnection, seconds: number): Promise<void> {
  await ask(connection, `SET SESSION wait_timeout = ${seconds}`);
}

/** @returns the first row */
async function ask(connection: PoolConnection, text: string): Promise<RowDataPacket | undefined> {
  const [rows] = await connection.promise().query<RowDataPacket[]>(`${text} ${QUICK.text}`);
  return rows[0];
}
