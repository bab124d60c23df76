/**
 * Every variable of the environment, with its check, its default and its meaning. `npm run generate` makes
 * docs/operations/settings.md from them, so the meanings are Markdown.
 */

import { isIP } from 'node:net';
import { z } from 'zod';
import { LEASE_MAX_MS } from '../src/domain/clocks.ts';
import { certificateFile, databaseAddress, privateKeyFile, redisAddress } from './addresses.ts';
import { companyLoginVariables } from './company-login.ts';
import { secretKeyLines, secretKeyList } from './secret-keys.ts';
import { tracingVariables } from './tracing.ts';
import { callbackNetworks, publicAddress, webhookAddresses, webhookSecrets } from './webhooks.ts';

// Schemas for kinds of variables. `why` is the explanation that an operator gets for a value below `min`.
const positive = (defaultValue: number) => z.coerce.number().int().positive().default(defaultValue);
const between = (min: number, max: number) => z.coerce.number().int().min(min).max(max);
const atLeast = (min: number, defaultValue: number, why: string) =>
  z.coerce.number().int().min(min, `must be at least ${min}: ${why}`).default(defaultValue);
/** A longer lease would be treated as a clock error, so it is shortened. `setting-warnings.ts` warns about it. */
const leaseDuration = (min: number, defaultValue: number, why: string) =>
  atLeast(min, defaultValue, why).transform((ms) => Math.min(ms, LEASE_MAX_MS));
const flag = () => z.enum(['true', 'false', '1', '0']).transform((text) => text === 'true' || text === '1');
const share = () => z.coerce.number().min(0).max(1);

const servers = {
  DATABASE_URL: databaseAddress().describe(
    '`mysql://user:password@host:3306/rooftally`. MySQL 8.4 or 9.x; MySQL 8.0.33 and MariaDB 10.11 or later work too. MySQL below 8.0.21, TiDB and OceanBase are refused. Named locks (`GET_LOCK`) must work; Percona XtraDB Cluster forbids them by default. Of a cluster, name the primary endpoint, never one that sends reads to replicas. `start` and `demo` run their own server without it.',
  ),
  ROOFTALLY_DATABASE_TLS: z
    .enum(['off', 'required'])
    .optional()
    .describe('`required`: TLS to MySQL; the certificate and the host name are verified. Otherwise `off`.'),
  ROOFTALLY_DATABASE_CA_FILE: certificateFile()
    .optional()
    .describe(
      "File with the certificate authority (PEM) that signed MySQL's certificate, if it is not a public one. It turns TLS on.",
    ),
  ROOFTALLY_DATABASE_POOL: atLeast(2, 32, 'one connection holds the lock while another migrates').describe(
    'Most connections of a process to MySQL, besides 3 for its metrics; at least 2. With fewer than 4, only leases show that the process has crashed.',
  ),
  ROOFTALLY_LOSSLESS_REPLICATION: flag()
    .optional()
    .describe(
      '`true` declares that a failover of MySQL [never loses a commit](backup.md#replication). Otherwise the first payment list or download after a failover waits for [an answer](after-restore.md#when-data-may-be-missing). Give all processes the same value.',
    ),
  ROOFTALLY_INSTALLATION: between(0, 999)
    .default(0)
    .describe(
      'Number of this installation, up to 999. All its ids begin with it, so that [several installations](backup.md#several-installations) never create the same id.',
    ),
  REDIS_URL: redisAddress().describe(
    'Redis 6.2 or Valkey 7.2, or later, with `noeviction`: `redis://:password@host:6379/0`, with TLS `rediss://…`, with Sentinel `redis+sentinel://:password@host1:26379,host2:26379/name`, with both `rediss+sentinel://…`. Redis Cluster does not work. `start` and `demo` run their own server without it.',
  ),
  ROOFTALLY_REDIS_CA_FILE: certificateFile()
    .optional()
    .describe(
      'File with the certificate authority (PEM) that signed the certificate of Redis, if it is not a public one.',
    ),
  ROOFTALLY_REDIS_SENTINEL_PASSWORD: z
    .string()
    .optional()
    .describe(
      'Password of the sentinels, if they have one. `REDIS_URL` contains the password of Redis itself.',
    ),
  ROOFTALLY_REDIS_PREFIX: z
    .string()
    .regex(/^[a-z0-9-]+$/)
    .default('rooftally')
    .describe('Beginning of all keys in Redis. Installations that share a Redis need different ones.'),
};

