/**
 * Reads and checks the settings in the environment. `settings.ts` checks each variable and has its default, `toConfig`
 * groups the values by subject, and `crossChecks` finds settings that contradict each other. One error names all
 * mistakes ("faults"), so that an operator can correct them together. The result is frozen.
 */

import { hostname } from 'node:os';
import { z } from 'zod';
import { namesSentinels } from './addresses.ts';
import { companyLoginFaults, companyLoginOf } from './company-login.ts';
import { ConfigError } from './config-error.ts';
import { httpsFaults, httpsOf } from './https.ts';
import { nearestName } from './nearest-name.ts';
import { keyTextsOf, secretKeysOf } from './secret-keys.ts';
import { settingWarnings } from './setting-warnings.ts';
import { environmentSchema } from './settings.ts';
import { tracingFaults, tracingOf } from './tracing.ts';
import { secretFaults } from './webhooks.ts';

type Settings = z.infer<typeof environmentSchema>;
export type Config = Readonly<ReturnType<typeof toConfig>>;

/**
 * Reads and checks the configuration.
 * @throws ConfigError that names every variable that is missing or wrong, and what it must look like.
 */
export function readConfig(environment: NodeJS.ProcessEnv = process.env): Config {
  const given = settingsIn(environment);
  const parsed = environmentSchema.safeParse(given);
  const unknown = unknownNames(Object.keys(given));
  if (!parsed.success) throw new ConfigError([...unknown, ...parsed.error.issues.map(describeIssue)]);
  const config = toConfig(parsed.data, settingWarnings(given));
  const faults = [...unknown, ...crossChecks(config, parsed.data)];
  if (faults.length > 0) throw new ConfigError(faults);
  return deepFreeze(config);
}

/** Reads only the settings of the database, for commands that need no others. @throws ConfigError */
export function readDatabaseConfig(
  environment: NodeJS.ProcessEnv = process.env,
): Pick<Config, 'databaseUrl' | 'databaseTls'> {
  const env = readSome(environment, 'DATABASE_URL', 'ROOFTALLY_DATABASE_TLS', 'ROOFTALLY_DATABASE_CA_FILE');
  return { databaseUrl: env.DATABASE_URL, databaseTls: databaseTlsOf(env) };
}

/** Reads a value of `ROOFTALLY_SECRET_KEYS`. @throws ConfigError */
export function readSecretKeys(text: string | undefined): Config['signing']['secretKeys'] {
  return secretKeysOf(readSome({ ROOFTALLY_SECRET_KEYS: text }, 'ROOFTALLY_SECRET_KEYS'));
}

/** Reads the keys of the variable and of the file, as they are written. @throws ConfigError */
export function readKeyTexts(environment: NodeJS.ProcessEnv = process.env): string[] {
  return keyTextsOf(readSome(environment, 'ROOFTALLY_SECRET_KEYS', 'ROOFTALLY_SECRET_KEYS_FILE'));
}

/** Reads the settings of backups, which only commands use. @throws ConfigError */
export function readBackupConfig(environment: NodeJS.ProcessEnv = process.env) {
  const env = readSome(environment, 'ROOFTALLY_BACKUP_DIR', 'ROOFTALLY_BACKUPS_KEPT');
  return { folder: env.ROOFTALLY_BACKUP_DIR, kept: env.ROOFTALLY_BACKUPS_KEPT };
}

/** Reads only the settings of messages, for commands that need no others. @throws ConfigError */
export function readMessageConfig(environment: NodeJS.ProcessEnv = process.env): Config['messages'] {
  const env = readSome(environment, ...MESSAGE_SETTINGS);
  const faults = messageFaults(env);
  if (faults.length > 0) throw new ConfigError(faults);
  return messagesOf(env);
}

function readSome<Name extends keyof Settings>(environment: NodeJS.ProcessEnv, ...names: readonly Name[]) {
  const shape: z.ZodRawShape = Object.fromEntries(names.map((name) => [name, environmentSchema.shape[name]]));
  const parsed = z.object(shape).safeParse(settingsIn(environment));
  if (!parsed.success) throw new ConfigError(parsed.error.issues.map(describeIssue));
  return parsed.data as Pick<Settings, Name>;
}

