/**
 * Starts and stops a process: builds all parts from the configuration, connects them, starts the requested roles, and
 * stops everything in reverse order. There are no decisions about bills here.
 *
 * Each started part adds its clean-up step to a list. So a start that fails halfway closes exactly what it has opened.
 */

import type { Redis } from 'ioredis';
import type { DestinationStream, Logger } from 'pino';
import { accountActor, fullRefreshActor } from '../actors/account-shard.ts';
import { bulkActionActor } from '../actors/bulk-action.ts';
import { diffActor } from '../actors/diff.ts';
import { importActor } from '../actors/import.ts';
import { lockReleaseActor } from '../actors/lock-release.ts';
import { paymentSubmitActor } from '../actors/payment-submit.ts';
import { type RunningActors, runActors } from '../actors/run.ts';
import { sessionCleanupActor } from '../actors/session-cleanup.ts';
import { snapshotActor } from '../actors/snapshot.ts';
import { stationActor } from '../actors/station.ts';
import type { Config } from '../config/config.ts';
import { mikroOrmOptions, SERVER_SILENCE_TIMEOUT_MS } from '../config/mikro-orm.config.ts';
import { routeOf } from '../queues/route.ts';
import { Waker } from '../queues/wake.ts';
import { reconcileRegularly } from './actions/bank/reconcile.ts';
import { announceCompletion } from './actions/events/announce.ts';
import { forgetEvents } from './actions/events/jobs/forget-events.ts';
import { publishEvents } from './actions/events/jobs/publish-events.ts';
import { sendCallbacks } from './actions/events/jobs/send-callbacks.ts';
import { rules } from './actions/inspection/all.ts';
import { inspect } from './actions/inspection/inspect.ts';
import { inspectRegularly } from './actions/inspection/jobs/inspect.ts';
import { askPreRentChecks } from './actions/ledger/jobs/ask-pre-rent-checks.ts';
import { moveCutOffs } from './actions/ledger/jobs/move-cut-offs.ts';
import { announceFindings, announcePush } from './actions/messages/announce.ts';
import { forgetMessages } from './actions/messages/jobs/forget-messages.ts';
import { reportFailedBackup } from './actions/messages/jobs/report-failed-backup.ts';
import { sendMessages } from './actions/messages/jobs/send-messages.ts';
import { warnOfDisk } from './actions/messages/jobs/warn-of-disk.ts';
import { createMonitoring, type Monitoring } from './actions/monitoring/monitoring.ts';
import { countMonths } from './actions/overview/jobs/count-months.ts';
import { renewStaleAccounts } from './actions/owed/jobs/renew-accounts.ts';
import { forgetNonces } from './actions/partners/jobs/forget-nonces.ts';
import { findInvalidSessions } from './actions/payments/jobs/find-invalid-sessions.ts';
import { noticeRestore } from './actions/payments/jobs/notice-restore.ts';
import { findForgottenPushes } from './actions/pushes/jobs/find-forgotten-pushes.ts';
import { numberCompletions } from './actions/pushes/jobs/number-completions.ts';
import { writePlannedBills } from './actions/rent-plans/jobs/write-planned-bills.ts';
import { removeOldRows } from './actions/retention/jobs/remove-old-rows.ts';
import { requireKeysOfData } from './actions/secrets/key-samples.ts';
import { closeStatementMonths } from './actions/statements/jobs/close-statement-months.ts';
import { forgetWrongPasswords } from './actions/users/jobs/forget-wrong-passwords.ts';
import type { Services } from './api/route.ts';
import type { Mount } from './control/app.ts';
import { createOpsApp } from './control/ops-app.ts';
import type { BackupReporter } from './domain/backups/backup-status.ts';
import { STAGES, type StageName } from './domain/tasks/stage.ts';
import type { Engine } from './engine/engine.ts';
import { checkRedis, checkRedisNowOrLater, openRedis } from './engine/leases/redis.ts';
import { keepSlots } from './engine/scheduler/keep-slots.ts';
import { mendDueTimes } from './engine/scheduler/mend-due-times.ts';
import { scanDueWork } from './engine/scheduler/scan-due-work.ts';
import { type SchedulerJob, startScheduler } from './engine/scheduler/scheduler.ts';
import type { HandlerRegistry, StageHandler } from './engine/stage-handler.ts';
import type { Failure } from './errors/errors.ts';
import type { Pingable } from './http/health.ts';
import { refuseOtherMachines } from './http/refuse-proxied.ts';
import { type HttpServer, listen } from './http/server.ts';
import { claimInstallation } from './store/installation/claim-installation.ts';
import { type FolderIdentity, noticeRestoreAtStart } from './store/installation/payment-holds.ts';
import { keepNotingRelease, noteRelease } from './store/installation/releases.ts';
import { closeStore, MIGRATION_CONNECTIONS, migrate, openStore } from './store/open-store.ts';
import { checkDatabase } from './store/schema-check.ts';
import type { Store } from './store/store.ts';
import type { DiskReader } from './telemetry/disk.ts';
import { createLog } from './telemetry/log/log.ts';
import { metricsHandler } from './telemetry/metrics/scrape.ts';

