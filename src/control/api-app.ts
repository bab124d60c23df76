/**
 * Builds the HTTP application of a process with the role "api": the partners' API, the operators' API and the console.
 * Other processes do not load this file, because its imports make a start take a third longer.
 */

import type { Express } from 'express';
import type { Redis } from 'ioredis';
import type { Logger } from 'pino';
import type { Config } from '../../config/config.ts';
import type { Waker } from '../../queues/wake.ts';
import { rules } from '../actions/inspection/all.ts';
import { inspect } from '../actions/inspection/inspect.ts';
import type { Monitoring } from '../actions/monitoring/monitoring.ts';
import { canBeEmergencyAdmin } from '../actions/users/identities.ts';
import { AdminToken } from '../api/access/admin-token.ts';
import { authenticateOperator } from '../api/access/authenticate.ts';
import { type ConsoleSecret, loadConsoleSecret, sessionKeysOf } from '../api/access/console-secret.ts';
import { requireRole } from '../api/access/require-role.ts';
import type { Services } from '../api/route.ts';
import type { BackupReporter } from '../domain/backups/backup-status.ts';
import type { Engine } from '../engine/engine.ts';
import type { Pingable } from '../http/health.ts';
import { WrongTokens } from '../http/wrong-tokens.ts';
import type { Store } from '../store/store.ts';
import { hasUsers } from '../store/users/users.ts';
import type { DiskReader } from '../telemetry/disk.ts';
import { createApp, type Mount } from './app.ts';
import { createControlRouter } from './router.ts';
import { CONSOLE_PATH, consoleRouter } from './serve-console.ts';
import { findFirstAccountPath } from './sign-in/first-account.ts';

export interface ApiDependencies extends Pick<Services, 'readDemoOffers' | 'findGeneratedKey'> {
  readonly log: Logger;
  readonly store: Store;
  readonly redis: Redis;
  readonly waker: Waker;
  /** Fails if wakes do not work. */
  readonly wakePath: Pingable;
  readonly engine: Engine;
  readonly monitoring: Monitoring;
  readonly readDisk?: DiskReader | undefined;
  /** Only `rooftally start` makes backups. */
  readonly backups?: BackupReporter | undefined;
  /** The route `/metrics`; empty if metrics have a port of their own. */
  readonly metricsMounts: readonly Mount[];
}

/** The page that opens after a sign-in, and at `/`. */
const HOME_PATH = `${CONSOLE_PATH}/`;

export interface ApiApp {
  readonly app: Express;
  /** The first-account link without the server's address; null if there is a user or business data. */
  readonly firstAccountPath: string | null;
  readonly lacksUsers: boolean;
}

export async function createApiApp(config: Config, dependencies: ApiDependencies): Promise<ApiApp> {
  const { log, store, monitoring, engine } = dependencies;
  const consoleSecret = await loadConsoleSecret(store);
  const sessionKeys = sessionKeysOf(config.http.adminToken, consoleSecret, config.companyLogin ?? undefined);
  const { adminToken } = config.http;
  const token = adminToken === undefined ? null : new AdminToken(adminToken);
  const wrongTokens = new WrongTokens();
  const authenticate = authenticateOperator({ db: store, token, keys: sessionKeys, wrongTokens });
  const app = createApp({
    log,
    store,
    redis: dependencies.wakePath,
    limits: config.ingest,
    readDisk: dependencies.readDisk,
    signing: config.signing,
    trustProxy: config.http.trustProxy,
    stopping: engine.stopping,
    countRequest: monitoring.countRequest,
    onResult: monitoring.countPush,
    mounts: [
      // Partners reach this port, and the metrics have the figures of all partners (MON-10).
      ...dependencies.metricsMounts.flatMap((mount) => [
        { ...mount, handler: authenticate },
        { ...mount, handler: requireRole(['viewer']) },
        mount,
      ]),
      mountOperatorsApi(config, dependencies, consoleSecret, wrongTokens),
      { path: CONSOLE_PATH, handler: consoleRouter({ sessionKeys }) },
    ],
    homePath: HOME_PATH,
  });
  const firstAccountPath = await findFirstAccountPath(store, consoleSecret);
  const user = config.companyLogin?.emergencyAdmin ?? null;
  if (user !== null && firstAccountPath === null && !(await canBeEmergencyAdmin(store, user)))
    log.warn(
      { user },
      'ROOFTALLY_EMERGENCY_ADMIN names no active admin with a password; see "rooftally users"',
    );
  return { app, firstAccountPath, lacksUsers: !(await hasUsers(store)) };
}

function mountOperatorsApi(
  config: Config,
  { engine, redis, waker, readDisk, backups, findGeneratedKey, readDemoOffers, log }: ApiDependencies,
  consoleSecret: ConsoleSecret,
  wrongTokens: WrongTokens,
): Mount {
  const handler = createControlRouter({
    engine,
    adminToken: config.http.adminToken,
    consoleSecret,
    wrongTokens,
    companyLogin: config.companyLogin ?? undefined,
    webhooks: config.messages.webhooks,
    log,
    callbackNetworks: config.callbackNetworks,
    homePath: HOME_PATH,
    leases: { redis, prefix: config.redisPrefix },
    readDisk,
    backups,
    findGeneratedKey,
    readDemoOffers,
    wakeQueues: waker.queues,
    inspection: {
      rules,
      inspectByHand: (onBegun) => inspect(engine.store, rules, { trigger: 'HAND', onBegun }),
    },
  });
  return { path: '/admin', handler };
}
