import type { Logger } from 'pino';
import type { RunningActors } from '../../actors/run.ts';
import type { Config } from '../../config/config.ts';
import type { Mount } from '../control/app.ts';
import { createOpsApp } from '../control/ops-app.ts';
import type { Pingable } from '../http/health.ts';
import { type HttpServer, listen } from '../http/server.ts';
import { metricsHandler } from '../telemetry/metrics/scrape.ts';
import type { Cleanup } from './cleanups.ts';
import type { StartOptions } from './options.ts';
import type { Parts } from './parts.ts';

interface ServedParts extends Parts, Pick<StartOptions, 'backups' | 'readDemoOffers' | 'findGeneratedKey'> {
  readonly wakePath: Pingable;
}

/** Readiness checks the way of a wake (RUN-7): this process can send one, and its workers can receive one. */
export function wakePathOf({ waker, engine }: Parts, actors: RunningActors | null): Pingable {
  return {
    ping: async () => {
      await waker.ping();
      if (!engine.stopping.aborted) await actors?.ping();
    },
  };
}

const metricsMount = ({ monitoring }: Parts): Mount => ({
  path: '/metrics',
  handler: metricsHandler(monitoring.registry),
});

/**
 * Serves metrics on a port of their own until the process ends, so that its last figures can be read. Returns null if
 * there is no such port.
 */
export async function startMetricsHttp(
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

export async function startHttp(
  { config, roles, isStandalone }: StartOptions,
  parts: ServedParts,
  log: Logger,
  cleanups: Cleanup[],
): Promise<{
  server: HttpServer;
  firstAccountPath: string | null;
  lacksUsers: boolean;
  commandAddress: string | null;
}> {
  const { host, port, metricsPort, tls } = config.http;
  const metricsMounts = metricsPort === undefined ? [metricsMount(parts)] : [];
  const { app, ...firstAccount } = roles.includes('api')
    ? await (await import('../control/api-app.ts')).createApiApp(config, { ...parts, log, metricsMounts })
    : { app: createOpsAppOf(parts, log, metricsMounts), firstAccountPath: null, lacksUsers: false };
  const requestTimeoutMs = config.ingest.receiveTimeoutMs + REQUEST_GRACE_MS;
  // A certificate names the public host, and its authority may be unknown to Node. So commands could not verify it.
  const forCommands =
    isStandalone && tls !== undefined
      ? await listen(app, { host: '127.0.0.1', port: 0, requestTimeoutMs })
      : null;
  cleanups.push({ what: 'HTTP for commands', step: async () => forCommands?.close() });
  const server = await listen(app, { host, port, tls, requestTimeoutMs });
  return { server, ...firstAccount, commandAddress: forCommands?.url ?? null };
}

/** An application with only the health checks and the given routes. */
function createOpsAppOf({ store, engine, wakePath }: ServedParts, log: Logger, mounts: readonly Mount[]) {
  return createOpsApp({ log, store, redis: wakePath, stopping: engine.stopping, mounts });
}

/** How long a request may take in addition to the time for its body. */
const REQUEST_GRACE_MS = 60_000;
