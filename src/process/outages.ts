/**
 * Logs when an outage of MySQL or Redis begins and ends (RUN-57). It makes the same test writes as the metrics
 * `rooftally_database_up` and `rooftally_redis_up`. Errors alone would not do: a server that hangs causes none for a
 * minute, and no error shows that a server is back.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { pingByWriting } from '../engine/leases/redis.ts';
import { isRedisFault } from '../errors/server-faults.ts';
import { isDatabaseUnavailable, isServerFull } from '../store/database-unavailable.ts';
import type { Db } from '../store/db.ts';
import { hasMissedDeadline } from '../store/silent-connections.ts';
import { isWritable } from '../store/writable.ts';
import { monotonicMs } from '../telemetry/clock.ts';
import type { Log, Outage, Server } from '../telemetry/log/log.ts';

const CHECK_EVERY_MS = 5_000;
/** During an outage, and after an error that may belong to one. */
const CHECK_AGAIN_MS = 250;
/** The other connections of the process need up to two seconds longer. Their last errors belong to the outage too. */
const SETTLE_MS = 2_500;
const ANSWER_WITHIN_MS = 5_000;

type Fault = Pick<Outage, 'cause' | 'error'>;

interface WatchedServer extends Server {
  /** @returns null if the server accepts writes */
  findFault(): Promise<Fault | null>;
}

/** Watches both servers until `stopping` is aborted. @param db has connections that no other work can use up */
export function watchOutages(
  log: Log,
  { db, redis, redisPrefix }: { readonly db: Db; readonly redis: Redis; readonly redisPrefix: string },
  stopping: AbortSignal,
): void {
  const mysql: WatchedServer = {
    server: 'MySQL',
    explains: isDatabaseUnavailable,
    findFault: () =>
      isWritable(db).then(
        (isOk) => (isOk ? null : { cause: 'not writable' }),
        (error) => ({ cause: causeOfDatabaseFault(error), error }),
      ),
  };
  const redisServer: WatchedServer = {
    server: 'Redis',
    explains: isRedisFault,
    findFault: () =>
      pingByWriting(redis, redisPrefix)
        .ping()
        .then(
          () => null,
          (error) => ({ cause: error.name === 'ReplyError' ? 'not writable' : 'unreachable', error }),
        ),
  };
  for (const server of [mysql, redisServer]) void watch(log, server, stopping);
}

function causeOfDatabaseFault(error: unknown): Fault['cause'] {
  if (hasMissedDeadline(error)) return 'no response';
  return isServerFull(error) ? 'too many connections' : 'unreachable';
}

async function watch(
  log: Log,
  { findFault, ...server }: WatchedServer,
  stopping: AbortSignal,
): Promise<void> {
  let suspected = new AbortController();
  log.watchServer(server, () => suspected.abort());
  const check = async (afterMs: number) => {
    await sleep(afterMs, stopping);
    return stopping.aborted ? null : findFaultInTime(findFault);
  };
  while (!stopping.aborted) {
    await sleep(CHECK_EVERY_MS, AbortSignal.any([stopping, suspected.signal]));
    suspected = new AbortController();
    const sinceMs = monotonicMs();
    const first = await check(0);
    // One connection may have been killed. Only a second failure shows an outage, unless the server hangs.
    const fault = first === null || first.cause === 'no response' ? first : await check(CHECK_AGAIN_MS);
    if (fault === null || stopping.aborted) {
      await sleep(CHECK_AGAIN_MS, stopping);
      continue;
    }
    const endOutage = log.beginOutage({ server: server.server, ...fault, sinceMs });
    let backMs: number;
    do {
      while ((await check(CHECK_AGAIN_MS)) !== null);
      backMs = monotonicMs();
    } while ((await check(SETTLE_MS)) !== null);
    if (!stopping.aborted) endOutage(backMs);
  }
}

async function findFaultInTime(findFault: WatchedServer['findFault']): Promise<Fault | null> {
  const answered = new AbortController();
  const silence = sleep(ANSWER_WITHIN_MS, answered.signal).then((): Fault => ({ cause: 'no response' }));
  return Promise.race([findFault(), silence]).finally(() => answered.abort());
}

async function sleep(ms: number, signal: AbortSignal): Promise<void> {
  await pause(ms, null, { signal, ref: false }).catch(() => null);
}
