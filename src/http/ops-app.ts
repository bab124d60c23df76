/** The HTTP server of a process without the API role. It only has health checks and metrics. */
import express, { type Express } from 'express';
import type { Logger } from 'pino';
import type { Sql } from '../store/sql.ts';
import { isWritable } from '../store/writable.ts';
import { answerErrors, answerUnknownRoutes } from './answer-errors.ts';
import type { Mount } from './app.ts';
import { checkRedis, checkWritable, healthRouter, type Pingable } from './health.ts';

export interface OpsDependencies {
  readonly log: Logger;
  readonly store: Sql;
  readonly redis: Pingable;
  /** Aborted when the process is asked to stop. */
  readonly stopping: AbortSignal;
  readonly mounts: readonly Mount[];
}

export function createOpsApp(dependencies: OpsDependencies): Express {
  const app = express();
  app.disable('x-powered-by');
  app.use(healthRouter(readinessOf(dependencies)));
  for (const mount of dependencies.mounts) app.use(mount.path, mount.handler);
  app.use(answerUnknownRoutes());
  app.use(answerErrors(dependencies.log));
  return app;
}

/**
 * The process is ready if it can work: workers and the scan write to the database and wake each other through Redis.
 */
function readinessOf({ store, redis, stopping }: OpsDependencies) {
  return {
    needed: { database: checkWritable(() => isWritable(store)), redis: checkRedis(redis) },
    useful: {},
    stopping,
  };
}
