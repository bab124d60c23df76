// The servers of every test run: a new MySQL and Redis, started before the first test and stopped after the last. If
// DATABASE_URL and REDIS_URL are set, those servers are used instead.
//
// ROOFTALLY_TEST_DATABASE=mariadb (or mysql) requires one kind of database.

import { relative, resolve } from 'node:path';
import type { Runnable, Runner, Suite } from 'mocha';
import { type Stack, startStack } from '../../../src/stack/embedded-stack.ts';
import type { MysqlOptions } from '../../../src/stack/mysql.ts';
import type { DatabaseFlavour } from '../../../src/stack/programs.ts';
import { dropTemplate, leaveDatabasesOn } from '../database/database.ts';
import { printFigures } from './figures.ts';
import { FULL_RUN } from './full-run.ts';
import { exitIfStillOpen } from './still-open.ts';

const PROJECT_FOLDER = resolve(import.meta.dirname, '../../..');

let running: Stack | null = null;

/** The stack of the test run, for tests that stop and start its servers. */
export function getStack(): Stack {
  if (!running) throw new Error('the stack is started by mocha, see .mocharc.json');
  return running;
}

// An unhandled rejection ends a process in production, but mocha ignores it. Thrown again, it fails the running test.
process.on('unhandledRejection', (reason) => {
  throw reason;
});

/** Commands use the language of the terminal, and the tests expect English. */
process.env.LC_ALL = 'C.UTF-8';

const requiredDatabase = process.env.ROOFTALLY_TEST_DATABASE || undefined;

/** The kind of database that ROOFTALLY_TEST_DATABASE requires, if any. */
export function testDatabase(): DatabaseFlavour | undefined {
  if (requiredDatabase === undefined || requiredDatabase === 'mysql' || requiredDatabase === 'mariadb')
    return requiredDatabase;
  throw new Error(`ROOFTALLY_TEST_DATABASE is "${requiredDatabase}"; it may be mysql or mariadb`);
}

/** Test runs at the same time have different lanes, each with its own servers (bin/test-lanes.mjs). */
const lane = process.env.ROOFTALLY_TEST_LANE || '1';

/**
 * `npm test` does not wait until commits are on the disk. If MySQL is killed, nothing is lost by that; only a power failure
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

/** Each test file creates and drops all tables. That is a third cheaper without a binary log and a file for each table. */
const CHEAP_TABLES: MysqlOptions = { 'skip-log-bin': '1', 'innodb-file-per-table': 'OFF' };

/** Test files in which a test or a hook has failed. */
const failedFiles = new Set<string>();

const SLOWEST_FILES = 10;
/** Seconds that each file took, with its hooks, in the order in which the files began. */
const fileTimes = new Map<string, number>();

const counts = { passed: 0, failed: 0 };

/** Counts the results and measures the files, for the summary that `stopServers` prints. */
export function watchRun(runner: Runner): void {
  let startedMs = performance.now();
  const isTopLevel = ({ parent, file }: Suite) => parent?.root === true && file !== undefined;
  runner.on('suite', (suite) => {
    if (!isTopLevel(suite)) return;
    startedMs = performance.now();
    const file = relative(PROJECT_FOLDER, suite.file!);
    fileTimes.set(file, fileTimes.get(file) ?? 0);
  });
  runner.on('suite end', (suite) => {
    if (!isTopLevel(suite)) return;
    const file = relative(PROJECT_FOLDER, suite.file!);
    fileTimes.set(file, fileTimes.get(file)! + (performance.now() - startedMs) / 1_000);
  });
  runner.on('pass', () => {
    counts.passed += 1;
  });
  runner.on('fail', (failed: Runnable, error: { uncaught?: boolean }) => {
    counts.failed += 1;
    // An uncaught error may come from work that the previous file has left behind.
    if (error.uncaught) for (const file of [...fileTimes.keys()].slice(-2)) failedFiles.add(file);
    const file = failed.file ?? failed.parent?.file;
    if (file !== undefined) failedFiles.add(relative(PROJECT_FOLDER, file));
  });
}

/** Mocha's command calls these two. A lane (`lane.ts`) calls the functions behind them. */
export function mochaGlobalSetup(this: Runner): Promise<void> {
  watchRun(this);
  return startServers();
}
export const mochaGlobalTeardown = stopServers;

export async function startServers(): Promise<void> {
  running = await startStack({
    purpose: 'test',
    ...(lane === '1' ? {} : { instance: `lane-${lane}` }),
    fresh: true,
    databaseUrl: process.env.DATABASE_URL || undefined,
    redisUrl: process.env.REDIS_URL || undefined,
    searchPath: process.env.PATH,
    flavour: testDatabase(),
    mysqlOptions: FULL_RUN ? {} : { ...QUICK_MYSQL, ...CHEAP_TABLES },
    log: (line) => console.log(`  ${line}`),
  });
  // Unless DATABASE_URL gave the server, the next run deletes all its data. So tests need not drop their databases.
  if (!FULL_RUN && running.origin !== 'given') leaveDatabasesOn(running.databaseUrl);
  process.env.DATABASE_URL = running.databaseUrl;
  process.env.REDIS_URL = running.redisUrl;
  console.log(`  Tests run on ${describe(running)}`);
}

export async function stopServers(): Promise<void> {
  const ranOn = running ? describe(running) : 'nothing';
  // The template is the database from which the tables of the test databases are copied.
  await dropTemplate();
  await running?.stop();
  running = null;
  printFigures();
  const slowest = [...fileTimes].toSorted(([, one], [, other]) => other - one).slice(0, SLOWEST_FILES);
  for (const [file, seconds] of slowest) console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
  console.log(`Tests ran on ${ranOn}`);
  for (const file of failedFiles) console.log(`Failed in ${file}`);
  console.log(`${counts.passed} passed, ${counts.failed} failed`);
  exitIfStillOpen();
}

function describe(stack: Stack): string {
  return `${stack.databaseVersion} (${stack.origin}) and ${stack.redisVersion}`;
}
