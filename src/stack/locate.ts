// Finds the programs of MySQL and Redis: on the PATH, or else in downloaded packages (`server-sources.ts`).
// A program counts only when its server has started; otherwise the next one is tried (RUN-13).
// The reason why each candidate was not usable is collected in `rejections`, for the error if nothing is found.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import which from 'which';
import {
  CONDA_INSTALLERS,
  hasCondaEnvironment,
  installationInEnvironment,
  prepareCondaEnvironment,
} from './conda-packages.ts';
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
  type RedisProgram,
  VERSION_MIN,
} from './programs.ts';
import { chooseSources, installAdvice, type ServerSource } from './server-sources.ts';
import { type Log, StackError, type StackText } from './stack-error.ts';
import { findInRoot, installationIn } from './unpacked-root.ts';

/** Server programs are often in these folders, but few users have them on their PATH. */
const ADMINISTRATION_FOLDERS = ['/usr/local/sbin', '/usr/sbin'];
const COMMANDS = { database: ['mysqld', 'mariadbd'], redis: ['redis-server', 'valkey-server'] };
const KINDS = ['database', 'redis'] as const;
const COMPOSE_EXAMPLE = [
  'docker compose up -d mysql redis',
  'DATABASE_URL=mysql://root:rooftally@127.0.0.1:3306/rooftally REDIS_URL=redis://127.0.0.1:6379/0',
];

export type ProgramOrigin = 'path' | 'unpacked';

export interface Programs {
  database: DatabaseProgram & { origin: ProgramOrigin };
  redis: RedisProgram & { origin: ProgramOrigin };
}

export type Program = Programs[keyof Programs];

export interface LocateRequest {
  /** Folders separated by colons, as in PATH. No other folder is searched. */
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
  /** Starts the server of a program. If it throws, the program is passed over. */
  start?: (program: Program) => Promise<void>;
  /** Whether the database has data. If a downloaded server fails on it, the cause is not the program. */
  hasData?: boolean;
  log: Log;
}

/** An empty search path stays empty. */
export function withAdministrationFolders(searchPath: string): string {
  return searchPath === '' ? '' : [searchPath, ...ADMINISTRATION_FOLDERS].join(':');
}

/** The sources of packages that suit this machine. */
export function listSources(searchPath: string, packagesFolder: string): ServerSource[] {
  return chooseSources({
    system: readOperatingSystem(),
    installer:
      CONDA_INSTALLERS.flatMap((name) => which.sync(name, { path: searchPath, nothrow: true }) ?? [])[0] ??
      null,
    hasCondaEnvironment: hasCondaEnvironment(packagesFolder),
  });
}

export function isDownloaded(source: ServerSource, packagesFolder: string): boolean {
  return 'installer' in source
    ? hasCondaEnvironment(packagesFolder, source.name)
    : existsSync(join(packagesFolder, source.name));
}

interface Search extends LocateRequest {
  readonly found: Partial<Programs>;
  readonly rejections: string[];
  /** Why the last program failed on existing data. */
  failureOnData?: { error: unknown; origin: ProgramOrigin };
}

/** Finds the programs that `needs` asks for. The others are missing from the result. */
export async function locatePrograms(request: LocateRequest): Promise<Partial<Programs>> {
  const search: Search = { ...request, found: {}, rejections: [] };
  await takeMissing(search, (kind) => listOnPath(kind, search));
  const fits = (source: ServerSource) => (request.flavour ?? source.database) === source.database;
  // A source of the other kind of database can still give Redis.
  for (const source of request.sources.toSorted((one, other) => Number(fits(other)) - Number(fits(one)))) {
    if (listMissing(search).length === 0 || search.failureOnData?.origin === 'unpacked') break;
    if (listMissing(search).includes('database') && !fits(source)) break;
    try {
      const downloaded = await download(source, request);
      await takeMissing(search, (kind) => listInSource(kind, source, downloaded, search));
    } catch (error) {
      reject(search, source.label, (error as Error).message);
    }
  }
  if (listMissing(search).length === 0) return search.found;
  const failure = search.found.database === undefined ? search.failureOnData?.error : undefined;
  throw failure ?? new StackError(notFoundText(search));
}

function listMissing({ needs, found }: Search): (keyof Programs)[] {
  return KINDS.filter((kind) => needs[kind] && found[kind] === undefined);
}

/** Takes the first program of each missing kind that starts. The database and Redis start at the same time. */
async function takeMissing(
  search: Search,
  list: (kind: keyof Programs) => Promise<Candidate[]>,
): Promise<void> {
  const takeFirst = async (kind: keyof Programs) => {
    for (const { name, program } of await list(kind)) {
      if (!suits(kind, program, search)) continue;
      try {
        await search.start?.(program);
        return void Object.assign(search.found, { [kind]: program });
      } catch (error) {
        reject(search, name, (error as Error).message);
        if (kind === 'database' && search.hasData) search.failureOnData = { error, origin: program.origin };
      }
    }
  };
  await Promise.all(listMissing(search).map(takeFirst));
}

