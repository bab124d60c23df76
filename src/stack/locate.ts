// Finds the programs of MySQL and Redis: on the PATH, or else in downloaded packages (`server-sources.ts`).
// The reason why each candidate was not usable is collected in `rejections`, for the error if nothing is found.

import { accessSync, constants, statSync } from 'node:fs';
import { join } from 'node:path';
import { hasCondaEnvironment, installationInEnvironment, prepareCondaEnvironment } from './conda-packages.ts';
import { unpackPackages } from './debian-packages.ts';
import { fitsSeries, seriesMissingText, type WantedSeries } from './mysql-series.ts';
import { type OperatingSystem, readOperatingSystem } from './operating-system.ts';
import {
  askVersion,
  type DatabaseFlavour,
  type DatabaseProgram,
  type Installation,
  type Invocation,
  isSupported,
  nameWithVersion,
  type ProgramVersion,
  type RedisProgram,
  VERSION_MIN,
} from './programs.ts';
import { chooseSources, installAdvice, type ServerSource } from './server-sources.ts';
import { StackError, type StackText } from './stack-error.ts';
import { findInRoot, installationIn } from './unpacked-root.ts';

/** Server programs are often in these folders, but few users have them on their PATH. */
const ADMINISTRATION_FOLDERS = ['/usr/local/sbin', '/usr/sbin'];
const DATABASE_COMMANDS = ['mysqld', 'mariadbd'];
const REDIS_COMMANDS = ['redis-server', 'valkey-server'];
const COMPOSE_EXAMPLE = [
  'docker compose up -d mysql redis',
  'DATABASE_URL=mysql://root:rooftally@127.0.0.1:3306/rooftally REDIS_URL=redis://127.0.0.1:6379/0',
];

export type ProgramOrigin = 'path' | 'unpacked';

export interface Programs {
  database: DatabaseProgram & { origin: ProgramOrigin };
  redis: RedisProgram & { origin: ProgramOrigin };
}

export interface LocateRequest {
  /** Folders separated by colons, as in PATH. If empty, no folder is searched. */
  searchPath: string;
  packagesFolder: string;
  /** Package sources in the order in which they are tried. If empty, nothing is downloaded. */
  sources: readonly ServerSource[];
  /** The system for which the error gives advice. Default: this one. */
  system?: OperatingSystem;
  /** Accept only this kind of database. Null: any. */
  flavour: DatabaseFlavour | null;
  /** Limits MySQL to the versions that suit existing data. */
  series?: WantedSeries | undefined;
  needs: { database: boolean; redis: boolean };
  log: (line: string) => void;
}

/** The sources of packages that suit this machine. */
export function listSources(searchPath: string, packagesFolder: string): ServerSource[] {
  return chooseSources({
    system: readOperatingSystem(),
    micromamba: findOnPath('micromamba', searchPath),
    hasCondaEnvironment: hasCondaEnvironment(packagesFolder),
  });
}

/** Finds the programs that `needs` asks for. The others may be missing from the result. */
export async function locatePrograms(request: LocateRequest): Promise<Partial<Programs>> {
  let found: Partial<Programs> = {};
  const rejections: string[] = [];
  if (request.needs.database) found = { ...found, ...(await databaseOnPath(request, rejections)) };
  if (request.needs.redis) found = { ...found, ...(await redisOnPath(request, rejections)) };
  for (const source of request.sources) {
    if (hasAllNeeded(found, request)) break;
    if (request.flavour !== null && request.flavour !== source.database) continue;
    try {
      const unpacked = await programsOf(source, request);
      if (!suitsData(unpacked.database!, request, rejections)) delete unpacked.database;
      // A program that was found earlier is kept.
      found = { ...unpacked, ...found };
    } catch (error) {
      rejections.push(`${source.label}: ${(error as Error).message}`);
      request.log(`no ${source.label}: ${(error as Error).message}`);
    }
  }
  if (!hasAllNeeded(found, request)) throw new StackError(notFoundText(found, request, rejections));
  return found;
}

function hasAllNeeded(found: Partial<Programs>, { needs }: LocateRequest): boolean {
  return (!needs.database || found.database !== undefined) && (!needs.redis || found.redis !== undefined);
}

function suitsData(program: ProgramVersion, { series }: LocateRequest, rejections: string[]): boolean {
  if (series === undefined || fitsSeries(program.version, series)) return true;
  rejections.push(nameWithVersion(program));
  return false;
}

async function databaseOnPath(
  request: LocateRequest,
  rejections: string[],
): Promise<Pick<Programs, 'database'> | null> {
  for (const [invocation, { flavour, version }] of await supportedOnPath(
    DATABASE_COMMANDS,
    request,
    rejections,
  )) {
    if (flavour !== 'mysql' && flavour !== 'mariadb') continue;
    if (request.flavour !== null && request.flavour !== flavour) continue;
    if (!suitsData({ flavour, version }, request, rejections)) continue;
    return { database: { ...invocation, flavour, version, installation: null, origin: 'path' } };
  }
  return null;
}

