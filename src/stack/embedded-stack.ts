// Starts a "stack": a private MySQL and Redis for a company, a demo, the tests or a benchmark. Their programs are found
// on the machine or downloaded. The servers listen on loopback only, and end when the process that started them ends.
//
// Everything is stored below one folder, `.stack` by default: `packages/` (unpacked programs), `templates/` (empty data
// folders), and one folder with data for each purpose, so that a demo and the tests can run at the same time. A
// company's data is in a folder of its own.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type FolderLock, lockOwner, tryLock } from './folder-lock.ts';
import { connectGivenDatabase, connectGivenRedis } from './given-servers.ts';
import {
  isDatabase,
  listSources,
  locatePrograms,
  type Program,
  withAdministrationFolders,
} from './locate.ts';
import { DATABASE, type MysqlOptions, startMysql } from './mysql.ts';
import { findSeriesOfData } from './mysql-series.ts';
import { pollUntil } from './poll.ts';
import { type DatabaseFlavour, nameWithVersion } from './programs.ts';
import { startRedis } from './redis.ts';
import { sourcesForSeries } from './series-sources.ts';
import type { Server } from './server.ts';
import type { ServerSource } from './server-sources.ts';
import type { Log } from './stack-error.ts';
import type { Origin, StackServer } from './stack-server.ts';

const DEFAULT_FOLDER = '.stack';
/** A process that was just killed releases the folder after a moment. A living process keeps it. */
const FOLDER_WAIT_MS = 1_000;
const POLL_MS = 50;
/** Folders in which programs are searched if the caller names none. */
const USUAL_FOLDERS = '/usr/local/bin:/usr/bin:/bin:/opt/homebrew/bin';

export type Purpose = 'start' | 'demo' | 'test' | 'bench';

/** The performance schema takes about 200 MB. Only tests and the benchmark read its statistics. */
const MYSQL_OPTIONS_BY_PURPOSE: Partial<Record<Purpose, MysqlOptions>> = {
  start: { 'performance-schema': 'OFF' },
  demo: { 'performance-schema': 'OFF' },
};

export interface StackOptions {
  purpose: Purpose;
  /** Start without data. Servers that were given by their address are never emptied. */
  fresh: boolean;
  /** Folder of the whole stack. Default: `.stack` in the current folder. */
  root?: string;
  /** Folder of the data. Default: a folder below `root` that is named after the purpose. */
  folder?: string;
  /** Distinguishes stacks of the same purpose. Each has its own data. */
  instance?: string;
  /** Addresses of servers that exist already; they are used as they are. */
  databaseUrl?: string | undefined;
  redisUrl?: string | undefined;
  /** Folders to look for programs in, as in PATH. */
  searchPath?: string | undefined;
  /** Package sources in the order in which they are tried. Default: those that suit this machine. */
  sources?: readonly ServerSource[];
  /** Accept only this kind of database. */
  flavour?: DatabaseFlavour | undefined;
  /** Open the data with a later series of MySQL. Otherwise only its own series is accepted. */
  upgradeMysql?: boolean | undefined;
  /** Further settings of the database, by their long names without the dashes. */
  mysqlOptions?: MysqlOptions;
  /** Called with a message before each step that takes time. */
  log?: Log;
}

export interface Stack {
  databaseUrl: string;
  redisUrl: string;
  /** "MySQL 9.7.0" */
  databaseVersion: string;
  /** "Redis 8.0.6" */
  redisVersion: string;
  /** Whether the database was given by its address, found on the PATH, or unpacked from packages. */
  origin: Origin;
  /** The folder with the data; null when both servers were given. */
  folder: string | null;
  mysql: Server;
  redis: Server;
  stop(): Promise<void>;
}