const processes = {
  ROOFTALLY_HOST: z
    .string()
    .default('127.0.0.1')
    .describe('Address on which the process listens. `0.0.0.0` lets other machines connect.'),
  ROOFTALLY_PORT: between(0, 65_535)
    .default(8080)
    .describe(
      'Port of the process; 0 takes a free one. Every role serves `/healthz`, `/readyz` and `/metrics`.',
    ),
  ROOFTALLY_METRICS_PORT: between(0, 65_535)
    .optional()
    .describe(
      'Separate port for `/metrics`; the normal port then does not serve it. This port needs no token, so let only Prometheus reach it. Without it, an API process serves `/metrics` on the port that partners use, and only with a token.',
    ),
  ROOFTALLY_TLS_CERT_FILE: certificateFile()
    .optional()
    .describe(
      'File with the certificate and its chain (PEM). With it, `ROOFTALLY_PORT` speaks only [HTTPS](unattended.md#https). The health checks of the image and the chart need plain HTTP, so use a proxy there.',
    ),
  ROOFTALLY_TLS_KEY_FILE: privateKeyFile()
    .optional()
    .describe('File with the private key of this certificate (PEM, without a passphrase).'),
  ROOFTALLY_PUBLIC_URL: publicAddress()
    .optional()
    .describe(
      'Address at which people open Rooftally. Links in messages and the link to the first account begin with it.',
    ),
  ROOFTALLY_TRUST_PROXY: trustedProxies()
    .optional()
    .describe(
      'Number of reverse proxies in front of Rooftally (`1`), or their addresses. Rate limits need it to see the address of the client. The proxy must forward `Host` or send `X-Forwarded-Host`, and for HTTPS also `X-Forwarded-Proto`.',
    ),
  ROOFTALLY_LOG_LEVEL: z
    .enum(['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'])
    .default('info')
    .describe(
      '`trace`, `debug`, `info`, `warn`, `error`, `fatal` or `silent`. With `start`, the default is `warn`.',
    ),
  ROOFTALLY_WORKER_NAME: z
    .string()
    .max(60)
    .optional()
    .describe(
      'Name of the process in the log and as the owner of its work. Without it: the host name and the process id.',
    ),
  ROOFTALLY_DRAIN_MS: between(0, 600_000)
    .default(5_000)
    .describe(
      'How long the API keeps serving after `SIGTERM`, so that load balancers can remove the process. With `start`, the default is 0.',
    ),
  ROOFTALLY_SHUTDOWN_TIMEOUT_MS: positive(20_000).describe(
    'How long a process that stops waits for its open requests and transactions.',
  ),
};

const secrets = {
  ROOFTALLY_ADMIN_TOKEN: z
    .string()
    .min(16, 'must have at least 16 characters')
    .optional()
    .describe(
      'Token with all roles but no second approval, for API clients that use `/admin/api/v1`; at least 16 characters. The console does not need it.',
    ),
  ROOFTALLY_SECRET_KEYS: secretKeyList()
    .optional()
    .describe(
      'Keys that encrypt account numbers, personal details, uploaded files, and the signing secrets of partners and callbacks, each as `name:base64` of 32 bytes, with commas. The first key encrypts; all of them can decrypt. No process starts without a key: `rooftally make-key` prints one, and `start` makes its own for its own database. `rooftally rotate-key` moves the data to the first key.',
    ),
  ROOFTALLY_SECRET_KEYS_FILE: secretKeyLines()
    .optional()
    .describe('File with such keys, one on each line. They follow the keys of `ROOFTALLY_SECRET_KEYS`.'),
  ROOFTALLY_SIGNATURE_WINDOW_MS: positive(300_000).describe(
    'Largest difference between the time in a signed request and the time of the database.',
  ),
};

const pushes = {
  ROOFTALLY_PUSH_ROWS_MAX: positive(200_000).describe('Most bills in a push.'),
  ROOFTALLY_PUSH_STATIONS_MAX: positive(200_000).describe('Most stations in a push.'),
  ROOFTALLY_PUSH_BYTES_MAX: positive(256 * 1024 * 1024).describe('Most bytes in a push.'),
  ROOFTALLY_PUSH_RECEIVE_TIMEOUT_MS: positive(120_000).describe(
    'How long a partner may take to send the body of a push.',
  ),
  ROOFTALLY_PUSH_RATE_PER_MINUTE: positive(600).describe(
    'Most pushes of a partner in a minute, for each API process.',
  ),
  ROOFTALLY_SPOOL_DIR: z
    .string()
    .optional()
    .describe('Folder for the temporary files of pushes. Without it, and for imports: that of the system.'),
};