async function redisOnPath(
  request: LocateRequest,
  rejections: string[],
): Promise<Pick<Programs, 'redis'> | null> {
  for (const [invocation, { flavour, version }] of await supportedOnPath(
    REDIS_COMMANDS,
    request,
    rejections,
  )) {
    if (flavour !== 'redis' && flavour !== 'valkey') continue;
    return { redis: { ...invocation, flavour, version, origin: 'path' } };
  }
  return null;
}

async function supportedOnPath(
  commands: readonly string[],
  request: LocateRequest,
  rejections: string[],
): Promise<[Invocation, ProgramVersion][]> {
  const supported: [Invocation, ProgramVersion][] = [];
  for (const executable of executablesOnPath(commands, request.searchPath)) {
    const invocation = { executable, leadingArgs: [] };
    const version = await askVersion(invocation);
    if (version && isSupported(version)) {
      supported.push([invocation, version]);
      continue;
    }
    const fault = version
      ? `${nameWithVersion(version)} is older than ${VERSION_MIN[version.flavour]}`
      : 'does not say its version';
    rejections.push(`${executable}: ${fault}`);
    request.log(`${executable} cannot be used: ${fault}`);
  }
  return supported;
}

function executablesOnPath(commands: readonly string[], searchPath: string): string[] {
  if (searchPath === '') return [];
  const extendedPath = [searchPath, ...ADMINISTRATION_FOLDERS].join(':');
  return commands.flatMap((command) => findOnPath(command, extendedPath) ?? []);
}

/** Returns the first executable file of this name in the folders of `searchPath`, as a shell would. */
export function findOnPath(command: string, searchPath: string): string | null {
  const folders = searchPath.split(':').filter(Boolean);
  return folders.map((folder) => join(folder, command)).find(isExecutable) ?? null;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

async function programsOf(source: ServerSource, request: LocateRequest): Promise<Partial<Programs>> {
  const downloaded = await download(source, request);
  const [database, redis] = await Promise.all([
    runnableIn(downloaded, source.database === 'mysql' ? 'mysqld' : 'mariadbd'),
    runnableIn(downloaded, 'redis-server'),
  ]);
  return {
    database: {
      ...database.invocation,
      flavour: source.database,
      version: database.version,
      installation: downloaded.installation,
      origin: 'unpacked',
    },
    redis: { ...redis.invocation, flavour: 'redis', version: redis.version, origin: 'unpacked' },
  };
}

interface Downloaded {
  root: string;
  find: (command: string) => Invocation | null;
  installation: Installation;
}

export async function download(
  source: ServerSource,
  { packagesFolder, log }: Pick<LocateRequest, 'packagesFolder' | 'log'>,
): Promise<Downloaded> {
  if ('micromamba' in source) {
    const root = await prepareCondaEnvironment(source, packagesFolder, log);
    const find = (command: string) => ({ executable: join(root, 'bin', command), leadingArgs: [] });
    return { root, find, installation: installationInEnvironment(root) };
  }
  const root = await unpackPackages(source, packagesFolder, log);
  return { root, find: (command) => findInRoot(root, command), installation: installationIn(root) };
}

async function runnableIn(
  { root, find }: Downloaded,
  command: string,
): Promise<{ invocation: Invocation; version: string }> {
  const invocation = find(command);
  if (!invocation) throw new StackError(`there is no ${command} in ${root}`);
  const reported = await askVersion(invocation);
  if (!reported) throw new StackError(`${command} in ${root} does not run on this machine`);
  if (!isSupported(reported)) {
    throw new StackError(`${nameWithVersion(reported)} is older than ${VERSION_MIN[reported.flavour]}`);
  }
  return { invocation, version: reported.version };
}

function notFoundText(found: Partial<Programs>, request: LocateRequest, rejections: string[]): StackText {
  const { needs } = request;
  const missing = [
    ...(needs.database && !found.database ? [request.flavour === 'mariadb' ? 'MariaDB' : 'MySQL'] : []),
    ...(needs.redis && !found.redis ? ['Redis'] : []),
  ];
  const commands = [...DATABASE_COMMANDS, ...REDIS_COMMANDS].join(', ');
  const advice = installAdvice(request.system ?? readOperatingSystem());
  const howToInstall: StackText[] = [
    {
      en: `No ${missing.join(' and no ')} was found. Any one of these helps:`,
      zh: `没有找到 ${missing.join(' 和 ')}。请任选一种做法：`,
    },
    ...advice.map(({ en, zh }) => ({ en: `  - ${en}`, zh: `  - ${zh}` })),
    {
      en: '  - name running servers in DATABASE_URL and REDIS_URL; in a clone, for example:',
      zh: '  - 用 DATABASE_URL 和 REDIS_URL 指定已在运行的服务器；例如在代码仓库中：',
    },
    ...COMPOSE_EXAMPLE.map((line) => ({ en: `      ${line}`, zh: `      ${line}` })),
    { en: `Looked for on the PATH: ${commands}`, zh: `已在 PATH 中查找：${commands}` },
  ];
  const { series } = request;
  const lines = [
    ...(series !== undefined && !found.database ? [seriesMissingText(series)] : howToInstall),
    ...rejections.map((line) => ({ en: `Not usable: ${line}`, zh: `无法使用：${line}` })),
  ];
  return { en: lines.map(({ en }) => en).join('\n'), zh: lines.map(({ zh }) => zh).join('\n') };
}