export async function startStack(options: StackOptions): Promise<Stack> {
  const workspace = workspaceOf(options);
  const { databaseUrl, redisUrl } = options;
  const nothingToStart = databaseUrl !== undefined && redisUrl !== undefined;
  const lock = nothingToStart ? null : await lockFolder(workspace.folder);
  // Each server is added as soon as it runs, so that it is also stopped if the other one fails to start.
  const started: Partial<Record<'database' | 'redis', StackServer>> = {};
  try {
    const givenDatabase = databaseUrl === undefined ? undefined : await connectGivenDatabase(databaseUrl);
    const givenRedis = redisUrl === undefined ? undefined : await connectGivenRedis(redisUrl);
    await startFirstPrograms(options, workspace, async (program) => {
      started[isDatabase(program) ? 'database' : 'redis'] = await startProgram(program, options, workspace);
    });
    const [database, redis] = [givenDatabase ?? started.database!, givenRedis ?? started.redis!];
    return {
      databaseUrl: database.url,
      redisUrl: redis.url,
      databaseVersion: database.version,
      redisVersion: redis.version,
      origin: database.origin,
      folder: nothingToStart ? null : workspace.folder,
      mysql: database.server,
      redis: redis.server,
      stop: () => stopAll(Object.values(started), lock),
    };
  } catch (error) {
    await stopAll(Object.values(started), lock);
    throw error;
  }
}

interface Workspace {
  /** Shared by all stacks. */
  root: string;
  /** The data of this stack, such as `.stack/demo`. */
  folder: string;
  log: Log;
}

function workspaceOf(options: StackOptions): Workspace {
  const root = resolve(options.root ?? DEFAULT_FOLDER);
  const name = options.instance === undefined ? options.purpose : `${options.purpose}-${options.instance}`;
  return { root, folder: options.folder ?? join(root, name), log: options.log ?? (() => {}) };
}

async function lockFolder(folder: string): Promise<FolderLock> {
  const file = join(folder, 'lock');
  return pollUntil(() => tryLock(file), {
    everyMs: POLL_MS,
    timeoutMs: FOLDER_WAIT_MS,
    timeoutText: () =>
      `process ${lockOwner(file)} already runs the servers in ${folder}; stop it, then try again`,
  });
}

async function startFirstPrograms(
  options: StackOptions,
  workspace: Workspace,
  start: (program: Program) => Promise<void>,
): Promise<void> {
  const searchPath = options.searchPath ?? USUAL_FOLDERS;
  const packagesFolder = join(workspace.root, 'packages');
  const flavourOfData = options.fresh ? null : findFlavourWithData(workspace.folder);
  const flavour = options.flavour ?? flavourOfData;
  const opensMysqlData = flavour === 'mysql' && !options.fresh && options.databaseUrl === undefined;
  const ofData = opensMysqlData ? findSeriesOfData(join(workspace.folder, flavour)) : null;
  const series = ofData === null ? undefined : { ofData, isUpgrade: options.upgradeMysql ?? false };
  const usual = listSources(searchPath, packagesFolder);
  await locatePrograms({
    searchPath: withAdministrationFolders(searchPath),
    packagesFolder,
    sources: options.sources ?? (series ? sourcesForSeries(usual, series, packagesFolder) : usual),
    flavour,
    series,
    needs: { database: options.databaseUrl === undefined, redis: options.redisUrl === undefined },
    start,
    hasData: flavourOfData !== null,
    log: workspace.log,
  });
}

/** Each kind of database has its own data. If another kind were installed later, it would start without this data. */
export function findFlavourWithData(folder: string): DatabaseFlavour | null {
  const flavours = ['mysql', 'mariadb'] as const;
  return flavours.find((flavour) => existsSync(join(folder, flavour, 'data', DATABASE))) ?? null;
}

async function startProgram(
  program: Program,
  options: StackOptions,
  workspace: Workspace,
): Promise<StackServer> {
  const [{ fresh }, { root, folder, log }] = [options, workspace];
  log(`starting ${nameWithVersion(program)}`, `正在启动 ${nameWithVersion(program)}`);
  const { server, url } = await (isDatabase(program)
    ? startMysql({
        program,
        folder: join(folder, program.flavour),
        templatesFolder: join(root, 'templates'),
        fresh,
        options: { ...MYSQL_OPTIONS_BY_PURPOSE[options.purpose], ...options.mysqlOptions },
        log,
      })
    : startRedis({ program, folder: join(folder, 'redis'), fresh, log }));
  return { url, server, version: nameWithVersion(program), origin: program.origin };
}

async function stopAll(started: readonly StackServer[], lock: FolderLock | null): Promise<void> {
  await Promise.all(started.map(({ server }) => server.stop()));
  lock?.release();
}