export type Role = 'api' | 'worker' | 'scheduler';

export interface StartOptions extends Pick<Services, 'readDemoOffers'> {
  readonly config: Config;
  readonly roles: readonly Role[];
  /** The stages that the role `worker` runs. Default: all. */
  readonly stages?: readonly StageName[];
  /** Gets the scheduler's jobs, and returns those that it runs. The benchmark runs the others itself. */
  readonly chooseJobs?: (jobs: readonly SchedulerJob[], engine: Engine) => readonly SchedulerJob[];
  /** Where the log is written. Default: standard output. */
  readonly logTo?: DestinationStream;
  /** Of the data folder that has the database. */
  readonly folderIdentity?: FolderIdentity;
  /** Only `rooftally start` makes backups. */
  readonly backups?: BackupReporter | undefined;
  /** Measures the disk of the embedded database (RUN-51). */
  readonly readDisk?: DiskReader | undefined;
  /** True for `rooftally start`, whose port people reach directly, and which commands on its machine look for. */
  readonly isStandalone?: boolean;
}

export interface Running {
  /**
   * The address of this process, such as `http://127.0.0.1:8080`. With every role it serves health checks and metrics.
   */
  readonly address: string;
  /** The address of the metrics. It is the same, unless metrics have a port of their own. */
  readonly metricsAddress: string;
  /** Plain HTTP on loopback, for commands on this machine. Only a standalone process with a certificate has it. */
  readonly commandAddress: string | null;
  /** The first-account link without the address. Null if there was a user at the start, or without the role `api`. */
  readonly firstAccountPath: string | null;
  /** Resolves if the database no longer allows this release (RUN-56). The caller must then stop the process. */
  readonly shutOut: Promise<Failure>;
  /**
   * Stops the process, as SIGTERM does. At once it is not ready any more and takes no new tasks; running transactions
   * end, and the remaining tasks are returned. An API process keeps serving for the drain time and then finishes the
   * requests that have begun. At the end everything is closed.
   */
  stop(): Promise<void>;
}

/** @throws Failure that says what to do, such as `DATABASE_NOT_READY` or `SECRET_KEY_MISSING` */
export async function startRooftally(options: StartOptions): Promise<Running> {
  const cleanups: Cleanup[] = [];
  try {
    return await start(options, cleanups);
  } catch (error) {
    await stopAll(cleanups, options.config.shutdownTimeoutMs);
    throw error;
  }
}

/** Stops or closes one started part. `what` names the part for the reader. */
interface Cleanup {
  readonly what: string;
  readonly step: () => Promise<void>;
}

async function start(
  {
    config,
    roles,
    stages = STAGES,
    chooseJobs = (jobs) => jobs,
    logTo,
    readDisk,
    isStandalone = false,
    folderIdentity,
    backups,
    readDemoOffers,
  }: StartOptions,
  cleanups: Cleanup[],
): Promise<Running> {
  const { logger: log, close } = createLog({ level: config.logLevel, worker: config.workerName, to: logTo });
  cleanups.push({ what: 'log', step: async () => close() });
  for (const warning of config.warnings) log.warn(warning);
  await startTracesIfWanted(config, log, cleanups);
  const stopping = new AbortController();
  cleanups.push({ what: 'checks in the background', step: async () => stopping.abort() });
  const parts = await openParts({ config, roles, readDisk }, log, stopping.signal, cleanups);
  await noticeRestoreAtStart(parts.store, folderIdentity);
  // Workers and scheduler have their own list, because a normal stop ends them before the HTTP server.
  const work: Cleanup[] = [];
  cleanups.push({ what: 'work', step: () => stopAll(work, config.shutdownTimeoutMs) });
  const actors = roles.includes('worker') ? startWorkers(config, stages, parts, work) : null;
  if (roles.includes('scheduler')) startSchedulerRole({ config, chooseJobs }, parts, log, work);
  const served = { ...parts, backups, readDemoOffers, wakePath: wakePathOf(parts, actors) };
  const metricsServer = await startMetricsHttp(config, served, log, cleanups);
  const { server, ...links } = await startHttp({ config, roles, isStandalone }, served, log, cleanups);
  const metricsAddress = metricsServer?.url ?? server.url;
  log.info({ roles, ...(actors === null ? {} : { stages }), metricsAddress, address: server.url }, 'started');
  const stop = once(() => stopInOrder(config, roles, { stopping, work, server, rest: cleanups }));
  const onError = (error: unknown) => log.warn({ err: error, where: 'note release' }, 'recoverable error');
  const shutOut = new Promise<Failure>((resolve) =>
    keepNotingRelease(parts.store, stopping.signal, onError).then((failure) => failure && resolve(failure)),
  );
  return { address: server.url, metricsAddress, ...links, shutOut, stop };
}