function suits(kind: keyof Programs, program: Program, { flavour, series, rejections }: Search): boolean {
  if (isDatabase(program) !== (kind === 'database')) return false;
  if (kind === 'redis') return true;
  if ((flavour ?? program.flavour) !== program.flavour) return false;
  if (series === undefined || fitsSeries(program.version, series)) return true;
  rejections.push(nameWithVersion(program));
  return false;
}

export function isDatabase(program: Program): program is Programs['database'] {
  return program.flavour === 'mysql' || program.flavour === 'mariadb';
}

/** The log has only the first line of the cause, because the next program may work. */
function reject(search: Search, name: string, cause: string): void {
  search.rejections.push(`${name}: ${cause}`);
  const [first] = cause.split('\n');
  search.log(`cannot use ${name}: ${first}`, `无法使用 ${name}：${first}`);
}

interface Candidate {
  /** Names the program in messages. */
  name: string;
  program: Program;
}

async function listOnPath(kind: keyof Programs, search: Search): Promise<Candidate[]> {
  const candidates: Candidate[] = [];
  for (const executable of COMMANDS[kind].flatMap(
    (command) => which.sync(command, { path: search.searchPath, nothrow: true }) ?? [],
  ))
    candidates.push(...(await examine(executable, { executable, leadingArgs: [] }, null, search)));
  return candidates;
}

async function listInSource(
  kind: keyof Programs,
  source: ServerSource,
  { find, installation }: Downloaded,
  search: Search,
): Promise<Candidate[]> {
  const command = kind === 'redis' ? 'redis-server' : source.database === 'mysql' ? 'mysqld' : 'mariadbd';
  return examine(`${command} (${source.label})`, find(command), installation, search);
}

/** @returns the program, if it runs and its version is supported */
async function examine(
  name: string,
  invocation: Invocation | null,
  installation: Installation | null,
  search: Search,
): Promise<Candidate[]> {
  const version = invocation && (await askVersion(invocation));
  if (invocation && version && isSupported(version)) {
    const origin = installation === null ? 'path' : 'unpacked';
    return [{ name, program: { ...invocation, ...version, installation, origin } as Program }];
  }
  const tooOld = version && `${nameWithVersion(version)} is older than ${VERSION_MIN[version.flavour]}`;
  reject(search, name, tooOld ?? 'it does not run on this machine');
  return [];
}

interface Downloaded {
  find: (command: string) => Invocation | null;
  installation: Installation;
}

export async function download(
  source: ServerSource,
  { packagesFolder, log }: Pick<LocateRequest, 'packagesFolder' | 'log'>,
): Promise<Downloaded> {
  if ('installer' in source) {
    const root = await prepareCondaEnvironment(source, packagesFolder, log);
    const find = (command: string) => ({ executable: join(root, 'bin', command), leadingArgs: [] });
    return { find, installation: installationInEnvironment(root) };
  }
  const root = await unpackPackages(source, packagesFolder, log);
  return { find: (command) => findInRoot(root, command), installation: installationIn(root) };
}

function notFoundText(search: Search): StackText {
  const { found, series, rejections } = search;
  const names = { database: search.flavour === 'mariadb' ? 'MariaDB' : 'MySQL', redis: 'Redis' };
  const missing = listMissing(search).map((kind) => names[kind]);
  const commands = Object.values(COMMANDS).flat().join(', ');
  const advice = installAdvice(search.system ?? readOperatingSystem(), search.sources);
  const howToInstall: StackText[] = [
    {
      en: `No ${missing.join(' and no ')} was found that starts here. Any one of these helps:`,
      zh: `没有找到 ${missing.join(' 和 ')}，或找到的无法在本机启动。请任选一种做法：`,
    },
    ...(rejections.length > 0
      ? [
          {
            en: '  - remove one of the causes above, and start again',
            zh: '  - 排除上面的任一原因，然后重新启动',
          },
        ]
      : []),
    ...advice.map(({ en, zh }) => ({ en: `  - ${en}`, zh: `  - ${zh}` })),
    {
      en: '  - name running servers in DATABASE_URL and REDIS_URL; in a clone, for example:',
      zh: '  - 用 DATABASE_URL 和 REDIS_URL 指定已在运行的服务器；例如在代码仓库中：',
    },
    ...COMPOSE_EXAMPLE.map((line) => ({ en: `      ${line}`, zh: `      ${line}` })),
    { en: `Looked for on the PATH: ${commands}`, zh: `已在 PATH 中查找：${commands}` },
  ];
  const lines = [
    ...rejections.map((line) => ({ en: `Not usable: ${line}`, zh: `无法使用：${line}` })),
    ...(series !== undefined && !found.database ? [seriesMissingText(series)] : howToInstall),
  ];
  return { en: lines.map(({ en }) => en).join('\n'), zh: lines.map(({ zh }) => zh).join('\n') };
}