function toConfig(env: Settings, warnings: readonly string[]) {
  return {
    /** One sentence for each setting that works but should be changed. */
    warnings,
    databaseUrl: env.DATABASE_URL,
    databaseTls: databaseTlsOf(env),
    databasePoolMax: env.ROOFTALLY_DATABASE_POOL,
    /** Whether a failover asks nothing before the next payment (HLD-9). */
    hasLosslessReplication: env.ROOFTALLY_LOSSLESS_REPLICATION ?? false,
    /** Whether workers and schedulers hold a named lock while they live (ENG-24). */
    presenceLock: env.ROOFTALLY_PRESENCE_LOCK,
    redisUrl: env.REDIS_URL,
    redisCa: env.ROOFTALLY_REDIS_CA_FILE,
    redisSentinelPassword: env.ROOFTALLY_REDIS_SENTINEL_PASSWORD,
    /** The braces make it a hash tag: all our keys are in the same slot of a Redis Cluster. */
    redisPrefix: `{${env.ROOFTALLY_REDIS_PREFIX}}`,
    /** The number with which the ids of this database begin. */
    installation: env.ROOFTALLY_INSTALLATION,
    workerName: env.ROOFTALLY_WORKER_NAME ?? `${hostname().slice(0, 40)}:${process.pid}`,
    logLevel: env.ROOFTALLY_LOG_LEVEL,
    /** How long an API process keeps serving after SIGTERM, so that load balancers can notice the stop. */
    drainMs: env.ROOFTALLY_DRAIN_MS,
    shutdownTimeoutMs: env.ROOFTALLY_SHUTDOWN_TIMEOUT_MS,
    http: {
      host: env.ROOFTALLY_HOST,
      /** 0 means any free port. */
      port: env.ROOFTALLY_PORT,
      /** Undefined if metrics are served on the same port as everything else. */
      metricsPort: env.ROOFTALLY_METRICS_PORT,
      tls: httpsOf(env),
      trustProxy: env.ROOFTALLY_TRUST_PROXY,
      adminToken: env.ROOFTALLY_ADMIN_TOKEN,
    },
    tasks: {
      slotLeaseMs: env.ROOFTALLY_SLOT_LEASE_MS,
      /** How long a worker works for one partner before others get their turn. */
      sliceMs: env.ROOFTALLY_SLICE_MS,
      /** The same, while other work is waiting. */
      sliceContendedMs: env.ROOFTALLY_SLICE_CONTENDED_MS,
      /** Whether a transaction may also run the tasks that it creates for the next stages. */
      combineStages: env.ROOFTALLY_COMBINE_STAGES,
      /** BullMQ's `lockDuration`. */
      jobLockMs: env.ROOFTALLY_JOB_LOCK_MS,
      /** How many BullMQ jobs a process runs at once, for each stage. */
      actorConcurrency: env.ROOFTALLY_ACTOR_CONCURRENCY,
      importSlots: env.ROOFTALLY_IMPORT_SLOTS,
      bulkSlots: env.ROOFTALLY_BULK_SLOTS,
      /** Whether new tasks wake a worker at once. Otherwise they wait for the scheduler's scan. */
      wakeEnabled: env.ROOFTALLY_WAKE_ENABLED,
      /**
       * The share of these wakes that are sent, from 0 to 1. It lets an operator turn wakes on or off gradually.
       * No work is lost: the scan finds the tasks whose wake was not sent (ENG-7).
       */
      wakeShare: env.ROOFTALLY_WAKE_SHARE,
    },
    scheduler: {
      scanIntervalMs: env.ROOFTALLY_SCAN_INTERVAL_MS,
      leaderLeaseMs: env.ROOFTALLY_LEADER_LEASE_MS,
      inspectIntervalMs: env.ROOFTALLY_INSPECT_INTERVAL_MS,
      /** How often the metrics of open work are read. Other metrics are read less often. */
      figuresIntervalMs: env.ROOFTALLY_FIGURES_INTERVAL_MS,
    },
    accounts: { timeLimitMs: env.ROOFTALLY_ACCOUNT_TIME_LIMIT_MS },
    retention: {
      enabled: env.ROOFTALLY_RETENTION_ENABLED,
      everyMs: env.ROOFTALLY_RETENTION_INTERVAL_MS,
      /** How long a push is kept after its idempotency key has expired. */
      graceDays: env.ROOFTALLY_RETENTION_GRACE_DAYS,
      auditDays: env.ROOFTALLY_RETENTION_AUDIT_DAYS ?? null,
      /** How many rows of a table one transaction removes. */
      pieceRows: env.ROOFTALLY_RETENTION_PIECE_ROWS,
      pauseMs: env.ROOFTALLY_RETENTION_PAUSE_MS,
    },
    leases: { stationLeaseMs: env.ROOFTALLY_STATION_LEASE_MS },
    ingest: {
      rowsMax: env.ROOFTALLY_PUSH_ROWS_MAX,
      stationsMax: env.ROOFTALLY_PUSH_STATIONS_MAX,
      bytesMax: env.ROOFTALLY_PUSH_BYTES_MAX,
      receiveTimeoutMs: env.ROOFTALLY_PUSH_RECEIVE_TIMEOUT_MS,
      ratePerMinute: env.ROOFTALLY_PUSH_RATE_PER_MINUTE,
      /** The folder for the temporary files of uploads. Undefined: that of the system. */
      spoolDir: env.ROOFTALLY_SPOOL_DIR,
      /** How long the idempotency key of a push is valid. */
      identityDays: env.ROOFTALLY_IDENTITY_DAYS,
    },
    signing: { secretKeys: secretKeysOf(env), windowMs: env.ROOFTALLY_SIGNATURE_WINDOW_MS },
    companyLogin: companyLoginOf(env),
    messages: messagesOf(env),
    callbackNetworks: env.ROOFTALLY_CALLBACK_NETWORKS ?? [],
    tracing: tracingOf(env),
  };
}

