// Takes MySQL and Redis from conda-forge, with `micromamba`, `mamba` or `conda`. They go into an environment (a
// folder) of their own.

import { execFile } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';
import { countBytes, type DownloaderError, runDownloader } from './downloader.ts';
import { waitForLock } from './folder-lock.ts';
import type { Installation } from './programs.ts';
import { type Log, StackError } from './stack-error.ts';

const WAIT_TIMEOUT_MS = 15 * 60_000;
/** More than an installer writes into its cache before it has received anything. */
const EMPTY_CACHE_BYTES_MAX = 4_096;
/** conda may keep a download in memory, so its cache shows no progress. Unlike mamba, it has a setting for silence. */
const CONDA_TIMEOUTS = {
  CONDA_REMOTE_READ_TIMEOUT_SECS: '8',
  CONDA_REMOTE_MAX_RETRIES: '0',
  CONDA_NUMBER_CHANNEL_NOTICES: '0',
};
const ERROR_LINES_MAX = 3;
const PROGRESS_MS = 5_000;
const PROGRESS_LENGTH_MAX = 60;
/** Marks a complete environment. It cannot be made under another name, because its path is written into its files. */
const COMPLETE = '.complete';

const CONDA_FOLDER = 'conda-forge';
/** For new data: a fixed series with long-term support. An older MySQL cannot open the data of a newer one. */
export const CONDA_SERIES = '8.4';
/** The quickest comes first. */
export const CONDA_INSTALLERS = ['micromamba', 'mamba', 'conda'];

export interface CondaPackages {
  /** Name of the environment's folder. */
  name: string;
  /** Names the packages in messages. */
  label: string;
  packages: readonly string[];
  /** One of `CONDA_INSTALLERS`. */
  installer: string;
}

/** Packages that contain both a database server and Redis. */
export interface CondaSource extends CondaPackages {
  database: 'mysql';
}

/** @param version of MySQL, as conda writes it */
export function condaSource(installer: string, version = `=${CONDA_SERIES}`): CondaSource {
  return {
    name: CONDA_FOLDER,
    label: 'MySQL and Redis from conda-forge',
    database: 'mysql',
    packages: [`mysql-server${version}`, 'redis-server>=7'],
    installer,
  };
}

export function hasCondaEnvironment(packagesFolder: string, name = CONDA_FOLDER): boolean {
  return existsSync(join(packagesFolder, name, COMPLETE));
}

/** Returns the folder of the environment. Creates it first if necessary. */
export async function prepareCondaEnvironment(
  source: CondaPackages,
  packagesFolder: string,
  log: Log,
): Promise<string> {
  const prefix = join(packagesFolder, source.name);
  if (existsSync(join(prefix, COMPLETE))) return prefix;
  const lock = await waitForLock(`${prefix}.lock`, {
    timeoutMs: WAIT_TIMEOUT_MS,
    onWait: (owner) => log(`waiting for process ${owner}, which is downloading ${source.label}`),
  });
  try {
    // Another process may have finished while this one waited for the lock.
    if (existsSync(join(prefix, COMPLETE))) return prefix;
    rmSync(prefix, { recursive: true, force: true });
    log(`downloading ${source.label}`, `正在从 conda-forge 下载 ${source.packages.join('、')}`);
    await createEnvironment(source, prefix, log);
    writeFileSync(join(prefix, COMPLETE), '');
    return prefix;
  } finally {
    lock.release();
  }
}

async function createEnvironment(
  { installer, packages }: CondaPackages,
  prefix: string,
  log: Log,
): Promise<void> {
  const channel = (await findMirrorAmongChannels(installer)) ?? 'conda-forge';
  const args = ['create', '--yes', '--prefix', prefix, '--override-channels', '--channel', channel];
  // The first bytes in an empty cache show that the mirror responds. Later, the installer may calculate for long.
  const cache = `${prefix}.cache`;
  rmSync(cache, { recursive: true, force: true });
  const isConda = basename(installer) === 'conda';
  let [seconds, step, hasResponded] = [0, '', false];
  const progress = setInterval(() => {
    seconds += PROGRESS_MS / 1_000;
    log(`${basename(installer)}, ${seconds} s: ${step}`);
  }, PROGRESS_MS);
  try {
    await runDownloader(installer, [...args, ...packages], {
      variables: isConda ? CONDA_TIMEOUTS : { CONDA_PKGS_DIRS: cache },
      onLine: (line) => {
        step = linesOf(line).at(-1)?.slice(0, PROGRESS_LENGTH_MAX) ?? step;
      },
      isProgressing: () => {
        hasResponded ||= countBytes(cache) > EMPTY_CACHE_BYTES_MAX;
        return hasResponded || isConda;
      },
    });
  } catch (error) {
    const { isProgramMissing, message } = error as DownloaderError;
    if (isProgramMissing) throw new StackError(`none of ${CONDA_INSTALLERS.join(', ')} is on the PATH`);
    // General advice follows the cause.
    const lines = linesOf(message).filter((line) => !/^warning/i.test(line));
    const cause = lines.slice(0, ERROR_LINES_MAX).join(' · ');
    throw new StackError(`${basename(installer)} create: ${cause}`, { cause: error });
  } finally {
    clearInterval(progress);
    rmSync(cache, { recursive: true, force: true });
  }
}

/** The installer itself follows `custom_channels` and `channel_alias`, but `--override-channels` hides `channels`. */
async function findMirrorAmongChannels(installer: string): Promise<string | undefined> {
  // conda, and mamba before version 2, know only the second form.
  for (const verb of ['list', '--show']) {
    try {
      const { stdout } = await promisify(execFile)(installer, ['config', verb, 'channels', '--json']);
      return (JSON.parse(stdout).channels as string[]).find((one) => /\/conda-forge(\/|$)/.test(one));
    } catch {}
  }
  return undefined;
}

/** The lines that have words, without the colours and the padding of progress bars. */
function linesOf(output: string): string[] {
  return stripVTControlCharacters(output)
    .split(/[\r\n]/)
    .map((line) => line.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim())
    .filter((line) => /\p{L}/u.test(line));
}

/** The server would look for its files at the path that the environment had when it was made. */
export function installationInEnvironment(prefix: string): Installation {
  return {
    baseFolder: prefix,
    shareFolder: join(prefix, 'share/mysql'),
    pluginFolder: join(prefix, 'lib/plugin'),
  };
}