const work = {
  ROOFTALLY_ACTOR_CONCURRENCY: positive(6).describe(
    'How many slots a process works on at the same time, for each stage. It must be higher than the limit of a single partner; otherwise one large push can occupy all of them.',
  ),
  ROOFTALLY_IMPORT_SLOTS: between(1, 64)
    .default(3)
    .describe(
      'How many files all workers together check or import at the same time, at most 64. Large files leave one of several slots to small ones. Raise it with many workers, and give all API processes the same value.',
    ),
  ROOFTALLY_BULK_SLOTS: between(1, 64)
    .default(2)
    .describe(
      'The same for bulk actions, such as verifications, and for payment lists. Give the scheduler this value too.',
    ),
  ROOFTALLY_PRESENCE_LOCK: flag()
    .default(true)
    .describe(
      'Whether a worker or scheduler holds a named lock in MySQL, by which [a crash or a freeze is noticed at once](failed-work.md#after-a-crash). Switch it off in all processes if a proxy ends or shares sessions.',
    ),
  ROOFTALLY_SLOT_LEASE_MS: leaseDuration(
    5_000,
    30_000,
    'with a shorter lease, waiting for a lock would be treated as a crash (ENG-12)',
  ).describe(
    'The slots of a process that no longer responds are free again after this time at the latest; 5000 to 60000.',
  ),
  ROOFTALLY_STATION_LEASE_MS: leaseDuration(
    1_000,
    20_000,
    'a shorter lease could expire before the work begins (ENG-19)',
  ).describe(
    'The stations of a process that no longer responds are free again after this time at the latest; 1000 to 60000.',
  ),
  ROOFTALLY_LEADER_LEASE_MS: leaseDuration(1, 5_000, 'the lease would expire at once').describe(
    'If the leading scheduler no longer responds, another one takes over after this time at the latest; up to 60000.',
  ),
  ROOFTALLY_JOB_LOCK_MS: positive(5_000).describe(
    "BullMQ's `lockDuration`: after this time, a wake that a crashed process had taken is delivered again.",
  ),
  ROOFTALLY_SLICE_MS: positive(200).describe(
    'How long a worker works for one partner before others get their turn.',
  ),
  ROOFTALLY_SLICE_CONTENDED_MS: positive(60).describe(
    'The same, while other work is waiting; not longer than `ROOFTALLY_SLICE_MS`.',
  ),
  ROOFTALLY_COMBINE_STAGES: flag()
    .default(true)
    .describe(
      'Whether a transaction may also do the work of the next stages, after a push, a verdict or a payment.',
    ),
  ROOFTALLY_WAKE_ENABLED: flag()
    .default(true)
    .describe("Whether new tasks wake a worker at once. Otherwise they wait for the scheduler's scan."),
  ROOFTALLY_WAKE_SHARE: share()
    .default(1)
    .describe('Share of these wakes that are sent, from 0 to 1. The scan finds the other tasks.'),
  ROOFTALLY_SCAN_INTERVAL_MS: positive(1_000).describe(
    'How often the scheduler looks for due work. While tasks run, it looks four times as often.',
  ),
  ROOFTALLY_ACCOUNT_TIME_LIMIT_MS: positive(300_000).describe(
    'An account whose refresh takes longer than this fails.',
  ),
  ROOFTALLY_INSPECT_INTERVAL_MS: positive(600_000).describe(
    'How often the consistency check reads changed data.',
  ),
  ROOFTALLY_FIGURES_INTERVAL_MS: positive(5_000).describe(
    'How often the metrics of open work are read. Other metrics are read less often.',
  ),
};

