/** Opens the connections and services that all roles share. */
import type { Redis } from 'ioredis';
import type { Logger } from 'pino';
import type { Config } from '../../config/config.ts';
import {
  type DatabaseOptions,
  mikroOrmOptions,
  SERVER_SILENCE_TIMEOUT_MS,
} from '../../config/mikro-orm.config.ts';
import { Waker } from '../../queues/wake.ts';
import { createMonitoring, type Monitoring } from '../actions/monitoring/monitoring.ts';
import { requireKeysOfData } from '../actions/secrets/key-samples.ts';
import type { Engine } from '../engine/engine.ts';
import { checkRedis, checkRedisNowOrLater, openRedis } from '../engine/leases/redis.ts';
import { marksInRedis } from '../engine/leases/shared-marks.ts';
import { TurnGate } from '../engine/turn-gate.ts';
import { claimInstallation } from '../store/installation/claim-installation.ts';
import { noteRelease } from '../store/installation/releases.ts';
import { keepConnections, Retirement } from '../store/kept-connections.ts';
import { KnownMarks } from '../store/known-marks.ts';
import { closeStore, MIGRATION_CONNECTIONS, migrate, openStore } from '../store/open-store.ts';
import { areReadsSentToReplicas } from '../store/replica-reads.ts';
import { checkDatabase } from '../store/schema-check.ts';
import type { Store, StoreHooks } from '../store/store.ts';
import { newFailover } from '../store/transaction.ts';
import type { DiskReader } from '../telemetry/disk.ts';
import { logEvent } from '../telemetry/log/cluster-events.ts';
import { buildActors } from './actors.ts';
import type { Cleanup } from './cleanups.ts';
import type { StartOptions } from './options.ts';
import { holdPresence } from './presence.ts';

export interface Parts {
  readonly store: Store;
  /** Has connections of its own, for checks that must not wait behind the work. */
  readonly monitoringStore: Store;
  readonly redis: Redis;
  readonly waker: Waker;
  readonly monitoring: Monitoring;
  readonly engine: Engine;
  readonly readDisk?: DiskReader | undefined;
}

/** Runs migrations on connections of their own, whose statements may take as long as a large table needs. */
async function migrateFirst({ databaseUrl, databaseTls, signing }: Config, log: Logger): Promise<void> {
  const options = mikroOrmOptions({ databaseUrl, databaseTls, poolMax: MIGRATION_CONNECTIONS });
  const store = await openStore(options, {}, { retryForMs: DATABASE_START_TIMEOUT_MS });
  try {
    // A process without a key is refused before it changes the schema.
    if (signing.secretKeys.length === 0) await requireKeysOfData(store, []);
    const onTableInUse = () => log.warn('a migration waits for a table that a long statement or backup uses');
    for (const name of await migrate(store, { onTableInUse })) log.info({ migration: name }, 'migrated');
  } finally {
    await closeStore(store);
  }
}

/**
 * One connection for the metrics that are read when Prometheus asks, and one for each job that reads figures. The Helm
 * chart counts them too (`deploy/templates/checks.yaml`).
 */
export const MONITORING_CONNECTIONS = 3;

/** Idle connections that stay open: one for each slot of a partner at a stage. */
const KEPT_CONNECTIONS = 4;

/** @returns a function that opens a pool of this process. All its pools retire their connections together (ENG-25). */
function poolOpener({ databaseUrl, databaseTls }: Config, cleanups: Cleanup[]) {
  const retirement = new Retirement();
  const onError = (error: unknown) => retirement.noteError(error);
  return async (
    { kept, ...size }: Pick<DatabaseOptions, 'poolMax' | 'entities'> & { readonly kept: number },
    hooks: StoreHooks = {},
  ) => {
    const server = { databaseUrl, databaseTls, silenceMaxMs: SERVER_SILENCE_TIMEOUT_MS };
    const store = await openStore(
      mikroOrmOptions({ ...server, ...size, kept: { count: kept, onError } }),
      hooks,
    );
    cleanups.push({ what: 'database', step: () => closeStore(store) });
    const connections = await keepConnections(store, retirement);
    cleanups.push({ what: 'kept connections', step: async () => connections.stop() });
    return { store, connections };
  };
}

