/** Opens connections to Redis, checks at the start that the server is suitable, and reads its health and memory use. */
import { Redis, type RedisOptions } from 'ioredis';
import { findForbiddenCommand, textOf } from '../../errors/error-text.ts';
import { Failure } from '../../errors/errors.ts';
import { tlsFaultOf } from '../../errors/tls-fault.ts';
import { monotonicMs } from '../../telemetry/clock.ts';

const COMMAND_TIMEOUT_MS = 5_000;
/** Longer than the five seconds for which a BullMQ worker waits for a job with one command. */
const BLOCKING_SILENCE_MS = 15_000;
const RECONNECT_MAX_MS = 2_000;
/** The shortest time between two reconnections that a replica causes. */
const REPLICA_PAUSE_MS = 100;
const SENTINEL_PORT = 26_379;

const reconnectDelayMs = (attempt: number) => Math.min(RECONNECT_MAX_MS, 50 * attempt);

/** Without `replyMapping`, whose type the constructor does not accept. */
type ConnectionOptions = Omit<RedisOptions, 'replyMapping'>;

/** The address of Redis and what is needed to connect, as the configuration has them. */
export interface RedisAddress {
  /** `redis://…`, `rediss://…` (TLS), `redis+sentinel://…@host,host/name`, or `rediss+sentinel://…` (TLS). */
  readonly redisUrl: string;
  /** Certificates of trusted authorities in PEM. Default: those that Node trusts. */
  readonly redisCa?: string | undefined;
  readonly redisSentinelPassword?: string | undefined;
}

/**
 * Opens a connection of one of two kinds.
 * - `fail-fast` is for wakes, leases and health checks. If Redis cannot be reached, a command fails at once.
 * - `blocking` is for BullMQ's workers, which wait for jobs and must survive any outage.
 */
export function openRedis(
  address: RedisAddress,
  onError: (error: Error) => void,
  kind: 'fail-fast' | 'blocking' = 'fail-fast',
): Redis {
  const options: ConnectionOptions = {
    maxRetriesPerRequest: kind === 'blocking' ? null : 1,
    enableOfflineQueue: kind === 'blocking',
    // A half-open connection never answers. So its socket is closed after a time of silence, and a new one is opened.
    // This also covers the greeting of a new connection, which nothing else watches.
    ...(kind === 'fail-fast'
      ? { commandTimeout: COMMAND_TIMEOUT_MS, socketTimeout: COMMAND_TIMEOUT_MS }
      : { socketTimeout: BLOCKING_SILENCE_MS }),
    retryStrategy: reconnectDelayMs,
    reconnectOnError: reconnectIfReplica(),
    ...(address.redisCa === undefined ? {} : { tls: { ca: address.redisCa } }),
  };
  const sentinels = sentinelOptions(address);
  const redis =
    sentinels === null ? new Redis(address.redisUrl, options) : new Redis({ ...options, ...sentinels });
  redis.on('error', onError);
  return redis;
}

/**
 * Reconnects when Redis refuses a write because it is a replica. A primary that has become a replica keeps its
 * connections, but its name may lead to the new primary by then. The pause limits how often this is tried.
 */
function reconnectIfReplica(): (error: Error) => boolean {
  let lastMs = Number.NEGATIVE_INFINITY;
  return ({ message }) => {
    // READONLY is not always the first word: in the error of a Lua script it stands further behind.
    if (!message.includes('READONLY') || monotonicMs() - lastMs < REPLICA_PAUSE_MS) return false;
    lastMs = monotonicMs();
    return true;
  };
}

/**
 * Parses `redis+sentinel://user:password@host1:port,host2:port/name/db`; null for any other address. User and password
 * are those of Redis, not those of the sentinels. With `rediss+sentinel://`, both are reached by TLS.
 */
