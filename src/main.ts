/**
 * Starts and stops a process: opens the shared parts, starts the requested roles (`process/`), and stops everything in
 * reverse order. There are no decisions about bills here.
 *
 * Each started part adds its clean-up step to a list. So a start that fails halfway closes exactly what it has opened.
 */

import type { Logger } from 'pino';
import type { Config } from '../config/config.ts';
import { STAGES } from './domain/tasks/stage.ts';
import type { Failure } from './errors/errors.ts';
import { type Cleanup, stopAll, stopInOrder } from './process/cleanups.ts';
import { startHttp, startMetricsHttp, wakePathOf } from './process/http.ts';
import type { StartOptions } from './process/options.ts';
import { watchOutages } from './process/outages.ts';
import { openParts } from './process/parts.ts';
import { startSchedulerRole } from './process/scheduler.ts';
import { announceWorker, startWorkers } from './process/workers.ts';
import { noticeRestoreAtStart } from './store/installation/payment-holds.ts';
import { keepNotingRelease } from './store/installation/releases.ts';
import { monotonicMs } from './telemetry/clock.ts';
import { createLog } from './telemetry/log/log.ts';

export interface Running {
  /**
   * The address of this process, such as `http://127.0.0.1:8080`. With every role it serves health checks and metrics.
   */
  readonly address: string;
  /** The address of the metrics. It is the same, unless metrics have a port of their own. */
  readonly metricsAddress: string;
  /** Plain HTTP on loopback, for commands on this machine. Only a standalone process with a certificate has it. */
  readonly commandAddress: string | null;
  /** The first-account link without the address. Null if it did not work at the start, or without the role `api`. */
  readonly firstAccountPath: string | null;
  /** Whether the process serves a console that had no user at the start. */
  readonly lacksUsers: boolean;
  /** Resolves if the database no longer allows this release (RUN-56). The caller must then stop the process. */
  readonly shutOut: Promise<Failure>;
  /**
   * Stops the process, as SIGTERM does. At once it is not ready any more and takes no new tasks; running transactions
   * end, and the remaining tasks are returned. An API process keeps serving for the drain time and then finishes the
   * requests that have begun. At the end everything is closed.
   * @param cause for the log: a signal's name, or the code of a failure
   */
  stop(cause?: string): Promise<void>;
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
    findGeneratedKey,
    readDemoOffers,
  }: StartOptions,
  cleanups: Cleanup[],
): Promise<Running> {
  const logging = createLog({ level: config.logLevel, worker: config.workerName, to: logTo });
  const log = logging.logger;
  cleanups.push({ what: 'log', step: async () => logging.close() });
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
  const served = { ...parts, backups, findGeneratedKey, readDemoOffers, wakePath: wakePathOf(parts, actors) };
  const metricsServer = await startMetricsHttp(config, served, log, cleanups);
  const { server, ...links } = await startHttp({ config, roles, isStandalone }, served, log, cleanups);
  if (actors !== null) announceWorker(config, stages, parts, cleanups);
  const metricsAddress = metricsServer?.url ?? server.url;
  log.info({ roles, ...(actors === null ? {} : { stages }), metricsAddress, address: server.url }, 'started');
  const servers = { db: parts.monitoringStore, redis: parts.redis, redisPrefix: config.redisPrefix };
  watchOutages(logging, servers, stopping.signal);
  const stop = once((cause?: string) =>
    logStop(log, cause, () => stopInOrder(config, roles, { stopping, work, server, rest: cleanups })),
  );
  const onError = (error: unknown) => log.warn({ err: error, where: 'note release' }, 'recoverable error');
  const shutOut = new Promise<Failure>((resolve) =>
    keepNotingRelease(parts.store, stopping.signal, onError).then((failure) => failure && resolve(failure)),
  );
  return { address: server.url, metricsAddress, ...links, shutOut, stop };
}

/** Without these lines, a planned stop would look like a kill (RUN-57). */
async function logStop(log: Logger, cause: string | undefined, stop: () => Promise<string[]>): Promise<void> {
  const startedMs = monotonicMs();
  log.info({ cause }, 'stopping');
  const unfinished = await stop();
  const seconds = Math.round((monotonicMs() - startedMs) / 100) / 10;
  if (unfinished.length === 0) log.info({ seconds }, 'stopped');
  else log.warn({ seconds, unfinished }, 'stopped');
}

/** Calls `work` only once. Later calls get the same result. */
function once<Args extends unknown[], T>(work: (...args: Args) => Promise<T>): (...args: Args) => Promise<T> {
  let answer: Promise<T> | undefined;
  return (...args) => {
    answer ??= work(...args);
    return answer;
  };
}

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
