/**
 * Builds the Express application of a process that serves the API: the middleware for all routes, health checks, the
 * documentation, the `mounts` such as the console, and the partner API.
 */
import express, { type Express, type RequestHandler, type Router } from 'express';
import type { Logger } from 'pino';
import { answerErrors, answerUnknownRoutes } from '../http/answer-errors.ts';
import { checkRedis, checkWritable, healthRouter, type Pingable } from '../http/health.ts';
import { discardRestOfBody } from '../http/linger.ts';
import { refuseOnFullDisk } from '../http/refuse-full-disk.ts';
import { logRequests } from '../http/request-log.ts';
import { securityHeaders } from '../http/security-headers.ts';
import { traceRequests } from '../http/trace-requests.ts';
import { openApiDocument, serveOpenApi } from '../partner-api/openapi.ts';
import { partnerRouter } from '../partner-api/partner-router.ts';
import { isSpoolWritable } from '../partner-api/push/check-spool.ts';
import type { IngestDependencies } from '../partner-api/push/post-push.ts';
import type { SigningSettings } from '../partner-api/verify-signature.ts';
import { isWritable } from '../store/writable.ts';
import type { DiskReader } from '../telemetry/disk.ts';
import type { RequestCounter } from '../telemetry/metrics/http.ts';
import { docsRouter } from './docs-router.ts';

export interface AppDependencies extends IngestDependencies {
  readonly log: Logger;
  readonly redis: Pingable;
  readonly signing: SigningSettings;
  readonly readDisk?: DiskReader | undefined;
  /** The proxies whose `X-Forwarded-For` is trusted (Express's `trust proxy`). Default: none. */
  readonly trustProxy?: number | readonly string[] | undefined;
  /** Aborted when the process is asked to stop. */
  readonly stopping?: AbortSignal;
  /** Records each request in the metrics. */
  readonly countRequest?: RequestCounter;
  /** Mounted in this order before the partner API: operators' API, board, metrics, console. Each needs its own path. */
  readonly mounts?: readonly Mount[];
  /** The path to which `/` redirects. */
  readonly homePath?: string;
}

export interface Mount {
  readonly path: string;
  readonly handler: Router | RequestHandler;
}

export function createApp(dependencies: AppDependencies): Express {
  const app = express();
  app.disable('x-powered-by');
  app.disable('etag');
  app.set('trust proxy', dependencies.trustProxy ?? false);
  app.use(logRequests(dependencies.log, dependencies.countRequest), traceRequests());
  // `discardRestOfBody` acts only after an early answer, while the client is still sending.
  app.use(discardRestOfBody(), securityHeaders());
  app.use(healthRouter(readinessOf(dependencies)));
  app.get('/openapi.json', serveOpenApi(openApiDocument));
  app.use('/docs', docsRouter());
  const { homePath, readDisk } = dependencies;
  if (readDisk !== undefined) app.use(['/api', '/admin'], refuseOnFullDisk(readDisk));
  if (homePath !== undefined) app.get('/', (_request, response) => response.redirect(303, homePath));
  for (const mount of dependencies.mounts ?? []) app.use(mount.path, mount.handler);
  const onWarning = (where: string, error: unknown) =>
    dependencies.log.warn({ err: error, where }, 'recoverable error');
  app.use('/api/v1', partnerRouter({ onWarning, ...dependencies }));
  app.use(answerUnknownRoutes());
  app.use(answerErrors(dependencies.log));
  return app;
}

/**
 * The process is ready if it can accept pushes. For this it needs the database and the spool, the folder in which
 * pushes are kept while they arrive. Redis only wakes the workers; after its outage, the scheduler finds their tasks
 * in the database.
 */
function readinessOf({ store, redis, limits, stopping, readDisk }: AppDependencies) {
  return {
    needed: {
      database: checkWritable(() => isWritable(store)),
      spool: checkWritable(() => isSpoolWritable(limits.spoolDir)),
      ...(readDisk === undefined ? {} : { disk: checkWritable(async () => readDisk()?.state !== 'FULL') }),
    },
    useful: { redis: checkRedis(redis) },
    stopping,
  };
}