function sentinelOptions({
  redisUrl,
  redisCa,
  redisSentinelPassword,
}: RedisAddress): ConnectionOptions | null {
  const [, user, password, hosts, name, db] =
    /^rediss?\+sentinel:\/\/(?:([^/@:]*):?([^/@]*)@)?([^/]+)\/([^/]+)(?:\/(\d+))?$/.exec(redisUrl) ?? [];
  if (hosts === undefined || name === undefined) return null;
  const tls = redisCa === undefined ? {} : { ca: redisCa };
  return {
    ...(redisUrl.startsWith('rediss') ? { tls, sentinelTLS: tls, enableTLSForSentinelMode: true } : {}),
    sentinels: hosts.split(',').map((hostAndPort) => {
      const [host, port] = hostAndPort.split(':');
      return { host: host!, port: Number(port ?? SENTINEL_PORT) };
    }),
    name,
    db: Number(db ?? 0),
    ...(user ? { username: decodeURIComponent(user) } : {}),
    ...(password ? { password: decodeURIComponent(password) } : {}),
    ...(redisSentinelPassword === undefined ? {} : { sentinelPassword: redisSentinelPassword }),
    sentinelRetryStrategy: reconnectDelayMs,
    // Without a limit, a sentinel that does not answer would keep the others from being asked.
    sentinelCommandTimeout: COMMAND_TIMEOUT_MS,
  };
}

/**
 * Refuses a Redis with which pushes would be accepted but never processed: BullMQ loses jobs if keys are evicted, and
 * cannot work on a replica, on a sentinel, or on one node of a cluster.
 * With `waits: false`, the first failed attempt to connect ends the check.
 * @returns version and policy, such as "8.0.6, noeviction"
 * @throws Failure `REDIS_NOT_READY`, which says what to do
 */
export async function checkRedis(redis: Redis, { waits = true } = {}): Promise<string> {
  await untilReady(redis, waits);
  const info = await redis.info().catch((error: Error) => Promise.reject(findRefusal(error) ?? error));
  const fieldOf = (name: string) => new RegExp(`^${name}:(\\S+)`, 'm').exec(info)?.[1];
  const policy = fieldOf('maxmemory_policy') ?? 'unknown';
  const fault = wrongServer(fieldOf) ?? (policy === 'noeviction' ? null : evictionFault(policy));
  if (fault !== null) throw notReady(fault, false);
  return `${fieldOf('valkey_version') ?? fieldOf('redis_version') ?? 'unknown version'}, ${policy}`;
}

/**
 * The check of a process that can serve without Redis (RUN-7). If Redis is away, it is checked when it answers. If it
 * is unsuitable then, the connection is closed for good, so that the process stays degraded.
 * @throws Failure `REDIS_NOT_READY` if Redis answers now and is unsuitable
 */
export async function checkRedisNowOrLater(
  redis: Redis,
  stopping: AbortSignal,
  report: { onAway(error: unknown): void; onUnsuitable(error: unknown): void },
): Promise<void> {
  /** @returns why Redis could not be asked; null if it is suitable */
  const findOutage = () =>
    checkRedis(redis, { waits: false }).then(
      () => null,
      (error: Error) => {
        const isAnswer = error instanceof Failure ? !error.retryable : error.name === 'ReplyError';
        if (isAnswer) throw error;
        return error;
      },
    );
  const keepChecking = async () => {
    while (!stopping.aborted && (await findOutage()) !== null);
  };
  const outage = await findOutage();
  if (outage === null) return;
  report.onAway(outage);
  keepChecking().catch((error) => {
    redis.disconnect();
    report.onUnsuitable(error);
  });
}

/** For the metrics. A Redis that is full or has become a replica answers a normal ping, but accepts no writes. */
export function pingByWriting(redis: Redis, prefix: string): { ping(): Promise<unknown> } {
  return { ping: () => redis.set(`${prefix}:ping`, '', 'PX', 1_000) };
}

/** Reads how much memory Redis uses, and how much it may use: its `maxmemory`, or all memory of its machine. */
export async function readRedisMemory(redis: Redis): Promise<{ usedBytes: number; maxBytes: number }> {
  const info = await redis.info('memory');
  const bytesOf = (name: string) => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1] ?? 0);
  return {
    usedBytes: bytesOf('used_memory'),
    maxBytes: bytesOf('maxmemory') || bytesOf('total_system_memory'),
  };
}