const MESSAGE_SETTINGS = [
  'ROOFTALLY_PUBLIC_URL',
  'ROOFTALLY_WEBHOOKS',
  'ROOFTALLY_WEBHOOK_SECRETS',
  'ROOFTALLY_WEBHOOK_LANGUAGE',
  'ROOFTALLY_WEBHOOK_INTERVAL_MS',
] as const;
type MessageSettings = Pick<Settings, (typeof MESSAGE_SETTINGS)[number]>;

function messagesOf(env: MessageSettings) {
  return {
    webhooks: (env.ROOFTALLY_WEBHOOKS ?? []).map((webhook) => ({
      ...webhook,
      secret: env.ROOFTALLY_WEBHOOK_SECRETS?.get(webhook.name) ?? null,
    })),
    publicUrl: env.ROOFTALLY_PUBLIC_URL ?? null,
    language: env.ROOFTALLY_WEBHOOK_LANGUAGE,
    intervalMs: env.ROOFTALLY_WEBHOOK_INTERVAL_MS,
  };
}

function messageFaults(env: MessageSettings): string[] {
  return secretFaults(env.ROOFTALLY_WEBHOOKS ?? [], env.ROOFTALLY_WEBHOOK_SECRETS ?? new Map());
}

/** Returns null if TLS is off. A certificate file turns it on, even without `ROOFTALLY_DATABASE_TLS`. */
function databaseTlsOf(
  env: Pick<Settings, 'ROOFTALLY_DATABASE_TLS' | 'ROOFTALLY_DATABASE_CA_FILE'>,
): { readonly ca: string | undefined } | null {
  const ca = env.ROOFTALLY_DATABASE_CA_FILE;
  const mode = env.ROOFTALLY_DATABASE_TLS ?? (ca === undefined ? 'off' : 'required');
  return mode === 'required' ? { ca } : null;
}

