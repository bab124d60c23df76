/**
 * A complete Rooftally for chain tests: real HTTP, workers and scheduler, with a separate database and Redis prefix.
 */

import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { type Config, readConfig } from '../../../config/config.ts';
import type { SchedulerJob } from '../../../src/engine/scheduler/scheduler.ts';
import { startRooftally } from '../../../src/main.ts';
import type { Role } from '../../../src/process/options.ts';
import { AS, pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import type { DiskReader } from '../../../src/telemetry/disk.ts';
import type { BodyOf, OrRefusal, UnknownBody } from '../api/answer-types.ts';
import { checkPlaces } from '../checks/recompute-places.ts';
import { assertNoFindings } from '../checks/verify.ts';
import { openTestStore, type TestStore, type TestStoreOptions } from '../database/database.ts';
import { Places } from '../database/tables.ts';
import { noteWorkers } from '../engine/manual-mode.ts';
import { TEST_KEYS_SETTING } from '../rows/payees.ts';
import { sizeOf } from '../run/full-run.ts';
import { getStack } from '../run/servers.ts';

export const ADMIN_TOKEN = 'test-admin-token-0001';
/** The shortest pause between two polls. */
export const PAUSE_MS = 25;
/** In the short run, long waits poll less often, which leaves the processor to the work. The full run measures times. */
const PAUSE_MAX_MS = sizeOf({ short: 100, full: PAUSE_MS });
/** The longest pause while waiting for a final state. Polling a large push often costs as much as processing it. */
export const FINAL_STATE_PAUSE_MS = 250;

export interface TestSystem {
  readonly store: Store;
  readonly database: TestStore;
  readonly url: string;
  /** Environment variables for other processes of the same system. */
  readonly environment: Readonly<Record<string, string>>;
  /**
   * Stops Rooftally, runs `work`, and starts Rooftally again at another address. Only meanwhile may the test run tasks
   * itself, unless the system has no role `worker` (`manual-mode.ts`).
   */
  restart<Result>(work: () => Promise<Result>): Promise<Result>;
  stop(): Promise<void>;
}

export interface TestSystemOptions extends Pick<TestStoreOptions, 'isNew'> {
  readonly roles?: readonly Role[];
  /** Names of scheduler jobs that do not run. */
  readonly skippedJobs?: readonly string[];
  /** Other servers than those of the test run. */
  readonly stack?: { readonly databaseUrl: string; readonly redisUrl: string };
  /** Environment variables of config/config.ts. */
  readonly environment?: Readonly<Record<string, string>>;
  /** A database that the caller has opened. Stopping the system then leaves it open. */
  readonly database?: TestStore;
  readonly readDisk?: DiskReader;
}

export async function startTestSystem(options: TestSystemOptions = {}): Promise<TestSystem> {
  const { stack, skippedJobs = [], isNew = false, readDisk } = options;
  const database =
    options.database ??
    (await openTestStore({}, stack === undefined ? { isNew } : { serverUrl: stack.databaseUrl }));
  const environment = {
    DATABASE_URL: database.databaseUrl,
    REDIS_URL: stack?.redisUrl ?? getStack().redisUrl,
    ROOFTALLY_REDIS_PREFIX: `test-${randomBytes(6).toString('hex')}`,
    ROOFTALLY_PORT: '0',
    ROOFTALLY_DRAIN_MS: '0',
    ROOFTALLY_LOG_LEVEL: process.env.ROOFTALLY_LOG_LEVEL ?? 'silent',
    ROOFTALLY_ADMIN_TOKEN: ADMIN_TOKEN,
    ROOFTALLY_SECRET_KEYS: TEST_KEYS_SETTING,
    ROOFTALLY_SCAN_INTERVAL_MS: String(sizeOf({ short: 500, full: 250 })),
    ROOFTALLY_LEADER_LEASE_MS: '2000',
    ROOFTALLY_SLOT_LEASE_MS: '5000',
    ROOFTALLY_STATION_LEASE_MS: '5000',
    ...options.environment,
  };
  const config: Config = readConfig(environment);
  const roles = options.roles ?? ['api', 'worker', 'scheduler'];
  const chooseJobs = (jobs: readonly SchedulerJob[]) =>
    jobs.filter(({ name }) => !skippedJobs.includes(name));
  const start = async () => {
    const started = await startRooftally({ config, roles, chooseJobs, readDisk });
    const noteStopped = noteWorkers(config.databaseUrl, roles);
    return { address: started.address, stop: () => started.stop().finally(noteStopped) };
  };
  let running = await start();
  return {
    store: database.store,
    database,
    get url() {
      return running.address;
    },
    environment,
    restart: async (work) => {
      await running.stop();
      const result = await work();
      running = await start();
      return result;
    },
    stop: async () => {
      await running.stop();
      if (options.database === undefined) await database.drop();
    },
  };
}

/** Creates a bill as a partner would send it. A test only gives the fields that matter to it. */
export function billOf(billYearMonth: string, fields: Readonly<Record<string, unknown>> = {}) {
  return {
    billYearMonth,
    settlementAmount: '180.00',
    rent: '120.00',
    preRent: '100.00',
    freezeAmount: '0.00',
    deductionAmount: '10.00',
    ...fields,
  };
}

export interface PushedStation {
  readonly partnerStationNo: string;
  readonly partnerStationId: string;
  readonly householdName?: string;
  readonly rentPayMethod?: string;
  readonly bills: readonly object[];
}

export interface PushReply {
  readonly status: number;
  readonly body: {
    readonly pushId: string;
    readonly code: string;
    readonly counts: { requested: number; accepted: number; refused: number };
    readonly receipts: readonly {
      index: number;
      receipt: string;
      reason?: string;
      pointer?: string;
      message?: string;
    }[];
  } & Record<string, unknown>;
}

export async function push(
  url: string,
  key: string,
  stations: readonly PushedStation[],
  identity = randomBytes(8).toString('hex'),
): Promise<PushReply> {
  const response = await fetch(`${url}/api/v1/pushes`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${key}`,
      'content-type': 'application/json',
      'idempotency-key': identity,
    },
    body: JSON.stringify({ stations }),
  });
  return { status: response.status, body: (await response.json()) as PushReply['body'] };
}

/** `body` is the JSON of the answer, or null if there is none. */
export interface Answer<Body = UnknownBody> {
  readonly status: number;
  readonly body: Body;
}

/** Sends a request to the operators' API. */
export async function askControl<Method extends string, Path extends string>(
  url: string,
  method: Method,
  path: Path,
  body?: object,
): Promise<Answer<OrRefusal<BodyOf<Method, Path>>>> {
  const response = await fetch(`${url}/admin/api/v1${path}`, {
    method,
    headers: { authorization: `Bearer ${ADMIN_TOKEN}`, 'content-type': 'application/json' },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  return { status: response.status, body: (await response.json().catch(() => null)) as UnknownBody };
}

/**
 * Sends a request that must succeed.
 * @returns the answer's body
 * @throws Error with the answer if it is not a success
 */
export async function askControlOrThrow<Method extends string, Path extends string>(
  url: string,
  method: Method,
  path: Path,
  sent?: object,
): Promise<BodyOf<Method, Path>> {
  const { status, body }: Answer = await askControl(url, method, path, sent);
  if (status >= 300) throw new Error(`${method} ${path}: ${status} ${JSON.stringify(body)}`);
  return body;
}

/** The progress of a push, as the partners' API reports it. */
export interface Coverage {
  readonly state: 'IN_PROGRESS' | 'COMPLETE' | 'COMPLETE_WITH_EXCEPTIONS';
  readonly stationOutcome: string | null;
  readonly pausedSince: string | null;
  readonly delayedBy: string | null;
  readonly places:
    | readonly { place: string; rows: number; amount: string }[]
    | Readonly<Record<string, unknown>>;
  readonly funnel: readonly {
    stage: string;
    rows: number;
    amount: string;
    dropped: readonly { reason: string; rows: number; amount: string }[];
    pending: { rows: number; amount: string };
  }[];
}

export async function coverageOf(url: string, key: string, pushId: string): Promise<Coverage> {
  const response = await fetch(`${url}/api/v1/pushes/${pushId}`, {
    headers: { authorization: `Bearer ${key}` },
  });
  if (response.status !== 200)
    throw new Error(`coverage of ${pushId}: ${response.status} ${await response.text()}`);
  return (await response.json()) as Coverage;
}

/** Waits until the push is complete. If the deadline passes, the error says what is still in progress. */
export async function untilDone(
  url: string,
  key: string,
  pushId: string,
  deadlineMs = 30_000,
): Promise<Coverage> {
  return until(
    `push ${pushId} to be complete`,
    deadlineMs,
    async () => {
      const coverage = await coverageOf(url, key, pushId);
      return coverage.state === 'IN_PROGRESS' ? null : coverage;
    },
    async () => JSON.stringify((await coverageOf(url, key, pushId)).places),
    FINAL_STATE_PAUSE_MS,
  );
}

/**
 * Calls `poll` until it returns something other than null, and returns this value.
 * @param describeState adds the current state to the error, if the deadline passes
 * @param pauseMaxMs the pause between two calls is a tenth of the time waited so far, up to this limit
 */
export async function until<T>(
  what: string,
  deadlineMs: number,
  poll: () => Promise<T | null>,
  describeState: () => Promise<string> = async () => '',
  pauseMaxMs = PAUSE_MAX_MS,
): Promise<T> {
  const fromMs = performance.now();
  for (;;) {
    const found = await poll();
    if (found !== null) return found;
    const waitedMs = performance.now() - fromMs;
    if (waitedMs > deadlineMs)
      throw new Error(`Waited ${deadlineMs} ms for ${what}: ${await describeState()}`);
    await pause(Math.min(Math.max(PAUSE_MS, waitedMs / 10), pauseMaxMs));
  }
}

/** Returns the number of the push's rows at each place, read from the database. */
export async function placesOf(store: Store, pushId: string): Promise<Record<string, number>> {
  const { placeName } = await import('../../../src/domain/pushes/place.ts');
  const rows = await store.many(
    sql`SELECT ${pick(Places, 'place')}, COUNT(*) ${AS.text('n')} FROM ${Places}
         WHERE ${Places.pushId} = ${pushId} GROUP BY ${Places.place} ORDER BY ${Places.place}`,
  );
  return Object.fromEntries(rows.map((row) => [placeName(row.place), Number(row.n)]));
}

/**
 * Checks that every row is at the place that follows from bills, messages, tasks, outcomes and snapshots, and that
 * nothing is lost or counted twice (COV-2). Then runs the inspection.
 * @param expectedRuleCodes rules of the inspection that may have findings
 */
export async function assertConsistent(
  store: Store,
  expectedRuleCodes: readonly string[] = [],
): Promise<void> {
  const faults = await checkPlaces(store);
  if (faults.length > 0) throw new Error(`places do not hold:\n${faults.slice(0, 20).join('\n')}`);
  await assertNoFindings(store, expectedRuleCodes);
}