const SENTINEL_FORM = 'redis+sentinel://:password@host1:26379,host2:26379/name-of-the-primary';

function wrongServer(fieldOf: (name: string) => string | undefined): string | null {
  // Valkey calls the field `server_mode`.
  const mode = fieldOf('redis_mode') ?? fieldOf('server_mode');
  if (mode === 'cluster')
    return `REDIS_URL names a node of a Redis Cluster, on which work would never be done; use a single Redis (redis://host:6379/0) or one with Sentinel (${SENTINEL_FORM})`;
  if (mode === 'sentinel')
    return `REDIS_URL names a sentinel as if it were Redis itself; write ${SENTINEL_FORM}`;
  if (fieldOf('role') === 'slave')
    return `REDIS_URL names a replica, which accepts no writes; use the address of its primary (${fieldOf('master_host')}:${fieldOf('master_port')}), or ${SENTINEL_FORM}`;
  return null;
}

function evictionFault(policy: string): string {
  return `Redis may evict keys (maxmemory-policy is ${policy}); set "maxmemory-policy noeviction" in its configuration and start again`;
}

const READY_TIMEOUT_MS = 15_000;
const TLS_SETTINGS = { howToEnable: 'begin REDIS_URL with rediss://', caFile: 'ROOFTALLY_REDIS_CA_FILE' };

/** @returns null if another attempt may succeed */
function findRefusal(error: Error): Failure | null {
  const advice = adviceOnRefusal(error);
  if (advice === null) return null;
  return notReady(`Redis at REDIS_URL rejected the connection (${textOf(error)}); ${advice}`, false);
}

function adviceOnRefusal(error: Error): string | null {
  const command = findForbiddenCommand(error);
  if (command !== null)
    return `add the right +${command} to the user's access rules with ACL SETUSER; docs/operations/install.md has the whole line`;
  if (/^(WRONGPASS|NOAUTH|NOPERM|ERR invalid password)/.test(error.message))
    return 'correct user and password in REDIS_URL';
  // The client only reports this error, and goes on in database 0.
  if (error.message.startsWith('ERR DB index is out of range'))
    return 'end REDIS_URL with the number of a database that it has, such as /0';
  return tlsFaultOf(error, TLS_SETTINGS);
}

/** Waits until Redis is ready, because it may still be starting. Fails at once if Redis refuses the connection. */
async function untilReady(redis: Redis, waits: boolean): Promise<void> {
  if (redis.status === 'ready') return;
  const ready = Promise.withResolvers<void>();
  let lastError: unknown = null;
  const onError = (error: Error) => {
    lastError = error;
    const refusal = findRefusal(error);
    if (refusal !== null) ready.reject(refusal);
    else if (!waits) giveUp();
  };
  const giveUp = () => {
    const reason = lastError === null ? '' : ` (${textOf(lastError)})`;
    // If only one side uses TLS, the server often does not answer or closes the connection.
    const otherWay = redis.options.tls ? 'redis:// if it does not speak TLS' : 'rediss:// if it wants TLS';
    // The client does not tell why it could not connect to a sentinel.
    const orCertificate = redis.options.sentinelTLS ? `, or ${TLS_SETTINGS.caFile}` : '';
    const advice = `start it, or correct REDIS_URL (it begins with ${otherWay})${orCertificate}`;
    ready.reject(notReady(`Redis at REDIS_URL does not answer${reason}; ${advice}`, true));
  };
  const timer = setTimeout(giveUp, READY_TIMEOUT_MS);
  // A check in the background must not keep a stopped process alive.
  if (!waits) timer.unref();
  redis.on('error', onError).once('ready', ready.resolve);
  try {
    await ready.promise;
  } finally {
    clearTimeout(timer);
    redis.off('error', onError).off('ready', ready.resolve);
  }
}

function notReady(text: string, retryable: boolean): Failure {
  return new Failure('REDIS_NOT_READY', text, { retryable, affects: 'platform' });
}