const retention = {
  ROOFTALLY_RETENTION_ENABLED: flag().default(true).describe('Whether [old rows are removed](retention.md).'),
  ROOFTALLY_IDENTITY_DAYS: positive(90).describe(
    'How long a repeated push gets the response of the first one.',
  ),
  ROOFTALLY_RETENTION_GRACE_DAYS: atLeast(
    1,
    30,
    'a repeated push may still be in progress when its idempotency key expires',
  ).describe('How long a push is kept after that.'),
  ROOFTALLY_RETENTION_AUDIT_DAYS: atLeast(90, 0, 'the audit log is needed long after a change')
    .unwrap()
    .optional()
    .describe(
      'How long the audit log, the log of accounts and refreshes without a push are kept; at least 90. Without it, the audit log is kept permanently, and the others for 1,095 days.',
    ),
  ROOFTALLY_RETENTION_INTERVAL_MS: positive(600_000).describe(
    'Time from the start of one removal to the start of the next.',
  ),
  ROOFTALLY_RETENTION_PIECE_ROWS: between(1, 5_000)
    .default(500)
    .describe('How many rows of a table one transaction removes; up to 5000.'),
  ROOFTALLY_RETENTION_PAUSE_MS: between(0, 60_000)
    .default(20)
    .describe('Pause between two such transactions.'),
};

const backups = {
  ROOFTALLY_BACKUP_DIR: z
    .string()
    .optional()
    .describe(
      'Folder for [backups](backup.md#back-up), best on another disk. Without it, `backups` in the data folder. The container image sets `/backups`.',
    ),
  ROOFTALLY_BACKUPS_KEPT: between(0, 3_650)
    .default(14)
    .describe('How many daily backups `start` keeps. With 0 it makes none, not even before a migration.'),
};

const messages = {
  ROOFTALLY_WEBHOOKS: webhookAddresses()
    .optional()
    .describe(
      'Where to send [messages](messages.md) to people: DingTalk, WeCom, Feishu or your own program.',
    ),
  ROOFTALLY_WEBHOOK_SECRETS: webhookSecrets()
    .optional()
    .describe('Secrets with which the messages to these webhooks are signed.'),
  ROOFTALLY_WEBHOOK_LANGUAGE: z
    .enum(['zh', 'en'])
    .default('zh')
    .describe('Language of the messages: `zh` or `en`.'),
  ROOFTALLY_WEBHOOK_INTERVAL_MS: atLeast(
    5_000,
    60_000,
    'DingTalk and WeCom take 20 messages a minute, and DingTalk then none for ten minutes',
  ).describe('Shortest time between two messages to a webhook; at least 5000.'),
  ROOFTALLY_CALLBACK_NETWORKS: callbackNetworks()
    .optional()
    .describe(
      'Private or loopback networks to which [callbacks](events.md#allowed-addresses) may connect, such as `10.2.0.0/16,127.0.0.1/32`. Without it, they go only to public addresses.',
    ),
};

/** The groups by their headings in the manual. */
export const SETTING_GROUPS: Readonly<Record<string, Readonly<Record<string, z.ZodType>>>> = {
  'MySQL and Redis': servers,
  'The process': processes,
  Secrets: secrets,
  'Single sign-on': companyLoginVariables,
  Pushes: pushes,
  'Workers and scheduler': work,
  Retention: retention,
  Backups: backups,
  'Messages and callbacks': messages,
  Traces: tracingVariables,
};

/** The keys are the names of the environment variables. */
export const environmentSchema = z.object({
  ...servers,
  ...processes,
  ...secrets,
  ...companyLoginVariables,
  ...pushes,
  ...work,
  ...retention,
  ...backups,
  ...messages,
  ...tracingVariables,
});

const PROXY_NAMES: ReadonlySet<string> = new Set(['loopback', 'linklocal', 'uniquelocal']);

/** Reads how many proxies are in front of this process, or their addresses, in the form that Express takes. */
function trustedProxies() {
  const fault =
    'must be the number of proxies in front (1), or their addresses or networks with commas (10.0.0.0/8, loopback)';
  return z.string().transform((text, context) => {
    if (/^[1-9]$/.test(text)) return Number(text);
    const proxies = text.split(',').map((part) => part.trim());
    if (proxies.every((proxy) => PROXY_NAMES.has(proxy) || isNetwork(proxy))) return proxies;
    context.addIssue({ code: 'custom', message: fault });
    return z.NEVER;
  });
}

/** Whether the text is an IP address or a network such as `10.0.0.0/8`. */
function isNetwork(text: string): boolean {
  const [address, prefix, ...rest] = text.split('/');
  if (!isIP(address!) || rest.length > 0) return false;
  const bits = isIP(address!) === 4 ? 32 : 128;
  return prefix === undefined || (/^\d{1,3}$/.test(prefix) && Number(prefix) >= 1 && Number(prefix) <= bits);
}