/** How long to wait for a database that is still starting. Redis is given the same time. */
const DATABASE_START_TIMEOUT_MS = 15_000;

const READS_FROM_REPLICAS =
  'DATABASE_URL sends reads to a replica, so pages can show old data, and crashes are noticed by leases only; use the address of the primary';

export async function openParts(
  { config, roles, readDisk }: StartOptions,
  log: Logger,
  stopping: AbortSignal,
  cleanups: Cleanup[],
): Promise<Parts> {
  const logWarning = (where: string, error: unknown, traceId?: string | null) =>
    log.warn({ err: error, where, ...(traceId == null ? {} : { traceId }) }, 'recoverable error');
  const redis = openRedis(config, (error) => logWarning('redis', error));
  cleanups.push({ what: 'redis', step: async () => redis.disconnect() });
  if (roles.includes('api'))
    await checkRedisNowOrLater(redis, stopping, {
      onAway: (error) => log.warn({ err: error }, 'starting without Redis; pushes are accepted and wait'),
      onUnsuitable: (error) =>
        log.error({ err: error }, 'Redis cannot be used; correct it and restart this process'),
    });
  else await checkRedis(redis);

  // The store reports conflicts to the monitoring, which can only be created after the store.
  let monitoring: Monitoring | null = null;
  await migrateFirst(config, log);
  const openPool = poolOpener(config, cleanups);
  const { store, connections } = await openPool(
    { poolMax: config.databasePoolMax, kept: KEPT_CONNECTIONS },
    {
      onConflict: () => monitoring?.observer.conflict(),
      onAfterCommitError: (error) => logWarning('after a commit', error),
    },
  );
  store.secretKeys = config.signing.secretKeys;
  store.failover = newFailover({
    isLossless: config.hasLosslessReplication,
    marks: new KnownMarks(
      marksInRedis({ redis, prefix: config.redisPrefix }, (error) => logWarning('sharing data marks', error)),
    ),
    tell: (event) => logEvent(log, event),
  });
  // These two throw if the database is not usable, or has the data of an installation with another number.
  await checkDatabase(store);
  await claimInstallation(store, config.installation);
  await requireKeysOfData(store, store.secretKeys);
  await noteRelease(store);
  if (await areReadsSentToReplicas(store)) log.error(READS_FROM_REPLICAS);

  const { store: monitoringStore } = await openPool({
    poolMax: MONITORING_CONNECTIONS,
    kept: 1,
    entities: [],
  });
  monitoring = createMonitoring({
    store,
    monitoringStore,
    readDisk,
    redis,
    redisPrefix: config.redisPrefix,
    worker: config.workerName,
    webhooks: config.messages.webhooks.map(({ name }) => name),
    figuresEveryMs: config.scheduler.figuresIntervalMs,
    onWarning: logWarning,
    onEvent: (event) => logEvent(log, event),
  });
  const { observer } = monitoring;
  const waker = new Waker({
    connection: redis,
    prefix: config.redisPrefix,
    wakeEnabled: config.tasks.wakeEnabled,
    wakeShare: config.tasks.wakeShare,
    onWake: (stage, outcome) => observer.woken(stage, outcome),
    onError: logWarning,
  });
  cleanups.push({ what: 'queues', step: () => waker.close() });
  store.waker = waker;
  store.sharedSlots = { import: config.tasks.importSlots, 'bulk-action': config.tasks.bulkSlots };
  store.combining = config.tasks.combineStages ? observer : null;
  const engine: Engine = {
    store,
    wake: waker,
    handlers: buildActors(config, store, redis),
    observer,
    limits: config.tasks,
    worker: config.workerName,
    presence: await holdPresence({ config, roles }, { store, connections }, log, cleanups),
    turns: new TurnGate(),
    stopping,
  };
  return { store, monitoringStore, redis, waker, monitoring, engine, readDisk };
}
