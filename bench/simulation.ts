/**
 * Lets this process stand for one core of a large machine. Its own processor time, and that of MySQL for its statements,
 * are stretched by waiting, so that the real processors are mostly idle. The process waits before its next statement
 * or COMMIT, so its locks are held longer in proportion. A wait for a lock takes no processor time, and is not
 * stretched a second time.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import mysql from 'mysql2';
import { Store } from '../src/store/store.ts';

export interface Stretch {
  /** 1: nothing waits. */
  readonly factor: number;
  /** How long a COMMIT waits for the disk while nothing else runs. */
  readonly commitMs: number;
}

/** Timers are too coarse for shorter waits, so these are added up. */
const WAIT_MIN_MS = 2;
/** A process that was held up by others on the real machine catches up by at most this time. */
const CREDIT_MAX_MS = 100;
const TIMEOUTS = ['innodb_lock_wait_timeout', 'wait_timeout'];
const THREAD_ID =
  'SELECT THREAD_OS_ID FROM performance_schema.threads WHERE PROCESSLIST_ID = CONNECTION_ID()';

type Done = (error: unknown, ...answer: unknown[]) => void;

/** Call it before the first connection is opened. @returns a function that sets the stretch */
export function simulateCore(): (stretch: Stretch) => void {
  let stretch: Stretch = { factor: 1, commitMs: 0 };
  let owedMs = 0;
  let waiting = Promise.resolve();
  const own = meterOf(process.pid);
  // All connections wait in one line, because they share the core.
  const spend = (ms: number) => {
    owedMs = Math.max(-CREDIT_MAX_MS, owedMs + ms + own(stretch.factor));
    waiting = waiting.then(async () => {
      if (owedMs < WAIT_MIN_MS) return;
      const waitMs = Math.floor(owedMs);
      await pause(waitMs);
      owedMs -= waitMs;
    });
    return waiting;
  };

  // The driver exports the class, but declares only its interface.
  const { prototype } = (mysql as unknown as { PoolConnection: { prototype: Connection } }).PoolConnection;
  const { query } = prototype;
  const meters = new WeakMap<Connection, Meter>();
  prototype.query = function (text, ...rest) {
    const done = rest.pop() as Done;
    const send = (sent: string, ...values: unknown[]) =>
      new Promise<Parameters<Done>>((resolve) =>
        query.call(this, sent, ...values, (...answer: Parameters<Done>) => resolve(answer)),
      );
    const run = async () => {
      if (stretch.factor === 1) return send(text, ...rest);
      if (!meters.has(this)) {
        await send(`SET ${TIMEOUTS.map((name) => `${name} = @@${name} * ${stretch.factor}`)}`);
        // MySQL has a thread for each connection.
        const [error, rows] = await send(THREAD_ID);
        if (error) throw error;
        meters.set(this, meterOf((rows as { THREAD_OS_ID: string }[])[0]!.THREAD_OS_ID));
      }
      await spend(text === 'commit' ? stretch.commitMs * (stretch.factor - 1) : 0);
      const answer = await send(text, ...rest);
      await spend(meters.get(this)!(stretch.factor));
      return answer;
    };
    run().then((answer) => done(...answer), done);
    // The store reads the statement from the driver's result, to see whether it has a deadline.
    return { sql: text };
  };
  return (given) => {
    own(1);
    owedMs = 0;
    stretch = given;
  };
}

interface Connection {
  query(text: string, ...rest: unknown[]): unknown;
}

/** Says how long to wait for the thread's work since the last call. */
type Meter = (factor: number) => number;

/** `schedstat` has the nanoseconds that a thread has run, and has waited for a real processor. Both have passed already. */
function meterOf(threadId: number | string): Meter {
  const read = () =>
    readFileSync(`/proc/${threadId}/task/${threadId}/schedstat`, 'utf8').split(' ', 2).map(Number);
  let last = read();
  return (factor) => {
    const before = last;
    last = read();
    const [ranMs, queuedMs] = last.map((ns, at) => (ns - before[at]!) / 1e6);
    return ranMs! * (factor - 1) - queuedMs!;
  };
}

/** A worker has a limit for each stage, and none for all together. A turn lasts from taking a slot to giving it back. */
export function takeOneTurnAtATime(): void {
  const { transaction } = Store.prototype;
  let line = Promise.resolve();
  let endTurn = () => {};
  Store.prototype.transaction = async function (this: Store, name, work) {
    if (name === 'take slot') {
      const [before, turn] = [line, Promise.withResolvers<void>()];
      line = turn.promise;
      await before;
      endTurn = turn.resolve;
    }
    let result: unknown = null;
    try {
      result = await transaction.call(this, name, work);
      return result as never;
    } finally {
      if (name === 'give back slot' || (name === 'take slot' && result === null)) endTurn();
    }
  };
}
