/**
 * Builds the Express application of a process that serves the API: the middleware for all routes, health checks, the
 * documentation, the `mounts` such as the console, and the partner API.
 */
import express, { type Express, type RequestHandler, type Router } from 'express';
import type { Logger } from 'pino';
import { isSpoolWritable } from '../ingest/check-spool.ts';
import type { IngestDependencies } from '../ingest/post-push.ts';
import type { RequestCounter } from '../metrics/http.ts';
import { isWritable } from '../store/writable.ts';
import { answerErrors, answerUnknownRoutes } from './answer-errors.ts';
import { docsRouter } from './docs-router.ts';
import { checkRedis, checkWritable, healthRouter, type Pingable } from './health.ts';
import { discardRestOfBody } from './linger.ts';
import { openApiDocument, serveOpenApi } from './openapi.ts';
import { partnerRouter } from './partner-router.ts';
import { logRequests } from './request-log.ts';
import { securityHeaders } from './security-headers.ts';
import { traceRequests } from './trace-requests.ts';
import type { SigningSettings } from './verify-signature.ts';

export interface AppDependencies extends IngestDependencies {
  readonly log: Logger;
  readonly redis: Pingable;
  readonly signing: SigningSettings;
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
  const { homePath } = dependencies;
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
function readinessOf({ store, redis, limits, stopping }: AppDependencies) {
  return {
    needed: {
      database: checkWritable(() => isWritable(store)),
      spool: checkWritable(() => isSpoolWritable(limits.spoolDir)),
    },
    useful: { redis: checkRedis(redis) },
    stopping,
  };
}