function crossChecks(config: Config, env: Settings): string[] {
  const faults = companyLoginFaults(env);
  if (env.ROOFTALLY_DATABASE_TLS === 'off' && env.ROOFTALLY_DATABASE_CA_FILE !== undefined)
    faults.push(
      'ROOFTALLY_DATABASE_CA_FILE has no effect while ROOFTALLY_DATABASE_TLS is off; remove one of them',
    );
  if (config.redisCa !== undefined && !config.redisUrl.startsWith('rediss'))
    faults.push(
      'ROOFTALLY_REDIS_CA_FILE has no effect; begin REDIS_URL with rediss:// or rediss+sentinel://, or remove it',
    );
  if (config.redisSentinelPassword !== undefined && !namesSentinels(config.redisUrl))
    faults.push('ROOFTALLY_REDIS_SENTINEL_PASSWORD has no effect; REDIS_URL names no sentinels');
  if (
    config.http.metricsPort !== undefined &&
    config.http.metricsPort === config.http.port &&
    config.http.port > 0
  )
    faults.push(
      'ROOFTALLY_METRICS_PORT must differ from ROOFTALLY_PORT; without it, metrics are served on that port',
    );
  if (config.tasks.sliceContendedMs > config.tasks.sliceMs) {
    faults.push('ROOFTALLY_SLICE_CONTENDED_MS must not be longer than ROOFTALLY_SLICE_MS');
  }
  return [...faults, ...httpsFaults(env), ...messageFaults(env), ...tracingFaults(env)];
}

const PREFIX = 'ROOFTALLY_';
/**
 * For a service named "rooftally", Kubernetes sets `ROOFTALLY_PORT` to `tcp://10.0.0.1:8080`. It is not our setting of
 * the same name, so it is ignored, and the default port applies.
 */
const SERVICE_ADDRESS = /^(tcp|udp|sctp):\/\//;

/**
 * Returns the settings in the environment, without empty ones and without those that Kubernetes sets for its services.
 */
export function settingsIn(environment: NodeJS.ProcessEnv): Record<string, string> {
  const given = Object.entries(environment).filter(
    (entry): entry is [string, string] => entry[1] !== undefined && entry[1] !== '',
  );
  return Object.fromEntries(
    given.filter(([name, value]) => !(name.endsWith('_PORT') && SERVICE_ADDRESS.test(value))),
  );
}

/**
 * Variables that Kubernetes sets for a service whose name begins with "rooftally", such as `ROOFTALLY_API_SERVICE_HOST`
 * and `ROOFTALLY_API_PORT_8080_TCP_ADDR`. They are not settings.
 */
const SERVICE_LINK = /_SERVICE_(HOST|PORT)(_[A-Z0-9_]+)?$|_PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?$/;

/** The prefix of the test suite's own variables. The processes that it starts inherit them, but do not read them. */
const TEST_PREFIX = 'ROOFTALLY_TEST_';

/** Reports unknown settings. Otherwise a misspelt one would be ignored without a message. */
function unknownNames(given: readonly string[]): string[] {
  const known = Object.keys(environmentSchema.shape);
  return given
    .filter((name) => name.startsWith(PREFIX) && !known.includes(name))
    .filter((name) => !SERVICE_LINK.test(name) && !name.startsWith(TEST_PREFIX))
    .map((name) => {
      const suggestion = nearestName(name, known);
      return `${name} is not known${suggestion === null ? '; remove it' : `; did you mean ${suggestion}?`}`;
    });
}

function describeIssue(issue: z.core.$ZodIssue): string {
  const name = issue.path.join('.');
  return issue.code === 'invalid_type'
    ? `${name} is missing or not of the right type`
    : `${name}: ${issue.message}`;
}

function deepFreeze<T extends object>(value: T): T {
  for (const part of Object.values(value)) if (part !== null && typeof part === 'object') deepFreeze(part);
  return Object.freeze(value);
}
