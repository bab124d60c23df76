// Mocha loads this file first (.mocharc.json). If a test file has imported `servers.ts`, a new MySQL and Redis start
// before its first test, and stop after the last test of the run. If DATABASE_URL and REDIS_URL are set, those servers
// are used instead.

import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Context, Hook, RootHookObject } from 'mocha';
import { type Stack, startStack } from '../../../src/stack/embedded-stack.ts';
import type { MysqlOptions } from '../../../src/stack/mysql.ts';
import { printFigures } from './figures.ts';
import { FULL_RUN } from './full-run.ts';
import { abandonProperties } from './properties.ts';
import { noteServersFound, serverSearch } from './server-search.ts';
import { exitIfStillOpen } from './still-open.ts';
import './data-home.ts';
import './seed.ts';

export const shared: { isWanted: boolean; stack: Stack | null; folder: string | null } = {
  isWanted: false,
  stack: null,
  folder: null,
};

/** Each describes what a failed test has left open. A lane adds this to the failure. */
export const witnesses: (() => Promise<string>)[] = [];

/** Faults that were noticed beside the running test. They fail it when it ends. */
export const complaints = new Set<string>();

const cleanups: (() => Promise<void>)[] = [];

/** For something that several test files share. The cleanup runs after the last test, before the servers stop. */
export function atEndOfRun(cleanup: () => Promise<void>): void {
  cleanups.unshift(cleanup);
}

/** A temporary folder that all lanes of the run share. */
export function getRunFolder(): string {
  if (shared.folder !== null) return shared.folder;
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-run-'));
  atEndOfRun(() => rm(folder, { recursive: true }));
  shared.folder = folder;
  return folder;
}

// An unhandled rejection ends a process in production, but mocha ignores it. Thrown again, it fails the running test.
process.on('unhandledRejection', (reason) => {
  throw reason;
});

/** Commands use the language of the terminal, and the tests expect English. */
process.env.LC_ALL = 'C.UTF-8';

/** Test runs at the same time have different lanes, each with its own servers (bin/test/lanes.mjs). */
const lane = process.env.ROOFTALLY_TEST_LANE || '1';

/**
 * The short run does not wait until commits are on the disk. If MySQL is killed, nothing is lost by that; only a power failure
 * would lose data. The full run measures, so it keeps the durability of production.
 */
export const QUICK_MYSQL: MysqlOptions = FULL_RUN
  ? {}
  : {
      'sync-binlog': '0',
      'innodb-flush-log-at-trx-commit': '2',
      'innodb-flush-method': 'nosync',
      'innodb-doublewrite': 'OFF',
      // The lanes share few cores, so a thread that spins only delays the thread that it waits for.
      'innodb-sync-spin-loops': '0',
      'loose-innodb-log-writer-threads': 'OFF',
      'performance-schema-instrument': 'memory/%=OFF',
    };

/** Creating and emptying tables is a third cheaper without a binary log and a file for each table. */
const CHEAP_TABLES: MysqlOptions = { 'skip-log-bin': '1', 'innodb-file-per-table': 'OFF' };

export const mochaHooks = {
  async beforeAll(this: Context) {
    // The first start on a machine downloads the servers.
    this.timeout(0);
    await startServersIfWanted();
  },
  afterEach: failOnComplaints,
} satisfies RootHookObject;

/** A hook that throws would skip all later tests. `error` fails only the test that has just run. */
export function failOnComplaints(this: Context): void {
  for (const abandoned of abandonProperties()) complaints.add(abandoned);
  if (complaints.size === 0) return;
  (this.test as Hook).error(new Error([...complaints].join('\n')));
  complaints.clear();
}

export async function mochaGlobalTeardown(): Promise<void> {
  for (const cleanup of cleanups.splice(0)) await cleanup();
  await shared.stack?.stop();
  printFigures();
  exitIfStillOpen();
}

export async function startServersIfWanted(): Promise<void> {
  if (!shared.isWanted || shared.stack !== null) return;
  const stack = await startStack({
    purpose: 'test',
    ...(lane === '1' ? {} : { instance: `lane-${lane}` }),
    fresh: true,
    databaseUrl: process.env.DATABASE_URL || undefined,
    redisUrl: process.env.REDIS_URL || undefined,
    ...serverSearch(),
    mysqlOptions: FULL_RUN ? {} : { ...QUICK_MYSQL, ...CHEAP_TABLES },
    log: (line) => console.log(`  ${line}`),
  });
  shared.stack = stack;
  noteServersFound();
  console.log(`  Tests run on ${stack.databaseVersion} (${stack.origin}) and ${stack.redisVersion}`);
}