interface Started {
  readonly stopping: AbortController;
  readonly work: Cleanup[];
  readonly server: HttpServer;
  /** The parts that work and server need. They are stopped last. */
  readonly rest: Cleanup[];
}

export async function stopInOrder(config: Config, roles: readonly Role[], started: Started): Promise<void> {
  const { stopping, work, server, rest } = started;
  stopping.abort();
  const workStopped = stopAll(work, config.shutdownTimeoutMs);
  if (roles.includes('api')) {
    // Requests keep coming until load balancers notice that this process is not ready. Meanwhile its work on tasks
    // ends, and other processes take it over.
    server.drain();
    await delay(config.drainMs);
  } else await workStopped;
  await server.close(config.shutdownTimeoutMs);
  await workStopped;
  await stopAll(rest, CLOSE_TIMEOUT_MS);
}

/** How long the last step may take, which closes connections that are not used any more. */
const CLOSE_TIMEOUT_MS = 2_000;

/** Calls `work` only once. Later calls get the same result. */
function once<T>(work: () => Promise<T>): () => Promise<T> {
  let answer: Promise<T> | undefined;
  return () => {
    answer ??= work();
    return answer;
  };
}

/** The connections and services that all roles share. */
interface Parts {
  readonly store: Store;
  readonly redis: Redis;
  readonly waker: Waker;
  readonly monitoring: Monitoring;
  readonly engine: Engine;
  readonly readDisk?: DiskReader | undefined;
}

interface ServedParts extends Parts, Pick<StartOptions, 'backups' | 'readDemoOffers'> {
  readonly wakePath: Pingable;
}

/** Readiness checks the way of a wake (RUN-7): this process can send one, and its workers can receive one. */
function wakePathOf({ waker, engine }: Parts, actors: RunningActors | null): Pingable {
  return {
    ping: async () => {
      await waker.ping();
      if (!engine.stopping.aborted) await actors?.ping();
    },
  };
}

/** Runs migrations on connections of their own, whose statements may take as long as a large table needs. */
async function migrateFirst({ databaseUrl, databaseTls }: Config, log: Logger): Promise<void> {
  const options = mikroOrmOptions({ databaseUrl, databaseTls, poolMax: MIGRATION_CONNECTIONS });
  const store = await openStore(options, {}, { retryForMs: DATABASE_START_TIMEOUT_MS });
  try {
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

/** How long to wait for a database that is still starting. Redis is given the same time. */
const DATABASE_START_TIMEOUT_MS = 15_000;

/** OpenTelemetry is only loaded if tracing is on. */
async function startTracesIfWanted(
  { tracing, workerName }: Config,
  log: Logger,
  cleanups: Cleanup[],
): Promise<void> {
  if (tracing === null) return;
  const { startTracing } = await import('./telemetry/tracing/opentelemetry.ts');
  const onWarning = (where: string, error: unknown) => log.warn({ err: error, where }, 'recoverable error');
  const stopTracing = await startTracing({ ...tracing, worker: workerName, onWarning });
  cleanups.push({ what: 'traces', step: stopTracing });
}

async function openParts(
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
  const store = await openStore(
    mikroOrmOptions({
      databaseUrl: config.databaseUrl,
      databaseTls: config.databaseTls,
      poolMax: config.databasePoolMax,
      silenceMaxMs: SERVER_SILENCE_TIMEOUT_MS,
    }),
    {
      onConflict: () => monitoring?.observer.conflict(),
      onAfterCommitError: (error) => logWarning('after a commit', error),
    },
  );
  cleanups.push({ what: 'database', step: () => closeStore(store) });
  store.secretKeys = config.signing.secretKeys;
  // These two throw if the database is not usable, or has the data of an installation with another number.
  await checkDatabase(store);
  await claimInstallation(store, config.installation);
  await requireKeysOfData(store, store.secretKeys);
  await noteRelease(store);

  const monitoringStore = await openStore(
    mikroOrmOptions({
      databaseUrl: config.databaseUrl,
      databaseTls: config.databaseTls,
      poolMax: MONITORING_CONNECTIONS,
      silenceMaxMs: SERVER_SILENCE_TIMEOUT_MS,
      entities: [],
    }),
  );
  cleanups.push({ what: 'database of the metrics', step: () => closeStore(monitoringStore) });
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
    stopping,
  };
  return { store, redis, waker, monitoring, engine, readDisk };
}

export function buildActors(config: Config, store: Store, redis: Redis): HandlerRegistry {
  const leases = { redis, prefix: config.redisPrefix, leaseMs: config.leases.stationLeaseMs };
  const actors: readonly StageHandler[] = [
    stationActor({ store, leases }),
    diffActor({ store }),
    accountActor({ timeLimitMs: config.accounts.timeLimitMs }),
    fullRefreshActor({ timeLimitMs: config.accounts.timeLimitMs }),
    snapshotActor(store),
    paymentSubmitActor(),
    lockReleaseActor(),
    sessionCleanupActor(),
    // A bulk retry calls the handlers of other stages. It gets a function, because the map is built below.
    bulkActionActor({ handlers: () => handlers }),
    importActor('mapping-import'),
    importActor('import'),
  ];
  const handlers: HandlerRegistry = new Map(actors.map((actor) => [actor.stage, actor]));
  return handlers;
}

/** A worker that has had no wake at a stage for this time looks for due work itself (ENG-7). */
const QUIET_MS = 5_000;

function startWorkers(
  config: Config,
  stages: readonly StageName[],
  { waker, engine }: Parts,
  cleanups: Cleanup[],
): RunningActors {
  // A stage may run the next ones in its transaction (ENG-20), but only if this process has them too (RUN-30).
  const hasNextStages = stages
    .flatMap((stage) => routeOf(stage).goesOnAt ?? [])
    .every((next) => stages.includes(next));
  const limits = { ...engine.limits, combineStages: engine.limits.combineStages && hasNextStages };
  const connection = openRedis(
    config,
    (error) => engine.observer.warn('redis of the workers', error),
    'blocking',
  );
  cleanups.push({ what: 'redis of the workers', step: async () => connection.disconnect() });
  const actors = runActors(
    { ...engine, limits },
    {
      connection,
      prefix: config.redisPrefix,
      stages,
      concurrency: config.tasks.actorConcurrency,
      quietMs: QUIET_MS,
      jobLockMs: config.tasks.jobLockMs,
      isContended: (stage) => waker.isContended(stage).catch(() => false),
    },
  );
  cleanups.push({ what: 'workers', step: () => actors.stop() });
  return actors;
}

function startSchedulerRole(
  { config, chooseJobs }: Required<Pick<StartOptions, 'config' | 'chooseJobs'>>,
  parts: Parts,
  log: Logger,
  cleanups: Cleanup[],
): void {
  const jobs = chooseJobs(buildJobs(config, parts, log), parts.engine);
  // Clean-ups run in reverse: the scheduler stops first, then `settled` waits for the work that a job has left running.
  for (const job of jobs) cleanups.push({ what: job.name, step: async () => job.settled?.() });
  const scheduler = startScheduler(parts.engine, { leaseMs: config.scheduler.leaderLeaseMs, jobs });
  cleanups.push({ what: 'scheduler', step: () => scheduler.stop() });
}

/** The scheduler's jobs, in the order in which they run. */
export function buildJobs(
  config: Config,
  { engine, store, monitoring, readDisk }: Parts,
  log: Logger,
): SchedulerJob[] {
  const { scanIntervalMs, inspectIntervalMs } = config.scheduler;
  const { webhooks } = config.messages;
  const hasWebhooks = webhooks.length > 0;
  const inspection = inspectRegularly(inspectIntervalMs, (signal) =>
    inspect(store, rules, {
      trigger: 'SCHEDULE',
      scope: 'CHANGES',
      signal,
      ...(hasWebhooks ? { announce: (tx, results) => announceFindings(tx, webhooks, results) } : {}),
    }),
  );
  const completions = numberCompletions({
    everyMs: scanIntervalMs,
    onCompleted: (completion) => {
      const { pushId, number, state, rows, exceptions } = completion;
      engine.observer.completed(state);
      // The log has no amounts: in a push with one bill they would show what its household gets.
      log.info({ pushId, number, state, rows, exceptions: exceptions.rows }, 'push complete');
    },
    announce: async (tx, push) => {
      await announceCompletion(tx, push);
      if (hasWebhooks) await announcePush(tx, webhooks, push);
    },
  });
  const messages = sendMessages({ ...config.messages, wording: config.messages });
  const retention = removeOldRows({ ...config.retention, leaseMs: RETENTION_LEASE_MS });
  return [
    keepSlots(),
    noticeRestore(),
    moveCutOffs(),
    writePlannedBills(),
    scanDueWork(scanIntervalMs),
    mendDueTimes(),
    findForgottenPushes(),
    completions,
    publishEvents(scanIntervalMs),
    sendCallbacks(scanIntervalMs, {
      secretKeys: config.signing.secretKeys,
      networks: config.callbackNetworks,
    }),
    findInvalidSessions(),
    forgetNonces(),
    forgetWrongPasswords(),
    askPreRentChecks(),
    closeStatementMonths(),
    countMonths(),
    renewStaleAccounts(),
    reconcileRegularly(),
    inspection,
    ...(config.retention.enabled ? [retention, forgetEvents()] : []),
    reportFailedBackup(webhooks, (reason) => log.error({ reason }, 'backup failed')),
    ...(hasWebhooks && readDisk !== undefined ? [warnOfDisk(readDisk, webhooks)] : []),
    ...(hasWebhooks ? [messages, forgetMessages()] : []),
    ...monitoring.jobs,
  ];
}

/** Much longer than one step of the removal takes. If the process dies, another one continues after this time. */
const RETENTION_LEASE_MS = 30_000;

const metricsMount = ({ monitoring }: Parts): Mount => ({
  path: '/metrics',
  handler: metricsHandler(monitoring.registry),
});

/**
 * Serves metrics on a port of their own until the process ends, so that its last figures can be read. Returns null if
 * there is no such port.
 */
async function startMetricsHttp(
  config: Config,
  parts: ServedParts,
  log: Logger,
  cleanups: Cleanup[],
): Promise<HttpServer | null> {
  const { host, metricsPort: port } = config.http;
  if (port === undefined) return null;
  const app = createOpsAppOf(parts, log, [metricsMount(parts)]);
  const server = await listen(app, { host, port, requestTimeoutMs: REQUEST_GRACE_MS });
  cleanups.push({ what: 'metrics over HTTP', step: () => server.close(0) });
  return server;
}

async function startHttp(
  { config, roles, isStandalone }: StartOptions,
  parts: ServedParts,
  log: Logger,
  cleanups: Cleanup[],
): Promise<{ server: HttpServer } & Pick<Running, 'firstAccountPath' | 'commandAddress'>> {
  const { host, port, metricsPort, tls } = config.http;
  const guards = isStandalone ? [{ path: '/metrics', handler: refuseOtherMachines() }] : [];
  const metricsMounts = metricsPort === undefined ? [...guards, metricsMount(parts)] : [];
  const { app, firstAccountPath } = roles.includes('api')
    ? await (await import('./control/api-app.ts')).createApiApp(config, { ...parts, log, metricsMounts })
    : { app: createOpsAppOf(parts, log, metricsMounts), firstAccountPath: null };
  const requestTimeoutMs = config.ingest.receiveTimeoutMs + REQUEST_GRACE_MS;
  // A certificate names the public host, and its authority may be unknown to Node. So commands could not verify it.
  const forCommands =
    isStandalone && tls !== undefined
      ? await listen(app, { host: '127.0.0.1', port: 0, requestTimeoutMs })
      : null;
  cleanups.push({ what: 'HTTP for commands', step: async () => forCommands?.close() });
  const server = await listen(app, { host, port, tls, requestTimeoutMs });
  return { server, firstAccountPath, commandAddress: forCommands?.url ?? null };
}

/** An application with only the health checks and the given routes. */
function createOpsAppOf({ store, engine, wakePath }: ServedParts, log: Logger, mounts: readonly Mount[]) {
  return createOpsApp({ log, store, redis: wakePath, stopping: engine.stopping, mounts });
}

/** How long a request may take in addition to the time for its body. */
const REQUEST_GRACE_MS = 60_000;

/** Each step gets this time, even after the deadline. */
const STEP_TIMEOUT_MIN_MS = 100;

/** Empties the list, last step first. A step that fails or takes too long does not prevent the others. */
export async function stopAll(cleanups: Cleanup[], timeoutMs: number): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  for (const { step } of cleanups.splice(0).reverse()) {
    const leftMs = Math.max(STEP_TIMEOUT_MIN_MS, deadlineMs - performance.now());
    await Promise.race([step().catch(() => undefined), delay(leftMs)]);
  }
}

function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
